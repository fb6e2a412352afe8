"""The dates in a record: what each must follow, and the facts that the clocks learn from them."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values, WrongFields
from services.intake.domain.deadlines.facts import (
    FURTHER_PACK,
    OF_A_BREACH_OR_REQUEST,
    ClockFact,
    FactKind,
    Timeline,
)
from services.intake.domain.step_order import (
    Step,
    check_not_after,
    check_order,
    list_earlier_steps,
    list_later_steps,
    place_after,
)
from services.intake.handlers.deadlines import (
    NewFact,
    add_fact,
    make_fact,
    take_back_fact,
    timeline,
)
from services.intake.handlers.recording import Recording
from shared.domain.calendar import in_words, local_date, start_of_day

_NOON = timedelta(hours=12)


@dataclass(frozen=True, slots=True)
class Dated:
    """Something that a record says has happened.

    It follows what ``step_order.py`` says for its ``fact``, and whatever ``follows`` returns.
    """

    fact: FactKind | None
    """What the clocks learn, if anything."""
    field: str = ""
    """The field with its day or instant; else it happened when it was recorded.

    An empty field says nothing, unless it offers today. One that lies ahead is the fact's forecast.
    """
    outcomes: tuple[str, ...] = ()
    """If given, only a record with one of these outcomes says so."""
    follows: Callable[[Values, Recording], Iterable[Step]] | None = None

    def applies_to(self, record: CaseRecord) -> bool:
        """Return whether the record's outcome is one that says so."""
        return not self.outcomes or record.outcome in self.outcomes


def place_on_day(day: date, recorded_at: datetime) -> datetime:
    """Return the instant that stands for a day: when it was recorded if on that day, else noon."""
    return recorded_at if day == local_date(recorded_at) else start_of_day(day) + _NOON


def list_own_facts(
    dates: Sequence[Dated], versions: Sequence[CaseRecord], facts: Iterable[ClockFact]
) -> list[ClockFact]:
    """Return those facts that these versions of one record gave the clocks."""
    declared = {dated.fact for dated in dates}
    keys = {version.id for version in versions}
    if not declared.isdisjoint(OF_A_BREACH_OR_REQUEST):
        keys |= {version.about for version in versions}
    return [
        fact
        for fact in facts
        if fact.kind in declared and fact.evidence.removesuffix(FURTHER_PACK) in keys
    ]


@dataclass(frozen=True, slots=True)
class FactChanges:
    """What a new record changes for the clocks."""

    added: list[NewFact]
    outdated: list[ClockFact]
    """Facts of the version that it corrects, which it no longer states."""


def check_dates(
    dates: Sequence[Dated],
    asked: Sequence[Field],
    record: CaseRecord,
    values: Values,
    corrected: Sequence[CaseRecord],
    at: Recording,
) -> FactChanges:
    """Return what a record that is not yet stored would change. Raises WrongFields.

    ``corrected`` holds the versions that it corrects, the newest first.
    """
    changes = FactChanges([], [])
    if not dates:
        return changes
    times = timeline(at.case, at.uow)
    own_facts = list_own_facts(dates, corrected, times.holding)
    known = {fact.kind: fact for fact in own_facts}
    fields = {field.name: field for field in asked}
    for place, dated in enumerate(dates):
        earlier_kinds = {other.fact for other in dates[:place] if other.field != dated.field}
        field = fields.get(dated.field)
        is_answered = field is None or field.today or values.get(field.name)
        if not is_answered or not dated.applies_to(record):
            continue
        before = known.pop(dated.fact, None) if dated.fact else None
        steps = _list_steps(dated, record, before, times)
        steps += dated.follows(values, at) if dated.follows else ()
        when = _check_date(field, values, record, before, steps)
        if when and before and field and not field.ahead:
            if field.type is FieldType.DAY:
                _check_not_after_first_record(field, when, before, corrected)
            # The record's own later dates are checked against the new one by their declarations.
            others = Timeline(tuple(fact for fact in times.holding if fact not in own_facts))
            check_not_after(field.name, when, list_later_steps(before, others))
        if dated.fact is None or when is None:
            continue
        # What one record dates on the same day stays in the order of its declaration.
        stated: list[NewFact | ClockFact] = [*changes.added, *own_facts]
        on_same_day = [
            fact.happened_at
            for fact in stated
            if local_date(fact.happened_at) == local_date(when) and fact.kind in earlier_kinds
        ]
        when = max([when, *on_same_day])
        evidence = before.evidence if before else record.id
        if dated.fact in OF_A_BREACH_OR_REQUEST:
            evidence = record.about or evidence
        elif dated.fact is FactKind.PANEL_SENT and record.replaces and not corrected:
            evidence += FURTHER_PACK
        forecast_on = date.fromisoformat(values[field.name]) if field and field.ahead else None
        changes.added.append(NewFact(dated.fact, when, "", evidence, forecast_on))
    changes.outdated.extend(known.values())
    return changes


def _list_steps(
    dated: Dated, record: CaseRecord, before: ClockFact | None, times: Timeline
) -> list[Step]:
    if dated.fact is None or not dated.field:
        return []
    if before and dated.fact is FactKind.CASE_CLOSED:
        # What was added to the closed case does not stop a correction of the day of closing.
        earlier = (fact for fact in times.holding if fact.recorded_at <= before.recorded_at)
        times = Timeline(tuple(earlier))
    return list_earlier_steps(dated.fact, record.about, times)


def _check_date(
    field: Field | None,
    values: Values,
    record: CaseRecord,
    before: ClockFact | None,
    steps: Sequence[Step],
) -> datetime | None:
    """Return when it happened, or None if a correction leaves the day as it is on record."""
    if field is None or field.ahead:
        return record.recorded_at
    typed = values[field.name]
    if field.type is FieldType.INSTANT:
        instant = datetime.fromisoformat(typed)
        check_order(field.name, instant, steps)
        return place_after(instant, steps)
    day = date.fromisoformat(typed) if typed else local_date(record.recorded_at)
    # The steps of a request for information are recorded anew each time that they happen.
    is_same_day = before and (not typed or day == local_date(before.happened_at))
    if before and is_same_day and before.kind not in OF_A_BREACH_OR_REQUEST:
        return None
    check_order(field.name, day, steps)
    return place_after(place_on_day(day, record.recorded_at), steps)


def _check_not_after_first_record(
    field: Field, when: datetime, before: ClockFact, corrected: Sequence[CaseRecord]
) -> None:
    """A correction cannot say that something happened after it was first written down."""
    for first in (version for version in corrected if version.id == before.evidence):
        latest = local_date(first.recorded_at)
        if local_date(when) > latest:
            wrong = f"The date cannot be after {in_words(latest)}, when this was first recorded"
            raise WrongFields({field.name: wrong})


def apply_changes(changes: FactChanges, at: Recording) -> None:
    """Give the clocks a record's facts. The caller reckons them."""
    for given in changes.added:
        add_fact(make_fact(at.case, given, at.by, at.uow, at.desk), at.uow, at.desk)
    for fact in changes.outdated:
        take_back_fact(fact, "", by=at.by, uow=at.uow, desk=at.desk)
