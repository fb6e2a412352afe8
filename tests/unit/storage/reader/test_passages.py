"""A reader marks passages. A quotation is always read from the copy that they have now."""

import re

import pytest

from services.storage.domain.passages import MARKED, Highlighter, find_selection
from services.storage.domain.search import Query
from shared.web.cited_passages import open_passage
from tests.build_once import SANDBOX
from tests.builders.storage.reader import (
    DISCLOSURE,
    ROUTINE,
    Recipient,
    at_rest,
    edition_of,
    release_report,
    saw,
)
from tests.builders.storage.room import Room
from tests.builders.storage.site import Site
from tests.plain_words import jargon_in, said

pytestmark = pytest.mark.slow

QUOTED = "spoke of the café <b>quarrel</b>"


@pytest.fixture
def site(room: Room) -> Site:
    """A reviewer's report ends in a disclosure."""
    release_report(room)
    return Site(room, sandbox=SANDBOX, called=lambda _person: "Zoë Reader")


def mark_disclosure(reader: Recipient) -> dict:
    """Mark some of its words with a note, typed without care; the passage as the API gives it."""
    page = reader.api("/search", words="quarrel").json["hits"][0]["page"]
    address = f"/api/v1/releases/{reader.release.id}/files/{reader.item}/pages/{page}/passages"
    sent = {"quotation": "POKE of the\ncafe <b>quar", "text": "Who was told?"}
    answer = reader.browser.post(address, json=sent, headers=reader.headers)
    assert answer.status_code == 201, answer.text
    return answer.json


def read_everything(reader: Recipient) -> str:
    """Their notes as a page, by the API and as a file."""
    shown = (reader.browser.get(f"{reader.bundle}/{one}") for one in ("notes", "notes.csv"))
    return " ".join(one.text for one in (*shown, reader.api("/passages")))


def test_a_selection_grows_to_whole_words_at_the_nearest_place():
    """Spaces do not count, and a search's find shows inside a passage that crosses two cells."""
    words = "He was seen. She was seen too".split()
    assert find_selection(words, "assee") == range(1, 3)
    assert find_selection(words, "was seen", near=14) == range(4, 6)
    assert not find_selection(words, "He seen")
    assert not find_selection(words, " ")
    cells = Highlighter(Query.of("she"), [range(1, 5)])
    assert cells.marked("He was seen.") == [("He ", False), ("was seen.", MARKED)]
    assert cells.marked("She was seen") == [("She", True), (" was", MARKED), (" seen", False)]


def test_a_passage_is_highlighted_quoted_cited_and_private(site: Site):
    """Its words rest nowhere, and marking them again only adds to the note."""
    reviewer = Recipient(site, "per-reviewer")
    made = mark_disclosure(reviewer)
    assert (made["quotation"], made["citation"][:6]) == (QUOTED, "H-03, ")
    assert mark_disclosure(reviewer)["id"] == made["id"]
    page = reviewer.browser.get(f"{reviewer.document}?page={made['page']}").text
    assert re.findall(f'<mark class="{MARKED}">(.*?)</mark>', page) == [
        "spoke of the café &lt;b&gt;quarrel&lt;/b&gt;"
    ]
    assert page.count(f'<rect class="{MARKED}"') == 1
    assert f"({made['citation']})" in page
    assert jargon_in(page) == []
    cited = open_passage(made["ask_with"], "case-1", "doc-1", site.room.vault)
    assert (cited.id, cited.person, cited.words) == (made["id"], "per-reviewer", QUOTED)
    assert not re.search(b"quarrel|Who was told", at_rest(site.room))

    note = f"/passages/{made['id']}"
    assert reviewer.api(note, {"text": "Ask", "version": 1}).json == {"text": "Ask", "version": 2}
    assert reviewer.api(note, {"text": "Late", "version": 1}).json["text"] == "Ask\n\nLate"
    father = Recipient(site, "per-father")
    assert father.api(note, {"text": "x"}).status_code == 404
    assert father.api("/passages").json == []
    assert read_everything(reviewer).count("quarrel") == 3
    form = f"{reviewer.document}/pages/{made['page']}{note}"
    assert reviewer.post(form, reviewer.bundle, text="x" * 20_001, version=3).status_code == 422
    assert reviewer.post(form, reviewer.bundle, step="remove").status_code == 303
    assert reviewer.api("/passages").json == []


def test_words_that_cannot_be_marked_are_explained_and_kept(site: Site):
    """Nothing, words from another page, and too many."""
    reviewer = Recipient(site, "per-reviewer")
    whole = reviewer.api(f"/files/{reviewer.item}/pages/2").json["text"]
    for words, why in (("", "Select or type"), ("quarrel", "not together"), (whole, "300 words")):
        form = f"{reviewer.document}/pages/2/passages"
        refused = reviewer.post(form, reviewer.bundle, quotation=words, text="my thought")
        assert (refused.status_code, why in refused.text) == (422, True), why
        assert "my thought" in refused.text


def test_a_quotation_follows_a_new_copy_and_ends_with_its_words(site: Site):
    """The note stays. Nothing is quoted of a withheld passage, nor exported after the last day."""
    reviewer, room = Recipient(site, "per-reviewer"), site.room
    made = mark_disclosure(reviewer)
    longer = edition_of(*ROUTINE[:45], *ROUTINE, DISCLOSURE)
    room.hear("edition.proved", **room.edition("ed-3", version=2, data=longer))
    assert saw(room, made["page"] + 2) == set()
    [moved] = reviewer.api("/passages").json
    assert (moved["quotation"], moved["page"]) == (QUOTED, made["page"] + 2)
    assert saw(room, moved["page"]) == {"per-reviewer"}

    withheld = edition_of(*ROUTINE, "[Sibling 1] spoke of [Withheld].")
    room.hear("edition.proved", **room.edition("ed-4", version=3, data=withheld))
    [lost] = reviewer.api("/passages").json
    assert (lost["item"], lost["quotation"], lost["ask_with"]) == (None, "", "")
    page = reviewer.browser.get(f"{reviewer.bundle}/read/doc-1?page={made['page']}").location
    shown = read_everything(reviewer) + reviewer.browser.get(page.removeprefix("/library")).text
    assert (shown.count("Who was told?"), shown.count("not in a copy that you can open")) == (4, 2)
    assert "quarrel" not in shown

    room.hear("edition.proved", **room.edition("ed-5", version=4, data=longer))
    assert "quarrel" in reviewer.browser.get(f"{reviewer.bundle}/notes.csv").text
    room.clock.move(days=29)
    export = site.client("per-reviewer").get(f"{reviewer.bundle}/notes.csv").text
    assert ("Who was told?" in export, "quarrel" in export) == (True, False)


def test_a_passage_and_an_answer_lead_to_their_question(site: Site):
    """Only for whoever asked, and only to an answer that is in their bundle."""
    reviewer, room = Recipient(site, "per-reviewer"), site.room
    asked = {
        "message": "msg-1",
        "person": "per-reviewer",
        "passage": mark_disclosure(reviewer)["id"],
    }
    room.hear("question.answered", **asked, document="doc-2")
    room.hear("question.asked", **asked)
    assert reviewer.api("/passages").json[0]["questions"] == [{"id": "msg-1", "answers": []}]
    room.hear("edition.proved", **room.edition("ed-3", document="doc-2", data=edition_of("Yes.")))
    [answer] = reviewer.api("/passages").json[0]["questions"][0]["answers"]
    notes = reviewer.browser.get(f"{reviewer.bundle}/notes").text
    assert f"/read/{answer}" in notes
    page = reviewer.browser.get(f"{reviewer.bundle}/read/{answer}").text
    assert "answer to your question" in said(page)
    assert all("/cases/case-1/messages#msg-1" in one for one in (notes, page))
