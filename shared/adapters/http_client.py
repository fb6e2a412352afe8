"""What all HTTP clients share: the certificates they trust, and the error for no answer.

``requests`` trusts a bundle of its own and knows neither the machine's certificates nor
``SSL_CERT_FILE``. A session made here trusts the first of these that there is:

1. the CA file that it is given;
2. ``REQUESTS_CA_BUNDLE`` or ``CURL_CA_BUNDLE``, unless it is ``direct``;
3. the machine's certificates as OpenSSL finds them, ``SSL_CERT_FILE`` and ``SSL_CERT_DIR`` too;
4. the bundle of ``requests``.
"""

from __future__ import annotations

import ssl
from pathlib import Path
from typing import Any

import requests
from requests.adapters import HTTPAdapter

from shared.domain.errors import Unavailable

_UNKNOWN = (
    "unknown-authority",
    (
        "is from an authority that is not trusted. Add the authority to the machine's "
        "certificates, to SSL_CERT_FILE, or to the CA file that is set for this server."
    ),
)
_WRONG_HOST = ("wrong-host", "is for another host. Correct the address or the certificate.")
_INVALID = ("invalid", "cannot be verified. Look at it with `openssl s_client`.")
_FAULTS = {  # by OpenSSL's X509_V_ERR numbers
    **dict.fromkeys((2, 7, 18, 19, 20, 21), _UNKNOWN),
    **dict.fromkeys((62, 64), _WRONG_HOST),
    9: ("not-yet-valid", "is not valid yet. Check this machine's clock."),
    10: ("expired", "has expired. Have it renewed, or check this machine's clock."),
}


def open_session(ca: str | None = None, *, direct: bool = False) -> requests.Session:
    """A session for one thread; close it when done.

    ``ca`` is a file of the only certificates to trust. A ``direct`` session takes neither a proxy
    nor a bundle from the variables that ``requests`` reads.
    """
    session = requests.Session()
    session.trust_env = not direct
    session.mount("https://", _MachineTrust(ca))
    return session


class _MachineTrust(HTTPAdapter):
    """Verifies every server, by the certificates that the module names."""

    def __init__(self, ca: str | None) -> None:
        super().__init__()
        self._ca = ca

    def cert_verify(self, conn: Any, url: str, verify: Any, cert: Any) -> None:
        """Tell a pool of connections what to trust; raises OSError for a file that is not there."""
        chosen = self._ca or verify
        super().cert_verify(conn, url, chosen, cert)  # type: ignore[no-untyped-call]
        if chosen is True and _machine_has_certificates():
            conn.ca_certs = None  # without a file, urllib3 loads OpenSSL's defaults

    def build_connection_pool_key_attributes(
        self, request: requests.PreparedRequest, verify: Any, cert: Any = None
    ) -> Any:
        """What a pool is made with: no folder of REQUESTS_CA_BUNDLE beside the CA file."""
        return super().build_connection_pool_key_attributes(request, self._ca or verify, cert)


def _machine_has_certificates() -> bool:
    paths = ssl.get_default_verify_paths()
    return bool(paths.cafile or (paths.capath and any(Path(paths.capath).glob("*.0"))))


def unreachable(
    error: BaseException, code: str, who: str, *, certificate_code: str = ""
) -> Unavailable:
    """The error for a server that could not be asked; ``who`` begins a sentence.

    Where the server's certificate was the reason, the message says what to do, the fact
    ``certificate`` names the fault, and the code is ``certificate_code`` if one is given. Takes
    the errors of ``requests`` and of ``urllib3``.
    """
    failure = _verification_failure(error)
    if failure is None:
        return Unavailable(code, f"{who} does not answer.")
    fault, advice = _FAULTS.get(failure.verify_code, _INVALID)
    message = f"{who} shows a certificate that {advice}"
    return Unavailable(certificate_code or code, message, certificate=fault)


def _verification_failure(error: BaseException | None) -> ssl.SSLCertVerificationError | None:
    while error is not None and not isinstance(error, ssl.SSLCertVerificationError):
        error = error.__cause__ or next(
            (one for one in error.args if isinstance(one, BaseException)), None
        )
    return error
