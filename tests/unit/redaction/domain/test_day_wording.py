"""What a paper's copy says in place of a day. The sentences are model-written."""

from dataclasses import replace

import pytest

from services.redaction.detectors.base import _without_judge, detect
from services.redaction.domain.papers.wording import reword
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.register.entries import DateStyle, Register
from services.redaction.domain.spans import Category, Replacement
from shared.domain.copies.audience import Audience, AudienceKind

REGISTER = Register(case="case-1")


def publish(text, register=REGISTER):
    """Return a text as the public reads it when each offer for a date is taken."""
    dates = {Category.DATE, Category.DATE_OF_BIRTH}
    spans = [span for span in _without_judge(detect)(text, register) if span.category in dates]
    labels = [Replacement(span.start, span.end, "[date]") for span in spans]
    reading, public = Reading("txt", text, ()), Audience(AudienceKind.PUBLIC)
    reworded = reword(reading, labels, spans, {}, public, register)
    for place in reversed(reworded.written):
        words = place.text[1:-1] if place.text in reworded.plain else place.text
        text = text[: place.start] + words + text[place.end :]
    return text


@pytest.mark.parametrize(
    ("written", "read"),
    [
        ("Nobody came on 12 August 2026.", "Nobody came on a day in August 2026."),
        ("Nobody came on\n12 August 2026.", "Nobody came on\na day in August 2026."),
        ("On the 12th of August she fell.", "On a day in August she fell."),
        ("On the 12 August Mother made contact.", "On a day in August Mother made contact."),
        ("On the 12 August staff rang.", "On a day in August staff rang."),
        ("It was due by the 12 August.", "It was due by a day in August."),
        ("Nobody came after 12 August.", "Nobody came after a day in August."),
        ("Nobody has come since 12 August.", "Nobody has come since a day in August."),
        ("Nobody came until 12 August.", "Nobody came until a day in August."),
        ("Nobody came from 12 August onwards.", "Nobody came from a day in August onwards."),
        ("It was booked for 12 August.", "It was booked for a date in August."),
        ("It was on or about 12 August.", "It was on or about a date in August."),
        ("A letter dated 12/08/2026 came.", "A letter dated a day in August 2026 came."),
        ("Seen 12 August at home.", "Seen on a day in August at home."),
        ("She suggested 12 August.", "She suggested a day in August."),
        ("12 August 2026 was hot.", "A day in August 2026 was hot."),
        ("The 12 August was hot.", "A day in August was hot."),
        ("Visit\t12 August 2026\tMissed", "Visit\tA day in August 2026\tMissed"),
        ("One visit (12 August) was missed.", "One visit (a day in August) was missed."),
        ("Last Friday, 8 January, she fell.", "On a day in January, she fell."),
        ("Reply by next Friday, 8 January.", "Reply by a day in January."),
    ],
)
def test_a_day_stays_a_day(written, read):
    """Whatever word leads to it."""
    assert publish(written) == read


@pytest.mark.parametrize(
    ("written", "read"),
    [
        ("between 3 and 10 August 2026", "between two dates in August 2026"),
        ("between the 3rd and the 10th of August", "between two dates in August"),
        ("between 3 August and 10 August", "between a day in August and another day in August"),
        ("between 28 July and 3 August", "between a day in July and a day in August"),
        ("from 3 to 10 August", "from a day in August to a later day that month"),
        ("from 3-10 August", "from a day in August to a later day that month"),
        ("from 28 July until 3 August 2026", "from a day in July until a day in August 2026"),
        ("on 12-14 March 2024", "on some days in March 2024"),
        ("in the period 12 to 14 March", "in the period of some days in March"),
        ("on the night of 3/4 August 2026", "on the night of a day in August 2026"),
        ("on 3, 5 and 9 August 2026", "on three dates in August 2026"),
        ("on 3-5 and 9 August 2026", "on some days in August 2026"),
        ("on 3 or 4 August", "on a day in August or a later day that month"),
        ("on 3 July and 5 August", "on a day in July and a day in August"),
        ("in the 3-10 August period", "in [date] period"),
    ],
)
def test_several_days_do_not_become_their_month(written, read):
    """The label stays where no plain words would be true."""
    assert publish(f"Nobody came {written}.") == f"Nobody came {read}."


@pytest.mark.parametrize(
    ("written", "read"),
    [
        ("The 12 August visit was late.", "The August visit was late."),
        ("It arose on the 12th August home visit.", "It arose on the August home visit."),
        ("It arose at the 12/08/2026 ward round.", "It arose at the August 2026 ward round."),
        ("Nobody read her 12 August letter.", "Nobody read her August letter."),
        ("There was a 12 August deadline.", "There was an August deadline."),
        ("They told her 12 August was too late.", "They told her a day in August was too late."),
    ],
)
def test_a_day_that_only_names_an_event_gives_its_month(written, read):
    """Such a month says which event is meant, and not how long anything lasted."""
    assert publish(written) == read


def test_births_and_seasons_name_no_day():
    """A birth gives its year, and a register may ask for seasons."""
    seasons = replace(REGISTER, dates=((AudienceKind.PUBLIC, DateStyle.SEASON),))

    assert publish("She was born on 11 February 2023.") == "She was born in 2023."
    assert publish("She fell on 12 September 2024.", seasons) == "She fell in autumn."
    assert publish("Ill from 2 to 4 October 2024.", seasons) == "Ill in autumn."
    assert publish("Ill before 4 October 2024.", seasons) == "Ill before a day in autumn."
