"""Puts the notification service together: consumers, timers, pages and API."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from functools import partial

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey

from services.notification.domain.records import RECORDS as OWN_RECORDS
from services.notification.domain.records import DeliveryKind
from services.notification.earlier_data import conversions
from services.notification.handlers import (
    daily_email,
    drafts,
    holding,
    mailing,
    notices,
    packing,
    practice_packs,
    sending,
    telling,
)
from services.notification.handlers.email_choices import on_emails_chosen
from services.notification.handlers.restore_holds import on_hold_decided
from services.notification.web import api, pages
from services.notification.web.case_pack import PackDesk
from services.notification.web.desk import Desk
from services.notification.web.pack_pages import COLLECT
from shared.contracts.envelope import Event
from shared.contracts.events import QUEUES
from shared.crypto.packages import seal_package
from shared.crypto.receipts import sign_receipt, verify_receipt
from shared.crypto.recipients import Recipient
from shared.domain.access.access_tokens import Verify
from shared.domain.errors import Invalid
from shared.ports.bus import Bus
from shared.ports.clock import Clock
from shared.ports.mail import MailSender
from shared.ports.mailings import ReadMailings, refuse_mailings
from shared.ports.panel import Mailbox, Mailboxes, PanelGateway
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.records import restore_holds
from shared.sealed.sealed_text import is_case_destroyed
from shared.service import Consumer, Service, Tick
from shared.settings import PANEL_NAME
from shared.web.access import projection
from shared.web.app import create_app
from shared.web.destroyed_cases import close_pages
from shared.web.settings import WebSettings

NAME = "notification"
MOUNT = "/deliveries"
RECORDS = (*OWN_RECORDS, *projection.RECORDS, *restore_holds.RECORDS)


@dataclass(frozen=True, slots=True)
class Panel:
    """The Panel's side: its mailbox, or the key to encrypt to, that of receipts, and its gateway.

    Without a mailbox and a gateway the Panel collects packs after signing in.
    ``practice_receipts`` are the ids of the receipts that the built-in receiver has given.
    """

    recipient: Recipient | None
    receipts: Ed25519PublicKey | None
    gateway: PanelGateway | None
    mailbox: Mailbox | None = None
    name: str = PANEL_NAME
    practice_receipts: frozenset[str] = frozenset()


def build(
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    bus: Bus,
    clock: Clock,
    mail: MailSender,
    site: str,
    panel: Panel,
    signing_key: Ed25519PrivateKey,
    web: WebSettings,
    verify: Verify,
    mailboxes: Mailboxes | None = None,
    read_mailings: ReadMailings = refuse_mailings,
) -> Service:
    """The service, ready to be run. ``signing_key`` signs packs and collection receipts."""
    desk = Desk(
        units=units,
        vault=vault,
        bus=bus,
        clock=clock,
        sign_receipt=lambda fields: sign_receipt(signing_key, fields),
        queues=QUEUES,
        rehearsal=web.rehearsal,
        read_mailings=read_mailings,
    )
    packs = PackDesk(desk, signing_key, panel.name, panel.mailbox.address if panel.mailbox else "")
    application = create_app(
        NAME,
        blueprints=[pages.blueprint(desk, packs), api.blueprint(desk, packs)],
        access=projection.ProjectedAccess(units),
        settings=web,
        verify=verify,
        clock=clock,
    )
    close_pages(application, partial(is_case_destroyed, vault=vault), kept=("/cases/<case>",))
    return Service(
        name=NAME,
        mount=MOUNT,
        web=application,
        uow=units,
        consumers=consumers(vault, clock),
        ticks=_ticks(desk, mail, site, panel, signing_key, mailboxes or Mailboxes()),
    )


def consumers(vault: Vault, clock: Clock) -> dict[str, Consumer]:
    """Event type to consumer."""
    told: Consumer = partial(telling.on_told_event, clock=clock)
    checked: Consumer = partial(holding.on_text_checked, vault=vault, clock=clock)
    stale: Consumer = partial(notices.stop_stale, clock=clock)
    gone = _both(partial(holding.on_document_gone, vault=vault, clock=clock), stale)
    joined: Consumer = partial(packing.on_membership_granted, clock=clock)
    return {
        **projection.consumers(),
        "membership.granted": _both(projection.on_membership_granted, joined),
        **dict.fromkeys(telling.TELLINGS, told),
        **dict.fromkeys(daily_email.NEW_WORK, partial(daily_email.on_new_work, clock=clock)),
        "work.counted": partial(daily_email.on_work_counted, clock=clock),
        "decision.cleared": checked,
        "register.compared": partial(holding.on_register_compared, vault=vault, clock=clock),
        "decision.blocked": _both(told, checked),
        "document.accepted": _both(told, gone),
        "document.withdrawn": _both(told, gone),
        "person.contact-changed": telling.on_contact_changed,
        "guest.contact-changed": telling.on_contact_changed,
        **conversions.list_consumers(vault),
        "emails.chosen": on_emails_chosen,
        **dict.fromkeys(
            ("decision.completed", "decision.completed-after-sending"),
            partial(packing.on_decision_completed, vault=vault, clock=clock),
        ),
        "signatures.lapsed": partial(holding.on_signatures_lapsed, vault=vault, clock=clock),
        "pack.drafted": partial(drafts.on_pack_drafted, vault=vault),
        "panel.pack-noted": mailing.on_pack_noted,
        "panel.note-taken-back": mailing.on_note_taken_back,
        "edition.proved": packing.on_edition_proved,
        "edition.withdrawn": _both(packing.on_edition_withdrawn, stale),
        "dispatch.requested": partial(notices.on_dispatch_requested, clock=clock),
        "dispatch.closed": notices.on_dispatch_closed,
        "document.proved": packing.on_document_proved,
        "restore-hold.decided": partial(on_hold_decided, clock=clock),
        "case.opened": telling.on_case_opened,
    }


def _both(first: Consumer, second: Consumer) -> Consumer:
    """Two effects of one event, in one transaction."""

    def consume(event: Event, uow: UnitOfWork) -> None:
        first(event, uow)
        second(event, uow)

    return consume


def _ticks(
    desk: Desk,
    mail: MailSender,
    site: str,
    panel: Panel,
    signing_key: Ed25519PrivateKey,
    mailboxes: Mailboxes,
) -> tuple[Tick, ...]:
    units, vault, clock, rehearsal = desk.units, desk.vault, desk.clock, desk.rehearsal

    def seal(pack: str, at: datetime, content: Iterable[bytes]) -> Iterator[bytes]:
        if panel.recipient is None:
            raise Invalid("carrier-missing", "There is no key of the Panel to encrypt to.")
        return seal_package(pack, at, panel.recipient, signing_key, content)

    packer = packing.Packer(
        units=units,
        vault=vault,
        seal_for_panel=seal,
        clock=clock,
        by_gateway=panel.gateway is not None,
        files_key=signing_key if panel.mailbox else None,
        rehearsal=rehearsal,
    )
    notifier = notices.Notifier(units, vault, mail, mailboxes, site, clock, rehearsal)
    carriers: dict[DeliveryKind, sending.Carry] = {
        DeliveryKind.NOTICE: partial(notices.carry_notice, notifier=notifier),
        DeliveryKind.EMAIL: partial(
            sending.carry_email, units=units, vault=vault, mail=mail, site=site, rehearsal=rehearsal
        ),
        DeliveryKind.PACK_ASSEMBLY: partial(packing.carry_assembly, packer=packer),
    }
    if panel.mailbox is not None:
        collect_at = site.rstrip("/") + MOUNT + COLLECT
        mailer = mailing.Mailer(
            units, vault, mail, panel.mailbox, panel.name, collect_at, clock, rehearsal
        )
        carriers[DeliveryKind.PANEL_PACK] = partial(mailing.carry_by_mail, mailer=mailer)
    elif panel.gateway is not None and panel.receipts is not None:
        carriers[DeliveryKind.PANEL_PACK] = partial(
            packing.carry_pack,
            units=units,
            vault=vault,
            gateway=panel.gateway,
            check_receipt=partial(verify_receipt, panel.receipts),
            clock=clock,
            rehearsal=rehearsal,
        )
    post = sending.Post(units, carriers, vault, clock)
    return (
        Tick("notification.pack", 1.0, lambda: _discard(packing.queue_complete(packer))),
        Tick("notification.send", 1.0, lambda: _discard(sending.send_due(post))),
        Tick(
            "notification.practice-packs",
            60.0,
            lambda: practice_packs.review_practice_packs(
                units, panel.practice_receipts, rehearsal=rehearsal
            ),
        ),
        Tick("notification.practice-notices", 60.0, partial(notices.take_back_rehearsed, notifier)),
        Tick("notification.daily-email", 60.0, partial(daily_email.ask_what_waits, units, clock)),
        *conversions.list_timers(units, vault),
    )


def _discard(_count: int) -> None:
    """A timer answers nothing."""
