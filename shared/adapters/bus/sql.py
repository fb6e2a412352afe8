"""The bus on SQL: queue rows claimed with leases that expire. As rude as a broker.

A claimed message belongs to its consumer until the lease runs out; a living consumer renews it, a
dead one loses it and the message comes again, also when a clock jumped meanwhile. Deliveries that
end without a verdict are counted, and the one that would exceed the limit becomes a dead letter
instead. While one message of a case is in hand on a queue, no other of that case is handed out
there; the types of ``UNORDERED`` do not count. Of those a case gets a second consumer only when
nothing else waits, so that its backlog holds up neither other cases nor its own withdrawals.
A message whose consumers keep dying is claimed only when it is alone (``crash_isolation``).
"""

import threading
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

from sqlalchemy import (
    BigInteger,
    Column,
    ColumnElement,
    Connection,
    DateTime,
    Engine,
    Index,
    LargeBinary,
    MetaData,
    Table,
    and_,
    bindparam,
    delete,
    exists,
    func,
    or_,
    select,
    update,
)
from sqlalchemy.dialects import postgresql, sqlite

from shared.adapters.bus.crash_isolation import Isolation
from shared.adapters.bus.lease import holder_is_gone, lease_token
from shared.adapters.bus.routes import DELIVERY_LIMIT, routing_table
from shared.adapters.columns import TEXT
from shared.adapters.database.engines import (
    create_all,
    glancing,
    read_committed,
    reading,
    relaxed,
    wait_turn,
    writing,
)
from shared.adapters.database.polling import choose_pause
from shared.adapters.tables import NAMING, POSITION
from shared.contracts.events import UNORDERED
from shared.domain.errors import Invalid
from shared.observe.log import logger
from shared.ports.bus import DeadLetter, Handle, Message, Outcome, Received, Together, Verdict
from shared.ports.clock import Clock
from shared.records.lease import Lease

ROOM = "bus"

METADATA = MetaData(naming_convention=NAMING)
MESSAGES = Table(
    "queue_messages",
    METADATA,
    Column("position", POSITION, primary_key=True, autoincrement=True),
    Column("queue", TEXT, nullable=False),
    Column("id", TEXT, nullable=False),
    Column("type", TEXT, nullable=False),
    Column("case_id", TEXT, nullable=False),
    Column("payload", LargeBinary, nullable=False),
    Column("available_at", DateTime(timezone=True), nullable=False),
    Column("attempts", BigInteger, nullable=False),
    Column("failures", BigInteger, nullable=False),
    Column("lease", TEXT, nullable=False),
    Column("leased_until", DateTime(timezone=True), nullable=True),
    Column("reason", TEXT, nullable=False),
    Column("died_at", DateTime(timezone=True), nullable=True),
)
Index("uq_queue_messages_queue_id", MESSAGES.c.queue, MESSAGES.c.id, unique=True)
Index("ix_queue_messages_ready", MESSAGES.c.queue, MESSAGES.c.died_at, MESSAGES.c.position)


_ANYTHING = (
    select(MESSAGES.c.position)
    .where(MESSAGES.c.queue == bindparam("which"), MESSAGES.c.died_at.is_(None))
    .limit(1)
)
_AT_ONCE = datetime(1970, 1, 1, tzinfo=UTC)
"""Due whatever the clock says: a message published while it was wrong must not wait for it."""
_LONGEST = timedelta(hours=1)
"""The longest delay that is believed; one that ends later was set by a clock that was wrong."""


def _select_next(*, passing: bool = False) -> Any:
    """The oldest message that is due, free, and whose case is not in hand.

    ``passing`` leaves out the unordered messages of the case ``busy``; none if nobody works on it.
    A lease that ends after ``sane`` was taken while a clock was wrong; so was a delay past ``far``.
    """
    now, sane, far = (
        bindparam(name, type_=DateTime(timezone=True)) for name in ("now", "sane", "far")
    )
    other = MESSAGES.alias()
    in_hand = exists().where(
        other.c.queue == MESSAGES.c.queue,
        other.c.case_id == MESSAGES.c.case_id,
        other.c.position != MESSAGES.c.position,
        other.c.type.not_in(sorted(UNORDERED)),
        other.c.leased_until > now,
        other.c.leased_until <= sane,
    )
    busy = exists().where(
        other.c.queue == bindparam("which"),
        other.c.case_id == bindparam("busy"),
        other.c.leased_until > now,
    )
    passes = or_(MESSAGES.c.case_id != bindparam("busy"), MESSAGES.c.type.not_in(sorted(UNORDERED)))
    return (
        select(MESSAGES)
        .where(
            *((busy, passes) if passing else ()),
            MESSAGES.c.queue == bindparam("which"),
            MESSAGES.c.died_at.is_(None),
            or_(MESSAGES.c.available_at <= now, MESSAGES.c.available_at > far),
            or_(
                MESSAGES.c.leased_until.is_(None),
                MESSAGES.c.leased_until <= now,
                MESSAGES.c.leased_until > sane,
            ),
            or_(MESSAGES.c.case_id == "", MESSAGES.c.type.in_(sorted(UNORDERED)), ~in_hand),
        )
        .order_by(MESSAGES.c.position)
        .limit(1)
        .with_for_update(skip_locked=True)
    )


_NEXT = _select_next()  # built once: that costs several times what running it does
_PASSING = _select_next(passing=True)


@dataclass(frozen=True, slots=True)
class _Claim:
    position: int
    token: str
    received: Received
    failures: int


@dataclass(frozen=True, slots=True)
class _Suspect:
    """The next message, left unclaimed because it must be worked on alone."""

    id: str


class SqlBus:
    """A bus in one database that all consumers share.

    ``lease_seconds`` is how long a silent consumer keeps a message; ``poll_seconds`` how soon a
    message from another process is noticed (one from this process is noticed at once).
    """

    def __init__(
        self,
        engine: Engine,
        clock: Clock,
        *,
        routes: Mapping[str, tuple[str, ...]] | None = None,
        delivery_limit: int = DELIVERY_LIMIT,
        lease_seconds: float = 20.0,
        poll_seconds: float = 0.25,
    ) -> None:
        self._engine = read_committed(engine)
        self._quick = relaxed(engine)  # forgetting a verdict only delivers again
        self._clock = clock
        self._routes = dict(routes) if routes is not None else routing_table()
        self._limit = delivery_limit
        self._isolation = Isolation(delivery_limit)
        self._lease = timedelta(seconds=lease_seconds)
        self._poll = poll_seconds
        self._news = threading.Condition()
        self._changes = 0
        self._last_news = time.monotonic()
        self._watchers: dict[str, Callable[[], None]] = {}

    # --- sending ------------------------------------------------------------------------------

    def declare(self) -> None:
        """Make the queue table; idempotent.

        On SQLite, which one machine has to itself, what a dead process held is free at once.
        """
        create_all(self._engine, ROOM, METADATA)
        if self._engine.dialect.name == "sqlite":
            self._free_orphans()

    def _free_orphans(self) -> None:
        with writing(self._engine) as connection:
            held = connection.execute(select(MESSAGES.c.lease).where(MESSAGES.c.lease != ""))
            gone = [token for token in held.scalars() if holder_is_gone(token)]
            connection.execute(
                update(MESSAGES).where(MESSAGES.c.lease.in_(gone)).values(leased_until=None)
            )

    def check(self, queues: Sequence[str]) -> str:
        """Empty when the queue table answers; raises Unavailable."""
        for queue in queues:
            self.depth(queue)
        return ""

    def forgot(self, _producer: str) -> bool:
        """Never: the queue table is part of a database that is backed up with the others."""
        return False

    def mark(self, _producer: str) -> None:
        """Nothing to note: this bus forgets nothing."""

    def close(self) -> None:
        """Close every connection."""
        self._engine.dispose()
        self._quick.dispose()

    def publish(self, messages: Sequence[Message]) -> None:
        """Put each message on all its queues, all together; one that is there is left as it is."""
        rows = [
            self._row(message, queue) for message in messages for queue in self._queues(message)
        ]
        if not rows:
            return
        insert = sqlite.insert if self._engine.dialect.name == "sqlite" else postgresql.insert
        with writing(self._engine) as connection:
            connection.execute(insert(MESSAGES).on_conflict_do_nothing(), rows)
        self.announce()
        for queue in self._watchers.keys() & {row["queue"] for row in rows}:
            self._watchers[queue]()

    def watch(self, queue: str, wake: Callable[[], None]) -> None:
        """Call ``wake`` after each publication to a queue, for consumers in another process."""
        self._watchers[queue] = wake

    def _queues(self, message: Message) -> tuple[str, ...]:
        queues = self._routes.get(message.type)
        if not queues:
            raise Invalid("event-unknown", "This event type has no queue to go to.")
        return queues

    def _row(self, message: Message, queue: str) -> dict[str, Any]:
        return {
            "queue": queue,
            "id": message.id,
            "type": message.type,
            "case_id": message.case,
            "payload": message.payload,
            "available_at": _AT_ONCE,
            "attempts": 0,
            "failures": 0,
            "lease": "",
            "leased_until": None,
            "reason": "",
            "died_at": None,
        }

    # --- receiving ----------------------------------------------------------------------------

    def consume(
        self, queue: str, handle: Handle, stop: threading.Event, _together: Together | None = None
    ) -> None:
        """Hand over messages one at a time until ``stop`` is set, never several together."""
        isolation, holder = self._isolation.choose_for(queue), object()
        while not stop.is_set():
            seen = self._changes
            try:
                found = self._claim(queue) if isolation.admit(holder) else None
                if isinstance(found, _Suspect):
                    alone = self._await_isolation(queue, found, holder, stop)
                    found = self._claim(queue, found) if alone else None
                if isinstance(found, _Claim):
                    self._settle(found, self._handle(found, handle))
                    continue
            finally:
                isolation.release(holder)
            self._wait(queue, seen, stop)

    def _await_isolation(
        self, queue: str, suspect: _Suspect, holder: object, stop: threading.Event
    ) -> bool:
        """Wait until other slow work has ended; False when stopped, or another suspect is first."""
        self._isolation.release(holder)
        self._isolation.add_suspect(holder, queue, suspect.id)
        if self._isolation.must_give_way(holder):
            return False
        while not self._isolation.admit(holder):
            if stop.wait(self._poll):
                return False
        return True

    def _wait(self, queue: str, seen: int, stop: threading.Event) -> None:
        """Return when there may be something; an empty queue is looked at, not locked."""

        def over() -> bool:
            return self._changes != seen or stop.is_set()

        while True:
            with self._news:
                self._news.wait_for(over, choose_pause(self._engine, self._poll, self._last_news))
                seen = self._changes
            if stop.is_set():
                return
            with glancing(self._engine) as connection:
                if connection.scalar(_ANYTHING, {"which": queue}):
                    return

    def announce(self) -> None:
        """Wake this process's consumers: there may be a message for them."""
        with self._news:
            self._changes += 1
            self._last_news = time.monotonic()
            self._news.notify_all()

    def _claim(self, queue: str, suspect: _Suspect | None = None) -> _Claim | _Suspect | None:
        """Take the next message unless it is a suspect; given a suspect, that one or none."""
        isolation = self._isolation.choose_for(queue)
        wanted = _NEXT.where(MESSAGES.c.id == suspect.id) if suspect else _NEXT
        with writing(self._quick) as connection:
            wait_turn(connection, queue)  # a lease that is not committed yet cannot be seen
            while True:
                now = self._now()
                instants = {"now": now, "sane": now + 2 * self._lease, "far": now + _LONGEST}
                asked = {"which": queue, **instants}
                row = connection.execute(wanted, asked).mappings().first()
                if row is None:
                    return None
                if row["type"] in UNORDERED and not suspect:
                    others = connection.execute(_PASSING, {**asked, "busy": row["case_id"]})
                    row = others.mappings().first() or row
                if row["failures"] < self._limit:
                    break
                self._bury(connection, row["position"], "delivery-limit")
            abandoned = bool(row["lease"])  # a consumer that lives clears its lease
            if not suspect and abandoned and isolation.is_suspicious(row["failures"]):
                return _Suspect(row["id"])
            return self._take(connection, row)

    def _take(self, connection: Connection, row: Mapping[Any, Any]) -> _Claim:
        token = lease_token()
        connection.execute(
            update(MESSAGES)
            .where(MESSAGES.c.position == row["position"])
            .values(
                lease=token,
                leased_until=self._now() + self._lease,
                attempts=row["attempts"] + 1,
                failures=row["failures"] + 1,  # taken back by any verdict but that of a defect
            )
        )
        received = Received(_message(row), row["queue"], row["attempts"] + 1, row["failures"])
        return _Claim(row["position"], token, received, row["failures"] + 1)

    def _handle(self, claim: _Claim, handle: Handle) -> Outcome | None:
        """The verdict, or None when the handler raised."""
        with Lease(lambda: self._renew(claim), self._lease.total_seconds() / 3):
            try:
                return handle(claim.received)
            except Exception:  # noqa: BLE001 - counted; the message comes again or dies visibly
                return None

    def _renew(self, claim: _Claim) -> None:
        with writing(self._quick) as connection:
            connection.execute(
                update(MESSAGES)
                .where(self._mine(claim))
                .values(leased_until=self._now() + self._lease)
            )

    def _settle(self, claim: _Claim, outcome: Outcome | None) -> None:
        """Write the verdict down, unless the lease was lost to another consumer meanwhile."""
        with writing(self._quick) as connection:
            if outcome is not None and outcome.verdict is Verdict.DONE:
                connection.execute(delete(MESSAGES).where(self._mine(claim)))
            elif outcome is not None and outcome.verdict is Verdict.RETRY:
                failures = claim.failures if outcome.defect else 0
                self._free(connection, claim, outcome.delay, failures)
            elif outcome is not None:
                self._bury(connection, claim.position, outcome.reason or "dead", claim.token)
            elif claim.failures >= self._limit:
                self._bury(connection, claim.position, "delivery-limit", claim.token)
            else:
                self._free(connection, claim, 0.0, claim.failures)
        self.announce()

    def _free(self, connection: Connection, claim: _Claim, delay: float, failures: int) -> None:
        connection.execute(
            update(MESSAGES)
            .where(self._mine(claim))
            .values(
                lease="",
                leased_until=None,
                failures=failures,
                available_at=self._now() + timedelta(seconds=delay) if delay > 0 else _AT_ONCE,
            )
        )

    def _bury(self, connection: Connection, position: int, reason: str, token: str = "") -> None:
        mine = and_(MESSAGES.c.position == position, MESSAGES.c.lease == token)
        buried = connection.execute(
            update(MESSAGES)
            .where(mine if token else MESSAGES.c.position == position)
            .values(lease="", leased_until=None, reason=reason, died_at=self._now())
            .returning(MESSAGES.c.queue, MESSAGES.c.id)
        )
        for queue, event_id in buried.all():
            logger().warning("event-given-up", queue=queue, event_id=event_id[:80], reason=reason)

    def _mine(self, claim: _Claim) -> Any:
        return and_(MESSAGES.c.position == claim.position, MESSAGES.c.lease == claim.token)

    def _now(self) -> datetime:
        return self._clock.now().astimezone(UTC)

    # --- looking ------------------------------------------------------------------------------

    def depth(self, queue: str) -> int:
        """Messages waiting, delayed or in hand."""
        return self._count(queue, MESSAGES.c.died_at.is_(None))

    def _count(self, queue: str, which: ColumnElement[bool]) -> int:
        self._known(queue)
        with reading(self._engine) as connection:
            query = select(func.count()).where(MESSAGES.c.queue == queue, which)
            return int(connection.execute(query).scalar_one())

    def dead_count(self, queue: str) -> int:
        """How many dead letters a queue has."""
        return self._count(queue, MESSAGES.c.died_at.is_not(None))

    def dead_letters(self, queue: str) -> list[DeadLetter]:
        """All dead letters of a queue, oldest first, left where they are."""
        self._known(queue)
        with reading(self._engine) as connection:
            rows = connection.execute(
                select(MESSAGES)
                .where(MESSAGES.c.queue == queue, MESSAGES.c.died_at.is_not(None))
                .order_by(MESSAGES.c.died_at, MESSAGES.c.position)
            ).mappings()
            return [_dead_letter(row) for row in rows]

    def replay(self, queue: str, message_id: str) -> bool:
        """Put a dead letter back on its queue with a fresh count; False when not found."""
        self._known(queue)
        with writing(self._engine) as connection:
            found = connection.execute(
                update(MESSAGES)
                .where(MESSAGES.c.queue == queue, MESSAGES.c.id == message_id)
                .where(MESSAGES.c.died_at.is_not(None))
                .values(attempts=0, failures=0, reason="", died_at=None, available_at=_AT_ONCE)
            ).rowcount
        self.announce()
        return found == 1

    def discard(self, letter: DeadLetter) -> bool:
        """Remove one dead letter with this message and reason for good; False when not found."""
        self._known(letter.queue)
        with writing(self._engine) as connection:
            found = connection.execute(
                delete(MESSAGES)
                .where(MESSAGES.c.queue == letter.queue, MESSAGES.c.id == letter.message.id)
                .where(MESSAGES.c.died_at.is_not(None), MESSAGES.c.reason == letter.reason)
            ).rowcount
        return found == 1

    def _known(self, queue: str) -> None:
        if not any(queue in queues for queues in self._routes.values()):
            raise Invalid("queue-unknown", "There is no such queue.")


def _message(row: Mapping[Any, Any]) -> Message:
    return Message(row["id"], row["type"], row["case_id"], bytes(row["payload"]))


def _dead_letter(row: Mapping[Any, Any]) -> DeadLetter:
    died = row["died_at"]
    return DeadLetter(
        row["queue"],
        _message(row),
        row["reason"],
        row["attempts"],
        died.replace(tzinfo=UTC) if died.tzinfo is None else died.astimezone(UTC),
    )
