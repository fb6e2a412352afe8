"""What the lists of names say of a folded word. Tables and the name model both ask."""

from services.redaction.detectors.scoring.vocabulary import ordinary, surname_word
from services.redaction.detectors.word_lists.dictionary import load_words
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.places import CITIES, TOWNS
from services.redaction.detectors.word_lists.word_names import FORENAMES, WORD_NAMES


def is_listed_name(low: str) -> bool:
    """Whether people are known to be called so."""
    return low in GIVEN_NAMES or low in WORD_NAMES or surname_word(low)


def is_given_name(low: str) -> bool:
    """Whether children are known to be called so."""
    return low in GIVEN_NAMES or low in FORENAMES


def is_no_word(low: str) -> bool:
    """Whether small letters beside a name can only be more of it, unlike those of "noah hid"."""
    return not ordinary(low) and (low not in load_words() or is_listed_name(low))


def is_town(low: str) -> bool:
    """Whether a place is called so, and people are not known to be."""
    return (low in TOWNS or low in CITIES) and not is_listed_name(low)
