"""The holds and register entries that a case must have before its duplicate closes.

What is missing follows from both cases as they stand. Redaction keeps the registers, so an entry
counts only once redaction has said that it is in force. Nothing here is undone when a duplicate is
opened again: only the other case's manager lifts a hold or removes an entry.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from services.intake.domain.case_records import CaseRecord, Values
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.register_people import RegisterNote
from services.intake.handlers.case_records import Kind, Recording, add_record, holding, values_of
from services.intake.handlers.desk import Desk, service_actor
from services.intake.handlers.doubted_children import list_doubted_labels
from services.intake.handlers.register_people import read_register
from services.intake.people.handlers.directory import names_of
from services.intake.people.records import CaseMembership
from services.intake.review.handlers.holds import (
    CONCLUDED,
    NOT_TOLD,
    PROCEEDINGS,
    list_holding_records,
)
from services.intake.review.handlers.start.referrals import DUPLICATE, find_closed_as
from services.intake.review.handlers.start.register_offer import send_register
from shared.domain.access.policy import Role
from shared.domain.copies.audience import Audience
from shared.domain.register_values import list_details, select_missing_details
from shared.ports.unit_of_work import UnitOfWork
from shared.sealed.sealed_text import ignore_destroyed_key

COPY = "duplicate-copy"
_WHOLE_FAMILY = "family"
_ORIGIN = "From the duplicate"


@dataclass(frozen=True, slots=True)
class Missing:
    """What a duplicate has and the case that continues has not.

    The holds' values are as they will be recorded, with a note of where they come from.
    """

    proceedings: list[Values]
    not_told: list[Values]
    entries: list[dict[str, Any]]

    def __bool__(self) -> bool:
        return bool(self.proceedings or self.not_told or self.entries)


def find_missing(duplicate: Recording, continuing: Recording) -> Missing:
    """Return what closing the duplicate now would leave behind."""
    theirs = _load_holds(continuing)
    proceedings: list[Values] = []
    not_told: list[Values] = []
    holds = _load_holds(duplicate)
    names = _load_names_by_label(duplicate) if holds else {}
    for record, values in holds:
        field = "reason" if record.record_kind == NOT_TOLD else "restriction"
        meanings = _explain_labels(f"{values.get('contact', '')}\n{values[field]}", names)
        copy = values | {field: _add_origin(record, values[field], meanings, duplicate)}
        # The same words are the same hold only if they have no label, which may be somebody else's.
        is_there = any(
            _covers(record, copy, other, other_values)
            or (
                not meanings
                and other.about == record.about
                and _covers(record, values, other, other_values)
            )
            for other, other_values in theirs
        )
        if is_there:
            continue
        if record.record_kind == NOT_TOLD:
            not_told.append(copy | {"who": record.about or _WHOLE_FAMILY})
        else:
            proceedings.append(copy)
    return Missing(proceedings, not_told, _list_missing_entries(duplicate, continuing))


def copy_missing(duplicate: Recording, continuing: Recording, kinds: Mapping[str, Kind]) -> None:
    """Record the holds in the other case, and send redaction the entries. ``kinds`` are by name."""
    missing = find_missing(duplicate, continuing)
    for values in missing.proceedings:
        add_record(kinds[PROCEEDINGS], values, continuing)
    if missing.not_told:
        _hold_whole_family(missing.not_told, continuing, kinds[NOT_TOLD])
    send_register(missing.entries, None, continuing, duplicate=duplicate.case)


def find_continuing_case(case: str, uow: UnitOfWork, desk: Desk) -> Case | None:
    """Return the case of which this one is a duplicate, while it is closed as that."""
    if find_closed_as(case, uow) != DUPLICATE:
        return None
    with ignore_destroyed_key():
        closings = values_of(holding(DUPLICATE, case, uow), desk)
        return uow.get(Case, closings[-1]["of"]) if closings else None
    return None


def copy_late_entries(case: str, uow: UnitOfWork, desk: Desk) -> None:
    """Pass on what a closed duplicate's register gains, such as an entry that was on its way."""
    continuing = find_continuing_case(case, uow, desk)
    if continuing is None or continuing.state is not CaseState.OPEN:
        return
    duplicate = Recording(case, holding(DUPLICATE, case, uow)[-1].recorded_by, uow, desk)
    other = replace(duplicate, case=continuing.id)
    with ignore_destroyed_key():
        send_register(_list_missing_entries(duplicate, other), None, other, duplicate=case)


def _load_holds(at: Recording) -> list[tuple[CaseRecord, dict[str, Any]]]:
    """Return the records that hold something, with their values. Concluded proceedings do not."""
    records = list_holding_records(at.case, at.uow)
    opened = zip(records, values_of(records, at.desk), strict=True)
    return [(record, values) for record, values in opened if values.get("status") != CONCLUDED]


def _covers(record: CaseRecord, values: Values, other: CaseRecord, other_values: Values) -> bool:
    """Return whether the other case's record holds what this one does, and says the same."""
    if other.record_kind != record.record_kind:
        return False
    if record.record_kind == PROCEEDINGS:
        return values.items() <= other_values.items()
    # The reason must be there too, or the hold would be lifted when its own reason has passed.
    return other.about in {"", record.about} and values["reason"] in other_values["reason"]


def _load_names_by_label(at: Recording) -> dict[str, str]:
    """Return whom each label means in a case. A relative need not be on its register."""
    members = at.uow.find(CaseMembership, case=at.case, role=Role.FAMILY.value, revoked_at=None)
    people = names_of({member.person for member in members}, uow=at.uow, vault=at.desk.vault)
    readers: dict[str, set[str]] = {}
    for member in members:
        label = Audience.parse(member.audience).called
        readers.setdefault(label, set()).add(people[member.person])
    names = {
        label: "the label of " + " and ".join(sorted(found)) for label, found in readers.items()
    }
    doubted = list_doubted_labels(at.case, at.uow, at.desk)
    for entry in _load_entries(at):
        if entry.get("names") and entry["label"] not in doubted:
            names[entry["label"]] = entry["names"][0]
    return names


def _explain_labels(text: str, names: Mapping[str, str]) -> list[str]:
    """Return a sentence for each label in the text. A name is the same in both cases."""
    # What was itself copied from a third case has that case's labels, and explains them.
    own_words = text.partition(_ORIGIN)[0]
    return [
        f"There, {label} is {name}."
        for label, name in sorted(names.items())
        if re.search(rf"(?<!\w){re.escape(label)}(?!\w)", own_words, re.IGNORECASE)
    ]


def _add_origin(record: CaseRecord, typed: str, meanings: list[str], duplicate: Recording) -> str:
    """Return what the manager typed, unchanged, after a note of whom it means."""
    note = [
        f"{_ORIGIN} {duplicate.reference}.",
        "Its labels are that case's, and may mean other people here.",
        *meanings,
    ]
    if record.record_kind == NOT_TOLD and record.about:
        name = names_of([record.about], uow=duplicate.uow, vault=duplicate.desk.vault)[record.about]
        note.append(f"This hold is about {name}.")
        note.append("Record a hold on that person before you lift the one on the whole family.")
    if typed:
        note.append(f"It says: \u201c{typed}\u201d")
    return " ".join(note)


def _hold_whole_family(not_told: list[Values], continuing: Recording, kind: Kind) -> None:
    """Nobody can say who a relative of one case is in the other, so everybody is held.

    A case has one hold on the whole family. If it has one already, the reasons are added to it.
    """
    own = [
        values
        for record, values in _load_holds(continuing)
        if record.record_kind == NOT_TOLD and not record.about
    ]
    reasons = [values["reason"] for values in (*own, *not_told)]
    again = min(values["again"] for values in (*own, *not_told))
    copy = {"who": _WHOLE_FAMILY, "reason": "\n\n".join(reasons), "again": again}
    # The day to look again may have come, and the hold stands all the same.
    add_record(replace(kind, check=None), copy, continuing)


def _list_missing_entries(duplicate: Recording, continuing: Recording) -> list[dict[str, Any]]:
    entries = _load_entries(duplicate)
    if not entries:
        return []
    known = list_details(_load_entries(continuing))
    # A child who does not belong to the duplicate would be offered by name in the other case.
    doubted = list_doubted_labels(duplicate.case, duplicate.uow, duplicate.desk)
    return [
        entry
        for entry in entries
        if entry["label"] not in doubted and select_missing_details(entry, known)
    ]


def _load_entries(at: Recording) -> list[dict[str, Any]]:
    for note in at.uow.find(RegisterNote, id=at.case):
        if note.object:
            return list(read_register(note, service_actor("list-people"), at.desk)["entries"])
    return []
