"""The mail port: plain messages that say "sign in", and the one that carries the Panel's pack."""

from dataclasses import dataclass, field
from typing import Protocol

ACCOUNT_FAULTS = frozenset({"mail-sign-in", "mail-token", "mail-quota"})
"""Error codes for the sending account. They stop every message, and may pass by themselves."""


@dataclass(frozen=True, slots=True)
class Attachment:
    """One file of an e-mail."""

    name: str
    media_type: str
    data: bytes = field(repr=False)


@dataclass(frozen=True, slots=True)
class Mail:
    """One e-mail. ``id`` makes sending idempotent (it becomes the Message-ID).

    One that is ``confidential`` leaves only over TLS with a verified certificate. ``encrypt_to``
    is the recipient's S/MIME certificate in DER.
    """

    id: str
    to: str
    subject: str
    body: str
    attachments: tuple[Attachment, ...] = ()
    confidential: bool = False
    encrypt_to: bytes = b""
    reply_to: tuple[str, ...] = ()


class MailSender(Protocol):
    """Hands a message to the next hop.

    Raises Unavailable for a hop that may accept it later, Invalid ``mail-address`` for an address
    that never will, Refused ``mail-tls`` for a confidential message and a hop without TLS.
    """

    def send(self, mail: Mail) -> None:
        """Return only when the next hop has durably accepted the message."""
        ...
