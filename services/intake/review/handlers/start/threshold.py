"""The threshold as it stands: each partner's view, and what the local authority decided."""

import json
from dataclasses import dataclass
from typing import Any

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Threshold
from services.intake.domain.decision.decisions import CaseSeat, Seat
from services.intake.handlers.case_records import list_taken_back, values_of
from services.intake.handlers.desk import Desk
from services.intake.handlers.thresholds import list_thresholds
from services.intake.review.handlers.seats import seats_of
from services.intake.review.handlers.start.cases import PARTNER_VIEW, THRESHOLD
from services.intake.review.handlers.start.partners import speakers
from shared.domain.errors import Refused
from shared.ports.unit_of_work import UnitOfWork


@dataclass(frozen=True, slots=True)
class SeatViews:
    """What one seat said, the latest first. A view with ``given_by`` was noted by the manager."""

    seat: CaseSeat
    views: list[tuple[CaseRecord, dict[str, Any]]]


def views_of(case: str, uow: UnitOfWork, desk: Desk) -> list[SeatViews]:
    """Every seat of the case, also those that have said nothing."""
    kept = uow.find(CaseRecord, case=case, record_kind=PARTNER_VIEW, order_by="recorded_at")[::-1]
    taken_back = list_taken_back(case, uow)
    kept = [record for record in kept if record.id not in taken_back]
    opened = list(zip(kept, values_of(kept, desk), strict=True))
    return [
        SeatViews(seat, [one for one in opened if one[0].about == seat.value])
        for seat in seats_of(case, uow, desk)
    ]


def thresholds_of(case: str, uow: UnitOfWork, desk: Desk) -> list[tuple[Threshold, dict[str, str]]]:
    """Every decision with its words, the latest first."""
    kept = list_thresholds(case, uow)[::-1]
    texts = desk.open_texts(case, THRESHOLD, [one.sealed for one in kept])
    return list(zip(kept, map(json.loads, texts), strict=True))


def decides(case: str, person: str, uow: UnitOfWork, desk: Desk) -> bool:
    """Whether the person speaks for the local authority, or manages the case and records for it."""
    seat = speakers(case, uow, desk).get(person)
    own = seat is not None and seat.value == Seat.LA
    return own or person in desk.staff.managers(case, uow)


def check_decides(case: str, person: str, uow: UnitOfWork, desk: Desk) -> None:
    """Raises Refused ``local-authority-decides`` for every other partner."""
    if not decides(case, person, uow, desk):
        raise Refused(
            "local-authority-decides", "The local authority decides this. You can give your view."
        )
