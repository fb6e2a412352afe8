"""The words of many rules, looked for in one pass over a text.

Each module names the words its rules begin from; ``standing`` answers with where they stand. The
pass is made once a text, whoever asks first, and nothing of it is held when detection has ended.
"""

from array import array
from collections.abc import Iterator, Mapping
from functools import cache, lru_cache
from typing import Any

from services.redaction.detectors.text.windows import automaton, forget

# Where a watched word begins and ends, and what it is watched for.
Standing = tuple[int, int, Any]
# The same as three columns: a long text has a place every few letters, and a tuple is 130 bytes.
_Columns = tuple["array[int]", "array[int]", list[Any]]

_SETS: dict[str, Mapping[str, Any]] = {}


def watch(name: str, words: Mapping[str, Any]) -> None:
    """Has a set of words in small letters looked for; each comes with its value."""
    _SETS[name] = words
    _together.cache_clear()
    _seen.cache_clear()


def standing(name: str, low: str) -> Iterator[Standing]:
    """Where the words of a set stand in a text in small letters, inside other words too.

    In the order of their ends; of those that end together, the longest first.
    """
    return zip(*_seen(low)[name], strict=True)


def finished() -> None:
    """Nobody will ask about these texts again."""
    _seen.cache_clear()
    forget()


@cache
def _together() -> Any:
    keys: dict[str, list[tuple[str, Any]]] = {}
    for name, held in _SETS.items():
        for word, value in held.items():
            keys.setdefault(word, []).append((name, value))
    return automaton(keys)


@lru_cache(maxsize=64)  # a text, as a poor scan meant it, and the places read again
def _seen(low: str) -> dict[str, _Columns]:
    found: dict[str, _Columns] = {name: (array("I"), array("I"), []) for name in _SETS}
    for last, (size, sets) in _together().iter(low):
        for name, value in sets:
            starts, ends, values = found[name]
            starts.append(last + 1 - size)
            ends.append(last + 1)
            values.append(value)
    return found
