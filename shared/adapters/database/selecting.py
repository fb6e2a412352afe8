"""Runs a query of a unit of work; on SQLite, a short one goes straight to the driver.

There SQLAlchemy's execution costs several times what the query does. It still writes the SQL and
converts the values, and its errors and its ``before_cursor_execute`` listeners work as ever.
"""

import sqlite3
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from sqlalchemy import Connection, Select
from sqlalchemy.dialects import sqlite
from sqlalchemy.exc import DBAPIError

_DIALECT = sqlite.dialect()
_MOST_VALUES = 40  # each length of a list is a statement of its own
_Convert = Callable[[Any], Any]


@dataclass(frozen=True, slots=True)
class _Slot:
    """Stands for the value with a ``name``, or for the one ``at`` a place in its list."""

    name: str
    at: int | None
    convert: _Convert | None

    def fill(self, values: Mapping[str, Any]) -> Any:
        value = values[self.name] if self.at is None else values[self.name][self.at]
        return self.convert(value) if self.convert else value


@dataclass(frozen=True, slots=True)
class _Prepared:
    sql: str
    parameters: Sequence[Any]
    readers: Sequence[tuple[int, _Convert]]


def select_rows(
    connection: Connection, statement: Select[Any], values: Mapping[str, Any]
) -> Sequence[Sequence[Any]]:
    """All rows of a statement that is built once. A list among the values is for an ``IN``."""
    sizes = [(name, len(one) if isinstance(one, list) else None) for name, one in values.items()]
    if connection.dialect.name != "sqlite" or sum(n or 0 for _, n in sizes) > _MOST_VALUES:
        return connection.execute(statement, values).all()
    prepared = _prepare(statement, tuple(sizes))
    given = tuple(one.fill(values) if type(one) is _Slot else one for one in prepared.parameters)
    for listener in connection.engine.dispatch.before_cursor_execute:
        listener(connection, None, prepared.sql, given, None, False)  # noqa: FBT003
    driver: Any = connection.connection.dbapi_connection
    try:
        rows: list[Any] = driver.execute(prepared.sql, given).fetchall()
    except sqlite3.Error as error:
        raise DBAPIError.instance(prepared.sql, None, error, sqlite3.Error) from error
    if prepared.readers:
        rows = list(map(list, rows))
        for row in rows:
            for place, read in prepared.readers:
                row[place] = read(row[place])
    return rows


@lru_cache(2048)
def _prepare(statement: Select[Any], sizes: tuple[tuple[str, int | None], ...]) -> _Prepared:
    compiled: Any = statement.compile(dialect=_DIALECT)
    slots: dict[str, Any] = {}
    for name, size in sizes:
        convert = compiled.binds[name].type.dialect_impl(_DIALECT).bind_processor(_DIALECT)
        listed = [_Slot(name, at, convert) for at in range(size or 0)]
        slots[name] = _Slot(name, None, convert) if size is None else listed
    expanded = compiled.construct_expanded_state(slots)
    types = (one.type.dialect_impl(_DIALECT) for one in statement.selected_columns)
    readers = enumerate(one.result_processor(_DIALECT, None) for one in types)
    return _Prepared(
        expanded.statement,
        expanded.positional_parameters,
        [(place, read) for place, read in readers if read],
    )
