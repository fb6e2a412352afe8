"""A release that a restore closed."""

import pytest

from services.storage.web.schemas import ReleaseSchema
from shared.records.restore_holds import HoldKind, RestoreHold
from tests.builders.storage.advocates import Pair
from tests.builders.storage.room import Room


@pytest.mark.parametrize("person", ["per-ann", "per-father"])
@pytest.mark.parametrize("reopened", [True, False])
def test_a_held_release_is_closed_until_it_is_reopened(room: Room, person: str, reopened):
    """So is the advocate's with the relative's; a decision on an earlier restore opens nothing."""
    pair = Pair(room)
    hold = RestoreHold("hold-2", HoldKind.PERSON, "case-1", person, room.clock.now())
    pair.desk.write(lambda uow: uow.add(hold))
    body = {"what": "person", "about": person, "actor": "per-m"}
    room.hear("restore-hold.decided", hold="hold-1", reopened=True, **body)
    code = "paused" if person == "per-ann" else "release-closed"
    assert (pair.refuse_download(), pair.ask_for_chronology()) == (code, None)
    room.repeat(room.hear("restore-hold.decided", hold=hold.id, reopened=reopened, **body))
    assert pair.desk.releases_of(person)[0].status == ("Open" if reopened else "Recalled")
    assert bool(pair.ask_for_chronology()) is reopened


def test_the_api_does_not_call_a_held_release_open(room: Room):
    """It is paused, and open again once the hold is lifted."""
    pair = Pair(room)
    hold = RestoreHold("hold-1", HoldKind.PERSON, "case-1", "per-father", room.clock.now())
    pair.desk.write(lambda uow: uow.add(hold))
    assert ReleaseSchema().dump(pair.desk.releases_of("per-father")[0])["state"] == "paused"
    pair.desk.write(lambda uow: uow.remove(RestoreHold, hold.id))
    assert ReleaseSchema().dump(pair.desk.releases_of("per-father")[0])["state"] == "open"
