"""The rows of a case's History: its dates, and the other entries that a manager can take back."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from services.intake.domain.case_records import TAKEN_BACK, CaseRecord
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.facts import (
    ClockFact,
    FactKind,
    Timeline,
    find_taken_back,
)
from services.intake.handlers.case_records import Recording, holding, values_of
from services.intake.handlers.deadlines import REASON
from services.intake.review.handlers.publication.publishing import COPIES
from services.intake.review.handlers.taking_back.entries import (
    Entry,
    explain_why_it_stands,
    list_entries,
    list_managers,
)
from services.intake.views.fact_changes import find_change_address


@dataclass(frozen=True, slots=True)
class TakingBack:
    """Who took something back, when and why."""

    note: ClockFact | CaseRecord
    reason: str


@dataclass(frozen=True, slots=True)
class DateRow:
    """A fact. ``change`` and ``take_back`` are addresses, and empty where she cannot."""

    fact: ClockFact
    holds: bool
    taken_back: TakingBack | None
    change: str = ""
    take_back: str = ""


@dataclass(frozen=True, slots=True)
class EntryRow:
    """A record that gave the clocks no date."""

    entry: Entry
    taken_back: TakingBack | None
    take_back: str


@dataclass(frozen=True, slots=True)
class History:
    """Both in the order in which they were recorded."""

    dates: list[DateRow]
    others: list[EntryRow]

    @property
    def people(self) -> set[str]:
        """Everybody whom a row names."""
        rows: list[DateRow | EntryRow] = [*self.dates, *self.others]
        return {
            *(row.fact.recorded_by for row in self.dates),
            *(row.entry.recorded_by for row in self.others),
            *(row.taken_back.note.recorded_by for row in rows if row.taken_back),
        }


def load_history(facts: Sequence[ClockFact], at: Recording) -> History:
    """Return the rows for who asks. Only a manager gets links, and the entries without a date."""
    times, undone = Timeline.of(facts), _list_takings_back(facts, at)
    dates = [
        DateRow(fact, fact in times.holding, undone.get(fact.id))
        for fact in facts
        if fact.kind is not FactKind.TAKEN_BACK
    ]
    if not at.manages or at.uow.get(Case, at.case).state is not CaseState.OPEN:
        return History(dates, [])

    entries, managers = list_entries(at), list_managers(at)
    links = {
        entry.id: f"/cases/{at.case}/{TAKEN_BACK}?entry={entry.id}"
        for entry in entries
        if not explain_why_it_stands(entry, managers, at)
    }
    entry_of = {
        fact.id: entry.id for entry in entries if entry.holds for fact in _list_shown_facts(entry)
    }
    # The copies' date comes from their notices, and the record only says that those went.
    if copied := times.fact(FactKind.COPIES_SENT):
        for record in holding(COPIES, at.case, at.uow)[-1:]:
            entry_of[copied.id] = record.id
    for place, row in enumerate(dates):
        change = find_change_address(row.fact, times, at.uow) if row.holds else ""
        link = "" if row.taken_back else links.get(entry_of.get(row.fact.id, ""), "")
        dates[place] = replace(row, change=change, take_back=link)

    linked = {row.take_back for row in dates}
    notes = holding(TAKEN_BACK, at.case, at.uow)
    reasons = {
        note.about: TakingBack(note, values["reason"])
        for note, values in zip(notes, values_of(notes, at.desk), strict=True)
    }
    others = [
        EntryRow(entry, reasons.get(entry.id), links.get(entry.id, ""))
        for entry in entries
        if entry.record and (entry.is_taken_back or links.get(entry.id, "") not in {"", *linked})
    ]
    return History(dates, others)


def _list_shown_facts(entry: Entry) -> list[ClockFact]:
    """Return the facts beside which an entry's link stands."""
    own = [fact for fact in entry.facts if fact.kind is not FactKind.TAKEN_BACK]
    return own if entry.record else own[:1]


def _list_takings_back(facts: Sequence[ClockFact], at: Recording) -> dict[str, TakingBack]:
    """Return them by the id of the fact that no longer counts."""
    untrue = find_taken_back(facts)
    notes = [fact for fact in facts if fact.kind is FactKind.TAKEN_BACK and fact.id not in untrue]
    sealed = [note.sealed_reason or b"" for note in notes]
    reasons = at.desk.open_texts(at.case, REASON, sealed) if notes else []
    # Each begins with a sentence that names the fact, which its row has said already.
    return {
        note.evidence: TakingBack(note, why.partition(". ")[2])
        for note, why in zip(notes, reasons, strict=True)
    }
