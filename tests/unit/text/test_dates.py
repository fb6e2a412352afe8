"""The detectors, the labels, the chronology and the register read a date in the same way."""

import json
from datetime import timedelta

import pytest

from services.redaction.chronology.when import find_date, read_when
from services.redaction.detectors.base import detect
from services.redaction.domain.dates.date_labels import DateLabels
from services.redaction.domain.register.entries import DateStyle, Register, load_register
from services.redaction.domain.spans import Category
from shared.text.date_lists import find_dates, parse_date, read_dates
from shared.text.dates import PartialDate, read_date
from tests.builders.awkward_dates import DAYS, MONTHS, NO_SUCH_DAYS, PERIODS


def write_label(written, style, incident=None):
    """What a copy writes for this date."""
    labels = DateLabels(written, [(0, len(written))], Register(incident=incident))
    return labels.write((0, len(written)), style)


def find_whose_birth(written, born):
    """The people whose birth the detectors take this date for, if a child was born on that day."""
    child = {"label": "Child A", "kind": "person", "names": ["Alfie Wardle"], "dob": str(born)}
    register = load_register(json.dumps({"entries": [child]}))
    spans = detect(f"It was on {written}, at home.", register)
    return {span.entry for span in spans if span.category is Category.DATE_OF_BIRTH}


@pytest.mark.parametrize(("written", "day"), DAYS.items())
def test_every_caller_reads_the_same_day(written, day):
    """The detector shows its reading by knowing that day, and no other, as a registered birth."""
    assert read_date(written).read.exact() == day
    assert parse_date(f"seen ({written}) at home").exact() == day
    assert read_when(written).start == day.isoformat()
    assert read_when(f"on or about {written}")[::4] == (day.isoformat(), True)
    assert write_label(written, DateStyle.DAY, day + timedelta(2)) == "Day 0 - 2"
    assert find_whose_birth(written, day) == {"Child A"}
    assert find_whose_birth(written, day - timedelta(1)) == set()


@pytest.mark.parametrize(("written", "month"), MONTHS.items())
def test_no_caller_gives_a_month_a_day(written, month):
    """A month stays a month."""
    assert parse_date(written) == PartialDate(*month)
    assert read_when(written).start == "{}-{:02}".format(*month)
    assert write_label(written, DateStyle.MONTH) == "date: March 2024"


@pytest.mark.parametrize(("written", "ends"), PERIODS.items())
def test_every_caller_reads_both_ends_of_a_period(written, ends):
    """A birth at either end is known."""
    assert tuple(found.read.exact() for found in read_dates(written)) == ends
    assert read_when(written)[:2] == tuple(day.isoformat() for day in ends)
    for day in ends:
        assert "Child A" in find_whose_birth(written, day)


@pytest.mark.parametrize("written", NO_SUCH_DAYS)
def test_no_caller_says_anything_of_a_day_that_does_not_exist(written):
    """It is not moved to the nearest day, nor given as its month."""
    assert read_dates(written) == []
    assert read_when(written).start == ""
    assert write_label(written, DateStyle.MONTH) == "date"


@pytest.mark.parametrize("written", ["2008-10", "30-2 June 2024", "December and March 2024"])
def test_what_has_two_meanings_is_not_told(written):
    """Years or a month; this month or the last; this year or the last."""
    assert read_dates(written) == []


def test_a_list_in_any_order_gives_every_day_that_must_be_hidden():
    """The strict reading refuses it, which must not let a birth in it through."""
    assert read_dates("19, 17 and 28 May 2019") == []
    assert [found.read.day for found in find_dates("19, 17 and 28 May 2019")] == [19, 17, 28]


def test_a_day_in_words_is_found_in_a_title():
    """It would otherwise be listed as its month."""
    assert find_date("Minutes of the third of March 2024").start == "2024-03-03"
