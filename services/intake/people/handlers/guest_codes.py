"""A guest's way in: the link finds them, a code by text or telephone begins their session."""

from dataclasses import replace
from datetime import datetime

from services.intake.log_entries import log_made_again
from services.intake.notices import send_notice
from services.intake.people.domain import MAX_FAILURES, network_of
from services.intake.people.guest import ASKING_LIMITS, MOST_WRONG, Guest
from services.intake.people.handlers import access_sources, guest_links, guests
from services.intake.people.handlers.signing_in import sessions, throttle
from services.intake.people.handlers.signing_in.sessions import SignedIn
from services.intake.people.ports import Desk
from services.intake.people.records import Person
from shared.domain.access import one_time_codes
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict, LockgateError, Refused
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork


def behind(untrusted_secret: str, *, uow: UnitOfWork, desk: Desk) -> Guest:
    """Whose link it is; raises Refused ``link-over`` for an unknown, stopped or old one alike."""
    found = uow.find(Guest, digest=desk.key.digest("guest-link", untrusted_secret))
    now = desk.clock.now()
    if not found or not access_sources.compute_link_access(found[0], uow).holds_at(now):
        raise Refused("link-over", "This link cannot be used.", hidden=True)
    return found[0]


def note_opening(guest: Guest, desk: Desk) -> None:
    """Put on the log, once a day, that somebody or a mail scanner opened the link."""
    about = f"guest-link-opened-{guest.id}-{desk.clock.now():%Y%m%d}"
    facts = {"person": guest.id, "request": guest.request}
    log_made_again(about, "guest-link-opened", guest.case, facts, desk.vault)


def gets_texts(guest: Guest, desk: Desk) -> bool:
    """Whether asking for a code brings a text, and not a call."""
    return desk.texter is not None and bool(guest.sealed_mobile) and guest.wrong < MOST_WRONG


def ask(untrusted_secret: str, desk: Desk, *, wants_call: bool = False) -> bool:
    """Text a new code, or else ask the case's managers to ring; returns whether a text left.

    ``wants_call`` sends no text; the first such request is taken even when the texts are used up.
    The code rests before it is sent. Raises Refused ``link-over`` or ``too-many-attempts``.
    """
    uow = desk.uow_factory()

    def count() -> tuple[Guest, str]:
        guest, now = behind(untrusted_secret, uow=uow, desk=desk), desk.clock.now()
        if not guest.may_ask(now) and not (wants_call and guest.waits_since is None):
            raise Refused("too-many-attempts", "You have asked a few times. Please try later.")
        lately = guest.asked_within(ASKING_LIMITS[-1][1], now)
        guest, code = replace(guest, asked=(*lately, now.timestamp())), ""
        if gets_texts(guest, desk) and not wants_call:
            code, guest = _with_new_code(guest, now, desk)
            guests.log("guest-code-made", guest, guest.id, desk.vault, channel="text")
            uow.save(guest)
        else:
            _ask_for_call(guest, "call-wanted" if wants_call else "no-texts", uow, desk)
        return guest, code

    guest, code = commit_with_retry(count, uow)
    if not code or desk.texter is None:
        return False
    try:
        desk.texter.send_code(guest_links.mobile_of(guest, desk.vault), code, reference=guest.id)
    except LockgateError as error:
        reason = error.code
        commit_with_retry(lambda: _ask_for_call(uow.get(Guest, guest.id), reason, uow, desk), uow)
        return False
    return True


def read_out(guest_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> str:
    """A new code for a manager to read out; raises Conflict ``link-over``."""
    guest, now = uow.get(Guest, guest_id), desk.clock.now()
    if not access_sources.compute_link_access(guest, uow).holds_at(now):
        raise Conflict("link-over", "This link was stopped or has expired.")
    code, guest = _with_new_code(guest, now, desk)
    uow.save(replace(guest, wrong=0))
    guests.log("guest-code-made", guest, by, desk.vault, channel="telephone")
    return code


def record_call(guest_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """A manager has rung a guest who asked for it; again changes nothing."""
    guest = uow.get(Guest, guest_id)
    if guest.waits_since:
        uow.save(replace(guest, waits_since=None))
        guests.log("guest-call-made", guest, by, desk.vault)


def enter(untrusted_secret: str, untrusted_code: str, *, address: str, desk: Desk) -> SignedIn:
    """Use the code up and begin a session.

    Raises Refused ``code-failed`` for a wrong, used, expired or too often guessed code alike,
    ``too-many-attempts`` or ``link-over``.
    """
    with desk.uow_factory() as uow:
        known = behind(untrusted_secret, uow=uow, desk=desk)
    counted = (f"guest {known.id}", f"guest address {network_of(address)}")
    buckets = {desk.key.digest("throttle", one): MAX_FAILURES for one in counted}
    mark, uow = throttle.reserve(buckets, desk.uow_factory, desk.clock), desk.uow_factory()

    def judge() -> SignedIn | None:
        guest, now = behind(untrusted_secret, uow=uow, desk=desk), desk.clock.now()
        key = _code_key(guest, desk)
        accepted, left = one_time_codes.check(guest.code, untrusted_code, key=key, now=now)
        judged = guest.with_code(left)
        if not accepted:
            uow.save(replace(judged, wrong=guest.wrong + guest.code.lives(now)))
            guests.log("guest-code-refused", guest, guest.id, desk.vault)
            return None
        uow.save(replace(judged, wrong=0, waits_since=None, entered_at=now))
        throttle.give_back(uow, buckets, mark)
        guests.log("guest-entered", guest, guest.id, desk.vault)
        person = uow.get(Person, guest.id)
        return sessions.begin(person, uow=uow, key=desk.key, clock=desk.clock, sign=desk.sign)

    signed_in = commit_with_retry(judge, uow)
    if signed_in is None:
        raise Refused("code-failed", "That code did not work. Check it, or get a new code.")
    return signed_in


def _with_new_code(guest: Guest, now: datetime, desk: Desk) -> tuple[str, Guest]:
    code, issued = one_time_codes.issue(key=_code_key(guest, desk), now=now)
    return code, guest.with_code(issued)


def _code_key(guest: Guest, desk: Desk) -> bytes:
    return desk.key.digest("guest-code", guest.digest).encode()


def _ask_for_call(guest: Guest, reason: str, uow: UnitOfWork, desk: Desk) -> None:
    uow.save(replace(guest, waits_since=guest.waits_since or desk.clock.now()))
    guests.log("guest-call-asked", guest, guest.id, desk.vault, reason=reason)
    send_notice("guest-waits", guest.case, guest.id, uow, roles=[Role.MANAGER])
