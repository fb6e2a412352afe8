"""What an owner sees of their recommendations: the checked words, and their own updates."""

from dataclasses import dataclass
from datetime import date, datetime

from services.intake.domain.case_records import CaseRecord, Values
from services.intake.domain.cases import Case, CaseState
from services.intake.handlers.case_records import cleared, values_of
from services.intake.handlers.desk import Desk
from services.intake.review.handlers.learning.recommendations_and_themes import (
    RECOMMENDATION,
    State,
    recommendations,
)
from shared.domain.access.policy import Target
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork

AUDIENCE = "PUBLIC"
"""An owner need have no part in the case, so reads only what anybody could."""


@dataclass(frozen=True, slots=True)
class Update:
    """What the owner reported once."""

    recorded_at: datetime
    state: str
    evidence: str
    impact: str


@dataclass(frozen=True, slots=True)
class Owned:
    """One recommendation, with nothing of its case. It has no ``words`` until they are checked."""

    id: str
    state: State
    due_on: date
    words: Values
    updates: tuple[Update, ...]


def owned_by(person: str, uow: UnitOfWork, desk: Desk) -> list[Owned]:
    """Those that are open first, each group by date."""
    own = uow.find(CaseRecord, record_kind=RECOMMENDATION, outcome=person, holds=True)
    cases = uow.find(Case, id=tuple({one.case for one in own}), state=CaseState.OPEN)
    found = []
    for one in recommendations(uow, case=tuple(case.id for case in cases)):
        if one.owner != person:
            continue
        written = [update for update in one.updates if update.recorded_by == person]
        values, *said = values_of([one.record, *written], desk)
        words = {name: values[name] for name in ("what", "for_children", "measure")}
        updates = tuple(
            Update(update.recorded_at, given["state"], given["evidence"], given["impact"])
            for update, given in zip(written, said, strict=True)
        )
        shown = words if cleared(one.record, AUDIENCE, uow) else {}
        found.append(Owned(one.record.id, one.state, one.due_on, shown, updates))
    return sorted(found, key=lambda one: (one.state is not State.OPEN, one.due_on))


def one_owned(recommendation: str, person: str, uow: UnitOfWork, desk: Desk) -> Owned:
    """Raises Invalid ``recommendation-missing``, also for a wording that was replaced."""
    for one in owned_by(person, uow, desk):
        if one.id == recommendation:
            return one
    raise _missing()


def owner_of(recommendation: str, uow: UnitOfWork) -> Target:
    """Whom it belongs to; raises Invalid ``recommendation-missing``."""
    for one in uow.find(CaseRecord, id=recommendation, record_kind=RECOMMENDATION):
        return Target(people=frozenset({one.outcome}))
    raise _missing()


def _missing() -> Invalid:
    return Invalid("recommendation-missing", "There is no such recommendation.")
