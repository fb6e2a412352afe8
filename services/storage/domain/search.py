"""What a search of a bundle means.

A page is found if it holds every word; a word also finds longer words that begin with it, and words
with the same English stem. Words in quotation marks or square brackets, and a word with the number
or letter after it (``Person 1``, ``Child A``), must stand together as typed. Case and accents do
not count. A reader's notes, such as ``[red]``, are found only by a search that has a square
bracket.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import lru_cache

import snowballstemmer

from shared.text.folding import fold_case, fold_case_with_offsets

LONGEST = 200
_AROUND = 90
_SHORT_STEM = 3
_TERM = re.compile(r'"([^"]*)"|(\[[^\[\]]*\])|([^\s"]+(?: (?:\d+|[a-z])(?![^\s"]))?)')
_ENCLOSED = r"((?>[^\[\]]|\[[^\[\]]*\])*+)\]"
_CITATION = re.compile(
    r"([a-z]-\d+|document \d+)(?:,? file (\d{1,4})(?: of \d+)?)?(?:,? p(?:age|\.)? ?(\d{1,7}))?"
)

Piece = tuple[str, bool]
"""Some text, and whether it was searched for."""


def citation_in(typed: str) -> tuple[str, int, int] | None:
    """Reference, file and page if all that was typed is a citation, such as ``H-03, page 4``."""
    found = _CITATION.fullmatch(" ".join(fold_case(typed).split()))
    return (found[1], int(found[2] or 1), int(found[3] or 1)) if found else None


@lru_cache(maxsize=1 << 16)
def _find_stem(word: str) -> str:
    return str(snowballstemmer.stemmer("english").stemWord(word))  # threads cannot share a stemmer


class _WordForms:
    """Matches, as a pattern does, the words that begin with one word or have its stem.

    Stems are compared while searching, so an index holds none and needs no rebuilding.
    """

    def __init__(self, word: str) -> None:
        self._word, self._stem = word, _find_stem(word)
        # A stem may end otherwise than its words: "injury" has "injuri", and "dying" has "die".
        root = self._stem[: -1 if len(self._stem) > _SHORT_STEM else 1]
        self.pattern = rf"{root}(?<![a-z0-9]{root})[a-z]*"
        self._candidates = re.compile(self.pattern)

    def finditer(self, text: str) -> Iterator[re.Match[str]]:
        for found in self._candidates.finditer(text):
            if found[0].startswith(self._word) or _find_stem(found[0]) == self._stem:
                yield found

    def search(self, text: str) -> re.Match[str] | None:
        return next(self.finditer(text), None)


@dataclass(frozen=True, slots=True)
class Query:
    """Typed words, ready to be looked for; false if there are none."""

    terms: tuple[re.Pattern[str] | _WordForms, ...] = ()
    notes: re.Pattern[str] | None = None

    @classmethod
    def of(cls, typed: str) -> Query:
        """Anything can be typed: nothing in it is an operator but quotation marks."""
        terms: list[re.Pattern[str] | _WordForms] = []
        for quoted, label, word in _TERM.findall(" ".join(fold_case(typed[:LONGEST]).split())):
            words = (quoted or label or word.strip(",.;:?!()")).split()
            if word and re.fullmatch("[a-z]+", " ".join(words)):
                terms.append(_WordForms(words[0]))
            elif words:
                whole = words[-1][-1].isalnum() and (quoted or words[1:] or word[-1:].isdigit())
                # The look back stands after the first word, so that the search can skip to it.
                first = re.escape(words[0])
                start = rf"{first}(?<![a-z0-9]{first})" if words[0][0].isalnum() else first
                pattern = r"\s+".join([start, *map(re.escape, words[1:])])
                terms.append(re.compile(pattern + ("(?![a-z0-9])" if whole else "")))
        return cls(tuple(terms))

    def __bool__(self) -> bool:
        return bool(self.terms)

    def passing_over(self, notes: Iterable[str]) -> Query:
        """The same search in a file that has these notes; one that ends in ":" encloses words."""
        wordings = [
            r"\s+".join(map(re.escape, fold_case(one).split())) + _ENCLOSED * one.endswith(":")
            for one in notes
        ]
        if not wordings or any("\\[" in term.pattern for term in self.terms):
            return self
        return replace(self, notes=re.compile("|".join(wordings)))

    def _blank_notes(self, plain: str) -> str:
        def blank(note: re.Match[str]) -> str:
            words = self._blank_notes(note[note.lastindex]) if note.lastindex else ""
            return f"{words} ".rjust(len(note[0]))

        return self.notes.sub(blank, plain) if self.notes else plain

    def finds(self, folded_page: str) -> bool:
        """Whether every term stands on a page."""
        plain = self._blank_notes(folded_page)
        return bool(self) and all(term.search(plain) for term in self.terms)

    def spans(self, text: str) -> list[tuple[int, int]]:
        """Where any term stands, in order."""
        if not self:
            return []
        page = fold_case_with_offsets(text)
        plain = self._blank_notes(page.text)
        matches = (found for term in self.terms for found in term.finditer(plain))
        return sorted((page.start(found.start()), page.end(found.end())) for found in matches)

    def marked(self, text: str) -> list[Piece]:
        """The whole text, cut where terms begin and end."""
        pieces, done = [], 0
        for start, end in self.spans(text):
            if end > done:
                pieces += [(text[done:start], False), (text[max(start, done) : end], True)]
                done = end
        return [piece for piece in (*pieces, (text[done:], False)) if piece[0]]

    def snippet(self, page: str) -> list[Piece]:
        """The words around the first place where a term stands."""
        text = " ".join(page.split())
        start, end = next(iter(self.spans(text)), (0, 0))
        left = max(0, start - _AROUND)
        left = text.find(" ", left, start) + 1 or left if left else 0
        right = end + _AROUND
        right = max(end, text.rfind(" ", end, right)) if right < len(text) else len(text)
        return self.marked("… " * (left > 0) + text[left:right] + " …" * (right < len(text)))
