"""A label takes nothing beside its name, and gives no word or stranger to a registered person."""

import pytest

from services.redaction.engine.detection.verifier_matches import DETECT
from tests.builders.detectors.labelled_copies import write_copies

ENTRIES = [
    {"label": label, "kind": "person", "role": role, "names": [name]}
    for label, role, name in [
        ("Child A", "child", "Imogen Rudkin"),
        ("Sibling 1", "sibling", "Freya Rudkin"),
        ("Father", "parent", "Daniel Rudkin"),
        ("Partner", "other", "Mark Holroyd"),
        ("Officer 1", "professional", "Tunde Amadi"),
        ("GP 1", "professional", "Anita Rao"),
    ]
]


def write_copy(text):
    """Return the reviewer's copy of a text."""
    return write_copies(text, entries=ENTRIES, find=DETECT)[0]


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        ("His brother Lee Rudkin sleeps there.", "His brother [Person 1] sleeps there."),
        ("SAM RUDKIN WAS ARRESTED", "[Person 1] WAS ARRESTED"),
        ("His brother Zib Rudkin came.", "His brother [Person 1 or Sibling 1?] came."),
        (
            "His brother Lee Rudkin came.\n\nMrs Rudkin rang.",
            "His brother [Person 1] came.\n\n[Person 2 or Sibling 1?] rang.",
        ),
        ("Dan Rudkin rang.", "[Father] rang."),
    ],
)
def test_a_short_first_name_that_fits_nobody_is_a_strangers(text, copy):
    """Its three letters are no initials."""
    assert write_copy(text) == copy


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        ("IMOGEN RETRACTS ALLEGATION", "[Child A] RETRACTS ALLEGATION"),
        ("INSP AMADI AUTHORISES PPO", "[Officer 1] AUTHORISES PPO"),
        ("DC TOLHURST ARRESTING KAZ", "[Police Officer 1] ARRESTING [Person 1]"),
        ("DC TOLHURST ARRANGING ABE", "[Police Officer 1] ARRANGING ABE"),
        ("GRANDAD TOLHURST ALSO ON WAY", "GRANDAD [Person 1] ALSO ON WAY"),
        ("Was Imogen OK?", "Was [Child A] OK?"),
        ("MR JOHN COOKS ON SCENE", "[Person 1] ON SCENE"),
        ("IMOGEN KEELING ON SCENE", "[Person 1] ON SCENE"),
        ("IMOGEN CHARTERS WAS THERE", "[Person 1] WAS THERE"),
    ],
)
def test_a_name_ends_where_capitals_carry_its_sentence_on(text, copy):
    """A verb that may be the surname stays hidden."""
    assert write_copy(text) == copy


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        ("RED MARK SEEN ON CHILD", "RED [Word] SEEN ON CHILD"),
        ("Mark on left cheek. Mark denied it.", "[Word] on left cheek. [Partner] denied it."),
        ("CALLER STATES MARK HAS HIT CHILD", "CALLER STATES [Partner] HAS HIT CHILD"),
    ],
)
def test_a_registered_name_that_reads_as_a_word_names_nobody(text, copy):
    """It stays hidden until a person keeps it."""
    assert write_copy(text) == copy


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        ("Det Supt Amadi agreed.", "[Officer 1] agreed."),
        ("Det Con Amadi agreed.", "[Officer 1] agreed."),
        ("Constable Amadi agreed.", "[Officer 1] agreed."),
        ("Nurse Rao weighed her.", "[GP 1 or Nurse 1?] weighed her."),
        (
            "DC Amadi Tolhurst rang.\n\nDC Amadi left.",
            "[Police Officer 1] rang.\n\n[Officer 1] left.",
        ),
        ("Stepdad Mr Rudkin came.", "Stepdad [Father or Person 1?] came."),
    ],
)
def test_what_stands_before_a_registered_surname_fits_or_raises_a_doubt(text, copy):
    """Neither a second person nor the registered one is claimed without evidence."""
    assert write_copy(text) == copy
