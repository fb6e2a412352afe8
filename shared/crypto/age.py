"""Encrypts a stream to one X25519 recipient in the age format (c2sp.org/age). Never decrypts."""

import base64
import hmac
import re
import secrets
from collections.abc import Iterable, Iterator

from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

from shared.domain.errors import Invalid

_CHUNK = 1 << 16
_VERSION = b"age-encryption.org/v1"
_BECH32 = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"
_GENERATOR = (0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3)
_EXPANDED_PREFIX = (3, 3, 3, 0, 1, 7, 5)  # "age", as BIP 173 feeds it to the checksum
_RECIPIENT = re.compile(f"age1[{_BECH32}]{{51}}[qs][{_BECH32}]{{6}}")


def parse_recipient(untrusted_text: str) -> X25519PublicKey:
    """The key of an ``age1…`` line. Raises Invalid ``age-recipient``, also for a typing error."""
    refusal = Invalid(
        "age-recipient",
        "Enter the public key exactly as age-keygen printed it: 62 characters that begin with age1",
    )
    if not _RECIPIENT.fullmatch(untrusted_text):
        raise refusal
    digits = [_BECH32.index(letter) for letter in untrusted_text[4:]]
    if _compute_checksum([*_EXPANDED_PREFIX, *digits]) != 1:
        raise refusal
    bits = "".join(f"{digit:05b}" for digit in digits)
    key = X25519PublicKey.from_public_bytes(int(bits[:256], 2).to_bytes(32))
    try:
        X25519PrivateKey.generate().exchange(key)
    except ValueError as error:  # a point of low order, for which anybody could decrypt
        raise refusal from error
    return key


def encrypt_stream(recipient: X25519PublicKey, pieces: Iterable[bytes]) -> Iterator[bytes]:
    """The age file of these bytes, under a fresh file key."""
    file_key, nonce = secrets.token_bytes(16), secrets.token_bytes(16)
    yield _build_header(recipient, file_key) + nonce
    cipher = ChaCha20Poly1305(_derive_key(file_key, nonce, b"payload"))
    held, counter = bytearray(), 0
    for piece in pieces:
        held += piece
        while len(held) > _CHUNK:  # a full chunk may be the last, which is marked
            yield cipher.encrypt(counter.to_bytes(11) + b"\0", held[:_CHUNK], None)
            del held[:_CHUNK]
            counter += 1
    yield cipher.encrypt(counter.to_bytes(11) + b"\1", held, None)


def _build_header(recipient: X25519PublicKey, file_key: bytes) -> bytes:
    ephemeral = X25519PrivateKey.generate()
    share = ephemeral.public_key().public_bytes_raw()
    salt = share + recipient.public_bytes_raw()
    wrapping = _derive_key(ephemeral.exchange(recipient), salt, _VERSION + b"/X25519")
    wrapped = ChaCha20Poly1305(wrapping).encrypt(bytes(12), file_key, None)
    header = b"%b\n-> X25519 %b\n%b\n---" % (_VERSION, _encode(share), _encode(wrapped))
    mac = hmac.digest(_derive_key(file_key, b"", b"header"), header, "sha256")
    return b"%b %b\n" % (header, _encode(mac))


def _derive_key(secret: bytes, salt: bytes, info: bytes) -> bytes:
    return HKDF(SHA256(), 32, salt, info).derive(secret)


def _encode(data: bytes) -> bytes:
    return base64.b64encode(data).rstrip(b"=")


def _compute_checksum(digits: Iterable[int]) -> int:
    check = 1
    for digit in digits:
        top, check = check >> 25, (check & 0x1FFFFFF) << 5 ^ digit
        for bit, term in enumerate(_GENERATOR):
            check ^= term * (top >> bit & 1)
    return check
