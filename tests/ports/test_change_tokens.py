"""Every write of a tracked row renews its change token, on SQLite and on PostgreSQL."""

from dataclasses import dataclass

import pytest

from shared.adapters.database.engines import create_all, open_engine
from shared.adapters.database.unit_of_work import sql_unit_of_work
from shared.ports.records import CHANGE_TOKENS, ChangeToken, Record
from tests.platform_kit import fake_sign


@dataclass(frozen=True, slots=True)
class Line:
    """A row of a document."""

    id: str
    case: str
    document: str
    text: str = ""


WRITES = {
    "add": lambda uow: uow.add(Line("new", "case-1", "a")),
    "add_all": lambda uow: uow.add_all([Line("new", "case-1", "a")]),
    "save": lambda uow: uow.save(Line("first", "case-1", "a", "changed")),
    "remove": lambda uow: uow.remove(Line, "first"),
}


@pytest.fixture
def units(database_url, clock):
    """A line in each of the documents a and b."""
    engine = open_engine(database_url, "intake")
    records = (Record(Line, "line", tracked_by="document"), CHANGE_TOKENS)
    made = sql_unit_of_work("intake", engine, records, fake_sign("intake"), clock)
    create_all(engine, "intake", made.tables.metadata)
    with made() as uow:
        uow.add_all([Line("first", "case-1", "a"), Line("second", "case-1", "b")])
        uow.commit()
    yield made
    engine.dispose()


def read_tokens(uow) -> dict[str, str]:
    """By document, its token."""
    return {one.id: one.token for one in uow.find(ChangeToken, case="case-1")}


def test_a_write_renews_its_documents_token_and_no_other(units):
    """The writing unit sees a new one at once, and one that is rolled back is never seen again."""
    with units() as uow:
        before = read_tokens(uow)
    seen = {before["a"]}
    for name, write in WRITES.items():
        with units() as uow:
            write(uow)
            now = read_tokens(uow)
        assert (now["a"] in seen, now["b"]) == (False, before["b"]), name
        seen.add(now["a"])
    with units() as uow:
        uow.remove(Line, "missing")
        assert read_tokens(uow) == before
        WRITES["remove"](uow)
        uow.commit()
    with units() as uow:
        assert read_tokens(uow)["a"] not in seen
