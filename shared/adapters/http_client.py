"""What all HTTP clients share: the certificates they trust, and the error for no answer.

``requests`` trusts a bundle of its own and knows neither the machine's certificates nor
``SSL_CERT_FILE``. A session made here trusts the first of these that there is:

1. the CA file that it is given;
2. ``REQUESTS_CA_BUNDLE`` or ``CURL_CA_BUNDLE``, unless it is ``direct``;
3. the machine's certificates, or those that ``SSL_CERT_FILE`` and ``SSL_CERT_DIR`` name;
4. the bundle of ``requests``.
"""

import re
import ssl
from functools import cache
from http import HTTPStatus
from pathlib import Path
from typing import Any

import requests
from requests.adapters import HTTPAdapter

from shared.adapters.tls import explain_certificate, find_machine_authorities, make_tls_context
from shared.domain.errors import Unavailable


def open_session(ca: str | None = None, *, direct: bool = False) -> requests.Session:
    """A session for one thread; close it when done.

    ``ca`` is a file of the only certificates to trust. A ``direct`` session takes neither a proxy
    nor a bundle from the variables that ``requests`` reads.
    """
    session = requests.Session()
    session.trust_env = not direct
    session.mount("https://", _MachineTrust(ca))
    return session


class UnusableAuthorities(requests.RequestException):
    """The file of certificates to trust cannot be read."""


class _MachineTrust(HTTPAdapter):
    """Verifies every server, by the certificates that the module names."""

    def __init__(self, ca: str | None) -> None:
        super().__init__()
        self._ca, self._find_context = ca, cache(make_tls_context)

    def cert_verify(self, conn: Any, url: str, verify: Any, cert: Any) -> None:
        """Tell a pool of connections what to trust; raises OSError for a file that is not there."""
        chosen = self._ca or verify
        super().cert_verify(conn, url, chosen, cert)  # type: ignore[no-untyped-call]
        if chosen is True and _machine_has_certificates():
            conn.ca_certs = None  # the pool's context has the machine's

    def build_connection_pool_key_attributes(
        self, request: requests.PreparedRequest, verify: Any, cert: Any = None
    ) -> Any:
        """What a pool is made with: no folder of REQUESTS_CA_BUNDLE beside the CA file."""
        chosen = self._ca or verify
        host, pool = super().build_connection_pool_key_attributes(request, chosen, cert)
        if not chosen:
            return host, pool
        try:
            return host, {
                **pool,
                "ssl_context": self._find_context(None if chosen is True else chosen),
            }
        except OSError as error:
            raise UnusableAuthorities(request=request) from error


def _machine_has_certificates() -> bool:
    file, folder = find_machine_authorities()
    return bool(file or (folder and any(Path(folder).glob("*.0"))))


def unreachable(
    error: BaseException, code: str, who: str, *, certificate_code: str = ""
) -> Unavailable:
    """The error for a server that could not be asked; ``who`` begins a sentence.

    Where the server's certificate was the reason, the message says what to do, the fact
    ``certificate`` names the fault, and the code is ``certificate_code`` if one is given. Takes
    the errors of ``requests`` and of ``urllib3``.
    """
    if isinstance(error, UnusableAuthorities):
        said = "Correct REQUESTS_CA_BUNDLE, CURL_CA_BUNDLE or the CA file that is set for it."
        return Unavailable(code, f"{who} cannot be verified: no certificates can be read. {said}")
    if status := find_proxy_refusal(error):
        return Unavailable(
            code, f"{who} is barred by the proxy (HTTP {status}). {advise_on(status)}"
        )
    failure = _verification_failure(error)
    if failure is None:
        return Unavailable(code, f"{who} does not answer.")
    fault, advice = explain_certificate(failure)
    message = f"{who} shows a certificate that {advice}"
    return Unavailable(certificate_code or code, message, certificate=fault)


def find_proxy_refusal(error: BaseException) -> int | None:
    """The status with which a proxy refused to connect; the library has it only in words."""
    found = re.search(r"Tunnel connection failed: (\d{3})", str(error))
    return int(found[1]) if found else None


def advise_on(status: int) -> str:
    """What to do about a refusal that may be a proxy's."""
    if status == HTTPStatus.PROXY_AUTHENTICATION_REQUIRED:
        return "The proxy wants you to sign in: set HTTPS_PROXY to http://USER:PASSWORD@HOST:PORT."
    return "Have the proxy allow that host: docs/runbooks/install.md#behind-a-proxy."


def _verification_failure(error: BaseException | None) -> ssl.SSLCertVerificationError | None:
    while error is not None and not isinstance(error, ssl.SSLCertVerificationError):
        error = error.__cause__ or next(
            (one for one in error.args if isinstance(one, BaseException)), None
        )
    return error
