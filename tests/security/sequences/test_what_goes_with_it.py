"""What hangs on hidden matter goes with it, and what is like it is shown to the officer."""

import io
from random import Random

import docx
import pytest
from PIL import Image, ImageDraw

from shared.ports.source import BytesSource
from shared.ports.vault import Actor, ObjectContext
from shared.reader import released
from tests.builders import files
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

SECRET = "She said that he locks her in the garden shed without supper when she cries"


def _draw_picture(seed):
    random, image = Random(seed), Image.new("RGB", (640, 480), "tan")
    for _ in range(150):
        x, y = random.randrange(640), random.randrange(480)
        corners = [(x + random.randint(-70, 70), y + random.randint(-70, 70)) for _ in range(3)]
        ImageDraw.Draw(image).polygon(corners, tuple(random.randbytes(3)))
    return image


def _save(made, *how):
    made.save(out := io.BytesIO(), *how)
    return out.getvalue()


def _write_annotated():
    def annotate(text, key):
        return (
            f"<w:p><w:commentRangeStart w:id='{key}'/><w:r><w:t>{text}.</w:t></w:r>"
            f"<w:commentRangeEnd w:id='{key}'/><w:r><w:footnoteReference w:id='{key}'/></w:r>"
            f"<w:r><w:commentReference w:id='{key}'/></w:r></w:p>"
        )

    def write_part(tag, *texts):
        inner = (
            f"<w:{tag} w:id='{n}'>{files.paragraph(x)}</w:{tag}>" for n, x in enumerate(texts, 2)
        )
        return f"{tag}s", f"<w:{tag}s {files._WORD_NAMESPACES}>{''.join(inner)}</w:{tag}s>"

    parts = {
        "footnotes.xml": write_part("footnote", "Told to the cook.", "See the clinic diary."),
        "comments.xml": write_part("comment", "The cook is afraid.", "Check the weight."),
    }
    return files.docx(annotate(SECRET, 2) + annotate("She was weighed", 3), parts)


def test_a_footnote_and_a_comment_go_with_a_withheld_passage(case):
    """Those of other passages stay, and the reviewer has all."""
    case.upload("note", _write_annotated(), kind="docx")
    case.withhold("note", SECRET)
    case.share("note")
    case.approve("note", "reviewer")

    wanted = ("the cook", "is afraid", "clinic diary", "the weight")
    assert [one for one in wanted if one in case.read("note")] == ["clinic diary", "the weight"]
    assert all(one in case.read("note", "reviewer") for one in wanted)


@pytest.mark.parametrize("covered", [False, True])
def test_a_description_and_a_caption_go_with_a_covered_photograph(case, covered):
    """On the public's web page."""
    name, report = "paper-report", docx.Document()
    report.add_paragraph("The review looked at the visits.")
    picture = report.add_picture(io.BytesIO(_save(_draw_picture(1), "PNG")))
    picture._inline.docPr.set("descr", "A bruise shaped like a buckle")
    report.add_paragraph("Figure 1: the mark under her chin", "Caption")
    case.upload(name, _save(report), kind="docx")
    item = case.ask_about(name, "officer", "GET")["items"][1]["id"]
    for op in ("cover",) * covered + ("checked",):
        case.change(name, op, item=item, page=1)
    case.share(name, "public")

    shown = ""
    for told in (one.body for one in case.exchange.proved if one.case == case.id):
        place = ObjectContext(case.id, told["document"], 1, "edition", "PUBLIC")
        pdf = case.exchange.vault.read(told["object"], place, Actor("intake", "public-read"))
        shown += repr(released.make_html_publication(case.exchange.sandbox, BytesSource(pdf)))
    assert "the visits" in shown
    assert ["buckle" in shown, "her chin" in shown] == [not covered] * 2


def _list_places(case, name):
    return case.ask_about(name, "officer", "POST", "/places", json={"secrets": []})["places"]


def test_retellings_are_shown_in_earlier_and_later_documents(case):
    """Other sentences are not."""
    case.upload("earlier", "The roof was mended. Alleges being locked in a shed as a punishment.")
    case.upload("note", f"{SECRET}.")
    assert "1 other place may give it away" in case.withhold("note", SECRET)["reach"]["said"]
    case.upload("later", "Her shoes fit. Crying leads to the loss of suppers, by her account.")

    for name, words in (("earlier", "punishment"), ("later", "suppers")):
        [place], at = _list_places(case, name), case.locate(name, words)
        assert place["start"] < at["start"] < place["end"]


def test_a_picture_that_was_cropped_and_saved_again_is_shown(case):
    """Another picture is not."""
    case.upload("photo", _save(_draw_picture(1), "PNG"), kind="png")
    page, form = f"/documents/{case.make_id('photo')}/withhold", {"audience": "FAMILY:Father"}
    case.exchange.send_form(
        case.make_id("officer"), page, page, what="whole", reason="harm", **form
    )
    again = _draw_picture(1).crop((60, 40, 600, 440)).resize((432, 320))
    case.upload("again", _save(again, "JPEG"), kind="jpeg")
    case.upload("other", _save(_draw_picture(2), "JPEG"), kind="jpeg")

    assert [len(_list_places(case, name)) for name in ("again", "other")] == [1, 0]
