"""What the notification service's pages and API work with, put together once by the bootstrap."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from services.notification.domain.records import (
    CaseFact,
    Contact,
    Delivery,
    DeliveryKind,
    DeliveryState,
    Notice,
    Pack,
    PackState,
)
from services.notification.handlers import holding, packing, sending
from services.notification.handlers.references import open_reference
from shared.domain.access.policy import NOWHERE, Action, Target
from shared.domain.errors import Conflict, Invalid, LockgateError, Unavailable
from shared.domain.ids import new_id
from shared.ports.bus import Bus, DeadLetter
from shared.ports.clock import Clock
from shared.ports.mailings import ReadMailings, refuse_mailings
from shared.ports.source import Source
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry, Vault
from shared.records.restore_holds import PAUSED, HoldKind, RestoreHold
from shared.web.access.guard import identity, may

MOST_SHOWN = 500


@dataclass(frozen=True, slots=True)
class Desk:
    """The service's ports. ``sign_receipt`` signs that a person collected a pack."""

    units: UnitOfWorkFactory
    vault: Vault
    bus: Bus
    clock: Clock
    sign_receipt: Callable[[dict[str, str]], bytes]
    queues: tuple[str, ...]
    rehearsal: bool = False
    read_mailings: ReadMailings = refuse_mailings

    def delivery_target(self, delivery: str) -> Target:
        """Whose delivery it is; raises Invalid ``delivery-missing``."""
        with self.units() as uow:
            found = uow.get(Delivery, delivery)
        return Target(case=found.case or "directory")

    def pack_target(self, pack: str) -> Target:
        """Whose pack it is; raises Invalid ``pack-missing``."""
        with self.units() as uow:
            return Target(case=uow.get(Pack, pack).case)

    def letter_target(self, queue: str, message: str) -> Target:
        """The dead letter, which belongs to whoever runs Lockgate.

        Raises Invalid ``dead-letter-missing``.
        """
        if queue not in self.queues or all(
            one.message.id != message for one in self.bus.dead_letters(queue)
        ):
            raise Invalid("dead-letter-missing", "There is no such message.")
        return Target(case="directory")

    def deliveries(self, case: str = "") -> list[Delivery]:
        """The deliveries the present person may see: those that need a person, then the newest.

        With ``case``, only those of that case are returned.
        """
        mine: dict[str, Any] = {}
        if case:
            if not may(Action.DELIVERY_SEE, Target(case=case)):
                return []
            mine = {"case": case}
        elif not may(Action.DELIVERY_SEE, NOWHERE):
            mine = {"case": self._cases()}
        with self.units() as uow:
            parked = uow.find(
                Delivery,
                state=DeliveryState.PARKED,
                order_by="created_at",
                descending=True,
                limit=MOST_SHOWN,
                **mine,
            )
            others = uow.find(
                Delivery,
                state=(DeliveryState.WAITING, DeliveryState.DELIVERED, DeliveryState.STOPPED),
                order_by="created_at",
                descending=True,
                limit=MOST_SHOWN,
                **mine,
            )
        return parked + others

    def _cases(self) -> tuple[str, ...]:
        cases = {held.case for held in identity().subject.memberships}
        return tuple(case for case in sorted(cases) if may(Action.DELIVERY_SEE, Target(case=case)))

    def references(self, deliveries: Sequence[Delivery]) -> dict[str, str]:
        """What the cases of these deliveries are called, by id."""
        with self.units() as uow:
            found = uow.find(CaseFact, id=list({one.case for one in deliveries}))
        return {case.id: case.reference for case in found}

    def rehearsed(self, deliveries: Sequence[Delivery]) -> set[str]:
        """The packs and notices of these deliveries that went only to a stand-in."""
        notices = [one.id for one in deliveries if one.kind is DeliveryKind.NOTICE]
        packs = [one.subject for one in deliveries if one.kind is DeliveryKind.PANEL_PACK]
        with self.units() as uow:
            kept = {one.id for one in uow.find(Notice, id=notices, rehearsed=True)}
            return kept | {pack.id for pack in uow.find(Pack, id=packs, rehearsed=True)}

    def recipients(self, deliveries: Sequence[Delivery]) -> dict[str, str]:
        """The names of those whose e-mail is parked, by id.

        Only theirs: each time a name is opened, this goes on the log. One that cannot be opened is
        left out.
        """
        parked = {one.person for one in deliveries if one.state is DeliveryState.PARKED}
        with self.units() as uow:
            contacts = uow.find(Contact, id=list(parked))
        actor = Actor(identity().actor, "see-recipient")
        names: dict[str, str] = {}
        for one in contacts:
            with suppress(LockgateError):  # a damaged contact may be why the e-mail is parked
                names[one.id] = sending.open_contact(one, self.vault, actor)["name"]
        return names

    def waiting_packs(self) -> list[tuple[Pack, int]]:
        """Packs of the present person's cases that wait, and for how many documents.

        One that is held back is among them until the partners have signed a new decision.
        """
        with self.units() as uow:
            waiting = uow.find(
                Pack, state=(PackState.WAITING, PackState.HELD), order_by="created_at"
            )
            return [
                (open_reference(pack, self.vault), packing.annexes_awaited(pack, uow))
                for pack in waiting
                if may(Action.DELIVERY_SEE, Target(case=pack.case))
                and not (pack.state is PackState.HELD and holding.is_replaced(pack, uow))
            ]

    def retry(self, delivery: str) -> None:
        """Try a parked or waiting delivery now."""
        with self.units() as uow:
            sending.retry(delivery, uow=uow, clock=self.clock)
            uow.commit()

    def packs(self) -> list[Pack]:
        """Every pack, newest first."""
        with self.units() as uow:
            found = uow.find(Pack, order_by="created_at", descending=True)
        return [open_reference(one, self.vault) for one in found]

    def package(self, pack: str) -> Iterator[bytes]:
        """The encrypted package as bytes, the opening logged for the present person.

        Raises Invalid ``pack-missing``, Conflict ``pack-not-ready``, ``pack-held`` and, for one
        that is not encrypted to the Panel's key or went another way, ``pack-not-here``.
        """
        try:
            found = packing.sendable(pack, self.units, rehearsal=self.rehearsal)
        except Unavailable as error:
            raise Conflict("pack-not-ready", "This pack is still being put together.") from error
        if found.by_mail or found.state is PackState.SENT:
            raise Conflict("pack-not-here", "This pack comes by email or from the partnership.")
        with self.units() as uow:
            if uow.count(
                RestoreHold,
                case=found.case,
                about=(found.case, identity().actor),
                what=(HoldKind.MAIL, HoldKind.PERSON),
            ):
                raise Conflict("paused", PAUSED)
        actor = Actor(identity().actor, "collect-pack")
        return self.open_pack(found, actor).chunks()

    def open_pack(self, pack: Pack, actor: Actor) -> Source:
        """A sealed pack for a person; Conflict ``pack-held`` once a copy in it is withdrawn."""
        packing.refuse_practice_pack(pack, rehearsal=self.rehearsal)
        try:
            return packing.open_pack(pack, self.units, self.vault, actor)
        except Unavailable as error:
            if error.code != "pack-annexes-changed":
                raise
            said = (
                "A document in this pack has been withdrawn. Ask the partnership for the new one."
            )
            raise Conflict("pack-held", said) from error

    def collect(self, pack: str, by: str = "") -> None:
        """Record that the present person, or whoever ``by`` stands for, took the pack."""
        packing.collect(
            pack,
            person=by or identity().actor,
            sign_receipt=self.sign_receipt,
            units=self.units,
            vault=self.vault,
            clock=self.clock,
            rehearsal=self.rehearsal,
        )

    def dead_letters(self) -> list[DeadLetter]:
        """Every message that was given up, over all queues, oldest first."""
        found = [letter for queue in self.queues for letter in self.bus.dead_letters(queue)]
        return sorted(found, key=lambda letter: letter.died_at)

    def replay(self, queue: str, message: str) -> None:
        """Put a message back on its queue; raises Conflict ``dead-letter-gone``."""
        if queue not in self.queues or not self.bus.replay(queue, message):
            raise Conflict("dead-letter-gone", "This message is no longer among the dead letters.")
        entry = f"{new_id('replay')}.{message}"
        facts: dict[str, str | int] = {"by": identity().actor, "queue": queue, "message": message}
        self.vault.log(LogEntry(entry, "dead-letter-replayed", "", facts))
