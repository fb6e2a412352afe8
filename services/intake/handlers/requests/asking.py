"""Asking agencies, changing their dates, and taking their signed nil returns."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from services.intake.domain.cases import check_text
from services.intake.domain.deadlines import due_dates
from services.intake.domain.documents.accepted import Document, DocumentState
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.domain.messages import Message, MessageState
from services.intake.domain.requests.asking import (
    LEGAL_BASIS_VERSION,
    MOST_AGENCIES,
    NIL_STATEMENT_VERSION,
    AgencyRequest,
    Extension,
    NilReturn,
    RequestState,
    ReturnType,
    check_period,
    check_systems,
)
from services.intake.handlers import text_checks
from services.intake.handlers.answering import officers_for
from services.intake.handlers.deadlines import open_case_record, refresh, return_clock
from services.intake.handlers.desk import Desk
from services.intake.handlers.requests.chronologies import tell_who_was_asked
from services.intake.handlers.requests.details import (
    Details,
    check_details,
    check_people_belong,
    details_of,
    keep_details,
)
from services.intake.handlers.requests.return_dates import check_return_date, find_return_dates
from services.intake.log_entries import log_made_again
from services.intake.notices import send_notice
from services.intake.people.handlers.role_conflicts import check_officers
from services.intake.people.records import Agency
from shared.contracts.envelope import canonical
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.domain.typed_text import REQUEST_CONTACT, REQUEST_LETTER
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Facts, LogEntry

ASKED = "request-asked"
EXTENSION = "extension-reason"
SYSTEMS = "systems-searched"
_NOT_CLEAR = "The wording of this request is being checked. Look again later, or ask a question."
_WITHDRAWN = "This request was withdrawn."
IN_THE_CHECKS = (UploadState.RECEIVED, UploadState.WAITING)


@dataclass(frozen=True, slots=True)
class Ask:
    """What one letter to several agencies says; the legal basis is added to every one."""

    asked: str
    return_types: tuple[ReturnType, ...] = (ReturnType.SUMMARY, ReturnType.RECORDS)
    period_from: date | None = None
    period_to: date | None = None
    details: Details = field(default_factory=Details)
    due_on: date | None = None
    """Without one, the agencies are given the date that Lockgate proposes."""


def issue_requests(
    case: str, agencies: Sequence[str], ask: Ask, *, by: str, uow: UnitOfWork, desk: Desk
) -> tuple[AgencyRequest, ...]:
    """Ask several agencies in one action; each gets its own clock.

    Raises Invalid ``agencies``, ``asked``, ``return-types``, ``period-order``, ``due-past`` or
    ``due-far``, and what ``check_details`` raises; Conflict ``role-conflict``, or ``request-open``
    with the agency that still has an open request on this case.
    """
    open_case_record(case, uow)
    chosen = _check_ask(agencies, ask)
    asked = check_text(ask.asked, "asked", "what the agency is asked for")
    check_details(case, ask.details, uow)
    check_people_belong(case, ask.details, uow, desk)
    if uow.count(Agency, id=chosen, active=False):
        raise Invalid("agencies", "Leave out the agencies that are retired.")
    already = uow.find(
        AgencyRequest, case=case, agency=chosen, state=RequestState.OPEN, question=""
    )
    if already:
        raise Conflict(
            "request-open",
            "An agency already has an open request on this case.",
            agency=already[0].agency,
        )
    batch, now = new_id("batch"), desk.clock.now()
    dates = find_return_dates(case, uow, desk)
    due_on = ask.due_on or dates.proposed
    check_return_date(due_on, desk.today(), "due")
    check_officers(case, chosen, uow, desk.vault)
    made = tuple(
        _issue(
            AgencyRequest(
                id=new_id("req"),
                case=case,
                agency=agency,
                batch=batch,
                issued_at=now,
                issued_by=by,
                day0=dates.day0,
                due_on=due_on,
                return_types=tuple(kind.value for kind in ask.return_types),
                sealed_asked=desk.seal_text(case, ASKED, asked),
                legal_basis=LEGAL_BASIS_VERSION,
                period_from=ask.period_from,
                period_to=ask.period_to,
            ),
            uow,
            desk,
        )
        for agency in chosen
    )
    for request in made:
        text_checks.submit_text(REQUEST_LETTER, case, request.id, asked, by=by, uow=uow, desk=desk)
    for request in made if ask.details != Details() else ():
        keep_details(request, ask.details, by=by, uow=uow, desk=desk)
    return made


def issue_question(
    question: Message, agency: str, asked: str, *, by: str, uow: UnitOfWork, desk: Desk
) -> AgencyRequest:
    """Pass a reviewer's question on, beside any other open request to the agency.

    Raises Conflict ``agency-retired`` or ``role-conflict``.
    """
    if uow.count(Agency, id=agency, active=False):
        raise Conflict("agency-retired", "This agency is retired. Decline the question.")
    check_officers(question.case, [agency], uow, desk.vault)
    request = AgencyRequest(
        id=new_id("req"),
        case=question.case,
        agency=agency,
        batch=new_id("batch"),
        issued_at=desk.clock.now(),
        issued_by=by,
        day0=desk.today(),
        return_types=(),
        sealed_asked=desk.seal_text(question.case, ASKED, asked),
        legal_basis=LEGAL_BASIS_VERSION,
        question=question.id,
    )
    text_checks.submit_text(
        REQUEST_LETTER, request.case, request.id, asked, by=by, uow=uow, desk=desk
    )
    return _issue(request, uow, desk)


def read_letter(
    request: AgencyRequest, *, manages: bool, uow: UnitOfWork, desk: Desk
) -> tuple[str, Details]:
    """What is asked for, and the details. Only a manager reads what has not passed its check.

    Nor does anybody else read a withdrawn request, which may have gone to the wrong agency.
    """
    if request.state is RequestState.CANCELLED and not manages:
        return _WITHDRAWN, Details()
    asked, details = _NOT_CLEAR, details_of(request, uow, desk)
    if (
        manages
        or request.is_brought_in
        or text_checks.is_clear(REQUEST_LETTER, request.case, request.id, uow)
    ):
        asked = desk.open_text(request.case, ASKED, request.sealed_asked)
    if not (manages or text_checks.is_clear(REQUEST_CONTACT, request.case, request.id, uow)):
        details = replace(details, contact="")
    return asked, details


def change_details(
    request_id: str, given: Details, *, by: str, uow: UnitOfWork, desk: Desk
) -> None:
    """Change who an open request is about, its contact or its forms, and tell the agency.

    Raises Conflict ``request-answered``, and what ``check_details`` raises.
    """
    request = open_request(request_id, uow)
    check_details(request.case, given, uow)
    check_people_belong(request.case, given, uow, desk)
    keep_details(request, given, by=by, uow=uow, desk=desk)
    officers = officers_for(request, uow, desk)
    send_notice("request-changed", request.case, request_id, uow, people=officers)


def _check_ask(agencies: Sequence[str], ask: Ask) -> tuple[str, ...]:
    chosen = tuple(dict.fromkeys(agencies))
    if not 0 < len(chosen) <= MOST_AGENCIES:
        raise Invalid("agencies", "Choose at least one agency.", limit=MOST_AGENCIES)
    if not ask.return_types:
        raise Invalid("return-types", "Choose at least one kind of return.")
    check_period(ask.period_from, ask.period_to)
    return chosen


def _issue(request: AgencyRequest, uow: UnitOfWork, desk: Desk) -> AgencyRequest:
    desk.staff.agency_name(request.agency, uow)  # refuses an agency that is not in the register
    due = due_dates.agency_return(request.day0, desk.calendar(uow), request.due_on)
    desk.vault.log(
        LogEntry(
            request.id,
            "request-issued",
            request.case,
            {
                "actor": request.issued_by,
                "agency": request.agency,
                "due_on": due.due_on.isoformat(),
                "legal_basis": request.legal_basis,
            },
        )
    )
    uow.add(request)
    uow.emit(
        "request.issued",
        case=request.case,
        aggregate=request.id,
        body={
            "request": request.id,
            "agency": request.agency,
            "due_on": due.due_on.isoformat(),
            "people": sorted(desk.staff.officers(request.agency, uow)),
        },
    )
    tell_who_was_asked(request.case, uow)
    refresh(request.case, "request-issued", uow=uow, desk=desk)
    return request


def extend_request(
    request_id: str, until: date, reason: str, *, by: str, uow: UnitOfWork, desk: Desk
) -> AgencyRequest:
    """Give one agency a later or an earlier date, with a reason, and tell it.

    Raises Invalid ``extension-past``, ``extension-far`` or ``reason-required``; Conflict
    ``request-answered``.
    """
    request = open_request(request_id, uow)
    why = check_text(reason, "reason-required", "the reason")
    check_return_date(until, desk.today(), "extension")
    before = return_clock(request, desk.today(), desk.calendar(uow)).due
    extension = Extension(
        id=new_id("ext"),
        request=request_id,
        case=request.case,
        until=until,
        granted_by=by,
        granted_at=desk.clock.now(),
        sealed_reason=desk.seal_text(request.case, EXTENSION, why),
    )
    desk.vault.log(
        LogEntry(
            extension.id,
            "request-extended",
            request.case,
            {"actor": by, "request": request_id, "until": until.isoformat()},
        )
    )
    uow.add(extension)
    uow.save(replace(request, extended_to=until))
    if before is None or before.due_on != until:
        officers = officers_for(request, uow, desk)
        send_notice(
            "request-date-changed", request.case, request_id, uow, people=officers, due_on=until
        )
    refresh(request.case, "extension", uow=uow, desk=desk)
    return uow.get(AgencyRequest, request_id)


def cancel_request(request_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Withdraw a request, answered or not, and tell its agency. Files that it sent stay in use.

    A question that it passed on waits for the manager again. Raises Conflict ``request-answered``
    for one that is withdrawn already, or that only holds files which were brought in.
    """
    request = uow.get(AgencyRequest, request_id)
    if request.state is RequestState.CANCELLED or request.is_brought_in:
        raise Conflict("request-answered", "This request cannot be withdrawn.", state=request.state)
    facts = {"actor": by, "request": request_id}
    log_made_again(f"cancel-{request_id}", "request-cancelled", request.case, facts, desk.vault)
    uow.save(replace(request, state=RequestState.CANCELLED))
    for question in uow.find(Message, id=request.question, state=MessageState.FORWARDED):
        uow.save(replace(question, state=MessageState.OPEN))
    officers = officers_for(request, uow, desk)
    send_notice("request-withdrawn", request.case, request_id, uow, people=officers)
    tell_who_was_asked(request.case, uow)


def open_request(request_id: str, uow: UnitOfWork) -> AgencyRequest:
    """The request, if it still waits for an answer; raises Conflict ``request-answered``."""
    request = uow.get(AgencyRequest, request_id)
    if request.state is not RequestState.OPEN:
        raise Conflict(
            "request-answered", "This request no longer needs an answer.", state=request.state
        )
    return request


def sign_nil_return(
    request_id: str,
    systems: Sequence[str],
    *,
    confirmed: bool,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    searched_for: str = "",
) -> NilReturn:
    """Sign that nothing is held, naming the systems searched; stops the return clock.

    ``searched_for`` says for whom. Raises Invalid ``nil-unconfirmed``, ``systems-searched`` or
    ``searched-for``; Conflict ``request-answered``, or ``nil-with-files`` while a file stands,
    or ``nil-for-question``.
    """
    request = open_request(request_id, uow)
    if request.question:
        raise Conflict("nil-for-question", "Type an answer, even if it is that you do not know.")
    if _standing(request_id, uow):
        raise Conflict(
            "nil-with-files",
            "You have sent files, so you cannot sign a nil return. Choose 'That is everything' "
            "instead.",
        )
    people = check_text(searched_for, "searched-for", "who you searched for", required=False)
    if not confirmed:
        raise Invalid("nil-unconfirmed", "Confirm the statement to sign the nil return.")
    searched = check_systems(tuple(systems))
    whom = {"searched_for": people} if people else {}
    nil_id, now = new_id("nil"), desk.clock.now()
    logged = desk.vault.log(
        LogEntry(
            nil_id,
            "nil-return-signed",
            request.case,
            {
                "actor": by,
                "request": request_id,
                "agency": request.agency,
                "statement": NIL_STATEMENT_VERSION,
                "systems": len(searched),
            },
        )
    )
    nil = NilReturn(
        id=nil_id,
        case=request.case,
        request=request_id,
        agency=request.agency,
        signed_by=by,
        signed_at=now,
        statement=NIL_STATEMENT_VERSION,
        sealed_systems=desk.vault.seal_value(
            request.case, SYSTEMS, canonical({"systems": list(searched)} | whom)
        ),
        log_index=logged.index,
    )
    uow.add(nil)
    uow.save(replace(request, state=RequestState.NIL, answered_at=now))
    uow.emit(
        "nil-return.signed",
        case=request.case,
        aggregate=request_id,
        body={"request": request_id, "agency": request.agency, "person": by},
    )
    _tell_managers_of_return(request, by, uow, desk)
    refresh(request.case, "nil-return", uow=uow, desk=desk)
    return nil


def nil_statement(nil: NilReturn, desk: Desk) -> dict[str, Any]:
    """What was signed: ``systems``, and ``searched_for`` where the request named nobody."""
    return dict(json.loads(desk.open_text(nil.case, SYSTEMS, nil.sealed_systems)))


def complete_return(request_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Say that what was sent is everything; stops the return clock. Again, it changes nothing.

    Raises Conflict ``return-empty`` without an accepted file, ``return-under-way`` while one is
    still checked, ``request-answered`` after a nil return or for one that was taken back.
    """
    if uow.get(AgencyRequest, request_id).state is RequestState.ANSWERED:
        return
    request = open_request(request_id, uow)
    if uow.count(Upload, request=request_id, state=IN_THE_CHECKS):
        raise Conflict(
            "return-under-way",
            "A file is still being checked. Try again when the check has finished.",
        )
    accepted = uow.count(Document, request=request_id, state=DocumentState.ACCEPTED)
    if not accepted:
        raise Conflict("return-empty", "No file has been accepted yet.")
    facts: Facts = {
        "actor": by,
        "request": request_id,
        "agency": request.agency,
        "documents": accepted,
    }
    desk.vault.log(LogEntry(new_id("log"), "return-completed", request.case, facts))
    uow.save(replace(request, completed_at=desk.clock.now()))
    settle_request(request_id, uow=uow, desk=desk)
    officers = officers_for(request, uow, desk)
    send_notice("return-recorded", request.case, request_id, uow, people=officers)
    _tell_managers_of_return(request, by, uow, desk)


def _tell_managers_of_return(request: AgencyRequest, by: str, uow: UnitOfWork, desk: Desk) -> None:
    if by not in desk.staff.managers(request.case, uow):
        send_notice("return-complete", request.case, request.id, uow, roles=[Role.MANAGER])


def settle_request(request_id: str, *, uow: UnitOfWork, desk: Desk) -> None:
    """Make the request's state follow its documents.

    A program's first document that stands answers it; a person's do once they said that this is
    everything. A version that was replaced stands while any document does. A document accepted
    after a nil return supersedes it; when the last one is withdrawn, the request is open again.
    """
    if not request_id:  # the partnership's own document
        return
    request = uow.get(AgencyRequest, request_id)
    if request.state is RequestState.CANCELLED or request.is_brought_in:
        return
    standing = _standing(request_id, uow)
    nils = uow.find(NilReturn, request=request_id, superseded_by="")
    for nil in nils if standing else ():
        uow.save(replace(nil, superseded_by=standing[0].id))
    settled = _settled(request, standing, nils, uow)
    if settled != request:
        uow.save(settled)
        refresh(request.case, "return-changed", uow=uow, desk=desk)


def _standing(request_id: str, uow: UnitOfWork, **equals: Any) -> Sequence[Document]:
    if not uow.count(Document, request=request_id, state=DocumentState.ACCEPTED):
        return ()
    return uow.find(
        Document,
        request=request_id,
        state=(DocumentState.ACCEPTED, DocumentState.REPLACED),
        order_by="accepted_at",
        limit=1,
        **equals,
    )


def _settled(
    request: AgencyRequest,
    standing: Sequence[Document],
    nils: Sequence[NilReturn],
    uow: UnitOfWork,
) -> AgencyRequest:
    if not standing:
        state, at = (RequestState.NIL, nils[0].signed_at) if nils else (RequestState.OPEN, None)
        return replace(request, state=state, answered_at=at, completed_at=None)
    first = standing[0]
    if first.channel is None:
        answers = [first.accepted_at]
    else:
        answers = [one.accepted_at for one in _standing(request.id, uow, channel=None)]
        if nils:  # the agency had finished, and found something after all
            request = replace(request, completed_at=first.accepted_at)
    answers += [request.completed_at] if request.completed_at else []
    state = RequestState.ANSWERED if answers else RequestState.OPEN
    return replace(request, state=state, answered_at=min(answers, default=None))
