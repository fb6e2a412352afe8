"""A relative and his advocate."""

import pytest

from services.storage.handlers.reader import released
from services.storage.web.desk import Desk
from services.storage.web.downloads.packaging import Packaging
from shared.domain.access.policy import Membership, Role, Subject
from shared.domain.errors import Refused
from tests.builders.storage.room import Room

FATHER = "FAMILY:Father A"
ANN = Subject("per-ann", memberships=frozenset({Membership("case-1", Role.FAMILY, FATHER)}))


class Pair:
    """A father and his advocate, of whom storage hears after her release has opened."""

    def __init__(self, room: Room) -> None:
        room.grant("mem-1", "per-father", FATHER)
        room.grant("mem-2", ANN.person, FATHER)
        room.hear("edition.proved", **room.edition("ed-1", FATHER))
        room.repeat(room.hear("advocate.admitted", person=ANN.person, relative="per-father"))
        packaging = Packaging(room.vault, room.clock, room.bundles)
        self.desk = Desk(room.units, room.vault, room.log, room.clock, packaging)
        self.his = self.desk.releases_of("per-father")[0].release.id
        self.hers = self.desk.releases_of(ANN.person)[0].release.id

    def ask_for_chronology(self):
        """What redaction is told of her release."""
        return released.over(self.desk.units, self.desk.clock)("case-1", ANN.person, FATHER)

    def refuse_download(self) -> str:
        """Why she does not get the bundle."""
        with pytest.raises(Refused) as refusal:
            self.desk.everything(self.hers, ANN)
        return refusal.value.code
