"""S/MIME (RFC 8551): a message that only the holder of a certificate's key can read."""

from datetime import datetime
from email.message import MIMEPart
from email.policy import SMTP
from pathlib import Path

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPublicKey
from cryptography.hazmat.primitives.ciphers.algorithms import AES256
from cryptography.hazmat.primitives.serialization import Encoding, pkcs7

from shared.domain.errors import Invalid

_LEAST_BITS = 2048


def read_certificate(path: Path, now: datetime) -> bytes:
    """The certificate in a file of PEM or DER, as DER.

    Raises Invalid ``smime-certificate`` unless mail can be encrypted to it now.
    """
    try:
        data = path.read_bytes()
        pem = b"-----BEGIN" in data
        found = (x509.load_pem_x509_certificate if pem else x509.load_der_x509_certificate)(data)
        key, uses = found.public_key(), [one.value for one in found.extensions]
    except (OSError, ValueError, UnsupportedAlgorithm) as error:
        raise _unusable("cannot be read as a certificate") from error
    if not isinstance(key, RSAPublicKey) or key.key_size < _LEAST_BITS:
        raise _unusable("has no RSA key of at least 2048 bits")
    if any(isinstance(use, x509.KeyUsage) and not use.key_encipherment for use in uses):
        raise _unusable("is not made for encryption")
    if not found.not_valid_before_utc <= now <= found.not_valid_after_utc:
        raise _unusable("has expired or is not valid yet")
    return found.public_bytes(Encoding.DER)


def _unusable(why: str) -> Invalid:
    return Invalid("smime-certificate", f"The file of LOCKGATE_PANEL_CERTIFICATE_FILE {why}.")


def set_enveloped(message: MIMEPart, content: MIMEPart, certificate: bytes) -> None:
    """Give a message this content, encrypted with AES-256 to a certificate in DER."""
    enveloped = (
        pkcs7.PKCS7EnvelopeBuilder()
        .set_data(content.as_bytes(policy=SMTP))
        .set_content_encryption_algorithm(AES256)
        .add_recipient(x509.load_der_x509_certificate(certificate))
        .encrypt(Encoding.DER, [pkcs7.PKCS7Options.Binary])
    )
    message.set_content(
        enveloped,
        "application",
        "pkcs7-mime",
        filename="smime.p7m",
        params={"smime-type": "enveloped-data", "name": "smime.p7m"},
    )
