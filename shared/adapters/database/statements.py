"""The SQL of a unit of work, built once for each table and shape and then only given values.

Building a statement costs several times what running it does, so nothing is built twice.
"""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from sqlalchemy import (
    ARRAY,
    Delete,
    Select,
    Table,
    Update,
    any_,
    bindparam,
    delete,
    func,
    insert,
    literal_column,
    select,
    update,
)
from sqlalchemy.dialects import postgresql, sqlite

from shared.adapters.tables import RecordTable
from shared.ports.unit_of_work import StartsWith

KEY = "lockgate_key"
REVISION = "lockgate_revision"
_LIMIT = "lockgate_limit"
_SKIP = "lockgate_skip"
_SHAPES = 1024
_LAST_CHARACTER = "char(1114111)"

Shape = tuple[tuple[str, str], ...]
"""Which columns are matched, and how: ``is`` nothing, ``in`` several, ``starts`` or ``equals``."""


def _insert_for(dialect: str) -> Any:
    """The insert of this database, which knows about conflicts."""
    return sqlite.insert if dialect == "sqlite" else postgresql.insert


@lru_cache(_SHAPES)
def new_insert(table: Table, dialect: str) -> Any:
    """Insert a row unless a unique key is taken."""
    return _insert_for(dialect)(table).on_conflict_do_nothing()


@lru_cache(_SHAPES)
def plain_insert(table: Table) -> Any:
    """Insert rows; a taken key is an error."""
    return insert(table)


@lru_cache(_SHAPES)
def removing(table: Table, key: str) -> Delete:
    """Delete the row whose key is ``KEY``."""
    return delete(table).where(table.c[key] == bindparam(KEY))


@lru_cache(_SHAPES)
def removing_and_returning(table: Table, key: str, *columns: str) -> Any:
    """Delete the row whose key is ``KEY``; answers these of its columns."""
    return removing(table, key).returning(*(table.c[name] for name in columns))


@lru_cache(_SHAPES)
def renewing(tokens: Table, dialect: str) -> Any:
    """Insert change tokens, in place of any with the same ids."""
    new = _insert_for(dialect)(tokens)
    return new.on_conflict_do_update(
        index_elements=[tokens.c.id], set_={"token": new.excluded.token}
    )


@lru_cache(_SHAPES)
def handled(inbox: Table) -> Select[Any]:
    """Whether the event ``event`` took effect on the queue ``on``."""
    return select(inbox.c.id).where(
        inbox.c.id == bindparam("event"), inbox.c.queue == bindparam("on")
    )


@lru_cache(_SHAPES)
def handling(inbox: Table, dialect: str) -> Any:
    """Note that events take effect; answers the ids of those that had not before."""
    return new_insert(inbox, dialect).returning(inbox.c.id)


@lru_cache(_SHAPES)
def next_number(sequences: Table, dialect: str) -> Any:
    """Count the events of the aggregate ``aggregate`` on; ``last`` is 1, the first number."""
    insert_new = _insert_for(dialect)(sequences)
    return insert_new.on_conflict_do_update(
        index_elements=[sequences.c.aggregate], set_={"last": sequences.c.last + 1}
    ).returning(sequences.c.last)


@lru_cache(_SHAPES)
def saving(table: Table, key: str, *, versioned: bool) -> Update:
    """Replace the row whose key is ``KEY``, at ``REVISION`` if it has revisions."""
    statement = update(table).where(table.c[key] == bindparam(KEY))
    if versioned:
        statement = statement.where(table.c.revision == bindparam(REVISION))
    return statement


def matching(
    table: RecordTable,
    equals: Mapping[str, Any],
    order: tuple[str, ...] = (),
    *,
    dialect: str,
    descending: bool = False,
    limit: int = 0,
    skip: int = 0,
) -> tuple[Select[Any], dict[str, Any]]:
    """The rows whose columns have these values, and what to run it with.

    In the order of ``order``, then of the key, without the first ``skip`` of them.
    """
    shape, values = _shape(table, equals)
    found = _matching(
        table.table,
        shape,
        (*order, table.record.key),
        dialect,
        descending=descending,
        limited=bool(limit),
        skipping=bool(skip),
    )
    if limit:
        values[_LIMIT] = limit
    if skip:
        values[_SKIP] = skip
    return found, values


@lru_cache(_SHAPES)
def _matching(
    table: Table,
    shape: Shape,
    order: tuple[str, ...],
    dialect: str,
    *,
    descending: bool,
    limited: bool,
    skipping: bool,
) -> Select[Any]:
    columns = [table.c[name] for name in order]
    query = (
        select(table)
        .where(*_where(table, shape, dialect))
        .order_by(*[column.desc() if descending else column.asc() for column in columns])
    )
    if limited:
        query = query.limit(bindparam(_LIMIT))
    return query.offset(bindparam(_SKIP)) if skipping else query


def tallying(
    table: RecordTable, by: tuple[str, ...], equals: Mapping[str, Any], *, dialect: str
) -> tuple[Select[Any], dict[str, Any]]:
    """How many rows have these values, for each combination of ``by``, and what to run it with."""
    shape, values = _shape(table, equals)
    return _tallying(table.table, by, shape, dialect), values


@lru_cache(_SHAPES)
def _tallying(table: Table, by: tuple[str, ...], shape: Shape, dialect: str) -> Select[Any]:
    columns = [table.c[name] for name in by]
    counted = (
        select(*columns, func.count()).select_from(table).where(*_where(table, shape, dialect))
    )
    return counted.group_by(*columns)


def concatenating(
    table: RecordTable, field: str, by: tuple[str, ...], equals: Mapping[str, Any], *, dialect: str
) -> tuple[Select[Any], dict[str, Any]]:
    """Return ``tallying`` with the rows' values of one column, joined, in place of their number."""
    shape, values = _shape(table, equals)
    return _concatenating(table.table, field, by, shape, dialect), values


@lru_cache(_SHAPES)
def _concatenating(
    table: Table, field: str, by: tuple[str, ...], shape: Shape, dialect: str
) -> Select[Any]:
    columns = [table.c[name] for name in by]
    aggregate = func.group_concat if dialect == "sqlite" else func.string_agg
    joined = func.coalesce(aggregate(table.c[field], literal_column("','")), literal_column("''"))
    return select(*columns, joined).where(*_where(table, shape, dialect)).group_by(*columns)


def _shape(table: RecordTable, equals: Mapping[str, Any]) -> tuple[Shape, dict[str, Any]]:
    shape, values = list[tuple[str, str]](), dict[str, Any]()
    for name, value in equals.items():
        if isinstance(value, (tuple, list, set, frozenset)):
            shape.append((name, "in"))
            values[name] = [table.value(name, item) for item in value]
        elif isinstance(value, StartsWith):
            shape.append((name, "starts"))
            values[name] = table.value(name, value.prefix)
        elif value is None:
            table.value(name, value)
            shape.append((name, "is"))
        else:
            shape.append((name, "equals"))
            values[name] = table.value(name, value)
    return tuple(shape), values


def _where(table: Table, shape: Shape, dialect: str) -> list[Any]:
    """The conditions. PostgreSQL takes several values as one, and plans for any number at once."""
    found = list[Any]()
    for name, how in shape:
        column = table.c[name]
        if how == "is":
            found.append(column.is_(None))
        elif how == "in" and dialect == "postgresql":
            found.append(column == any_(bindparam(name, type_=ARRAY(column.type))))
        elif how == "in":
            found.append(column.in_(bindparam(name, expanding=True)))
        elif how == "starts" and dialect == "postgresql":  # where a range would follow the locale
            found.append(func.starts_with(column, bindparam(name, type_=column.type)))
        elif how == "starts":  # SQLite's LIKE ignores case, and uses no index
            prefix = bindparam(name, type_=column.type)
            found.append(column.between(prefix, prefix.concat(literal_column(_LAST_CHARACTER))))
        else:
            found.append(column == bindparam(name))
    return found
