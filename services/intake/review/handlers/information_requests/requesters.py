"""Tells redaction who has asked for subject access, and storage which documents must wait."""

from datetime import UTC, datetime

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case
from services.intake.handlers.case_records import Recording
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.review.handlers.information_requests.on_record import (
    SUBJECT_ACCESS,
    list_requests,
)
from shared.domain.copies.audience import AudienceKind
from shared.domain.copies.health_holds import HealthRule
from shared.ports.unit_of_work import UnitOfWork

_NOTHING_HELD = HealthRule(
    datetime.fromtimestamp(0, UTC), open=False, waiting=frozenset(), harmful=frozenset(), cleared={}
)
"""For a requester who is not on the register; it ends the rule of whoever was chosen before."""


def announce_case(at: Recording) -> None:
    """Emit the present state of each subject access request of a case."""
    at.uow.save(at.uow.get(Case, at.case))  # so that an older state cannot overtake a newer one
    for asked in (one for one in list_requests(at) if not one.is_foi):
        rule = asked.health.rule if asked.health else _NOTHING_HELD
        _announce(asked.id, asked.audience, rule, at, is_open=not asked.clock.stopped_on)


def announce_taken_back(request: str, at: Recording) -> None:
    """Emit that a request which was never made is nobody's, and holds nothing."""
    _announce(request, AudienceKind.PUBLIC.value, _NOTHING_HELD, at, is_open=False)


def _announce(
    request: str, audience: str, rule: HealthRule, at: Recording, *, is_open: bool
) -> None:
    body = {"request": request, "audience": audience, "open": is_open}
    at.uow.emit("requester.changed", case=at.case, aggregate=f"{request}.requester", body=body)
    held = {
        "since": rule.since.isoformat(),
        "open": rule.open,
        "waiting": sorted(rule.waiting),
        "harmful": sorted(rule.harmful),
        "cleared": dict(rule.cleared),
    }
    aggregate = f"{request}.health-hold"
    at.uow.emit("health-hold.changed", case=at.case, aggregate=aggregate, body=body | held)


def announce_after_move(case: str, uow: UnitOfWork, desk: Desk) -> None:
    """Announce a case's health holds again, because a moved file may have a new reference."""
    if uow.count(CaseRecord, case=case, record_kind=SUBJECT_ACCESS):
        announce_case(Recording(case, SERVICE, uow, desk))
