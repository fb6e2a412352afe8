"""One page of a released file: its passages and, for a PDF, where its words stand."""

from dataclasses import dataclass
from typing import NamedTuple

from shared.reader.screens import Section, label_pieces


class Box(NamedTuple):
    """Text and its place, in points from the top left."""

    text: str
    x0: float
    y0: float
    x1: float
    y1: float


@dataclass(frozen=True, slots=True)
class Page:
    """Page ``section.page`` of ``count``. A page of a sheet is a run of rows, and has no size.

    ``pixels`` is a digest of its pictures and coloured fills, if it has any.
    """

    count: int
    section: Section
    width: float = 0
    height: float = 0
    words: tuple[Box, ...] = ()
    pixels: str = ""
    pictures: tuple[str, ...] = ()
    """A digest of each of its pictures, if they were asked for."""
    descriptions: tuple[str, ...] = ()
    """With those, what a screen reader says for each of them."""

    @property
    def number(self) -> int:
        """From 1."""
        return self.section.page

    @property
    def text(self) -> str:
        """A line for each passage, a tab between cells."""
        return "\n".join("\t".join(one.cells) for one in self.section.passages)

    @property
    def lines(self) -> list[Box]:
        """The words joined where they follow each other closely: far fewer to lay over a page."""
        lines: list[Box] = []
        for word in self.words:
            last, size = lines[-1] if lines else None, word.y1 - word.y0
            if last and abs(word.y1 - last.y1) < size / 2 and -1 <= word.x0 - last.x1 < size:
                lines[-1] = last._replace(text=f"{last.text} {word.text}", x1=word.x1)
            else:
                lines.append(word)
        return lines

    @staticmethod
    def pieces(text: str) -> list[str]:
        """As ``Screen.pieces``."""
        return label_pieces(text)
