"""Makes a site's user, folders, keys and files. Any step can be repeated."""

import os
import pwd
import secrets
import shutil
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from pathlib import Path
from urllib.parse import urlsplit

from services.commands.packages import keeping
from services.commands.prepare.certificates import authority, certify
from services.commands.setup.configuration import PROGRAM, SETTINGS, read_file, render_files
from services.commands.setup.machine import (
    USER,
    acting_as_site,
    failed,
    has_user,
    name_backups,
    run,
)
from services.commands.setup.mirror import GUIDE
from shared.crypto.recipients import Suite
from shared.domain.errors import Unavailable
from shared.files.durable import keep_first, write_all, writing_whole
from shared.files.mounts import find_share_server
from shared.settings import read_secret

_READ_BY_THE_SITE = (".venv", "deploy", "services", "shared")


def find_changed_files(variables: Mapping[str, str]) -> dict[Path, str]:
    """Return the text of each file that is not yet as these variables make it."""
    files = render_files(variables)
    return {path: text for path, text in files.items() if text != read_file(path)}


def list_folders(site: str) -> list[Path]:
    """Return the site's folders: of its data, its keyring's mirror and its backups."""
    return [Path("/var/lib", site), Path(f"/srv/{site}-mirror"), name_backups(site)]


def make_user_and_folders(site: str) -> None:
    """Make the user and its folders, and let it read the program."""
    if not has_user():
        run("useradd", "--system", "--no-create-home", "--shell", "/usr/sbin/nologin", USER)
    for folder in list_folders(site):
        folder.mkdir(exist_ok=True)
        if find_share_server(folder) is None:
            folder.chmod(0o700)
            shutil.chown(folder, USER, USER)
        elif not _can_site_write(folder):
            _take_over_share(folder)
    Path("/etc", site).mkdir(exist_ok=True)
    # Unpacked or built under umask 027, they are root's alone. None of them holds a secret.
    run("chmod", "go+rx", PROGRAM, Path("/etc", site))
    for name in _READ_BY_THE_SITE:
        if (PROGRAM / name).exists():
            run("find", PROGRAM / name, "!", "-perm", "-o=r", "-exec", "chmod", "go+rX", "{}", "+")


def _can_site_write(folder: Path) -> bool:
    with acting_as_site():
        return os.access(folder, os.R_OK | os.W_OK | os.X_OK, effective_ids=True)


def _take_over_share(folder: Path) -> None:
    """Most servers let no client's root change an owner, so their administrator must."""
    try:
        give_to_site(folder)
        folder.chmod(0o700)
    except (Unavailable, PermissionError) as error:
        raise failed(
            f"The user {USER} cannot write to the share at {folder}. On its server, give it and "
            f"all that it holds to the user number {pwd.getpwnam(USER).pw_uid}: {GUIDE}"
        ) from error


def give_to_site(folder: Path) -> None:
    """Make the site's user the owner of a folder and of all that it holds."""
    run("chown", "--recursive", "--no-dereference", f"{USER}:{USER}", folder)


def make_keys(variables: Mapping[str, str]) -> None:
    """Make the passphrase, the recovery key and a pilot's certificate, where they are missing."""
    folder = Path("/etc", variables["SITE"])
    passphrase, recovery = folder / "root.passphrase", folder / "recovery.key"
    _draw_passphrase(passphrase)
    shutil.chown(passphrase, USER, USER)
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


def write_files(files: Mapping[Path, str]) -> None:
    """Write each file whole. The first text that each had is kept beside the settings."""
    SETTINGS.parent.mkdir(exist_ok=True)
    for path, text in files.items():
        if path.exists():
            keep_first(SETTINGS.with_name(f"{path.name}.before-setup"), path.read_bytes())
        _write(path, text)


def read_files(paths: Iterable[Path]) -> dict[Path, str | None]:
    """Return the text of each file, or None where there is none, for ``put_files_back``."""
    return {path: read_file(path) if path.exists() else None for path in paths}


def put_files_back(earlier: Mapping[Path, str | None]) -> None:
    """Make files as ``read_files`` found them."""
    for path, text in earlier.items():
        if text is None:
            path.unlink(missing_ok=True)
        else:
            _write(path, text)


def _write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    with writing_whole(path) as file:
        os.fchmod(file, 0o600 if path.suffix == ".env" else 0o644)  # for a proxy's password
        write_all(file, text.encode())
