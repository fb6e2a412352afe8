"""Lets the marks of some documents follow the case's decisions, and stores the words that are out.

A mark that a person decided is never changed here, so it can be an exception. All others are
worked out from today's decisions, so undoing a decision needs nothing more.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import datetime
from functools import cache

from services.redaction.domain.decisions import CERTAIN
from services.redaction.domain.found_names import FileFindings
from services.redaction.domain.hidden_words import HiddenWords, find_hiding_rows
from services.redaction.domain.pictures import PICTURE, SPOT_STATES, make_mark
from services.redaction.domain.records import (
    Edition,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
    Spot,
)
from services.redaction.domain.spans import BY_HAND, SPREAD
from services.redaction.domain.term_records import FOR_CASE, SealedWords, TermDecision
from services.redaction.domain.terms import MarkKey, Marks, Owner, Term
from services.redaction.domain.uncertain_labels import is_uncertain
from services.redaction.handlers.documents.case_files import SEARCHER, is_source
from services.redaction.handlers.documents.labels import open_assigned, with_labels
from services.redaction.handlers.documents.spots import set_spot
from services.redaction.handlers.documents.stored_register import open_register
from services.redaction.handlers.documents.withdrawals import LIVE
from services.redaction.handlers.rules.case_terms import CaseTerms, load_terms
from services.redaction.handlers.rules.taken_words import store_hidden_words
from services.redaction.handlers.rules.word_rules import WordRules, load_word_rules
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_OPEN, _OUT, _KEPT = ProposalState.OPEN, ProposalState.ACCEPTED, ProposalState.REJECTED
_MOST_ASKED = 500  # values in one query


def follow_rules(
    case: str, documents: Collection[str], at: datetime, uow: UnitOfWork, vault: Vault
) -> list[Proposal]:
    """Give the marks that no person decided their state; answers those that changed.

    In a document that was sent on, nothing is reopened or newly kept, and what may no longer be
    kept is taken out. The rest is left ``waiting`` until the document is opened again.
    """
    loaded = load_terms(case, uow, vault, document=documents)
    if not loaded.terms.list_all() and not uow.count(SealedWords, document=tuple(documents)):
        return []
    rules = load_word_rules(case, uow, vault)
    if _note_words(loaded, rules, uow, vault):
        rules = load_word_rules(case, uow, vault)
    wanted, deferred = _plan_following(loaded, rules, uow)
    for row in uow.find(FileFindings, id=sorted(deferred), waiting=False) if deferred else ():
        uow.save(replace(row, waiting=True))
    return [set_for_case(mark, wanted[one], at, uow) for one, mark in find_marks(wanted, uow)]


def _note_words(loaded: CaseTerms, rules: WordRules, uow: UnitOfWork, vault: Vault) -> bool:
    """Bring the stored words of these files up to date; answers whether any changed."""
    found, changed = _list_words(loaded, rules), False
    for key, (_, item) in loaded.files.items():
        if not rules.index_key and is_source(item) and key not in loaded.words:
            continue  # destroyed: its words stay as they are
        before, now = rules.stored.get(key, ()), found[key]
        for old in before:
            new, binds = now.get(old[:2]), rules.decisions.find_binding(old.term)
            # Under a register's label, its bearer would read them in every document.
            if new and not (binds and new.label != old.label and _is_entry(new, loaded, vault)):
                now[old[:2]] = new._replace(chosen=old.chosen)
            elif binds or old.chosen or old.follows_row:
                now[old[:2]] = old._replace(taken=False)
        if set(now.values()) != set(before):
            store_hidden_words(item, now.values(), uow, vault)
            changed = True
    labeller = loaded.terms.labeller
    if changed and labeller.assigned != open_assigned(loaded.record, vault):
        uow.save(with_labels(loaded.record, labeller, vault))  # the words name their rows by them
    return changed


def _is_entry(words: HiddenWords, loaded: CaseTerms, vault: Vault) -> bool:
    return words.given and bool(
        open_register(loaded.record, vault, SEARCHER).register.entry(words.label)
    )


def _list_words(
    loaded: CaseTerms, rules: WordRules
) -> dict[str, dict[tuple[str, str], HiddenWords]]:
    """By file, the words that a person took out there, and those that follow and are not stored."""
    decisions, terms = rules.decisions, loaded.terms.list_all()
    labelled = ((one.id, one.row[1:]) for one in terms if one.row.owner is not Owner.KIND)
    rows = rules.rows.keys() | find_hiding_rows(rules.case, labelled, decisions).keys()
    own = {(item, *one[:2]) for item in loaded.files for one in rules.stored.get(item, ())}
    known = {one[:2] for its in rules.stored.values() for one in its}
    found: dict[str, dict[tuple[str, str], HiddenWords]] = defaultdict(dict)
    for term in (one for one in terms if one.category != PICTURE):
        decided = decisions.find_hiding(term.id) is not None
        follows = decided or (term.id not in decisions.made and term.row[1:] in rows)
        for key, state, by, _ in sorted(term.marks, key=lambda one: one.key.detector in SPREAD):
            name, here = (term.id, key.fingerprint), found[key.item]
            by_person = state is _OUT and by not in {"", FOR_CASE} and key.detector != "register"
            if key.detector in SPREAD:  # it vouches for nothing, or no Undo could take it back
                wanted, taken = (
                    name not in known and bool(decisions.find_binding(term.id)),
                    by_person,
                )
            else:
                is_new = name not in known and (follows or term.id in decisions.said)
                wanted = is_new or (key.item, *name) in own
                taken = by_person or (follows and key.detector != BY_HAND)
            if (wanted or by_person) and not (name in here and here[name].taken):
                words = HiddenWords.of(term, key, loaded.words[key.item].get_words(key))
                here[name] = words._replace(taken=taken)
                known.add(name)
    return found


def _plan_following(
    loaded: CaseTerms, rules: WordRules, uow: UnitOfWork
) -> tuple[dict[Marks, ProposalState], set[str]]:
    """The marks that are to change, with their new states; and the files where some must wait."""
    wanted, deferred = dict[Marks, ProposalState](), set[str]()
    has_copies = cache(lambda item: uow.count(Edition, item=item, state=LIVE))
    for term in loaded.terms.list_all():
        for one in (m for m in term.marks if m.state is _OPEN or m.decided_by == FOR_CASE):
            state = _choose_state(one, term, rules)
            sent_on = loaded.files[one.key.item][0].state is not ReviewState.PROPOSED
            certain = term.registered and one.key.confidence >= CERTAIN
            if certain and one.state is _OUT:
                continue
            if sent_on:
                allowed = _OUT if one.state is _KEPT and state is not _KEPT else one.state
                if allowed is not state:
                    deferred.add(one.key.item)
                state = allowed
            elif (one.state, state) == (_KEPT, _OPEN) and has_copies(one.key.item):
                state = _OUT
            if state is not one.state:
                wanted[one] = state
    return wanted, deferred


def _choose_state(marks: Marks, term: Term, rules: WordRules) -> ProposalState:
    """Words that bind are out under whatever term, unless that was kept since."""
    decisions = rules.decisions
    state = decisions.choose_state(term, marks.state, with_row=term.row[1:] in rules.rows)
    if is_uncertain(marks.key.label) and marks.state is _OPEN:
        return _OPEN if state is _OUT else state  # each place has its own answer
    if state is _OUT or not (found := rules.find_for_mark(marks.key, term)):
        return state
    assert found.binds_since is not None
    is_newer = state is _KEPT and decisions.made[term.id].decided_at > found.binds_since
    return _KEPT if is_newer else _OUT


def set_for_case(mark: Proposal, state: ProposalState, at: datetime, uow: UnitOfWork) -> Proposal:
    """Give a mark or a picture a state as nobody's own work, and answer it as it is then."""
    by, when = ("", None) if state is _OPEN else (FOR_CASE, at)
    decided = replace(mark, state=state, decided_by=by, decided_at=when)
    if mark.category == PICTURE:
        set_spot(uow.get(Spot, mark.id), SPOT_STATES[state], FOR_CASE, at, uow)
    else:
        uow.save(decided)
    return decided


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
            set_for_case(mark, _OUT, at, uow)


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
