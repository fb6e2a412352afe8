"""Links made at the machine: for the first administrator, and where no page can let somebody in."""

from collections.abc import Iterator
from contextlib import contextmanager

from services.hosting import standalone
from services.hosting.composition import compose_site, read_panel, system_clock
from services.hosting.embedded import alone, panel_receiver
from services.intake.people.domain import OPERATOR
from services.intake.people.handlers import directory
from services.intake.people.handlers.addresses import find_person
from services.intake.people.handlers.credentials import end_credentials
from services.intake.people.handlers.reviewer_tokens import Ending
from services.intake.people.ports import Desk
from shared.domain.access.policy import Role
from shared.domain.errors import Invalid
from shared.settings import Settings


def invite_administrator(settings: Settings, name: str, email: str) -> str:
    """Add the person and return their invitation link.

    On one machine Lockgate must not be running meanwhile. Raises Conflict ``already-running`` or
    ``person-exists``, Invalid for a name or an address that cannot be used.
    """
    with front_desk(settings) as people, people.uow_factory() as uow:
        person = directory.add_person(
            name,
            email,
            roles=(str(Role.ADMINISTRATOR),),
            uow=uow,
            vault=people.vault,
            key=people.key,
            clock=people.clock,
            by=OPERATOR,
        )
        secret = directory.invite(
            person, uow=uow, key=people.key, clock=people.clock, by=OPERATOR, vault=people.vault
        )
        uow.commit()
    return f"{settings.base_url}/invitations/{secret}"


def reset_link(settings: Settings, email: str) -> str:
    """A link that needs no second person, for somebody on a case where nobody can agree to one.

    The account's credentials end at once, since nobody can deactivate the only administrator.
    It is logged and told like any other. On one machine Lockgate must not be running meanwhile.
    Raises Conflict ``already-running``, and as :func:`reset_secret`.
    """
    with front_desk(settings) as people:
        return f"{settings.base_url}/invitations/{reset_secret(people, email)}"


def reset_secret(people: Desk, email: str) -> str:
    """Its secret; raises Invalid ``person-missing``, Conflict ``person-inactive``."""
    with people.uow_factory() as uow:
        person = find_person(email, uow, people.key)
        if person is None:
            raise Invalid("person-missing", "Nobody signs in with this address. Look under People.")
        vault, clock = people.vault, people.clock
        end_credentials(
            person.id, Ending.ACCOUNT_RESET, by=OPERATOR, uow=uow, vault=vault, clock=clock
        )
        secret = directory.invite(
            person.id,
            uow=uow,
            key=people.key,
            clock=people.clock,
            by=OPERATOR,
            vault=people.vault,
        )
        uow.commit()
    return secret


@contextmanager
def front_desk(settings: Settings) -> Iterator[Desk]:
    """The front desk of this installation: of an intake apart, or of the one machine."""
    if settings.vault_url:
        yield standalone.open_people(settings)
        return
    settings.data_dir.mkdir(parents=True, exist_ok=True, mode=0o700)
    with alone(settings), panel_receiver(settings) as known:
        yield compose_site(known, read_panel(known), system_clock()).people
