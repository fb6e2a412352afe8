"""A date is called a birth only if the register has it or the text announces it."""

import json
import re
from dataclasses import replace
from datetime import date

import pytest

from services.redaction.domain.dates import birth_dates
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import PACK_READERS, replacements
from services.redaction.domain.register.entries import Register, load_register
from services.redaction.domain.spans import Category
from shared.domain.copies.audience import Audience
from shared.text.dates import PartialDate, read_date
from tests.builders.detectors.detecting import detect

NOBODY = Register()
LOG = "14/10/2025 18:21 Caller can hear a child.\n\n{}\n\n15/10/2025 09:00 Closed."
MONTH_ALONE = re.compile(r"\[date: [A-Z][a-z]+ \d{4}\]")


def read_dates_as(whom, text, register=NOBODY):
    """What a recipient reads in place of each date that is, or may be, a birth.

    Unless they count days, the Panel and the partners must read what the reviewer does.
    """
    spans = detect(text, register)
    births = {span.start for span in spans if span.category is Category.DATE_OF_BIRTH}

    def read_as(audience, rule):
        made = replacements(text, spans, audience, rule, Labeller())
        return [replacement.text for replacement in made if replacement.start in births]

    for_reviewer = read_as(Audience.parse("REVIEWER"), register)
    for rule in (register, replace(register, exact_dates_for=PACK_READERS)):
        for kind in PACK_READERS:
            assert read_as(Audience(kind), rule) == for_reviewer
    return read_as(Audience.parse(whom), register)


@pytest.mark.parametrize(
    "text",
    [
        "DOB 03/06/2019",
        "D.O.B. 3.6.19",
        "d/o/b 3-6-19 for her son",
        "Date of birth:\n3 June 2019",
        "Date of birth (dd/mm/yyyy): 03/06/2019",
        "Her date of birth is recorded as 3 June 2019.",
        "The DOB of the sister is 3/6/19.",
        "He was born on 3 June 2019 and discharged on 5 June 2019.",
        "He was born at home on 3 June 2019.",
        "Her son (b. 3 June 2019) was there.",
        "It says 3 June 2019 (DOB).",
        "Seen 02/10/2024 DOB 03/06/2019",
    ],
)
def test_an_announced_date_is_a_birth(text):
    """And no other date of the sentence is."""
    assert read_dates_as("REVIEWER", text) == ["[date of birth: June 2019]"]
    assert read_dates_as("PUBLIC", text) == ["[date of birth]"]


@pytest.mark.parametrize(
    "text",
    [
        "She gave birth on 3 June 2019.",
        "She gave birth to a healthy baby boy on 3 June 2019.",
        "She gave birth at home. This was on 3 June 2019.",
        "She gave birth. He arrived on 3 June 2019.",
        "The baby was delivered on 3 June 2019.",
        "Delivered 03/06/2019 by section.",
        "She was safely delivered on 3 June 2019.",
        "The midwife delivered him on 3 June 2019.",
        "Rose was delivered on 3 June 2019.",
        "Date of delivery: 3/6/19",
        "G2P1, last delivered 04/03/2022",
        "Last delivered 04/03/2022",
        "DOB wrong on system, should be 21/02/2024",
        "Born at the General Infirmary, Clarendon Wing, 15/03/2024",
        "On 22/07/2024 the baby was born.",
        "16/07/2024 - birth of second child",
        "25/07/2024\tShe gave birth to a boy",
        "She had a stillborn daughter 02/02/2018",
        "The birth of second child 08/11/2020",
        "Birth notification: 15/03/2024",
        "He was born in the bath\n03/06/2019",
        "He wanted dates of birth. I only knew hers, 3 June 2019.",
        "He was asked his date of birth. He said 3 June 2019.",
        "The birth mother (12/03/1994) rang.",
        "His birth mother had him on 3 June 2019.",
        "Birth weight on 3 June 2019 was low.",
        "Registered from birth on 3 June 2019.",
        "He was born by section and admitted on 3 June 2019.",
    ],
)
def test_an_unclear_date_is_hidden_and_not_called_a_birth(text):
    """Each of these may well be a real birth."""
    [label] = read_dates_as("REVIEWER", text)
    is_beside_name = "Clarendon Wing" in text
    assert label == "[date]" if is_beside_name else MONTH_ALONE.fullmatch(label)
    assert read_dates_as("PUBLIC", text) == ["[date]"]


@pytest.mark.parametrize(
    "text",
    [
        "DOBs 24/02/2016 & 25/02/2019",
        "Twins born 03/03/2017 and 04/03/2017.",
        "DOB changed from 22/02/2024 to 23/02/2024.",
        "First born 17/02/2015, second 18/02/2018.",
        "Previous deliveries: 13/04/2014 (girl), 16/09/2016 (boy)",
    ],
)
def test_a_date_that_is_listed_with_a_birth_is_hidden_too(text):
    """Nothing announces the second, so it is not called a birth."""
    _, second = read_dates_as("REVIEWER", text)
    assert MONTH_ALONE.fullmatch(second)


@pytest.mark.parametrize(
    "text",
    [
        "Birth weight 3.2kg, weight on 05/08/2024 3.0kg",
        "Admitted to delivery suite 18/07/2024, not in labour.",
        "On 3 May 2024 he said that he was born in Leeds.",
        "On 3 May 2024 the birth mother rang.",
    ],
)
def test_a_date_of_something_else_is_no_question(text):
    """Each has a word of birth nearby."""
    assert read_dates_as("REVIEWER", text) == []


def test_an_age_beside_a_date_is_hidden_and_not_called_a_birth():
    """The two give the birth away, but he was not seen on the day of it."""
    assert read_dates_as("REVIEWER", "Seen on 12 March 2021, aged 11 weeks.") == ["[date and age]"]


@pytest.mark.parametrize(
    ("line", "wanted"),
    [
        ("MALE AT ADDRESS - DEAN HARGREAVES 04/02/1991", ["[date]"]),
        ("Also there: Leanne Pickersgill (17.06.93).", ["[date]"]),
        ("Also there: Edna Pickersgill, 14/09/38.", ["[date]"]),
        ("Also there: Mia Pickersgill 03/05/2024.", ["[date]"]),
        ("See the report of Dr Patel 02/10/2019.", ["[date]"]),
        ("Convicted on 3 May 1980. Dean Hargreaves 04/02/1991 was there.", ["[date]"]),
        ("She took an overdose on 12/05/2013. Kyle Brennan 17/08/2012 was there.", ["[date]"]),
        ("Liam Foley 03/04/1989 is known.\nConviction: Liam Foley 15/08/2015.", ["[date]"] * 2),
        ("Examined by Dr Patel 02/10/2025.", []),
        ("Statement of Leanne Pickersgill 14/10/2025.", []),
        ("Dean Hargreaves was convicted on 04/02/2011.", []),
    ],
)
def test_a_date_after_a_name_is_judged_by_the_other_dates(line, wanted):
    """Long before them it is hidden, though not called a birth, and among them it stays."""
    assert read_dates_as("REVIEWER", LOG.format(line)) == wanted


def test_without_other_dates_only_an_old_one_is_unclear():
    """Nothing in such a record shows a birth."""
    assert read_dates_as("REVIEWER", "Signed: Dr Patel 02/10/2024") == []
    assert read_dates_as("REVIEWER", "Seen with Dean Hargreaves 04/02/1991.") == ["[date]"]


@pytest.mark.parametrize(
    ("written", "wanted"),
    [
        ("14/09/38", (1938, 9, 14)),
        ("02/01/27", (2027, 1, 2)),
        ("03/01/27", (0, 1, 3)),  # tomorrow: an unborn child, or somebody who is nearly 100
        ("14/09/28", (1928, 9, 14)),
        ("Sep-29", (1929, 9, 0)),
        ("14/09/85", (1985, 9, 14)),
    ],
)
def test_a_birth_with_two_digits_is_never_in_the_future(written, wanted):
    """On 2 January 2027."""
    assert birth_dates.read_as_birth(read_date(written), date(2027, 1, 2)) == PartialDate(*wanted)


def test_only_a_due_date_is_told_in_the_future(monkeypatch):
    """A birthday may be the birth or one to come, so it gets no year."""
    monkeypatch.setattr(birth_dates, "get_today", lambda: date(2027, 1, 2))
    assert read_dates_as("REVIEWER", "DOB 14/09/38, EDD 03/05/27. Her birthday is 1/2/39.") == [
        "[date of birth: September 1938]", "[date: May 2027]", "[date: February]",
    ]  # fmt: skip


def test_a_registered_birth_before_1941_is_known_by_two_digits():
    """Wherever it stands."""
    gran = {"label": "Gran", "kind": "person", "names": ["Edna Wardle"], "dob": "1938-09-14"}
    register = load_register(json.dumps({"entries": [gran]}))
    for text in ("The card says 14/09/38.", "The card says 14 Sep 38."):
        assert read_dates_as("REVIEWER", text, register) == ["[date of birth: September 1938]"]
