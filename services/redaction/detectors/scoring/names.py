"""The forms in which each part of a person's name is written."""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterator
from dataclasses import replace

from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.surname_spellings import SPELLINGS
from services.redaction.domain.names.person_names import NAMES_TOO, PARTICLES, PersonName, read_name
from shared.text.folding import fold

TITLES = cues.TITLES
TITLE = re.compile(rf"(?i:{cues.any_of(cues.PLAIN_TITLES)})\b")
"""The titles that are nothing else."""
_UMLAUTS = str.maketrans(
    {"ä": "ae", "ö": "oe", "ü": "ue", "Ä": "Ae", "Ö": "Oe", "Ü": "Ue", "å": "aa", "Å": "Aa",
     "ø": "oe", "Ø": "Oe"}
)  # fmt: skip
_ENDINGS = (
    ("ski", "ska"), ("cki", "cka"), ("dzki", "dzka"), ("ska", "ski"), ("cka", "cki"),
    ("dzka", "dzki"), ("ov", "ova"), ("ev", "eva"), ("ova", "ov"), ("eva", "ev"), ("off", "ov"),
    ("wicz", "vich"), ("vic", "vich"), ("vich", "vic"), ("sson", "son"),
)  # fmt: skip


def plain(value: str) -> str:
    """Folded, lower case, single spaces."""
    return re.sub(r"\s+", " ", fold(value).text.lower()).strip()


def readings(value: str) -> set[PersonName]:
    """The parts of a name, also if a title in it is a name, or the surname begins sooner."""
    ranks = set() if value.isupper() else {word.lower() for word in value.split() if word.isupper()}
    read = {parse_name(value), parse_name(value, NAMES_TOO - ranks)}
    return read | {longer for name in read for longer in _from_a_particle(name)}


def _from_a_particle(name: PersonName) -> Iterator[PersonName]:
    """A particle among the middle names begins a surname: "de la Cruz y Gomez", "Mac Giolla Rua"."""
    for at, word in enumerate(name.middle):
        if word in PARTICLES and len(word) > 1:
            surname = " ".join((*name.middle[at:], name.surname))
            yield replace(name, middle=name.middle[:at], surname=surname)
            return


def parse_name(value: str, names: frozenset[str] = frozenset()) -> PersonName:
    """The parts of a name in lower case and folded. ``names`` are never titles."""
    return read_name(plain(value), names)


def umlaut_form(value: str) -> str:
    """The name with umlauts written out (Müller, Mueller); the same name when it has none."""
    return value.translate(_UMLAUTS)


def surname_forms(surname: str) -> set[str]:
    """Spellings of one surname: joined, spaced, gendered endings, Mc and Mac."""
    forms = _joins(surname)
    bare_words = surname.split()
    while len(bare_words) > 1 and (bare_words[0] in PARTICLES or bare_words[0] == "an"):
        bare_words = bare_words[1:]
        forms |= _joins(" ".join(bare_words))
    if surname.startswith(("al-", "el-", "ul-")):
        forms |= {surname[0] + misread + surname[2:] for misread in "1i|"}
    for old, new in _ENDINGS:
        if surname.endswith(old) and len(surname) > len(old) + 2:
            forms.add(surname.removesuffix(old) + new)
    forms |= SPELLINGS.get(surname, frozenset())
    bare = surname.replace(" ", "").replace("'", "")
    for mac, other in (("mac", "mc"), ("mc", "mac")):
        rest = bare.removeprefix(mac)
        if rest != bare and len(rest) > 3:  # noqa: PLR2004 - not Macy or Mack
            forms |= {
                other + rest,
                f"{other} {rest}",
                f"{mac} {rest}",
                mac + rest,
                f"{other}'{rest}",
            }
            break
    return forms


def _joins(word: str) -> set[str]:
    """The word with its hyphens, apostrophes and spaces kept, dropped and swapped."""
    if word.isalpha():
        return {word}
    spaced = re.sub(r"[-'\s]+", " ", word)
    forms = {word, spaced, spaced.replace(" ", "-"), spaced.replace(" ", "")}
    return forms | {word.replace("'", ""), word.replace("-", " "), word.replace("-", "")}


def given_forms(given: str) -> set[str]:
    """Spellings of one given name."""
    return _joins(given)


def parts(word: str) -> list[str]:
    """The parts of a compound name that are long enough to name a person alone."""
    found = [p for p in re.split(r"[-\s']+", word) if len(p) > 2 and p not in PARTICLES]  # noqa: PLR2004
    return found if len(found) > 1 or (found and found[0] != word) else []
