"""Finds the answers of a form that are longer than their boxes, so that a reader must scroll.

What such a box shows can say the opposite of the answer, and the lines that it cuts off lie among
other words. So the page is read without that field, and the whole answer follows the last page.
"""

import ctypes
import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, NamedTuple

import pypdfium2.raw as pdfium

from services.redaction.readers.base.lines import Box, RawWord
from services.redaction.readers.pdfs.pdf_answers import Answer
from services.redaction.readers.pdfs.pdf_file import (
    draw_grey,
    list_texts_by_form,
    open_page,
    usable_dpi,
)

_DPI = 72
_PAST_THE_END = 1.0  # points by which a line may reach beyond its box
_OF_A_LINE = 0.3  # of its height: a tight box takes so much of its letters' tails
_NOTE_SIZE = 10.0  # points


class LongAnswer(NamedTuple):
    """``is_hidden``: the sender drew over its box, or the box shows none of its letters."""

    box: Box
    text: str
    is_hidden: bool


class _Drawing(NamedTuple):
    """The letters that one field draws, and the box of each of its text objects by address."""

    letters: str
    boxes: dict[int, Box]


def find_long_answers(
    document: Any, index: int, answers: Sequence[Answer], drawn_over: Sequence[Box]
) -> list[LongAnswer]:
    """Return those of a page's answers whose boxes show only a part, with the page's coordinates.

    The page of this ``document`` loses its fields. ``drawn_over`` are the boxes of its annotations.
    A drawing that is no part of its answer, such as a formatted date, is believed.
    """
    page = open_page(document, index)
    drawings = list(_list_drawings(page))
    found = []
    for answer in answers:
        letters = _keep_letters(answer.text)
        if len(letters) <= 1:
            continue  # An X often overfills its box, and means nothing in any other place.
        parts = [drawing for drawing in drawings if drawing.letters in letters]
        own = [drawing for drawing in parts if _touches(drawing.boxes.values(), answer.box)]
        if own and not any(_shows_whole(drawing, letters, answer.box) for drawing in own):
            fullest = max(own, key=lambda drawing: len(drawing.letters))
            is_covered = _touches(drawn_over, answer.box)
            is_hidden = is_covered or not _leaves_ink(page, fullest)
            found.append(LongAnswer(answer.box, answer.text, is_hidden))
    page.close()
    return found


def place_note(note: str, box: Box) -> list[RawWord]:
    """Return a note's words, in the first line of a box as it is seen."""
    left, top, right, bottom = box
    size, texts = min(_NOTE_SIZE, bottom - top), note.split()
    step = min(size, (right - left) / len(texts))
    return [
        RawWord(text, left + at * step, top, left + (at + 1) * step, top + size, size, note=True)
        for at, text in enumerate(texts)
    ]


def _list_drawings(page: Any) -> Iterator[_Drawing]:
    text_page = page.get_textpage()
    for boxes in list_texts_by_form(page):
        if letters := _keep_letters("".join(_read_text(address, text_page) for address in boxes)):
            yield _Drawing(letters, boxes)
    text_page.close()


def _read_text(address: int, text_page: Any) -> str:
    item = ctypes.cast(address, pdfium.FPDF_PAGEOBJECT)
    size = pdfium.FPDFTextObj_GetText(item, text_page, None, 0)
    buffer = ctypes.create_string_buffer(size)
    pdfium.FPDFTextObj_GetText(item, text_page, ctypes.cast(buffer, pdfium.FPDF_WIDESTRING), size)
    return buffer.raw.decode("utf-16-le", "replace")


def _keep_letters(text: str) -> str:
    """Return the letters and figures; only plain ones if there are any, as every font has them."""
    letters = "".join(filter(str.isalnum, unicodedata.normalize("NFKC", text).casefold()))
    return "".join(filter(str.isascii, letters)) or letters


def _shows_whole(drawing: _Drawing, letters: str, box: Box) -> bool:
    return drawing.letters == letters and all(_fits(line, box) for line in drawing.boxes.values())


def _fits(line: Box, box: Box) -> bool:
    beyond_across = max(box[0] - line[0], line[2] - box[2])
    beyond_down = max(box[1] - line[1], line[3] - box[3])
    return beyond_across <= _PAST_THE_END and beyond_down <= max(
        _PAST_THE_END, _OF_A_LINE * min(line[2] - line[0], line[3] - line[1])
    )


def _touches(boxes: Iterable[Box], field: Box) -> bool:
    return any(_overlap(box, field) for box in boxes)


def _overlap(first: Box, second: Box) -> bool:
    across = first[0] < second[2] and second[0] < first[2]
    return across and first[1] < second[3] and second[1] < first[3]


def _leaves_ink(page: Any, drawing: _Drawing) -> bool:
    dpi = usable_dpi(page.get_width(), page.get_height(), _DPI)
    return draw_grey(page, dpi).pixels != draw_grey(page, dpi, drawing.boxes).pixels
