"""Short texts in rows that outlast their case: they are empty once its key is destroyed."""

from collections.abc import Iterator
from contextlib import contextmanager

from shared.domain.errors import LockgateError, Refused
from shared.ports.vault import Vault


@contextmanager
def ignore_destroyed_key() -> Iterator[None]:
    """Leave the block if a key that it needs is destroyed; any other error is raised."""
    try:
        yield
    except Refused as error:
        if error.code not in {"case-key-destroyed", "sources-destroyed"}:
            raise


def seal_unless_destroyed(case: str, purpose: str, text: str, vault: Vault) -> bytes:
    """The text sealed under the case's key; empty if there is no text or no key."""
    with ignore_destroyed_key():
        return vault.seal_value(case, purpose, text.encode()) if text else b""
    return b""


def open_unless_destroyed(case: str, purpose: str, sealed: bytes | None, vault: Vault) -> str:
    """The text that was sealed; empty if there was none or the key is destroyed."""
    with ignore_destroyed_key():
        return vault.open_value(case, purpose, sealed).decode() if sealed else ""
    return ""


def is_case_destroyed(case: str, vault: Vault) -> bool:
    """Return whether the vault says that the case's key is gone. This is for pages, not a guard."""
    try:
        vault.seal_value(case, "is-destroyed", b"")
    except LockgateError as error:
        return error.code == "case-key-destroyed"
    return False
