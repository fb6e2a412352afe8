"""Views of a PDF: raw objects and streams, orphans included, and its pages by two extractors.

The first extractor is a library that renders; the second is this package's own reading of the
bytes (``pdf_pages``). A page on which they differ is read by two more libraries.
"""

import re
from collections.abc import Iterator

from services.redaction.proof.pdfs.cmaps import character_map
from services.redaction.proof.pdfs.content_stream import Shown, follow, in_order
from services.redaction.proof.pdfs.document import PdfBytes, pdf_bytes
from services.redaction.proof.pdfs.fonts import Font, mapped_font
from services.redaction.proof.pdfs.raw import (
    Decoded,
    RawObject,
    Undecodable,
    names,
    strings,
)
from services.redaction.proof.pdfs.signature import signature_of
from services.redaction.proof.registered.search import View, as_syntax
from services.redaction.proof.views.bytes_views import byte_views
from services.redaction.proof.views.parts import Found, Opener, Part, Unreadable
from services.redaction.proof.views.pdf_pages import page_texts
from services.redaction.proof.views.syntax import without_syntax

_OUTLINE = frozenset({b"Title", b"Parent"})
_SHOWS = re.compile(rb"T[jJ]\b")
_NEAR = 64  # bytes before an operator, in which its string ends
_PROFILE = slice(36, 40)  # where a colour profile says that it is one
_XMP_VALUE = re.compile(r">(?!\d{4}-\d\d-\d\dT)([^<>]++)<")  # any but a time stamp
_DIGIT = re.compile(r"\d")
_MARKED_TEXT = re.compile(rb"\b(?:BT|Tj|TJ|BDC)\b")


def pdf_views(part: Part, opener: Opener) -> Iterator[Found]:
    """Everything a PDF says, by every way this package knows."""
    if re.search(rb"/Encrypt\s*(?:<<|\d+\s+\d+\s+R)", part.data):
        yield Unreadable(f"{part.place}/pdf", "encrypted")
        return
    file = pdf_bytes(part.data)
    yield from _bodies(file, part.place)
    yield from _streams(file, part, opener)
    # What no stream above has shown.
    yield from as_syntax(byte_views(file.outside(), f"{part.place}/raw"))
    yield from page_texts(file, part.place)


def _bodies(file: PdfBytes, place: str) -> Iterator[View]:
    """Strings and names of every object, those of one kind together."""
    texts: dict[str, list[str]] = {}
    named: dict[str, set[bytes]] = {}
    signature = signature_of(file.data, file.objects)
    if signature is not None:
        yield from as_syntax(byte_views(signature.cms, f"{place}/pdf-signature"))
    for item in file.bodies:
        body = signature.apart(item) if signature else item.body
        used = names(body)
        kind = f"{place}/pdf-{_kind(item, used)}"
        texts.setdefault(kind, []).extend(_string(value) for value in strings(body))
        named.setdefault(kind, set()).update(used)
    for kind, found in texts.items():
        yield View(kind, "\n".join(found))
    for kind, found_names in named.items():
        yield _names_view(kind, found_names)


def _names_view(place: str, found: set[bytes]) -> View:
    listed = b"\n".join(b"/" + name for name in sorted(found))
    return View(place, without_syntax(listed.decode("utf-8", "replace")), syntax=True)


def _streams(file: PdfBytes, part: Part, opener: Opener) -> Iterator[Found]:
    maps: dict[object, Font] = {}
    coded: list[tuple[str, bytes]] = []
    paged = file.page_streams()
    for item in file.objects:
        if item.stream is None:
            continue
        place = f"{part.place}/pdf-{_kind(item, names(item.body))}"
        try:
            content = file.content(item)
        except Undecodable:
            yield Unreadable(place, "undecodable-stream")
            continue
        if not part.budget.take(len(content.data)):
            yield Unreadable(place, "too-large")
            return
        if b"beginbfchar" in content.data or b"beginbfrange" in content.data:
            made = mapped_font(content.data)
            maps.setdefault(made.key, made)
            spelled = character_map(content.data).spelled()
            yield View(f"{part.place}/pdf-font-map", spelled, raw=True, glued=True, syntax=True)
        if item.start in paged:
            continue
        marked = _shows_strings if place.endswith("image") else _MARKED_TEXT.search
        if not content.image and marked(content.data):
            coded.append((place, content.data))
        yield from _stream_views(part, item, content, place, opener)
        if content.image == "DCTDecode" and content.data == item.stream:
            file.note_searched(item)
    for place, data in coded:
        yield from _mapped(place, data, list(maps.values()))


def _shows_strings(data: bytes) -> bool:
    """Whether a string is shown: pixels have an operator's letters by chance, but hardly both."""
    for hit in _SHOWS.finditer(data):
        before = data[max(0, hit.start() - _NEAR) : hit.start()].rstrip()
        if not before or before[-1:] in b")>]":
            return True
    return False


def _kind(item: RawObject, found: set[bytes]) -> str:
    for kind, marks in (
        ("attachment", {b"EmbeddedFile", b"Filespec"}),
        ("xmp", {b"Metadata"} if item.stream is not None else set()),
        ("annotation", {b"Annot", b"Annots"} if b"Subtype" in found else set()),
        ("object-stream", {b"ObjStm"}),
        ("image", {b"Image"} if item.stream is not None else set()),
        ("font", {b"FontDescriptor", b"Font", b"FontFile", b"Length1", b"CIDFontType0C"}),
    ):
        if found & marks:
            return kind
    if found >= _OUTLINE:
        return "outline"
    if found & {b"Producer", b"Creator", b"CreationDate", b"Author"}:
        return "info"
    return "stream" if item.stream is not None else "object"


def _stream_views(
    part: Part, item: RawObject, content: Decoded, place: str, opener: Opener
) -> Iterator[Found]:
    if content.image in {"DCTDecode", "DCT", "JPXDecode"} or place.endswith("attachment"):
        yield from opener(part.inside(content.data, place))
        return
    if content.image:
        return
    kind = place.rsplit("-", 1)[-1]
    raw, pixels = kind in {"image", "font"}, kind == "image"
    yield from as_syntax(byte_views(content.data, place, raw=raw, pixels=pixels))
    if kind in {"image", "font"}:
        return
    if kind == "xmp":
        said = _XMP_VALUE.findall(content.data.decode("utf-8", "replace"))
        yield View(place, "\n".join(filter(_DIGIT.search, said)), raw=True)
    texts = [_string(value) for value in strings(content.data)]
    coded = content.data[_PROFILE] == b"acsp" or b"begincmap" in content.data  # "Yu" by chance
    yield View(place, " ".join(texts), raw=coded, syntax=coded)
    yield View(place, "".join(texts), raw=coded, glued=True, syntax=coded)
    if b"ObjStm" in item.body:
        yield _names_view(place, names(content.data))


def _string(value: bytes) -> str:
    if value.startswith((b"\xfe\xff", b"\xff\xfe")):
        return value.decode("utf-16", "replace")
    if value.startswith(b"\xef\xbb\xbf"):
        return value[3:].decode("utf-8", "replace")
    return value.decode("latin-1")


def _mapped(place: str, data: bytes, fonts: list[Font]) -> Iterator[View]:
    """What a stream that no page shows says in each font of the file."""
    for font in fonts:
        shown = follow(data, lambda _, known=font: known)  # type: ignore[misc]
        yield from shown_views(shown, f"{place}:mapped")


def shown_views(shown: Shown, place: str, page: int | None = None) -> Iterator[View]:
    """A stream's text in its own order, as words and run together, and as an eye orders it."""
    ordered = in_order(list(shown.pieces))
    yield View(place, ordered, page)
    texts = [piece.text for piece in shown.pieces]
    yield View(place, "".join(texts), page, glued=True)
