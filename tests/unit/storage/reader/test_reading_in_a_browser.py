"""A recipient reads a released file as a web page, which is made from that file alone."""

import re
from dataclasses import replace

import pytest

from services.redaction.domain.spans import Replacement
from services.redaction.editions.typeset.text_edition import build_text_edition
from services.storage.domain.records import Release
from shared.domain.access.access_tokens import AccessClaims, TokenKind, mint
from shared.domain.access.policy import Role
from shared.domain.ids import new_id
from shared.ports.source import BytesSource
from shared.reader.released import released_screen
from tests.build_once import SANDBOX
from tests.builders.redaction.room import paragraphs
from tests.builders.storage.room import Room
from tests.builders.storage.site import Site, items_of, openings, release_of
from tests.plain_words import jargon_in, said
from tests.platform_kit import fake_sign

pytestmark = pytest.mark.slow

LONG = "We met on a well-known day and thought hard about what happened. " * 9 + "<b>Thank you."
LETTER, REPORT = new_id("doc"), new_id("doc")


def released(text: str) -> bytes:
    """The text as redaction builds it, with a label for its first five letters."""
    label = Replacement(0, 5, "[Child A]")
    return build_text_edition(paragraphs(text), [label], title="Redacted document")


@pytest.fixture
def site(room: Room) -> Site:
    """A mother has a report and then her letter; a reviewer has the report."""
    room.hear("case.opened", reference="CSPR-2026-001")
    room.grant("mem-1", "per-mother", "FAMILY:Mother")
    room.grant("mem-2", "per-reviewer")
    report = released("Tilly was seen.")
    for edition, audience, document, data in (
        ("ed-1", "FAMILY:Mother", REPORT, report),
        ("ed-2", "FAMILY:Mother", LETTER, released(f"Tilly mattered.\n{LONG}")),
        ("ed-3", "REVIEWER", REPORT, report),
    ):
        room.hear("edition.proved", **room.edition(edition, audience, document=document, data=data))
    for document, reference, purpose in (
        (REPORT, "H-03", "health"),
        (LETTER, "F-01", "family-letter"),
    ):
        room.hear(
            "document.named", document=document, reference=reference, purpose=purpose, audience=""
        )
    return Site(room, sandbox=SANDBOX)


def first_link(page: str) -> tuple[str, str]:
    """Address and words of the first link in the page's main part."""
    found = re.search(r'<a [^>]*href="([^"]+)"[^>]*>([^<]+)', page.partition("<main")[2])
    return found[1].removeprefix("/library"), found[2]


def test_a_relatives_first_page_leads_straight_to_the_letter(site: Site):
    """It opens as whole paragraphs, on the record; no key is offered."""
    mother = site.client("per-mother")
    first = mother.get("/").text
    address, words = first_link(first)
    assert words == "Letter to the family"
    assert "key" not in said(first)
    assert "encrypted downloads" in site.client("per-reviewer").get("/").text
    page = mother.get(address).text
    assert "[Child A] mattered." in said(page)
    assert f'<p class="govuk-body">{LONG.replace("<b>", "&lt;b&gt;")}</p>' in page
    assert "Leave this page quickly" in page
    assert openings(site.room) == [("storage", LETTER), ("per-mother", LETTER)]  # counted, read


def test_only_the_recipient_reads_and_only_while_the_release_is_open(site: Site):
    """The page and its pictures are checked as a download is."""
    address, _ = first_link(site.client("per-mother").get("/").text)
    theirs = release_of(site.room, "per-reviewer").id
    mine = release_of(site.room, "per-mother").id
    for path in (address, f"{address}/pages/1.png"):
        for asked in (path, path.replace(mine, theirs)):
            assert site.client("per-reviewer").get(asked).status_code == 404
    assert openings(site.room) == []
    mother = site.client("per-mother")
    assert mother.get(f"{address}/pages/1.png").data.startswith(b"\x89PNG")
    assert mother.get(f"{address}/pages/2.png").status_code == 404
    site.room.hear("document.withdrawn", document=LETTER, reason="wrong-child", person="per-1")
    assert mother.get(address).status_code == 404
    address, _ = first_link(mother.get("/").text)
    site.room.clock.move(days=29)
    assert site.client("per-mother").get(address).status_code == 403


def test_who_came_by_a_link_sees_the_bundle_of_that_case_only(site: Site):
    """Not even the titles of what they were given in another case."""
    room = site.room
    room.vault.create_case("case-2")
    room.hear("case.opened", "case-2", reference="CSPR-2026-002")
    room.grant("mem-3", "per-mother", "FAMILY:Mother", "case-2")
    room.hear("edition.proved", "case-2", **room.edition("ed-4", "FAMILY:Mother", case="case-2"))
    assert "CSPR-2026-002" in site.client("per-mother").get("/").text
    now = int(room.clock.now().timestamp())
    claims = AccessClaims(
        TokenKind.GUEST, "intake", "per-mother", "lockgate", now, now + 300, session="ses-1",
        roles=(Role.FAMILY.value,), scopes=("case-1",),
    )  # fmt: skip
    guest = site.client()
    guest.set_cookie("lockgate-access", mint(claims, fake_sign("intake")))
    for path in ("/", "/api/v1/releases"):
        listed = guest.get(path).text
        assert ("CSPR-2026-001" in listed, "CSPR-2026-002" in listed) == (True, False)
    assert "mattered" in guest.get(first_link(guest.get("/").text)[0]).text


def test_what_is_sealed_to_a_key_is_never_shown_in_the_clear(site: Site):
    """It is not offered, and refused when asked for."""
    release = release_of(site.room, "per-reviewer")
    address = f"/bundles/{release.id}/read/{items_of(site.room, release)[0].id}"
    reviewer = site.client("per-reviewer")
    assert address in reviewer.get(f"/bundles/{release.id}").text
    with site.room.units() as uow:
        uow.save(replace(uow.get(Release, release.id), recipient_key="key-1"))
        uow.commit()
    assert address not in reviewer.get(f"/bundles/{release.id}").text
    for path in (address, f"{address}/pages/1.png"):
        assert reviewer.get(path).status_code == 403
    assert openings(site.room) == []


def test_a_long_file_comes_in_parts_that_lose_nothing():
    """Every paragraph is on exactly one screen, in order."""
    lines = [f"Entry {number} of the record." for number in range(260)]
    source = BytesSource(released("\n".join(["Tilly", *lines])))
    count = released_screen(SANDBOX, source, "pdf", 1).count
    screens = [released_screen(SANDBOX, source, "pdf", n + 1) for n in range(count)]
    read = [one.cells[0] for s in screens for part in s.sections for one in part.passages]
    assert count > 1
    assert read[2:] == lines


def test_a_csv_is_read_as_rows():
    """Two hundred at a time."""
    data = "".join(f'{number},"a, b"\r\n' for number in range(201)).encode()
    screen = released_screen(SANDBOX, BytesSource(data), "csv", 2)
    assert [one.cells for one in screen.sections[0].passages] == [("200", "a, b")]


def test_the_pages_of_the_library_say_no_jargon_and_no_long_id(site: Site):
    """For a relative, a manager and an auditor."""
    site.room.hear(
        "membership.granted", membership="mem-3", person="per-manager",
        role="partnership-manager", agency="", audience="",
    )  # fmt: skip
    release = release_of(site.room, "per-mother").id
    mother, manager = site.client("per-mother"), site.client("per-manager")
    auditor = site.client("per-auditor", Role.AUDITOR)
    answers = [
        mother.get("/"),
        mother.get(f"/bundles/{release}"),
        mother.get(first_link(mother.get("/").text)[0]),
        manager.get(f"/releases/{release}"),
        auditor.get("/log"),
    ]
    assert {one.status_code for one in answers} == {200}
    assert "to read what was shared with them" in answers[-1].text
    assert [word for one in answers for word in jargon_in(one.text)] == []
