"""Recommendations and themes as ids, codes and dates, so that counting them needs no key."""

from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from types import MappingProxyType
from typing import Any

from services.intake.domain.case_records import CaseRecord
from shared.domain.calendar import local_date
from shared.ports.unit_of_work import UnitOfWork

RECOMMENDATION = "recommendation"
PROGRESS = "recommendation-progress"
CASE_THEMES = "themes"

THEMES = MappingProxyType(
    {
        "voice-of-the-child": "The child's voice and daily life",
        "information-sharing": "Sharing information",
        "assessment": "Assessing risk and making decisions",
        "curiosity": "Asking questions and challenging each other",
        "early-help": "Early help and thresholds",
        "neglect": "Neglect",
        "domestic-abuse": "Domestic abuse",
        "sexual-abuse": "Sexual abuse",
        "babies": "Harm to babies, and safer sleep",
        "fathers": "Work with fathers and other adults in the home",
        "parents-needs": "Parents' mental health, alcohol or drug use",
        "mental-health": "Children's mental health",
        "outside-the-home": "Harm outside the home and online",
        "disability": "Disability and complex health needs",
        "race-and-culture": "Race, racism and culture",
        "education": "Children who are not in school",
        "children-in-care": "Children in care",
        "moves": "Moves between areas or services",
        "workforce": "Workload, supervision and leadership",
    }
)
"""By code. Every case chooses from this one list, so codes are added and never changed."""


class State(StrEnum):
    """Where a recommendation stands."""

    OPEN = "open"
    DONE = "done"
    DROPPED = "dropped"


@dataclass(frozen=True, slots=True)
class Recommendation:
    """One recommendation. Its ``updates`` are oldest first."""

    record: CaseRecord
    updates: tuple[CaseRecord, ...]

    @property
    def case(self) -> str:
        """The case that it came from."""
        return self.record.case

    @property
    def owner(self) -> str:
        """The person who answers for it."""
        return self.record.outcome

    @property
    def state(self) -> State:
        """As the last update says."""
        return State(self.updates[-1].outcome) if self.updates else State.OPEN

    @property
    def due_on(self) -> date:
        """The day by which it is to be done."""
        return self.record.due_on or date.max

    @property
    def done_on(self) -> date | None:
        """Since when it is done: evidence that is added later does not move the day."""
        since = None
        for one in self.updates:
            since = (since or local_date(one.recorded_at)) if one.outcome == State.DONE else None
        return since


@dataclass(frozen=True, slots=True)
class Theme:
    """A code of ``THEMES`` that a case has."""

    case: str
    code: str


def recommendations(uow: UnitOfWork, **equals: Any) -> list[Recommendation]:
    """Every recommendation, or those of a ``case``, oldest first."""
    kinds = (RECOMMENDATION, PROGRESS)
    found = uow.find(CaseRecord, record_kind=kinds, holds=True, order_by="recorded_at", **equals)
    updates: dict[str, list[CaseRecord]] = {}
    for one in found:
        updates.setdefault(one.about, []).append(one)
    made = (one for one in found if one.record_kind == RECOMMENDATION)
    return [Recommendation(one, tuple(updates.get(one.id, ()))) for one in made]


def themes(uow: UnitOfWork) -> list[Theme]:
    """The themes of every case."""
    found = uow.find(CaseRecord, record_kind=CASE_THEMES, holds=True)
    return [Theme(one.case, code) for one in found for code in one.outcome.split()]
