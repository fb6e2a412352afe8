"""Words that their author crossed out, said in plain words, so that no edition asserts them.

A name or a number is taken out whole. So where only a part of one is crossed out, it is written
twice and whole: as it stands, and as it was before.
"""

import re
from collections.abc import Callable, Sequence
from itertools import groupby

from shared.office.notes import write_note
from shared.office.text_styles import LOOK_SIGNS, strike_letter
from shared.text.sentences import ends_sentence

_ON, _OFF = "\ufdd0", "\ufdd1"  # no characters: Unicode keeps them for a program's own use
_STRUCK = re.compile(f"{_ON}([^{_ON}{_OFF}]*){_OFF}")
WHOLLY, BEFORE = "[crossed out: ", "[before crossing out: "
PARTLY_DRAWN = "[partly crossed out: "
"""For a word that is written once: on a page, where each has its place, or cut in two."""
_LETTER = re.compile(f".[{LOOK_SIGNS}]*", re.DOTALL)
_VISIBLE = re.compile(r"[^\s\ufdd0-\ufdef]")
_VALUE = re.compile(r"\w(?:\S*\w)?")
_PLAIN_WORD = re.compile(r"[a-z'\u2019-]+")
_WORD = re.compile(r"\S+")
_PUNCTUATION = " .,;:!?()\"'\u2018\u2019\u201c\u201d"


def struck(text: str) -> str:
    """A piece of text known as crossed out, until ``note_struck`` is given the whole paragraph."""
    return f"{_ON}{text.replace(_ON, '').replace(_OFF, '')}{_OFF}" if text else text


def has_struck(text: str) -> bool:
    """Whether any word of a text is crossed out."""
    return _ON in text and any(piece.strip() for piece in _STRUCK.findall(text))


def find_struck(text: str) -> list[tuple[int, int]]:
    """The ranges of a text that are crossed out, before ``note_struck``."""
    return [one.span() for one in _STRUCK.finditer(text)]


def replace_struck(text: str, write: Callable[[str], str]) -> str:
    """The text with each crossed-out stretch, however many runs it has, as ``write`` gives it."""
    return _STRUCK.sub(
        lambda one: write(one[1]) if one[1].strip() else one[1], text.replace(_OFF + _ON, "")
    )


def note_struck(text: str) -> str:
    """Return the text with what is crossed out in a note that says so.

    It has the signs of ``notes``, and those of ``text_styles`` for the line through the words.
    """
    if _ON not in text:
        return text
    pieces = list(map(_LETTER.findall, _STRUCK.split(text)))
    letters = [  # each with its signs
        strike_letter(letter) if at % 2 and _VISIBLE.match(letter) else letter
        for at, piece in enumerate(pieces)
        for letter in piece
    ]
    plain = "".join([letter[0] for letter in letters])
    gone = b"".join(bytes([at % 2]) * len(piece) for at, piece in enumerate(pieces))
    written, done = [], 0

    def share(span: tuple[int, int]) -> tuple[bool, bool]:
        start, end = span
        return 1 in gone[start:end], bool(_standing(plain[start:end], gone[start:end]))

    for (touched, _), group in groupby(_phrases(plain), share):
        if touched:
            spans = list(group)
            start, end = spans[0][0], spans[-1][1]
            written += [*letters[done:start], _marked(letters[start:end], gone[start:end])]
            done = end
    return "".join([*written, *letters[done:]])


def is_marked(text: str) -> bool:
    """Whether a text from ``note_struck`` had anything crossed out."""
    return any(mark in text for mark in (WHOLLY, BEFORE, PARTLY_DRAWN))


def goes_on(before: str, word: str) -> bool:
    """Whether a word may be part of a name or a number, which the word before it may announce."""
    first = word.lstrip(_PUNCTUATION)[:1]
    if not first.isalnum() or first.islower():
        return False
    return not before.endswith(";") and not ends_sentence(before, word)


def _phrases(text: str) -> list[tuple[int, int]]:
    """Each word with the names and numbers that follow it: "aunt Carol", "on 12 March 2015"."""
    spans: list[tuple[int, int]] = []
    before = ""
    for word in _WORD.finditer(text):
        if spans and goes_on(before, word[0]):
            spans[-1] = (spans[-1][0], word.end())
        else:
            spans.append(word.span())
        before = word[0]
    return spans


def _standing(text: Sequence[str], gone: bytes) -> str:
    """What is not crossed out, if that is more than punctuation."""
    stands = " ".join("".join(c for c, out in zip(text, gone, strict=True) if not out).split())
    return stands if stands.strip(_PUNCTUATION) else ""


def _cuts_a_value(text: str, gone: bytes) -> bool:
    """Whether a line ends amid a name or a number: nothing would know the piece that stands."""
    values = (word for word in _VALUE.finditer(text) if not _PLAIN_WORD.fullmatch(word[0]))
    return any(len(set(gone[slice(*value.span())])) > 1 for value in values)


def _marked(letters: Sequence[str], gone: bytes) -> str:
    plain = "".join([letter[0] for letter in letters])
    if _cuts_a_value(plain, gone):
        return _enclose(PARTLY_DRAWN, letters)
    if _standing(plain, gone):
        return f"{_standing(letters, gone)} {_enclose(BEFORE, letters)}"
    start, end = gone.index(1), gone.rindex(1) + 1
    return "".join([*letters[:start], _enclose(WHOLLY, letters[start:end]), *letters[end:]])


def _enclose(opening: str, letters: Sequence[str]) -> str:
    return write_note(opening) + "".join(letters) + write_note("]")
