"""Keeps every request and event from a case until it is converted."""

from collections.abc import Sequence

from flask import Flask, g, request

from services.redaction.domain.records import CaseRegister
from shared.contracts import events
from shared.contracts.envelope import Event
from shared.domain.access.policy import NOWHERE
from shared.domain.errors import Unavailable
from shared.observe.changes import expecting_no_change
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.web.retry import while_nothing_stands

_NEVER_WAIT = frozenset({"membership.revoked", "person.access-changed", "deadline.changed"})
"""Access must end, and a deadline must show, whatever state a case is in. These open nothing."""
_BOARD = "redaction.board_page"
"""It is the manager's way to a wrong child's file and to who has access. It shows no more then."""


def hold_requests(app: Flask, units: UnitOfWorkFactory) -> None:
    """Answer 503 about a case that waits. The guard has said by then who may hear of the case."""

    def refuse_unconverted() -> None:
        case = g.get("target", NOWHERE).case
        if case and request.endpoint != _BOARD:
            _require_converted(_glance_at([case], units))

    app.before_request(lambda: while_nothing_stands(refuse_unconverted))


def hold_event(event: Event, uow: UnitOfWork, *, units: UnitOfWorkFactory) -> None:
    """Have the bus bring an event again later, if its case waits."""
    if event.type in _NEVER_WAIT:
        return
    linked = event.body["cases"] if event.type == "case.linked" else []
    cases = [event.case, *linked]
    if _begins_with_slow_work(event):
        # The first use of ``uow`` would take the write lock.
        _require_converted(_glance_at(cases, units))
    else:
        # Several quick events may share ``uow``, and no other unit can be opened beside it.
        _require_converted(uow.find(CaseRegister, id=cases))


def _begins_with_slow_work(event: Event) -> bool:
    is_work = "redaction.work" in events.spec(event.type, event.version).queues
    return is_work or event.type == "case.details-entered"


def _glance_at(cases: Sequence[str], units: UnitOfWorkFactory) -> list[CaseRegister]:
    with expecting_no_change("redaction"), units() as reader:
        return reader.find(CaseRegister, id=cases)


def _require_converted(records: Sequence[CaseRegister]) -> None:
    for record in records:
        if not record.is_converted:
            raise Unavailable("case-converting", record.explain_conversion())
