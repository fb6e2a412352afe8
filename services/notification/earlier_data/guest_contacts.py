"""Moves a guest's contact details, as 0.2.0 stored them, from the directory's key to the case's."""

import json
from dataclasses import replace

from services.notification.domain.records import Contact
from services.notification.handlers.sending import open_contact
from shared.contracts.envelope import Event
from shared.domain.errors import Refused, Unavailable
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, ObjectContext, Vault

_ACTOR = Actor("notification", "contact-changed")


def on_guest_resealed(event: Event, uow: UnitOfWork, *, vault: Vault) -> None:
    """Reseal the newest details, unless the case is destroyed, and have storage delete the old.

    Raises Unavailable ``contact-unknown`` until the newest have been heard of.
    """
    person = event.body["person"]
    known = uow.find(Contact, id=person)
    if not known or known[0].version < event.body["revision"]:
        raise Unavailable("contact-unknown", "No address is known for this person yet.")
    old = known[0]
    if old.sealed_under != event.case:
        moved = replace(old, object=f"contact-{person}-resealed", sealed_under=event.case)
        details = json.dumps(open_contact(old, vault, _ACTOR)).encode()
        context = ObjectContext(event.case, person, old.version, "contact")
        try:
            vault.seal(moved.object, context, [details], _ACTOR)
        except Refused as error:
            if error.code != "case-key-destroyed":
                raise
            moved = replace(moved, object="")
        uow.save(moved)
    uow.emit("contact.resealed", case=event.case, aggregate=person, body={"person": person})
