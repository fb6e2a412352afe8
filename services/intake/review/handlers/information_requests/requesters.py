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
        body = {"request": asked.id, "audience": asked.audience, "open": not asked.clock.stopped_on}
        at.uow.emit("requester.changed", case=at.case, aggregate=f"{asked.id}.requester", body=body)
        rule = asked.health.rule if asked.health else _NOTHING_HELD
        held = {
            "since": rule.since.isoformat(),
            "open": rule.open,
            "waiting": sorted(rule.waiting),
            "harmful": sorted(rule.harmful),
            "cleared": dict(rule.cleared),
        }
        aggregate = f"{asked.id}.health-hold"
        at.uow.emit("health-hold.changed", case=at.case, aggregate=aggregate, body=body | held)


def announce_after_move(case: str, uow: UnitOfWork, desk: Desk) -> None:
    """Announce a case's health holds again, because a moved file may have a new reference."""
    if uow.count(CaseRecord, case=case, record_kind=SUBJECT_ACCESS):
        announce_case(Recording(case, SERVICE, uow, desk))
