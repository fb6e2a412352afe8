"""When each certificate that the site relies on ends: a server's by asking, a file's by reading.

Every setting that holds an address is looked at, so a new one cannot be forgotten.
"""

import math
import smtplib
import socket
import ssl
from collections.abc import Iterator
from contextlib import closing
from dataclasses import fields
from datetime import datetime, timedelta
from http.client import HTTPException, HTTPSConnection
from itertools import zip_longest
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

from cryptography import x509
from requests.adapters import HTTPAdapter
from requests.utils import get_environ_proxies, select_proxy

from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check
from shared.adapters.clock_system import SystemClock
from shared.crypto.document_keys import operator_document_key
from shared.domain.errors import Invalid
from shared.settings import Settings, read_secret, read_variables, variable

_SECONDS = 5.0
_SOON = timedelta(days=30)
_PORTS = {
    "https": 443, "s3+https": 443, "vault+https": 8200, "amqps": 5671, "smtps": 465,
    "smtp+starttls": 587, "smtp": 25, "postgresql+psycopg": 5432,
}  # fmt: skip
_ADDRESSES = (
    *(setting.name for setting in fields(Settings) if setting.name.endswith("_url")),
    "oidc_issuer",
)
_FILES = ("bus_ca_file", "inner_ca_file", "panel_certificate_file")
_AUTHORITIES = ("SSL_CERT_FILE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE")
_LARGEST_OWN_BUNDLE = 20
"""A larger file is a copy of the public authorities, of which some are always about to end."""
_POSTGRESQL_ASKS_FOR_TLS = bytes.fromhex("0000000804d2162f")
_RENEW = "renew it: docs/runbooks/alerts.md#certificates"


def check_certificates(settings: Settings) -> Iterator[Check]:
    """Yield a check for each server and each file, with attention from 30 days before its end."""
    for name, url in _list_addresses(settings):
        for scheme, host, port in _list_servers(url):
            end = _ask_server(scheme, host, port)
            # Another check says if these do not answer, and some of them need not use TLS.
            if end is not None or _must_show_certificate(name, scheme):
                yield _judge(f"certificate of {variable(name)}", end)
    for name, file in _list_files(settings):
        yield _judge(f"certificate in {name}", _find_first_end(_read_file(file)))
    for name, path in read_variables(_AUTHORITIES).items():
        if found := _read_file(Path(path), most=_LARGEST_OWN_BUNDLE):
            yield _judge(f"certificate in {name}", _find_first_end(found))
    if settings.pdf_certificate_file:
        yield _check_pdf_certificate(settings.pdf_certificate_file, settings)


def _must_show_certificate(name: str, scheme: str) -> bool:
    is_optional = scheme in ("smtp", "smtp+starttls", "postgresql+psycopg")
    is_checked_elsewhere = name in (
        "keyring_mirrors", "log_witnesses", "oidc_issuer", "notify_url", "mail_token_url",
    )  # fmt: skip
    return not (is_optional or is_checked_elsewhere)


def _list_addresses(settings: Settings) -> Iterator[tuple[str, str]]:
    yield from ((name, getattr(settings, name)) for name in _ADDRESSES)
    yield from (("keyring_mirrors", url) for url in settings.keyring_mirrors)
    yield from (("log_witnesses", text.partition("@")[2]) for text in settings.log_witnesses)


def _list_servers(url: str) -> Iterator[tuple[str, str, int]]:
    """Yield each server of an address: a cluster's has several."""
    parts = urlsplit(url)
    if parts.scheme not in _PORTS:
        return
    query = parse_qs(parts.query)
    if query.get("sslmode") == ["disable"]:
        return
    places = parts.netloc.rpartition("@")[2].split(",")
    if "host" in query:
        hosts, ports = query["host"][0].split(","), query.get("port", [""])[0].split(",")
        places = [f"{host}:{port}" for host, port in zip_longest(hosts, ports, fillvalue=ports[0])]
    for place in places:
        server = urlsplit(f"//{place}")
        if server.hostname:
            yield parts.scheme, server.hostname, server.port or _PORTS[parts.scheme]


def _list_files(settings: Settings) -> Iterator[tuple[str, Path]]:
    for name in _FILES:
        if file := getattr(settings, name):
            yield variable(name), file
    for name in ("database_url", "bus_url"):
        query = parse_qs(urlsplit(getattr(settings, name)).query)
        for path in (*query.get("sslrootcert", ()), *query.get("sslcert", ())):
            if path != "system":  # PostgreSQL's word for the machine's authorities
                yield variable(name), Path(path)


def _ask_server(scheme: str, host: str, port: int) -> datetime | None:
    """Return the first end in the chain that a server shows, whoever signed it, or None."""
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE  # looked at, not relied on
    try:
        with _connect(scheme, host, port, context) as secured:
            shown = secured.get_unverified_chain()
    except OSError, HTTPException:
        return None
    own, *issuers = map(x509.load_der_x509_certificate, shown)
    # Clients find their way round an issuer that has ended, and servers go on sending it.
    now = SystemClock().now()
    return _find_first_end([own, *(found for found in issuers if found.not_valid_after_utc > now)])


def _connect(scheme: str, host: str, port: int, context: ssl.SSLContext) -> ssl.SSLSocket:
    if scheme in ("smtp", "smtp+starttls"):
        with closing(smtplib.SMTP(host, port, timeout=_SECONDS)) as relay:
            relay.starttls(context=context)
            secured, relay.sock = relay.sock, None
        assert isinstance(secured, ssl.SSLSocket)
        return secured
    try:
        # Directly first, because a proxy that inspects TLS shows a certificate of its own.
        plain = socket.create_connection((host, port), timeout=_SECONDS)
    except OSError:
        tunnel = _make_tunnel(host, port, context) if scheme.endswith("https") else None
        if tunnel is None:
            raise
        tunnel.connect()
        assert isinstance(tunnel.sock, ssl.SSLSocket)
        return tunnel.sock
    with plain:
        if scheme.startswith("postgresql"):
            plain.sendall(_POSTGRESQL_ASKS_FOR_TLS)
            if plain.recv(1) != b"S":
                raise ConnectionError("the server has no TLS")
        return context.wrap_socket(plain, server_hostname=host)


def _make_tunnel(host: str, port: int, context: ssl.SSLContext) -> HTTPSConnection | None:
    """Return a connection through the site's proxy, if that is the way to this server."""
    url = f"https://[{host}]:{port}" if ":" in host else f"https://{host}:{port}"
    proxy = select_proxy(url, get_environ_proxies(url))
    if not proxy:
        return None
    proxy = proxy if "://" in proxy else f"http://{proxy}"
    place = urlsplit(proxy)
    tunnel = HTTPSConnection(
        place.hostname or "", place.port or 80, timeout=_SECONDS, context=context
    )
    tunnel.set_tunnel(host, port, HTTPAdapter().proxy_headers(proxy))
    return tunnel


def _read_file(file: Path, most: float = math.inf) -> list[x509.Certificate]:
    """Return the certificates in a file of PEM or DER; none if it is unreadable or has too many."""
    try:
        content = file.read_bytes()
        if content.count(b"-----BEGIN") > most:
            return []
        if b"-----BEGIN" in content:
            return x509.load_pem_x509_certificates(content)
        return [x509.load_der_x509_certificate(content)]
    except OSError, ValueError:
        return []


def _check_pdf_certificate(file: Path, settings: Settings) -> Check:
    name = f"certificate in {variable('pdf_certificate_file')}"
    try:
        password = read_secret(settings.pdf_certificate_password_file)
        key = operator_document_key(file.read_bytes(), password)
    except OSError, Invalid:
        return Check(name, BROKEN, "it cannot be opened", "check the file and its password")
    return _judge(name, _find_first_end([key.certificate, *key.chain]))


def _find_first_end(certificates: list[x509.Certificate]) -> datetime | None:
    """A certificate that stands beside its renewal, under the same name, does not count."""
    ends: dict[x509.Name, datetime] = {}
    for certificate in sorted(certificates, key=lambda found: found.not_valid_after_utc):
        ends[certificate.subject] = certificate.not_valid_after_utc
    return min(ends.values(), default=None)


def _judge(name: str, end: datetime | None) -> Check:
    if end is None:
        do = "see that the server runs and the file is there"
        return Check(name, BROKEN, "none is shown", do)
    left, found = end - SystemClock().now(), f"good until {end.date().isoformat()}"
    if left < timedelta():
        return Check(name, BROKEN, f"ended on {end.date().isoformat()}", _RENEW)
    return Check(name, ATTENTION, found, _RENEW) if left < _SOON else Check(name, OK, found)
