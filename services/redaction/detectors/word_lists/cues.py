"""Kinship terms, titles and speech verbs: the words that show a person beside them.

A rule takes a whole list or a part that is named here. The trained model keeps lists of its own
(``model/word_classes.py`` and ``heads.RELATIONS``), which change only when it is trained.
"""

import re
from collections.abc import Iterable

from services.redaction.detectors.word_lists import heads
from services.redaction.detectors.wordlist import WordFile
from services.redaction.domain.names.titles import select_titles
from services.redaction.domain.register.kinship import select_kin

_FILE = WordFile("cues")


def _tagged(section: str, tag: str | None = None) -> frozenset[str]:
    groups = _FILE.words_by_key(section).items()
    return frozenset(
        word for tags, group in groups if tag in {None, *tags.split()} for word in group
    )


def any_of(terms: Iterable[str]) -> str:
    """A regular expression for any of the terms, the longest first."""
    return f"(?:{'|'.join(map(re.escape, sorted(terms, key=lambda term: (-len(term), term))))})"


CHAT_KIN = select_kin("chat")
"""Short forms that are initials or other words outside notes and messages: "bf", "sis"."""
KIN = select_kin() - CHAT_KIN
PARENTS = select_kin("parent")
NEAR_KIN = select_kin("near")
FAR_KIN = select_kin("far")
STEP_KIN = select_kin("step")
FEMALE_KIN = select_kin("female")
MALE_KIN = select_kin("male")
KIN_TITLES = select_kin("address")
"""What stands before a given name at home: "Auntie Jo", "Baby Warsame"."""
RELATIONS = KIN | heads.RELATIONS
"""Kin, and whatever else one person is to another: "lodger", "witness"."""

TITLES = select_titles()
POLITE_TITLES = select_titles("polite")
PLAIN_TITLES = select_titles("plain")
"""The titles that are nothing else."""
TITLE_AS_WRITTEN = any_of(title.capitalize() for title in PLAIN_TITLES)
"""A regular expression for those, with their capital."""
FORMAL_TITLES = select_titles("formal")
"""Those that are taken out together with a registered name; a rank or an office stays."""
NAME_TITLES = select_titles("name")
"""Those that are names as well: "Major Shepherd", "Di Lee"."""

SPEECH = _tagged("speech")
SPEAKS = SPEECH - _tagged("speech", "ambiguous")
"""Verbs that only a person does, for rules that have little else to go by."""
SPEAKS_TO = _tagged("speech", "to")
"""Verbs whose object is a person: "told Karen"."""
ACCOUNTS, OWN_ACCOUNTS = _tagged("accounts"), _tagged("accounts", "own")
"""Nouns that attribute words to a person without a verb: "call from", "his drawing"."""
