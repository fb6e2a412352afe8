"""The trial installation: one machine, one person at it, and nobody on it but the demo people.

There a visitor may be any of them without password or code. The settings are judged at the start,
the people at every use.
"""

from dataclasses import dataclass
from urllib.parse import urlsplit

from services.commands.demo.stories.people import PLAYERS, sign_ins
from services.intake.people.domain import index_form
from services.intake.people.handlers.signing_in import sessions, sign_in
from services.intake.people.handlers.signing_in.sessions import SignedIn
from services.intake.people.ports import Desk
from services.intake.people.records import Person
from shared.domain.errors import Refused
from shared.domain.ids import new_id
from shared.domain.loopback import is_loopback
from shared.ports.retry import commit_with_retry
from shared.ports.vault import LogEntry
from shared.settings import Settings


def is_local(settings: Settings) -> bool:
    """Whether all services are in one process on loopback, with no other address and no proxy."""
    site = urlsplit(settings.base_url)
    return (
        is_loopback(settings.host)
        and site.scheme == "http"
        and is_loopback(site.hostname or "")
        and site.port == settings.port
        and not (settings.proxies or settings.vault_url or settings.front_desk_url)
    )


@dataclass(frozen=True, slots=True)
class Trial:
    """The demo people of a local installation."""

    settings: Settings
    desk: Desk

    def people(self) -> dict[str, Person]:
        """The demo people who are let in, by key; nobody once there is any other person."""
        keys = {self.desk.key.digest("email", index_form(one.email)): one.key for one in PLAYERS}
        with self.desk.uow_factory() as uow:
            found = uow.find(Person, email_index=tuple(keys))
            if len(found) != uow.count(Person):
                return {}
        return {keys[one.email_index]: one for one in found if one.active}

    def sign_in(self, key: str) -> tuple[str, SignedIn]:
        """The person's id and a session of theirs, on the log.

        Raises Refused ``trial-over``, hidden, or ``own-password`` for an account that somebody has
        made their own.
        """
        person, desk = self._person(key), self.desk
        if not desk.passwords.fits(person.password_hash, sign_ins(self.settings)[key]["password"]):
            raise Refused("own-password", "This person's password was changed. Sign in with it.")
        desk.vault.log(LogEntry(new_id("try"), "trial-signed-in", "", {"actor": person.id}))
        uow = desk.uow_factory()
        return person.id, commit_with_retry(
            lambda: sessions.begin(person, uow=uow, key=desk.key, clock=desk.clock, sign=desk.sign),
            uow,
        )

    def token(self, key: str) -> str:
        """What does instead of this person's code, once; raises Refused ``trial-over``, hidden."""
        return sign_in.presence_token(self._person(key), self.desk.key, self.desk.clock)

    def _person(self, key: str) -> Person:
        found = self.people().get(key)
        if found is None:
            raise Refused("trial-over", "There is nothing here.", hidden=True)
        return found
