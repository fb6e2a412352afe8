"""Reading the services' tables, on SQLite files or PostgreSQL schemas, without writing a byte."""

import sqlite3
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, ExitStack, contextmanager
from dataclasses import dataclass
from functools import cache, partial
from pathlib import Path
from typing import Any
from urllib.parse import quote

import psycopg
from psycopg import sql

from services.storage.fsck.layout import Table
from services.storage.fsck.public import UnreadableError

__all__ = ["Row", "Rows", "Tables", "UnreadableError", "open_tables"]

Row = Mapping[str, Any]
Rows = Callable[[Table], Iterator[Row]]
"""All rows of a table in the order of its id; none if its service has no database here."""
_COLUMNS = (
    "SELECT attname FROM pg_attribute"
    " WHERE attrelid = to_regclass(quote_ident(%s) || '.' || quote_ident(%s))"
)


@dataclass(frozen=True, slots=True)
class Tables:
    """The databases of an installation.

    Within ``snapshot()`` tables are read as they were at one moment, whatever is written
    meanwhile: on PostgreSQL all of them, on SQLite those of one service.
    """

    snapshot: Callable[[], AbstractContextManager[Rows]]

    def __call__(self, table: Table) -> Iterator[Row]:
        """One table as it is now."""
        with self.snapshot() as rows:
            yield from rows(table)


def open_tables(url: str) -> Tables:
    """A reader for a database URL: ``sqlite:///FOLDER`` or ``postgresql+psycopg://…``.

    Raises UnreadableError for a URL of another kind.
    """
    if url.startswith("sqlite:///"):
        return Tables(partial(_sqlite, Path(url.removeprefix("sqlite:///"))))
    if url.startswith(("postgresql+psycopg://", "postgresql://")):
        return Tables(partial(_postgresql, url.replace("+psycopg", "", 1)))
    raise UnreadableError("use sqlite:///FOLDER or postgresql+psycopg://HOST/NAME")


@contextmanager
def _sqlite(folder: Path) -> Iterator[Rows]:
    """Reads ``FOLDER/<service>.sqlite3``, each opened read-only, in one transaction each."""

    @cache
    def connect(file: Path) -> sqlite3.Connection:
        connection = sqlite3.connect(f"file:{quote(str(file))}?mode=ro", uri=True)
        opened.callback(connection.close)
        connection.text_factory = _text
        connection.execute("PRAGMA query_only=ON")
        connection.execute("BEGIN")
        return connection

    def rows(table: Table) -> Iterator[Row]:
        file = folder / f"{table.service}.sqlite3"
        if not file.exists():
            return
        try:
            names = table.columns
            if table.optional:
                listed = connect(file).execute(
                    "SELECT name FROM pragma_table_info(?)", (table.name,)
                )
                names = _keep_present(table, listed)
            columns = ", ".join(f'"{column}"' for column in names)
            query = f'SELECT {columns} FROM "{table.name}" ORDER BY "id"'  # noqa: S608 - fixed names
            yield from _name_values(table, names, connect(file).execute(query) if names else ())
        except sqlite3.Error as error:
            raise _unreadable(table) from error

    with ExitStack() as opened:
        yield rows


@contextmanager
def _postgresql(dsn: str) -> Iterator[Rows]:
    """Reads ``<service>.<table>``, in one read-only transaction."""

    @cache
    def connect() -> psycopg.Connection[Any]:
        connection = psycopg.connect(dsn)
        opened.callback(connection.close)
        connection.read_only = True
        connection.isolation_level = psycopg.IsolationLevel.REPEATABLE_READ
        return connection

    def rows(table: Table) -> Iterator[Row]:
        try:
            names = table.columns if _has_schema(connect(), table.service) else ()
            if names and table.optional:
                names = _keep_present(
                    table, connect().execute(_COLUMNS, (table.service, table.name))
                )
            if names:
                query = sql.SQL('SELECT {columns} FROM {table} ORDER BY "id" COLLATE "C"').format(
                    columns=sql.SQL(", ").join(map(sql.Identifier, names)),
                    table=sql.Identifier(table.service, table.name),
                )
                with connect().cursor(name=f"{table.service}_{table.name}") as cursor:
                    yield from _name_values(table, names, cursor.execute(query))
        except psycopg.Error as error:
            raise _unreadable(table) from error

    with ExitStack() as opened:
        yield rows


def _keep_present(table: Table, listed: Iterable[Sequence[Any]]) -> tuple[str, ...]:
    present = {row[0] for row in listed}
    return tuple(one for one in table.columns if one in present)


def _name_values(
    table: Table, names: Sequence[str], rows: Iterable[Sequence[Any]]
) -> Iterator[Row]:
    absent = dict.fromkeys(table.columns)
    return (absent | dict(zip(names, row, strict=True)) for row in rows)


def _has_schema(connection: psycopg.Connection[Any], service: str) -> bool:
    found = connection.execute(
        "SELECT 1 FROM information_schema.schemata WHERE schema_name = %s", (service,)
    )
    return found.fetchone() is not None


def _unreadable(table: Table) -> UnreadableError:
    return UnreadableError(f"table {table.service}.{table.name} cannot be read")


def _text(stored: bytes) -> str:
    """Text as it stands; damaged text must be found to differ, not stop the reading."""
    return stored.decode(errors="backslashreplace")
