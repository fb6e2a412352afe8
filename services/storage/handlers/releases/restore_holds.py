"""Applies a manager's decision to the releases that a restore closed."""

from services.storage.domain.records import Release, ReleaseState
from services.storage.transparency.log import Log
from services.storage.transparency.release_entries import recall_one
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork
from shared.records.restore_holds import ENDED_AFTER_RESTORE, HoldKind, RestoreHold


def on_hold_decided(event: Event, uow: UnitOfWork, log: Log) -> None:
    """``restore-hold.decided``: lift the hold, and recall in the same transaction what is ended."""
    body = event.body
    uow.remove(RestoreHold, body["hold"])
    if body["what"] == HoldKind.PERSON and not body["reopened"]:
        for release in uow.find(Release, case=event.case, person=body["about"]):
            if release.state is not ReleaseState.RECALLED:
                recall_one(release, ENDED_AFTER_RESTORE, body["actor"], uow, log)
