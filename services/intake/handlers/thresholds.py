"""The decisions on a case's threshold that count."""

from collections.abc import Sequence

from services.intake.domain.cases import Threshold
from services.intake.handlers.case_records import list_taken_back
from shared.ports.unit_of_work import UnitOfWork


def list_thresholds(case: str | Sequence[str], uow: UnitOfWork) -> list[Threshold]:
    """Return those of a case, or of several, that were not taken back, oldest first."""
    taken_back = list_taken_back(case, uow)
    found = uow.find(Threshold, case=case, order_by="recorded_at")
    return [threshold for threshold in found if threshold.id not in taken_back]
