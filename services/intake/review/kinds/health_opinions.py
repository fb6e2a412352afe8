"""The form for a health professional's opinion on a subject access request."""

from dataclasses import replace

from services.intake.domain.case_records import Field, FieldType
from services.intake.domain.documents.accepted import Document, DocumentName, DocumentState
from services.intake.handlers.case_records import TO, Kind, Recording
from services.intake.handlers.documents.naming import names_of
from services.intake.review.handlers.information_requests.health_opinions import (
    AWAITED,
    HARM,
    KNOWN,
    NO_HARM,
    OPINION,
)
from services.intake.review.handlers.information_requests.on_record import list_requests
from services.intake.review.handlers.information_requests.requesters import announce_case
from shared.domain.access.policy import Action
from shared.domain.copies.health_holds import HEALTH_PURPOSES
from shared.domain.document_names import REQUEST_ANSWER

_DOCUMENTS = Field(
    "documents",
    "Which documents?",
    FieldType.CHOICES,
    "Choose the documents",
    "Another agency's record needs an opinion too, if it holds health information.",
)
_FINDING = (
    Field(
        "opinion",
        "Would giving them be likely to cause anybody serious harm?",
        FieldType.CHOICE,
        "Choose what is known about serious harm",
        "If only a passage would, have it withheld before you answer no.",
        (
            (NO_HARM, "No, in the health professional's opinion", "This lasts for six months."),
            (KNOWN, "The requester has seen or knows the information already"),
            (HARM, "Yes, in the health professional's opinion", "The documents are kept back."),
            (AWAITED, "The opinion has not come yet", "The documents are held until it comes."),
        ),
    ),
    Field(
        "who",
        "Who gave the opinion, or how do you know?",
        FieldType.TEXT,
        "Enter who gave the opinion, or how you know",
        "Give their name, profession and part in the person's care.",
    ),
    Field("on", "When was it given?", FieldType.DAY, "Enter the date"),
)


def _list_requests(at: Recording) -> list[tuple[str, str, str]]:
    found = [one for one in list_requests(at) if one.health]
    return [(one.id, one.title, one.received["requester"]) for one in found]


def _ask(at: Recording) -> tuple[Field, ...]:
    in_force = at.uow.find(Document, case=at.case, state=DocumentState.ACCEPTED)
    names = sorted(
        names_of([one.id for one in in_force], at.uow).values(),
        key=lambda one: (one.purpose not in HEALTH_PURPOSES, one.letter, one.number),
    )
    documents = [(one.id, one.called) for one in names if one.purpose != REQUEST_ANSWER]
    to = replace(TO, options=_list_requests(at))
    return (to, replace(_DOCUMENTS, options=documents), *_FINDING)


def list_shown_fields(at: Recording) -> tuple[Field, ...]:
    """The fields of a recorded opinion, which may be about a document that was since replaced."""
    documents = [(one.id, one.called) for one in at.uow.find(DocumentName, case=at.case)]
    return (replace(_DOCUMENTS, options=documents), *_FINDING)


def _find_bar(at: Recording) -> str:
    if _list_requests(at):
        return ""
    return "Record a subject access request first, and choose the requester from the register."


HEALTH_OPINION = Kind(
    OPINION,
    "Record a health opinion",
    "Health information goes to a requester only if the appropriate health professional has said, "
    "in the last six months, that it is not likely to cause serious harm; or if the requester "
    "knows it already. Ask whoever is, or was last, responsible for that care.",
    (TO, _DOCUMENTS, *_FINDING),
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    many=True,
    outcome="opinion",
    asks=_ask,
    about=lambda values, _: str(values[TO.name]),
    barred=_find_bar,
    then=lambda _record, _values, at: announce_case(at),
    lifts="Documents that only this opinion kept back can then go to the requester.",
    taken_back=lambda _record, at: announce_case(at),
    shown_on="/information-requests",
    done="The opinion has been recorded.",
)
KINDS = (HEALTH_OPINION,)
