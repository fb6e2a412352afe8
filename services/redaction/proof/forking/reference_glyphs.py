"""Glyphs that are read once, on a reference specimen, in place of in every text edition.

Text editions are all set in the typesetting library's own typeface. Its glyphs are known by a
digest of drawing program and meaning (``pdfs.fonts``), so one that was read here is the same
wherever its digest turns up. Nothing of any case goes into the reference.
"""

from collections.abc import Hashable

from services.redaction.proof.control import run_control
from services.redaction.proof.pdfs.document import pdf_bytes
from services.redaction.proof.recognition import ocr
from services.redaction.proof.views.pdf_pages import own_reader, page_texts

_SOURCE = r"""
#set text(font: "Libertinus Serif", size: 12pt, ligatures: false, hyphenate: false)
#let lines = (
  "The quick brown fox jumps over a lazy dog; see page 1234567890, off (left) [top].",
  "PACK MY BOX WITH FIVE DOZEN LIQUOR JUGS: Quiet! Why? Fifty-fifty, café, naïve, Zoë",
  "one + two = three / four * five & six % seven # eight @ nine £ ten $ red _ blue | green",
  "“north” \u{2018}south\u{2019} \"east\" 'west'",
  "• left \u{2013} right — up … down < in > out",
)
#for weight in ("regular", "bold") { for line in lines { par(text(weight: weight, line)) } }
"""


def reference_pdf() -> bytes:
    """The reference specimen, regular and bold."""
    import typst  # noqa: PLC0415 - starts threads, so only the process that reads it loads it

    return typst.compile(_SOURCE.encode(), ignore_system_fonts=True)


def read_reference(engine: str) -> frozenset[Hashable]:
    """The glyphs of the reference if it reads as its text says, else none.

    Raises:
        Corrupt: ``verifier-control-failed``.
        Unavailable: ``engine-stopped``.
    """
    data = reference_pdf()
    file = pdf_bytes(data)
    list(page_texts(file, "file"))  # collects the specimen
    if {view.place for view in ocr.specimen_views(data, engine)} != {ocr.SPECIMEN}:
        return frozenset()
    lines = own_reader(file).specimen.lines()  # before the control: one file's reader is kept
    run_control({"pdf"}, engine)
    glyphs = (glyph for line in lines for glyph in line.glyphs())
    return frozenset(glyph for glyph in glyphs if isinstance(glyph, int))  # digests only
