"""Records the decisions that hold for the whole case; ``rules`` lets every mark follow them."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from services.redaction.domain.case_table.rows import Row
from services.redaction.domain.case_table.terms import Owner, Term
from services.redaction.domain.marks.term_records import FOR_CASE, TermDecision
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import (
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.domain.spans import BY_HAND
from services.redaction.handlers.rules.case_table.case_terms import CaseTerms, load_terms
from services.redaction.handlers.rules.case_table.following import find_marks, set_for_case
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_OPEN, _OUT, _KEPT = ProposalState.OPEN, ProposalState.ACCEPTED, ProposalState.REJECTED


@dataclass(frozen=True, slots=True)
class Deciding:
    """One officer's ``change`` on its way; ``uow`` notes what an undo must put back."""

    change: str
    person: str
    at: datetime
    uow: UnitOfWork

    def record(
        self,
        case: CaseTerms,
        terms: Iterable[Term],
        *,
        take_out: bool,
        role: bytes | None = None,
        binds: bool = True,
        from_all: bool = False,
    ) -> None:
        """Decide terms for the whole case. Without ``role``, each keeps the one that it has.

        What binds goes on doing so, also while a Keep waits for its second reader.
        """
        since = self.at if take_out and binds else None
        for term in terms:
            known, bound = case.decisions.made.get(term.id), case.decisions.find_binding(term.id)
            sealed = role if role is not None else known.sealed_role if known else b""
            (self.uow.save if known else self.uow.add)(
                TermDecision(
                    term.id, case.record.id, take_out, self.change, self.person, self.at, sealed,
                    binds_since=bound.binds_since if bound else since,
                    from_all=(take_out and from_all) or (bound.from_all if bound else None),
                    confirmed=bound.confirmed if bound else None,
                )
            )  # fmt: skip

    def reverse(self, case: CaseTerms, terms: Sequence[Term], *, take_out: bool) -> None:
        """Let the marks that people decided the other way follow the case again.

        They were no exceptions: they agreed with the decision that is being reversed.
        """
        was = _KEPT if take_out else _OUT
        marks = [
            one
            for term in terms
            for one in term.marks
            if one.state is was and one.decided_by and one.key.detector != BY_HAND
        ]
        changed = set()
        for _, mark in find_marks(marks, self.uow):
            if take_out or case.files[mark.item][0].state is ReviewState.PROPOSED:
                set_for_case(mark, _OUT, self.at, self.uow)
                changed.add(mark.document)
        for review in self.uow.find(Review, id=changed, state=ReviewState.SUBMITTED):
            self.uow.save(review)  # an approval from an earlier look is then refused
        if take_out:
            self._end_unlisted_keeps(case)

    def _end_unlisted_keeps(self, case: CaseTerms) -> None:
        """When a Keep ends, so do those of words that no document under review has.

        They may be forms of the same person. No row shows them, so nobody could end them.
        """
        listed = {one.id for one in case.terms.list_all()}
        for one in self.uow.find(TermDecision, case=case.record.id, take_out=False):
            if one.id not in listed and not case.decisions.find_binding(one.id):
                self.uow.remove(TermDecision, one.id)

    def record_from_page(
        self,
        review: Review,
        marks: Mapping[Proposal, ProposalState],
        load: Callable[[str], CaseTerms],
        *,
        for_case: bool,
        from_all: bool = False,
    ) -> None:
        """Let what was just decided about ``marks``, each given with its state before, spread.

        What was said to be ``for_case`` binds. Otherwise only a first decision spreads, once it
        covers all of a term in its document. A mark that is reopened takes its officer's decision
        with it, unless that was confirmed.
        """
        here = load(review.id)
        wanted: dict[bool, dict[str, Term]] = {True: {}, False: {}}
        for mark, before in marks.items():
            term = here.terms.find(mark)
            if term is None or (mark.detector == BY_HAND and not for_case):
                continue
            known, take_out = here.decisions.made.get(term.id), mark.state is _OUT
            if mark.state is _OPEN:
                if known and known.decided_by == self.person and not known.confirmed:
                    self.uow.remove(TermDecision, term.id)
                continue
            whole = all(one.state is mark.state for one in term.marks)
            first = before is _OPEN and known is None and whole
            news = for_case and is_news(known, take_out=take_out, from_all=from_all)
            if (first or news) and (
                _may_spread(term, review, take_out=take_out) or (from_all and take_out)
            ):
                wanted[take_out][term.id] = term
        for take_out, terms in wanted.items():
            made = here.decisions.made
            if turned := {
                key for key in terms if key in made and made[key].take_out is not take_out
            }:
                every = load("")
                same = _list_reversed(every.rows, turned, take_out=take_out)
                self.reverse(every, same, take_out=take_out)
                terms.update((one.id, one) for one in same)
            self.record(here, terms.values(), take_out=take_out, binds=for_case, from_all=from_all)


def is_news(known: TermDecision | None, *, take_out: bool, from_all: bool = False) -> bool:
    """Whether a decision for the whole case says more than the one that a term has."""
    if known is None or known.take_out is not take_out:
        return True
    return take_out and (not known.binds_since or (from_all and not known.from_all))


def _list_reversed(rows: Iterable[Row], ids: Collection[str], *, take_out: bool) -> list[Term]:
    """These terms. Somebody who was kept is taken out in all their forms."""
    found: list[Term] = []
    for row in rows:
        named = [one for one in row.terms if one.id in ids]
        whole = named and take_out and row.key.owner is Owner.LABEL
        found += row.terms if whole else named
    return found


def _may_spread(term: Term, review: Review, *, take_out: bool) -> bool:
    """Whether "Hope" is the child is said of one sentence, and a letter's Keep of one reader."""
    if term.registered:
        return take_out and not term.row.doubt
    return take_out or review.agency != PARTNERSHIP


def find_deciders(marks: Sequence[Proposal], uow: UnitOfWork, vault: Vault) -> dict[str, str]:
    """By the id of each of these marks that follows the case, the officer whom it follows."""
    if not (following := [one for one in marks if one.decided_by == FOR_CASE]):
        return {}
    case = load_terms(following[0].case, uow, vault)
    by_term = {
        term: case.decisions.made.get(term.id, row.made[0]).decided_by
        for row in case.rows
        if row.made
        for term in row.terms
    }
    terms = ((one.id, case.terms.find(one)) for one in following)
    return {key: by_term[term] for key, term in terms if term and term in by_term}
