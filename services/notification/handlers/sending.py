"""Sending what is due: one delivery at a time, retried with growing pauses, parked for a person.

A delivery is idempotent by its id (the Message-ID of an e-mail, the id of a pack), so that a crash
between sending and recording leads to one more attempt and, where the receiver deduplicates, to no
second effect. What arrived is recorded before anything else is done, and put on the transparency
log after that; until it stands there it is marked, and every run begins with what is marked.
"""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial

from services.notification.domain.backoff import is_due, next_attempt
from services.notification.domain.panel_mail import REHEARSAL
from services.notification.domain.records import (
    ALERT_AFTER,
    KEPT_EDITIONS,
    UNLOGGED,
    CaseFact,
    Contact,
    Delivery,
    DeliveryKind,
    DeliveryState,
    Notice,
)
from services.notification.domain.templates import REQUEST_TEMPLATES, render
from services.notification.handlers.email_choices import is_unwanted
from services.notification.handlers.telling import people_with, say_settled, tell_all
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict, Invalid, LockgateError, Unavailable
from shared.ports.clock import Clock
from shared.ports.mail import Mail, MailSender
from shared.ports.retry import retry_transaction
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import COPY_UNSEARCHED, Actor, LogEntry, ObjectContext, Vault
from shared.records.lease import Lease
from shared.records.restore_holds import HoldKind, RestoreHold

Carry = Callable[[Delivery], None]
"""Carries one delivery out; raises a LockgateError when it could not."""

BATCH = 50
CLAIM = timedelta(seconds=15)
"""How long a delivery in hand is left alone by other processes, unless the claim is renewed."""
RENEW_SECONDS = CLAIM.total_seconds() / 3
LONGEST_RUN = timedelta(minutes=1)
"""After this a run begins no further delivery: a pack must not wait behind a slow relay's mail."""
_PERMANENT_FAMILIES = frozenset({"invalid", "refused", "corrupt"})
_PARKED, _DELAYED = "delivery-parked", "pack-delayed"
_STUCK = "notice-stuck"
_AWAITS_SEARCH = "delivery-awaits-search"
_NO_EMAIL = "guest-without-email"
_OF_THE_WAY = ("mail-", "panel-")
"""Reasons that lie with the next hop: each such attempt on a pack is evidence for its clock."""
_ABOUT_A_REQUEST = REQUEST_TEMPLATES | {
    "clock-reminder-c6",
    "fact-check-asked",
    "request-date-changed",
    "request-withdrawn",
}
"""These go to people who can open a request, whose page shows the case's reference."""
_ROLES_THAT_SEE_THE_REFERENCE = (
    Role.MANAGER,
    Role.SIGNATORY,
    Role.REDACTION_OFFICER,
    Role.REDACTION_APPROVER,
    Role.REVIEWER,
)


@dataclass(frozen=True, slots=True)
class Post:
    """What sending needs. ``carriers`` says how each kind of delivery goes out."""

    units: UnitOfWorkFactory
    carriers: Mapping[DeliveryKind, Carry]
    vault: Vault
    clock: Clock


def send_due(post: Post) -> int:
    """Try the deliveries that are due, packs before e-mails; return how many arrived.

    A delivery whose carrier fails in a way nobody foresaw counts as a failed attempt. Nothing that
    happens to one delivery keeps the others waiting; the first such error is raised at the end.
    """
    _log_arrivals(post)
    with post.units() as uow:
        first = _find_sendable(uow)
    arrived, unforeseen, end = 0, None, post.clock.now() + LONGEST_RUN
    for delivery in sorted(first, key=lambda one: one.kind is DeliveryKind.EMAIL):
        if post.clock.now() > end:
            break
        if not is_due(delivery.next_attempt_at, delivery.attempts, post.clock.now(), CLAIM):
            continue
        try:
            arrived += _attempt(delivery, post)
        except Exception as error:  # noqa: BLE001 - raised again below
            unforeseen = unforeseen or error
    if unforeseen is not None:
        raise unforeseen
    return arrived


def _find_sendable(uow: UnitOfWork) -> list[Delivery]:
    """The next deliveries, without those that a hold after a restore keeps back."""
    holds = uow.tally(RestoreHold, ("what", "case", "about"))

    def is_held(one: Delivery) -> bool:
        covering = [(HoldKind.MAIL, one.case), (HoldKind.PERSON, one.person)]
        if one.kind is DeliveryKind.NOTICE:  # it may carry the published review
            covering.append((HoldKind.PUBLICATION, one.case))
        leaves = one.kind is not DeliveryKind.PACK_ASSEMBLY
        if one.case and (HoldKind.ACCOUNT, "", one.person) in holds:
            return True
        return leaves and any((what, one.case, about) in holds for what, about in covering)

    waiting = uow.find(
        Delivery,
        state=DeliveryState.WAITING,
        order_by="next_attempt_at",
        limit=0 if holds else BATCH,
    )
    return [one for one in waiting if not is_held(one)][:BATCH]


def _attempt(delivery: Delivery, post: Post) -> bool:
    claimed = _claimed(delivery, post)
    if claimed is None:
        return False
    try:
        with Lease(partial(_renew_claim, claimed, post), RENEW_SECONDS):
            _carrier(claimed, post)(claimed)
    except LockgateError as error:
        permanent, status = error.family in _PERMANENT_FAMILIES, error.facts.get("smtp_status", "")
        _record_failure(claimed, error.code, permanent, post, str(status))
        return False
    except Exception:
        _record_failure(claimed, "delivery-crashed", False, post)  # noqa: FBT003
        raise
    _record_arrival(claimed, post)
    return True


def _claimed(delivery: Delivery, post: Post) -> Delivery | None:
    """The delivery, kept from other processes for a while; None when one of them has it."""
    with post.units() as uow:
        current = uow.get(Delivery, delivery.id)
        if current.state is not DeliveryState.WAITING or current.revision != delivery.revision:
            return None
        uow.save(replace(current, next_attempt_at=post.clock.now() + CLAIM))
        uow.commit()
    return replace(delivery, revision=delivery.revision + 1)


def _renew_claim(delivery: Delivery, post: Post) -> None:
    """A short claim that is renewed outlasts any attempt, and ends soon after its process."""
    with post.units() as uow:
        current = uow.get(Delivery, delivery.id)
        if current.state is DeliveryState.WAITING:
            uow.save(replace(current, next_attempt_at=post.clock.now() + CLAIM))
            uow.commit()


def _carrier(delivery: Delivery, post: Post) -> Carry:
    try:
        return post.carriers[delivery.kind]
    except KeyError as error:
        raise Invalid("carrier-missing", "Lockgate is not set up to send this.") from error


def _record_arrival(delivery: Delivery, post: Post) -> None:
    """What arrived must not be sent again because its record lost a race."""
    _log_arrival(retry_transaction(lambda: _arrived(delivery, post)), post)


def _arrived(delivery: Delivery, post: Post) -> Delivery:
    with post.units() as uow:
        current = uow.get(Delivery, delivery.id)
        call_off(current, uow)
        arrived = replace(
            current,
            state=DeliveryState.DELIVERED,
            attempts=current.attempts + 1,
            delivered_at=post.clock.now(),
            reason=UNLOGGED,
            smtp_status="",
        )
        uow.save(arrived)
        _report_request_email(arrived, uow, sent=True)
        uow.commit()
    return arrived


def _report_request_email(delivery: Delivery, uow: UnitOfWork, *, sent: bool) -> None:
    if delivery.template in REQUEST_TEMPLATES:
        body = {"request": delivery.subject, "person": delivery.person, "sent": sent}
        uow.emit("request.emailed", case=delivery.case, aggregate=f"{delivery.id}.way", body=body)


def call_off(delivery: Delivery, uow: UnitOfWork) -> None:
    """Nobody need look at a delivery any more, nor hear only now that its pack has not left."""
    say_settled(delivery, uow)
    if delivery.kind is not DeliveryKind.EMAIL:
        unsent = (DeliveryState.WAITING, DeliveryState.PARKED)
        alerts = (_DELAYED, _STUCK, _AWAITS_SEARCH)
        for alert in uow.find(Delivery, subject=delivery.id, template=alerts, state=unsent):
            say_settled(alert, uow)
            uow.save(replace(alert, state=DeliveryState.STOPPED, reason="out-of-date"))


def report_notice(
    delivery: Delivery, state: str, uow: UnitOfWork, clock: Clock, *, reason: str = ""
) -> None:
    """Tell intake where a notice stands, and the hashes of its editions."""
    editions = uow.get(Notice, delivery.id).editions
    hashes = {
        one.id: one.sha256 for kept in KEPT_EDITIONS.values() for one in uow.find(kept, id=editions)
    }
    body = {
        "dispatch": delivery.id,
        "state": state,
        "reason": reason,
        "hashes": [hashes[key] for key in editions if hashes.get(key)],
        "at": clock.now().isoformat(),
    }
    uow.emit("dispatch.changed", case=delivery.case, aggregate=f"{delivery.id}.way", body=body)


def _log_arrivals(post: Post) -> None:
    """Put on the log what arrived just before a process died or the vault went away."""
    with post.units() as uow:
        marked = uow.find(Delivery, state=DeliveryState.DELIVERED, reason=UNLOGGED, limit=BATCH)
    for delivery in marked:
        _log_arrival(delivery, post)


def _log_arrival(delivery: Delivery, post: Post) -> None:
    facts = {"delivery": delivery.id, "subject": delivery.subject, "template": delivery.template}
    post.vault.log(LogEntry(f"{delivery.id}.delivered", "delivered", delivery.case, facts))
    with post.units() as uow:
        uow.save(replace(uow.get(Delivery, delivery.id), reason=""))
        uow.commit()


def _record_failure(
    delivery: Delivery,
    reason: str,
    permanent: bool,  # noqa: FBT001
    post: Post,
    smtp_status: str = "",
) -> None:
    attempts = delivery.attempts + 1
    if reason == COPY_UNSEARCHED:
        # It must leave soon after the search ends, so its pauses stay short and it is never parked.
        attempts = min(attempts, ALERT_AFTER)
    again = None if permanent else next_attempt(attempts, post.clock.now())
    with post.units() as uow:
        current = uow.get(Delivery, delivery.id)
        if current.state is not DeliveryState.WAITING:
            return
        if not current.attempts:
            _report_request_email(current, uow, sent=False)
        erased = current.kind is DeliveryKind.EMAIL and reason == "case-key-destroyed"
        if reason == _NO_EMAIL or erased:  # by the manager's choice: nothing is left to mend
            say_settled(current, uow)
            uow.save(replace(current, state=DeliveryState.STOPPED, reason=reason))
            uow.commit()
            return
        failed = replace(
            current,
            state=DeliveryState.WAITING if again else DeliveryState.PARKED,
            attempts=attempts,
            next_attempt_at=again or current.next_attempt_at,
            reason=reason,
            smtp_status=smtp_status,
        )
        uow.save(failed)
        if again is None or (failed.needs_a_person and not current.needs_a_person):
            _announce(failed, uow, post)
        uow.commit()
    if again and failed.kind is DeliveryKind.PANEL_PACK and reason.startswith(_OF_THE_WAY):
        entry = f"{failed.id}.failed.{failed.revision}"
        facts = {"delivery": failed.id, "reason": reason}
        post.vault.log(LogEntry(entry, "delivery-failed", failed.case, facts))


def report_failure(delivery: Delivery, uow: UnitOfWork) -> None:
    """Tell intake that a delivery needs a person. The case's managers then see it on Today."""
    body = {"delivery": delivery.id, "reason": delivery.reason, "attempts": delivery.attempts}
    uow.emit("delivery.failed", case=delivery.case, aggregate=delivery.id, body=body)


def _announce(delivery: Delivery, uow: UnitOfWork, post: Post) -> None:
    """Tell the board and the managers of a delivery that needs a person."""
    parked, reason = delivery.state is DeliveryState.PARKED, delivery.reason
    entry = f"{delivery.id}.parked.{delivery.revision}"
    if parked:
        facts = {"delivery": delivery.id, "reason": reason}
        post.vault.log(LogEntry(entry, _PARKED, delivery.case, facts))
    if not delivery.case:
        return  # mail about a person's own account belongs to no case's board
    report_failure(delivery, uow)
    if delivery.template == _PARKED or (delivery.kind is DeliveryKind.EMAIL and not parked):
        return  # an email about it would fail in the same way
    template = _PARKED if parked else _DELAYED
    if delivery.kind is DeliveryKind.NOTICE:
        report_notice(delivery, "stuck", uow, post.clock, reason=reason)
        template = _STUCK
    if reason == COPY_UNSEARCHED:
        # The other emails say to send it another way, which must wait for the search too.
        template = _AWAITS_SEARCH
    tell_all(
        uow,
        (Role.MANAGER,),
        cause=entry,
        template=template,
        case=delivery.case,
        subject=delivery.id,
        clock=post.clock,
    )


def retry(delivery: str, *, uow: UnitOfWork, clock: Clock) -> None:
    """Try a parked or waiting delivery now, and from the start of the schedule.

    One that is due within ``CLAIM`` may be in hand and is left alone. Raises Conflict
    ``delivery-over`` for one that arrived or was stopped.
    """
    found, now = uow.get(Delivery, delivery), clock.now()
    if found.state not in {DeliveryState.PARKED, DeliveryState.WAITING}:
        raise Conflict("delivery-over", "This has already been sent or stopped.")
    if found.state is DeliveryState.WAITING and found.next_attempt_at <= now + CLAIM:
        return
    say_settled(found, uow)
    if found.kind is DeliveryKind.NOTICE:
        report_notice(found, "waiting", uow, clock)
    uow.save(
        replace(found, state=DeliveryState.WAITING, attempts=0, next_attempt_at=now, reason="")
    )


def carry_email(
    delivery: Delivery,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    mail: MailSender,
    site: str,
    rehearsal: bool = False,
) -> None:
    """Send one e-mail. The address is opened from the vault for this moment only.

    Raises Unavailable ``contact-unknown`` while no address has been heard of, Invalid
    ``contact-empty`` for a person without one.
    """
    with units() as uow:
        if is_unwanted(delivery, uow):
            raise Invalid(_NO_EMAIL, "This person gets no emails.")
        contact = uow.find(Contact, id=delivery.person)
        reference = _find_reference_for(delivery, uow)
    if not contact:
        raise Unavailable("contact-unknown", "No address is known for this person yet.")
    if not contact[0].object:  # a guest of a case that was destroyed under 0.2.0
        raise Invalid(_NO_EMAIL, "This person gets no emails.")
    opened = open_contact(contact[0], vault, Actor("notification", "send-mail"))
    address, own_link = opened["email"], opened.get("link", "")
    subject, body = render(
        delivery.template, site=site, own_link=own_link, reference=reference, **delivery.dates
    )
    if own_link and not address:
        raise Invalid(_NO_EMAIL, "This person gets no emails.")
    if not address:
        raise Invalid("contact-empty", "This person has no email address.")
    mail.send(Mail(delivery.id, address, subject, (REHEARSAL if rehearsal else "") + body))


def _find_reference_for(delivery: Delivery, uow: UnitOfWork) -> str:
    """Return the case's reference, or nothing if the site would not show it to this person.

    Somebody at an agency can own a recommendation without being told which case it comes from.
    Roles are read as the email leaves, so somebody who has left the case since gets none.
    """
    if delivery.template not in _ABOUT_A_REQUEST:
        team = people_with(_ROLES_THAT_SEE_THE_REFERENCE, delivery.case, uow)
        if delivery.person not in team:
            return ""
    cases = uow.find(CaseFact, id=delivery.case)
    return cases[0].reference if cases else ""


def open_contact(contact: Contact, vault: Vault, actor: Actor) -> dict[str, str]:
    """A person's ``name`` and ``email``; the opening is on the log."""
    context = ObjectContext(contact.sealed_under, contact.id, contact.version, "contact")
    opened: dict[str, str] = json.loads(vault.read(contact.object, context, actor))
    return opened
