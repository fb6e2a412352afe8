"""Telephone numbers in a run of figures: each goes whole, and the dates and times stay."""

import random

import pytest

from services.redaction.domain.detection.overlap import READ_BY_SOME
from tests.builders.detectors.case_register import EMPTY, covered
from tests.builders.detectors.detecting import detect

SPACINGS = (
    "07### ######", "07### ### ###", "07#########", "01### ######", "01### #####", "(01###) ######",
    "011# ### ####", "01#1 ### 0###", "01#1-###-####", "01#1 #######", "020 #### ####",
    "020 7### 0###", "(020) #### ####", "03## ### ####", "+44 7### ######", "+447#########",
    "+44 (0)20 #### ####", "0044 1## ### ####",
)  # fmt: skip
OTHER_FIGURES = (
    "0930", "0800", "0015", "1432", "09:30", "9.30", "14/10/2025", "03/09/25", "02.09.2025",
    "04.03.24", "14-10-2025", "2025-09-03", "02 09 2025", "####", "0###", "###", "##", "######",
)  # fmt: skip
LEADS = ("", "Log ", "Tel: ", "Mobile ", "Ref ", "Mum's numbers are ", "CAD ", "Call at ")


def find_hidden(text: str) -> list[tuple[int, int]]:
    """Return the ranges with figures that a reviewer does not read."""
    hidden = [span[:2] for span in detect(text, EMPTY) if span.category not in READ_BY_SOME]
    return [(start, end) for start, end in hidden if any(map(str.isdigit, text[start:end]))]


def fill(pattern: str, chance: random.Random) -> str:
    """Return a pattern with a figure for each "#"."""
    return "".join(str(chance.randrange(10)) if sign == "#" else sign for sign in pattern)


@pytest.mark.parametrize(
    "marked",
    [
        "Mobile <07700 900840>\n0930 14/10/2025 <07700 900841>",
        "Tel <0113 496 0827>\n0930 14/10/2025 <0113 496 0828>",
        "Log <0930> 14/10/2025 <07700 900832>",
        "0815 03/09/2025 <07700 900804> no answer",
        "0930 14.10.25 <07700 900807>",
        "0930 14-10-2025 <07700 90 08 09>",
        "Mum's numbers are <07700 900716> <07700 900717>",
        "Nan <07700 900716>/<07700 900717>",
        "Nan <020 7946 0720> <020 7946 0721>",
        "Nan <07700 90 07 16> <07700 90 07 17>",
        "Tel: <01924 496718> <07700 900719>",
        "Nan <07700 900716> 09:30",
        "Nan <01924 496718/496719>",
        "Nan <0113 496 0827 ext 204>",
        "Nan <01924 12-03-24>",
        "Nan <+44 07700 900716> <07700 - 900717>",
        "Nan <016977 4403> <016977 4404>",
        "Dial <33 82 16>",
        "She rang on 21 10 25",
        "Nan <0800 120 1600>",
    ],
)
def test_a_run_of_figures_is_cut_into_its_numbers(marked: str) -> None:
    """What stands in angle brackets is hidden as one number, and no other figure is."""
    text = marked.replace("<", "").replace(">", "")
    expected = [part.partition(">")[0] for part in marked.split("<")[1:]]
    assert [text[start:end] for start, end in find_hidden(text)] == expected


def test_a_mistyped_number_keeps_its_area_code_hidden() -> None:
    """The end of a number with a figure too many may read as another, with the time after it."""
    assert covered("Nan 07634 0293110 0015", "07634 0293110", EMPTY)


@pytest.mark.parametrize("seed", range(4))
def test_no_figure_of_a_telephone_number_stays_among_other_figures(seed: int) -> None:
    """A number goes whole, whichever numbers, times and dates stand before and after it."""
    chance = random.Random(seed)
    for _ in range(60):
        text = chance.choice(LEADS)
        figures: set[int] = set()
        for _ in range(chance.choice((2, 3, 4, 6, 24))):
            is_telephone = chance.random() < 0.5
            value = fill(chance.choice(SPACINGS if is_telephone else OTHER_FIGURES), chance)
            if is_telephone:
                figures |= {place for place, sign in enumerate(value, len(text)) if sign.isdigit()}
            text += value + chance.choice("  \t\n")
        hidden = {place for start, end in find_hidden(text) for place in range(start, end)}
        assert figures <= hidden, text


@pytest.mark.parametrize(
    "marked",
    [
        "The aunt left her number as <077009 00 2 66> and the uncle as <07700 9 00 277>.",
        "Nan <0 7 7 0 0 9 0 0 4 1 9>\nAunt <0-7-7-0-0-9-0-0-4-2-0>",
        "Nan <0 7 7 0 0 9 0 0 4 1 9>\nAunt <0 7 7 0 0 9 0 0 4 2 0>",
        "She wrote <+44 7 7 0 0 9 0 0 4 1 9>, <07700   900419> and <0 1632 96 02 88>.",
        "She gave me <0 1 6 3 2 9 6 0 2 8 8> for the aunt.",
        "Tel: <0 1 2 1 4 2 3 0 1 1 2>",
        "Scores 0 1 2 1 0 3 2 1 0 1 2",
        "Day 1 2 3 4 5 6 7 8 9 10 11\nPain 0 7 7 5 4 6 3 2 2 1 0",
        "Pain 2 0 7 7 5 4 6 3 2 2 1 0 1",
        "Pain\t0\t7\t7\t5\t4\t6\t3\t2\t2\t1\t0",
        "Gained 0.7 1.2 1.5 2.2 3.1 4",
        "Absent on 07 14 21 28 4 11",
        "Fed 0730 120 3 150",
        "Minutes 0 15 30 45 60 90",
    ],
)
def test_a_number_in_any_spacing_goes_and_a_row_of_figures_stays(marked: str) -> None:
    """Scores, weights, days and times have eleven figures too."""
    test_a_run_of_figures_is_cut_into_its_numbers(marked)
