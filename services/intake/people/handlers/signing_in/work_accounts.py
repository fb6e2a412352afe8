"""Staff who sign in at their employer's identity provider.

The provider says who somebody is and nothing else: it makes no account and gives no role. Its
verified address only finds the account. An administrator controls addresses, so the first time
there must be more:

    an account in use    its password and code, once
    one never used       a link that every case has agreed to, and an address that was never changed

From then on issuer and subject count, until a link resets the account.
"""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any

from services.intake.people.handlers.account_changes import agreements, changes, links
from services.intake.people.handlers.addresses import list_indexes
from services.intake.people.handlers.signing_in import sessions, sign_in
from services.intake.people.handlers.signing_in.sessions import SignedIn
from services.intake.people.hashing import fresh_secret
from services.intake.people.ports import Desk
from services.intake.people.records import (
    AccountChange,
    CaseMembership,
    Change,
    Person,
    WorkAccount,
)
from services.intake.people.second_factor import fresh_totp
from shared.domain.access.policy import Role
from shared.domain.errors import Refused
from shared.domain.ids import new_id
from shared.ports.identity_provider import Authenticated
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

CLOCKS_DIFFER = timedelta(seconds=60)


@dataclass(frozen=True, slots=True)
class Arrival:
    """Whose account it is. Without ``signed_in`` they have yet to show its password and code."""

    person: str
    account: str
    signed_in: SignedIn | None = None


def arrive(who: Authenticated, desk: Desk) -> Arrival:
    """Begin a session for whom the provider vouches, or say whose password is needed first.

    Raises Refused ``address-unverified``, ``no-account`` or ``link-needed``.
    """
    account, uow = _account_id(who, desk), desk.uow_factory()

    def enter() -> Arrival:
        known = _standing(uow, id=account)
        person = _staff(uow, id=known.person) if known else _by_address(who, uow, desk)
        if known is None and person.password_hash:
            return Arrival(person.id, account)
        if known is None:
            person = _take_up_link(person, uow, desk)
            _keep(account, person, uow, desk, only=True)
        signed_in = sessions.begin(person, uow=uow, key=desk.key, clock=desk.clock, sign=desk.sign)
        log("work-account-signed-in", desk, actor=person.id)
        return Arrival(person.id, account, signed_in)

    return commit_with_retry(enter, uow)


def connect(account: str, proven: sign_in.Proven, desk: Desk) -> None:
    """Connect a work account for somebody who has just shown password and code.

    Raises Refused ``sign-in-over`` or ``no-account``.
    """
    uow = desk.uow_factory()

    def keep() -> None:
        sign_in.still_proven(proven.person, proven.revision, uow)
        _keep(account, _staff(uow, id=proven.person), uow, desk, only=False)

    commit_with_retry(keep, uow)


def confirm(who: Authenticated, person_id: str, asked_at: datetime, desk: Desk) -> str:
    """A token of presence for somebody who signed in at the provider anew since ``asked_at``.

    Raises Refused ``other-person``, ``not-fresh`` or ``no-account``.
    """
    with desk.uow_factory() as uow:
        if _standing(uow, id=_account_id(who, desk), person=person_id) is None:
            raise Refused("other-person", "That is not the work account that you signed in with.")
        person = _staff(uow, id=person_id)
    if who.at is None or who.at < asked_at - CLOCKS_DIFFER:
        raise Refused(
            "not-fresh",
            "Your employer did not ask you to sign in again. Sign out of your work account, then "
            "try again.",
        )
    log("work-account-confirmed", desk, actor=person_id)
    return sign_in.presence_token(person, desk.key, desk.clock)


def of_person(person_id: str, uow: UnitOfWork) -> WorkAccount | None:
    """The work account that this person can sign in with."""
    return _standing(uow, person=person_id)


def log(kind: str, desk: Desk, **facts: str) -> None:
    """Put a step on the log."""
    desk.vault.log(LogEntry(new_id("sso"), kind, "", facts))


def _account_id(who: Authenticated, desk: Desk) -> str:
    return desk.key.digest("work-account", f"{who.issuer}\0{who.subject}")


def _resets(person_id: str, uow: UnitOfWork) -> int:
    return uow.count(AccountChange, person=person_id, change=Change.RESET)


def _standing(uow: UnitOfWork, **equals: Any) -> WorkAccount | None:
    found = uow.find(WorkAccount, **equals)
    return found[0] if found and found[0].resets == _resets(found[0].person, uow) else None


def _by_address(who: Authenticated, uow: UnitOfWork, desk: Desk) -> Person:
    if not who.email:
        raise Refused(
            "address-unverified",
            "Your employer has not confirmed the email address of your work account. Ask your IT "
            "team, or sign in with a password.",
        )
    return _staff(uow, email_index=list_indexes(who.email, desk.key))


def _staff(uow: UnitOfWork, **equals: Any) -> Person:
    """The person; somebody unknown, shut out or of a family gets one and the same refusal."""
    for person in uow.find(Person, active=True, **equals):
        family = Role.FAMILY.value
        related = uow.count(CaseMembership, person=person.id, role=family, revoked_at=None)
        if not related and family not in person.roles:
            return person
    raise Refused(
        "no-account",
        "You cannot sign in here with this work account. Ask the partnership's manager to invite "
        "you.",
    )


def _take_up_link(person: Person, uow: UnitOfWork, desk: Desk) -> Person:
    """Use up their link; password and app key are drawn and told to nobody.

    The account is then in use like any other, so the rules that protect those hold for it.
    """
    now = desk.clock.now()
    living = links.living(now, uow, person=person.id)
    if not living or person.contact_revision > 1 or agreements.waiting(living[0], now, uow):
        raise Refused(
            "link-needed",
            "Your account is not ready for this. Open the link in your invitation, or ask the "
            "partnership's manager for a new one.",
        )
    uow.save(replace(living[0], used_at=now))
    links.log("link-used", living[0], person.id, desk.vault)
    secret = desk.vault.seal_value(sign_in.DIRECTORY, sign_in.TOTP_PURPOSE, fresh_totp().encode())
    hashed = desk.passwords.hash(fresh_secret())
    uow.save(replace(person, password_hash=hashed, sealed_totp=secret, totp_on=True))
    return uow.get(Person, person.id)


def _keep(account: str, person: Person, uow: UnitOfWork, desk: Desk, *, only: bool) -> None:
    now = desk.clock.now()
    for old in uow.find(WorkAccount, person=person.id):
        uow.remove(WorkAccount, old.id)
    uow.remove(WorkAccount, account)
    uow.add(WorkAccount(account, person.id, now, _resets(person.id, uow), only))
    log("work-account-connected", desk, actor=person.id, by="link" if only else "password")
    changes.keep(Change.WORK_ACCOUNT, person.id, by=person.id, now=now, uow=uow)
    changes.tell("own-work-account", person.id, [person.id], uow)
    changes.tell("member-work-account", person.id, changes.managers_of(person, now, uow), uow)
