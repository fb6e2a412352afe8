"""A rapid review that is being written."""

import io

from services.intake.handlers.case_records import remind
from services.intake.review.kinds import declared
from services.notification.domain.templates import names
from shared.domain.access.policy import Role
from tests.builders.intake.room import LA, MANAGER
from tests.builders.intake.site import Site
from tests.builders.intake.writers import OpenPage, said

ACTION = {"what": "See the sibling today", "owner": "Team manager", "done": "no"}
DUE = {"due-day": "2", "due-month": "12", "due-year": "2026"}


class Writing(Site):
    """A case with its manager and a partner at their browsers."""

    def __init__(self, folder) -> None:
        super().__init__(folder)
        self.case = self.open_case()
        self.appoint_all(self.case)
        self.here = f"/cases/{self.case}/rapid-review"
        self.manager = self.browser(MANAGER, Role.MANAGER)
        self.partner = self.browser(LA, Role.SIGNATORY)

    def section(self, key: str, who=None) -> OpenPage:
        """A section, opened now."""
        return OpenPage(who or self.manager, f"{self.here}/sections/{key}")

    def page(self) -> str:
        """The whole review."""
        return said(self.manager.get(self.here))

    def send_review(self, reason: str = ""):
        """Press "Send for redaction"."""
        return self.manager.send(self.here, {"reason": reason})

    def upload_as(self, field: str, name: str, data: bytes = b"PK words"):
        """Upload the review or a paper."""
        path = f"{self.here}/{'upload' if field == 'review' else field}"
        return self.partner.upload(path, {field: (io.BytesIO(data), name)}, of=self.here)

    def notices(self) -> list[tuple[str, list[str]]]:
        """The emails that were asked for, with the roles that get them."""
        found = [(one.body["notice"], one.body["roles"]) for one in self.events("case.notice")]
        assert names() >= {notice for notice, _ in found}
        return found

    def remind(self, **passed: float) -> None:
        """Let time pass, and the timer run."""
        self.clock.move(**passed)
        with self.unit() as uow:
            remind(declared(), **self.ports(uow))
