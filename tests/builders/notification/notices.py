"""A commissioned review whose notices go through the real notification service."""

from functools import partial

from services.intake.review.handlers.correspondence.shown_mailings import read_mailings
from shared.contracts.envelope import Event, from_bytes
from shared.domain.ids import new_id
from shared.domain.organisations.bodies import Body
from shared.ports.panel import Mailbox, Mailboxes
from shared.ports.vault import Actor, ObjectContext
from tests.builders.intake.reviews import Review
from tests.builders.intake.room import MANAGER
from tests.builders.notification.mailbox import MailSite, parsed
from tests.builders.notification.room import make_room
from tests.platform_kit import FakeClock

EVERY = Mailboxes({body: Mailbox(f"notices@{body}.example", 20 * 10**6) for body in Body})
_HEARD = ("dispatch.", "case.opened", "case.notice")


class Posting:
    """Intake and notification on one vault and time; ``mail`` makes the sender from a clock."""

    def __init__(self, review: Review, make_database, mail, mailboxes=EVERY, **more) -> None:
        self.review, self._heard = review, set()
        self.room = room = make_room(make_database, FakeClock(review.clock.now()))
        room.vault = review.vault
        more.setdefault("read_mailings", partial(read_mailings, review.units, review.vault))
        self.post = MailSite(room, mail(room.clock), None, mailboxes=mailboxes, **more)
        room.consumers = dict(self.post.service.consumers)
        room.hear("person.access-changed", person=MANAGER, revision=1, active=True)
        room.contact(MANAGER)
        for event in review.events("membership.granted"):
            if event.body["person"] == MANAGER:
                room.again(event)

    def hears(self) -> None:
        """Notification hears what intake has said."""
        for event in self.review.events():
            if event.id not in self._heard and event.type.startswith(_HEARD):
                self._heard.add(event.id)
                self.room.again(event)

    def passes(self, *seconds: float) -> None:
        """Each service hears the other, and the timers run after each of these pauses."""
        for pause in seconds or (1, 1):
            self.hears()
            self.review.clock.move(seconds=pause)
            self.post.turn(1, (self.review.clock.now() - self.room.clock.now()).total_seconds())
            with self.room.units.outbox.claim(100) as messages:
                for event in [from_bytes(one.payload, lambda *_: True) for one in messages]:
                    with self.review.unit() as uow:
                        self.review.service.consumers[event.type](event, uow)

    def tell(self, kind: str, *, intake: bool = True, **body) -> None:
        """Redaction says this to notification and, unless that hears it late, to intake."""
        review = self.review
        review.clock.move(seconds=1)
        at = review.clock.now()
        event = Event(new_id("evt"), kind, 1, "redaction", at, review.case, "told", 1, body)
        self.room.again(event)
        if intake:
            with review.unit() as uow:
                review.service.consumers[kind](event, uow)

    def prove(self, document: str, data: bytes, audience: str = "PUBLIC") -> str:
        """Seal an edition of a document and announce its proof; answers its id."""
        edition = new_id("edn")
        place = ObjectContext(self.review.case, document, 1, "edition", audience)
        sealed = self.review.vault.seal(edition, place, [data], Actor("redaction", "build"))
        self.tell(
            "edition.proved", edition=edition, document=document, version=1, audience=audience,
            object=edition, certificate="none", sha256=sealed.sha256, file_type="pdf",
        )  # fmt: skip
        return edition

    def retry(self, delivery: str) -> None:
        """The manager has a delivery tried again."""
        token = self.post.client(MANAGER).get_cookie("lockgate-access").value
        answer = self.post.app.test_client().post(
            f"/api/v1/deliveries/{delivery}/retry", headers={"Authorization": f"Bearer {token}"}
        )
        assert answer.status_code < 300, answer.text

    def read_correspondence(self) -> str:
        """Return the case's page Correspondence, as the manager gets it."""
        answer = self.post.client(MANAGER).get(f"/cases/{self.review.case}")
        assert answer.status_code == 200
        return answer.text

    def states(self) -> list[tuple[str, str]]:
        """For each notice, its body and where it stands, as the API tells the manager."""
        return [(one["to"], one["state"]) for one in self.review.reads("correspondence")]


def notices_in(received: list[bytes]) -> list:
    """The messages to national bodies."""
    return [one for one in map(parsed, received) if one["To"].startswith("notices@")]


def subjects_for_manager(received: list[bytes]) -> list[str]:
    """What the manager was emailed."""
    return [one["Subject"] for one in map(parsed, received) if one["To"].startswith(MANAGER)]
