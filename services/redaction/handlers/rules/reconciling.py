"""Brings marks and copies into line with ``CaseRules``. Every change ends in ``reconcile_case``.

Nothing here is told what a change was. It compares what is with what should be, so it can be
repeated or resumed at any point.

No other module withdraws a copy because the rules have changed. Explicit acts withdraw their own:
a document that is withdrawn or replaced, a recipient who is taken off one, and a new approval.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Collection
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import TypeVar
from weakref import WeakValueDictionary

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.copies.closing import find_reason_to_close, list_newly_withheld
from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.passages.selection_records import Selection, SelectionState
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    Item,
    Proposal,
    Review,
    ReviewState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.register.linked import LinkedRegister
from services.redaction.domain.withholding.secret_records import Secret, SecretsVersion
from services.redaction.domain.withholding.withheld import concerns
from services.redaction.handlers.documents.case_files import (
    SEARCHER,
    find_files,
    list_documents,
    list_files,
    list_undecided,
    pass_over,
)
from services.redaction.handlers.documents.copies.withdrawals import (
    LIVE,
    announce_submitted,
    withdraw_edition,
)
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.documents.transactions import join_transaction
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.case_table.following import follow_rules
from services.redaction.handlers.rules.case_table.word_rules import WordRules, load_word_rules
from services.redaction.handlers.rules.copies.closing import (
    Closings,
    announce_closed,
    replace_telling_labels,
)
from services.redaction.handlers.rules.copies.live import (
    ReadAhead,
    leave_open,
    list_changed_documents,
    list_due_copies,
)
from services.redaction.handlers.rules.copies.records import record_older_copies
from services.redaction.handlers.rules.found_names import CaseNames, announce_names
from services.redaction.handlers.rules.name_changes import note_name_changes
from services.redaction.handlers.rules.names.due_files import list_due_files
from services.redaction.handlers.rules.names.namesakes import follow_namesakes
from services.redaction.handlers.rules.names.search import index_file, search_file
from services.redaction.handlers.rules.older_decisions import (
    adopt_older_decisions,
    has_older_decisions,
)
from services.redaction.handlers.rules.papers.marks import settle_papers
from services.redaction.handlers.rules.passages.left_out_labels import add_new_labels
from services.redaction.handlers.rules.repeats.checked_pages import reopen_twins
from services.redaction.handlers.rules.role_changes import note_role_changes
from services.redaction.handlers.rules.withholding.case_secrets import store_wordings
from services.redaction.handlers.rules.withholding.secret_origins import (
    announce_secrets,
    list_withheld,
)
from services.redaction.handlers.rules.withholding.secret_search import (
    list_unsearched,
    search_stored_files,
)
from shared.domain.copies.audience import Audience
from shared.domain.copies.closing_reasons import ClosingReason
from shared.ports.retry import COMMIT_RACES, is_lost_race, retry_transaction
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key

_T = TypeVar("_T")
# A request and the worker beside it would both do the same search; it is correct without the lock.
_searching: WeakValueDictionary[str, threading.Semaphore] = WeakValueDictionary()


def reconcile_case(
    case: str,
    documents: Collection[str] | None,
    uow: UnitOfWork,
    vault: Vault | None = None,
    at: datetime | None = None,
    *,
    announce: bool = True,
    held_to_register: Collection[str] = (),
    ahead: ReadAhead | None = None,
) -> list[Proposal]:
    """Finish a change to these documents, or to all (None), in the change's own transaction.

    With both the ``vault`` and the time ``at``, marks and withheld passages first follow the case's
    decisions, and the marks that changed are returned. If one is missing, a worker does that later.

    Live copies are compared with today's rules in any case, and withdrawn if they may not stay
    open. If a label has changed, that is every copy of the case, whichever documents are named.
    Without the vault only new decisions can be compared, and a worker compares the rest.
    ``announce`` asks for that worker even if no mark has changed.

    A copy for which only the register has changed is compared if its document is among those
    ``held_to_register``. Otherwise it waits for the worker, which searches each document and then
    ends in ``catch_up``. ``ahead`` spares opening the documents that were read beforehand.
    """
    touched = set(list_documents(case, uow) if documents is None else documents)
    # An upgrade from 0.4.0 or earlier sets ``rules_checked`` once it is through with the case.
    is_upgrading = vault is not None and not uow.count(CaseRegister, id=case, rules_checked=True)
    closings = Closings(case, uow) if is_upgrading else None

    # 1. What an earlier release's copies hide is recorded before any mark changes.
    if vault:
        record_older_copies(case, uow, vault)

    # 2. Marks and withheld passages follow the case's decisions.
    changed_marks: list[Proposal] = []
    if vault and at:
        with ignore_destroyed_key():
            changed_marks = _apply_rules(case, touched, at, uow, vault)
            if documents is None:
                # This weighs every name of the case, so a smaller change leaves it to a worker.
                follow_namesakes(case, uow, vault)
            note_role_changes(case, uow, vault)
    else:
        _announce_if_changed(case, None, uow)
    note_name_changes(case, uow)
    changed_documents = {mark.document for mark in changed_marks}
    _refuse_earlier_looks(changed_documents, uow)
    touched |= changed_documents

    # 3. A page that was spared a look, as a repeat of a page that has changed, needs one now.
    reopened = reopen_twins(case, uow, touched)

    # 4. The live copies of all those documents are compared with today's rules.
    _close_outdated_copies(case, touched | reopened, uow, vault, held_to_register, ahead)

    # 5. Others hear of it.
    if closings and (closed := closings.list_ids()):
        # An upgrade closed them, so nobody was warned. The manager is told.
        announce_closed(case, len(closed), uow)
    if touched and (announce or changed_documents):
        # A worker then runs ``catch_up`` for the whole case, whichever document the event names.
        announce_names(case, min(touched), uow)
    return changed_marks


def _close_outdated_copies(
    case: str,
    documents: Collection[str],
    uow: UnitOfWork,
    vault: Vault | None,
    held_to_register: Collection[str],
    ahead: ReadAhead | None,
) -> None:
    """Withdraw each copy that is due, and for which ``find_reason_to_close`` has a reason."""
    due_copies = list_due_copies(
        case, documents, uow, vault, held_to_register=held_to_register, ahead=ahead
    )
    lost_a_copy: set[str] = set()
    for due in due_copies:
        reason = find_reason_to_close(due.copy)
        if reason is None:
            leave_open(due, uow)
            continue
        edition = due.edition
        if reason is ClosingReason.PASSAGE_WITHHELD:
            # Whoever withheld the passage is told which copies held it.
            edition = replace(edition, withdrawn_for=list_newly_withheld(due.copy)[0].secret)
        withdraw_edition(edition, reason, uow)
        if not _is_being_chosen(edition, uow):
            lost_a_copy.add(edition.document)

    # A document that is sent on waits for its second reader again. An open one is its officer's.
    for review in uow.find(Review, id=sorted(lost_a_copy), state=ReviewState.SUBMITTED):
        announce_submitted(review, uow)


def _is_being_chosen(edition: Edition, uow: UnitOfWork) -> bool:
    """Return whether a second reader can approve no new copy until an officer sends it on."""
    selections = uow.count(
        Selection,
        document=edition.document,
        version=edition.version,
        audience=edition.audience,
        state=SelectionState.CHOOSING,
    )
    return bool(selections)


def _refuse_earlier_looks(documents: Collection[str], uow: UnitOfWork) -> None:
    """Give these documents a new revision, so that an approval from an earlier look is refused."""
    for review in uow.find(Review, id=documents, state=ReviewState.SUBMITTED):
        uow.save(review)  # Saving counts its revision up.


def _apply_rules(
    case: str, touched: set[str], at: datetime, uow: UnitOfWork, vault: Vault
) -> list[Proposal]:
    """Make marks and withheld passages follow the case's decisions. Return the changed marks.

    Every other document that was searched on the way is added to ``touched``.
    """
    if has_older_decisions(case, uow):
        adopt_older_decisions(case, uow, vault)
        touched.update(list_documents(case, uow))

    changed_marks: list[Proposal] = []
    have_rules_changed = False
    pending = set(touched)
    # A search may propose marks that a decision covers, and following that may hide more words.
    while True:
        changed_marks += follow_rules(case, pending, at, uow, vault)
        words = load_word_rules(case, uow, vault)
        if _announce_if_changed(case, words.digest, uow):
            # What the case hides has changed, so any of its files may be concerned.
            have_rules_changed = True
            unsettled = list_undecided(case, uow) | _list_reopened(case, uow)
            changed_marks += follow_rules(case, unsettled - pending, at, uow, vault)
            words = load_word_rules(case, uow, vault)
            new_marks = _search_words(None, words, touched, uow, vault)
        else:
            new_marks = _search_words(pending, words, touched, uow, vault)
        if not new_marks:
            break
        changed_marks += new_marks
        pending = {mark.document for mark in new_marks}

    changed_marks += settle_papers(case, touched, uow, vault)
    touched.update(_search_passages(case, touched, uow, vault))
    if have_rules_changed:
        replace_telling_labels(CaseRules(case, join_transaction(uow), vault), uow, vault)
    return changed_marks


def _list_reopened(case: str, uow: UnitOfWork) -> set[str]:
    """Return the open documents in which a change has waited while they were sent on."""
    waiting = uow.tally(FileFindings, ("document",), case=case, waiting=True)
    if not waiting:
        return set()
    documents = [document for (document,) in waiting]
    reopened = uow.tally(Review, ("id",), id=documents, state=ReviewState.PROPOSED)
    return {document for (document,) in reopened}


def _announce_if_changed(case: str, words_digest: str | None, uow: UnitOfWork) -> bool:
    """Return whether the case hides other words or passages than last time, and announce it if so.

    Without a ``words_digest``, the words are taken to be the same.
    """
    last_seen = uow.find(SecretsVersion, id=case)
    last_digest = last_seen[0].digest if last_seen else None
    last_words, _, last_passages = (last_digest or "").partition(" ")
    words = last_words if words_digest is None else words_digest
    passages = _digest_passages(case, uow)
    if (words, passages) == (last_words, last_passages):
        return False
    # This also makes the row that is saved below. Roles are checked again only for new passages.
    announce_secrets(case, uow, own_roles=passages != last_passages)
    uow.save(replace(uow.get(SecretsVersion, case), digest=f"{words} {passages}"))
    return True


def _digest_passages(case: str, uow: UnitOfWork) -> str:
    """Return a hash of which passages are withheld from whom, or nothing if none is."""
    withheld = sorted(
        (secret.id, secret.origin, secret.audiences, secret.shown_to or ())
        for secret in list_withheld(case, uow)
    )
    return derive_id(withheld) if withheld else ""


def _search_words(
    documents: Collection[str] | None,
    words: WordRules,
    searched: set[str],
    uow: UnitOfWork,
    vault: Vault,
) -> list[Proposal]:
    """Search the files that may hold a name or word that is new to them. Return the new marks.

    Their documents are added to ``searched``: one that is sent on may get a question, not a mark.
    """
    names = CaseNames(words.case, uow)
    salt = open_salt(words.case, uow, vault)
    new_marks: list[Proposal] = []
    for review, item in list_due_files(documents, names, words, salt, uow):
        searched.add(item.document)
        with pass_over(item):
            if not uow.count(FileFindings, id=item.id):
                # An early release read this file, and made no index of its words.
                index_file(item, uow, vault)
            new_marks += search_file(review, item, names, words, uow, vault)
    return new_marks


def _search_passages(case: str, touched: set[str], uow: UnitOfWork, vault: Vault) -> set[str]:
    """Search these documents for withheld passages, and any whose copies a new passage may bar.

    Return the documents that were searched, and those whose pages they repeat. The rest of the
    case has no copy at stake, and is left to a worker.
    """
    store_wordings(case, uow, vault)
    due = list_unsearched(case, _list_files_of(touched, uow), uow)
    if not due:
        return set()
    lacking = {secret for secrets in due.values() for secret in secrets}
    just_withheld = [secret for secret in lacking if secret.document in touched]
    at_stake = _list_shared_with(case, just_withheld, uow)
    due |= list_unsearched(case, _list_files_of(at_stake, uow), uow)

    store_findings = search_stored_files(case, due, join_transaction(uow), vault)
    store_findings(uow)
    searched = {item.document for item in due}
    repeated = uow.tally(PageCopy, ("source_document",), document=searched)
    return searched | {document for (document,) in repeated}


def _list_files_of(documents: Collection[str], uow: UnitOfWork) -> list[Item]:
    by_document = find_files(sorted(documents), uow)
    return [item for files in by_document.values() for _, item in files]


def _list_shared_with(case: str, secrets: Collection[Secret], uow: UnitOfWork) -> set[str]:
    """Return the documents of which somebody has a copy from whom one of the secrets is kept."""
    if not secrets:
        return set()
    documents = set()
    for document, audience in uow.tally(Edition, ("document", "audience"), case=case, state=LIVE):
        if any(concerns(secret, Audience.parse(audience)) for secret in secrets):
            documents.add(document)
    return documents


def catch_up(
    case: str,
    units: UnitOfWorkFactory,
    vault: Vault,
    at: datetime | None = None,
    document: str = "",
) -> bool:
    """Reconcile one document, or all that are due, in short transactions.

    Return whether any mark changed. A damaged file is left unsearched. It raises Corrupt when its
    own ``document`` is asked for, so that this is neither sent on nor approved.
    """
    have_marks_changed = False
    asked_for = [document] if document else None
    stuck: set[str] = set()
    with ignore_destroyed_key():
        open_rules(case, units, vault)
        if not document:
            catch_up_passages(case, units, vault)
        # Until nothing is due: another worker may have stored what it made of older names.
        while True:
            due = {item.document for item in _list_due(case, asked_for, units, vault)} - stuck
            if not due:
                break
            for due_document in sorted(due):
                reconcile = partial(_reconcile_document, case, due_document, at, units, vault)
                have_marks_changed |= _retry(reconcile)
            for item in _list_due(case, due, units, vault):
                # It could not be searched. Opening it says why, and it is not tried again.
                stuck.add(item.document)
                with pass_over(item, document):
                    open_reading(item, vault, SEARCHER)
        have_marks_changed |= _retry(partial(_catch_up_namesakes, case, units, vault))
        _retry(partial(_catch_up_left_out, case, units, vault))
        _catch_up_copies(case, asked_for, units, vault)
    return have_marks_changed


def _catch_up_copies(
    case: str, documents: Collection[str] | None, units: UnitOfWorkFactory, vault: Vault
) -> None:
    """Compare every live copy for which anything has changed, whichever route changed it."""
    with units() as uow:
        changed = list_changed_documents(case, documents, uow)
    for document in sorted(changed):
        _retry(partial(_compare_copies, case, document, units, vault))


def _compare_copies(case: str, document: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    with units() as uow:
        reconcile_case(case, [document], uow, vault, announce=False, held_to_register=[document])
        uow.commit()


def _catch_up_left_out(case: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    """Have the sentences that were left out for relatives known by today's labels too."""
    with units() as uow:
        if add_new_labels(case, uow, vault):
            announce_secrets(case, uow, own_roles=False)  # Typed text is checked again.
            reconcile_case(case, None, uow, vault, announce=False)
        uow.commit()


def _catch_up_namesakes(case: str, units: UnitOfWorkFactory, vault: Vault) -> bool:
    with units() as uow:
        if not uow.count(CaseRegister, id=case):
            return False
        record_older_copies(case, uow, vault)
        changed = follow_namesakes(case, uow, vault)
        if changed:
            reconcile_case(case, None, uow, vault, announce=False)
        uow.commit()
    return changed


def _reconcile_document(
    case: str, document: str, at: datetime | None, units: UnitOfWorkFactory, vault: Vault
) -> bool:
    with units() as uow:
        # Any time will do for the marks, since copies are compared by what they hide.
        at = at or uow.get(Review, document).received_at
        changed = reconcile_case(case, [document], uow, vault, at, announce=False)
        uow.commit()
    return bool(changed)


def _list_due(
    case: str, documents: Collection[str] | None, units: UnitOfWorkFactory, vault: Vault
) -> list[Item]:
    """Return the files that are yet to be searched: of these documents, or of any."""
    with units() as uow:
        if not uow.count(CaseRegister, id=case):
            return []
        words = load_word_rules(case, uow, vault)
        salt = open_salt(case, uow, vault)
        for_words = list_due_files(documents, CaseNames(case, uow), words, salt, uow)
        due = [item for _, item in for_words]
        # ``catch_up_passages`` searches a whole case for passages.
        files = _list_files_of(documents or (), uow)
        if files:
            due += list_unsearched(case, files, uow)
    return due


def catch_up_passages(case: str, units: UnitOfWorkFactory, vault: Vault) -> list[Item]:
    """Search every file for the withheld passages that it lacks. Return the files that were due."""
    with _searching.setdefault(case, threading.Semaphore()):
        return _retry(partial(_search_case_for_passages, case, units, vault))


def _search_case_for_passages(case: str, units: UnitOfWorkFactory, vault: Vault) -> list[Item]:
    with units() as uow:
        due = list_unsearched(case, list_files(case, uow), uow)
    if not due:
        return []
    # The search is slow, so it holds no transaction.
    store_findings = search_stored_files(case, due, units, vault)
    with units() as uow:
        if not has_older_decisions(case, uow):
            store_wordings(case, uow, vault)
        record_older_copies(case, uow, vault)
        store_findings(uow)
        reconcile_case(case, None, uow, vault, announce=False)
        uow.commit()
    return list(due)


def open_rules(
    case: str, units: UnitOfWorkFactory, vault: Vault, register: Register | None = None
) -> CaseRules:
    """Return a case's rules, after converting any decisions that release 0.4.0 stored for it.

    Those of the cases that a national review links are converted too.
    """
    _retry(partial(_adopt_older_cases, case, units, vault))
    return CaseRules(case, units, vault, register)


def _adopt_older_cases(case: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    with units() as uow:
        linked = [link.case for link in uow.find(LinkedRegister, review=case)]
        for older in [*linked, case]:
            if has_older_decisions(older, uow):
                reconcile_case(older, (), uow, vault, uow.get(CaseRegister, older).changed_at)
                uow.commit()


def _retry(work: Callable[[], _T]) -> _T:
    """A worker in another process does the same, and the caller's own change is committed."""
    return retry_transaction(work, races=COMMIT_RACES, pause=0.01, is_race=is_lost_race)
