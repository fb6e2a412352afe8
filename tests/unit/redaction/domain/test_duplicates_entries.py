"""A duplicate's entries only ever hide more in the case that continues."""

import json

import pytest

from services.redaction.domain.register.entries import load_register
from services.redaction.domain.register_changes.duplicates import copy_entries

MOTHER = {"label": "Mother", "kind": "person", "role": "parent", "names": ["Karen Doyle"]}
REFUGE = "4 Quarry Fold, LS21 3AB"


def copy(kept, offered, readers=()):
    """Return the entries after copying, which a second time changes nothing."""
    before, given = (load_register(json.dumps({"entries": some})) for some in (kept, offered))
    after = copy_entries(before, given, readers)
    assert copy_entries(after, given, readers) == after
    return after.entries


def test_the_same_person_gains_her_details_but_no_reader():
    """Her entry is not doubled."""
    offered = MOTHER | {"phones": ["07700 900417"], "keep_for": ["FAMILY:Father"]}
    [mother] = copy([MOTHER], [offered])
    assert (mother.phones, mother.keep_for) == (("07700 900417",), ())


def test_an_address_does_not_join_an_entry_that_a_relative_reads():
    """The father was allowed to read what the entry had then."""
    kept, added = copy(
        [MOTHER | {"keep_for": ["FAMILY:Father"]}], [MOTHER | {"addresses": [REFUGE]}]
    )
    assert (kept.addresses, added.addresses, added.keep_for) == ((), (REFUGE,), ())


def test_no_entry_takes_a_readers_label_or_one_with_a_name():
    """A relative reads the entry that has his label, and everybody reads labels."""
    father = MOTHER | {"label": "Father", "names": ["Sean Price"]}
    farm = {"label": "Doyle farm", "kind": "place", "addresses": [REFUGE]}
    entries = copy([MOTHER], [father, farm], readers={"Father"})
    assert [entry.label for entry in entries] == ["Mother", "Father 2", "Place 1"]


@pytest.mark.parametrize("keep_for", [["FAMILY:Mother"], []])
def test_a_readers_other_number_makes_no_second_parent(keep_for):
    """She reads the entry with her label even without a tick, so the number stays off it."""
    offered = MOTHER | {"phones": ["07700 900417"]}
    mother, added = copy([MOTHER | {"keep_for": keep_for}], [offered], readers={"Mother"})
    assert (mother.phones, added.phones, added.keep_for) == ((), ("07700 900417",), ())
    assert (added.label, added.kind, added.role) == ("Other details", "other", "")
