"""Checks a release's archive, and builds it beside the program that runs."""

import hashlib
import os
import shutil
import subprocess
import tarfile
import zlib
from collections.abc import Mapping
from pathlib import Path

from services.commands.setup.machine import add_site_network, failed, run
from services.commands.upgrade.progress import say
from services.commands.upgrade.releases import (
    format_version,
    name_releases,
    parse_version,
    read_version,
)
from shared.domain.errors import Invalid, Unavailable
from shared.files.durable import write_whole

_BUILT = ".built"
_MODELS = ".venv/share/lockgate/models"
_UPGRADER = "services/commands/upgrade/__init__.py"
_MEGABYTE = 10**6


def check_archive(archive: Path, home: Path) -> Path:
    """Return the folder for this archive's release. Raises Invalid ``upgrade-archive``."""
    checksum = _check_checksum(archive)
    try:
        with tarfile.open(archive) as opened:
            members = {member.name.partition("/")[2]: member for member in opened}
            source = opened.extractfile(members["shared/version.py"])
            version = parse_version(source.read().decode()) if source else ()
    except (tarfile.TarError, zlib.error, EOFError, KeyError) as error:
        raise _refuse(f"{archive} is not a release's source archive (.tar.gz).") from error
    running = read_version(home)
    if version < running or _UPGRADER not in members:
        raise _refuse(
            f"{archive} is not newer than the site's {format_version(running)}. To undo an "
            "upgrade, run 'lockgate upgrade --back'."
        )
    return name_releases(home) / f"{format_version(version)}-{checksum[:8]}"


def _check_checksum(archive: Path) -> str:
    sums = archive.with_name("SHA256SUMS")
    if not sums.is_file():
        raise _refuse(f"Put the release's SHA256SUMS beside {archive}.")
    expected = {}
    for line in sums.read_text(encoding="utf-8-sig", errors="replace").splitlines():
        checksum, _, name = line.partition(" ")
        expected[name.strip(" *")] = checksum.lower()
    if archive.name not in expected:
        raise _refuse(f"{sums} does not list {archive.name}. Download that release's SHA256SUMS.")
    with archive.open("rb") as file:
        found = hashlib.file_digest(file, "sha256").hexdigest()
    if found != expected[archive.name]:
        raise _refuse(f"{archive} does not match its checksum. Download it again.")
    return found


def _refuse(why: str) -> Invalid:
    return Invalid("upgrade-archive", f"{why} Nothing has been changed.")


def build_release(
    archive: Path, program: Path, home: Path, lock: int, variables: Mapping[str, str] | None = None
) -> None:
    """Unpack and build it in ``program``, unless that is done. A failure leaves nothing there.

    Downloads use the proxy and the authorities that the site's ``variables`` name.
    """
    if (program / _BUILT).exists():
        return
    if program.exists():
        shutil.rmtree(program)  # of an upgrade that was killed
    program.parent.mkdir(exist_ok=True)
    check_room(program.parent, measure(home.resolve()))
    say(f"Building the new version in {program}. The site keeps running.")
    environment = add_site_network(variables or {})
    program.mkdir()
    try:
        run(
            "tar", "--extract", "--no-same-owner", "--no-same-permissions", "--strip-components=1",
            f"--file={archive}", f"--directory={program}",
        )  # fmt: skip
        _build(lock, environment, "make", "--no-print-directory", "--directory", program, "venv")
        if (home / _MODELS).is_dir():
            # Links cost no room. A model is replaced as a whole, so neither copy changes the other.
            shutil.copytree(home / _MODELS, program / _MODELS, copy_function=os.link)
            _build(lock, environment, program / ".venv/bin/lockgate", "models", "fetch")
        os.sync()  # or a power cut could leave the mark on a folder of empty files
        write_whole(program / _BUILT, [])
    except BaseException:
        shutil.rmtree(program)  # on a full disk, the running site needs the room back
        raise


def _build(lock: int, environment: Mapping[str, str], *words: str | Path) -> None:
    """Run it on root's terminal. It holds the lock too, in case it outlives us."""
    if subprocess.run(words, env=environment, pass_fds=[lock], check=False).returncode:  # noqa: S603 - fixed commands
        raise failed("The new version could not be built: see above. The site is as it was.")


def measure(folder: Path) -> int:
    """Return the bytes in a folder."""
    return sum(file.lstat().st_size for file in folder.rglob("*"))


def check_room(folder: Path, needed: int) -> None:
    """Raise Unavailable ``upgrade-room`` unless a folder's disk has so many bytes free."""
    free = shutil.disk_usage(folder).free
    if free < needed:
        raise Unavailable(
            "upgrade-room",
            f"The disk of {folder} has {free // _MEGABYTE} MB free, and the upgrade needs "
            f"{needed // _MEGABYTE + 1} MB. Make room, and run the same command again.",
        )
