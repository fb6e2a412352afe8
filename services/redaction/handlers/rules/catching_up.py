"""The worker's way into ``reconciling``: ``catch_up`` does whatever changes have left undone."""

import threading
from collections.abc import Callable, Collection
from datetime import datetime
from functools import partial
from weakref import WeakValueDictionary

from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Review,
)
from services.redaction.handlers.documents.case_files import (
    SEARCHER,
    list_documents,
    list_files,
    pass_over,
)
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.rules.case_table.word_rules import load_word_rules
from services.redaction.handlers.rules.copies.live import (
    list_changed_documents,
)
from services.redaction.handlers.rules.found_names import CaseNames
from services.redaction.handlers.rules.names.due_files import list_due_files
from services.redaction.handlers.rules.names.namesakes import follow_namesakes
from services.redaction.handlers.rules.passages.left_out_labels import add_new_labels
from services.redaction.handlers.rules.reconciling import (
    catch_up_documents,
    compare_copies,
    list_files_of,
)
from services.redaction.handlers.rules.withholding.case_secrets import store_wordings
from services.redaction.handlers.rules.withholding.secret_origins import (
    announce_secrets,
)
from services.redaction.handlers.rules.withholding.secret_search import (
    list_unsearched,
    search_stored_files,
)
from shared.ports.retry import COMMIT_RACES, is_lost_race, retry_transaction
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key

# A request and the worker beside it would both do the same search; it is correct without the lock.
_searching: WeakValueDictionary[str, threading.Semaphore] = WeakValueDictionary()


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
        _retry(partial(_compare_document, case, document, units, vault))


def _compare_document(case: str, document: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    with units() as uow:
        compare_copies(case, [document], uow, vault, held_to_register=[document])
        uow.commit()


def _catch_up_left_out(case: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    """Have the sentences that were left out for relatives known by today's labels too."""
    with units() as uow:
        if add_new_labels(case, uow, vault):
            announce_secrets(case, uow, own_roles=False)  # Typed text is checked again.
            compare_copies(case, list_documents(case, uow), uow, vault)
        uow.commit()


def _catch_up_namesakes(case: str, units: UnitOfWorkFactory, vault: Vault) -> bool:
    with units() as uow:
        if not uow.count(CaseRegister, id=case):
            return False
        changed = follow_namesakes(case, uow, vault)
        if changed:
            compare_copies(case, list_documents(case, uow), uow, vault)
        uow.commit()
    return changed


def _reconcile_document(
    case: str, document: str, at: datetime | None, units: UnitOfWorkFactory, vault: Vault
) -> bool:
    with units() as uow:
        # Any time will do for the marks, since copies are compared by what they hide.
        at = at or uow.get(Review, document).received_at
        changed = catch_up_documents(case, [document], uow, vault, at)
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
        files = list_files_of(documents or (), uow)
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
        store_wordings(case, uow, vault)
        store_findings(uow)
        compare_copies(case, list_documents(case, uow), uow, vault)
        uow.commit()
    return list(due)


def _retry[T](work: Callable[[], T]) -> T:
    """A worker in another process does the same, and the caller's own change is committed."""
    return retry_transaction(work, races=COMMIT_RACES, pause=0.01, is_race=is_lost_race)
