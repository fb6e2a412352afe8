"""The reader: contents, pages on the record, search, labels, notes, the place, downloads."""

import csv
import io
import json
import re
from dataclasses import replace

import lxml.html
import pytest
from PIL import Image, ImageChops

from services.redaction.editions.pdfs.writer import PagePdf, Placed
from services.storage.domain.reader_records import IndexSegment, SearchIndex
from services.storage.domain.records import LogLeaf
from services.storage.domain.search import Query, citation_in
from services.storage.handlers.search_index import Indexer
from services.storage.web.reader.reading import highlights
from shared.domain.errors import Refused
from shared.ports.source import BytesSource
from shared.ports.vault import Actor
from shared.reader.released import released_page, released_picture
from shared.sealed.edition_guesses import NOTES, seal_guesses
from shared.text.folding import fold_case
from tests.build_once import SANDBOX
from tests.builders.storage.reader import (
    DISCLOSURE,
    ROUTINE,
    Recipient,
    at_rest,
    edition_of,
    release_report,
    saw,
    site,
)
from tests.builders.storage.site import Site, items_of
from tests.plain_words import jargon_in, said

__all__ = ["site"]

pytestmark = pytest.mark.slow

ROWS = "".join(f"{number},[Person 1] visited\r\n" for number in range(2100)).encode()


@pytest.mark.parametrize(
    ("typed", "page", "found"),
    [
        ("bruis", "Bruising was seen", True),
        ("use", "because", False),
        ("fracture", "Two fractures", True),
        ("fractures", "A fractured rib", True),
        ("injury", "Injuries were seen", True),
        ("injuries", "An injury", True),
        ("bruising", "A bruise", True),
        ("dying", "He died", True),
        ("fractures", "A fraction", False),
        ('"fractures"', "A fracture", False),
        ("[Mothers]", "[Mother] came", False),
        ("persons 1", "[Person 1] came", False),
        ("10", "100 mg", False),
        ("seen BRUISING", "Bruising was seen", True),
        ("seen fracture", "Bruising was seen", False),
        ('"was seen"', "Bruising was\nseen", True),
        ("\u201cseen was\u201d", "Bruising was seen", False),
        ("Person 1", "[Person 12] at 1 pm", False),
        ("child a", "[Child A] slept", True),
        ("child a", "[Child B] had a nap", False),
        ("[Mother]", "her mother", False),
        ("cafe mum's", "İ Café, mum\u2019s", True),
        (".* ( \\", "anything", False),
        ('""', "anything", False),
    ],
)
def test_what_a_search_finds(typed, page, found):
    """Every word from its beginning; phrases and labels whole; nothing is an operator."""
    query = Query.of(typed)
    assert query.finds(fold_case(page)) is found
    assert "".join(text for text, _ in query.marked(page)) == page


def test_a_citation_is_understood_as_it_is_written():
    """And ordinary words are not."""
    assert citation_in("H-03, page 4") == citation_in("h-03 p4") == ("h-03", 1, 4)
    assert citation_in("H-03, file 2, page 4") == ("h-03", 2, 4)
    assert citation_in("H-03 bruise") is None


def test_a_page_has_its_citation_and_only_that_page_is_on_record(site: Site):
    """A page that is not there is explained, and is on nobody's record."""
    reviewer = Recipient(site, "per-reviewer")
    page = reviewer.browser.get(f"{reviewer.document}?page=2&words=routine").text
    assert ">H-03, page 2</a>" in page
    assert "<mark>routine</mark>" in page
    assert "<rect x=" in page
    assert "Zoë Reader, 2 March 2026" in page
    for typed in ("99", "two", "0", "9" * 5000):
        wrong = reviewer.browser.get(reviewer.document, query_string={"page": typed})
        assert (wrong.status_code, "Enter a page from 1 to 3." in wrong.text) == (422, True)
    assert reviewer.api(f"/files/{reviewer.item}/pages/99").status_code == 404
    assert [saw(site.room, number) for number in (1, 2, 99)] == [set(), {"per-reviewer"}, set()]
    [entry] = reviewer.api("/contents").json["items"]
    assert (entry["title"], entry["agency"], entry["pages"]) == ("H-03 Health return", "Health", 3)
    cited = reviewer.browser.get(f"{reviewer.bundle}/search?words=H-03, page 3")
    assert cited.location.endswith(f"{reviewer.item}?page=3")
    pages = ("", "/labels", "/notes", "/search?words=routine", f"/read/{reviewer.item}")
    assert [jargon_in(reviewer.browser.get(reviewer.bundle + one).text) for one in pages] == [
        []
    ] * 5


def test_the_contents_say_which_copies_have_the_same_words(site: Site):
    """Of the recipient's own copies alone: the father's two differ, and he is told nothing."""
    room = site.room
    again = room.edition("ed-3", document="doc-2", data=edition_of(*ROUTINE, DISCLOSURE))
    other = room.edition("ed-4", document="doc-3", data=edition_of(*ROUTINE, f"{DISCLOSURE} Not."))
    his = room.edition("ed-5", "FAMILY:Father", document="doc-2", data=edition_of(*ROUTINE[1:]))
    for edition in (again, other, his):
        room.hear("edition.proved", **edition)
    reviewer, father = Recipient(site, "per-reviewer"), Recipient(site, "per-father")
    for who in (reviewer, father):
        who.api("/search", words="routine")

    items = reviewer.api("/contents").json["items"]
    [(copy, first)] = [(one["id"], one["same_as"]) for one in items if one["same_as"]]
    editions = {one.id: one.edition for one in items_of(room, reviewer.release)}
    assert {editions[copy], editions[first]} == {"ed-1", "ed-3"}
    assert reviewer.browser.get(reviewer.bundle).text.count("The same typed words as") == 1
    assert [one["same_as"] for one in father.api("/contents").json["items"]] == [None, None]


def test_the_picture_of_a_page_carries_the_readers_name(site: Site):
    """In its pixels."""
    reviewer = Recipient(site, "per-reviewer")
    served = reviewer.browser.get(f"{reviewer.document}/pages/1.png").data
    source = BytesSource(edition_of(*ROUTINE, DISCLOSURE))
    assert served == released_picture(SANDBOX, source, 1, "Zoë Reader, 2 March 2026")
    both = (served, released_picture(SANDBOX, source, 1))
    changed = ImageChops.difference(*(Image.open(io.BytesIO(one)).convert("L") for one in both))
    _, top, _, bottom = changed.getbbox()
    assert bottom - top > changed.height / 2


def test_words_lie_where_a_scanned_page_has_them():
    """So that what is found is marked, and what is selected is what one sees."""
    out = io.BytesIO()
    pdf = PagePdf(out, title="Redacted document")
    words = [Placed("No ", 50, 100, 70, 112), Placed("bruise", 72, 100, 110, 112)]
    pdf.page(595, 842, Image.new("L", (60, 85), 255), [words])
    pdf.finish()
    page = released_page(SANDBOX, BytesSource(out.getvalue()), "pdf", 1, words=True)
    [found] = highlights(page, Query.of("bruise"))
    assert found[1:] == pytest.approx((72, 100, 110, 112), abs=3)
    assert [line.text for line in page.lines] == [page.text] == ["No bruise"]


def test_each_searches_their_own_edition_through_a_sealed_index(site: Site):
    """The page that is quoted is on record, and the index goes with its edition."""
    reviewer, father = Recipient(site, "per-reviewer"), Recipient(site, "per-father")
    [hit] = reviewer.api("/search", words="cafe quarrel").json["hits"]
    assert (hit["citation"], DISCLOSURE in hit["snippet"]) == ("H-03, page 3", True)
    assert (saw(site.room, 3), saw(site.room, 2)) == ({"per-reviewer"}, set())
    assert father.api("/search", words="quarrel").json == {"total": 0, "hits": [], "unsearched": []}
    assert "<mark>" in father.post(f"{father.bundle}/search", father.bundle, words="routine").text
    shown = reviewer.browser.get(f"{reviewer.bundle}/search?words=quarrel").text
    assert "&lt;b&gt;<mark>quarrel</mark>" in shown
    assert reviewer.browser.get(f"{reviewer.bundle}/search?words=+").status_code == 422
    key = said(reviewer.browser.get(f"{reviewer.bundle}/labels").text)
    assert re.search(r"Health Visitor 1\s*H-03, page 1\s*H-03, page 2\s*H-03, page 3", key)
    assert re.search(r"Person 12\s*H-03, page 3", key)
    assert b"routine" not in at_rest(site.room)
    with site.room.units() as uow:
        [theirs], [his] = (uow.find(IndexSegment, edition=one) for one in ("ed-1", "ed-2"))
        uow.save(replace(his, sealed_text=theirs.sealed_text))
        uow.commit()
    assert father.api("/search", words="quarrel").status_code == 500
    site.room.hear("document.withdrawn", document="doc-1", reason="wrong-child", person="per-1")
    with site.room.units() as uow:
        assert (uow.count(IndexSegment), uow.count(SearchIndex)) == (0, 0)
    assert reviewer.api("/status").json == {"items": []}


def test_indexing_goes_on_where_it_stopped_and_says_what_it_could_not_read(site: Site):
    """A sheet has pages too; a damaged file is named, never passed off as holding nothing."""
    room = site.room
    sheet = room.edition("ed-3", document="doc-2", data=ROWS) | {"file_type": "csv"}
    room.hear("edition.proved", **sheet)
    room.hear("edition.proved", **room.edition("ed-4", document="doc-3", data=b"%PDF broken"))
    with room.units() as uow:
        fresh = uow.get(SearchIndex, "ed-3")
    for _ in ("one worker", "another, too late"):
        Indexer(room.units, room.vault, SANDBOX).work([fresh], 0)
    with room.units() as uow:
        begun = uow.get(SearchIndex, "ed-3")
    assert (begun.done, begun.pages) == (50, 53)
    reviewer = Recipient(site, "per-reviewer")
    found = reviewer.api("/search", words="Person 1", skip=40).json
    assert (found["total"], [one["page"] for one in found["hits"]]) == (53, list(range(41, 54)))
    assert found["unsearched"] == [items_of(room, reviewer.release)[2].id]


def test_notes_are_private_sealed_and_never_overwritten_unseen(site: Site):
    """A repeated save changes nothing; a stale one keeps both texts."""
    reviewer = Recipient(site, "per-reviewer")
    assert [reviewer.note("=ask the GP", 0).json["version"] for _ in range(2)] == [1, 1]
    assert reviewer.note("other window", 0).json["text"] == "=ask the GP\n\nother window"
    assert reviewer.note("=ask the midwife", 2).json["text"] == "=ask the midwife"
    form = f"{reviewer.document}/pages/2/note"
    assert reviewer.post(form, reviewer.bundle, text="by form", version=0).status_code == 303
    refused = reviewer.post(form, reviewer.bundle, text="x" * 20_001, version=1)
    assert (refused.status_code, "x" * 20_001 in refused.text) == (422, True)
    assert b"midwife" not in at_rest(site.room)
    for other in ("per-manager", "per-father"):
        assert site.client(other).get(f"{reviewer.bundle}/notes.csv").status_code == 404
    site.room.clock.move(days=29)
    export = site.client("per-reviewer").get(f"{reviewer.bundle}/notes.csv").data
    rows = [row[:2] for row in csv.reader(io.StringIO(export.decode("utf-8-sig")))]
    assert rows[1:] == [["H-03, page 1", "'=ask the midwife"], ["H-03, page 2", "by form"]]


def test_links_and_notes_outlast_a_new_copy_of_the_document(site: Site):
    """Also a note that reaches the server only afterwards."""
    reviewer, room = Recipient(site, "per-reviewer"), site.room
    room.hear("edition.proved", **room.edition("ed-3", version=2, data=edition_of(*ROUTINE)))
    assert reviewer.note("late thought", 0).json["current"] is False
    newer = reviewer.browser.get(f"{reviewer.document}?page=1").location.removeprefix("/library")
    assert reviewer.item not in newer
    assert "earlier copy: late thought" in said(reviewer.browser.get(newer).text)


def test_a_relative_comes_back_to_their_place_in_text(site: Site):
    """From any phone; a recall ends it."""
    father = Recipient(site, "per-father")
    assert father.api("/place", {"item": father.item, "page": 1, "passage": 3}).status_code == 204
    assert father.api("/place", {"item": father.item, "page": 2, "passage": 7}).status_code == 204
    assert father.api("/place", {"item": father.item, "page": 9}).status_code == 404
    assert "Carry on reading" in site.client("per-father").get(father.bundle).text
    page = site.client("per-father").get(father.document).text
    assert ("Page 2 of 3" in page, 'data-passage="7"' in page) == (True, True)
    assert ("<img" in page, "/files/" in page, "<textarea" in page) == (False, False, False)
    recall = f"/api/v1/releases/{father.release.id}/recall"
    site.client().post(recall, json={"reason": "safety"}, headers=site.bearer("per-manager"))
    asked = ("/status", "/contents", "/search", "/notes", f"/files/{father.item}/pages/1")
    assert {father.api(path).status_code for path in asked} == {403}
    assert father.browser.get(f"{father.bundle}/notes.csv").status_code == 403


def test_a_release_says_whether_it_may_be_downloaded(site: Site):
    """A manager says so, for the case or for one release, on the log. A relative starts without."""
    father, reviewer = Recipient(site, "per-father"), Recipient(site, "per-reviewer")

    def statuses(who: Recipient) -> set[int]:
        pages = (who.browser.get(who.bundle + one) for one in ("/all", f"/files/{who.item}"))
        return {
            one.status_code for one in (*pages, who.api("/bundle"), who.api(f"/files/{who.item}"))
        }

    assert (statuses(father), statuses(reviewer)) == ({403}, {200})
    manager, form = Recipient(site, "per-reviewer"), "/cases/case-1/downloads"
    manager.browser, manager.headers = site.client("per-manager"), site.bearer("per-manager")
    assert manager.post(form, form, kinds=["REVIEWER", "FAMILY"]).status_code == 303
    assert statuses(father) == {200}
    assert manager.post(form, form, kinds="REVIEWER").status_code == 303
    assert (statuses(father), statuses(reviewer)) == ({403}, {200})
    assert "Download" not in father.browser.get(father.bundle).text
    assert father.browser.get(father.document).status_code == 200
    assert reviewer.api("/downloads", {"allowed": False}).status_code == 404
    under_way = reviewer.browser.get(f"{reviewer.bundle}/all", buffered=False)
    assert manager.api("/downloads", {"allowed": False}).status_code == 204
    assert (statuses(reviewer), manager.api("").json["downloads"]) == ({403}, False)
    with pytest.raises(Refused, match="not downloaded"):
        under_way.get_data()
    with site.room.units() as uow:
        changes = uow.find(LogLeaf, entry_kind="release.downloads-changed")
    assert [json.loads(one.body)["facts"]["allowed"] for one in changes] == ["yes", "no", "no"]


def test_the_rule_for_a_case_names_the_people_whom_it_does_not_reach(site: Site):
    """The manager once allowed the reviewer on her own page, and then stops all reviewers."""
    manager, form = Recipient(site, "per-reviewer"), "/cases/case-1/downloads"
    manager.browser, manager.headers = site.client("per-manager"), site.bearer("per-manager")

    def save(*kinds: str) -> tuple[str, list[tuple[str, str]]]:
        manager.post(form, form, kinds=list(kinds))
        page = lxml.html.fromstring(manager.browser.get(form).text)
        (banner,) = page.find_class("govuk-notification-banner")
        links = page.xpath("//*[@id='own-settings']//a")
        return banner.text_content(), [(link.text, link.get("href")) for link in links]

    assert manager.api("/downloads", {"allowed": True}).status_code == 204
    message, named = save("FAMILY")
    assert "does not apply to 1 person" in message
    assert [name for name, _ in named] == ["Zoë Reader"]
    assert named[0][1].endswith(f"/releases/{manager.release.id}")

    message, named = save("REVIEWER")
    assert "does not apply" not in message
    assert named == []


def test_partners_read_their_edition_and_the_panel_only_what_a_pack_holds(site: Site):
    """In the browser alone, unless a manager allows more; a pack that is held back closes."""
    room, data = site.room, edition_of(*ROUTINE)
    for person, role, seat in (
        ("per-partner", "delegated-safeguarding-partner", "LA"),
        ("per-panel", "panel-secretariat", ""),
    ):
        body = {"person": person, "role": role, "agency": "", "audience": seat}
        room.hear("membership.granted", membership=f"mem-{person}", **body)
    room.hear("edition.proved", **room.edition("ed-3", "PARTNER", data=data))
    room.hear("edition.proved", **room.edition("ed-4", "PANEL", data=data))
    room.hear("edition.proved", **room.edition("ed-5", "PANEL", document="doc-2", data=data))
    assert site.client().get("/api/v1/releases", headers=site.bearer("per-panel")).json == []
    ready = room.hear("pack.readable", pack="pack-1", documents=["doc-1"])
    for person, edition in (("per-partner", "ed-3"), ("per-panel", "ed-4")):
        who = Recipient(site, person)
        assert [one.edition for one in items_of(room, who.release)] == [edition]
        assert "H-03, page 1" in who.browser.get(who.document).text
        assert who.api("/bundle").status_code == 403
    room.repeat(replace(ready, sequence=2, body={"pack": "pack-1", "documents": []}))
    room.repeat(ready)
    assert who.api("/status").json == {"items": []}
    room.hear("pack.readable", pack="pack-2", documents=["doc-1"])
    assert who.api("/status").json == {"items": [who.item]}
    told = {body["person"] for kind, body in room.sent() if kind == "release.opened"}
    assert told == {"per-reviewer", "per-father"}


def test_a_word_in_handwriting_leads_to_its_page_and_is_not_shown(room):
    """Only for the recipient of that copy; it is sealed, and goes when the copy is withdrawn."""
    words = {2: "purple bruising | Kitchen"}
    body = room.edition("ed-0", document="doc-2", data=edition_of(*ROUTINE))
    seal_guesses("case-1", body["object"], words, room.vault, Actor("redaction", "build-edition"))
    room.hear("edition.proved", **body)
    release_report(room)
    site = Site(room, sandbox=SANDBOX, called=lambda _person: "Zoë Reader")
    reviewer, father = Recipient(site, "per-reviewer"), Recipient(site, "per-father")
    [hit] = reviewer.api("/search", words="routine bruis").json["hits"]
    assert (hit["page"], hit["snippet"], hit["guessed"]) == (2, "", True)
    assert not reviewer.api("/search", words='"bruising kitchen"').json["hits"]
    assert not father.api("/search", words="bruis").json["hits"]
    page = reviewer.browser.get(f"{reviewer.bundle}/search?words=kitchen").text
    assert "may be in handwriting" in page
    assert "purple" not in page
    assert b"purple" not in at_rest(room)
    room.hear(
        "edition.withdrawn",
        edition="ed-0",
        document="doc-2",
        audience="REVIEWER",
        reason="replaced",
    )
    with room.units() as uow:
        assert {one.edition for one in uow.find(IndexSegment)} == {"ed-1", "ed-2"}


def test_a_search_passes_over_a_readers_notes(room):
    """Unless it has a bracket; a phrase is found across one, and its snippet shows the note."""
    lines = ("Seen on Monday [red]", "He was [crossed out: not] there, with a [blue] mark")
    body = room.edition("ed-0", document="doc-2", data=edition_of(*lines))
    notes = {NOTES: "[crossed out:\n[red]"}
    seal_guesses("case-1", body["object"], notes, room.vault, Actor("redaction", "build-edition"))
    room.hear("edition.proved", **body)
    release_report(room)
    reviewer = Recipient(Site(room, sandbox=SANDBOX), "per-reviewer")

    def search(words):
        return [one["snippet"] for one in reviewer.api("/search", words=words).json["hits"]]

    assert search('monday "red"') == search("crossed") == []
    assert len(search("[red]")) == len(search("blue")) == 1
    assert "was [crossed out: not] there" in search('"was not there"')[0]
