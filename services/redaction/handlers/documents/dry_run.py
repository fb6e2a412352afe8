"""Lets a real change run without changing anything, so that a forecast needs no rules of its own.

The change reads what is stored. What it writes stays in memory, where only it finds it again.
A transaction that is rolled back would not do: it holds the write lock, and the log has no undo.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import datetime
from secrets import token_hex
from typing import Any, NamedTuple, cast

from services.redaction.domain.records import CaseRegister, Edition, EditionState
from services.redaction.domain.schema import RECORDS
from shared.observe.changes import expecting_no_change
from shared.ports.clock import Clock
from shared.ports.records import ChangeToken
from shared.ports.source import Source
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, LogEntry, ObjectContext, Vault

_TRACKED_BY = {record.kind: record.tracked_by for record in RECORDS if record.tracked_by}
_INDEXED = ("id", "item", "document")


@dataclass(frozen=True, slots=True)
class DryRun:
    """The ports to give to a change that is only tried."""

    case: str
    uow: UnitOfWork
    vault: Vault
    clock: Clock
    stored: UnitOfWork
    """Finds the records as they really are."""

    def list_closed(self) -> list[Edition]:
        """Return the editions that the change has withdrawn so far, as they are stored."""
        withdrawn = {"case": self.case, "state": EditionState.WITHDRAWN}
        before = self.stored.tally(Edition, ("id",), **withdrawn)
        after = self.uow.tally(Edition, ("id",), **withdrawn)
        closed = sorted(edition for (edition,) in after.keys() - before.keys())
        return self.stored.find(Edition, id=closed, order_by="approved_at")


@contextmanager
def start_dry_run(case: str, uow: UnitOfWork, vault: Vault, actor: Actor) -> Iterator[DryRun]:
    """Yield a dry run over ``uow``, which takes no write lock unless it was used before.

    What it opens is logged, once for each object and in the name of ``actor``. Nothing else is.
    """
    with expecting_no_change("redaction"):
        # Copies are compared by what they hide, so any time will do.
        clock = _StoppedClock(uow.get(CaseRegister, case).changed_at)
        # These have only the methods that a change needs. Any other, such as `commit`, raises.
        dry_uow = cast(UnitOfWork, _DryUnit(uow))
        dry_vault = cast(Vault, _DryVault(vault, actor))
        yield DryRun(case, dry_uow, dry_vault, clock, uow)


class _StoppedClock(NamedTuple):
    time: datetime

    def now(self) -> datetime:
        return self.time


class _Written:
    """The records of one kind that were written, by id. One that was removed is None."""

    def __init__(self) -> None:
        self.records: dict[str, Any] = {}
        self._ids_by_value: dict[tuple[str, object], set[str]] = defaultdict(set)

    def put(self, record: Any) -> None:
        self.records[record.id] = record
        for field in _INDEXED:
            self._ids_by_value[field, getattr(record, field, None)].add(record.id)

    def find(self, equals: Mapping[str, Any]) -> Iterator[Any]:
        wanted = {field: _list_values(value) for field, value in equals.items()}
        ids: Iterable[str] = self.records
        for field in _INDEXED:
            if field in wanted:
                # A change may write every mark of a case, and then ask for each file's.
                ids = {key for value in wanted[field] for key in self._ids_by_value[field, value]}
                break
        for record in filter(None, map(self.records.get, ids)):
            if all(getattr(record, field) in values for field, values in wanted.items()):
                yield record


def _list_values(value: Any) -> Collection[Any]:
    """Return the values that a condition of the port allows."""
    if isinstance(value, (tuple, list, set, frozenset)):
        return set(value)
    return (value,)


class _DryUnit:
    """A unit of work that finds its own writes among the stored records, and stores none."""

    def __init__(self, stored: UnitOfWork) -> None:
        self._stored = stored
        self._written: dict[type, _Written] = defaultdict(_Written)

    def get(self, kind: type, key: str) -> Any:
        if kind in self._written and key in self._written[kind].records:
            # For a record that was removed, the empty id raises the port's own error.
            return self._written[kind].records[key] or self._stored.get(kind, "")
        return self._stored.get(kind, key)

    def find(
        self,
        kind: type,
        *,
        order_by: str | Sequence[str] = "",
        descending: bool = False,
        limit: int = 0,
        skip: int = 0,
        **equals: Any,
    ) -> list[Any]:
        if kind not in self._written:
            return self._stored.find(
                kind, order_by=order_by, descending=descending, limit=limit, skip=skip, **equals
            )
        written = self._written[kind]
        stored: list[Any] = self._stored.find(kind, **equals)
        found = [record for record in stored if record.id not in written.records]
        found.extend(written.find(equals))

        order = [order_by] if isinstance(order_by, str) else list(order_by)

        def rank(record: Any) -> list[tuple[bool, Any]]:
            values = [getattr(record, field) for field in [*order, "id"] if field]
            return [(value is not None, value) for value in values]

        found.sort(key=rank, reverse=descending)
        return found[skip:][: limit or None]

    def count(self, kind: type, **equals: Any) -> int:
        if kind not in self._written:
            return self._stored.count(kind, **equals)
        return sum(self.tally(kind, (), **equals).values())

    def tally(self, kind: type, by: Sequence[str], **equals: Any) -> dict[tuple[Any, ...], int]:
        if kind not in self._written:
            return self._stored.tally(kind, by, **equals)
        written = self._written[kind]
        counts: Counter[tuple[Any, ...]] = Counter()
        for key, *values in self._stored.tally(kind, ("id", *by), **equals):
            if key not in written.records:
                counts[tuple(values)] += 1
        for record in written.find(equals):
            counts[tuple(getattr(record, field) for field in by)] += 1
        return dict(counts)

    def concatenate(
        self, kind: type, field: str, by: Sequence[str], **equals: Any
    ) -> dict[tuple[Any, ...], str]:
        groups = defaultdict(list)
        for text, *values in self.tally(kind, (field, *by), **equals):
            groups[tuple(values)].append(text)
        return {values: ",".join(texts) for values, texts in groups.items()}

    def add(self, record: Any) -> None:
        self._written[type(record)].put(record)
        self._renew_token(record)

    def add_all(self, records: Sequence[object]) -> None:
        for record in records:
            self.add(record)

    def save(self, record: Any) -> None:
        if hasattr(record, "revision"):
            record = replace(record, revision=record.revision + 1)
        self.add(record)

    def remove(self, kind: type, key: str) -> None:
        for record in self.find(kind, id=key):
            self._written[kind].records[key] = None
            self._renew_token(record)

    def emit(self, _event_type: str, **_event: Any) -> str:
        """Tell nobody. The event gets no id."""
        return ""

    def _renew_token(self, record: Any) -> None:
        """Without a new token, the process's caches would take this state for the stored one."""
        if field := _TRACKED_BY.get(type(record)):
            token = ChangeToken(getattr(record, field), record.case, token_hex(16))
            self._written[ChangeToken].put(token)


class _Unsealed(NamedTuple):
    """Stands for a ``SealedObject``, without the digests and the log's receipt."""

    object: str


class _DryVault:
    """A vault that opens what is stored, and neither stores an object nor logs a change."""

    def __init__(self, vault: Vault, actor: Actor) -> None:
        self._vault = vault
        self._actor = actor
        self._contents: dict[tuple[str, ObjectContext], bytes] = {}
        # These only encrypt and decrypt.
        self.seal_value = vault.seal_value
        self.open_value = vault.open_value
        self.open_values = vault.open_values

    def seal(
        self, object_id: str, context: ObjectContext, chunks: Iterable[bytes], _actor: Actor
    ) -> _Unsealed:
        self._contents[object_id, context] = b"".join(chunks)
        return _Unsealed(object_id)

    def read(self, object_id: str, context: ObjectContext, _actor: Actor) -> bytes:
        if (object_id, context) not in self._contents:
            self._contents[object_id, context] = self._vault.read(object_id, context, self._actor)
        return self._contents[object_id, context]

    def open(self, object_id: str, context: ObjectContext, _actor: Actor) -> Source:
        return self._vault.open(object_id, context, self._actor)

    def log(self, _entry: LogEntry) -> None:
        """Log nothing, since nothing has happened."""
