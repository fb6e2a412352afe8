"""Full lines and habits of typing hide nothing; what was laid out on purpose stays."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.redaction.detectors.text.layout import NOTHING, evened, unwrapped
from services.redaction.readers.layout.hyphens import Hyphens
from tests.builders.detectors.case_register import CASE
from tests.builders.detectors.detecting import detect

FULL = "The neighbour had rung the office twice that week, and so we were told"


@pytest.mark.parametrize(
    ("before", "value"),
    [
        ("to ring", "+44\n7700 900456"),
        ("to write to", "j.bloggs@\nexample.org"),
        ("to write to", "j.bloggs@example.\norg"),
        ("to write to", "joe.\nbloggs@example.org"),
        ("to see", "https://www.facebook.com/\njoe.bloggs.77"),
        ("the crime reference", "13210/\n456789"),
        ("the sort code", "20-45-\n77"),
        ("he lives at", "27\nBeech Road"),
        ("he lives at", "27 Beech\nRoad"),
        ("about little", "Oka\nfor"),
        ("about little", "Ame\nlia"),
    ],
)
def test_a_value_at_the_end_of_a_full_line_is_one_proposal(before: str, value: str):
    """Broken at a space, after a mark, or in the middle of a registered name."""
    text = f"{FULL} {before} {value} after six."
    assert value in [text[span.start : span.end] for span in detect(text, CASE)]


@pytest.mark.parametrize(
    "following",
    [
        "Seen by: the duty worker",
        "ty: ok",
        "- and an item",
        "2. Another item",
        "14/03/2021 Home visit",
        "20.16  Rang back",
        "one\tcell",
    ],
)
def test_what_begins_anew_is_not_joined_to_a_full_line(following: str):
    """Fields, speakers, items, entries of a log and rows."""
    text = f"{FULL}\n{following}"
    assert unwrapped(text) is text


def test_short_lines_were_ended_on_purpose():
    """A signature under a wrapped paragraph keeps its lines."""
    text = f"{FULL}\nto call again.\nkind regards\nSam Rao\nHealth Visitor"
    assert unwrapped(text) == text.replace("\n", " ", 1)


@given(st.lists(st.sampled_from([FULL, "\n", "\n", "a", "A", "1/", "x@", "-", " ", "\t", "é"])))
def test_nothing_but_breaks_changes_and_nothing_moves(pieces: list[str]):
    """So offsets hold."""
    text = "".join(pieces)
    changed = {pair for pair in zip(text, unwrapped(text), strict=True) if pair[0] != pair[1]}
    assert changed <= {("\n", " "), ("\n", NOTHING)}


NOTE = (
    "The lodger was seen at the address by the health visitor, who spoke to Mrs.\n"
    "Quarrendon at length. She gave the number of her own sister, which is +44\n"
    "7700 900456, and said that the man had lived for about two years at 27 Beech\n"
    "Road. Amelia Okafor was asleep.\nSam Rao\nHealth Visitor"
)


@pytest.mark.parametrize(
    ("plain", "habit"),
    [
        (". ", ".  "),
        ("e ", "e  "),
        ("\n", " \n"),
        ("\n", "\r\n"),
        ("\n", "\n    "),
        ("\n", "\n> > "),
    ],
)
def test_habits_of_typing_and_quoting_change_no_proposal(plain: str, habit: str):
    """The same words are proposed, and no space or break beside them."""

    def proposed(text: str) -> list[list[str]]:
        values = [text[span.start : span.end] for span in detect(text, CASE)]
        assert values == [value.strip() for value in values]
        return [value.replace(">", "").split() for value in values]

    assert ["27", "Beech", "Road"] in proposed(NOTE)
    assert proposed(NOTE.replace(plain, habit)) == proposed(NOTE)


@pytest.mark.parametrize(
    "row", ["  Name      Joe  Bloggs", "Joe\t  Bloggs", "Rang back.  SW", "26 Jan 27  New visit"]
)
def test_columns_keep_their_gaps(row: str):
    """There a gap parts two cells."""
    assert evened(row) == row


@given(st.text(" \r\n\t>aA."))
def test_evening_moves_no_letter(text: str):
    """So offsets hold."""
    changed = {old for old, new in zip(text, evened(text), strict=True) if old != new}
    assert changed <= set(" \r\n>")


@pytest.mark.parametrize(
    ("last", "following", "gap"),
    [
        ("13210/", "456789", ""),
        ("j.bloggs@", "example.org", ""),
        ("https://example.org/", "joe.bloggs", ""),
        ("https://example.org/", "Dave", " "),
        ("/", "Dad", " "),
        ("meet@", "six", " "),
    ],
)
def test_a_page_joins_a_value_that_its_lines_cut(last: str, following: str, gap: str):
    """The reader of pages makes lines flow itself, and knows where they ended."""
    assert Hyphens([]).end(last, following) == (last, gap)
