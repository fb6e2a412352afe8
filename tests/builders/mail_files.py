"""Messages as Outlook and S/MIME wrap them: compressed RTF, signatures, winmail.dat."""

import base64
import struct
from collections.abc import Mapping
from datetime import UTC, datetime
from functools import cache

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, pkcs7

from tests.builders.files import _compound, _mapi

HEAD = b"From: duty@example.org\r\nTo: review@example.org\r\nSubject: Home visit\r\n"


def compressed(rtf: bytes) -> bytes:
    """RTF as a message keeps it, in runs of eight bytes that refer to nothing."""
    runs = b"".join(b"\0" + rtf[at : at + 8] for at in range(0, len(rtf), 8))
    return struct.pack("<II4s4x", len(runs) + 12, len(rtf), b"LZFu") + runs


def outlook(
    texts: Mapping[int, str], blobs: Mapping[int, bytes], *attached: Mapping[str, object]
) -> bytes:
    """An Outlook message with these properties, and attachments made by ``attachment``."""
    header = struct.pack("<8x4L8x", 0, len(attached), 0, len(attached))
    named = {0x001A: "IPM.Note", 0x0037: "Home visit", **texts}
    tree = _mapi(header, named, blobs, {0x340D: 0x00040000})
    return _compound(tree | {f"__attach_version1.0_#{n:08X}": a for n, a in enumerate(attached)})


def attachment(name: str, data: bytes | None, method: int = 1) -> dict[str, object]:
    """One attachment of an Outlook message."""
    return _mapi(bytes(8), {0x3707: name}, {} if data is None else {0x3701: data}, {0x3705: method})


def rtf_msg(rtf: bytes) -> bytes:
    """An Outlook message whose only body is RTF."""
    return outlook({}, {0x1009: compressed(rtf)})


@cache
def _signer() -> tuple[x509.Certificate, rsa.RSAPrivateKey]:
    key = rsa.generate_private_key(65537, 2048)
    name = x509.Name.from_rfc4514_string("CN=Duty Desk")
    since, until = datetime(2026, 1, 1, tzinfo=UTC), datetime(2036, 1, 1, tzinfo=UTC)
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, since, until)
    return builder.sign(key, hashes.SHA256()), key


def signed(content: bytes, *, opaque: bool) -> bytes:
    """An envelope that holds the content, in DER; or a MIME entity with the signature beside it."""
    builder = pkcs7.PKCS7SignatureBuilder().set_data(content)
    builder = builder.add_signer(*_signer(), hashes.SHA256())
    if opaque:
        return builder.sign(Encoding.DER, [pkcs7.PKCS7Options.Binary])
    signature = builder.sign(Encoding.DER, [pkcs7.PKCS7Options.DetachedSignature])
    return (
        b"Content-Type: multipart/signed; boundary=s\r\n\r\n--s\r\n%s\r\n--s\r\n%s\r\n--s--\r\n"
        % (content, entity(b"application/pkcs7-signature; name=smime.p7s", signature))
    )


def encrypted(content: bytes) -> bytes:
    """An envelope that only its recipient can open, in DER."""
    builder = pkcs7.PKCS7EnvelopeBuilder().set_data(content).add_recipient(_signer()[0])
    return builder.encrypt(Encoding.DER, [])


def entity(kind: bytes, data: bytes) -> bytes:
    """A MIME entity of this content type."""
    head = b"Content-Type: %s\r\nContent-Transfer-Encoding: base64\r\n\r\n" % kind
    return head + base64.encodebytes(data)


def mixed(*entities: bytes) -> bytes:
    """A MIME entity of several."""
    parts = b"".join(b"--m\r\n%s\r\n" % one for one in entities)
    return b"Content-Type: multipart/mixed; boundary=m\r\n\r\n%s--m--\r\n" % parts


def signed_eml(text: str, *, opaque: bool) -> bytes:
    """A signed message of plain text."""
    made = signed(entity(b"text/plain; charset=utf-8", text.encode()), opaque=opaque)
    kind = b"application/pkcs7-mime; smime-type=signed-data; name=smime.p7m"
    return HEAD + (entity(kind, made) if opaque else made)


def winmail(text: str, attachments: Mapping[str, bytes], inner: bytes = b"") -> bytes:
    """A winmail.dat with its text as RTF, its files, and perhaps another as an attached message."""
    rtf = compressed(rb"{\rtf1\ansi " + text.encode("cp1252") + b"}")
    named = struct.pack("<2H16x2L", 3, 0x8001, 1, 6) + "ab\0\0".encode("utf-16-le") + bytes(4)
    made = [
        b"\x78\x9f\x3e\x22\x01\x00",
        _attribute(1, 0x00069007, struct.pack("<2L", 1252, 0)),
        _attribute(1, 0x00018004, b"Home visit\0"),
        _attribute(1, 0x00069003, struct.pack("<L", 2) + named + _sized(0x102, 0x1009, rtf)),
    ]
    begins = _attribute(2, 0x00069002, bytes(14))
    for name, data in attachments.items():
        long_name = _sized(0x1F, 0x3707, f"{name}\0".encode("utf-16-le"))
        made += [begins, _attribute(2, 0x00018010, b"SHORT~1\0"), _attribute(2, 0x0006800F, data)]
        made.append(_attribute(2, 0x00069005, struct.pack("<L", 1) + long_name))
    if inner:
        message = _sized(0x0D, 0x3701, bytes(16) + inner)
        made += [begins, _attribute(2, 0x00069005, struct.pack("<L", 1) + message)]
    return b"".join(made)


def _attribute(level: int, name: int, data: bytes) -> bytes:
    head = struct.pack("<BLL", level, name, len(data))
    return head + data + struct.pack("<H", sum(data) % 0x10000)


def _sized(kind: int, name: int, data: bytes) -> bytes:
    return struct.pack("<2H2L", kind, name, 1, len(data)) + data + bytes(-len(data) % 4)
