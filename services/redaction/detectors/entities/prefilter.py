"""Runs of capitalised words that name nobody, told from their words alone.

Most capitals in a text begin a sentence or dress a common noun. Each word's verdict is worked out
once; only runs with a word that may matter are read with every rule.
"""

import re
from functools import lru_cache
from itertools import pairwise

from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.vocabulary import MONTH_NAMES, abbreviated, ordinary
from services.redaction.detectors.word_lists import heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.nations import (
    COUNTRIES,
    COUNTRY_PHRASES,
    FAITHS,
    PEOPLES,
)
from services.redaction.detectors.word_lists.places import CITIES, PLACE_PHRASES, TOWNS
from services.redaction.detectors.word_lists.word_names import FORENAMES, WORD_NAMES
from services.redaction.detectors.wordlist import words

SOLE_BODIES = words("railways fund authority association company institute academy museum")
_PHRASES = [re.split(r"[ '-]", phrase) for phrase in PLACE_PHRASES | COUNTRY_PHRASES]
PHRASE_STARTS = frozenset(phrase[0] for phrase in _PHRASES)
_PHRASE_PAIRS = frozenset((phrase[0], phrase[1]) for phrase in _PHRASES if len(phrase) > 1)
_NOTHING, _STARTS_PHRASE, _MATTERS = range(3)
_PIECES = re.compile(r"[ '&.-]+")
_TELLING = TITLES | FORENAMES | GIVEN_NAMES | COUNTRIES | TOWNS | CITIES | FAITHS | PEOPLES
# Words that make the name of one place of whatever words stand before them. A body such as a court
# needs a distinctive word, and a court that is a street needs a number.
_KINDS = (
    heads.SCHOOLS
    | heads.HEALTH
    | heads.HOMES
    | heads.TRADES
    | (heads.STREETS - heads.BODIES)
    | SOLE_BODIES
    | {"centre", "center"}
)
_LONGEST_ACRONYM = 5
_NAMED_MONTHS = MONTH_NAMES & GIVEN_NAMES


@lru_cache(maxsize=50_000)
def uneventful(run: str) -> bool:
    """Whether no rule could find anything in this run of capitalised words.

    A number right before it, or a word for a kind of place right after it, can still make it one.
    """
    if run.isalpha():
        return idle(run)
    if _has_month_as_name(run):
        return False
    heaviest = max(map(_weight, run.split(" ")))
    if heaviest == _STARTS_PHRASE:
        return _PHRASE_PAIRS.isdisjoint(pairwise(_PIECES.split(run.lower())))
    return heaviest == _NOTHING


def _has_month_as_name(run: str) -> bool:
    """Whether a month that is a given name stands before a word that is a surname: "June Baker"."""
    pairs = pairwise(run.lower().split(" "))
    return any(one in _NAMED_MONTHS and after in WORD_NAMES for one, after in pairs)


@lru_cache(maxsize=50_000)
def _weight(written: str) -> int:
    """How much a word among others may matter."""
    if written != "&" and (not idle(written) or makes_kind(written)):
        return _MATTERS
    return _STARTS_PHRASE if written.lower() in PHRASE_STARTS else _NOTHING


@lru_cache(maxsize=50_000)
def idle(written: str) -> bool:
    """Whether a word is an everyday word, a month or a known abbreviation and nothing else."""
    low = written.lower().removesuffix("'s")
    if low in MONTH_NAMES or ("-" in written and abbreviated(written)):
        return True
    if not written.isupper() and not low.replace("-", "").replace("'", "").isalpha():
        return False
    parts = low.split("-")
    telling = {low, low.removesuffix("s"), parts[0], parts[-1]} & _TELLING
    initial = len(written.rstrip(".")) == 1 and written not in "AI"
    if telling or initial:
        return False
    if (written in ACRONYMS and len(written) <= _LONGEST_ACRONYM) or abbreviated(written):
        return True
    return ordinary(low) and not low.endswith("'")


@lru_cache(maxsize=50_000)
def makes_kind(written: str) -> bool:
    """Whether a word beside others may make the name of a school, a street or a place."""
    return written.lower().removesuffix("'s") in _KINDS
