"""Agencies' contacts, names and the usual list. Every change is on the log."""

import json
from collections.abc import Collection
from dataclasses import asdict, dataclass, replace
from itertools import chain

from services.intake.people import domain
from services.intake.people.guest import clean_mobile
from services.intake.people.handlers import directory
from services.intake.people.handlers.addresses import list_indexes
from services.intake.people.handlers.guest_links import Details
from services.intake.people.handlers.signing_in.sign_in import DIRECTORY
from services.intake.people.ports import Desk
from services.intake.people.records import Agency, AgencyContact, Person
from shared.domain.access.policy import Role
from shared.domain.email_addresses import is_persons_address, straighten
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Facts, LogEntry

_PURPOSE = "agency-contact"


@dataclass(frozen=True, slots=True)
class Contact:
    """A contact with their details opened, and the account that has the same address."""

    record: AgencyContact
    who: Details
    account: Person | None

    @property
    def can_be_emailed(self) -> bool:
        """False for an address that only an earlier release would have accepted."""
        return is_persons_address(straighten(self.who.email))

    @property
    def needs_link(self) -> bool:
        """False for the agency's own records officer, anybody shut out, and a wrong address."""
        if not self.can_be_emailed:
            return False
        if self.account is None:
            return True
        own = self.account.agency == self.record.agency
        return self.account.active and not (own and Role.AGENCY_OFFICER in self.account.roles)


def list_contacts(
    agencies: Collection[str], uow: UnitOfWork, desk: Desk
) -> dict[str, list[Contact]]:
    """The contacts of each of these agencies, oldest first."""
    records = uow.find(AgencyContact, agency=tuple(agencies), order_by="saved_at")
    sealed = [one.sealed_details for one in records]
    opened = desk.vault.open_values(DIRECTORY, _PURPOSE, sealed) if sealed else []
    details = [Details(**json.loads(text)) for text in opened]
    indexes = [list_indexes(who.email, desk.key) for who in details]
    people = uow.find(Person, email_index=tuple(chain.from_iterable(indexes)))
    accounts = {person.email_index: person for person in people}
    found: dict[str, list[Contact]] = {agency: [] for agency in agencies}
    for record, who, spellings in zip(records, details, indexes, strict=True):
        account = next((accounts[index] for index in spellings if index in accounts), None)
        found[record.agency].append(Contact(record, who, account))
    return found


def clean_contact(who: Details) -> Details:
    """Details as they are stored; raises Invalid ``name``, ``email`` or ``mobile``."""
    return Details(
        who.name and domain.clean_name(who.name),
        domain.clean_email(who.email),
        who.mobile and clean_mobile(who.mobile),
    )


def save_contact(agency: str, who: Details, *, by: str, uow: UnitOfWork, desk: Desk) -> bool:
    """Add a contact, or replace the one with this address; returns whether anything changed.

    An empty name or number keeps the earlier one. Raises as :func:`clean_contact`.
    """
    who = clean_contact(who)
    index = desk.key.digest("email", domain.index_form(who.email))
    for old in list_contacts([agency], uow, desk)[agency]:
        if domain.index_form(old.who.email) == domain.index_form(who.email):
            email = straighten(old.who.email)
            who = Details(who.name or old.who.name, email, who.mobile or old.who.mobile)
            if who == old.who:
                return False
            remove_contact(old.record, by=by, uow=uow, desk=desk)
    who = replace(who, name=who.name or "Records contact")
    sealed = desk.vault.seal_value(DIRECTORY, _PURPOSE, json.dumps(asdict(who)).encode())
    record = AgencyContact(new_id("con"), agency, index, sealed, by, desk.clock.now())
    uow.add(record)
    _log("agency-contact-added", {"actor": by, "agency": agency, "contact": record.id}, desk)
    return True


def remove_contact(record: AgencyContact, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Delete a contact. Links that they already have are each case's to stop."""
    uow.remove(AgencyContact, record.id)
    facts = {"actor": by, "agency": record.agency, "contact": record.id}
    _log("agency-contact-removed", facts, desk)


def change_agency(changed: Agency, *, by: str, uow: UnitOfWork, desk: Desk) -> bool:
    """Save an agency; returns whether anything changed.

    Raises Invalid ``name``, Conflict ``agency-exists``.
    """
    changed = replace(changed, name=domain.clean_name(changed.name))
    before = uow.get(Agency, changed.id)
    if changed == before:
        return False
    renamed = changed.name != before.name
    if renamed:
        directory.check_agency_name(changed, uow)
    uow.save(changed)
    facts: Facts = {
        "actor": by,
        "agency": changed.id,
        "renamed": int(renamed),
        "usual": int(changed.usual),
        "active": int(changed.active),
    }
    _log("agency-changed", facts, desk)
    return True


def _log(kind: str, facts: Facts, desk: Desk) -> None:
    desk.vault.log(LogEntry(new_id("log"), kind, "", facts))
