"""The officer is asked whether an unclear date is a birth, and each answer changes the copies."""

from dataclasses import replace
from functools import partial
from types import SimpleNamespace

import pytest

from services.redaction.domain.dates import birth_dates
from services.redaction.domain.marks.decisions import (
    CERTAIN,
    carry_forward,
    confirm_birth,
    proposed,
)
from services.redaction.domain.marks.term_records import TermDecision
from services.redaction.domain.records import EditionState, ProposalState
from services.redaction.domain.spans import Category, Reason, Span
from tests.builders.journeys.own_documents import words_of
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import OFFICER, make_site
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
        ("accepted", "[date: October 2024]", "[date]"),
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
    assert bench.marks(UNCLEAR)[0]["is_birth"]
    bench.undo(result)
    [mark] = bench.marks(UNCLEAR)
    assert (mark["state"], mark["may_be_birth"]) == ("open", True)


def test_a_birth_that_is_reopened_is_a_question_again(bench):
    """Otherwise a mistaken Yes could only be mended by a Keep, which shows the Panel the day."""
    confirm(bench, UNCLEAR)
    bench.decide(bench.marks(UNCLEAR), "open")
    bench.decide(bench.marks(UNCLEAR), "accepted")
    [mark] = bench.marks(UNCLEAR)
    assert (mark["may_be_birth"], mark["is_birth"]) == (True, False)


@pytest.mark.parametrize("answer", ["rejected", "accepted"])
@pytest.mark.parametrize("reach", [{}, {"scope": "case"}])
def test_an_answer_holds_for_its_own_place_alone(bench, answer, reach):
    """The same day may be a visit in one record and a birth in the next."""
    bench.decide(bench.marks(UNCLEAR), answer, **reach)
    later = bench.another("doc-2", f"The aunt gave birth on {UNCLEAR}.")
    assert later.states(UNCLEAR) == ["open"]
    with bench.site.units() as uow:
        assert uow.count(TermDecision, case=CASE) == 0


def mark_date(text, label, state=ProposalState.OPEN):
    """The mark on the unclear date of a text; an officer decided it unless it is open."""
    start = text.index(UNCLEAR)
    kind = Category.DATE_OF_BIRTH, label, Reason.DIRECT_ID
    span = Span(start, start + len(UNCLEAR), *kind, "dates", 0.5)
    item = SimpleNamespace(id=text, document="doc", case=CASE)
    [mark] = proposed(item, text, [span], b"salt")
    return replace(mark, state=state, decided_by="" if state is ProposalState.OPEN else OFFICER)


def test_a_correction_keeps_an_answer_only_in_the_same_words():
    """Elsewhere it is asked again, and a No never shows a date that is now announced as a birth."""
    asked = mark_date(NOTE, birth_dates.UNCLEAR)
    yes = confirm_birth(asked, OFFICER, None)
    no = mark_date(NOTE, birth_dates.UNCLEAR, ProposalState.REJECTED)
    assert [carry_forward([asked], [answer]) for answer in (yes, no)] == [[yes], [no]]
    reworded = mark_date(f"She gave birth on {UNCLEAR}.", birth_dates.UNCLEAR)
    announced = mark_date(f"He was born on {UNCLEAR}.", birth_dates.BIRTH)
    for answer in (yes, no):
        assert carry_forward([reworded, announced], [answer]) == [reworded, announced]


def test_no_other_mark_can_be_called_a_birth(bench):
    """A name with that label would be written as a date."""
    assert confirm(bench, "Tilly Doyle")["error"]["code"] == "birth-not-asked"


def test_a_date_after_a_name_keeps_the_label_under_which_it_was_taken_out():
    """Release 0.7.0 called it a birth, and a new label would close the approved copies."""
    text = "Kyle Brennan 19/06/1984"
    item = SimpleNamespace(id="item-1", document="doc-1", case=CASE)
    span = Span(13, 23, Category.DATE_OF_BIRTH, birth_dates.BIRTH, Reason.DIRECT_ID, "dates", 0.85)
    [stored] = proposed(item, text, [span], b"salt")
    fresh = proposed(item, text, [span._replace(label=birth_dates.AFTER_A_NAME)], b"salt")
    stored = replace(stored, state=ProposalState.ACCEPTED)
    assert carry_forward(fresh, [stored]) == [stored]
