"""Makes marks follow the case's decisions, and stores the words taken out.

A mark that a person decided is never changed by following, so it can be an exception to its row.
All other marks are worked out from today's decisions, so undoing a decision needs nothing more.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from functools import cache
from itertools import batched
from typing import NamedTuple

from services.redaction.domain.case_table.hidden_words import (
    HiddenWords,
    RowName,
    WordsId,
    find_hiding_rows,
)
from services.redaction.domain.case_table.rows import Decisions
from services.redaction.domain.case_table.terms import MarkKey, Marks, Owner, Term
from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.marks.decisions import CERTAIN, is_unasked
from services.redaction.domain.marks.pictures import PICTURE, SPOT_STATES, make_mark
from services.redaction.domain.marks.term_records import FOR_CASE, TermDecision
from services.redaction.domain.names.uncertain_labels import is_uncertain
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import (
    Edition,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
    Spot,
)
from services.redaction.domain.spans import BY_HAND, SPREAD
from services.redaction.handlers.documents.case_files import SEARCHER, is_source
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.labels import open_assigned, with_labels
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.documents.spots import set_spot
from services.redaction.handlers.rules.case_table.case_terms import CaseTerms, load_terms
from services.redaction.handlers.rules.case_table.taken_words import store_hidden_words
from services.redaction.handlers.rules.case_table.term_index import list_unfollowed, note_followed
from services.redaction.handlers.rules.case_table.word_rules import WordRules, load_word_rules
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_OPEN = ProposalState.OPEN
_OUT = ProposalState.ACCEPTED
_KEPT = ProposalState.REJECTED
_VALUES_PER_QUERY = 500

_WordsById = dict[WordsId, HiddenWords]


class _Plan(NamedTuple):
    """The marks that are to change, and the ids of the files in which a change has to wait."""

    new_states: dict[Marks, ProposalState]
    waiting_files: set[str]


def follow_rules(
    case: str, documents: Collection[str], at: datetime, uow: UnitOfWork, vault: Vault
) -> tuple[set[str], list[Proposal]]:
    """Set the state of each mark that no person decided, wherever it may be out of date.

    That is in these documents, and in those with a term or row about which anything was decided
    since they last followed. Return all those documents, and the marks that changed.

    In a document that was sent on, nothing is reopened or shown again, and what may no longer be
    kept is taken out. Its file is noted as ``waiting`` until the document is opened again.
    """
    followed: set[str] = set()
    changed: list[Proposal] = []
    rules = load_word_rules(case, uow, vault)
    due = list_unfollowed(rules, uow, vault).union(documents)
    while due:
        loaded = load_terms(case, uow, vault, document=due)
        has_new_words = _update_stored_words(loaded, rules, uow, vault)
        if has_new_words:
            rules = load_word_rules(case, uow, vault)
        changed += _set_states(loaded, rules, at, uow)
        note_followed(due, loaded, rules, uow, vault)
        followed |= due
        # The words that were just stored may take a row out, which other documents have too.
        due = list_unfollowed(rules, uow, vault) - due if has_new_words else set()
    return followed, changed


def _set_states(
    loaded: CaseTerms, rules: WordRules, at: datetime, uow: UnitOfWork
) -> list[Proposal]:
    plan = _plan_following(loaded, rules, uow)
    if plan.waiting_files:
        for findings in uow.find(FileFindings, id=sorted(plan.waiting_files), waiting=False):
            uow.save(replace(findings, waiting=True))

    changed = []
    for marks, proposal in find_marks(plan.new_states, uow):
        changed.append(set_for_case(proposal, plan.new_states[marks], at, uow))
    return changed


def _update_stored_words(
    loaded: CaseTerms, rules: WordRules, uow: UnitOfWork, vault: Vault
) -> bool:
    """Bring the stored words of the loaded files up to date, and return whether any changed."""
    words_by_file = _list_words_to_store(loaded, rules)
    sources_are_destroyed = not rules.index_key
    changed = False
    for _review, item in loaded.files.values():
        if sources_are_destroyed and is_source(item) and item.id not in loaded.words:
            # Its marks cannot be read any more, so its stored words are all that is left of them.
            continue
        stored = rules.stored.get(item.id, ())
        updated = _merge_with_stored(words_by_file[item.id], stored, loaded, rules, vault)
        if set(updated) != set(stored):
            store_hidden_words(item, updated, uow, vault)
            changed = True

    # Stored words name their rows by label, so the labels that were just given must be stored too.
    labeller = loaded.terms.labeller
    if changed and labeller.assigned != open_assigned(loaded.record, vault):
        uow.save(with_labels(loaded.record, labeller, vault))
    return changed


def _merge_with_stored(
    from_marks: _WordsById,
    stored: Iterable[HiddenWords],
    loaded: CaseTerms,
    rules: WordRules,
    vault: Vault,
) -> list[HiddenWords]:
    """Return a file's words: those of its present marks, and the stored ones that must last."""
    merged = dict(from_marks)
    for old in stored:
        new = merged.get(old.id)
        binds = rules.decisions.find_binding(old.term) is not None
        if new and binds and new.label != old.label and _has_register_label(new, loaded, vault):
            # Under a label of the register, the person with that label would read the words in
            # every document. So they keep the label under which they were hidden.
            merged[old.id] = old._replace(taken=False)
        elif new:
            merged[old.id] = new._replace(chosen=old.chosen)
        elif binds or old.chosen or old.follows_row:
            # They have no mark here, but a decision on their term or row can still hide them.
            merged[old.id] = old._replace(taken=False)
    return list(merged.values())


def _has_register_label(words: HiddenWords, loaded: CaseTerms, vault: Vault) -> bool:
    """Return whether a person gave these words the label of somebody on the register."""
    if not words.given:
        return False
    register = open_register(loaded.record, vault, SEARCHER).register
    return register.entry(words.label) is not None


def _list_words_to_store(loaded: CaseTerms, rules: WordRules) -> Mapping[str, _WordsById]:
    """Return, by file id, the words that the file's present marks give the case.

    Words that a person took out are stored with each file in which they did so. Words that only
    follow a decision are stored once for the case, with the first file in which they are met.
    """
    terms = loaded.terms.list_all()
    hiding_rows = _list_hiding_rows(terms, rules)
    stored_in_file = {
        item_id: {words.id for words in rules.stored.get(item_id, ())} for item_id in loaded.files
    }
    stored_in_case = set(rules.stored_ids)

    found: dict[str, _WordsById] = defaultdict(dict)
    for term in terms:
        if term.category == PICTURE:
            continue
        is_hidden = _is_hidden_by_decision(term, hiding_rows, rules.decisions)
        # The marks that a search added come last, so that the words are stored from the others.
        for marks in sorted(term.marks, key=lambda marks: marks.key.detector in SPREAD):
            key = marks.key
            words_id = (term.id, key.fingerprint)
            is_new = words_id not in stored_in_case

            if _is_taken_out_by_person(marks):
                must_store = True
                taken = True
            elif key.detector in SPREAD:
                # A search added this mark because of words elsewhere. If it counted as taken out
                # itself, it would keep those words hidden, and no Undo could take them back.
                must_store = is_new and rules.decisions.find_binding(term.id) is not None
                taken = False
            else:
                is_judged = is_hidden or term.id in rules.decisions.said
                must_store = (is_new and is_judged) or words_id in stored_in_file[key.item]
                taken = is_hidden and key.detector != BY_HAND

            earlier = found[key.item].get(words_id)
            if must_store and not (earlier and earlier.taken):
                written = loaded.words[key.item].get_words(key)
                found[key.item][words_id] = HiddenWords.of(term, key, written)._replace(taken=taken)
                stored_in_case.add(words_id)
    return found


def _list_hiding_rows(terms: Iterable[Term], rules: WordRules) -> set[RowName]:
    """Return the rows that take their new forms out, counting terms that are not stored yet."""
    term_rows = [(term.id, _name_row(term)) for term in terms if term.row.owner is not Owner.KIND]
    return rules.rows.keys() | find_hiding_rows(rules.case, term_rows, rules.decisions).keys()


def _name_row(term: Term) -> RowName:
    return term.row.name, term.row.doubt


def _is_hidden_by_decision(
    term: Term, hiding_rows: Collection[RowName], decisions: Decisions
) -> bool:
    """Return whether a term's own decision hides it or, if it has none, that on its row does."""
    if term.id in decisions.made:
        return decisions.find_hiding(term.id) is not None
    return _name_row(term) in hiding_rows


def _is_taken_out_by_person(marks: Marks) -> bool:
    """Return whether a person took these marks out. The register has its own matches' words."""
    is_own_work = marks.decided_by not in {"", FOR_CASE}
    return marks.state is _OUT and is_own_work and marks.key.detector != "register"


def _plan_following(loaded: CaseTerms, rules: WordRules, uow: UnitOfWork) -> _Plan:
    """Work out the new state of each mark that no person decided."""

    @cache
    def has_copies(item_id: str) -> bool:
        return uow.count(Edition, item=item_id, state=LIVE) > 0

    open_papers = list_open_papers(loaded, uow)
    plan = _Plan(new_states={}, waiting_files=set())
    for term in loaded.terms.list_all():
        for marks in term.marks:
            is_line = term.category != PICTURE and marks.key.item in open_papers
            if is_line or not _follows_case(marks, term, rules.decisions):
                continue
            review, item = loaded.files[marks.key.item]
            wanted = _choose_state(marks, term, rules)
            is_sent_on = review.state is not ReviewState.PROPOSED
            if is_sent_on:
                binds = rules.decisions.find_binding(term.id) is not None
                state = _limit_after_sending_on(marks.state, wanted, binds=binds)
                if state is not wanted:
                    plan.waiting_files.add(item.id)
            elif marks.state is _KEPT and wanted is _OPEN and has_copies(item.id):
                # Its copies show the words, and an undecided mark would not close them.
                state = _OUT
            else:
                state = wanted
            if state is not marks.state:
                plan.new_states[marks] = state
    return plan


def list_open_papers(loaded: CaseTerms, uow: UnitOfWork) -> set[str]:
    """Return the ids of the files whose marks an officer answers on the paper's own page."""
    return {
        item.id
        for review, item in loaded.files.values()
        if review.agency == PARTNERSHIP and review.state is ReviewState.PROPOSED
        if is_paper_file(item, uow)
    }


def _follows_case(marks: Marks, term: Term, decisions: Decisions) -> bool:
    """Return whether the case's decisions set the state of these marks.

    They do not if a person decided the marks, or if a certain match of the register is out. Marks
    that were taken out unasked stay so until their own term is decided.
    """
    if is_unasked(marks.key, marks.state, marks.decided_by):
        return term.id in decisions.made
    is_certain_match = term.registered and marks.key.confidence >= CERTAIN
    if is_certain_match and marks.state is _OUT:
        return False
    return marks.state is _OPEN or marks.decided_by == FOR_CASE


def _limit_after_sending_on(
    present: ProposalState, wanted: ProposalState, *, binds: bool
) -> ProposalState:
    """Return the state for a mark of a document that was sent on. No redaction ends there."""
    if present is _OPEN and (binds or wanted is _KEPT):
        # As with a name, a redaction that does not hold for the whole case only pauses its copies.
        return wanted
    if present is _KEPT and wanted is not _KEPT:
        return _OUT
    return present


def _choose_state(marks: Marks, term: Term, rules: WordRules) -> ProposalState:
    """Return the state that today's decisions give these marks.

    Words that hold for the case are out even if they were decided as another term, unless this
    term was kept since.
    """
    decisions = rules.decisions
    state = decisions.choose_state(term, marks.state, with_row=_name_row(term) in rules.rows)
    if is_uncertain(marks.key.label) and marks.state is _OPEN:
        # "Who is this?" is answered for each place, so taking the row out does not answer it.
        return _OPEN if state is _OUT else state
    if state is _OUT:
        return state
    if term.same_day and term.id not in decisions.made and decisions.find_hiding(term.same_day):
        # Whoever hides the dates that equal a birth hides the birth. A Keep of them says nothing.
        return _OUT

    hidden = rules.find_for_mark(marks.key, term)
    if hidden is None:
        return state
    assert hidden.binds_since is not None
    was_kept_since = state is _KEPT and decisions.made[term.id].decided_at > hidden.binds_since
    return _KEPT if was_kept_since else _OUT


def set_for_case(mark: Proposal, state: ProposalState, at: datetime, uow: UnitOfWork) -> Proposal:
    """Give a mark or a picture a state that is no person's own work, and return it so changed."""
    if state is _OPEN:
        changed = replace(mark, state=state, decided_by="", decided_at=None)
    else:
        changed = replace(mark, state=state, decided_by=FOR_CASE, decided_at=at)
    if mark.category == PICTURE:
        set_spot(uow.get(Spot, mark.id), SPOT_STATES[state], FOR_CASE, at, uow)
    else:
        uow.save(changed)
    return changed


def end_outdated_keeps(review: Review, at: datetime, uow: UnitOfWork, vault: Vault) -> None:
    """Take out what a new version inherited as kept, if its row was taken out since that Keep.

    The table cannot reach a document while it is corrected or read again. Words of the register
    are never kept as a row, so their Keeps are exceptions and stay.
    """
    inherits_decisions = review.replaces or review.version > 1
    if not inherits_decisions:
        return
    kept_marks = uow.find(Proposal, document=review.id, state=_KEPT)
    if not kept_marks or not uow.find(TermDecision, case=review.case, take_out=True, limit=1):
        return

    loaded = load_terms(review.case, uow, vault)
    decision_by_term = _find_row_decisions(loaded)
    for mark in kept_marks:
        if mark.detector == BY_HAND:
            continue
        term = loaded.terms.find(mark)
        decision = decision_by_term.get(term.id) if term else None
        if decision is None or not decision.take_out:
            continue
        if mark.decided_at and mark.decided_at < decision.decided_at:
            set_for_case(mark, _OUT, at, uow)


def _find_row_decisions(loaded: CaseTerms) -> dict[str, TermDecision]:
    """Return, by id, each unregistered term's own decision, or else the newest on its row."""
    found = {}
    for row in loaded.rows:
        if not row.made or row.registered:
            continue
        newest = row.made[0]
        for term in row.terms:
            found[term.id] = loaded.decisions.made.get(term.id, newest)
    return found


def find_marks(marks: Collection[Marks], uow: UnitOfWork) -> list[tuple[Marks, Proposal]]:
    """Return each proposal that these groups of marks stand for, with its group.

    A picture's spot is returned in the form of a proposal.
    """
    groups = {(group.key, group.state, group.decided_by): group for group in marks}
    found = []
    for proposal in _load_candidates(marks, uow):
        group = groups.get((MarkKey.of(proposal), proposal.state, proposal.decided_by))
        if group is not None:
            found.append((group, proposal))
    return found


def _load_candidates(groups: Collection[Marks], uow: UnitOfWork) -> list[Proposal]:
    """Load the proposals and spots that may belong to these groups of marks."""
    fingerprints = sorted({group.key.fingerprint for group in groups})
    item_ids = {group.key.item for group in groups}
    states = {group.state for group in groups}
    candidates: list[Proposal] = []
    for batch in batched(fingerprints, _VALUES_PER_QUERY, strict=False):
        candidates += uow.find(Proposal, fingerprint=batch, item=item_ids, state=states)

    with_pictures = {group.key.item for group in groups if group.key.category == PICTURE}
    if with_pictures:
        candidates += [make_mark(spot) for spot in uow.find(Spot, item=with_pictures)]
    return candidates
