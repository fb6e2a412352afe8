"""What stands outside: mail, the antivirus engine, the Panel, and the other services."""

import base64
import secrets
import tempfile
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

import requests

from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check
from services.hosting.identity import of_service
from shared.adapters.between_services.vault import HttpVault
from shared.adapters.clock_system import SystemClock
from shared.adapters.http_client import open_session, unreachable
from shared.adapters.mail.none import NO_MAIL
from shared.adapters.mail.smtp import SmtpMail
from shared.domain.errors import Invalid, LockgateError, Unavailable
from shared.ports.scanner import ScanResult, SkippingScanner
from shared.ports.source import BytesSource
from shared.runtime import compose
from shared.settings import Settings
from shared.web.access.tokens import service_token

_SECONDS = 5.0
_MOUNTS = ("/", "/redaction/", "/library/", "/deliveries/")
_OUTSIDER = "postmaster@example.org"
"""An address outside every organisation, to ask whether mail is relayed; it is sent nothing."""
_HARMLESS = b"a harmless line\n"
_TEST_FILE = base64.b64decode(  # what every engine finds, agreed on for such tests; kept encoded
    "WDVPIVAlQEFQWzRcUFpYNTQoUF4pN0NDKTd9JEVJQ0FSLVNUQU5EQVJELUFOVElWSVJVUy1URVNULUZJTEUhJEgrSCo="
)


def mail(settings: Settings) -> Check | str:
    """That the next hop would relay for us, without sending; or that the folder can be written.

    A folder is attention: deliveries count as made, and nobody hears of them.
    """
    sender = compose.open_mail(settings, SystemClock())
    if isinstance(sender, SmtpMail):
        return _relay(sender)
    if settings.mail_url == NO_MAIL:
        do = "the administrator adds each person, and hands over their link"
        return Check("mail", ATTENTION, "discarded, as in a pilot; nobody is sent anything", do)
    folder = Path(urlsplit(settings.mail_url).path or settings.under_data("mail"))
    try:
        # The first mail makes the folder; an empty one would say that all were lost.
        while not folder.exists():
            folder = folder.parent
        with tempfile.TemporaryFile(dir=folder):
            pass
    except OSError as error:
        raise Unavailable("mail-folder", "The mail folder cannot be written.") from error
    found = "written to a folder; nobody is sent anything"
    return Check("mail", ATTENTION, found, "set LOCKGATE_MAIL_URL to your mail server")


def _relay(sender: SmtpMail) -> Check | str:
    """A relay may be open to the agencies' domains only: refusing an outsider is attention."""
    sender.greet()
    try:
        sender.greet(_OUTSIDER)
    except Unavailable as error:
        found = f"takes no recipient at example.org: {error.message} [{error.code}]"
        return Check("mail", ATTENTION, found, "have it relay to the domain of every agency")
    return "the mail server lets us in and would relay for us"


def try_mail_for_packs(settings: Settings) -> Check | str:
    """That the relay has verified TLS, which nothing needs until there is a mailbox for packs."""
    sender = compose.open_mail(settings, SystemClock())
    assert isinstance(sender, SmtpMail)
    try:
        with suppress(Invalid):  # the sender's own address need not have a mailbox
            sender.greet(confidential=True)
    except LockgateError as error:
        do = "in LOCKGATE_MAIL_URL, call the relay by the name on its certificate"
        return Check("mail for packs", ATTENTION, f"{error.message} [{error.code}]", do)
    return "the mail server would take a pack over verified TLS"


def try_public_address(settings: Settings) -> Check:
    """That each service answers through the proxy. If none does, Lockgate may just be stopped."""
    name, faults = "public address", dict[str, str]()
    for mount in _MOUNTS:
        address = f"{settings.base_url}{mount}api/v1/health"
        fault = _find_fault(address, None)
        if fault and settings.inner_ca:
            fault = _find_fault(address, settings.inner_ca)
        faults |= {mount: fault} if fault else {}
    if not faults:
        return Check(name, OK, "all four services answer there")
    if len(faults) == len(_MOUNTS):
        return Check(
            name, ATTENTION, faults["/"], "start Lockgate, and check the name and the proxy"
        )
    return Check(name, BROKEN, " ".join(faults.values()), "correct the proxy: lockgate setup")


def _find_fault(address: str, ca: str | None) -> str:
    try:
        with open_session(ca, direct=True) as session:
            status = session.get(address, timeout=_SECONDS, allow_redirects=False).status_code
    except OSError as error:
        return unreachable(error, "site-unreachable", address).message
    return "" if status == requests.codes.ok else f"{address} answers {status}."


def antivirus(settings: Settings) -> Check:
    """That the engine calls a harmless line clean and finds the agreed test file."""
    name, do = "antivirus", "docs/runbooks/alerts.md#the-antivirus-is-down"
    if not settings.clamd_url:
        found = "no engine is configured; uploads are recorded unscanned"
        return Check(name, ATTENTION, found, "set LOCKGATE_CLAMD_URL")
    scan = compose.open_scanner(settings).scan
    harmless = scan(BytesSource(_HARMLESS))
    if harmless.result is not ScanResult.CLEAN:
        detail = harmless.detail or harmless.result.value
        return Check(name, BROKEN, f"gives no clear answer [{detail}]", do)
    if scan(BytesSource(_TEST_FILE)).result is not ScanResult.INFECTED:
        return Check(name, BROKEN, "does not find the agreed test file: it has no signatures", do)
    return Check(name, OK, "calls a harmless line clean and finds the agreed test file")


def antivirus_limits(settings: Settings) -> Check:
    """That the engine says so when a limit keeps it from looking at all of a file."""
    name, do = "antivirus limits", "docs/runbooks/alerts.md#large-files"
    scanner = compose.open_scanner(settings)
    reports = scanner.reports_skips() if isinstance(scanner, SkippingScanner) else None
    if reports is None:
        return Check(
            name, BROKEN, "gives no clear answer", "docs/runbooks/alerts.md#the-antivirus-is-down"
        )
    if not reports:
        found = (
            "calls clean what it has not looked at: AlertExceedsMax is off, or MaxFileSize is "
            "less than MaxScanSize"
        )
        return Check(name, ATTENTION, found, do)
    return Check(name, OK, "a file that it cannot look at to its end is refused")


def panel(settings: Settings) -> str:
    """That the Panel's gateway answers; nothing is delivered.

    An error of a server counts as no answer: a proxy gives it for a gateway that is down.
    """
    try:
        with (
            open_session() as session,
            session.get(
                settings.panel_url, timeout=_SECONDS, allow_redirects=False, stream=True
            ) as answer,
        ):
            if answer.status_code >= requests.codes.internal_server_error:
                answer.raise_for_status()
    except OSError as error:
        raise unreachable(
            error, "panel-unreachable", "The Panel's gateway", certificate_code="panel-certificate"
        ) from error
    return "the gateway answers"


def mailbox(settings: Settings) -> Check | str:
    """That a pack would leave for the mailbox: verified TLS, the address taken, the certificate.

    Nothing is sent.
    """
    box = compose.open_mailbox(settings, SystemClock())
    sender = compose.open_mail(settings, SystemClock())
    if box.certificate:
        box.certificate()
    if not isinstance(sender, SmtpMail):
        found = "a rehearsal: packs go to no mail server; the Panel hears of nothing"
        do = "set LOCKGATE_MAIL_URL to your mail server, or LOCKGATE_REHEARSAL for every service"
        return Check("panel", ATTENTION, found, do)
    sender.greet(box.address, confidential=True)
    encrypted = "encrypted to its certificate" if box.certificate else "without S/MIME"
    return f"the mail server would take packs for its mailbox over verified TLS, {encrypted}"


def no_panel() -> Check:
    """Without the Panel's keys: packs are delivered and receipted, and the Panel knows of none."""
    found = "packs go to a receiver that stands in for it; the Panel hears of nothing"
    do = "set LOCKGATE_PANEL_MAILBOX, or LOCKGATE_PANEL_KEY_FILE: docs/formats/panel-pack.md"
    return Check("panel", ATTENTION, found, do)


def own_keys(settings: Settings, service: str) -> str:
    """That the keys folder holds what was issued to the service; raises what reading it raises."""
    of_service(settings.under_data("keys"), service)
    return "what was issued to it is there"


def reach_vault(settings: Settings, service: str) -> HttpVault:
    """Return the vault as a service that runs apart asks it."""
    return HttpVault(settings.vault_url, _token(settings, service, "storage"), settings.inner_ca)


def vault(settings: Settings, service: str) -> str:
    """That the vault answers and believes us: asked for an object that nobody has."""
    client = reach_vault(settings, service)
    try:
        client.describe(f"doctor-{secrets.token_hex(4)}")
    except Invalid as error:
        if error.code != "object-missing":
            raise
    return "the vault answers and believes us"


def front_desk(settings: Settings) -> str:
    """That intake answers; raises Unavailable ``intake-unavailable``."""
    address = f"{settings.front_desk_url.rstrip('/')}/api/v1/health"
    try:
        with open_session(settings.inner_ca, direct=True) as session:
            session.get(address, timeout=_SECONDS, allow_redirects=False).raise_for_status()
    except OSError as error:
        raise unreachable(error, "intake-unavailable", "The front desk") from error
    return "the front desk answers"


def _token(settings: Settings, caller: str, asked: str) -> Callable[[], str]:
    sign = of_service(settings.under_data("keys"), caller).private[caller].sign
    return partial(service_token, caller, asked, sign, SystemClock())
