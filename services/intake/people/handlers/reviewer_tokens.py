"""Tokens with which a reviewer's program lists and downloads her documents on one case.

A token is shown once and kept as a digest. It hangs on one role of one person, so it never reaches
a case that she joins later. A token that has ended never works again, whatever she is given back.
Whether a document may be downloaded is not decided here: storage asks that as for her browser.
"""

from dataclasses import replace
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any

from services.intake.domain.documents.accepted import ReleaseNote
from services.intake.log_entries import log_made_again
from services.intake.people import domain
from services.intake.people.handlers import access_sources
from services.intake.people.handlers.account_changes import changes
from services.intake.people.hashing import DirectoryKey, fresh_secret
from services.intake.people.ports import Desk
from services.intake.people.records import CaseMembership, Person, ReviewerToken
from shared.contracts.envelope import Event
from shared.domain.access.policy import Membership, Role
from shared.domain.copies.audience import AudienceKind
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.retry import commit_with_retry
from shared.ports.reviewer_tokens import PREFIX, TokenHolder
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

LONGEST_DAYS = 90
DAYS_MESSAGE = f"Enter a number of days from 1 to {LONGEST_DAYS}"
_USE_NOTED_EVERY = timedelta(minutes=1)


class Ending(StrEnum):
    """Why a token ended before its last day."""

    REVOKED = "revoked"
    SIGNED_OUT = "signed-out-everywhere"
    PASSWORD_CHANGED = "password-changed"  # noqa: S105 - the name of a reason
    ACCOUNT_RESET = "account-reset"
    DEACTIVATED = "account-deactivated"
    ROLE_REMOVED = "role-removed"
    ACCESS_CLOSED = "access-closed"
    RESTORED = "backup-restored"


def issue(
    person: str,
    case: str,
    days: int,
    *,
    uow: UnitOfWork,
    desk: Desk,
    idempotency_key: str | None = None,
) -> str:
    """Make a token and return its secret. The caller has checked the person's second factor.

    It is put on the case's log, and the person and the case's managers are told. Raises Invalid
    ``days``, and Conflict ``not-a-reviewer`` if she has no open role as the case's reviewer.
    """
    if not 1 <= days <= LONGEST_DAYS:
        raise Invalid("days", DAYS_MESSAGE)
    roles = uow.find(
        CaseMembership, case=case, person=person, role=Role.REVIEWER.value, revoked_at=None
    )
    if not roles or not _is_open(roles[0], uow):
        raise Conflict("not-a-reviewer", "You are not a reviewer with access to this case.")
    now = desk.clock.now()
    secret = PREFIX + fresh_secret()
    token = ReviewerToken(
        id=new_id("tok"),
        case=case,
        person=person,
        membership=roles[0].id,
        digest=_digest(secret, desk.key),
        made_at=now,
        expires_at=now + timedelta(days=days),
        idempotency_key=idempotency_key,
    )
    uow.add(token)
    _log("reviewer-token-made", token, person, desk.vault, until=token.expires_at.isoformat())
    managers = uow.find(CaseMembership, case=case, role=Role.MANAGER.value, revoked_at=None)
    changes.tell("reviewer-token-made", person, {role.person for role in managers} - {person}, uow)
    changes.tell("own-token-made", person, [person], uow)
    return secret


def find_holder(desk: Desk, untrusted_secret: str) -> TokenHolder | None:
    """Return whose token this is, or None if it is unknown or has ended. Its use is noted."""
    uow = desk.uow_factory()

    def look_up() -> TokenHolder | None:
        now = desk.clock.now()
        found = uow.find(ReviewerToken, digest=_digest(untrusted_secret, desk.key))
        if not found or not is_live(found[0], now):
            return None
        token = found[0]
        # Every loss of access also ends the token. This holds even if a new way forgets to.
        if not _is_open(uow.get(CaseMembership, token.membership), uow):
            return None
        if token.used_at is None or now - token.used_at >= _USE_NOTED_EVERY:
            uow.save_after_commit(replace(token, used_at=now), "used_at")
        return TokenHolder(token.id, token.person, token.case, _has_run_out(token, now, uow))

    return commit_with_retry(look_up, uow)


def is_live(token: ReviewerToken, now: datetime) -> bool:
    """Return whether a token has neither been ended nor run out."""
    return token.ended_at is None and now < token.expires_at


def list_recent(now: datetime, uow: UnitOfWork, **which: Any) -> list[ReviewerToken]:
    """Return the tokens with these fields that work or worked in the last week, newest first."""
    found = uow.find(ReviewerToken, order_by="made_at", descending=True, **which)
    return [token for token in found if now - (token.ended_at or token.expires_at) < domain.RECENT]


def end(
    reason: Ending, now: datetime, uow: UnitOfWork, vault: Vault | None, *, by: str, **which: Any
) -> None:
    """End every live token with these fields for good. The log in ``vault`` says who did."""
    for token in uow.find(ReviewerToken, **which):
        if is_live(token, now):
            uow.save(replace(token, ended_at=now, ended_because=reason.value))
            if vault is not None:
                _log("reviewer-token-ended", token, by, vault, reason=reason.value)


def end_with_access(event: Event, uow: UnitOfWork, vault: Vault) -> None:
    """End the tokens that a reviewer had when her access was recalled, or was given again.

    Storage refuses them while her access is closed. They are ended so that a token on a stolen
    laptop does not wake up when a manager restores the access or sets a later last day.
    """
    if event.body["audience"] != AudienceKind.REVIEWER:
        return
    closed_by = event.occurred_at
    for token in uow.find(ReviewerToken, case=event.case, person=event.body["person"]):
        if token.made_at <= closed_by:
            end(Ending.ACCESS_CLOSED, closed_by, uow, vault, by="storage", id=token.id)


def _is_open(role: CaseMembership, uow: UnitOfWork) -> bool:
    """Return whether a reviewer's role is held, by an active account, and is not suspended."""
    if role.revoked_at is not None or not uow.get(Person, role.person).active:
        return False
    if access_sources.is_destroyed(role.case, uow):
        return False
    family = Role.FAMILY.value
    if uow.count(CaseMembership, case=role.case, person=role.person, role=family, revoked_at=None):
        return False
    held = frozenset({Membership(role.case, Role.REVIEWER, role.audience)})
    return not access_sources.find_recalled_roles(role.person, held, uow)


def _has_run_out(token: ReviewerToken, now: datetime, uow: UnitOfWork) -> bool:
    audience = AudienceKind.REVIEWER.value
    notes = uow.find(ReleaseNote, case=token.case, person=token.person, audience=audience)
    return bool(notes) and all(note.expires_at <= now for note in notes)


def _digest(secret: str, key: DirectoryKey) -> str:
    return key.digest("reviewer-token", secret)


def _log(kind: str, token: ReviewerToken, actor: str, vault: Vault, **more: str) -> None:
    facts = {"actor": actor, "person": token.person, "token": token.id, **more}
    log_made_again(f"{kind}-{token.id}", kind, token.case, facts, vault)
