"""How often each service has changed something for good, counted in each thread.

Whoever would begin something again asks here whether a part of it already stands. Whoever can
begin it again may say that it will probably change nothing, which spares it a lock on SQLite.
"""

import threading
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager


class _Changes(threading.local):
    def __init__(self) -> None:
        self.made = Counter[str]()
        self.only_read = ""


_HERE = _Changes()


def note_change(service: str) -> None:
    """Count a unit of work that changed something and was committed."""
    _HERE.made[service] += 1
    expect_changes()


@contextmanager
def expecting_no_change(service: str) -> Iterator[None]:
    """Take the service's units of work for readers, until one changes something or loses a race.

    One that writes all the same may lose a race, as on PostgreSQL: the block must be repeatable.
    """
    _HERE.only_read = service
    try:
        yield
    finally:
        expect_changes()


def expect_changes() -> None:
    """Take every later unit of work of this thread for a writer."""
    _HERE.only_read = ""


def is_change_expected(service: str) -> bool:
    """Whether a unit of work that begins now in this thread is taken for a writer."""
    return _HERE.only_read != service


def changes(service: str) -> int:
    """How many were counted in this thread."""
    return _HERE.made[service]
