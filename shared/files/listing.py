"""Looks for files without taking an error for their absence.

``Path.exists`` and ``Path.glob`` answer "nothing there" for a disk that fails or a folder that may
not be read. Use these instead wherever that answer would have a key made, left out or given up.
"""

import os
from fnmatch import fnmatchcase
from pathlib import Path


def is_there(path: Path) -> bool:
    """Return whether the path exists. Raises OSError if that cannot be told."""
    try:
        path.stat()
    except FileNotFoundError, NotADirectoryError:
        return False
    return True


def list_matches(folder: Path, pattern: str) -> list[Path]:
    """Return, in order, what a pattern such as ``cases/*/keys/*`` matches below a folder.

    A folder that does not exist has no matches. Raises OSError for one that cannot be read.
    """
    first, _, rest = pattern.partition("/")
    try:
        with os.scandir(folder) as entries:
            names = sorted(entry.name for entry in entries if fnmatchcase(entry.name, first))
    except FileNotFoundError, NotADirectoryError:
        return []
    if not rest:
        return [folder / name for name in names]
    return [match for name in names for match in list_matches(folder / name, rest)]


def list_files_below(folder: Path) -> list[Path]:
    """Return, in order, the files at any depth. Raises as ``list_matches`` does."""

    def fail_unless_missing(error: OSError) -> None:
        if not isinstance(error, FileNotFoundError):
            raise error

    walk = folder.walk(on_error=fail_unless_missing)
    return sorted(parent / name for parent, _folders, names in walk for name in names)
