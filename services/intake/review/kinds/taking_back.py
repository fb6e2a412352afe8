"""The record that takes back another entry of a case."""

from dataclasses import replace

from services.intake.domain.case_records import (
    TAKEN_BACK,
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.deadlines.facts import FactKind
from services.intake.handlers.case_records import Kind, Recording, move_answers
from services.intake.handlers.deadlines import refresh, take_back_fact, timeline
from services.intake.review.handlers.holds import announce_holds
from services.intake.review.handlers.start.cases import check_reference_anew
from services.intake.review.handlers.start.existing_cases import take_back_step
from services.intake.review.handlers.taking_back.dependents import list_dependents
from services.intake.review.handlers.taking_back.entries import (
    Entry,
    explain_why_it_stands,
    find_entry,
    list_entries,
    list_managers,
)
from services.intake.review.handlers.taking_back.waiting_packs import (
    is_pack_free_to_leave,
    keep_pack,
)
from shared.domain.access.policy import Action
from shared.domain.calendar import in_words, local_date

ENTRY = Field("entry", "Which entry?", FieldType.CHOICE, "Choose the entry to take back")
REASON = Field(
    "reason",
    "Why are you taking it back?",
    FieldType.TEXT,
    "Enter why you are taking it back",
    hint="For example, it was recorded on the wrong case. The partners can read this.",
)
LIFT = Field(
    "lift",
    "Do you lift this hold?",
    FieldType.CHOICES,
    options=(("yes", "Yes, lift the hold"),),
)


def _ask(at: Recording) -> tuple[Field, ...]:
    """A program may name a date by the id of its fact."""
    options = {
        key: entry.called
        for entry in list_entries(at)
        for key in (entry.id, *(fact.id for fact in entry.facts[:1]))
    }
    return replace(ENTRY, options=tuple(options.items())), REASON, LIFT


def _load_entry(values: Values, at: Recording) -> Entry:
    entry = find_entry(values[ENTRY.name], list_entries(at))
    assert entry is not None  # It is one of the form's options.
    return entry


def find_obstacles(entry: Entry, at: Recording) -> dict[str, str]:
    """Return why an entry cannot be taken back now, as errors of the form. Empty if it can."""
    if why := explain_why_it_stands(entry, list_managers(at), at):
        return {ENTRY.name: f"This cannot be taken back. {why}"}
    entries = list_entries(at)
    dependents = list_dependents(entry, entries, at)
    if not dependents:
        return {}
    latest = dependents[0]
    called = f"{latest.called}, {in_words(local_date(latest.at))}"
    wrong = f"This cannot be taken back while a later entry depends on it: {called}"
    other = find_entry(latest.address.partition("#")[2], entries)
    if other is None or explain_why_it_stands(other, list_managers(at), at):
        wrong += ". That entry stands, so this one can only be changed"
    return {ENTRY.name: wrong, latest.address: "See that entry in History"}


def _check(values: Values, at: Recording) -> None:
    entry = _load_entry(values, at)
    if obstacles := find_obstacles(entry, at):
        raise WrongFields(obstacles)
    if entry.kind and entry.kind.lifts and not values[LIFT.name]:
        raise WrongFields({LIFT.name: f"{entry.kind.lifts} Confirm that you lift this hold"})


def _take_back(taking_back: CaseRecord, values: Values, at: Recording) -> None:
    uow, reason = at.uow, values[REASON.name]
    entry = find_entry(taking_back.about, list_entries(at))
    assert entry is not None
    was_pack_free = is_pack_free_to_leave(at)
    notification = timeline(at.case, uow).fact(FactKind.SIN_SENT)

    if entry.facts and entry.facts[0].is_from_elsewhere:
        take_back_step(entry.facts[0], reason, at)
    else:
        for fact in entry.facts:
            take_back_fact(fact, reason, by=at.by, uow=uow, desk=at.desk)
    if entry.record and entry.kind:
        _restore_earlier_version(entry.record, entry.kind, at)

    if not was_pack_free and is_pack_free_to_leave(at):
        keep_pack(at)
    if entry.record and entry.kind and entry.kind.taken_back:
        entry.kind.taken_back(entry.record, at)
    if timeline(at.case, uow).fact(FactKind.SIN_SENT) != notification:
        check_reference_anew(at)
    announce_holds(at)
    refresh(at.case, f"fact-{FactKind.TAKEN_BACK}", uow=uow, desk=at.desk)


def _restore_earlier_version(record: CaseRecord, kind: Kind, at: Recording) -> None:
    at.uow.save(replace(record, holds=False))
    for earlier in at.uow.find(CaseRecord, id=record.replaces):
        at.uow.save(replace(earlier, holds=True))
        if kind.many:
            move_answers(kind, record.id, earlier.id, at)


TAKING_BACK = Kind(
    TAKEN_BACK,
    "Take back an entry",
    "It stays in History as taken back. The deadlines and tasks are worked out without it. "
    "Lockgate tells nobody outside the case, and emails that have gone are not recalled.",
    (ENTRY, REASON, LIFT),
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    button="Take it back",
    done="The entry has been taken back. The deadlines have been updated.",
    asks=_ask,
    about=lambda values, at: _load_entry(values, at).id,
    check=_check,
    then=_take_back,
    stands="Record the entry again instead.",
    part_of="/record",
)
KINDS = (TAKING_BACK,)
