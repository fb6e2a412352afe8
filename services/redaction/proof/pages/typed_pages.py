"""Proves a page whose words are type: it shows its ground with the claimed covers, and text.

Nothing is taken from the builder but claims. The page's content must have one fixed form, its fonts
must be the installed subsets byte for byte, and its one picture is compared with the ground that
this verifier read. So the page shows what the extractors find, and what stays of that reading.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import pypdfium2
import pypdfium2.raw as pdfium
from PIL import Image

from services.redaction.proof.memo import make_key
from services.redaction.proof.pages.column_check import MOVED, Shown, has_moved_word
from services.redaction.proof.pages.evidence import Evidence, TypedClaim
from services.redaction.proof.pages.page_proof import PIXELS, PageProof
from services.redaction.proof.pages.pixel_check import ADDED, LOST, NOT_OPAQUE
from services.redaction.proof.pdfs.cmaps import character_map
from services.redaction.proof.pdfs.document import PdfBytes, pdf_bytes
from services.redaction.proof.pdfs.raw import RawObject, Undecodable
from services.redaction.proof.pdfs.values import Ref
from services.redaction.proof.recognition.placed_words import PageReading
from services.redaction.proof.report import Finding
from services.redaction.proof.views.parts import Found
from services.redaction.proof.views.pdf_pages import own_reader

_SUBSETS = Path(__file__).resolve().parents[4] / "shared" / "font_files" / "subsets"
_NUMBER = rb"-?[0-9.]+"
_COLOUR = rb"[0-9.]+ [0-9.]+ [0-9.]+ rg\n"
_BAR = re.compile(rb"^(%b) (%b) (%b) (%b) re f\n" % ((_NUMBER,) * 4), re.MULTILINE)
_TEXT = re.compile(
    rb"^/(F\d*) (%b) Tf (%b) Tz -?1 0 0 1 (%b) (%b) Tm <([0-9A-F]*)> Tj\n" % ((_NUMBER,) * 4),
    re.MULTILINE,
)
_PAGE = re.compile(
    rb"/Artifact BMC\nq (?P<width>%b) 0 0 (?P<height>%b) 0 (?P<foot>%b) cm /I Do Q\n"
    rb"(?P<bars>[^E]*)EMC\nBT\n(?P<text>.*)ET\n" % ((_NUMBER,) * 3),
    re.DOTALL,
)
_MARK = rb"/\w+ <</MCID \d+>> BDC\n|/Artifact BMC\n|EMC\n"
_INKLESS = re.compile(rb"(?:%b|%b|[03] Tr\n)*" % (_COLOUR, _MARK))
_MODE = re.compile(rb"^([03]) Tr\n", re.MULTILINE)
_PAGE_ENTRIES = {
    b"Type",
    b"Parent",
    b"MediaBox",
    b"Contents",
    b"Resources",
    b"StructParents",
    b"Tabs",
}
_PICTURE_ENTRIES = {
    b"Type", b"Subtype", b"Width", b"Height", b"ColorSpace", b"BitsPerComponent", b"Filter",
    b"Length",
}  # fmt: skip
_OTHER_PROGRAMS = {b"FontFile", b"FontFile3"}
_OFF = 0.02  # points
_NEAR = 2.0  # ems within which the middle of a bar lies from the base line of its words
_OVERHANG = 0.1  # ems, beside a point, by which the rounding of a word's stretch shortens it
_MIDDLE = 0.3  # ems above the base line


class _Unexpected(Exception):
    """A page has something that no typed page has."""


class _Word(NamedTuple):
    """Visible text, in points from the bottom left."""

    text: str
    x0: float
    x1: float
    base: float
    size: float


class TypedProof:
    """The proof of one file's typed pages, which uses ``pixels`` for their pictures."""

    def __init__(self, data: bytes, evidence: Evidence, pixels: PageProof) -> None:
        self._data, self._file, self._evidence, self._pixels = (
            data,
            pdf_bytes(data),
            evidence,
            pixels,
        )
        self._fonts: dict[int, bool] = {}
        self._pictures: dict[str, tuple[list[Found | Finding], bool]] = {}

    def check_pages(self) -> Iterator[Found | Finding]:
        """Yield findings, and views of the words that each ground still shows."""
        pages = self._file.pages()
        for number, claim in self._evidence.typed.items():
            if not 1 <= number <= len(pages):
                yield Finding(0, PIXELS, LOST, number)
                continue
            try:
                yield from self._check_page(number, pages[number - 1], claim)
            except _Unexpected, Undecodable, ValueError:
                yield Finding(0, PIXELS, ADDED, number)

    def _check_page(
        self, number: int, page: dict[bytes, Any], claim: TypedClaim
    ) -> Iterator[Found | Finding]:
        content = _PAGE.fullmatch(self._file.page_content(page))
        # A signature's field is the only annotation that the rules for a rebuilt file allow.
        if content is None or page.keys() - _PAGE_ENTRIES - {b"Annots"}:
            raise _Unexpected
        if not _INKLESS.fullmatch(_TEXT.sub(b"", content["text"])):
            raise _Unexpected
        if re.sub(_COLOUR, b"", _BAR.sub(b"", content["bars"])):
            raise _Unexpected
        height = float(content["height"]) + float(content["foot"])
        box = self._file.value(page.get(b"MediaBox"))
        if not np.allclose(box, (0, 0, float(content["width"]), height), atol=_OFF):
            raise _Unexpected

        words = list(self._list_visible(content["text"], page.get(b"Resources")))
        bars = [tuple(map(float, bar)) for bar in _BAR.findall(content["bars"])]
        if not all(_lies_along(bar, words) for bar in bars):
            raise _Unexpected
        if any(_stands_in(box, word, height) for box in claim.boxes for word in words):
            yield Finding(0, PIXELS, NOT_OPAQUE, number)
        shown = [Shown(word.text, word.x0, height - word.base) for word in words]
        if has_moved_word(claim.words, shown):
            yield Finding(0, PIXELS, MOVED, number)
        yield from self._check_picture(number, page, claim)

    def _list_visible(self, text: bytes, resources: Any) -> Iterator[_Word]:
        fonts = self._file.entry(resources, b"Font")
        reader, known = own_reader(self._file), {}
        first, *switches = _MODE.split(text)
        visible = [
            first,
            *(
                part
                for mode, part in zip(switches[::2], switches[1::2], strict=True)
                if mode == b"0"
            ),
        ]
        for name, size, stretch, x, base, codes in _TEXT.findall(b"".join(visible)):
            if name not in known:
                if not isinstance(fonts, dict) or not self._is_installed(fonts.get(name)):
                    raise _Unexpected
                known[name] = reader._font(resources, name)  # noqa: SLF001
            _, said, advance = known[name].read(bytes.fromhex(codes.decode()).removesuffix(b"\0 "))
            width = advance / 1000 * float(size) * float(stretch) / 100
            yield _Word(said, float(x), float(x) + width, float(base), float(size))

    def _is_installed(self, reference: Any) -> bool:
        """Return whether a font draws each code as the letter that the extractors take it for."""
        if not isinstance(reference, Ref):
            return False
        if reference.number not in self._fonts:
            self._fonts[reference.number] = self._check_font(reference)
        return self._fonts[reference.number]

    def _check_font(self, reference: Ref) -> bool:
        file = self._file
        font, descendants = file.value(reference), file.entry(reference, b"DescendantFonts")
        if not isinstance(descendants, list) or len(descendants) != 1:
            return False
        descendant = file.value(descendants[0])
        descriptor = file.entry(descendant, b"FontDescriptor")
        if not isinstance(descriptor, dict) or descriptor.keys() & _OTHER_PROGRAMS:
            return False
        kinds = font.get(b"Subtype"), font.get(b"Encoding"), descendant.get(b"Subtype")
        letters = character_map(file.content(_find_stream(file, font.get(b"ToUnicode"))).data)
        program, glyph_numbers = (
            sha256(file.content(_find_stream(file, stream)).data).digest()
            for stream in (descriptor.get(b"FontFile2"), descendant.get(b"CIDToGIDMap"))
        )
        has_plain_codes = kinds == (b"Type0", b"Identity-H", b"CIDFontType2")
        maps_to_itself = all(text == chr(code) for code, text in letters.table.items())
        says_its_codes = letters.identity and maps_to_itself
        return has_plain_codes and says_its_codes and (program, glyph_numbers) in list_installed()

    def _check_picture(
        self, number: int, page: dict[bytes, Any], claim: TypedClaim
    ) -> Iterator[Found | Finding]:
        pictures = self._file.entry(page.get(b"Resources"), b"XObject")
        picture = _find_stream(
            self._file, pictures.get(b"I") if isinstance(pictures, dict) else None
        )
        entries = self._file.value(Ref(picture.number))
        if entries.keys() - _PICTURE_ENTRIES or entries.get(b"Subtype") != b"Image":
            raise _Unexpected
        # All that decides what the picture shows; a palette in another object would not be hashed.
        if re.search(rb"\d\s+R\b", picture.body):
            raise _Unexpected

        grounds = self._evidence.grounds or Evidence()
        known = grounds.pages.get(claim.ground)
        source = known and (grounds.hash_page(claim.ground), replace(known, at=0))
        given = source, claim.changes, self._pixels.typed, self._pixels.values
        key = make_key("ground", *given, picture.body, picture.stream)
        if key not in self._pictures:
            self._pictures[key] = self._recall_or_compare(key, number, claim, grounds)
        found, is_done = self._pictures[key]
        yield from (replace(view, page=number) for view in found)
        if is_done:
            self._pixels.done.add(number)
            if known and known.reading:
                self._pixels.engines.add(PageReading.load(known.reading).engine)

    def _recall_or_compare(
        self, key: str, number: int, claim: TypedClaim, grounds: Evidence
    ) -> tuple[list[Found | Finding], bool]:
        """Return what a picture shows, and whether that spares reading its page."""
        memo = self._evidence.memo
        if (views := memo.get(key)) is not None:
            return list(views), True
        shown = _decode_picture(self._data, number)
        if claim.ground not in grounds.pages:  # a closing page
            if shown.getextrema() != (255, 255):
                raise _Unexpected
            return [], True

        unmatched_before = len(self._pixels.unmatched)
        # For the comparison, the ground is a scan of this page.
        as_scan = replace(
            grounds,
            pages={number: grounds.pages[claim.ground]},
            changes={number: claim.changes},
            memo=memo,
        )
        found, is_done = self._pixels.check_ground(number, shown, as_scan)
        if is_done and len(self._pixels.unmatched) == unmatched_before:
            memo.put(key, found)
        return found, is_done


def _find_stream(file: PdfBytes, reference: Any) -> RawObject:
    found = file.by_number.get(reference.number) if isinstance(reference, Ref) else None
    if found is None or found.stream is None:
        raise _Unexpected
    return found


@cache
def list_installed() -> frozenset[tuple[bytes, bytes]]:
    """Return the digests of each installed subset's font program and of its glyph numbers."""
    return frozenset(
        (sha256(path.read_bytes()).digest(), sha256(path.with_suffix(".map").read_bytes()).digest())
        for path in _SUBSETS.glob("*.ttf")
    )


def _lies_along(bar: Sequence[float], words: Sequence[_Word]) -> bool:
    """Return whether a filled box begins with a word and ends with one, on their line.

    So no box draws a shape of its own, or keeps the length of a word that is gone.
    """
    left, bottom, width, height = bar
    begins = ends = False
    for word in words:
        if abs(bottom + height / 2 - word.base) <= _NEAR * word.size:
            begins |= abs(word.x0 - left) <= _OFF
            ends |= (
                abs(word.x1 - left - width) <= 1 + _OVERHANG * word.size + (word.x1 - word.x0) / 100
            )
    return begins and ends


def _stands_in(box: Sequence[float], word: _Word, page_height: float) -> bool:
    """Return whether a word that is no label stands where a box was to hide everything."""
    left, top, right, bottom = box
    x, y = (word.x0 + word.x1) / 2, page_height - word.base - _MIDDLE * word.size
    if not (left < x < right and top < y < bottom):
        return False
    is_label = word.text.startswith("[") and word.text.endswith("]")
    return any(map(str.isalnum, word.text)) and not is_label


def _decode_picture(data: bytes, number: int) -> Image.Image:
    """Return the one picture of a page in grey, as a viewer decodes it."""
    try:
        with pypdfium2.PdfDocument(data) as document:
            page = document[number - 1]
            [picture] = page.get_objects(filter=[pdfium.FPDF_PAGEOBJ_IMAGE], max_depth=1)
            grey: Image.Image = picture.get_bitmap().to_pil().convert("L")
            return grey
    except pypdfium2.PdfiumError as error:
        raise _Unexpected from error
