"""The pages that a second reader is shown before approving in a browser."""

import pytest

from services.redaction.domain.second_reading.records import SecondView
from services.redaction.handlers.approving import approvals
from services.redaction.handlers.approving.questions import clearance
from shared.ports.vault import Actor
from tests.builders.redaction.room import worded_pages
from tests.builders.redaction.second_reading import PAGE, PATH, seen_on, send
from tests.builders.redaction.site import (
    APPROVER,
    OFFICER,
    Site,
    ask,
    reading_site,
    submitted,
)


@pytest.fixture
def site(make_database, clock) -> Site:
    """A case in which ``long`` is a file of twelve pages and ``short`` one of two."""
    made = reading_site(make_database, clock)
    made.read.readings[b"long"] = worded_pages(*(f"Amelia came on day{n}" for n in range(12)))
    made.read.readings[b"short"] = worded_pages("Amelia sleeps", "Becky calls")
    return made


def list_new(site: Site, document: str) -> list[int]:
    """The pages that a second reader still has to see."""
    actor = Actor(APPROVER, "approve")
    looked = clearance.look(
        document, [], units=site.units, vault=site.vault, actor=actor, with_pages=True
    )
    return [page for _, page in looked.unseen]


def test_a_browser_approves_only_once_every_page_was_shown(site: Site):
    """Without a script each part counts once the form is sent from it."""
    submitted(site, "doc-1", b"long")
    approver = site.browser(APPROVER)
    assert "Still to see before you approve: page 11, page 12." in approver.get(PAGE)
    refused = approver.post(PAGE, f"{PATH}/approve", 409, audience="REVIEWER")
    assert "Look at every page before you approve. 12 pages have not" in refused
    assert "2 pages have not" in send(approver, PATH, "approve", 409, audience="REVIEWER")
    assert not site.editions("doc-1")
    assert not site.vault.logged("edition-approved")
    [item] = site.items("doc-1")
    assert f'"shown" value="{item.id}:12"' in send(
        approver, PATH, "approval", 200, **{"to-part": 2}
    )
    send(approver, PATH, "approve", audience="REVIEWER", shown=[f"{item.id}:{n}" for n in (11, 12)])
    with site.units() as uow:
        assert uow.tally(SecondView, ("seen_by",)) == {(APPROVER,): 12}


def test_a_program_approves_unseen_and_its_approval_stands_for_a_later_recipient(site: Site):
    """As does one of release 0.3.0, which recorded no page."""
    submitted(site, "doc-1", b"long")
    ask(site, APPROVER, "POST", f"{PATH}/approvals", 202, {"audiences": ["REVIEWER"]})
    site.browser(APPROVER).post(PAGE, f"{PATH}/approve", audience=["REVIEWER", "PANEL"])
    assert len(site.editions("doc-1")) == 2


def test_only_the_page_whose_decisions_changed_is_new_again(site: Site):
    """What was shown with other decisions, or to an author, is not recorded."""
    submitted(site, "doc-1", b"long")
    before = seen_on(site.browser(APPROVER).get(PAGE))
    site.see_pages("doc-1")
    site.do(approvals.send_back, "doc-1")
    site.add_words("doc-1", "day3")
    [item] = site.items("doc-1")
    site.draw("doc-1", item.id, page=7)
    site.submit("doc-1")
    assert list_new(site, "doc-1") == [4, 7]
    now, save = seen_on(site.browser(APPROVER).get(PAGE)), f"{PATH}/second-reading"
    pages = [{"item": item.id, "page": 4}]
    ask(site, APPROVER, "POST", save, 409, {"seen": before, "pages": pages})
    ask(site, APPROVER, "POST", save, 404, {"seen": now, "pages": [{"item": item.id, "page": 13}]})
    send(site.browser(OFFICER), PATH, "approval", 200)
    assert list_new(site, "doc-1") == [4, 7]
    ask(site, APPROVER, "POST", save, 204, {"seen": now, "pages": pages})
    assert list_new(site, "doc-1") == [7]
    site.see_pages("doc-1", OFFICER)
    assert 7 in list_new(site, "doc-1")


def test_an_identical_file_needs_its_own_look(site: Site):
    """A name that was missed in the first would otherwise be missed in both."""
    for document in ("doc-1", "doc-2"):
        site.accept(document, b"short")
        site.decide_all(document)
    site.see_pages("doc-2")
    assert (list_new(site, "doc-1"), list_new(site, "doc-2")) == ([1, 2], [])
