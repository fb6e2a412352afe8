"""The Panel port: a mailbox, or a gateway that takes a pack and gives a signed receipt."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Protocol

from shared.domain.organisations.bodies import Body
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


@dataclass(frozen=True, slots=True)
class Mailboxes:
    """Where national bodies take notices. ``in_folder``: e-mail is only written to a folder."""

    of: Mapping[Body, Mailbox] = field(default_factory=dict)
    most_bytes: int = 20 * 10**6
    in_folder: bool = False


class PanelGateway(Protocol):
    """The Panel's receiver, which deduplicates by pack id."""

    def deliver(self, pack: str, package: Source) -> bytes:
        """Hand a package over and return the receipt as it came, not yet verified.

        Raises Unavailable when the gateway does not answer or asks to come again later, Refused
        ``panel-refused`` when it will not take this package.
        """
        ...
