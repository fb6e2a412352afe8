"""Every setting of the reference reaches the services that read it, in Compose and Kubernetes."""

import re
import shutil
from dataclasses import asdict
from pathlib import Path

import pytest
import yaml

from services.hosting.identity import issue
from services.hosting.standalone import compose_apart
from shared.contracts.events import SERVICES
from shared.settings import Settings, load_settings, variable
from tests.builders.deploy.compose import CONTAINERS, PROJECT
from tests.builders.deploy.kubernetes import HERE, of_kind, pods


def find_settings(path: Path, pattern: str = r"LOCKGATE_\w+") -> set[str]:
    """The variables that a file names."""
    return set(re.findall(pattern, path.read_text(encoding="utf-8"), re.MULTILINE))


def name_variables(names: str) -> set[str]:
    """The variables of these settings."""
    return {variable(name) for name in names.split()}


DOCUMENTED = find_settings(PROJECT / "docs/settings.md", r"^\| `(LOCKGATE_\w+)`")
IN_IMAGE = find_settings(PROJECT / "deploy/container/Dockerfile")
WIRING = name_variables(
    "data_dir host port manage_port vault_url front_desk_url "
    "database_url database_password_file bus_url bus_password_file bus_ca_file"
)
RUNNING = [f"{name}-{place}" for name in SERVICES for place in ("api", "worker")] + ["operator"]


def list_given(container: str) -> set[str]:
    """The settings that a container of docker-compose.yml can have."""
    return IN_IMAGE | (CONTAINERS[container]["environment"].keys() & DOCUMENTED)


def test_compose_passes_on_every_documented_setting() -> None:
    """Under its own name, unless it wires the containers together."""
    assert set().union(*map(list_given, RUNNING)) == DOCUMENTED
    for container in RUNNING:
        for name in list_given(container) - WIRING:
            value = CONTAINERS[container]["environment"][name]
            assert value is None or re.search(rf"\$\{{{name}:?-", value), name


def test_the_released_short_names_come_first() -> None:
    """A file of variables that was written for 0.1.0 or 0.2.0 means the same."""
    given = {k: v for one in RUNNING for k, v in CONTAINERS[one]["environment"].items()}
    for name in name_variables(
        "rehearsal clamd_url keys_url keys_secret_file mail_url mail_from panel_url "
        "panel_mailbox dfe_mailbox ofsted_mailbox nspcc_mailbox"
    ):
        assert given[name].startswith(f"${{{name.removeprefix('LOCKGATE_')}:-")


def test_kubernetes_has_a_place_for_the_same_settings() -> None:
    """In the base or the example overlay, and each in one ConfigMap only."""
    maps = {one["metadata"]["name"]: set(one["data"]) for one in of_kind("ConfigMap")}
    example = HERE / "overlays/region"
    for patch in yaml.safe_load((example / "kustomization.yaml").read_text())["patches"]:
        path = example / patch["path"]
        maps[yaml.safe_load(path.read_text())["metadata"]["name"]] |= find_settings(path)
    for name in DOCUMENTED - WIRING:
        assert sum(name in one for one in maps.values()) == 1, name
    for name in RUNNING:
        [container] = dict(pods())[name]["spec"]["containers"]
        given = IN_IMAGE.union(*(maps[one["configMapRef"]["name"]] for one in container["envFrom"]))
        assert given - {"SSL_CERT_FILE", "BACKUPS"} == list_given(name), name


@pytest.mark.parametrize("service", SERVICES)
def test_a_service_is_given_every_setting_that_it_starts_with(service: str, tmp_path: Path) -> None:
    """The service is built for real, with settings that record which of them are read."""
    read = set()

    class Recording(Settings):
        def __getattribute__(self, name: str) -> object:
            read.add(variable(name))
            return super().__getattribute__(name)

    issue(tmp_path / "issued")
    shutil.copytree(tmp_path / "issued" / service, tmp_path / "own" / "keys")
    own = dict.fromkeys(("vault_url", "front_desk_url"), "http://127.0.0.1") | {
        "data_dir": tmp_path / "own",
        "panel_mailbox": "panel@example.org" if service == "notification" else "",
    }
    compose_apart(service, Recording(**asdict(load_settings()) | own))
    assert "LOCKGATE_BASE_URL" in read
    # Given the mailbox without the mail server, the other services would announce a rehearsal.
    # Each service asks whether the site is live. Without the mailboxes, its address tells it.
    mailboxes = {f"LOCKGATE_{body}_MAILBOX" for body in ("PANEL", "DFE", "OFSTED", "NSPCC")}
    assert (read & DOCUMENTED) - list_given(f"{service}-api") <= mailboxes


def test_each_secret_is_one_service_s() -> None:
    """Only that service is told of its file, and mounts its folder; no way out is shared."""
    for name in DOCUMENTED - WIRING - {"LOCKGATE_INNER_CA_FILE"}:
        if name.endswith("_FILE"):
            assert sum(name in list_given(f"{one}-api") for one in SERVICES) == 1, name
    added = yaml.safe_load((PROJECT / "deploy/compose/production.yml").read_text())["services"]
    for name in RUNNING:
        owner = "storage" if name == "operator" else name.partition("-")[0]
        mounted = [one for one in added[name]["volumes"] if "SECRETS" in one]
        assert mounted == [f"${{SECRETS:?}}/{owner}:/run/secrets:ro"]
    assert {name: one["networks"] for name, one in added.items() if "networks" in one} == {
        "intake-api": ["outside-intake"],
        "notification-api": ["outside-notification"],
        "notification-worker": ["outside-notification"],
    }


def test_the_guide_puts_each_file_of_the_example_where_it_is_read() -> None:
    """And the example names only settings that are passed on."""
    example = PROJECT / "deploy/compose/production.env"
    assert find_settings(example) <= DOCUMENTED - WIRING
    guide = (PROJECT / "docs/runbooks/deployments.md").read_text(encoding="utf-8")
    files = re.findall(r"(\w+)=/run/secrets/(\S+)", example.read_text())
    assert files
    for name, file in files:
        [service] = re.findall(rf"# install .* {file} .*\$S/(\w+)", guide)
        assert name in list_given(f"{service}-api")
