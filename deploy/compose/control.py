#!/usr/bin/env python3
"""`make up`, `make down`, `make logs` and their kin: Lockgate as containers on this machine.

Needs Docker with its Compose plugin, and nothing else but Python. Variables of the compose file may
be given in the environment, or in ``.env`` or a file named by ``ENV``, and so may these:
``PROFILES`` chooses what is started besides the services ("panel" unless told otherwise), ``SCALE``
how many there are of a container ("redaction-worker=3"), ``EXTRAS``, ``BASE_IMAGE``,
``PYTHON_IMAGE``, ``MODEL`` and ``HF_ENDPOINT`` what images are built from. The build downloads
through ``HTTPS_PROXY``.
"""

from __future__ import annotations

import argparse
import json
import os
import shutil
import subprocess
import sys
import time
from calendar import timegm
from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

PROJECT = Path(__file__).resolve().parents[2]
BUILD = PROJECT / "build" / "compose"
IMAGES = {
    "lockgate": "SERVICES_IMAGE",
    "proxy": "PROXY_IMAGE",
    "mail": "MAIL_IMAGE",
}
OCR = "tesseract-ocr libreoffice-writer libreoffice-calc libreoffice-impress libheif1"
"""In the image unless EXTRAS says otherwise: without them, scans wait for a person, and older
office files and HEIC pictures are held back."""
_STANDS_IN = (
    "The Panel's packs go to a receiver that stands in for it: the Panel hears of nothing.\n"
)
_GATEWAY = "http://panel:8080"
PATIENCE = 900.0
EVERY_PROFILE = "*"
BUCKETS = "buckets"
"""The job that fails while a copy of the keyring is away. The site starts without it."""


def main(arguments: Sequence[str] | None = None) -> int:
    """Carry out one command; returns the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    for name in ("build", "up", "down", "logs", "mail", "packages"):
        commands.add_parser(name)
    person = commands.add_parser("administrator")
    person.add_argument("name")
    person.add_argument("email")
    given = parser.parse_args(arguments)
    _check()
    if given.command == "administrator":
        return administrator(given.name, given.email)
    return {
        "build": build, "up": up, "down": down, "logs": logs, "mail": mail, "packages": packages
    }[given.command]()  # fmt: skip


def _check() -> None:
    if shutil.which("docker") is None:
        raise SystemExit("This needs Docker: https://docs.docker.com/engine/install/")
    if _fails("docker", "info"):
        raise SystemExit("Docker is installed but its engine does not answer (`docker info`).")
    if _fails("docker", "compose", "version"):
        raise SystemExit("This needs Docker's Compose plugin, version 2.21 or newer.")


# --- commands ---------------------------------------------------------------------------------
def build() -> int:
    """Build the images that no variable names otherwise."""
    proxy = _name_build_proxy()
    for target, variable in IMAGES.items():
        if _given(variable):
            continue
        name = "lockgate" if target == "lockgate" else f"lockgate-{target}"
        extras = _given("EXTRAS", OCR)
        arguments = [f"--build-arg=EXTRAS={extras}"] if target == "lockgate" else []
        model = ("MODEL", "HF_ENDPOINT") if arguments else ()
        passed = ("BASE_IMAGE", "PYTHON_IMAGE", "AUTHORITY", *model)
        arguments += [f"--build-arg={one}={value}" for one in passed if (value := _given(one))]
        # By name alone, so that no list of processes shows the proxy's password.
        arguments += [f"--build-arg={name}" for name in proxy]
        if not sys.stdout.isatty():  # a person sees how far the model's download is
            arguments.append("--quiet")
        with _timed(f"image {name}"):
            _run(
                "docker", "build", "--file", "deploy/container/Dockerfile",
                "--target", target, "--tag", f"{name}:local", *arguments, ".", **proxy,
            )  # fmt: skip
    return 0


def _name_build_proxy() -> dict[str, str]:
    """Return the proxy under the names that apt and pip read. Docker keeps them in no image."""
    if not (proxy := _given("HTTPS_PROXY")):
        return {}
    return {"http_proxy": proxy, "https_proxy": proxy, "no_proxy": _given("NO_PROXY")}


def up() -> int:
    """Build, prepare, start, wait until everything is ready, and say how to go on."""
    _refuse_unused_settings()
    build()
    scale = [f"--scale={one}" for one in _given("SCALE").split()]
    with _timed("start"):
        _stop_with_old_settings()
        _bring_up_to_date()
        _run(*_docker(), "up", "--detach", "--quiet-pull", "--remove-orphans", *scale)
    with _timed("ready"):
        containers = _await_ready()
    # A proxy that was left running looks up who is there now, and takes a renewed certificate.
    # Never by `docker compose kill`: whatever its signal, the engine then takes the container for
    # stopped by a person, and does not start it again after a fault or with the machine.
    _run(*_docker(), "exec", "-T", "proxy", "sh", "-c", "kill -HUP 1")
    BUILD.mkdir(parents=True, exist_ok=True)
    (BUILD / "ca.pem").write_bytes(
        _said(*_docker(), "exec", "-T", "proxy", "cat", "/prepared/ca.pem")
    )
    print(_how_to_go_on())
    if any(job["Service"] == BUCKETS and str(job["ExitCode"]) != "0" for job in containers):
        _run(*_docker(), "logs", "--no-log-prefix", "--tail=3", BUCKETS)
        raise SystemExit("The site runs, but a store is missing: see the lines above.")
    return 0


def _refuse_unused_settings() -> None:
    """Exit if the file of variables has a setting that reaches no container.

    Compose would ignore it. Each is given a marker as its value, which is then looked for.
    """
    markers = {name: f"/{name}/" for name in _env_file() if name.startswith("LOCKGATE_")}
    without_gateway = {name: _given(name) for name in ("PANEL_URL", "REHEARSAL")}
    passed_on = json.dumps(_settings(**markers, **without_gateway)["services"]) if markers else ""
    if unused := [name for name, marker in markers.items() if marker not in passed_on]:
        raise SystemExit(
            f"No container would get {', '.join(unused)}. It is misspelt, or has its value from "
            "elsewhere: see docs/runbooks/deployments.md#settings-for-containers. "
            "Nothing was changed."
        )


def _stop_with_old_settings() -> None:
    """Stop what started before a file that it reads was written, so that it starts with it.

    Compose replaces a container for another image or another docker-compose.yml, and not for a file
    that is mounted: the container would go on with the one that was there when it started.
    """
    services = _settings()["services"]
    old = set()
    for one in _containers():
        mounted = services.get(one["Service"], {}).get("volumes", [])
        files = [Path(each["source"]) for each in mounted if each["type"] == "bind"]
        if one["State"] == "running" and files:
            began = _said("docker", "inspect", "--format={{.State.StartedAt}}", one["ID"]).decode()
            at = timegm(time.strptime(began[:19], "%Y-%m-%dT%H:%M:%S"))
            if any(_written(path) > at for path in files):
                old.add(one["Service"])
    if old:
        _run(*_docker(), "stop", *sorted(old))


def _written(path: Path) -> float:
    """When a file, or the newest in a folder, was written."""
    times = [0.0]
    for one in (path, *path.rglob("*")):
        with suppress(OSError):  # a link to nothing, or in a folder that is not ours to see
            times.append(one.stat().st_mtime)
    return max(times)


def _bring_up_to_date() -> None:
    """Give the servers what a new version needs of them before it starts: queues, rights, roles.

    Database and broker do so by themselves only where there is no data yet.
    """
    _run(*_docker(), "up", "--detach", "--quiet-pull", "prepare", "database", "broker")
    _await_ready({"database", "broker"})
    _run(*_docker(), "exec", "-T", "database", "sh", "/docker-entrypoint-initdb.d/roles.sh")
    definitions = ["import_definitions", "/prepared/definitions.json"]
    _run(*_docker(), "exec", "-T", "broker", "rabbitmqctl", "--silent", *definitions)


def _how_to_go_on() -> str:
    settings = _settings()
    site = settings["services"]["intake-api"]["environment"]["LOCKGATE_BASE_URL"]
    ports = {one["target"]: one["published"] for one in settings["services"]["proxy"]["ports"]}
    given = json.dumps(settings["services"])
    trust = f"Its certificate is signed by {BUILD / 'ca.pem'}: trust that, or accept the warning.\n"
    inbox = f"Email is caught, not sent: https://localhost:{ports.get(8025, '')} or `make mail`.\n"
    return (
        f"\nLockgate answers on {site}\n"
        + trust * ("/prepared/server.pem" in given)
        + "\nThe first person, who lets everybody else in:\n"
        '  make administrator NAME="Ada Administrator" EMAIL=ada@example.org\n'
        "prints a link by which they set a password and a second factor.\n\n"
        + inbox * ("smtp://mail:2525" in given)
        + _STANDS_IN * ("panel" in _profiles())
    )


def down() -> int:
    """Stop everything and keep the data; with ERASE=1 remove the data too, after asking."""
    extra = []
    if os.environ.get("ERASE"):
        if not os.environ.get("YES"):
            print("This removes every document, key and backup-less secret of this installation.")
            if input("Type 'erase' to go on: ").strip() != "erase":
                print("Nothing was done.")
                return 1
        extra = ["--volumes"]
    with _timed("down"):
        _run(*_docker(EVERY_PROFILE), "down", "--remove-orphans", *extra)
    return 0


def logs() -> int:
    """Follow what every container says."""
    try:
        _run(*_docker(EVERY_PROFILE), "logs", "--follow", "--tail", "100")
    except KeyboardInterrupt:
        return 0
    return 0


def mail() -> int:
    """Print every email that was caught, oldest first."""
    _run(*_docker(), "exec", "-T", "mail", "sh", "-c", "cat /mail/*.eml 2>/dev/null || true")
    return 0


def administrator(name: str, email: str) -> int:
    """Add the first person and print their invitation."""
    _run(*_docker(), "exec", "-T", "intake-api", "lockgate", "add-administrator", name, email)
    return 0


def packages() -> int:
    """Print the Debian packages of the image: name, version and architecture, one a line."""
    ask = "${Package}\t${Version}\t${Architecture}\n"
    image = _given("SERVICES_IMAGE") or "lockgate:local"
    _run("docker", "run", "--rm", "--entrypoint", "dpkg-query", image, "--show", f"-f={ask}")
    return 0


# --- helpers ----------------------------------------------------------------------------------
def _docker(profiles: str = "") -> list[str]:
    """`docker compose` with the file of variables and the profiles."""
    chosen = [profiles] if profiles else _profiles()
    file = os.environ.get("ENV", "")
    return [
        "docker", "compose", *(["--env-file", file] if file else []),
        *(f"--profile={one}" for one in chosen),
    ]  # fmt: skip


def _profiles() -> list[str]:
    return _given("PROFILES", "panel").split()


def _given(name: str, default: str = "") -> str:
    """A variable as Compose would find it: in the environment, else in the file of variables."""
    return os.environ.get(name, _env_file().get(name, default))


def _env_file() -> dict[str, str]:
    file = os.environ.get("ENV") or (".env" if (PROJECT / ".env").is_file() else "")
    lines = (PROJECT / file).read_text().splitlines() if file else []
    pairs = (line.partition("=") for line in lines if "=" in line and not line.startswith("#"))
    return {name.strip(): value.strip().strip("\"'") for name, _, value in pairs}


def _environment() -> dict[str, str]:
    """With the reference gateway, packs go to it unless another address is given."""
    other = _env_file().get("PANEL_URL") or _given("LOCKGATE_PANEL_URL")
    gateway = "panel" in _profiles() and other in {"", _GATEWAY}
    panel = {"PANEL_URL": _GATEWAY, "REHEARSAL": "true"} if gateway else {}
    return {**panel, **os.environ, "DOCKER_BUILDKIT": "1"}


def _fails(*command: str) -> bool:
    return subprocess.run(command, capture_output=True, check=False).returncode != 0  # noqa: S603 - fixed words


def _run(*command: str, **variables: str) -> None:
    done = subprocess.run(command, cwd=PROJECT, env=_environment() | variables, check=False)  # noqa: S603 - fixed words
    if done.returncode:
        raise SystemExit(done.returncode)


def _said(*command: str, **variables: str) -> bytes:
    done = subprocess.run(  # noqa: S603 - fixed words
        command, cwd=PROJECT, env={**_environment(), **variables}, check=False, capture_output=True
    )
    if done.returncode:
        raise SystemExit(done.stderr.decode(errors="replace").strip() or done.returncode)
    return done.stdout


def _settings(**variables: str) -> dict[str, Any]:
    """docker-compose.yml with every variable filled in."""
    known: dict[str, Any] = json.loads(_said(*_docker(), "config", "--format", "json", **variables))
    return known


def _containers() -> list[dict[str, str]]:
    """Those that belong to the installation; not what is left of a command of the operator's."""
    text = _said(*_docker(), "ps", "--all", "--format", "json").decode()
    found = [json.loads(line) for line in text.splitlines() if line.strip()]
    return [one for one in found if "compose.oneoff=True" not in one.get("Labels", "")]


def _await_ready(wanted: Collection[str] = ()) -> list[dict[str, Any]]:
    """Return the containers once each is healthy or has done its work; else say which is not."""
    end = time.monotonic() + PATIENCE
    while True:
        containers = _containers()
        late = [
            one["Service"]
            for one in containers
            if (one["Service"] in wanted or not wanted) and one["Service"] != BUCKETS
            if one.get("Health") not in {"healthy", ""}
            or (one["State"] != "running" and str(one["ExitCode"]) != "0")
        ]
        if not late:
            return containers
        if time.monotonic() > end:
            raise SystemExit(
                f"Not ready after {PATIENCE:.0f} s: {', '.join(late)}; see `make logs`"
            )
        time.sleep(0.5)


@contextmanager
def _timed(what: str) -> Iterator[None]:
    began = time.monotonic()
    yield
    print(f"{what}: {time.monotonic() - began:.1f} s", flush=True)


if __name__ == "__main__":
    sys.exit(main())
