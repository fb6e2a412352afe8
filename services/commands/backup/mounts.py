"""Whether a folder lies where a disk should be and is not.

A backup written below an empty mount point fills the machine's own disk, is hidden once the real
one is back, and is lost together with what it was made to replace.
"""

from __future__ import annotations

import re
from pathlib import Path

EXPECTED = Path("/etc/fstab")
MOUNTED = Path("/proc/self/mounts")
_ESCAPED = re.compile(r"\\([0-7]{3})")


def is_unmounted(place: Path) -> bool:
    """Whether the machine's table names a disk for ``place``, or above it, that is not there."""
    folder = place.resolve()
    there = _mount_points(MOUNTED) | {Path("/")}
    # Only what seems to be away is resolved: a network disk that is mounted and dead never answers.
    away = {point.resolve() for point in _mount_points(EXPECTED) - there} - there
    return any(folder.is_relative_to(point) for point in away)


def _mount_points(table: Path) -> set[Path]:
    """The second column of a table as fstab(5) describes it; a container has none."""
    try:
        lines = table.read_text(encoding="utf-8", errors="surrogateescape").splitlines()
    except FileNotFoundError:
        return set()
    rows = (line.split() for line in lines if not line.lstrip().startswith("#"))
    points = (_ESCAPED.sub(lambda n: chr(int(n[1], 8)), row[1]) for row in rows if row[1:])
    return {Path(point) for point in points if point.startswith("/")}
