"""Signed receipts: canonical JSON that anybody with the public key can check, offline.

A receipt is one canonical JSON object of ``fields``, ``format``, ``key`` (the signer's id) and
``signature``. The Ed25519 signature covers a label and the canonical object without the
signature. Layout: docs/formats/package.md.
"""

import base64
from collections.abc import Mapping

from cryptography.hazmat.primitives.asymmetric.ed25519 import (
    Ed25519PrivateKey,
    Ed25519PublicKey,
)

from shared.crypto.framing import Json, canonical_json, parse_canonical_object
from shared.crypto.keys import is_signed, signing_key_id
from shared.crypto.notes import decode_base64
from shared.domain.errors import Corrupt, Invalid

FORMAT = "lockgate-receipt/1"
BIGGEST_RECEIPT = 64 * 1024


def sign_receipt(key: Ed25519PrivateKey, fields: Mapping[str, Json]) -> bytes:
    """The receipt of ``fields``; raises Invalid ``json-value`` or ``receipt-size``."""
    unsigned: dict[str, Json] = {
        "fields": dict(fields),
        "format": FORMAT,
        "key": signing_key_id(key.public_key()),
    }
    signature = base64.b64encode(key.sign(_signed_bytes(unsigned))).decode()
    receipt = canonical_json({**unsigned, "signature": signature})
    if len(receipt) > BIGGEST_RECEIPT:
        raise Invalid("receipt-size", "A receipt has at most 64 KiB.", size=len(receipt))
    return receipt


def verify_receipt(public: Ed25519PublicKey, receipt: bytes) -> dict[str, Json]:
    """The fields, once the signature holds; raises Corrupt ``receipt-corrupt`` otherwise."""
    unsigned = _parse(receipt)
    signature = unsigned.pop("signature", None)
    fields = unsigned.get("fields")
    if (
        unsigned.keys() != {"fields", "format", "key"}
        or unsigned["format"] != FORMAT
        or unsigned["key"] != signing_key_id(public)
        or not isinstance(fields, dict)
        or not isinstance(signature, str)
        or not is_signed(public, decode_base64(signature), _signed_bytes(unsigned))
    ):
        raise _corrupt()
    return fields


def _parse(receipt: bytes) -> dict[str, Json]:
    try:
        return parse_canonical_object(receipt, BIGGEST_RECEIPT)
    except Corrupt as error:
        raise _corrupt() from error


def _signed_bytes(unsigned: dict[str, Json]) -> bytes:
    return f"{FORMAT}\n".encode() + canonical_json(unsigned)


def _corrupt() -> Corrupt:
    return Corrupt("receipt-corrupt", "The receipt is not whole or not signed by this key.")
