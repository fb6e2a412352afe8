"""Words taken out anywhere are proposed wherever else they stand; the last list of words."""

from dataclasses import replace

import pytest
from lxml import html

from services.redaction.domain.detection.found_names import FileFindings, IndexKey
from services.redaction.domain.records import CaseRegister, EditionState
from services.redaction.engine.case_table.taken_words import Taken, TakenWords
from services.redaction.handlers.approving import approvals
from services.redaction.handlers.documents import reviews
from services.redaction.handlers.documents.register.stored_register import SALT
from services.redaction.handlers.rules.names import search as name_search
from shared.domain.errors import Conflict
from shared.ports.vault import Actor
from tests.builders.redaction.case_names import MISSED
from tests.builders.redaction.case_table import COLLEAGUE, read_first_page, table
from tests.builders.redaction.room import APPROVER, CASE, OFFICER
from tests.builders.redaction.site import HERE
from tests.builders.redaction.workbench import Bench

__all__ = ["table"]
PUB = "Golden Anchor"
SOURCE = f"He gave his work as the {PUB}."
OTHER = f"Her job is given as the {PUB} and nothing more."
WORDS = f"/cases/{CASE}/table/words"


def _select(table, document, text, words, **more):
    bench, start = Bench(table.site, document), text.index(words)
    made = bench.do("select", item=bench.item, start=start, end=start + len(words), **more)
    table.site.work()
    return made


def _list_spread(table, document):
    [item] = table.site.items(document)
    text = reviews.open_reading(item, table.site.vault, Actor("test", "test")).text
    marks = sorted(table.site.proposals(document), key=lambda one: one.start)
    return [(text[p.start : p.end], p.state) for p in marks if "out-elsewhere" in p.detector]


def _change(table, op, *words, status=200):
    made = table.do(op, {"id": "", "version": ""}, status, words=[one["id"] for one in words])
    table.site.work()
    return made


def _list_words(table, query=""):
    return {one["words"]: one for one in table.ask("GET", f"/words{query}")["words"]}


def test_selected_words_are_proposed_in_their_own_and_earlier_and_later_documents(table):
    """As whole words in any spacing, in one row, until the selection is undone."""
    text = f"{SOURCE} Work is the {PUB} still."
    table.upload(early="It says the Golden  Anchor, not the golden anchorage.", source=text)
    made = _select(table, "source", text, PUB)
    table.upload(late=OTHER)
    assert _list_spread(table, "early") == [("Golden  Anchor", "open")]
    assert _list_spread(table, "source") == _list_spread(table, "late") == [(PUB, "open")]
    assert (table.row(PUB)["places"], table.row(PUB)["undecided"]) == (4, 3)
    assert Bench(table.site, "late").marks(PUB)[0]["found_in"] == "Document 4"
    Bench(table.site, "source").undo(made)
    table.site.work()
    assert [_list_spread(table, one) for one in ("early", "source", "late")] == [[]] * 3


@pytest.mark.parametrize(
    "how", [{}, {"category": "organisation", "label": "Pub 1"}, {"category": "person"}]
)
def test_one_decision_takes_them_out_under_one_label_but_no_everyday_words(table, how):
    """Those have a row of their own. A new register changes nothing, and Undo still reaches all."""
    site = table.site
    table.upload(source=SOURCE, other=f"{OTHER} She wore a golden anchor.")
    made = _select(table, "source", SOURCE, PUB, **how)
    for_case = table.do("take-out", PUB)
    table.upload(late=f"Again: {OTHER}")
    site.add_name("Father", "Derek")
    site.work()
    assert _list_spread(table, "other") == [(PUB, "accepted"), ("golden anchor", "open")]
    assert table.row("golden anchor")["doubt"]
    label = Bench(site, "source").marks(PUB)[0]["label"]
    # The late file is a near copy of the other, so it is not approved while that doubt is open.
    settled = table.do("take-out", "golden anchor")
    site.through("late")
    table.undo(settled)
    assert f"given as the [{label}]" in read_first_page(
        site, site.editions("late", EditionState.PROVED)[0]
    )
    Bench(site, "source").undo(made)
    site.work()
    assert _list_spread(table, "source") == [(PUB, "accepted")]  # the row's decision stands
    table.undo(for_case)
    site.work()
    assert _list_spread(table, "other") == []


def test_an_accepted_proposal_is_sought_and_follows_the_case(table):
    """The rules find the town only where its sentence says that it is one."""
    table.upload(found="They moved to Brindlewick.", missed="the brindlewick one was shut")
    assert table.site.proposals("missed") == []
    made = table.do("take-out", "Brindlewick")
    table.site.work()
    assert _list_spread(table, "missed") == [("brindlewick", "accepted")]
    table.undo(made)
    table.site.work()
    assert table.site.proposals("missed") == []


def test_an_everyday_word_that_only_ends_a_link_is_not_sought(table):
    """It would be proposed on every page of the case."""
    cut = "See www.example.com/u/mad-\n\nPage 1\n\fabout and no more."
    table.upload(source=cut, other="It was about noon.")
    bench = Bench(table.site, "source")
    assert bench.marks("about")
    bench.ask("POST", "/decisions/rest")
    table.site.work()
    assert _list_spread(table, "other") == []


def test_a_program_that_accepts_the_rest_can_submit_at_once(table):
    """What that proposes in the same document is accepted with it, doubts too."""
    table.upload(source=SOURCE, other=f"{OTHER} She wore a golden anchor.")
    table.site.add_words("source", PUB)
    bench = Bench(table.site, "other")
    bench.ask("POST", "/decisions/rest")
    bench.ask("POST", "/submission", 204)
    assert _list_spread(table, "other") == [(PUB, "accepted"), ("golden anchor", "accepted")]


def test_a_document_that_was_sent_on_asks_and_a_released_one_is_flagged(table):
    """Sent back, it has the proposal; and none is sent on before the words have reached it."""
    site = table.site
    table.upload(source=SOURCE, sent=OTHER, released=f"Again: {OTHER}", open=f"Also: {OTHER}")
    site.through("released")
    site.decide_all("sent")
    site.submit("sent")
    site.add_words("source", PUB)
    assert Bench(site, "open").ask("POST", "/submission", 409)
    with pytest.raises(Conflict, match="risks-unanswered"):
        site.approve("sent")
    assert [one.risk.source for one in site.look("sent").risks] == ["Redacted in Document 3"]
    site.hear("names.changed", document="source")
    assert "Names found later" in site.browser(OFFICER).get("/documents/released")
    site.do(approvals.send_back, "sent")
    site.work()
    assert _list_spread(table, "sent") == [(PUB, "open")]


def test_only_files_that_may_hold_the_words_unproposed_are_opened(table, monkeypatch):
    """Not those with the single words, nor those in which a name is proposed already."""
    text = f"He is at the {PUB} now."
    table.upload(source=text, other=text.lower(), apart="An anchor at the golden hour, he is.")
    opened, real = [], name_search.open_reading
    monkeypatch.setattr(
        name_search, "open_reading", lambda item, *more: opened.append(item) or real(item, *more)
    )
    table.do("take-out", "Edith Crabtree")
    table.do("take-out", "Dewsbury")
    _select(table, "source", text, f"at the {PUB}")
    table.site.hear("names.changed", document="source")
    assert [one.document for one in opened] == ["source"]
    for document in ("source", "other", "apart"):
        table.site.proposals(document)
    assert sorted(one.document for one in opened) == ["other", "source"]


def test_the_list_has_each_word_once_and_one_change_takes_it_out_everywhere(table):
    """Without the model. Under one label, in later documents too, until it is undone."""
    table.upload(a=MISSED)
    words = _list_words(table)
    assert [(key, one["places"]) for key, one in words.items()] == [("zorvath", 2), ("Saturday", 1)]
    assert "".join(words["Saturday"][part] for part in ("before", "words", "after")) == MISSED[-24:]
    made = _change(table, "take-out-word", words["zorvath"])
    _change(replace(table, person=COLLEAGUE), "take-out-word", words["zorvath"], status=409)
    table.upload(b="It is the zorvath one. It came on the Saturday.")
    table.site.proposals("a")  # It catches up when it is opened.
    row = table.row("zorvath")
    assert (row["state"], row["taken_out"], row["label"]) == ("taken-out", 3, "Person 2")
    assert list(_list_words(table)) == ["Saturday"]
    table.undo(made)
    table.site.work()
    assert _list_spread(table, "a") == _list_spread(table, "b") == []
    assert _list_words(table)["zorvath"]["places"] == 3


def test_a_passed_word_is_not_shown_again_and_can_still_be_taken_out(table):
    """The second reader sees both lists and changes neither."""
    table.upload(a=MISSED)
    words = _list_words(table)
    table.undo(_change(table, "pass-words", *words.values()))
    assert _list_words(table) == words
    _change(table, "pass-words", *words.values())
    table.upload(b="It is the zorvath one. It came on the Saturday.")
    assert _list_words(table.second) == {}
    assert list(_list_words(table.second, "?passed=true")) == list(words)
    page = table.site.browser(APPROVER).get(f"{WORDS}?passed=yes")
    assert ("zorvath" in page, "Redact as a name" in page) == (True, False)
    _change(table, "take-out-word", status=422)
    _change(table, "take-out-word", words["zorvath"])
    assert _list_spread(table, "b") == [("zorvath", "accepted")]


def test_the_table_leads_to_the_list_which_works_without_javascript(table):
    """Take out, undo, and pass all on the screen."""
    table.upload(a=MISSED)
    browser = table.site.browser(OFFICER)
    assert "Words that could be names (0 left)" in browser.get(f"/cases/{CASE}/people")
    page, said = html.fromstring(browser.get(f"{WORDS}?rest=yes")), []
    for key in "tua":
        form = page.xpath(f"//button[@data-key='{key}']")[0].getparent()
        data = {name: form.xpath(f".//*[@name='{name}']/@value") for name in form.fields}
        answer = browser.client.post(
            form.action.removeprefix("/redaction"), data=data, headers={"Origin": HERE}
        )
        page = html.fromstring(browser.get(answer.location.removeprefix("/redaction")))
        said.append(page.get_element_by_id("table-chosen").text)
    assert said == ["Saturday", "zorvath", "There are no less likely words"]


def test_pairs_of_words_are_keyed_by_what_is_destroyed_with_the_sources(table):
    """The case's own salt outlasts them, and a review's paper is searched without an index."""
    table.upload(**{"a": SOURCE, "b": OTHER, "paper-1": OTHER})
    site, pub = table.site, [Taken(0, PUB, None, frozenset())]
    with site.units() as uow:
        index, paper = (uow.get(FileFindings, f"{one}.v1.0").word_index for one in ("b", "paper-1"))
        salt = site.vault.open_value(CASE, SALT, uow.get(CaseRegister, CASE).sealed_salt)
        sealed = uow.get(IndexKey, CASE).sealed
    key = site.vault.open_value(f"{CASE}-sources", "redaction-index-key", sealed)
    assert [TakenWords(pub, one).select_for(index) for one in (salt, key)] == [[], pub]
    _select(table, "a", SOURCE, PUB)
    assert (paper, _list_spread(table, "paper-1")) == (b"", [(PUB, "open")])
