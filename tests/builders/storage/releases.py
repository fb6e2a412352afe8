"""The releases that storage holds, and what it logged of them."""

from services.storage.domain.records import ItemState, LogLeaf, Release, ReleaseItem
from shared.domain.access.policy import Membership, Role, Subject
from tests.builders.storage.room import Room


def all_releases(room: Room) -> list[Release]:
    """Every release."""
    with room.units() as uow:
        return uow.find(Release, order_by="person")


def active(room: Room, release: str) -> list[str]:
    """The editions that a release holds now."""
    with room.units() as uow:
        items = uow.find(ReleaseItem, release=release, state=ItemState.ACTIVE, order_by="number")
    return [item.edition for item in items]


def logged(room: Room, kind: str) -> int:
    """How many entries of a kind are on the log."""
    with room.units() as uow:
        return uow.count(LogLeaf, entry_kind=kind)


def reader(person: str = "per-1", audience: str = "REVIEWER") -> Subject:
    """A recipient as the front door knows them."""
    role = Role.REVIEWER if audience == "REVIEWER" else Role.FAMILY
    return Subject(person, memberships=frozenset({Membership("case-1", role, audience)}))
