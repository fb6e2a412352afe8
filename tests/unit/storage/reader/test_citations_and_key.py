"""A bundle to work from: the original's pages, contents by date, and the key with its roles."""

import csv
import io
import re
import zipfile
from dataclasses import replace
from itertools import accumulate

import pytest

from services.redaction.domain.spans import Replacement
from services.redaction.editions.typeset.text_edition import build_text_edition
from services.storage.domain.citations import OriginalPages, note_page_starts
from shared.reader.pages import Page
from shared.reader.screens import Passage, Section
from shared.sealed.edition_titles import ATTACHED, ContentsEntry, seal_title
from shared.sealed.label_roles import seal_roles
from tests.build_once import SANDBOX
from tests.builders.redaction.room import paragraphs
from tests.builders.storage.reader import Recipient, at_rest, edition_of
from tests.builders.storage.room import ACTOR, Room
from tests.builders.storage.site import Site
from tests.plain_words import jargon_in, said

pytestmark = pytest.mark.slow

LONG = "\n".join(f"Entry {number}: a routine call was made." for number in range(70))
PAGES = ("[Person 10] opened the log.", "[Person 1] saw a bruise.", "A secret.", f"{LONG}\nClosed.")
ROLES = {"Person 1": "=the family's <b>neighbour</b>", "Person 7": "the lodger"}


def typeset_log() -> bytes:
    """Four pages, of which the third is withheld and the last takes more than one."""
    starts = tuple(accumulate(len(page) + 1 for page in PAGES[:-1]))
    reading = replace(paragraphs("\n".join(PAGES)), page_starts=starts)
    withheld = Replacement(starts[1] - 2, starts[2] - 1, "[Withheld]")
    return build_text_edition(reading, [withheld], title="Redacted document")


def share(room: Room, reference: str, title: str, entry: ContentsEntry, **edition) -> None:
    """An edition with its title is released."""
    edition = {"document": f"doc-{reference}", "data": edition_of("[Person 1] rang.")} | edition
    body = room.edition(f"ed-{len(room.blobs.kept)}", **edition)
    seal_title("case-1", body["object"], title, room.vault, ACTOR, entry)
    named = {"document": body["document"], "reference": reference, "audience": ""}
    room.hear("document.named", purpose="police", **named)
    room.hear("edition.proved", **body)
    room.clock.move(seconds=1)


def list_roles(room: Room, version: int, roles: dict[str, str]) -> None:
    """Redaction lists the reviewer's roles."""
    seal_roles("case-1", f"roles-{version}", {"REVIEWER": roles}, room.vault, ACTOR)
    room.hear("roles.listed", version=version, object=f"roles-{version}")


@pytest.fixture
def site(room: Room) -> Site:
    """The reviewer has the police's log."""
    room.hear("case.opened", reference="CSPR-2026-001")
    room.grant("mem-1", "per-reviewer")
    share(
        room, "P-01", "P-01 Log", ContentsEntry("2025-03-14", 4, typeset=True), data=typeset_log()
    )
    return Site(room, sandbox=SANDBOX)


def test_a_typeset_copy_is_cited_by_the_pages_of_its_original(site: Site):
    """In the reader, the search and the notes; a typed citation leads back."""
    reviewer = Recipient(site, "per-reviewer")

    def find(words: str) -> list[tuple[int, str]]:
        return [
            (h["page"], h["citation"]) for h in reviewer.api("/search", words=words).json["hits"]
        ]

    def follow(typed: str) -> str:
        answer = reviewer.browser.get(f"{reviewer.bundle}/search", query_string={"words": typed})
        return (answer.location or "").partition("?")[2]

    assert (find("bruise"), find("closed")) == ([(1, "P-01, page 2")], [(3, "P-01, page 4")])
    assert find("opened bruise") == [(1, "P-01, pages 1 to 2")]
    assert (
        "P-01 Log, page 2<" in reviewer.browser.get(f"{reviewer.bundle}/search?words=bruise").text
    )
    assert ">P-01, pages 1 to 4</a>" in reviewer.browser.get(reviewer.document).text
    assert reviewer.api(f"/files/{reviewer.item}/pages/2").json["citation"] == "P-01, page 4"
    assert reviewer.note("ask", 0).json["citation"] == "P-01, pages 1 to 4"
    typed = ("page 2", "page 3", "pages 2 to 4", "page 3 of the copy", "page 5")
    assert [follow(f"P-01, {one}") for one in typed] == [*["page=1"] * 3, "page=3", ""]
    site.room.clock.move(days=29)
    assert b"pages 1 to 4" in site.client("per-reviewer").get(f"{reviewer.bundle}/notes.csv").data


def test_what_is_on_no_known_page_of_the_original_says_so():
    """Closing pages, footnotes, a file without pages; a paragraph may lie on two pages."""
    mark, began = "Page {} of the original", "Page 2 of the original begins in the text above"
    texts = ((mark.format(1), "aa", "bb", began, "cc", mark.format(9)), ("Footnotes", "dd"))
    pages = [
        Page(2, Section(number, tuple(Passage("heading", (one,)) for one in its)))
        for number, its in enumerate(texts, 1)
    ]
    marked = OriginalPages(2, typeset=True, noted=[note_page_starts("ed", pages)])
    assert [marked.describe(1, pages[0].text.index(one)) for one in ("aa", "bb", "cc")] == [
        "page 1", "pages 1 to 2", "page 2",
    ]  # fmt: skip
    others = (marked, OriginalPages(2, typeset=True), OriginalPages(1), OriginalPages(0))
    assert {one.describe(2) for one in others} == {"page 2 of the copy"}
    assert (OriginalPages(2).describe(2), OriginalPages().describe(2)) == ("page 2", "page 2")
    assert OriginalPages(1, typeset=True).describe(2) == "page 1"


def test_the_contents_are_in_date_order_and_keep_their_references(site: Site):
    """An attachment follows its email, and what has no date comes last."""
    for reference, title, order in (
        ("P-02", "undated", ""), ("P-03", "email", "2025-01"), ("P-03", "attachment", ATTACHED),
        ("H-01", "same month", "2025-01"),
    ):  # fmt: skip
        share(site.room, reference, title, ContentsEntry(order, 0, typeset=True))
    reviewer = Recipient(site, "per-reviewer")
    items = reviewer.api("/contents").json["items"]
    assert [(one["reference"], one["title"]) for one in items] == [
        ("H-01", "same month"), ("P-03", "email"), ("P-03", "attachment"), ("P-01", "P-01 Log"),
        ("P-02", "undated"),
    ]  # fmt: skip
    assert b"2025-01" not in at_rest(site.room)
    page = said(reviewer.browser.get(f"{reviewer.bundle}/read/{items[0]['id']}").text)
    assert "H-01, page 1 of the copy" in page
    assert "The original has no fixed pages" in page


def test_a_document_s_files_are_in_their_own_order_whichever_copy_was_ready_first(site: Site):
    """So "file 2" is the same file to everybody, and the attachment has its email's date."""
    share(site.room, "P-03", "attachment", ContentsEntry(ATTACHED, 0, files_before=1))
    share(site.room, "H-01", "later", ContentsEntry("2025-02", 0))
    share(site.room, "P-03", "email", ContentsEntry("2025-01", 0))

    reviewer = Recipient(site, "per-reviewer")
    items = reviewer.api("/contents").json["items"]

    assert [item["title"] for item in items] == ["email", "attachment", "later", "P-01 Log"]
    page = said(reviewer.browser.get(f"{reviewer.bundle}/read/{items[1]['id']}").text)
    assert "P-03, file 2, page 1 of the copy" in page


def test_an_older_copy_keeps_its_number_beside_a_new_one(site: Site):
    """The first attachment was closed, and the second made again. No two files share a number."""
    share(site.room, "P-03", "older", ContentsEntry(ATTACHED, 0, files_before=3))
    share(site.room, "P-03", "email", ContentsEntry("2025-01", 0, file_number=1))
    share(site.room, "P-03", "newer", ContentsEntry(ATTACHED, 0, files_before=2, file_number=3))

    reviewer = Recipient(site, "per-reviewer")
    items = reviewer.api("/contents").json["items"]

    for number, item in enumerate(items[1:3], start=2):
        page = said(reviewer.browser.get(f"{reviewer.bundle}/read/{item['id']}").text)
        assert f"P-03, file {number}, page 1 of the copy" in page


def test_the_key_has_the_roles_and_places_of_the_labels_in_ones_own_copies(site: Site):
    """On the page, by the API and in the download. Person 1 is not Person 10."""
    room = site.room
    room.grant("mem-2", "per-father", "FAMILY:Father")
    share(room, "P-02", "P-02 Call", ContentsEntry("", 1, typeset=True))
    share(room, "P-02", "P-02 Call", ContentsEntry(), audience="FAMILY:Father")
    list_roles(room, 1, ROLES)
    reviewer, father = Recipient(site, "per-reviewer"), Recipient(site, "per-father")
    archive = zipfile.ZipFile(io.BytesIO(reviewer.api("/bundle").data))
    assert list(csv.reader(io.StringIO(archive.read("key-to-the-labels.csv").decode())))[1:] == [
        ["Person 1", f"'{ROLES['Person 1']}", "document-001.pdf", "P-01, page 2"],
        ["Person 1", f"'{ROLES['Person 1']}", "document-002.pdf", "P-02, page 1"],
        ["Person 10", "", "document-001.pdf", "P-01, page 1"],
    ]
    assert [
        (one["label"], one["role"], [place["citation"] for place in one["places"]])
        for one in reviewer.api("/labels").json["labels"]
    ] == [
        ("Person 1", ROLES["Person 1"], ["P-01, page 2", "P-02, page 1"]),
        ("Person 10", "", ["P-01, page 1"]),
    ]
    page = reviewer.browser.get(f"{reviewer.bundle}/labels").text
    assert ("&lt;b&gt;neighbour" in page, "lodger" in page, jargon_in(page)) == (True, False, [])
    every = re.search(r'href="(?:/library)?([^"]+)">See every place', page)[1]
    found = said(reviewer.browser.get(every).text)
    assert re.findall(r"P-0\d \w+, page \d", found) == ["P-01 Log, page 2", "P-02 Call, page 1"]
    assert reviewer.api("/search", words="[Child A]").json["total"] == 0
    assert [one["role"] for one in father.api("/labels").json["labels"]] == [""]
    room.let_relatives_download()
    assert b"neighbour" not in father.api("/bundle").data + at_rest(room)


def test_a_key_has_no_role_between_a_change_and_its_new_list(site: Site):
    """In whatever order the two are heard. A role goes with the last copy that has its label."""
    room, reviewer = site.room, Recipient(site, "per-reviewer")

    def read_everywhere() -> set[bool]:
        ways = (reviewer.api("/labels"), reviewer.api("/bundle"))
        page = reviewer.browser.get(f"{reviewer.bundle}/labels")
        return {b"neighbour" in one.data for one in (*ways, page)}

    list_roles(room, 1, ROLES)
    room.hear("roles.changed", version=1)
    assert read_everywhere() == {True}
    room.hear("roles.changed", version=3)
    list_roles(room, 2, ROLES)
    assert read_everywhere() == {False}
    assert "being checked again" in reviewer.browser.get(f"{reviewer.bundle}/labels").text
    list_roles(room, 3, ROLES)
    assert read_everywhere() == {True}
    room.hear("document.withdrawn", document="doc-P-01", reason="wrong-child", person="per-1")
    assert read_everywhere() == {False}
