"""Knows a picture that was taken back from a relative again in her other copies.

Two pictures are the same if their pixels are, or if they have the same place in identical files.
Mere likeness is a guess, and closes no copy.
"""

from collections.abc import Iterator
from typing import NamedTuple

from services.redaction.domain.marks.decisions import fingerprint
from services.redaction.domain.passages.selections import EVERYTHING
from services.redaction.domain.reading.model import Reading, SpotKind
from services.redaction.domain.reading.reader_notes import list_pictures
from services.redaction.domain.records import Item, Spot, SpotState
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.selections import list_passages
from shared.domain.file_types.filetypes import PICTURES
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


class HashedPicture(NamedTuple):
    """One keyed hash of the picture at a place of a file. A picture may have several."""

    place: tuple[int, int]
    hash: str


def hash_pictures(
    item: Item, reading: Reading, uow: UnitOfWork, vault: Vault
) -> Iterator[HashedPicture]:
    """Yield the hashes of a file's pictures, but not of those that an officer has covered."""
    salt = open_salt(item.case, uow, vault)

    def hash_place(file: Item, *where: float) -> str:
        return fingerprint(salt, f"\0{vault.describe(file.object).sha256} {where}")

    # In a Word file or an email, a picture is a file of one page that stands where its note is.
    notes = {f"{item.id}.{part}": note for part, note in list_pictures(reading)}
    for file in uow.find(Item, id=sorted(notes)):
        yield HashedPicture(notes[file.id], hash_place(file, 1))

    spots = uow.find(Spot, item=item.id)
    for passage in list_passages(reading):
        for picture in passage.pictures:
            own = [spot for spot in spots if spot.page == picture.page]
            if picture.is_whole_page:
                yield HashedPicture(picture.place, hash_place(item, picture.page))
                # A page is not taken back for its letterhead, which every letter has.
                own = [spot for spot in own if spot.kind != SpotKind.LOGO]
            else:
                box = (picture.x0, picture.y0, picture.x1, picture.y1)
                own = [spot for spot in own if (spot.x0, spot.y0, spot.x1, spot.y1) == box]
            for spot in own:
                if spot.state is not SpotState.COVERED:
                    by_place = hash_place(item, spot.page, spot.x0, spot.y0, spot.x1, spot.y1)
                    yield HashedPicture(picture.place, spot.picture or by_place)

    if item.file_type in PICTURES and len(reading.pages) == 1:
        # A screenshot is cut into passages by itself, but is one picture inside another file.
        yield HashedPicture(EVERYTHING, hash_place(item, 1))
