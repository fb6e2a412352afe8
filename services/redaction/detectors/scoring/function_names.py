"""Names that fold to a function word ("Thế", "Đỗ", "Can"): where grammar shows the word."""

import re

from services.redaction.detectors.scoring import context
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.function_words import (
    ADVERBS,
    AUXILIARIES,
    DETERMINERS,
    FULL_VERBS,
    MODALS,
    PREPOSITIONS,
    PRONOUNS,
)

FUNCTION_WORDS = AUXILIARIES | DETERMINERS | PREPOSITIONS | PRONOUNS
_QUESTION = re.compile(r"[^.!?\n]{0,120}\?")
_AFTER_PERSON = AUXILIARIES | ADVERBS | PREPOSITIONS | {"and", "or", "will"}


def is_function_word(text: str, start: int, end: int) -> bool:
    """Whether a form of a name is plainly grammar here, or ends or begins with some.

    "Yilmaz can" is not Can Yilmaz, surname first; the surname is found by itself.
    """
    written = text[start:end].replace(",", " ").split()
    small = [word for word in written if word.lower() in FUNCTION_WORDS]
    if not small:
        return False
    if len(small) < len(written):
        edges = AUXILIARIES.intersection((written[0], written[-1]))
        return bool(edges) and not text[start:end].islower()
    previous = context.before(text, start)[0]
    if previous.lower().rstrip(".") in cues.PLAIN_TITLES - {"miss"} or previous == "Miss":
        return False
    return written[-1].islower() if written[1:] else _is_grammar(text, start, end)


def _is_grammar(text: str, start: int, end: int) -> bool:
    word = text[start:end]
    previous, marks = context.before(text, start)
    gap, following = context.after(text, end)
    if word.islower():
        listed = word in AUXILIARIES and "," in marks and (following == "and" or "," in gap)
        return not listed and not _takes_persons_place(word, previous.lower(), gap, following)
    if gap != " " or not following:
        return False
    opens, then = context.opens_sentence(previous, marks), following.lower()
    if word.lower() == "the":
        acts = then in _AFTER_PERSON or (then in context.VERBS and not then.endswith(("s", "ed")))
        return not acts and (opens or not following.islower())
    return opens and (following.islower() or then == "i") and _leads(word.lower(), then, text, end)


def _takes_persons_place(word: str, prior: str, gap: str, then: str) -> bool:
    """Whether a word in small letters stands where grammar cannot have it: "can said no"."""
    if word in PRONOUNS:
        return False
    governed = word in AUXILIARIES and prior in PREPOSITIONS | cues.SPEAKS_TO
    governed &= (prior, word) not in {("to", "do"), ("to", "be"), ("to", "have")}
    acts = then in cues.SPEAKS or then in {"is", "was", "has"}
    acts |= word in MODALS and then in context.VERBS and then.endswith(("ed", "s"))
    return governed or (gap, then) == ("'", "s") or (gap == " " and acts)


def _leads(word: str, then: str, text: str, end: int) -> bool:
    """Whether a sentence goes on as after the word: "An ambulance came", not "An upset today"."""
    if word in PRONOUNS:
        return False
    if then in PRONOUNS or (word, then) == ("do", "not"):
        return True
    if then in DETERMINERS and word in FULL_VERBS | PREPOSITIONS:
        return True
    if then in _AFTER_PERSON or then in context.VERBS or then.endswith(("ed", "ly", "ing")):
        return False
    if word in AUXILIARIES:
        return _QUESTION.match(text, end) is not None
    gap, third = context.after(text, end + 1 + len(then))
    return gap == " " and third in context.VERBS
