"""Formatting in sections, all sections on one page, and the draft's way to Word and back."""

import io
import json
from hashlib import sha256

import docx
import lxml.html
import pytest

from services.intake.domain.drafts import Draft, fingerprint
from services.intake.domain.rapid_review.rich_text import (
    dump_document,
    make_line,
    parse_plain,
    write_plain,
)
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.papers import drafts
from services.intake.review.handlers.papers.word_files import Passage, fingerprint_of
from services.intake.review.handlers.start import case_details
from shared.adapters.sandbox.process import ProcessSandbox
from tests.builders.intake.rapid_review import ACTION, DUE, Writing
from tests.builders.intake.room import MANAGER
from tests.builders.intake.writers import logged, said, standing, word_of

TEXT = (
    "## Themes\n\nThis is **urgent** <b>\n\n- One\n  3. Inner\n  4. Next\n- Two\n\n"
    "**Action**\t**Owner**\t**By**\nRelaunch the protocol\t\tMarch 2027"
)


@pytest.fixture
def site(tmp_path):
    """Intake, with a case."""
    made = Writing(tmp_path)
    yield made
    made.close()


def open_all(site) -> dict[str, str]:
    """The fields of the page with all sections."""
    page = lxml.html.fromstring(site.manager.get(f"{site.here}/sections").text)
    return dict(page.xpath("//form[@data-autosave]")[0].form_values())


def bring_back(site, document) -> str:
    """Upload a Word document, read in the real sandbox; the words of the page that follows."""
    site.sandbox.run = ProcessSandbox().run
    document.save(made := io.BytesIO())
    answer = site.upload_as("draft", "draft.docx", made.getvalue())
    return said(site.partner.get(answer.location) if answer.location else answer)


def test_tabs_hyphens_and_asterisks_become_a_table_a_list_and_bold(site) -> None:
    """On the page and in the document; markup stays text."""
    assert write_plain(parse_plain(TEXT)) == TEXT
    site.section("equality").press(TEXT)
    assert "<strong>urgent</strong> &lt;b&gt;" in site.manager.get(site.here).text
    site.send_review()
    made = word_of(site, standing(site, site.case, "rapid-review"))
    assert [one.text for one in made.tables[0].rows[1].cells] == [
        "Relaunch the protocol",
        "",
        "March 2027",
    ]
    assert [one.style.name for one in made.paragraphs[1:4]] == [
        "Heading 2",
        "Normal",
        "List Paragraph",
    ]


def test_a_stored_plain_draft_keeps_its_characters_and_its_fingerprint(site) -> None:
    """Also when its page is saved untouched."""
    with site.unit() as uow:
        at = Recording(site.case, MANAGER, uow, site.desk)
        drafts.write(drafts.Part("child", "The child"), drafts.Typed("- **a**", "", "key"), at)
    assert site.manager.send(f"{site.here}/sections", open_all(site)).location == site.here
    assert "- **a**" in site.page()
    released = '[{"heading": "A", "text": "b", "table": []}]'
    assert fingerprint_of([Passage("A", "b")]) == fingerprint(released)


def test_only_the_document_model_is_stored(site) -> None:
    """Anything else is refused with advice."""
    link = {"type": "text", "text": "a", "marks": [{"type": "link"}]}
    blocks = [
        {"type": "script"},
        {"type": "table_cell"},
        {"type": "paragraph", "content": [link]},
        3,
    ]
    wrong = [json.dumps({"type": "doc", "content": [one]}) for one in blocks]
    page = site.section("child")
    for document in (*wrong, "<p>a</p>", "[" * 5000):
        assert "Use only subheadings" in page.press("", document=document).text
    assert page.press("", document=dump_document([make_line(" ")])).status_code == 303
    assert not site.find(Draft)


def test_one_page_starts_from_the_case_and_sends_the_review(site, monkeypatch) -> None:
    """A suggestion gives way to a colleague's words; a refused section stops no other."""
    referral = {"what": "A fall.", "happened_on": "2026-11-02"}
    site.notify(site.case)
    site.ask(site.case, site.agencies[0])
    monkeypatch.setattr(
        case_details, "answers", lambda kind, *_: referral if kind == "referral" else {}
    )
    form = open_all(site) | {"document-8": dump_document(parse_plain(TEXT)), "then": "send"}
    site.section("agencies", site.partner).press("Two nurseries.")
    refused = site.manager.send(f"{site.here}/sections", form | {"text-2": "word " * 4001})
    assert "The child: Shorten this" in refused.text
    kept = [site.section(key).text for key in ("incident", "agencies", "equality")]
    assert kept == ["The incident happened on 2 November 2026.", "Two nurseries.", TEXT]
    assert site.manager.send(f"{site.here}/sections", form).location == f"/cases/{site.case}"
    assert word_of(site, standing(site, site.case, "rapid-review")).tables


def test_a_draft_comes_back_from_word_and_nobodys_words_are_lost(site) -> None:
    """Only what was changed in Word is taken; what does not belong to any section holds up sending."""
    site.manager.send(f"/cases/{site.case}/safety-action", ACTION | DUE)
    for key, text in {"equality": TEXT, "child": "Aged two", "family": "Mother\nAunt"}.items():
        site.section(key).press(text)
    content = site.manager.get(f"{site.here}/draft.docx").data
    assert logged(site, "export-made")[0]["sha256"] == sha256(content).hexdigest()
    document = docx.Document(io.BytesIO(content))
    unchanged = bring_back(site, document)
    assert "changed in the Word file: 0." in unchanged
    assert "does not belong to any section" not in unchanged
    site.section("child").press("Aged three")
    site.section("family").press("Father")
    next(one for one in document.paragraphs if one.text == "Aged two").add_run(
        " or so"
    ).font.strike = True
    document.tables[0].cell(1, 1).text = "Duty manager"
    document.tables[1].cell(1, 1).text = "Named nurse"
    document.add_heading("Apologies", 1)
    document.add_comment(document.add_paragraph("The chair").runs, "Ask legal")
    assert "now have two versions: 1." in bring_back(site, document)
    assert site.section("equality").text == TEXT.replace("\t\t", "\tNamed nurse\t")
    assert [site.section(key).text for key in ("child", "family", "safety")] == [
        "Aged three",
        "Father",
        "",
    ]
    assert "Aged two[crossed out:  or so]" in site.section("child").source
    rest = site.section("_unplaced")
    assert all(one in rest.text for one in ("Duty manager", "Apologies", "The chair", "Ask legal"))
    assert "Move or delete what is under" in said(site.send_review())
    assert (rest.type("").status_code, rest.press("").status_code) == (200, 303)
    assert "Other text from the Word file" not in site.page()


def test_another_cases_draft_and_a_damaged_file_are_refused(site) -> None:
    """Nothing is saved."""
    other = site.manager.get(f"/cases/{site.open_case()}/rapid-review/draft.docx").data
    assert "the draft of another case" in bring_back(site, docx.Document(io.BytesIO(other)))
    assert "save it as .docx" in said(site.upload_as("draft", "draft.docx"))
    assert not site.find(Draft)
