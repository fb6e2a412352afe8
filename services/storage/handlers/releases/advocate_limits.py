"""Finds what the relative's release allows, which is the most that their advocate's may."""

from services.storage.domain.reader_records import AdvocateFact
from services.storage.domain.records import ItemState, Release, ReleaseItem, ReleaseState
from services.storage.handlers.releases import download_rules
from shared.contracts.envelope import Event
from shared.domain.access.derived_access import Access
from shared.domain.copies.audience import AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.records.restore_holds import is_person_held
from shared.web.access.projection import PersonAccess


def on_advocate_admitted(event: Event, uow: UnitOfWork) -> None:
    """Remember which relative an advocate helps."""
    if not uow.count(AdvocateFact, id=event.body["person"]):
        uow.add(AdvocateFact(event.body["person"], event.body["relative"]))


def find_relative_access(release: Release, uow: UnitOfWork) -> Access | None:
    """What the relative has now, if this is an advocate's release; else None.

    A release that is sealed to the relative's key passes nothing on.
    """
    for_family = release.audience.startswith(AudienceKind.FAMILY)
    advocates = uow.find(AdvocateFact, id=release.person) if for_family else []
    if not advocates:
        return None
    relative = advocates[0].relative
    found = uow.find(Release, case=release.case, person=relative, audience=release.audience)
    shut_out = uow.count(PersonAccess, person=relative, active=False)
    if (
        not found
        or found[0].recipient_key
        or shut_out
        or is_person_held(release.case, relative, uow)
    ):
        return Access(open=False)
    source = found[0]
    items = uow.find(ReleaseItem, release=source.id, state=ItemState.ACTIVE)
    return Access(
        open=source.state is not ReleaseState.RECALLED,
        until=source.expires_at,
        downloads=download_rules.allowed(source, uow),
        editions=frozenset(item.edition for item in items),
    )
