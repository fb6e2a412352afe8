"""How every client verifies a server, and what a failure means."""

import os
import ssl
from pathlib import Path

_DEBIANS_AUTHORITIES = Path("/etc/ssl/certs/ca-certificates.crt")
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

    It leaves out Python's strict checks of form, which inspecting proxies' authorities fail.
    Raises OSError for a file that cannot be used.
    """
    if trusted is None:
        file, folder = find_machine_authorities()
        context = ssl.create_default_context(cafile=file, capath=folder)
    elif Path(trusted).is_dir():
        context = ssl.create_default_context(capath=trusted)
    else:
        context = ssl.create_default_context(cafile=trusted)
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


def find_machine_authorities() -> tuple[str | None, str | None]:
    """The file and the folder of the authorities that this machine trusts, where they exist.

    ``SSL_CERT_FILE`` and ``SSL_CERT_DIR`` come first, and Debian's store next. OpenSSL's own
    defaults come last: a Python that brings its own OpenSSL brings its own list too, which lacks
    what an administrator added with ``update-ca-certificates``.
    """
    paths = ssl.get_default_verify_paths()
    file, folder = paths.cafile, paths.capath
    if _DEBIANS_AUTHORITIES.is_file():
        if "SSL_CERT_FILE" not in os.environ:
            file = str(_DEBIANS_AUTHORITIES)
        if "SSL_CERT_DIR" not in os.environ:
            folder = str(_DEBIANS_AUTHORITIES.parent)
    return file, folder


def explain_certificate(failure: ssl.SSLCertVerificationError) -> tuple[str, str]:
    """The fault's code, and words that follow "The certificate"."""
    return _FAULTS.get(failure.verify_code, _INVALID)
