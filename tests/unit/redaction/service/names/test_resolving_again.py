"""A file's names are resolved again when that can change something, and only then."""

import pytest

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.records import ReviewState
from services.redaction.handlers.documents import by_document
from services.redaction.handlers.rules.case_table import case_terms
from services.redaction.handlers.rules.names import namesakes, resolving
from tests.builders.redaction.case_names import open_site, upload
from tests.builders.redaction.case_table import CaseTable
from tests.builders.redaction.older_cases import convert, forget_namesakes, mark_as_older
from tests.builders.redaction.random_case import FAMILY
from tests.builders.redaction.room import CASE
from tests.builders.redaction.workbench import Bench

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


SHORT = "Mrs Tate rang to say that she hit the baby."
JOAN = "Mrs Joan Tate, the head of service, chaired the meeting."
HILARY = "Mrs Hilary Tate is the aunt who lives with the child."


def is_asked_who(site, document: str) -> bool:
    """Whether the document's one name waits for the officer to say who is meant."""
    [mark] = Bench(site, document).marks("Mrs Tate")
    return mark["state"] == "open" and len(mark.get("candidates", ())) == 2


@pytest.mark.parametrize("arrives", ["before the keep", "before the agreement"])
def test_a_kept_row_takes_along_no_name_that_may_be_a_newcomers(site, arrives):
    """Nobody has opened the document, so the table still had its short name in that row."""
    table = CaseTable(site)
    table.upload(short=SHORT, joan=JOAN)
    if arrives == "before the keep":
        table.upload(hilary=HILARY)
    table.do("keep", "Mrs Joan Tate")
    if arrives == "before the agreement":
        table.upload(hilary=HILARY)
    table.second.do("agree", "Mrs Joan Tate", reason="identifies-nobody")
    assert is_asked_who(site, "short")


def test_somebody_whose_name_was_kept_may_still_be_meant_by_a_short_one(site):
    """Otherwise what she did would be put down to her namesake."""
    table = CaseTable(site)
    table.upload(joan=JOAN)
    table.keep("Mrs Joan Tate")
    table.upload(hilary=HILARY, short=SHORT)
    assert is_asked_who(site, "short")


@pytest.mark.parametrize("state", ["accepted", "rejected"])
def test_a_press_does_not_answer_a_question_that_the_screen_did_not_show(site, state):
    """The namesake arrived while the workbench was open."""
    upload(site, joan=JOAN, short=SHORT)
    bench = Bench(site, "short")
    [mark] = bench.marks("Mrs Tate")
    upload(site, hilary=HILARY)
    result = bench.do("decide", marks={mark["id"]: "open"}, state=state, asked=[])
    assert result["conflicts"] == [mark["id"]]
    assert is_asked_who(site, "short")
