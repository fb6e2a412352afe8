"""What a slip has left on a case that only its manager can put right."""

from collections.abc import Collection
from dataclasses import dataclass

from services.intake.domain.case_records import CaseRecord
from services.intake.handlers.handed_questions import list_open_questions
from services.intake.people.handlers.role_conflicts import find_role_conflicts
from services.intake.review.handlers.duplicates.handed_over import HANDED_OVER
from services.intake.review.handlers.duplicates.reopening import REFERRAL_TAKEN_BACK
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_TWO_ROLES = "Somebody has two roles that do not go together: remove one"
_HANDED_OVER = "Say whether the children and dates from a reopened duplicate belong here"
_READERS = "See who may have read a referral that was copied between cases"


@dataclass(frozen=True, slots=True)
class Slip:
    """A link for the case's page, and for Today if it ``is_urgent``. Its words name nobody."""

    case: str
    words: str
    address: str
    is_urgent: bool = True


def list_slips(cases: Collection[str], uow: UnitOfWork, vault: Vault) -> list[Slip]:
    """Return those of these cases, with a fixed number of queries. They are for managers only."""
    conflicted = {conflict.case for conflict in find_role_conflicts(cases, uow, vault)}
    asked = {question.case for question in list_open_questions(cases, uow)}
    note = REFERRAL_TAKEN_BACK.name
    noted = uow.tally(CaseRecord, ("case",), case=tuple(cases), record_kind=note)
    return [
        *(Slip(case, _TWO_ROLES, f"/cases/{case}/people") for case in conflicted),
        *(Slip(case, _HANDED_OVER, f"/cases/{case}/{HANDED_OVER.name}") for case in asked),
        *(Slip(case, _READERS, f"/cases/{case}/{note}", is_urgent=False) for (case,) in noted),
    ]
