"""The children whom a reopened duplicate left on a case, and who are not known to belong there.

They stay on the register, so that copies hide them. Nothing offers them or tells an agency of them.
"""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import date

from services.intake.domain.case_records import CaseRecord, Values
from services.intake.domain.register_people import RegisteredPerson, RegisterNote
from services.intake.handlers.case_records import values_of
from services.intake.handlers.desk import Desk, service_actor
from services.intake.handlers.handed_questions import ANSWER, QUESTION
from services.intake.handlers.register_people import people_of
from services.intake.register_labels import labels_of
from shared.ports.unit_of_work import UnitOfWork
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.text.folding import fold_case
from shared.text.words import split_words

COPIED_REFERRAL = "duplicate-referral"


@dataclass(frozen=True, slots=True)
class HandedChild:
    """A child who came from a duplicate. ``belongs`` is "yes", "no", or empty until answered."""

    name: str
    born_on: date | None
    address: str
    belongs: str
    record: str = ""

    def fits(self, names: Iterable[str], born_on: date | None) -> bool:
        """Return whether a name has every word of this child's, and no birth date differs."""
        if self.born_on and born_on and self.born_on != born_on:
            return False
        return any(split_name(self.name) <= split_name(name) for name in names)

    def is_registered_as(self, person: RegisteredPerson) -> bool:
        """Return whether this is the child's entry. A parent may have the same name."""
        return person.role == "child" and self.fits(person.names, person.born)


def split_name(name: str) -> set[str]:
    """Return the words of a name. "O'Neill" and "ONeill" are one word."""
    return set(split_words(fold_case(name).replace("'", "")))


def list_handed_children(case: str, uow: UnitOfWork, desk: Desk) -> list[HandedChild]:
    """Return each child from a duplicate once.

    The child of a duplicate that stands belongs. For any other, the last question counts.
    """
    kinds = (COPIED_REFERRAL, QUESTION, ANSWER)
    records = uow.find(CaseRecord, case=case, record_kind=kinds, holds=True, order_by="recorded_at")
    belongs = {record.about: record.outcome for record in records if record.record_kind == ANSWER}
    referrals = [record for record in records if record.record_kind == COPIED_REFERRAL]
    belongs |= {referral.id: "yes" for referral in referrals}
    questions = [record for record in reversed(records) if record.record_kind == QUESTION]
    entries = referrals + questions
    children: list[HandedChild] = []
    for entry, values in zip(entries, values_of(entries, desk), strict=True):
        child = read_handed_child(values, belongs.get(entry.id, ""))
        is_listed = any(child.fits([known.name], known.born_on) for known in children)
        if split_name(child.name) and not is_listed:
            children.append(replace(child, record=entry.id))
    return children


def read_handed_child(values: Values, belongs: str = "") -> HandedChild:
    """Return the child of a copied referral or of a question. Without one, the name is empty."""
    born = values.get("child_born_on")
    return HandedChild(
        name=values.get("child_name", ""),
        born_on=date.fromisoformat(born) if born else None,
        address=values.get("child_address", ""),
        belongs=belongs,
    )


def list_doubted_labels(case: str, uow: UnitOfWork, desk: Desk) -> set[str]:
    """Return the register's labels of the children who are unanswered or disowned."""
    with ignore_destroyed_key():
        handed = list_handed_children(case, uow, desk)
        if doubted := [child for child in handed if child.belongs != "yes"]:
            return {person.label for person, _ in _find_entries(case, doubted, uow, desk)}
    return set()


def _find_entries(
    case: str, children: Sequence[HandedChild], uow: UnitOfWork, desk: Desk
) -> list[tuple[RegisteredPerson, HandedChild]]:
    """Return the entries of these children, also where a name or a birth was changed since."""
    notes = uow.find(RegisterNote, id=case)
    marked = (notes[0].handed_children if notes else None) or {}
    records = uow.find(CaseRecord, id=list(marked.values())) if marked else []
    as_handed = {
        record.id: read_handed_child(values)
        for record, values in zip(records, values_of(records, desk), strict=True)
    }
    found = []
    for person in people_of(case, service_actor("list-people"), uow=uow, desk=desk):
        first = as_handed.get(marked.get(person.label, ""))
        for child in children:
            was_hers = first is not None and child.fits([first.name], first.born_on)
            if was_hers or child.is_registered_as(person):
                found.append((person, child))
    return found


@contextmanager
def follow_handed_children(case: str, uow: UnitOfWork, desk: Desk) -> Iterator[None]:
    """Keep track of the entries of handed children, while the register or their records change."""
    entries = []
    with ignore_destroyed_key():
        if children := list_handed_children(case, uow, desk):
            entries = _find_entries(case, children, uow, desk)
    yield
    if not entries:
        return
    people = people_of(case, service_actor("list-people"), uow=uow, desk=desk)
    marked: dict[str, str] = {}
    children = list_handed_children(case, uow, desk)
    for before, handed in entries:
        child = next((now for now in children if now.fits([handed.name], handed.born_on)), None)
        if child is None:
            continue
        # One save may change her label or her names. A parent may have the same name.
        by_name = [
            person.label
            for person in people
            if person.role == before.role and not set(person.names).isdisjoint(before.names)
        ]
        by_label = [person.label for person in people if person.label == before.label]
        marked |= dict.fromkeys(by_name or by_label, child.record)
    uow.save(replace(uow.get(RegisterNote, case), handed_children=marked))


def list_offered_labels(case: str, uow: UnitOfWork, desk: Desk) -> tuple[str, ...]:
    """Return the labels of the register's people whom a form may offer, children first."""
    doubted = list_doubted_labels(case, uow, desk)
    return tuple(label for label in labels_of(case, uow) if label not in doubted)
