"""What a signed S/MIME envelope holds (RFC 5652). The signature is not checked."""

from typing import Any

from asn1crypto.core import OctetString, SequenceOf, Void

_ENCRYPTED = frozenset(("enveloped_data", "encrypted_data", "authenticated_enveloped_data"))
_DAMAGED = (ValueError, TypeError, KeyError)
"""What asn1crypto raises for a damaged value, as late as when the value is used."""


class _Pieces(SequenceOf):  # type: ignore[misc]
    _child_spec = OctetString


def is_encrypted(data: bytes) -> bool:
    """Whether an envelope says that it is encrypted."""
    try:
        return _load(data)["content_type"].native in _ENCRYPTED
    except _DAMAGED:
        return False


def signed_content(data: bytes) -> bytes | None:
    """What was signed; None for another kind of envelope, a damaged one, or a signature alone."""
    try:
        envelope = _load(data)
        if envelope["content_type"].native != "signed_data":
            return None
        content = envelope["content"]["encap_content_info"]["content"]
        if isinstance(content, Void):
            return None
        # Outlook writes it in small pieces, which asn1crypto would join in quadratic time.
        is_in_pieces = content.method == 1
        pieces = _Pieces(contents=content.contents) if is_in_pieces else [content]
        return b"".join(map(bytes, pieces))
    except _DAMAGED:
        return None


def _load(data: bytes) -> Any:
    from asn1crypto.cms import ContentInfo  # noqa: PLC0415 - slow to load, and most mail needs none

    return ContentInfo.load(data)
