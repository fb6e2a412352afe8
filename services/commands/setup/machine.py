"""What root does to the machine of a site: its commands, its user and its units."""

import fcntl
import os
import pwd
import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

import requests

from services.commands.setup.answers import _OF_THE_NETWORK
from services.commands.setup.configuration import _SIGNATURE_WATCH, CLAMD_PROFILE, UNITS
from shared.adapters.http_client import open_session
from shared.domain.errors import Conflict, Unavailable
from shared.settings import PREFIX, Settings, load_settings

USER = "lockgate"
SERVERS = ("clamav-daemon", "nginx")
SIGNATURE_UPDATER = "clamav-freshclam"
_RIVAL_UPDATERS = ("clamav-freshclam-once.timer", "clamav-freshclam-once.service")
_PACKAGED_UNITS = Path("/usr/lib/systemd/system")
_SYSTEMD = Path("/run/systemd/system")
_LOCK = Path("/run/lockgate-site.lock")
_NIGHTLY_JOBS = ("lockgate-backup.service", "lockgate-fsck.service")
_LONGEST_START = 1800
"""Seconds. The first start after an upgrade may look at every copy."""


def run(*words: str | Path) -> str:
    """Run a command and return what it printed. Raises Unavailable ``setup-step``."""
    path = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LANG": "C.UTF-8"}
    try:
        return subprocess.run(words, env=path, capture_output=True, text=True, check=True).stdout  # noqa: S603 - fixed commands
    except subprocess.CalledProcessError as error:
        raise failed(f"{words[0]} failed: {(error.stderr or error.stdout).strip()}") from error
    except OSError as error:
        raise failed(f"{words[0]} cannot be run: {error.strerror}.") from error


def run_as_site(program: Path, script: str, *arguments: str) -> str:
    """Run a line of bash in a program's folder, as the site's user and with its settings."""
    return run(program / "deploy/systemd/shell.sh", USER, "-c", script, *arguments)


def failed(why: str) -> Unavailable:
    """Return the error for a step that could not be taken."""
    return Unavailable("setup-step", why)


@contextmanager
def naming_file_errors() -> Iterator[None]:
    """Turn what the file system raises into Unavailable ``setup-step``."""
    try:
        yield
    except OSError as error:
        raise failed(f"{error.filename or 'A file'}: {error.strerror}.") from error


@contextmanager
def holding_site() -> Iterator[int]:
    """Be the only setup or upgrade at work; gives the lock's descriptor.

    Raises Conflict ``setup-busy``.
    """
    _LOCK.touch(0o600)  # whoever could read it could hold it
    with _LOCK.open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            said = "Another setup or upgrade is at work on this machine. Wait for it to end."
            raise Conflict("setup-busy", said) from error
        yield lock.fileno()


# --- the site's user and settings -----------------------------------------------------------------
def has_user() -> bool:
    """Return whether the site's user has been made."""
    return USER in {account.pw_name for account in pwd.getpwall()}


@contextmanager
def acting_as_site() -> Iterator[None]:
    """Use files as the site's user, so that it owns what is made, and no link misleads root."""
    account, groups, umask = pwd.getpwnam(USER), os.getgroups(), os.umask(0o077)
    os.initgroups(USER, account.pw_gid)
    os.setegid(account.pw_gid)
    os.seteuid(account.pw_uid)
    try:
        yield
    finally:
        os.seteuid(0)
        os.setegid(0)
        os.setgroups(groups)
        os.umask(umask)


def name_backups(site: str) -> Path:
    """Return the folder of a site's backups."""
    return Path(f"/srv/{site}-backups")


@contextmanager
def using_variables(variables: Mapping[str, str]) -> Iterator[Settings]:
    """Give this process the environment of the site's units; gives the settings that it makes.

    Raises Invalid, as ``load_settings`` does.
    """
    site, before = variables["SITE"], dict(os.environ)
    for name in before:
        if name.startswith(PREFIX):
            del os.environ[name]
    os.environ.update(variables)
    os.environ["LOCKGATE_DATA_DIR"] = f"/var/lib/{site}"
    os.environ["LOCKGATE_ROOT_PASSPHRASE_FILE"] = f"/etc/{site}/root.passphrase"
    try:
        yield load_settings()
    finally:
        os.environ.clear()
        os.environ.update(before)


def read_proxy_answers() -> dict[str, str]:
    """Return the proxy that root's own shell uses, as variables of the site."""
    found = {}
    for name in ("HTTPS_PROXY", "NO_PROXY"):
        if value := os.environ.get(name) or os.environ.get(name.lower()):
            found[name] = value
    return found


def add_site_network(variables: Mapping[str, str]) -> dict[str, str]:
    """Return root's environment, with the site's network variables where root has set none."""
    environment = dict(os.environ)
    for name in _OF_THE_NETWORK:
        if name not in environment and variables.get(name.upper()):
            environment.setdefault(name.upper(), variables[name.upper()])
    if variables.get("HTTPS_PROXY") and variables.get("SSL_CERT_FILE"):
        # The proxy may inspect TLS, and Debian 12's pip does not read SSL_CERT_FILE.
        environment.setdefault("PIP_CERT", variables["SSL_CERT_FILE"])
    return environment


# --- units ----------------------------------------------------------------------------------------
def has_systemd() -> bool:
    """Return whether systemd runs this machine."""
    return _SYSTEMD.exists()


def read_site_state() -> str:
    """Return systemd's word for what Lockgate is doing, such as ``running`` or ``dead``."""
    return run("systemctl", "show", "--property=SubState", "--value", UNITS[0]).strip()


def stop_site() -> None:
    """Stop Lockgate, and its nightly jobs, which open the same data."""
    run("systemctl", "daemon-reload")
    run("systemctl", "stop", *UNITS, *_NIGHTLY_JOBS)


def start_servers() -> None:
    """Have nginx and the antivirus take up their settings, now and after a reboot."""
    if CLAMD_PROFILE.exists() and Path("/sys/kernel/security/apparmor").exists():
        run("apparmor_parser", "--replace", CLAMD_PROFILE)
    if not has_systemd():
        for name in SERVERS:
            run("service", name, "restart")
        return
    run("systemctl", "daemon-reload")
    # Debian 13 also starts these at boot. They have no proxy, and they take the lock on
    # freshclam's log, without which the updater that has the proxy exits.
    if rivals := [unit for unit in _RIVAL_UPDATERS if (_PACKAGED_UNITS / unit).exists()]:
        run("systemctl", "disable", "--now", *rivals)
    # Debian 13's package leaves clamd disabled, so a reboot would stop every upload.
    units = (_SIGNATURE_WATCH, *SERVERS, SIGNATURE_UPDATER)
    run("systemctl", "enable", *units)
    run("systemctl", "restart", *units)


def start_site(settings: Settings) -> None:
    """Start Lockgate and its timers, now and after a reboot, and wait until it answers."""
    run("systemctl", "daemon-reload")
    run("systemctl", "enable", "--now", *UNITS)
    deadline = time.monotonic() + _LONGEST_START
    while not _is_answering(settings):
        if read_site_state() != "running" or time.monotonic() > deadline:
            log = run("journalctl", f"--unit={UNITS[0]}", "--lines=6", "--output=cat").strip()
            raise failed(f"Lockgate did not start. Its log ends:\n{log}")
        time.sleep(1)


def _is_answering(settings: Settings) -> bool:
    try:
        with open_session(direct=True) as session:
            return session.get(f"http://127.0.0.1:{settings.port}/api/v1/health", timeout=10).ok
    except requests.RequestException:
        return False
