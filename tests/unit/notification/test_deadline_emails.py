"""An email about a due date says which case it is about, to those who may see the reference."""

import pytest

from services.intake.domain.deadlines.clocks import ClockCode
from tests.builders.notification.room import Room

REFERENCE = "CSPR-2026-0007"
DUE_ON = "2026-03-16"
NOTICES = [
    "safety-action-due",
    "fact-check-due",
    "reviewer-asked",
    "reviewer-answer-due",
    "meeting-action-given",
    "meeting-action-due",
    "recommendation-given",
    "recommendation-due",
    "family-not-told",
    "request-escalated",
    "delay-notice-due",
]


@pytest.fixture(autouse=True)
def _open_case(room: Room) -> None:
    room.hear("case.opened", reference=REFERENCE)


def remind(room: Room, code: str, person: str) -> None:
    """Queue the reminder of a deadline that is near."""
    room.hear(
        "clock.changed", clock="clk-1", code=code, state="due-soon", due_on=DUE_ON, owners=[person]
    )


def notify(room: Room, notice: str, person: str) -> None:
    """Queue one of the notices that intake sends about a record."""
    room.hear("case.notice", notice=notice, about="rec-1", roles=[], people=[person], due_on=DUE_ON)


def test_every_kind_of_deadline_gives_its_manager_the_reference(room: Room):
    """It is in the subject and the body, and not in what is stored or announced."""
    room.member("per-m")
    codes = [*map(str, ClockCode), "C99"]
    for code in codes:
        remind(room, code, "per-m")
    for notice in NOTICES:
        notify(room, notice, "per-m")
    assert room.turn() == len(codes) + len(NOTICES)
    for mail in room.mail.sent:
        assert mail.subject.endswith(f" ({REFERENCE})")
        assert f"Case reference: {REFERENCE}\n" in mail.body
    assert REFERENCE not in repr(room.deliveries()) + repr(room.sent())


@pytest.mark.parametrize("role", ["delegated-safeguarding-partner", "reviewer"])
def test_a_signatory_and_a_reviewer_get_the_reference(room: Room, role: str):
    """Their pages show it too."""
    room.member("per-1", role)
    notify(room, "meeting-action-due", "per-1")
    room.turn()
    [mail] = room.mail.sent
    assert REFERENCE in mail.subject


def test_an_agency_gets_the_reference_with_the_dates_of_its_request(room: Room):
    """Its officers have no role on the case, but the request shows them the reference."""
    room.contact("per-a")
    remind(room, "C6", "per-a")
    notify(room, "fact-check-asked", "per-a")
    assert room.turn() == 2
    assert [REFERENCE in mail.subject for mail in room.mail.sent] == [True, True]


def test_nobody_else_learns_the_reference_from_a_reminder(room: Room):
    """Not a recommendation's owner at an agency, a relative, or somebody who has just left."""
    room.contact("per-a")
    notify(room, "recommendation-due", "per-a")
    room.member("per-f", "family")
    notify(room, "meeting-action-due", "per-f")
    room.member("per-r", "reviewer")
    notify(room, "reviewer-answer-due", "per-r")
    room.hear("membership.revoked", membership="mem-per-r-reviewer", person="per-r")
    assert room.turn() == 3
    for mail in room.mail.sent:
        assert REFERENCE not in mail.subject + mail.body
