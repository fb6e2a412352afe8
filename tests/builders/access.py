"""People's access, as a web application asks for it."""

from collections.abc import Mapping

from shared.domain.access.policy import Target
from shared.domain.errors import Unavailable
from shared.web.access.identity import Standing


class Access:
    """People's standing as a test sets it; ``races`` names what loses a race once."""

    def __init__(self) -> None:
        self.known: dict[str, Standing] = {}
        self.races: set[str] = set()

    def standing(self, person: str) -> Standing | None:
        """What was set."""
        self._race("standing")
        return self.known.get(person)

    def case(self, args: Mapping[str, str]) -> Target:
        """The case in the address."""
        self._race("case")
        return Target(case=args["case"])

    def _race(self, place: str) -> None:
        if place in self.races:
            self.races.remove(place)
            raise Unavailable("database-busy", "The database is busy. Try again.")
