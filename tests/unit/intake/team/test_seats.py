"""Further seats: adding, naming and removing them, and the cover that lists them."""

import pytest

from services.intake.domain.decision.decisions import (
    CaseSeat,
    Decision,
    DecisionState,
    Seat,
    Signature,
    unsigned,
)
from services.intake.review.handlers import seats
from services.intake.review.handlers.decision import signing
from services.intake.review.handlers.team import seating
from shared.domain.errors import Conflict, Invalid, Refused
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE, START

SECOND = "per-second"


@pytest.fixture
def case(room):
    """A notified case with a second care board, and somebody for every seat."""
    made = room.open_case(aware_at=START)
    room.notify(made)
    room.appoint_all(made)
    room.add_person(SECOND)
    do(room, seating.add_seat, made, Seat.ICB, "NHS Westshire")
    do(room, signing.appoint, made, SECOND, Seat.ICB, number=2)
    return made


def do(room, handler, *given, **named):
    """The manager does something, a minute later."""
    room.clock.move(minutes=1)
    with room.unit() as uow:
        return handler(*given, **named, by=MANAGER, **room.ports(uow))


def test_a_second_board_does_not_sign_for_the_first(room, case):
    """Nor the first for the second."""
    version = room.open_for_signature(case)
    for person in (LA, SECOND, POLICE):
        room.sign(version, person)
    first_seats = [CaseSeat("", "", partner) for partner in Seat]
    assert [seat.partner for seat in unsigned(first_seats, room.find(Signature))] == [Seat.ICB]
    assert room.get(Decision, version.decision).state is DecisionState.OPEN
    room.sign(version, ICB)
    assert room.get(Decision, version.decision).state is DecisionState.COMPLETE


def test_seats_of_many_cases_are_told_apart(room, case):
    """A case that nobody touched has the three partners."""
    other = room.open_case()
    with room.units() as uow:
        found = seats.seats_by_case([case, other], uow)
    assert [one.value for one in found[case]] == ["la", "icb", "icb-2", "police"]
    assert [one.called for one in found[other]] == [one.called for one in Seat]


def test_what_cannot_be_a_seat_or_its_holder_is_refused(room, case):
    """No name, a name twice, two seats for one person, a seat that is not there, a long post."""
    for body in (" ", "nhs  westshire", "x" * 101, "a\x00b"):
        with pytest.raises(Invalid, match="seat-body"):
            do(room, seating.add_seat, case, Seat.POLICE, body)
    with pytest.raises(Conflict, match="seat-held"):
        do(room, signing.appoint, case, ICB, Seat.ICB, number=2)
    with pytest.raises(Invalid, match="seat-unknown"):
        do(room, signing.appoint, case, POLICE, Seat.POLICE, number=2)
    with pytest.raises(Invalid, match="post"):
        do(room, signing.appoint, case, LA, Seat.LA, post="x" * 101)
    for number in range(seating.MAX_SEATS - 4):
        do(room, seating.add_seat, case, Seat.LA, f"Council {number}")
    with pytest.raises(Invalid, match="seats-many"):
        do(room, seating.add_seat, case, Seat.LA, "One more")


def test_no_seat_is_removed_to_get_round_it(room, case):
    """Not a partner's first, and none once somebody has signed; its holder leaves with it."""
    with pytest.raises(Conflict, match="seat-statutory"):
        do(room, seating.remove_seat, case, "icb")
    room.sign(room.open_for_signature(case), LA)
    with pytest.raises(Conflict, match="signing-begun"):
        do(room, seating.remove_seat, case, "icb-2")
    version = room.open_for_signature(case, based_on=1, rationale="Anew")
    do(room, seating.remove_seat, case, "icb-2")
    with pytest.raises(Refused, match="not-a-signatory"):
        room.sign(version, SECOND)
    assert [one.body["person"] for one in room.events("membership.revoked")] == [SECOND]
    assert do(room, seating.add_seat, case, Seat.ICB, "NHS Eastshire").value == "icb-3"
    do(room, signing.appoint, case, SECOND, Seat.ICB, number=3)
    assert room.sign(version, SECOND).seat_code == "icb-3"
    assert [one.facts["seat"] for one in room.vault.logged("seat-removed")] == ["icb-2"]
