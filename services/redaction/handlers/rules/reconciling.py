"""Brings marks and copies into line with ``CaseRules``. Every change ends in ``reconcile_case``.

Nothing here is told what a change was. It compares what is with what should be, so it can be
repeated or resumed at any point.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Collection
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import TypeVar
from weakref import WeakValueDictionary

from services.redaction.domain.found_names import FileFindings
from services.redaction.domain.linked import LinkedRegister
from services.redaction.domain.passages import concerns
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    Item,
    Proposal,
    Review,
    ReviewState,
)
from services.redaction.domain.register import Register
from services.redaction.domain.secret_records import Secret, SecretsVersion
from services.redaction.domain.terms import derive_id
from services.redaction.domain.workbench_records import PageCopy
from services.redaction.handlers.documents.case_files import (
    SEARCHER,
    find_files,
    list_documents,
    list_files,
    list_undecided,
)
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.documents.stored_register import open_salt
from services.redaction.handlers.documents.transactions import join_transaction
from services.redaction.handlers.documents.withdrawals import LIVE
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.case_secrets import store_wordings
from services.redaction.handlers.rules.checked_pages import reopen_twins
from services.redaction.handlers.rules.closing import (
    Closings,
    announce_closed,
    close_copies,
    replace_telling_labels,
)
from services.redaction.handlers.rules.due_files import list_due_files
from services.redaction.handlers.rules.following import follow_rules
from services.redaction.handlers.rules.found_names import CaseNames, announce_names
from services.redaction.handlers.rules.name_search import index_file, pass_over, search_file
from services.redaction.handlers.rules.namesakes import follow_namesakes
from services.redaction.handlers.rules.older_decisions import (
    adopt_older_decisions,
    has_older_decisions,
)
from services.redaction.handlers.rules.role_changes import note_role_changes
from services.redaction.handlers.rules.secret_origins import announce_secrets, list_withheld
from services.redaction.handlers.rules.secret_search import list_unsearched, search_stored_files
from services.redaction.handlers.rules.word_rules import WordRules, load_word_rules
from shared.domain.audience import Audience
from shared.ports.retry import COMMIT_RACES, is_lost_race, retry_transaction
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed_text import ignore_destroyed_key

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
) -> list[Proposal]:
    """Finish a change to these documents, or to all, in its transaction; gives the changed marks.

    1. Marks follow the decisions, and the words that are out are stored.
    2. The files are searched for the case's names, words and passages. If what is hidden has
       changed, so is every other file that may hold the words, or whose copies may.
    3. Copies that show more than they may are withdrawn, and repeated pages are opened again.
    4. Typed text and roles are to be checked again, and a worker is to ``catch_up`` with the rest.

    A change that hides no words needs no ``vault``: steps 1 and 2 are then the worker's.
    """
    touched = set(list_documents(case, uow) if documents is None else documents)
    changed: list[Proposal] = []
    rules = CaseRules(case, join_transaction(uow), vault) if vault else None
    is_older = vault and uow.count(CaseRegister, id=case, rules_checked=True) == 0
    closings = Closings(case, uow) if is_older else None
    if vault and at:
        with ignore_destroyed_key():
            changed = _apply_rules(case, touched, at, uow, vault)
            if documents is None:
                follow_namesakes(case, uow, vault)
            note_role_changes(case, uow, vault)
    else:
        _announce_if_changed(case, None, uow)
    followed = {one.document for one in changed}
    for review in uow.find(Review, id=followed, state=ReviewState.SUBMITTED):
        uow.save(review)  # an approval from an earlier look is then refused
    close_copies(touched | followed, changed, uow, lambda: rules.register if rules else Register())
    reopen_twins(case, uow, touched | followed)
    if closings and (closed := closings.list_ids()):
        announce_closed(case, len(closed), uow)
    if (announce or followed) and (named := touched | followed):
        announce_names(case, min(named), uow)
    return changed


def _apply_rules(
    case: str, touched: set[str], at: datetime, uow: UnitOfWork, vault: Vault
) -> list[Proposal]:
    """Steps 1 and 2. The documents whose passages may have changed are added to ``touched``."""
    if has_older_decisions(case, uow):
        adopt_older_decisions(case, uow, vault)
        touched.update(list_documents(case, uow))
    changed, pending, is_new = list[Proposal](), set(touched), False
    while True:
        changed += follow_rules(case, pending, at, uow, vault)
        words = load_word_rules(case, uow, vault)
        if everywhere := _announce_if_changed(case, words.digest, uow):
            unsettled = list_undecided(case, uow) | _list_reopened(case, uow)
            changed += follow_rules(case, unsettled - pending, at, uow, vault)
            words, is_new = load_word_rules(case, uow, vault), True
        found = _search_words(None if everywhere else pending, words, uow, vault)
        changed += found
        if not (pending := {one.document for one in found}):
            break
    touched.update(_search_passages(case, touched, uow, vault))
    if is_new:
        replace_telling_labels(CaseRules(case, join_transaction(uow), vault), uow, vault)
    return changed


def _list_reopened(case: str, uow: UnitOfWork) -> set[str]:
    """The open documents in which a change has waited while they were sent on."""
    waiting = [key for (key,) in uow.tally(FileFindings, ("document",), case=case, waiting=True)]
    found = uow.tally(Review, ("id",), id=waiting, state=ReviewState.PROPOSED) if waiting else ()
    return {key for (key,) in found}


def _announce_if_changed(case: str, words: str | None, uow: UnitOfWork) -> bool:
    """Announce what is hidden if it is not as last seen; ``words`` is their hash, where known."""
    withheld = sorted(
        (one.id, one.origin, one.audiences, one.shown_to or ()) for one in list_withheld(case, uow)
    )
    before = next((one.digest for one in uow.find(SecretsVersion, id=case)), None) or " "
    passages = derive_id(withheld) if withheld else ""
    digest = f"{before.partition(' ')[0] if words is None else words} {passages}"
    if digest != before:
        announce_secrets(case, uow, own_roles=not before.endswith(f" {passages}"))
        uow.save(replace(uow.get(SecretsVersion, case), digest=digest))
    return digest != before


def _search_words(
    documents: Collection[str] | None, words: WordRules, uow: UnitOfWork, vault: Vault
) -> list[Proposal]:
    names, salt, changed = CaseNames(words.case, uow), open_salt(words.case, uow, vault), []
    for review, item in list_due_files(documents, names, words, salt, uow):
        with pass_over(item):
            if not uow.count(FileFindings, id=item.id):
                index_file(item, uow, vault)
            changed += search_file(review, item, names, words, uow, vault)
    return changed


def _search_passages(case: str, touched: set[str], uow: UnitOfWork, vault: Vault) -> set[str]:
    """In these documents and, for a passage that is new to them, in those whose copies it bars.

    Answers the documents that were searched, and those that have a page of theirs.
    """
    store_wordings(case, uow, vault)

    def list_due(documents: Collection[str]) -> dict[Item, list[Secret]]:
        files = (item for its in find_files(sorted(documents), uow).values() for _, item in its)
        return list_unsearched(case, files, uow)

    if not (due := list_due(touched)):
        return set()
    new = {one.id: one for its in due.values() for one in its if one.document in touched}
    live = uow.tally(Edition, ("document", "audience"), case=case, state=LIVE) if new else {}
    due |= list_due(
        {
            key
            for key, whom in live
            if any(concerns(one, Audience.parse(whom)) for one in new.values())
        }
    )
    search_stored_files(case, due, join_transaction(uow), vault)(uow)
    searched = {one.document for one in due}
    return searched.union(*uow.tally(PageCopy, ("source_document",), document=searched))


def catch_up(
    case: str,
    units: UnitOfWorkFactory,
    vault: Vault,
    at: datetime | None = None,
    document: str = "",
) -> bool:
    """Reconcile one document, or all that are due, in short transactions; true if marks changed.

    A damaged file is left unsearched. It raises Corrupt when its own ``document`` is asked for, so
    that this is neither sent on nor approved.
    """
    changed, stuck = False, set[str]()

    def list_due(documents: Collection[str] | None) -> list[Item]:
        with units() as uow:
            return _list_due(case, documents, uow, vault)

    with ignore_destroyed_key():
        open_rules(case, units, vault)
        if not document:
            catch_up_passages(case, units, vault)
        # Until nothing is due: another worker may have stored what it made of older names.
        while due := {one.document for one in list_due([document] if document else None)} - stuck:
            for key in sorted(due):
                changed |= _retry(partial(_reconcile_document, case, key, at, units, vault))
            for item in list_due(due):
                stuck.add(item.document)
                with pass_over(item, document):
                    open_reading(item, vault, SEARCHER)
        changed |= _retry(partial(_catch_up_namesakes, case, units, vault))
    return changed


def _catch_up_namesakes(case: str, units: UnitOfWorkFactory, vault: Vault) -> bool:
    with units() as uow:
        changed = bool(uow.count(CaseRegister, id=case)) and follow_namesakes(case, uow, vault)
        uow.commit()
    return changed


def _reconcile_document(
    case: str, document: str, at: datetime | None, units: UnitOfWorkFactory, vault: Vault
) -> bool:
    with units() as uow:
        # Any time will do for the marks: ``close_copies`` is told which changed.
        at = at or uow.get(Review, document).received_at
        changed = reconcile_case(case, [document], uow, vault, at, announce=False)
        uow.commit()
    return bool(changed)


def _list_due(
    case: str, documents: Collection[str] | None, uow: UnitOfWork, vault: Vault
) -> list[Item]:
    if not uow.count(CaseRegister, id=case):
        return []
    words, salt = load_word_rules(case, uow, vault), open_salt(case, uow, vault)
    due = [item for _, item in list_due_files(documents, CaseNames(case, uow), words, salt, uow)]
    files = [item for its in find_files(sorted(documents or ()), uow).values() for _, item in its]
    return [*due, *(list_unsearched(case, files, uow) if files else ())]


def catch_up_passages(case: str, units: UnitOfWorkFactory, vault: Vault) -> list[Item]:
    """Search all files for the passages that they lack, outside a transaction; gives those."""

    def search() -> list[Item]:
        with units() as uow:
            due = list_unsearched(case, list_files(case, uow), uow)
        if due:
            store = search_stored_files(case, due, units, vault)
            with units() as uow:
                if not has_older_decisions(case, uow):
                    store_wordings(case, uow, vault)
                store(uow)
                reopen_twins(case, uow)
                uow.commit()
        return list(due)

    with _searching.setdefault(case, threading.Semaphore()):
        return _retry(search)


def open_rules(
    case: str, units: UnitOfWorkFactory, vault: Vault, register: Register | None = None
) -> CaseRules:
    """The rules of a case, once what an earlier release decided there and in its links counts."""

    def adopt() -> None:
        with units() as uow:
            for one in (*(link.case for link in uow.find(LinkedRegister, review=case)), case):
                if has_older_decisions(one, uow):
                    reconcile_case(one, (), uow, vault, uow.get(CaseRegister, one).changed_at)
                    uow.commit()

    _retry(adopt)
    return CaseRules(case, units, vault, register)


def _retry(work: Callable[[], _T]) -> _T:
    """A worker in another process does the same, and the caller's own change is committed."""
    return retry_transaction(work, races=COMMIT_RACES, pause=0.01, is_race=is_lost_race)
