"""The words behind a finding, as the view has them, for the person who must mend the copy.

The search says only that a view holds something. It is run again on ever shorter excerpts, so
every kind of search is quoted in the same way and none of them needs to know of places.
"""

import re
from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace

from services.redaction.proof.registered.search import View
from services.redaction.proof.report import Finding

_WORD = re.compile(r"[^\W_]+")
_WINDOW = 400  # words that are searched together
_OVERLAP = 60  # words: more than any value or run has, with the labels between
_MOST_EXCERPTS = 400  # of one verification: a copy that hides nothing has thousands
_MOST_QUOTES = 50  # of one finding
_LONGEST = 300  # characters: a view without spaces is one word

Range = tuple[int, int]


class Quoter:
    """Quotes the findings of one verification, until enough are quoted."""

    def __init__(self) -> None:
        self._excerpts_left = _MOST_EXCERPTS

    def quote(
        self, view: View, found: set[Finding], find: Callable[[View], set[Finding]]
    ) -> Iterator[Finding]:
        """Yield a finding with its words for each place of what ``find`` has found in a view."""

        def find_between(start: int, end: int) -> set[Finding]:
            return found & find(replace(view, text=view.text[start:end], seams=()))

        for words in _list_windows(view.text):
            while words and self._excerpts_left and find_between(words[0][0], words[-1][1]):
                self._excerpts_left -= 1
                first, last = _narrow(words, find_between)
                start, end = words[first][0], words[last][1]
                for finding in find_between(start, end):
                    yield replace(finding, words=(view.text[start:end],))
                del words[: last + 1]
            if not self._excerpts_left:
                return


def merge_findings(findings: Iterable[Finding], *, quote: bool) -> tuple[Finding, ...]:
    """Return each finding once and in order: with all its words if ``quote``, else with none."""
    quotes: dict[Finding, list[str]] = {}
    for finding in findings:
        known = quotes.setdefault(finding, [])
        for words in finding.words if quote else ():
            if len(known) < _MOST_QUOTES and words[:_LONGEST] not in known:
                known.append(words[:_LONGEST])
    return tuple(replace(finding, words=tuple(quotes[finding])) for finding in sorted(quotes))


def _list_windows(text: str) -> Iterator[list[Range]]:
    """Yield the ranges of a text's words, some hundreds at a time."""
    window: list[Range] = []
    for word in _WORD.finditer(text):
        if len(window) == _WINDOW:
            overlap = window[-_OVERLAP:]
            yield window
            window = overlap
        window.append(word.span())
    yield window


def _narrow(words: Sequence[Range], find_between: Callable[[int, int], set[Finding]]) -> Range:
    """Return the indices of the first and last of the first shortest row of words that is found."""

    def holds(first: int, last: int) -> bool:
        return bool(find_between(words[first][0], words[last][1]))

    last = bisect_left(range(len(words) - 1), 1, key=lambda index: holds(0, index))
    first = bisect_left(range(last), 1, key=lambda index: not holds(index + 1, last))
    return first, last
