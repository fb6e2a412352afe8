"""A document that nobody has opened lags behind its case, but never where that matters."""

import pytest

from services.redaction.domain.detection.found_names import BY_CASE
from services.redaction.domain.records import Proposal, ReviewState
from services.redaction.handlers.reading.repeats import carrying_over
from services.redaction.web.desk import Desk
from shared.domain.errors import Conflict
from tests.builders.detectors.written_model import FOUND, MISSED
from tests.builders.redaction.case_names import open_site, upload
from tests.builders.redaction.room import OFFICER
from tests.builders.redaction.site import Site
from tests.builders.redaction.workbench import Bench


@pytest.fixture
def site(make_database, clock) -> Site:
    """A case whose record "a" holds a name that only a later document gives away."""
    made = open_site(make_database, clock)
    upload(made, a=MISSED)
    return made


def count_found_later(site: Site) -> int:
    """The stored marks of that name in the record. Nothing is opened for them."""
    with site.units() as uow:
        return uow.count(Proposal, document="a", detector=BY_CASE)


def test_a_program_cannot_submit_a_document_that_it_never_fetched(site):
    """It is refused for a mark that only its submission brings about."""
    site.decide_all("a")
    upload(site, b=FOUND)
    assert count_found_later(site) == 0
    headers = {"Authorization": f"Bearer {site.token(OFFICER)}"}
    answer = site.app.test_client().post("/api/v1/documents/a/submission", headers=headers)
    assert (answer.status_code, count_found_later(site)) == (409, 1)


def test_a_name_that_arrives_during_a_submission_stops_it(site, monkeypatch):
    """The document has caught up already, and the worker still takes it for an open one."""
    site.decide_all("a")
    open_files = carrying_over.open_copied_files

    def open_as_name_arrives(*arguments):
        monkeypatch.undo()
        upload(site, b=FOUND)
        return open_files(*arguments)

    monkeypatch.setattr(carrying_over, "open_copied_files", open_as_name_arrives)
    with pytest.raises(Conflict):
        site.act(Desk.submit, "a")
    assert site.review("a").state is ReviewState.PROPOSED


def test_opening_a_paper_searches_the_records_for_its_names(site):
    """Whether the paper may keep a name depends on whether a record has it."""
    site.accept_paper("paper", FOUND.encode())
    site.work()
    assert count_found_later(site) == 0
    site.proposals("paper")
    assert count_found_later(site) == 1


def test_words_that_are_hidden_from_everybody_are_sought_in_unopened_documents(site):
    """The officer is told all their places at once."""
    upload(site, c="Nobody mentions it, but it is still there.")
    [item] = site.items("a")
    start = MISSED.index("still there")
    place = {"item": item.id, "start": start, "end": start + len("still there")}
    Bench(site, "a").do("select", everywhere=True, **place)
    with site.units() as uow:
        assert uow.count(Proposal, document="c", start=30) == 1
