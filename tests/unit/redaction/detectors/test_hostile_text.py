"""Numbers, dates, streets, relations and events cost the same for each character, whatever the text."""

import re
import time
from collections.abc import Callable

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from services.redaction.detectors.entities.places.streets import addresses
from services.redaction.detectors.entities.proper import ProperNameDetector
from services.redaction.detectors.entities.span_extension import completed
from services.redaction.detectors.entities.traits import traits
from services.redaction.detectors.quasi.events import EventDetector
from services.redaction.detectors.quasi.relations import RelationDetector
from services.redaction.detectors.structured.dates.detector import DateDetector
from services.redaction.detectors.structured.identifiers.codes import CodeDetector
from services.redaction.detectors.structured.identifiers.detector import IdentifierDetector
from services.redaction.detectors.structured.identifiers.illegible import UnreadDetector
from services.redaction.domain.spans import Span
from shared.text.folding import fold
from tests.builders.detectors.case_register import CASE
from tests.builders.detectors.detecting import detect

pytestmark = pytest.mark.rules_alone("it measures the rules' own cost")

RULES: dict[str, Callable[[str], list[Span]]] = {
    "identifiers": lambda text: list(IdentifierDetector().find(text, CASE)),
    "dates": lambda text: list(DateDetector().find(text, CASE)),
    "relations": lambda text: list(RelationDetector().find(text, CASE)),
    "events": lambda text: list(EventDetector().find(text, CASE)),
    "streets": lambda text: list(addresses(text)),
    "traits": lambda text: list(traits(text)),
    "codes": lambda text: list(CodeDetector().find(text, CASE)),
    "names": lambda text: list(completed(text, ProperNameDetector().find(text, CASE))),
    "layout": lambda text: detect(text, CASE, ()),
    "unread": lambda text: list(UnreadDetector().find(text, CASE)),
}
UNITS = [
    "1", "12 ", "1-", "1/", "12/3/", "9 9", "A1", "A1 ", "AB12 ", "AB/", "a1/", "0", "07700 ", "+44", "(0", "no ", "ref: ", "no. 1 ",
    "@", "a@", "a.", "a@b.", "[at]", "www.", "://", ".co", ":", "0:", "a:b:", "snap ", "snap 1", "///", "a-", "!", "1.1111,", "-", "2 ",
    "May ", "1 May ", "1st ", "the 1st ", "1 and ", "19", "2019 ", "2019-", "5 years ", "old ", "aged 5 ", "aged ", "age ", "birthday ",
    "5 years and ", "first birthday ", "turned 5 ", "born ", "third of ", "twenty ", "1+1", "38+2 ", "1 street ", " st", "12 a b c ", "flat ",
    "address: ", "address:a;", "caravan at ", "plot nos. 1, ", "EUR ", "1 EUR ", "1 euros ", "is a clerk ", "worked as a ", "mother's ",
    "maternal ", "half-", "twin ", "one of ", "first of two ", "the only ", "the first child ", "house fire ", "reported in the ", "front page of the ",
    "a ", "A ", "\n", " ", "x", "dob: ", "dob1?", "nhs no: 9?a ",
    "Jo Li ", "A. ", "de la ", "Van Bo ", "by Ada Rao, ", "AB-1.", "1...", "0 1 / ", "A1AB-1.-", "a  ", " \r", "> ",
    "words that fill a line to its end at 1/\n",
]  # fmt: skip
SHORT, TIMES = 1_500, 16  # characters, and how much longer the long text is
LEEWAY = 3  # a cost that grows with the square would need 16
TOO_SMALL_TO_TELL = 0.02  # seconds


def _cost(rule: Callable[[str], list[Span]], text: str) -> float:
    began = time.thread_time()
    rule(text)
    return time.thread_time() - began


def _grows_in_step(rule: Callable[[str], list[Span]], unit: str) -> bool:
    """Whether a longer row costs as much more as it is longer, however fast the machine is.

    One calm turn shows it: other work on the machine only ever adds to a cost. Each turn has a
    text of its own, because what was just read may be remembered.
    """
    rule(unit * 8)  # what is loaded at first use would flatter the long row
    counts = range(SHORT // len(unit), SHORT // len(unit) + 4)
    return any(
        _cost(rule, unit * count * TIMES)
        < LEEWAY * TIMES * _cost(rule, unit * count) + TOO_SMALL_TO_TELL
        for count in counts
    )


def test_a_pattern_that_tries_again_from_every_character_is_noticed() -> None:
    """The measure below can fail."""
    careless = re.compile(r"a+b")

    def rule(text: str) -> list[Span]:
        careless.search(text)
        return []

    assert not _grows_in_step(rule, "a")


@pytest.mark.parametrize("unit", UNITS)
@pytest.mark.long
def test_a_long_row_of_one_thing_costs_in_step_with_its_length(unit: str) -> None:
    """No pattern tries the same characters again and again."""
    assert [name for name, rule in RULES.items() if not _grows_in_step(rule, unit)] == []


@settings(max_examples=60, deadline=None)
@given(st.lists(st.sampled_from(UNITS), min_size=1, max_size=5), st.sampled_from(sorted(RULES)))
def test_any_repeated_mixture_costs_in_step_with_its_length(units: list[str], name: str) -> None:
    """Mixtures of the pieces that patterns are made of stay linear too."""
    assert _grows_in_step(RULES[name], "".join(units))


def _notes(first: int, count: int) -> str:
    """Notes that no other call gives, because what was just read may be remembered."""
    lines = (
        f"{n % 28 + 1:02}/03/2021 14:{n % 60:02} PC {1000 + n} attended 14 Larch Grove. NHS No: 999 {n % 1000:03} {1000 + n % 9000}. "
        f"Mother's ex-partner rang 07700 900{n % 1000:03}; aged 5; LCS {2_000_000 + n}, HD1 2TA.\n"
        for n in range(first, first + count)
    )
    return fold("".join(lines)).text


@pytest.mark.parametrize("name", sorted(RULES))
@pytest.mark.long
def test_cost_grows_with_the_text_and_no_faster(name: str) -> None:
    """Eight times the text takes about eight times the time, not sixty-four."""
    rule = RULES[name]
    rule(_notes(0, 400))
    once = min(_cost(rule, _notes(1000 * n, 400)) for n in (1, 2, 3))
    longer = min(_cost(rule, _notes(10_000 * n, 3200)) for n in (1, 2, 3))
    assert longer < 24 * once + 0.05
