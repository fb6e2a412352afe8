"""The size and the key of a sealed object, and the file of a key without protection."""

from shared.crypto import stream
from shared.crypto.recipient_keys import NONE, _layout
from shared.crypto.recipients import RecipientSecret
from shared.crypto.sealed import HEADER_SIZE, Header


def sealed_object_size(size: int) -> int:
    """Bytes that an object of ``size`` bytes takes when sealed."""
    return HEADER_SIZE + stream.sealed_size(size)


def read_key_id(header: bytes) -> str:
    """Which case key opens the object whose first 168 bytes are given."""
    return Header.parse(header).key_id


def bare(secret: RecipientSecret) -> bytes:
    """The file of a key without protection: whoever has the file has the key."""
    return _layout(secret.public, NONE, secret.raw)
