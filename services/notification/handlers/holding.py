"""Packs that must not leave.

The reason is a text that identifies somebody, a lost annex, a lapsed signature or a newer decision.
Each may be heard of before the pack itself. So it is remembered, and the packs of the case are
looked at again whenever there is news of a pack, a text or a document.
"""

from dataclasses import replace

from services.notification.domain.packs import text_id, unsealed
from services.notification.domain.records import (
    Delivery,
    DeliveryState,
    Obstacle,
    Pack,
    PackState,
)
from services.notification.handlers.sending import call_off
from services.notification.handlers.telling import tell_all
from services.notification.pack.pack_parts import signature_ids
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, Vault
from shared.records.newest import keep_newest

_TEXT, _ANNEX, _REGISTER = "decision-blocked", "annex-gone", "register-differs"
"""Why a pack is held back; the e-mail that says so has the same name."""
_REPLACED, _LAPSED = "decision-replaced", "signature-lapsed"
"""Other reasons, which nobody is told by e-mail: the partners sign, and another pack goes."""
_UNSENT = (PackState.WAITING, PackState.READY, PackState.HELD)
_HOLDER = Actor("notification", "hold-pack")


def on_text_checked(event: Event, uow: UnitOfWork, *, vault: Vault, clock: Clock) -> None:
    """``decision.blocked`` or ``decision.cleared``: the last answer on a text counts."""
    body = event.body
    reason = _TEXT if event.type == "decision.blocked" else ""
    heard = Obstacle(text_id(body["decision"], body["version"]), event.case, reason, event.sequence)
    keep_newest(heard, uow)
    settle_packs(event, uow, vault=vault, clock=clock)


def on_register_compared(event: Event, uow: UnitOfWork, *, vault: Vault, clock: Clock) -> None:
    """``register.compared``: the last answer counts, for every unsent pack of the case."""
    reason = _REGISTER if event.body["differs"] else ""
    keep_newest(Obstacle(event.case, event.case, reason, event.sequence), uow)
    settle_packs(event, uow, vault=vault, clock=clock)


def on_document_gone(event: Event, uow: UnitOfWork, *, vault: Vault, clock: Clock) -> None:
    """``document.withdrawn``, or ``document.accepted`` when it replaces another: that one."""
    gone = event.body.get("replaces", event.body["document"])
    if gone and not uow.find(Obstacle, id=gone):
        uow.add(Obstacle(gone, event.case, _ANNEX, event.sequence))
        settle_packs(event, uow, vault=vault, clock=clock)


def on_signatures_lapsed(event: Event, uow: UnitOfWork, *, vault: Vault, clock: Clock) -> None:
    """``signatures.lapsed``: no pack leaves with these signatures."""
    keep_newest(Obstacle(event.body["signatures"], event.case, _LAPSED, event.sequence), uow)
    settle_packs(event, uow, vault=vault, clock=clock)


def awaits_new_signature(pack: Pack, uow: UnitOfWork) -> bool:
    """Return whether a pack that the Panel does not have holds a signature that has lapsed."""
    is_unsent = pack.state in {*_UNSENT, PackState.REHEARSED, PackState.KEPT}
    return is_unsent and bool(uow.count(Obstacle, id=pack.signatures))


def settle_packs(event: Event, uow: UnitOfWork, *, vault: Vault, clock: Clock) -> None:
    """Hold back the packs of the event's case that must not leave, and let go what may again.

    A pack that was sent or receipted stays as it is.
    """
    for pack in uow.find(Pack, case=event.case, state=_UNSENT):
        reason = obstacle_of(pack, uow, vault)
        if reason and pack.state is not PackState.HELD:
            _hold(replace(pack, state=PackState.HELD, reason=reason), event, uow, clock)
        elif not reason and pack.state is PackState.HELD:
            uow.save(unsealed(pack))


def obstacle_of(pack: Pack, uow: UnitOfWork, vault: Vault) -> str:
    """The code of what stands in a pack's way, or empty."""
    if is_replaced(pack, uow):
        return _REPLACED
    found = {one.id: one.reason for one in uow.find(Obstacle, case=pack.case) if one.reason}
    parts = [text_id(pack.decision, pack.version), *pack.annexes]
    if pack.state in _UNSENT:  # a register that differs stops only the sending
        parts.append(pack.case)
    if awaits_new_signature(pack, uow):
        return _LAPSED
    if _TEXT in found.values():  # it may be the reasons of a dissent
        signed = signature_ids(pack, lambda name, place: vault.open(name, place, _HOLDER))
        parts += [text_id(signature, pack.version) for signature in signed]
    return next((found[part] for part in parts if part in found), "")


def stop_deliveries(pack: Pack, reason: str, uow: UnitOfWork) -> None:
    """Nothing about the pack that has not gone out yet ever will."""
    on_their_way = (DeliveryState.WAITING, DeliveryState.PARKED)
    for delivery in uow.find(Delivery, subject=pack.id, state=on_their_way):
        call_off(delivery, uow)
        uow.save(replace(delivery, state=DeliveryState.STOPPED, reason=reason))


def _hold(held: Pack, event: Event, uow: UnitOfWork, clock: Clock) -> None:
    uow.save(held)
    stop_deliveries(held, held.reason, uow)
    unreadable = {"pack": held.id, "documents": []}
    uow.emit("pack.readable", case=held.case, aggregate=held.id, body=unreadable)
    if held.reason in {_REPLACED, _LAPSED}:
        return
    tell_all(
        uow,
        (Role.MANAGER,),
        cause=event.id,
        template=held.reason,
        case=held.case,
        subject=held.id,
        clock=clock,
    )


def is_replaced(pack: Pack, uow: UnitOfWork) -> bool:
    """Whether the partners signed a newer decision, whose pack goes instead of this one."""
    return any(one.created_at > pack.created_at for one in uow.find(Pack, case=pack.case))
