"""Packs that went only to the practice receiver, once their site has a real Panel.

A practice site counts such a pack as sent, so that a case can be played to its end. A live site
tells the case that the Panel does not have it, and sends it only on the manager's word.
"""

from collections.abc import Collection
from dataclasses import replace

from services.notification.domain.failure_reasons import reason_of
from services.notification.domain.packs import unsealed
from services.notification.domain.records import Pack, PackState
from services.notification.handlers.holding import obstacle_of
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import LogEntry, Vault

_TAKEN = (PackState.SENT, PackState.RECEIVED)


def review_practice_packs(
    units: UnitOfWorkFactory, practice_receipts: Collection[str], *, rehearsal: bool
) -> None:
    """On a live site, set aside every pack that only a stand-in for the Panel took.

    Release 0.1.0 kept no note of a rehearsal, so its packs are known by ``practice_receipts``:
    the ids of the receipts that the built-in receiver gave.
    """
    with units() as uow:
        if practice_receipts:
            for pack in uow.find(Pack, receipt=tuple(practice_receipts), rehearsed=False):
                uow.save(replace(pack, rehearsed=True))
        if not rehearsal:
            for pack in uow.find(Pack, state=_TAKEN, rehearsed=True):
                uow.save(set_aside(pack, uow))
        uow.commit()


def set_aside(pack: Pack, uow: UnitOfWork) -> Pack:
    """Return a rehearsed pack as one that waits for the manager, and tell the other services."""
    if pack.state is PackState.REHEARSED:
        return pack
    last_step_at = max(filter(None, (pack.sent_at, pack.received_at)), default=pack.created_at)
    body = {"decision": pack.decision, "pack": pack.id, "at": last_step_at.isoformat()}
    uow.emit("panel.pack-rehearsed", case=pack.case, aggregate=pack.id, body=body)
    # The real secretariat must not read on this site what it was never sent.
    unreadable = {"pack": pack.id, "documents": []}
    uow.emit("pack.readable", case=pack.case, aggregate=pack.id, body=unreadable)
    return replace(pack, state=PackState.REHEARSED)


def forget_delivery(pack: Pack) -> Pack:
    """Return a rehearsed pack as it was before it was put together."""
    return replace(unsealed(pack), way="", sent_at=None, receipt="", received_at=None)


def send_to_real_panel(case: str, *, by: str, uow: UnitOfWork, vault: Vault) -> None:
    """Let the case's newest pack be made and sent, if it waits for the manager's word.

    Raises Conflict ``pack-not-rehearsed`` for any other, and ``pack-held`` if it must not leave.
    """
    newest = uow.find(Pack, case=case, order_by="created_at", descending=True, limit=1)
    if not newest or not (newest[0].went_only_to_practice or newest[0].state is PackState.KEPT):
        raise Conflict("pack-not-rehearsed", "This case has no pack that waits for you to send it.")
    is_kept = newest[0].state is PackState.KEPT
    waiting = forget_delivery(newest[0] if is_kept else set_aside(newest[0], uow))
    if obstacle := obstacle_of(waiting, uow, vault):
        raise Conflict("pack-held", f"This pack cannot be sent. {reason_of(obstacle)}")
    facts = {"actor": by, "pack": waiting.id}
    kind = "pack-hold-lifted" if is_kept else "practice-pack-released"
    vault.log(LogEntry(new_id("send"), kind, case, facts))
    uow.save(waiting)
