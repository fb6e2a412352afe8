"""Mail over SMTP, one message a connection, with a time limit on every answer.

``smtps://host`` speaks TLS from the first byte, ``smtp+starttls://host`` before anything is said,
``smtp://host`` only for a confidential message: it is for a relay on the same machine or private
network. TLS certificates are checked. A server that does not offer the TLS that was asked for gets
no message.
"""

import smtplib
import ssl
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

from shared.adapters.mail.message import compose
from shared.adapters.mail.smtp_auth import present_token, sign_in_by_password, sign_in_by_token
from shared.adapters.mail.smtp_errors import smtp_error, smtp_errors
from shared.adapters.tls import make_tls_context
from shared.domain.email_addresses import straighten
from shared.domain.errors import Invalid
from shared.ports.clock import Clock
from shared.ports.mail import Mail

_PORTS = {"smtp": 25, "smtp+starttls": 587, "smtps": 465}
_TAKEN = (250, 251)
_DATA_SECONDS = 600.0
"""RFC 5321, 4.5.3.2.6: a relay that filters has the message long before it says so."""


@dataclass(frozen=True, slots=True)
class SmtpPlace:
    """The next hop. ``tls`` is the scheme of its URL.

    ``token_file`` holds an OAuth access token, which is used instead of the password. Raises
    Invalid ``mail-url`` for one without TLS or without a user.
    """

    host: str
    port: int
    tls: str
    user: str = ""
    password: str = field(default="", repr=False)
    token_file: Path | None = None
    fetch_token: Callable[[], str] | None = None

    def __post_init__(self) -> None:
        """Refuse a token that would cross the network in the clear."""
        if (self.token_file or self.fetch_token) and not (
            self.user and self.tls in {"smtps", "smtp+starttls"}
        ):
            raise Invalid(
                "mail-url", "With a mail token, use smtp+starttls://USER@HOST or smtps://USER@HOST."
            )


def smtp_place(url: str, password: str = "", token_file: Path | None = None) -> SmtpPlace:
    """The next hop of a URL; raises Invalid ``mail-url``."""
    parts = urlsplit(url)
    if parts.scheme not in _PORTS or not parts.hostname or parts.password:
        raise Invalid("mail-url", "Use smtps://, smtp+starttls:// or smtp:// and a host name.")
    port = parts.port or _PORTS[parts.scheme]
    user = unquote(parts.username or "")
    return SmtpPlace(parts.hostname, port, parts.scheme, user, password, token_file)


class SmtpMail:
    """Hands each message to the next hop. The message's id makes a repetition recognisable.

    ``data_seconds`` bounds the wait for the answer to the message, ``seconds`` every other wait.
    """

    def __init__(
        self,
        place: SmtpPlace,
        sender: str,
        clock: Clock,
        *,
        seconds: float = 20.0,
        context: ssl.SSLContext | None = None,
        data_seconds: float = _DATA_SECONDS,
    ) -> None:
        self._place = place
        self._sender = sender
        self._clock = clock
        self._seconds = seconds
        self._data_seconds = data_seconds
        self._context = context or make_tls_context()

    def send(self, mail: Mail) -> None:
        """Return only when the next hop has accepted the message.

        Raises Invalid ``mail-address`` for a recipient refused for good, Invalid ``mail-refused``
        for a message refused for good, Refused ``mail-tls`` for a confidential one and a server
        without TLS, Unavailable for everything that may pass or that a setting can mend.
        """
        message = compose(mail, self._sender, self._clock.now())
        with smtp_errors(), self._connected(confidential=mail.confidential) as connection:
            connection.data_seconds = self._data_seconds
            # RFC 3461, 4.3. Otherwise a bounce may carry a pack or a link to the sender's mailbox.
            options = ["RET=HDRS"] if connection.has_extn("dsn") else []
            connection.send_message(message, self._sender, [straighten(mail.to)], options)

    def greet(self, to: str = "", *, confidential: bool = False) -> None:
        """Go as far as RCPT, to ``to`` or the sender's own address, and leave without a message.

        Raises Unavailable. That the address has no mailbox is no fault of the server; for a
        ``confidential`` message it raises all that ``send`` would.
        """
        to, excused = to or self._sender, () if confidential else (Invalid,)
        with (
            suppress(*excused),
            smtp_errors(),
            self._connected(confidential=confidential) as connection,
        ):
            code, text = connection.mail(self._sender)
            if code not in _TAKEN:
                raise smtplib.SMTPSenderRefused(code, text, self._sender)
            code, text = connection.rcpt(to)
            with suppress(OSError):  # a server may hang up once it has refused
                connection.rset()
            if code not in _TAKEN:
                raise smtplib.SMTPRecipientsRefused({to: (code, text)})

    @contextmanager
    def _connected(self, *, confidential: bool = False) -> Iterator[_Connection]:
        place = self._place
        if place.tls == "smtps":
            connection: _Connection = _TlsConnection(
                place.host, place.port, timeout=self._seconds, context=self._context
            )
        else:
            connection = _Connection(place.host, place.port, timeout=self._seconds)
        try:
            if confidential:
                self._insist_on_tls(connection)
            elif place.tls == "smtp+starttls":
                connection.starttls(context=self._context)
            connection.ehlo_or_helo_if_needed()
            self._sign_in(connection)
            yield connection
        finally:
            with suppress(smtplib.SMTPException, OSError):  # what was accepted stays accepted
                connection.quit()
            connection.close()

    def _insist_on_tls(self, connection: smtplib.SMTP) -> None:
        if not self._context.check_hostname:
            raise smtp_error("mail-certificate")
        if self._place.tls == "smtps":
            return
        try:
            connection.starttls(context=self._context)
        except smtplib.SMTPNotSupportedError as error:
            raise smtp_error("mail-tls") from error

    def _sign_in(self, connection: smtplib.SMTP) -> None:
        place = self._place
        try:
            if place.fetch_token:
                present_token(connection, place.user, place.fetch_token())
            elif place.token_file:
                sign_in_by_token(connection, place.user, place.token_file)
            elif place.user:
                sign_in_by_password(connection, place.user, place.password)
        except smtplib.SMTPNotSupportedError as error:
            raise smtp_error("mail-sign-in") from error


class _Connection(smtplib.SMTP):
    """Gives DATA, and so the answer to the message's end, a time limit of its own."""

    data_seconds = _DATA_SECONDS

    def data(self, msg: Any) -> tuple[int, bytes]:
        """Send the message and wait for the server's verdict."""
        self._wait_at_most(self.data_seconds)
        try:
            return super().data(msg)
        finally:
            self._wait_at_most(self.timeout)

    def _wait_at_most(self, seconds: float) -> None:
        if self.sock is not None:
            self.sock.settimeout(seconds)


class _TlsConnection(smtplib.SMTP_SSL, _Connection):
    """The same, with TLS from the first byte."""
