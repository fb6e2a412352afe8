"""The cover says only what is true of the whole pack, and wastes no page."""

import pytest

from services.notification.pack.date_styles import explain_dates
from services.notification.pack.typesetting import cover_pdf
from tests.builders.notification.mailbox import COVER, SEATS, pages
from tests.builders.notification.room import DECISION


def read_cover(agencies: int) -> list[str]:
    """The pages of a signed cover with one annex and so many agencies."""
    answered = {"asked_on": "2026-02-10", "answer": "Answered", "answered_on": "2026-02-12"}
    asked = [{"label": f"Health {number + 1}", **answered} for number in range(agencies)]
    cover = {**COVER, "contact": "Jo Reed", "gaps": {**COVER["gaps"], "agencies": asked}}
    signed = [
        {**seat, "signed_at": "2026-03-02T14:05:00+00:00", "dissents": False} for seat in SEATS
    ]
    annexes = [("H-03-health-return.pdf", "H-03 Health return")]
    notes = explain_dates([], has_annexes=True)
    return pages(cover_pdf(cover, DECISION, {"signatures": signed[:3]}, "SIN-1", annexes, notes))


def test_the_cover_makes_no_promise_that_an_annex_can_break():
    """An annex may be headed with its agency's name, or number its years in its own way."""
    words = " ".join(read_cover(2))
    assert "Health 2" in words
    assert "by sector" not in words
    assert "the same in every file" not in words


@pytest.mark.parametrize("agencies", range(14))
def test_a_second_page_is_never_nearly_empty(agencies):
    """A cover that is a few lines too long is set closer."""
    _first, *others = read_cover(agencies)
    assert all("Annexes" in page and "Reading this pack" in page for page in others)
