"""A data folder for `fsck` to account for."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from services.storage.fsck import layout
from services.storage.fsck.account import Account, account
from services.storage.fsck.stores import Receivers, folder_blobs
from services.storage.fsck.tables import open_tables
from tests.builders.storage.room import ACTOR, Room, context, sqlite_url

OWN = ("intake", "redaction", "notification")


class World:
    """Storage as it writes itself, and the other services' tables made by hand, on one machine."""

    def __init__(self, base: Path) -> None:
        self.base = base
        self.databases = base / "database"
        self.room = Room(sqlite_url(self.databases))
        self.room.hear("case.opened", reference="CSPR-2026-001")
        self.room.vault.create_case("case-1")
        self.room.grant("mem-1", "per-1")
        for service in OWN:
            with closing(sqlite3.connect(self.databases / f"{service}.sqlite3")) as database:
                for table in layout.TABLES:
                    if table.service == service:
                        columns = ", ".join(f'"{column}"' for column in table.columns)
                        database.execute(f'CREATE TABLE "{table.name}" ({columns})')
        for number in (1, 2):
            self.document(f"doc-{number}")
        self.put(layout.DELIVERY, "del-1", "email", "case-1", "rel", "t", "per-1", "delivered", 1)
        self.put(layout.DELIVERY, "del-2", "panel-pack", "case-1", "pack-1", "", "", "delivered", 1)
        self.put(layout.PACK, "pack-1", "case-1", "dec-1", 1, "", "received")
        self.hear_everything()
        self.write_blobs()

    def hear_everything(self) -> None:
        """Let every event of storage take effect where it must."""
        with closing(sqlite3.connect(self.databases / "storage.sqlite3")) as database:
            events = list(database.execute("SELECT id, type FROM event_outbox"))
        for event, kind in events:
            for queue in layout.ROUTES[kind]:
                service = queue.partition(".")[0]
                self.sql(service, "INSERT INTO event_inbox VALUES (?, ?)", event, queue)

    def document(self, name: str) -> None:
        """A document that went all the way: accepted, sealed, reviewed, redacted, released."""
        data = f"original of {name}".encode()
        place = context(document=name)
        sealed = self.room.vault.seal(f"orig-{name}", place, [data], ACTOR)
        self.put(layout.DOCUMENT, name, "case-1", 1, sealed.object, sealed.sha256, sealed.size,
                 "accepted", f"upl-{name}")  # fmt: skip
        self.put(layout.REVIEW, name, "case-1", 1, sealed.object, "submitted")
        body = self.room.edition(f"ed-{name}", document=name, data=b"edition of " + name.encode())
        self.put(
            layout.EDITION, f"ed-{name}", "case-1", name, 1, f"item-{name}", "REVIEWER",
            body["object"], body["certificate"], body["sha256"], "proved",
        )  # fmt: skip
        self.room.hear("edition.proved", **body)

    def put(self, table: layout.Table, *values: object) -> None:
        """Add a row to a table of another service."""
        marks = ", ".join("?" * len(values))
        self.sql(table.service, f'INSERT INTO "{table.name}" VALUES ({marks})', *values)

    def sql(self, service: str, statement: str, *values: object) -> None:
        """Do anything to a database."""
        file = self.databases / f"{service}.sqlite3"
        with closing(sqlite3.connect(file)) as database, database:
            database.execute(statement, values)

    def write_blobs(self) -> None:
        """Lay the blobs down as files."""
        for key, data in self.room.blobs.kept.items():
            path = self.base / "blobs" / f"{key}="
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(data)

    def blob(self, object_id: str) -> Path:
        """The file of an object's blob."""
        file = self.databases / "storage.sqlite3"
        with closing(sqlite3.connect(file)) as database:
            [(key,)] = database.execute("SELECT blob FROM object WHERE id = ?", (object_id,))
        return self.base / "blobs" / f"{key}="

    def account(self, receivers: Receivers = Receivers(), **how: bool) -> Account:
        """The account of everything."""
        blobs = folder_blobs(self.base / "blobs")
        return account(open_tables(f"sqlite:///{self.databases}"), blobs, receivers, **how)

    def found(self, **how: bool) -> set[tuple[str, str]]:
        """Class and reason of every finding."""
        return {(one.found.value, one.reason) for one in self.account(**how).findings}


@pytest.fixture
def world(tmp_path: Path) -> Iterator[World]:
    """Two documents that went all the way."""
    made = World(tmp_path)
    yield made
    made.room.close()
