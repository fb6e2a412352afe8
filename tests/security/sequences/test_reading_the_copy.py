"""The second reader reads the copy itself, and is brought back only to what is more."""

import io
import zipfile

import docx
import pikepdf
import pytest
from docx.shared import Inches
from PIL import Image
from reportlab.pdfgen.canvas import Canvas

from services.redaction.domain.records import Edition, EditionState
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.documents.reviews import edition_context
from shared.ports.vault import Actor
from tests.builders import files, marked_files
from tests.builders.redaction import room
from tests.builders.redaction.older_cases import CONVERT, mark_as_older
from tests.security.canary.pictures import draw_bars, save_picture
from tests.security.sequences import exchange as services
from tests.security.sequences import papers
from tests.security.sequences.case import AUDIENCES
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Checking, Choosing, PaperCheck, ReadingCopies
from tests.security.sequences.shapes import add_sticky_note, decide_for_professionals

__all__ = ["case", "exchange"]

REPORT = "paper-report"
ASIDE = "This came from the woman at the chip shop. Do not say so here."
KETTLE, FENCE, GATE = "The kettle was mended.", "The fence was painted.", "The gate was oiled."


def write_pages(*sentences):
    """Return a PDF with a sentence on each page. Coloured words make its copies keep its pages."""
    pdf = Canvas(out := io.BytesIO(), invariant=True)
    for sentence in sentences:
        pdf.setFillColorRGB(0.7, 0, 0)
        pdf.drawString(60, 600, sentence)
        pdf.showPage()
    pdf.save()
    return out.getvalue()


def hand_in(case, name, content, kind="pdf"):
    """Have a file read, and sent to the second reader."""
    case.upload(name, content, kind=kind)
    decide_for_professionals(case, name)


def visit(case, name, end, person="approver"):
    """Return the answer to a link on one of a document's pages."""
    address = f"/documents/{case.make_id(name)}{end}"
    return case.exchange.visit("redaction", case.make_id(person), address)


def test_a_sticky_note_stays_out_of_a_report_and_the_officer_is_told(case, monkeypatch):
    """Its place is not marked either."""
    monkeypatch.setattr(services, "FakeProof", lambda: pipeline.prove)
    case.upload(REPORT, add_sticky_note(write_pages(KETTLE), ASIDE), kind="pdf")
    officer = PaperCheck(case, REPORT)
    assert "leaves out: comments" in officer.text
    assert "chip shop" not in officer.text
    decide_for_professionals(case, REPORT)
    PaperCheck(case, REPORT, "approver").approve("father", "public")

    copy = case.read(REPORT)
    assert KETTLE in copy
    assert "chip shop" not in copy
    assert "comment" not in copy.lower()


def test_a_requester_gets_a_reports_sticky_note_and_she_is_shown_it(case):
    """He has a right to all of the document."""
    case.announce("requester.changed", request="request-1", audience="FAMILY:Father", open=True)
    hand_in(case, REPORT, add_sticky_note(write_pages(KETTLE), ASIDE))
    reader = PaperCheck(case, REPORT, "approver").press("show", audience=AUDIENCES["father"])
    assert "chip shop" in reader.copy
    reader.approve("father")
    assert "chip shop" in case.read(REPORT)


def test_an_upgrade_closes_a_relatives_report_that_shows_its_sticky_note(case, monkeypatch):
    """Only that copy closes, and a new approval replaces it."""
    noted = add_sticky_note(write_pages(KETTLE), ASIDE)
    hand_in(case, REPORT, noted)
    hand_in(case, "paper-plain", write_pages(FENCE))
    with monkeypatch.context() as old:
        # As release 0.6.0 built and certified them.
        real_build, real_report = pipeline.build_page_edition, room.Report
        old.setattr(
            pipeline,
            "build_page_edition",
            lambda *given, **named: real_build(*given, **named | {"has_comments": True}),
        )
        old.setattr(room, "Report", lambda _, *rest: real_report("lockgate-proof/9", *rest))
        for whom in ("father", "public"):
            case.approve(REPORT, whom)
        case.approve("paper-plain", "father")
    case.approve(REPORT, "mother")
    assert "chip shop" in case.read(REPORT)
    with case.exchange.units() as uow:
        mark_as_older(case.id, uow)
        uow.commit()

    case.exchange.tick(CONVERT)
    case.settle()

    assert case.read(REPORT) == ""
    assert case.exchange.said["copies.closed"].body == {"copies": 1}
    assert FENCE in case.read("paper-plain")
    assert KETTLE in case.read(REPORT, "mother")
    assert KETTLE in case.read_copy(REPORT, "public")
    case.approve(REPORT, "father")
    assert KETTLE in case.read(REPORT)
    assert "chip shop" not in case.read(REPORT)


def test_the_preview_has_the_pages_that_lockgate_adds(case):
    """A record's comments follow its last page."""
    hand_in(case, "record", add_sticky_note(write_pages(KETTLE), ASIDE))
    preview = visit(case, "record", "/preview?audience=PUBLIC")
    assert preview.status_code == 200
    assert "chip shop" in preview.text
    pictures = f"/preview/{case.locate('record', 'kettle')['item']}/pages/%d.png?audience=PUBLIC"
    answers = [visit(case, "record", pictures % number) for number in (1, 2, 3)]
    assert [answer.mimetype == "image/png" for answer in answers] == [True, True, False]


def test_a_passage_that_she_left_out_is_shown_to_her_again_and_she_is_told(case):
    """An officer shows it again on page 2, and changes nothing on page 1."""
    hand_in(case, "record", write_pages(KETTLE, FENCE, GATE))
    Choosing(case, "record").show("kettle", "fence", "gate").submit()
    assert Checking(case, "record").confirm_all() == 3

    reader = Checking(case, "record")
    assert reader.step("PageDown")
    reader.leave_out("fence").confirm_all()
    assert FENCE not in case.read("record")

    Choosing(case, "record").show("fence").submit()
    reader = Checking(case, "record")
    assert FENCE in reader.copy
    assert "You left this passage out, and an officer has shown it again" in reader.text
    assert FENCE not in case.read("record")
    assert reader.confirm_all() == 1
    assert FENCE in case.read("record")


def test_she_is_told_of_a_passage_that_she_left_out_of_an_earlier_version(case):
    """The agency has since corrected the record, and the passage has moved."""
    hand_in(case, "record", f"{KETTLE}\n\n{GATE}", "txt")
    Choosing(case, "record").show("kettle", "gate").submit()
    Checking(case, "record").leave_out("gate").confirm_all()

    case.upload("corrected", f"{KETTLE}\n\n{FENCE}\n\n{GATE}", replaces="record")
    decide_for_professionals(case, "corrected")
    Choosing(case, "corrected").show("fence", "gate").submit()
    assert Checking(case, "corrected").text.count("You left this passage out") == 1


def test_leaving_more_out_needs_no_new_look_although_the_words_move_to_other_pages(case):
    """She reads a long copy, and an officer then takes most of its first page back."""
    # Entries that shared their wording with what is taken back would be asked about.
    fillers = "old new big red hot wet dry tin odd fat dim shy".split()
    paragraphs = [
        f"Entry {number} says that the {f'{word} ' * 300}kettle boiled."
        for number, word in enumerate(fillers)
    ]
    hand_in(case, "record", "\n\n".join(paragraphs), "txt")
    Choosing(case, "record").show(*(f"Entry {number} says" for number in range(12))).submit()
    assert Checking(case, "record").confirm_all() > 2

    officer = Choosing(case, "record")
    for number in (0, 1, 2):
        officer.go_to(f"Entry {number} says").press("leave-out")
    officer.submit()
    assert not ReadingCopies(case, "record", "father").is_waiting
    copy = case.read("record")
    assert ("Entry 2 says" in copy, "Entry 11 says" in copy) == (False, True)


def test_a_record_is_not_approved_for_the_public_until_she_has_read_its_copy(case):
    """Twelve pages take two screens, and the first alone approves nothing."""
    hand_in(
        case, "record", write_pages(*(f"The {noun} was dusted." for noun in papers._NOUNS[:12]))
    )
    reader = ReadingCopies(case, "record")
    reader.confirm()
    assert case.ask_about("record", "approver", "GET")["editions"] == []
    assert f"The {papers._NOUNS[11]} was" in reader.text
    assert f"The {papers._NOUNS[0]} was" not in reader.text
    reader.confirm()
    [edition] = case.ask_about("record", "approver", "GET")["editions"]
    assert edition["state"] == "proved"


def test_a_page_that_changed_after_she_opened_it_is_not_confirmed(case):
    """A passage is shown after all, while her page is open."""
    case.upload("record", f"{KETTLE}\n\n{GATE}")
    case.withhold("record", GATE, whom="public")
    case.submit("record")
    reader = ReadingCopies(case, "record")
    assert GATE not in reader.text

    address = f"/documents/{case.make_id('record')}"
    case.exchange.send_form(reader.person, reader.address, f"{address}/send-back")
    case.stop_withholding("record")
    case.submit("record")
    reader.confirm()
    assert GATE in reader.text
    assert "A copy changed after you opened the page" in reader.text
    assert case.ask_about("record", "approver", "GET")["editions"] == []


def test_whoever_worked_on_a_record_confirms_none_of_its_pages(case):
    """The officer is refused by the policy table or as its author."""
    hand_in(case, "record", KETTLE, "txt")
    address = f"/documents/{case.make_id('record')}"
    answer = case.exchange.send_form(
        case.make_id("officer"),
        f"{address}/approval?view=sides",
        f"{address}/copies?audience=PUBLIC",
    )
    assert answer.status_code in {403, 404}


def test_a_paper_that_is_the_same_for_several_recipients_is_read_once(case):
    """The public's copy of a report has another layout only if it says something else."""
    hand_in(case, REPORT, KETTLE, "txt")
    readers = [AUDIENCES[whom] for whom in ("panel", "partners", "father", "mother")]
    reader = PaperCheck(case, REPORT, "approver").press("show", audience=readers)
    assert len(reader.page.xpath("//*[@data-copy]")) == 1
    assert reader.copy.count(KETTLE) == 1


def test_she_is_shown_the_description_of_a_papers_picture(case):
    """Only a screen reader would say it, so no picture of the page has it."""
    picture = save_picture(draw_bars(1))
    around = marked_files.run(KETTLE) + "</w:p><w:p>{}"
    file = marked_files.docx_showing(picture, (432, 150), around=around)
    hand_in(case, REPORT, describe_picture(file, "The flat above the chip shop"), "docx")
    reader = PaperCheck(case, REPORT, "approver").press("show", audience=AUDIENCES["public"])
    assert "describes a picture as: The flat above the chip shop" in reader.copy


def _write_with_picture(where):
    """A Word file whose one picture is in a comment, the running header or a sentence."""
    file = docx.Document()
    paragraph = file.add_paragraph(KETTLE)
    if where == "comment":
        paragraph = file.add_comment(paragraph.runs, text="Look", author="A").paragraphs[0]
    elif where == "header":
        paragraph = file.sections[0].header.paragraphs[0]
    picture = io.BytesIO()
    Image.linear_gradient("L").resize((900, 500)).save(picture, "PNG")
    paragraph.add_run().add_picture(picture, width=Inches(5))
    file.save(saved := io.BytesIO())
    return saved.getvalue()


@pytest.mark.parametrize("where", ["sentence", "header"])
def test_a_papers_picture_is_no_further_copy_for_her_to_read(case, where):
    """The copy has no running header. A picture that stands on its pages is seen there."""
    hand_in(case, REPORT, _write_with_picture(where), "docx")
    reader = PaperCheck(case, REPORT, "approver").press("show", audience=AUDIENCES["father"])
    assert len(reader.page.xpath("//*[@data-copy]")) == 1


@pytest.mark.parametrize("where", ["comment", "header"])
def test_a_picture_in_a_papers_comment_or_header_stays_out_with_it(case, where):
    """It would otherwise leave as a file of its own."""
    hand_in(case, REPORT, _write_with_picture(where), "docx")
    PaperCheck(case, REPORT, "approver").approve("reviewer")
    with case.exchange.units() as uow:
        editions = uow.find(Edition, document=case.make_id(REPORT), state=EditionState.PROVED)
    assert editions
    for edition in editions:
        file = case.exchange.vault.read(
            edition.object, edition_context(edition), Actor("test", "read")
        )
        with pikepdf.open(io.BytesIO(file)) as pdf:
            assert not any(page.get_images() for page in pdf.pages)


def test_words_with_a_picture_among_them_cannot_be_removed_as_if_it_went_too(case):
    """A selection changes words, and the picture is a file of its own."""
    case.upload(REPORT, _write_with_picture("sentence"), kind="docx")
    officer = PaperCheck(case, REPORT)
    words = officer.page.xpath("//*[@id='authors-text']/p")[0].text_content()
    assert officer.press("remove", **{"selected-words": words}).status == 422
    assert "withhold it in the workbench" in officer.text


def test_nobody_is_asked_about_a_sticky_note_that_stays_out(case):
    """Speech in a paper for a relative is a question only where he can read it."""
    note = "Tilly Doyle told the neighbour on 14 August 2025 that the lodger hit her"
    hand_in(case, REPORT, add_sticky_note(write_pages(KETTLE), note))
    reader = PaperCheck(case, REPORT, "approver").press("show", audience=AUDIENCES["father"])
    assert "lodger" not in reader.text


def describe_picture(word_file, description):
    """Return a Word file whose one picture has this description."""
    with zipfile.ZipFile(io.BytesIO(word_file)) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}
    body = parts["word/document.xml"].decode()
    described = body.replace("<wp:extent ", f"<wp:docPr id='9' descr='{description}'/><wp:extent ")
    assert described != body
    return files.zip_of(parts | {"word/document.xml": described.encode()})
