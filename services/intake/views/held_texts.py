"""What is held back on a case and is not shown beside a record, for the case's managers."""

from dataclasses import dataclass

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.domain.text_checks import TextCheck
from services.intake.handlers.case_records import STRANGERS, Recording
from services.intake.handlers.text_checks import read_text
from services.intake.review.kinds import declared
from shared.domain import typed_text
from shared.domain.typed_text import TypedText

_FOR_LINKED_CASES = TypedText(
    "for-linked-cases", "the linked cases", STRANGERS, "What the Panel wrote", "Leave them out."
)
_PAGES = {
    typed_text.REQUEST_LETTER.name: "/requests/{about}",
    typed_text.REQUEST_CONTACT.name: "/requests/{about}",
    typed_text.SIN_REFERENCE.name: "/cases/{case}/facts/sin-sent",
    typed_text.SEAT_BODY.name: "/cases/{case}/people#partners",
    typed_text.SIGNATORY_POST.name: "/cases/{case}/people#partners",
    typed_text.FAMILY_TELEPHONE.name: "/cases/{case}/family-contact",
}


@dataclass(frozen=True, slots=True)
class HeldText:
    """A text with the check that holds it back, and the ``page`` on which to change it."""

    typed: TypedText
    check: TextCheck
    text: str
    page: str

    @property
    def words(self) -> list[str]:
        """The words that hold it back."""
        return [self.text[one.start : one.end] for one in self.check.found]


def find_held_texts(at: Recording) -> list[HeldText]:
    """Those of the request, or of the case and its open requests; only a manager gets any."""
    uow = at.uow
    if not at.manages or uow.get(Case, at.case).state is not CaseState.OPEN:
        return []
    held = []
    for check in uow.find(TextCheck, case=at.case, waiting=False):
        if check.found and at.request in {"", check.record} and (page := _find_page(check, at)):
            typed = typed_text.BY_NAME.get(check.typed, _FOR_LINKED_CASES)
            held.append(HeldText(typed, check, read_text(check, at.by, at.desk), page))
    return held


def _find_page(check: TextCheck, at: Recording) -> str:
    if check.typed == typed_text.FOR_PARTNERS.name:
        holds = at.uow.count(CaseRecord, id=check.record.partition(".")[0], holds=True)
        return f"/cases/{at.case}" if holds else ""
    if check.typed:
        requests = [] if at.request else at.uow.find(AgencyRequest, id=check.record)
        if any(one.state is not RequestState.OPEN for one in requests):
            return ""
        return _PAGES.get(check.typed, "").format(case=at.case, about=check.record)
    kinds = tuple(one.name for one in declared() if one.for_linked_cases)
    records = at.uow.find(CaseRecord, id=check.record, case=at.case, record_kind=kinds, holds=True)
    return f"/cases/{at.case}/{records[0].record_kind}" if records else ""
