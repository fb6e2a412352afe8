"""What a pack lacks: one account for those who sign and, without names, for the Panel."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from services.intake.domain.decision.decisions import DecisionVersion
from services.intake.domain.documents.accepted import Document, DocumentState
from services.intake.domain.drafts import SentDraft
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.handlers.case_records import Recording, holding
from services.intake.handlers.desk import Desk
from services.intake.handlers.requests.asked_agencies import list_asked_agencies
from services.intake.people.records import AgencyKind
from services.intake.review.handlers.papers.word_files import fingerprint_of
from services.intake.review.handlers.rapid_review.writing import SAFETY_ACTION, rapid_review
from shared.domain.calendar import local_date
from shared.domain.document_names import sender_of
from shared.domain.organisations.agency_kinds import word_agencies
from shared.ports.unit_of_work import UnitOfWork

_ANSWERS = {
    RequestState.OPEN: "No answer",
    RequestState.ANSWERED: "Answered",
    RequestState.NIL: "Holds no records",
}


@dataclass(frozen=True, slots=True)
class AskedAgency:
    """One request. The Panel reads ``label``, because a school's name can identify the child."""

    name: str
    label: str
    asked_on: date
    answer: str
    answered_on: date | None
    is_brought_in: bool = False
    """Then both days are only that on which it was brought in, and the Panel gets neither."""


@dataclass(frozen=True, slots=True)
class PackGaps:
    """``empty_sections`` are headings, or None for a review that was not made of sections."""

    empty_sections: tuple[str, ...] | None
    agencies: tuple[AskedAgency, ...]
    open_actions: int

    @property
    def missing_returns(self) -> list[AskedAgency]:
        """The requests that are not answered in full."""
        return [one for one in self.agencies if one.answered_on is None]


def find_gaps(version: DecisionVersion, uow: UnitOfWork, desk: Desk) -> PackGaps:
    """The sections as they are in the version's rapid review; returns and actions as of now."""
    sent = uow.find(SentDraft, id=version.review_document or "")
    keys = sent[0].empty_sections if sent else None
    headings = {one.key: one.heading for one in desk.partnership.sections}
    return PackGaps(
        None if keys is None else tuple(headings[key] for key in keys if key in headings),
        _list_agencies(version.case, uow),
        len(holding(SAFETY_ACTION, version.case, uow, outcome="no")),
    )


def is_review_changed(version: DecisionVersion, at: Recording) -> bool:
    """Return whether the rapid review's text here differs from the document that the pack takes.

    A review that was uploaded as a file cannot be compared. Opening the text is on the log.
    """
    sent = at.uow.find(SentDraft, id=version.review_document or "")
    if not sent or not sent[0].fingerprint:
        return False
    return sent[0].fingerprint != fingerprint_of(rapid_review(at).passages)


def describe_for_panel(gaps: PackGaps, today: date) -> dict[str, Any]:
    """The gaps for the pack's cover, without any text that was typed on the case."""
    return {
        "on": today.isoformat(),
        "empty_sections": list(gaps.empty_sections or ()),
        "open_actions": gaps.open_actions,
        "agencies": [
            {
                "label": one.label,
                "asked_on": "" if one.is_brought_in else one.asked_on.isoformat(),
                "answer": one.answer,
                "answered_on": "" if one.is_brought_in else str(one.answered_on or ""),
            }
            for one in gaps.agencies
        ],
    }


def _name_sector(kind: AgencyKind) -> str:
    return "Integrated care board" if kind is AgencyKind.INTEGRATED_CARE_BOARD else sender_of(kind)


def _list_agencies(case: str, uow: UnitOfWork) -> tuple[AskedAgency, ...]:
    requests = uow.find(
        AgencyRequest, case=case, state=tuple(_ANSWERS), question="", order_by="issued_at"
    )
    agencies = {agency.id: agency for agency in list_asked_agencies(case, uow)}
    ids = tuple(agencies)
    sectors = {agency.id: _name_sector(agency.kind) for agency in agencies.values()}
    kinds = [agency.kind for agency in agencies.values()]
    words = dict(zip(ids, word_agencies(kinds), strict=True))
    begun = uow.tally(Document, ("request",), case=case, state=DocumentState.ACCEPTED)
    rows = []
    for one in sorted(requests, key=lambda one: (sectors[one.agency], ids.index(one.agency))):
        sector = sectors[one.agency]
        alike = [key for key in ids if sectors[key] == sector]
        partial = one.state is RequestState.OPEN and (one.id,) in begun
        rows.append(
            AskedAgency(
                name=agencies[one.agency].name,
                # The review tells agencies of one kind apart in the same words.
                label=words[one.agency].noun.capitalize() if len(alike) > 1 else sector,
                asked_on=local_date(one.issued_at),
                answer="Answered in part" if partial else _ANSWERS[one.state],
                answered_on=local_date(one.answered_at) if one.answered_at else None,
                is_brought_in=one.is_brought_in,
            )
        )
    return tuple(rows)
