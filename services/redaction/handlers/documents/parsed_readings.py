"""Readings that were parsed lately, each with what was computed from it.

Nothing here can be had without the reading's bytes, which only the vault gives. So every use is
still checked and logged, and none is possible once the case's key is destroyed.
"""

import hashlib
from collections.abc import Callable, Hashable
from typing import Any, cast
from weakref import WeakValueDictionary

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.serialising import from_bytes

_LIFETIME = 5 * MINUTE
_BYTES = 96 << 20
_BYTES_A_CHARACTER = 48  # of a reading's text, with the boxes of its words and the results
_FEWEST_BYTES = 64 << 10
_RESULTS = 48  # two states of a file for eight recipients


class _Parsed:
    """A reading and the results for it, which go when it goes."""

    def __init__(self, data: bytes) -> None:
        self.reading = from_bytes(data)
        self.results: Cache[Any] = Cache(None, _LIFETIME, _RESULTS)
        _BY_IDENTITY[id(self.reading)] = self

    def estimate_size(self) -> int:
        return max(_FEWEST_BYTES, len(self.reading.text) * _BYTES_A_CHARACTER)


class _Call:
    """A function with its arguments as a key, hashed once: they may be thousands of marks."""

    __slots__ = ("_hash", "_parts")

    def __init__(self, *parts: Hashable) -> None:
        self._parts, self._hash = parts, hash(parts)

    def __hash__(self) -> int:
        return self._hash

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _Call) and self._parts == other._parts


_PARSED: Cache[_Parsed] = Cache(None, _LIFETIME, _BYTES, _Parsed.estimate_size)
_BY_IDENTITY: WeakValueDictionary[int, _Parsed] = WeakValueDictionary()


def parse_reading(case: str, data: bytes) -> Reading:
    """The reading that these bytes hold. Equal bytes in one case are parsed once."""
    return _PARSED.get((case, hashlib.sha256(data).digest()), lambda: _Parsed(data)).reading


def compute_once[*Arguments, T](
    compute: Callable[[Reading, *Arguments], T], reading: Reading, *arguments: *Arguments
) -> T:
    """``compute(reading, *arguments)``, or the result of an earlier call with equal arguments.

    ``compute`` must be a module's function that uses nothing but its arguments, which are hashable.
    The result is shared and must not be changed.
    """
    parsed = _BY_IDENTITY.get(id(reading))
    if parsed is None:
        return compute(reading, *arguments)
    call = _Call(compute, arguments)
    return cast(T, parsed.results.get(call, lambda: compute(reading, *arguments)))
