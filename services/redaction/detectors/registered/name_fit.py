"""What is known of a person, and how well a name or a title fits them."""

import re
from collections.abc import Iterable
from enum import IntEnum
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple

from rapidfuzz.distance import OSA

from services.redaction.detectors.scoring.names import parse_name, parts
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.nicknames import NICKNAMES
from services.redaction.domain.names.labels import without_number
from services.redaction.domain.names.name_forms import NameForm, shortens
from services.redaction.domain.names.person_names import join_like, list_pieces, tidy_mention
from services.redaction.domain.register.entries import Entry
from services.redaction.domain.register.kinship import name_kin
from services.redaction.domain.register.roles import is_professional

_SEXES = {
    **dict.fromkeys((*cues.MALE_KIN, "male", "mr", "master", "sir", "lord"), "m"),
    **dict.fromkeys(
        (*cues.FEMALE_KIN, "female", "mrs", "ms", "miss", "lady", "madam", "dame"), "f"
    ),
}
_GROWN = frozenset({"mr", "mrs"})
_WHOSE = re.compile(r"[a-z]+(?: [a-z0-9])?['\u2019]s\b|\b(?:of|to|for)\b[^;]*")
_HOUSEHOLD = frozenset({"child", "baby", "sibling", "parent", "mother", "father", "carer"})


@lru_cache(8192)
def split_name(written: str) -> tuple[str, tuple[str, ...]]:
    """The title and the words of a name, folded, with the surname last."""
    if re.fullmatch("[A-Z]{2}", written):
        return "", tuple(written.lower())
    name = parse_name(tidy_mention(written))
    return name.title, name.words


class Fit(IntEnum):
    """How well a name fits a person."""

    NONE = 0
    POSSIBLE = 1  # a middle name, or another name that is spelt nearly like theirs
    GENERATED = 2  # a nickname or a misspelling
    TYPED = 3


class Person(NamedTuple):
    """Somebody with the register's label ``entry``, or else whose label the case keeps by ``form``.

    ``cues`` are their titles, and the words that say what they are: "mother", "lodger".
    """

    entry: str
    form: str
    names: tuple[tuple[str, ...], ...]
    cues: tuple[str, ...]
    post: str

    @property
    def sex(self) -> str:
        """As far as their cues agree on it: "m", "f" or nothing."""
        told = {_SEXES[one] for one in self.cues if one in _SEXES}
        if not told:  # "brother" is kept as the cue "sibling", and only the form has its sex
            return NameForm.from_key(self.form).sex
        return told.pop() if len(told) == 1 else ""

    @property
    def is_household(self) -> bool:
        """Whether any record of the case may speak of them without naming them in full."""
        return bool(self.entry) and not _HOUSEHOLD.isdisjoint(self.cues)

    def list_words(self) -> set[str]:
        """Every single word by which they may be meant, and their initials."""
        return set(_list_words(self.names))

    def judge_name(self, words: tuple[str, ...], title: str) -> Fit:
        """How well some words fit their names."""
        return max((_judge(words, title, name) for name in self.names), default=Fit.NONE)

    def has_surname(self, words: tuple[str, ...]) -> bool:
        """Whether some words are their surname and no more: "Haigh Wood" of Stacey Haigh-Wood."""
        return any(join_like(words, name) == name[-1:] for name in self.names)

    def has_other_middle_name(self, words: tuple[str, ...]) -> bool:
        """Whether a name has a middle name in place of theirs: Harvey John for Harvey James."""
        written = set(list_pieces(words))
        verdicts = [
            _disagree(written - set(pieces), set(pieces) - written)
            for pieces in map(list_pieces, self.names)
            if {pieces[0], pieces[-1]} <= written
        ]
        return bool(verdicts) and all(verdicts)

    def may_be_called(self, first_name: str) -> bool:
        """Whether a first name may be one of their names, shortened or misspelt."""
        pieces = (piece for name in self.names for piece in list_pieces(name))
        return any(_may_stand_for(first_name, piece) for piece in pieces)

    def may_be_namesake(self, words: tuple[str, ...]) -> bool:
        """Whether a full name is theirs with a word added, or with half of their surname."""
        written = list_pieces(words)
        own = {piece for name in self.names for piece in list_pieces(name)}
        added = _list_added(written, own)
        if added:
            return len(written) - len(added) > 1
        surnames = [
            set(list_pieces(name[-1:]))
            for name in self.names
            if "-" in name[-1] and written[-1] in list_pieces(name[-1:])
        ]
        is_whole = any(name[-1] == words[-1] for name in self.names)
        return (
            bool(surnames)
            and not is_whole
            and not any(pieces <= set(written) for pieces in surnames)
        )

    def judge_title(self, title: str) -> Fit:
        """The best that a surname with this title can fit: "Mr Okafor" is no mother or child."""
        if title in self.cues or title not in _SEXES:
            return Fit.TYPED
        is_young = title in _GROWN and self.entry and not {"child", "baby"}.isdisjoint(self.cues)
        if is_young or self.sex not in {"", _SEXES[title]}:
            return Fit.NONE
        if self.entry and title not in {"miss", "master"} and {"sibling", "child"} & {*self.cues}:
            return Fit.POSSIBLE
        has_another = any(
            one in cues.PLAIN_TITLES or one in heads.STAFF_TITLES for one in self.cues
        )
        return Fit.GENERATED if has_another and not self.is_household else Fit.TYPED


@lru_cache(8192)
def _list_words(names: tuple[tuple[str, ...], ...]) -> frozenset[str]:
    found: set[str] = set()
    for name in names:
        for word in name:
            found.update([word, *parts(word)])
        found.update(NICKNAMES.get(name[0], ()))
        if len(name) > 1:
            found.add(name[0][0] + name[-1][0])
    return frozenset(found)


def _list_added(written: tuple[str, ...], own: set[str]) -> list[str]:
    """Return the written words that stand for none of a person's own, however they are spelt."""
    missing = own.difference(written)
    added = [word for word in written if word not in own]
    for left, right in pairwise(written):
        is_gap_in_word = any(OSA.distance(left + right, word) <= 1 for word in missing)
        if is_gap_in_word:  # "Branni gan", "Mary Anne" for Maryann
            added = [word for word in added if word not in {left, right}]
    return [word for word in added if not any(_may_stand_for(word, old) for old in missing)]


def _disagree(added: set[str], missing: set[str]) -> bool:
    """Whether words were both added and left out, and no added word stands for a missing one."""
    if not added or not missing:
        return False
    return not any(_may_stand_for(new, old) for new in added for old in missing)


def _may_stand_for(written: str, registered: str) -> bool:
    """Whether a word may be another as an initial, a nickname or a misspelling."""
    is_cut_short = written.startswith(registered) or registered.startswith(written)
    is_nickname = written in NICKNAMES.get(registered, ())
    return is_cut_short or is_nickname or OSA.distance(written, registered) == 1


def _judge(words: tuple[str, ...], title: str, name: tuple[str, ...]) -> Fit:
    words = join_like(words, name)
    said = " ".join(words)
    if said == name[-1] or said in parts(name[-1]):
        return Fit.TYPED
    if words[1:]:
        return _judge_several(words, name)
    name = join_like(name, words)
    if said == name[-1]:
        return Fit.TYPED
    if said == name[0]:
        return Fit.POSSIBLE if title in cues.PLAIN_TITLES else Fit.TYPED
    if said in parts(name[0]) or said in NICKNAMES.get(name[0], ()):
        return Fit.GENERATED
    return Fit.POSSIBLE if said in name else Fit.NONE


def _judge_several(words: tuple[str, ...], name: tuple[str, ...]) -> Fit:
    """Return how well two or more words fit one name."""
    if _share_too_little(words, name):
        return Fit.NONE
    turned = [(*words[1:], words[0])] if words[0][1:] else []
    is_shorter = any(shortens(NameForm(order), NameForm(name)) for order in (words, *turned))
    if is_shorter or words == name[: len(words)]:
        return Fit.TYPED
    has_same_pieces = sorted(list_pieces(words)) == sorted(list_pieces(name))
    # A register often lacks the middle names that police and hospital systems print.
    adds_middle_name = len(name) > 1 and (words[0], words[-1]) == name
    if has_same_pieces or adds_middle_name:
        return Fit.GENERATED
    is_misspelt = "-" in name[0] and OSA.distance("-".join(words), name[0]) == 1  # "Ellie May"
    return Fit.POSSIBLE if is_misspelt else Fit.NONE


def _share_too_little(words: tuple[str, ...], name: tuple[str, ...]) -> bool:
    """Return whether fewer than two words are in a name, even as initials, and none is joined.

    In a large case nearly every pair of names is like that, and nothing else need be tried.
    """
    if list_pieces(words) != words or list_pieces(name) != name:
        return False
    own = {*name, *(word[:1] for word in name)}
    return sum(word in own for word in words) <= 1


def describe_entry(entry: Entry, others: Iterable[Entry] = ()) -> Person:
    """A registered person. By its label, "Father's partner" is no father.

    A sibling may be grown up, unless one of the ``others`` is a child who is at least as old.
    """
    names = [split_name(one) for one in entry.names]
    said = _list_descriptions(f"{entry.label}; {entry.role}".lower())
    told = {*said, *map(name_kin, said), *(title for title, _ in names)} - {""}
    if "sibling" in told and entry.dob:
        births = (other.dob for other in others if other.role == "child" and other.dob)
        if any(birth <= entry.dob for birth in births):
            told.add("child")
    post = without_number(entry.label) if is_professional(entry.role) else ""
    return Person(entry.label, "", tuple(its for _, its in names if its), tuple(sorted(told)), post)


def _list_descriptions(written: str) -> list[str]:
    """Return the words that say what somebody is. A "mother's sister" is an aunt too."""
    owned = re.findall(r"([a-z]+)['\u2019]s ([a-z]+)", written)
    relatives = [name_kin(word, whose) for whose, word in owned]
    words = re.findall("[a-z]+", _WHOSE.sub(" ", written))
    return [*words, *cues.FAR_KIN.intersection(relatives)]
