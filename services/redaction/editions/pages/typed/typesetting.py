"""What a page edition needs to keep typed pages as type, and what it makes of them."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from services.redaction.domain.copies.page_changes import PageChanges
from services.redaction.domain.reading.model import Page
from services.redaction.domain.reading.typed_page import Run, Substitute, TypedWords
from services.redaction.editions.pages.built_pages import BuiltPage
from services.redaction.editions.pages.typed.writer import TypedContent
from services.redaction.readers.host.client import RenderedPage

_RAISED = 0.1  # ems above or below the line


class GroundsOfFile(Protocol):
    """The typed pages of one file that could be parted into a ground and words."""

    @property
    def substitutes(self) -> Sequence[Substitute]:
        """The faces for the fonts that runs name."""
        ...

    def __contains__(self, number: object) -> bool: ...

    def identify(self, number: int) -> int:
        """Return a number that the pages with the same ground share."""
        ...

    def unpack(self, number: int) -> RenderedPage:
        """Return a page's ground."""
        ...

    def load_words(self, number: int) -> TypedWords:
        """Return the runs of a page's words."""
        ...


@dataclass(frozen=True, slots=True)
class TypedPage:
    """A finished page: its content, and the picture of its ground with what was changed in that."""

    content: TypedContent
    ground: BuiltPage


@dataclass(slots=True)
class Typesetting:
    """The grounds from which a copy may be made, and what is done with them.

    The builder fills in ``changes`` for each page that it sets as type, before it paints any other.
    """

    grounds: GroundsOfFile
    changes: dict[int, PageChanges] = field(default_factory=dict)


def find_raised_or_underlined(pages: Iterable[Page], grounds: GroundsOfFile) -> set[int]:
    """Return the starts of the words whose look a painted line would lose.

    Typed again plainly, 10 to the power of 5 reads 105, and an underlined answer is none.
    """
    found = set()
    for page in (page for page in pages if page.number in grounds):
        words, before = grounds.load_words(page.number), None
        for word in page.words:
            for run in words.get(word.start, ()):
                is_underlined = any(decoration.top > 0 for decoration in run.decorations)
                if is_underlined or (before and _is_raised_or_lowered(run, before)):
                    found.add(word.start)
                before = run
    return found


def _is_raised_or_lowered(run: Run, before: Run) -> bool:
    follows = abs(run.x0 - before.x1) < run.size
    is_off_line = _RAISED < abs(run.base - before.base) / before.size < 1
    return follows and is_off_line and run.size < before.size
