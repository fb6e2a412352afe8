"""API tokens of agencies' systems: shown once, kept as a digest, bounded in time and in rights."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from services.intake.log_entries import log_made_again
from services.intake.people import domain
from services.intake.people.handlers.account_changes import changes
from services.intake.people.handlers.signing_in.sign_in import DIRECTORY
from services.intake.people.hashing import DirectoryKey, fresh_secret
from services.intake.people.records import Agency, ApiToken, Person
from shared.domain.access.access_tokens import EVERYBODY, FRONT_DESK, AccessClaims, TokenKind
from shared.domain.access.policy import Role
from shared.domain.errors import Invalid
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.web.access.identity import API_TOKEN_PREFIX
from shared.web.access.tokens import ACCESS_LIFE

_LABEL = "api-token-label"
_NOTED_EVERY = timedelta(minutes=1)


@dataclass(frozen=True, slots=True)
class TokenView:
    """A token as listed; the secret is never shown again.

    ``orphaned``: who made it was shut out or has left, so that it does not work.
    """

    id: str
    label: str
    scopes: tuple[str, ...]
    made_at: datetime
    expires_at: datetime
    used_at: datetime | None
    revoked_at: datetime | None
    made_by: str = ""
    orphaned: bool = False


def issue(
    agency: str,
    label: str,
    scopes: Iterable[str],
    days: int,
    *,
    uow: UnitOfWork,
    vault: Vault,
    key: DirectoryKey,
    clock: Clock,
    by: str,
    idempotency_key: str | None = None,
) -> str:
    """Make a token and return it, this once. It is on the log, and the agency's officers are told.

    Raises Invalid ``name``, ``scopes``, ``days`` or ``agency-missing``, and Conflict
    ``api-token-exists`` if this person has made a token with this hashed ``idempotency_key``.
    """
    if not 1 <= days <= domain.TOKEN_LIFE.days:
        raise Invalid("days", f"Enter a number of days from 1 to {domain.TOKEN_LIFE.days}")
    checked = domain.check_scopes(scopes)
    sealed = vault.seal_value(DIRECTORY, _LABEL, domain.clean_name(label).encode())
    uow.get(Agency, agency)
    now, token = clock.now(), f"{API_TOKEN_PREFIX}{fresh_secret()}"
    made = ApiToken(
        id=new_id("tok"),
        agency=agency,
        digest=key.digest("api-token", token),
        sealed_label=sealed,
        scopes=checked,
        made_at=now,
        made_by=by,
        expires_at=now + timedelta(days=days),
        idempotency_key=idempotency_key,
    )
    uow.add(made)
    _log("api-token-made", made, by, vault)
    changes.tell(
        "agency-token-made", made.id, set(changes.officers_of(agency, uow=uow)) - {by}, uow
    )
    return token


def revoke(
    token_id: str, *, uow: UnitOfWork, clock: Clock, vault: Vault | None = None, by: str = ""
) -> None:
    """End a token, and the access tokens that it was exchanged for; a second time changes nothing.

    The log in ``vault`` says who did. Raises Invalid ``api-token-missing``.
    """
    token = uow.get(ApiToken, token_id)
    if token.revoked_at is None:
        _end(token, clock.now(), uow, vault, by)


def revoke_made_by(
    maker: str,
    now: datetime,
    uow: UnitOfWork,
    vault: Vault | None,
    *,
    by: str,
    keeps: Callable[[str], bool] = lambda _: False,
) -> None:
    """End the tokens that a person made, except for the agencies that ``keeps`` is true of."""
    for token in uow.find(ApiToken, made_by=maker, revoked_at=None):
        if domain.token_lives(token, now) and not keeps(token.agency):
            _end(token, now, uow, vault, by)
            officers = changes.officers_of(token.agency, uow=uow)
            changes.tell("agency-token-ended", token.id, officers, uow)


def _end(token: ApiToken, now: datetime, uow: UnitOfWork, vault: Vault | None, by: str) -> None:
    uow.save(replace(token, revoked_at=now))
    body = {"person": token.id, "revision": 1, "active": False}
    uow.emit("person.access-changed", case="", aggregate=token.id, body=body)
    if vault is not None:
        _log("api-token-revoked", token, by, vault)


def _log(kind: str, token: ApiToken, actor: str, vault: Vault) -> None:
    facts = {
        "token": token.id,
        "agency": token.agency,
        "scopes": ",".join(token.scopes),
        "made_by": token.made_by,
        "actor": actor,
    }
    log_made_again(f"{kind}-{token.id}", kind, "", facts, vault)


def stands(token: ApiToken, uow: UnitOfWork) -> bool:
    """Whether a token is not revoked, and its agency and the person who made it are still there."""
    return (
        token.revoked_at is None
        and uow.get(Agency, token.agency).active
        and not _is_orphaned(token, uow)
    )


def _is_orphaned(token: ApiToken, uow: UnitOfWork) -> bool:
    """Asked at each use, for release 0.1.0 revoked nothing when a maker left."""
    makers = uow.find(Person, id=token.made_by)  # none where a set-up program made it
    return any(not domain.may_make_tokens(maker, token.agency) for maker in makers)


def tokens_of(agency: str, *, uow: UnitOfWork, vault: Vault) -> list[TokenView]:
    """An agency's tokens, the newest first."""
    found = uow.find(ApiToken, agency=agency, order_by="made_at", descending=True)
    return [
        TokenView(
            token.id,
            vault.open_value(DIRECTORY, _LABEL, token.sealed_label).decode(),
            token.scopes,
            token.made_at,
            token.expires_at,
            token.used_at,
            token.revoked_at,
            token.made_by,
            _is_orphaned(token, uow),
        )
        for token in found
    ]


def resolve(
    untrusted: str, *, uow: UnitOfWork, key: DirectoryKey, clock: Clock
) -> AccessClaims | None:
    """What a token may do now, or None; its last use is noted once a minute."""
    found = uow.find(ApiToken, digest=key.digest("api-token", untrusted))
    now = clock.now()
    if not found or not domain.token_lives(found[0], now):
        return None
    token = found[0]
    if not stands(token, uow):
        return None
    if token.used_at is None or now - token.used_at >= _NOTED_EVERY:
        uow.save_after_commit(replace(token, used_at=now), "used_at")
    return _claims(token, now)


def _claims(token: ApiToken, now: datetime) -> AccessClaims:
    issued = int(now.timestamp())
    return AccessClaims(
        kind=TokenKind.AGENCY_SYSTEM,
        issuer=FRONT_DESK,
        subject=token.id,
        audience=EVERYBODY,
        issued_at=issued,
        expires_at=issued + int(ACCESS_LIFE.total_seconds()),
        roles=(Role.AGENCY_OFFICER.value,),
        agency=token.agency,
        scopes=token.scopes,
    )
