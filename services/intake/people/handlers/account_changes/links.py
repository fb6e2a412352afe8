"""Links that still work or wait: finding them, and ending them before they are used."""

from dataclasses import replace
from datetime import datetime
from typing import Any

from services.intake.log_entries import log_made_again
from services.intake.people import domain
from services.intake.people.handlers.account_changes import changes
from services.intake.people.records import Change, Invitation, Person
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def living(now: datetime, uow: UnitOfWork, **equals: Any) -> list[Invitation]:
    """The links with these fields that are unused, in time, and of and by nobody shut out."""
    found = uow.find(Invitation, used_at=None, **equals)
    return [
        link
        for link in found
        if domain.invitation_lives(link, now)
        and not uow.count(Person, id=(link.person, link.made_by), active=False)
    ]


def stop(now: datetime, uow: UnitOfWork, vault: Vault | None, *, by: str, **equals: Any) -> None:
    """End for good every unused link with these fields; the log in ``vault`` says who did."""
    for link in uow.find(Invitation, used_at=None, **equals):
        if not domain.invitation_lives(link, now):
            continue
        uow.save(replace(link, used_at=now))
        changes.keep(Change.LINK_STOPPED, link.person, by=by, now=now, uow=uow)
        log("link-stopped", link, by, vault)


def stop_emailed(person: str, now: datetime, uow: UnitOfWork, vault: Vault, *, by: str) -> None:
    """End a manager's invitation, once the account is not what she invited somebody to."""
    for link in uow.find(Invitation, person=person, used_at=None):
        if link.case:
            stop(now, uow, vault, by=by, id=link.id)


def log(kind: str, link: Invitation, actor: str, vault: Vault | None) -> None:
    """Put what happened to a link on the log, where the caller has one."""
    if vault is not None:
        facts = {"link": link.id, "person": link.person, "made_by": link.made_by, "actor": actor}
        log_made_again(f"{kind}-{link.id}", kind, "", facts, vault)
