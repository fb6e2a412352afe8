"""Writes pages whose words are visible type in the installed fonts, over a picture of the ground.

The verifier knows the form of such a page's content, and takes no other (``proof.page_setter``).
"""

import hashlib
import json
import zlib
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import astuple, dataclass
from functools import cache
from itertools import groupby
from operator import attrgetter
from typing import BinaryIO, Self

from services.redaction.domain.reading.model import Block
from services.redaction.editions.pages.typed.pieces import BLACK, Bar, Piece, Type
from services.redaction.editions.pdfs.encode import EncodedImage
from services.redaction.editions.pdfs.page_tags import tag_layer
from services.redaction.editions.pdfs.writer import (
    _MAP,
    PagePdf,
    Placed,
    Tags,
    _hex,
    _list_blocks,
    _n,
    _shown,
)
from services.redaction.imaging.font_subsets import (
    choose_subset,
    list_subsets,
    open_subset,
    pack_subset,
)

_DESCENT = 0.2  # of the size: how far the invisible layer's boxes reach below the base line


@dataclass(frozen=True, slots=True)
class TypedContent:
    """A page's finished content stream, with what the file must know of it.

    ``foot`` is the part of the ``height`` that is added below the source's page. ``subsets`` are
    the fonts that it uses, and ``blocks`` the high bytes of its letters.
    """

    packed: bytes
    width: float
    height: float
    foot: float
    tags: Sequence[Tags]
    subsets: Sequence[str]
    blocks: Sequence[int]

    def dump(self) -> bytes:
        """Return one line of JSON, and then the stream."""
        return b"%b\n%b" % (json.dumps(astuple(self)[1:]).encode(), self.packed)

    @classmethod
    def load(cls, dumped: bytes) -> Self:
        """Return what ``dump`` wrote."""
        said, _, packed = dumped.partition(b"\n")
        width, height, foot, tags, subsets, blocks = json.loads(said)
        as_tuples = [tuple(map(tuple, own)) for own in tags]
        return cls(packed, width, height, foot, as_tuples, subsets, blocks)


def write_content(
    made: Type, blocks: Sequence[Block], size: tuple[float, float], foot: float = 0.0
) -> TypedContent:
    """Return the content of a page of this size and ``foot``, tagged by the reading's blocks."""
    width, height = size[0], size[1] + foot
    pen = _Pen(height)
    picture = f"q {_n(width)} 0 0 {_n(size[1])} 0 {_n(foot)} cm /I Do Q\n"
    # Highlights and plates first, so that a strike lies over a label's plate.
    bars = sorted(made.bars, key=lambda bar: bar.top - bar.bottom)
    parts = [b"/Artifact BMC\n", picture.encode(), *map(pen.fill, bars), b"EMC\nBT\n"]

    pieces = sorted(made.pieces, key=attrgetter("at"))
    by_block = groupby(
        pieces, lambda piece: bisect_right(blocks, piece.at, key=attrgetter("start"))
    )
    tagged = list(tag_layer(blocks, [list(own) for _, own in by_block]))
    for number, (tags, own) in enumerate(tagged):
        parts.append(b"/%b <</MCID %d>> BDC\n" % (tags[-1][0].encode(), number))
        parts += [*map(pen.show, own), b"EMC\n"]
    if made.artifacts:
        parts += [b"/Artifact BMC\n", *map(pen.show, made.artifacts), b"EMC\n"]
    parts.append(b"ET\n")

    letters = "".join(piece.text for piece in (*pieces, *made.artifacts))
    return TypedContent(
        packed=zlib.compress(b"".join(parts), 6),
        width=width,
        height=height,
        foot=foot,
        tags=[tags for tags, _ in tagged],
        subsets=sorted(pen.subsets),
        blocks=sorted(_list_blocks(letters)),
    )


class _Pen:
    """Writes the operators of one page, and a colour or a mode only where it changes."""

    def __init__(self, page_height: float) -> None:
        self.subsets: set[str] = set()
        self._height = page_height
        self._colour = BLACK
        self._is_visible = True

    def fill(self, bar: Bar) -> bytes:
        box = bar.x0, self._height - bar.bottom, bar.x1 - bar.x0, bar.bottom - bar.top
        return self._choose_colour(bar.colour) + b"%.2f %.2f %.2f %.2f re f\n" % box

    def show(self, piece: Piece) -> bytes:
        mode = b""
        if bool(piece.face) != self._is_visible:
            self._is_visible = bool(piece.face)
            mode = b"0 Tr\n" if self._is_visible else b"3 Tr\n"
        if not piece.face:
            bottom = piece.base + _DESCENT * piece.size
            placed = Placed(piece.text, piece.x0, bottom - piece.size, piece.x1, bottom)
            return mode + _shown(placed, self._height)

        subset = choose_subset(piece.face, piece.text)
        self.subsets.add(subset.name)
        natural = subset.measure(piece.text.rstrip()) * piece.size
        stretch = 100 * (piece.x1 - piece.x0) / natural if natural else 100
        shown = b"/%b %.2f Tf %.0f Tz 1 0 0 1 %.2f %.2f Tm <%b> Tj\n" % (
            _name_font(subset.name).encode(),
            piece.size,
            stretch,
            piece.x0,
            self._height - piece.base,
            _hex(piece.text).encode(),
        )
        return mode + self._choose_colour(piece.colour) + shown

    def _choose_colour(self, colour: int) -> bytes:
        if colour == self._colour:
            return b""
        self._colour = colour
        return b"%.3f %.3f %.3f rg\n" % tuple(level / 255 for level in colour.to_bytes(3))


@cache
def _name_font(subset: str) -> str:
    """Return a number: the name of a face could be a registered name, and stop the copy."""
    return f"F{list_subsets().index(subset)}"


class TypedPdf(PagePdf):
    """A ``PagePdf`` that also takes typed pages. Pages with the same ground share its picture."""

    def __init__(self, out: BinaryIO, *, title: str) -> None:
        super().__init__(out, title=title)
        self._fonts: dict[str, int] = {}
        self._grounds: dict[bytes, int] = {}

    def typed_page(self, content: TypedContent, ground: EncodedImage) -> None:
        """Add a page."""
        digest = hashlib.sha256(ascii(astuple(ground)[1:]).encode() + ground.data).digest()
        if digest not in self._grounds:
            self._grounds[digest] = self._file.reserve()
            self._image(self._grounds[digest], ground)
        fonts = "".join(f" /{_name_font(name)} {self._embed(name)} 0 R" for name in content.subsets)
        self._blocks.update(content.blocks)
        size = content.width, content.height
        self._add_page(size, content.packed, self._grounds[digest], content.tags, fonts)

    def _embed(self, name: str) -> int:
        """Return the object of a subset, written once. Its codes are the letters' own."""
        if name in self._fonts:
            return self._fonts[name]
        first = self._fonts[name] = self._file.reserve(5)
        font, descendant, descriptor, program, glyph_numbers = range(first, first + 5)
        called, packed = f"/LOCKGA+{_name_font(name)}", pack_subset(name)
        self._object(
            font,
            f"<< /Type /Font /Subtype /Type0 /BaseFont {called} /Encoding /Identity-H "
            f"/DescendantFonts [{descendant} 0 R] /ToUnicode {_MAP} 0 R >>",
        )
        self._object(
            descendant,
            f"<< /Type /Font /Subtype /CIDFontType2 /BaseFont {called} "
            "/CIDSystemInfo << /Registry (Adobe) /Ordering (Identity) /Supplement 0 >> "
            f"/CIDToGIDMap {glyph_numbers} 0 R /FontDescriptor {descriptor} 0 R "
            f"/W [{' '.join(_list_widths(name))}] >>",
        )
        self._object(
            descriptor,
            f"<< /Type /FontDescriptor /FontName {called} /Flags 4 /FontBBox [-200 -220 1100 900] "
            "/ItalicAngle 0 /Ascent 900 /Descent -220 /CapHeight 700 /StemV 80 "
            f"/FontFile2 {program} 0 R >>",
        )
        self._raw_stream(
            program, f"/Length1 {packed.program_length} /Filter /FlateDecode", packed.program
        )
        self._raw_stream(glyph_numbers, "/Filter /FlateDecode", packed.glyph_numbers)
        return font


def _list_widths(name: str) -> Iterator[str]:
    """Yield the widths of a subset, in rows of neighbouring codes."""
    widths = open_subset(name).widths
    for _, row in groupby(enumerate(sorted(widths)), lambda pair: ord(pair[1]) - pair[0]):
        letters = [letter for _, letter in row]
        yield f"{ord(letters[0])} [{' '.join(str(widths[letter]) for letter in letters)}]"
