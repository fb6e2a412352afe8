"""What a piece of work cost: CPU seconds of this process and of all that it started."""

import os
import resource
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

_KIB = 1024


@dataclass
class Cost:
    """CPU seconds; filled in when the block ends."""

    seconds: float = 0.0


def spent() -> float:
    """CPU seconds of this process, its children and theirs so far, also of those that still run."""
    usages = [resource.getrusage(who) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)]
    running = sum(seconds for _, seconds in list_descendants())
    return sum(usage.ru_utime + usage.ru_stime for usage in usages) + running


def list_descendants() -> Iterator[tuple[str, float]]:
    """Each living descendant's id and what it has spent, with what it waited for itself."""
    children: dict[str, list[tuple[str, int]]] = {}
    for file in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):  # it has just ended
            fields = file.read_text().rsplit(")", 1)[1].split()
            ticks = sum(map(int, fields[11:15]))
            children.setdefault(fields[1], []).append((file.parent.name, ticks))
    parents = [str(os.getpid())]
    while parents:
        for child, ticks in children.pop(parents.pop(), ()):
            parents.append(child)
            yield child, ticks / os.sysconf("SC_CLK_TCK")


@contextmanager
def costing() -> Iterator[Cost]:
    """Measures a block."""
    cost, before = Cost(), spent()
    yield cost
    cost.seconds = max(spent() - before, 1e-9)


def cost_of[T](work: Callable[[], T]) -> tuple[T, float]:
    """What the work gave, and its CPU seconds."""
    with costing() as cost:
        result = work()
    return result, cost.seconds


def peak_bytes() -> int:
    """The most memory that this process, or any one it waited for, has held."""
    # The verifier's fork server counts with its forks only once it has ended.
    if verifier := sys.modules.get("services.redaction.engine.proving.verifier_process"):
        verifier.close()
    usages = [resource.getrusage(who) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)]
    return max(usage.ru_maxrss for usage in usages) * _KIB
