"""A paper in the publication layout as the content of a web page: text, structure and pictures."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

STYLES = frozenset({"strong", "em", "u", "s", "sup", "sub"})
"""The kinds of part that style words, each named as its HTML element."""
CELLS = frozenset({"cell", "column-header", "row-header"})
KINDS = frozenset(
    {
        *STYLES, *CELLS, "text", "break", "reference", "repeated-reference", "paragraph", "heading",
        "bullets", "numbered", "item", "table", "row", "caption", "quote", "picture", "entry",
        "note",
    }
)  # fmt: skip
PICTURE_TYPES = {b"\x89PNG": "image/png", b"\xff\xd8\xff\xe0": "image/jpeg"}
"""By the first four bytes."""
_FITS_A_PHONE = 2  # columns


@dataclass(frozen=True, slots=True)
class Part:
    """A block or a run of words, of one of the ``KINDS``.

    ``text`` is the words of a run or an entry of the contents, a picture's alt text, or the number
    of a paragraph, item or note as it is printed. ``number`` counts headings, tables, pictures and
    notes from 1; an entry or a reference has the one that it points to. ``level`` is the depth of a
    heading or entry, from 1. ``size`` is a cell's columns and rows, or a picture's CSS pixels.
    """

    kind: str
    text: str = ""
    parts: tuple[Part, ...] = ()
    number: int = 0
    level: int = 0
    size: tuple[int, int] = (1, 1)

    @property
    def words(self) -> str:
        """Its text on one line, without references to notes."""
        if self.kind in {"text", "break"}:
            return self.text or " "
        between = "" if self.kind in {*STYLES, "paragraph", "heading"} else " "
        return between.join(one.words for one in self.parts)

    @property
    def column_names(self) -> list[str]:
        """Return the headers of a plain grid of three or more columns; else nothing."""
        rows = [one.parts for one in self.parts if one.kind == "row"]
        if not rows or len(rows[0]) <= _FITS_A_PHONE:
            return []
        is_grid = all(len(row) == len(rows[0]) for row in rows) and all(
            cell.size == (1, 1) and (cell.kind == "column-header") == (at == 0)
            for at, row in enumerate(rows)
            for cell in row
        )
        return [cell.words for cell in rows[0]] if is_grid else []


@dataclass(frozen=True, slots=True)
class HtmlPublication:
    """All that a PDF of so many ``pages`` says, but for its running heads and page numbers.

    ``sender`` is what its cover has above the title, and ``about`` what it has below.
    """

    pages: int
    sender: tuple[Part, ...]
    title: tuple[Part, ...]
    about: tuple[Part, ...]
    contents_heading: tuple[Part, ...]
    contents: tuple[Part, ...]
    body: tuple[Part, ...]
    notes: tuple[Part, ...]
    pictures: tuple[bytes, ...] = field(default=(), repr=False)

    @property
    def plain_title(self) -> str:
        """The title on one line."""
        return "".join(one.words for one in self.title)

    @property
    def referred_notes(self) -> set[int]:
        """The numbers of the notes that have a place in the text to lead back to."""
        parts = walk_parts((*self.sender, *self.title, *self.about, *self.body, *self.notes))
        return {one.number for one in parts if one.kind == "reference"}


def walk_parts(parts: Sequence[Part]) -> Iterator[Part]:
    """These parts and all within them, in reading order."""
    for one in parts:
        yield one
        yield from walk_parts(one.parts)


def parse_publication(untrusted: Any, pictures: Sequence[Any]) -> HtmlPublication:
    """What the sandbox emitted. Raises KeyError, TypeError or ValueError for anything else."""
    if not all(isinstance(one, bytes) and one[:4] in PICTURE_TYPES for one in pictures):
        raise ValueError("not a picture")
    names = ("sender", "title", "about", "contents_heading", "contents", "body", "notes")
    parts = {name: tuple(map(_parse_part, untrusted[name])) for name in names}
    return HtmlPublication(int(untrusted["pages"]), **parts, pictures=tuple(pictures))


def _parse_part(untrusted: Any) -> Part:
    if untrusted["kind"] not in KINDS:
        raise ValueError("not a kind of part")
    across, down = map(int, untrusted["size"])
    return Part(
        untrusted["kind"],
        str(untrusted["text"]),
        tuple(map(_parse_part, untrusted["parts"])),
        int(untrusted["number"]),
        int(untrusted["level"]),
        (across, down),
    )
