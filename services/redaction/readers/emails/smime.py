"""What a signed S/MIME envelope holds (RFC 5652). The signature is not checked."""

from collections.abc import Iterator
from typing import NamedTuple

from shared.ports.program import ProgramRefusal

_SIGNED_DATA = bytes.fromhex("2a864886f70d010702")
_ENCRYPTED = tuple(
    map(bytes.fromhex, ("2a864886f70d010703", "2a864886f70d010706", "2a864886f70d0109100117"))
)
_CONSTRUCTED, _LONG = 0x20, 0x80
_MAX_DEPTH = 30
_HEAD = 32  # bytes within which an envelope says of which kind it is


class _Value(NamedTuple):
    """One value in BER: where its content lies, and where the next value begins."""

    constructed: bool
    start: int
    end: int
    after: int


def is_encrypted(data: bytes) -> bool:
    """Whether an envelope says that it is encrypted."""
    return any(kind in data[:_HEAD] for kind in _ENCRYPTED)


def signed_content(data: bytes) -> bytes | None:
    """What was signed; None for another kind of envelope, a damaged one, or a signature alone."""
    if _SIGNED_DATA not in data[:_HEAD]:
        return None
    try:
        value = _value(data, 0, 0)
        for place in (1, 0, 2, 1):  # content, SignedData, encapContentInfo, eContent
            value = list(_inside(data, value, 0))[place]
        return b"".join(_octets(data, value, 0))
    except IndexError:
        return None


def _value(data: bytes, at: int, depth: int) -> _Value:
    if depth > _MAX_DEPTH:
        raise ProgramRefusal("file-too-deep")
    constructed, length, start = bool(data[at] & _CONSTRUCTED), data[at + 1], at + 2
    if length == _LONG:  # written as a stream: it goes on until two zeros
        end = start
        while data[end : end + 2] != b"\0\0":
            end = _value(data, end, depth + 1).after
        return _Value(constructed, start, end, end + 2)
    if length > _LONG:
        start += length - _LONG
        length = int.from_bytes(data[at + 2 : start], "big")
    if start + length > len(data):
        raise IndexError(start)
    return _Value(constructed, start, start + length, start + length)


def _inside(data: bytes, outer: _Value, depth: int) -> Iterator[_Value]:
    at = outer.start
    while at < outer.end:
        inner = _value(data, at, depth + 1)
        yield inner
        at = inner.after


def _octets(data: bytes, value: _Value, depth: int) -> Iterator[bytes]:
    """A string of bytes, which may come in pieces."""
    if not value.constructed:
        yield data[value.start : value.end]
        return
    for inner in _inside(data, value, depth):
        yield from _octets(data, inner, depth + 1)
