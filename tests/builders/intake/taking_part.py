"""A family that takes part in a commissioned review."""

import pytest

from services.intake.domain.deadlines.facts import FactKind
from services.intake.handlers.deadlines import NewFact, record_fact
from shared.domain.access.policy import Role
from tests.builders.intake.guests import Phone, Scene, find_link
from tests.builders.intake.room import MANAGER
from tests.builders.intake.site import Site
from tests.builders.intake.writers import logged

ANN = {"wish": "add", "name": "Ann Reed", "reach": "01632 960002"}


def commission(site: Site, case: str) -> None:
    """The partners have decided on a local review."""
    with site.unit() as uow:
        fact = NewFact(FactKind.LCSPR_DECIDED, site.clock.now())
        record_fact(case, fact, by=MANAGER, uow=uow, desk=site.desk)


class Family(Scene):
    """A review, with a mother who has come in by her link and a father with an account."""

    def __init__(self, site: Site) -> None:
        super().__init__(site, None)
        commission(site, self.case)
        self.mother, self.her = self.let_in(), self.guest().id
        self.here, self.all = (
            f"/cases/{self.case}/{one}" for one in ("taking-part", "family-part")
        )
        site.add_person("per-father")
        with site.unit() as uow:
            site.desk.staff.grant(
                self.case, "per-father", Role.FAMILY, "FAMILY:Father A", by=MANAGER, uow=uow
            )
        self.father = site.browser("per-father")

    def record(self, kind: str, **values: str):
        """The manager records something, about the mother unless it says who."""
        return self.manager.api(
            "POST", f"/cases/{self.case}/{kind}", json={"who": self.her, **values}
        )

    def choose(self, step: str, **typed: str):
        """The mother sends a form of her page."""
        return self.mother.send(f"{self.here}/{step}", of=self.here, **typed)

    def chosen(self) -> str:
        """The record of her last wish about an advocate."""
        records = self.manager.api("GET", f"/cases/{self.case}/family-advocate").json
        return next(one["id"] for one in records if one["holds"])

    def confirm(self, chosen: str, email: str = "ann@example.org"):
        """The manager lets an advocate in."""
        return self.manager.send(
            f"{self.all}/advocate", {"chosen": chosen, "email": email}, of=self.all
        )

    def advocate(self) -> Phone:
        """Her advocate, who has come in."""
        self.choose("advocate", **ANN)
        phone = Phone(self.site, find_link(self.confirm(self.chosen()).text))
        guest = logged(self.site, "advocate-confirmed")[-1]["person"]
        self.page = f"/cases/{self.case}/guests/{guest}"
        assert phone.enter(self.read_out()).status_code == 303
        return phone

    def emails(self) -> list[bool]:
        """What notification was told of her wish for emails."""
        return [one.body["wanted"] for one in self.site.events("emails.chosen")]


@pytest.fixture
def family(tmp_path):
    """Intake, with a review and its family."""
    site = Site(tmp_path)
    yield Family(site)
    site.close()
