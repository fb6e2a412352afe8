"""One case from referral to a completed recommendation, then a national review of two cases."""

import re
from dataclasses import replace
from datetime import UTC, datetime

from services.commands.demo.stories import reports
from services.commands.demo.stories.client import ensure, wait_for
from services.commands.demo.stories.review_story import ReviewStory, day
from services.commands.demo.stories.story import Story

REFERRAL = {
    "children": "Tilly Doyle, born 14 March 2021",
    "what": "She was admitted with a head injury that the account given does not explain.",
    "why": "Neglect was suspected before, and the harm is serious.",
    "agreed_by": "The named nurse for safeguarding",
    "contact": "The ward, 01632 960001",
}


class WholeStory(ReviewStory):
    """The rapid review's story, with what comes before and after it."""

    def play(self) -> None:
        """Every step."""
        super().play()
        self.settle_breach()
        self.record("panel", "panel-answer", {"answer": "agree", "answered_on": day(0)})
        self.told("The Panel agrees with the decision to commission a local review")
        self.begin()
        self.agree_terms()
        self.appoint_reviewer()
        self.give_reviewer_the_rapid_review()
        self.hear_the_family()
        self.hand_in("PARTNER", "FAMILY:Father A", "FAMILY:Father B", "PUBLIC")
        self.check_facts()
        self.read_bundles()
        self.publish()
        self.learn()
        self.review_nationally([self.case, self._second_case()])

    def open_case(self) -> None:
        """The hospital refers, and the manager takes the case on and notifies the Panel."""
        hospital, manager = self.players["hospital-officer"], self.players["manager"]
        now = datetime.now(UTC).isoformat()

        def refer() -> re.Match[str] | None:
            # On the page, as people do.
            sent = {**REFERRAL, "idempotency_key": now}
            answer = hospital.send_form(hospital.open_page("/refer"), "/refer", sent)
            return re.search(r"Its reference is ([\w-]+)", answer)

        self.reference = wait_for("the referral", refer)[1]
        cases = (row["case"] for row in self._board())
        self.case = next(one["id"] for one in cases if one["reference"] == self.reference)
        manager.submit("/cases", f"/cases/{self.case}/take-on")
        self._of_case("manager", "POST", "facts", json={"kind": "aware", "happened_at": now})
        self.told(f"The hospital referred a case, and the manager took it on as {self.reference}")
        self.notify()

    def settle_breach(self) -> None:
        """The wrong child's file started the 72 hours, and the manager records the outcome."""
        (breach,) = self._of_case("manager", "GET", "data-breach")
        outcome = {
            "breach": breach["id"],
            "outcome": "not-reportable",
            "decided_at": datetime.now(UTC).isoformat(),
            "reasons": "Nobody opened the file before it was withdrawn.",
        }
        self.record("manager", "breach-outcome", outcome)
        self.told("The wrong child's file is recorded as a breach that need not be reported")

    def give_reviewer_the_rapid_review(self) -> None:
        """The local review starts from what the partners found, so its reviewer reads that too."""
        documents = [self.rapid_review]
        replace(self, documents=documents, audiences=("REVIEWER",), told=lambda _: None).approve()
        wait_for(
            "the reviewer's copy of the rapid review",
            lambda: self.rapid_review in {item["document"] for item in self._items("reviewer")},
        )
        self.told("The second reader approved the rapid review for the reviewer too")

    def _second_case(self) -> str:
        """Another case that the Panel knows of; its pack went by secure email."""
        other = ReviewStory(self.players, lambda _: None, people=self.people)
        other.open_case()
        other.appoint("la-partner", "la")
        sent = {"sent_at": datetime.now(UTC).isoformat(), "way": "email"}
        other.record("manager", "pack-sent", sent)
        return other.case

    def review_nationally(self, cases: list[str]) -> None:
        """The Panel links the cases by a theme, and oversees the review by the same steps."""
        panel, person = self.players["panel"], self.people["reviewer"]
        everybody = self.players["administrator"].api("GET", "/api/v1/people")
        name = next(one["name"] for one in everybody if one["id"] == person)
        member = {"name": name, "expertise": "Neglect", "effective_from": day(-1)}
        ensure(
            "the pool of reviewers",
            lambda: [
                one for one in panel.api("GET", "/api/v1/reviewer-pool") if one["name"] == name
            ],
            lambda: panel.api("POST", "/api/v1/reviewer-pool", json=member),
        )
        wait_for(
            "the public list", lambda: name in {one["name"] for one in self.public("reviewers")}
        )
        theme = {
            "cases": cases,
            "criteria": ["recurrent-themes"],
            "theme": "Neglect of young children",
            "reasons": "In both cases worries were looked at one by one.",
        }
        made = panel.api("POST", "/api/v1/national-reviews", json=theme)
        self.told(f"The Panel opens {made['reference']}, a national review of {len(cases)} cases")
        national = ReviewStory(
            {**self.players, "manager": panel},
            self.told,
            case=made["id"],
            people={**self.people, "manager": self.people["panel"]},
            published=self.published,
        )
        national.grant("redaction-officer", "redaction-officer")
        national.grant("approver", "redaction-approver")
        national.grant("reviewer", "reviewer", "REVIEWER")
        national.begin()
        agreed = {"version": national.write_terms(), "answer": "agree"}
        national.record("manager", "terms-agreed", agreed)
        for case in cases:
            replace(self, case=case).agree_nationally(agreed)
        national.send_terms()
        national.appoint_reviewer()
        national.hand_in("PUBLIC", sections=reports.NATIONAL)
        national.publish()

    def agree_nationally(self, agreed: dict[str, str]) -> None:
        """A partner agrees the national review's terms from their own case."""
        wait_for(
            "the terms to reach the partners",
            lambda: [one for one in self._of_case("la-partner", "GET", "national") if one["terms"]],
        )
        self.record("la-partner", "national-terms", agreed)


STORIES: dict[str, type[Story]] = {"rapid-review": Story, "whole": WholeStory}
