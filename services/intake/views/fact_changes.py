"""Where each fact of a case is changed: on the form that recorded it.

What Lockgate did or saw itself, such as sending the pack or publishing, cannot be changed.
"""

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.deadlines.facts import (
    BREACH_ENDS,
    FURTHER_PACK,
    INFORMATION_REQUEST_FACTS,
    ClockFact,
    FactKind,
    Timeline,
)
from services.intake.domain.start.earlier_steps import EXISTING_CASE
from services.intake.handlers.case_records import holding
from services.intake.review.handlers.publication.publishing import COPIES
from shared.ports.unit_of_work import UnitOfWork

_F = FactKind
_OWN_FORM = (_F.AWARE, _F.SIN_WITHDRAWN, _F.REVIEW_LATE_REASON, _F.DELAY_NOTICE, _F.LCSPR_PUBLISHED)
_WITNESSED = (
    _F.LCSPR_PUBLISHED,
    _F.TAKEN_DOWN,
    _F.REPUBLISHED,
    _F.PUBLICATION_ENDED,
    _F.NATIONAL_REVIEW,
)
_PAGES = {
    _F.THRESHOLD_MET: "threshold?change=yes#form",
    _F.THRESHOLD_NOT_MET: "threshold?change=yes#form",
    _F.LCSPR_DECIDED: "decided-earlier",
    **dict.fromkeys(BREACH_ENDS, "breaches"),
    **dict.fromkeys(INFORMATION_REQUEST_FACTS, "information-requests"),
}


def find_change_address(fact: ClockFact, times: Timeline, uow: UnitOfWork) -> str:
    """Return the address at which the manager changes a fact that holds, or an empty text."""
    page = _find_page(fact, times, uow)
    return page and f"/cases/{fact.case}/{page}"


def _find_page(fact: ClockFact, times: Timeline, uow: UnitOfWork) -> str:
    if fact.is_from_elsewhere:
        return EXISTING_CASE
    if _is_settled(fact.kind, times):
        return ""
    if fact.kind is _F.SIN_SENT or (fact.kind in _OWN_FORM and not fact.evidence):
        return f"facts/{fact.kind}?change=yes"
    if fact.kind in _PAGES or fact.kind in _WITNESSED:
        return _PAGES.get(fact.kind, "")
    if fact.kind is _F.COPIES_SENT:
        found = [one for one in holding(COPIES, fact.case, uow)[-1:] if one.outcome == "outside"]
    else:
        found = uow.find(CaseRecord, case=fact.case, id=fact.evidence.removesuffix(FURTHER_PACK))
    # Of the versions that replaced one, all but the last were taken back.
    while found and not found[0].holds:
        later = uow.find(CaseRecord, case=fact.case, replaces=found[0].id, order_by="recorded_at")
        found = later[-1:]
    return f"{found[0].record_kind}?change={found[0].id}#form" if found else ""


def _is_settled(kind: FactKind, times: Timeline) -> bool:
    """Whether a later step means that its form would refuse a change, or record something new."""
    match kind:
        case _F.SIN_SENT:
            return bool(times.withdrawal() or times.fact(_F.PANEL_RECEIVED))
        case _F.SIN_WITHDRAWN:
            return not times.withdrawal()
        case _F.CASE_REOPENED:
            return bool(times.fact(_F.CASE_CLOSED))
        case _F.PUBLICATION_PLANNED | _F.COPIES_SENT:
            return not times.awaits_publication()
    return False
