"""Building a reading piece by piece and sending it out while it grows.

Keeps the promises of ``services.redaction.domain.reading.model``: blocks in order with exactly one
line feed between them, cells parted by one tab, clean characters only. Nothing is kept in memory
that has already been sent, so a long document costs no more than its longest page.
"""

from array import array
from base64 import b64encode
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict
from itertools import chain, repeat
from operator import mul
from typing import Any, NamedTuple

from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading.formatting import (
    UNFORMATTED,
    ParagraphStyle,
    dump_formatting,
)
from services.redaction.domain.reading.model import BlockKind, EditionKind, PageSource, SpotKind
from services.redaction.domain.reading.reader_notes import write_answer_note
from services.redaction.domain.reading.sheets import Sheet
from services.redaction.readers.base.completeness import LEFT_OUT, Completeness
from services.redaction.readers.base.formatting_record import UNSTYLED, FormattingRecord
from services.redaction.readers.base.lines import around
from services.redaction.readers.base.portal_notices import LONGEST_NOTICE, is_portal_notice
from services.redaction.readers.base.warnings import WARNINGS
from shared.domain.file_types.filetypes import PICTURES
from shared.office.control_characters import clean as clean  # noqa: PLC0414 - readers take it here
from shared.office.formatting import (
    find_signed,
    keep_styles,
    names_a_look,
    note_bold_answers,
    strip_looks,
    strip_signs,
)
from shared.office.notes import NOTED, find_written
from shared.office.text_styles import BLACKED, BOLD
from shared.ports.program import Emit, ProgramRefusal

MAX_TEXT = 20_000_000
MAX_BLOCKS = 1_000_000
MAX_LEVEL = 99
MERGED_COLUMNS = 6
SPOTS_APART, MAX_SPOTS = 5_000, 10_000
"""Beyond the first number the regions of a page are offered as one: none is ever left out."""
WHOLE = "i"
"""How the columns of a page's words are packed, for ``array``."""
_MOST_BOLD = 20_000
_FLUSH_CHARS = 200_000
_FLUSH_BLOCKS = 5_000

Found = tuple[tuple[float, float, float, float], SpotKind]
"""A region's box in points from the top left, and what it was taken for."""


class FoundStamp(NamedTuple):
    """What a stamp across print says, and boxes in points that together hold its ink."""

    text: str
    boxes: Sequence[tuple[float, float, float, float]]


_PARTS = frozenset(
    (
        "Annotation", "Archive", "Attachment names", "Bookmark", "Chart", "Comment", "Deleted text",
        "Diagram", "Document properties", "Email", "Endnote", "Footer", "Footnote", "Form field",
        "Header", "Hidden columns", "Hidden layer", "Hidden rows", "Hidden sheet", "Hidden text",
        "HTML version", "Link", "Main text", "Other text", "Sheet", "Sheet header or footer",
        "Sheet names", "Stored values", "Text box", "Title", "Slide", "Hidden slide",
        "Speaker notes", "Watermark or stamp", "Long answers",
    )
)  # fmt: skip


class Assembly:
    """Collects blocks and pages of one reading and emits them in bounded frames."""

    def __init__(self, emit: Emit, file_type: str, jobs: int = 1) -> None:
        self.emit = emit
        self.jobs = jobs  # how many pages may be recognised side by side
        self.file_type = file_type
        self.edition = EditionKind.TEXT
        self._length = 0
        self._blocks = 0
        self._attachments = 0
        self._tables = 0
        self._spots = 0
        self._stamps: list[tuple[int, FoundStamp]] = []
        self._waiting_answers: list[tuple[int, Sequence[float], str, bool]] = []
        self._long_answers: list[list[Any]] = []
        self._warnings: dict[str, None] = {}
        self._text: list[str] = []
        self._text_chars = 0
        self._rows: list[list[Any]] = []
        self._part = ""
        self.completeness = Completeness()
        self._bold: list[int] = []
        self.formatting = FormattingRecord()
        self._blacked_out: list[tuple[int, int]] = []
        self.ranges: dict[str, list[tuple[int, int]]] = {}  # by their field of a reading
        self.page_starts: list[int] = []  # in a file without pages: of the second and later ones
        self.page_breaks: list[int] = []  # the same, also where some pages are not known
        self.pictures: dict[bytes, dict[object, str]] = {}  # notes, by digest and by what shows
        self.embedded: dict[str, str] = {}  # notes of the files that have a place, by their name
        self.comment_anchors: list[list[int]] = []  # as in a reading
        self.picture_sizes: dict[str, tuple[int, int, int]] = {}  # as in a reading, by note
        self.holds_words: Callable[[bytes], bool] = lambda _: False  # asked of small pictures
        self._opening = ""  # of the text
        self._has_signs = file_type != "pdf" and file_type not in PICTURES
        self.notes: list[tuple[int, int]] = []  # what the reader itself wrote, in order
        self.knows_notes = self._has_signs

    @property
    def attachments(self) -> int:
        """How many files were handed out so far."""
        return self._attachments

    @property
    def warnings(self) -> frozenset[str]:
        """The warnings so far."""
        return frozenset(self._warnings)

    @property
    def length(self) -> int:
        """How many characters the canonical text has so far."""
        return self._length

    @property
    def next_start(self) -> int:
        """Where the next block would begin if no part name comes first."""
        return self._length + (1 if self._blocks else 0)

    def warn(self, code: str) -> None:
        """Add a warning once; codes stand in the order of first mention."""
        if code not in WARNINGS:
            raise ValueError(code)
        self._warnings.setdefault(code)

    def part(self, name: str, number: int = 0) -> None:
        """Say where the blocks that follow come from; no block is made if none follow."""
        if name not in _PARTS:
            raise ValueError(name)
        self._part = f"{name} {number}" if number else name
        if name == "Main text" and not self._blocks:
            self._part = ""  # it needs a name only to end what came before

    def new_table(self) -> int:
        """A number for the rows of one more table."""
        self._tables += 1
        return self._tables - 1

    def add(
        self, kind: BlockKind, text: str, level: int = 0, style: ParagraphStyle = UNSTYLED
    ) -> tuple[int, int] | None:
        """Append a block and answer its range; nothing is added for empty text."""
        text = clean(text)
        cleaned = text.strip("\n \t")
        if not strip_signs(cleaned):
            return None
        self._flush_part()
        if self._has_signs:
            self.formatting.add_paragraph(self.next_start, style, text)
        if kind is BlockKind.HEADING:
            cleaned = cleaned.replace(BOLD, "")
        return self._append(kind, self._take_signs(cleaned), level=level)

    def add_exact(self, kind: BlockKind, text: str, level: int = 0) -> int:
        """Append a block of text that is already clean, unchanged; answers where it begins."""
        self._flush_part()
        return self._append(kind, text, level=level)[0]

    def row(
        self, cells: Sequence[str], table: int, *, header: bool = False, merged: Iterable[int] = ()
    ) -> tuple[int, int] | None:
        """Append one table row; a row whose cells are all empty is left out.

        ``merged`` are its columns in which the cell above goes on. The row's level has a bit for
        each of the first few.
        """
        cleaned = [clean(cell).replace("\t", " ").strip("\n ") for cell in cells]
        if not any(map(strip_signs, cleaned)):
            return None
        self._flush_part()
        start = self.next_start
        if self._has_signs and not all(map(str.isascii, cleaned)):
            cleaned = self._take_signs("\t".join(note_bold_answers(cleaned))).split("\t")
        ranges = []
        at = start
        for cell in cleaned:
            ranges.append([at, at + len(cell)])
            at += len(cell) + 1
        level = sum({1 << column for column in merged if column < MERGED_COLUMNS})
        return self._append(BlockKind.ROW, "\t".join(cleaned), level, ranges, table, header=header)

    def _take_signs(self, text: str) -> str:
        """The next block's text without the signs of ``formatting``, which are acted on."""
        plain = strip_signs(text) if self._has_signs else text
        if len(plain) < len(text):
            for sign, record in ((BLACKED, self.black_out), (BOLD, self.bold)):
                for start, end in find_signed(text, sign):
                    record(self.next_start + start, self.next_start + end)
            self.formatting.add_styles(self.next_start, keep_styles(text))
            for start, end in find_written(strip_looks(text)) if NOTED in text else ():
                self.notes.append((self.next_start + start, self.next_start + end))
                if names_a_look(plain[start:end]):
                    self.warn("formatting-in-words")
        return plain

    def bold(self, start: int, end: int) -> None:
        """Say that a range after all earlier ones is bold; very many are set as plain text."""
        if len(self._bold) < 2 * _MOST_BOLD:
            self._bold += (start, end)

    def black_out(self, start: int, end: int) -> None:
        """Say that the sender covered this range of the text, or marked it for redaction."""
        self._blacked_out.append((start, end))
        self.warn("blacked-out")

    def page(
        self,
        number: int,
        size: tuple[float, float],
        span: tuple[int, int],
        source: PageSource,
        words: Sequence[Sequence[float | int]],
        *,
        has_images: bool,
        turn: tuple[int, float] = (0, 0.0),
        sheet: Sheet | None = None,
    ) -> None:
        """Send one page; ``words`` are (start, end, x0, y0, x1, y1, line).

        They go out column by column as ``WHOLE`` numbers, lengths in hundredths of a point.
        ``turn`` are the quarter turns and the tilt that set the page upright, once any ``sheet``
        is cut out.
        """
        self.flush()
        starts, ends, *edges, lines = zip(*words, strict=True) if words else ((),) * 7
        # ``float``'s own rounding: looking it up for each number takes five times as long
        places = [map(float.__round__, map(mul, edge, repeat(100.0))) for edge in edges]
        columns = (starts, ends, *map(list, places), lines)
        packed = b"".join([array(WHOLE, column).tobytes() for column in columns])
        self.emit(
            {
                "page": {
                    "number": number,
                    "width": round(size[0], 2),
                    "height": round(size[1], 2),
                    "start": span[0],
                    "end": span[1],
                    "source": source.value,
                    "has_images": has_images,
                    "turned": turn[0],
                    "tilt": turn[1],
                    "sheet": asdict(sheet) if sheet else None,
                    "words": b64encode(packed).decode(),
                }
            }
        )

    def spots(
        self,
        page: int,
        size: tuple[float, float],
        found: Iterable[Found],
        hashes: Mapping[Found, str] | None = None,
        backdrops: Sequence[Found] = (),
    ) -> None:
        """Offer regions of a page already sent; parts outside the page are cut away.

        ``hashes`` are those of the pictures among them. ``backdrops`` have typed words on them.
        """
        width, height = round(size[0], 2), round(size[1], 2)
        rows: list[list[Any]] = []
        behind_words: list[int] = []
        for (x0, y0, x1, y1), kind in found:
            left, right = (round(min(max(x, 0.0), width), 2) for x in (x0, x1))
            top, bottom = (round(min(max(y, 0.0), height), 2) for y in (y0, y1))
            if left < right and top < bottom:
                known = (hashes or {}).get(((x0, y0, x1, y1), kind))
                rows.append([page, left, top, right, bottom, kind.value, *filter(None, [known])])
                if ((x0, y0, x1, y1), kind) in backdrops:
                    behind_words.append(self._spots + len(rows) - 1)
        if rows and self._spots + len(rows) > SPOTS_APART:
            rows = [[page, *around([row[1:5] for row in rows]), SpotKind.PICTURE.value]]
            behind_words = []
        self._spots += len(rows)
        if self._spots > MAX_SPOTS:
            raise ProgramRefusal("file-too-large")
        if rows:
            self.emit({"spots": rows})
        if behind_words:
            self.emit({"backdrops": behind_words})

    def stamps(self, page: int, size: tuple[float, float], found: Iterable[FoundStamp]) -> None:
        """Keep the stamps of a page for the end of the text, without what is off the page."""
        width, height = round(size[0], 2), round(size[1], 2)
        for text, boxes in found:
            cut = []
            for x0, y0, x1, y1 in boxes:
                left, top, right, bottom = max(x0, 0), max(y0, 0), min(x1, width), min(y1, height)
                if left < right and top < bottom:
                    cut.append((left, top, right, bottom))
            self._stamps.append((page, FoundStamp(text, cut)))

    def _write_stamps(self) -> list[list[Any]]:
        """Append what the stamps say; answers the page, range and boxes of each."""
        rows = []
        for page, stamp in self._stamps:
            self.part("Watermark or stamp")
            if written := self.add(BlockKind.NOTE, stamp.text):
                rows.append([page, *written, stamp.boxes])
                self.ranges.setdefault("doubtful", []).append(written)  # print hid some of it
        return rows

    def keep_long_answer(
        self,
        page: int,
        size: tuple[float, float],
        box: Sequence[float],
        text: str,
        *,
        is_hidden: bool,
    ) -> str:
        """Keep an answer for after the last page. Return its note; none if it is off the page."""
        left, top = max(box[0], 0), max(box[1], 0)
        right, bottom = min(box[2], round(size[0], 2)), min(box[3], round(size[1], 2))
        is_on_page = left < right and top < bottom
        if not is_on_page:
            return ""
        self._waiting_answers.append((page, (left, top, right, bottom), text, is_hidden))
        return write_answer_note(len(self._waiting_answers))

    def write_long_answers(self) -> None:
        """Append the answers that were kept, each after its note."""
        self.part("Long answers")
        for number, (page, box, text, is_hidden) in enumerate(self._waiting_answers, 1):
            note = write_answer_note(number)
            start = self.add_exact(BlockKind.NOTE, f"{note} {clean(text).strip()}")
            self.notes.append((start, start + len(note)))
            self._long_answers.append([page, start, self._length, [box]])
            if is_hidden:
                self.black_out(start + len(note) + 1, self._length)

    def progress(self, page: int, pages: int) -> None:
        """Tell the caller how far the reading is."""
        self.emit({"progress": {"page": page, "pages": pages}})

    def attachment(self, untrusted_name: str, size: int, pieces: Iterator[bytes]) -> None:
        """Hand out a file found inside, announced first and then in pieces of its exact size."""
        self.flush()
        self.emit(
            {
                "attachment": {
                    "index": self._attachments,
                    "name": clean(untrusted_name)[:255],
                    "size": size,
                }
            }
        )
        self._attachments += 1
        left = size
        for piece in pieces:
            left -= len(piece)
            if left < 0:
                raise ProgramRefusal("file-damaged")
            if piece:
                self.emit(piece)
        if left:
            raise ProgramRefusal("file-truncated")

    def finish(self) -> None:
        """Send what is left and the closing facts."""
        stamps = self._write_stamps()
        self.flush()
        if self.completeness.falls_short():
            self.warn(LEFT_OUT)
        if self._length <= LONGEST_NOTICE and is_portal_notice(self._opening):
            self.warn("portal-notice")
        if "handwritten" in self.ranges:
            self.warn("handwriting")
        if self.formatting.lost:
            self.warn("formatting-left-out")
        if (formatting := self.formatting.finish()) != UNFORMATTED:
            self.emit({"formatting": dump_formatting(formatting)})
        self.emit(
            {
                "end": {
                    "file_type": self.file_type,
                    "edition": self.edition.value,
                    "warnings": list(self._warnings),
                    "attachments": self._attachments,
                    "length": self._length,
                    "bold": self._bold,
                    "page_starts": self.page_starts,
                    "page_breaks": self.page_breaks,
                    "comment_anchors": self.comment_anchors,
                    "picture_sizes": list(map(list, self.picture_sizes.values())),
                    "blacked_out": [at for one in merge_ranges(self._blacked_out) for at in one],
                    **({"stamps": stamps} if stamps else {}),
                    **({"long_answers": self._long_answers} if self._long_answers else {}),
                    **({"notes": list(chain(*self.notes))} if self.knows_notes else {}),
                    **{
                        name: [at for one in merge_ranges(ranges) for at in one]
                        for name, ranges in self.ranges.items()
                    },
                }
            }
        )

    def flush(self) -> None:
        """Send collected text and blocks."""
        if self._text:
            text = "".join(self._text)
            self.completeness.see(text)
            self._opening += text[: LONGEST_NOTICE - len(self._opening)]
            self.emit({"text": text})
        if self._rows:
            self.emit({"blocks": self._rows})
        self._text, self._rows, self._text_chars = [], [], 0

    def _flush_part(self) -> None:
        if self._part:
            name, self._part = self._part, ""
            self._append(BlockKind.PART, name)

    def _append(
        self,
        kind: BlockKind,
        text: str,
        level: int = 0,
        cells: Sequence[Sequence[int]] = (),
        table: int = -1,
        *,
        header: bool = False,
    ) -> tuple[int, int]:
        start = self.next_start
        end = start + len(text)
        if end > MAX_TEXT or self._blocks >= MAX_BLOCKS:
            raise ProgramRefusal("file-too-large")
        self._text.append(f"\n{text}" if self._blocks else text)
        self._rows.append([kind.value, start, end, min(level, MAX_LEVEL), cells, table, header])
        self._blocks += 1
        self._length = end
        self._text_chars += len(text)
        if self._text_chars > _FLUSH_CHARS or len(self._rows) >= _FLUSH_BLOCKS:
            self.flush()
        return start, end


def pieces_of(data: bytes, size: int = 1 << 20) -> Iterator[bytes]:
    """Bytes already in memory, in pieces."""
    for at in range(0, len(data), size):
        yield data[at : at + size]
