"""What a word may be, whatever its case, before its sentence is read."""

import re

from services.redaction.detectors.scoring.context import (
    ARTICLES,
    BEFORE_PERSON,
    VERBS,
    after,
    before,
    opens_sentence,
)
from services.redaction.detectors.scoring.known_names import (
    is_given_name as is_given_name,  # noqa: PLC0414 - part of this module's interface
)
from services.redaction.detectors.scoring.known_names import (
    is_listed_name as is_listed_name,  # noqa: PLC0414
)
from services.redaction.detectors.scoring.known_names import is_town as is_town  # noqa: PLC0414
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.vocabulary import PLURAL_TITLES, ordinary
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.care_words import CARE_WORDS
from services.redaction.detectors.word_lists.dictionary import load_words
from services.redaction.detectors.word_lists.function_words import (
    AUXILIARIES,
    ENGLISH,
    FULL_VERBS,
    PREPOSITIONS,
)
from services.redaction.detectors.word_lists.places import TOWNS
from services.redaction.detectors.word_lists.public_names import PUBLIC
from services.redaction.detectors.word_lists.record_words import RECORD_WORDS
from services.redaction.detectors.word_lists.trade_names import MEDICINES, TRADE
from services.redaction.detectors.word_lists.word_names import WORD_NAMES

_ROLES = TITLES | cues.RELATIONS
_EVERYDAY = _ROLES | ENGLISH | WORD_NAMES
_CUES = (BEFORE_PERSON | _ROLES | PLURAL_TITLES) - ENGLISH - PREPOSITIONS
_DEEDS = VERBS - AUXILIARIES | FULL_VERBS
_TERMS = CARE_WORDS | MEDICINES | PUBLIC | RECORD_WORDS | TRADE
_ACRONYM = re.compile(r"[A-Z]{3,5}s?")
_CASED = re.compile(r"[a-z,] [A-Z][a-z]")
_LEADS = re.compile(r"(?:\A|[\n\t])[ >*-]*\Z")
_ENDS = re.compile(r" ?[,!.:-]? *(?:[\n\t]|\Z)")
_SHORT = 4  # letters
_REACH = 80  # characters that show how a text is cased


def is_everyday(low: str) -> bool:
    """Whether a word, a title or a well-known acronym is written so, be it a name too."""
    return low in _EVERYDAY or low.upper() in ACRONYMS or ordinary(low) or is_mere_word(low)


def is_mere_word(low: str) -> bool:
    """Whether the dictionary has a word, and no list has a person or a town of that name.

    A short word is never one: most are a name in some language.
    """
    return len(low) > _SHORT and low in load_words() and not (is_listed_name(low) or low in TOWNS)


def is_term(low: str) -> bool:
    """Whether a word is a term of these records, which a model of news takes for a name."""
    return not is_listed_name(low) and (low in _TERMS or low.upper() in ACRONYMS)


def is_verb(low: str) -> bool:
    """Whether a word says what somebody does, and no list has it as a name."""
    return low in _DEEDS and not is_listed_name(low)


def is_role(low: str) -> bool:
    """Whether a word is a title or a relationship, which stands before a name."""
    return low in _ROLES or low in PLURAL_TITLES


def is_function_word(low: str) -> bool:
    """Whether a word only holds a sentence together, and nobody is called so."""
    return low in ENGLISH and not is_given_name(low)


def is_acronym(text: str, start: int, end: int) -> bool:
    """Whether a range is a few capitals, among words that have none."""
    return bool(_ACRONYM.fullmatch(text, start, end)) and not is_shouted(text, start, end)


def is_shouted(text: str, start: int, end: int) -> bool:
    """Whether a word's capitals say nothing, because the words around it have them too."""
    around = text[max(0, start - _REACH) : start] + text[end : end + _REACH]
    return text[start:end].isupper() and sum(map(str.islower, around)) <= sum(
        map(str.isupper, around)
    )


def is_small_among_capitals(text: str, start: int, end: int) -> bool:
    """Whether a word has no capital, though its writer gives one to names near it."""
    return text[start].islower() and bool(_CASED.search(text, max(0, start - _REACH), end + _REACH))


def is_alone(text: str, start: int, end: int) -> bool:
    """Whether a word is all that its line or cell holds, as a signature or a heading is."""
    return bool(_LEADS.search(text, max(0, start - 8), start) and _ENDS.match(text, end))


def is_cued(text: str, start: int, end: int) -> bool:
    """Whether a range speaks, owns, or follows a title, kin or a verb that takes a person."""
    acts = after(text, end)[1] in _DEEDS or text.startswith(("'s", "\u2019s"), end)
    previous, marks = before(text, start)
    return acts or (previous.lower().rstrip(".") in _CUES and not opens_sentence(previous, marks))


def has_article(text: str, start: int) -> bool:
    """Whether "the", "a" or "an" stands right before."""
    previous, marks = before(text, start)
    return marks == " " and previous.lower() in ARTICLES
