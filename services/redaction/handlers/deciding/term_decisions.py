"""Decisions that hold for the whole case: recording them, and letting every mark follow them.

A mark that a person decided is never changed by following, so it can be an exception. All others
are worked out from today's decisions, so undoing a decision needs nothing more.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cache
from typing import Any

from services.redaction.domain.authorship import PARTNERSHIP
from services.redaction.domain.case_table import Row
from services.redaction.domain.decisions import CERTAIN
from services.redaction.domain.pictures import PICTURE, SPOT_STATES, make_mark
from services.redaction.domain.records import (
    Edition,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
    Spot,
)
from services.redaction.domain.spans import BY_HAND
from services.redaction.domain.term_records import FOR_CASE, TermConfirmation, TermDecision
from services.redaction.domain.terms import MarkKey, Marks, Owner, Term
from services.redaction.domain.workbench_records import CaseDecision
from services.redaction.handlers.approving.decision_hashes import is_as_approved
from services.redaction.handlers.approving.outdated_copies import withdraw_showing_more
from services.redaction.handlers.approving.withdrawals import LIVE, withdraw_for_approval
from services.redaction.handlers.deciding.case_terms import CaseTerms, load_decisions, load_terms
from services.redaction.handlers.deciding.proposals import set_spot
from services.redaction.handlers.deciding.role_changes import note_roles
from services.redaction.handlers.reading.found_names import announce_names
from shared.domain.audience import AudienceKind
from shared.ports.clock import Clock
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed_text import ignore_destroyed_key

_OPEN, _OUT, _KEPT = ProposalState.OPEN, ProposalState.ACCEPTED, ProposalState.REJECTED
_MOST_ASKED = 500  # values in one query


@dataclass(frozen=True, slots=True)
class Deciding:
    """One officer's ``change`` on its way; ``uow`` notes what an undo must put back."""

    change: str
    person: str
    at: datetime
    uow: UnitOfWork

    def record(
        self, case: CaseTerms, terms: Iterable[Term], *, take_out: bool, role: bytes | None = None
    ) -> None:
        """Decide terms for the whole case. Without ``role``, each keeps the one that it has."""
        for term in terms:
            known = case.decisions.made.get(term.id)
            sealed = role if role is not None else known.sealed_role if known else b""
            (self.uow.save if known else self.uow.add)(
                TermDecision(
                    term.id, case.record.id, take_out, self.change, self.person, self.at, sealed
                )
            )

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
                _set_for_case(mark, _OUT, self.at, self.uow)
                changed.add(mark.document)
        if take_out:
            values = {one.key.fingerprint for term in terms for one in term.marks}
            for one in self.uow.find(CaseDecision, case=case.record.id, take_out=False):
                if one.fingerprint in values:
                    self.uow.remove(CaseDecision, one.id)
            self._end_unlisted_keeps(case)
            _act_on_changes(case.record.id, changed, self.uow)

    def _end_unlisted_keeps(self, case: CaseTerms) -> None:
        """When a Keep ends, so do those of words that no document under review has.

        They may be forms of the same person. No row shows them, so nobody could end them.
        """
        listed = {one.id for one in case.terms.list_all()}
        for one in self.uow.find(TermDecision, case=case.record.id, take_out=False):
            if one.id not in listed:
                self.uow.remove(TermDecision, one.id)

    def list_kept_everywhere(self, case: CaseTerms, terms: Iterable[Term]) -> list[Term]:
        """Those of the terms that the API's Keep ``everywhere`` still keeps in later documents."""
        kept = self.uow.tally(CaseDecision, ("fingerprint",), case=case.record.id, take_out=False)
        return [t for t in terms if kept and any((m.key.fingerprint,) in kept for m in t.marks)]

    def record_from_page(
        self,
        review: Review,
        marks: Mapping[Proposal, ProposalState],
        load: Callable[[str], CaseTerms],
        *,
        for_case: bool,
    ) -> None:
        """Let what was just decided about ``marks``, each given with its state before, spread.

        Unless it was said to be ``for_case``, only a first decision does, once it covers all of a
        term in its document. A mark that is reopened takes its officer's decision with it.
        """
        here = load(review.id)
        wanted: dict[bool, dict[str, Term]] = {True: {}, False: {}}
        for mark, before in marks.items():
            term = here.terms.find(mark)
            if term is None or mark.detector == BY_HAND:
                continue
            known, take_out = here.decisions.made.get(term.id), mark.state is _OUT
            if mark.state is _OPEN:
                if known and known.decided_by == self.person:
                    self.uow.remove(TermDecision, term.id)
                continue
            whole = all(one.state is mark.state for one in term.marks)
            first = before is _OPEN and known is None and whole
            news = for_case and (known is None or known.take_out is not take_out)
            if (first or news) and _may_spread(term, review, take_out=take_out):
                wanted[take_out][term.id] = term
        for take_out, terms in wanted.items():
            reversed_ids = terms.keys() & here.decisions.made.keys()
            if take_out and for_case:
                reversed_ids |= {one.id for one in self.list_kept_everywhere(here, terms.values())}
            if reversed_ids:
                every = load("")
                same = _list_reversed(every.rows, reversed_ids, take_out=take_out)
                self.reverse(every, same, take_out=take_out)
                terms.update((one.id, one) for one in same)
            self.record(here, terms.values(), take_out=take_out)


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


def has_decisions(case: str, uow: UnitOfWork) -> bool:
    """Whether any mark of a case could follow a decision, or does, or any row was confirmed."""
    return bool(
        uow.find(TermDecision, case=case, limit=1)
        or uow.find(TermConfirmation, case=case, limit=1)
        or uow.find(Proposal, case=case, decided_by=FOR_CASE, limit=1)
        or uow.find(Spot, case=case, decided_by=FOR_CASE, limit=1)
    )


def follow_decisions(
    case: str, at: datetime, uow: UnitOfWork, vault: Vault, known: CaseTerms | None = None
) -> int:
    """Give the marks that no person decided the state that the case's decisions give them.

    In a document that was sent on, nothing is reopened or newly kept, and what may no longer be
    kept is taken out: its copies are withdrawn, as are those of one that was sent back. ``known``
    are the case's terms, if no mark or label changed since they were loaded. Returns how many
    marks changed. Roles that begin or cease to hold are announced.
    """
    if not has_decisions(case, uow):
        note_roles(case, (), uow)
        return 0
    if known:
        loaded = replace(known, decisions=load_decisions(case, uow))
    else:
        loaded = load_terms(case, uow, vault, to_follow=True)
    note_roles(case, loaded.rows, uow)
    wanted = _plan_following(loaded, uow)
    changed = find_marks(wanted, uow)
    for one, mark in changed:
        _set_for_case(mark, wanted[one], at, uow)
    _act_on_changes(case, {mark.document for _, mark in changed}, uow)
    return len(changed)


def end_outdated_keeps(review: Review, at: datetime, uow: UnitOfWork, vault: Vault) -> None:
    """Take out what a new version inherited as kept, if its row was taken out since that Keep.

    The table cannot reach a document while it is corrected or read again. Words of the register
    are never kept as a row, so their Keeps are exceptions and stay.
    """
    inherits = review.replaces or review.version > 1
    kept = uow.find(Proposal, document=review.id, state=_KEPT) if inherits else []
    if not kept or not uow.find(TermDecision, case=review.case, take_out=True, limit=1):
        return
    case = load_terms(review.case, uow, vault)
    latest = {
        term.id: case.decisions.made.get(term.id, row.made[0])
        for row in case.rows
        if row.made and not row.registered
        for term in row.terms
    }
    for mark in kept:
        term = case.terms.find(mark) if mark.detector != BY_HAND else None
        made = latest.get(term.id) if term else None
        if made and made.take_out and mark.decided_at and mark.decided_at < made.decided_at:
            _set_for_case(mark, _OUT, at, uow)


def _plan_following(loaded: CaseTerms, uow: UnitOfWork) -> dict[Marks, ProposalState]:
    """The marks that are to change, each with its new state."""
    wanted: dict[Marks, ProposalState] = {}
    has_copies = cache(lambda item: uow.count(Edition, item=item, state=LIVE))
    for row in loaded.rows:
        for term in row.terms:
            for one in term.marks:
                if one.state is _OPEN or one.decided_by == FOR_CASE:
                    state = row.follow(term, one.state)
                    sent_on = loaded.files[one.key.item][0].state is not ReviewState.PROPOSED
                    certain = term.registered and one.key.confidence >= CERTAIN
                    if sent_on or (certain and one.state is _OUT):
                        state = _OUT if one.state is _KEPT and state is not _KEPT else one.state
                    elif (one.state, state) == (_KEPT, _OPEN) and has_copies(one.key.item):
                        state = _OUT
                    if state is not one.state:
                        wanted[one] = state
    return wanted


def _set_for_case(mark: Proposal, state: ProposalState, at: datetime, uow: UnitOfWork) -> None:
    if mark.category == PICTURE:
        set_spot(uow.get(Spot, mark.id), SPOT_STATES[state], FOR_CASE, at, uow)
    else:
        by, when = ("", None) if state is _OPEN else (FOR_CASE, at)
        uow.save(replace(mark, state=state, decided_by=by, decided_at=when))


def follow_if_undecided(
    case: str, units: UnitOfWorkFactory, vault: Vault, clock: Clock, **where: Any
) -> None:
    """Let what was proposed since the last decision follow, if anything is open ``where``."""

    def follow() -> None:
        if uow.find(Proposal, case=case, state=_OPEN, limit=1, **where):
            follow_decisions(case, clock.now(), uow, vault)

    with ignore_destroyed_key():
        commit_with_retry(follow, uow := units())


def find_marks(marks: Collection[Marks], uow: UnitOfWork) -> list[tuple[Marks, Proposal]]:
    """The proposals that these stand for, and the spots as marks."""
    wanted = {one[:3]: one for one in marks}
    values = sorted({one.key.fingerprint for one in marks})
    items, states = {one.key.item for one in marks}, {one.state for one in marks}

    def find() -> Iterator[Proposal]:
        for at in range(0, len(values), _MOST_ASKED):
            some = values[at : at + _MOST_ASKED]
            yield from uow.find(Proposal, fingerprint=some, item=items, state=states)
        if shown := {one.key.item for one in marks if one.key.category == PICTURE}:
            yield from map(make_mark, uow.find(Spot, item=shown))

    found = ((wanted.get((MarkKey.of(one), one.state, one.decided_by)), one) for one in find())
    return [(its, one) for its, one in found if its]


def _act_on_changes(case: str, documents: Collection[str], uow: UnitOfWork) -> None:
    """Withdraw the copies that the changed marks outdate, and have their words sought again."""
    if not documents:
        return
    for review in uow.find(Review, id=tuple(documents), state=ReviewState.SUBMITTED):
        uow.save(review)  # an approval from an earlier look is then refused
        live = uow.find(Edition, document=review.id, state=LIVE)
        withdraw_for_approval([one for one in live if not is_as_approved(one, uow)], uow)
    withdraw_showing_more(case, documents, uow)
    announce_names(case, min(documents), uow)


def withdraw_unasked(before: CaseTerms, uow: UnitOfWork) -> None:
    """Withdraw relatives' copies with a person's Keep that was agreed ``before``, and is not now.

    The agreement spared the second reader their question about it.
    """
    now = load_decisions(before.record.id, uow)
    items = {
        one.key.item
        for term in before.terms.list_all()
        if before.decisions.is_agreed_keep(term) and not now.is_agreed_keep(term)
        for one in term.marks
        if one.state is _KEPT and one.decided_by != FOR_CASE
    }
    live = uow.find(Edition, item=tuple(items), state=LIVE) if items else []
    theirs = [one for one in live if one.audience.startswith(AudienceKind.FAMILY)]
    withdraw_for_approval(theirs, uow)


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


def list_kept_marks(review: Review, uow: UnitOfWork, vault: Vault) -> tuple[set[str], set[str]]:
    """The ids of a document's marks whose Keep both readers agreed, and whose Keep waits."""
    if not uow.find(TermDecision, case=review.case, take_out=False, limit=1):
        return set(), set()
    here = load_terms(review.case, uow, vault, document=review.id)
    marks = uow.find(Proposal, item=tuple(here.files))
    terms = [(one.id, term) for one in marks if (term := here.terms.find(one))]
    return (
        {key for key, term in terms if here.decisions.is_agreed_keep(term)},
        {key for key, term in terms if here.decisions.is_waiting_keep(term)},
    )
