"""Who holds a lease, and whether they still live."""

import os
import secrets
from pathlib import Path


def lease_token() -> str:
    """A fresh token that also says which process holds the lease."""
    return f"{os.getpid()}.{_started(os.getpid())}.{secrets.token_hex(8)}"


def holder_is_gone(token: str) -> bool:
    """Whether the process that holds a lease has ended; only for processes of this machine.

    Where processes cannot be looked at, nobody is taken for gone: the lease then runs out.
    """
    pid, _, rest = token.partition(".")
    if not pid.isdecimal() or not _started(os.getpid()):
        return False
    started = _started(int(pid))
    return started == "" or started != rest.partition(".")[0]


def _started(pid: int) -> str:
    """When a process started, in the kernel's ticks; empty when it has ended, reaped or not."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except FileNotFoundError, ProcessLookupError:
        return ""
    return "" if fields[0] == "Z" else fields[19]
