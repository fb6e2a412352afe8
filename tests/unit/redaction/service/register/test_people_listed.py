"""Redaction tells intake who is on a register."""

from services.redaction.domain.records import CaseRegister
from services.redaction.handlers.reading.register import registers
from tests.builders.redaction.older_cases import convert, mark_as_older
from tests.builders.redaction.room import CASE

LISTED = "register.people-listed"


def kept_by_an_earlier_release(room):
    """Nothing was told of the register."""
    with room.units() as uow:
        mark_as_older(CASE, uow, listed=None)
        uow.commit()


def test_people_are_listed_by_label_with_children_first(room):
    """No school, no name, and no more than an event holds."""
    staff = [{"label": f"Nurse {n}", "kind": "person", "role": "professional"} for n in range(400)]
    school = {"label": "School A", "kind": "school", "names": ["Larch Primary"]}
    child = {"label": "Child A", "kind": "person", "role": "child", "names": ["Amelia"]}
    room.register({"entries": [school, *staff, child]})
    told = room.sent(LISTED)[-1]
    assert (told["version"], told["labels"][:2]) == (2, ["Child A", "Nurse 0"])
    assert len(told["labels"]) == registers.MOST_LISTED
    assert "Amelia" not in str(told)


def test_a_register_of_an_earlier_release_is_listed_once(room):
    """As it would have been when it was saved."""
    kept_by_an_earlier_release(room)
    for _ in range(2):
        convert(room)
    when_saved, afterwards = room.sent(LISTED)
    assert afterwards == when_saved


def test_the_register_of_a_destroyed_case_is_passed_over(room):
    """It is not tried again."""
    kept_by_an_earlier_release(room)
    room.vault.destroy_case(CASE)
    convert(room)
    assert len(room.sent(LISTED)) == 1
    with room.units() as uow:
        assert uow.get(CaseRegister, CASE).listed
