"""After the upgrade a case withholds the passages that it withheld before, and no others."""

from datetime import UTC, datetime

import sqlalchemy as sa

from shared.adapters.database.engines import open_engine
from shared.adapters.migrate import migrate

LAST_STEP_OF_0_5_0 = "0031"
BLANKS = {str: "", int: 0, bool: False, datetime: datetime(2026, 1, 5, tzinfo=UTC)}
DOCUMENTS = [
    {"id": "first", "state": "superseded"},
    {"id": "correction", "state": "proposed", "replaces": "first", "carried_from": "first"},
    {"id": "withdrawn", "state": "withdrawn"},
    {"id": "after-withdrawal", "state": "proposed", "carried_from": "withdrawn"},
    {"id": "awaits-correction", "state": "superseded"},
    {"id": "first-of-0.3.0", "state": "submitted"},
    {"id": "correction-of-0.3.0", "state": "proposed", "replaces": "first-of-0.3.0"},
]
UNREAD = {"id": "unread", "state": "reading", "replaces": "awaits-correction"}
PASSAGES = [
    {"id": "carried", "document": "first"},
    {"id": "carried-2", "document": "correction", "secret": "carried"},
    {"id": "reworded", "document": "first"},
    {"id": "reworded-2", "document": "correction", "secret": "reworded", "lost": True},
    {"id": "waits-for-second-reader", "document": "first"},
    {"id": "stopped", "document": "first"},
    {"id": "stopped-2", "document": "correction", "secret": "stopped", "repeat": True},
    {"id": "stopped-in-0.3.0", "document": "first-of-0.3.0"},
    {"id": "before-reading-again", "document": "correction", "version": 1},
    {"id": "in-withdrawn", "document": "withdrawn"},
    {"id": "in-replaced", "document": "awaits-correction"},
]
LIFTED = {"id": "lifted", "document": "correction", "secret": "waits-for-second-reader"}


def insert(connection, name, values):
    """Add a row of version 2, with blanks in the columns that must have a value."""
    table = sa.Table(name, sa.MetaData(), autoload_with=connection)
    needed = [column for column in table.columns if not column.nullable]
    blanks = {column.name: BLANKS[column.type.python_type] for column in needed}
    connection.execute(table.insert().values(blanks | {"version": 2} | values))


def test_only_passages_that_had_stopped_holding_are_marked_as_ended(tmp_path):
    """Bringing one back would close approved copies, although two people may have lifted it."""
    engine = open_engine(f"sqlite:///{tmp_path}", "redaction")
    migrate("redaction", engine, LAST_STEP_OF_0_5_0)
    with engine.begin() as connection:
        for number, document in enumerate([*DOCUMENTS, UNREAD]):
            insert(connection, "review", document | {"number": number})
        for document in DOCUMENTS:
            insert(connection, "item", {"id": document["id"], "document": document["id"]})
        for passage in PASSAGES:
            insert(connection, "passage", passage)
        insert(connection, "lifted_passage", LIFTED)

    migrate("redaction", engine)

    with engine.connect() as connection:
        ended = set(connection.scalars(sa.text("SELECT id FROM passage WHERE ended")))
    engine.dispose()
    assert ended == {"stopped", "stopped-in-0.3.0", "before-reading-again"}
