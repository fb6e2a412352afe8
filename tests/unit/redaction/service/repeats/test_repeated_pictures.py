"""A picture that stands more than once in a case is covered or left once."""

from dataclasses import replace

import pytest

from services.redaction.domain.reading import model as reading
from services.redaction.domain.records import EditionState, Region, Spot
from tests.builders.redaction.case_table import COLLEAGUE, PAGE, table
from tests.builders.redaction.room import OFFICER, worded_pages
from tests.builders.redaction.workbench import Bench

__all__ = ["table"]
LOGO = reading.Spot(1, 10, 100, 90, 160, reading.SpotKind.LOGO)
SAME, OTHER = "a" * 64, "b" * 64


def _upload(table, **hashes):
    for document, pixels in hashes.items():
        read = worded_pages(f"Letter {document} was sent.", spots=(LOGO,))
        table.site.read.readings[document.encode()] = replace(read, spot_hashes=(pixels,))
        table.upload(**{document: document})


def _show(table, *documents):
    with table.site.units() as uow:
        return [
            (uow.find(Spot, document=one)[0].state, uow.count(Region, document=one))
            for one in documents
        ]


def _decide(table, document, state, person=OFFICER):
    bench = Bench(table.site, document, person)
    return bench.do("spots", spots=[f"{bench.item}.s1"], state=state)


@pytest.fixture
def letters(table):
    """Two letters with one logo, one with another, and one of an earlier release."""
    _upload(table, a=SAME, b=SAME, other=OTHER, older="")
    return table


def test_covering_holds_at_once_for_the_same_pixels_only(letters):
    """For later documents too; one place is an exception, and one Undo takes the rest back."""
    row = letters.row("Logo")
    assert (row["section"], row["places"]) == ("pictures", 2)
    assert "picture.png?spot=a.v1.0.s1" in letters.site.browser(OFFICER).get(
        f"{PAGE}?row={row['id']}"
    )
    made = letters.do("take-out", row)
    _upload(letters, c=SAME)
    assert _show(letters, *"abc") == [("covered", 1)] * 3
    assert _show(letters, "other", "older") == [("open", 0)] * 2
    _decide(letters, "b", "left", COLLEAGUE)
    letters.undo(made)
    assert _show(letters, *"abc") == [("open", 0), ("left", 0), ("open", 0)]


def test_leaving_waits_for_the_second_reader_and_its_end_withdraws_copies(letters):
    """It is asked for on a page, and never reaches another picture."""
    site = letters.site
    _decide(letters, "a", "left")
    assert _show(letters, "b") == [("open", 0)]
    letters.second.do("agree", "Logo", reason="identifies-nobody")
    assert _show(letters, "b", "other") == [("left", 0), ("open", 0)]
    site.submit("b")
    site.answer("b")
    site.approve("b")
    assert site.editions("b", EditionState.APPROVED)
    letters.do("take-out", "Logo")
    assert _show(letters, "a", "b") == [("covered", 1)] * 2
    assert not site.editions("b", EditionState.APPROVED)


def test_a_cover_on_a_page_holds_for_the_case_until_it_is_undone(letters):
    """Also for a picture that stood only once."""
    made = _decide(letters, "other", "covered")
    _upload(letters, c=OTHER)
    assert _show(letters, "c", "a") == [("covered", 1), ("open", 0)]
    Bench(letters.site, "other").undo(made)
    assert _show(letters, "c") == [("open", 0)]


def test_undo_uncovers_a_picture_in_a_document_that_was_sent_on(letters):
    """It is left again, as it was when the document was sent on, and its box is gone."""
    _decide(letters, "a", "left")
    letters.second.do("agree", "Logo", reason="identifies-nobody")
    letters.site.submit("b")
    made = letters.do("take-out", "Logo")
    assert _show(letters, "a", "b") == [("covered", 1)] * 2

    letters.undo(made)

    assert _show(letters, "a", "b") == [("left", 0)] * 2
