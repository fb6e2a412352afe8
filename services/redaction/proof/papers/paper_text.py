"""Whether a paper's copy has the paragraphs that it must have, in order, and nothing else.

Every character is compared but spaces, invisible characters and bullets. In a paper with a script
that runs from the right, signs are left out too, because a page mirrors and reorders them. So is
Hebrew if it has vowel points, for which the typesetter repeats letters in a page's text.
"""

import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import filterfalse, groupby, pairwise
from operator import attrgetter

from services.redaction.proof.papers.tagged_text import (
    _BrokenTags,
    _is_right_to_left,
    _Paragraph,
    _read_tagged_text,
    _TaggedText,
)
from services.redaction.proof.pdfs.document import pdf_bytes
from services.redaction.proof.pdfs.raw import Undecodable

Choices = Sequence[str]
"""A stretch of a paragraph, as the wordings that it may have. Most have only one."""
Wording = Sequence[Choices]
"""The stretches of one paragraph or cell."""

PARAGRAPH_BREAK = "\f"
"""The wording of a figure, at which a paragraph may be parted."""

_NOT_COMPARED = re.compile(r"[\s\u200b-\u200f\u2022\u2023\u25aa\u25e6\xb7\xad]+")
# How many such remarks stand for characters that no font has depends on the author's styles.
_NOT_SHOWN = re.compile(r"[<>]?(?:symbols|(?:CJK|[A-Z][a-z]+)characters),\d+notshown[<>]?")
_HEBREW = re.compile("[\u0591-\u05f4]+")
_HEBREW_POINT = re.compile("[\u0591-\u05bd\u05bf\u05c1\u05c2\ufb1d-\ufb4f]")
# In these languages a word that breaks at its hyphen has it again on the next line.
_REPEAT_HYPHENS = frozenset(("cs", "dsb", "es", "hr", "pl", "pt", "sk"))
_HEADING = re.compile(rb"H\d")
_SET_APART = frozenset((b"Note", b"Figure"))  # at the foot of a page, or wherever a shape is
_LEADER = "."  # between an entry of the contents and its page number


@dataclass(frozen=True, slots=True)
class PaperText:
    """All that a paper's copy says.

    ``paragraphs`` are in order. Each of the ``footnotes`` begins with its number. ``footer`` is
    what stands before "2 of 9" at the foot of a page. ``language`` is a BCP 47 code.
    Every page must have the ``marking``.
    """

    paragraphs: Sequence[Wording]
    footnotes: Sequence[Wording]
    footer: str
    language: str
    marking: str = ""


def find_difference(paper: PaperText, pdf: bytes) -> str | None:
    """Return the words at which the copy first differs, which may be none, or else None."""
    try:
        copy = _read_tagged_text(pdf_bytes(pdf))
    except _BrokenTags, Undecodable:
        return ""
    return next(_Comparison(paper, copy).list_differences(), None)


class _Comparison:
    def __init__(self, paper: PaperText, copy: _TaggedText) -> None:
        self._paper, self._copy = paper, copy
        wordings = [*paper.paragraphs, *paper.footnotes]
        words = "".join("".join(choices) for wording in wordings for choices in wording)
        self._compares_signs = not _is_right_to_left(words)
        self._compares_hebrew = not _HEBREW_POINT.search(words)
        self._paragraphs = [found for found in copy.paragraphs if self._fold(found.text)]

    def list_differences(self) -> Iterator[str]:
        """Yield words at which the copy is not what it must be."""
        yield from self._compare_text()
        yield from self._compare_footnotes()
        yield from self._compare_contents()
        yield from self._compare_untagged()
        yield from self._compare_places()

    def _fold(self, text: str) -> str:
        """Return the characters that are compared."""
        kept = _NOT_SHOWN.sub("", _NOT_COMPARED.sub("", text))
        letters = unicodedata.normalize("NFD", kept)
        if self._paper.language in _REPEAT_HYPHENS:
            letters = letters.replace("-", "")
        if not self._compares_hebrew:
            letters = _HEBREW.sub("", letters)
        if self._compares_signs:
            return letters
        return "".join(filterfalse(_is_sign, letters))

    def _compare_text(self) -> Iterator[str]:
        body = [found for found in self._paragraphs if found.kind not in {b"Note", b"TOCI"}]
        text = "".join(self._fold(found.text) + PARAGRAPH_BREAK for found in body)
        reached = {0}
        for wording in self._paper.paragraphs:
            reached = self._match(wording, text, reached)
            if not reached:
                yield _quote(wording)
                return
        if len(text) not in reached:
            yield body[text.count(PARAGRAPH_BREAK, 0, max(reached))].text

    def _match(self, wording: Wording, text: str, starts: set[int]) -> set[int]:
        """Return where in the text a paragraph ends, if it begins at any of the ``starts``."""
        reached = starts
        for choices in [*wording, [PARAGRAPH_BREAK]]:
            ends: set[int] = set()
            for choice in choices:
                if choice == PARAGRAPH_BREAK:
                    letters = choice
                    # Nothing is set for a paragraph without words.
                    ends |= {end for end in reached if end == 0 or text[end - 1] == choice}
                else:
                    letters = self._fold(choice)
                ends |= {end + len(letters) for end in reached if text.startswith(letters, end)}
            reached = ends
            if not reached:
                break
        return reached

    def _compare_footnotes(self) -> Iterator[str]:
        """A footnote belongs where its number stands in the text, so their order is free."""
        notes = [found.text for found in self._paragraphs if found.kind == b"Note"]
        texts = [self._fold(note) + PARAGRAPH_BREAK for note in notes]
        for wording in self._paper.footnotes:
            for index, text in enumerate(texts):
                if len(text) in self._match(wording, text, {0}):
                    del notes[index], texts[index]
                    break
            else:
                yield _quote(wording)
        yield from notes

    def _compare_contents(self) -> Iterator[str]:
        """Each entry must be a later heading than the last, and the number of its page."""
        possible = (
            self._fold(f"{found.text}{found.top.page + 1}")
            for found in self._paragraphs
            if _HEADING.fullmatch(found.kind)
        )
        for entry in self._copy.paragraphs:
            if entry.kind != b"TOCI":
                continue
            letters = self._fold(entry.text)
            # A heading without letters is not among those that are compared.
            if letters and not letters.isdecimal() and letters not in possible:
                yield entry.text

    def _compare_untagged(self) -> Iterator[str]:
        """Outside the tags a page has its marking, and at most a footer and a table's head."""
        heads: dict[int, str] = defaultdict(str)
        for found in self._paragraphs:
            if found.table_head is not None and found.kind != b"Note":
                heads[found.table_head] += found.text
        marking = self._count_letters(self._paper.marking)
        allowed = [marking + self._count_letters(words) for words in ("", *heads.values())]
        pages = self._copy.untagged
        for number, text in enumerate(pages, 1):
            letters = self._count_letters(text)
            footer = self._count_letters(f"{self._paper.footer} {number} of {len(pages)}")
            if not any(letters in (head, head + footer) for head in allowed):
                yield text

    def _count_letters(self, text: str) -> Counter[str]:
        return Counter(letter for letter in self._fold(text) if letter != _LEADER)

    def _compare_places(self) -> Iterator[str]:
        """Each paragraph, and each row of a table, must begin below the one before it."""
        flowing = [found for found in self._paragraphs if found.kind not in _SET_APART]
        highest = [min(row, key=attrgetter("top")) for _, row in groupby(flowing, _identify_row)]
        for before, after in pairwise(highest):
            if after.top < before.top:
                yield after.text


def _is_sign(character: str) -> bool:
    """Whether it is neither a letter, an accent nor a digit."""
    return not unicodedata.category(character).startswith(("L", "M", "Nd"))


def _identify_row(paragraph: _Paragraph) -> int:
    return paragraph.row or id(paragraph)


def _quote(wording: Wording) -> str:
    return "".join(choices[0] for choices in wording).strip()
