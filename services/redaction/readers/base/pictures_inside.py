"""Pictures inside documents: each has its place marked, and is handed out as a file or left out.

Only what the document shows of a picture is handed out. One that is small on the page is a logo or
an ornament, unless it holds words. Bytes and dots decide only where that size is not known.
"""

from collections.abc import Iterable, Iterator
from hashlib import sha256
from io import BytesIO
from typing import NamedTuple

from PIL import ExifTags, Image, ImageDraw

from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import Assembly, pieces_of
from services.redaction.readers.base.package import Package
from shared.office.colours import Colour
from shared.office.notes import write_note
from shared.ports.program import ProgramRefusal

_ORNAMENT = 48 << 10  # bytes
_PAGE = 600  # dots on the shorter side
_KINDS = (
    (b"\x89PNG\r\n\x1a\n", "png"),
    (b"\xff\xd8\xff", "jpeg"),
    (b"II*\x00", "tiff"),
    (b"MM\x00*", "tiff"),
)
FORMATS = ("PNG", "JPEG", "TIFF", "GIF", "WEBP", "BMP")
UNREADABLE = (OSError, ValueError, SyntaxError, Image.DecompressionBombError)
_RULE, _LOGO_SHORT, _LOGO_LONG, _LETTERHEAD = 5, 72, 180, 150  # points
_LARGEST = 1200  # points: the long side of A3
_MOST_PARTS = 100
_LEFT_OUT, _SMALL = write_note("[picture left out]"), write_note("[small picture]")


class Placement(NamedTuple):
    """How a picture is shown: its ``size`` in points, or noughts where that is not known.

    ``crop`` are the shares cut off at the left, top, right and bottom. One in the ``margin`` is in
    a header, a footer or the design of slides. A copy shows it ``scale`` times that size.
    """

    size: tuple[float, float] = (0, 0)
    crop: tuple[float, ...] = ()
    oval: bool = False
    covered: bool = False
    margin: bool = False
    scale: float = 1


def place_picture(assembly: Assembly, data: bytes, placed: Placement) -> str:
    """Hand a picture out, once, or warn that it is left out; answers the note for its place.

    A rule, a spacer and the logo of a letterhead have no note.
    """
    notes = assembly.pictures.setdefault(sha256(data).digest(), {})
    shown = (placed.crop if any(placed.crop) else (), placed.oval)
    if _is_small(data, placed) and not _shows_words(assembly, data, placed):
        assembly.warn("images-left-out")
        return "" if placed.margin or 0 < min(placed.size) < _RULE else _SMALL
    if placed.covered:
        assembly.warn("picture-covered")
        return write_note("[picture left out: the sender covered it]")
    if placed.margin and assembly.formatting.is_paper:
        return _LEFT_OUT  # with the running header, or it would leave as a file of its own
    if shown not in notes:
        kind, data = crop_picture(data, placed) if assembly.attachments < _MOST_PARTS else ("", b"")
        assembly.warn("pictures-apart" if kind else "images-left-out")
        if kind:
            assembly.attachment(f"picture.{kind}", len(data), pieces_of(data))
        notes[shown] = write_note(f"[picture, part {assembly.attachments}]") if kind else _LEFT_OUT
        if kind:
            assembly.picture_sizes[notes[shown]] = (assembly.attachments, 0, 0)
    _record_size(assembly, notes[shown], placed)
    return notes[shown]


def _record_size(assembly: Assembly, note: str, placed: Placement) -> None:
    """Keep the largest size at which a part is shown. A margin has little room in a copy."""
    if note in assembly.picture_sizes and min(placed.size) > 0:
        share = min(placed.scale, (_LETTERHEAD if placed.margin else _LARGEST) / max(placed.size))
        wide, high = (round(side * share) for side in placed.size)
        known = assembly.picture_sizes[note]
        assembly.picture_sizes[note] = max(known, (known[0], wide, high))


def leave_behind(assembly: Assembly, data: bytes) -> None:
    """Keep a picture that the document does not show from being handed out as a loose file."""
    assembly.pictures.setdefault(sha256(data).digest(), {})


def is_placed(assembly: Assembly, data: bytes) -> bool:
    """Whether these bytes are a picture that was handed out, or left out on purpose."""
    notes = assembly.pictures.get(sha256(data).digest()) if assembly.pictures and data else None
    return notes is not None and notes != {((), False): _LEFT_OUT}


def measure_picture(data: bytes) -> tuple[int, int]:
    """Width and height in dots; noughts for what cannot be read as a picture."""
    try:
        return Image.open(BytesIO(data), formats=FORMATS).size
    except UNREADABLE:
        return 0, 0


def find_flat_colour(data: bytes) -> Colour | None:
    """The colour of an opaque picture that shows nothing else, as is pasted over words."""
    if len(data) > _ORNAMENT:
        return None
    try:
        image = Image.open(BytesIO(data), formats=FORMATS).convert("RGBA")
    except UNREADABLE:
        return None
    red, green, blue, alpha = image.crop((0, 0, 1, 1)).tobytes()
    return (red, green, blue) if alpha and image.getcolors(1) else None


def _is_small(data: bytes, placed: Placement) -> bool:
    short, long = sorted(placed.size)
    if short <= 0:
        return all(measure_picture(data)) and is_ornament(len(data), data)
    logo = short <= _LOGO_SHORT and long <= _LOGO_LONG
    return logo or short < (_LETTERHEAD if placed.margin else _RULE)


def _shows_words(assembly: Assembly, data: bytes, placed: Placement) -> bool:
    """Whether words can be read in a picture, other than those of a letterhead."""
    unseen = placed.margin or placed.covered or 0 < min(placed.size) < _RULE
    whole = not any(placed.crop) and not placed.oval
    return not unseen and assembly.holds_words(data if whole else crop_picture(data, placed)[1])


def crop_picture(data: bytes, placed: Placement) -> tuple[str, bytes]:
    """The type and bytes of what shows of a picture; no type where it cannot be read."""
    kind = next((kind for magic, kind in _KINDS if data.startswith(magic)), "")
    kind = "heic" if data[4:11] == b"ftyphei" else kind
    if kind and not any(placed.crop) and not placed.oval:
        return kind, data
    left, top, right, bottom = (max(share, 0) for share in placed.crop or (0, 0, 0, 0))
    kind, made = "jpeg" if kind == "jpeg" else "png", BytesIO()
    try:
        whole = Image.open(BytesIO(data), formats=FORMATS)
        if whole.getexif().get(ExifTags.Base.Orientation, 1) > 1:
            return "", b""  # programs differ in which sides they then crop
        wide, high = whole.size
        box = (left * wide, top * high, (1 - right) * wide, (1 - bottom) * high)
        part = whole.crop(box).convert("RGBA")
        paper = Image.new("RGB", part.size, "white")
        paper.paste(part, mask=part)
        if placed.oval:
            corners = Image.new("1", part.size, 1)
            ImageDraw.Draw(corners).ellipse((0, 0, *part.size), fill=0)
            paper.paste("white", mask=corners)
        paper.save(made, kind, quality=92)
    except UNREADABLE:
        return "", b""
    return kind, made.getvalue()


def is_ornament(size: int, first: bytes) -> bool:
    """Whether a picture of unknown size on the page is a logo or an ornament."""
    return size < _ORNAMENT and min(measure_picture(first)) < _PAGE


def hand_out(assembly: Assembly, size: int, pieces: Iterator[bytes]) -> None:  # noqa: ARG001
    """Hand out a picture that has no place in the text, and note it as a block of its own."""
    if not is_placed(assembly, data := b"".join(pieces)):
        note = place_picture(assembly, data, Placement())
        if note not in {_LEFT_OUT, _SMALL}:  # a list's bullet, a second copy in another format
            assembly.add(BlockKind.NOTE, note)


def hand_out_parts(assembly: Assembly, package: Package, names: Iterable[str]) -> None:
    """Hand out those picture parts of an office package that have no place in the text."""
    assembly.part("Other text")
    for name in dict.fromkeys(names):
        try:
            whole = package.read(name)
        except ProgramRefusal:
            assembly.warn("images-left-out")
            continue
        hand_out(assembly, package.size(name), iter((whole,)))
