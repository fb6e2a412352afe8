"""Checks on what the sandbox says: types, ranges, order. One wrong value and nothing is taken."""

import math
import re
from array import array
from base64 import b64decode
from operator import le, lt
from typing import Any, cast

from services.redaction.domain.reading.formatting import UNFORMATTED, load_formatting
from services.redaction.domain.reading.model import (
    MOST_TILT,
    Block,
    BlockKind,
    EditionKind,
    LongAnswer,
    Page,
    PageSource,
    Reading,
    Spot,
    SpotKind,
    Stamp,
    Words,
)
from services.redaction.domain.reading.sheets import DIMMEST_LIGHT, LIGHT_GRID, Sheet
from services.redaction.readers.base.assemble import MAX_SPOTS, WHOLE
from services.redaction.readers.base.warnings import WARNINGS
from services.redaction.readers.host.formatting_check import is_formatting
from services.redaction.readers.recognition.ocr import ENGINE
from shared.domain.errors import Invalid
from shared.domain.file_types.filetypes import READABLE
from shared.domain.file_types.refusals import refusal_message

_UNCLEAN = re.compile("[\x00-\x08\x0b-\x1f\x7f\ud800-\udfff]")
_HASH = re.compile("(?:[0-9a-f]{64})?")
_MAX_TEXT = 20_000_000
_MAX_POINTS = 20_000.0
_FAR = 100_000_000
_MAX_LINES = 1_000_000
_MAX_WARNINGS = 64
_WORD_COLUMNS = 7
_NUMBERS = frozenset((int, float))
_BLOCKS = frozenset(BlockKind)


def crash(what: str) -> Invalid:
    """The error for an answer no honest program gives."""
    return Invalid("sandbox-crash", refusal_message("sandbox-crash") or "", check=what)


def checked_int(untrusted_value: Any, least: int, most: int) -> int:
    """A true integer within bounds, or Invalid."""
    if type(untrusted_value) is not int or not least <= untrusted_value <= most:
        raise crash("integer")
    return untrusted_value


def checked_number(untrusted_value: Any, least: float, most: float) -> float:
    """A finite number within bounds, or Invalid."""
    if type(untrusted_value) not in _NUMBERS or not math.isfinite(untrusted_value):
        raise crash("number")
    if not least <= untrusted_value <= most:
        raise crash("number")
    return float(untrusted_value)


def _checked_list(untrusted_value: Any, length: int | None = None) -> list[Any]:
    if not isinstance(untrusted_value, list) or length not in {None, len(untrusted_value)}:
        raise crash("list")
    return untrusted_value


class ReadingCheck:
    """Collects the pieces of one reading, checking each as it comes."""

    def __init__(self) -> None:
        self._text: list[str] = []
        self._length = 0
        self._blocks: list[Block] = []
        self._pages: list[Page] = []
        self._spots: list[Spot] = []
        self._hashes: list[str] = []
        self._backdrops: set[int] = set()
        self._formatting = UNFORMATTED

    def take(self, name: str, untrusted_value: Any) -> None:
        """Check and keep one piece (text, blocks, page, spots, formatting); else Invalid."""
        if name == "text":
            self._take_text(untrusted_value)
        elif name == "blocks":
            for untrusted_item in _checked_list(untrusted_value):
                self._blocks.append(self._block(untrusted_item))
        elif name == "page":
            self._take_page(untrusted_value)
        elif name == "spots":
            self._take_spots(untrusted_value)
        elif name == "backdrops":
            for untrusted_number in _checked_list(untrusted_value):
                self._backdrops.add(checked_int(untrusted_number, 0, len(self._spots) - 1))
        elif name == "formatting":
            if not is_formatting(untrusted_value, self._length):
                raise crash("formatting")
            self._formatting = load_formatting(untrusted_value)
        else:
            raise crash("frame-name")

    def reading(self, untrusted_end: Any, attachments: int) -> Reading:
        """The whole, once everything adds up."""
        if not isinstance(untrusted_end, dict):
            raise crash("end")
        text = "".join(self._text)
        checked_int(untrusted_end.get("length"), len(text), len(text))
        checked_int(untrusted_end.get("attachments"), attachments, attachments)
        untrusted_type = untrusted_end.get("file_type")
        untrusted_edition = untrusted_end.get("edition")
        if untrusted_type not in READABLE or untrusted_edition not in set(EditionKind):
            raise crash("end")
        self._check_text(text)
        return Reading(
            file_type=untrusted_type,
            text=text,
            blocks=tuple(self._blocks),
            pages=tuple(self._pages),
            edition=EditionKind(untrusted_edition),
            warnings=_warnings(untrusted_end.get("warnings")),
            attachments=attachments,
            spots=tuple(self._spots),
            spot_hashes=tuple(self._hashes) if any(self._hashes) else (),
            backdrops=tuple(sorted(self._backdrops)),
            formatting=self._formatting,
            bold=_ranges(untrusted_end.get("bold", []), len(text)),
            page_starts=_places(untrusted_end.get("page_starts", []), len(text)),
            page_breaks=_places(untrusted_end.get("page_breaks", []), len(text)),
            blacked_out=_ranges(untrusted_end.get("blacked_out", []), len(text)),
            handwritten=_ranges(untrusted_end.get("handwritten", []), len(text)),
            doubtful=_ranges(untrusted_end.get("doubtful", []), len(text)),
            recognised=_ranges(untrusted_end.get("recognised", []), len(text)),
            notes=_ranges(untrusted_end["notes"], len(text)) if "notes" in untrusted_end else None,
            comment_anchors=_check_anchors(untrusted_end.get("comment_anchors", []), len(text)),
            picture_sizes=_check_sizes(untrusted_end.get("picture_sizes", []), attachments),
            stamps=self._check_places(Stamp, untrusted_end.get("stamps", []), len(text)),
            long_answers=self._check_places(
                LongAnswer, untrusted_end.get("long_answers", []), len(text)
            ),
            engine=ENGINE if any(page.source is PageSource.OCR for page in self._pages) else "",
        )

    def _take_text(self, untrusted_value: Any) -> None:
        if not isinstance(untrusted_value, str) or _UNCLEAN.search(untrusted_value):
            raise crash("text")
        self._length += len(untrusted_value)
        if self._length > _MAX_TEXT:
            raise crash("text-length")
        self._text.append(untrusted_value)

    def _block(self, untrusted_item: Any) -> Block:
        untrusted = _checked_list(untrusted_item, 7)
        if untrusted[0] not in _BLOCKS or type(untrusted[6]) is not bool:
            raise crash("block")
        expected = self._blocks[-1].end + 1 if self._blocks else 0
        start = checked_int(untrusted[1], expected, expected)
        end = checked_int(untrusted[2], start + 1, _MAX_TEXT)
        return Block(
            kind=BlockKind(untrusted[0]),
            start=start,
            end=end,
            level=checked_int(untrusted[3], 0, 99),
            cells=_cells(untrusted[4], start, end, row=untrusted[0] == BlockKind.ROW),
            table=checked_int(untrusted[5], -1, 1_000_000),
            header=untrusted[6],
        )

    def _take_page(self, untrusted_value: Any) -> None:
        if not isinstance(untrusted_value, dict):
            raise crash("page")
        number = len(self._pages) + 1
        begin = self._pages[-1].end if self._pages else 0
        start = checked_int(untrusted_value.get("start"), begin, self._length)
        end = checked_int(untrusted_value.get("end"), start, self._length)
        untrusted_source = untrusted_value.get("source")
        untrusted_images = untrusted_value.get("has_images")
        if untrusted_source not in set(PageSource) or type(untrusted_images) is not bool:
            raise crash("page")
        page = Page(
            number=checked_int(untrusted_value.get("number"), number, number),
            width=checked_number(untrusted_value.get("width"), 0.01, _MAX_POINTS),
            height=checked_number(untrusted_value.get("height"), 0.01, _MAX_POINTS),
            start=start,
            end=end,
            source=PageSource(untrusted_source),
            words=_words(untrusted_value.get("words"), start, end),
            has_images=untrusted_images,
            turned=checked_int(untrusted_value.get("turned"), 0, 3),
            tilt=checked_number(untrusted_value.get("tilt"), -MOST_TILT, MOST_TILT),
            sheet=_check_sheet(untrusted_value.get("sheet")),
        )
        self._pages.append(page)

    def _take_spots(self, untrusted_value: Any) -> None:
        for untrusted_item in _checked_list(untrusted_value):
            untrusted_row = _checked_list(untrusted_item)
            number, *untrusted_box, untrusted_kind = _checked_list(untrusted_row[:6], 6)
            [untrusted_hash] = _checked_list(untrusted_row[6:] or [""], 1)
            if not isinstance(untrusted_hash, str) or not _HASH.fullmatch(untrusted_hash):
                raise crash("spot")
            self._hashes.append(untrusted_hash)
            page = self._pages[checked_int(number, 1, len(self._pages)) - 1]
            x0, y0, x1, y1 = _check_box(untrusted_box, page)
            if untrusted_kind not in set(SpotKind) or len(self._spots) >= MAX_SPOTS:
                raise crash("spot")
            self._spots.append(Spot(page.number, x0, y0, x1, y1, SpotKind(untrusted_kind)))

    def _check_places[Placed: (Stamp, LongAnswer)](
        self, kind: type[Placed], untrusted_value: Any, length: int
    ) -> tuple[Placed, ...]:
        """Return the stretches of text after the last page, each with its boxes on a page."""
        places = []
        for untrusted_row in _checked_list(untrusted_value):
            number, first, last, untrusted_boxes = _checked_list(untrusted_row, 4)
            page = self._pages[checked_int(number, 1, len(self._pages)) - 1]
            start = checked_int(first, 0, length)
            end = checked_int(last, start + 1, length)
            boxes = tuple(_check_box(box, page) for box in _checked_list(untrusted_boxes))
            if not boxes:
                raise crash("stamp")
            places.append(kind(page.number, start, end, boxes))
        return tuple(places)

    def _check_text(self, text: str) -> None:
        """What only the whole text shows: line feeds, tabs, words without white space."""
        if len(text) != (self._blocks[-1].end if self._blocks else 0):
            raise crash("text-length")
        if any(text[block.start - 1] != "\n" for block in self._blocks[1:]):
            raise crash("block-break")
        for block in self._blocks:
            _check_tabs(text, block)
        for page in self._pages:
            covered = [text[start:end] for start, end in cast("Words", page.words).ranges()]
            if " ".join(covered).split() != covered:
                raise crash("word")


def _check_box(untrusted_value: Any, page: Page) -> tuple[float, float, float, float]:
    left, top, right, bottom = _checked_list(untrusted_value, 4)
    x0 = checked_number(left, 0, page.width)
    y0 = checked_number(top, 0, page.height)
    return x0, y0, checked_number(right, x0, page.width), checked_number(bottom, y0, page.height)


def _check_sheet(untrusted_value: Any) -> Sheet | None:
    """Return a sheet that lies within its photograph and is not mirrored, or None for no sheet."""
    if untrusted_value is None:
        return None
    if not isinstance(untrusted_value, dict):
        raise crash("sheet")
    corners = []
    for untrusted_corner in _checked_list(untrusted_value.get("corners"), 4):
        untrusted_x, untrusted_y = _checked_list(untrusted_corner, 2)
        corners.append((checked_number(untrusted_x, 0, 1), checked_number(untrusted_y, 0, 1)))
    untrusted_light = _checked_list(untrusted_value.get("light"), 3 * LIGHT_GRID**2)
    light = [checked_int(level, DIMMEST_LIGHT, 255) for level in untrusted_light]
    sheet = Sheet(tuple(corners), tuple(light))
    if not sheet.is_convex():
        raise crash("sheet")
    return sheet


def _check_tabs(text: str, block: Block) -> None:
    if not block.cells:
        return
    breaks = len(block.cells) - 1
    if any(text[stop] != "\t" for _, stop in block.cells[:-1]):
        raise crash("cell-break")
    if text.count("\t", block.start, block.end) != breaks:
        raise crash("cell-break")


def _cells(untrusted_value: Any, start: int, end: int, *, row: bool) -> tuple[tuple[int, int], ...]:
    untrusted_cells = _checked_list(untrusted_value)
    if bool(untrusted_cells) != row:
        raise crash("cells")
    cells = []
    at = start
    for untrusted_cell in untrusted_cells:
        untrusted_pair = _checked_list(untrusted_cell, 2)
        begin = checked_int(untrusted_pair[0], at, at)
        stop = checked_int(untrusted_pair[1], begin, end)
        cells.append((begin, stop))
        at = stop + 1
    if row and at != end + 1:
        raise crash("cells")
    return tuple(cells)


def _words(untrusted_value: Any, start: int, end: int) -> Words:
    """Seven packed columns: ranges in order, boxes in hundredths of a point, lines."""
    untrusted = array(WHOLE)
    try:
        untrusted.frombytes(b64decode(untrusted_value, validate=True))
    except (TypeError, ValueError) as error:
        raise crash("words") from error
    count, rest = divmod(len(untrusted), _WORD_COLUMNS)
    if rest:
        raise crash("words")
    if not count:
        return Words(())
    numbers = untrusted.tolist()
    columns = [numbers[at : at + count] for at in range(0, len(numbers), count)]
    starts, ends, x0, y0, x1, y1, lines = columns
    in_order = all(map(lt, starts, ends)) and all(map(le, ends, starts[1:]))
    in_bounds = starts[0] >= start and ends[-1] <= end
    if not in_order or not in_bounds:
        raise crash("words")
    forward = all(map(le, lines, lines[1:])) and lines[0] >= 0 and lines[-1] <= _MAX_LINES
    edges = (x0, y0, x1, y1)
    near = min(map(min, edges)) >= -_FAR and max(map(max, edges)) <= _FAR
    if not forward or not near or not all(map(le, x0, x1)) or not all(map(le, y0, y1)):
        raise crash("words")
    points = ([value / 100 for value in edge] for edge in edges)
    return Words.of_columns((starts, ends, *points, lines))


def _warnings(untrusted_value: Any) -> tuple[str, ...]:
    untrusted_codes = _checked_list(untrusted_value)
    if len(untrusted_codes) > _MAX_WARNINGS:
        raise crash("warnings")
    for untrusted_code in untrusted_codes:
        if not isinstance(untrusted_code, str) or untrusted_code not in WARNINGS:
            raise crash("warnings")
    return tuple(untrusted_codes)


def _check_anchors(untrusted_value: Any, length: int) -> tuple[tuple[int, int, int], ...]:
    return tuple(
        (checked_int(at, 0, length), checked_int(start, 0, length), checked_int(end, 0, length))
        for at, start, end in (_checked_list(one, 3) for one in _checked_list(untrusted_value))
    )


def _check_sizes(untrusted_value: Any, parts: int) -> tuple[tuple[int, int, int], ...]:
    """The numbers of parts, each with a width and a height in points."""
    most = int(_MAX_POINTS)
    return tuple(
        (checked_int(part, 1, parts), checked_int(wide, 0, most), checked_int(high, 0, most))
        for part, wide, high in (_checked_list(one, 3) for one in _checked_list(untrusted_value))
    )


def _places(untrusted_value: Any, length: int) -> tuple[int, ...]:
    """Places in the text, in order."""
    places = [0]
    for untrusted_place in _checked_list(untrusted_value):
        places.append(checked_int(untrusted_place, places[-1], length))
    return tuple(places[1:])


def _ranges(untrusted_value: Any, length: int) -> tuple[tuple[int, int], ...]:
    """Ranges of the text, in order, from their starts and ends in one list."""
    places = _places(untrusted_value, length)
    if len(places) % 2:
        raise crash("ranges")
    return tuple(zip(places[::2], places[1::2], strict=True))
