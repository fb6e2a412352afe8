"""A correction closes every earlier version at once, and takes over from the nearest one read."""

import pytest

from services.redaction.domain.records import EditionState, ProposalState, ReviewState
from services.redaction.handlers.rules.case_table.word_rules import load_decisions
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.domain.errors import Unavailable
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import reading_site
from tests.builders.redaction.workbench import Bench

SECRET = "the bedroom door was locked at night"
NOTE = f"Amelia lives at Larch Grove. She said that {SECRET}. School is going well."


@pytest.fixture
def site(make_database, clock):
    """A note that is with the reviewer, without its address and with a passage withheld."""
    site = reading_site(make_database, clock)
    site.accept("doc-1", NOTE.encode())
    site.add_words("doc-1", "Larch Grove")
    bench, start = Bench(site), NOTE.index(SECRET)
    place = {"item": bench.item, "start": start, "end": start + len(SECRET)}
    bench.do("withhold", **place, audiences=["PANEL"], reason="harm")
    site.through("doc-1")
    return site


def count_secrets(site):
    """How many secrets are in force."""
    with site.units() as uow:
        decisions = load_decisions(CASE, uow)
        binding_words = [term for term in decisions.made if decisions.find_binding(term)]
        return len(binding_words) + len(list_withheld(CASE, uow))


def test_a_correction_of_a_correction_closes_the_first_version(site):
    """The second is never stored, and the third still has what was decided in the first."""
    third = site.accepted("doc-3", f"{NOTE} Third.".encode(), 3, "doc-2")
    site.read.meanwhile = lambda: site.again(third)
    site.accept("doc-2", f"{NOTE} Second.".encode(), 2, "doc-1")
    assert site.editions("doc-1", EditionState.PROVED) == []
    assert [site.review(one).state for one in ("doc-1", "doc-2")] == [ReviewState.SUPERSEDED] * 2
    assert site.states("doc-3") == [ProposalState.ACCEPTED] * 2
    assert len(Bench(site, "doc-3").view["withheld"]) == count_secrets(site) == 1


@pytest.mark.parametrize("when", ["before", "while"])
def test_a_correction_that_is_withdrawn_unread_closes_the_first_version(site, when):
    """What was withheld in the first stays a secret of the case."""
    if when == "before":
        site.withdraw("doc-2")
    else:
        site.read.meanwhile = lambda: site.withdraw("doc-2")
    site.accept("doc-2", NOTE.encode(), 2, "doc-1")
    assert site.editions("doc-1", EditionState.PROVED) == []
    assert count_secrets(site) == 1


def test_the_first_version_is_closed_though_its_correction_cannot_be_read_yet(site):
    """Closing waits for no reading."""

    def fail():
        raise Unavailable("sandbox-unavailable", "Try again.")

    site.read.meanwhile = fail
    with pytest.raises(Unavailable):
        site.accept("doc-2", NOTE.encode(), 2, "doc-1")
    assert site.editions("doc-1", EditionState.PROVED) == []


def test_the_first_version_is_closed_while_its_correction_waits_in_the_queue(site):
    """Intake says so in a quick event, which overtakes a backlog of files."""
    site.hear("document.replaced", document="doc-1")
    assert site.editions("doc-1", EditionState.PROVED) == []
    site.accept("doc-2", NOTE.encode(), 2, "doc-1")
    assert site.states("doc-2") == [ProposalState.ACCEPTED] * 2


def test_a_passage_outlasts_corrections_that_are_heard_of_out_of_order(site):
    """The third version cannot know the first, whose passage is withheld in it all the same."""
    site.accept("doc-3", NOTE.encode(), 3, "doc-2")
    site.accept("doc-2", NOTE.encode(), 2, "doc-1")
    site.work()
    assert site.editions("doc-1", EditionState.PROVED) == []
    assert len(Bench(site, "doc-3").view["withheld"]) == 1
