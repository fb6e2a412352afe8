"""The front desk's own reading of access, straight from its records: nothing lags behind."""

from services.intake.people.handlers import access_sources, api_tokens
from services.intake.people.hashing import DirectoryKey
from services.intake.people.records import ApiToken, CaseMembership, Person
from shared.domain.access.access_tokens import AccessClaims
from shared.domain.access.policy import Membership, Role
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.records.restore_holds import find_waiting_roles
from shared.web.access.identity import Standing

_NOBODY = Standing(revision=0, active=False, memberships=frozenset())
_SYSTEM = Standing(revision=0, active=True, memberships=frozenset())


class DirectoryAccess:
    """AccessReader over the people's records; somebody unknown here is nobody."""

    def __init__(self, uow_factory: UnitOfWorkFactory) -> None:
        self._uow_factory = uow_factory

    def standing(self, person: str) -> Standing | None:
        """The standing of a person, or of an API token, at this moment."""
        with self._uow_factory() as uow:
            found = uow.find(Person, id=person)
            if not found:
                tokens = uow.find(ApiToken, id=person)
                return _SYSTEM if tokens and api_tokens.stands(tokens[0], uow) else _NOBODY
            held = uow.tally(
                CaseMembership, ("case", "role", "audience"), person=person, revoked_at=None
            )
            roles = frozenset(Membership(case, Role(role), to) for case, role, to in held)
            waiting = find_waiting_roles(person, roles, uow)
            recalled = access_sources.find_recalled_roles(person, roles - waiting, uow)
            active = access_sources.is_active(found[0], uow)
        return Standing(
            found[0].access_revision, active, roles - recalled - waiting, recalled, waiting
        )


class DirectoryApiTokens:
    """ApiTokens over the records."""

    def __init__(self, uow_factory: UnitOfWorkFactory, key: DirectoryKey, clock: Clock) -> None:
        self._uow_factory, self._key, self._clock = uow_factory, key, clock

    def resolve(self, token: str) -> AccessClaims | None:
        """What this secret may do now, or None; a use is recorded."""
        with self._uow_factory() as uow:
            claims = api_tokens.resolve(token, uow=uow, key=self._key, clock=self._clock)
            uow.commit()
        return claims
