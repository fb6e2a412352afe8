"""A file's names are resolved again when that can change something, and only then."""

import pytest

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.records import ReviewState
from services.redaction.handlers.documents import by_document
from services.redaction.handlers.rules.case_table import case_terms
from services.redaction.handlers.rules.names import namesakes, resolving
from tests.builders.redaction.case_names import open_site, upload
from tests.builders.redaction.older_cases import convert, forget_namesakes, mark_as_older
from tests.builders.redaction.random_case import FAMILY
from tests.builders.redaction.room import CASE

pytestmark = pytest.mark.rules_alone


@pytest.fixture
def site(make_database, clock):
    """A case with a child and her parents, Carys Pugh and Owen Doyle."""
    site = open_site(make_database, clock)
    site.register({"entries": FAMILY})
    return site


def test_somebody_whom_none_of_its_names_fits_has_no_file_resolved_again(site, monkeypatch):
    """Nor does deciding and approving the file."""
    monkeypatch.setattr(namesakes, "resolve_again", lambda item, *_: pytest.fail(item.id))
    upload(site, note="Then Helen Ashford rang. Later Helen came.")
    site.through("note")

    upload(site, later="Then Roger Ashford rang.")

    assert site.review("note").state is ReviewState.SUBMITTED


def test_checking_one_document_loads_the_marks_of_no_other(site, monkeypatch):
    """Not even with nothing in memory."""
    upload(site, note="We spoke to Helen about it.", other="Then Helen Ashford rang.")
    count_marks, loaded = case_terms._count_marks, set()

    def note_loading(item_ids, documents, uow):
        loaded.update(documents)
        return count_marks(item_ids, documents, uow)

    monkeypatch.setattr(case_terms, "_count_marks", note_loading)
    monkeypatch.setattr(by_document, "_CASES", Cache(None, MINUTE, 1000))
    due = site.do(namesakes.list_unresolved, CASE, ["note"], vault=site.vault)

    assert (due, loaded) == (site.items("note"), {"note"})


def test_an_upgrade_reopens_nothing_until_a_namesake_arrives(site, monkeypatch):
    """Today's resolver would doubt that an aunt is the mother."""
    with monkeypatch.context() as earlier:
        earlier.setattr(resolving, "_relabel", lambda mark, *_: mark)
        upload(site, note="Her aunt, Carys Pugh, rang.\nWe spoke to Owen about it.")
        site.through("note")
    site.do(forget_namesakes, CASE)
    site.do(mark_as_older, CASE)

    convert(site)
    upload(site, stranger="Then Helen Ashford rang.")
    assert site.review("note").state is ReviewState.SUBMITTED

    upload(site, namesake="Then Owen Holt rang.")
    assert site.review("note").state is ReviewState.PROPOSED
