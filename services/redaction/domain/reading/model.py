r"""What a reader hands over: one canonical text, its blocks, and where each word stands.

A *reading* is the only thing that leaves the sandbox besides rendered pixels. Everything refers to
the canonical ``text`` by half-open character ranges ``[start, end)``:

* ``blocks`` are in order, do not overlap, and between two blocks stands exactly one ``\n``.
  A table row is one ROW block whose ``cells`` are ranges inside it with one ``\t`` between cells.
  Cell text and paragraph text may hold ``\n`` for a line break inside (a soft break).
* ``pages`` exist for paged sources (PDF, images). A word's box is in points, origin at the top
  left of the page, and covers ``text[start:end]``, which holds no white space.
* A PART block names where the following blocks come from ("Header", "Comment", "Hidden sheet"):
  its text is made by the reader from a fixed vocabulary, never from the file.
"""

from array import array
from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum
from functools import partial
from typing import Any, NamedTuple, Self, overload

from services.redaction.domain.reading.formatting import UNFORMATTED, Formatting
from services.redaction.domain.reading.sheets import Sheet


class BlockKind(StrEnum):
    """What a stretch of text is, as far as the rebuilt edition needs to know."""

    PART = "part"
    HEADING = "heading"
    PARAGRAPH = "paragraph"
    LIST_ITEM = "list-item"
    ROW = "row"
    NOTE = "note"


class PageSource(StrEnum):
    """Where a page's words come from. NONE: pixels that no machine has read."""

    TEXT = "text"
    OCR = "ocr"
    NONE = "none"


class EditionKind(StrEnum):
    """TEXT: content typeset afresh. PAGE: pages rendered, masked and rebuilt."""

    TEXT = "text"
    PAGE = "page"


@dataclass(frozen=True, slots=True)
class Block:
    """One heading, paragraph, list item, table row or note.

    ``level`` is the heading or list depth from 1, of a paragraph how deep it is quoted, of a row a
    bit for each of its first columns in which the cell above goes on (0 where it has no meaning);
    ``table`` numbers the table a ROW belongs to, ``header`` marks a table's heading row.
    """

    kind: BlockKind
    start: int
    end: int
    level: int = 0
    cells: tuple[tuple[int, int], ...] = ()
    table: int = -1
    header: bool = False


class Word(NamedTuple):
    """One word on a page: character range, box in points from the top left, line number."""

    start: int
    end: int
    x0: float
    y0: float
    x1: float
    y1: float
    line: int


_make_word: Callable[[Iterable[Any]], Word] = partial(tuple.__new__, Word)
"""As ``Word._make``, at half the cost: it does not count the fields."""


class Words(Sequence[Word]):
    """Words that never change, in a sixth of the memory: a long file has hundreds of thousands."""

    __slots__ = ("_columns",)

    def __init__(self, words: Iterable[Word]) -> None:
        columns: Iterable[Iterable[Any]] = zip(*words, strict=True)
        self._columns = tuple(map(array, _WORD_COLUMNS, columns))

    @classmethod
    def of_columns(cls, columns: Iterable[Iterable[Any]]) -> Self:
        """The same from all starts, all ends and so on, one column for each field of ``Word``."""
        made = cls(())
        made._columns = tuple(map(array, _WORD_COLUMNS, columns))
        return made

    def ranges(self) -> Iterator[tuple[int, int]]:
        """Where each word begins and ends in the text, without making the words."""
        return zip(*self._columns[:2], strict=True)

    def count_before(self, place: int) -> int:
        """Return how many words begin before a place in the text, without making the words."""
        return bisect_left(self._columns[0], place) if self._columns else 0

    def __len__(self) -> int:
        return len(self._columns[0]) if self._columns else 0

    def __iter__(self) -> Iterator[Word]:
        return map(_make_word, zip(*self._columns, strict=True))

    @overload
    def __getitem__(self, at: int) -> Word: ...
    @overload
    def __getitem__(self, at: slice) -> tuple[Word, ...]: ...
    def __getitem__(self, at: int | slice) -> Word | tuple[Word, ...]:
        if isinstance(at, slice):
            columns = (column[at] for column in self._columns)
            return tuple(map(_make_word, zip(*columns, strict=True)))
        return _make_word([column[at] for column in self._columns or ((),)])

    def __eq__(self, other: object) -> bool:
        if isinstance(other, Words):
            return self._columns == other._columns
        return isinstance(other, Sequence) and tuple(self) == tuple(other)

    def __hash__(self) -> int:
        return hash(tuple(self))

    def __repr__(self) -> str:
        return f"Words({len(self)})"


_WORD_COLUMNS = "iiddddi"


MOST_TILT = 15.0
"""Degrees by which a page is levelled at most, either way."""


@dataclass(frozen=True, slots=True)
class Page:
    """One page: ``number`` from 1, size in points, the character range it covers, its words.

    Words are kept as ``Words``, whatever they are given as. A page that lay askew in the scanner
    is described upright: after ``tilt`` degrees and then ``turned`` quarter turns, both clockwise.
    If the page is a ``sheet`` in a photograph, that is cut out first.
    """

    number: int
    width: float
    height: float
    start: int
    end: int
    source: PageSource
    words: Sequence[Word] = ()
    has_images: bool = False
    turned: int = 0
    tilt: float = 0.0
    sheet: Sheet | None = None

    def __post_init__(self) -> None:
        if not isinstance(self.words, Words):
            object.__setattr__(self, "words", Words(self.words))


class SpotKind(StrEnum):
    """What a machine took a region of a page for; only a person knows."""

    PICTURE = "picture"
    FACE = "face"
    HANDWRITING = "handwriting"
    SIGNATURE = "signature"
    LOGO = "logo"
    TEXT = "text"  # that lies upside down or on its side
    UNREAD = "not read"  # a line of print or handwriting that recognition found and cannot read
    CODE = "code"  # a bar code or a QR code
    STAMP = "stamp"  # writing in a second ink across print, which could not be read in full
    DETAIL = "personal detail"  # that only the verifier read, where the reader has no words


@dataclass(frozen=True, slots=True)
class Spot:
    """A region that holds no words a machine can read, offered to a person to cover or leave.

    ``page`` counts from 1; the box is in points from the page's top left.
    """

    page: int
    x0: float
    y0: float
    x1: float
    y1: float
    kind: SpotKind


@dataclass(frozen=True, slots=True)
class Stamp:
    """Writing in a second ink across the print of a scanned page: a stamp or a watermark.

    What it says stands in the text from ``start`` to ``end``, after the last page. The ``boxes``
    are in points from the page's top left, and together they hold its ink.
    """

    page: int
    start: int
    end: int
    boxes: tuple[tuple[float, float, float, float], ...]


@dataclass(frozen=True, slots=True)
class LongAnswer:
    """An answer of a form that is longer than its box, which is the only one of the ``boxes``.

    It stands in the text from ``start`` to ``end``, after the last page. Its page has only a note.
    """

    page: int
    start: int
    end: int
    boxes: tuple[tuple[float, float, float, float], ...]


@dataclass(frozen=True, slots=True)
class Reading:
    """Everything read from one file.

    ``file_type`` is the type found by structure (pdf, docx, xlsx, csv, eml, msg, txt, html, png,
    jpeg, tiff, zip). ``edition`` is the edition the reader recommends. ``warnings`` are stable
    kebab-case codes a person should see (for example ``text-disagrees-with-pixels``).
    ``attachments`` counts the files found inside, which the sandbox hands over separately.
    ``spots`` are regions of pages for a person's eye: writing by hand, pictures, faces.
    ``bold`` are the stretches of text that are in bold, in order. ``page_starts`` are the places
    in the text where the second page and each later one began, for a file without ``pages`` that
    says so. ``blacked_out`` are words that the sender covered or marked for redaction, in order.
    ``page_breaks`` are places where a page is known to begin, even if its number is not.
    ``handwritten`` are words recognised in handwriting and ``doubtful`` words that recognition is
    not sure of, both in order. They serve detection and search, and are not the record's words.
    ``engine`` recognised its scanned pages; it is empty where tesseract did, up to version 0.3.
    ``recognised`` are the words of typed pages that were read from a picture or from outlines.
    ``notes`` are the words that the reader wrote, in order; up to version 0.3 none were recorded,
    so ask ``reader_notes.list_notes``. ``picture_sizes`` are the number of each part that is a
    picture in the text, and its width and height there in points, where the file says so.
    ``formatting`` is how a file without pages looks. ``spot_hashes`` has one for each of the
    ``spots``, of its pixels if it is a picture and else empty; or it has none. ``comment_anchors``
    are the start of a Word comment, and the range of the paragraphs or the table that it is on.
    ``has_earlier_sentences`` says that a release up to 0.5.0 read it: see ``file_sentences``.
    ``stamps`` are those across print of which something was read. ``backdrops`` are the places
    among the ``spots`` of pictures with typed words on them; up to 0.6.0 none were recorded.
    """

    file_type: str
    text: str
    blocks: tuple[Block, ...]
    pages: tuple[Page, ...] = ()
    edition: EditionKind = EditionKind.TEXT
    warnings: tuple[str, ...] = ()
    attachments: int = 0
    spots: tuple[Spot, ...] = ()
    bold: tuple[tuple[int, int], ...] = ()
    page_starts: tuple[int, ...] = ()
    blacked_out: tuple[tuple[int, int], ...] = ()
    page_breaks: tuple[int, ...] = ()
    handwritten: tuple[tuple[int, int], ...] = ()
    doubtful: tuple[tuple[int, int], ...] = ()
    engine: str = ""
    recognised: tuple[tuple[int, int], ...] = ()
    notes: tuple[tuple[int, int], ...] | None = None
    picture_sizes: tuple[tuple[int, int, int], ...] = ()
    formatting: Formatting = UNFORMATTED
    spot_hashes: tuple[str, ...] = ()
    comment_anchors: tuple[tuple[int, int, int], ...] = ()
    has_earlier_sentences: bool = False
    stamps: tuple[Stamp, ...] = ()
    backdrops: tuple[int, ...] = ()
    long_answers: tuple[LongAnswer, ...] = ()
