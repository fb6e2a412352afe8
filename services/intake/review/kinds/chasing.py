"""Chasing an agency for its return, and escalating to the safeguarding partners."""

from collections.abc import Iterable

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.handlers.answering import officers_for
from services.intake.handlers.case_records import Kind, Recording
from services.intake.handlers.deadlines import return_clock
from services.intake.handlers.requests.awaited import is_awaited
from services.intake.notices import send_notice
from shared.domain.access.policy import Action, Role


def _closed(at: Recording) -> str:
    waits = is_awaited(at.uow.get(AgencyRequest, at.request), at.uow)
    return "" if waits else "This request is not waiting for an answer."


def _no_partners(at: Recording) -> str:
    if at.desk.staff.signatories(at.case, at.uow):
        return _closed(at)
    return _closed(at) or "No safeguarding partner is on this case yet. Name who signs first."


def _officers(at: Recording) -> tuple[str, ...]:
    return officers_for(at.uow.get(AgencyRequest, at.request), at.uow, at.desk)


def _check(values: Values, at: Recording) -> None:
    if values["how"] == "email" and not _officers(at):
        raise WrongFields(
            {"how": "Nobody at this agency has a Lockgate account. Chase it another way"}
        )


def _send(
    notice: str,
    record: CaseRecord,
    at: Recording,
    *,
    roles: Iterable[Role] = (),
    people: Iterable[str] = (),
) -> None:
    """With the date to answer by; not again for a note that is corrected."""
    if record.replaces and at.uow.get(CaseRecord, record.replaces).outcome == record.outcome:
        return
    request = at.uow.get(AgencyRequest, at.request)
    due = return_clock(request, at.desk.today(), at.desk.calendar(at.uow)).due
    due_on = due.due_on if due else None
    send_notice(notice, at.case, request.id, at.uow, roles=roles, people=people, due_on=due_on)


def _chase(record: CaseRecord, _: Values, at: Recording) -> None:
    if record.outcome == "email":
        _send("request-chased", record, at, people=_officers(at))


def _escalate(record: CaseRecord, _: Values, at: Recording) -> None:
    _send("request-escalated", record, at, roles=[Role.SIGNATORY])


CHASE = Kind(
    name="chase",
    title="Chase the agency",
    lead="Lockgate reminds the agency automatically as its deadline gets close. Send another "
    "reminder "
    "here, or record that you chased it another way.",
    fields=(
        Field(
            "how",
            "How do you want to chase the agency?",
            FieldType.CHOICE,
            missing="Choose how to chase the agency",
            options=(
                ("email", "By an email from Lockgate", "It goes now, to its records officers"),
                ("telephone", "By telephone"),
                ("other", "Another way"),
            ),
        ),
        Field(
            "note",
            "Note",
            FieldType.TEXT,
            hint="For example, who you spoke to and what they said. The agency does not see this.",
        ),
    ),
    stands=lambda record, _: "Lockgate emailed the agency." if record.outcome == "email" else "",
    writes=Action.REQUEST_ISSUE,
    reads=Action.RETURN_READ,
    of_request=True,
    many=True,
    button="Chase the agency",
    done="The chase has been recorded.",
    again="Chase again",
    outcome="how",
    barred=_closed,
    check=_check,
    then=_chase,
)

ESCALATION = Kind(
    name="escalation",
    title="Escalate to the safeguarding partners",
    lead="The partners on this case are asked by email to take up the missing return with the "
    "agency. They can read the reason here. The agency cannot.",
    fields=(
        Field(
            "reason",
            "What was tried, and what is needed?",
            FieldType.TEXT,
            missing="Enter what was tried and what is needed",
        ),
    ),
    stands="Lockgate emailed the partners.",
    writes=Action.REQUEST_ISSUE,
    reads=Action.RETURN_READ,
    of_request=True,
    many=True,
    button="Escalate",
    done="The safeguarding partners are told.",
    again="Escalate again",
    barred=_no_partners,
    then=_escalate,
)

KINDS = (CHASE, ESCALATION)
