"""The manager and the partners read a case's documents: with names, redacted, or not yet."""

import html
import io
import re
from pathlib import Path

import pytest
from PIL import Image

import services
from services.commands.demo.stories.files import school_chronology
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from tests.builders.files import docx, eml, paragraph, pdf_text
from tests.builders.redaction.room import CASE, REGISTER
from tests.builders.redaction.second_reading import ticked
from tests.builders.redaction.site import (
    APPROVER,
    MANAGER,
    OFFICER,
    Site,
    make_site,
    reading_site,
    submitted,
)
from tests.plain_words import jargon_in, said

pytestmark = pytest.mark.slow

PARTNER = "per-partner"
READ = "/documents/doc-1/read"
TEXT = b"Amelia was seen at home.\nBecky said <b>nothing</b>."


def with_partner(site: Site) -> Site:
    """A partner joins the case."""
    site.hear(
        "membership.granted", membership="mem-p", person=PARTNER,
        role="delegated-safeguarding-partner", agency="", audience="",
    )  # fmt: skip
    return site


@pytest.fixture
def site(make_database, clock) -> Site:
    """A case of which no choice was heard; documents are read by a fake."""
    return with_partner(reading_site(make_database, clock))


@pytest.fixture
def real(make_database, clock) -> Site:
    """A case that allows names, with real readers."""
    made = with_partner(make_site(make_database, clock))
    made.open_case()
    made.hear("reading.chosen", names=True, number=1)
    return made


def opened_by(site: Site, person: str) -> list[tuple[str, str]]:
    """Purpose and pages of everything that a person opened."""
    return [(actor.purpose, actor.pages) for _, actor in site.vault.openings if actor.id == person]


def pictures(page: str) -> list[str]:
    """The addresses of a page's pictures."""
    found = re.findall(r'<img src="([^"]+)"', page)
    return [html.unescape(one).removeprefix("/redaction") for one in found]


def test_manager_and_partners_read_a_return_with_names_before_any_redaction(site: Site):
    """As text, on the record, and nobody else by this address."""
    site.hear("reading.chosen", names=True, number=1)
    site.accept("doc-1", TEXT)
    site.hear("document.named", document="doc-1", reference="H-03", purpose="health", audience="")
    for person in (MANAGER, PARTNER):
        page = site.browser(person).get(READ)
        assert "H-03 Health return" in page
        assert "Amelia was seen at home." in page
        assert "&lt;b&gt;nothing" in page
        assert opened_by(site, person) == [("read-with-names", "")]
    for person in (OFFICER, APPROVER, "per-nobody"):
        site.browser(person).get(READ, 404)
    site.hear("membership.revoked", membership="mem-p", person=PARTNER)
    site.browser(PARTNER).get(READ, 404)


@pytest.mark.parametrize(
    ("heard", "names"),
    [
        ([], False),
        ([(True, 1), (False, 2)], False),
        ([(False, 2), (True, 1), (True, 1)], False),
        ([(True, 3), (False, 2)], True),
        ([(True, 2), (False, 2)], False),
        ([(False, 2), (True, 2)], False),
    ],
)
def test_names_are_shown_only_by_the_newest_choice_heard(site: Site, heard, *, names: bool):
    """A case that never said so is restricted; order and repetition change nothing."""
    site.accept("doc-1", TEXT)
    for allowed, number in heard:
        site.hear("reading.chosen", names=allowed, number=number)
    for address in (READ, f"{READ}?as=names"):
        assert ("Amelia" in site.browser(PARTNER).get(address)) == names
    assert bool(opened_by(site, PARTNER)) == names


@pytest.mark.parametrize(("audience", "names"), [("PARTNER", False), ("REVIEWER", True)])
def test_what_is_withheld_from_the_partners_is_not_read_with_names(site: Site, audience, names):
    """Else the source would show what their copy leaves out."""
    site.hear("reading.chosen", names=True, number=1)
    site.accept("doc-1", TEXT)
    site.withhold("passage-1", "doc-1", whole=True, audiences=[audience], reason="privilege")
    page = site.browser(PARTNER).get(f"{READ}?as=names")
    assert ("seen at home" in page) == names
    assert ("withheld from the partners" in page) != names


def test_a_restricted_case_opens_the_partners_copy_once_it_is_approved(site: Site):
    """Until then the page says who is waited for; another recipient's copy never stands in."""
    partner = site.browser(PARTNER)
    site.accept("doc-1", TEXT)
    assert "partners is not approved yet" in partner.get(READ)
    site.through("doc-1", "REVIEWER")
    assert "Ask the second reader" in partner.get(READ)
    site.approve("doc-1", "PARTNER")
    assert "being made and checked" in partner.get(READ)
    site.work()
    page = partner.get(READ)
    assert "[Child A] was seen at home." in said(page)
    assert "Amelia" not in page
    assert "With names" not in page
    assert opened_by(site, PARTNER) == [("read-redacted-copy", "")]
    assert "Panel is not approved yet" in partner.get(f"{READ}?as=panel")
    for view in ("reviewer", "FAMILY:Mother", "PANEL"):
        partner.get(f"{READ}?as={view}", 404)


def test_a_partner_sees_an_annex_as_the_panel_will_get_it(site: Site):
    """From the file that was checked, and no longer once that is withdrawn."""
    site.hear("reading.chosen", names=True, number=1)
    site.accept("doc-1", TEXT)
    site.through("doc-1", "PANEL")
    partner = site.browser(PARTNER)
    page = partner.get(f"{READ}?as=panel")
    assert "[Mother] said <b>nothing</b>." in said(page)
    assert "Becky" not in page
    [edition] = [one for one, actor in site.vault.openings if actor.id == PARTNER]
    assert edition.startswith("edition-")
    site.add_name("Aunt", "home")
    site.work()
    assert "Panel is not approved yet" in partner.get(f"{READ}?as=panel")


def test_while_a_document_is_being_read_the_page_says_how_far(site: Site):
    """From the moment it has a name, before redaction has taken it up."""
    site.hear("reading.chosen", names=True, number=1)
    site.hear("document.named", document="doc-1", reference="P-01", purpose="police", audience="")
    manager, pages = site.browser(MANAGER), []
    assert "is in the queue" in manager.get(READ)
    read = site.read

    def slowly(source, *, on_progress, on_attachment):
        on_progress(10, 40)
        pages.append(manager.get(READ))
        return read(source, on_progress=on_progress, on_attachment=on_attachment)

    site.consumers["document.accepted"].keywords["read"] = slowly
    site.accept("doc-1", TEXT)
    assert "10 of 40 pages are done" in pages[0]
    assert "Amelia" in manager.get(READ)


def test_what_is_withdrawn_replaced_held_or_destroyed_does_not_open(site: Site):
    """In no view, and the page says why."""
    site.hear("reading.chosen", names=True, number=1)
    site.read.readings[b"locked"] = "file-encrypted"
    site.accept("doc-1", TEXT)
    site.through("doc-1", "PANEL", "PARTNER")
    site.withdraw("doc-1")
    site.accept("doc-2", TEXT)
    site.accept("doc-3", TEXT, replaces="doc-2")
    site.accept("doc-4", b"locked")
    manager = site.browser(MANAGER)
    for document, why in (("doc-1", "withdrawn"), ("doc-2", "doc-3/read"), ("doc-4", "held back")):
        for view in ("names", "partners", "panel"):
            assert why in manager.get(f"/documents/{document}/read?as={view}")
            manager.get(f"/documents/{document}/read/{document}.v1.0/pages/1.png?as={view}", 404)
    assert opened_by(site, MANAGER) == []
    site.vault.destroy_case(CASE)
    assert "was destroyed" in manager.get("/documents/doc-3/read")


def test_a_pdf_is_text_and_pictures_a_few_pages_at_a_time(real: Site):
    """The log names the pages; a restriction closes the pictures too."""
    real.accept("doc-1", pdf_text([[f"Amelia on sheet {number}."] for number in range(1, 8)]))
    manager = real.browser(MANAGER)
    first, last = manager.get(READ), manager.get(f"{READ}?part=99")
    assert ("sheet 5" in first, "sheet 6" in first, "sheet 7" in last) == (True, False, True)
    assert "sheet 1" in manager.get(f"{READ}?part=nonsense")
    address = pictures(last)[0]
    assert Image.open(io.BytesIO(manager.client.get(address).data)).width > 900
    assert [pages for _, pages in opened_by(real, MANAGER)] == ["1-5", "6-7", "1-5", "6", "6"]
    manager.get(address.replace("6.png", "8.png"), 404)
    real.hear("reading.chosen", names=False, number=2)
    manager.get(address, 404)
    real.draw("doc-1", "doc-1.v1.0")  # so the copy is made of pictures
    real.through("doc-1", "PARTNER")
    page = manager.get(READ)
    assert "[Child A] on sheet 5." in said(page)
    assert manager.client.get(pictures(page)[0]).data.startswith(b"\x89PNG")
    assert opened_by(real, MANAGER)[5:] == [("read-redacted-copy", "")] * 2


def test_attachments_and_tables_are_read_too(real: Site):
    """A table stays a table, with names and redacted; a file of another document is not there."""
    rows = (("Day", "Note", "By"), ("Monday", "", "Becky"))
    cells = ("".join(f"<w:tc>{paragraph(cell)}</w:tc>" for cell in row) for row in rows)
    table = docx(f"<w:tbl>{''.join(f'<w:tr>{row}</w:tr>' for row in cells)}</w:tbl>")
    files = {"a.docx": table, "b.xlsx": school_chronology(), "c.pdf": b"%PDF-1.7 broken"}
    real.accept("doc-1", eml("See the files.", attachments=files))
    manager = real.browser(MANAGER)
    assert "Attachment 3 (held back" in manager.get(READ)
    real.through("doc-1", "PANEL", "PARTNER")
    for view, name in (("names", "Becky"), ("panel", "[Mother]")):
        page = manager.get(f"{READ}?item=doc-1.v1.0.1&as={view}")
        last = page.rpartition('<tr role="row"')[2].partition(">")[2].partition("</tr>")[0]
        assert [said(cell) for cell in re.split("</t[dh]>", last)[:-1]] == ["Monday", "", name]
    assert '<th scope="col"' in manager.get(f"{READ}?item=doc-1.v1.0.2&as=partners")
    real.accept("doc-2", b"Another document, long enough to be text.")
    for item in ("doc-2.v1.0", "doc-1.v1.0.3"):
        manager.get(f"{READ}?item={item}", 404)


def own(site: Site, purpose: str, audience: str = "") -> str:
    """A document of the partnership's own that waits for approval; the answer is its path."""
    event = site.accepted("doc-1", TEXT)
    site.hear("document.accepted", **{**event.body, "agency": "partnership", "request": ""})
    site.hear("document.written", document="doc-1", people=[MANAGER], audience=audience)
    site.hear(
        "document.named", document="doc-1", reference="R-01", purpose=purpose, audience=audience
    )
    site.decide_all("doc-1")
    site.submit("doc-1")
    return "/documents/doc-1"


def test_the_rapid_review_comes_ticked_for_the_panel_and_the_partners(site: Site):
    """A return comes ticked only for those on the case, and boxes that were cleared stay so."""
    approver, path = site.browser(APPROVER), own(site, "rapid-review")
    assert ticked(approver.get(f"{path}/approval")) == ["PANEL", "PARTNER"]
    assert ticked(approver.post(path, f"{path}/approve", 422)) == []
    site.approve("doc-1", "PANEL")
    path = submitted(site, "doc-2", b"Nothing happened.")
    assert ticked(approver.get(f"{path}/approval")) == ["PARTNER"]


def test_a_letter_is_approved_for_its_relative_and_no_other(site: Site):
    """The other is not offered, and is refused when asked for all the same."""
    father = {"label": "Father", "kind": "person", "role": "parent", "names": ["Carl"]}
    site.register({**REGISTER, "entries": [*REGISTER["entries"], father]})
    approver, path = site.browser(APPROVER), own(site, "family-letter", "FAMILY:Mother")
    page = approver.get(f"{path}/approval")
    assert ticked(page) == ["FAMILY:Mother"]
    assert "FAMILY:Father" not in page
    site.answer("doc-1", "FAMILY:Father", "FAMILY:Mother")
    with pytest.raises(Conflict, match="wrong-recipient"):
        site.approve("doc-1", "FAMILY:Mother", "FAMILY:Father")
    site.see_pages("doc-1")
    assert "1 copy is being" in approver.post(path, f"{path}/approve", audience="FAMILY:Mother")


def test_the_front_desk_is_told_what_people_did(site: Site):
    """Submitted, approved though the partners still lack it, and sent back, in that order."""
    path = submitted(site, "doc-1", TEXT)
    site.approve("doc-1")
    site.browser(APPROVER).post(path, f"{path}/send-back")
    stages = [one["body"]["stage"] for one in site._outbox() if one["type"] == "document.progress"]
    assert stages[-4:] == ["submitted", "approved", "wanted", "sent-back"]


def test_the_pages_of_redaction_say_no_jargon_and_no_long_id(site: Site):
    """In each state of a document."""
    document = new_id("doc")
    path, approver = f"/documents/{document}", site.browser(APPROVER)
    site.accept(document, TEXT + b" Aunt Carol came.")
    shown = (
        "/",
        path,
        f"{path}/preview",
        f"{path}/release?audience=PANEL",
        f"/cases/{CASE}/people",
    )
    pages = [site.browser(OFFICER).get(one) for one in shown]
    site.through(document, "PARTNER")
    pages += [approver.get(one) for one in shown]
    pages += [approver.post(path, f"{path}/approve", audience="REVIEWER")]
    pages += [site.browser(MANAGER).get(f"{path}/read")]
    assert [word for page in pages for word in jargon_in(page)] == []
    assert jargon_in(f"<p>Proved: {document}</p>") == ["Proved", document]


def test_no_template_of_redaction_or_storage_holds_jargon():
    """Also in states that no other test shows."""
    root = Path(services.__file__).parent
    templates = [
        *root.glob("redaction/templates/*/*.html"),
        *root.glob("storage/web/templates/*/*"),
    ]
    assert len(templates) > 20
    for one in templates:
        words = re.sub(r"(?s)\{\{.*?\}\}|\{%.*?%\}|\{#.*?#\}", " ", one.read_text())
        assert jargon_in(words) == [], one.name
