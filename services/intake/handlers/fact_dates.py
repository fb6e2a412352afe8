"""Facts that people date by the day, and their correction when the record is changed."""

from datetime import date, datetime, timedelta

from services.intake.domain.case_records import CaseRecord, Field, Values, WrongFields
from services.intake.domain.deadlines.facts import DATED_BY_DAY, FACTS, FactKind, Timeline
from services.intake.handlers.case_records import Recording, list_versions
from services.intake.handlers.deadlines import NewFact, _make_fact, add_fact, record_fact, timeline
from shared.domain.calendar import in_words, local_date, start_of_day

_NOON = timedelta(hours=12)


def place_on_day(
    kind: FactKind, day: date, recorded_at: datetime, times: Timeline, field: str
) -> datetime:
    """The instant that stands for ``day``: when it was recorded if on that day, else noon.

    It never precedes the fact that must come first. Raises WrongFields, for ``field``, if the day
    does.
    """
    when = recorded_at if day == local_date(recorded_at) else start_of_day(day) + _NOON
    first = times.first(DATED_BY_DAY[kind])
    if first is None:
        return when
    if day < (earliest := local_date(first.happened_at)):
        wrong = f"The date cannot be before {in_words(earliest)} ({FACTS[first.kind].lower()})"
        raise WrongFields({field: wrong})
    return max(when, first.happened_at)


def record_dated_fact(
    kind: FactKind,
    field: Field,
    record: CaseRecord,
    values: Values,
    at: Recording,
    *,
    corrects: bool,
    more_follows: bool = False,
) -> None:
    """Give the clocks the day in a record's ``field``; today if it is empty.

    A record that ``corrects`` moves the fact of its earlier version, or leaves it if the day is
    empty or the same. Raises WrongFields for a day that is too early, or later than the fact was
    first recorded.

    If ``more_follows``, the clocks wait for the caller's next fact, so that nobody is reminded of
    a deadline which that fact ends.
    """
    times, typed = timeline(at.case, at.uow), values[field.name]
    facts = {one.evidence: one for one in times.holding if one.kind is kind}
    versions = list_versions(record, at.uow) if corrects else []
    first = next((one for one in versions if one.id in facts), record)
    latest = local_date(first.recorded_at)
    day = date.fromisoformat(typed) if typed else latest
    if first.id in facts and (not typed or day == local_date(facts[first.id].happened_at)):
        return
    if day > latest:
        wrong = f"The date cannot be after {in_words(latest)}, when this was first recorded"
        raise WrongFields({field.name: wrong})
    when = place_on_day(kind, day, first.recorded_at, times, field.name)
    given = NewFact(kind, when, evidence=first.id)
    if more_follows:
        add_fact(_make_fact(at.case, given, at.by, at.uow, at.desk), at.uow, at.desk)
    else:
        record_fact(at.case, given, by=at.by, uow=at.uow, desk=at.desk)
