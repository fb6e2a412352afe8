"""What is typed or pasted from Word keeps its shape, as far as the Panel's PDF."""

import io
import re

import pypdf
import pytest

from services.commands.demo.pack import arrivals
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import DECISION, Story
from tests.browser.visitor import arrive
from tests.builders.browser.writing import site, visitor  # noqa: F401 - a fixture
from tests.builders.intake.writers import OpenPage
from tests.builders.journeys.own_documents import approve, proposed, submit, text_of
from tests.builders.word_texts import STYLE_SHEET, TEXTS

pytestmark = [pytest.mark.server, pytest.mark.slow]

SCRIPT = "<script>alert(1)</script>"
ITEM = """<p class=MsoListParagraph style='text-indent:-18.0pt;mso-list:l0 level{} lfo1'><![if
!supportLists]><span style='font-family:Symbol'><span style='mso-list:Ignore'>{}<span
style='font:7.0pt "Times New Roman"'>&nbsp; </span></span></span><![endif]>{}<o:p></o:p></p>"""
FROM_WORD = f"""<html xmlns:o="urn:schemas-microsoft-com:office:office"><head>
<style><!-- p.MsoNormal {{margin:0cm}} --></style></head><body><!--StartFragment-->
<h2>Themes</h2>{ITEM.format(1, "&middot;", "Bruising was <b>not</b> escalated")}
{ITEM.format(2, "1.", "at the clinic")}{ITEM.format(1, "&middot;", "Records were late")}
<table class=MsoTableGrid style='border:none'>
<tr><td><p><b>Action</b></p></td><td><p><b>Owner</b></p></td><td><p><b>Date</b></p></td></tr>
<tr><td><p>Visit Tilly
Doyle</p></td><td rowspan=2><p>Named nurse</p></td><td><p>15 April 2027</p></td></tr>
<tr><td><p>Talk to Tilly<br>at home</p></td><td><p>18 December 2026</p></td></tr></table>
<p>&lt;script&gt;alert(1)&lt;/script&gt;<span style='display:none'>hidden</span></p>
<script>window.ran = 1</script><p><img src="x" onerror="window.ran = 1"></p>
<!--EndFragment--></body></html>"""
"""Model-written, in the shape of Word's clipboard HTML."""
PASTE = """(box, [type, content]) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData(type, content);
    box.focus();
    box.dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true, cancelable: true}));
}"""


def paste(page, heading: str, content: str, kind: str = "text/html") -> None:
    """Paste into a section."""
    page.get_by_role("textbox", name=heading).evaluate(PASTE, [kind, content])


def test_formatting_is_pasted_or_made_by_keyboard_and_saves_itself(site, browser) -> None:  # noqa: F811
    """Nothing that is pasted runs, or breaks the content policy."""
    manager = visitor(site, browser)
    page = manager.page
    page.goto(f"{site.review}/sections")
    paste(page, "Immediate safety", FROM_WORD)
    paste(page, "2. The child", f"**a**\t{SCRIPT}\nb\tc\n\u2022\tOne\n\u2022\tTwo", "text/plain")
    page.get_by_role("textbox", name="3. The family").focus()
    keys = "- Space a Enter Control+b b Enter Enter Escape End ArrowLeft Enter c Tab d"
    for key in keys.split():
        page.keyboard.press(key)
    manager.reads("Saved at")
    assert page.evaluate("window.ran") is None
    manager.press("Save and see the whole review")
    saved = [
        OpenPage(site.manager, f"{site.review}/sections/{key}").text
        for key in ("safety", "child", "family")
    ]
    assert saved == [
        (
            "## Themes\n\n- Bruising was **not** escalated\n  1. at the clinic\n- Records were late\n\n"
            "**Action**\t**Owner**\t**Date**\nVisit Tilly Doyle\tNamed nurse\t15 April 2027\n"
            f"Talk to Tilly / at home\tNamed nurse\t18 December 2026\n\n{SCRIPT}\n\n[picture left out]"
        ),
        f"**a**\t{SCRIPT}\nb\tc\n\n- One\n- Two",
        "- a\n- **b**\n\n**Action**\t**Owner**\t**By when**\nc\td",
    ]
    assert not manager.faults


def test_pasted_paragraphs_say_what_imported_ones_say(site, browser) -> None:  # noqa: F811
    """Symbols, ticks, drop-downs, choices, hidden text, tracked changes and comments."""
    manager = visitor(site, browser)
    manager.page.goto(f"{site.review}/sections")
    copied = "".join(one.copied for one in TEXTS.values())
    paste(manager.page, "2. The child", f"<html><head>{STYLE_SHEET}</head><body>{copied}</body>")
    manager.press("Save and see the whole review")
    saved = OpenPage(site.manager, f"{site.review}/sections/child").text
    assert saved.split("\n\n") == [one.says for one in TEXTS.values()]
    assert not manager.faults


@pytest.mark.long
def test_a_word_table_and_list_reach_the_panels_pdf(lockgate, browser, monkeypatch) -> None:
    """A name in a cell is taken out; a due date stays unless another document has that day."""
    story = Story(lockgate.players(), lambda _: None, counts_days=True)
    story.open_case()
    story.invite()
    story.fill_register()
    here = f"/cases/{story.case}/rapid-review"
    action = {"what": "See the other children", "owner": "Team manager", "done": "no"}
    day = {"due-day": "20", "due-month": "11", "due-year": "2026"}
    story.players["manager"].submit(here, f"/cases/{story.case}/safety-action", **action, **day)
    manager = arrive(
        browser, lockgate.settings.base_url, "manager", sign_ins(lockgate.settings), []
    )
    manager.step = 1
    manager.sign_in().page.goto(here)
    paper = {"name": "a.txt", "mimeType": "text/plain", "buffer": b"They met on 18/12/2026."}
    manager.page.set_input_files("#papers", paper)
    manager.press("Upload the document")
    proposed(story, here)
    manager.press("Write all sections")
    paste(manager.page, "Learning and actions", FROM_WORD)
    manager.page.get_by_role("textbox", name="Equality").fill("This was seen on 4 November 2026.")
    manager.press("Save and see the whole review")
    manager.look("formatted review")
    manager.follow("Write all sections")
    manager.press("Send for redaction")
    proposed(story, here, 2)
    place, _ = proposed(story, here)
    submit(story, place)
    assert approve(story.players["approver"], place, "PANEL").ok
    monkeypatch.setitem(DECISION, "review_document", place.rpartition("/")[2])
    monkeypatch.setitem(DECISION, "rapid_review", "")
    story.write_decision()
    story.sign_decision()
    story.wait_for_receipt()
    assert not manager.faults
    pack = arrivals(lockgate.settings, story.case)[0]
    files = [content for name, content in pack.items() if name.endswith(".pdf")]
    assert not any("Tilly" in text_of(one) or "Doyle" in text_of(one) for one in files)
    pdf = next(one for one in files if "Themes" in text_of(one))
    pages = pypdf.PdfReader(io.BytesIO(pdf)).pages
    laid_out = "\n".join(one.extract_text(extraction_mode="layout") for one in pages)
    assert re.search(r"Visit +Child A {3,}Named nurse {3,}15 April 2027\n", laid_out)
    assert re.search(r"\n *\u2022 +Records were late\n", laid_out)
    for words in (
        SCRIPT,
        "Talk to Child A",
        "20 November 2026",
        "Day 0 + 30",
        "seen on [Day 0 - 14]",
    ):
        assert words in text_of(pdf)
