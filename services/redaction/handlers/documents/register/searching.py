"""How far the worker has searched a case for its newest register, and whose copies wait for that.

A document is searched once its ``register_version`` is the register's. Until then it cannot be
approved and no copy of it can be proved. Storage is told of the copies that are proved already,
and lets none of them be sent or published.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from itertools import batched

from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.records import (
    UNDER_REVIEW,
    CaseRegister,
    Edition,
    EditionState,
    Review,
)
from services.redaction.handlers.documents.register.stored_register import SALT
from shared.domain.document_names import name_key_set
from shared.domain.errors import LockgateError
from shared.observe.metrics import METRICS
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

LATE_AFTER = timedelta(minutes=30)
_MOST_IN_AN_EVENT = 500


@dataclass(frozen=True, slots=True)
class Search:
    """A search that has not ended: when the register changed, and how many documents are done."""

    case: str
    since: datetime
    searched: int
    documents: int

    def is_late(self, now: datetime) -> bool:
        """Return whether it has taken so long that the operator must look."""
        return now - self.since >= LATE_AFTER


def find_search(record: CaseRegister, uow: UnitOfWork) -> Search | None:
    """Return the search for a case's newest register, or None if it has ended."""
    case = record.id
    reviews = uow.tally(Review, ("id", "register_version"), case=case, state=UNDER_REVIEW)
    documents = {document for document, _ in reviews}
    unsearched = {document for document, version in reviews if version < record.version}
    if not unsearched:
        return None
    sources = {document for document in documents if name_key_set(case, document) != case}
    if _are_destroyed(sources, uow):
        # They keep their old version for good, because there is nothing left to search.
        documents -= sources
        unsearched -= sources
    if not unsearched:
        return None
    return Search(case, record.changed_at, len(documents) - len(unsearched), len(documents))


def _are_destroyed(sources: set[str], uow: UnitOfWork) -> bool:
    """Return whether the words of every file were forgotten, as they are with a case's sources."""
    files = uow.count(FileFindings, document=sorted(sources))
    return files > 0 and files == uow.count(FileFindings, document=sorted(sources), words=b"")


def is_case_destroyed(record: CaseRegister, vault: Vault) -> bool:
    """Return whether the vault says that the case's key is destroyed."""
    try:
        vault.open_value(record.id, SALT, record.sealed_salt)
    except LockgateError as error:
        # Any other failure of the vault stops the search too, which must then count as late.
        return error.code == "case-key-destroyed"
    return False


def list_late_searches(
    uow: UnitOfWork, now: datetime, is_destroyed: Callable[[CaseRegister], bool]
) -> list[Search]:
    """Return the late searches of all cases. Only a case that is behind is looked into.

    A destroyed case stays behind for good. Only storage knows of that, so ``is_destroyed`` asks it.
    """
    newest = dict(uow.tally(CaseRegister, ("id", "version")).keys())
    in_use = uow.tally(Review, ("case", "register_version"), state=UNDER_REVIEW)
    behind = {case for case, version in in_use if version < newest.get(case, 0)}
    late = []
    for record in uow.find(CaseRegister, id=sorted(behind)):
        search = find_search(record, uow)
        if search and search.is_late(now) and not is_destroyed(record):
            late.append(search)
    return late


def look_at_searches(units: UnitOfWorkFactory, vault: Vault, clock: Clock) -> None:
    """Set the gauge of how many cases have waited too long to be searched."""
    with units() as uow:
        late = len(list_late_searches(uow, clock.now(), partial(is_case_destroyed, vault=vault)))
    METRICS.gauge(
        "lockgate_searches_late",
        "Cases whose register changed at least half an hour ago, and that are still being "
        "searched. A destroyed case does not count. Redaction's web process reports this, as well "
        "as its workers.",
        late,
    )


def announce_unsearched(case: str, version: int, uow: UnitOfWork) -> None:
    """Tell storage that the case's proved copies wait to be searched for a new register."""
    proved = uow.tally(Edition, ("id",), case=case, state=EditionState.PROVED)
    _announce("copies.unsearched", case, version, [edition for (edition,) in proved], uow)


def announce_searched(case: str, documents: Sequence[str], version: int, uow: UnitOfWork) -> None:
    """Tell storage which copies of these documents are still open after their search.

    A copy that the search closed is not named, so it waits even if that news comes later.
    """
    proved = uow.tally(Edition, ("id",), document=documents, state=EditionState.PROVED)
    _announce("copies.searched", case, version, [edition for (edition,) in proved], uow)


def _announce(
    event_type: str, case: str, version: int, editions: Sequence[str], uow: UnitOfWork
) -> None:
    for batch in batched(editions, _MOST_IN_AN_EVENT, strict=False):
        body = {"version": version, "editions": list(batch)}
        uow.emit(event_type, case=case, aggregate=f"{case}.search", body=body)
