"""A number that is hidden as an identifier is hidden wherever else its file has it."""

import pytest

from services.redaction.domain.detection.overlap import READ_BY_SOME
from tests.builders.detectors.case_register import EMPTY
from tests.builders.detectors.detecting import detect


def list_after(first_line, second_line):
    """What is hidden from everybody in the second line, and what is only listed there."""
    text = f"{first_line}\n\n{second_line}"
    found = detect(text, EMPTY)
    hidden = [span for span in found if span.category not in READ_BY_SOME]
    return tuple(
        [text[span.start : span.end] for span in spans if span.start > len(first_line)]
        for spans in (hidden, found.listed)
    )


@pytest.mark.parametrize(
    ("source", "line", "number"),
    [
        ("Operator: 730915", "it was passed on by 730915 at once", "730915"),
        ("Mosaic ID 48213", "see 48213 for the rest", "48213"),
        ("Mosaic ID 48213", "the rest is under 48213.", "48213"),
        ("Tel: 555 2965", "try 5552965 after six", "5552965"),
        ("Hospital No: K447190", "the notes say 447190 on top", "447190"),
        ("Staff no 730915", "it was saved under 730915.pdf by them", "730915"),
        ("Case number 730915", "it shows as 730,915 in the sheet", "730,915"),
        ("PNC ID: 09/448120K", "Checks on 448120K show markers.", "448120K"),
        ("PC 6674 attended.", "it was closed by 6674", "6674"),
        ("PC 6674 Marsh attended.", "it was closed by 6674", "6674"),
    ],
)
def test_a_number_goes_where_no_label_announces_it(source, line, number):
    """However it is spaced, and whichever comes first."""
    assert list_after(source, line)[0] == [number]
    text = f"{line}\n\n{source}"
    assert number in [text[span.start : span.end] for span in detect(text, EMPTY)][:1]


@pytest.mark.parametrize(
    ("source", "line", "number"),
    [
        ("PC 2750 attended.", "she was given 2750 mg a day", "2750"),
        ("PC 1430 attended.", "the call ended 1430", "1430"),
        ("Operator: 250", "the dose is 250 twice a day", "250"),
        ("Mosaic ID 48250", "he was given 48250 units", "48250"),
        ("Case no: 3396", "she weighed 3396 at birth", "3396"),
    ],
)
def test_a_number_that_may_be_a_quantity_is_only_listed(source, line, number):
    """A dose, a time and a weight stay until a person says otherwise."""
    hidden, listed = list_after(source, line)
    assert hidden == []
    assert number in listed


@pytest.mark.parametrize("line", ["it was 14/10/25 by then", "a ratio of 0.141025", "at 14:10:25"])
def test_a_day_a_fraction_or_a_time_with_the_same_figures_is_no_mention(line):
    """Their signs say what they are."""
    assert list_after("Staff no 141025", line)[0] == []
