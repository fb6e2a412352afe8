"""New databases for tests that each want one."""

from pathlib import Path
from typing import Any

from sqlalchemy import Engine, MetaData, event

from shared.adapters.database.engines import create_all

_EMPTY: dict[MetaData, bytes] = {}


class _CompiledStatements(dict):
    """SQLAlchemy's cache for all SQLite engines; its own keys begin with one engine's dialect."""

    def get(self, key: tuple[Any, ...]) -> Any:
        return super().get(key[1:])

    def __setitem__(self, key: tuple[Any, ...], compiled: Any) -> None:
        super().__setitem__(key[1:], compiled)


_COMPILED = _CompiledStatements()


def make_tables(engine: Engine, room: str, metadata: MetaData) -> None:
    """As ``create_all``; a new SQLite file is a copy of the first one with these tables.

    It does not wait for the disk, which only a power cut would show.
    """
    if engine.dialect.name != "sqlite":
        create_all(engine, room, metadata)
        return
    engine.update_execution_options(compiled_cache=_COMPILED)
    event.listen(engine, "connect", lambda opened, _: opened.execute("PRAGMA synchronous=OFF"))
    file = Path(engine.url.database)
    if file.stat().st_size:
        create_all(engine, room, metadata)
    elif metadata in _EMPTY:
        file.write_bytes(_EMPTY[metadata])
    else:
        create_all(engine, room, metadata)
        engine.dispose()  # the last connection writes the log into the file
        _EMPTY[metadata] = file.read_bytes()
