"""What a heading says about the cells it stands for, and whether a cell can be a heading at all."""

import re
from enum import Enum, auto
from typing import NamedTuple

from services.redaction.detectors.entities.names.shape import NO_NAME
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.structured.identifiers import labelled_values
from services.redaction.detectors.structured.identifiers.illegible import announces_birth
from services.redaction.detectors.text.field_names import WORD, words_of
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.places import TOWNS
from services.redaction.detectors.word_lists.word_names import WORD_NAMES
from services.redaction.detectors.wordlist import words
from shared.text.folding import fold

LONGEST = 60
"""Characters of a heading."""
AGE_OR_BIRTH = "Age or date of birth"
REPLIES = words("yes no")

_REMARK = re.compile(r"(?<=\S) ?\([^()]*\)|'s\b")
_OF_A_PROGRAM = re.compile(r"[A-Za-z][a-z]+(?:[A-Z][A-Za-z0-9]*)+|[A-Za-z0-9]+(?:_[A-Za-z0-9]+)+")
_FIELD = re.compile(rf"{_OF_A_PROGRAM.pattern}|[A-Z]{{3,}}[a-z][A-Za-z0-9]+")
_PARTICLE = 3  # letters: "De", "Van"
_BIRTH = re.compile(
    # "Date birth registered" is the date on which something was done.
    r"\b(?:dobs?|d o b|d of b|(?:dates?|day|month|dt) ?(?:of ?birth|birth(?! .*(?:ed|seen)$)))\b"
    r"|\bbirth ?(?:date|day|month|dt)s?\b|\bborn(?: on)?$|^birth$|dyddiad geni"
)
_PART_OF_NAME = re.compile(
    r"\b(?:surname|forename|(?:first|last|given|family|middle|maiden) ?name)s?$"
)
_NAMED = words("name names")
_SUBJECTS = words("child pupil patient student client")
_OTHER_NAMES = frozenset({"also known as", "known as", "aka", "alias", "aliases", "nickname"})
_WHOSE = heads.FIELDS | heads.ROLE_NOUNS | cues.RELATIONS | words("of other legal young s and")
_NO_HOME = words("email e mail ip web mac")
_TIMES = words("date dates dated time times")
_SMALL_UNITS = re.compile(r"(?i)month|mth|week|wk|day|gestation")
_NO_ANSWER = re.compile(
    r"(?i)(?:withheld|refused|declined|unknown|not (?:known|given|stated|recorded|provided)"
    r"|n/?[ak]|u/k|tbc)\.?"
)
"""What is written in a field for want of an answer."""
_ANSWERED = re.compile(
    rf"(?i).*[ :]{_NO_ANSWER.pattern.removeprefix('(?i)')}"  # "DOB not known"
    r"|[^:]+: *[A-Z]{0,4}\d[\d/.: -]*[A-Z]?"  # "Operator: 641208"
    r"|[^:]+:[^:]+ [^:]+: *\S.*"  # "Born: ask again Sex: M"
)
_COUNTED = words("no nos num number numbers")


class Holds(Enum):
    """What stands under a heading."""

    BIRTH = auto()
    NAME = auto()
    PART_OF_NAME = auto()
    ADDRESS = auto()
    NUMBER = auto()
    AGE = auto()


class Heading(NamedTuple):
    """What a heading announces, and the label by which the rules know that in a line of text."""

    holds: Holds
    label: str


def of_a_program(cell: str) -> bool:
    """Whether a cell is written as a database names its fields."""
    return _OF_A_PROGRAM.fullmatch(cell) is not None


def is_field(cell: str) -> bool:
    """Whether a cell is a database's name for a field, of no word that is only a name.

    "TrustSchoolFlag (code)" and "PreviousLA" are; "McDonald", "DeWinter" and "AmyKing" are not.
    """
    bare = _REMARK.sub("", cell)
    if not _FIELD.fullmatch(bare) or not is_plain(cell[len(bare) :].strip(" (") or "x"):
        return False
    said = [word.lower() for word in WORD.findall(bare) if not word.isupper()]
    letters = [word.lower() for word in WORD.findall(bare) if word.isupper()]
    if not GIVEN_NAMES.isdisjoint(said + letters) or not all(map(ordinary, said)):
        return False
    return any(len(word) > _PARTICLE and word not in WORD_NAMES for word in said)


def heading(cell: str) -> Heading | None:
    """What a cell announces if it is a heading; None where that tells the rules nothing."""
    if not 1 < len(cell) <= LONGEST:
        return None
    bare = _REMARK.sub("", fold(cell).text)
    if _ANSWERED.fullmatch(bare):
        return None  # a field that holds its own answer heads nothing
    said = words_of(bare)
    line = " ".join(said)
    if _BIRTH.search(line) or line.replace(" ", "") == "dob" or announces_birth(bare):
        return Heading(Holds.BIRTH, AGE_OR_BIRTH if "age" in said else "Date of birth")
    if not said or not _TIMES.isdisjoint(said):
        return None
    if holds := _of_a_person(cell, said, line):
        return Heading(holds, "Address" if holds is Holds.ADDRESS else "Name")
    numbered = not _COUNTED.issuperset(said) and labelled_values.before(f"{line}: ", len(line) + 2)
    return Heading(Holds.NUMBER, line) if numbered else None


def _of_a_person(cell: str, said: list[str], line: str) -> Holds | None:
    if _PART_OF_NAME.search(line):
        return Holds.PART_OF_NAME
    if (
        line in _SUBJECTS
        or line in _OTHER_NAMES
        or (not _NAMED.isdisjoint(said) and _WHOSE.issuperset(said))
    ):
        return Holds.NAME
    if said[-1] == "address" and _NO_HOME.isdisjoint(said):
        return Holds.ADDRESS
    return Holds.AGE if "age" in {said[0], said[-1]} and not _SMALL_UNITS.search(cell) else None


def is_plain(cell: str, but: frozenset[str] = frozenset()) -> bool:
    """Whether a cell is a few everyday words that hardly name anybody, ``but`` for these."""
    if len(cell) > LONGEST or not cell[:1].isalpha() or not fold(cell).text.isascii():
        return False
    return all(word in but or _is_plain(word) for word in words_of(cell))


def _is_plain(word: str) -> bool:
    if word in GIVEN_NAMES or word in TOWNS or word in WORD_NAMES:
        return word in NO_NAME and word not in GIVEN_NAMES
    return len(word) == 1 or ordinary(word) or word.upper() in ACRONYMS or word in _UNITS


_UNITS = words("kg cm mm mg ml dd yy yyyy hh dt")


def may_be_a_name(cell: str) -> bool:
    """Whether plain words are all names as well: "Young", "Ward"."""
    said = words_of(cell)
    return bool(said) and WORD_NAMES.issuperset(said) and _NAMED.isdisjoint(said)


def is_other_name(label: str, answers: list[str]) -> bool:
    """Return whether a field such as "Also known as" has one word for its only answer."""
    if len(answers) != 1 or " ".join(words_of(label)) not in _OTHER_NAMES:
        return False
    [answer] = answers
    is_reply = answer.lower() in REPLIES or heading(answer) is not None
    return answer.isalpha() and answer.istitle() and not is_reply


def of_people(cell: str) -> bool:
    """Whether a heading may stand over people, whatever else it may stand over."""
    said = words_of(cell)
    return "who" in said or not (_WHOSE - {"of", "and", "s"}).isdisjoint(said)
