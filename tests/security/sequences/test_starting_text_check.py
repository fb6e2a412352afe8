"""The text that a rapid review starts with goes through the paper's real check."""

from datetime import date

import pytest

from services.intake.domain.rapid_review.starting_sentences import (
    LabelledPerson,
    describe_child,
    describe_family,
    describe_incident,
    join_words,
)
from services.intake.people.records import AgencyKind
from shared.domain.organisations.agency_kinds import describe_agencies
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import PaperCheck

__all__ = ["case", "exchange"]

INCIDENT = date(2024, 10, 28)
RELATIVES = [
    LabelledPerson("Mother", date(1999, 5, 3), None, {}),
    LabelledPerson("Father B", date(1990, 1, 8), None, {}),
    LabelledPerson("Sibling 1", date(2023, 9, 1), None, {}),
    LabelledPerson("Mother's partner", None, None, {}),
    LabelledPerson("Maternal grandmother", None, None, {}),
]
NAMES = ("Erin Voss", "Ian Quill", "Sam Voss", "Tom Yardley", "Una Voss")


@pytest.mark.parametrize(
    ("born_on", "ethnicity"),
    [
        (date(2022, 2, 11), "White British"),
        (date(2024, 3, 11), "Gypsy or Irish Traveller"),
        (date(2024, 10, 20), "White and Black Caribbean"),
        (date(2024, 12, 1), "Roma"),
    ],
)
@pytest.mark.parametrize("has_exact_dates", [True, False])
def test_the_starting_text_causes_no_warning(case, born_on, ethnicity, has_exact_dates):
    """Only the incident's day is asked about, and only in a case that counts days from it."""
    if has_exact_dates:
        case.announce("exact-dates.chosen")
    path = f"/cases/{case.id}/register"
    known = case.ask("officer", "GET", path)
    register = known["register"] | {"incident": INCIDENT.isoformat()}
    register["entries"][0]["dob"] = born_on.isoformat()
    # The starting text takes its labels from the register, so each relative must be on it.
    registered = {entry["label"] for entry in register["entries"]}
    register["entries"] += [
        {"label": relative.label, "kind": "person", "role": "relative", "names": [name]}
        for relative, name in zip(RELATIVES, NAMES, strict=True)
        if relative.label not in registered
    ]
    case.ask("officer", "PUT", path, json={"base_version": known["version"], "register": register})
    case.settle()
    answers = {"sex": "female", "part": "harmed", "disability": "yes", "ethnicity": ethnicity}
    child = LabelledPerson("Child A", born_on, None, answers)
    paragraphs = (
        describe_child(child, INCIDENT),
        describe_family(RELATIVES, INCIDENT),
        describe_incident([child], INCIDENT, "family-home"),
        f"We asked for records from {join_words(describe_agencies([*AgencyKind, 'health']))}.",
    )
    case.upload("paper-review", "\n\n".join(paragraphs), own_purpose="rapid-review")
    expected = [] if has_exact_dates else ["28 October 2024"]
    assert list(PaperCheck(case, "paper-review").lines) == expected
