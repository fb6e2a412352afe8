"""Withheld passages: runs of words that the source has and an edition must not.

Every four words in a row that stand in the source, and nowhere in what the recipient may read, are
looked for. The words of labels are passed over on both sides, since labels stand where names stood.

A source of fewer words is one run. Any PDF spells such a run by chance, in its page number or in
what it says of its own making, so a short one is looked for only where a copy has its content.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property

from services.redaction.proof.fold import plain, spaced
from services.redaction.proof.papers.paper_text import PaperText
from services.redaction.proof.registered.search import View
from services.redaction.proof.withholding.case_secrets import Secrets

RUN = 4
_PAGE = re.compile(r"\d{1,3}")
_LETTER_FOR_LABEL = re.compile(r"\[[a-z]{1,2}\]")
_PAGE_FOOT = re.compile(r"Page\s*\d+\s*of\s*\d+")
_BY_CHANCE_BELOW = 16  # letters: a PDF's fonts say "Adobe Identity"


@dataclass(frozen=True, slots=True)
class Withheld:
    """A file's text with the passages and without, both without what labels replace.

    ``labels`` are all labels in one text; ``notices`` is what an edition says of its own accord.
    ``secrets`` come from the whole case. A copy must say what ``paper`` has and no more.
    """

    source: str
    shown: str
    labels: str
    notices: str
    secrets: Secrets | None = None
    paper: PaperText | None = None


class Runs:
    """The runs of words that give a passage away, ready for many views."""

    def __init__(self, withheld: Withheld) -> None:
        self._passed = frozenset(spaced(plain(withheld.labels)).split())
        source = self._words(withheld.source)
        self._length = max(1, min(RUN, len(source)))
        # OCR reads a figure or a letter in the shapes of many a photograph.
        self._is_spelt_by_chance = len(source) < RUN and len("".join(source)) < _BY_CHANCE_BELOW
        self._runs = set(self._of(withheld.source))
        self._runs.difference_update(self._of(withheld.shown), self._of(withheld.notices))
        self._withheld = withheld

    def stand_in(self, view: View) -> bool:
        """Whether the view holds one; a file format's own numbers and keywords are not read."""
        if view.syntax:
            return False
        text = view.text
        if self._is_spelt_by_chance:
            if _is_about_the_file(view):
                return False
            text = _PAGE_FOOT.sub(" ", text)
        found = self._runs.intersection(self._of(text))
        return not all(map(self._is_made_by_layout, found))

    def _is_made_by_layout(self, run: tuple[str, ...]) -> bool:
        """Return whether a run is shown words with a notice or a page's number beside them."""
        if len(run) < RUN:
            return False
        if run[:-1] in self._shown and _PAGE.fullmatch(run[-1]):
            return True
        for cut in range(1, RUN):
            first, second = run[:cut], run[cut:]
            if first in self._shown and second in self._notices:
                return True
            if first in self._notices and second in self._shown:
                return True
        return False

    @cached_property
    def _shown(self) -> set[tuple[str, ...]]:
        return _list_pieces(self._words(self._withheld.shown))

    @cached_property
    def _notices(self) -> set[tuple[str, ...]]:
        return _list_pieces(self._words(self._withheld.notices))

    def _words(self, text: str) -> list[str]:
        text = _LETTER_FOR_LABEL.sub(" ", text)
        return [word for word in spaced(plain(text)).split() if word not in self._passed]

    def _of(self, text: str) -> Iterator[tuple[str, ...]]:
        words = self._words(text)
        return zip(*(words[at:] for at in range(self._length)), strict=False)


def _list_pieces(words: Sequence[str]) -> set[tuple[str, ...]]:
    """Return every series of these words that is shorter than a run."""
    return {
        tuple(words[start : start + length])
        for length in range(1, RUN)
        for start in range(len(words))
    }


def _is_about_the_file(view: View) -> bool:
    """Return whether a view has a file's name, or a PDF's properties, structure or typefaces."""
    if view.place in {"file-name", "file/ocr-specimen"}:
        return True
    return view.place.startswith("file/pdf-") and view.page is None
