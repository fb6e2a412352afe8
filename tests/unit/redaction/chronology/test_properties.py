"""Whatever the tables look like, no row is lost or doubled. Seeded."""

import random
from datetime import date, timedelta

import pytest

from services.redaction.chronology import tables
from services.redaction.chronology.columns import Column
from services.redaction.chronology.copies import Copy
from services.redaction.chronology.lines import Line
from services.redaction.chronology.merged import Source, merged
from services.redaction.chronology.rows import Flag, Rows, rows_of, with_keys_of

HEADINGS = {
    "date": ("Date", "Start Date", "Date or Period of Event", "When", "Date (& time)"),
    "event": ("Event", "Significant Event", "What happened", "Details"),
    "source": ("Source", "Source of Information", "Witness or document reference"),
    "time": ("Time", "Start Time"),
    "serial": ("No.", "Event Ref"),
    "notes": ("Comments", "Impact", "Outcome"),
}
WRITTEN = ("%d/%m/%Y", "%d.%m/%y", "%-d %B %Y", "? %d-%b-%y", "%Y-%m-%d", "%A %-d %b %Y")
UNREADABLE = ("", "unknown", "31/02/2016", "Date not recorded", "5 March", "n/a")
SAID = ("visit to the house", "Name of father was given", "Please call back, she said", "Seen")


def a_file(chance, name):
    """Its lines, and each event with its day; some days are unreadable."""
    kinds = ["date", "event", *chance.sample(sorted(HEADINGS.keys() - {"date", "event"}), 2)]
    chance.shuffle(kinds)
    heading = [chance.choice(HEADINGS[kind]) for kind in kinds]
    rows, events = [["Chronology"], ["Child's name", "A child"], heading], {}
    above = ""
    for number in range(chance.randint(1, 30)):
        day = date(2015, 1, 1) + timedelta(days=chance.randrange(60))
        readable = chance.random() > 0.15
        event = f"{chance.choice(SAID)} {name}x{number}"
        cells = {
            "date": day.strftime(chance.choice(WRITTEN)) if readable else chance.choice(UNREADABLE),
            "event": event,
            "source": chance.choice(("", "Case notes", "# Author", "Review", "Contact")),
            "time": chance.choice(("", "14:10", "am")),
            "serial": str(number),
            "notes": chance.choice(("", "None", "Review on 1/1/2016")),
        }
        guessed = {"": above, "5 March": above and "2015-03-05"}.get(cells["date"], "")
        events[event] = above = day.isoformat() if readable else guessed
        rows += [[cells[kind] for kind in kinds], *[heading] * (chance.random() < 0.05)]
    rows += chance.choice(([], [["Glossary"], ["GP", "General practitioner"]]))
    return [Line(cells, 0, 0, at) for at, cells in enumerate(rows)], events


def read(lines):
    """The rows of the tables that are taken."""
    every = tables.tables_in(lines)
    taken = [one for one, yes in zip(every, tables.chosen(every), strict=True) if yes]
    return rows_of(taken, lines)


@pytest.mark.parametrize("seed", range(300))
def test_no_row_is_lost_or_doubled_and_they_come_in_order(seed):
    """Columns in any order, repeated headings, a preamble, a glossary, unreadable dates."""
    chance, sources, expected = random.Random(seed), [], {}
    for name in "abc":
        lines, events = a_file(chance, name)
        sources.append(
            Source(name, name, name, Rows.from_bytes(read(lines).to_bytes()), Copy(lines))
        )
        expected |= events
    found = [(one.said(Column.EVENT), one.when.start) for one in merged(sources)]
    assert sorted(found) == sorted(expected.items())
    days = [day or "9999" for _, day in found]
    assert days == sorted(days)


def test_a_usual_event_on_another_day_is_a_new_row():
    """It takes no marks from the one that was removed."""
    old, new = (
        (read(lines), lines)
        for day in ("1/1/2014", "5/5/2016")
        for lines in [[Line(["Date", "Event"], 0, 0, 0), Line([day, "Home visit"], 0, 0, 1)]]
    )
    assert with_keys_of(*new, *old).rows[0].key != old[0].rows[0].key


def test_a_new_version_keeps_the_keys_of_rows_that_were_moved_or_corrected():
    """A row that is new gets a key of its own."""

    def version(*rows):
        lines = [Line(cells, 0, 0, 0) for cells in (["Date", "Event"], *rows)]
        return read(lines), lines

    visit, call = ["1/1/2016", "visit to the house"], ["2/1/2016", "call from the school nurse"]
    old = version(
        visit, call, ["31/2/2016", "letter was sent home"], ["4/1/2016", "meeting was held"]
    )
    new = version(
        ["4/1/2016", "police were called"], ["3/1/2016", "letter was sent home"],
        ["2/1/2016", "long call from the school nurse"], visit,
    )  # fmt: skip
    keys, before = ([row.key for row in one.rows] for one in (with_keys_of(*new, *old), old[0]))
    assert keys[1:] == before[2::-1]
    assert keys[0] not in before


def test_a_row_is_told_by_the_column_that_it_fills():
    """Of several for contacts; a comment alone is no event."""
    rows = [
        ["Date", "Contact with child", "Communication within agency", "Comment"],
        ["1/1/2016", "seen at home by the nurse", "", ""],
        ["2/1/2016", "", "told the manager", ""],
        ["3/1/2016", "", "", "too late"],
    ]
    found = read([Line(cells, 0, 0, 0) for cells in rows]).rows
    assert [(row.event, row.flags) for row in found] == [(1, 0), (2, 0), (1, Flag.EVENT)]
