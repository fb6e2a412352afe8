"""New databases for tests that each want one."""

from __future__ import annotations

from sqlalchemy import Engine, MetaData

from shared.adapters.db import create_all, writing

_STATEMENTS: dict[MetaData, list[str]] = {}
_MADE = "SELECT sql FROM sqlite_master WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite_%'"


def make_tables(engine: Engine, room: str, metadata: MetaData) -> None:
    """As ``create_all``; an empty SQLite file gets the statements that made the first one."""
    if engine.dialect.name != "sqlite" or _made(engine):
        create_all(engine, room, metadata)
    elif metadata in _STATEMENTS:
        with writing(engine) as connection:
            for statement in _STATEMENTS[metadata]:
                connection.exec_driver_sql(statement)
    else:
        create_all(engine, room, metadata)
        _STATEMENTS[metadata] = _made(engine)


def _made(engine: Engine) -> list[str]:
    with engine.connect() as connection:
        return list(connection.exec_driver_sql(_MADE).scalars())
