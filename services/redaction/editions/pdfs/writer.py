"""Writes a PDF of page pictures with an invisible text layer, object by object, to a stream.

Guarantees: nothing but what is passed in reaches the file; no clock, no random number; memory does
not grow with the number of pages beyond a few bytes each. One font without ink carries the text
layer: its character map is the identity over whole blocks of 256 characters, so that it does not
say which letters a document ever held.
"""

import re
import zlib
from codecs import utf_16_be_encode
from collections.abc import Iterable, Iterator, Sequence
from itertools import batched, groupby, zip_longest
from typing import BinaryIO, NamedTuple
from xml.sax.saxutils import escape

from PIL import Image

from services.redaction.editions.pdfs.blank_font import (
    ADVANCE,
    ASCENT,
    DESCENT,
    SPACE_ADVANCE,
    make_program,
    pack_glyph_numbers,
)
from services.redaction.editions.pdfs.encode import EncodedImage, encode_image
from services.redaction.editions.pdfs.objects import PdfObjects

_BRACKET = re.compile(r"[\[\]]")
_TOUCHING = 0.3  # points between two texts that are one word
LEFTWARD = re.compile("[\u05d0-\u05ea\u0621-\u064a\u0671-\u06d3]")  # Hebrew and Arabic letters
_TO_UNICODE = """/CIDInit /ProcSet findresource begin
12 dict begin
begincmap
/CIDSystemInfo << /Registry (Adobe) /Ordering (UCS) /Supplement 0 >> def
/CMapName /Adobe-Identity-UCS def
/CMapType 2 def
1 begincodespacerange
<0000> <FFFF>
endcodespacerange
%sendcmap
CMapName currentdict /CMap defineresource pop
end
end
"""
_CATALOG, _PAGES, _FONT, _CID_FONT, _DESCRIPTOR, _MAP, _INFO = range(1, 8)
_TREE, _DOCUMENT, _PLACES, _ABOUT = range(8, 12)
_XMP = (
    '<?xpacket begin="\ufeff" id="W5M0MpCehiHzreSzNTczkc9d"?>'
    '<x:xmpmeta xmlns:x="adobe:ns:meta/">'
    '<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#"><rdf:Description '
    'rdf:about="" xmlns:dc="http://purl.org/dc/elements/1.1/" '
    'xmlns:pdf="http://ns.adobe.com/pdf/1.3/"><dc:title><rdf:Alt><rdf:li xml:lang="x-default">'
    "{title}</rdf:li></rdf:Alt></dc:title><dc:language><rdf:Bag><rdf:li>en-GB</rdf:li></rdf:Bag>"
    "</dc:language><pdf:Producer>Lockgate</pdf:Producer></rdf:Description></rdf:RDF>"
    '</x:xmpmeta><?xpacket end="r"?>'
)


Tags = tuple[tuple[str, int], ...]
"""The elements around some words, from the outside in. A number tells neighbours apart."""
PARAGRAPH: Tags = (("P", 0),)
_HEADS_COLUMN = " /A << /O /Table /Scope /Column >>"


class Placed(NamedTuple):
    """Text of the invisible layer, its box in points from the top left, its place in the text."""

    text: str
    x0: float
    y0: float
    x1: float
    y1: float
    at: int = 0


class PagePdf:
    """One file being written; ``finish`` makes it whole, and before that it is no PDF."""

    def __init__(self, out: BinaryIO, *, title: str) -> None:
        self._file = PdfObjects(out)
        self._file.reserve(_ABOUT)
        self._kids: list[int] = []
        self._sections: list[int] = []
        self._marked: list[tuple[int, int]] = []
        self._title = title
        self._blocks = {0}

    def page(
        self,
        width: float,
        height: float,
        image: Image.Image | EncodedImage,
        paragraphs: Sequence[Sequence[Placed]],
        *,
        drawn: bool = False,
        tags: Sequence[Tags] = (),
    ) -> None:
        """Adds a page of this size in points, filled by the image, with its text layer.

        ``drawn`` says that the picture shows letters and lines that a program drew.

        The picture is marked as decoration and each paragraph of the layer by its ``tags``, if
        there are any, so that a screen reader reads the words in their order and nothing else.
        """
        tags = tags or [PARAGRAPH] * len(paragraphs)
        picture = self._file.reserve()
        encoded = image if isinstance(image, EncodedImage) else encode_image(image, drawn=drawn)
        self._image(picture, encoded)
        drawing = f"/Artifact BMC\nq {_n(width)} 0 0 {_n(height)} 0 0 cm /I Do Q\nEMC\nBT 3 Tr\n"
        layer = []
        for number, (own, words) in enumerate(zip(tags, paragraphs, strict=True)):
            self._blocks.update(_list_blocks("".join([word.text for word in words])))
            shown = b"".join([_shown(word, height) for word in _with_spaces(words)])
            layer.append(b"/%b <</MCID %d>> BDC\n%bEMC\n" % (own[-1][0].encode(), number, shown))
        content = b"".join([drawing.encode(), *layer, b"ET\n"])
        self._add_page((width, height), zlib.compress(content, 6), picture, tags)

    def _add_page(
        self,
        size: tuple[float, float],
        packed: bytes,
        picture: int,
        tags: Sequence[Tags],
        fonts: str = "",
    ) -> None:
        """Adds a page with this deflated content; ``fonts`` are those beside the layer's."""
        number = self._file.reserve(3)
        self._raw_stream(number + 1, "/Filter /FlateDecode", packed)
        self._object(
            number,
            f"<< /Type /Page /Parent {_PAGES} 0 R /MediaBox [0 0 {_n(size[0])} {_n(size[1])}] "
            f"/Contents {number + 1} 0 R /Resources << /Font << /F {_FONT} 0 R{fonts} >> "
            f"/XObject << /I {picture} 0 R >> >> /StructParents {len(self._kids)} /Tabs /S >>",
        )
        self._structure(number, tags)
        self._kids.append(number)

    def _structure(self, page: int, tags: Sequence[Tags]) -> None:
        """The page as a section of the document, its elements, and where each is marked."""
        first = self._file.reserve(len(tags))

        def write(number: int, tag: str, parent: int, kids: str) -> None:
            about = f"/S /{tag} /P {parent} 0 R /Pg {page} 0 R{_HEADS_COLUMN * (tag == 'TH')}"
            self._object(number, f"<< /Type /StructElem {about} /K {kids} >>")

        def write_inside(parent: int, marks: Iterable[int], depth: int) -> str:
            kids = []
            for ((tag, _), is_innermost), inside in groupby(
                marks, lambda at: (tags[at][depth], len(tags[at]) == depth + 1)
            ):
                if is_innermost:
                    for at in inside:
                        kids.append(first + at)
                        write(kids[-1], tag, parent, str(at))
                else:
                    kids.append(self._file.reserve())
                    write(kids[-1], tag, parent, write_inside(kids[-1], inside, depth + 1))
            return f"[{' '.join(f'{kid} 0 R' for kid in kids)}]"

        section = page + 2
        write(section, "Sect", _DOCUMENT, write_inside(section, range(len(tags)), 0))
        self._sections.append(section)
        self._marked.append((first, len(tags)))

    def finish(self) -> None:
        """Writes what ties the pages together; nothing may follow."""
        self._font()
        kids = " ".join(f"{kid} 0 R" for kid in self._kids)
        self._object(_PAGES, f"<< /Type /Pages /Count {len(self._kids)} /Kids [{kids}] >>")
        self._object(
            _CATALOG,
            f"<< /Type /Catalog /Pages {_PAGES} 0 R /Lang (en-GB) /MarkInfo << /Marked true >> "
            f"/StructTreeRoot {_TREE} 0 R /Metadata {_ABOUT} 0 R "
            "/ViewerPreferences << /DisplayDocTitle true >> >>",
        )
        self._object(_INFO, f"<< /Title <{_hex(self._title, mark=True)}> /Producer (Lockgate) >>")
        self._tree()
        about = _XMP.format(title=escape(self._title)).encode("utf-8", "replace")
        self._raw_stream(_ABOUT, "/Type /Metadata /Subtype /XML", about)
        self._file.finish(f"/Root {_CATALOG} 0 R /Info {_INFO} 0 R")

    def _tree(self) -> None:
        """The structure's root, its one document, and each page's paragraphs by their marks."""
        sections = " ".join(f"{number} 0 R" for number in self._sections)
        self._object(
            _TREE,
            f"<< /Type /StructTreeRoot /K [{_DOCUMENT} 0 R] /ParentTree {_PLACES} 0 R "
            f"/ParentTreeNextKey {len(self._kids)} >>",
        )
        self._object(
            _DOCUMENT, f"<< /Type /StructElem /S /Document /P {_TREE} 0 R /K [{sections}] >>"
        )
        places = " ".join(
            f"{at} [{' '.join(f'{n} 0 R' for n in range(first, first + count))}]"
            for at, (first, count) in enumerate(self._marked)
        )
        self._object(_PLACES, f"<< /Nums [{places}] >>")

    def _font(self) -> None:
        """Writes the layer's font. Its encoding is allowed only for a font that is embedded."""
        program, glyph_numbers = self._file.reserve(), self._file.reserve()
        self._object(
            _FONT,
            "<< /Type /Font /Subtype /Type0 /BaseFont /Layer /Encoding /Identity-H "
            f"/DescendantFonts [{_CID_FONT} 0 R] /ToUnicode {_MAP} 0 R >>",
        )
        self._object(
            _CID_FONT,
            "<< /Type /Font /Subtype /CIDFontType2 /BaseFont /Layer "
            f"/CIDToGIDMap {glyph_numbers} 0 R "
            "/CIDSystemInfo << /Registry (Adobe) /Ordering (Identity) /Supplement 0 >> "
            f"/FontDescriptor {_DESCRIPTOR} 0 R /DW {ADVANCE} /W [32 [{SPACE_ADVANCE}]] >>",
        )
        self._object(
            _DESCRIPTOR,
            "<< /Type /FontDescriptor /FontName /Layer /Flags 5 "
            f"/FontBBox [0 {DESCENT} {ADVANCE} {ASCENT}] /ItalicAngle 0 /Ascent {ASCENT} "
            f"/Descent {DESCENT} /CapHeight 700 /StemV 80 /FontFile2 {program} 0 R >>",
        )
        self._stream(program, f"/Length1 {len(make_program())} ", make_program())
        self._raw_stream(glyph_numbers, "/Filter /FlateDecode", pack_glyph_numbers())
        self._stream(_MAP, "", (_TO_UNICODE % _ranges(sorted(self._blocks))).encode())

    def _image(self, number: int, encoded: EncodedImage) -> None:
        self._raw_stream(
            number,
            f"/Type /XObject /Subtype /Image /Width {encoded.width} /Height {encoded.height} "
            f"/ColorSpace {encoded.colours} /BitsPerComponent {encoded.bits} "
            f"/Filter /{encoded.filter}",
            encoded.data,
        )

    def _stream(self, number: int, extra: str, data: bytes) -> None:
        self._raw_stream(number, f"{extra}/Filter /FlateDecode", zlib.compress(data, 6))

    def _raw_stream(self, number: int, entries: str, data: bytes) -> None:
        self._file.write(number, f"<< {entries} /Length {len(data)} >>".encode(), data)

    def _object(self, number: int, body: str) -> None:
        self._file.write(number, body.encode())


def _with_spaces(words: Sequence[Placed]) -> Iterator[Placed]:
    """The words, each with the space after it: a screen reader does not guess spaces from gaps."""
    for word, following in zip_longest(words, words[1:]):
        is_touched = following is not None and abs(following.x0 - word.x1) <= _TOUCHING
        is_level = following is not None and following.y0 < (word.y0 + word.y1) / 2 < following.y1
        is_divided = not is_level and word.text.endswith("-") and word.text[-2:-1].isalpha()
        # Only a label or a note parts a word: recognition often gives two words boxes that touch.
        is_glued = is_level and is_touched and _BRACKET.search(word.text + following.text)
        yield word if is_divided or is_glued else word._replace(text=f"{word.text} ")


def _list_blocks(text: str) -> set[int]:
    return set(_wide(text)[::2])  # the high byte is the block


def _shown(word: Placed, page_height: float) -> bytes:
    text, x0, y0, x1, y1, _ = word
    codes = _hex(text).encode()
    size = max(y1 - y0, 1.0)
    inside = text.rstrip(" ")
    advance = ADVANCE * len(_wide(inside)) / 2 - (ADVANCE - SPACE_ADVANCE) * inside.count(" ")
    natural = size * max(advance, SPACE_ADVANCE) / 1000
    stretch = 100 * max(x1 - x0, 0.5) / natural
    base = page_height - y1 + 0.2 * size
    # PDF readers take mirrored letters to be in reading order from the right.
    place = (-1, x1, base) if not text.isascii() and LEFTWARD.search(text) else (1, x0, base)
    return b"/F %.2f Tf %.2f Tz %d 0 0 1 %.2f %.2f Tm <%b> Tj\n" % (size, stretch, *place, codes)


def _wide(text: str) -> bytes:
    return utf_16_be_encode(text, "replace")[0]  # by its name it is looked up for every word


def _ranges(blocks: list[int]) -> str:
    """The format allows a hundred ranges at a time."""
    lines = [f"<{b:02X}00> <{b:02X}FF> <{b:02X}00>\n" for b in blocks]
    groups = batched(lines, 100, strict=False)
    return "".join(f"{len(g)} beginbfrange\n{''.join(g)}endbfrange\n" for g in groups)


def _hex(text: str, *, mark: bool = False) -> str:
    data = _wide(text)
    return ((b"\xfe\xff" if mark else b"") + data).hex().upper()


def _n(value: float) -> str:
    return f"{value:.2f}".rstrip("0").rstrip(".")
