"""An officer has a document that an earlier reader recognised read again."""

from dataclasses import replace

import pytest

from services.redaction.domain.records import EditionState, Item, Proposal, Region, ReviewState
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.documents.reviews import open_reading, source_context
from services.redaction.handlers.reading import file_tree
from shared.domain.errors import Unavailable
from shared.ports.vault import Actor
from tests.builders.redaction.handwritten import (
    API,
    EDGES,
    ITEM,
    call,
    change,
    receive,
    write_by_hand,
)
from tests.builders.redaction.room import APPROVER, OFFICER, worded_pages
from tests.builders.redaction.site import Site, reading_site

OLD = replace(
    worded_pages("Amelia rnet Aunt Zoe at Larkfie1d", "Seen at Oakhurst twice"),
    warnings=("pages-are-images",),
)
NEW = write_by_hand("Amelia met Aunt Zoe at Larkfield", "Seen at Oakhurst twice")
ANYBODY = Actor("test", "test")


@pytest.fixture
def site(make_database, clock, monkeypatch) -> Site:
    """A scan that an earlier reader read, with words taken out by hand and a box on each page."""
    made = reading_site(make_database, clock)
    with monkeypatch.context() as earlier:
        earlier.setattr(file_tree, "READERS", 3)
        receive(made, OLD)
    made.add_words("doc-1", "Larkfie1d")
    made.add_words("doc-1", "Oakhurst")
    for page in (1, 2):
        change(made, "box", item=ITEM, page=page, **EDGES, label="Mother")
    made.read.readings[b"scan"] = replace(
        NEW, pages=(NEW.pages[0], replace(NEW.pages[1], tilt=2.0))
    )
    return made


def read_again(site: Site, status: int = 202) -> None:
    """The officer asks for it through the API."""
    call(site, OFFICER, "POST", f"{API}/readings", status)


def test_decisions_carry_over_and_what_cannot_is_said(site):
    """The original and the earlier reading stay, and today's reading is not offered a third."""
    assert call(site, OFFICER, "GET", API)["can_read_again"]
    read_again(site)
    read_again(site, 409)
    site.work()
    [item] = site.items("doc-1")
    text = open_reading(item, site.vault, ANYBODY).text
    assert [(text[p.start : p.end], p.state) for p in site.proposals("doc-1")] == [
        ("Amelia", "accepted"), ("Zoe", "accepted"), ("Larkfield", "open"), ("Oakhurst", "accepted"),
    ]  # fmt: skip
    assert item.handwritten_pages == (1,)
    assert item.warnings[-2:] == (
        "take-out-your-words-again-on-page-1",
        "draw-the-box-again-on-page-2",
    )
    assert site.vault.read(item.object, source_context(item), ANYBODY) == b"scan"
    with site.units() as uow:
        assert [(one.page, one.entry) for one in uow.find(Region, item=item.id)] == [(1, "Mother")]
        assert open_reading(uow.get(Item, ITEM), site.vault, ANYBODY) == OLD
        assert uow.count(Proposal, item=ITEM) == 4
    [entry] = site.vault.logged("reading-requested")
    assert entry.facts == {"actor": OFFICER, "document": "doc-1", "version": 2}
    read_again(site, 409)


def test_the_page_warns_first_and_copies_are_withdrawn_at_once(site):
    """Only the officer may ask."""
    site.submit("doc-1")
    site.approve("doc-1")
    call(site, APPROVER, "POST", f"{API}/readings", 404)
    assert "read again" not in site.browser(APPROVER).get("/documents/doc-1")
    browser, page = site.browser(OFFICER), "/documents/doc-1/read-again"
    assert page in browser.get("/documents/doc-1")
    assert "These copies are withdrawn at once" in browser.get(page)
    browser.post(page, page)
    assert [one.state for one in site.editions("doc-1")] == [EditionState.WITHDRAWN]
    assert "cannot be read again" in browser.get(page)
    site.work()
    assert site.review("doc-1").state is ReviewState.PROPOSED


def test_a_passage_that_is_read_differently_withholds_the_whole_document(site):
    """Until the officer chooses it again."""
    change(site, "withhold", item=ITEM, start=0, end=16, audiences=["FAMILY:Mother"], reason="harm")
    read_again(site)
    site.work()
    with site.units() as uow:
        [passage] = uow.find(Passage, document="doc-1", version=2, repeat=False)
    assert (passage.whole, passage.lost) == (True, True)


def test_a_reading_that_dies_is_finished_by_the_next_attempt(site):
    """A repeat of either event then changes nothing."""

    def die() -> None:
        raise Unavailable("sandbox-stopped", "killed")

    read_again(site)
    site.read.meanwhile = die
    event = site.event("reading.requested", document="doc-1", version=2)
    with pytest.raises(Unavailable):
        site.again(event)
    assert site.review("doc-1").state is ReviewState.WAITING
    site.again(event)
    done = site.review("doc-1")
    site.again(event)
    site.accept("doc-1", b"scan")
    assert (site.review("doc-1"), done.state) == (done, ReviewState.PROPOSED)


def test_the_agencys_next_version_takes_over_from_the_second_reading(site):
    """Although both have the number 2."""
    read_again(site)
    site.work()
    site.add_words("doc-1", "Larkfield")
    site.read.readings[b"corrected"] = NEW
    site.accept("doc-2", b"corrected", 2, "doc-1")
    assert [one.state for one in site.proposals("doc-2")] == ["accepted"] * 4


def test_a_failed_reading_can_be_asked_for_again(site):
    """The document is held back meanwhile."""
    site.read.readings[b"scan"] = "sandbox-timeout"
    read_again(site)
    site.work()
    assert site.review("doc-1").state is ReviewState.QUARANTINED
    site.read.readings[b"scan"] = NEW
    read_again(site)
    site.work()
    assert [one.state for one in site.proposals("doc-1")] == [
        "accepted",
        "accepted",
        "open",
        "accepted",
    ]
