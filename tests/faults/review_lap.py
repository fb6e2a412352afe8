"""A lap that goes on from the pack: records, a published report and its takedown."""

from dataclasses import replace
from typing import Any

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.review_story import RECOMMENDATION, ReviewStory, day
from tests.faults.checker_review import Published, TypedRecord
from tests.faults.lap import Lap


class ReviewLap(Lap, ReviewStory):
    """Each step but those that prepare outlasts any death, and notes what was acknowledged."""

    @property
    def known_for_days(self) -> int:
        """Long enough for a review that is decided a month ago."""
        return 32

    def record(self, key: str, kind: str, body: dict[str, Any], on: str = "") -> str:
        """Add a record, and put it in the ledger."""
        made = super().record(key, kind, body, on)
        self.ledger.records[made] = TypedRecord(self.case, kind, body)
        return made

    def prepare_pack(self) -> None:
        """Up to a decision with one annex that is open for signature."""
        self.begin()
        self.documents.append(self.send("police"))
        self.decide_redactions()
        self.approve()
        self.write_decision()

    def mail_pack(self) -> None:
        """The partners sign, and the mail server's answer stops the clock."""
        self.sign_decision()
        wait_for("the clock to stop", lambda: self._stopped("C5"))
        self.ledger.mailed_packs.append(self.case)

    def write_records(self) -> None:
        """One whose text is checked for its reader, and one that moves a deadline."""
        body = {**RECOMMENDATION, "owner": self.people["school-officer"], "due": day(90)}
        self.record("manager", "recommendation", body)
        ReviewStory.begin(self)

    def prepare_report(self) -> None:
        """Up to a report that is proved for the public, and whose copies went long enough ago."""
        appointed = {"person": self.people["reviewer"], "independent": "yes", "conflicts": "none"}
        self.record("manager", "reviewer-appointed", appointed)
        self.hand_in("PUBLIC")
        self.record("manager", "publication-plan", {"outcome": "report", "planned_on": day(1)})
        wait_for("the public's copy", self._read_hash)
        self.record("manager", "publication-copies", {"way": "outside", "sent_on": day(-21)})

    def publish(self) -> None:
        """The manager publishes the report."""
        approved = self._read_hash()
        self.record("manager", "publication", {"checks": ["agreed", "legal", "family"]})
        self.ledger.published[self.case] = Published(approved)

    def take_down(self) -> None:
        """The manager takes it down in an emergency."""
        self.record("manager", "takedown", {"why": "serious-error", "reason": "A date is wrong."})
        published = self.ledger.published
        published[self.case] = replace(published[self.case], taken_down=True)

    def _read_hash(self) -> str:
        return str(self._of_case("manager", "GET", "publishing")["sha256"])
