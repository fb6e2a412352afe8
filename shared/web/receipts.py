"""Receipts by which one page tells the next that it has shown a copy to the present person.

Publishing leads through pages of two services, and neither may call the other. A receipt travels in
the address instead, and a program quotes it. It is sealed under the case's key, so only a service
can make one, and it holds for one person, one page and one copy. It contains ids only.
"""

import base64
from enum import StrEnum

from shared.domain.errors import Corrupt
from shared.ports.vault import Vault
from shared.web.access.guard import identity

_PURPOSE = "page-receipt"
_LONGEST_RECEIPT = 1000  # characters


class Shown(StrEnum):
    """What a page has shown of a copy."""

    PREVIEW = "preview"
    CHANGES = "changes"


def make_receipt(shown: Shown, case: str, edition: str, vault: Vault) -> str:
    """Return the receipt for showing this to the present person, as text for an address."""
    sealed = vault.seal_value(case, _PURPOSE, _describe(shown, edition))
    return base64.urlsafe_b64encode(sealed).decode()


def is_receipt_for(untrusted: str, shown: Shown, case: str, edition: str, vault: Vault) -> bool:
    """Return whether a receipt says that the present person was shown this of this copy."""
    if not untrusted or len(untrusted) > _LONGEST_RECEIPT:
        return False
    try:
        sealed = base64.urlsafe_b64decode(untrusted)
    except ValueError:
        return False
    try:
        return vault.open_value(case, _PURPOSE, sealed) == _describe(shown, edition)
    except Corrupt:
        return False  # It was cut short, made up, or made for another case.


def _describe(shown: Shown, edition: str) -> bytes:
    return f"{shown} {edition} {identity().actor}".encode()
