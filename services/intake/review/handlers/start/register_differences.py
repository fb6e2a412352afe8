"""Where a case's notification and its identity register disagree."""

import re
from collections import defaultdict
from collections.abc import Sequence
from functools import lru_cache

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.register_people import RegisterNote
from services.intake.handlers.desk import Desk, service_actor
from services.intake.handlers.register_people import read_register
from services.intake.review.handlers.start.notification_pack import answers, children
from shared.ports.unit_of_work import UnitOfWork
from shared.sealed.sealed_text import ignore_destroyed_key

TWO_DATES = (
    "The notification and the register have different dates for the incident: correct the wrong one"
)
CHILD_MISSING = "A child in the notification is not on the register: add them"


def list_differences(case: str, uow: UnitOfWork, desk: Desk) -> tuple[str, ...]:
    """Each as a task for the manager."""
    return find_differences([case], uow, desk).get(case, ())


def find_differences(
    cases: Sequence[str], uow: UnitOfWork, desk: Desk
) -> dict[str, tuple[str, ...]]:
    """The same by case. Each answer is remembered by the ids of what was compared."""
    records, found = defaultdict(set), {}
    kinds = ("incident", "child")
    for case, key in uow.tally(
        CaseRecord, ("case", "id"), case=cases, record_kind=kinds, holds=True
    ):
        records[case].add(key)
    notes = {one.id: one for one in uow.find(RegisterNote, id=tuple(records))}
    for case, keys in records.items():
        known = _get_slot(frozenset(keys), notes[case].object if case in notes else "")
        with ignore_destroyed_key():
            if not known:
                known.append(_compare(case, notes.get(case), uow, desk))
            found[case] = known[0]
    return found


@lru_cache(4096)
def _get_slot(_records: frozenset[object], _register: str) -> list[tuple[str, ...]]:
    return []


def _compare(case: str, note: RegisterNote | None, uow: UnitOfWork, desk: Desk) -> tuple[str, ...]:
    register = read_register(note, service_actor("list-people"), desk) if note else {}
    days = {answers("incident", case, uow, desk).get("happened_on"), register.get("incident")}
    people = [_split_name(" ".join(one.get("names", ()))) for one in register.get("entries", ())]
    notified = [_split_name(one.get("name", "")) for one in children(case, uow, desk).values()]
    lacks = any(
        name and not any({name[0], name[-1]} <= set(known) for known in people) for name in notified
    )
    return (TWO_DATES,) * (len(days - {None, ""}) > 1) + (CHILD_MISSING,) * lacks


def _split_name(name: str) -> list[str]:
    return re.findall(r"\w+", name.casefold())
