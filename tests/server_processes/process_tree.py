"""Which processes live, and who started them."""

from contextlib import suppress
from pathlib import Path


def list_parents() -> dict[int, int]:
    """The parent of each process that has not ended."""
    found = {}
    for file in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):  # it has just ended
            state, parent, *_ = file.read_text().rpartition(")")[2].split()
            if state != "Z":
                found[int(file.parent.name)] = int(parent)
    return found


def list_family(ancestor: int) -> set[int]:
    """A process and all that descend from it."""
    parents, found = list_parents(), [ancestor]
    for one in found:
        found += [pid for pid, parent in parents.items() if parent == one]
    return set(found)


def read_name(pid: int) -> str:
    """What ``ps`` calls a process; empty when it has ended."""
    with suppress(OSError):
        return Path(f"/proc/{pid}/comm").read_text().strip()
    return ""
