"""The unit of work: one service's state and its outgoing events, committed together or not at all.

Handlers see this and never a database engine. State is kept as frozen dataclasses; a service lists
them in its ``tables`` module, which maps each to one table.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from types import TracebackType
from typing import Any, Protocol, Self


@dataclass(frozen=True, slots=True)
class StartsWith:
    """Stands for a value in a query, and matches every text that begins with ``prefix``."""

    prefix: str


class UnitOfWork(Protocol):
    """One transaction. It begins at the first use, so slow work before that holds no lock.

    Leaving the ``with`` block without ``commit`` rolls back. A database that does not answer or
    is locked raises Unavailable; a stale save or a duplicate key raises Conflict.
    """

    def __enter__(self) -> Self:
        """Enter; the transaction itself begins at the first use."""
        ...

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Roll back whatever was not committed."""
        ...

    def as_of(self) -> str:
        """A word for what the unit finds: with the same word another one finds the same.

        Empty where the database cannot tell. To be asked before anything is changed.
        """
        ...

    def get[T](self, kind: type[T], key: str) -> T:
        """The record with this primary key; raises Invalid ``<table>-missing``."""
        ...

    def find[T](
        self,
        kind: type[T],
        /,
        *,
        order_by: str | Sequence[str] = "",
        descending: bool = False,
        limit: int = 0,
        skip: int = 0,
        **equals: Any,
    ) -> list[T]:
        """Records whose fields equal the given values (a tuple or list means any of them).

        In the order of ``order_by``, then of the key; ``skip`` leaves out the first ones.
        """
        ...

    def count[T](self, kind: type[T], **equals: Any) -> int:
        """How many records match."""
        ...

    def tally[T](
        self, kind: type[T], by: Sequence[str], **equals: Any
    ) -> dict[tuple[Any, ...], int]:
        """How many records match for each combination of the fields ``by`` that occurs."""
        ...

    def concatenate[T](
        self, kind: type[T], field: str, by: Sequence[str], **equals: Any
    ) -> dict[tuple[Any, ...], str]:
        """Return what ``tally`` does, with the records' text ``field`` in place of their number.

        The texts are divided by commas, in any order. Many records then cost one row.
        """
        ...

    def add(self, record: object) -> None:
        """Insert; raises Conflict ``<table>-exists`` for a key that is there."""
        ...

    def add_all(self, records: Sequence[object]) -> None:
        """Insert many records of one kind at once.

        Raises Conflict ``<table>-exists`` if any key is there; the unit is then of no more use.
        """
        ...

    def save(self, record: object) -> None:
        """Replace by primary key.

        A record with a ``revision: int`` field is saved only over the revision it was read at and
        stored with ``revision + 1``; else Conflict ``<table>-stale``.
        """
        ...

    def save_after_commit(self, record: object, *fields: str) -> None:
        """Write only these fields of a stored record, by themselves, once the unit has committed.

        For what many people write all the time and where the last writer may win, such as a last
        use. Written with ``save``, neighbouring rows would undo each other's units on PostgreSQL.
        The other fields and the revision stay as they are by then, and a record that has gone stays
        gone. If the write fails, ``commit`` raises although the rest of the unit stands.
        """
        ...

    def remove[T](self, kind: type[T], key: str) -> None:
        """Delete by primary key; a missing one is no error."""
        ...

    def emit(self, event_type: str, *, case: str, aggregate: str, body: Mapping[str, Any]) -> str:
        """Put a signed, schema-checked event in the outbox and return its id.

        Sent after commit, at least once. ``aggregate`` is the id whose events are numbered in
        order. Raises Invalid for a body that does not fit the event's schema.
        """
        ...

    def commit(self) -> None:
        """Make everything durable, events included."""
        ...


UnitOfWorkFactory = Callable[[], UnitOfWork]
