"""A name keeps its one right label over the end of a line, and in the row of a table."""

import pytest

from tests.builders.detectors.labelled_copies import write_copies

pytestmark = pytest.mark.rules_alone

ENTRIES = [
    {"label": label, "kind": "person", "role": role, "names": [name], **more}
    for label, role, name, more in [
        ("Child A", "child", "Imogen O'Dwyer", {"dob": "2018-03-14"}),
        ("Sibling 1", "sibling", "Rory O'Dwyer", {"dob": "2023-09-02"}),
        ("Father", "parent", "Colin O'Dwyer", {}),
        ("Mother", "parent", "Lucy Carter-Webb", {}),
        ("Maternal Grandmother", "relative", "Maureen Webb", {}),
    ]
]


@pytest.mark.parametrize(
    ("torn", "label"),
    [
        ("Imo-|gen", "Child A"),
        ("Colin O'Dwy-|er", "Father"),
        ("Lucy Car-|ter-Webb", "Mother"),
        ("Lucy Carter-|Webb", "Mother"),
        ("Imogen O'|Dwyer", "Child A"),
        ("Mr Fother-|ingham", "Person 1"),
        ("Declan O\u2019|Mahony", "Person 1"),
    ],
)
@pytest.mark.parametrize("gap", [" ", "\t"])
def test_both_pieces_of_a_torn_name_go_and_the_line_number_stays(torn, label, gap):
    """Without line numbers it has the label once."""
    numbered = f"13{gap}and then I saw {torn} come in.".replace("|", f"\n14{gap}")
    plain = f"Then I saw {torn} come in.".replace("|", "\n")

    assert write_copies(numbered, plain, entries=ENTRIES) == [
        f"13{gap}and then I saw [{label}]\n14{gap}[{label}] come in.",
        f"Then I saw [{label}] come in.",
    ]


def test_a_house_number_or_a_closing_quote_tears_no_word():
    """The number goes with its address, and the letter stays in its quotation."""
    address, quoted = write_copies(
        "Her address-\n14 Mill Lane", "We chose 'option D'\nColin agreed.", entries=ENTRIES
    )

    assert "14" not in address
    assert quoted == "We chose 'option D'\n[Father] agreed."


@pytest.mark.parametrize(
    ("heading", "name", "said", "label"),
    [
        ("Relationship to child", "Colin O'Dwyer", "Grandfather", "Father or Person 1?"),
        ("Relationship", "Lucy Carter-Webb", "Paternal aunt", "Mother or Person 1?"),
        ("Relationship to child", "Colin O'Dwyer", "Father of Tyrese", "Father"),
        ("Relationship to child", "Colin O'Dwyer", "Mother's partner, father of Noah", "Father"),
        ("Relationship to child", "Maureen Webb", "Grandmother", "Maternal Grandmother"),
        ("Relationship to suspect", "Lucy Carter-Webb", "Aunt", "Mother"),
    ],
)
def test_a_kinship_in_its_row_that_does_not_fit_puts_a_name_in_doubt(heading, name, said, label):
    """It says nothing of the child in the same row."""
    text = f"Child\tName\tAge\t{heading}\nImogen O'Dwyer\t{name}\t\t{said}"

    [copy] = write_copies(text, entries=ENTRIES)

    assert f"\n[Child A]\t[{label}]\t" in copy


def test_a_sibling_who_is_younger_than_the_child_is_no_mrs():
    """One whose birth is not registered may be grown up."""
    undated = [{k: v for k, v in entry.items() if k != "dob"} for entry in ENTRIES]

    assert write_copies("Mrs O'Dwyer rang.", entries=ENTRIES) == ["[Person 1] rang."]
    assert write_copies("Mrs O'Dwyer rang.", entries=undated) == ["[Person 1 or Sibling 1?] rang."]
