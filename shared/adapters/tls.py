"""How every client verifies a server, and what a failure means."""

from __future__ import annotations

import os
import ssl
from pathlib import Path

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


def make_tls_context(trusted: str | os.PathLike[str] | None = None) -> ssl.SSLContext:
    """Verifies chain, dates and name by a file or folder of authorities, or by the machine's.

    It leaves out the checks of form that Python 3.13 adds, which inspecting proxies' authorities
    fail. Raises OSError for a file that cannot be used.
    """
    is_folder = trusted is not None and Path(trusted).is_dir()
    context = ssl.create_default_context(
        cafile=None if is_folder else trusted, capath=trusted if is_folder else None
    )
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


def explain_certificate(failure: ssl.SSLCertVerificationError) -> tuple[str, str]:
    """The fault's code, and words that follow "The certificate"."""
    return _FAULTS.get(failure.verify_code, _INVALID)
