"""A request about one document loads no more in a large release, and a search asks little a file."""

from collections import Counter

import pytest

from services.storage.handlers.audit import viewings
from shared.adapters.database import unit_of_work
from tests.build_once import SANDBOX
from tests.builders.storage.reader import Recipient, edition_of
from tests.builders.storage.room import Room
from tests.builders.storage.site import Site

ADDED = 4


@pytest.fixture
def count_growth(room: Room, monkeypatch):
    """Gives the queries and rows that ``ADDED`` more documents add to a reviewer's request."""
    work, select_rows, text = Counter(), unit_of_work.select_rows, edition_of("The school rang.")

    def count_rows(*arguments):
        rows = select_rows(*arguments)
        work.update(queries=1, rows=len(rows))
        return rows

    def release(number: int) -> None:
        proved = room.edition(f"ed-{number}", document=f"doc-{number}", data=text)
        room.hear("edition.proved", **proved)

    def count(request) -> Counter[str]:
        request()  # It may index first.
        work.clear()
        request()
        return work.copy()

    def count_growth(request) -> Counter[str]:
        reviewer = Recipient(Site(room, sandbox=SANDBOX), "per-reviewer")
        before = count(lambda: request(reviewer))
        for number in range(10, 10 + ADDED):  # Their ids begin with the first document's.
            release(number)
        return count(lambda: request(reviewer)) - before

    monkeypatch.setattr(unit_of_work, "select_rows", count_rows)
    room.hear("case.opened", reference="CSPR-2026-001")
    room.grant("mem-1", "per-reviewer")
    release(1)
    return count_growth


@pytest.mark.parametrize("ending", ["", ".png"])
def test_a_page_loads_only_its_own_document(count_growth, ending):
    """The browser asks for each page, and its picture, as the reader scrolls."""

    def open_page(reviewer: Recipient) -> None:
        assert reviewer.browser.get(f"{reviewer.document}/pages/1{ending}").status_code == 200

    assert count_growth(open_page)["rows"] < ADDED


def test_who_opened_a_document_loads_only_its_objects(room: Room, count_growth):
    """The whole record asks this of every document."""
    assert not count_growth(lambda _reviewer: viewings.over(room.units)("case-1", "doc-1"))


def test_a_search_makes_one_query_for_each_further_file(count_growth):
    """That is the check that the case's key is still there."""

    def search(reviewer: Recipient) -> None:
        assert reviewer.api("/search", words="nursery").json["total"] == 0

    assert count_growth(search)["queries"] <= ADDED
