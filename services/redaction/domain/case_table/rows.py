"""The table of a case: its rows, how each stands, and what that means for each mark.

Taking out holds at once, also for forms of a row that are met later. A Keep holds only for the
words that a second reader saw and agreed to, and never for what the register matches. This module
does no I/O.
"""

from collections import Counter
from collections.abc import Collection, Container, Iterable, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from functools import cached_property

from services.redaction.domain.case_table.terms import Marks, Owner, RowKey, Term, derive_id
from services.redaction.domain.detection.overlap import DETAILS, PEOPLE
from services.redaction.domain.marks.decisions import is_given
from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.marks.pictures import PICTURE
from services.redaction.domain.marks.term_records import FOR_CASE, TermConfirmation, TermDecision
from services.redaction.domain.names.uncertain_labels import is_uncertain
from services.redaction.domain.records import ProposalState
from services.redaction.domain.second_reading.residual import Answer
from services.redaction.domain.spans import BY_HAND, Category

_OPEN, _OUT, _KEPT = ProposalState.OPEN, ProposalState.ACCEPTED, ProposalState.REJECTED
KEEP_REASONS = {
    Answer.NOBODY: "It identifies nobody",
    Answer.PUBLISHED: "It is public already",
    Answer.NEEDED: "The learning needs it",
}
"""Only reasons that hold for every recipient."""
_PLACES = frozenset({Category.PLACE, Category.ADDRESS, Category.POSTCODE})
_DETAILS = DETAILS | {Category.OTHER}


class Section(StrEnum):
    """The parts of the table, in their order."""

    PEOPLE = "people"
    PLACES = "places"
    BODIES = "bodies"
    NUMBERS = "numbers"
    DETAILS = "details"
    PICTURES = "pictures"


_SECTIONS: Mapping[Section, Container[str]] = {
    Section.PEOPLE: PEOPLE,
    Section.PLACES: _PLACES,
    Section.BODIES: NAMED,
    Section.NUMBERS: frozenset(Category) - _DETAILS,
    Section.DETAILS: _DETAILS,
    Section.PICTURES: {PICTURE},
}
"""A row is in the first section that has its kind."""


class RowState(StrEnum):
    """What the officers decided. A kept row may still wait for its second reader."""

    OPEN = "open"
    TAKEN_OUT = "taken-out"
    KEPT = "kept"


@dataclass(frozen=True, slots=True)
class Decisions:
    """All that was decided and confirmed in a case, by term."""

    made: Mapping[str, TermDecision]
    said: Mapping[str, TermConfirmation]

    def is_agreed_keep(self, term: Term) -> bool:
        """Whether both readers want a term kept."""
        return self.is_lifted(term.id) and not term.registered

    def find_answer_to_keep(self, term: str) -> TermConfirmation | None:
        """What a second reader said of the Keep that the term with this id has, if it has one."""
        made, said = self.made.get(term), self.said.get(term)
        return (
            said
            if made and said and not made.take_out and said.saw == derive_id(made.change)
            else None
        )

    def is_lifted(self, term: str) -> bool:
        """Whether an agreed Keep has ended whatever hid the term with this id."""
        said = self.find_answer_to_keep(term)
        return said is not None and said.agreed

    def find_hiding(self, term: str) -> TermDecision | None:
        """The decision that hides the term with this id. One that binds outlasts a waiting Keep."""
        made = self.made.get(term)
        return (
            made
            if made and (made.take_out or (made.binds_since and not self.is_lifted(term)))
            else None
        )

    def find_binding(self, term: str) -> TermDecision | None:
        """That decision, if it binds."""
        made = self.find_hiding(term)
        return made if made and made.binds_since else None

    def choose_state(self, term: Term, now: ProposalState, *, with_row: bool) -> ProposalState:
        """The state for a mark that no person decided; ``with_row`` if its row is taken out."""
        if term.id not in self.made:
            return _OUT if with_row else _OPEN
        if self.is_agreed_keep(term):
            return _KEPT
        return _OUT if now is _OUT or self.find_hiding(term.id) else _OPEN

    def list_read_sentences(self, term: Term) -> Collection[str]:
        """The keys of the sentences that an agreed Keep covers."""
        return (self.said[term.id].sentences or ()) if self.is_agreed_keep(term) else ()

    def is_waiting_keep(self, term: Term) -> bool:
        """Whether an officer wants a term kept, and no second reader has agreed."""
        made = self.made.get(term.id)
        return made is not None and not made.take_out and not self.is_agreed_keep(term)


@dataclass(frozen=True)
class Row:
    """One person, place, body or value; or all numbers of one kind.

    Such a row has one more term, without marks, which stands for the kind itself.
    """

    key: RowKey
    terms: Sequence[Term]
    decisions: Decisions

    @cached_property
    def id(self) -> str:
        """It changes with the row's label."""
        return derive_id(*map(str, self.key))

    @property
    def label(self) -> str:
        """What copies write for it, if it has a label of its own."""
        return self.key.name if self.key.owner in {Owner.ENTRY, Owner.LABEL} else ""

    @cached_property
    def category(self) -> str:
        """Its kind; of a registered person with an address, the person's."""
        kinds = [one.category for one in self.terms]
        return next((one for one in kinds if one in NAMED), kinds[0])

    @property
    def section(self) -> Section:
        """Where the table lists it."""
        return next(name for name, its in _SECTIONS.items() if self.category in its)

    @property
    def registered(self) -> bool:
        """Whether the register matches it."""
        return any(one.registered for one in self.terms)

    @cached_property
    def counts(self) -> Counter[ProposalState]:
        """Its marks by their state."""
        counts: Counter[ProposalState] = Counter()
        for term in self.terms:
            for one in term.marks:
                counts[one.state] += one.many
        return counts

    @cached_property
    def made(self) -> list[TermDecision]:
        """The decisions on its terms, the newest first."""
        found = (self.decisions.made.get(one.id) for one in self.terms)
        return sorted(filter(None, found), key=lambda one: one.decided_at, reverse=True)

    @property
    def own_terms(self) -> list[Term]:
        """The terms on which a decision on the whole row is recorded."""
        if self.key.owner is not Owner.KIND:
            return list(self.terms)
        return [
            one
            for one in self.terms
            if not one.written
            or one.id in self.decisions.made
            or any(marks.key.detector == BY_HAND for marks in one.marks)
        ]

    @cached_property
    def takes_new(self) -> bool:
        """Whether its terms that nobody has decided are taken out."""
        if self.key.owner is Owner.KIND:
            return self.terms[-1].id in self.decisions.made
        return any(one.take_out for one in self.made)

    @cached_property
    def state(self) -> RowState:
        """By its decisions; where there are none, by what was decided on the pages."""
        made = self.decisions.made
        if any(m.state is _OPEN for t in self.terms if t.id not in made for m in t.marks):
            return RowState.TAKEN_OUT if self.takes_new else RowState.OPEN
        on_pages = self.counts[_KEPT] and not self.counts[_OUT]
        kept = not any(one.take_out for one in self.made) if self.made else on_pages
        return RowState.KEPT if kept else RowState.TAKEN_OUT

    @property
    def version(self) -> str:
        """What a change names, so that nobody decides on another state than they were shown."""
        return derive_id(self.id, sorted({one.change for one in self.made}))

    @property
    def authors(self) -> set[str]:
        """Whose decision it is. None of them may confirm it."""
        on_pages = (one.decided_by for term in self.terms for one in term.marks)
        return ({one.decided_by for one in self.made} or set(on_pages)) - {"", FOR_CASE}

    @property
    def sealed_role(self) -> bytes:
        """The role that it was last given."""
        return next((one.sealed_role for one in self.made if one.sealed_role), b"")

    @cached_property
    def confirmation(self) -> TermConfirmation | None:
        """What a second reader said of it as it stands. A form met since asks nobody again."""
        said = {
            term.id: one
            for term in self.terms
            if (one := self.decisions.said.get(term.id)) and one.saw == self.describe(term)
        }
        if self.state is RowState.OPEN or any(one.id not in said for one in self.made):
            return None
        return min(said.values(), key=lambda one: one.agreed, default=None)

    @property
    def waits_for_officer(self) -> bool:
        """Whether it is undecided, or its second reader disagrees."""
        said = self.confirmation
        return self.state is RowState.OPEN or (said is not None and not said.agreed)

    @property
    def waits_for_second_reader(self) -> bool:
        """Whether it is decided, and no second reader has spoken."""
        return self.state is not RowState.OPEN and self.confirmation is None

    @property
    def is_plain_take_out(self) -> bool:
        """Whether it only hides words, so that a second reader may confirm it along with others.

        It does more if a place is kept, if recipients are to read a typed role, or if it gives
        words to a registered person who might then read them. A picture has to be seen.
        """
        if self.state is not RowState.TAKEN_OUT or self.category == PICTURE or self.sealed_role:
            return False
        if self.counts[_KEPT] or any(not decision.take_out for decision in self.made):
            return False
        keys = (marks.key for term in self.terms for marks in term.marks)
        is_claimed = self.key.doubt or any(is_given(key.detector, key.entry) for key in keys)
        return not (self.key.owner is Owner.ENTRY and is_claimed)

    def list_unanswered(self) -> list[Marks]:
        """Its undecided names that may be more than one person's."""
        every = (one for term in self.terms for one in term.marks)
        return [one for one in every if one.state is _OPEN and is_uncertain(one.key.label)]

    def describe(self, term: Term) -> str:
        """A hash of what a second reader confirms of one of its terms."""
        made = self.decisions.made.get(term.id)
        if made and not made.take_out:
            return derive_id(made.change)
        return derive_id(made and made.change, self.label, str(self.state))

    def follow(self, term: Term, now: ProposalState) -> ProposalState:
        """The state for a mark of this term that no person decided, and that is so ``now``."""
        return self.decisions.choose_state(term, now, with_row=self.takes_new)


def derive_kind_id(case: str, row: RowKey) -> str:
    """The id of the term that stands for all numbers of a row's kind."""
    return derive_id(case, row.name, row.doubt)


def list_rows(case: str, terms: Iterable[Term], decisions: Decisions) -> list[Row]:
    """The rows of these terms, in the order of meeting.

    A number that is to be kept leaves its kind. A person's kept forms leave those that are out.
    """
    gathered: dict[RowKey, list[Term]] = {}
    for term in terms:
        gathered.setdefault(term.row, []).append(term)
    rows = []
    for key, its in gathered.items():
        made = {one: decisions.made[one.id].take_out for one in its if one.id in decisions.made}
        is_kind = key.owner is Owner.KIND
        apart = [one for one in made if not made[one]] if is_kind or any(made.values()) else []
        rows += [Row(RowKey(Owner.VALUE, one.id, key.doubt), [one], decisions) for one in apart]
        if rest := [one for one in its if one not in apart]:
            kind = [Term(derive_kind_id(case, key), key, key.name)] if is_kind else []
            rows.append(Row(key, [*rest, *kind], decisions))
    return rows
