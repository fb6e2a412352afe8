"""Signing in: password, then code. Unknown, uninvited and wrong all take as long and say the same.

    password ──ok──▶ Proven ──code or recovery code──▶ SignedIn
                        └── no second factor yet ──▶ enrolment, then SignedIn

Each judgement stands in its own short units of work, because a password check takes too long to
hold a transaction open. The first counts the attempt; what comes after it outlasts lost races, for
a second attempt would find the first one's code used.
"""

import re
from dataclasses import dataclass, replace

from services.intake.people.domain import (
    MAX_CODE_FAILURES,
    MAX_FAILURES,
    index_form,
    network_of,
)
from services.intake.people.handlers.addresses import find_person
from services.intake.people.handlers.signing_in import sessions, throttle
from services.intake.people.handlers.signing_in.sessions import SignedIn
from services.intake.people.hashing import DirectoryKey, Passwords, same
from services.intake.people.records import KnownDevice, Person
from services.intake.people.second_factor import (
    enrolment_address,
    enrolment_svg,
    fresh_recovery_codes,
    fresh_totp,
    recovery_digest,
    totp_step,
)
from shared.domain.access.access_tokens import Sign
from shared.domain.errors import Conflict, Refused
from shared.ports.clock import Clock
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

DIRECTORY = "directory"
TOTP_PURPOSE = "totp"
PRESENT_FOR = 600
"""Seconds for which a token of presence does instead of a code."""


@dataclass(frozen=True, slots=True)
class Proven:
    """Someone knew the password; ``enrolled`` says whether a second factor is set up.

    ``revision`` is the person's access revision as it was read with that password. Given to the
    steps that follow, it makes them raise Refused ``sign-in-over`` once access has changed.
    """

    person: str
    enrolled: bool
    revision: int = 0


def still_proven(person_id: str, revision: int | None, uow: UnitOfWork) -> Person:
    """The person; raises Refused ``sign-in-over`` when ``revision`` is given and not theirs."""
    person = uow.get(Person, person_id)
    if revision is not None and revision != person.access_revision:
        raise Refused("sign-in-over", "Your account has changed. Sign in again.")
    return person


def check_password(
    untrusted_email: str,
    untrusted_password: str,
    *,
    address: str,
    untrusted_device: str,
    uow_factory: UnitOfWorkFactory,
    key: DirectoryKey,
    passwords: Passwords,
    clock: Clock,
) -> Proven:
    """The first factor.

    Raises Refused ``sign-in-failed`` without saying what was wrong, or ``too-many-attempts``.
    """
    index = key.digest("email", index_form(untrusted_email))
    with uow_factory() as uow:
        person = find_person(untrusted_email, uow, key)
        device = _device(uow, person.id if person else "", untrusted_device, key)
    buckets = _password_buckets(index, device, address, key)
    mark = throttle.reserve(buckets, uow_factory, clock)
    fits = passwords.fits(person.usable_hash if person else "", untrusted_password)
    if person is None or not fits or not person.active:
        raise Refused("sign-in-failed", "Check your email address and password.")
    stronger = passwords.hash(untrusted_password) if passwords.is_weak(person.password_hash) else ""
    uow = uow_factory()

    def keep() -> None:
        throttle.give_back(uow, buckets, mark)
        if (
            stronger
            and (stored := uow.get(Person, person.id)).password_hash == person.password_hash
        ):
            uow.save(replace(stored, password_hash=stronger))

    commit_with_retry(keep, uow)
    return Proven(person.id, person.totp_on, person.access_revision)


def _password_buckets(index: str, device: str, address: str, key: DirectoryKey) -> dict[str, int]:
    if device:
        return {key.digest("throttle", f"account {index} {device}"): MAX_FAILURES}
    return {
        key.digest("throttle", f"account {index}"): MAX_FAILURES,
        key.digest("throttle", f"address {network_of(address)}"): MAX_FAILURES,
    }


def _device(uow: UnitOfWork, person: str, untrusted_device: str, key: DirectoryKey) -> str:
    """The id of a device that this person signed in with before, or nothing."""
    digest = key.digest("device", untrusted_device)
    known = uow.find(KnownDevice, digest=digest) if untrusted_device else []
    return known[0].id if known and known[0].person == person else ""


def check_code(
    person_id: str,
    untrusted_code: str,
    *,
    untrusted_device: str,
    uow_factory: UnitOfWorkFactory,
    vault: Vault,
    key: DirectoryKey,
    clock: Clock,
    sign: Sign,
    revision: int | None = None,
) -> SignedIn:
    """The second factor, and with it the session.

    A recovery code does instead of a code, once. Raises Refused ``code-failed``,
    ``too-many-attempts`` or ``sign-in-failed``.
    """
    buckets, mark = _reserve_code(person_id, untrusted_device, uow_factory, key, clock)
    uow = uow_factory()

    def enter() -> SignedIn:
        person = use_code(still_proven(person_id, revision, uow), untrusted_code, vault, key, clock)
        uow.save(person)
        throttle.give_back(uow, buckets, mark)
        return sessions.begin(person, uow=uow, key=key, clock=clock, sign=sign)

    return commit_with_retry(enter, uow)


def confirm_presence(
    person_id: str,
    untrusted_code: str,
    *,
    uow_factory: UnitOfWorkFactory,
    vault: Vault,
    key: DirectoryKey,
    clock: Clock,
) -> None:
    """Ask a signed-in person for a code again, before something that counts (a signature).

    A token of presence does instead. Raises Refused ``code-failed`` or ``too-many-attempts``. The
    code is used up.
    """
    buckets, mark = _reserve_code(person_id, "", uow_factory, key, clock, what="confirm")
    uow = uow_factory()

    def use() -> None:
        person = uow.get(Person, person_id)
        if not is_presence_token(untrusted_code, person, key, clock):
            if "." in untrusted_code:
                raise Refused("code-failed", "That took too long. Confirm again that it is you.")
            person = use_code(person, untrusted_code, vault, key, clock)
        uow.save(person)
        throttle.give_back(uow, buckets, mark)

    commit_with_retry(use, uow)


def presence_token(person: Person, key: DirectoryKey, clock: Clock) -> str:
    """What somebody gets who showed in another way that they are present; it begins no session.

    It works once: it is bound to the revision of the person's record, which its use moves on.
    """
    return _presence_token(person, int(clock.now().timestamp()) + PRESENT_FOR, key)


def is_presence_token(untrusted: str, person: Person, key: DirectoryKey, clock: Clock) -> bool:
    """Whether this is an unused token of this person's that is still in time."""
    found = re.fullmatch(r"([0-9]{1,11})\.[0-9a-f]+", untrusted)
    if not found or not person.active or int(found[1]) < clock.now().timestamp():
        return False
    return same(_presence_token(person, int(found[1]), key), untrusted)


def _presence_token(person: Person, until: int, key: DirectoryKey) -> str:
    digest = key.digest("presence", f"{person.id} {person.revision} {until}")
    return f"{until}.{digest[:28]}"  # a code has at most 40 characters


def _reserve_code(
    person_id: str,
    untrusted_device: str,
    uow_factory: UnitOfWorkFactory,
    key: DirectoryKey,
    clock: Clock,
    what: str = "code",
) -> tuple[dict[str, int], float]:
    with uow_factory() as uow:
        device = _device(uow, person_id, untrusted_device, key)
    buckets = {key.digest("throttle", f"{what} {person_id} {device}"): MAX_CODE_FAILURES}
    return buckets, throttle.reserve(buckets, uow_factory, clock)


def use_code(
    person: Person, untrusted_code: str, vault: Vault, key: DirectoryKey, clock: Clock
) -> Person:
    """The person with the code used up; raises Refused ``code-failed`` or ``sign-in-failed``."""
    if not person.active or not person.totp_on:
        raise Refused("sign-in-failed", "Check your email address and password.")
    secret = vault.open_value(DIRECTORY, TOTP_PURPOSE, person.sealed_totp).decode()
    step = totp_step(secret, untrusted_code, clock.now(), person.totp_step)
    if step is not None:
        return replace(person, totp_step=step)
    digest = recovery_digest(key, untrusted_code)
    if digest in person.recovery:
        left = tuple(kept for kept in person.recovery if kept != digest)
        return replace(person, recovery=left)
    raise Refused("code-failed", "The code is not right, or it was used before.")


@dataclass(frozen=True, slots=True)
class Enrolment:
    """What a person puts into an authenticator app; shown only until it is confirmed."""

    secret: str
    address: str
    svg: bytes


def begin_enrolment(
    person_id: str, *, uow: UnitOfWork, vault: Vault, revision: int | None = None
) -> Enrolment:
    """The secret to enrol, the same until it is confirmed; raises Conflict ``enrolled``."""
    person = still_proven(person_id, revision, uow)
    if person.totp_on or not person.active:
        raise Conflict("enrolled", "An authenticator app is already set up.")
    if person.sealed_totp:
        secret = vault.open_value(DIRECTORY, TOTP_PURPOSE, person.sealed_totp).decode()
    else:
        secret = fresh_totp()
        sealed = vault.seal_value(DIRECTORY, TOTP_PURPOSE, secret.encode())
        uow.save(replace(person, sealed_totp=sealed))
    address = enrolment_address(secret, "your account")
    return Enrolment(secret, address, enrolment_svg(address))


def finish_enrolment(
    person_id: str,
    untrusted_code: str,
    *,
    uow_factory: UnitOfWorkFactory,
    vault: Vault,
    key: DirectoryKey,
    clock: Clock,
    sign: Sign,
    revision: int | None = None,
) -> tuple[SignedIn, list[str]]:
    """Confirm the app with a first code; gives a session and the recovery codes, shown once.

    Raises Refused ``code-failed`` or ``too-many-attempts``, Conflict ``enrolled``.
    """
    buckets, mark = _reserve_code(person_id, "", uow_factory, key, clock)
    codes = fresh_recovery_codes()
    digests = tuple(recovery_digest(key, code) for code in codes)
    uow = uow_factory()

    def enrol() -> SignedIn:
        person = still_proven(person_id, revision, uow)
        if person.totp_on or not person.sealed_totp:
            raise Conflict("enrolled", "An authenticator app is already set up.")
        ready = replace(person, totp_on=True, recovery=digests)
        ready = use_code(ready, untrusted_code, vault, key, clock)
        if ready.recovery != digests or ready.totp_step == person.totp_step:
            raise Refused("code-failed", "The code is not right, or it was used before.")
        uow.save(ready)
        throttle.give_back(uow, buckets, mark)
        return sessions.begin(ready, uow=uow, key=key, clock=clock, sign=sign)

    return commit_with_retry(enrol, uow), codes


def note_device(
    person_id: str, untrusted_device: str, *, uow: UnitOfWork, key: DirectoryKey, clock: Clock
) -> str:
    """Remember the device of a completed sign-in; empty when it is known already."""
    if _device(uow, person_id, untrusted_device, key):
        return ""
    return sessions.remember_device(person_id, uow=uow, key=key, clock=clock)
