"""Emails to those who have a link of their own and no password."""

import json

from services.notification.domain.records import DeliveryState
from shared.ports.vault import Actor, ObjectContext
from tests.builders.notification.room import REQUEST, Room


def tell_guest(room: Room, address: str) -> None:
    """Something happens that a guest with this address is told of."""
    body = json.dumps({"email": address, "name": "Somebody", "link": "/link/secret"}).encode()
    place = ObjectContext("directory", "per-1", 1, "contact")
    room.vault.seal("contact-1", place, [body], Actor("intake", "contact"))
    room.hear("person.contact-changed", person="per-1", contact="contact-1", revision=1)
    room.hear("request.issued", **REQUEST)
    room.turn()


def test_a_guests_email_holds_their_link_and_does_not_ask_them_to_sign_in(room: Room):
    """The link is in the message alone, not in what is kept of the delivery."""
    tell_guest(room, "guest@example.org")
    [mail] = room.mail.sent
    assert "Open your link: https://lockgate.example/link/secret\n" in mail.body
    assert "sign in" not in mail.body.lower()
    assert "secret" not in str(room.deliveries())


def test_a_requests_subject_has_its_reference_and_due_date(room: Room):
    """And intake hears that it was sent."""
    room.hear("case.opened", reference="CSPR-2026-0001")
    tell_guest(room, "guest@example.org")
    assert room.mail.sent[0].subject.endswith(": CSPR-2026-0001, due 16 March 2026")
    assert room.sent("request.emailed") == [{"request": "req-1", "person": "per-1", "sent": True}]


def test_intake_hears_at_once_of_a_request_that_was_not_emailed(room: Room):
    """At the first attempt, not days later when it is parked."""
    room.hear("request.issued", **REQUEST)
    room.turn()
    assert room.deliveries()[0].state is DeliveryState.WAITING
    assert [one["sent"] for one in room.sent("request.emailed")] == [False]


def test_a_guest_who_is_to_get_no_emails_raises_no_alarm(room: Room):
    """Nothing is sent, and nothing is parked for a person to mend."""
    tell_guest(room, "")
    [delivery] = room.deliveries()
    assert (delivery.state, delivery.reason) == (DeliveryState.STOPPED, "guest-without-email")
    assert (room.mail.sent, room.sent("delivery.failed")) == ([], [])


def test_no_email_goes_to_a_relative_who_wants_none_until_they_change_their_mind(room: Room):
    """One that was waiting stops too, and an older choice heard late changes nothing."""
    tell_guest(room, "guest@example.org")
    room.hear("request.issued", **REQUEST)
    room.hear("emails.chosen", person="per-1", wanted=False, number=2)
    room.hear("emails.chosen", person="per-1", wanted=True, number=1)
    room.turn()
    assert (len(room.mail.sent), room.sent("delivery.failed")) == (1, [])
    room.hear("emails.chosen", person="per-1", wanted=True, number=3)
    room.hear("request.issued", **REQUEST)
    room.turn()
    assert len(room.mail.sent) == 2
