"""The closing pages as type, for a copy whose other pages are."""

import re
from collections.abc import Iterator, Sequence

from PIL import Image

from services.redaction.domain.reading.model import Block, BlockKind
from services.redaction.domain.reading.pagination import A4
from services.redaction.editions import apply
from services.redaction.editions.pages.typed.pieces import Piece, Type, measure
from services.redaction.editions.pages.typed.writer import TypedContent, write_content
from services.redaction.editions.pdfs.encode import EncodedImage, encode_image
from services.redaction.editions.typeset.content import bracketed
from services.redaction.imaging.font_subsets import BOLD_FACE, PLAIN_FACE

_MARGIN, _SIZE, _LINE = 62.0, 11.0, 16.0  # points
_WORD = re.compile(r"\S{1,36}\s*")  # so many letters always fit on a line


def make_blank_ground() -> EncodedImage:
    """Return the picture of a page that has nothing but type."""
    return encode_image(Image.new("L", (8, 8), 255))


def set_closing_pages(
    paragraphs: Sequence[Sequence[apply.Piece]], marking: str = ""
) -> list[TypedContent]:
    """Return A4 pages with these paragraphs. Raises NotTypeset if the fonts lack a letter."""
    width, height = A4
    # Each paragraph is a block of its own, at the place that is its number.
    blocks = [Block(BlockKind.PARAGRAPH, number, number + 1) for number in range(len(paragraphs))]
    pages, base = list[Type](), height
    for number, paragraph in enumerate(paragraphs):
        x, base = _MARGIN, base + 1.5 * _LINE
        for text, face, is_label in _list_words(paragraph):
            needed = measure(text.rstrip(), face, _SIZE)
            if x > _MARGIN and x + needed > width - _MARGIN:
                x, base = _MARGIN, base + _LINE
            if base > height - _MARGIN:
                pages.append(Type())
                base = _MARGIN + _SIZE
            piece = Piece(text, x, x + needed, base, _SIZE, number, face)
            if is_label:
                pages[-1].add_label(piece)
            else:
                pages[-1].pieces.append(piece)
            x += measure(text, face, _SIZE)
    if marking:
        end = _MARGIN + measure(marking, PLAIN_FACE, _SIZE)
        at_foot = Piece(f"{marking} ", _MARGIN, end, height - _MARGIN / 2, _SIZE, 0, PLAIN_FACE)
        for page in pages:
            page.artifacts.append(at_foot)
    return [write_content(page, blocks, A4) for page in pages]


def _list_words(paragraph: Sequence[apply.Piece]) -> Iterator[tuple[str, str, bool]]:
    """Yield each word with the space after it, its face, and whether it is a label."""
    for number, piece in enumerate(paragraph, 1):
        face = BOLD_FACE if piece.look == "bold" else PLAIN_FACE
        text = re.sub(r"\s+", " ", bracketed(piece.text) if piece.label else piece.text)
        following = paragraph[number:]
        if not following or following[0].text[:1].isspace():
            text = f"{text.rstrip()} "
        for word in _WORD.findall(text):
            yield word, face, piece.label
