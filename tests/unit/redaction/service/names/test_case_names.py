"""A name found in one document is proposed in every other of its case."""

import re
from dataclasses import replace

import pytest

from services.redaction.detectors.ner.spreading import list_names
from services.redaction.domain.detection.found_names import BY_CASE, FileFindings
from services.redaction.domain.records import EditionState, Proposal, ReviewState
from services.redaction.domain.spans import Category, Findings, Reason, Span
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.handlers.approving import approvals
from services.redaction.handlers.documents import reviews
from services.redaction.handlers.rules import catching_up
from services.redaction.handlers.rules.names import search as name_search
from shared.domain.errors import Conflict, Unavailable
from shared.ports.vault import Actor, ObjectContext
from tests.builders.detectors.written_model import FOUND, LISTED, MISSED, make_detect
from tests.builders.redaction.case_names import decide, open_site, upload
from tests.builders.redaction.room import APPROVER, CASE, OFFICER, paragraphs, worded_pages
from tests.builders.redaction.site import Site

NAME = "zorvath quillane"


@pytest.fixture
def site(make_database, clock) -> Site:
    """With a model."""
    return open_site(make_database, clock)


def list_spread(site, document) -> dict[str, str]:
    """The words that other files gave away, with their states."""
    texts = {
        item.id: reviews.open_reading(item, site.vault, Actor("test", "test")).text
        for item in site.items(document)
    }
    spread = (one for one in site.proposals(document) if one.detector == BY_CASE)
    return {texts[one.item][one.start : one.end]: str(one.state) for one in spread}


def read_view(site, document, path="workbench"):
    """An answer of the workbench's API."""
    return site.browser(OFFICER).client.get(f"/api/v1/documents/{document}/{path}").json


@pytest.mark.parametrize("order", ["abcd", "badc", "cdab", "dcba"])
def test_the_order_of_upload_changes_nothing(make_database, clock, order):
    """Half names from two documents and the whole from a third; the model sees each text once."""
    texts = {"a": MISSED, "b": "Mr Quillane rang.", "c": "Aunt Zorvath rang.", "d": FOUND}
    seen = []
    site = open_site(make_database, clock, make_detect(seen))
    upload(site, **{key: texts[key] for key in order})
    assert list_spread(site, "a") == {NAME: "open"}
    assert sorted(seen) == sorted(texts.values())


def test_a_proposal_has_the_persons_label_and_says_where_it_comes_from(site):
    """In the workbench and in the forms; a name that is a word is judged in its sentence."""
    upload(site, a=f"{MISSED}\nHope said that she was tired.", b=FOUND)
    assert "hope" not in list_spread(site, "a")
    mark, source = read_view(site, "a")["marks"][0], read_view(site, "b")["marks"][0]
    assert (mark["label"], mark["found_in"]) == (source["label"], "Document 2")
    assert "found as a name in Document 2" in site.browser(OFFICER).get("/documents/a?view=forms")


def test_a_name_reaches_the_attachments_of_its_own_document(site):
    """At once, without a worker."""
    site.read.inside[FOUND.encode()] = [MISSED.encode()]
    site.accept("a", FOUND.encode())
    assert list_spread(site, "a") == {NAME: "open"}


def test_a_name_is_not_stored_and_stays_in_its_case(site):
    """Another case's document gets nothing, and no row or event holds the words."""
    upload(site, b=FOUND)
    site.vault.create_case("case-2")
    place = ObjectContext("case-2", "a", 1, "original")
    sealed = site.vault.seal("other", place, [MISSED.encode()], Actor("intake", "upload"))
    event = site.accepted("unused", b"")
    body = {**event.body, "document": "a", "object": sealed.object}
    site.again(replace(event, case="case-2", body=body))
    catching_up.catch_up("case-2", ["a"], site.units, site.vault)
    assert list_spread(site, "a") == {}
    with site.units() as uow:
        rows = uow.find(FileFindings)
    assert "quillane" not in repr([rows, site.sent("names.changed")]).lower()


def test_a_keep_stands_whatever_happens_next(site):
    """Another source, a new register and a corrected version."""
    upload(site, a=MISSED, b=FOUND)
    decide(site, "a", "rejected")
    upload(site, c="Mr Quillane rang.")
    site.add_name("Father", "Derek")
    site.work()
    assert list_spread(site, "a") == {NAME: "rejected"}
    site.accept("a2", MISSED.encode(), version=2, replaces="a")
    site.work()
    assert list_spread(site, "a2") == {NAME: "rejected"}


def test_a_name_spreads_only_while_its_source_holds(site):
    """Keeping it there, or withdrawing that document, takes back what nobody decided."""
    upload(site, a=MISSED, taken=f"so {MISSED}", b=FOUND)
    decide(site, "taken", "accepted", scope="here")
    decide(site, "b", "rejected")
    upload(site, later=f"and {MISSED}")
    assert [list_spread(site, key) for key in ("a", "later")] == [{}, {}]
    decide(site, "b", "open")
    assert [list_spread(site, key) for key in ("a", "later")] == [{NAME: "open"}] * 2
    site.withdraw("b")
    site.work()
    assert [list_spread(site, key) for key in ("a", "taken")] == [{}, {NAME: "accepted"}]


def test_a_doubtful_word_vouches_for_nothing(site):
    """The surely read half of the name does."""
    start = FOUND.index("Quillane")
    site.read.readings[b"scan"] = replace(worded_pages(FOUND), doubtful=((start, start + 8),))
    site.consumers["document.accepted"](site.accepted("b", b"scan"), site.units())
    upload(site, a=MISSED)
    assert list_spread(site, "a") == {"zorvath": "open"}


def test_a_readers_note_is_never_a_mention(site):
    """The sender's word inside it is."""
    text = "it was [quillane: zorvath] again"
    site.read.readings[b"noted"] = replace(paragraphs(text), notes=((7, 18), (25, 26)))
    upload(site, a="noted", b=FOUND)
    assert list_spread(site, "a") == {"zorvath": "open"}


def test_a_document_is_not_sent_on_before_the_names_have_reached_it(site):
    """Although no worker has come to it yet."""
    upload(site, a=MISSED)
    site.accept("b", FOUND.encode())
    page = site.browser(OFFICER).post("/documents/a", "/documents/a/submit", 409)
    assert "Decide every suggestion" in page
    assert list_spread(site, "a") == {NAME: "open"}


def test_the_second_reader_is_asked_about_a_name_found_after_submission(site):
    """An approval from an earlier look is refused; sent back, the name is a proposal."""
    upload(site, a=MISSED)
    site.submit("a")
    before = site.look("a").revision
    site.accept("b", FOUND.encode())
    with pytest.raises(Conflict, match="risks-unanswered"):
        site.approve("a")
    assert (site.review("a").state, site.review("a").revision > before) == ("submitted", True)
    page = site.browser(APPROVER).get("/documents/a/release?audience=REVIEWER")
    assert page.count("Found as a name in Document 2") == 1
    site.work()
    site.do(approvals.send_back, "a")
    site.work()
    assert list_spread(site, "a") == {NAME: "open"}


def test_a_released_document_keeps_its_copies_and_comes_back_to_the_queue(site):
    """Until a person answers for the name or takes it out."""
    upload(site, a=MISSED)
    site.through("a")
    officer = site.browser(OFFICER)
    assert "Name found later" not in officer.get("/")
    upload(site, b=FOUND)
    assert site.review("a").state is ReviewState.SUBMITTED
    assert len(site.editions("a", EditionState.PROVED)) == 1
    assert "Name found later" in officer.get("/")
    assert "<mark" in officer.get("/documents/a").partition("Names found later")[2]
    site.answer("a")
    assert "Name found later" not in officer.get("/")
    site.do(approvals.send_back, "a")
    site.work()
    decide(site, "a", "accepted")
    assert not site.editions("a", EditionState.PROVED)


def test_only_a_file_that_holds_a_new_name_is_opened_again(site, monkeypatch):
    """Not before somebody needs it, and then only once."""
    upload(site, a=MISSED, **{f"d{n}": f"nothing was heard on visit {n}." for n in range(5)})
    opened = []
    real = name_search.open_reading
    monkeypatch.setattr(
        name_search, "open_reading", lambda item, *more: opened.append(item) or real(item, *more)
    )
    upload(site, b=FOUND, c=f"Later: {FOUND}")
    site.hear("names.changed", document="b")
    assert not opened
    for document in ("a", "d0", "b", "a"):
        read_view(site, document)
    assert [item.document for item in opened] == ["a"]


def test_a_search_that_dies_or_is_overtaken_ends_the_same(site, monkeypatch):
    """The first attempt dies after one file; in the second another worker hears of a withdrawal."""
    upload(site, a=MISSED, c=f"so {MISSED}")
    site.accept("b", FOUND.encode())
    real = catching_up._catch_up_document

    def die():
        raise Unavailable("vault-away", "Away.")

    def overtake():
        site.withdraw("b")
        catching_up.catch_up(CASE, ["a", "c"], site.units, site.vault)

    steps = [lambda: None, die, overtake]
    monkeypatch.setattr(
        catching_up,
        "_catch_up_document",
        lambda *given: (steps and steps.pop(0)()) or real(*given),
    )
    with pytest.raises(Unavailable):
        catching_up.catch_up(CASE, ["a", "c"], site.units, site.vault)
    with site.units() as uow:
        assert set(uow.tally(Proposal, ("document",), detector=BY_CASE)) == {("a",)}
    catching_up.catch_up(CASE, ["a", "c"], site.units, site.vault)
    assert [list_spread(site, key) for key in "ac"] == [{}, {}]


def test_files_of_an_earlier_release_give_and_get_names(site):
    """They have no findings stored, so those are made from their proposals."""
    site.accept("a", MISSED.encode())
    site.accept("b", FOUND.encode())
    with site.units() as uow:
        for one in uow.find(FileFindings):
            uow.remove(FileFindings, one.id)
        uow.commit()
    assert read_view(site, "a")["items"][0]["by_model"] is False
    site.work()
    assert list_spread(site, "a") == {NAME: "open"}


def test_what_detection_only_lists_is_on_the_last_list_and_needs_no_decision(site):
    """Each word in its sentence."""
    upload(site, a=f"It rained. {LISTED} He is six.")
    words = site.browser(OFFICER).client.get(f"/api/v1/cases/{CASE}/table/words").json["words"]
    assert [(one["before"], one["words"], one["after"]) for one in words] == [
        ("He likes to dress as ", "Harry", " Potter."),
        ("He likes to dress as Harry ", "Potter", "."),
    ]
    assert [one.category for one in site.proposals("a")] == ["age"]


def test_the_workbench_says_of_each_file_that_the_rules_worked_alone(site):
    """Until the file is searched again with the model."""
    site.consumers["document.accepted"].keywords["detect"] = DETECT
    upload(site, a=LISTED)
    for view in ("workbench", "forms"):
        assert "with its rules only" in site.browser(OFFICER).get(f"/documents/a?view={view}")
    site.add_name("Father", "Derek")
    site.work()
    assert "with its rules only" not in site.browser(OFFICER).get("/documents/a")
    assert read_view(site, "a")["items"][0]["by_model"] is True


def test_a_file_is_held_back_while_the_model_fails_on_a_new_register(make_database, clock):
    """Its copy may show the new name, and must not stay open until the model is back."""
    failures, working = [], make_detect()

    def detect(text, register):
        if failures:
            raise failures.pop()
        return working(text, register)

    site = open_site(make_database, clock, detect)
    upload(site, a=MISSED)
    site.through("a")
    failures.append(Unavailable("model-failed", "The model failed."))
    site.add_name("Father", "Derek")
    with pytest.raises(Unavailable):
        site.work()
    assert not site.editions("a", EditionState.PROVED)
    site.hear("register.changed", version=2)
    assert [one.state for one in site.items("a")] == ["read"]


def test_initials_reach_other_documents_only_in_capitals(make_database, clock):
    """Once a third document has the word as a name, it is sought in any case."""

    def detect_firmly(text, _register):
        found = re.search(r"(?<=Signed )\w+", text)
        person = Category.PERSON, "Person", Reason.THIRD_PARTY, "learned", 0.85
        spans = [Span(*found.span(), *person)] if found else []
        return Findings(spans, (), list_names(text, spans), by_model=True)

    site = open_site(make_database, clock, detect_firmly)
    upload(site, a="Then KJS rang, and later Kjs rang.", b="Signed KJS")
    assert list_spread(site, "a") == {"KJS": "open"}
    upload(site, c="Signed Kjs")
    assert list_spread(site, "a") == {"KJS": "open", "Kjs": "open"}
