"""The people of the story, ready to sign in on a fresh installation.

Their passwords and sign-in secrets are drawn at random for each installation and kept in a file
that only its owner can read, so that no two installations share a way in. They never work on a
live site, where what they made up would be emailed to the national bodies.
"""

import json
import secrets
import sys
from dataclasses import dataclass, replace
from pathlib import Path

import argon2
import pyotp

from services.intake.people.domain import OPERATOR, index_form
from services.intake.people.handlers import directory
from services.intake.people.handlers.signing_in.sign_in import DIRECTORY, TOTP_PURPOSE
from services.intake.people.hashing import Passwords
from services.intake.people.ports import Desk
from services.intake.people.records import Person
from services.intake.people.seed import SeedAgency, SeedPerson, seed_people
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict, Invalid
from shared.files.durable import keep_first
from shared.runtime.compose import is_live
from shared.settings import Settings

_SIGN_INS = "demo-sign-ins.json"
_QUICK_HASH = replace(argon2.profiles.RFC_9106_LOW_MEMORY, time_cost=1, memory_cost=1024)
AGENCIES = (
    SeedAgency("police", "West Riding Constabulary", "police"),
    SeedAgency("hospital", "Calder Vale Hospitals", "health"),
    SeedAgency("school", "Thornley schools", "education"),
    SeedAgency("housing", "Calder Homes", "housing"),
)


@dataclass(frozen=True, slots=True)
class Player:
    """One person of the story: a key, a job, global roles, and an agency's key."""

    key: str
    job: str
    roles: tuple[Role, ...]
    agency: str = ""

    @property
    def email(self) -> str:
        """The address they sign in with."""
        return f"{self.key}@example.org"


PLAYERS = (
    Player("manager", "Partnership business manager", (Role.MANAGER,)),
    Player("police-officer", "Records officer, police", (Role.AGENCY_OFFICER,), "police"),
    Player("hospital-officer", "Records officer, hospital", (Role.AGENCY_OFFICER,), "hospital"),
    Player("school-officer", "Records officer, school", (Role.AGENCY_OFFICER,), "school"),
    Player("housing-officer", "Records officer, housing", (Role.AGENCY_OFFICER,), "housing"),
    Player("redaction-officer", "Redaction officer", ()),
    Player("approver", "Second reader", ()),
    Player("reviewer", "Independent reviewer", ()),
    Player("la-partner", "Safeguarding partner, local authority", (Role.SIGNATORY,)),
    Player("icb-partner", "Safeguarding partner, integrated care board", (Role.SIGNATORY,)),
    Player("police-partner", "Safeguarding partner, police", (Role.SIGNATORY,)),
    Player("family-one", "Family member", ()),
    Player("family-two", "Family member", ()),
    Player("panel", "Panel secretariat", (Role.PANEL,)),
    Player("auditor", "Data protection officer", (Role.AUDITOR,)),
    Player("administrator", "System administrator", (Role.ADMINISTRATOR,)),
)

WORK = {
    "redaction-officer": "Decides what is hidden in each document.",
    "manager": "Opens cases, asks agencies for records and keeps the deadlines.",
    "approver": "Checks the redactions before anything is shared.",
    "la-partner": "Reads the returns and signs for the local authority.",
    "icb-partner": "Reads the returns and signs for the integrated care board.",
    "police-partner": "Reads the returns and signs for the police.",
    "police-officer": "Sends the police's records.",
    "hospital-officer": "Sends the hospital's records.",
    "school-officer": "Sends the school's records.",
    "housing-officer": "Sends housing's records, or says that there are none.",
    "reviewer": "Reads redacted documents for a full review.",
    "family-one": "Father A. Reads only what was approved for him.",
    "family-two": "Father B. Reads only what was approved for him.",
    "panel": "Collects what is sent to the national Panel.",
    "auditor": "Sees who opened what, and checks the log.",
    "administrator": "Adds people and agencies. Reads no case.",
}
"""What each does, in the order in which a newcomer meets them."""


def is_live_site(settings: Settings) -> bool:
    """Return whether these are the settings of a site on which example people must not work."""
    return is_live(settings, apart=bool(settings.vault_url))


def has_sign_ins(settings: Settings) -> bool:
    """Return whether example passwords were drawn for this installation."""
    return settings.under_data("keys", _SIGN_INS).exists()


def shut_out_demo_people(settings: Settings, desk: Desk) -> int:
    """Close every account that still has its example password, and return how many there were.

    An account that somebody has given a password of her own is hers, and stays open.
    """
    known = sign_ins(settings)
    closed, is_any_kept = 0, False
    with desk.uow_factory() as uow:
        people = [person for person in uow.find(Person) if person.password_hash]
    for person in people:
        player = _find_player(person, known, desk)
        if player is None:
            continue
        if not desk.passwords.fits(person.password_hash, known[player.key]["password"]):
            is_any_kept = True
            continue
        with desk.uow_factory() as uow:
            directory.set_active(
                person.id, active=False, uow=uow, vault=desk.vault, clock=desk.clock, by=OPERATOR
            )
            # An example account was never in use, so setup still invites an administrator.
            shut_out = uow.get(Person, person.id)
            uow.save(replace(shut_out, password_hash="", totp_on=False, sealed_totp=b""))
            uow.commit()
        closed += 1
    if not is_any_kept:  # Else `lockgate code` may still be how she gets her sign-in code.
        settings.under_data("keys", _SIGN_INS).unlink()
    return closed


def _find_player(person: Person, known: dict[str, dict[str, str]], desk: Desk) -> Player | None:
    """Return the example person whose address or sign-in secret an account has.

    Its address may have been changed to a real one. Its password is too slow to try on everybody.
    """
    secret = b""
    if person.sealed_totp:
        secret = desk.vault.open_value(DIRECTORY, TOTP_PURPOSE, person.sealed_totp)
    for player in PLAYERS:
        has_address = person.email_index == desk.key.digest("email", index_form(player.email))
        if has_address or secret == known[player.key]["totp"].encode():
            return player
    return None


def demo_people(settings: Settings, desk: Desk) -> None:
    """Add the people of the story who are not there yet; raises Conflict ``live-site``."""
    if is_live_site(settings):
        raise Conflict("live-site", "This site is live, so it can have no example accounts.")
    secrets_ = sign_ins(settings)
    people = [
        SeedPerson(
            key=player.key,
            name=player.job,
            email=player.email,
            password=secrets_[player.key]["password"],
            totp=secrets_[player.key]["totp"],
            roles=tuple(str(role) for role in player.roles),
            agency=player.agency,
        )
        for player in PLAYERS
    ]
    # These passwords are 96 random bits, so a slow hash adds nothing, and sixteen take seconds.
    # Signing in with one replaces its hash with the usual kind.
    quick = Passwords(_QUICK_HASH)
    seed_people(AGENCIES, people, replace(desk, passwords=quick))


def sign_ins(settings: Settings) -> dict[str, dict[str, str]]:
    """Everybody's password and sign-in secret, drawn at the first start."""
    path = settings.under_data("keys", _SIGN_INS)
    if not path.exists():
        drawn = {
            player.key: {"password": secrets.token_urlsafe(12), "totp": pyotp.random_base32()}
            for player in PLAYERS
        }
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        keep_first(path, json.dumps(drawn, indent=2).encode())
    found: dict[str, dict[str, str]] = json.loads(path.read_text())
    return found


def present_code(settings: Settings, email: str) -> str:
    """The six digits that a person of the story signs in with now."""
    player = next((one for one in PLAYERS if email in {one.email, one.key}), None)
    if player is None:
        raise Invalid("person-unknown", "There is no demo person with this address.")
    return pyotp.TOTP(sign_ins(settings)[player.key]["totp"]).now()


def sign_in_lines(settings: Settings) -> str:
    """The sign-ins as a table for the terminal."""
    known = sign_ins(settings)
    started = Path(sys.argv[0])
    command = started if started.name == "lockgate" else "lockgate"
    lines = [f"Demo sign-ins (the six-digit code: {command} code <address>)"]
    for player in PLAYERS:
        password = known[player.key]["password"]
        lines.append(f"  {player.email:32} {password:18} {player.job}")
    return "\n".join(lines) + "\n"
