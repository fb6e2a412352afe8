"""Emoji and scripts other than Latin, from the edition to the verifier and the recipient."""

import io
import json
from types import SimpleNamespace

import pypdfium2
import pytest
from PIL import ImageOps

from services.redaction.domain.reading.model import BlockKind
from services.redaction.domain.register.entries import Entry, EntryKind, Register
from services.redaction.editions.pages.page_edition import build_page_edition
from services.redaction.editions.typeset.text_edition import build_text_edition
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.proof.pdfs.document import pdf_bytes
from services.redaction.proof.registered.needles import derive
from services.redaction.proof.registered.register import Value, Values
from services.redaction.proof.registered.search import search
from services.redaction.proof.views.pdf_pages import page_texts
from services.redaction.proof.withholding.withheld import Runs, Withheld
from shared.pdf import typesetting
from shared.pdf.glyphs import drawable
from shared.reader import program
from tests.builders.editions.making import ReadingBuilder, replace_all

NAMED = [  # as registered, as written, and the sentence
    ("عائشہ خان", "عائشہ", "آج عائشہ گھر پر نہیں ہے"),
    ("علی خان", "علی", "علی گھر پر ہے"),
    ("فاطمة حسن", "فاطمة", "جاءت الأم وفاطمة اليوم"),
    ("সোনিয়া চৌধুরী", "সোনিয়া", "আজ সোনিয়াকে দেখিনি"),
    ("রহিম খান", "রহিম", "রহিমের মা খায়নি"),
    ("ਸਿਮਰਨ ਕੌਰ", "ਸਿਮਰਨ", "ਅੱਜ ਸਿਮਰਨ ਘਰ ਨਹੀਂ"),
    ("王小明", "王小明", "今天王小明没有吃饭"),
    ("王小明", "小明", "今天小明没有吃饭"),
    ("李 伟", "李伟", "今天李伟没有吃饭"),
    ("Amelia Okafor", "Amelia", "今天Amelia没有吃饭"),
]


def build_edition(text, labels=None):
    """The text edition of one paragraph."""
    reading = ReadingBuilder().add(BlockKind.PARAGRAPH, text).done()
    return build_text_edition(reading, replace_all(text, labels or {}), title="Note")


def is_found(name, pdf):
    """Whether the verifier finds a registered name in the text of the pages."""
    needles = derive(Values((Value(0, "name", name),), ()))
    return any(list(search(needles, view)) for view in page_texts(pdf_bytes(pdf), "file"))


@pytest.mark.parametrize(("name", "written", "text"), NAMED)
def test_a_registered_name_is_taken_out_and_found_if_it_stays(name, written, text):
    """Also where its script joins it to other words; the recipient reads the rest in order."""
    register = Register(entries=(Entry("Child A", EntryKind.PERSON, names=(name,)),))
    assert [text[span.start : span.end] for span in DETECT(text, register)] == [written]
    assert is_found(name, build_edition(text))
    pdf, screens = build_edition(text, {written: "Child A"}), []
    assert not is_found(name, pdf)
    source = SimpleNamespace(file=lambda: io.BytesIO(pdf))
    program.main({"task": "text", "type": "pdf", "screen": 1}, source, screens.append)
    shown = json.dumps(screens, ensure_ascii=False)
    assert all(part.strip() in shown for part in [*text.split(written), "[Child A]"])


def test_urdu_in_the_text_layer_of_a_picture_is_read_in_order():
    """By the recipient's reader and by the verifier."""
    name, _, text = NAMED[0]
    out, screens = io.BytesIO(), []
    build_page_edition(ReadingBuilder().done(), [], [], out, title="x", notes=[text])
    source = SimpleNamespace(file=lambda: io.BytesIO(out.getvalue()))
    program.main({"task": "text", "type": "pdf", "screen": 1}, source, screens.append)
    assert text in json.dumps(screens, ensure_ascii=False)
    assert is_found(name, out.getvalue())


def test_urdu_is_drawn_from_right_to_left():
    """Every letter is to the left of the one before it, and there is ink at its place."""
    letters = "وہ گھر بن"
    page = pypdfium2.PdfDocument(build_edition(f"She wrote {letters} twice"))[0]
    layer = page.get_textpage()
    boxes = [layer.get_charbox(layer.get_text_range().index(c)) for c in letters if c != " "]
    assert boxes == sorted(boxes, reverse=True)
    ink = ImageOps.invert(page.render().to_pil().convert("L"))
    assert all(ink.crop((a, 842 - d, c, 842 - b)).getbbox() for a, b, c, d in boxes)


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ("or 🔪", "or [emoji: kitchen knife]"),
        ("👍🏽👎", "[emoji: thumbs up][emoji: thumbs down]"),
        ("🤦🏻\u200d♀\ufe0f", "[emoji: woman facepalming]"),
        ("🇵🇱 ❤\ufe0f", "[emoji: flag of poland] [emoji: red heart]"),
        ("0\ufe0f\u20e37\ufe0f\u20e3 ☑ ©", "07 ☑ ©"),
    ],
)
def test_emoji_are_named(typed, shown):
    """A sequence has one name; digits and ticks stay what they are."""
    assert drawable(typed)[0] == shown


def test_an_emoji_names_nobody_and_hides_nothing():
    """Only Unicode's names are passed over, and a withheld passage is found across one."""
    pdf = build_edition("keep her 🌹🌷🇯🇴 very quiet " * 9)
    assert not is_found("Rose Tulip Jordan", pdf)
    assert is_found("Amelia", build_edition("[emoji: rose amelia]"))
    runs = Runs(Withheld("keep her 🌹🌷🇯🇴 very quiet", "", "", ""))
    assert any(map(runs.stand_in, page_texts(pdf_bytes(pdf), "file")))


def test_english_loads_no_further_font():
    """Accents and typographic quotes included."""
    typesetting._load_fonts.cache_clear()
    build_edition("Zoë’s café – £5 ✓")
    assert typesetting._load_fonts.cache_info().currsize == 0
