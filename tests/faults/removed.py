"""Protections taken away on purpose, to see that their absence is noticed. Nothing here is shipped.

Each is what somebody might write who did not know why the protection is there.
"""

import os
import secrets
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Any

from services.intake.domain.case_records import CaseRecord
from shared.adapters.bus import rabbit_publisher
from shared.adapters.bus.sql import SqlBus
from shared.adapters.database import engines
from shared.adapters.database.outbox import SqlOutbox
from shared.adapters.database.unit_of_work import SqlUnitOfWork
from shared.adapters.mail.smtp import SmtpMail
from shared.contracts.envelope import to_bytes
from shared.ports.bus import Message


def remove(names: Sequence[str]) -> None:
    """Take away the protections of these names in this process."""
    for name in names:
        REMOVALS[name]()


def _outbox() -> None:
    """Events go to the bus at once, before the commit, and are written down as sent."""
    made: list[SqlBus] = []
    opened, plain = SqlBus.__init__, SqlOutbox.put

    def init(bus: SqlBus, *words: Any, **given: Any) -> None:
        opened(bus, *words, **given)
        made.append(bus)

    def put(outbox: SqlOutbox, connection: Any, event: Any, now: Any) -> None:
        plain(outbox, connection, event, now)
        table = outbox._table
        connection.execute(table.update().where(table.c.id == event.id).values(sent_at=now))
        made[-1].publish([Message(event.id, event.type, event.case, to_bytes(event))])

    SqlBus.__init__ = init  # type: ignore[method-assign]
    SqlOutbox.put = put  # type: ignore[method-assign]


def _inbox() -> None:
    """Whether an event was handled before is not asked."""

    def receive(unit: SqlUnitOfWork, cause: Any, _queue: str) -> bool:
        unit._cause = cause
        return True

    SqlUnitOfWork.receive = receive  # type: ignore[method-assign]


def _confirms() -> None:
    """What was handed to the connection counts as published."""

    def publish(publisher: Any, outgoing: Any) -> None:
        publisher._open_link().send(rabbit_publisher._Batch(outgoing, len(outgoing)))

    rabbit_publisher.Publisher.publish = publish  # type: ignore[method-assign]


def _sync() -> None:
    """Nothing is made durable: neither files nor the database's journal."""
    os.fsync = os.fdatasync = lambda _file: None
    engines._PRAGMAS = tuple(pragma.replace("=FULL", "=OFF") for pragma in engines._PRAGMAS)


def _vary_message_id() -> None:
    """Each attempt to send an email draws a Message-ID of its own."""
    plain = SmtpMail.send

    def send(sender: SmtpMail, mail: Any) -> None:
        plain(sender, replace(mail, id=secrets.token_hex(8)))

    SmtpMail.send = send  # type: ignore[method-assign]


def _commit_records_early() -> None:
    """A record is committed at once, before its log entry and all that follows from it."""
    plain = SqlUnitOfWork.add

    def add(unit: SqlUnitOfWork, record: object) -> None:
        plain(unit, record)
        if isinstance(record, CaseRecord):
            unit.commit()

    SqlUnitOfWork.add = add  # type: ignore[method-assign]


REMOVALS: dict[str, Callable[[], None]] = {
    "outbox": _outbox,
    "inbox": _inbox,
    "confirms": _confirms,
    "fsync": _sync,
    "message-id": _vary_message_id,
    "one-transaction": _commit_records_early,
}
