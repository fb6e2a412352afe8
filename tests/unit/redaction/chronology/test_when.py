"""Dates and times as people type them."""

import pytest

from services.redaction.chronology.when import When, read_time, read_when

DAY = "2016-05-22"


@pytest.mark.parametrize(
    "typed",
    ["22.05.16", "22-may-16", "22/05/16", "22/05/2016", "22.05/16", "22 May 2016", "2016-05-22",
     "Sunday 22nd May, 2016", "May 22, 2016", "22 5 2016", "22May16", "on 22nd of May 2016.",
     "22 Mai 2016", "22052016", "22//05/2016"],
)  # fmt: skip
def test_a_day_is_read_however_it_is_written(typed):
    """Each is the same day, and nothing else."""
    assert read_when(typed) == When(DAY)


@pytest.mark.parametrize(
    ("typed", "read"),
    [
        ("5th March 2025 14:10", When("2025-03-05", time="14:10")),
        ("05/03/2025\n2.30pm", When("2025-03-05", time="14:30")),
        ("2025-03-05T00:05:00", When("2025-03-05", time="00:05")),
        ("14:10 5/3/25", When("2025-03-05", time="14:10")),
        ("5/3/25 1410hrs", When("2025-03-05", time="14:10")),
        ("5/3/25 14:10-15:00", When("2025-03-05", time="14:10", end_time="15:00")),
        ("? 22 may 2016", When(DAY, uncertain=True)),
        ("?22/05/16", When(DAY, uncertain=True)),
        ("22/05/16?", When(DAY, uncertain=True)),
        ("probably 22/05/16", When(DAY, uncertain=True, remark=True)),
        ("22/05/16 (evening)", When(DAY, remark=True)),
        ("March 2024", When("2024-03")),
        ("Mar-24", When("2024-03")),
        ("early March 2024", When("2024-03", uncertain=True, remark=True)),
        ("Summer 2023", When("2023", uncertain=True, remark=True)),
        ("2019/20", When("2019", "2020")),
        ("3-5 June 2016", When("2016-06-03", "2016-06-05")),
        ("3-5/06/2016", When("2016-06-03", "2016-06-05")),
        ("3 May to 5 June 2016", When("2016-05-03", "2016-06-05")),
        ("March \u2013 May 2024", When("2024-03", "2024-05")),
        ("from 01-03-16 until 22-05-16", When("2016-03-01", DAY)),
        ("01-03-16-22-05-16", When("2016-03-01", DAY)),
        ("28 Dec - 3 Jan 2016", When("2015-12-28", "2016-01-03")),
        ("5/3/25 2.30-3.30pm", When("2025-03-05", time="14:30", end_time="15:30")),
        ("5/3/25 11.30-1pm", When("2025-03-05", time="11:30", end_time="13:00")),
        ("2025-03-05T14:10:00.000+01:00", When("2025-03-05", time="14:10")),
        ("2016-05-22 00:00:00", When(DAY)),
        ("\u200e22/\u200e05/\u200e2016", When(DAY)),
        ("22/05/16 - 01/03/16", When(DAY, uncertain=True, remark=True)),
    ],
)
def test_times_doubt_months_and_periods(typed, read):
    """What is not said stays empty."""
    assert read_when(typed) == read


@pytest.mark.parametrize(
    "typed", ["", "unknown", "31/02/2016", "05/22/2016", "22 May", "May 16", "01/01/0100", "42512",
              "22/05/216", "22/05/2016 25:61", "12", "5 March 10 am", "e.g. 22/05/2016", "30-2 June 2016"]
)  # fmt: skip
def test_nothing_is_guessed(typed):
    """No year, no such day, or the month first: not read."""
    assert read_when(typed) == When()


@pytest.mark.parametrize(
    ("typed", "time", "uncertain"),
    [("14:10", "14:10", False), ("? 9.05", "09:05", True), ("12am", "00:00", False),
     ("0930", "09:30", False), ("930", "09:30", False), ("0.590277778", "14:10", False),
     ("25:00", "", False), ("morning", "", False)],
)  # fmt: skip
def test_a_time_by_itself(typed, time, uncertain):
    """Doubt may stand before a time too."""
    assert read_time(typed) == When(time=time, uncertain=uncertain)
