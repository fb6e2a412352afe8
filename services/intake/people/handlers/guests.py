"""Keeping guests apart from accounts, putting their steps on the log, ending their way in."""

from dataclasses import replace
from datetime import datetime

from services.intake.log_entries import log_made_again
from services.intake.people.guest import Guest
from services.intake.people.handlers.signing_in import sessions
from services.intake.people.records import Person
from shared.domain.errors import Conflict
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def refuse(person: str, uow: UnitOfWork) -> None:
    """Raises Conflict ``person-guest`` for a guest, who never gets an account or another role."""
    if uow.count(Guest, id=person):
        raise Conflict(
            "person-guest",
            "This person signs in with a link and a code, and cannot be given other access.",
        )


def log(kind: str, guest: Guest, actor: str, vault: Vault, **more: str | int) -> None:
    """Put a step on the log, once for each state of the guest."""
    facts = {"person": guest.id, "request": guest.request, "actor": actor, **more}
    log_made_again(f"{kind}-{guest.id}-{guest.revision}", kind, guest.case, facts, vault)


def shut_out(guest: Guest, *, by: str, uow: UnitOfWork, vault: Vault, clock: Clock) -> None:
    """End link, code and sessions for good, and forget the number; again changes nothing."""
    if guest.revoked_at is not None:
        return
    uow.save(replace(guest, revoked_at=clock.now(), attempts_left=0, sealed_mobile=b""))
    uow.save(replace(uow.get(Person, guest.id), active=False))
    sessions.end_all(guest.id, uow=uow, clock=clock)
    log("guest-link-revoked", guest, by, vault)


def erase_guest(guest: Guest, at: datetime, uow: UnitOfWork) -> None:
    """Drop the details of a destroyed case's guest, and have every service refuse their tokens."""
    uow.save(replace(guest, revoked_at=guest.revoked_at or at, attempts_left=0, sealed_mobile=b""))
    person = uow.get(Person, guest.id)
    sessions.bump(replace(person, active=False, sealed_name=b"", sealed_email=b""), uow)
