"""A local or national review, from its terms of reference to the public page."""

import hashlib
from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any
from urllib.parse import urljoin

from services.commands.demo.stories import files, reports
from services.commands.demo.stories.client import StoryError, ensure, wait_for
from services.commands.demo.stories.judgement import read_changes
from services.commands.demo.stories.story import SEATS, SentFile, Story
from shared.adapters.http_client import open_session

TERMS = {
    "period_from": "2025-12-01",
    "period_to": "2026-11-30",
    "questions": "What was life like for the children, and why were worries not brought together?",
    "methodology": "A systems review, with an event for practitioners.",
    "proportionate": "It looks at three agencies and one year.",
}
RECOMMENDATION = {
    "what": "Agree one way for schools and health to share worries about neglect.",
    "for_children": "Children get help before they are harmed.",
    "measure": "An audit of ten cases.",
}


def day(ahead: int) -> str:
    """The date so many days from now."""
    return (datetime.now(UTC) + timedelta(days=ahead)).date().isoformat()


class ReviewStory(Story):
    """The steps of a review. On a national one the Panel's secretariat is the ``manager``."""

    def record(self, key: str, kind: str, body: dict[str, Any], on: str = "") -> str:
        """Somebody adds a record to the case, or to what ``on`` names; its id."""
        player, path = self.players[key], f"/api/v1/{on or f'cases/{self.case}'}/{kind}"

        def found() -> str:
            own = (r for r in player.api("GET", path) if r["recorded_by"] == self.people[key])
            return next((r["id"] for r in own if r["values"].items() >= body.items()), "")

        def add() -> None:
            quoted = {"receipt": read_changes(player, self.case)} if kind == "publication" else {}
            player.api("POST", path, json=body | quoted)

        return ensure(kind, found, add)

    def _of_case(self, key: str, method: str, rest: str, **given: Any) -> Any:
        return self.players[key].api(method, f"/api/v1/cases/{self.case}/{rest}", **given)

    def pass_for(self, document: str, *audiences: str) -> None:
        """One of the review's own documents is redacted, approved and proved like any other."""
        one = replace(self, documents=[document], audiences=audiences, told=lambda _: None)
        one.decide_redactions()
        one.approve()

    def begin(self) -> None:
        """Nobody waits for the demo, so the review is recorded as decided a month ago."""
        reason, known_on = "This is a made-up case.", day(-31)
        facts = self._of_case("manager", "GET", "facts")
        known = [fact["happened_at"] for fact in facts if fact["kind"] == "aware"]
        if known and known[-1] > day(-30):  # A decision cannot come before the awareness.
            aware = {"kind": "aware", "happened_at": f"{known_on}T12:00:00+00:00", "reason": reason}
            self._of_case("manager", "POST", "facts", json=aware)
        decided = {"decided_at": f"{day(-30)}T12:00:00+00:00", "reason": reason}
        self.record("manager", "decided-earlier", decided)
        self.told(f"The review is dated a month back; {self._clock('C10')['headline']}")

    def write_terms(self) -> str:
        """The manager writes the terms of reference; the id of that version."""
        return self.record("manager", "terms-of-reference", TERMS)

    def agree_terms(self) -> None:
        """Each partner agrees, and the terms go to the reviewer as a document."""
        version = self.write_terms()
        for key in SEATS:
            self.record(key, "terms-agreed", {"version": version, "answer": "agree"})
        self.send_terms()

    def send_terms(self) -> None:
        """Agreed terms are redacted for the reviewer."""
        document = ensure(
            "terms as a document",
            lambda: self._of_case("manager", "GET", "terms")["document"],
            lambda: self._of_case("manager", "POST", "terms"),
        )
        self.pass_for(document, "REVIEWER")
        self.told("The terms of reference are agreed, and redacted for the reviewer")

    def appoint_reviewer(self) -> None:
        """The Panel, the Department for Education and Ofsted are told who reviews."""
        body = {"person": self.people["reviewer"], "independent": "yes", "conflicts": "none"}
        self.record("manager", "reviewer-appointed", body)
        wait_for("the notices of the reviewer", lambda: self._stopped("C9"))
        self.record("manager", "review-check", {"on_time": "yes", "quality": "yes"})
        self.told("A reviewer is appointed, the notices have gone, and progress is checked")

    def hear_the_family(self) -> None:
        """One father takes part by telephone, and the other declines."""
        for key, part in (("family-one", "yes"), ("family-two", "no")):
            self.record("manager", "family-invitation", {"who": self.people[key], "email": "yes"})
            self._of_case(key, "POST", "taking-part/choice", json={"part": part})
        way = {"way": "phone", "safe_time": "Mornings"}
        self._of_case("family-one", "POST", "taking-part/way", json=way)
        self.told("One father takes part and says when it is safe to ring; the other declines")

    def hand_in(self, *audiences: str, sections: Mapping[str, str] = reports.LOCAL) -> None:
        """The reviewer's report names the child; redaction takes that out."""
        named = {"purpose": "review-report", "name": "report.docx"}
        report = files.report(sections)
        paper = self._of_case("reviewer", "POST", "papers", params=named, data=report)
        self.sent_files[paper["id"]] = SentFile("reviewer", named["name"], report)
        body = {"stage": "final", "holds": ["improvements", "reasons"], "file": paper["id"]}
        self.record("reviewer", "draft", body)
        self.pass_for(paper["id"], *audiences)
        for audience in audiences:
            if audience.startswith("FAMILY"):
                self.family_papers.setdefault(audience, {})["report"] = paper["id"]
        self.told("The report is handed in, redacted, approved and proved for each of its readers")

    def check_facts(self) -> None:
        """The hospital corrects a fact, and the reviewer answers."""
        request = self.requests["hospital"]
        self.record("manager", "fact-check", {"draft": "1", "agencies": [request], "by": day(14)})
        comment = {"draft": "1", "words": "The visit was made by a nurse."}
        said = self.record("hospital-officer", "draft-comment", comment, f"requests/{request}")
        answer = {"to": said, "result": "changed", "words": "Corrected, thank you."}
        path = f"/api/v1/cases/{self.case}/comment-answer"
        wait_for(
            "the comment to be checked and answered",
            lambda: self.players["reviewer"].attempt("POST", path, json=answer).ok,
        )
        self.told("The hospital checked the facts, and its comment has an answer")

    def publish(self) -> None:
        """Publishing is refused until the copies are seven working days old."""
        manager, checks = self.players["manager"], {"checks": ["agreed", "legal", "family"]}
        self.record("manager", "publication-plan", {"outcome": "report", "planned_on": day(1)})
        digest = wait_for(
            "the public's copy", lambda: self._of_case("manager", "GET", "publishing")["sha256"]
        )
        early = manager.attempt("POST", f"/api/v1/cases/{self.case}/publication", json=checks)
        if early.ok:
            raise StoryError("the report was published before its copies went")
        self.told(f"Publishing early is refused: {early.json()['detail']}")
        self.record("manager", "publication-copies", {"way": "outside", "sent_on": day(-21)})
        self.record("manager", "publication", checks)
        listed = next(one for one in self.public("reviews") if one["sha256"] == digest)
        with open_session() as session:
            served = session.get(urljoin(manager.base, listed["download"]), timeout=60).content
        if hashlib.sha256(served).hexdigest() != digest:
            raise StoryError("the public page serves other bytes than were approved")
        self.published.append(served)
        self.told(f"With copies dated three weeks back, it is published at {listed['page']}")

    def public(self, what: str) -> list[Any]:
        """A public list, as somebody reads it who is not signed in."""
        with open_session() as session:
            answer = session.get(f"{self.players['manager'].base}/public/{what}.json", timeout=60)
        answer.raise_for_status()
        return list(answer.json()[what])

    def learn(self) -> None:
        """A recommendation is made, and its owner completes it."""
        self.record("manager", "themes", {"themes": ["neglect", "information-sharing"]})
        body = {**RECOMMENDATION, "owner": self.people["school-officer"], "due": day(90)}
        made, owner = self.record("manager", "recommendation", body), self.players["school-officer"]
        done = {
            "state": "done",
            "evidence": "The audit is done.",
            "impact": "Nine of ten worries were shared within a day.",
        }
        wait_for(
            "the recommendation to be checked and completed",
            lambda: owner.attempt("POST", f"/api/v1/recommendations/{made}", json=done).ok,
        )
        self.told("The school has completed its recommendation, with evidence and impact")
