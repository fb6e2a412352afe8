"""docker-compose.yml keeps what it promises, as far as that can be read from it."""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
from dataclasses import fields
from itertools import combinations
from pathlib import Path
from typing import Any

import pytest
import yaml

from services.commands.prepare.folders import PARTS, SERVERS
from shared.adapters.database.engines import MOST
from shared.adapters.keys.transit import TransitPlace
from shared.contracts.events import SERVICES
from shared.crypto.keys import new_signing_key, public_key_to_pem
from shared.settings import Settings, variable
from tests.builders.deploy.compose import CONTAINERS, FILE, PROJECT
from tests.builders.project import section

pytestmark = pytest.mark.slow

ONCE = {"prepare", "buckets", "operator"}
"""They end by themselves."""
APIS = tuple(f"{name}-api" for name in SERVICES)
WORKERS = tuple(f"{name}-worker" for name in SERVICES)
EACH = pytest.mark.parametrize("name", sorted(CONTAINERS))

SPEAK = {
    *((f"{name}-{place}", server) for name in SERVICES for place in ("api", "worker") for server in ("database", "broker")),
    *((f"{name}-{place}", "storage-api") for name in SERVICES for place in ("api", "worker")),
    *((f"storage-{place}", "intake-api") for place in ("api", "worker")),
    ("notification-api", "intake-api"),
    *(("proxy", api) for api in APIS),
    *((user, "object-store") for user in ("storage-api", "storage-worker", "buckets", "operator")),
    *((user, "openbao") for user in ("storage-api", "storage-worker", "operator")),
    *((f"intake-{place}", "clamd") for place in ("api", "worker")),
    *((f"notification-{place}", other) for place in ("api", "worker") for other in ("mail", "panel")),
    *(("operator", server) for server in ("database", "broker")),
    *(("prometheus", asked) for asked in (*APIS, *WORKERS, "broker")),
    ("proxy", "mail"), ("proxy", "grafana"), ("grafana", "prometheus"),
}  # fmt: skip
"""Who asks whom."""
NEIGHBOURS = {
    *((f"{name}-api", f"{name}-worker") for name in SERVICES),
    ("storage-worker", "intake-worker"),
    ("storage-api", "intake-worker"),
    ("database", "broker"), ("database", "prometheus"), ("proxy", "prometheus"), ("proxy", "clamd"),
    *((asks, "buckets") for asks in ("storage-api", "storage-worker", "operator")),
    *((f"storage-{place}", "operator") for place in ("api", "worker")),
    ("mail", "panel"),
}  # fmt: skip
"""Who shares a network with somebody by way of a third, and could but has no reason to speak."""


@EACH
def test_every_container_has_few_rights(name: str):
    """No root, nothing to write to but what is mounted, no capability, no way to gain one."""
    one = CONTAINERS[name]
    user, _, group = one["user"].partition(":")
    assert int(user) > 0
    assert group
    assert one["read_only"] is True
    assert one["cap_drop"] == ["ALL"]
    assert "cap_add" not in one
    assert one["security_opt"] == ["no-new-privileges:true"]
    assert not {"privileged", "devices", "pid", "ipc", "userns_mode", "env_file"} & one.keys()
    assert one.get("network_mode", "none") == "none"


@EACH
def test_every_container_has_limits_and_a_check(name: str):
    """Processes, memory, processor and logs are limited; what stays is looked at."""
    one = CONTAINERS[name]
    assert 0 < one["pids_limit"] <= 1024
    assert one["ulimits"]["nofile"] == 16384
    assert re.fullmatch(r"\d+[mg]", one["mem_limit"])
    assert 0 < float(one["cpus"]) <= 2
    assert one["logging"]["options"]["max-size"]
    assert all("size=" in mount for mount in one.get("tmpfs", []))
    if name in ONCE:
        assert one["healthcheck"] == {"disable": True}
        assert one["restart"] in {"no", "on-failure", "on-failure:5"}
    else:
        assert one["healthcheck"]["test"][0].startswith("CMD")
        assert one["restart"] == "unless-stopped"


@pytest.mark.parametrize("name", [*APIS, *WORKERS])
def test_every_service_is_asked_whether_it_is_ready_and_given_time_to_end(name: str):
    """By its own port of health; work in hand is ended within the grace."""
    one = CONTAINERS[name]
    service, _, place = name.partition("-")
    assert one["command"] == ["serve" if place == "api" else "work", service]
    assert one["healthcheck"]["test"][-1] == "/usr/local/lib/lockgate/ready.py"
    ready = (PROJECT / "deploy" / "container" / "ready.py").read_text()
    assert "8081" in ready
    assert "/ready" in ready
    assert int(one["stop_grace_period"].removesuffix("s")) > 30


def test_only_the_proxy_is_reached_from_outside():
    """It alone publishes ports, all on this machine's own address unless the site is opened."""
    published = {name: one["ports"] for name, one in CONTAINERS.items() if "ports" in one}
    assert published.keys() == {"proxy"}
    site, *others = published["proxy"]
    assert site.startswith("${SITE_ADDRESS:-127.0.0.1}:")
    assert all(port.startswith("127.0.0.1:") for port in others)
    outside = {name for name, one in CONTAINERS.items() if "outside" in one.get("networks", [])}
    assert outside == {"proxy", "clamd"}
    assert {name for name, net in FILE["networks"].items() if not net.get("internal")} == {
        "outside"
    }


@EACH
def test_every_image_is_named_by_a_variable_and_pinned(name: str):
    """One of ours, or a tag that is a version; never whatever is newest."""
    image = CONTAINERS[name]["image"]
    found = re.fullmatch(r"\$\{[A-Z_]+_IMAGE:-([^:@}]+):([^@}]+)(@sha256:[0-9a-f]{64})?\}", image)
    assert found, image
    _, tag, _ = found.groups()
    assert tag == "local" or re.match(r"v?\d+(\.\d+)*", tag)


@EACH
def test_no_secret_is_in_an_environment(name: str):
    """What is named like a secret is a path, an address or a name; no value could be one."""
    for key, value in CONTAINERS[name].get("environment", {}).items():
        said = re.sub(r"\$\{\w+:?-|\}", "", str(value or ""))
        if re.search(r"PASS|SECRET|TOKEN|CREDENTIAL|_KEYS?(_|$)", key) and not key.endswith(
            "ACCESS_KEY"
        ):
            assert said == "" or re.match(r"(file://)?/[a-z]", said), key
        assert not re.search(r"//[^/@]*:[^/@]*@", said), key
        assert not re.fullmatch(r"[A-Za-z0-9+/_-]{24,}={0,2}", said) or said.startswith("/"), key


@EACH
def test_every_setting_that_is_given_is_one(name: str):
    """A variable that Lockgate does not know would stop the container."""
    known = {variable(one.name) for one in fields(Settings)}
    given = {k for k in CONTAINERS[name].get("environment", {}) if k.startswith("LOCKGATE_")}
    assert given <= known


def mounts(name: str) -> dict[str, dict[str, Any]]:
    """What a container mounts, by source."""
    found = {}
    for one in CONTAINERS[name].get("volumes", []):
        if isinstance(one, str):
            source, target, *mode = one.split(":")
            found[source] = {"target": target, "read_only": mode == ["ro"]}
        else:
            found[one["source"]] = one
    return found


def test_keys_and_passwords_are_mounted_where_they_are_used_and_nowhere_else():
    """Read-only, and each part's alone; the authority's only where certificates are made."""
    holders: dict[str, set[str]] = {}
    for name in CONTAINERS:
        for source in mounts(name):
            holders.setdefault(source, set()).add(name)
            assert "docker.sock" not in source
    for service in ("intake", "redaction", "notification"):
        assert holders[f"{service}-keys"] == {"prepare", f"{service}-api", f"{service}-worker"}
    storage = {"storage-api", "storage-worker", "operator"}
    assert holders["storage-keys"] == {"prepare", "buckets", *storage}
    assert holders["root-key"] == storage
    assert holders["keyring"] == {"buckets", *storage}
    assert holders["authority"] == {"prepare"}
    assert holders["operator-keys"] == {"prepare", "operator"}
    for part in ("database", "broker", "object-store", "openbao", "proxy", "panel"):
        assert holders[f"{part}-keys"] == {"prepare", part}
    for name in CONTAINERS.keys() - {"prepare"}:
        for source, one in mounts(name).items():
            if source.endswith("-keys"):
                assert one["read_only"], (name, source)
                assert one["volume"] == {"nocopy": True}
    made = {source: one["target"] for source, one in mounts("prepare").items()}
    assert {f"/prepared/{part}" for part in PARTS} <= set(made.values())
    assert CONTAINERS["prepare"]["network_mode"] == "none"


def test_containers_share_a_network_only_where_one_asks_the_other():
    """Each network is a flow: nobody is near somebody they have no business with."""
    allowed = {frozenset(pair) for pair in (*SPEAK, *NEIGHBOURS)}
    near = {
        frozenset((one, other))
        for one, other in combinations(CONTAINERS, 2)
        if set(CONTAINERS[one].get("networks", [])) & set(CONTAINERS[other].get("networks", []))
    }
    assert {tuple(sorted(pair)) for pair in near - allowed} == set()
    asked = {frozenset(pair) for pair in SPEAK if len(set(pair)) > 1}
    assert {tuple(sorted(pair)) for pair in asked - near} == set()


def test_what_is_mounted_from_the_project_is_there():
    """Read-only, and every script of the object store can be chosen and run."""
    for name in CONTAINERS:
        for source, one in mounts(name).items():
            if source.startswith("./"):
                assert (PROJECT / source).exists(), source
                assert one["read_only"], source
            else:
                assert source in FILE["volumes"]
    for kind in ("seaweedfs", "ceph"):
        script = PROJECT / "deploy" / "compose" / "object-store" / f"{kind}.sh"
        assert script.stat().st_mode & 0o111


@pytest.mark.parametrize("offered", [(), ("iceberg",), ("iceberg", "lance")])
def test_of_the_object_store_only_s3_listens(tmp_path: Path, offered: tuple[str, ...]):
    """What a version of SeaweedFS would listen with besides is switched off, where it knows it."""
    told = tmp_path / "told"
    usage = "".join(f"  -s3.port.{one} int\n" for one in ("grpc", *offered))
    weed = tmp_path / "weed"
    weed.write_text(f'#!/bin/sh\n[ "$2" = -h ] && exec echo \'{usage}\' >&2\necho "$@" > {told}\n')
    weed.chmod(0o755)
    script = PROJECT / "deploy" / "compose" / "object-store" / "seaweedfs.sh"
    path = {"PATH": f"{tmp_path}:/usr/bin:/bin"}
    subprocess.run([str(script)], env=path, check=True, capture_output=True, timeout=30)
    words = told.read_text().split()
    assert {"-ip.bind=127.0.0.1", "-s3.ip.bind=0.0.0.0", "-master.telemetry=false"} <= set(words)
    assert {one for one in words if one.endswith("=0") and "port" in one} == {
        f"-s3.port.{one}=0" for one in offered
    }


def test_the_reference_gateway_ends_when_it_is_told_to(tmp_path: Path):
    """The first process of a container is deaf to a signal that it has not asked for."""
    sender = tmp_path / "sender.pem"
    sender.write_bytes(public_key_to_pem(new_signing_key().public_key()))
    (tmp_path / "data").mkdir()
    gateway = subprocess.Popen(
        [sys.executable, "-m", "services.panel_gateway", f"--data={tmp_path / 'data'}",
         f"--sender={sender}"],
        cwd=PROJECT, stdout=subprocess.PIPE,
    )  # fmt: skip
    try:
        assert gateway.stdout is not None
        gateway.stdout.readline()
        status = Path(f"/proc/{gateway.pid}/status").read_text()
        [caught] = re.findall(r"^SigCgt:\s+(\w+)$", status, re.MULTILINE)
        told = signal.Signals[CONTAINERS["panel"]["stop_signal"]]
        assert int(caught, 16) & 1 << (told - 1)
        gateway.send_signal(told)
        gateway.wait(timeout=30)
    finally:
        gateway.kill()
        gateway.communicate()


def test_the_database_lets_in_five_roles_over_tls_and_nobody_else():
    """No line without TLS or without a password, but the server's own user on its own socket."""
    text = (PROJECT / "deploy" / "compose" / "database" / "pg_hba.conf").read_text()
    lines = [line.split() for line in text.splitlines() if line and not line.startswith("#")]
    assert lines == [
        ["local", "all", "postgres", "peer"],
        ["hostssl", "lockgate", ",".join((*SERVICES, "operator")), "all", "scram-sha-256"],
    ]


def test_the_database_has_connections_for_every_process():
    """Each service's pages and workers at their busiest, with some left for the operator."""
    text = (PROJECT / "deploy" / "compose" / "database" / "start.sh").read_text()
    [most] = re.findall(r"max_connections=(\d+)", text)
    assert int(most) > MOST * (len(APIS) + len(WORKERS) + len(SERVICES))
    assert CONTAINERS["database"]["pids_limit"] > int(most), "each has a process of its own"


def test_the_broker_listens_with_tls_only_and_starts_with_its_definitions():
    """No plain listener, no page for managing it, no user of its own making."""
    folder = PROJECT / "deploy" / "compose" / "broker"
    pairs = dict(
        re.findall(r"^([\w.]+) = (.+)$", (folder / "rabbitmq.conf").read_text(), re.MULTILINE)
    )
    assert pairs["listeners.tcp"] == "none"
    assert pairs["listeners.ssl.default"] == "5671"
    assert pairs["load_definitions"] == "/prepared/definitions.json"
    assert pairs["disk_free_limit.absolute"] == "1GB"
    assert "management" not in (folder / "enabled_plugins").read_text()


def test_the_broker_is_given_every_file_that_it_is_told_of():
    """A file of settings that is not there is passed over in silence."""
    broker = CONTAINERS["broker"]
    mounted = {one.split(":")[1] for one in broker["volumes"] if isinstance(one, str)}
    told = {name for name in broker["environment"].values() if name.startswith("/etc/lockgate/")}
    assert len(told) == 3
    assert told <= mounted


def test_the_broker_knows_how_much_memory_it_has():
    """It looks at the machine's, and would be killed before it held anybody up."""
    broker = CONTAINERS["broker"]
    given = broker["environment"]["RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"]
    [told] = re.findall(r"-rabbit total_memory_available_override_value (\d+)", given)
    assert broker["mem_limit"] == f"{int(told) >> 30}g"


def test_the_key_server_can_be_spoken_to():
    """The address that the guide gives is one that Lockgate takes, under the name certified."""
    guide = section("runbooks/deployments.md", "Containers")
    [url] = set(re.findall(r"vault\+[^`\s]+", guide))
    place = TransitPlace.parse(url)
    assert place.server == "https://openbao:8200"
    assert "openbao" in SERVERS
    shown = (PROJECT / "deploy" / "compose" / "openbao" / "openbao.hcl").read_text()
    assert '"/prepared/server.pem"' in shown


def test_the_key_server_reads_the_storage_that_old_keys_are_converted_to():
    """The same kind and folder, on a volume: anywhere else it would start without its root key."""
    folder = PROJECT / "deploy" / "compose" / "openbao"
    kind_and_path = r' "(\w+)" \{\s+path = "(.+)"'
    [served] = re.findall("storage" + kind_and_path, (folder / "openbao.hcl").read_text())
    converted = re.findall("destination" + kind_and_path, (folder / "migrate.hcl").read_text())
    assert converted == [served]
    _, path = served
    assert path.startswith(mounts("openbao")["openbao-database"]["target"] + "/")


def test_the_volumes_to_keep_include_each_that_can_hold_the_root_key():
    """With OpenBao it is in that server's database, and no backup of Lockgate's has it."""
    to_keep = section("runbooks/deployments.md", "Backing up containers").partition("**Do not")[0]
    written = [name for name, mount in mounts("openbao").items() if not mount["read_only"]]
    for volume in ("root-key", *written):
        assert f"`lockgate_{volume}`" in to_keep


def test_the_proxy_is_given_to_the_containers_that_connect_to_the_outside():
    """For HTTPS alone, which none of them uses to reach another container."""
    live = yaml.safe_load((PROJECT / "deploy/compose/production.yml").read_text())["services"]
    for name, container in CONTAINERS.items():
        added = live.get(name, {})
        networks = [*container.get("networks", []), *added.get("networks", [])]
        environment = container.get("environment", {}) | added.get("environment", {})
        proxies = {variable for variable in environment if variable.upper().endswith("_PROXY")}
        connects = name != "proxy" and any(network.startswith("outside") for network in networks)
        assert proxies == ({"HTTPS_PROXY", "NO_PROXY"} if connects else set()), name
        if connects:
            assert not set(re.findall(r"https://([\w-]+)", str(environment))) & CONTAINERS.keys()


def test_antivirus_has_looked_at_what_it_calls_clean():
    """The engine takes no larger stream than it looks at, nor than there is room for."""
    text = (PROJECT / "deploy" / "compose" / "antivirus" / "clamd.conf").read_text()
    sizes = {name: int(size) for name, size in re.findall(r"^(\w+) (\d+)M$", text, re.MULTILINE)}
    assert sizes["StreamMaxLength"] <= min(sizes["MaxFileSize"], sizes["MaxScanSize"])
    assert "/tmp:size=1g,mode=1777" in CONTAINERS["clamd"]["tmpfs"]
    assert sizes["StreamMaxLength"] < 1024


def test_without_docker_the_commands_say_what_they_need(tmp_path: Path):
    """One sentence with the way to get it; nothing is begun."""
    done = subprocess.run(
        [sys.executable, str(PROJECT / "deploy" / "compose" / "control.py"), "up"],
        env={"PATH": str(tmp_path)}, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 1
    assert "needs Docker" in done.stderr
    assert done.stdout == ""


STANDS_IN = """#!{python}
import json, os, sys
with open(os.environ["SAID"], "a") as said:
    said.write(json.dumps([*sys.argv[1:], "PANEL_URL=" + os.environ.get("PANEL_URL", "")]) + "\\n")
if "--build-arg=https_proxy" in sys.argv:
    with open(os.environ["SAID"] + ".proxy", "a") as said:
        print(os.environ["https_proxy"], file=said)
if "ps" in sys.argv:
    print(json.dumps({{"Service": "operator", "State": "exited", "ExitCode": 1, "Health": "",
                       "Labels": "com.docker.compose.oneoff=True"}}))
    for name in ("broker", "database"):
        print(json.dumps({{"Service": name, "State": "running", "ExitCode": 0, "Health": "healthy",
                           "ID": name}}))
if "inspect" in sys.argv:
    print("2026-01-02T03:04:05.678901234Z")
if "config" in sys.argv:
    print(json.dumps({{"services": {{
        "intake-api": {{"environment": {{"LOCKGATE_BASE_URL": os.environ.get(
            "LOCKGATE_BASE_URL", "https://localhost")}}}},
        "proxy": {{"ports": []}},
        **{{name: {{"volumes": [{{"type": "volume", "source": "data"}}, {{
            "type": "bind", "source": os.path.join(os.path.dirname(sys.argv[0]), name)}}]}}
            for name in ("broker", "database")}},
    }}}}))
"""


@pytest.fixture
def asked(tmp_path: Path):
    """What `make up` asks of Docker, by the variables that it is given and a file of them."""
    control = tmp_path / "deploy" / "compose" / "control.py"
    control.parent.mkdir(parents=True)
    shutil.copy(PROJECT / "deploy" / "compose" / "control.py", control)
    (tmp_path / "docker").write_text(STANDS_IN.format(python=sys.executable))
    (tmp_path / "docker").chmod(0o755)
    for name in ("broker", "database"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "settings").touch()
        for one in (tmp_path / name, tmp_path / name / "settings"):
            os.utime(one, (0, 0))

    def up(file: str, **given: str) -> list[list[str]]:
        (tmp_path / "own.env").write_text(file)
        known = {"PATH": str(tmp_path), "SAID": str(tmp_path / "said"), "ENV": "own.env"}
        subprocess.run(
            [sys.executable, str(control), "up"], env={**known, **given}, check=True,
            capture_output=True, timeout=60,
        )  # fmt: skip
        return [json.loads(line) for line in (tmp_path / "said").read_text().splitlines()]

    return up


def test_a_command_that_failed_holds_nobody_up(asked):
    """What is left of an operator's command is no part of the installation that must be ready."""
    said = asked("")
    last_start = max(at for at, one in enumerate(said) if "up" in one)
    assert sum("ps" in one for one in said[last_start:]) == 1  # ready at the first look


def test_servers_have_roles_and_queues_before_services_start(asked):
    """Also when everything was down: a database that has data runs no script by itself."""
    said = [" ".join(one) for one in asked("")]
    [roles], [queues] = (
        [at for at, one in enumerate(said) if wanted in one]
        for wanted in ("roles.sh", "import_definitions")
    )
    first, everything = (at for at, one in enumerate(said) if " up " in one)
    assert first < min(roles, queues)
    assert max(roles, queues) < everything


def test_a_proxy_that_goes_on_looks_up_who_is_there(asked):
    """After an upgrade or more containers, and it shows a certificate that was made again.

    Told from inside: a container that `docker kill` sent anything to is not started again by itself.
    """
    said = asked("")
    [reload] = [one for one in said if "kill -HUP 1" in one]
    assert reload[-7:-3] == ["exec", "-T", "proxy", "sh"]
    assert said.index(reload) > max(at for at, one in enumerate(said) if "up" in one)
    assert not [one for one in said if "kill" in one]


def test_a_server_whose_settings_were_written_since_starts_again(asked, tmp_path: Path):
    """Compose would leave it running with the file that was there when it started."""
    assert not [one for one in asked("") if "stop" in one]
    (tmp_path / "broker" / "settings").write_text("new")
    said = [one[:-1] for one in asked("")]
    [stop] = [at for at, one in enumerate(said) if "stop" in one]
    assert said[stop][-2:] == ["stop", "broker"]
    assert [one for one in said[stop:] if "up" in one]


def test_everything_may_stand_in_the_file_of_variables(asked):
    """Also what Compose does not ask for itself: profiles, extras of the image, and how many."""
    said = asked(
        'PROFILES="clamd observability"\nEXTRAS=\nSCALE=redaction-worker=3 intake-worker=2\n'
        "MODEL=none\n"
    )
    [build] = [one for one in said if one[0] == "build" and "lockgate" in one]
    assert {"--build-arg=EXTRAS=", "--build-arg=MODEL=none"} <= set(build)
    up = [one for one in said if "up" in one][-1]
    assert up[:6] == [
        "compose", "--env-file", "own.env", "--profile=clamd", "--profile=observability", "up",
    ]  # fmt: skip
    assert {"--scale=redaction-worker=3", "--scale=intake-worker=2"} <= set(up)
    assert up[-1] == "PANEL_URL=", "without the reference gateway nothing is sent there"


def test_images_are_built_through_the_proxy(asked, tmp_path: Path):
    """Its password is on no command line."""
    proxy = "http://pat:secret@proxy.example:3128"
    assert "secret" not in str(asked(f"HTTPS_PROXY={proxy}\n"))
    assert (tmp_path / "said.proxy").read_text().split() == [proxy] * 3


def test_the_file_that_compose_reads_by_itself_is_read(asked, tmp_path: Path):
    """Otherwise a real installation would start as a rehearsal."""
    (tmp_path / ".env").write_text("PROFILES=clamd\n")
    up = [one for one in asked("", ENV="") if "up" in one][-1]
    assert (up[1], up[-1]) == ("--profile=clamd", "PANEL_URL=")


def test_a_setting_that_reaches_no_container_stops_the_start(asked, tmp_path: Path):
    """It is named, and nothing is built or started."""
    with pytest.raises(subprocess.CalledProcessError) as refused:
        asked("LOCKGATE_BASE_URL=https://a.example\nLOCKGATE_CONTAKT=Pat\n")
    assert b"No container would get LOCKGATE_CONTAKT." in refused.value.stderr
    assert not re.search('"build"|"up"', (tmp_path / "said").read_text())


def test_more_workers_change_nothing_else(asked):
    """The reference gateway stays where packs go; the environment counts before the file."""
    up = [
        one for one in asked("SCALE=redaction-worker=2", SCALE="redaction-worker=3") if "up" in one
    ][-1]
    assert [one for one in up if one.startswith("--scale")] == ["--scale=redaction-worker=3"]
    assert up[-1] == "PANEL_URL=http://panel:8080"


def test_the_image_is_slimmed_of_nothing_that_is_used():
    """What is taken out of packages is not imported anywhere here."""
    text = (PROJECT / "deploy" / "container" / "slim.sh").read_text()
    taken = re.findall(r"(\w+/\w[\w/]*)", re.sub(r"^#.*$", "", text, flags=re.MULTILINE))
    assert {"sqlalchemy/dialects/mysql", "lxml/isoschematron"} <= set(taken)
    code = "".join(
        path.read_text(encoding="utf-8")
        for folder in ("services", "shared")
        for path in (PROJECT / folder).rglob("*.py")
    )
    assert not [one for one in taken if one.replace("/", ".") in code]
