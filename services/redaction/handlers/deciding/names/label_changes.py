"""Puts changed labels in force, with the long reading done outside the write lock.

Many routes change labels, and most learn only inside their transaction whether they do. So the
transaction is given up at that point, the case is read ahead, and the change is made again.
"""

from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.records import CaseRegister, Review, ReviewState
from services.redaction.handlers.documents.copies.withdrawals import (
    list_documents_with_copies,
)
from services.redaction.handlers.documents.labels import may_change_copies, with_labels
from services.redaction.handlers.rules.copies.live import (
    ReadAhead,
    carry_stamps,
    read_copies_ahead,
    read_until_settled,
)
from services.redaction.handlers.rules.copies.records import (
    open_case,
)
from services.redaction.handlers.rules.copies.stamps import stamp_case, stamp_documents
from services.redaction.handlers.rules.reconciling import compare_copies
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

_MOST_STOPS = 3
"""How often a change stops to read ahead. It stops again only if another change overtook it."""


@dataclass(frozen=True, slots=True)
class LabelChange:
    """The labels that a case is to have. ``record`` is as it is stored, with the old ones."""

    record: CaseRegister
    labels: Labeller
    find_affected: Callable[[Collection[str], UnitOfWork], set[str]]
    """Returns those of some documents in which a label may differ. It may open them."""


class _NotReadAheadError(Exception):
    """Ends the transaction of a change for which the case is yet to be read."""


class LabelsAhead:
    """What was read of a case for one change of its labels. At first that is nothing."""

    def __init__(self, *, stops_left: int = 0) -> None:
        self._stops_left = stops_left
        self._change: LabelChange | None = None
        self._stamps: Mapping[str, str] = {}
        self._affected: set[str] = set()
        self.copies: ReadAhead = {}

    def require_for(self, change: LabelChange) -> None:
        """Forget what was read for any other change, and then stop to read for this one."""
        if self._is_for(change):
            return
        self._change, self._stamps, self._affected, self.copies = change, {}, set(), {}
        if self._stops_left:
            self._stops_left -= 1
            raise _NotReadAheadError

    def _is_for(self, change: LabelChange) -> bool:
        if self._change is None:
            return False
        record, earlier = change.record, self._change.record
        return (
            record.object == earlier.object
            and stamp_case(record) == stamp_case(earlier)
            and not may_change_copies(self._change.labels.assigned, change.labels.assigned)
        )

    def find_affected(
        self, change: LabelChange, stamps: Mapping[str, str], uow: UnitOfWork
    ) -> set[str]:
        """Return the affected documents among these. One is looked at once for each stamp."""
        changed = {document for document, _stamp in stamps.items() - self._stamps.items()}
        unchanged = stamps.keys() - changed
        self._affected = (self._affected & unchanged) | change.find_affected(changed, uow)
        self._stamps = stamps
        return self._affected

    def read(self, units: UnitOfWorkFactory, vault: Vault) -> None:
        """Read the case for the change that stopped. Nothing is written, and no lock is taken."""
        change = self._change
        assert change is not None
        case = change.record.id
        planned = with_labels(change.record, change.labels, vault)
        opened = open_case(planned, vault)
        is_every_copy_due = stamp_case(planned) != stamp_case(change.record)

        def read_once(known: ReadAhead, reader: UnitOfWork) -> ReadAhead:
            stamps = stamp_documents(case, _list_at_stake(case, reader), reader)
            affected = self.find_affected(change, stamps, reader)
            if opened is None:
                return {}
            due = None if is_every_copy_due else affected
            return read_copies_ahead(planned, opened, known, reader, due)

        self.copies = read_until_settled(read_once, units)


def run_reading_ahead[T](
    transaction: Callable[[LabelsAhead], T], units: UnitOfWorkFactory, vault: Vault
) -> T:
    """Run a transaction that may change labels. It must log nothing before ``put_in_force``."""
    ahead = LabelsAhead(stops_left=_MOST_STOPS)
    while True:
        with suppress(_NotReadAheadError):
            return transaction(ahead)
        ahead.read(units, vault)


def put_in_force(
    change: LabelChange, uow: UnitOfWork, vault: Vault, ahead: LabelsAhead | None
) -> None:
    """Save the labels, and withdraw the copies with old ones in the same transaction.

    A document is opened here only if it was not read ``ahead``, or has changed since.
    """
    case = change.record.id
    ahead = ahead or LabelsAhead()
    at_stake = _list_at_stake(case, uow)
    if at_stake:
        ahead.require_for(change)
    stamps = stamp_documents(case, at_stake, uow)
    affected = ahead.find_affected(change, stamps, uow)

    uow.save(with_labels(change.record, change.labels, vault))
    for review in uow.find(Review, id=sorted(affected), state=ReviewState.SUBMITTED):
        uow.save(review)  # An approval that is under way was given for the old labels.
    # That gave these documents new stamps, although nothing in them has changed.
    copies = carry_stamps(ahead.copies, stamps, stamp_documents(case, affected, uow))
    compare_copies(case, affected, uow, vault, ahead=copies)


def _list_at_stake(case: str, uow: UnitOfWork) -> set[str]:
    """Return the documents that have a live copy, or are waiting for an approval."""
    submitted = uow.tally(Review, ("id",), case=case, state=ReviewState.SUBMITTED)
    return list_documents_with_copies(case, uow) | {document for (document,) in submitted}
