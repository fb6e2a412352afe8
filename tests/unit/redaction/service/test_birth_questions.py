"""The officer is asked whether an unclear date is a birth, and each answer changes the copies."""

from functools import partial

import pytest

from services.redaction.domain.decisions import CERTAIN
from services.redaction.domain.records import EditionState
from tests.builders.journeys.own_documents import words_of
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import make_site
from tests.builders.redaction.withholding import copy_for
from tests.builders.redaction.workbench import Bench

CHILD = {"label": "Child A", "kind": "person", "role": "child", "names": ["Tilly Doyle"]}
NOTE = "She spoke of the birth on 2 October 2024. Tilly Doyle was seen on 4 October 2024."
UNCLEAR = "2 October 2024"


@pytest.fixture
def bench(make_database, clock):
    """An officer at the note. The incident was on 12 October 2024."""
    site = make_site(make_database, clock, really_prove=True)
    read = site.consumers["document.accepted"]
    site.consumers["document.accepted"] = partial(read, certain=CERTAIN)
    site.open_case({"case": CASE, "incident": "2024-10-12", "entries": [CHILD]})
    site.accept("doc-1", NOTE.encode())
    return Bench(site)


def confirm(bench, words):
    """Send the answer that these words are a birth, and give the result."""
    marks = {mark["id"]: mark["state"] for mark in bench.marks(words)}
    [result] = bench.send({"op": "confirm-birth", "marks": marks})
    return result


def test_only_the_unclear_date_is_asked_about(bench):
    """It is a doubt, so taking out the clear matches does not sweep it along."""
    [waiting] = [mark for mark in bench.view["marks"] if mark["state"] == "open"]
    assert NOTE[waiting["start"] : waiting["end"]] == UNCLEAR
    assert (waiting["may_be_birth"], waiting["doubt"]) == (True, True)


@pytest.mark.parametrize(
    ("answer", "reviewer", "panel"),
    [
        ("birth", "[date of birth: October 2024]", "[date of birth: October 2024]"),
        ("rejected", UNCLEAR, "[Day 0 - 10]"),
        ("accepted", "[date]", "[date]"),
    ],
)
def test_each_answer_gives_its_own_copies(bench, answer, reviewer, panel):
    """A date that is no birth is still counted for the Panel, or it would give Day 0 away."""
    site = bench.site
    if answer == "birth":
        assert confirm(bench, UNCLEAR)["error"] is None
    else:
        bench.decide(bench.marks(UNCLEAR), answer, scope="here")
    site.decide_all("doc-1")
    site.submit("doc-1")
    for audience in ("REVIEWER", "PANEL"):
        site.answer("doc-1", audience)
        site.approve("doc-1", audience)
    site.work()

    assert len(site.editions("doc-1", EditionState.PROVED)) == 2
    assert f"the birth on {reviewer}" in words_of(copy_for(site, "doc-1", "REVIEWER"))
    assert f"the birth on {panel}" in words_of(copy_for(site, "doc-1", "PANEL"))


def test_an_answer_can_be_undone(bench):
    """The question is asked again."""
    result = confirm(bench, UNCLEAR)
    assert "may_be_birth" not in bench.marks(UNCLEAR)[0]
    bench.undo(result)
    [mark] = bench.marks(UNCLEAR)
    assert (mark["state"], mark["may_be_birth"]) == ("open", True)


def test_no_other_mark_can_be_called_a_birth(bench):
    """A name with that label would be written as a date."""
    assert confirm(bench, "Tilly Doyle")["error"]["code"] == "birth-not-asked"
