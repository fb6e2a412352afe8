"""A scratch folder in memory, for the one program that cannot work without files: LibreOffice.

The caller makes it on tmpfs, holds a lock on it, watches its size and removes it. A folder whose
lock is free has lost its caller: the fork server removes it as it ends, or else the next run.
"""

import fcntl
import os
import tempfile
from contextlib import suppress
from itertools import count
from pathlib import Path

PLACE = Path("/dev/shm")  # noqa: S108 - names are random, and the folders their owner's alone
_PREFIX = "lockgate-scratch-"
_ENTRY = 4096  # bytes that an empty file or folder counts for
_OWNER_ONLY = 0o700


class Scratch:
    """One folder, until ``remove``. Raises OSError when there can be none in memory."""

    def __init__(self) -> None:
        if not in_memory():
            raise OSError("not tmpfs")
        sweep()
        while True:
            self.path = Path(tempfile.mkdtemp(prefix=_PREFIX, dir=PLACE))
            with suppress(FileNotFoundError, BlockingIOError):  # swept before it was locked
                self._lock = _locked(self.path)
                return

    def exceeds(self, most: int) -> bool:
        """Whether it holds more than ``most`` bytes, or something that cannot be measured."""
        waiting = [str(self.path)]
        while waiting and most >= 0:
            try:
                for entry in list(os.scandir(waiting.pop())):
                    with suppress(FileNotFoundError):  # the program is at work meanwhile
                        most -= _ENTRY + entry.stat(follow_symlinks=False).st_blocks * 512
                    if entry.is_dir(follow_symlinks=False):
                        waiting.append(entry.path)
            except FileNotFoundError, NotADirectoryError:
                continue
            except OSError:
                return True
        return most < 0

    def remove(self) -> None:
        """Remove it. What a dying process writes at this moment is left to the next sweep."""
        try:
            with suppress(OSError):
                _remove(self.path)
        finally:
            os.close(self._lock)


def in_memory() -> bool:
    """Whether the place for scratch folders is a tmpfs, so that nothing reaches a disk."""
    mounts = map(bytes.split, Path("/proc/self/mounts").read_bytes().splitlines())
    kinds = [fields[2] for fields in mounts if fields[1] == bytes(PLACE.resolve())]
    return kinds[-1:] == [b"tmpfs"]


def sweep() -> None:
    """Remove this user's folders that nobody holds."""
    for path in PLACE.glob(f"{_PREFIX}*"):
        with suppress(OSError):  # in use, or gone already
            if path.lstat().st_uid == os.geteuid():
                lock = _locked(path)
                try:
                    _remove(path)
                finally:
                    os.close(lock)


def _locked(path: Path) -> int:
    lock = os.open(path, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        path.lstat()
    except OSError:
        os.close(lock)
        raise
    return lock


def _remove(root: Path) -> None:
    """Folders are moved to the top to be emptied, so that no depth and no mode can keep them."""
    root.chmod(_OWNER_ONLY)
    names = (root / f"{root.name}-{os.getpid()}-{number}" for number in count())
    waiting = [root]
    while waiting:
        folder = waiting.pop()
        for entry in list(os.scandir(folder)):
            path = Path(entry)
            if entry.is_dir(follow_symlinks=False):
                path.chmod(_OWNER_ONLY)
                waiting.append(path.rename(next(new for new in names if not new.exists())))
            else:
                path.unlink()
        if folder != root:
            folder.rmdir()
    root.rmdir()
