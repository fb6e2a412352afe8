"""Watches what a view does with its query: which names it reads, and which values it knows."""

import linecache
import re
import sys
from collections import ChainMap
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from enum import EnumType
from types import FrameType
from typing import Any

from werkzeug.datastructures import ImmutableMultiDict

_READ_MODULES = {"services", "shared", "tests", "enum"}


@dataclass(slots=True)
class QueryUse:
    """Of one request: the names looked up, and by name the values that were compared with theirs.

    ``is_whole`` says that the query was also read as a whole, so that any name may have mattered.
    """

    names: set[str] = field(default_factory=set)
    compared: set[tuple[str, str]] = field(default_factory=set)
    is_whole: bool = False


class WatchedQuery(ImmutableMultiDict):
    """Stands in for ``request.args``, and notes its use in ``use``."""

    use: QueryUse

    def __getitem__(self, name: str) -> str:
        self.use.names.add(name)
        return _WatchedValue.wrap(super().__getitem__(name), name, self.use)

    def __contains__(self, name: str) -> bool:
        self.use.names.add(name)
        return super().__contains__(name)

    def getlist(self, name: str, *more: Any, **named: Any) -> list[Any]:
        """Every value of a name."""
        self.use.names.add(name)
        values = super().getlist(name, *more, **named)
        return [_WatchedValue.wrap(v, name, self.use) if type(v) is str else v for v in values]

    def __getattribute__(self, name: str) -> Any:
        if name in {"items", "keys", "lists", "values", "listvalues"}:
            self.use.is_whole = True
        return super().__getattribute__(name)

    def __iter__(self) -> Iterator[str]:
        self.use.is_whole = True
        return super().__iter__()

    def __len__(self) -> int:
        self.use.is_whole = True
        return super().__len__()


class _WatchedValue(str):  # noqa: SLOT000 - a subclass of str cannot have slots with values
    name: str
    use: QueryUse

    @classmethod
    def wrap(cls, value: str, name: str, use: QueryUse) -> _WatchedValue:
        made = cls(value)
        made.name, made.use = name, use
        return made

    def __eq__(self, other: object) -> bool:
        if isinstance(other, str):
            self.use.compared.add((self.name, "".join(other)))
        return super().__eq__(other)

    def __ne__(self, other: object) -> bool:
        return self.__eq__(other) is not True

    def __hash__(self) -> int:
        self.use.compared |= {(self.name, one) for one in _list_keys(sys._getframe(1), self.name)}
        return super().__hash__()

    def __str__(self) -> str:
        return self  # marshmallow calls str() on every text

    def __reduce__(self) -> tuple[Any, ...]:
        return str, ("".join(self),)

    def strip(self, *chars: Any) -> str:
        return self.wrap(super().strip(*chars), self.name, self.use)

    def lower(self) -> str:
        return self.wrap(super().lower(), self.name, self.use)


def _list_keys(frame: FrameType, name: str) -> Iterator[str]:
    """The keys of the sets, mappings and enums in the line of code that looks a value up."""
    if frame.f_globals.get("__name__", "").partition(".")[0] not in _READ_MODULES:
        return
    line = linecache.getline(frame.f_code.co_filename, frame.f_lineno)
    for literal in re.findall(r"\{[^{}]*\}", line):
        yield from re.findall(r'"([^"]+)"', literal)
    for word in re.findall(r"\w+", line):
        named = ChainMap(frame.f_locals, frame.f_globals).get(word)
        if isinstance(named, EnumType):
            named = {one.value for one in named}
        if (
            isinstance(named, set | frozenset | Mapping) and name not in named
        ):  # or it is the query itself
            yield from ("".join(one) for one in named if isinstance(one, str))
