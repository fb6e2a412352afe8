"""A question about a request, from the agency or to it, and its answer."""

from dataclasses import replace

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
)
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.handlers.answering import officers_for
from services.intake.handlers.case_records import Kind, Recording, holding
from services.intake.notices import send_notice
from services.intake.review.handlers.overview.progress import AGENCY, owed_answers, sides
from shared.domain.access.policy import Action, Role
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork


def waited_for(case: str, uow: UnitOfWork) -> dict[str, str]:
    """By request, the side that owes an answer: ``agency`` or ``manager``."""
    return {
        request: side
        for request, side in owed_answers(holding(QUESTION.name, case, uow), uow).items()
        if uow.get(AgencyRequest, request).state is not RequestState.CANCELLED
    }


def _barred(at: Recording) -> str:
    taken_back = at.uow.get(AgencyRequest, at.request).state is RequestState.CANCELLED
    return "This request was withdrawn." if taken_back else ""


def _sees(record: CaseRecord, at: Recording) -> bool:
    """A message may name people, and a withdrawn request may have gone to the wrong agency."""
    if at.manages or record.recorded_by == at.by:
        return True
    return at.uow.get(AgencyRequest, record.about).state is not RequestState.CANCELLED


def _ask(at: Recording) -> tuple[Field, ...]:
    """Until something has been asked, a message can only be a question."""
    what, message = QUESTION.fields
    if holding(QUESTION.name, at.case, at.uow, about=at.request, outcome="question"):
        return what, message
    return replace(what, options=what.options[:1], is_implied=True), message


def _tell_the_other_side(record: CaseRecord, _: Values, at: Recording) -> None:
    if record.replaces and at.uow.get(CaseRecord, record.replaces).recorded_by != at.by:
        raise Conflict("record-not-own", "Only the person who wrote this can change it.")
    if sides([record], at.uow) == [AGENCY]:
        send_notice("question-for-manager", at.case, record.id, at.uow, roles=[Role.MANAGER])
        return
    officers = officers_for(at.uow.get(AgencyRequest, at.request), at.uow, at.desk)
    send_notice("question-for-agency", at.case, record.id, at.uow, people=officers)


QUESTION = Kind(
    name="question",
    title="Questions about this request",
    lead="Only this agency and the managers of the case read these. The other side is told by "
    "email that there is a message. A question does not change the date to answer by.",
    fields=(
        Field(
            "what",
            "What is this?",
            FieldType.CHOICE,
            missing="Choose whether this is a question or an answer",
            options=(("question", "A question"), ("answer", "An answer")),
        ),
        Field(
            "message",
            "Message",
            FieldType.TEXT,
            missing="Enter your message",
            hint="Use labels such as Child A instead of names. Messages stay after the return.",
        ),
    ),
    stands="The other side can already read it. Change it, or write again.",
    writes=Action.REQUEST_QUESTION,
    reads=Action.REQUEST_SEE,
    of_request=True,
    many=True,
    button="Send the message",
    done="Your message was sent.",
    again="Write a message",
    outcome="what",
    reader="The agency",
    barred=_barred,
    asks=_ask,
    sees=_sees,
    then=_tell_the_other_side,
)

KINDS = (QUESTION,)
