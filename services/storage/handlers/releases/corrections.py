"""Telling professionals that a document was taken out to be corrected, and that it is back.

A relative is told neither, by email or on a page. It would say that the copy which he has read
showed something that he was not meant to know.
"""

from services.storage.domain.corrections import Correction
from services.storage.domain.records import (
    DocumentFact,
    EditionFact,
    EditionState,
    ItemState,
    Release,
    ReleaseItem,
)
from services.storage.domain.releases import is_readable
from services.storage.handlers.releases.lifecycle import is_family
from shared.contracts.envelope import Event
from shared.domain.copies.closing_reasons import TOLD_TO_READERS
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork


def begin(event: Event, uow: UnitOfWork, clock: Clock) -> None:
    """``edition.withdrawn``, before releases are settled: tell those who hold the edition."""
    body = event.body
    if body["reason"] not in TOLD_TO_READERS or is_family(body["audience"]):
        return
    proved = uow.find(
        EditionFact, document=body["document"], audience=body["audience"], state=EditionState.PROVED
    )
    if any(one.proved_at > event.occurred_at for one in proved):
        return  # heard late: it is back already
    for item in uow.find(ReleaseItem, edition=body["edition"], state=ItemState.ACTIVE):
        key = f"{item.release}.{item.document}"
        if not uow.find(Correction, id=key):
            uow.add(Correction(key, item.case, item.release, item.document))
            _tell(item.release, "release-correcting", uow, clock)


def end(event: Event, uow: UnitOfWork, clock: Clock) -> None:
    """``edition.proved``, after releases are settled: tell those who have the document again."""
    end_for_edition(event.body["edition"], uow, clock)


def end_for_edition(edition: str, uow: UnitOfWork, clock: Clock) -> None:
    """Tell those who waited for a corrected document, and whose release now holds this edition."""
    for item in uow.find(ReleaseItem, edition=edition, state=ItemState.ACTIVE):
        for waiting in uow.find(Correction, id=f"{item.release}.{item.document}"):
            uow.remove(Correction, waiting.id)
            _tell(item.release, "release-corrected", uow, clock)


def being_corrected(release: str, uow: UnitOfWork) -> int:
    """How many documents of a release are away to be corrected; not those taken back for good."""
    waiting = uow.find(Correction, release=release)
    if waiting and is_family(uow.get(Release, release).audience):
        return 0  # Releases up to 0.7.0 stored these for relatives too.
    return sum(not uow.find(DocumentFact, id=one.document) for one in waiting)


def _tell(release_id: str, notice: str, uow: UnitOfWork, clock: Clock) -> None:
    release = uow.get(Release, release_id)
    if is_readable(release, clock.now()) and not is_family(release.audience):
        body = {"release": release.id, "person": release.person, "notice": notice}
        uow.emit("release.changed", case=release.case, aggregate=release.id, body=body)
