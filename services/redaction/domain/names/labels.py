"""Labels for what nobody registered: "Person 1", "Social Worker 2", "School 3".

One value gets one label in the whole case. The caller keeps ``Labeller.assigned`` (normalised value
to label; it holds what labels hide, so it is sealed like the register). Numbers count in the order
of meeting and say nothing about age, birth order or initials. People are labelled through
``person_labels``, which knows the forms of a name.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from enum import StrEnum
from functools import cached_property

from services.redaction.domain.names.spellings import Spellings, fold_name
from services.redaction.domain.register.entries import Entry, EntryKind, Register
from services.redaction.domain.register.generic_words import GENERIC
from services.redaction.domain.register.kinship import select_kin
from shared.text.folding import fold_case

_TITLE = re.compile(
    r"^(?:(?:mr|mrs|ms|miss|mx|dr|prof|professor|sir|lady|dame|rev|pc|dc|ds|di|dci|sgt|the|his|her"
    rf"|their|wpc|pcso|nurse|{'|'.join(sorted(select_kin('title')))})\b\.? ?)+"
)
_NUMBERED = re.compile(r" \d+$")
_COUNTED = re.compile(r"(.*\S) (\d+|[A-Za-z])")
_LETTERS = re.compile(r"[a-z]+")
EARLIER = "~|"
"""Begins a key of ``assigned`` that has no label: a release up to 0.5.0 stored its name."""
EARLIER_READING = "~||"
"""Begins such a key for a name that a release up to 0.6.0 stored. Those parsed names otherwise."""
NO_LABEL = "~"
"""Stands in place of a label under such keys."""
_PART = 3
_INITIALS = 3
_SITES = ("Place", "Organisation", "School", "Health Service", "Placement")
"""Kinds that sentences give to one and the same name, which keeps the label that it got first."""


def normal(value: str) -> str:
    """The value as two spellings of it share it: no case, accents, titles or punctuation."""
    return _join_untitled(fold_name(value))


def _join_untitled(words: Iterable[str]) -> str:
    joined = " ".join(words)
    return _TITLE.sub("", joined).strip() or joined


def has_name(key: str) -> bool:
    """Return whether a key of ``assigned`` holds a name, and not what became of a label."""
    return not key.startswith(("#|", "!|", ">|"))


def note_earlier_names(keys: Iterable[str]) -> dict[str, str]:
    """Return what tells a labeller that a release up to 0.6.0 stored these keys."""
    named = (key for key in keys if has_name(key) and not key.startswith(EARLIER))
    return {EARLIER_READING + key.split("|")[1]: NO_LABEL for key in named}


class _LabelIndex:
    """What is needed to give a new label: the numbers in use, and the names by their last word."""

    def __init__(self, assigned: Mapping[str, str]) -> None:
        self.highest_numbers: dict[str, int] = {}
        self.labels_by_last_word: dict[tuple[str, str], set[str]] = {}
        self.ends_of_full_names: set[tuple[str, str]] = set()
        for key, label in assigned.items():
            self.add(key, label)

    def add(self, key: str, label: str) -> None:
        """Note one entry of ``Labeller.assigned``."""
        number = _NUMBERED.search(label)
        if number:
            role = label[: number.start()]
            self.highest_numbers[role] = max(self.highest_numbers.get(role, 0), int(number.group()))
        base, _, value = key.partition("|")
        if value:
            last_word = value.split()[-1]
            self.labels_by_last_word.setdefault((base, last_word), set()).add(label)
            if " " in value:
                self.ends_of_full_names.add((base, last_word))


class Labeller:
    """Hands out labels and remembers them in ``assigned``."""

    def __init__(self, assigned: Mapping[str, str] | None = None) -> None:
        self.assigned: dict[str, str] = dict(assigned or {})
        self._avoided: set[str] = set()
        self._index: _LabelIndex | None = None

    def _open_index(self) -> _LabelIndex:
        """Return the index. It is made when a label is first given: most callers only read."""
        if self._index is None:
            self._index = _LabelIndex(self.assigned)
        return self._index

    @cached_property
    def spellings(self) -> Spellings:
        """How the case spells the words of names."""
        earlier = (key for key in self.assigned if key.startswith(EARLIER))
        spelt = (key for key in earlier if not key.startswith(EARLIER_READING))
        return Spellings(key.removeprefix(EARLIER) for key in spelt)

    @cached_property
    def earlier_names(self) -> Mapping[str, set[tuple[str, ...]]]:
        """By their last word, the names that a release up to 0.6.0 labelled, as it read them."""
        names: dict[str, set[tuple[str, ...]]] = {}
        for key in self.assigned:
            if key.startswith(EARLIER_READING) and (words := key[len(EARLIER_READING) :].split()):
                names.setdefault(words[-1], set()).add(tuple(words))
        return names

    def has_earlier_name(self, words: tuple[str, ...]) -> bool:
        """Return whether a release up to 0.6.0 labelled the name that has these words."""
        return EARLIER_READING + " ".join(words) in self.assigned

    def normal(self, value: str) -> str:
        """Return the value as ``normal`` does, in the case's own spelling: the key of its label."""
        return _join_untitled(self.spellings.split_name(value))

    def label(self, base: str, value: str) -> str:
        """The label for ``value``, for example "Person 1" for base "Person"; always the same."""
        name = self.normal(value)
        key = f"{base}|{name}"
        known = (
            self.assigned.get(key) or self._find_site(base, name) or self._same_person(base, name)
        )
        if known is None:
            known = self.unused(base)
        if key not in self.assigned:
            self.keep(key, known)
        return known

    def avoid(self, labels: Iterable[str]) -> None:
        """Hand out none of these: the register, or a person, gave them to somebody."""
        self._avoided.update(label.casefold() for label in labels)

    def unused(self, base: str) -> str:
        """The next label that begins with ``base``."""
        number = self._open_index().highest_numbers.get(base, 0) + 1
        while f"{base} {number}".casefold() in self._avoided:
            number += 1
        return f"{base} {number}"

    def keep(self, key: str, label: str) -> None:
        """Remember a label under a key."""
        self._open_index().add(key, label)
        self.assigned[key] = label

    def _find_site(self, base: str, name: str) -> str | None:
        """The label that the same words have as another kind of place or organisation."""
        labels = (self.assigned.get(f"{kind}|{name}") for kind in _SITES)
        return next(filter(None, labels), None) if base in _SITES else None

    def _same_person(self, base: str, value: str) -> str | None:
        """A surname alone belongs to the one full name that ends with it, and the other way."""
        words = value.split()
        if not words:
            return None
        index = self._open_index()
        labels = index.labels_by_last_word.get((base, words[-1]), set())
        alone = len(words) == 1
        if alone:
            return next(iter(labels)) if len(labels) == 1 else None
        bare = self.assigned.get(f"{base}|{words[-1]}")
        return bare if (base, words[-1]) not in index.ends_of_full_names else None


def without_number(label: str) -> str:
    """The label without its number ("Social Worker 2" becomes "Social Worker")."""
    return _NUMBERED.sub("", label)


class Telling(StrEnum):
    """What a register label gives away."""

    INITIALS = "initials"
    PART_OF_A_NAME = "part-of-a-name"
    BIRTH_ORDER = "birth-order"


def telling_labels(register: Register) -> list[tuple[str, Telling]]:
    """The labels that say something of whom they stand for, each with what it gives away.

    A warning and no refusal: "Child A" may be Amelia by chance, and of two siblings one is first.
    """
    people = [entry for entry in register.entries if entry.kind is EntryKind.PERSON]
    found = [(entry.label, what) for entry in people if (what := _telling(entry))]
    return found + [(label, Telling.BIRTH_ORDER) for label in _by_birth(people)]


def _telling(entry: Entry) -> Telling | None:
    names = [_LETTERS.findall(fold_case(name)) for name in entry.names]
    initials = {"".join(word[0] for word in words) for words in names if words}
    parts = {word for words in names for word in words if len(word) >= _PART}
    shown = _LETTERS.findall(fold_case(_NUMBERED.sub("", entry.label)))
    if any(any(part in word or word in part for part in parts) for word in _own_words(shown)):
        return Telling.PART_OF_A_NAME
    letters = {word for word in shown if len(word) <= _INITIALS} - (GENERIC - {"a"})
    return Telling.INITIALS if letters & _starts(initials) else None


def _own_words(shown: Sequence[str]) -> list[str]:
    return [word for word in shown if len(word) >= _PART and word not in GENERIC]


def _starts(initials: Collection[str]) -> set[str]:
    """The ways initials are written: all of them, the first, first and last."""
    found = set(initials)
    for whole in initials:
        found |= {whole[0], whole[0] + whole[-1], whole[:2]}
    return found


def _by_birth(people: Sequence[Entry]) -> list[str]:
    """The labels of a numbered row that follows the dates of birth."""
    rows: dict[str, list[tuple[int, Entry]]] = {}
    for entry in people:
        found = _COUNTED.fullmatch(entry.label)
        if found and entry.dob is not None:
            base, mark = found.groups()
            number = int(mark) if mark.isdecimal() else ord(mark.casefold())
            rows.setdefault(base.casefold(), []).append((number, entry))
    told: list[str] = []
    for row in rows.values():
        ordered = [entry for _, entry in sorted(row, key=lambda one: one[0])]
        born = [entry.dob for entry in ordered if entry.dob is not None]
        eldest_first = born == sorted(born)
        youngest_first = len(born) > 2 and born == sorted(born, reverse=True)  # noqa: PLR2004
        if len(born) > 1 and (eldest_first or youngest_first):
            told += [entry.label for entry in ordered]
    return told
