"""A number that one document shows to be an identifier is hidden in every copy of the case."""

import pytest

from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]

TEXTS = {"source": "Operator: 730915", "other": "It was passed on by 730915 at once."}


def list_marks(case, name):
    """The state of each mark of a document, by its words."""
    view = case.ask_about(name, "officer", "GET", "/workbench")
    states = {mark["id"]: mark["state"] for mark in view["marks"]}
    values = [value for group in view["groups"] for value in group["values"]]
    return {value["text"]: [states[mark] for mark in value["marks"]] for value in values}


@pytest.mark.parametrize("order", [("source", "other"), ("other", "source")])
def test_a_number_is_proposed_in_every_document_before_anybody_decides(case, order):
    """So a document that is sent on first does not show it."""
    for name in order:
        case.upload(name, TEXTS[name])
    case.share("other")
    assert "passed on by [number] at once" in case.read("other")


def test_a_number_that_was_kept_is_sought_no_more(case):
    """The officer has said that it identifies nobody."""
    for name, text in TEXTS.items():
        case.upload(name, text)
    assert list_marks(case, "other") == {"730915": ["open"]}
    case.decide("source", "730915", "rejected", scope="here")
    assert list_marks(case, "other") == {}


@pytest.mark.parametrize(
    ("source", "number"), [("PC 2750 attended.", "2750"), ("Mosaic ID 48250", "48250")]
)
def test_a_dose_that_equals_an_identifier_is_asked_about(case, source, number):
    """It does not follow the decision for the whole case, and the officer can keep it."""
    case.upload("source", source)
    case.upload("other", f"She was given {number} units a day.")
    [words] = list_marks(case, "source")
    case.decide("source", words, "accepted", scope="case")
    assert list_marks(case, "other") == {number: ["open"]}
    case.decide("other", number, "rejected", scope="here")
    case.share("other")
    assert f"given {number} units" in case.read("other")


def test_a_sum_of_money_does_not_go_with_a_short_identifier(case):
    """The same figures without a currency sign are still asked about."""
    case.upload("source", "Pupil number: 731")
    case.upload("sum", "The arrears were £731 by then.")
    case.upload("bare", "It was filed under 731 by then.")
    case.decide("source", "731", "accepted", scope="case")
    assert list_marks(case, "sum") == {}
    assert "731" in list_marks(case, "bare")
    case.share("sum")
    assert "£731" in case.read("sum")


def test_a_day_or_month_of_birth_in_its_own_cell_is_sought_nowhere_else(case):
    """By itself it tells nothing, and the same figures are counts and other dates."""
    other = "There were 14 visits by 19 Jun 2026 and 14/11/2026, and 11 calls."
    case.upload("source", "Name\tDOB_DD\tDOB_MM\nKyle Brennan\t19\tJun\nJo Bloggs\t14\t11\n")
    case.upload("other", other)
    for part in ("Jun", "14", "11"):
        assert case.decide("source", part, "accepted", scope="case")["error"] is None
    assert set(list_marks(case, "other")) == {"19 Jun 2026", "14/11/2026"}
    case.share("other")
    assert other in " ".join(case.read("other").split())
