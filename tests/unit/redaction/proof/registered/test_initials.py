"""A recipient reads one person's name, and not the initials of others who share the surname."""

import json

import pytest

from services.redaction.proof.registered.needles import derive
from services.redaction.proof.registered.register import read_values
from services.redaction.proof.registered.search import View, search

MOTHER = "FAMILY:Mother"
CHILD = {"kind": "person", "names": ["Isla Whitaker"], "name_for": [MOTHER]}
RELATIVES = [
    {"kind": "person", "names": [name]}
    for name in (
        "Susan Whitaker",
        "David Whitaker",
        "Anne Whitaker",
        "Laura Louise Whitaker",
        "T Whitaker",
    )
]


def find_forms(text: str, *more: dict, audience: str = MOTHER) -> set[str]:
    """Return the forms for which the audience's copy would be stopped."""
    register = json.dumps({"entries": [CHILD, *RELATIVES, *more]})
    needles = derive(read_values(register, audience))
    return {needle.form for needle in search(needles, View("here", text, glued=True))}


@pytest.mark.parametrize(
    "text",
    [
        "Isla Whitaker's weight",
        "Isla Whitaker\u2019s weight",
        "Isla\nWhitaker's weight",
        "ISLA WHITAKER'S WEIGHT",
        "baby Whitaker's weight",
        "baby Whitaker\u02bcs weight",
        "baby Whitaker`s weight",
        "baby Whitaker 's weight",
        "baby Whitaker' s weight",
        'baby Whitaker"s weight',
        "Isla Whitaker\u00b4s weight",
        "baby Whitaker'd been fed",
        "baby Whitaker'll be weighed",
        "Isla's Whitaker cousins",
        "it isn't Whitaker",
        "her surname is Whitaker",
        "Isla Whitaker",
        "Isla Whitaker took her feed",
        "IslaWhitaker.pdf",
        "Isla Whitaker, a baby",
        "Isla Whitaker. A nurse came",
        "Isla Whitaker D.O.B. unknown",
        "Isla Whitaker\nS: feeding well",
    ],
)
def test_a_letter_that_belongs_to_another_word_is_no_initial(text):
    """It ends a contraction or a longer word, or begins what follows the name that she reads."""
    assert find_forms(text) == set()


@pytest.mark.parametrize(
    "text",
    [
        "Whitaker, S.",
        "Whitaker S",
        "whitaker s",
        "WHITAKER,S",
        "Whitaker\nS",
        "Whitaker 'S'",
        "'Whitaker','s'",
        "Whitaker LL",
        "Whitaker'A",
        "S. Whitaker",
        "S Whitaker's house",
        "she said 's whitaker'",
        "seen by 'S Whitaker'",
        "SWhitaker",
        "WhitakerT",
        "mrswhitaker@example.org",
        "notes_s.whitaker.pdf",
        "contactS Whitaker",
        "S W h i t a k e r",
        "Mrs Whitaker",
        "Isla Whitaker's aunt is Whitaker, S.",
        "her surname is Whitaker, says swhitaker",
        "Isla Whitaker, S. Whitaker",
        "Isla Whitaker, S.",
        "Isla Whitaker S",
        "Isla, whitaker s",
        "Isla\nwhitaker s",
        "Susan Whitaker's house",
    ],
)
def test_a_relatives_initial_still_stops_the_copy(text):
    """Also straight after the child's first name, which may end the cell before."""
    assert find_forms(text)


def test_a_possessive_is_found_as_the_surname_that_it_is():
    """So a Keep of that surname, as in a bakery's name, lets the copy through."""
    assert find_forms("Whitaker's", audience="PANEL") == {"whitaker"}
    assert "whitaker s" in find_forms("Whitaker s", audience="PANEL")


@pytest.mark.parametrize(
    ("entry", "text"),
    [
        ({"kind": "place", "names": ["Whitaker's"]}, "she works at Whitaker's"),
        ({"kind": "person", "names": ["Sa'd Whitaker"]}, "with Sa'd Whitaker"),
    ],
)
def test_an_apostrophe_of_a_registered_name_is_part_of_it(entry, text):
    """A shop may be called what a possessive spells."""
    assert find_forms(text, entry)
