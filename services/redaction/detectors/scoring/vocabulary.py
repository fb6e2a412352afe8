"""Questions about single words: is this an ordinary word, a name, a place?"""

import re
from functools import lru_cache

from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.care_words import CARE_WORDS
from services.redaction.detectors.word_lists.common_words import COMMON_WORDS
from services.redaction.detectors.word_lists.everyday_words import EVERYDAY_WORDS
from services.redaction.detectors.word_lists.form_words import FORM_WORDS
from services.redaction.detectors.word_lists.formal_words import FORMAL_WORDS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.hurried_words import HURRIED_WORDS
from services.redaction.detectors.word_lists.kin_words import KIN_WORDS
from services.redaction.detectors.word_lists.record_words import RECORD_WORDS
from services.redaction.detectors.word_lists.things import THINGS
from services.redaction.detectors.word_lists.trade_names import MEDICINES
from services.redaction.detectors.word_lists.word_names import CARRY_ON, SURNAMES, WORD_NAMES
from services.redaction.detectors.wordlist import words
from shared.text.date_names import LOWER_MONTHS

MONTH_NAMES = frozenset(LOWER_MONTHS)
PLURAL_TITLES = (
    frozenset(f"{one}s" for one in heads.STAFF_TITLES.keys() - cues.NAME_TITLES if one[-1] != "s")
    - GIVEN_NAMES
)
"""What leads several names and is part of none: "Councillors", "Drs"."""
_WORDS = (
    COMMON_WORDS
    | EVERYDAY_WORDS
    | FORMAL_WORDS
    | CARE_WORDS
    | RECORD_WORDS
    | FORM_WORDS
    | THINGS
    | HURRIED_WORDS
    | PLURAL_TITLES
    | (MEDICINES - GIVEN_NAMES)
    | (KIN_WORDS - GIVEN_NAMES)
)
# Endings make no words of short labels: "Niles" is not "nil".
_SHORT = frozenset(word for word in EVERYDAY_WORDS | FORM_WORDS if len(word) < 4)  # noqa: PLR2004
_STEMS = _WORDS - (_SHORT - COMMON_WORDS - CARE_WORDS - RECORD_WORDS - THINGS)
_ENDINGS = (
    ("s", ""), ("es", ""), ("ies", "y"), ("ed", ""), ("ed", "e"), ("d", ""), ("ing", ""),
    ("ing", "e"), ("ly", ""), ("er", ""), ("er", "e"), ("ers", ""), ("ness", ""), ("ment", ""),
    ("ments", ""), ("al", ""), ("ally", ""), ("able", ""), ("less", ""), ("ful", ""), ("y", ""),
    ("ier", "y"), ("iest", "y"), ("est", ""), ("est", "e"), ("ied", "y"),
)  # fmt: skip
_SHORTENED = ("n't", "'ve", "'ll", "'re", "'d", "'m")
_LEARNED = (
    "tion", "tions", "sion", "sions", "ology", "ologist", "ologists", "ically", "ously", "ively",
    "ably", "ibly", "ships", "fulness", "lessness", "ities", "isation", "iness", "ometer", "graphy",
    "ostomy", "ostomies", "otomy", "otomies", "ectomy", "ectomies", "oscopy", "oplasty", "opexy",
    "aemia", "aemic", "opathy", "opathic", "rrhoea", "rrhagia", "megaly", "plegia", "plegic",
    "oedema", "phobia", "trophy", "therapy", "azepam", "cillin", "oxetine", "prazole", "conazole",
    "statin", "mycin", "profen", "triptan", "gliptin", "gliflozin", "dipine", "umab", "imab",
    "tinib", "parib", "navir", "tegravir", "vudine", "olol", "sartan", "xaban", "setron", "platin",
    "rubicin", "taxel", "poetin", "floxacin", "cycline", "azole", "barbital", "azepine", "azolam",
    "promazine", "triptyline", "pramine", "faxine", "curonium", "tropium", "fibrate", "semide",
    "thiazide", "glutide", "teplase", "caftor", "ism", "ical", "ency",
)  # fmt: skip
_SPARE = words(
    """rose dean eve lily daisy poppy ivy holly iris heather hazel olive ruby amber jade pearl
    crystal robin jay ray rob bob pat nick drew frank rich miles max dale glen lane carol jean
    bill sue sandy penny ginger rusty sunny sky star angel river forest harmony melody
    precious blessing jack violet sage scarlet summer autumn dawn joy"""
)
_TIMES = words(
    """may june april august summer autumn dawn christian faith major art guy page love"""
)
_PREFIXES = (
    "un",
    "re",
    "non",
    "pre",
    "mis",
    "over",
    "under",
    "inter",
    "multi",
    "co",
    "post",
    "sub",
)


# What medicine puts before a word of its own: "cardiorespiratory".
_COMPOUNDS = (
    "cardio", "neuro", "gastro", "broncho", "musculo", "cerebro", "thrombo", "osteo", "naso", "oro",
    "retro", "supra", "infra", "intra", "peri", "electro", "immuno", "psycho", "haemo", "hyper",
    "hypo",
)  # fmt: skip
_COMPOUNDED = 5  # letters of the word behind them, so that no surname is taken apart

# "UTIs", "PU'd"
_SEVERAL = re.compile(r"([A-Z]{2,6})(?:s|'[sd])")
# letters for words some of which are small: "LoI", "HbF"; "FMcG", "JdS" and "DiMARCO" are people
_NAMES = GIVEN_NAMES | WORD_NAMES
_MIXED = re.compile(r"(?!.*Mc|(?:D[aei]|L[aeo]|St)[A-Z]{3})[A-Z]+(?:[a-cf-uw-z][A-Z]+){1,3}s?")
# a test or a body with its edition or country: "WAIS-IV", "MBRRACE-UK"
_EDITION = re.compile(r"([A-Z]{3,8})-(?:UK|[IVX]{1,4}|SF|[0-9]{1,2})")
# everyday words run together are a service or a program: "ChatHealth"; "DeWinter" is a person
_RUN_TOGETHER = re.compile(r"([A-Z][a-z]{3,})([A-Z][a-z]{3,})")
_SURNAME_WORDS = (WORD_NAMES | SURNAMES) - CARRY_ON
_VOWELS = frozenset("AEIOUY")
_PET_NAMES = words("AJ BJ CJ DJ EJ JJ KJ LJ MJ PJ RJ SJ TJ VJ JB JC JD JT KC KD KT TC")


@lru_cache(maxsize=50_000)
def abbreviated(written: str) -> bool:
    """Whether capitals with small letters among them stand for the words of a thing."""
    if edition := _EDITION.fullmatch(written):
        return edition[1] in ACRONYMS
    if parts := _RUN_TOGETHER.fullmatch(written):
        return parts[2] in {"Health", "Line", "Works"} and all(
            listed(part.lower()) and part.lower() not in _NAMES for part in parts.groups()
        )
    if several := _SEVERAL.fullmatch(written):
        letters = several[1]
        if letters in ACRONYMS or len(letters) > 2:  # noqa: PLR2004
            return letters in ACRONYMS or _VOWELS.isdisjoint(letters)
        return "'" not in written and letters not in _PET_NAMES
    return _MIXED.fullmatch(written) is not None and written[:2].lower() not in GIVEN_NAMES


@lru_cache(maxsize=50_000)
def ordinary(word: str) -> bool:
    """Whether a lower-case word is an everyday word, alone or with a common ending."""
    if word in SURNAMES:
        return False
    if word in _WORDS or word in _SPARE or (word in WORD_NAMES and word not in GIVEN_NAMES):
        return True
    if word.endswith(_SHORTENED):
        base = word.partition("'")[0]
        return base == "i" or word.endswith("n't") or ordinary(base)
    if word.startswith(("al-", "el-", "ul-")):  # "al-sayed": a surname of two parts
        return False
    if "-" in word:
        return all(len(part) == 1 or ordinary(part) for part in word.split("-") if part)
    return word not in GIVEN_NAMES and _derived(word)


def surname_word(word: str) -> bool:
    """Whether an everyday word is a surname too, and no word that carries a sentence on."""
    return len(word) > 2 and word in _SURNAME_WORDS  # noqa: PLR2004 - not "of"


def listed(word: str) -> bool:
    """Whether a lower-case word is an everyday word as it stands."""
    return word in _WORDS or word in _SPARE


def _derived(word: str) -> bool:
    """Whether an ending, a beginning or another form makes it of a word that is listed."""
    if len(word) > 6 and word.endswith(_LEARNED):  # noqa: PLR2004 - a stem
        return True
    for end, back in _ENDINGS:
        if word.endswith(end) and len(word) - len(end) > 2:  # noqa: PLR2004 - a stem
            if word[: len(word) - len(end)] + back in _STEMS:
                return True
            stem = word[: len(word) - len(end)]
            if len(stem) > 3 and stem[-1] == stem[-2] and stem[:-1] in _STEMS:  # noqa: PLR2004
                return True
    if len(word) > 3 and any(word + end in _STEMS for end in ("s", "ed", "ing", "ly")):  # noqa: PLR2004
        return True
    if word.endswith("e") and len(word) > 4 and {word + "d", word[:-1] + "ing"} & _STEMS:  # noqa: PLR2004
        return True
    led = [word[len(p) :] for p in _COMPOUNDS if word.startswith(p)]
    led = [rest for rest in led if len(rest) >= _COMPOUNDED]
    led += [word[len(p) :] for p in _PREFIXES if word.startswith(p) and len(word) - len(p) > 3]  # noqa: PLR2004 - no "Re-baz"
    return not _STEMS.isdisjoint(led)


def wordy(word: str) -> bool:
    """Whether a name reads as an ordinary word, so that its context must decide."""
    if word in WORD_NAMES or word in CARE_WORDS:
        return True
    return word not in GIVEN_NAMES and ordinary(word)


def spare_name(word: str) -> bool:
    """Whether a word is a given name that is also an everyday word ("grace", not "tyler")."""
    return word in GIVEN_NAMES and (word in _WORDS or word in _SPARE) and word not in _TIMES
