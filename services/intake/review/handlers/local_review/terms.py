"""Terms of reference: their versions, who must agree to one, and the document they become."""

from dataclasses import dataclass
from datetime import date

from services.intake.domain.case_records import CaseRecord, Values
from services.intake.domain.documents.uploads import Upload
from services.intake.handlers.case_records import Recording, holding, values_of
from services.intake.handlers.national import is_national, linked
from services.intake.review.handlers.papers.own_documents import Sending, send_text
from services.intake.review.handlers.papers.word_files import Passage
from services.intake.review.handlers.seats import seats_of, serving
from shared.domain.document_names import TERMS as PURPOSE
from shared.domain.errors import Conflict

TERMS = "terms-of-reference"
AGREED = "terms-agreed"
AGREE, CHANGE = "agree", "change"
HEADINGS = {
    "questions": "Questions that the review will answer",
    "methodology": "How the review will be done",
    "proportionate": "Why this is proportionate",
}


@dataclass(frozen=True, slots=True)
class Party:
    """One whose agreement is needed, with the people who may give it today."""

    code: str
    called: str
    people: frozenset[str]


@dataclass(frozen=True, slots=True)
class Terms:
    """The present version, and the answers to it."""

    record: CaseRecord
    version: int
    parties: tuple[Party, ...]
    answers: tuple[CaseRecord, ...]

    def answers_of(self, party: Party) -> list[CaseRecord]:
        """What was said for a party."""
        return [one for one in self.answers if party.code in one.about.split()]

    def answer(self, party: Party) -> str:
        """``agree``, ``change`` while anybody who speaks for it asks for one, or nothing yet."""
        given = {one.outcome for one in self.answers_of(party)}
        return CHANGE if CHANGE in given else AGREE if given else ""

    @property
    def agreed(self) -> bool:
        """Whether every party has agreed to this version."""
        return all(self.answer(one) == AGREE for one in self.parties)


def parties_of(at: Recording) -> tuple[Party, ...]:
    """Every seat; on a national review the Panel, and the partners of each case that it links."""
    if not is_national(at.case, at.uow):
        signing = _signing(at.case, at)
        return tuple(
            Party(one.value, one.called, frozenset(p for p in signing if signing[p] == one.value))
            for one in seats_of(at.case, at.uow, at.desk)
        )
    panel = Party("panel", "The Panel", frozenset(at.desk.staff.managers(at.case, at.uow)))
    partners = (
        Party(one.id, f"The partners of {one.reference}", frozenset(_signing(one.id, at)))
        for one in linked(at.case, at.uow)
    )
    return (panel, *partners)


def _signing(case: str, at: Recording) -> dict[str, str]:
    today = at.desk.today()
    return {
        one.person: one.seat_code
        for one in serving(case, at.uow, at.desk)
        if one.valid_from <= today <= (one.valid_until or today)
    }


def terms_of(at: Recording) -> Terms | None:
    """The present version, if there is one."""
    found = holding(TERMS, at.case, at.uow)
    if not found:
        return None
    version = at.uow.count(CaseRecord, case=at.case, record_kind=TERMS)
    return Terms(found[-1], version, parties_of(at), tuple(holding(AGREED, at.case, at.uow)))


def passages_of(version: int, values: Values) -> list[Passage]:
    """The terms as their document has them."""
    period = " to ".join(
        f"{day.day} {day:%B %Y}"
        for day in (date.fromisoformat(values[name]) for name in ("period_from", "period_to"))
    )
    return [
        Passage("Terms of reference", f"Version {version}"),
        Passage("The period under review", period),
        *(Passage(heading, values[name]) for name, heading in HEADINGS.items()),
    ]


def terms_text(at: Recording) -> list[Passage]:
    """The present version as its document would have it; empty without one."""
    terms = terms_of(at)
    return passages_of(terms.version, values_of([terms.record], at.desk)[0]) if terms else []


def send_terms(at: Recording) -> Upload:
    """Send the agreed version for redaction; commits.

    Raises Conflict ``terms-not-agreed``, and what ``send_text`` raises.
    """
    terms = terms_of(at)
    if terms is None or not terms.agreed:
        raise Conflict(
            "terms-not-agreed", "Everybody must agree to this version before it is sent."
        )
    passages = passages_of(terms.version, values_of([terms.record], at.desk)[0])
    writers = {one.recorded_by for one in at.uow.find(CaseRecord, case=at.case, record_kind=TERMS)}
    return send_text(Sending(PURPOSE, authors=writers), passages, at)
