"""A date that is no birth reaches the reviewer's copy and chronology unchanged. Seeded."""

import json
import random
import re
from datetime import date, timedelta

import pytest

from services.redaction.chronology import tables
from services.redaction.chronology.accounting import account_for
from services.redaction.chronology.copies import Copy, copy_of
from services.redaction.chronology.dating import Dating
from services.redaction.chronology.lines import read_lines
from services.redaction.chronology.merged import Source, merged
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.reading.model import BlockKind
from services.redaction.domain.register.entries import load_register
from services.redaction.engine.copies import pipeline
from services.redaction.engine.detection.detectors import detection
from services.redaction.engine.names.birth_days import find_same_days, list_births
from shared.domain.copies.audience import Audience
from tests.builders.editions.making import ReadingBuilder

CHILD, BABY, FATHER = date(2018, 4, 9), date(2026, 2, 2), date(1991, 1, 22)
REGISTER = load_register(
    json.dumps(
        {
            "incident": "2026-06-01",
            "entries": [
                {"label": label, "kind": "person", "role": role, "names": [name], "dob": str(born)}
                for label, role, name, born in (
                    ("Child A", "child", "Tilly Marsh", CHILD),
                    ("Sibling 1", "sibling", "Noah Marsh", BABY),
                    ("Sibling 2", "sibling", "Isla Marsh", date(2016, 3, 26)),
                    ("Father", "parent", "Declan Marsh", FATHER),
                )
            ],
        }
    )
)
LODGER = date(1984, 6, 19)
YEAR_FIRST = date(2026, 3, 16)  # As 16/03/26 it may be a birth with the year first, and is hidden.
# The figures of each of these are, or end in, those of a registered birth, in some format.
LOOKALIKES = (date(2026, 2, 12), date(2026, 2, 20), date(2026, 2, 22), YEAR_FIRST)
FORMATS = (
    "%d/%m/%Y", "%-d/%-m/%Y", "%d/%m/%y", "%d.%m.%Y", "%d.%m.%y", "%d-%m-%Y", "%d-%m-%y",
    "%Y-%m-%d", "%-d %B %Y", "%d %b %Y", "%d-%b-%Y", "%d-%b-%y", "%B %-d, %Y",
)  # fmt: skip
LEADS = (
    "Saw child", "Closed case", "Letter to family", "Our ref", "Ref:", "Letter from the NHS",
    "Seen as a patient", "Police log", "Crime report", "Incident", "Entered on LCS", "Hearing no.",
    "Seen as a pupil", "Call", "Visited on", "Reference", "Opened an account", "Seen in hospital",
)  # fmt: skip
BIRTHS = (
    ("Declan Marsh (DOB {})", FATHER),
    ("Tilly Marsh ({})", CHILD),
    ("Noah Marsh, born on {},", BABY),
    ("Kyle Brennan (DOB: {})", LODGER),
    ("Kyle Brennan {}", LODGER),
    ("The neighbour", LODGER),
)
SENTENCES = (
    "{lead} {day} at home. {person} was there.",
    "{person} was interviewed at the office. {lead} {day}.",
    "On {day} {person} was arrested.",
    "{person} was arrested on {day} at home.",
)
SHAPES = {
    "prose": ("Summary of contacts\n", "{sentence}\n"),
    "log": ("", "{day} 09:04 {sentence}\n"),
    "table": ("Date\tSource\tEvent\n", "{day}\tCase notes\t{sentence}\n"),
}


def make_reading(text):
    """Return a reading in which each line is a paragraph, or a row if it has tabs."""
    builder = ReadingBuilder()
    for line in filter(None, text.splitlines()):
        if "\t" in line:
            builder.row(*line.split("\t"))
        else:
            builder.add(BlockKind.PARAGRAPH, line)
    return builder.done()


def read_as(audience, text, other_record=""):
    """Return a record's copy and its events, with every dated line ticked."""
    reading = make_reading(text)
    spans = list(detection()(reading.text, REGISTER))
    births = {key for key, _ in list_births(reading.text, spans, b"")}
    births |= {
        key for key, _ in list_births(other_record, detection()(other_record, REGISTER), b"")
    }
    spans += find_same_days(reading.text, spans, births, b"")
    lines = read_lines(reading)
    every = tables.tables_in(lines)
    taken = [table for table, yes in zip(every, tables.chosen(every), strict=True) if yes]
    listed = [at for at, _ in account_for(lines, taken, every).listed]
    rows = account_for(lines, taken, every, taken_in=listed)

    reader = Audience.parse(audience)
    wanted = pipeline.Wanted(reader, REGISTER, spans, "")
    copy = reading.text
    for change in reversed(pipeline.written(reading, wanted, Labeller())):
        copy = copy[: change.start] + change.text + copy[change.end :]
    own = Copy(lines) if audience == "OWN" else copy_of(reading, lines, wanted, Labeller())
    dating = Dating(reader, REGISTER)
    events = merged([Source("file", "Police", "P-01", rows, own)], dating)
    return copy, [event.dates(dating) for event in events]


def list_ordinary_days():
    """Return days of the record's year that are no birth, with day and month in either order."""
    days = (date(2026, 1, 1) + timedelta(days=number) for number in range(150))
    return [day for day in days if day != BABY and day not in LOOKALIKES]


@pytest.mark.parametrize("shape", SHAPES)
@pytest.mark.parametrize("seed", range(6))
def test_every_date_that_is_no_birth_reaches_the_reviewer(shape, seed):
    """Whichever words and births stand around it; and no birth does."""
    chance = random.Random(f"{shape} {seed}")
    days = [*chance.sample(list_ordinary_days(), 12), *LOOKALIKES]
    chance.shuffle(days)
    text, entry = SHAPES[shape]
    written_days, written_births = [], []
    for day in days:
        written = day.strftime(chance.choice(FORMATS))
        if day == YEAR_FIRST:
            written = day.isoformat()
        person, born = chance.choice(BIRTHS)
        birth = born.strftime(chance.choice(FORMATS))
        sentence = chance.choice(SENTENCES).format(
            lead=chance.choice(LEADS), day=written, person=person.format(birth)
        )
        text += entry.format(day=written, sentence=sentence)
        written_days.append(written)
        written_births.append(birth)

    copy, dates = read_as("REVIEWER", text)
    assert [day for day in written_days if copy.count(day) != text.count(day)] == [], copy
    assert [birth for birth in written_births if re.search(rf"\b{re.escape(birth)}", copy)] == []
    assert [start for start, _ in dates] == sorted(map(str, days)), copy
    assert all(end in {"", start} for start, end in dates)


DESCRIBED = (
    "Half-sibling: Jayden Moss, male, {}, lives with his father.",
    "Amy Noakes (F) {} was there.",
    "Nathan Crabtree, 34, {}, of no fixed abode.",
    "Ryan Cole, White British, {}.",
    "JORDAN PLATT (M) {} LEFT PRIOR TO ARRIVAL",
    "OTHER OCCUPANT OWEN STEAD M/W {}",
    "Carl Dyson IC1 male {} stayed.",
    "Leanne Tordoff (aunt), aged 34, unemployed ({}) rang.",
    "Liam Frost {} stayed.",
)
OLD_EVENTS = (
    "Kyle Brennan was convicted on {}.",
    "Kyle Brennan (lodger) arrested {}.",
    "Kyle Brennan, 34, convicted of theft, {}.",
    "See Kyle Brennan's conviction ({}).",
    "See the report of Dr Patel, Consultant Paediatrician, {}.",
)


@pytest.mark.parametrize("seed", range(4))
def test_an_old_date_after_a_name_and_a_description_is_hidden(seed):
    """Births of the same years do not vouch for each other, and old events keep their dates."""
    chance = random.Random(seed)
    days = [date(1994, 1, 13) + timedelta(days=gap) for gap in chance.sample(range(600), 9)]
    lines = [
        line.format(day.strftime(chance.choice(FORMATS)))
        for line, day in zip(DESCRIBED, days, strict=True)
    ]
    lines += [line.format("06/03/2014") for line in OLD_EVENTS]
    chance.shuffle(lines)
    copy, _ = read_as("REVIEWER", "\n".join(["Case notes 03/03/2026", *lines]))
    assert (copy.count("[date]"), copy.count("06/03/2014")) == (len(days), len(OLD_EVENTS)), copy


@pytest.mark.parametrize(
    "text",
    [
        "The other man, a stranger, 17/04/1994, left. Liam Frost 16/03/1995 stayed.",
        "On 02/01/1995 the family moved. Jayden Moss, male, 16/03/1995, stayed.",
        "Jayden Moss\tMale\tWhite British\t16/03/1995",
    ],
)
def test_another_old_date_does_not_make_a_birth_an_event(text):
    """It may be a birth itself, or the family's history may reach back so far."""
    assert "16/03" not in read_as("REVIEWER", f"Case notes 03/03/2026\n{text}")[0]


def test_a_column_of_old_events_stays_beside_a_name_and_a_sex():
    """Its heading says what it holds."""
    table = "Name\tSex\tDate excluded\nJayden Moss\tM\t16/03/2015\n"
    assert "16/03/2015" in read_as("REVIEWER", f"Case notes 03/03/2026\n{table}")[0]


@pytest.mark.parametrize(
    "question",
    ["And your date of birth?", "When was she born?", "State your date of birth for the tape."],
)
@pytest.mark.parametrize(
    "answer", ["15  WITNESS: {}.", "15  BRIGGS: {}.", "A. Erm, I think it's {}.", "15\tA\t{}"]
)
def test_the_answer_to_a_question_about_a_birth_loses_its_day(question, answer):
    """The number of its line stays, and so does the answer to the next question."""
    turns = [f"14  Q: {question}", answer.format("14th of June 1999"), "16  Q: When?"]
    copy, _ = read_as("REVIEWER", "\n".join([*turns, "17  A: 03/03/2026."]))
    assert "14th" not in copy
    assert copy.count("\n15") == answer.count("15")
    assert "03/03/2026" in copy


@pytest.mark.parametrize(
    "text",
    [
        "Birth weight\t3450\nDate birth registered\t19/09/2025\n",
        "Birth certificate requested 11/09/2025.",
        "Birth registered 19/09/2025.",
        "Q: Where was she born?\nA: Here. We moved on 19/09/2025.",
    ],
)
def test_what_was_done_after_a_birth_keeps_its_date(text):
    """A heading may say so too."""
    assert "/09/2025" in read_as("REVIEWER", text)[0]


def test_an_event_that_may_be_a_birth_keeps_its_month_and_its_place():
    """But not among counted days, where its month would point to Day 0."""
    text = "03/01/2026 Home visit.\n17/03/2026 The lodger gave birth.\n20/04/2026 Home visit.\n"
    copy, dates = read_as("REVIEWER", text)
    assert "[date: March 2026] The lodger" in copy
    assert [start for start, _ in dates] == ["2026-01-03", "2026-03", "2026-04-20"]
    for audience in ("PANEL", "PUBLIC"):
        assert "[date] The lodger" in read_as(audience, text)[0]


MENTIONS_OF_BIRTH = (
    "Date of birth corrected on the system.",
    "DOB checked with Declan.",
    "Birth certificate seen.",
    "Tilly was born with a heart murmur, reviewed today.",
    "Born addicted, says the neighbour of Tilly.",
    "The birth was registered on {day}.",
)
ENTRIES = {
    "list": ("", "{day} {sentence}\n"),
    "numbered table": ("No.\tDate\tEvent\n", "1\t{day}\t{sentence}\n"),
    "log": SHAPES["log"],
    "table": SHAPES["table"],
}


@pytest.mark.parametrize("shape", ENTRIES)
@pytest.mark.parametrize("seed", range(3))
def test_an_entry_that_mentions_a_birth_keeps_its_date(shape, seed):
    """So does the entry under it."""
    chance = random.Random(f"{shape} {seed}")
    sentences = chance.sample(MENTIONS_OF_BIRTH * 2, 12)
    days = sorted(chance.sample(list_ordinary_days(), 12))
    text, entry = ENTRIES[shape]
    form = chance.choice(FORMATS)
    for day, sentence in zip(days, sentences, strict=True):
        written = day.strftime(form)
        text += entry.format(day=written, sentence=sentence.format(day=written))
    copy, dates = read_as("REVIEWER", text)
    assert "[date" not in copy
    assert [start for start, _ in dates] == list(map(str, days)), copy


@pytest.mark.parametrize("shape", ["list", "table"])
@pytest.mark.parametrize(
    "sentence",
    [
        "Aunt gave birth to a girl; Tilly stayed with Declan.",
        "Baby born with the cord round his neck, Tilly was told.",
        "Tilly's cousin was born with a heart murmur.",
        "Born addicted and moved to the ward.",
        "Born addicted. Tilly was told.",
        "Declan born with a heart murmur.",
        "Tilly born at 39 weeks.",
        "(DOB) was given by the lodger.",
    ],
)
def test_an_entry_that_may_be_dated_by_a_birth_stays_guarded(shape, sentence):
    """A baby may be called after his father, and the register may have the wrong day."""
    text, entry = ENTRIES[shape]
    text += entry.format(day="01/03/2026", sentence="Home visit.")
    text += entry.format(day="17/03/2026", sentence=sentence)
    copy, dates = read_as("REVIEWER", text)
    assert "17/03" not in copy
    assert ("2026-03-17", "") not in dates


@pytest.mark.parametrize(
    ("audience", "wanted"),
    [("OWN", "2026-05-27"), ("REVIEWER", "2026-05-27"), ("PANEL", "[Day 0 - 5]")],
)
@pytest.mark.parametrize(
    "line",
    [
        "On 27 May 2026 Kyle Brennan (DOB 19/06/1984) was arrested.",
        "Kyle Brennan (DOB 19/06/1984) was arrested on 27 May 2026.",
    ],
)
def test_an_event_is_not_dated_by_a_birth_in_its_line(line, audience, wanted):
    """Whoever reads it, and whichever date comes first."""
    assert read_as(audience, line)[1] == [(wanted, "")]


@pytest.mark.parametrize(
    "who", ["Kyle Brennan (M) 19/06/1984", "The lodger (DOB unknown, possibly 19/06/1984)"]
)
def test_an_event_is_not_dated_by_what_may_be_somebodys_birth(who):
    """Such a date only says who is meant."""
    assert read_as("REVIEWER", f"{who} was arrested on 27 May 2026.")[1] == [("2026-05-27", "")]


@pytest.mark.parametrize(
    ("line", "wanted"),
    [
        ("The lodger's baby was born on 3 March 2026.", "[date of birth: March 2026]"),
        ("On 3 March 2026 the lodger gave birth.", "2026-03"),
        ("She was seen on 3 March 2026, aged 11 weeks.", "[Withheld]"),
        ("The police said that Kyle Brennan (DOB 19/06/1984) had been arrested.", ""),
    ],
)
def test_an_event_has_no_finer_date_than_its_copy(line, wanted):
    """Nor is it called a birth unless the copy calls it one."""
    assert read_as("REVIEWER", line)[1] == [(wanted, "")]


def test_a_row_on_the_day_of_a_birth_has_the_month_that_its_copy_has():
    """A period that ends on that day keeps its first day."""
    copy, dates = read_as(
        "REVIEWER",
        "Date\tSource\tEvent\n"
        "03/03/2026\tNotes\tThe police called at the house\n"
        "20/02/2026 to 03/03/2026\tNotes\tThe lodger stayed in hospital\n"
        "20/04/2026\tNotes\tThe lodger's baby (DOB 03/03/2026) was seen\n",
    )
    assert "[date: March 2026]\tNotes\tThe police" in copy
    assert dates == [("2026-02-20", "2026-03"), ("2026-03", ""), ("2026-04-20", "")]


def test_an_old_date_after_a_name_is_hidden_with_its_repeats_and_not_called_a_birth():
    """It may be the day of a conviction."""
    log = "Called on 03/03/2026. Kyle Brennan 19/06/1984 was there."
    assert "] [date] was there" in read_as("REVIEWER", log)[0]
    copy, _ = read_as("REVIEWER", "The card says 19 June 1984.", other_record=log)
    assert copy == "The card says [date: June 1984]."


@pytest.mark.parametrize(
    ("text", "hidden"),
    [
        ("Her sort code 20-03-25 was given.", "03-25"),
        ("Crime number 12/03/2025/0042 was given.", "0042"),
        ("File 9902022026 was opened.", "02022026"),
        ("Item 1-02-02-2026 was filed.", "02-2026"),
        ("Name\tDOB_DD\tDOB_MM\tDOB_YYYY\nKyle Brennan\t19\t6\t1984\n", "\t19\t"),
        ("Name\tDOB_DD\tDOB_MM\tDOB_YYYY\nKyle Brennan\t19\t6\t1984\n", "\t6\t"),
        ("Name\tBirth day\tBirth month\tBirth year\nKyle Brennan\t19\t6\t1984\n", "\t6\t"),
        ("Name\tDOB_DD\tDOB_MM\tDOB_YYYY\nKyle Brennan\t19\tJun\t1984\n", "\tJun\t"),
        ("Name\tDate of birth\t\t\n\tDay\tMonth\tYear\nKyle Brennan\t19\tJun\t1984\n", "\tJun\t"),
        ("Name\t\tDOB\t\n\tDD\tMM\tYYYY\nKyle Brennan\t19\t06\t1984\n", "\t19\t"),
        ("Seen 03/03/2026.\nKyle Brennan\n19/06/1984 DOB confirmed.\n", "19/06"),
        ("01/03/2026 Home visit.\n17/03/2026 is the DOB given by the lodger.", "17/03"),
        ("The birth was registered as 03/03/2026.", "03/03"),
        ("The birth certificate showed 03/03/2026.", "03/03"),
        ("Birth certificate confirmed 03/03/2026.", "03/03"),
    ],
)
def test_what_only_looks_like_an_ordinary_date_or_a_count_is_hidden(text, hidden):
    """A number, a birth inside a number, or a part of a birth in its own cell."""
    assert hidden not in read_as("REVIEWER", text)[0]


@pytest.mark.parametrize(
    "text",
    [
        "Closed case 11/02/2026-12/02/2026.",
        "Saw child 04FEB2026 at home.",
        "Seen 12/03/2018 09:04 at home.",
        "Seen 12 March 2018 09.04 at home.",
        "Opened and closed 12/03/2018 09/04/2025.",
    ],
)
def test_a_date_beside_other_figures_stays_and_passes_the_verifier(text):
    """Its year and the figures after it may read as a birth."""
    assert read_as("REVIEWER", text)[0] == text
    assert pipeline.prove("copy.txt", text.encode(), REGISTER, Audience.parse("REVIEWER"), []).clean


def test_a_heading_of_birth_does_not_reach_the_parts_of_the_next_date():
    """Both are merged over a day, a month and a year."""
    headings = "Name\tDOB\t\t\tSeen\t\t\n\tDay\tMonth\tYear\tDay\tMonth\tYear\n"
    copy, _ = read_as("REVIEWER", f"{headings}Kyle Brennan\t19\t06\t1984\t14\t11\t2025\n")
    assert "\t06\t" not in copy
    assert "\t14\t11\t2025" in copy


def test_an_age_under_a_heading_for_birth_or_age_stays():
    """It is no day of the month."""
    assert "\t7\t" in read_as("REVIEWER", "Name\tDOB / Age\tSex\nKyle Brennan\t7\tMale\n")[0]


def test_the_first_day_of_a_period_with_till_is_a_date_too():
    """Left as written, it would give a reader who counts days the date of the incident."""
    copy, _ = read_as("PANEL", "She was away from 3 till 10 May 2026.")
    assert copy == "She was away from [Day 0 - 29 to Day 0 - 22]."
