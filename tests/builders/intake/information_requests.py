"""A request for information in intake alone; the test says what redaction did."""

from typing import Any

from services.intake.domain.documents.uploads import Upload
from services.intake.domain.register_people import RegisterNote
from tests.builders.intake.publications import Publishing
from tests.plain_words import said

HER = "FAMILY:Mother"
TRIAL = {"type": "criminal", "contact": "The officer", "status": "ongoing", "holds": "publication"}


class Answering(Publishing):
    """``to`` is the request that was recorded last."""

    def __init__(self, folder) -> None:
        super().__init__(folder)
        self.page = f"/cases/{self.case}/information-requests"
        with self.unit() as uow:
            uow.add(RegisterNote(self.case, 1, "obj", ("Child A", "Mother"), self.clock.now()))

    def receive(self, audience: str = "PUBLIC") -> None:
        """Record a request today: for freedom of information, unless it is a relative's."""
        kind = "foi-request" if audience == "PUBLIC" else "subject-access-request"
        given = {"requester": "Wilma", "wanted": "All", "on": self.desk.today().isoformat()}
        self.adds(kind, given if audience == "PUBLIC" else given | {"audience": audience})
        self.to, self.audience = self.reads(kind)[-1]["about"], audience

    def send_schedule(self, *editions: str, **lists: list[str]) -> None:
        """Redaction sends the schedule."""
        empty = {"partly_withheld": [], "wholly_withheld": [], "left_out": []}
        about = {"request": self.to, "audience": self.audience, "person": "per-officer"}
        event = "schedule.listed" if "taken_out" in lists else "schedule.prepared"
        self.tell(event, editions=list(editions), **about, **empty | lists)

    def write_answer(self, answer: str = "given", **more: Any) -> None:
        """Write the answer."""
        self.adds("information-answer", {"to": self.to, "answer": answer, **more})

    def press(self, **form: str) -> Any:
        """Press a button on the page."""
        self.clock.move(seconds=1)
        return self.manager.send(self.page, {"to": self.to, **form}, of="/cases/new")

    def approve_letter(self, audience: str = "PUBLIC") -> None:
        """The letter is sent for redaction, and its copy is proved."""
        assert self.press().status_code == 303, self.read_page()
        upload = max(self.find(Upload, case=self.case), key=lambda one: one.touched_at)
        self.check(upload.id)
        self.prove(upload.document, b"%PDF the letter", audience)

    def read_page(self) -> str:
        """What the page says."""
        return said(self.manager.get(self.page).text)

    def read_step(self) -> str:
        """What the page says comes next."""
        return said(self.manager.get(self.page).text.split("Next:")[1].split("</div>")[0])
