"""What a label announces and nobody can read: "DOB: 09/3PR99N", "NHS No: 9S9 4?1 2ll8".

Text recognition may make nothing of a poor scan, yet the page still shows what stands there. After
a label of an identifying field, a value that no other rule took whole is taken out up to the next
word, label or cell. Words, blank fields and answers such as "not known" stay.
"""
# ruff: noqa: E501 - a table is easier to check on one line

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.structured.identifiers.labelled_values import RULES
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.text.keyword_index import standing, watch
from services.redaction.detectors.text.phonetics import LOOKS_LIKE
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.domain.detection.overlap import DROP_BELOW
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.date_names import month_number
from shared.text.identifiers import KINDS

NAME = "unread"


class AnnouncedKind(NamedTuple):
    """What a label announces."""

    category: Category
    label: str


_BIRTH = AnnouncedKind(Category.DATE_OF_BIRTH, "date of birth")
_BIRTHS = ("dob", "d.o.b", "d o b", "d of b", "date of birth", "day of birth", "date of binh", "date of bith", "date of blrth", "dale of birth", "birth date")  # fmt: skip
# These say what follows by themselves, the other labels of numbers with "no." or "ref".
_CLEAR = [name for kind in KINDS for cue in kind.cues for name in cue.clear_words]
_NUMBERED = ("no", "n0", "number", "num", "ref", "reference", "id")
_TAIL = re.compile(  # what may stand between a label and its value
    r"(?i)(?:[ .]{0,2}(?:n[o0]s?|num|number|ref|reference|id|#)(?![a-z0-9]))?"
    r"(?:[.]?[ ]{0,9}[:=#|-]{1,2}[ ]{0,40}[\t\n]?|[.]|[ ]{0,9}\t)?[ ]{0,40}"
)
_FIELD = re.compile(r"\S{1,30}(?: {1,2}\S{1,30}){0,7}")
_PIECE = re.compile(r"\S+")
_WORD = re.compile(r"[A-Za-z']+")
_REGULAR = re.compile(r"[A-Z]?[a-z']+")
_ODD = re.compile(r"[A-Za-z0-9][?!|~*\\^$%&@]+[A-Za-z0-9]")
# a time or a number with its unit: "8.30am-6pm", "24hrs", "3rd"
_COUNT = re.compile(r"(?:\W*(?:\d{1,2}:\d\d[a-z]{0,2}|\d{1,4}(?:\.\d\d)?[a-z]{1,6}))+\W*")
_LIKE_FIGURES = re.compile(r"[0-9OoQDlISsBZzGq|?!]")
_HALF = re.compile(r"[A-Z]{3}")  # "SBI OTR"
_MARKS = ".,:;()[]'\"-*_/"
_OPENS, _ENDS = "([", (";", ")", "]")
_FEWEST = 3  # figures, or what looks like one


def _misread(label: str) -> set[str]:
    """A label with one letter read as a figure or a mark."""
    return {
        label[:at] + seen + label[at + 1 :]
        for seen, letters in LOOKS_LIKE.items()
        for at, char in enumerate(label)
        if char in letters
    }


def _labels() -> dict[str, AnnouncedKind]:
    kinds = {
        name: AnnouncedKind(rules[0].category, rules[0].label) for name, rules in RULES.items()
    }
    clear = dict.fromkeys(_BIRTHS, _BIRTH) | {name: kinds[name] for name in _CLEAR}
    numbered = {f"{name} {no}": kind for name, kind in kinds.items() for no in _NUMBERED}
    once = {read: kind for name, kind in clear.items() for read in _misread(name)}
    twice = {read: kind for name, kind in once.items() for read in _misread(name)}
    return twice | once | numbered | clear


_LABELS = _labels()
watch("unread", _LABELS)


def announces_birth(heading: str) -> bool:
    """Whether a heading is a label of birth, also as a poor scan shows it."""
    return _LABELS.get(heading.lower().strip(_MARKS + " ")) is _BIRTH


class UnreadDetector:
    """Takes out what a label announces and the rules before it left open."""

    name = NAME

    def find(self, text: str, register: Register) -> Iterable[Span]:
        """Spans for a text in which nothing else was found."""
        return self.follow(text, register, ())

    def follow(self, text: str, register: Register, found: Iterable[Span]) -> Iterator[Span]:  # noqa: ARG002 - by label alone
        """Spans for values that ``found`` does not cover whole, in folded text."""
        taken = b""
        for start, end, kind in standing("unread", lowered(text)):
            if text[start - 1 : start].isalnum() or text[end : end + 1].isalpha():
                continue
            tail = _TAIL.match(text, end)
            pieces = _value(text, tail.end(), kind) if tail else []
            garbled = [piece for piece in pieces if _is_garbled(piece.group(), kind)]
            if not _tells(garbled):
                continue
            taken = taken or covered(len(text), found)
            if any(_is_open(piece, taken) for piece in garbled):
                what = kind.category, kind.label, Reason.DIRECT_ID
                yield Span(pieces[0].start(), pieces[-1].end(), *what, NAME, 0.6)


def _value(text: str, at: int, kind: AnnouncedKind) -> list[re.Match[str]]:
    """The pieces of the value that begins here, up to a word or the next label."""
    pieces: list[re.Match[str]] = []
    field = _FIELD.match(text, at)
    for piece in _PIECE.finditer(text, *field.span()) if field else ():
        written = piece.group()
        dated = kind is _BIRTH and (written.lower() == "of" or month_number(written))
        coded = kind.category is Category.POSTCODE and _HALF.fullmatch(written)
        if _is_said(written) and not (dated or coded):
            break
        pieces.append(piece)
        if written.endswith(_ENDS) and written[0] not in _OPENS:  # "(01706) 8l?2l4" goes on
            break
    return pieces


def _is_said(written: str) -> bool:
    """Whether this is words, the next label or a line to write on."""
    bare = written.strip(_MARKS)
    if not bare:
        return len(written) > 2  # noqa: PLR2004 - "/" parts a date
    if written[-1] == ":":
        return bare[0].isalpha()
    if any(map(str.isdigit, bare)) or _ODD.search(bare):
        return False
    return all(map(_is_word, _WORD.findall(bare)))


def _is_word(letters: str) -> bool:
    """Whether letters are a word, a name, an abbreviation, and no figures misread."""
    low = letters.lower()
    if len(letters) == 1 or ordinary(low) or low in GIVEN_NAMES or letters.upper() in ACRONYMS:
        return True
    figures = len(_LIKE_FIGURES.findall(letters))
    return _REGULAR.fullmatch(letters) is not None and figures * 3 <= len(letters) * 2


def _is_garbled(written: str, kind: AnnouncedKind) -> bool:
    """Whether a piece of a value is none that was typed; of figures alone no date is made."""
    if _ODD.search(written):
        return True
    if not any(map(str.isdigit, written)):
        return kind.category is Category.POSTCODE or not _is_said(written)
    typed = not any(map(str.isalpha, written)) and kind is not _BIRTH
    return not typed and _COUNT.fullmatch(written) is None


def _tells(pieces: Iterable[re.Match[str]]) -> bool:
    """Whether enough of these looks like figures to have been a number or a date."""
    return sum(len(_LIKE_FIGURES.findall(piece.group())) for piece in pieces) >= _FEWEST


def _is_open(piece: re.Match[str], taken: bytes) -> bool:
    letters = (at for at, char in enumerate(piece.group(), piece.start()) if char.isalnum())
    return not all(taken[at] for at in letters)


def covered(size: int, found: Iterable[Span]) -> bytes:
    """One byte for each character: whether a proposal covers it."""
    mask = bytearray(size)
    for span in found:
        if span.confidence >= DROP_BELOW:
            mask[span.start : span.end] = b"\x01" * (span.end - span.start)
    return bytes(mask)
