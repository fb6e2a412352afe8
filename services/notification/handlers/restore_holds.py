"""Applies a manager's decision to the mail and the Panel's links that a restore closed."""

from dataclasses import replace

from services.notification.domain.records import Delivery, DeliveryKind, DeliveryState, PackLink
from services.notification.handlers.sending import report_notice
from shared.contracts.envelope import Event
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.records.restore_holds import ENDED_AFTER_RESTORE, HoldKind, RestoreHold


def on_hold_decided(event: Event, uow: UnitOfWork, *, clock: Clock) -> None:
    """``restore-hold.decided``: lift the hold, and stop in the same transaction what is ended."""
    what, about, reopened = (event.body[name] for name in ("what", "about", "reopened"))
    uow.remove(RestoreHold, event.body["hold"])
    if what == HoldKind.PACK_LINK and reopened:
        for link in uow.find(PackLink, id=about):  # its code may have been used since the backup
            uow.save(replace(link, attempts_left=0))
    elif what == HoldKind.PACK_LINK:
        uow.remove(PackLink, about)
    elif not reopened:
        scope = {"person": about} if what == HoldKind.ACCOUNT else {"case": event.case}
        for delivery in uow.find(Delivery, state=DeliveryState.WAITING, **scope):
            ended = what == HoldKind.MAIL or delivery.person == about
            if ended and delivery.created_at <= event.occurred_at:
                _withhold(delivery, uow, clock)


def _withhold(delivery: Delivery, uow: UnitOfWork, clock: Clock) -> None:
    """Stop an email. Park a pack or notice: it is owed until somebody records that it went."""
    reason = ENDED_AFTER_RESTORE
    if delivery.kind is DeliveryKind.EMAIL:
        uow.save(replace(delivery, state=DeliveryState.STOPPED, reason=reason))
        return
    uow.save(replace(delivery, state=DeliveryState.PARKED, reason=reason))
    body = {"delivery": delivery.id, "reason": reason, "attempts": delivery.attempts}
    uow.emit("delivery.failed", case=delivery.case, aggregate=delivery.id, body=body)
    if delivery.kind is DeliveryKind.NOTICE:
        report_notice(delivery, "stuck", uow, clock, reason=reason)
