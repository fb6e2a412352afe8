"""Deliveries through a relay that refuses, or takes minutes to answer."""

import threading
from datetime import timedelta

from services.commands.demo.stories.client import wait_for
from services.notification.domain.records import DeliveryState, PackState
from services.notification.handlers import sending
from shared.adapters.mail.smtp import SmtpMail, SmtpPlace
from shared.domain.access.policy import Role
from tests.builders.notification.room import Room
from tests.builders.notification.site import Site
from tests.simulators.smtp import USER, relay

REQUEST = {"request": "req-1", "agency": "agy-1", "due_on": "2026-03-16", "people": ["per-1"]}


def test_refused_relaying_waits_and_shows_the_status_code(room: Room):
    """The administrator sees the code and not the text; once mended, the mail goes by itself."""
    room.hear("person.access-changed", person="per-admin", revision=1, active=True)
    room.contact("per-1")
    room.hear("request.issued", **REQUEST)
    admin = Site(room).client("per-admin", Role.ADMINISTRATOR)
    with relay() as server:
        room.mail.send = SmtpMail(
            SmtpPlace("127.0.0.1", server.port, "smtp"), USER, room.clock
        ).send
        server.answers["RCPT"] = "550 5.7.54 Unable to relay for per-1@example.org"
        room.turn()
        assert room.deliveries()[0].state is DeliveryState.WAITING
        page, [listed] = admin.get("/").text, admin.get("/api/v1/deliveries").json
        assert "550 5.7.54" in page
        assert listed["smtp_status"] == "550 5.7.54"
        assert "per-1@example.org" not in f"{page} {room.deliveries()}"
        server.answers.clear()
        assert room.turn(5) == 1
    assert room.deliveries()[0].smtp_status == ""


def test_a_claim_lasts_as_long_as_the_relay_takes(room: Room, monkeypatch):
    """Minutes into an attempt another process still leaves the delivery alone."""
    monkeypatch.setattr(sending, "RENEW_SECONDS", 0.05)
    room.contact("per-1")
    room.hear("request.issued", **REQUEST)
    send, threads = room.mail.send, threading.active_count()

    def slowly(mail):
        room.mail.send = send
        room.clock.forward(timedelta(minutes=9).total_seconds())
        wait_for(
            "the claim to be renewed",
            lambda: room.deliveries()[0].next_attempt_at > room.clock.now(),
            patience=20,
        )
        assert sending.send_due(room.post) == 0
        send(mail)

    room.mail.send = slowly
    assert room.turn() == 1
    assert len(room.mail.sent) == 1
    assert threading.active_count() <= threads


def test_a_slow_relay_does_not_keep_a_pack_behind_all_its_mail(room: Room):
    """A statutory clock may be running: the pack waits for one message, not for all."""
    people = [f"per-{number}" for number in range(6)]
    for person in people:
        room.contact(person)
    room.hear("request.issued", **REQUEST | {"people": people})
    room.clock.forward(1)
    room.complete()
    send = room.mail.send

    def slowly(mail):
        room.clock.forward(timedelta(minutes=9).total_seconds())
        send(mail)

    room.mail.send = slowly
    room.turn()
    room.turn()
    assert room.pack().state is PackState.RECEIVED
    assert len(room.mail.sent) == 2
