"""Gathers the marks of a case into terms, and says which row of its table each belongs to.

Dates and ages have no row: they follow each recipient's rules. Nor has what a sender hid or only
the verifier read, which is decided in its place. This module does no I/O.
"""

import hashlib
import hmac
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from functools import lru_cache
from typing import Any, NamedTuple

from services.redaction.domain.dates.birth_dates import AFTER_A_NAME, BIRTH, SAME_DAY, name_days
from services.redaction.domain.detection.overlap import DETAILS, PEOPLE
from services.redaction.domain.marks.decisions import BY_RULES, is_given, is_unsure
from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.marks.pictures import PICTURE
from services.redaction.domain.marks.term_records import FOR_CASE
from services.redaction.domain.names.labels import Labeller, without_number
from services.redaction.domain.names.name_forms import NameForm, owners
from services.redaction.domain.names.person_labels import (
    Mention,
    forms_in,
    in_use,
    is_resolved,
    label_people,
)
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.spans import (
    BY_EVERYDAY,
    BY_HAND,
    BY_RESOLVER,
    BY_SENDER,
    BY_VERIFIER,
    SPREAD,
    Category,
)

LISTED = tuple(one for one in Category if one not in BY_RULES)
"""The kinds that have rows."""
SOUGHT = tuple(one for one in LISTED if one not in DETAILS)
"""The kinds that are proposed wherever else they stand, once they are taken out."""
KEPT_BY_SENTENCE = NAMED | DETAILS | {Category.ADDRESS, Category.POSTCODE}
"""The kinds of which a relative reads a Keep only in the sentences that a reader was shown."""
IN_PLACE = frozenset({BY_SENDER, BY_VERIFIER})
_BY_VALUE = DETAILS | {Category.OTHER}
_LABELLED = frozenset({"register", BY_HAND, BY_EVERYDAY, BY_RESOLVER})
_LONGEST = 200
_KEY = 24  # characters of a fingerprint
_read_form = lru_cache(8192)(NameForm.from_key)


class Owner(StrEnum):
    """What the terms of a row have in common."""

    ENTRY = "entry"
    LABEL = "label"
    VALUE = "value"
    KIND = "kind"


class RowKey(NamedTuple):
    """Doubtful marks have a row of their own, so that deciding a person sweeps no doubt along."""

    owner: Owner
    name: str
    doubt: bool


class MarkKey(NamedTuple):
    """All that a mark's term follows from. ``start`` is -1 unless the mark ``is_stranger``."""

    item: str
    fingerprint: str
    category: str
    label: str
    entry: str
    detector: str
    confidence: float
    start: int

    @classmethod
    def of(cls, mark: Proposal) -> MarkKey:
        """The key of a proposal."""
        named = is_stranger(mark.category, mark.entry, mark.detector)
        return cls(
            mark.item, mark.fingerprint, mark.category, mark.label, mark.entry, mark.detector,
            mark.confidence, mark.start if named else -1,
        )  # fmt: skip


class Marks(NamedTuple):
    """So many marks of one file that are alike, and decided alike."""

    key: MarkKey
    state: ProposalState
    decided_by: str
    many: int


class FileWords(NamedTuple):
    """A file's proposed words by fingerprint, and the form of each name by its start.

    ``sentences`` has, by the same keys as ``words``, the start, end and sentence's key of each
    mark that is ``KEPT_BY_SENTENCE``. Release 0.4.0 noted none.
    """

    words: dict[str, str]
    forms: dict[str, str]
    sentences: dict[str, list[tuple[int, int, str]]] | None = None
    people: Sequence[Any] | None = None
    """The unregistered people who are named in full, each with the starts of those names."""

    def list_sentences(self, key: MarkKey) -> list[tuple[int, int, str]]:
        """Those of the marks with this key."""
        every = (self.sentences or {}).get(_name_words(key), ())
        return [one for one in every if key.start in {-1, one[0]}]

    def has(self, key: MarkKey) -> bool:
        """Whether a mark was there when these were noted."""
        return _name_words(key) in self.words and (key.start < 0 or str(key.start) in self.forms)

    def get_words(self, key: MarkKey) -> str:
        """How a mark is written, with single spaces."""
        return self.words[_name_words(key)]


def _name_words(mark: MarkKey | Proposal) -> str:
    return mark.fingerprint[:_KEY] + "?" * (mark.detector == BY_EVERYDAY)


@dataclass(slots=True, eq=False)
class Term:
    """``form`` is what the case's labels know it by. A ``registered`` one is never kept as such."""

    id: str
    row: RowKey
    category: str
    registered: bool = False
    form: str = ""
    written: dict[str, int] = field(default_factory=dict)
    marks: list[Marks] = field(default_factory=list)
    same_day: str = ""
    """For an unregistered birth, the id of the term of the ordinary dates that equal it."""


def is_stranger(category: str, entry: str, detector: str) -> bool:
    """Whether a mark names a person whose label follows from the other names of its file."""
    return category in PEOPLE and not entry and detector not in _LABELLED


def is_settled_alone(marks: Marks) -> bool:
    """Whether a person decided these marks, and no other mark's row, state or label rests on them.

    Such are most numbers, each of which is a term of its own.
    """
    key = marks.key
    alone = key.category not in NAMED and not key.entry and key.detector != BY_HAND
    return alone and marks.state is not ProposalState.OPEN and marks.decided_by != FOR_CASE


def note_words(
    text: str,
    marks: Iterable[Proposal],
    hash_sentence: Callable[[int, int], str] | None = None,
    labeller: Labeller | None = None,
) -> FileWords:
    """What the table needs of a file's text; ``hash_sentence`` is given a mark's range."""
    listed = sorted((one for one in marks if one.category in LISTED), key=lambda one: one.start)
    people = [p for p in listed if is_stranger(p.category, p.entry, p.detector)]
    forms = forms_in(text, [(one.start, one.end) for one in people], labeller)
    sentences: dict[str, list[tuple[int, int, str]]] = {}
    for one in listed:
        if hash_sentence and one.category in KEPT_BY_SENTENCE and one.detector != "register":
            place = (one.start, one.end)
            sentences.setdefault(_name_words(one), []).append((*place, hash_sentence(*place)))
    listed.sort(key=lambda one: (one.detector == BY_HAND, one.detector not in SPREAD))  # last wins
    return FileWords(
        {_name_words(one): " ".join(text[one.start : one.end].split()) for one in listed},
        {str(one.start): form.key for one, form in zip(people, forms, strict=True)},
        sentences,
    )


def derive_id(*parts: object) -> str:
    """An id for parts that are keyed hashes already, or no secret."""
    return hashlib.sha256(repr(parts).encode()).hexdigest()[:32]


class Terms:
    """The terms of some files. People who are new to the ``labeller`` get their labels in it."""

    def __init__(self, salt: bytes, labeller: Labeller, entries: Collection[str] = ()) -> None:
        self.labeller = labeller
        self._salt, self._entries = salt, entries
        self._terms: dict[tuple[object, ...], Term] = {}
        self._by_mark: dict[tuple[object, ...], Term] = {}
        labeller.avoid(entries)

    def list_all(self) -> list[Term]:
        """In the order of meeting."""
        return list(self._terms.values())

    def find(self, mark: Proposal) -> Term | None:
        """The term of a proposal, if it has one."""
        return self._by_mark.get(_shorten(MarkKey.of(mark)))

    def add_file(self, marks: Sequence[Marks], noted: FileWords) -> None:
        """Add the marks of one file."""
        self.labeller.avoid(one.key.label for one in marks if one.key.detector == BY_HAND)
        self._meet_people([one.key for one in marks if one.key.start >= 0], noted)
        for one in marks:
            self.add_marks(one, noted.get_words(one.key)[:_LONGEST])

    def add_marks(self, marks: Marks, words: str) -> None:
        """Add marks that are written so."""
        if (term := self._by_mark.get(known := _shorten(marks.key))) is None:
            term = self._by_mark[known] = self.meet_value(marks.key, words)
        term.marks.append(marks)
        term.written[words] = term.written.get(words, 0) + marks.many

    def add_term(self, term: Term) -> Term:
        """Add a term that has no marks, once; gives the one that is there then."""
        return self._terms.setdefault((term.id,), term)

    def _meet_people(self, keys: Sequence[MarkKey], noted: FileWords) -> None:
        # A form may have been noted by an earlier release, and never labelled by it.
        forms = {
            key: _read_form(noted.forms[str(key.start)]).respell(self.labeller) for key in keys
        }
        homes = owners(forms.values())
        known = {k: (f, homes[f], is_unsure(k.detector, k.confidence)) for k, f in forms.items()}
        if not all(one in self._terms for one in known.values()):
            in_order = sorted(forms, key=lambda key: key.start)
            mentions = [Mention(forms[key], without_number(key.label)) for key in in_order]
            for key, label in zip(in_order, label_people(mentions, self.labeller), strict=True):
                form, home, doubt = known[key]
                if known[key] not in self._terms:
                    said = f"term\0{form.key}\0{home.key if home else ''}\0{doubt}".encode()
                    name = hmac.digest(self._salt, said, "sha256").hex()[:32]
                    row = RowKey(Owner.LABEL, label, doubt)
                    self._terms[known[key]] = Term(name, row, key.category, form=form.key)
        self._by_mark.update((key, self._terms[one]) for key, one in known.items())

    def meet_value(self, key: MarkKey, words: str) -> Term:
        """The term of a mark whose label does not follow from the other names of its file."""
        if key.label == SAME_DAY:
            day = self._name_day(words)
            return self.add_term(Term(day, RowKey(Owner.VALUE, day, doubt=True), key.category))
        matched, by_hand = key.detector == "register", is_given(key.detector, key.entry)
        resolved = is_resolved(key.category, key.entry, key.detector)
        is_known = resolved and key.label in self.labeller.assigned.values()
        doubt = is_unsure(key.detector, key.confidence)
        doubt |= (resolved or (matched and not key.entry)) and not is_known
        registered = matched or (key.entry in self._entries if by_hand else bool(key.entry))
        kind = key.category if key.category not in NAMED else ""
        whose = key.label * (not kind) if by_hand or is_known else key.entry * registered
        everyday = key.detector == BY_EVERYDAY
        known = (key.fingerprint, kind, whose, registered and not by_hand, doubt, everyday)
        if known in self._terms:
            return self._terms[known]
        name, form = derive_id(*known), ""
        if everyday:
            row, registered = RowKey(Owner.VALUE, name, doubt), False
        elif registered and key.entry:
            row = RowKey(Owner.ENTRY, key.entry, doubt)
        elif is_known:
            row = RowKey(Owner.LABEL, in_use(self.labeller, key.label), doubt)
        elif registered or resolved or key.category in {*_BY_VALUE, PICTURE}:
            row = RowKey(Owner.VALUE, name, doubt)
        elif key.category not in NAMED:
            row = RowKey(Owner.KIND, str(key.category), doubt)
        elif by_hand:
            row = RowKey(Owner.LABEL, in_use(self.labeller, key.label), doubt)
        else:
            form = self.labeller.normal(words)
            row = RowKey(Owner.LABEL, self.labeller.label(key.label, words), doubt)
        self._terms[known] = Term(name, row, key.category, registered, form)
        if key.label in {BIRTH, AFTER_A_NAME} and not registered:
            self._terms[known].same_day = self._name_day(words)
        return self._terms[known]

    def _name_day(self, words: str) -> str:
        """Return the id of the one term of the day of a birth, however it is written."""
        day = f"day\0{name_days(words)}".encode()
        return hmac.digest(self._salt, day, "sha256").hex()[:32]


def _shorten(key: MarkKey) -> tuple[object, ...]:
    """Without its file, where that makes no difference to the term."""
    return key if key.start >= 0 else key[1:]


def gather_terms(
    marks: Mapping[str, Sequence[Marks]],
    noted: Mapping[str, FileWords],
    salt: bytes,
    labeller: Labeller,
    entries: Collection[str] = (),
) -> Terms:
    """The terms of the files whose words are ``noted``; ``entries`` are the register's labels."""
    matched = {
        one.key.entry for its in marks.values() for one in its if one.key.detector == "register"
    }
    terms = Terms(salt, labeller, matched.union(entries) - {""})
    for item, its in marks.items():
        if item in noted:
            terms.add_file(its, noted[item])
    return terms
