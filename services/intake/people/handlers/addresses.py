"""Finds people and contacts by email address, whichever apostrophe it was stored with."""

from services.intake.people.domain import index_form
from services.intake.people.hashing import DirectoryKey
from services.intake.people.records import Person
from shared.domain.email_addresses import CURLY_APOSTROPHES
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork


def list_indexes(untrusted_email: str, key: DirectoryKey) -> tuple[str, ...]:
    """Return each index that the address may be stored under, that of its typed form first.

    Releases before 0.8.0 stored a curly apostrophe as it was typed.
    """
    straight = index_form(untrusted_email)
    curly = [straight.replace("'", apostrophe) for apostrophe in CURLY_APOSTROPHES]
    forms = dict.fromkeys([untrusted_email.strip().casefold(), straight, *curly])
    return tuple(key.digest("email", form) for form in forms)


def find_person(untrusted_email: str, uow: UnitOfWork, key: DirectoryKey) -> Person | None:
    """Return whoever has the address. Of two spellings, the account that is active comes first."""
    indexes = list_indexes(untrusted_email, key)
    return min(
        uow.find(Person, email_index=indexes),
        key=lambda person: (not person.active, indexes.index(person.email_index)),
        default=None,
    )


def check_is_free(email: str, uow: UnitOfWork, key: DirectoryKey, *, owner: str = "") -> None:
    """Raise Conflict ``person-exists`` if an account other than the owner's has the address."""
    holders = {person.id for person in uow.find(Person, email_index=list_indexes(email, key))}
    if holders and owner not in holders:
        raise Conflict("person-exists", "Somebody already has an account with this email address.")
