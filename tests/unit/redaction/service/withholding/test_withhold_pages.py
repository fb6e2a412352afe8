"""Withholding through the forms: the officer's page, and the second reader's questions."""

import re

import pytest

from services.redaction.handlers.deciding.withholding import passages as withholding
from tests.builders.redaction.room import APPROVER, OFFICER
from tests.builders.redaction.site import make_site, submitted_paper
from tests.builders.redaction.withholding import FATHER, MOTHER, REGISTER, SECRET, TEXT, opened

PAGE = "/documents/doc-1/withhold"
RELEASE = f"/documents/doc-1/release?audience={FATHER}&audience={MOTHER}"
NOTE = TEXT + b"\n\nA neighbour rang about <b>noise</b>."


@pytest.fixture
def site(make_database, clock):
    """A document with a disclosure and a neighbour's report."""
    return opened(make_database, clock, NOTE)


def passages(site):
    """What is withheld."""
    return site.do(withholding.passages_of, site.review("doc-1"))


def test_an_officer_withholds_by_first_and_last_words_and_gives_it_back(site):
    """Bad input is told and kept; sending the form twice withholds once."""
    officer = site.browser(OFFICER)
    page = officer.post(PAGE, PAGE, 422, what="words", first="not in there")
    for told in ("not in there<", "are not in the document", "Choose whom", "Choose why"):
        assert told in page
    form = {"what": "words", "audience": FATHER, "reason": "disclosure"}
    assert "appear in 2 places" in officer.post(PAGE, PAGE, 422, first="that", last="x", **form)
    assert "do not follow" in officer.post(PAGE, PAGE, 422, first="Oscar", last="school", **form)
    for _ in range(2):
        page = officer.post(PAGE, PAGE, first="oscar thornber", last="he shouted", **form)
    assert SECRET[:-1] in page
    (passage,) = passages(site)
    assert "Nothing is withheld" in officer.post(PAGE, PAGE, remove=passage.id)
    assert "is not withheld" in officer.post(PAGE, PAGE, 409, remove=passage.id)
    assert "The whole document</h3>" in officer.post(PAGE, PAGE, **form | {"what": "whole"})


def test_the_second_reader_withholds_one_passage_and_answers_for_the_other(make_database, clock):
    """In a paper. Half an answer keeps nothing; who withheld at approval still approves."""
    site = make_site(make_database, clock)
    site.open_case(REGISTER)
    submitted_paper(site, "doc-1", NOTE)
    approver = site.browser(APPROVER)
    page = approver.get(RELEASE)
    assert "[Sibling 1] told a teaching assistant" in page
    assert "&lt;b&gt;noise" in page
    told, rang = re.findall(r'name="reported" value="(\w+)"', page)
    form = {"reported": [told, rang], f"withhold-{told}": [FATHER]}
    page = approver.post(RELEASE, RELEASE, 422, **form)
    assert "Choose why the passage is withheld" in page
    assert "Choose a reason: what a child" in page
    form |= {f"why-{told}": "disclosure", f"reason-{told}": "known-to-recipient"}
    for_all = {"reason-reported": "known-to-recipient"}
    assert "Choose a reason: what a child" in approver.post(
        RELEASE, RELEASE, 422, **form, **for_all
    )
    form[f"reason-{rang}"] = "known-to-recipient"
    half = {f"why-{rang}": "informant"}
    assert "Choose who to withhold" in approver.post(RELEASE, RELEASE, 422, **form, **half)
    assert not passages(site)

    assert "Approve for" in approver.post(RELEASE, RELEASE, **form)
    (passage,) = passages(site)
    assert (passage.audiences, passage.reason) == ((FATHER,), "disclosure")
    assert len(site.approve("doc-1", FATHER, MOTHER)) == 2
    assert "Stop withholding" in approver.get(PAGE)
    assert "Stop withholding" not in site.browser(OFFICER).get(PAGE)
