"""What a folder lies on: a disk or network share, or the mount point of one that is away.

A backup or a key that is written below an empty mount point lands on the machine's own disk, is
hidden once the real one is back, and is lost together with what it was made to replace.
"""

import os
import re
from pathlib import Path

EXPECTED = Path("/etc/fstab")
MOUNTED = Path("/proc/self/mounts")
DEVICES = Path("/proc/self/mountinfo")
_ESCAPED = re.compile(r"\\([0-7]{3})")
_NETWORK_TYPES = frozenset({"nfs", "nfs4", "cifs", "smb3", "ceph", "glusterfs", "sshfs"})
"""Any other type counts as local, including 9p and virtiofs, which end at a guest's own host."""
_SERVER = re.compile(r"(?://)?(?:[^@/:]*@)?(?:\[([^]]+)\]|([^:/]*))")
"""The start of ``server:/path``, ``user@server:path``, ``[address]:/path`` or ``//server/path``."""


def is_unmounted(place: Path) -> bool:
    """Whether the machine's table names a disk for ``place``, or above it, that is not there."""
    folder = place.resolve()
    there = {*_read_table(MOUNTED), Path("/")}
    # Only what seems to be away is resolved: a network disk that is mounted and dead never answers.
    away = {point.resolve() for point in _read_table(EXPECTED).keys() - there} - there
    return any(folder.is_relative_to(point) for point in away) or is_share_missing(place)


def is_share_missing(place: Path) -> bool:
    """Return whether the machine's table puts ``place`` on a network share, and it is on none.

    It is not enough that something is mounted there: systemd mounts each of a unit's writable
    folders on itself.
    """
    expected = _read_table(EXPECTED)
    if not any(map(_is_network_type, expected.values())):
        return False
    # The table may name the folder by a link, or by where the link leads.
    kinds = (_find_expected_type(folder, expected) for folder in (place, place.resolve()))
    return any(map(_is_network_type, kinds)) and find_share_server(place) is None


def is_below_share(place: Path) -> bool:
    """Return whether a share is mounted at the path or above it, without asking its server."""
    return _is_network_type(_find_expected_type(place, _read_table(MOUNTED)))


def find_share_server(place: Path) -> str | None:
    """Return the server of the network share on which a folder is, or would be made.

    None means any other file system, and also one that cannot be told.
    """
    try:
        device = _find_device(place.resolve())
    except OSError:
        return None
    # Matched by device, because several mounts can lie over one another at one path.
    number = f"{os.major(device)}:{os.minor(device)}"
    for line in _read_lines(DEVICES):
        mount, _, file_system = line.partition(" - ")
        kind, source, *_ = file_system.split(" ")
        if mount.split()[2] == number and _is_network_type(kind):
            server = _SERVER.match(source)
            assert server is not None  # every part of the pattern may be empty
            return server[1] or server[2]
    return None


def _find_expected_type(folder: Path, expected: dict[Path, str]) -> str:
    return next((expected[path] for path in (folder, *folder.parents) if path in expected), "")


def _find_device(folder: Path) -> int:
    nearest = next(path for path in (folder, *folder.parents) if path.exists())
    # The slash, which a Path would drop, makes the kernel mount a share that is mounted on demand.
    return os.stat(f"{nearest}/").st_dev  # noqa: PTH116


def _is_network_type(kind: str) -> bool:
    return kind.removeprefix("fuse.") in _NETWORK_TYPES


def _read_table(table: Path) -> dict[Path, str]:
    """Return the type of file system at each mount point of a table in the form of fstab(5)."""
    types = {}
    for line in _read_lines(table):
        columns = line.split()
        if not columns[1:] or columns[0].startswith("#"):
            continue
        point = _ESCAPED.sub(lambda digits: chr(int(digits[1], 8)), columns[1])
        if point.startswith("/"):
            types[Path(point)] = columns[2] if columns[2:] else "auto"
    return types


def _read_lines(table: Path) -> list[str]:
    try:
        text = table.read_text(encoding="utf-8", errors="surrogateescape")
    except FileNotFoundError, PermissionError:  # a container has no fstab; root may hide its own
        return []
    return [line for line in text.split("\n") if line]
