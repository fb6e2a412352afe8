"""Moves the guests that 0.2.0 stored under the directory's key to their case's key.

A schema migration has no keys, so a timer does it, one guest to a transaction.
"""

from dataclasses import replace

from services.intake.people.guest import Guest
from services.intake.people.handlers import directory, guest_links, guests
from services.intake.people.handlers.signing_in.sign_in import DIRECTORY
from services.intake.people.ports import Desk
from services.intake.people.records import Person
from services.intake.people.relatives import Advocate
from shared.domain.errors import Refused
from shared.ports.unit_of_work import UnitOfWork
from shared.service import run_for_each


def upgrade_guests(desk: Desk) -> None:
    """Reseal each, or erase them if their case is destroyed, and tell the other services."""
    with desk.uow_factory() as uow:
        waiting = uow.find(Guest, sealed_under=DIRECTORY)

    def upgrade(listed: Guest) -> None:
        with desk.uow_factory() as uow:
            for guest in uow.find(Guest, id=listed.id, sealed_under=DIRECTORY):
                _upgrade_guest(guest, uow, desk)
            uow.commit()

    run_for_each(waiting, upgrade)


def _upgrade_guest(guest: Guest, uow: UnitOfWork, desk: Desk) -> None:
    person, case, vault = uow.get(Person, guest.id), guest.case, desk.vault
    shown = directory.view(person, vault)
    try:
        name, email = directory.sealed(shown.name, shown.email, vault, case)
        mobile = guest_links.seal_mobile(guest_links.mobile_of(guest, vault), case, vault)
    except Refused as error:
        if error.code != "case-key-destroyed":
            raise
        guests.erase_guest(replace(guest, sealed_under=case), desk.clock.now(), uow)
    else:
        uow.save(replace(person, sealed_name=name, sealed_email=email, sealed_under=case))
        uow.save(replace(guest, sealed_mobile=mobile, sealed_under=case))
    for advocate in uow.find(Advocate, id=guest.id):
        guest_links.announce_advocate(case, guest.id, advocate.relative, uow)
    body = {"person": guest.id, "revision": person.contact_revision}
    uow.emit("guest.resealed", case=case, aggregate=guest.id, body=body)
