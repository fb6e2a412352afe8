"""Handwritten pages: the officer's boxes and confirmation, and the second reader's."""

import re
from dataclasses import replace

import pytest

from services.redaction.domain.reading.model import Spot, SpotKind
from services.redaction.domain.records import Edition, EditionState, Region
from shared.domain.errors import Conflict
from tests.builders.redaction.handwritten import (
    API,
    EDGES,
    ITEM,
    NOTE,
    call,
    change,
    plan_edition,
    receive,
    write_by_hand,
)
from tests.builders.redaction.room import APPROVER, OFFICER, REGISTER, worded_pages
from tests.builders.redaction.site import Site, reading_site

MOTHER = "FAMILY:Mother"


@pytest.fixture
def site(make_database, clock) -> Site:
    """A case with a handwritten page, two of whose lines were not read, and a typed page."""
    made = reading_site(make_database, clock)
    receive(made, write_by_hand(NOTE, "Typed about Amelia", unread_lines=2))
    return made


def confirm(site: Site) -> None:
    """The officer confirms the first page."""
    assert change(site, "checked", item=ITEM, page=1)["error"] is None


def is_confirmed(site: Site) -> bool:
    """Whether the workbench shows the first page as confirmed."""
    return call(site, OFFICER, "GET", f"{API}/workbench")["items"][0]["pages"][0]["checked"]


def list_questions(site: Site, *audiences: str, document: str = "doc-1") -> list[tuple]:
    """Each page to confirm, whose copy is shown, and for whom it is still open."""
    risks = [one for one in site.look(document, *audiences).risks if one.risk.page]
    return [(one.risk.page, one.risk.shown_as, one.open_for) for one in risks]


def list_labels(site: Site, audience: str) -> list[str]:
    """What is written on the boxes of one audience's copy."""
    return [box.label for box in plan_edition(site, audience).regions]


def mark_as_proved(site: Site) -> None:
    """Let the approved editions count as built: a made reading has no pixels."""
    with site.units() as uow:
        for one in uow.find(Edition, document="doc-1"):
            uow.save(replace(one, state=EditionState.PROVED))
        uow.commit()


def test_confirming_passes_the_unread_lines_and_nothing_is_submitted_before(site):
    """One step settles the page and its lines; a typed page cannot be confirmed."""
    with pytest.raises(Conflict) as refused:
        site.submit("doc-1")
    assert refused.value.code == "pages-not-checked"
    assert change(site, "checked", item=ITEM, page=2)["error"]["code"] == "page-not-listed"
    confirm(site)
    seen = call(site, OFFICER, "GET", API)
    assert seen["items"][0]["handwritten_pages"] == [1]
    assert {(one["name"], one["state"]) for one in seen["spots"]} == {
        ("A line that could not be read", "left")
    }
    site.submit("doc-1")


@pytest.mark.parametrize("how", ["unbox", "move-box", "undo", "uncover", "move-mark"])
def test_whatever_uncovers_ink_undoes_the_confirmation(site, how):
    """A new box or label does not, since it shows nothing."""
    box = change(site, "box", item=ITEM, page=1, **EDGES)["key"]
    change(site, "spots", spots=[f"{ITEM}.s1"], state="covered")
    confirm(site)
    change(site, "box", item=ITEM, page=1, **EDGES | {"x1": 200.0})
    change(
        site,
        "label-box",
        box=change(site, "box", item=ITEM, page=1, **EDGES)["key"],
        label="Child A",
    )
    assert is_confirmed(site)
    op, arguments = {
        "unbox": ("unbox", {"box": box}),
        "move-box": ("move-box", {"box": box, **EDGES, "x1": 90.0}),
        "undo": ("undo", {"change": box}),
        "uncover": ("spots", {"spots": [f"{ITEM}.s1"], "state": "left"}),
        "move-mark": (
            "box",
            {"item": ITEM, "page": 1, **EDGES, "mark": site.proposals("doc-1")[0].id},
        ),
    }[how]
    assert change(site, op, **arguments)["error"] is None
    assert not is_confirmed(site)


def test_a_box_with_a_persons_label_is_lifted_only_for_that_person(site):
    """One that an earlier release stored covers for everybody, whatever it says."""
    box = change(site, "box", item=ITEM, page=1, **EDGES)["key"]
    change(site, "label-box", box=box, label="Mother")
    assert (list_labels(site, "REVIEWER"), list_labels(site, MOTHER)) == (["Mother"], [])
    assert change(site, "label-box", box=box, label="Becky")["error"]["code"] == "label-identifies"
    with site.units() as uow:
        uow.save(replace(uow.get(Region, box), entry=None))
        uow.commit()
    assert list_labels(site, MOTHER) == ["Mother"]


def test_a_box_follows_its_person_when_labels_are_swapped(site):
    """The copy that showed what lies under it is withdrawn, and the new Mother does not read it."""
    change(site, "box", item=ITEM, page=1, **EDGES, label="Mother")
    confirm(site)
    site.submit("doc-1")
    site.answer("doc-1", MOTHER)
    site.approve("doc-1", MOTHER)
    mark_as_proved(site)
    child, mother = REGISTER["entries"]
    entries = [child, {**mother, "label": "Aunt 1"}, {**mother, "names": ["Tanya"]}]
    site.register({**REGISTER, "entries": entries})
    assert list_labels(site, MOTHER) == ["Aunt 1"]
    assert [one.state for one in site.editions("doc-1")] == [EditionState.WITHDRAWN]


def test_a_box_follows_the_renaming_of_somebody_unregistered(make_database, clock):
    """It says what the marks of the same person say."""
    site = reading_site(make_database, clock)
    receive(site, write_by_hand("Aunt Zoe called"))
    [mark] = call(site, OFFICER, "GET", f"{API}/workbench")["marks"]
    change(site, "box", item=ITEM, page=1, **EDGES, label=mark["label"])
    change(site, "label", marks=[mark["id"]], label="Neighbour 1", everywhere=True)
    assert list_labels(site, "REVIEWER") == ["Neighbour 1"]


def test_a_box_in_place_of_a_mark_is_treated_like_the_mark(site):
    """The words' own boxes are no longer covered; a typed word's cannot be moved."""
    becky, _, typed = site.proposals("doc-1")
    box = change(site, "box", item=ITEM, page=1, **EDGES, mark=becky.id)["key"]
    box = change(site, "move-box", box=box, **EDGES | {"x1": 160.0})["key"]
    assert (list_labels(site, "REVIEWER"), list_labels(site, MOTHER)) == (["Mother"], [])
    assert [one.entry for one in plan_edition(site, "REVIEWER").spans] == ["Child A", "Child A"]
    change(site, "label-box", box=box, label="Child A")
    assert list_labels(site, MOTHER) == ["Child A"]
    change(site, "unbox", box=box)
    assert len(plan_edition(site, "REVIEWER").spans) == 3
    refused = change(site, "box", item=ITEM, page=2, **EDGES, mark=typed.id)
    assert refused["error"]["code"] == "mark-not-handwritten"


def test_no_route_approves_before_the_second_reader_confirms(site):
    """Not the API, either form, or an answer that is meant for another question."""
    confirm(site)
    site.submit("doc-1")
    asked = {"audiences": ["REVIEWER"]}
    call(site, APPROVER, "POST", f"{API}/approvals", 409, json=asked)
    [risk] = call(site, APPROVER, "GET", f"{API}/risks?audience=REVIEWER")["risks"]
    assert (risk["kind"], risk["page"], risk["shown_as"]) == ("handwriting", 1, "REVIEWER")
    other = [{"risk": risk["id"], "reason": "needed-for-learning"}]
    call(site, APPROVER, "POST", f"{API}/risks", 422, json=asked | {"answers": other})
    site.see_pages("doc-1")
    browser, page = site.browser(APPROVER), "/documents/doc-1/approval"
    shown = browser.post(page, "/documents/doc-1/approve", audience="REVIEWER")
    assert "Page 1 has handwriting" in shown
    assert re.search(r"pages/1/picture.*preview/.*pages/1.png\?audience=REVIEWER", shown, re.DOTALL)
    form = {
        "audience": "REVIEWER",
        "seen": re.search(r'name="seen" value="(\w+)"', browser.get(page))[1],
    }
    browser.post(page, "/documents/doc-1/approve", 409, **form)
    assert "Confirm page 1" in browser.post(
        page, "/documents/doc-1/approve", 422, **form, asked=risk["id"]
    )
    assert not site.editions("doc-1")
    browser.post(
        page, "/documents/doc-1/approve", **form, **{f"reason-{risk['id']}": "page-confirmed"}
    )
    assert site.editions("doc-1")[0].answers
    [entry] = site.vault.logged("page-confirmed")
    assert (entry.facts["actor"], entry.facts["page"]) == (APPROVER, 1)


def test_a_page_is_confirmed_once_unless_somebody_is_shown_more(site):
    """The mother reads her own name, so her copy is the one to look at."""
    confirm(site)
    site.submit("doc-1")
    assert list_questions(site, "REVIEWER", "PANEL", MOTHER) == [
        (1, MOTHER, ("REVIEWER", "PANEL", MOTHER))
    ]
    site.answer("doc-1", "REVIEWER")
    assert site.approve("doc-1", "PANEL")
    assert list_questions(site, "PANEL", MOTHER) == [(1, "PANEL", ()), (1, MOTHER, (MOTHER,))]


def test_a_confirmation_ends_when_the_page_changes(site):
    """It was given with a box that has gone since."""
    box = change(site, "box", item=ITEM, page=1, **EDGES)["key"]
    confirm(site)
    site.submit("doc-1")
    site.answer("doc-1")
    call(site, APPROVER, "DELETE", f"{API}/submission", 204)
    change(site, "unbox", box=box)
    confirm(site)
    site.submit("doc-1")
    assert list_questions(site) == [(1, "REVIEWER", ("REVIEWER",))]


@pytest.mark.parametrize("replaces", ["", "doc-1"])
def test_neither_confirmation_carries_to_a_twin_or_a_new_version(site, replaces):
    """Both people confirm the same page again."""
    change(site, "seen", item=ITEM, pages=[1, 2])
    confirm(site)
    site.submit("doc-1")
    site.answer("doc-1")
    site.accept("doc-2", b"scan", 2, replaces)
    with pytest.raises(Conflict) as refused:
        site.submit("doc-2")
    assert refused.value.code == "pages-not-checked"
    change(site, "checked", "doc-2", item="doc-2.v2.0", page=1)
    site.submit("doc-2")
    assert list_questions(site, document="doc-2") == [(1, "REVIEWER", ("REVIEWER",))]


@pytest.mark.parametrize(("state", "asked"), [("left", 1), ("covered", 0)])
def test_unread_print_that_is_left_is_one_question_for_its_page(make_database, clock, state, asked):
    """A code is named as one, and is not asked about."""
    site = reading_site(make_database, clock)
    kinds = (SpotKind.UNREAD, SpotKind.UNREAD, SpotKind.CODE)
    spots = tuple(Spot(1, 9, 99 * n, 99, 99 * n + 9, kind) for n, kind in enumerate(kinds, 1))
    receive(site, worded_pages("A fax", spots=spots))
    page = site.browser(OFFICER).get("/documents/doc-1?view=forms")
    assert "Leave all 2 unread lines" in page
    assert "A bar code or QR code" in page
    change(site, "spots", spots=[f"{ITEM}.s1", f"{ITEM}.s2"], state=state)
    change(site, "spots", spots=[f"{ITEM}.s3"], state="left")
    site.submit("doc-1")
    assert len(list_questions(site, "REVIEWER", "PANEL")) == asked


def test_the_forms_do_the_same_without_javascript(site):
    """They say that the words are guessed, relabel and move a mark, and confirm the page."""
    browser, page = site.browser(OFFICER), "/documents/doc-1?view=forms"
    shown = browser.get(page)
    assert "a machine\u2019s guess" in shown
    assert "Confirming leaves 2 lines" in shown
    mark, here = site.proposals("doc-1")[0].id, f"/documents/doc-1/items/{ITEM}/pages/1"
    browser.post(page, "/documents/doc-1/decide", 422, proposal=mark, person="Nobody")
    browser.post(page, "/documents/doc-1/decide", proposal=mark, person="Child A")
    browser.post(page, f"{here}/boxes", left=5, top=5, right=30, bottom=9, mark=mark)
    assert list_labels(site, MOTHER) == ["Child A"]
    assert "This page is confirmed" in browser.post(page, f"{here}/checked")
