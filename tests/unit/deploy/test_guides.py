"""What the guides tell an operator to type does what they say, as far as one machine can tell.

Blocks of `console` hold what root (`#`) or a person (`$`) types. Those that need users, folders and
mounts are run on this machine with layers of their own over its folders, which vanish with them.
"""

import re
import shutil
from collections.abc import Callable
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from services.commands.demo.free_port import free_port
from services.commands.prepare.certificates import authority, certify
from services.commands.setup.configuration import CLAMD
from shared.adapters.clock_system import SystemClock
from shared.settings import Settings, load_settings
from tests.builders.deploy.layers import SETUP, run
from tests.builders.project import PROJECT, resolve_command, typed

PAGE = "runbooks/deployments.md"


def only(commands: str, *begins: str) -> str:
    """Those commands that begin so, with the lines that continue them."""
    whole = re.findall(r"^(?:.*\\\n)*.*$", commands, re.MULTILINE)
    return "\n".join(one for one in whole if one.startswith(begins))


# --- keys -----------------------------------------------------------------------------------------
OWN = ("panel.json", "mail.password", "key-server.token", "servers.pem")
"""What `lockgate prepare` cannot know."""


@pytest.mark.parametrize("heading", ["Keys for two machines", "Keys for Kubernetes"])
def test_archives_hold_what_each_part_needs(heading: str, tmp_path: Path) -> None:
    """Packs are for the Panel whose file was given; the operator has storage's keys."""
    for name in OWN:
        (tmp_path / name).write_text(f"own {name}\n")
    run(resolve_command(typed(PAGE, heading, "sh")), tmp_path)
    prepared, held = tmp_path / "prepared", {}
    for name in ("intake", "storage", "notification", "operator"):
        run(
            f"mkdir {name} && tar --extract --file=prepared/{name}.tar --directory={name}", tmp_path
        )
        held[name] = {path.name: path.read_bytes() for path in (tmp_path / name).glob("*.*")}
    assert held["notification"]["panel.json"] == b"own panel.json\n"
    own = {
        name: (prepared / "operator" / name).read_bytes()
        for name in ("database.password", "bus.password")
    }
    assert held["operator"] == held["storage"] | own
    assert held["storage"]["database.password"] != own["database.password"]
    if "Kubernetes" in heading:
        assert held["notification"]["mail.password"] == b"own mail.password\n"
        assert held["storage"]["key-server.token"] == b"own key-server.token\n"
        assert all(one["ca.pem"].endswith(b"own servers.pem\n") for one in held.values())


# --- servers of two machines ----------------------------------------------------------------------
@pytest.mark.skipif(shutil.which("nginx") is None, reason="nginx is not on this machine")
@pytest.mark.skipif(shutil.which("envsubst") is None, reason="envsubst is not on this machine")
@pytest.mark.parametrize(
    "headings", [("The data machine",), ("The front machine", "The site's proxy")]
)
def test_nginx_takes_what_is_filled_in(headings: tuple[str, ...], tmp_path: Path) -> None:
    """Beside whatever else an nginx of the machine's own serves; its own variables are left."""
    now = SystemClock().now()
    certify(authority(tmp_path, now), tmp_path, ["data.lockgate.example"], now)
    script = "\n".join(
        only(typed(PAGE, heading), "export", "DATA=", "FRONT=", "envsubst") for heading in headings
    )
    run(script.replace("/etc/nginx/conf.d", str(tmp_path)), PROJECT)
    files = sorted(tmp_path.glob("*.conf"))
    assert len(files) == len(headings)
    for file in files:
        text = file.read_text()
        assert "$http_host" in text
        assert "${" not in text
        text = re.sub(r"/etc/lockgate/\w+\.key", str(tmp_path / "server.key"), text)
        text = re.sub(r"/etc/lockgate/\w+\.pem", str(tmp_path / "server.pem"), text)
        text = re.sub(
            r"listen \S+?( ssl)?;", lambda at: f"listen 127.0.0.1:{free_port()}{at[1] or ''};", text
        )
        file.write_text(text.replace("https://data.lockgate.example", "https://127.0.0.1"))
    paths = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    (tmp_path / "nginx").write_text(
        f"pid {tmp_path}/pid; events {{}} http {{ access_log {tmp_path}/log; gzip on;\n"
        + "".join(f"{kind}_temp_path {tmp_path}/{kind};\n" for kind in paths)
        + f"include {tmp_path}/*.conf; }}\n"
    )
    run(f"nginx -t -e stderr -c {tmp_path}/nginx", tmp_path)


def test_the_broker_finds_its_files_on_the_data_machine(tmp_path: Path) -> None:
    """The settings of the containers, with nothing left of their paths."""
    script = only(typed(PAGE, "The data machine"), "sed ")
    run(script.replace("> /etc/rabbitmq", f"> {tmp_path}"), PROJECT)
    text = (tmp_path / "rabbitmq.conf").read_text()
    given = dict(re.findall(r"^([\w.]+) = (.+)$", text, re.MULTILINE))
    assert given["ssl_options.cacertfile"] == "/etc/lockgate/ca.pem"
    assert given["ssl_options.certfile"] == "/etc/lockgate/inner.pem"
    assert given["ssl_options.keyfile"] == "/etc/lockgate/inner.key"
    assert given["load_definitions"] == "/etc/rabbitmq/definitions.json"
    assert "/prepared" not in text


def test_two_machines_start_their_services_again_by_themselves() -> None:
    """Services are wanted by a target, which nothing starts unless it is enabled, too."""
    script = typed(PAGE, "Once, on both machines")
    assert "systemctl enable --now lockgate.target" in script


@pytest.mark.parametrize(
    ("heading", "servers"),
    [
        ("The data machine", {"postgresql", "rabbitmq-server", "nginx"}),
        ("The front machine", {"nginx", "clamav-daemon", "clamav-freshclam"}),
    ],
)
def test_two_machines_enable_the_servers_that_they_need(heading: str, servers: set[str]) -> None:
    """Not every Debian package enables its own service."""
    enabling = only(typed(PAGE, heading), "systemctl enable ")
    assert servers <= set(enabling.split())


# --- users, folders and rights --------------------------------------------------------------------
@pytest.mark.long
def test_a_pilot_sends_nothing_and_the_live_site_begins_empty(made, root):
    """The proxy reaches the one port, clamd works in memory, and a live site takes no pilot."""
    shown = (
        "deploy/systemd/shell.sh lockgate -c 'env; cat $LOCKGATE_ROOT_PASSPHRASE_FILE'; echo ---"
    )
    pilot, live, rest = root(f"""unset SCRIPT; {made} --pilot; {shown}
        printf 'https_proxy = "http://proxy:1"\\nssl_cert_file = "/etc/ssl/site.pem"' >> /etc/answers.toml
        {SETUP}; {shown}
        cat /etc/nginx/conf.d/lockgate.conf {CLAMD}; {SETUP} --pilot 2>&1 || true
    """).split("---\n", 2)
    assert {"LOCKGATE_MAIL_URL=none:", "LOCKGATE_DATA_DIR=/var/lib/lockgate-pilot"} <= set(
        pilot.splitlines()
    )
    assert "reviews@panel" not in pilot
    assert {
        "HTTPS_PROXY=http://proxy:1",
        "SSL_CERT_FILE=/etc/ssl/site.pem",
        "LOCKGATE_DATA_DIR=/var/lib/lockgate",
    } <= set(live.splitlines())
    assert "/invitations/" in live
    assert "REHEARSAL" not in live
    assert pilot.split()[-1] != live.split()[-1]
    assert set(re.findall(r"127.0.0.1:(\d+)", rest)) == {"8080"}
    assert re.findall(r"(?m)^TemporaryDirectory (.*)", rest) == ["/dev/shm"]
    assert "has a live site" in rest


def settings_in(said: str, monkeypatch: pytest.MonkeyPatch) -> Settings:
    """The settings that a shell has, by what `env` says there."""
    for name, value in re.findall(r"^(LOCKGATE_\w+)=(.*)$", said, re.MULTILINE):
        monkeypatch.setenv(name, value)
    return load_settings()


@pytest.mark.long
def test_the_shell_of_the_runbooks_has_what_root_made(
    made: str, root: Callable[[str], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Lockgate's user there has the settings, reads the passphrase and writes to every folder."""
    looked = """
        id -un; pwd; env
        test "$(wc -c < "$LOCKGATE_ROOT_PASSPHRASE_FILE")" -gt 32
        touch "$LOCKGATE_DATA_DIR/x" "${LOCKGATE_KEYRING_MIRRORS#file://}/x" "$BACKUPS/x"
    """
    said = root(f"{made}\ndeploy/systemd/shell.sh lockgate -euc '{looked}'")
    assert said.startswith("lockgate\n/opt/lockgate\n")
    settings = settings_in(said, monkeypatch)
    assert settings.base_url == "https://reviews.wharfe.example"
    assert settings.data_dir == Path("/var/lib/lockgate")


@pytest.mark.long
def test_following_the_runbook_again_keeps_the_secrets(
    made: str, root: Callable[[str], str]
) -> None:
    """A new passphrase would lock the root key."""
    kept = "sha256sum /etc/lockgate/* /var/lib/lockgate/keys/root.key"
    said = root(f"{made}\n{kept}; echo\n{made}\n{kept}")
    before, after = said.strip().split("\n\n")
    assert "root.passphrase" in before
    assert after == before


@pytest.mark.long
def test_an_overwritten_passphrase_is_put_back(made: str, root: Callable[[str], str]) -> None:
    """From the copy that systemd holds for the running service, which a folder stands for here."""
    mended = typed("runbooks/keys.md", "The passphrase file was overwritten")
    said = root(f"""{made}
        mount -t tmpfs run /run
        install -D -t /run/credentials/lockgate.service /etc/lockgate/root.passphrase
        cat /etc/lockgate/root.passphrase; echo six words > /etc/lockgate/root.passphrase
        {only(mended, "install ")}
        deploy/systemd/shell.sh lockgate -c 'cat "$LOCKGATE_ROOT_PASSPHRASE_FILE"'
    """)
    first, now = said.splitlines()
    assert now == first


@pytest.mark.long
def test_the_shell_reads_quoted_settings_as_systemd_does(
    made: str, root: Callable[[str], str]
) -> None:
    """One pair of quotes around a value is not part of it; any others are."""
    given = "LOCKGATE_A=\"a b\"\nLOCKGATE_B='c'\nLOCKGATE_C=d'e'\n"
    said = root(f"""{made}
        cat >> /etc/lockgate/lockgate.env <<'END'\n{given}END
        deploy/systemd/shell.sh lockgate -c 'echo "$LOCKGATE_A, $LOCKGATE_B, $LOCKGATE_C"'
    """)
    assert said == "a b, c, d'e'\n"


def test_the_operator_has_a_shell_on_the_data_machine(
    root: Callable[[str], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Storage's settings and keys with the operator's own entries; the keys are gone with it."""
    made = only(typed(PAGE, "Once, on both machines"), "for ", "install ")
    made += "\n" + only(typed(PAGE, "The data machine"), "install -d")
    looked = """
        id -un; env; cat "$LOCKGATE_DATABASE_PASSWORD_FILE"
        touch "${LOCKGATE_KEYRING_MIRRORS#file://}/x" "$BACKUPS/x"
    """
    said = root(f"""{made}
        mkdir /etc/lockgate/keys "$LAYERS/operator" && echo secret > "$LAYERS/operator/database.password"
        tar --create --file=/etc/lockgate/keys/operator.tar --directory="$LAYERS/operator" .
        deploy/systemd/shell.sh operator -euc '{looked}'
        ls -A /var/lib/lockgate/storage/keys
    """)
    assert said.startswith("lockgate-storage\n")
    assert said.endswith("\nsecret\n"), "keys were left behind"
    settings = settings_in(said, monkeypatch)
    assert urlsplit(settings.database_url).username == "operator"
    assert urlsplit(settings.bus_url).username == "operator"
    assert settings.blobs_url == "file:///var/lib/lockgate/storage/blobs"
