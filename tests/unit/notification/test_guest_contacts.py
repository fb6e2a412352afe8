"""A guest's address is sealed under the case's key, and goes with it."""

import pytest

from services.notification.domain.records import Delivery, DeliveryState
from shared.domain.errors import Unavailable
from tests.builders.notification.room import CASE, REQUEST


@pytest.mark.parametrize("destroyed", [False, True])
def test_a_resealed_guest_is_emailed_unless_the_case_is_destroyed(room, destroyed):
    """The move waits for the newest address and stands repetition; no email is parked."""
    room.contact("per-1")
    event = room.happen("guest.resealed", person="per-1", revision=2)
    with pytest.raises(Unavailable):
        room.again(event)
    room.contact("per-1", "new@example.org", 2)
    if destroyed:
        room.vault.destroy_case(CASE)
    room.again(event)
    room.again(event)
    room.hear("request.issued", **REQUEST)
    room.turn()
    assert [one.to for one in room.mail.sent] == ([] if destroyed else ["new@example.org"])
    with room.units() as uow:
        [delivery] = uow.find(Delivery)
    assert delivery.state is (DeliveryState.STOPPED if destroyed else DeliveryState.DELIVERED)
