"""Whether a hold keeps a copy from its audience. Every way out of intake asks ``find_hold``."""

from collections.abc import Sequence

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.deadlines.facts import ClockFact, FactKind, drop_taken_back
from services.intake.domain.deadlines.history import CaseStep, was_done
from services.intake.domain.documents.accepted import EditionNote, OwnDocument
from services.intake.domain.start.earlier_steps import CONFIRMATION
from services.intake.handlers.case_records import holding
from services.intake.handlers.deadlines import timeline
from services.intake.review.handlers import proceedings
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import REQUEST_ANSWER
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork
from shared.records.restore_holds import HoldKind, find_held

TAKEDOWN = "takedown"
IDENTIFIES = "somebody-can-be-identified"

_RESTORED = (
    "Lockgate was restored from a backup, so publication is paused. The manager checks what can "
    "reopen, from Today."
)
_UNCONFIRMED = (
    "The decision to review was taken outside Lockgate. A safeguarding partner must confirm it "
    "first, from the case's page."
)
_TAKEN_BACK = (
    "The decision to review was taken back. The partners must first sign a decision to commission "
    "a review."
)
_TAKEN_DOWN = (
    "One of the documents was taken down from the public page because somebody could be "
    "identified. Upload a revised version, or have it left out."
)


def find_hold(case: str, audience: str, uow: UnitOfWork, editions: Sequence[str] = ()) -> str:
    """Why these editions, or any, may not go to an audience now, and what to do; else empty.

    The words are for staff. A letter that answers a request may go to the public by itself under
    any hold, so that the request can be refused in time.
    """
    kind = audience.partition(":")[0]
    if kind == AudienceKind.FAMILY:
        return proceedings.holds(case, proceedings.FAMILY, uow)
    if kind != AudienceKind.PUBLIC or _are_answer_letters(editions, uow):
        return ""
    if editions and uow.count(
        CaseRecord, case=case, record_kind=TAKEDOWN, holds=True, about=editions, outcome=IDENTIFIES
    ):
        return _TAKEN_DOWN
    if find_held(HoldKind.PUBLICATION, uow, case=case):
        return _RESTORED
    held = proceedings.holds(case, proceedings.PUBLICATION, uow)
    if not held and _is_plan_without_decision(case, uow):
        return _TAKEN_BACK
    return held or (_UNCONFIRMED if find_unconfirmed_decision(case, uow) else "")


def _is_plan_without_decision(case: str, uow: UnitOfWork) -> bool:
    """Return whether publication was planned on a decision that has since been taken back."""
    facts = uow.find(ClockFact, case=case)
    standing = {fact.kind for fact in drop_taken_back(facts)}
    taken_back = {fact.kind for fact in facts} - standing
    return FactKind.PUBLICATION_PLANNED in standing and FactKind.LCSPR_DECIDED in taken_back


def find_unconfirmed_decision(case: str, uow: UnitOfWork) -> ClockFact | None:
    """The decision to review, while only a manager's word says that the partners took it."""
    facts = (one for one in timeline(case, uow).holding if one.kind is FactKind.LCSPR_DECIDED)
    fact = next((one for one in facts if one.is_from_elsewhere), None)
    return None if fact and holding(CONFIRMATION, case, uow, about=fact.id) else fact


def _is_confirmation_awaited(case: str, uow: UnitOfWork) -> bool:
    """Return whether pages should ask for it. A review that was finished elsewhere needs none."""
    is_finished = was_done(CaseStep.REVIEW_FINISHED, timeline(case, uow))
    return not is_finished and find_unconfirmed_decision(case, uow) is not None


def require_no_hold(case: str, audience: str, uow: UnitOfWork, editions: Sequence[str]) -> None:
    """Raises Conflict ``copy-held`` with the words of ``find_hold``."""
    if held := find_hold(case, audience, uow, editions):
        raise Conflict("copy-held", held)


def _are_answer_letters(editions: Sequence[str], uow: UnitOfWork) -> bool:
    documents = {one.document for one in uow.find(EditionNote, id=editions)} if editions else ()
    return bool(documents) and len(documents) == uow.count(
        OwnDocument, id=tuple(documents), purpose=REQUEST_ANSWER
    )
