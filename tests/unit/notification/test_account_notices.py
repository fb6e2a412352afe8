"""Notices about accounts: the event names the words and who gets them."""

import re
from pathlib import Path

from services.intake.people import handlers
from services.notification.domain.templates import names, subject_of
from tests.builders.notification.room import Room


def test_a_notice_goes_to_those_named_and_leads_to_the_page_of_changes(room: Room):
    """An earlier address is a recipient like any other; whoever is shut out hears nothing."""
    for recipient in ("per-1", "was-1", "per-out"):
        room.contact(recipient)
    room.hear("person.access-changed", person="per-out", revision=2, active=False)
    people = ["was-1", "per-out"]
    room.hear("account.changed", person="per-1", notice="own-contact-changed", people=people)
    assert room.turn() == 1
    [mail] = room.mail.sent
    assert (mail.to, mail.subject) == ("was-1@example.org", subject_of("own-contact-changed"))
    assert "https://lockgate.example/account/changes" in mail.body


def test_a_notice_of_a_newer_front_desk_is_sent_in_general_words(room: Room):
    """It is not lost during an upgrade."""
    room.hear("account.changed", person="per-1", notice="not-known-yet", people=["per-1"])
    assert [one.template for one in room.deliveries()] == ["account-changed"]


def test_every_notice_of_the_front_desk_has_its_own_words():
    """A slip in a notice's name would be hidden by the general words."""
    code = "".join(path.read_text() for path in Path(handlers.__file__).parent.glob("*.py"))
    notices = set(re.findall(r'(?:changes\.tell\(\s*| else (?="own-))"([a-z-]+)"', code))
    assert {"own-invited", "link-waits", "agency-token-ended"} <= notices <= names()
