"""On SQLite, redaction's pages are read while another process holds the write lock."""

import sqlite3
from contextlib import closing
from dataclasses import replace

import pytest

from services.redaction.domain.records import Review
from shared.adapters.database import engines
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded
from tests.builders.redaction.site import OFFICER, Site, reading_site


@pytest.fixture
def site(make_database, clock, monkeypatch) -> Site:
    """A case with one document, in a database that gives up at once where it would wait."""
    monkeypatch.setattr(engines, "_PRAGMAS", (*engines._PRAGMAS, "PRAGMA busy_timeout=0"))
    made = reading_site(make_database, clock)
    made.accept("doc-1", b"Amelia lives with Becky. Aunt Carol saw Amelia.")
    return made


def connect(site: Site) -> closing[sqlite3.Connection]:
    """Another process's connection."""
    return closing(sqlite3.connect(site.units.engine.url.database, isolation_level=None))


def test_the_workbench_opens_while_a_worker_writes(site: Site) -> None:
    """Neither the check of access nor the view waits for the lock."""
    client, headers = site.app.test_client(), {"Authorization": f"Bearer {site.token(OFFICER)}"}
    before = client.get("/api/v1/documents/doc-1/workbench", headers=headers)
    with connect(site) as worker:
        worker.execute("BEGIN IMMEDIATE")
        during = client.get("/api/v1/documents/doc-1/workbench", headers=headers)
    assert (during.status_code, during.json) == (200, before.json)


def test_a_page_that_writes_after_all_runs_again_with_the_lock(site: Site) -> None:
    """What it read is outdated by a worker once; after that, and after a change, nobody can."""
    overtaken = []

    @site.app.get("/writing")
    @guarded(Action.PUBLIC)
    def write_twice() -> str:
        for _ in range(2):
            with site.units() as uow, connect(site) as worker:
                review = uow.get(Review, "doc-1")
                worker.execute("PRAGMA busy_timeout=0")
                try:
                    worker.execute("UPDATE review SET number = number + 100")
                except sqlite3.OperationalError:
                    overtaken.append(False)
                else:
                    overtaken.append(True)
                uow.save(replace(review, number=review.number + 1))
                uow.commit()
        return "done"

    with site.units() as uow:
        number = uow.get(Review, "doc-1").number
    assert site.app.test_client().get("/writing").text == "done"
    assert overtaken == [True, False, False]
    with site.units() as uow:
        assert uow.get(Review, "doc-1").number == number + 102
