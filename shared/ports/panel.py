"""The Panel port: a mailbox, or a gateway that takes a pack and gives a signed receipt."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Protocol

from shared.ports.source import Source


@dataclass(frozen=True, slots=True)
class Mailbox:
    """Where the Panel takes e-mail. A message larger than ``most_bytes`` gives way to a link.

    ``certificate`` gives its S/MIME certificate in DER, if it has one; it raises Invalid
    ``smime-certificate`` while that cannot be used.
    """

    address: str
    most_bytes: int
    certificate: Callable[[], bytes] | None = None


class PanelGateway(Protocol):
    """The Panel's receiver, which deduplicates by pack id."""

    def deliver(self, pack: str, package: Source) -> bytes:
        """Hand a package over and return the receipt as it came, not yet verified.

        Raises Unavailable when the gateway does not answer or asks to come again later, Refused
        ``panel-refused`` when it will not take this package.
        """
        ...
