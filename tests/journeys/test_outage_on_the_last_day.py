"""The mail server is down at ten to five on working day 15."""

import io
import zipfile
from datetime import UTC, datetime

import pytest

from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.documents.accepted import DeliveryNote
from services.notification.domain.records import DeliveryState
from shared.contracts.envelope import from_bytes
from shared.domain.access.policy import Role
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE
from tests.builders.intake.site import Site
from tests.builders.notification.mailbox import MailSite, pages, parsed, smtp, to_panel
from tests.builders.notification.room import make_room
from tests.platform_kit import FakeClock
from tests.simulators.smtp import relay, write_certificate

TEN_TO_FIVE = datetime(2026, 12, 21, 16, 50, tzinfo=UTC)


class Outage:
    """Intake and notification on one vault and clock, with the last signature just given."""

    def __init__(self, desk: Site, post: MailSite, server) -> None:
        self.desk, self.post, self.server = desk, post, server
        self.case, self._heard = desk.open_case(), set()
        self.manager = desk.browser(MANAGER, Role.MANAGER)
        desk.notify(self.case)
        desk.appoint_all(self.case)
        post.room.hear("person.access-changed", person=MANAGER, revision=1, active=True)
        post.room.contact(MANAGER)
        version = desk.open_for_signature(self.case)
        desk.clock.at = TEN_TO_FIVE
        server.answers["MAIL"] = "421 4.3.2 not available"
        for partner in (LA, ICB, POLICE):
            desk.sign(version, partner)

    def passes(self, *seconds: float) -> None:
        """Each service hears the other, and the timers run after each of these pauses."""
        for pause in seconds:
            for event in self.desk.events():
                if event.id not in self._heard and event.type in self.post.room.consumers:
                    self._heard.add(event.id)
                    self.post.room.again(event)
            self.desk.clock.move(seconds=pause)
            self.post.turn(1, pause)
            with self.post.room.units.outbox.claim(100) as messages:
                for event in [from_bytes(one.payload, lambda *_: True) for one in messages]:
                    if event.type == "pack.readable":  # for storage
                        continue
                    with self.desk.unit() as uow:
                        self.desk.service.consumers[event.type](event, uow)

    def clock(self) -> str:
        """What the clock of the rapid review says."""
        clocks = self.manager.api("GET", f"/cases/{self.case}/clocks").json
        return next(one["headline"] for one in clocks if one["code"] == "C5")

    def pack(self, path: str = ""):
        """The manager's page of the pack, or a download from it."""
        return self.post.client(MANAGER).get(f"/cases/{self.case}/pack{path}")

    def record(self, kind: str, field: str, time: str, **more: str):
        """The manager fills in a form with a time of today."""
        when = {"day": "21", "month": "12", "year": "2026", "time": time}
        form = {f"{field}-{part}": value for part, value in when.items()}
        return self.manager.send(f"/cases/{self.case}/{kind}", form | more)

    def facts(self) -> list[FactKind]:
        """What the clocks know of the pack."""
        known = self.desk.find(ClockFact, order_by="happened_at")
        return [one.kind for one in known if one.kind.startswith("panel-")]

    def tasks(self) -> list[str]:
        """Why the pack waits for a person, as the case knows it. Emails have their own notes."""
        notes = [note for note in self.desk.find(DeliveryNote) if not note.id.startswith("mail-")]
        return [note.reason for note in notes if note.reason]


@pytest.fixture
def outage(tmp_path, make_database):
    """Three attempts have failed, within the first minute."""
    desk, trusted = Site(tmp_path / "intake"), write_certificate(tmp_path / "relay.pem")
    room = make_room(make_database, FakeClock(TEN_TO_FIVE))
    room.vault = desk.vault
    with relay(certificate=trusted) as server:
        post = MailSite(room, smtp(server, room.clock, trusted))
        room.consumers = dict(post.service.consumers)
        made = Outage(desk, post, server)
        made.passes(1, 1, 5, 30)
        assert made.tasks() == ["mail-unavailable"]
        assert "First tried on 21 December 2026 at 4:50pm" in made.pack().text
        assert len(desk.vault.logged("delivery-failed")) == 3
        assert "due today" in made.clock()
        yield made
    desk.close()


def test_outage_on_working_day_15_is_outlasted(outage: Outage):
    """It leaves by itself and once; that stops the clock, and the Panel's answer is a second fact."""
    outage.server.answers.clear()
    outage.passes(120, 3600, 1)
    assert len(to_panel(outage.server.received)) == 1
    assert "done on time" in outage.clock()
    assert outage.tasks() == []
    assert "The review pack has not been sent yet" not in {
        parsed(one)["Subject"] for one in outage.server.received
    }
    assert outage.facts() == [FactKind.PANEL_SENT]
    early = outage.record("pack-acknowledged", "acknowledged_at", "16:00")
    assert "(pack sent)" in early.text
    assert outage.record("pack-acknowledged", "acknowledged_at", "17:30").status_code == 303
    outage.passes(1)
    assert outage.facts() == [FactKind.PANEL_SENT, FactKind.PANEL_RECEIVED]
    assert "Acknowledged on 21 December 2026 at 5:30pm" in outage.pack().text


def test_outage_on_working_day_15_with_the_manual_fallback(outage: Outage):
    """The manager is told, sends the pack herself and says so; Lockgate never sends a second."""
    outage.server.answers = {"panel.example": "451 4.4.1 no answer from there"}
    outage.passes(300)
    assert "The review pack has not been sent yet" in {
        parsed(one)["Subject"] for one in outage.server.received
    }
    with zipfile.ZipFile(io.BytesIO(outage.pack("/download").data)) as files:
        first, *rest = files.namelist()
        assert "Signed on 21 December 2026 at 4:50pm" in pages(files.read(first))[0]
    assert rest == ["manifest.json", "manifest.sig"]
    assert (
        "has not been sent yet"
        in outage.manager.get(f"/cases/{outage.case}/pack-acknowledged").text
    )
    assert outage.record("pack-sent", "sent_at", "16:55", way="email").status_code == 303
    assert "done on time" in outage.clock()
    outage.server.answers.clear()
    outage.passes(1, 3600, 3600)
    assert to_panel(outage.server.received) == []
    assert outage.tasks() == []
    [delivery] = outage.post.room.deliveries(template="panel-pack")
    assert delivery.state is DeliveryState.STOPPED
    assert "went another way on 21 December 2026 at 4:55pm" in outage.pack().text
