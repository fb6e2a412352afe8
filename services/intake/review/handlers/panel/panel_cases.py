"""The cases whose pack the Panel has, for its secretariat: references and where each stands."""

from dataclasses import dataclass
from datetime import date

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.panel_answers import KINDS, Exchange
from services.intake.handlers.deadlines import find_submitted
from services.intake.review.handlers.overview.progress import by
from shared.ports.unit_of_work import UnitOfWork


@dataclass(frozen=True, slots=True)
class PanelCase:
    """One case; ``sent_on`` is when its first pack went."""

    id: str
    reference: str
    sent_on: date
    exchange: Exchange


def panel_cases(uow: UnitOfWork) -> list[PanelCase]:
    """Those without an answer first, then the newest first."""
    sent = find_submitted(uow)
    records = by(
        "case", uow.find(CaseRecord, record_kind=KINDS, holds=True, order_by="recorded_at")
    )
    found = [
        PanelCase(one.id, one.reference, sent[one.id], Exchange.of(records.get(one.id, [])))
        for one in uow.find(Case, state=CaseState.OPEN, order_by="reference")
        if one.id in sent
    ]
    return sorted(found, key=lambda one: (bool(one.exchange.answer), -one.sent_on.toordinal()))
