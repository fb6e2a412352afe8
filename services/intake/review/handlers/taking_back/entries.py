"""The entries of a case's History, each with the facts that would go if it were taken back."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from services.intake.domain.case_records import TAKEN_BACK, CaseRecord
from services.intake.domain.deadlines.facts import FACTS, ClockFact, FactKind, find_taken_back
from services.intake.handlers.case_records import (
    Kind,
    Recording,
    find_kind,
    list_taken_back,
    list_versions,
)
from services.intake.handlers.record_dates import list_own_facts
from services.intake.people.records import CaseMembership
from shared.domain.access.policy import Role

_F = FactKind
THRESHOLDS = (_F.THRESHOLD_MET, _F.THRESHOLD_NOT_MET)
_TYPED_ALONE = (
    _F.AWARE,
    _F.SIN_WITHDRAWN,
    _F.REVIEW_LATE_REASON,
    _F.DELAY_NOTICE,
    _F.LCSPR_PUBLISHED,
)
"""Facts with a form of their own. With evidence, such a fact is something that Lockgate did."""
_SECONDS_OF_A_REQUEST = 60


@dataclass(frozen=True, slots=True)
class Entry:
    """A record, or a date that was given without one.

    ``facts`` are those that it gave the clocks and that still count.
    """

    id: str
    called: str
    recorded_at: datetime
    recorded_by: str
    facts: tuple[ClockFact, ...]
    is_taken_back: bool
    is_replaced: bool
    record: CaseRecord | None = None
    kind: Kind | None = None

    @property
    def holds(self) -> bool:
        """Whether it counts now."""
        return not (self.is_taken_back or self.is_replaced)


def list_entries(at: Recording) -> list[Entry]:
    """Return a case's entries, oldest first."""
    facts = at.uow.find(ClockFact, case=at.case, order_by="recorded_at")
    entries = [*_list_records(facts, at), *_list_dates(facts)]
    return sorted(entries, key=lambda entry: entry.recorded_at)


def _list_records(facts: Sequence[ClockFact], at: Recording) -> Iterator[Entry]:
    taken_back, untrue = list_taken_back(at.case, at.uow), find_taken_back(facts)
    for record in at.uow.find(CaseRecord, case=at.case, order_by="recorded_at"):
        kind = find_kind(record.record_kind)
        if kind is None or kind.name == TAKEN_BACK:
            continue
        own = _list_facts_of(record, kind, facts, at) if record.holds and kind.dates else []
        yield Entry(
            id=record.id,
            called=kind.title,
            recorded_at=record.recorded_at,
            recorded_by=record.recorded_by,
            facts=tuple(fact for fact in own if fact.id not in untrue),
            is_taken_back=record.id in taken_back,
            is_replaced=not record.holds and record.id not in taken_back,
            record=record,
            kind=kind,
        )


def _list_facts_of(
    record: CaseRecord, kind: Kind, facts: Sequence[ClockFact], at: Recording
) -> list[ClockFact]:
    """Return what the newest version of a record added, and its taking back of outdated facts."""
    of_any_version = list_own_facts(kind.dates, list_versions(record, at.uow), facts)
    own = [fact for fact in of_any_version if fact.recorded_at >= record.recorded_at]
    earlier = {fact.id for fact in of_any_version if fact not in own}
    outdating = [
        fact
        for fact in facts
        if fact.kind is _F.TAKEN_BACK
        and fact.evidence in earlier
        and fact.recorded_at >= record.recorded_at
    ]
    return [*own, *outdating]


def _list_dates(facts: Sequence[ClockFact]) -> Iterator[Entry]:
    untrue = find_taken_back(facts)
    dates = [fact for fact in facts if is_given_alone(fact)]
    standing = [fact for fact in dates if fact.id not in untrue]
    for fact in dates:
        later = standing[standing.index(fact) + 1 :] if fact in standing else []
        own = (fact, *_list_tellings(fact, facts))
        yield Entry(
            # The pages of the threshold know a decision by its own id.
            id=fact.evidence if fact.kind in THRESHOLDS and fact.evidence else fact.id,
            called=FACTS[fact.kind],
            recorded_at=fact.recorded_at,
            recorded_by=fact.recorded_by,
            facts=tuple(one for one in own if one.id not in untrue),
            is_taken_back=fact.id in untrue,
            is_replaced=any(_is_same_step(fact, other) for other in later),
        )


def is_given_alone(fact: ClockFact) -> bool:
    """Return whether a person gave this fact by itself, and not as part of a record."""
    if fact.is_from_elsewhere or fact.kind in {_F.SIN_SENT, *THRESHOLDS}:
        return True
    return fact.kind in _TYPED_ALONE and not fact.evidence


def _is_same_step(fact: ClockFact, other: ClockFact) -> bool:
    return fact.kind is other.kind or {fact.kind, other.kind} == set(THRESHOLDS)


def _list_tellings(fact: ClockFact, facts: Sequence[ClockFact]) -> list[ClockFact]:
    """Return that the partners were told, if Lockgate told them as a notification was recorded.

    The email stays on the log. But it told of a notification that was never made, so it does not
    meet the deadline for the real one.
    """
    if fact.kind is not _F.SIN_SENT:
        return []
    return [
        told
        for told in facts
        if told.kind is _F.PARTNERS_TOLD
        and not (told.evidence or told.is_from_elsewhere)
        and 0 <= (told.recorded_at - fact.recorded_at).total_seconds() < _SECONDS_OF_A_REQUEST
    ]


def find_entry(entry_id: str, entries: Sequence[Entry]) -> Entry | None:
    """Return the entry with this id, or the one that gave the fact with this id."""
    for entry in entries:
        if entry.id == entry_id or any(fact.id == entry_id for fact in entry.facts[:1]):
            return entry
    return None


def list_managers(at: Recording) -> set[str]:
    """Return everybody who manages the case, or once did."""
    found = at.uow.tally(CaseMembership, ("person",), case=at.case, role=Role.MANAGER.value)
    return {person for (person,) in found}


def explain_why_it_stands(entry: Entry, managers: set[str], at: Recording) -> str:
    """Return why an entry is not one that a manager can take back, or an empty text."""
    if entry.is_taken_back:
        return "It has been taken back already."
    if entry.is_replaced:
        return "A later entry replaces it. Take that back first."
    stands = entry.kind.stands if entry.kind else ""
    if entry.record and callable(stands):
        stands = stands(entry.record, at)
    if stands:
        return str(stands)
    if entry.recorded_by not in managers:
        return "It was not recorded by a manager of this case."
    return ""
