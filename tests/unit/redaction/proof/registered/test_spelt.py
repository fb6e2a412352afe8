"""The verifier stops a registered name or postcode that is spelt out, and no mere letters."""

import json

import pytest

from services.redaction.domain.register.entries import load_register
from services.redaction.engine.detection.detectors import detection
from services.redaction.proof.registered.needles import derive
from services.redaction.proof.registered.register import read_values
from services.redaction.proof.registered.search import View, search

CHILD = {"label": "Child A", "kind": "person", "role": "child", "names": ["Anna Brannigan"]}
REGISTER = json.dumps({"entries": [CHILD | {"addresses": ["7 Tenter Croft, WF13 9ZZ"]}]})


def find_forms(text: str) -> set[str]:
    """Return the forms for which the reviewer's copy would be stopped."""
    needles = derive(read_values(REGISTER, "REVIEWER"))
    return {needle.form for needle in search(needles, View("here", text))}


@pytest.mark.parametrize(
    ("spelt", "form"),
    [
        ("B, R, A, double N, I, G, A, N", "brannigan"),
        ("B, R, A, N, N,\nI, G, A, N", "brannigan"),
        ("Bravo Romeo Alpha double November India Golf Alpha November", "brannigan"),
        ("A for apple, N, N, A", "anna"),
        ("W F one three, nine Z Z", "wf139zz"),
        ("Whiskey Foxtrot thirteen nine double Zulu", "wf139zz"),
    ],
)
def test_a_value_that_is_spelt_out_is_stopped_unless_detection_has_taken_it(spelt, form):
    """Detection proposes all of it, so that a copy can be made."""
    text = f"That is {spelt}, thank you."
    assert form in find_forms(text)
    spans = detection()(text, load_register(REGISTER))
    assert [text[span.start : span.end] for span in spans] == [spelt]


@pytest.mark.parametrize(
    "text",
    ["A\tN\tN\tA", "A\nN\nN\nA", "Marks: P, A, N, N, A, P", "One, two, three, four", "Y, N, N, Y"],
)
def test_letters_that_stand_each_for_itself_stop_nothing(text):
    """A table's marks may spell a short name by chance."""
    assert not find_forms(text)
