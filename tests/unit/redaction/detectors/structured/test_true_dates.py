"""Whatever a copy writes for a date or an age is true, or says nothing. The truth is made here."""

import json
import re
from dataclasses import replace
from datetime import date, timedelta
from random import Random

import pytest

from services.redaction.detectors.base import detect
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import PACK_READERS, replacements
from services.redaction.domain.register.entries import load_register
from shared.domain.copies.audience import Audience

INCIDENT, BORN = date(2024, 3, 20), date(2019, 5, 17)
ENTRIES = [
    {
        "label": "Child A",
        "kind": "person",
        "role": "child",
        "names": ["Alfie Wardle"],
        "dob": str(BORN),
    },
    {"label": "Father", "kind": "person", "role": "parent", "names": ["Brian Wardle"]},
]
REGISTER = load_register(json.dumps({"incident": str(INCIDENT), "entries": ENTRIES}))
READERS = ("REVIEWER", "PARTNER", "PANEL", "FAMILY:Father", "PUBLIC")
SEASON = (
    "winter winter spring spring spring summer summer summer autumn autumn autumn winter".split()
)
WORDS = "nought one two three four five six seven eight nine ten eleven twelve thirteen".split()
DAYS = (
    "{a:%d/%m/%Y}", "{a:%d.%m.%y}", "{a:%Y-%m-%d}", "{a:%d-%b-%y}", "{a.day} {a:%B %Y}",
    "{a:%A} {ath} {a:%B %Y}", "the {ath} of {a:%B}, {a.year}", "{a:%B} {ath}, {a.year}",
    "{a.day} {a:%B}", "{a:%A} the {ath} of {a:%B}", "{a:%B} {ath}",
)  # fmt: skip
PAIRS = (
    "{a.day}-{b.day} {b:%B}", "{a.day}\u2013{b.day} {b:%B %Y}", "the {ath} and {bth} of {b:%B}",
    "{a.day} to {b.day} {b:%b %Y}", "{ath} or {bth} {b:%B %Y}", "{a:%B} {a.day}-{b.day}, {b.year}",
    "{a.day}-{b:%d/%m/%Y}", "{a:%d/%m} to {b:%d/%m/%Y}", "{a.day} & {b.day} {b:%B}",
)  # fmt: skip


def write_copy(text, whom):
    """The text as a recipient reads it if all that is proposed is taken out.

    With exact dates, the Panel and the partners must read each of these texts as the reviewer does.
    """
    spans = detect(text, REGISTER)
    exact = replace(REGISTER, exact_dates_for=PACK_READERS)
    if whom in PACK_READERS:
        assert _write(text, spans, whom, exact) == _write(text, spans, "REVIEWER", REGISTER)
    else:
        assert _write(text, spans, whom, exact) == _write(text, spans, whom, REGISTER)
    return _write(text, spans, whom, REGISTER)


def _write(text, spans, whom, register):
    for one in reversed(replacements(text, spans, Audience.parse(whom), register, Labeller())):
        text = text[: one.start] + one.text + text[one.end :]
    return text


def _fill(form, a, b):
    def nth(day):
        return f"{day}{'th' if 3 < day < 21 else {1: 'st', 2: 'nd', 3: 'rd'}.get(day % 10, 'th')}"

    return form.format(a=a, b=b, ath=nth(a.day), bth=nth(b.day))


def _list_true_words(day, first):
    apart, season = (day - INCIDENT).days, SEASON[day.month - 1]
    year = (day + timedelta(31)).year - (first + timedelta(31)).year + 1
    counted = f"Day 0 {'+' if apart > 0 else '-'} {abs(apart)}" if apart else "Day 0"
    return {counted, f"{day:%B %Y}", f"{day:%B}", season, f"Year {year}, {season}"}


@pytest.mark.parametrize("seed", range(12))
def test_every_date_is_true_for_every_recipient(seed):
    """In a diary with gaps of days to years. Most are told, and none is left as written."""
    random, first = Random(seed), date(2020 + seed % 3, 1 + seed, 9)
    day, entries = first, [(f"{first:%d/%m/%Y}", [first])]
    for _ in range(25):
        day += timedelta(random.choice((3, 11, 30, 70, 400)))
        other = day + timedelta(random.randint(1, 9))
        is_pair = other.month == day.month and random.random() < 0.5
        days = [day, other] if is_pair else [day]
        if all((one.month, one.day) != (BORN.month, BORN.day) for one in days):
            entries.append((_fill(random.choice(PAIRS if is_pair else DAYS), day, other), days))
    entries.append((f"{other:%d/%m/%Y}", [other]))
    text = "\n\n".join(f"A visit was made on {written}." for written, _ in entries)

    assert write_copy(text, "REVIEWER") == text
    for whom in READERS[1:]:
        lines = re.sub(r"\] to \[(date: )?", " to ", write_copy(text, whom)).split("\n\n")
        for (written, days), line in zip(entries, lines, strict=True):
            label = re.fullmatch(r"A visit was made on \[(?:date: )?([^]]+)\]\.", line)
            assert label, (written, line)
            said = re.split(" (?:to|and|or) ", label[1])
            for words, one in zip(said * (len(days) // len(said)), days, strict=True):
                assert words in {"date", *_list_true_words(one, first)}, (written, line)
        assert sum("[date]" in one for one in lines) <= 2


NOT_BIRTHS = (
    "He has been registered from birth. He was seen on {}.",
    "She has been known since birth and was reviewed on {}.",
    "The New Birth Visit was on {}.",
    "The birth mother was seen on {}.",
    "There was contact with the birth family on {}.",
    "The pre-birth assessment began on {}.",
    "A food parcel was delivered on {}.",
    "The worker delivered a letter on {}.",
    "He was born early. He was seen on {}.",
    "He was born early. On {} he was seen.",
    "DOB not known. Seen on {}.",
)
MAY_BE_BIRTHS = (
    "He was born abroad and was seen on {}.",
    "Her birth certificate came on {}.",
    "She spoke of the birth on {}.",
    "It was delivered on {}.",
)


@pytest.mark.parametrize("seed", range(12))
def test_a_word_of_birth_near_another_date_makes_no_birth_of_it(seed):
    """The reviewer reads the date, or its month where it is unclear. Nobody is told of a birth."""
    random, first = Random(seed), date(2021 + seed % 3, 1 + seed, 9)
    day, entries = first, [("A visit was made on {}.", f"{first:%d/%m/%Y}", first)]
    for sentence in random.sample([*NOT_BIRTHS, *MAY_BE_BIRTHS] * 2, 25):
        day += timedelta(random.choice((3, 11, 30, 70)))
        if (day.month, day.day) != (BORN.month, BORN.day):
            entries.append((sentence, _fill(random.choice(DAYS), day, day), day))
    text = "\n\n".join(sentence.format(written) for sentence, written, _ in entries)

    for whom in READERS:
        lines = write_copy(text, whom).split("\n\n")
        for (sentence, written, day), line in zip(entries, lines, strict=True):
            if sentence in MAY_BE_BIRTHS:
                months = (f"[date: {day:%B}]", f"[date: {day:%B %Y}]")
                assert line in map(sentence.format, months if whom == "REVIEWER" else ["[date]"])
            elif whom == "REVIEWER":
                assert line == sentence.format(written)
            else:
                true_words = _list_true_words(day, first)
                labels = {"date", *true_words, *(f"date: {words}" for words in true_words)}
                written_label = re.search(r"(?i)\bon \[([^]]+)\]", line)
                assert written_label, line
                assert written_label[1] in labels, line


@pytest.mark.parametrize("form", [*DAYS, *PAIRS])
def test_no_birth_date_is_given_away(form):
    """Neither as written nor counted, at either end of a range."""
    for a, b in ((BORN, BORN + timedelta(2)), (BORN - timedelta(2), BORN))[: 1 + (form in PAIRS)]:
        text = f"Seen on 02/05/2019. In hospital on {_fill(form, a, b)}. Seen on 28/05/2019."
        for whom in READERS:
            assert not re.search(rf"\b17(?!\d)|{(INCIDENT - BORN).days}", write_copy(text, whom))


AGES = {
    "She was {n} years old.": lambda n: [n],
    "His sister, who is {word}, saw it.": lambda n: [n],
    "He was {n} months old.": lambda n: [n / 12],
    "A {word}-year-old rang.": lambda n: [n],
    "He was aged {n} years and 4 months.": lambda n: [n],
    "Her sons were aged {n} and {m}.": lambda n: [n, n + 3],
    "He looked {n}-{m} years old.": lambda n: [n, n + 3],
    "They were aged {n} months to {m} years.": lambda n: [n / 12, n + 3],
    "He was aged under {n} then.": lambda n: [0, n - 0.1],
    "He was nearly {n} years old.": lambda n: [n - 0.1],
    "She was over the age of {n}.": lambda n: [n, 99],
    "She was aged {n} or over.": lambda n: [n, 99],
    "She was {n} weeks pregnant.": lambda _: [16, 45],
    "The baby with the fracture was {n} weeks old.": lambda n: [n / 52],
}


@pytest.mark.parametrize("form", AGES)
def test_every_age_is_hidden_in_a_band_that_holds_it(form):
    """Or in none."""
    for n in range(2, 14):
        copy = write_copy(form.format(n=n, m=n + 3, word=WORDS[n]), "FAMILY:Father")
        assert not re.search(rf"\d|\b{WORDS[n]}\b", re.sub(r"\[.*?\]", "", copy)), copy
        for low, high in re.findall(r"\[age (under|\d+)(?: to)? (\d+)\]", copy):
            least, most = (0, 1) if low == "under" else (int(low), int(high) + 1)
            assert all(least <= one < most for one in AGES[form](n)), (n, copy)


@pytest.mark.parametrize(
    "text",
    [
        "Every child aged under 5 years must see a doctor.",
        "A child aged under 13 cannot consent.",
        "Babies under 6 months old are seen first.",
        "People aged 16 or over may ask.",
        "The burn on his arm was about two days old.",
        "The injuries were thought to be 3-6 weeks old.",
        "It showed the left 4th, right 6th and 8th ribs.",
        "The score was 14.",
        "Ferritin was 8.",
        "The maternal grandmother rang.",
    ],
)
def test_what_is_nobodys_age_or_date_stays(text):
    """For every recipient."""
    assert {write_copy(text, whom) for whom in READERS} == {text}


@pytest.mark.parametrize(
    ("text", "wanted"),
    [
        ("Seen 1 March 2024, then on the 3rd and 15th of March.", "[Day 0 - 17 and Day 0 - 5]."),
        ("Seen 1 March 2024, and the year before on 3 March.", "[date: March]."),
        ("Seen 1 March 2024, and on Monday 3 March.", "[date: March]."),
        ("On 3 May 14 people came.", "[date: May] people came."),
        ("Seen on 18 March. 36 was her pulse.", "[date: March]. 36 was her pulse."),
        ("Seen on 18 March, 36 \u00b0C.", "[date: March], 36 \u00b0C."),
        ("Scanned on 18 March, 36 weeks into it.", "[date: March], 36 weeks into it."),
        ("Given on 18 March, 12.5 ml.", "[date: March], 12.5 ml."),
        ("Seen on 18 March 23.", "[Day 0 - 368]."),
        ("Seen 03/25/2024 and 03/04/2024.", "[date]."),
        ("Seen on 31 February 2024.", "[date]."),
        ("Her birthday was on 2 June 2023.", "[date: June 2023]."),
    ],
)
def test_a_day_is_counted_only_where_it_is_certain(text, wanted):
    """The dates and words around it decide."""
    assert write_copy(text, "PANEL").endswith(wanted)
