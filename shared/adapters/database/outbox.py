"""The outbox on SQL: events leave in the order they were committed, at least once.

Sent events stay, so that every queue can be rebuilt from the services' own databases when a broker
has lost its disk (``send_again``).
"""

import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime

from sqlalchemy import Connection, Engine, Table, bindparam, func, select, text, update

from shared.adapters.database.engines import read_committed, reading, writing
from shared.adapters.database.polling import choose_pause
from shared.adapters.database.statements import plain_insert
from shared.contracts.envelope import Event, to_bytes
from shared.ports.bus import Message
from shared.ports.clock import Clock

_TURN = text("SELECT pg_try_advisory_xact_lock(hashtext(current_schema() || '.event_outbox'))")
BEGINNING = datetime(1970, 1, 1, tzinfo=UTC)


class SqlOutbox:
    """One service's outbox. Safe to use from several threads and several processes."""

    def __init__(self, engine: Engine, table: Table, clock: Clock) -> None:
        self._engine = read_committed(engine)
        self._table = table
        self._clock = clock
        self._unsent = (  # built once: that costs several times what running it does
            select(table.c.id, table.c.type, table.c.case_id, table.c.payload)
            .where(table.c.sent_at.is_(None))
            .order_by(table.c.position)
            .limit(bindparam("most"))
        )
        self._sent = (
            update(table)
            .where(table.c.id.in_(bindparam("sent", expanding=True)))
            .values(sent_at=bindparam("at"))
        )
        self._news = threading.Condition()
        self._committed = 0
        self._last_news = time.monotonic()
        self._seen = 0
        self._watchers: list[Callable[[], None]] = []

    def put(self, connection: Connection, event: Event, now: datetime) -> None:
        """Add a signed event to the transaction of ``connection``."""
        row = {
            "id": event.id,
            "type": event.type,
            "case_id": event.case,
            "aggregate": event.aggregate,
            "sequence": event.sequence,
            "payload": to_bytes(event),
            "created_at": now,
            "sent_at": None,
        }
        connection.execute(plain_insert(self._table), row)

    def announce(self) -> None:
        """Wake whoever waits: something was committed."""
        with self._news:
            self._committed += 1
            self._last_news = time.monotonic()
            self._news.notify_all()
        for wake in self._watchers:
            wake()

    def watch(self, wake: Callable[[], None]) -> None:
        """Call ``wake`` after each commit of events, for a relay in another process."""
        self._watchers.append(wake)

    def wait(self, seconds: float) -> None:
        """Return when something was committed since the last wait, or when it is time to look."""
        with self._news:
            self._news.wait_for(
                lambda: self._committed != self._seen,
                choose_pause(self._engine, seconds, self._last_news),
            )
            self._seen = self._committed

    @contextmanager
    def claim(self, limit: int) -> Iterator[Sequence[Message]]:
        """The oldest unsent messages; marked sent when the block ends without an error.

        On PostgreSQL one relay at a time holds the service's outbox; the others see nothing.
        """
        if self._engine.dialect.name == "postgresql":
            with writing(self._engine) as connection:
                messages = self._oldest(connection, limit) if _alone(connection) else []
                yield messages
                self._mark(connection, messages)
            return
        with reading(self._engine) as connection:
            messages = self._oldest(connection, limit)
        yield messages
        if messages:
            with writing(self._engine) as connection:
                self._mark(connection, messages)

    def _oldest(self, connection: Connection, limit: int) -> list[Message]:
        rows = connection.execute(self._unsent, {"most": limit})
        return [Message(row.id, row.type, row.case_id, bytes(row.payload)) for row in rows]

    def _mark(self, connection: Connection, messages: Sequence[Message]) -> None:
        if messages:
            sent = [message.id for message in messages]
            connection.execute(self._sent, {"sent": sent, "at": self._clock.now().astimezone(UTC)})

    def waiting(self) -> int:
        """How many events are not sent yet."""
        with reading(self._engine) as connection:
            return int(
                connection.scalar(
                    select(func.count())
                    .select_from(self._table)
                    .where(self._table.c.sent_at.is_(None))
                )
                or 0
            )

    def oldest_wait(self) -> float:
        """Seconds that the oldest unsent event has waited; 0 when none waits."""
        with reading(self._engine) as connection:
            oldest: datetime | None = connection.scalar(
                select(func.min(self._table.c.created_at)).where(self._table.c.sent_at.is_(None))
            )
        if oldest is None:
            return 0.0
        since = oldest.replace(tzinfo=UTC) if oldest.tzinfo is None else oldest
        return max(0.0, (self._clock.now() - since).total_seconds())

    def send_again(self, since: datetime = BEGINNING) -> int:
        """Mark every event made since then as unsent; returns how many. Harmless to consumers."""
        with writing(self._engine) as connection:
            changed = connection.execute(
                update(self._table)
                .where(self._table.c.created_at >= since.astimezone(UTC))
                .where(self._table.c.sent_at.is_not(None))
                .values(sent_at=None)
            ).rowcount
        self.announce()
        return changed


def _alone(connection: Connection) -> bool:
    """Whether this transaction is the only relay of its schema."""
    return bool(connection.scalar(_TURN))
