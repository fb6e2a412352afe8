"""Shows the plan, then makes the machine match it. Any step can be repeated."""

from __future__ import annotations

import os
import pwd
import re
import secrets
import shutil
import subprocess
import sys
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

import click

from services.commands.packages import keeping
from services.commands.prepare.certificates import authority, certify
from services.commands.setup.answers import LIVE, PILOT, gather_variables, parse_variables
from services.commands.setup.configuration import (
    CLAMD,
    CLAMD_PROFILE,
    PROGRAM,
    SETTINGS,
    UNITS,
    read_file,
    render_files,
)
from shared.crypto.recipients import Suite
from shared.domain.errors import Invalid, Unavailable
from shared.durable import keep_first, write_all, writing_whole
from shared.settings import read_secret

_USER = "lockgate"
_SHELL = PROGRAM / "deploy/systemd/shell.sh"
_SYSTEMD = Path("/run/systemd/system")
_SERVERS = ("clamav-daemon", "nginx")
_SIGNATURE_UPDATER = "clamav-freshclam"


def set_up_site(given: Mapping[str, str], *, pilot: bool, asks: bool, starts: bool) -> None:
    """Raises Invalid ``setup-answer`` or ``setup-machine``, Unavailable ``setup-step``."""
    _check_machine()
    site, earlier = PILOT if pilot else LIVE, parse_variables(read_file(SETTINGS))
    if earlier and earlier.get("SITE", LIVE) != site:
        if pilot:
            raise Invalid("setup-machine", "This machine has a live site. Use another for a pilot.")
        click.echo("The pilot will be stopped. Its folders stay, and the live site begins empty.")
        earlier = {}
    ask = partial(click.prompt, default="", show_default=False) if asks else None
    variables = gather_variables(site, given, earlier, ask)
    if not variables["CERTIFICATE"]:
        variables["LOCKGATE_INNER_CA_FILE"] = f"/etc/{site}/authority.pem"
    files = {
        path: text for path, text in render_files(variables).items() if text != read_file(path)
    }
    folders = [Path("/var/lib", site), Path(f"/srv/{site}-mirror"), Path(f"/srv/{site}-backups")]
    click.echo(re.sub(r"(?<=://)[^\s/:]+:[^\s/]+@", "", files.get(SETTINGS, "")))
    for path in [*files, *(one for one in folders if not one.exists())]:
        click.echo(f"Will {'change' if path.exists() else 'make'} {path}")
    click.echo(f"Will make the user {_USER}, and the keys that /etc/{site} lacks")
    if asks:
        click.confirm("Go on?", abort=True)
    os.umask(0o022)
    try:
        _install(variables, folders, files)
    except OSError as error:
        raise _stopped(f"{error.filename}: {error.strerror}.") from error
    if starts and _SYSTEMD.exists():
        _run("systemctl", "daemon-reload")
        _run("systemctl", "stop", UNITS[0])
    invitation = _run(
        _SHELL, _USER, "-c", '"$0" -m services.commands.setup.first_start', sys.executable
    )
    if starts:
        _start_services()
    _say_what_is_left(site, is_running=starts and _SYSTEMD.exists())
    click.echo(invitation.splitlines()[-1])


def _check_machine() -> None:
    is_plain = re.fullmatch(r"(?!/home/|/root/)[\w./-]+", str(PROGRAM))
    for holds, advice in (
        (os.geteuid() == 0, "Run this as root."),
        (
            _SHELL.exists() and is_plain,
            "Run this from a release's source archive, in /opt/lockgate.",
        ),
        (CLAMD.exists() and Path("/etc/nginx").is_dir(), "First install nginx and clamav-daemon."),
    ):
        if not holds:
            raise Invalid("setup-machine", advice)


def _install(
    variables: Mapping[str, str], folders: Sequence[Path], files: Mapping[Path, str]
) -> None:
    if _USER not in {one.pw_name for one in pwd.getpwall()}:
        _run("useradd", "--system", "--no-create-home", "--shell", "/usr/sbin/nologin", _USER)
    for folder in folders:
        folder.mkdir(exist_ok=True)
        folder.chmod(0o700)
        shutil.chown(folder, _USER, _USER)
    _make_keys(Path("/etc", variables["SITE"]), folders[0], variables)
    for path, text in files.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        if path.exists():
            keep_first(SETTINGS.with_name(f"{path.name}.before-setup"), path.read_bytes())
        with writing_whole(path) as file:
            os.fchmod(file, 0o600 if path == SETTINGS else 0o644)  # it may have a proxy's password
            write_all(file, text.encode())


def _make_keys(folder: Path, data: Path, variables: Mapping[str, str]) -> None:
    folder.mkdir(exist_ok=True)
    passphrase, recovery = folder / "root.passphrase", folder / "recovery.key"
    if (data / "keys/root.key").exists() and not passphrase.exists():
        raise _stopped(f"There is a root key, but no {passphrase}. Put your copy back.")
    _draw_passphrase(passphrase)
    shutil.chown(passphrase, _USER, _USER)
    public = keeping.public_path(recovery)
    if variables["LOCKGATE_BACKUP_RECOVERY_KEY_FILE"] == str(public):
        if not (public.exists() or recovery.exists()):
            keeping.make(
                recovery, Suite("mlkem768-x25519"), _draw_passphrase(folder / "recovery.passphrase")
            )
        if not public.exists():
            keep_first(public, f"{keeping.read_public(recovery).to_text()}\n".encode())
        public.chmod(0o644)
    if not variables["CERTIFICATE"]:
        now, host = datetime.now(UTC), str(urlsplit(variables["LOCKGATE_BASE_URL"]).hostname)
        certify(authority(folder, now), folder, [host], now)
        (folder / "authority.pem").chmod(0o644)


def _draw_passphrase(file: Path) -> str:
    keep_first(file, f"{secrets.token_urlsafe(24)}\n".encode())
    return read_secret(file)


def _start_services() -> None:
    _run("nginx", "-t")
    if CLAMD_PROFILE.exists() and Path("/sys/kernel/security/apparmor").exists():
        _run("apparmor_parser", "--replace", CLAMD_PROFILE)
    for name in _SERVERS:
        _run("service", name, "restart")
    if _SYSTEMD.exists():
        _run("systemctl", "enable", "--now", *UNITS)
        # Debian 13's package leaves clamd disabled, so a reboot would stop every upload.
        _run("systemctl", "enable", "--now", *_SERVERS, _SIGNATURE_UPDATER)


def _say_what_is_left(site: str, *, is_running: bool) -> None:
    command = f"{_SHELL} {_USER} -c '.venv/bin/lockgate"
    if not is_running:
        click.echo(f"\nLockgate is not started yet:\n  {command} run --no-demo-people'")
    click.echo(f"\nCheck it once clamd has its signatures:\n  {command} doctor'\n")
    if Path("/etc", site, "recovery.key").exists():
        click.echo(
            f"Move recovery.key and recovery.passphrase from /etc/{site} to two safe places."
        )
    if site == PILOT:
        click.echo("A pilot is for closed cases. It sends no email: hand each person their link.")
    else:
        click.echo(
            "Before real records: docs/runbooks/install.md#go-live-checklist, with the ceremony."
        )


def _run(*words: str | Path) -> str:
    path = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LANG": "C.UTF-8"}
    try:
        return subprocess.run(words, env=path, capture_output=True, text=True, check=True).stdout  # noqa: S603 - fixed commands
    except subprocess.CalledProcessError as error:
        raise _stopped(f"{words[0]} failed: {(error.stderr or error.stdout).strip()}") from error
    except OSError as error:
        raise _stopped(f"{words[0]} cannot be run: {error.strerror}.") from error


def _stopped(why: str) -> Unavailable:
    return Unavailable("setup-step", f"{why}\nMend that, and run the same command again.")
