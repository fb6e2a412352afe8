"""Which changes of a register only add people."""

from dataclasses import replace
from datetime import date

import pytest

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.register.entries import DateStyle, Entry, EntryKind, Register
from services.redaction.domain.register_changes.additions import only_adds_people
from shared.domain.copies.audience import Audience, AudienceKind

FATHER, AUNT = Audience.parse("FAMILY:Father"), Audience.parse("FAMILY:Aunt")
CHILD = Entry("Child A", EntryKind.PERSON, "child", ("Tilly Doyle",), name_for=(FATHER,))
PARENT = Entry("Father", EntryKind.PERSON, "parent", ("Owen Doyle",))
NEW = Entry("Uncle", EntryKind.PERSON, "relative", ("Huw Bevan",))
BEFORE = Register("case-1", (CHILD, PARENT), incident=date(2025, 3, 10))
LABELS = {"@|edith crabtree|": "Person 1", "#|Person 2": "Person 2", ">|Person 2": "Person 1"}


def is_addition(*entries: Entry, **changes: object) -> bool:
    """Return the answer for a register with these entries, where the father and an aunt read."""
    after = replace(BEFORE, entries=entries, **changes)
    return only_adds_people(BEFORE, after, Labeller(LABELS), [FATHER, AUNT])


@pytest.mark.parametrize(
    "entries",
    [
        (CHILD, PARENT, NEW),
        (CHILD, NEW, PARENT),
        (CHILD, PARENT, replace(NEW, role="sibling", name_for=(FATHER,), dob=date(2019, 5, 4))),
        (CHILD, PARENT, replace(NEW, label="Person 1", names=("Edith Crabtree",))),
    ],
    ids=["last", "in the middle", "a child whose name is ticked", "a stranger keeps her label"],
)
def test_a_new_person_is_an_addition(entries):
    """Whatever her own entry says, it takes nothing that a search for her would not."""
    assert is_addition(*entries)


@pytest.mark.parametrize(
    "entries",
    [
        (CHILD, NEW),
        (PARENT, CHILD, NEW),
        (replace(CHILD, name_for=()), PARENT, NEW),
        (replace(CHILD, label="Child B"), PARENT),
        (CHILD, PARENT, replace(NEW, kind=EntryKind.SCHOOL)),
        (CHILD, PARENT, replace(NEW, label="Person 1")),
        (CHILD, PARENT, replace(NEW, label="Person 2")),
        (CHILD, PARENT, replace(NEW, label="Aunt")),
    ],
    ids=[
        "somebody goes",
        "another order",
        "a tick goes",
        "a label changes",
        "no person",
        "a stranger's label",
        "a label that was given up",
        "the label of a reader",
    ],
)
def test_any_other_change_of_entries_is_not(entries):
    """In doubt, every copy is compared at once."""
    assert not is_addition(*entries)


@pytest.mark.parametrize(
    "changes",
    [
        {"incident": date(2025, 3, 11)},
        {"dates": ((AudienceKind.REVIEWER, DateStyle.MONTH),)},
        {"linked_incidents": (date(2024, 1, 2),)},
    ],
)
def test_a_new_person_beside_other_dates_is_not(changes):
    """Copies may write their dates otherwise."""
    assert not is_addition(CHILD, PARENT, NEW, **changes)
