"""A published log that grows or is altered."""

import sqlite3
from contextlib import closing
from pathlib import Path

from services.storage.fsck import public
from services.storage.fsck.public import LogKey, reader, verify_public
from services.storage.transparency import tiles
from shared.ports.vault import LogEntry
from tests.builders.storage.room import Room


def grow(room: Room, size: int) -> None:
    """Append, in one transaction, until the log has so many entries."""
    with room.units() as uow:
        start = tiles.log_size(uow)
        entries = [LogEntry(f"e-{n}", "test.entry", "case-1", {"n": n}) for n in range(start, size)]
        room.log.append_many(uow, entries)
        uow.commit()


def verified(room: Room, folder: Path, *held: str) -> public.LogAccount:
    """What the verifier says of a folder."""
    key = LogKey.parse(room.log.signer.verifier.to_text())
    return verify_public(reader(str(folder)), key, held)


def change(room: Room, statement: str) -> None:
    """Do something to the database as its owner could."""
    with closing(sqlite3.connect(str(room.engine.url.database))) as database, database:
        database.execute(statement)
