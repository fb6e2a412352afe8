"""What is withheld from one relative is withheld from those who are added later."""

import pytest

from services.redaction.domain.second_reading.residual import ABOUT_SENTENCES
from services.redaction.handlers.rules.case_rules import CaseRules
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict, Refused
from tests.builders.redaction.room import APPROVER, CASE, OFFICER
from tests.builders.redaction.withholding import (
    ELSEWHERE,
    FATHER,
    MOTHER,
    REGISTER,
    SECRET,
    TEXT,
    copy_for,
    opened,
    reads_it,
    withhold,
    words_of,
)
from tests.builders.redaction.workbench import Bench

AUNT, SIBLING = "FAMILY:Aunt", "FAMILY:Sibling 1"
PAGE = "/documents/doc-1/withhold"


@pytest.fixture
def site(make_database, clock):
    """A disclosure in two documents, withheld from the father; then an aunt is registered."""
    site = opened(make_database, clock, TEXT)
    withhold(site, FATHER)
    site.accept("doc-2", ELSEWHERE)
    aunt = {"label": "Aunt", "kind": "person", "role": "relative", "names": ["Dawn Ledwell"]}
    site.register({**REGISTER, "entries": [*REGISTER["entries"], aunt]})
    site.work()
    return site


@pytest.mark.parametrize("document", ["doc-1", "doc-2"])
def test_a_relative_who_is_added_later_does_not_get_it(site, document):
    """The mother, whom the officer could have ticked and did not, does."""
    site.through(document, AUNT, MOTHER)
    assert [reads_it(site, document, one) for one in (AUNT, MOTHER)] == [False, True]


def test_somebody_who_asks_for_their_records_later_does_not_get_it(site):
    """They were on the register, and nobody was asked about them; typed text is held too."""
    site.hear("requester.changed", request="ask-1", audience=SIBLING, open=True)
    site.through("doc-1", SIBLING)
    assert "bedroom door" not in words_of(copy_for(site, "doc-1", SIBLING))
    reader = Audience.parse(SIBLING)
    assert CaseRules(CASE, site.units, site.vault).find_passages(SECRET, reader)


def test_undoing_its_removal_does_not_show_it_to_those_added_meanwhile(site):
    """Nobody decided anything about the aunt."""
    bench = Bench(site)
    bench.undo(bench.do("unwithhold", passage=bench.view["withheld"][0]["id"]))
    site.through("doc-1", AUNT)
    assert not reads_it(site, "doc-1", AUNT)


def test_two_people_lift_it_for_one_relative(site):
    """The officer once for the case; the second reader with a reason, which its copy shares."""
    for document in ("doc-1", "doc-2"):
        site.through(document, AUNT, FATHER)
    passage = Bench(site).view["withheld"][0]["id"]
    form = {"passage": passage, "audience": AUNT}
    site.browser(APPROVER).post(PAGE, f"{PAGE}/lift", 404, **form)
    assert "Let Aunt read it" in site.browser(OFFICER).get(PAGE)
    site.browser(OFFICER).post(PAGE, f"{PAGE}/lift", **form)
    for document in ("doc-1", "doc-2"):
        with pytest.raises(Conflict, match="risks-unanswered"):
            site.approve(document, AUNT)
        with pytest.raises(Refused, match="own-work"):
            site.answer(document, AUNT, person=OFFICER)
    site.answer("doc-1", AUNT)
    assert {
        one.risk.kind for one in site.look("doc-2", AUNT).risks if one.open_for
    } <= ABOUT_SENTENCES
    site.answer("doc-2", AUNT)
    for document in ("doc-1", "doc-2"):
        site.approve(document, AUNT)
        site.work()
        assert [reads_it(site, document, one) for one in (AUNT, FATHER)] == [True, False]


def test_it_is_not_lifted_for_somebody_from_whom_it_was_withheld_by_name(site):
    """That takes stopping the withholding itself."""
    passage = Bench(site).view["withheld"][0]["id"]
    site.browser(OFFICER).post(PAGE, f"{PAGE}/lift", 409, passage=passage, audience=FATHER)
