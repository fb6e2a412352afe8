"""A case whose readers send messages to its manager."""

import json

from services.commands.demo.stories.cast import REGISTER
from services.intake.domain.messages import Message
from services.redaction.domain.records import CaseRegister
from services.redaction.engine.copies import pipeline
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.handlers.approving.typed_text import answer_texts
from services.redaction.handlers.reading.register import registers
from shared.contracts.envelope import from_bytes
from shared.domain.access.policy import Role
from tests.builders.intake.room import MANAGER, START
from tests.plain_words import said

ASKED = "Why did nobody ring me back? <b>Nobody</b>"


class Scene:
    """A case with two relatives and a reviewer, and redaction's side of it."""

    def __init__(self, site, units) -> None:
        self.site, self.units, self.detect, self.heard = site, units, DETECT, set()
        self.case = site.open_case()
        self.here, self.manager = f"/cases/{self.case}/messages", site.browser(MANAGER)
        self.mother = self.join("per-mother", Role.FAMILY, "FAMILY:Mother")
        self.father = self.join("per-father", Role.FAMILY, "FAMILY:Father A")
        self.reviewer = self.join("per-reviewer", Role.REVIEWER, "REVIEWER")
        with units() as uow:
            uow.add(registers.new_register(self.case, site.vault, START))
            uow.commit()
        self.register()
        self.work()

    def join(self, person: str, role: Role, audience: str):
        """A reader on the case."""
        self.site.add_person(person)
        with self.site.unit() as uow:
            self.site.desk.staff.grant(self.case, person, role, audience, by=MANAGER, uow=uow)
        return self.site.browser(person)

    def register(self, *more: dict) -> None:
        """Put the story's register in force, with more entries."""
        text = json.dumps({**REGISTER, "entries": [*REGISTER["entries"], *more]})
        with self.units() as uow:
            ports = {"uow": uow, "vault": self.site.vault, "clock": self.site.clock}
            base = uow.get(CaseRegister, self.case).version
            registers.save_register(self.case, text, base_version=base, person=MANAGER, **ports)
            uow.commit()

    def check(self) -> None:
        """Redaction reads the answers that wait."""
        ports = {"units": self.units, "vault": self.site.vault, "prove": pipeline.prove}
        for event in self._new(self.site.events("answer.written")):
            with self.units() as uow:
                answer_texts.on_answer_written(event, uow, detect=self.detect, **ports)
                uow.commit()

    def hear(self) -> None:
        """Intake hears what redaction said."""
        table = self.units.tables.outbox
        with self.units.engine.connect() as connection:
            rows = connection.execute(table.select().order_by(table.c.position)).mappings().all()
        for event in self._new([from_bytes(row["payload"], lambda *_: True) for row in rows]):
            if event.type in self.site.service.consumers:
                with self.site.unit() as uow:
                    self.site.service.consumers[event.type](event, uow)

    def _new(self, events: list) -> list:
        new = [one for one in events if one.id not in self.heard]
        self.heard |= {one.id for one in new}
        return new

    def work(self) -> None:
        """Both services, until nothing is left."""
        for _ in range(2):
            self.check()
            self.hear()

    def ask(self, reader, text: str = ASKED, query: str = "") -> str:
        """Send a message; the address of the manager's page for it."""
        self.site.clock.move(seconds=1)
        assert reader.send(self.here + query, {"message": text}).status_code == 303
        return f"/questions/{self.site.find(Message, order_by='sent_at')[-1].id}"

    def answer(self, place: str, text: str) -> str:
        """Answer, and have it checked; the manager's page afterwards."""
        assert self.manager.send(place, {"answer": text}).status_code == 303
        self.work()
        return self.manager.get(place).text

    def send_anyway(self, place: str):
        """Press the button that passes marked words, also where no page offers it."""
        seen = self.site.get(Message, place.rpartition("/")[2]).answer_object
        pressed = self.manager.send(place, {"step": "pass", "seen": seen})
        self.work()
        return pressed

    def reads(self, reader) -> str:
        """All that a reader is given: their page and the API's answer."""
        return said(reader.get(self.here).text) + reader.api("GET", self.here).text

    def told(self, notice: str) -> list[list[str]]:
        """Who was emailed this, each time."""
        bodies = [one.body for one in self.site.events("case.notice")]
        return [one["people"] + one["roles"] for one in bodies if one["notice"] == notice]

    def tasks(self) -> str:
        """The manager's page of the case."""
        return said(self.manager.get(f"/cases/{self.case}").text)
