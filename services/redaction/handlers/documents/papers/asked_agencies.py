"""Keeps and opens the list of the agencies that a case has asked."""

import json

from services.redaction.domain.papers.agency_wording import Agency
from services.redaction.domain.papers.records import AskedAgencies
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, ObjectContext, Vault
from shared.records.newest import keep_newest
from shared.sealed.sealed_text import ignore_destroyed_key

_PURPOSE = "redaction-asked-agencies"
_READER = Actor("redaction", "list-agencies")


def on_agencies_listed(event: Event, uow: UnitOfWork, *, vault: Vault) -> None:
    """Keep the newest list. It is sealed again as a value, whose opening needs no log entry."""
    name = event.body["object"]
    with ignore_destroyed_key():
        listed = vault.read(name, ObjectContext(event.case, name, 1, "register"), _READER)
        sealed = vault.seal_value(event.case, _PURPOSE, listed)
        keep_newest(AskedAgencies(event.case, sealed, event.sequence), uow)


def open_asked_agencies(case: str, uow: UnitOfWork, vault: Vault) -> tuple[Agency, ...]:
    """Return them in the order in which they were asked."""
    for stored in uow.find(AskedAgencies, id=case):
        listed = json.loads(vault.open_value(case, _PURPOSE, stored.sealed))["agencies"]
        return tuple(Agency(agency["name"], agency["kind"]) for agency in listed)
    return ()
