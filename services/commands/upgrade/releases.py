"""Where a site's releases lie, and which of them it runs.

The units start the program in one place, usually ``/opt/lockgate``. A new site has a folder there.
From its first upgrade on it has a link, to one of the folders in ``/opt/lockgate-releases``.
"""

import ctypes
import json
import os
import re
import secrets
import shutil
from dataclasses import asdict, dataclass
from pathlib import Path

from services.commands.setup.configuration import (
    _RELEASES,
    _UNIT_FOLDER,
    UNITS,
    _find_home,
    read_file,
)
from shared.domain.errors import Invalid
from shared.files.durable import sync_folder, write_whole

_WAY_BACK = ".way-back.json"
_AT_FDCWD, _RENAME_EXCHANGE = -100, 2


@dataclass(frozen=True, slots=True)
class WayBack:
    """What a release replaced: the program's folder, the backup of its data, and its units."""

    program: str
    backup: str
    units: dict[str, str]


def find_site_home() -> Path:
    """Return where the site's unit starts the program. Raises Invalid ``upgrade-site``."""
    found = re.search(r"(?m)^WorkingDirectory=(/.+)$", read_file(_UNIT_FOLDER / UNITS[0]))
    if found is None:
        said = "No site that 'lockgate setup' made is on this machine: docs/runbooks/upgrade.md"
        raise Invalid("upgrade-site", said)
    return _find_home(Path(found[1]))  # the setup of 0.5.0 writes where the link leads


def name_releases(home: Path) -> Path:
    """Return the folder of the site's releases."""
    return home.with_name(home.name + _RELEASES)


def parse_version(source: str) -> tuple[int, ...]:
    """Return the numbers in the text of a release's ``shared/version.py``; none for another."""
    found = re.search(r'(?m)^__version__ = "(\d+)\.(\d+)\.(\d+)', source)
    return tuple(map(int, found.groups())) if found else ()


def read_version(program: Path) -> tuple[int, ...]:
    """Return the version of the release in a folder."""
    return parse_version(read_file(program / "shared/version.py"))


def format_version(version: tuple[int, ...]) -> str:
    """Return it as people write it."""
    return ".".join(map(str, version))


def name_former_program(home: Path) -> Path:
    """Return where the running program will lie once ``switch`` has replaced it."""
    if home.is_symlink():
        return home.resolve()
    return name_releases(home) / f"{format_version(read_version(home))}-{secrets.token_hex(4)}"


def switch(home: Path, program: Path, former: Path) -> None:
    """Make ``home`` a link to ``program`` in one step, so that it never leads nowhere.

    If it is a folder, that folder becomes ``former`` in the same step.
    """
    if home.is_symlink():
        link = name_releases(home) / ".link"
        link.unlink(missing_ok=True)
        link.symlink_to(program)
        link.replace(home)
    else:
        former.symlink_to(program)
        _exchange(home, former)
    sync_folder(home.parent)
    sync_folder(name_releases(home))


def _exchange(first: Path, second: Path) -> None:
    """Swap two names. An ordinary rename cannot put a link in the place of a folder."""
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.renameat2(_AT_FDCWD, bytes(first), _AT_FDCWD, bytes(second), _RENAME_EXCHANGE):
        number = ctypes.get_errno()
        raise OSError(number, os.strerror(number), str(first))


def remove_other_releases(home: Path, *kept: Path) -> None:
    """Remove the releases that nothing leads back to, and what a killed upgrade left."""
    for path in name_releases(home).iterdir():
        if path in kept or not re.fullmatch(r"[\d.]+-[0-9a-f]{8}", path.name):
            continue
        if path.is_symlink():
            path.unlink()
        else:
            shutil.rmtree(path)


def write_way_back(program: Path, way_back: WayBack) -> None:
    """Note in a release's folder what it is about to replace."""
    write_whole(program / _WAY_BACK, [json.dumps(asdict(way_back)).encode()])


def read_way_back(program: Path) -> WayBack | None:
    """Return what the release in a folder replaced, if an upgrade put it there."""
    text = read_file(program / _WAY_BACK)
    return WayBack(**json.loads(text)) if text else None
