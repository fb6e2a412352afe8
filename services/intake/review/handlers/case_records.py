"""Records with fields. A :class:`Kind` declares one; page, API route, log entry and email follow.

The declarations stand in ``services.intake.review.kinds``.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from typing import Any

from services.intake.domain.requests import AgencyRequest
from services.intake.handlers.answering import officers_for
from services.intake.handlers.desk import Desk
from services.intake.review.domain.case_records import CaseRecord, Field, Values, check_values
from services.intake.review.domain.cases import Case, CaseState
from services.intake.review.domain.clocks import FactKind
from services.intake.review.domain.next_step import Status
from services.intake.review.handlers.deadlines import (
    NewFact,
    open_case_record,
    record_fact,
    timeline,
)
from services.intake.review.handlers.notices import send_notice
from shared.contracts.envelope import canonical
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.domain.policy import Action, Role, Subject
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

_PURPOSE = "case-record"


@dataclass(frozen=True, slots=True)
class Recording:
    """Where a record is made, by whom, and the ports. ``request`` is empty on a case itself."""

    case: str
    by: str
    uow: UnitOfWork
    desk: Desk
    request: str = ""
    subject: Subject = field(default_factory=Subject)


@dataclass(frozen=True, slots=True)
class Notice:
    """An email for roles on the case and, with ``agency``, for the request's officers."""

    template: str
    roles: tuple[Role, ...] = ()
    agency: bool = False


@dataclass(frozen=True, slots=True)
class Kind:
    """One kind of record, at ``/cases/<case>/<name>`` or ``/requests/<request_id>/<name>``."""

    name: str
    title: str
    lead: str
    fields: tuple[Field, ...]
    writes: Action
    reads: Action
    of_request: bool = False
    many: bool = False
    """Each record stands beside the others. Else a later one replaces that with its ``about``."""
    button: str = "Save"
    done: str = "Saved."
    outcome: str = ""
    """The field whose choice is kept readable, for lists and the log."""
    happened: str = ""
    """The field with the instant at which it happened; else that is when it was recorded."""
    facts: Mapping[str, FactKind] = field(default_factory=dict)
    """By outcome (empty for none), the fact that the clocks learn."""
    tells: Notice | None = None
    due: str = ""
    """The field with the day on which ``reminds`` goes, if the record still holds."""
    reminds: Notice | None = None
    asks: Callable[[Recording], tuple[Field, ...]] | None = None
    """The fields where they depend on the case: the same names, with options of its own."""
    about: Callable[[Values, Recording], str] | None = None
    """An id or code, never a name; else the request, or nothing."""
    barred: Callable[[Recording], str] | None = None
    """Why nothing can be recorded now, in a sentence that says what to do; empty if it can."""
    check: Callable[[Values, Recording], None] | None = None
    """Raises WrongFields for answers that do not go together."""
    then: Callable[[CaseRecord, Values, Recording], None] | None = None
    """What else follows, in the same transaction."""
    shown_on: str = ""
    """The page of the case that the form leads back to. With ``about``, only it shows records."""
    again: str = "Add another"
    """The heading of the empty form below earlier records."""
    answers: str = ""
    """The kind whose records these answer; ``about`` is the id of the one answered."""
    sees: Callable[[CaseRecord, Recording], bool] | None = None
    """Which records a person with ``reads`` sees; else all."""
    checked_for: tuple[str, ...] = ()
    """Audiences who see its typed text only once that is found to identify nobody."""
    section: str = ""
    """Where it stands on the review's task list; ``order`` is its place there."""
    order: int = 0
    status: Callable[[Recording], Status] | None = None
    """Where the task stands; else it is completed once there is a record."""

    def fields_for(self, at: Recording) -> tuple[Field, ...]:
        """The questions on this case."""
        return self.asks(at) if self.asks else self.fields


@dataclass(frozen=True, slots=True)
class Link:
    """A page on the review's task list that is no kind's; ``{}`` in the address is the case."""

    title: str
    address: str
    action: Action
    section: str
    order: int = 0
    status: Callable[[Recording], Status] | None = None


def add_record(kind: Kind, untrusted: Values, at: Recording, *, replaces: str = "") -> CaseRecord:
    """Keep a record, put it on the log, tell the clocks and those who are to hear of it.

    Raises WrongFields; Conflict ``record-barred``, ``record-replaced`` (what is corrected no longer
    holds) or ``case-destroyed``; and what ``record_fact`` raises.
    """
    open_case_record(at.case, at.uow)
    barred = kind.barred(at) if kind.barred else ""
    if barred:
        raise Conflict("record-barred", barred)
    now = at.desk.clock.now()
    values = check_values(kind.fields_for(at), untrusted, now)
    if kind.check:
        kind.check(values, at)
    about = kind.about(values, at) if kind.about else at.request
    earlier = _replaced(kind, about, replaces, at)
    record = CaseRecord(
        id=new_id("rec"),
        case=at.case,
        record_kind=kind.name,
        about=about,
        outcome=values.get(kind.outcome, ""),
        due_on=date.fromisoformat(values[kind.due]) if values.get(kind.due) else None,
        sealed=at.desk.vault.seal_value(at.case, _PURPOSE, canonical(values)),
        recorded_at=now,
        recorded_by=at.by,
        replaces=earlier[-1].id if earlier else "",
    )
    for one in earlier:
        at.uow.save(replace(one, holds=False))
    at.uow.add(record)
    if record.outcome in kind.facts:
        when = datetime.fromisoformat(values[kind.happened]) if kind.happened else now
        fact = NewFact(kind.facts[record.outcome], when, evidence=record.id)
        record_fact(at.case, fact, by=at.by, uow=at.uow, desk=at.desk)
    if kind.then:
        kind.then(record, values, at)
    _log(record, at.desk)
    _tell(kind.tells, record, at.uow, at.desk)
    return record


def _replaced(kind: Kind, about: str, replaces: str, at: Recording) -> list[CaseRecord]:
    if kind.many and not replaces:
        return []
    found = holding(kind.name, at.case, at.uow, about=about)
    named = [one for one in found if one.id == replaces]
    if replaces and not named:
        raise Conflict("record-replaced", "This was changed meanwhile. Read it again.")
    return named or found


def _log(record: CaseRecord, desk: Desk) -> None:
    facts = {
        "actor": record.recorded_by,
        "record": record.record_kind,
        "about": record.about,
        "outcome": record.outcome,
        "replaces": record.replaces,
    }
    desk.vault.log(LogEntry(record.id, "record-added", record.case, facts))


def _tell(notice: Notice | None, record: CaseRecord, uow: UnitOfWork, desk: Desk) -> None:
    if notice is None:
        return
    asked = uow.find(AgencyRequest, id=record.about) if notice.agency else []
    send_notice(
        notice.template,
        record.case,
        record.id,
        uow,
        roles=notice.roles,
        people=[person for one in asked for person in officers_for(one, uow, desk)],
        due_on=record.due_on,
    )


def holding(kind: str, case: str, uow: UnitOfWork, **equals: Any) -> list[CaseRecord]:
    """The records of a kind that nothing replaced, oldest first."""
    return uow.find(
        CaseRecord, case=case, record_kind=kind, holds=True, order_by="recorded_at", **equals
    )


def values_of(records: Sequence[CaseRecord], desk: Desk) -> list[dict[str, Any]]:
    """The values of records of one case, in one question to the vault."""
    sealed = [one.sealed for one in records]
    opened = desk.open_texts(records[0].case, _PURPOSE, sealed) if records else []
    return [json.loads(one) for one in opened]


def records_at(kind: Kind, at: Recording) -> list[tuple[CaseRecord, dict[str, Any]]]:
    """Every record of a kind on the case or request, also those that were replaced."""
    of_request: dict[str, Any] = {"about": at.request} if kind.of_request else {}
    found = at.uow.find(
        CaseRecord, case=at.case, record_kind=kind.name, order_by="recorded_at", **of_request
    )
    return list(zip(found, values_of(found, at.desk), strict=True))


def recording(address: Mapping[str, str], by: str, uow: UnitOfWork, desk: Desk) -> Recording:
    """The place that an address names by its ``case`` or its ``request_id``."""
    request = address.get("request_id", "")
    case = uow.get(AgencyRequest, request).case if request else address["case"]
    return Recording(case, by, uow, desk, request)


def remind(kinds: Sequence[Kind], *, uow: UnitOfWork, desk: Desk) -> None:
    """Send the reminder of every record whose day has come, once."""
    notices = {kind.name: kind.reminds for kind in kinds if kind.reminds}
    for record in uow.find(CaseRecord, record_kind=tuple(notices), holds=True, reminded=False):
        if record.due_on and record.due_on <= desk.today():
            uow.save(replace(record, reminded=True))
            closed = timeline(record.case, uow).fact(FactKind.CASE_CLOSED)
            if not closed and uow.get(Case, record.case).state is CaseState.OPEN:
                _tell(notices[record.record_kind], record, uow, desk)
