"""A case whose family is told of the review."""

from services.intake.domain.family_letters import TELEPHONE
from services.intake.people.handlers import directory
from tests.builders.intake.rapid_review import Writing
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE
from tests.builders.intake.writers import OpenPage

MOTHER, FATHER = "per-mother", "per-father"
AGAIN = {"again-day": "7", "again-month": "12", "again-year": "2026"}


class Family(Writing):
    """A case with two relatives."""

    def __init__(self, folder) -> None:
        super().__init__(folder)
        self.here = f"/cases/{self.case}/family"
        self.places = {
            person: self.relative(person, label)
            for person, label in ((MOTHER, "Mother"), (FATHER, "Father A"))
        }

    def relative(self, person: str, label: str) -> str:
        """Somebody new on the case; the id of their membership."""
        self.add_person(person)
        with self.unit() as uow:
            ports = {"uow": uow, "vault": self.vault, "clock": self.clock, "by": MANAGER}
            return directory.grant(self.case, person, "family", audience=f"FAMILY:{label}", **ports)

    def letter(self, person: str, query: str = "") -> OpenPage:
        """Their letter, opened now."""
        return OpenPage(self.manager, f"{self.here}/{self.places[person]}{query}")

    def send_letter(self, person: str):
        """The suggested letter with a telephone number."""
        page = self.letter(person)
        return page.press(page.text.replace(TELEPHONE, "01632 960001"), then="send")

    def not_yet(self, who: str, **changes: str):
        """Record why somebody is not told."""
        form = {"who": who, "reason": "The police ask for time", **AGAIN, **changes}
        return self.manager.send(f"/cases/{self.case}/family-not-told", form)

    def sign_all(self) -> None:
        """A decision that every partner signed."""
        self.notify(self.case)
        version = self.open_for_signature(self.case)
        for person in (LA, ICB, POLICE):
            self.sign(version, person)

    def notices(self) -> list[tuple[str, list[str]]]:
        """Those about the family."""
        return [one for one in super().notices() if one[0] == "family-not-told"]
