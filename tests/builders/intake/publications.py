"""A commissioned review in intake alone; the test says what redaction and notification did."""

from datetime import UTC, datetime
from itertools import count
from typing import Any

from services.intake.domain.dispatch import UNSENT, Dispatch
from services.intake.domain.documents.uploads import Upload
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.correspondence.dispatch import words_of
from services.intake.review.handlers.publication.publishing import candidate
from shared.contracts.envelope import Event
from shared.domain.document_names import REPORT
from shared.domain.ids import new_id
from shared.ports.vault import Actor, ObjectContext
from tests.builders.intake.reviews import Review
from tests.builders.intake.room import MANAGER
from tests.builders.receipts import give_receipt

CHECKS = {"checks": ["agreed", "legal", "family"]}
BY_EMAIL = {"way": "lockgate"}
BLOG = {"why": "somebody-can-be-identified", "reason": "A blog names the Doyle family."}
FIRST = b"%PDF the first version"


def see_todays_changes(at: Any, person: str = MANAGER) -> str:
    """Return the receipt for the changes of the copy that a review would publish now."""
    with at.unit() as uow:
        edition = candidate(Recording(at.case, person, uow, at.desk)).edition
    return give_receipt("changes", person, at.case, edition.id if edition else "", at.vault)


class Publishing(Review):
    """``public`` is a reader who never signed in."""

    def __init__(self, folder) -> None:
        super().__init__(folder)
        self.public, self._sequence = self.app.test_client(), count(1)

    def on(self, year: int, month: int, day: int) -> None:
        """It is the morning of that day."""
        self.clock.at = datetime(year, month, day, 10, tzinfo=UTC)

    def call(self, method: str, step: str, body: Any, person: str = MANAGER) -> Any:
        """A second passes before each step. Whoever publishes has read today's copy's changes."""
        self.clock.move(seconds=1)
        if (method, step) == ("POST", "publication"):
            body = {"receipt": see_todays_changes(self, person), **body}
        return super().call(method, step, body, person)

    def tell(self, kind: str, **body: Any) -> None:
        """Intake hears this from another service."""
        self.clock.move(seconds=1)
        at, number = self.clock.now(), next(self._sequence)
        event = Event(new_id("evt"), kind, 1, "redaction", at, self.case, "told", number, body)
        with self.unit() as uow:
            self.service.consumers[kind](event, uow)

    def paper(self, purpose: str) -> Any:
        """The answer to a file."""
        self.clock.move(seconds=1)
        path = f"/cases/{self.case}/papers?purpose={purpose}&name=Doyle.pdf"
        return self.manager.api("POST", path, data=new_id("text").encode())

    def hand_in(self, purpose: str = REPORT, stage: str = "final") -> str:
        """An accepted document. A report is handed in at this stage, if one is given."""
        answer = self.paper(purpose)
        assert answer.status_code < 300, answer.text
        upload = max(self.find(Upload, case=self.case), key=lambda one: one.touched_at)
        self.check(upload.id)
        if purpose == REPORT and stage:
            holds = ["improvements", "reasons"]
            self.adds("draft", {"stage": stage, "holds": holds, "file": upload.document})
        return upload.document

    def prove(self, document: str, data: bytes = FIRST, audience="PUBLIC", **told: Any) -> str:
        """An edition with these bytes is sealed and proved."""
        edition, about = new_id("edn"), {"document": document, "audience": audience, "version": 1}
        context = ObjectContext(self.case, document, 1, "edition", audience)
        sealed = self.vault.seal(edition, context, [data], Actor("redaction", "build-edition"))
        file = {"object": edition, "sha256": sealed.sha256, "file_type": "pdf", **told}
        self.tell("edition.proved", edition=edition, **about, **file)
        self.tell("document.proved", editions=[edition], **about)
        return edition

    def deliver(self, *bodies: str) -> None:
        """What waits for these bodies, or for any, goes now."""
        for one in self.find(Dispatch, state=UNSENT):
            if not bodies or one.body in bodies:
                sent = {"state": "sent", "reason": "", "at": self.clock.now().isoformat()}
                self.tell("dispatch.changed", dispatch=one.id, hashes=[], **sent)

    def mailed(self, notice: str) -> list[tuple[str, tuple[str, ...]]]:
        """To whom this notice is addressed, with which editions."""
        return sorted((one.body, one.editions) for one in self.find(Dispatch, notice=notice))

    def words(self, notice: str) -> str:
        """The text of the first such notice."""
        return words_of(self.find(Dispatch, notice=notice), self.desk)[0]["text"]

    def copied(self, **told: Any) -> tuple[str, str]:
        """A report and its edition, whose copies went on 25 March 2027."""
        self.on(2027, 3, 25)
        self.adds("publication-plan", {"outcome": "report", "planned_on": "2027-04-07"})
        document = self.hand_in()
        edition = self.prove(document, **told)
        self.adds("publication-copies", BY_EMAIL)
        self.deliver()
        return document, edition

    def published(self, **told: Any) -> tuple[str, str]:
        """The same, published on 7 April."""
        made = self.copied(**told)
        self.on(2027, 4, 7)
        self.adds("publication", CHECKS)
        return made

    def see_changes(self, edition: str, person: str = MANAGER) -> str:
        """Return the receipt with which redaction's page of changes leads back to the form."""
        return give_receipt("changes", person, self.case, edition, self.vault)

    def listed(self) -> list[Any]:
        """What the public finds."""
        return self.public.get("/public/reviews.json").json["reviews"]

    def is_gone(self, number: str = "2027-1") -> bool:
        """Whether list, page, picture and file answer as if it had never been there."""
        never = self.public.get("/public/reviews/1999-9")
        ends = ("", "/download", "/pictures/1")
        answers = [self.public.get(f"/public/reviews/{number}{end}") for end in ends]
        same = all((one.status_code, one.data) == (404, never.data) for one in answers)
        return same and number not in self.public.get("/public/reviews").text and not self.listed()

    def sweep(self) -> None:
        """The timer runs."""
        next(one for one in self.service.ticks if one.name == "intake.take-down-withdrawn").run()

    def clock_of(self, code: str) -> Any:
        """One clock."""
        return next(one for one in self.reads("clocks?all=true") if one["code"] == code)
