"""The pack goes to the Panel's mailbox, or a person says that it went another way."""

import io
import zipfile
from dataclasses import dataclass, replace
from datetime import datetime

from services.notification.domain import panel_mail
from services.notification.domain.packs import media_type, pack_id
from services.notification.domain.records import (
    Contact,
    Delivery,
    Obstacle,
    Pack,
    PackState,
    Way,
)
from services.notification.handlers.holding import stop_deliveries
from services.notification.handlers.links import link_secret
from services.notification.handlers.packing import open_pack, reference_of, sendable
from services.notification.handlers.practice_packs import forget_delivery, set_aside
from services.notification.handlers.references import open_reference
from services.notification.handlers.sending import open_contact
from services.notification.handlers.telling import people_with, tell_all
from services.notification.pack.pack_parts import open_signed
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.domain.errors import LockgateError, Refused, Unavailable
from shared.ports.clock import Clock
from shared.ports.mail import ACCOUNT_FAULTS, Attachment, Mail, MailSender
from shared.ports.panel import Mailbox
from shared.ports.retry import retry_transaction
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry, Vault
from shared.records.newest import keep_newest

_SENDER = Actor("notification", "deliver-pack")
_BASE64 = 78 / 57
"""How much larger bytes are in an e-mail; S/MIME encodes them a second time."""
_WORDS = 4096
_TOO_LARGE = ("552", "5.2.3", "5.3.4", "5.2.270")  # the last is Exchange Online's


@dataclass(frozen=True, slots=True)
class Mailer:
    """What sending to a mailbox needs. ``collect_at`` is the address that links begin with."""

    units: UnitOfWorkFactory
    vault: Vault
    mail: MailSender
    mailbox: Mailbox
    panel: str
    collect_at: str
    clock: Clock
    rehearsal: bool = False


def carry_by_mail(delivery: Delivery, *, mailer: Mailer) -> None:
    """Send a pack in one e-mail, or a link to one that is too large, and tell the case.

    The Message-ID follows what the pack is made from. Whatever the mail server refuses for good,
    and a certificate that cannot be verified, is Refused: a person must hear of it today.
    """
    pack = sendable(delivery.subject, mailer.units, rehearsal=mailer.rehearsal)
    if pack.state is not PackState.READY:
        return
    if not pack.by_mail:
        raise Unavailable("pack-annexes-changed", "The pack is being put together again.")
    try:
        way = _send(pack, mailer)
    except LockgateError as error:
        status = str(error.facts.get("smtp_status", ""))
        if is_final_refusal(error):
            code = "panel-address" if error.code == "mail-address" else error.code
            raise Refused(code, error.message, smtp_status=status) from error
        raise
    facts = {"pack": pack.id, "way": way.value, "sha256": pack.sha256}
    sent_at = mailer.clock.now()
    mailer.vault.log(LogEntry(f"{pack.object}.sent", "pack-sent", pack.case, facts))
    retry_transaction(lambda: _record_sent(pack, way, sent_at, mailer))


def fits(size: int, most_bytes: int, *, encrypted: bool) -> bool:
    """Whether an e-mail with attachments of this size is small enough once it is encoded."""
    return (size + _WORDS) * _BASE64 ** (2 if encrypted else 1) <= most_bytes


def is_final_refusal(error: LockgateError) -> bool:
    """Whether to park a pack or notice: for a bad certificate, or a 5xx not about the account."""
    refused = str(error.facts.get("smtp_status", "")).startswith("5")
    return error.code == "mail-certificate" or (refused and error.code not in ACCOUNT_FAULTS)


def refused_as_too_large(error: LockgateError) -> bool:
    """Whether the mail server refused a message for its size."""
    return bool(set(str(error.facts.get("smtp_status", "")).split()) & set(_TOO_LARGE))


def _send(pack: Pack, mailer: Mailer) -> Way:
    mail = _opening(pack, mailer)
    if fits(pack.size, mailer.mailbox.most_bytes, encrypted=bool(mail.encrypt_to)):
        files = _attachments(pack, mailer)
        body = mail.body + panel_mail.attached([one.name for one in files])
        try:
            mailer.mail.send(replace(mail, body=body, attachments=files))
        except LockgateError as error:
            if not refused_as_too_large(error):
                raise
        else:
            return Way.MAILBOX
    address = mailer.collect_at + link_secret(pack, mailer.units, mailer.vault)
    mailer.mail.send(replace(mail, body=mail.body + panel_mail.linked(address)))
    return Way.LINK


def _opening(pack: Pack, mailer: Mailer) -> Mail:
    """The message up to where it says how to get the files; answers go to the case's managers."""
    vault, mailbox = mailer.vault, mailer.mailbox
    certificate = mailbox.certificate() if mailbox.certificate else b""
    signed = open_signed(pack, lambda name, place: vault.open(name, place, _SENDER))
    cover = signed.cover
    # What a rehearsed correction corrects was rehearsed too: the Panel was sent nothing before.
    corrects = "correction" in signed.decision and not pack.rehearsed
    with mailer.units() as uow:
        reference = cover.get("case_reference") or reference_of(pack.case, uow)
        managers = uow.find(Contact, id=sorted(people_with((Role.MANAGER,), pack.case, uow)))
    partnership, notified = cover.get("partnership", ""), open_reference(pack, vault).sin_reference
    return Mail(
        pack.object,
        mailbox.address,
        panel_mail.subject(partnership, reference, corrects=corrects),
        (panel_mail.REHEARSAL if mailer.rehearsal else "")
        + panel_mail.opening(mailer.panel, partnership, reference, notified)
        + (panel_mail.CORRECTION if corrects else ""),
        confidential=True,
        encrypt_to=certificate,
        reply_to=tuple(open_contact(one, vault, _SENDER)["email"] for one in managers),
    )


def _attachments(pack: Pack, mailer: Mailer) -> tuple[Attachment, ...]:
    content = b"".join(open_pack(pack, mailer.units, mailer.vault, _SENDER).chunks())
    with zipfile.ZipFile(io.BytesIO(content)) as files:
        return tuple(Attachment(one, media_type(one), files.read(one)) for one in files.namelist())


def _record_sent(sent: Pack, way: Way, at: datetime, mailer: Mailer) -> None:
    """It went as it was read, whatever became of it meanwhile: a reason to hold it stays."""
    with mailer.units() as uow:
        current = uow.get(Pack, sent.id)
        uow.save(
            replace(
                current,
                state=PackState.SENT,
                object=sent.object,
                sha256=sent.sha256,
                size=sent.size,
                way=way,
                sent_at=at,
                rehearsed=mailer.rehearsal,
            )
        )
        body = {"decision": sent.decision, "pack": sent.id, "sent_at": at.isoformat()}
        uow.emit("panel.pack-sent", case=sent.case, aggregate=sent.id, body=body)
        told = {"pack-sent": (Role.MANAGER, Role.SIGNATORY), "pack-code": (Role.MANAGER,)}
        if mailer.rehearsal:
            told = {"pack-rehearsed": told["pack-sent"]}
        elif way is not Way.LINK:
            del told["pack-code"]
        for template, roles in told.items():
            tell_all(
                uow,
                roles,
                cause=sent.id,
                template=template,
                case=sent.case,
                subject=sent.id,
                clock=mailer.clock,
            )
        uow.commit()


def on_pack_noted(event: Event, uow: UnitOfWork) -> None:
    """The manager says that a pack went another way, or was acknowledged: it is not sent again.

    A pack that is held back stays so. Raises Unavailable ``pack-not-yet`` before it is heard of.
    """
    body = event.body
    pack, at = _find_noted_pack(event, uow), datetime.fromisoformat(body["at"])
    if _was_taken_back_later(event, pack, uow):
        return
    if pack.went_only_to_practice:
        if not body["acknowledged"]:
            pack = forget_delivery(set_aside(pack, uow))
        elif pack.state is PackState.REHEARSED:
            return  # It acknowledges the rehearsal, and is heard late.
    if pack.state in {PackState.HELD, PackState.RECEIVED}:
        return
    if pack.state is not PackState.SENT:
        stop_deliveries(pack, "sent-another-way", uow)
        pack = replace(pack, state=PackState.SENT, way=Way.OTHER, rehearsed=False)
    if body["acknowledged"]:
        pack = replace(pack, received_at=at)
    elif pack.way == Way.OTHER:
        pack = replace(pack, sent_at=at)
    uow.save(pack)


def on_note_taken_back(event: Event, uow: UnitOfWork) -> None:
    """The manager's word on a pack is now as the event says. This never sends the pack.

    Raises as ``on_pack_noted`` does.
    """
    pack = _find_noted_pack(event, uow)
    if _was_taken_back_later(event, pack, uow):
        return
    keep_newest(Obstacle(_name_taking_back(pack), pack.case, "", event.sequence), uow)
    sent_at, acknowledged_at = (
        datetime.fromisoformat(at) if at else None
        for at in (event.body["sent_at"], event.body["acknowledged_at"])
    )
    if not pack.receipt:  # The Panel's own receipt is not hers to take back.
        pack = replace(pack, received_at=acknowledged_at)
    is_sent_by_lockgate = pack.receipt or pack.rehearsed or pack.way in {Way.MAILBOX, Way.LINK}
    if is_sent_by_lockgate:
        uow.save(pack)
    elif sent_at and pack.state is not PackState.HELD:
        stop_deliveries(pack, "sent-another-way", uow)
        uow.save(replace(pack, state=PackState.SENT, way=Way.OTHER, sent_at=sent_at))
    else:
        stop_deliveries(pack, "out-of-date", uow)
        uow.save(replace(forget_delivery(pack), state=PackState.KEPT))
        unreadable = {"pack": pack.id, "documents": []}
        uow.emit("pack.readable", case=pack.case, aggregate=pack.id, body=unreadable)


def _find_noted_pack(event: Event, uow: UnitOfWork) -> Pack:
    found = uow.find(Pack, id=pack_id(event.body["decision"], event.body["version"]))
    if not found:
        raise Unavailable("pack-not-yet", "The pack for this decision is not ready yet.")
    return found[0]


def _name_taking_back(pack: Pack) -> str:
    return f"{pack.id}.taken-back"


def _was_taken_back_later(event: Event, pack: Pack, uow: UnitOfWork) -> bool:
    """Events come in any order, and one that takes a note back says all that stood by then."""
    newest = uow.find(Obstacle, id=_name_taking_back(pack))
    return bool(newest) and newest[0].sequence > event.sequence
