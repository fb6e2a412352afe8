"""The one reading of a person's name: its title, given name, middle names and surname.

The register's matcher, the resolver, the labels and the case's table all start from ``read_name``,
so that they agree on which words are the surname.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from functools import lru_cache

from services.redaction.domain.names.titles import select_titles
from services.redaction.domain.names.torn_words import drop_line_numbers
from services.redaction.domain.register.kinship import select_kin
from shared.text.folding import fold

PARTICLES = frozenset(
    """de del della der den di da dos das do du la le les van von zu af av al el ul ur bin ibn
    ben bint binti binte abu abd umm st saint ter ten te y e i ap ab ferch verch o d l mac mc mag ni
    nic ui""".split()
)
NAMES_TOO = select_titles("name") | {"senior", "junior", "ba"}
"""Titles and letters after a name that are names as well: "Major Shepherd", "John Senior"."""

_TITLES = select_titles()
_GENERATIONS = frozenset({"jr", "snr", "sr", "junior", "senior", "ii", "iii"})
_AFTER_NAME = _GENERATIONS | {"obe", "mbe", "qc", "kc", "phd", "md", "ba", "bsc", "msc", "esq"}
_GAELIC = frozenset((first, "an") for first in ("mac", "mhic", "nic", "mag", "o", "ui"))
_GIVEN_TOO = frozenset({"al", "ben", "del", "mac"})
_ASIDE = re.compile(r"\([^)]*\)|\"[^\"]*\"")
_FAMILIAR = re.compile(
    rf"(?i)\s*({'|'.join(map(re.escape, sorted(select_kin('address'))))}|big|little|lil)"
    r"(?=\s+[^\W\d_]{3})"
)
_DOT_AFTER_INITIAL = re.compile(r"(?<=\b[A-Z])\.(?=[A-Z])")
_POSSESSIVE = re.compile(r"['\u2019][sS]?\Z")
_TORN = re.compile(r"(?<=[a-z])-\s+(?=[a-z])|(?<=\b[OD]['\u2019])\s+(?=[A-Z])")
_JOIN = re.compile(r"[-\s']+")


@dataclass(frozen=True, slots=True)
class PersonName:
    """A name in parts. A double-barrelled name is one part, and so is "van der Berg".

    ``familiar`` is the "Uncle" of "Uncle Sunday" or the "Big" of "Big Dave", and ``generation`` is
    a "Jr". Neither is sought as a name, but each tells two people apart.
    """

    given: str = ""
    middle: tuple[str, ...] = ()
    surname: str = ""
    title: str = ""
    familiar: str = field(default="", compare=False)
    generation: str = field(default="", compare=False)

    @property
    def words(self) -> tuple[str, ...]:
        """The given name, the middle names and the surname, as far as it has them."""
        return tuple(filter(None, (self.given, *self.middle, self.surname)))


def tidy_mention(written: str) -> str:
    """Return a name from running text without its "'s", and with "J.R." as two words.

    A word that is torn over two lines is one again.
    """
    written = _TORN.sub("", drop_line_numbers(written))
    return _DOT_AFTER_INITIAL.sub(" ", _POSSESSIVE.sub("", " ".join(written.split())))


def read_name(written: str, names: frozenset[str] = frozenset()) -> PersonName:
    """Return the parts of a name, spelt as they are written. ``names`` are never titles."""
    titles, after_name = _TITLES - names, _AFTER_NAME - names
    text, familiar = _ASIDE.sub(" ", written), ""
    if found := _FAMILIAR.match(text):
        text, familiar = text[found.end() :], found[1]
    last, _, first = text.partition(",")
    is_turned = first.strip() and _fold(first.strip().rstrip(".")) not in after_name
    if is_turned:
        text = f"{first} {last}"
    words = [word for piece in text.replace(",", " ").split() if (word := piece.strip(".,;:"))]

    title = generation = ""
    while len(words) > 1 and _fold(words[0]) in titles:
        dropped = words.pop(0)
        title = title or dropped
    while len(words) > 1 and _fold(words[-1]) in after_name:
        dropped = words.pop()
        if _fold(dropped) in _GENERATIONS:
            generation = dropped
    if not words:
        return PersonName()
    if len(words) == 1:
        given, surname = ("", words[0]) if title else (words[0], "")
        return PersonName(given, (), surname, title, familiar, generation)
    cut = _find_surname([_fold(word) for word in words])
    surname = " ".join(words[cut:])
    return PersonName(words[0], tuple(words[1:cut]), surname, title, familiar, generation)


def _fold(word: str) -> str:
    return word.lower() if word.isascii() else fold(word).text.lower()


def _find_surname(words: Sequence[str]) -> int:
    """Return where the surname begins: at the last word, or at the particles before it."""
    cut = len(words) - 1
    while cut > 1 and (words[cut - 1] in PARTICLES or tuple(words[cut - 2 : cut]) in _GAELIC):
        cut -= 1
    return cut


def is_one_name(part: str) -> bool:
    """Return whether the words of a part surely belong together.

    In "John D Smith" and "Tom Ben Smith", what reads as a particle may be a middle name.
    """
    first, *rest = part.split()
    return not rest or (len(first) > 1 and _fold(first) not in _GIVEN_TOO)


@lru_cache(8192)
def list_pieces(words: tuple[str, ...]) -> tuple[str, ...]:
    """Return the words of a name with each double-barrelled one taken apart."""
    return tuple(piece for word in words for piece in _JOIN.split(word) if piece)


def join_like(words: Sequence[str], other: Iterable[str]) -> tuple[str, ...]:
    """Return a name's words, joined and spelt as one wherever the ``other`` name has them as one.

    Beside "Joanne Firth-Naylor", "Firth Naylor" is one word. Without a hyphen in either it stays
    two, because "Hussein Ali" may be the father of Omar Hussein Ali.
    """
    joined = list(words)
    for whole in other:
        if not _JOIN.search(whole) or not is_one_name(whole):
            continue
        pieces = list_pieces((whole,))
        for start in range(len(joined)):
            for end in range(start + 1, min(start + len(pieces), len(joined)) + 1):
                if list_pieces(tuple(joined[start:end])) == pieces:
                    joined[start:end] = [whole]
    return tuple(joined)
