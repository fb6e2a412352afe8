"""The guests who wait for a manager to ring them with a code."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from services.intake.front import actor
from services.intake.handlers.case_records import Recording
from services.intake.handlers.desk import Desk
from services.intake.people.guest import Guest
from services.intake.people.handlers.access_sources import compute_link_access
from services.intake.people.records import CaseMembership, Person
from services.intake.people.relatives import Advocate
from services.intake.review.handlers.family.taking_part import load_contact_wishes
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWork
from shared.sealed.sealed_text import ignore_destroyed_key


@dataclass(frozen=True, slots=True)
class Call:
    """``whom`` names nobody: it is a label or an agency. ``safe_time`` is as it was typed."""

    guest: Guest
    whom: str
    safe_time: str


def list_calls(cases: Sequence[str], uow: UnitOfWork, desk: Desk) -> list[Call]:
    """The calls that are owed on these cases to guests whose link works. For managers only."""
    return list(_find_calls(cases, uow, desk)) if cases else []


def _find_calls(cases: Sequence[str], uow: UnitOfWork, desk: Desk) -> Iterator[Call]:
    for guest in uow.find(Guest, case=cases, revoked_at=None, order_by="made_at"):
        if guest.waits_since and compute_link_access(guest, uow).holds_at(desk.clock.now()):
            with ignore_destroyed_key():
                wishes = load_contact_wishes(guest.id, Recording(guest.case, actor(), uow, desk))
                yield Call(guest, _describe_guest(guest, uow, desk), wishes.get("safe_time", ""))


def _describe_guest(guest: Guest, uow: UnitOfWork, desk: Desk) -> str:
    if guest.request:
        return f"the contact at {desk.staff.agency_name(uow.get(Person, guest.id).agency, uow)}"
    label = Audience.parse(uow.get(CaseMembership, guest.membership).audience).label
    return f"the advocate of {label}" if uow.count(Advocate, id=guest.id) else label
