"""A real SMTP server (aiosmtpd) on loopback that signs people in and answers as it is told."""

import asyncio
import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import SMTP, AuthResult
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from services.commands.demo.free_port import free_port

USER = "lockgate@partnership.example"
_MECHANISMS = {"LOGIN", "PLAIN", "XOAUTH2"}


@dataclass
class Relay:
    """``answers`` and ``delays`` are by command; an answer to RCPT may also be by domain."""

    port: int = 0
    secret: str = ""
    answers: dict[str, str] = field(default_factory=dict)
    delays: dict[str, float] = field(default_factory=dict)
    commands: list[str] = field(default_factory=list)
    received: list[bytes] = field(default_factory=list)
    offers_dsn: bool = False
    mail_options: list[str] = field(default_factory=list)

    async def _told(self, command: str) -> str | None:
        self.commands.append(command)
        await asyncio.sleep(self.delays.get(command, 0))
        return self.answers.get(command)

    async def handle_EHLO(self, server, session, envelope, hostname, answers):  # noqa: N802
        """List what the server can do."""
        session.host_name = hostname
        return [answers[0], *["250-DSN"] * self.offers_dsn, *answers[1:]]

    async def handle_MAIL(self, server, session, envelope, address, options):  # noqa: N802
        """Take or refuse a sender."""
        if answer := await self._told("MAIL"):
            return answer
        envelope.mail_from = address
        return "250 OK"

    async def handle_RCPT(self, server, session, envelope, address, options):  # noqa: N802
        """Take or refuse a recipient."""
        if answer := await self._told("RCPT") or self.answers.get(address.partition("@")[2]):
            return answer
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):  # noqa: N802
        """Take or refuse a message."""
        if answer := await self._told("DATA"):
            return answer
        self.received.append(envelope.content)
        return "250 OK"

    async def handle_RSET(self, server, session, envelope):  # noqa: N802
        """Forget sender and recipients."""
        return await self._told("RSET") or "250 OK"

    def password(self, server, session, envelope, mechanism, given):
        """Judge PLAIN and LOGIN."""
        right = (given.login, given.password) == (USER.encode(), self.secret.encode())
        return self._judged(right=right and "AUTH" not in self.answers)

    async def auth_XOAUTH2(self, server, args):  # noqa: N802
        """Judge a token; a wrong one is answered with a challenge first, as Google does."""
        given = await server.challenge_auth("")
        right = given == f"user={USER}\x01auth=Bearer {self.secret}\x01\x01".encode()
        if not right:
            await server.challenge_auth('{"status":"401"}')
        return self._judged(right=right)

    def _judged(self, *, right: bool) -> AuthResult:
        if right:
            return AuthResult(success=True)
        return AuthResult(success=False, handled=False, message=self.answers.get("AUTH"))


class _Server(SMTP):
    line_length_limit = 12288  # what RFC 4954 asks a server to allow for a line of AUTH

    def _getparams(self, params):
        """Take the option of DSN, which aiosmtpd lacks, if that was offered."""
        found = super()._getparams(params)
        if found and self.event_handler.offers_dsn and "RET" in found:
            self.event_handler.mail_options.append(f"RET={found.pop('RET')}")
        return found


class _Controller(Controller):
    def factory(self) -> SMTP:
        return _Server(self.handler, **self.SMTP_kwargs)


@contextmanager
def relay(
    *mechanisms: str, certificate: Path | None = None, smtps: bool = False
) -> Iterator[Relay]:
    """A running server. With a certificate it speaks TLS, and then offers these ways to sign in."""
    handler, context = Relay(free_port()), None
    if certificate:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certificate)
    controller = _Controller(
        handler,
        hostname="127.0.0.1",
        port=handler.port,
        ready_timeout=60,
        **{"ssl_context" if smtps else "tls_context": context},
        authenticator=handler.password,
        auth_exclude_mechanism=_MECHANISMS - set(mechanisms),
    )
    controller.start()
    try:
        yield handler
    finally:
        controller.stop()


def write_certificate(path: Path) -> Path:
    """A key and a self-signed certificate for 127.0.0.1, in one file."""
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    name = x509.Name.from_rfc4514_string("CN=relay")
    host = x509.SubjectAlternativeName([x509.IPAddress(ip_address("127.0.0.1"))])
    made = (
        x509.CertificateBuilder(name, name, key.public_key(), x509.random_serial_number())
        .not_valid_before(now - timedelta(days=1))
        .not_valid_after(now + timedelta(days=1))
        .add_extension(host, critical=False)
        .sign(key, hashes.SHA256())
    )
    pem = serialization.Encoding.PEM
    private = key.private_bytes(
        pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    path.write_bytes(private + made.public_bytes(pem))
    return path
