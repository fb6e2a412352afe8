"""Notices to national bodies: intake seals the words; they go by email with proved editions."""

import hashlib
import json
from collections.abc import Sequence
from dataclasses import dataclass, replace

from services.notification.domain.packs import media_type
from services.notification.domain.records import (
    KEPT_EDITIONS,
    Contact,
    Delivery,
    DeliveryKind,
    DeliveryState,
    Notice,
    Obstacle,
    PanelEdition,
)
from services.notification.handlers.mailing import fits, is_final_refusal, refused_as_too_large
from services.notification.handlers.packing import reference_of
from services.notification.handlers.sending import (
    call_off,
    open_contact,
    report_failure,
    report_notice,
)
from services.notification.handlers.telling import people_with, tell_all
from services.notification.pack.pack_parts import edition_chunks
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.domain.errors import LockgateError, Refused, Unavailable
from shared.domain.organisations.bodies import ONLY_PRACTICE, SENDING_TAKEN_BACK, SITE, Body
from shared.ports.clock import Clock
from shared.ports.mail import Attachment, Mail, MailSender
from shared.ports.panel import Mailboxes
from shared.ports.retry import retry_transaction
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry, ObjectContext, Vault

_SENDER = Actor("notification", "send-notice")
_UNSENT = (DeliveryState.WAITING, DeliveryState.PARKED)
_GONE = "edition-gone"
_REHEARSAL = "This is a practice site. This notice is not sent to any national body.\n\n"


@dataclass(frozen=True, slots=True)
class Notifier:
    """What sending a notice needs."""

    units: UnitOfWorkFactory
    vault: Vault
    mail: MailSender
    mailboxes: Mailboxes
    site: str
    clock: Clock
    rehearsal: bool = False

    @property
    def rehearses(self) -> bool:
        """Whether nothing is to leave the machine."""
        return self.rehearsal or self.mailboxes.in_folder


def on_dispatch_requested(event: Event, uow: UnitOfWork, *, clock: Clock) -> None:
    """Queue a notice, once."""
    body, now = event.body, clock.now()
    key, to = body["dispatch"], Body(body["to"])
    if uow.find(Notice, id=key):
        return
    uow.add(Notice(key, event.case, to, body["object"], tuple(body["editions"])))
    what = (DeliveryKind.NOTICE, event.case, key, f"notice-to-{to}")
    uow.add(Delivery(key, *what, "", DeliveryState.WAITING, 0, now, "", now))
    stop_stale(event, uow, clock=clock)


def on_dispatch_closed(event: Event, uow: UnitOfWork) -> None:
    """It went another way, did not after all, or is out of date.

    Raises Unavailable before it is heard of.
    """
    found = uow.find(Delivery, id=event.body["dispatch"])
    if not found:
        raise Unavailable("notice-not-yet", "This notice is not ready yet. Try again later.")
    delivery, reason = found[0], event.body["reason"]
    if reason == SENDING_TAKEN_BACK:
        if not uow.get(Notice, delivery.id).sent:
            uow.save(replace(delivery, state=DeliveryState.PARKED, reason=reason))
    elif delivery.state in _UNSENT:
        _stop(delivery, reason, uow)


def take_back_rehearsed(notifier: Notifier) -> None:
    """On a live site, park every notice that was only rehearsed. A person decides if it goes."""
    if notifier.rehearses:
        return
    clock = notifier.clock
    with notifier.units() as uow:
        for notice in uow.find(Notice, rehearsed=True):
            uow.save(replace(notice, sent=False, rehearsed=False))
            parked = replace(
                uow.get(Delivery, notice.id),
                state=DeliveryState.PARKED,
                reason=ONLY_PRACTICE,
                attempts=0,
                delivered_at=None,
            )
            uow.save(parked)
            report_notice(parked, "stuck", uow, clock, reason=ONLY_PRACTICE)
            report_failure(parked, uow)
        uow.commit()


def stop_stale(event: Event, uow: UnitOfWork, *, clock: Clock) -> None:
    """Stop the case's unsent notices of which an edition no longer stands; tell its managers."""
    for delivery in uow.find(Delivery, case=event.case, state=_UNSENT):
        if delivery.kind is not DeliveryKind.NOTICE:
            continue
        notice = uow.get(Notice, delivery.id)
        if not notice.sent and _is_stale(_heard_of(notice, uow), uow):
            _stop(delivery, _GONE, uow)
            report_notice(delivery, "stopped", uow, clock, reason=_GONE)
            told = {"case": notice.case, "subject": notice.id, "template": "notice-stopped"}
            tell_all(uow, (Role.MANAGER,), cause=notice.object, clock=clock, **told)


def _stop(delivery: Delivery, reason: str, uow: UnitOfWork) -> None:
    call_off(delivery, uow)
    uow.save(replace(delivery, state=DeliveryState.STOPPED, reason=reason))


def _heard_of(notice: Notice, uow: UnitOfWork) -> list[PanelEdition]:
    """Those of its editions that are known as this case's, for an audience the body belongs to."""
    found = {
        one.id: one
        for audience in notice.to.audiences
        for one in uow.find(KEPT_EDITIONS[audience], id=notice.editions, case=notice.case)
    }
    return [found[key] for key in notice.editions if key in found]


def _is_stale(editions: Sequence[PanelEdition], uow: UnitOfWork) -> bool:
    taken_back = uow.count(Obstacle, id=[one.document for one in editions])
    return bool(taken_back) or any(one.withdrawn for one in editions)


def standing_editions(notice: Notice, uow: UnitOfWork) -> list[PanelEdition]:
    """Raises Refused ``edition-gone``, or Unavailable until the proof of each is heard of."""
    editions = _heard_of(notice, uow)
    if _is_stale(editions, uow):
        raise Refused(_GONE, "A document of this notice was corrected or withdrawn.")
    if len(editions) < len(notice.editions):
        raise Unavailable(
            "edition-not-yet", "A document of this notice has not passed the final check yet."
        )
    return editions


def attachments_of(
    notice: Notice, units: UnitOfWorkFactory, vault: Vault, actor: Actor
) -> tuple[Attachment, ...]:
    """Its editions byte for byte under neutral names; raises as ``standing_editions``."""
    with units() as uow:
        editions, reference = standing_editions(notice, uow), reference_of(notice.case, uow)
    files = []
    for number, edition in enumerate(editions, start=1):
        name = f"{reference or 'review'}-{number}.{edition.file_type}"
        chunks = edition_chunks(edition, lambda key, place: vault.open(key, place, actor))
        files.append(Attachment(name, media_type(name), b"".join(chunks)))
    return tuple(files)


def carry_notice(delivery: Delivery, *, notifier: Notifier) -> None:
    """Send one notice, over verified TLS only. A rehearsal hands nothing to a mail server.

    Raises Refused for what a person must hear of today: ``notice-no-address``,
    ``notice-too-large``, and whatever the mail server refuses for good.
    """
    with notifier.units() as uow:
        notice = uow.get(Notice, delivery.id)
        if notice.sent:
            return
        editions = standing_editions(notice, uow)
    mail = _mail(notice, editions, notifier)
    with notifier.units() as uow:  # reading the files took time
        standing_editions(notice, uow)
        if uow.get(Delivery, delivery.id).state is not DeliveryState.WAITING:
            raise Refused("out-of-date", "This notice was stopped meanwhile.")
    if notifier.mailboxes.in_folder or not notifier.rehearsal:
        _send(mail, notifier.mail)
    facts: dict[str, str | int] = {
        "dispatch": notice.id,
        "sha256": ",".join(one.sha256 for one in editions),
        "rehearsed": int(notifier.rehearses),
    }
    digest = hashlib.sha256(json.dumps(facts).encode()).hexdigest()[:8]
    notifier.vault.log(LogEntry(f"{notice.id}.sent.{digest}", "notice-sent", notice.case, facts))
    retry_transaction(lambda: _record_sent(delivery, notifier))


def _mail(notice: Notice, editions: Sequence[PanelEdition], notifier: Notifier) -> Mail:
    vault, mailbox = notifier.vault, notifier.mailboxes.of.get(notice.to)
    if mailbox is None and not notifier.rehearses:
        raise Refused("notice-no-address", "No address is set up for this body.")
    certificate = mailbox.certificate() if mailbox and mailbox.certificate else b""
    size = sum(vault.describe(one.object).size for one in editions)
    if editions and not fits(size, notifier.mailboxes.most_bytes, encrypted=bool(certificate)):
        raise _too_large()
    context = ObjectContext(notice.case, notice.object, 1, "notice")
    words = json.loads(vault.read(notice.object, context, _SENDER))
    files = attachments_of(notice, notifier.units, vault, _SENDER)
    listed = "".join(
        f"- {file.name}\n  SHA-256: {edition.sha256}\n"
        for file, edition in zip(files, editions, strict=True)
    )
    with notifier.units() as uow:
        managers = uow.find(Contact, id=sorted(people_with((Role.MANAGER,), notice.case, uow)))
    return Mail(
        notice.id,
        mailbox.address if mailbox else f"{notice.to}@rehearsal.invalid",
        words["subject"],
        (_REHEARSAL if notifier.rehearses else "")
        + words["text"].replace(SITE, notifier.site.rstrip("/"))
        + (f"\nAttached:\n{listed}" if files else ""),
        attachments=files,
        confidential=True,
        encrypt_to=certificate,
        reply_to=tuple(open_contact(one, vault, _SENDER)["email"] for one in managers),
    )


def _too_large() -> Refused:
    return Refused("notice-too-large", "The attachments are too large for an email.")


def _send(mail: Mail, sender: MailSender) -> None:
    try:
        sender.send(mail)
    except LockgateError as error:
        status = str(error.facts.get("smtp_status", ""))
        if refused_as_too_large(error):
            raise _too_large() from error
        if is_final_refusal(error) or error.code == "mail-address":
            code = "notice-address" if error.code == "mail-address" else error.code
            raise Refused(code, error.message, smtp_status=status) from error
        raise


def _record_sent(delivery: Delivery, notifier: Notifier) -> None:
    with notifier.units() as uow:
        uow.save(replace(uow.get(Notice, delivery.id), sent=True, rehearsed=notifier.rehearses))
        state = "rehearsed" if notifier.rehearses else "sent"
        report_notice(delivery, state, uow, notifier.clock)
        uow.commit()
