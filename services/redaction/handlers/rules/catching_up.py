"""Does what changes have left undone, for each document when somebody needs it.

A new name or decision may concern any file of its case. Searching them all each time would make a
case cost the square of its size. So a worker attends at once only to the documents that have copies
or were sent on. Any other *catches up* when it is opened, decided or submitted.

Secrets are the exception, and are sought in every file. A withheld passage decides who may read an
original, and whoever makes a secret is told all its places.
"""

import threading
from collections.abc import Callable, Collection
from datetime import datetime
from functools import partial
from weakref import WeakValueDictionary

from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    Item,
    Review,
)
from services.redaction.handlers.documents.case_files import (
    SEARCHER,
    list_documents,
    list_files,
    list_urgent,
    pass_over,
)
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.rules.case_table.word_rules import load_word_rules
from services.redaction.handlers.rules.copies.live import (
    list_changed_documents,
)
from services.redaction.handlers.rules.found_names import CaseNames
from services.redaction.handlers.rules.names.due_files import (
    list_due_files,
    list_unindexed,
    list_with_names_of,
    list_with_secret_words,
)
from services.redaction.handlers.rules.names.namesakes import list_unresolved
from services.redaction.handlers.rules.passages.left_out_labels import add_new_labels
from services.redaction.handlers.rules.reconciling import (
    catch_up_documents,
    compare_copies,
)
from services.redaction.handlers.rules.withholding.case_secrets import store_wordings
from services.redaction.handlers.rules.withholding.secret_origins import (
    announce_secrets,
)
from services.redaction.handlers.rules.withholding.secret_search import (
    list_unsearched,
    search_stored_files,
)
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.retry import COMMIT_RACES, is_lost_race, retry_transaction
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key

# A request and the worker beside it would both do the same search; it is correct without the lock.
_searching: WeakValueDictionary[str, threading.Semaphore] = WeakValueDictionary()


def catch_up_case(case: str, units: UnitOfWorkFactory, vault: Vault, at: datetime) -> None:
    """Do a worker's part: catch up every document that cannot wait, and compare all copies."""
    with ignore_destroyed_key():
        catch_up_passages(case, units, vault)
        with units() as uow:
            # A file without findings gives its names to no other, so it cannot wait either.
            urgent = list_urgent(case, uow) | list_unindexed(case, uow)
        catch_up(case, urgent, units, vault, at)
        _retry(partial(_catch_up_left_out, case, units, vault))
        _catch_up_copies(case, None, units, vault)


def catch_up_to_send(
    case: str, document: str, units: UnitOfWorkFactory, vault: Vault, at: datetime | None = None
) -> None:
    """Catch up a document that is to be sent on or approved. Raises Corrupt if it is damaged."""
    with ignore_destroyed_key():
        for item in catch_up(case, [document], units, vault, at):
            with pass_over(item, document):
                open_reading(item, vault, SEARCHER)  # Opening it says why it was not searched.
        _retry(partial(_catch_up_left_out, case, units, vault))
        _catch_up_copies(case, [document], units, vault)


def catch_up(
    case: str,
    documents: Collection[str],
    units: UnitOfWorkFactory,
    vault: Vault,
    at: datetime | None = None,
) -> list[Item]:
    """Catch up those of some documents that are behind, each in a transaction of its own.

    Return the files that could not be searched, because they are damaged or destroyed.
    """
    stuck: list[Item] = []
    with ignore_destroyed_key():
        with units() as uow:
            waiting = _add_records_behind_papers(case, documents, uow)
        # Until nothing is behind: what one document gains may concern another.
        while waiting:
            with units() as uow:
                behind = {item.document for item in list_behind(case, waiting, uow, vault)}
                in_order = _sort_by_readers(behind, uow)
            if not behind:
                break
            for document in in_order:
                left = _retry(partial(_catch_up_document, case, document, at, units, vault))
                if left:
                    stuck += left
                    waiting.remove(document)
    return stuck


def list_behind(case: str, documents: Collection[str], uow: UnitOfWork, vault: Vault) -> list[Item]:
    """Return these documents' files that are yet to be searched or resolved. None is opened."""
    if not documents or not uow.count(CaseRegister, id=case):
        return []
    words = load_word_rules(case, uow, vault)
    salt = open_salt(case, uow, vault)
    for_words = list_due_files(documents, CaseNames(case, uow), words, salt, uow)
    behind = [item for _review, item in for_words]
    files = [item for item in list_files(case, uow) if item.document in documents]
    behind += list_unsearched(case, files, uow)
    behind += list_unresolved(case, documents, uow, vault)
    return list(dict.fromkeys(behind))


def _add_records_behind_papers(case: str, documents: Collection[str], uow: UnitOfWork) -> set[str]:
    """Add the records that may hold a paper's names. If one does, the paper must not show it."""
    papers = uow.tally(Review, ("id",), id=tuple(documents), agency=PARTNERSHIP)
    return list_with_names_of([paper for (paper,) in papers], case, uow).union(documents)


def _sort_by_readers(documents: Collection[str], uow: UnitOfWork) -> list[str]:
    """Put first what relatives and the public can read, and then what anybody can."""
    shared, with_outsiders = set(), set()
    copies = uow.tally(Edition, ("document", "audience"), document=tuple(documents), state=LIVE)
    for document, audience in copies:
        shared.add(document)
        if Audience.parse(audience).kind in {AudienceKind.FAMILY, AudienceKind.PUBLIC}:
            with_outsiders.add(document)
    return sorted(documents, key=lambda key: (key not in with_outsiders, key not in shared, key))


def _catch_up_document(
    case: str, document: str, at: datetime | None, units: UnitOfWorkFactory, vault: Vault
) -> list[Item]:
    """Return those of its files that are still behind although no mark changed."""
    with units() as uow:
        review = uow.get(Review, document)
        # Any time will do for the marks, since copies are compared by what they hide.
        has_changed = catch_up_documents(case, [document], uow, vault, at or review.received_at)
        left = [] if has_changed else list_behind(case, [document], uow, vault)
        uow.commit()
    return left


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


def catch_up_secret_words(case: str, units: UnitOfWorkFactory, vault: Vault, at: datetime) -> None:
    """Catch up every document that may hold words which are hidden from everybody."""
    with units() as uow:
        documents = list_with_secret_words(load_word_rules(case, uow, vault), uow)
    catch_up(case, documents, units, vault, at)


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
