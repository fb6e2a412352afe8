"""The unit of work on SQL: a service's state, its outgoing events and its inbox in one transaction.

The transaction begins at the first use. On both databases it behaves as if it ran alone; when
PostgreSQL cannot keep that up it raises Unavailable ``database-busy`` and the whole unit may be run
again. Two units of one service may not be open in one thread: on SQLite the second would wait for
the first for ever, so it is refused at once everywhere.
"""

import threading
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC
from secrets import token_hex
from types import TracebackType
from typing import Any, Self

from sqlalchemy import Connection, Engine, Update, text

from shared.adapters.database import statements
from shared.adapters.database.engines import (
    database_errors,
    end_reading,
    glancing,
    read_committed,
    writing,
)
from shared.adapters.database.outbox import SqlOutbox
from shared.adapters.database.selecting import select_rows
from shared.adapters.tables import RecordTable, ServiceTables, service_tables
from shared.contracts import events
from shared.contracts.envelope import Event, Sign, signed
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.observe.changes import note_change
from shared.observe.trace import current
from shared.ports.clock import Clock
from shared.ports.messaging import AlreadyHandled
from shared.ports.records import ChangeToken, Record

_SEEN = text("SELECT CAST(pg_current_snapshot() AS text)")


@dataclass(frozen=True, slots=True)
class _Plan:
    """What all units of one service share."""

    service: str
    engine: Engine
    late_engine: Engine
    tables: ServiceTables
    outbox: SqlOutbox
    sign: Sign
    clock: Clock
    trace: Callable[[], str]
    open_units: threading.local = field(default_factory=threading.local)
    watchers: list[Callable[[Sequence[Event]], None]] = field(default_factory=list)


class SqlUnits:
    """Makes units of work of one service; ``outbox`` is where their events wait to be sent."""

    def __init__(self, plan: _Plan) -> None:
        self._plan = plan

    def __call__(self) -> SqlUnitOfWork:
        """A fresh unit of work; nothing is connected until it is used."""
        return SqlUnitOfWork(self._plan)

    def watch_commits(self, watcher: Callable[[Sequence[Event]], None]) -> None:
        """Have ``watcher`` called with the events of each unit, once that is committed."""
        self._plan.watchers.append(watcher)

    @property
    def outbox(self) -> SqlOutbox:
        """Events committed and not yet known to be on the bus."""
        return self._plan.outbox

    @property
    def engine(self) -> Engine:
        """The engine, for migrations and health checks."""
        return self._plan.engine

    @property
    def tables(self) -> ServiceTables:
        """Every table of the service."""
        return self._plan.tables


def sql_unit_of_work(
    service: str,
    engine: Engine,
    records: Sequence[Record],
    sign: Sign,
    clock: Clock,
    trace: Callable[[], str] = current,
) -> SqlUnits:
    """The factory of a service's units of work. ``trace`` gives the current traceparent."""
    tables = service_tables(records)
    outbox = SqlOutbox(engine, tables.outbox, clock)
    return SqlUnits(
        _Plan(service, engine, read_committed(engine), tables, outbox, sign, clock, trace)
    )


class SqlUnitOfWork:
    """One transaction over one service's tables."""

    def __init__(self, plan: _Plan) -> None:
        self._plan = plan
        self._dialect = plan.engine.dialect.name
        self._connection: Connection | None = None
        self._cause: Event | None = None
        self._queue = ""
        self._owes_inbox_row = False
        self._emitted: list[Event] = []
        self._changes = False
        self._stale_tokens: dict[str, str] = {}  # by id, the case
        self._late_writes: list[tuple[Update, dict[str, Any]]] = []

    # --- the transaction ----------------------------------------------------------------------

    def __enter__(self) -> Self:
        """Enter; the transaction itself begins at the first use."""
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Roll back whatever was not committed."""
        self._close()

    def commit(self) -> None:
        """Make everything durable, events included; raises Unavailable when that is not certain."""
        if self._owes_inbox_row:
            self._begun()
        if self._connection is None:
            return
        emitted, late_writes = self._emitted, self._late_writes
        try:
            self._renew_tokens()
            with database_errors():
                self._connection.commit()
        finally:
            self._close()
        self._owes_inbox_row = False  # not before: a unit that is begun again writes it again
        if self._changes:
            note_change(self._plan.service)
        if emitted:
            self._plan.outbox.announce()
            for watcher in self._plan.watchers:
                watcher(emitted)
        for statement, values in late_writes:
            # It is not counted as a change: a request that is begun again may safely repeat it.
            with writing(self._plan.late_engine) as connection:
                connection.execute(statement, values)

    def _begun(self) -> Connection:
        if self._connection is None:
            self._begin()
        assert self._connection is not None
        return self._connection

    def _changing(self) -> Connection:
        connection = self._begun()
        self._changes = True
        return connection

    def _begin(self) -> None:
        if getattr(self._plan.open_units, "one", None) is not None:
            raise RuntimeError("a unit of work of this service is already open in this thread")
        self._changes = False
        with database_errors():
            self._connection = self._plan.engine.connect()
            self._plan.open_units.one = self
            try:
                self._connection.begin()
                if self._owes_inbox_row:
                    self._write_inbox_row(self._connection)
            except BaseException:
                self._close()
                raise

    def _close(self) -> None:
        connection, self._connection = self._connection, None
        self._stale_tokens.clear()
        self._emitted = []
        self._late_writes = []
        if connection is None:
            return
        self._plan.open_units.one = None
        with database_errors():
            if not (self._changes or self._cause):  # an inbox row is a change too
                end_reading(connection)
            connection.close()

    # --- events -------------------------------------------------------------------------------

    def receive(self, event: Event, queue: str) -> bool:
        """Tie this unit to an event; False when it took effect on this queue before."""
        known = statements.handled(self._plan.tables.inbox)
        with glancing(self._plan.engine) as connection:
            if connection.scalar(known, {"event": event.id, "on": queue}) is not None:
                return False
        self._cause, self._queue, self._owes_inbox_row = event, queue, True
        return True

    def _write_inbox_row(self, connection: Connection) -> None:
        assert self._cause is not None
        row = {
            "id": self._cause.id,
            "queue": self._queue,
            "handled_at": self._plan.clock.now().astimezone(UTC),
        }
        if not _insert_new(connection, self._plan.tables.inbox, row):
            raise AlreadyHandled

    def receive_all(self, events: Sequence[Event], queue: str) -> Iterator[tuple[Event, bool]]:
        """Tie this unit to several events: each in its turn, and whether it is new here."""
        at = self._plan.clock.now().astimezone(UTC)
        rows = [{"id": event.id, "queue": queue, "handled_at": at} for event in events]
        connection = self._begun()
        with database_errors():
            statement = statements.handling(self._plan.tables.inbox, connection.dialect.name)
            new = set(connection.execute(statement, rows).scalars())
        for event in events:
            self._cause = event
            yield event, event.id in new
            new.discard(event.id)

    def emit(self, event_type: str, *, case: str, aggregate: str, body: Mapping[str, Any]) -> str:
        """Put a signed, schema-checked event in the outbox and return its id."""
        version = events.choose_version(event_type, body)
        events.check_body(event_type, version, self._plan.service, body)
        connection, now = self._changing(), self._plan.clock.now().astimezone(UTC)
        with database_errors():
            event = Event(
                id=new_id("evt"),
                type=event_type,
                version=version,
                producer=self._plan.service,
                occurred_at=now,
                case=case,
                aggregate=aggregate,
                sequence=self._next_sequence(connection, aggregate),
                body=dict(body),
                causation=self._cause.id if self._cause else "",
                traceparent=self._plan.trace() or (self._cause.traceparent if self._cause else ""),
            )
            self._plan.outbox.put(connection, signed(event, self._plan.sign), now)
        self._emitted.append(event)
        return event.id

    def _next_sequence(self, connection: Connection, aggregate: str) -> int:
        count = statements.next_number(self._plan.tables.sequences, connection.dialect.name)
        return int(connection.execute(count, {"aggregate": aggregate, "last": 1}).scalar_one())

    # --- records ------------------------------------------------------------------------------

    def as_of(self) -> str:
        """Which transactions it sees, on PostgreSQL: that set is different after every change."""
        if self._dialect != "postgresql":
            return ""
        with database_errors():
            return str(self._begun().scalar(_SEEN))

    def get[T](self, kind: type[T], key: str) -> T:
        """The record with this primary key; raises Invalid ``<table>-missing``."""
        table = self._table(kind)
        with database_errors():
            statement, values = statements.matching(
                table, {table.record.key: key}, dialect=self._dialect
            )
            rows = select_rows(self._begun(), statement, values)
        if not rows:
            raise Invalid(f"{_code(table)}-missing", "There is no such record.")
        loaded: T = table.load(rows[0])
        return loaded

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
        """Records whose fields equal the given values, in the order of ``order_by``, then key."""
        if _nothing_equals(equals):
            return []
        table = self._table(kind)
        order = (order_by,) if isinstance(order_by, str) else tuple(order_by)
        statement, values = statements.matching(
            table,
            equals,
            tuple(filter(None, order)),
            dialect=self._dialect,
            descending=descending,
            limit=limit,
            skip=skip,
        )
        with database_errors():
            rows = select_rows(self._begun(), statement, values)
        return [table.load(row) for row in rows]

    def count[T](self, kind: type[T], **equals: Any) -> int:
        """How many records match."""
        table = self._table(kind)
        statement, values = statements.tallying(table, (), equals, dialect=self._dialect)
        with database_errors():
            return int(select_rows(self._begun(), statement, values)[0][0])

    def tally[T](
        self, kind: type[T], by: Sequence[str], **equals: Any
    ) -> dict[tuple[Any, ...], int]:
        """How many records match for each combination of the fields ``by`` that occurs."""
        if _nothing_equals(equals):
            return {}
        table = self._table(kind)
        statement, values = statements.tallying(table, tuple(by), equals, dialect=self._dialect)
        return self._select_groups(table, by, statement, values)

    def concatenate[T](
        self, kind: type[T], field: str, by: Sequence[str], **equals: Any
    ) -> dict[tuple[Any, ...], str]:
        """Return what ``tally`` does, with the records' text ``field`` in place of their number."""
        if _nothing_equals(equals):
            return {}
        table = self._table(kind)
        statement, values = statements.concatenating(
            table, field, tuple(by), equals, dialect=self._dialect
        )
        return self._select_groups(table, by, statement, values)

    def _select_groups(
        self, table: RecordTable, by: Sequence[str], statement: Any, values: Mapping[str, Any]
    ) -> dict[tuple[Any, ...], Any]:
        """Run a query of the fields ``by`` and one aggregate, and return the aggregate by those."""
        with database_errors():
            rows = select_rows(self._begun(), statement, values)
        if not rows:
            return {}
        *columns, aggregates = zip(*rows, strict=True)
        read = [
            column if codec.is_as_it_is else map(codec.from_sql, column)
            for codec, column in zip((table.codecs[name] for name in by), columns, strict=True)
        ]
        keys = zip(*read, strict=True) if by else [()]
        return dict(zip(keys, aggregates, strict=True))

    def add(self, record: object) -> None:
        """Insert; raises Conflict ``<table>-exists`` for a key or unique group that is there."""
        table = self._table(type(record))
        row = table.row(record)
        self._note_written(table, [row])
        with database_errors(f"{_code(table)}-exists"):
            if not _insert_new(self._changing(), table.table, row):
                raise Conflict(f"{_code(table)}-exists", "Such a record is there already.")

    def add_all(self, records: Sequence[object]) -> None:
        """Insert many of one kind at once; see the port."""
        if not records:
            return
        table = self._table(type(records[0]))
        rows = [table.row(record) for record in records]
        self._note_written(table, rows)
        with database_errors(f"{_code(table)}-exists"):
            self._changing().execute(statements.plain_insert(table.table), rows)

    def save(self, record: object) -> None:
        """Replace by primary key, over the revision it was read at when it has one."""
        table = self._table(type(record))
        row = table.row(record)
        self._note_written(table, [row])
        values = row | {statements.KEY: row[table.record.key]}
        if table.versioned:
            values |= {statements.REVISION: row["revision"], "revision": row["revision"] + 1}
        with database_errors(f"{_code(table)}-exists"):
            changed = self._changed(table, values)
        if changed == 0 and table.versioned:
            raise Conflict(f"{_code(table)}-stale", "The record was changed by somebody else.")
        if changed == 0:
            raise Invalid(f"{_code(table)}-missing", "There is no such record.")

    def _changed(self, table: RecordTable, values: Mapping[str, Any]) -> int:
        connection = self._changing()
        statement = statements.saving(table.table, table.record.key, versioned=table.versioned)
        if not table.constrained:
            return int(connection.execute(statement, values).rowcount)
        with connection.begin_nested():  # a refused row must not spoil the transaction
            return int(connection.execute(statement, values).rowcount)

    def save_after_commit(self, record: object, *fields: str) -> None:
        """Have these fields written in a READ COMMITTED statement of their own; see the port."""
        table = self._table(type(record))
        if table.record.tracked_by:
            raise TypeError(f"a write of {table.name} must renew its change token")
        self._begun()  # a unit that never began has nothing to commit
        row = table.row(record)
        values = {name: row[name] for name in fields} | {statements.KEY: row[table.record.key]}
        statement = statements.saving(table.table, table.record.key, versioned=False)
        self._late_writes.append((statement, values))

    def remove[T](self, kind: type[T], key: str) -> None:
        """Delete by primary key; a missing one is no error."""
        table = self._table(kind)
        key_name, tracked_by = table.record.key, table.record.tracked_by
        if tracked_by:
            statement = statements.removing_and_returning(table.table, key_name, tracked_by, "case")
        else:
            statement = statements.removing(table.table, key_name)
        with database_errors():
            removed = self._changing().execute(statement, {statements.KEY: key})
            if tracked_by:
                self._note_written(table, removed.mappings().all())

    def _note_written(self, table: RecordTable, rows: Iterable[Mapping[Any, Any]]) -> None:
        if tracked_by := table.record.tracked_by:
            self._stale_tokens.update((row[tracked_by], row["case"]) for row in rows)

    def _renew_tokens(self) -> None:
        """Once for many writes: before the commit, and before this unit reads a token."""
        tokens = self._plan.tables.records.get(ChangeToken)
        if tokens and self._stale_tokens:
            rows = [
                {"id": key, "case": case, "token": token_hex(16)}
                for key, case in sorted(self._stale_tokens.items())
            ]
            with database_errors():
                self._changing().execute(statements.renewing(tokens.table, self._dialect), rows)
        self._stale_tokens.clear()

    def _table(self, kind: type) -> RecordTable:
        if kind is ChangeToken:
            self._renew_tokens()
        try:
            return self._plan.tables.records[kind]
        except KeyError as error:
            raise TypeError(f"{kind.__name__} is not a record of this service") from error


def _nothing_equals(equals: Mapping[str, Any]) -> bool:
    """Whether a field is to have one of no values: then there is nothing to ask."""
    return any(
        isinstance(one, (tuple, list, set, frozenset)) and not one for one in equals.values()
    )


def _code(table: RecordTable) -> str:
    return table.name.replace("_", "-")


def _insert_new(connection: Connection, table: Any, row: Mapping[str, Any]) -> bool:
    """Insert unless a unique key is taken; a taken one leaves the transaction usable."""
    statement = statements.new_insert(table, connection.dialect.name)
    result = connection.execute(statement, row, execution_options={"preserve_rowcount": True})
    return bool(result.rowcount == 1)
