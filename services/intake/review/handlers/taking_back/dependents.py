"""What a case would lose that was recorded after an entry, and because of it."""

from collections.abc import Iterator, Sequence

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.deadlines.facts import (
    ClockFact,
    FactKind,
    Timeline,
)
from services.intake.domain.step_order import Step, find_needed
from services.intake.handlers.case_records import Recording, values_of
from services.intake.handlers.deadlines import load_all_facts
from services.intake.review.handlers.taking_back.entries import Entry

_REQUESTS = (FactKind.SAR_RECEIVED, FactKind.FOI_RECEIVED)


def list_facts_without(entry: Entry, facts: Sequence[ClockFact]) -> list[ClockFact]:
    """Return a case's facts as they would be if the entry had never been recorded."""
    gone = {fact.id for fact in entry.facts}
    return [fact for fact in facts if fact.id not in gone]


def list_dependents(entry: Entry, entries: Sequence[Entry], at: Recording) -> list[Step]:
    """Return what has to be taken back before this entry, the latest first."""
    found = [*_list_facts(entry, at), *_list_records(entry, entries, at)]
    return sorted(found, key=lambda step: step.at, reverse=True)


def _list_facts(entry: Entry, at: Recording) -> Iterator[Step]:
    facts = load_all_facts(at.case, at.uow)
    before, after = Timeline.of(facts), Timeline.of(list_facts_without(entry, facts))
    for fact in before.holding:
        if fact in entry.facts or fact.kind is FactKind.TAKEN_BACK:
            continue
        loses_its_start = find_needed(fact.kind, fact.evidence, before) and not find_needed(
            fact.kind, fact.evidence, after
        )
        # An earlier date that counts again can also put a later step out of force.
        is_lost = fact not in after.holding and fact.recorded_at >= entry.recorded_at
        if loses_its_start or is_lost:
            yield Step.of(fact)


def _list_records(entry: Entry, entries: Sequence[Entry], at: Recording) -> Iterator[Step]:
    """Yield the records that answer or name this one, unless its earlier version will serve."""
    record = entry.record
    if record is None or record.replaces:
        return
    keys = {record.id} | {fact.evidence for fact in entry.facts if fact.kind in _REQUESTS}
    later = [
        other
        for other in entries
        if other.holds and other.id != entry.id and other.recorded_at >= entry.recorded_at
    ]
    others: list[tuple[Entry, CaseRecord]] = [(one, one.record) for one in later if one.record]
    opened = values_of([other_record for _, other_record in others], at.desk)
    for (other, other_record), values in zip(others, opened, strict=True):
        named = {other_record.about, *(one for one in values.values() if isinstance(one, str))}
        if keys & named or (other.kind and other.kind.needs == record.record_kind):
            yield Step(other.called, other.recorded_at, f"/cases/{at.case}/record#{other.id}")
