"""Where a name begins after its cue.

Kin, a post or a field's name announces somebody. What follows may still be a verb, as in "FATHER
WAS", and a word for a people may be what somebody is called, as in "Uncle Dutch".
"""

import re

from services.redaction.detectors.scoring.context import VERBS, after, before, is_deed
from services.redaction.detectors.scoring.known_names import is_given_name, is_listed_name
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.function_words import AUXILIARIES, ENGLISH, FULL_VERBS

# The lists of surnames hold "Was" and "Has" too. "Am", "Be", "Do" and "Made" do begin names.
_HELPING_VERBS = AUXILIARIES - FULL_VERBS - {"am", "be"}
# Notes say "Mum Polish" and "Baby Asian" of where somebody comes from.
_SAID_WITH_A_NAME = cues.KIN_TITLES - cues.PARENTS - {"baby"}
_SHORTEST = 3  # letters; most shorter words are a name in some language
_OWNS = re.compile(r"(?:his|her|my|our|their|your|\w+'s)", re.IGNORECASE)
_SAYS_ORIGIN = re.compile(r"[ -](?:national|citizen|origin|descent|speak(?:ing|er))", re.IGNORECASE)


def is_only_a_verb(word: str) -> bool:
    """Return whether a word says what somebody is or does, and begins nobody's name.

    A past tense alone is not enough, since people are called Blessed and Beloved.
    """
    low = word.lower()
    if is_given_name(low):
        return False
    if low in _HELPING_VERBS:
        return word.isupper()
    return low in VERBS and len(low) >= _SHORTEST and ordinary(low) and not is_listed_name(low)


def is_called_by_kin(text: str, start: int, end: int) -> bool:
    """Return whether a word for a people, after a word for kin, is what somebody is called."""
    kin, marks = before(text, start)
    if marks != " " or kin.lower() not in cues.KIN or _SAYS_ORIGIN.match(text, end):
        return False
    gap, following = after(text, end)
    next_word = following.lower() if gap == " " else ""
    acts = next_word in VERBS or is_deed(next_word) or text.startswith("'s", end)
    if acts or kin.lower() in _SAID_WITH_A_NAME:
        return True
    owner, _ = before(text, start - len(kin) - 1)
    describes_a_thing = bool(next_word) and next_word not in ENGLISH  # "gave her son Polish food"
    return bool(_OWNS.fullmatch(owner)) and not describes_a_thing
