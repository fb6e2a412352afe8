"""What one value of a table looks like: an identifier, a code, or a name among codes."""

import re

from services.redaction.detectors.scoring.known_names import is_given_name, is_listed_name, is_town
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists.cues import RELATIONS
from services.redaction.detectors.word_lists.short_surnames import SHORT_SURNAMES
from services.redaction.detectors.word_lists.surname_spellings import SPELLINGS

_SURNAMES = SHORT_SURNAMES | SPELLINGS.keys()
_LONGEST_CODE = 16  # characters
_LONGEST_PART = 4  # letters on end in a code; more are a word or a name
_INITIALS = 3  # letters at most

# Programs export 482913 as "482913.0", "'482913" or "482,913".
_IDENTIFIER = re.compile(
    r"['#]?(?:[A-Za-z]{0,5}[-/]?\d+(?:[-/]\d+)*[A-Z]?(?:\.0)?|\d{1,3}(?:[ ,]\d{3})+)"
)
_SERIAL = re.compile(r"[A-Z]{0,3}\d+")
_YEAR, _MONTH, _DAY = r"(?:19|20)\d\d", r"(?:0[1-9]|1[0-2])", r"(?:0[1-9]|[12]\d|3[01])"
_DATE_WITH_SIGNS = re.compile(rf"\d{{1,4}}([-/])\d{{1,2}}\1\d{{2,4}}|{_YEAR}[-/](?:20)?\d\d")
_DATE_OR_TIME_IN_FIGURES = re.compile(
    rf"{_YEAR}(?:{_MONTH}{_DAY}?\d{{0,6}})?|{_DAY}{_MONTH}(?:19|20)?\d\d"
    r"|(?:[01]\d|2[0-3])(?:[0-5]\d){1,2}"
)
_LETTERS = re.compile(r"[^\W\d_]+")
_CODE = re.compile(r"[\w%^*/+.-]+")
# No word has a figure, a capital after a small letter, or so few vowels as "WBRI" has.
_NO_WORD = re.compile(
    r".*\d.*|[a-zµ]+/?[A-Z].*|[B-DF-HJ-NP-TV-XZ]{3}[A-Z]|[A-Z][B-DF-HJ-NP-TV-XZ]{3}"
)


def count_figures(value: str) -> int:
    """Return how many figures a value has."""
    return sum(character.isdigit() for character in value)


def may_be_identifier(value: str, fewest_figures: int) -> bool:
    """Return whether a value is one number with so many figures, and is not written as a date."""
    if not _IDENTIFIER.fullmatch(value) or _DATE_WITH_SIGNS.fullmatch(value):
        return False
    return count_figures(value.removesuffix(".0")) >= fewest_figures


def may_be_quantity(value: str) -> bool:
    """Return whether a number is round, has signs in it, or reads as a date or a time."""
    if not _SERIAL.fullmatch(value):
        return True
    return value.endswith("00") or _DATE_OR_TIME_IN_FIGURES.fullmatch(value) is not None


def may_be_code(value: str) -> bool:
    """Return whether a value is written as codes and units are: "WBRI", "PN1", "mmol/L"."""
    if len(value) > _LONGEST_CODE or not _CODE.fullmatch(value):
        return False
    for letters in _LETTERS.findall(value):
        is_written_as_name = letters.istitle() and len(letters) >= _INITIALS
        if len(letters) > _LONGEST_PART or is_written_as_name:
            return False
    return True


def is_no_word(value: str) -> bool:
    """Return whether a code's spelling shows that it is no word, no name and nobody's initials."""
    return _NO_WORD.fullmatch(value) is not None and not value.isdigit()


def may_be_initials(value: str) -> bool:
    """Return whether a value is so few letters that only its place can tell what it is."""
    return value.isalpha() and len(value) <= _INITIALS


def holds_name(value: str) -> bool:
    """Return whether some letters of a code are a known name of a person or a town."""
    parts = [letters.lower() for letters in _LETTERS.findall(value)]
    return any(_is_known_name(part) or is_town(part) for part in parts)


def is_only_a_name(value: str) -> bool:
    """Return whether a value is a known name, which is no everyday word and no abbreviation."""
    word = value.lower()
    return len(word) > _INITIALS and _is_known_name(word) and not ordinary(word)


def is_first_name(value: str) -> bool:
    """Return whether a value is written as a first name, be it a word too: "Faith", not "Nan"."""
    word = value.lower()
    return value.istitle() and is_given_name(word) and word not in RELATIONS


def _is_known_name(word: str) -> bool:
    return is_listed_name(word) or is_given_name(word) or word in _SURNAMES
