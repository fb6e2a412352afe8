"""Withheld passages: runs of words that the source has and an edition must not.

Every four words in a row that stand in the source, and nowhere in what the recipient may read, are
looked for. The words of labels are passed over on both sides, since labels stand where names stood.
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
        self._length = max(1, min(RUN, len(self._words(withheld.source))))
        self._runs = set(self._of(withheld.source))
        self._runs.difference_update(self._of(withheld.shown), self._of(withheld.notices))
        # The number of a page comes to stand after the last words that are shown on it.
        shown = self._words(withheld.shown)
        ends = set(zip(*(shown[at:] for at in range(RUN - 1)), strict=False))
        self._runs -= {one for one in self._runs if one[:-1] in ends and _PAGE.fullmatch(one[-1])}

    def stand_in(self, view: View) -> bool:
        """Whether the view holds one; a file format's own numbers and keywords are not read."""
        return not view.syntax and not self._runs.isdisjoint(self._of(view.text))

    def _words(self, text: str) -> list[str]:
        return [word for word in spaced(plain(text)).split() if word not in self._passed]

    def _of(self, text: str) -> Iterator[tuple[str, ...]]:
        words = self._words(text)
        return zip(*(words[at:] for at in range(self._length)), strict=False)
