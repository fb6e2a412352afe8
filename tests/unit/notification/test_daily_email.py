"""Staff get at most one email a day about redaction work."""

from dataclasses import replace

from services.notification.handlers.daily_email import ask_what_waits
from tests.builders.notification.room import Room

HOUR = 3600


def propose(room: Room, count: int = 1, case: str = "case-1") -> None:
    """Have documents wait for decisions."""
    for number in range(count):
        event = room.happen("document.proposed", document=f"doc-{number}", version=1, proposals=3)
        room.again(replace(event, case=case))


def ask_after(room: Room, hours: int) -> list[dict]:
    """Let time pass and the timer run; what redaction was newly asked."""
    room.clock.forward(hours * HOUR)
    ask_what_waits(room.units, room.clock)
    return room.sent("work.asked")


def test_the_first_email_goes_at_once_and_the_rest_is_one_next_morning(room: Room):
    """Whatever the kind of work and the case, and after a restart."""
    room.member("per-o", "redaction-officer")
    room.member("per-s", "redaction-approver")
    propose(room)
    assert room.turn() == 1
    propose(room, 40)
    room.again(replace(room.happen("review.waiting", membership="m", person="per-o"), case="c-2"))
    for number in range(3):
        room.hear("review.submitted", document=f"doc-{number}", version=1, person="per-o")
    assert room.turn() == 1
    assert [one.to for one in room.mail.sent] == ["per-o@example.org", "per-s@example.org"]
    room = Room(room.units, room.clock, vault=room.vault)
    assert room.clock.now().hour == 9
    assert ask_after(room, 10) == ask_after(room, 12) == []
    asked = ask_after(room, 1)
    assert sorted(one["person"] for one in asked) == ["per-o", "per-o", "per-s"]
    for person, documents in (("per-o", 41), ("per-o", 1), ("per-s", 0)):
        room.hear("work.counted", person=person, documents=documents)
    assert room.turn() == 1
    [mail] = room.mail.sent
    assert (mail.to, mail.subject) == ("per-o@example.org", "Documents are waiting for you")
    assert ask_after(room, 24) == []


def test_new_work_early_next_day_is_that_days_email(room: Room):
    """Nobody is asked about afterwards, and whoever is shut out gets none."""
    room.member("per-o", "redaction-officer")
    propose(room, 2)
    room.turn(20 * HOUR)
    propose(room)
    assert (room.turn(), len(room.mail.sent)) == (1, 2)
    assert ask_after(room, 4) == ask_after(room, 24) == []
    room.hear("person.access-changed", person="per-o", revision=2, active=False)
    room.hear("work.counted", person="per-o", documents=5)
    assert room.turn() == 0
