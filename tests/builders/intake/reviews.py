"""A case whose review is commissioned, with its partners and somebody who could review it."""

from dataclasses import replace
from typing import Any

from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.national import PoolReviewer
from services.intake.handlers import deadlines
from services.intake.handlers.case_records import Recording, add_record
from services.intake.handlers.text_checks import on_checked
from services.intake.review.handlers.national_review import opening as national_opening
from services.intake.review.kinds.terms import TERMS_AGREED
from shared.domain.access.policy import Role
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE
from tests.builders.intake.site import Site

REVIEWER = "per-reviewer"
TERMS = {
    "period_from": "2025-11-01",
    "period_to": "2026-11-01",
    "questions": "Why were worries not shared?",
    "methodology": "A systems review with a practitioner event.",
    "proportionate": "Three agencies and one year.",
}
APPOINTMENT = {"person": REVIEWER, "independent": "yes", "conflicts": "none"}


class Review(Site):
    """Steps are taken through the API, by the manager unless another person is given."""

    def __init__(self, folder) -> None:
        super().__init__(folder)
        self.add_person(REVIEWER, (Role.REVIEWER.value,))
        self.case = self.open_case()
        self.manager = self.browser(MANAGER, Role.MANAGER)
        self.notify(self.case)
        self.appoint_all(self.case)
        version = self.open_for_signature(self.case)
        for person in (LA, ICB, POLICE):
            self.sign(version, person)

    def call(self, method: str, step: str, body: Any, person: str = MANAGER) -> Any:
        """The answer, whatever it is."""
        return self.browser(person).api(method, f"/cases/{self.case}/{step}", json=body)

    def adds(self, step: str, body: Any, person: str = MANAGER) -> str:
        """The id of a record that is taken."""
        answer = self.call("POST", step, body, person)
        assert answer.status_code == 201, answer.text
        return answer.json["id"]

    def refused(self, step: str, body: Any, person: str = MANAGER) -> str:
        """Why a step is not taken."""
        answer = self.call("POST", step, body, person)
        assert answer.status_code in {400, 409, 422}, answer.text
        return answer.text

    def reads(self, step: str, person: str = MANAGER) -> Any:
        """What is on record."""
        answer = self.call("GET", step, None, person)
        assert answer.status_code == 200, answer.text
        return answer.json

    def due(self, code: str) -> str:
        """The day by which a clock must stop."""
        return next(one["due_on"] for one in self.reads("clocks?all=true") if one["code"] == code)

    def notices(self, name: str) -> list[Any]:
        """The emails of one template that were asked for."""
        return [one.body for one in self.events("case.notice") if one.body["notice"] == name]

    def told(self, name: str) -> list[list[str]]:
        """Whom each of them names."""
        return [list(one["people"]) for one in self.notices(name)]

    def remind(self, days: int) -> None:
        """Days pass, and the timer runs."""
        self.clock.move(days=days)
        next(one for one in self.service.ticks if one.name == "intake.reminders").run()

    def fact(self, kind: FactKind) -> None:
        """Something happens now."""
        with self.unit() as uow:
            given = deadlines.NewFact(kind, self.clock.now(), "As agreed.")
            deadlines.record_fact(self.case, given, by=MANAGER, **self.ports(uow))

    def clear_texts(self) -> None:
        """Redaction finds nothing in what was typed."""
        for event in self.events("answer.written"):
            body = {**event.body, "marks": [], "register_version": 1}
            with self.unit() as uow:
                on_checked(replace(event, body=body), uow, self.desk)

    def national_review(self, case: str) -> str:
        """One about this case, which the same person manages."""
        self.fact(FactKind.PANEL_SENT)
        values = {"cases": [case], "criteria": ["improvements"], "reasons": "It is complex."}
        with self.unit() as uow:
            given = {"idempotency_key": "key", "by": MANAGER, **self.ports(uow)}
            return national_opening.open_review(values, **given).id

    def agrees_from_outside(self, version: str, person: str) -> None:
        """A partner of a linked case, who has no role on the national review."""
        with self.unit() as uow:
            at = Recording(self.case, person, uow, self.desk)
            add_record(TERMS_AGREED, {"version": version, "answer": "agree"}, at)

    def into_pool(self, name: str) -> None:
        """Somebody joins the pool today."""
        with self.unit() as uow:
            now = self.clock.now()
            uow.add(PoolReviewer("pol-1", name, "Neglect", now.date(), None, MANAGER, now))
