"""What a slip has left on a case that only its manager can put right."""

from __future__ import annotations

from dataclasses import dataclass

from services.intake.handlers.case_records import Recording, holding
from services.intake.people.handlers.role_conflicts import find_role_conflicts
from services.intake.review.handlers.handed_over import HANDED_OVER, list_open_questions
from services.intake.review.handlers.reopened_duplicates import REFERRAL_TAKEN_BACK


@dataclass(frozen=True, slots=True)
class Slip:
    """A link for the case's page, and for Today if it ``is_urgent``. Its words name nobody."""

    words: str
    address: str
    is_urgent: bool = True


def list_slips(at: Recording) -> list[Slip]:
    """Return them from the case's present state. They are for its managers only."""
    slips = []
    if find_role_conflicts(at.case, at.uow, at.desk.vault):
        words = "Somebody has two roles that do not go together: remove one"
        slips.append(Slip(words, f"/cases/{at.case}/people"))
    if list_open_questions(at.case, at.uow):
        words = "Say whether the children and dates from a reopened duplicate belong here"
        slips.append(Slip(words, f"/cases/{at.case}/{HANDED_OVER.name}"))
    if holding(REFERRAL_TAKEN_BACK.name, at.case, at.uow):
        words = "See who may have read a referral that was copied between cases"
        slips.append(Slip(words, f"/cases/{at.case}/{REFERRAL_TAKEN_BACK.name}", is_urgent=False))
    return slips
