"""Added to the packages of an earlier release, for a Python that lacks two calls of Linux.

Releases up to 0.4.0 ran only on a Python that has them. Conda-forge's build has neither.
"""

import ctypes as _ctypes
import os as _os


def _call_libc(name: str, *arguments: object) -> int:
    result = getattr(_ctypes.CDLL(None, use_errno=True), name)(*arguments)
    if result < 0:
        raise OSError(_ctypes.get_errno(), _os.strerror(_ctypes.get_errno()))
    return result


if not hasattr(_os, "memfd_create"):
    _os.MFD_CLOEXEC = 1
    _os.memfd_create = lambda name, flags=1: _call_libc("memfd_create", name.encode(), flags)
if not hasattr(_os, "pidfd_open"):
    _os.pidfd_open = lambda pid: _call_libc("syscall", *map(_ctypes.c_long, (434, pid, 0)))
