"""The text edition: the content typeset afresh as a tagged, accessible PDF.

Guarantees:

* Content reaches the typesetter as data, never as markup, so no text can act as code.
* The width of a label depends on the label only; nothing of a source file's bytes is carried over.
* PDF/UA-1 and PDF/A-2a in one file; the same input gives the same bytes; no clock is read.
* The source's formatting is shown, in colours that can be read, but never that of what is replaced.
* A character that no font has is replaced by a visible remark, and a note says so.
* Where the original has several pages, a mark says where each began.
* A long document is typeset in sections, so that memory stays within bounds.
"""

import json
import re
from collections.abc import Iterator, Sequence

from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import apply_replacements, check_replacements
from services.redaction.editions.typeset.content import Content, weigh_text
from services.redaction.editions.typeset.diagrams import NO_DIAGRAM, with_diagrams
from services.redaction.editions.typeset.figures import Figure, describe_figures, insert_figures
from services.redaction.editions.typeset.fixed_width.finding import with_fixed_lines, with_layouts
from services.redaction.editions.typeset.page_marks import BEGAN, BREAK, with_page_marks
from services.redaction.editions.typeset.tabbed_lines import with_columns
from services.redaction.editions.typeset.text_template import TEXT_TEMPLATE
from shared.pdf.glyphs import drawable
from shared.pdf.typesetting import typeset_pdf
from shared.system.heap import give_back

_WHOLE = 400_000  # characters of layout: up to here there is memory to typeset all at once
_LEFTWARD = re.compile("[\u0590-\u06ff]")
_BOXES = re.compile("[\u2610-\u2612]")
STANDARDS = ("ua-1", "a-2a")
_LATER = ("a-2a",)  # a section by itself begins in the middle: the whole has the headings in order
_COPY = "This copy was made from the original."
_NOTICE = (
    f"{_COPY} Labels in grey boxes, such as [Child A], stand "
    "for names and details that were taken out. A label means the same everywhere in this review."
)
_NOTES = "Brackets in these letters are notes added by Lockgate, and not words of the sender."
_UNDRAWN = "Some characters could not be shown and are marked in angle brackets."
# What a text edition must put into words, and the picture of a page shows.
_SHOWN_ON_PAGES = ("images-left-out", "crossed-out-text", "marks-on-pages", "drawings")
_REMARKS = {
    "tracked-changes": "The original holds tracked changes. They are shown as accepted: what was "
    "inserted is in the text, what was deleted is not.",
    "crossed-out-text": "Words that the original crosses out stand in brackets that say so.",
    "images-left-out": "Some pictures in the original are not part of this copy.",
    "pictures-apart": "Pictures follow as parts of their own. Brackets mark their places.",
    "picture-covered": "A picture is left out because the sender covered it, or part of it.",
    "sheet-cut-out": "The original is a photograph. The sheet was cut out of it, straightened and "
    "evenly lit. What lay around the sheet is not shown.",
    "formatting-in-words": "Brackets name highlights and colours that may carry a meaning.",
    "formatting-left-out": "Some colours, highlights and merged cells are not shown.",
    "drawn-shapes": "Shapes drawn on the original are not shown. Brackets mark roughly where they "
    "are, but not what they pick out.",
    "slide-pages": "The slides as they look, with their drawings, are this document's last part.",
    "slide-pages-left-out": "The slides could not be shown as they look. Their words follow.",
    "conditional-formats": "The original colours some cells by rules. Those colours are not shown.",
    "marks-on-pages": "Brackets say what is ringed, highlighted or shaded in the original.",
    "drawings": "The original has drawings. Brackets in the text say where.",
    "formulas-without-values": "Some formulas of the original have no stored result; their cells "
    "are empty.",
    "text-left-out": "Some words of the original could not be read and are not in this copy.",
    "body-not-read": "The text of the original message could not be read and is not in this copy.",
    "mail-incomplete": "The original message ends before it should; a part may be missing.",
    "html-version-differs": "The original message says more in its web version than in its plain "
    "text; both are shown.",
}


def build_text_edition(
    reading: Reading,
    replacements: Sequence[Replacement],
    *,
    title: str,
    notes: Sequence[str] = (),
    landscape_widths: Sequence[float] = (),
    figures: Sequence[Figure] = (),
    marking: str = "",
) -> bytes:
    """Typesets a reading with labels in place of what is replaced.

    ``title`` and ``notes`` are shown as given: the caller keeps them neutral. With
    ``landscape_widths`` all pages are landscape, and tables of so many columns have these widths.
    ``figures`` stand in front of their notes, which no replacement may touch. A ``marking`` stands
    at the foot of every page.

    Raises:
        Invalid: ``replacements-invalid``, or ``text-not-typesettable`` when the typesetter refuses.
    """
    landscape = bool(landscape_widths) or reading.formatting.landscape
    content = Content(landscape_widths, landscape=landscape)
    pictured = [note for figure in figures for note in figure.notes]
    written = sorted([*replacements, *pictured]) if pictured else replacements
    check_replacements(len(reading.text), written)
    reading, layouts = with_fixed_lines(reading, written)
    reading = with_columns(reading, written)
    blocks = list(with_layouts(reading, layouts, apply_replacements(reading, written)))
    blocks = with_diagrams(reading, written, blocks)
    blocks = list(with_page_marks(reading, blocks))
    sections = [_as_json(section) for section in content.sections(blocks)]
    noted = any(p.look == "note" for block in blocks for cell in block.cells for p in cell)
    del blocks
    if sum(map(weigh_text, sections)) <= _WHOLE:
        sections = [f"[{','.join(section[1:-1] for section in sections)}]"]
    else:
        give_back()  # what detection held: the typesetter asks for as much
    first = _NOTICE if replacements else _COPY
    notice = [first, *remarks(reading), *([_UNDRAWN] if content.scripts else []), *notes]
    head: dict[str, object] = {
        "title": drawable(title)[0],
        "notice": [drawable(note)[0] for note in notice],
        "key": _NOTES * noted,
        "marking": marking,
        "landscape": landscape,
        "whole": len(sections) == 1,
        **describe_scripts(sections),
        "pictures": describe_figures(figures),
    }
    made = [insert_figures(section, figures) for section in _typeset(head, sections)]
    if len(made) == 1:
        return made[0]
    from services.redaction.editions.pdfs.joining import joined  # noqa: PLC0415 - loads qpdf

    return joined(made)  # in turns, typesetting and joining would tear the heap apart


def describe_scripts(contents: Sequence[str]) -> dict[str, bool]:
    """For a template: whether any text runs from the right, or has boxes to tick."""
    return {
        "leftward": any(map(_LEFTWARD.search, contents)),
        "boxes": any(map(_BOXES.search, contents)),
    }


def _typeset(head: dict[str, object], sections: list[str]) -> Iterator[bytes]:
    """Each section as a file, the pages numbered on; the list is used up, to make room for them."""
    page = 1
    while sections:
        whole = _as_json({**head, "page": page})[:-1] + f',"items":{sections.pop(0)}}}'
        made = typeset_pdf(TEXT_TEMPLATE, whole, STANDARDS if page == 1 else _LATER)
        if sections:
            from services.redaction.editions.pdfs.joining import page_count  # noqa: PLC0415

            page += page_count(made)
        yield made


def notices(reading: Reading) -> list[str]:
    """All that an edition of this reading may say of its own accord."""
    return [
        _NOTICE,
        *remarks(reading),
        *[_NOTES] * bool(list_notes(reading)),
        _UNDRAWN,
        *[NO_DIAGRAM] * bool(reading.formatting.diagrams),
        BEGAN.format(""),
        *[BREAK] * bool(reading.page_breaks),
    ]


def remarks(reading: Reading) -> list[str]:
    """What a recipient should know of how the original was read."""
    return [_REMARKS[code] for code in reading.warnings if code in _REMARKS]


def list_losses(reading: Reading, *, undrawn: bool) -> list[str]:
    """The remarks that even a publication must make: words of its author's are missing."""
    unread = "text-left-out" in reading.warnings
    return [*[_REMARKS["text-left-out"]] * unread, *[_UNDRAWN] * undrawn]


def list_page_remarks(reading: Reading) -> list[str]:
    """The remarks that are true of a page edition too."""
    shown = {_REMARKS.get(code) for code in _SHOWN_ON_PAGES}
    return [remark for remark in remarks(reading) if remark not in shown]


def _as_json(content: object) -> str:
    return json.dumps(content, ensure_ascii=False, separators=(",", ":"))
