"""Every row of a file is an event or is listed, under the right date and title. Model-written.

A file is written as lines: cells have bars between them, and a heading begins with ``#``.
"""

import json
import random
import re
from collections import Counter

import pytest

from services.redaction.chronology.accounting import account_for
from services.redaction.chronology.copies import Copy, copy_of
from services.redaction.chronology.dating import Dating
from services.redaction.chronology.export import as_row, export
from services.redaction.chronology.lines import Line, lines_of, read_lines
from services.redaction.chronology.listing import list_unused
from services.redaction.chronology.merged import Source, merged
from services.redaction.chronology.rows import Flag, Reason, Rows
from services.redaction.chronology.tables import tables_in
from services.redaction.domain.detection.sender_marks import find_sender_marks
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.register.entries import load_register
from services.redaction.domain.spans import Replacement
from services.redaction.engine.copies.pipeline import Wanted
from shared.domain.copies.audience import Audience
from tests.builders.chronologies import REGISTER, make_reading

HEAD = "Date|Source|Event"
REVIEWER = Dating(Audience.parse("REVIEWER"), load_register(json.dumps(REGISTER)))


def find_rows(lines, **more):
    """The rows as they come back from storage."""
    every = tables_in(lines)
    rows = account_for(lines, [one for one in every if one.rank], every, **more)
    return Rows.from_bytes(rows.to_bytes())


def make_source(typed, withheld=(), blacked_out=(), dating=REVIEWER):
    """The file with one audience's copy of it."""
    reading = make_reading(typed, blacked_out)
    marks = [Replacement(*re.search(one, reading.text).span(), "[Withheld]") for one in withheld]
    wanted = Wanted(
        dating.audience, dating.register, find_sender_marks(reading), "", withheld=marks
    )
    lines = read_lines(reading)
    return Source("a", "a", "a", find_rows(lines), copy_of(reading, lines, wanted, Labeller()))


def describe(source):
    """Each event's dates, time, a ? for doubt, source, words and notes."""
    return [
        " ".join(filter(None, (*row[:3], "?" * (row[3] == "yes"), *row[5:7], *one.notes(REVIEWER))))
        for one in merged([source], REVIEWER)
        for row in [as_row(one, REVIEWER)]
    ]


DATES = {
    "1/6/2025, 3/21/2025": "2025-01-06? 2025-03-21",
    "01-06-25, 03-21-25": "2025-01-06? 2025-03-21",
    "1/6/2025, 21/3/2025": "2025-06-01 2025-03-21",
    "1/6/2025 9:10 AM": "2025-06-01?",
    "1/6/2025, 21/3/2025, 3/22/2025": "2025-06-01? 2025-03-21 -",
    "14.1.25, , '', \u201d \u201d, \u3003, Later that day, Same day 16:30, 23:58:30":
        "2025-01-14" + " 2025-01-14?" * 7,
    "14.1.25, unknown, ": "2025-01-14 - -",
    "14.1.25, [blacked out by the sender]": "2025-01-14 -",
    "45671, 45691.5, 20250114": "2025-01-14 2025-02-03 2025-01-14",
    "14/01/2025 (recorded 20/01/2025), 20/01/2025\nAge 7y 9m, 3/2/25 (7 yrs)":
        "2025-01-14 2025-01-20 2025-02-03",
    "[highlighted: 14/01/2025], 15/01/2025 [red], [picture 2] 16/01/2025, [red], 17/1/25 [approx]":
        "2025-01-14 2025-01-15 2025-01-16 2025-01-16? 2025-01-17?",
    "=September 2023, 14 Sept, 2 Dec, 9 Jan, 3 March":
        "2023-09-14 2023-12-02 2024-01-09? 2024-03-03?",
    "=January 2024, 9 Jan, 2 Dec": "2024-01-09 2023-12-02?",
    "=2023, 9 Jan, 2 Dec": "2023-01-09 2023-12-02",
    "=2023, 14/11, 2/12, 9/1": "2023-11-14 2023-12-02 2024-01-09?",
    "=Autumn term 2023, 14 Nov, =2024/25, 9 Oct, 3 March": "2023-11-14 2024-10-09? 2025-03-03?",
    "=Year 3 (2023-24), 3 March": "2024-03-03?",
    "=2011/12, 9 Oct, 9 May": "2011-10-09? 2012-05-09?",
    "14 Nov 2023, 2 Dec, 9 Jan": "2023-11-14 2023-12-02? 2024-01-09?",
}  # fmt: skip


@pytest.mark.parametrize("typed", DATES)
def test_dates_are_decided_for_the_table_and_a_guess_is_uncertain(typed):
    """A band is written with ``=`` before it."""
    rows = [f"{it[1:]}||" if it[:1] == "=" else f"{it}|Log|Seen" for it in typed.split(", ")]
    whens = [row.when for row in make_source([HEAD, *rows]).rows.rows]
    assert " ".join((it.start or "-") + "?" * it.uncertain for it in whens) == DATES[typed]


A, B = "14/1/25|Log|one", "15/1/25|Log|two"
ONE, TWO = "2025-01-14 Log one", "2025-01-15 Log two"
EACH_CHILD = [f"{ONE} Under: Ann Lee", f"{TWO} Under: Tom Lee"]
FILES = {
    "across": ([HEAD, A, "Mother arrested; children to aunt||", B, "Case closed||"],
               [ONE, "2025-01-14 ? Mother arrested; children to aunt", TWO,
                "2025-01-15 ? Case closed"]),
    "undated first": ([HEAD, "Pre-birth|Record|Note of abuse", A],
                      [ONE, "? Record Note of abuse Date: Pre-birth"]),
    "headings": (["#Ann Lee", HEAD, A, "#Tom Lee", HEAD, B], EACH_CHILD),
    "captions": (["Ann Lee", HEAD, A, "Tom Lee", HEAD, B], EACH_CHILD),
    "bands": ([HEAD, "Ann Lee||", A, "Tom Lee||", B], EACH_CHILD),
    "on one sheet": (["Ann Lee||", HEAD, A, "Tom Lee||", HEAD, B], EACH_CHILD),
    "a band after a caption": (["Ann Lee", HEAD, A, "Tom Lee||", B],
                               [EACH_CHILD[0], "2025-01-14 ? Tom Lee Under: Ann Lee", EACH_CHILD[1]]),
    "a child without rows": ([HEAD, "Ann Lee||", A, "Bob Lee||", "Tom Lee||", B], EACH_CHILD),
    "years under children": (["#Ann Lee", "##2025", HEAD, "14 Jan|Log|one", "#Tom Lee", HEAD, B],
                             EACH_CHILD),
    "children under a year": ([HEAD, "2025||", "Ann Lee||", "14 Jan|Log|one", "Tom Lee||",
                               "15 Jan|Log|two"],
                              [EACH_CHILD[0], "2025-01-15 ? Log two Under: Tom Lee"]),
    "other headings": ([HEAD, A, "It goes on.", "Date|Concern|Signed", "16/1/25|Bruise|JA"],
                       [ONE, "2025-01-16 Bruise Signed: JA"]),
    "a number": (["Date|Mark|Minutes|Comments", "14/1/25|U|55|Came in late"],
                 ["2025-01-14 Came in late Mark: U Minutes: 55"]),
    "no source": (["Student|Date|Incident", "Ann|14/1/25|one"], ["2025-01-14 one Student: Ann"]),
    "shaded": (["[grey] Date|[highlighted: Source]|Event [grey]", A], [ONE]),
    "ditto": ([HEAD, A, '15/1/25|"|two'], [ONE, TWO]),
    "after its time": ([HEAD, "14/1/25 16:40|Log|one", "|Log|two"],
                       ["2025-01-14 16:40 Log one", "2025-01-14 ? Log two"]),
    "newest first": ([f"No.|{HEAD}", f"1|{B}", "2|14/1/25|Log|later", f"3|{A}"],
                     [ONE, "2025-01-14 Log later", TWO]),
    "inner table": (["Date|Source|What happened", A, ">16/1/25|x", ">17/1/25|y", B],
                    [ONE, TWO, "2025-01-16 ? Log 16/1/25\tx", "2025-01-17 ? Log 17/1/25\ty"]),
    "paragraphs": ([HEAD, A, "16/1/25 - Seen.", "Was well.", "Fri 17 Jan 2025 9:30: Rang."],
                   [ONE, "2025-01-16 Seen. Was well.", "2025-01-17 09:30 Rang."]),
    "dates as headings": (["#16 January 2025", "Seen at home", "#17 January 2025", "Rang."],
                          ["2025-01-16 Seen at home", "2025-01-17 Rang."]),
    "a letter": (["16 January 2025", "Dear Sir", "On 3 May 2024 we met.", "1.2.10 Scope"], []),
}  # fmt: skip


@pytest.mark.parametrize("name", FILES)
def test_events_are_kept_and_say_whose_they_are(name):
    """In tables of any headings, across a table, inside a cell and in paragraphs."""
    typed, expected = FILES[name]
    assert describe(make_source(typed)) == expected


@pytest.mark.parametrize(
    ("recorded", "occurred"),
    [("Date Reported", "Date Occurred"), ("Date of entry", "Date of event"), ("Date", "Incident date"),
     ("Recorded", "Occurred"), ("Entered on", "Effective date"), ("Reported At", "Concern Date"),
     ("Date logged", "Date"), ("CreatedDate", "ContactDate"), ("Date of note", "Seen on")],
)  # fmt: skip
def test_the_date_of_recording_is_a_note(recorded, occurred):
    """It is neither the date nor the end, in whichever column it is."""
    for step in (1, -1):
        rows = ([recorded, occurred, "Details"], ["20/1/25", "14/8/24", "one"])
        found = describe(make_source(["|".join(row[::step]) for row in rows]))
        assert found == [f"2024-08-14 one {recorded}: 20/1/25"]


def test_the_rest_of_a_row_overleaf_is_joined_or_listed():
    """It was read as one with the repeated headings, or as text between the rows."""
    typed = [(HEAD, 1), (A, 1), (f"{HEAD} and more", 2), (B, 2), (HEAD, 3), (B, 3)]
    lines = [Line(row.split("|"), page, page, 2 * at) for at, (row, page) in enumerate(typed)]
    lines.append(Line(["", "the rest."], -1, 3, 7))
    rows = find_rows(lines, paged=True)
    assert describe(Source("a", "a", "a", rows, Copy(lines))) == [f"{ONE} and more", TWO, TWO]
    assert ([row.flags for row in rows.rows], rows.listed) == (
        [0, Flag.CUT, 0],
        [(6, Reason.LOOSE)],
    )


def write_csv(source, dating=REVIEWER):
    """All that the audience gets."""
    made = export(merged([source], dating), dating, "csv", {}, list_unused([source], dating))
    return made.content.decode()


@pytest.mark.parametrize("how", ["withheld", "blacked_out"])
@pytest.mark.parametrize(
    "typed",
    [
        [HEAD, "14/1/2019|Refuge|one", '"|"|two', "|ditto|three", "Case closed||", "3 Feb|x|four"],
        ["#Refuge", "##2019", HEAD, "14 Jan|Log|one", "|Log|two", "#Other", HEAD, B],
        [HEAD, "Refuge||", "2019||", "14 Jan|Log|one", "10:30|Log|two"],
        [HEAD, A, "She left the Refuge on 3 May 2019."],
        ["14/1/2019 - To the Refuge.", "3 Feb - Home.", "15/1/25 - Seen."],
    ],
)
def test_what_was_taken_out_does_not_come_back(typed, how):
    """Neither by a ditto, an inherited date or year, a title nor the list."""
    secrets = re.findall("Refuge|2019", str(typed))
    assert all(one in write_csv(make_source(typed)) for one in secrets)
    assert not re.search("Refuge|2019", write_csv(make_source(typed, **{how: secrets})))


@pytest.mark.parametrize("other", ["14/1/25", "1/14/25"])
@pytest.mark.parametrize("typed", ["4/3/2012 3:10 AM", "04/03/12 (US)", "3/4/2012", "41002"])
def test_a_birth_typed_in_either_order_shows_only_its_month(typed, other):
    """The child was born on 3 April 2012; the row below takes that date."""
    source = make_source([HEAD, f"{typed}|Log|one", "|Log|on 4/3/12", f"{other}|Log|two"])
    rows = write_csv(source).splitlines()[1:3]
    assert [row.split(",")[0] for row in rows] == ["[date of birth: April 2012]"] * 2
    assert not re.search(r"\d/|41002|first", str(rows))


def test_a_day_that_only_mirrors_a_birth_stays_between_its_neighbours():
    """There it is no birth typed month first."""
    rows = [f"{day}/03/2012|Log|one" for day in ("01", "04", "20")]
    assert describe(make_source([HEAD, *rows]))[1] == "2012-03-04 Log one"


HEADINGS = (HEAD, "Date|Worker|Case note", "Date|Concern|Signed", "Version|Date|Changes", "A|B|C")
ROWS = (
    *["{day}|Log|seen at home {id}"] * 6, "|Log|rang {id}", '"|"|wrote {id}', "9 May|Log|met {id}",
    "unknown|Record|Note of {id}", "Case closed {id}||", "Ann {id}||", "Please give dates {id}||",
    "Completed by|{id}|", "e.g. {day}|Log|{id}", ">{day}|{id}", "2024||", "Glossary {id}||", HEAD,
)  # fmt: skip
TEXTS = ("{day} - Seen {id}.", "It was on {day}, {id}.", "#Part", "Ann Lee", "All was well.")


@pytest.mark.parametrize("seed", range(150))
def test_every_row_is_an_event_or_listed_and_none_twice(seed):
    """A band may be a title of events instead. Any listed line can be taken in."""
    chance, forms = random.Random(seed), []
    for _ in range(chance.randint(1, 4)):
        forms += [chance.choice(HEADINGS), *chance.choices(ROWS, k=chance.randint(1, 9))]
        forms += chance.choices(TEXTS, k=chance.randint(0, 3))
    reading = make_reading(
        one.format(id=f"Q{at}Z", day=f"{chance.randint(1, 28)}/3/2024")
        for at, one in enumerate(forms)
    )
    lines, find = read_lines(reading), re.compile(r"Q\d+Z").findall
    assert lines[: len(lines_of(reading))] == lines_of(reading)
    for taken_in in ((), range(len(lines))):
        rows = find_rows(lines, taken_in=taken_in)
        events = merged([Source("a", "a", "a", rows, Copy(lines))])
        listed = [at for at, _ in rows.listed if at not in rows.taken_in]
        own = [at for event in events for at in event.row.lines]
        assert set(Counter([*own, *listed]).values()) <= {1}
        assert not (taken_in and listed)
        shown = [as_row(one, REVIEWER) for one in events], [lines[at].cells for at in listed]
        assert set(find(str(shown))) == set(find(reading.text))
