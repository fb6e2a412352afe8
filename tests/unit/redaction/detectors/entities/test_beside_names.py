"""A label takes nothing that only stands beside a name, and a wrong guess does not spread."""

import json

import pytest

from services.redaction.domain.detection.overlap import DETAILS
from services.redaction.domain.register.entries import load_register
from tests.builders.detectors.detecting import detection

PEOPLE = {"Child A": "Tamsin Holdcroft", "Father": "John Neil Holdcroft"}
REGISTER = json.dumps(
    {"entries": [{"label": k, "kind": "person", "names": [v]} for k, v in PEOPLE.items()]}
)


def bracket(text: str) -> str:
    """The text with brackets around what a reviewer does not read."""
    for span in reversed(detection()(text, load_register(REGISTER))):
        if span.category not in DETAILS:
            text = f"{text[: span.start]}[{text[span.start : span.end]}]{text[span.end :]}"
    return text


def check(marked: str) -> None:
    """Detection takes exactly what is in brackets."""
    assert bracket(marked.replace("[", "").replace("]", "")) == marked


@pytest.mark.parametrize(
    "marked",
    [
        "She has hepatitis C. [Brenda Tattersall] was told.",
        "He lacks vitamin D. [John Holdcroft] will buy it.",
        "He lacks vitamin D. [Tattersall] said so.",
        "It rose to 39.1°C. [Brenda] gave her water.",
        "She got a B. [Tamsin] was glad.",
        "They spoke of Child B. [Brenda Tattersall] agreed.",
        "R V [HOLDCROFT]",
        "Represents [Tarnby Parish Council] on the panel",
        "[tamsin] hid behind the door and [oliver] hid behind her",
        "emailed school nurse [brenda] about it",
        "'A' DOB [2012]\n'C' DOB [2019]",
        "[Dana Oakes] ([DO]) chaired. DO NOT RESUSCITATE. [DO] TO PHONE.",
        "The form says [JO PLATT] NÉE [HOLT].",
    ],
)
def test_what_stands_beside_a_name_stays(marked):
    """A letter, a verb or a post is evidence."""
    check(marked)


@pytest.mark.parametrize(
    "marked",
    [
        "Seen by [K. Thomas] and [A. James Tattersall].",
        "She told him. [K. Thomas] rang.",
        "Her mother [B. Tattersall] rang.",
        "It was [Mr K. John Holdcroft] who came.",
        "[J. Neil Holdcroft] came.",
        "[R. V. Tattersall] came.",
    ],
)
def test_an_initial_goes_with_its_name(marked):
    """Also before a surname that is a first name too, and before a registered middle name."""
    check(marked)


@pytest.mark.parametrize(
    ("heading", "below", "is_hidden"),
    [("Term", "Spring", False), ("Sibling", "Spring", True), ("Collected", "Mum", True)],
)
def test_filling_a_cell_makes_no_name(has_model, heading, below, is_hidden):
    """A first name among everyday words is one of them, unless the column is of people."""
    text = f"Pupil\t{heading}\tPresent\nTamsin Holdcroft\tAutumn\t91\nTamsin Holdcroft\t{below}\t66"

    assert ("[Autumn]" in bracket(text)) == is_hidden or not has_model
