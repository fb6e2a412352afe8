"""System calls that the Pythons of conda and uv may be built without."""

import ctypes
import os

_LIBC = ctypes.CDLL(None, use_errno=True)
_MFD_CLOEXEC = 1
_PIDFD_OPEN = 434  # on every architecture


def create_memfd(name: str) -> int:
    """A descriptor of a new file in memory, which no program inherits; raises OSError."""
    return _check(_LIBC.memfd_create(name.encode(), _MFD_CLOEXEC))


def open_pidfd(process: int) -> int:
    """A descriptor that becomes readable when a process ends; raises OSError."""
    return _check(_LIBC.syscall(*map(ctypes.c_long, (_PIDFD_OPEN, process, 0))))


def _check(result: int) -> int:
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result
