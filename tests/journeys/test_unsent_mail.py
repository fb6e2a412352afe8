"""The manager learns on a page of what did not leave, because email is what is broken."""

import ssl

import pytest

from services.intake.domain.deadlines.facts import FactKind
from services.intake.handlers.deadlines import refresh_all, timeline
from shared.adapters.mail.smtp import SmtpMail, SmtpPlace
from tests.builders.intake.publications import BLOG, BY_EMAIL, CHECKS, Publishing
from tests.builders.intake.room import MANAGER
from tests.builders.notification.mailbox import MailSite
from tests.builders.notification.notices import EVERY, Posting, notices_in
from tests.builders.notification.room import MailBox
from tests.plain_words import said
from tests.simulators.smtp import USER, relay, write_certificate

ON_TODAY = "An email or notice has not been sent"
DELAY = {"reason": "inquest", "forecast_on": "2028-01-10"}


@pytest.fixture
def at(tmp_path):
    """A commissioned review."""
    made = Publishing(tmp_path)
    yield made
    made.close()


def write_to_a_relative(at: Publishing, post: Posting) -> str:
    """A letter is shared with a father; returns the template of his email."""
    post.room.contact("per-father")
    opened = {"release": "rel-1", "person": "per-father", "expires_at": "2027-06-01T00:00:00+00:00"}
    post.tell("release.opened", intake=False, audience="FAMILY:Father", items=1, **opened)
    return "release-opened"


def write_to_the_panel(at: Publishing, post: Posting) -> str:
    """A delay notice is sent."""
    at.adds("delay-notice", DELAY)
    return "notice-to-panel"


def remind_the_manager(at: Publishing, post: Posting) -> str:
    """The rapid review is late."""
    at.clock.move(days=30)
    refresh_all(at.units, at.desk)
    late = [event for event in at.events("clock.changed") if event.body["code"] == "C5"][-1]
    assert MANAGER in late.body["owners"]
    post.room.again(late)
    return post.room.deliveries()[-1].template


@pytest.mark.parametrize("trouble", ["refuses", "hangs"])
@pytest.mark.parametrize("send", [write_to_a_relative, write_to_the_panel, remind_the_manager])
def test_a_failure_is_on_today_until_it_is_mended(at, make_database, tmp_path, trouble, send):
    """Today leads to the reason, within three attempts."""
    trusted = write_certificate(tmp_path / "relay.pem")
    with relay(certificate=trusted) as server:

        def connect(clock, seconds: float = 20.0) -> SmtpMail:
            place = SmtpPlace("127.0.0.1", server.port, "smtp+starttls")
            context = ssl.create_default_context(cafile=trusted)
            return SmtpMail(place, USER, clock, seconds=seconds, context=context)

        box = MailBox()
        post = Posting(at, make_database, lambda _: box)
        post.passes()
        if trouble == "refuses":
            server.answers["RCPT"] = "554 5.7.0 Refused"
            box.send = connect(post.room.clock).send
        else:
            server.delays["MAIL"] = 5
            box.send = connect(post.room.clock, 0.1).send
        assert ON_TODAY not in at.manager.get("/today").text
        template = send(at, post)
        post.passes(1, 6, 31)
        today = at.manager.get("/today").text
        assert ON_TODAY in today or "Emails are not being sent" in today
        assert 'href="/deliveries/' in today
        assert "mail server" in said(post.read_correspondence())

        server.answers.clear()
        server.delays.clear()
        box.send = connect(post.room.clock).send
        for delivery in post.room.deliveries(state="parked"):
            post.retry(delivery.id)
        post.passes(130, 1)
        assert {delivery.state for delivery in post.room.deliveries(template=template)} == {
            "delivered"
        }
        assert "been sent: see why" not in at.manager.get("/today").text
        assert len(notices_in(server.received)) == 2 * (send is write_to_the_panel)


def rehearse_copies(at: Publishing, make_database) -> Posting:
    """The copies before publication are sent on a practice site, and seven working days pass."""
    post = Posting(at, make_database, lambda _: MailBox(), rehearsal=True)
    at.on(2027, 3, 25)
    at.adds("publication-plan", {"outcome": "report", "planned_on": "2027-04-07"})
    document = at.hand_in()
    edition = post.prove(document, b"%PDF the report")
    at.tell("document.proved", editions=[edition], document=document, audience="PUBLIC", version=1)
    at.adds("publication-copies", BY_EMAIL)
    post.passes()
    at.on(2027, 4, 7)
    return post


def go_live(post: Posting) -> MailBox:
    """Notification starts again with a mail server."""
    box = MailBox()
    post.post = MailSite(post.room, box, None, mailboxes=EVERY)
    post.passes(1, 1, 1)
    return box


def list_notices(box: MailBox) -> list[str]:
    """The national bodies that were emailed."""
    return sorted(mail.to for mail in box.sent if mail.to.startswith("notices@"))


def test_going_live_takes_back_rehearsed_copies(at, make_database):
    """Nothing goes by itself, and the seven working days count from the real sending."""
    post = rehearse_copies(at, make_database)
    box = go_live(post)
    assert list_notices(box) == []
    assert "Not every copy has gone" in at.refused("publication", CHECKS)
    with at.units() as uow:
        assert not timeline(at.case, uow).fact(FactKind.COPIES_SENT)
    assert ON_TODAY in at.manager.get("/today").text
    for delivery in post.room.deliveries(state="parked"):
        post.retry(delivery.id)
    post.passes()
    assert len(list_notices(box)) == 3
    assert "16 April 2027" in at.refused("publication", CHECKS)
    with at.units() as uow:
        assert timeline(at.case, uow).on(FactKind.COPIES_SENT).isoformat() == "2027-04-07"


def test_a_rehearsed_copy_of_a_report_that_came_down_can_never_be_sent(at, make_database):
    """It counted as gone when the report was taken down, so nothing had called it off."""
    post = rehearse_copies(at, make_database)
    at.adds("publication", CHECKS)
    post.passes()
    at.adds("takedown", BLOG)
    post.passes()
    go_live(post)
    published = post.room.deliveries(template="notice-to-nspcc")[0]
    assert published.state == "stopped"
