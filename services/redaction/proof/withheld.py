"""Withheld passages: runs of words that the source has and an edition must not.

Every four words in a row that stand in the source, and nowhere in what the recipient may read, are
looked for. The words of labels are passed over on both sides, since labels stand where names stood.

A source of fewer words is one run. Any PDF spells such a run by chance, in its page number or in
what it says of its own making, so a short one is looked for only where a copy has its content.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from services.redaction.proof.case_secrets import Secrets
from services.redaction.proof.fold import plain, spaced
from services.redaction.proof.search import View

RUN = 4
_PAGE = re.compile(r"\d{1,3}")
_PAGE_FOOT = re.compile(r"Page\s*\d+\s*of\s*\d+")
_BY_CHANCE_BELOW = 16  # letters: a PDF's fonts say "Adobe Identity"


@dataclass(frozen=True, slots=True)
class Withheld:
    """A file's text with the passages and without, both without what labels replace.

    ``labels`` are all labels in one text; ``notices`` is what an edition says of its own accord.
    ``secrets`` come from the whole case. A paper must have each stretch of its ``wording``.
    """

    source: str
    shown: str
    labels: str
    notices: str
    secrets: Secrets | None = None
    wording: Sequence[str] = ()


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
        # The number of a page comes to stand after the last words that are shown on it.
        shown = self._words(withheld.shown)
        ends = set(zip(*(shown[at:] for at in range(RUN - 1)), strict=False))
        self._runs -= {one for one in self._runs if one[:-1] in ends and _PAGE.fullmatch(one[-1])}

    def stand_in(self, view: View) -> bool:
        """Whether the view holds one; a file format's own numbers and keywords are not read."""
        if view.syntax:
            return False
        text = view.text
        if self._is_spelt_by_chance:
            if _is_about_the_file(view):
                return False
            text = _PAGE_FOOT.sub(" ", text)
        return not self._runs.isdisjoint(self._of(text))

    def _words(self, text: str) -> list[str]:
        return [word for word in spaced(plain(text)).split() if word not in self._passed]

    def _of(self, text: str) -> Iterator[tuple[str, ...]]:
        words = self._words(text)
        return zip(*(words[at:] for at in range(self._length)), strict=False)


def _is_about_the_file(view: View) -> bool:
    """Return whether a view has a file's name, or a PDF's properties, structure or typefaces."""
    if view.place in {"file-name", "file/ocr-specimen"}:
        return True
    return view.place.startswith("file/pdf-") and view.page is None
