"""What identifies nobody stays, and its twin that does goes."""

import pytest

from services.redaction.detectors.base import detect
from services.redaction.domain.detection.overlap import READ_BY_SOME
from services.redaction.domain.register.entries import load_register

LOG = "Time\t{}\tNote\n0130\t148\tquiet\n0200\t156\tawake\n0730\t171\tfed"
MARKS = "Member\t04/03/2025\t15/04/2025\nJoy Platt\tP\tP\nPeter Long\tA\tP"
TAKEN = {
    "End of Year Report 2031/32": [],
    "Crime report no. 2031/32": ["2031/32"],
    LOG.format("Pulse"): [],
    LOG.format("Operator"): ["148", "156", "171"],
    MARKS: ["Joy Platt", "Peter Long"],
    "ID\tAction\tDue\nB1\tAsk the GP Practice\tsoon\nB2\tHold a meeting\tlater": [],
    "First name:\tLast name:\nAddress:\tPrevious Name(s):": [],
    "She stayed at Fox and Goose, Little Harnby, Thirsk YO7 9ZZ": [
        "Fox and Goose, Little Harnby, Thirsk",
        "YO7 9ZZ",
    ],
    "Tariq Rahman, Far Meadow, Thirsk YO7 9ZZ": ["Tariq Rahman", "Far Meadow, Thirsk", "YO7 9ZZ"],
    "CHECK ON SUGDEN/DARREN/03021990 SHOWS": ["SUGDEN", "DARREN", "03021990"],
}


@pytest.mark.parametrize("text", TAKEN)
def test_only_what_identifies_is_taken_from_a_reviewer(text):
    """By the rules alone."""
    spans = detect(text, load_register('{"entries": []}'))
    assert [text[s.start : s.end] for s in spans if s.category not in READ_BY_SOME] == TAKEN[text]
