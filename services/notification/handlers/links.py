"""A pack too large for an e-mail: the link goes by e-mail, the code by telephone.

The link alone opens nothing. Its secret rests sealed, and is the key of the code's digest.
"""

import hashlib
import secrets
from dataclasses import replace
from datetime import timedelta

from services.notification.domain.records import Pack, PackLink, Way
from shared.domain.access import one_time_codes
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import LogEntry, Vault

CODE_LIFE = timedelta(hours=24)
_PURPOSE = "pack-link"


def link_secret(pack: Pack, units: UnitOfWorkFactory, vault: Vault) -> str:
    """The secret of a pack's link: made once, so that a repeated e-mail holds the same."""
    with units() as uow:
        known = uow.find(PackLink, id=pack.id)
    if known:
        return _secret(known[0], vault).decode()
    secret = secrets.token_hex(20)
    sealed = vault.seal_value(pack.case, _PURPOSE, secret.encode())
    with units() as uow:
        uow.add(PackLink(pack.id, pack.case, _digest(secret), sealed))
        uow.commit()
    return secret


def find_link(untrusted_secret: str, uow: UnitOfWork) -> PackLink:
    """Raises Invalid ``link-missing``."""
    found = uow.find(PackLink, digest=_digest(untrusted_secret))
    if not found:
        raise Invalid("link-missing", "There is nothing here.")
    return found[0]


def make_code(pack: Pack, *, by: str, units: UnitOfWorkFactory, vault: Vault, clock: Clock) -> str:
    """A new code, which ends the one before. Raises Conflict ``pack-without-link``."""
    if pack.way != Way.LINK:
        raise Conflict("pack-without-link", "This pack was not sent as a link. It needs no code.")
    with units() as uow:
        link = uow.get(PackLink, pack.id)
    code, kept = one_time_codes.issue(key=_secret(link, vault), now=clock.now(), life=CODE_LIFE)
    vault.log(LogEntry(new_id("code"), "pack-code-made", pack.case, {"actor": by, "pack": pack.id}))
    with units() as uow:
        uow.save(
            replace(
                uow.get(PackLink, pack.id),
                code_digest=kept.digest,
                code_expires_at=kept.expires_at,
                attempts_left=kept.attempts_left,
            )
        )
        uow.commit()
    return code


def use_code(
    untrusted_secret: str,
    untrusted_code: str,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    clock: Clock,
) -> bool:
    """Whether the code opens the link. The attempt is spent before the answer is given."""
    with units() as uow:
        link = find_link(untrusted_secret, uow)
        if link.code_expires_at is None:
            return False
        issued = one_time_codes.IssuedCode(
            link.code_digest, link.code_expires_at, link.attempts_left
        )
        fits, kept = one_time_codes.check(
            issued, untrusted_code, key=untrusted_secret.encode(), now=clock.now()
        )
        if kept == issued:
            return False
        uow.save(replace(link, attempts_left=kept.attempts_left))
        uow.commit()
    if not fits:
        vault.log(LogEntry(new_id("code"), "pack-code-refused", link.case, {"pack": link.id}))
    return fits


def _secret(link: PackLink, vault: Vault) -> bytes:
    return vault.open_value(link.case, _PURPOSE, link.sealed)


def _digest(secret: str) -> str:
    return hashlib.sha256(secret.encode()).hexdigest()
