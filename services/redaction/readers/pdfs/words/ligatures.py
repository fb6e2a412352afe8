"""Joined letters that a file stores as some other character: "mee8ng" for "meeting".

Finding them costs no recognition: a glyph is a suspect only if it is shaped like a ligature and
either stands oddly in a word, or shares its character with another glyph. The pixels then say what
each suspect is, once for a document.
"""

import re
import unicodedata
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from typing import NamedTuple

from services.redaction.readers.base.lines import Box, RawWord

_LIGATURE = "ff[ijlt]|tt[fi]|fti|f[bfhijklt]|t[fhit]|[cs]t"
_ODD = re.compile(
    r"[^a-z\s/\xc0-\xff](?:(?<=[A-Za-z].)(?=[a-z])(?<![A-Z]{2})(?<!Mc.)(?<!Mac.)"  # amid a word
    r"|(?<=[a-z].)(?<![.,;:!?)\]'\"\u2019\u201d])(?!\w))"  # or at its end
)
_ADDRESS = re.compile(r"@[\w-]+\.|://|www\.|%[0-9A-F]{2}")
_AROUND = 80  # characters
_LEAST_WIDTH, _LEAST_HEIGHT, _MOST_HEIGHT = 380, 560, 800  # thousandths of the type size
_VOTES, _MOST_WORDS = 3, 120
_SEVERAL = 2  # words

Glyph = tuple[str, int, int]
"""A stored character, and the width and height of its ink in thousandths of the type size."""


class Drawn(NamedTuple):
    """One glyph on a page: its box, and the address of the text object that draws it."""

    glyph: Glyph
    box: Box
    item: int


_Spelled = tuple[RawWord, dict[int, Glyph]]
"""A word, and the glyphs at some places of its text."""


def find_suspects(
    letters: str, shared: Collection[str], measure: Callable[[int], Drawn]
) -> list[Drawn]:
    """Every place of each character that is somewhere drawn as what may be a ligature.

    ``letters`` are a page's, ``shared`` the characters that a font gives to more than one glyph,
    and ``measure`` tells what is drawn for the letter at an index.
    """
    places = [odd.start() for odd in _ODD.finditer(letters)]
    places += [
        at for sign in shared for at in _find_places(letters, sign) if _is_in_word(letters, at)
    ]
    signs = {
        letters[at]
        for at in places
        if _is_shaped(measure(at).glyph) and (letters[at] in shared or not _is_address(letters, at))
    }
    return [measure(at) for sign in sorted(signs) for at in _find_places(letters, sign)]


def _find_places(letters: str, sign: str) -> Iterator[int]:
    return (found.start() for found in re.finditer(re.escape(sign), letters))


def _is_in_word(letters: str, at: int) -> bool:
    return letters[at - 1 : at].islower() or letters[at + 1 : at + 2].islower()


def _is_address(letters: str, at: int) -> bool:
    before = letters[max(at - _AROUND, 0) : at + 1].rsplit(maxsplit=1)[-1]
    return bool(_ADDRESS.search(before + letters[at : at + _AROUND].split(maxsplit=1)[0][1:]))


def _is_shaped(glyph: Glyph) -> bool:
    return glyph[1] >= _LEAST_WIDTH and _LEAST_HEIGHT <= glyph[2] <= _MOST_HEIGHT


class Ligatures:
    """What the suspects of one document have turned out to be."""

    def __init__(self) -> None:
        self._shown: dict[Glyph, str] = {}

    @property
    def signs(self) -> set[str]:
        """The characters that have stood for a ligature so far."""
        return {glyph[0] for glyph, shown in self._shown.items() if shown != glyph[0]}

    def restore_words(
        self,
        words: Sequence[RawWord],
        suspects: Sequence[Drawn],
        read: Callable[[Sequence[RawWord]], Sequence[str]],
    ) -> set[str]:
        """Write the ligatures into the words; ``read`` says what some words show, if it can.

        Answers the characters that stand oddly in several words and could not be read.
        """
        spelled = list(_locate_glyphs(words, suspects))
        self._learn(spelled, read)
        unread: dict[str, set[str]] = {}
        for word, glyphs in spelled:
            for odd in _ODD.finditer(word.text):
                if (glyph := glyphs.get(odd.start())) and glyph not in self._shown:
                    unread.setdefault(glyph[0], set()).add(word.text)
            shown = {at: self._shown.get(glyph, glyph[0]) for at, glyph in glyphs.items()}
            word.text = "".join([shown.get(at, sign) for at, sign in enumerate(word.text)])
        return {sign for sign, texts in unread.items() if len(texts) >= _SEVERAL}

    def _learn(
        self, spelled: Sequence[_Spelled], read: Callable[[Sequence[RawWord]], Sequence[str]]
    ) -> None:
        asked: Counter[Glyph] = Counter()
        sample: list[_Spelled] = []
        for word, glyphs in spelled:
            new = {g for at, g in glyphs.items() if _is_in_word(word.text, at)} - self._shown.keys()
            if not word.way and len(sample) < _MOST_WORDS and any(asked[g] < _VOTES for g in new):
                asked.update(new)
                sample.append((word, glyphs))
        if not sample:
            return
        votes: dict[Glyph, list[str]] = {}
        for (word, glyphs), seen in zip(sample, read([word for word, _ in sample]), strict=False):
            for glyph, shown in _align(word.text, glyphs, seen):
                votes.setdefault(glyph, []).append(shown if len(shown) > 1 else glyph[0])
        for glyph, said in votes.items():  # recognition rather drops a letter than adds one
            self._shown.setdefault(glyph, max(sorted(said, key=len, reverse=True), key=said.count))


def _locate_glyphs(words: Sequence[RawWord], suspects: Sequence[Drawn]) -> Iterator[_Spelled]:
    """The words that hold glyphs of a ligature's shape."""
    by_item: dict[int, list[Drawn]] = {}
    for one in suspects:
        by_item.setdefault(one.item, []).append(one)
    order = {one: at for at, one in enumerate(suspects)}
    for word in words:
        own = [one for item in word.items for one in by_item.get(item, ()) if _holds(word, one.box)]
        own.sort(key=order.__getitem__)
        glyphs: dict[int, Glyph] = {}
        for sign in {one.glyph[0] for one in own}:
            drawn = (one.glyph for one in own if one.glyph[0] == sign)
            places = zip(_find_places(word.text, sign), drawn, strict=False)
            glyphs |= {at: glyph for at, glyph in places if _is_shaped(glyph)}
        if glyphs:
            yield word, glyphs


def _holds(word: RawWord, box: Box) -> bool:
    return word.x0 < (box[0] + box[2]) / 2 < word.x1 and word.y0 < (box[1] + box[3]) / 2 < word.y1


def _align(text: str, glyphs: dict[int, Glyph], seen: str) -> list[tuple[Glyph, str]]:
    """What stands in each glyph's place, if the rest of the word was read as it is stored."""
    pattern = "".join(
        f"({_LIGATURE}|.)" if at in glyphs else sign if sign.isascii() and sign.isalnum() else ".??"
        for at, sign in enumerate(text)
    )
    found = re.fullmatch(pattern, unicodedata.normalize("NFKC", seen), re.IGNORECASE)
    shown = [one if one == "Th" else one.lower() for one in found.groups()] if found else []
    return list(zip((glyphs[at] for at in sorted(glyphs)), shown, strict=False))
