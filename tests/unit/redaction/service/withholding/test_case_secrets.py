"""What is kept from somebody in one document is kept from them in the whole case."""

import html
import shutil
from io import BytesIO
from unittest.mock import patch

import pytest
from docx import Document

from services.redaction.domain.records import EditionState, SpotState
from services.redaction.domain.register.entries import Register
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.engine.case_table import taken_words
from services.redaction.engine.passages.reported_speech import reported
from services.redaction.engine.withholding.secret_matching import SecretMatcher
from services.redaction.handlers.approving import approvals
from services.redaction.handlers.deciding import changes
from services.redaction.handlers.deciding.withholding import passages as withholding
from services.redaction.handlers.documents import reviews
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.withholding import secret_search
from services.redaction.web.desk import Desk
from shared.domain.copies.audience import Audience
from shared.domain.errors import Unavailable
from shared.ports.vault import Actor
from tests.builders import files
from tests.builders.redaction.room import APPROVER, CASE, OFFICER
from tests.builders.redaction.withholding import (
    ELSEWHERE,
    FATHER,
    LINES,
    MOTHER,
    SECRET,
    STAYS,
    TEXT,
    WORDS,
    copy_for,
    found,
    opened,
    sheet,
    text_of,
    withhold,
    words_of,
)
from tests.builders.redaction.workbench import Bench
from tests.builders.vector_scan import scan_pixels


@pytest.fixture
def site(make_database, clock):
    """A case whose first document has a child's disclosure."""
    return opened(make_database, clock, TEXT)


def choose(site, document, op, words, **more):
    """A workbench change on the first place of some words."""
    item = site.items(document)[0]
    start = text_of(site, item).index(words)
    return Bench(site, document).do(op, item=item.id, start=start, end=start + len(words), **more)


def ask(site, document, audience):
    """The questions, by the words that each is about."""
    text = text_of(site, site.items(document)[0])
    risks = [one.risk for one in site.look(document, audience).risks]
    return {text[slice(*at)].rstrip("."): str(one.kind) for one in risks for at in one.places}


def word_file():
    """The passage over three paragraphs."""
    word, out = Document(), BytesIO()
    for line in LINES:
        word.add_paragraph(line)
    word.save(out)
    return out.getvalue()


def scanned():
    """A picture of it."""
    out = BytesIO()
    files.picture(LINES, height=500).save(out, "PNG", dpi=(150, 150))
    return out.getvalue()


def typed_pdf():
    """The passage over two pages."""
    return files.pdf_text([LINES[:3], LINES[3:]])


needs_ocr = pytest.mark.skipif(shutil.which("tesseract") is None, reason="no OCR engine")


@pytest.mark.slow
@pytest.mark.parametrize(
    "make", [word_file, typed_pdf, sheet, pytest.param(scanned, marks=needs_ocr)]
)
def test_a_later_file_loses_the_passage_whatever_is_chosen(make_database, clock, request, make):
    """The second reader is told where it was withheld, and no answer of theirs shows it."""
    if make is not scanned:
        request.getfixturevalue("without_ocr")
    site = opened(make_database, clock, ELSEWHERE, really_prove=True)
    withhold(site, FATHER)
    site.accept("doc-2", make())
    spots = [one.id for one in site.do(reviews.current_spots, site.review("doc-2"))]
    site.act(Desk.decide_spots, "doc-2", spots, SpotState.LEFT)
    site.decide_all("doc-2")
    site.submit("doc-2")
    page = site.browser(APPROVER).get(f"/documents/doc-2/release?audience={FATHER}")
    assert "Withheld from Father in Document 1" in page
    site.answer("doc-2", FATHER)
    site.approve("doc-2", FATHER)
    site.work()
    read = scan_pixels if make is scanned else found
    assert read(copy_for(site, "doc-2", FATHER), WORDS | STAYS) == STAYS


def test_a_new_passage_withdraws_and_names_the_copies_that_hold_it(site):
    """Other recipients' copies stay, and undoing gives the other document its words back."""
    site.accept("doc-2", ELSEWHERE)
    site.through("doc-2", FATHER, MOTHER)
    done = choose(site, "doc-1", "withhold", SECRET, audiences=[FATHER], reason="disclosure")
    assert done["reach"]["said"] == (
        "2 places in 2 documents. These copies included it and are withdrawn: Document 2 (Father)."
    )
    assert [one.audience for one in site.editions("doc-2", EditionState.PROVED)] == [MOTHER]
    (repeat,) = Bench(site, "doc-2").view["withheld"]
    assert repeat["source"] == "Withheld from Father in Document 1"
    Bench(site).undo(done)
    assert Bench(site, "doc-2").view["withheld"] == []


@pytest.mark.slow
@pytest.mark.usefixtures("without_ocr")
def test_everywhere_reaches_words_that_no_detector_proposed(make_database, clock):
    """Further down, in a released document and in a later one; a kept place needs an answer."""
    text = b"She works for Harbottle Foods at night. The harbottle shifts are long."
    site = opened(make_database, clock, text, really_prove=True)
    site.accept("doc-2", b"Late again because of the harbottle rota.")
    site.through("doc-2", "REVIEWER")
    done = choose(site, "doc-1", "select", "Harbottle", category="organisation", everywhere=True)
    assert done["reach"]["said"].startswith("3 places in 2 documents. These copies included it")
    site.approve("doc-2", "REVIEWER")
    site.accept("doc-3", b"The har-\nbottle wages were paid.")
    later = Bench(site, "doc-3")
    later.decide(later.view["marks"], "rejected")
    assert list(ask(site, "doc-3", "REVIEWER").values()) == ["secret-shown"]
    for document in ("doc-1", "doc-3"):
        site.through(document, "REVIEWER")
    copies = [words_of(copy_for(site, f"doc-{n}", "REVIEWER")) for n in (1, 2, 3)]
    assert ["bottle" in one for one in copies] == [False, False, True]


def test_withholding_outlasts_a_race_with_the_worker(site, monkeypatch):
    """Apart, both search at once, and PostgreSQL undoes one after the decision is committed."""
    site.accept("doc-2", ELSEWHERE)
    store, races = secret_search._store, [Unavailable("database-busy", "The database is busy.")]

    def store_and_lose(case, found, uow):
        store(case, found, uow)
        if races and "doc-2.v1.0" in found:
            raise races.pop()

    monkeypatch.setattr(secret_search, "_store", store_and_lose)
    withhold(site, FATHER)
    assert not races
    with site.units() as uow:
        assert uow.count(Passage, document="doc-2")


def test_everywhere_on_a_mark_searches_the_text(site):
    """An everyday word is asked about where it may be one. Its mark goes with an undo."""
    site.accept("doc-2", b"The family has a lodger called Biscuit.")
    site.accept("doc-3", b"There was biscuit barking all night.")
    first, other = Bench(site, "doc-2"), Bench(site, "doc-3")
    assert other.marks("biscuit") == []
    done = first.decide(first.marks("Biscuit"), "accepted", everywhere=True)
    assert done["reach"]["said"] == "1 place in 1 document. 1 other place may give it away."
    (mark,) = other.marks("biscuit")
    assert (mark["state"], mark["doubt"]) == ("open", True)
    (named,) = other.send({"op": "label", "marks": [mark["id"]], "label": "Old Biscuit"})
    assert named["error"]["code"] == "label-identifies"
    entry = {"label": "Biscuit owner", "kind": "person", "names": ["Ada Vane"]}
    saved = site.app.test_client().put(
        f"/api/v1/cases/{CASE}/register",
        json={"base_version": 1, "register": {"entries": [entry]}},
        headers={"Authorization": f"Bearer {site.token(OFFICER)}"},
    )
    assert saved.json["code"] == "register-label-names"
    first.undo(done)
    assert other.marks("biscuit") == []


@pytest.mark.slow
@pytest.mark.usefixtures("without_ocr")
@pytest.mark.parametrize("secret", ["passage", "words"])
def test_the_verifier_stops_what_a_blind_search_missed(make_database, clock, monkeypatch, secret):
    """It is given the case's secrets, not the places where they were found."""
    site = opened(make_database, clock, TEXT, really_prove=True)
    site.accept("doc-2", b"Thanks for the visit. " * 30 + ELSEWHERE)
    site.decide_all("doc-2")
    monkeypatch.setattr(SecretMatcher, "find_places", lambda *_: [])
    monkeypatch.setattr(taken_words, "_list_matches", lambda *_: [])
    if secret == "passage":
        withhold(site, FATHER)
    else:
        choose(site, "doc-1", "select", "bedroom door", category="place", everywhere=True)
        site.withdraw("doc-1")
    site.through("doc-2", FATHER)
    (stopped,) = site.editions("doc-2", EditionState.BLOCKED)
    assert stopped.places[0].startswith("words withheld or taken out elsewhere")


@pytest.mark.parametrize(("withheld", "reader"), [("FAMILY", "PUBLIC"), ("PARTNER", "PANEL")])
def test_a_copy_loses_what_is_withheld_from_anybody_who_can_open_it(site, withheld, reader):
    """The officer is told so, and the reviewer's copy keeps it."""
    page = html.unescape(site.browser(OFFICER).get("/documents/doc-1/withhold"))
    assert "partners is also left out of the National Panel's copy" in page
    withhold(site, withheld)
    site.through("doc-1", reader, "REVIEWER")
    assert found(copy_for(site, "doc-1", reader), WORDS | STAYS) == STAYS
    assert found(copy_for(site, "doc-1", "REVIEWER"), WORDS) == WORDS


def test_partners_read_no_document_with_names_until_it_was_searched(site):
    """Then only the one that holds the passage stays closed."""
    site.accept("doc-2", ELSEWHERE)
    site.accept("doc-3", b"Nothing happened.")
    with patch.object(changes, "catch_up_passages"):  # as if the request died before its own search
        withhold(site, "PARTNER")

    def closed():
        return [
            site.do(withholding.is_withheld, site.review(f"doc-{n}"), "PARTNER") for n in (2, 3)
        ]

    assert closed() == [True, True]
    site.work()
    assert closed() == [True, False]


def test_showing_a_repeat_takes_the_officer_and_the_second_reader(site):
    """It is not withheld again behind their backs."""
    withhold(site, "REVIEWER")
    site.accept("doc-2", ELSEWHERE)
    bench = Bench(site, "doc-2")
    bench.do("unwithhold", passage=bench.view["withheld"][0]["id"])
    assert ask(site, "doc-2", "REVIEWER") == {SECRET[:-1]: "secret-shown"}
    site.through("doc-2", "REVIEWER")
    assert found(copy_for(site, "doc-2", "REVIEWER"), WORDS) == WORDS


def test_the_workbench_shows_a_repeat_in_the_same_document(site):
    """No full stop is left behind, and the document's own withdrawn copy is named."""
    site.accept("doc-2", b"It rained on the whole estate. Later. It rained on the whole estate.")
    site.through("doc-2", FATHER)
    site.do(approvals.send_back, "doc-2")
    words = "It rained on the whole estate"
    done = choose(site, "doc-2", "withhold", words, audiences=[FATHER], reason="disclosure")
    assert done["reach"]["said"].startswith("2 places in 1 document. These copies included it")
    assert [one["implied"] for one in Bench(site, "doc-2").view["withheld"]] == [False, True]
    site.through("doc-2", FATHER)
    assert "[Withheld] Later. [Withheld] " in words_of(copy_for(site, "doc-2", FATHER))


def test_an_informant_and_speech_without_a_verb_are_asked_about(site):
    """A dog's name and an answered door are not."""
    rang = "Mrs Edith Crabtree saw bruises on both arms."
    site.accept("doc-2", rang.encode())
    choose(site, "doc-2", "withhold", rang, audiences=["FAMILY"], reason="informant")
    wanted = {
        "The spare key is with Edith next door": "informant-named",
        "According to the older boy, there is often no food after Wednesday": "reported-speech",
        "His drawing showed a man with a belt": "reported-speech",
        "Call from neighbour about shouting": "reported-speech",
    }
    harmless = "Gemma Thornber has a dog called Biscuit. Gemma Thornber answered the door."
    harmless += " The children's information was filed."
    site.accept("doc-3", ". ".join([*wanted, harmless]).encode())
    site.decide_all("doc-3")
    reading = open_reading(site.items("doc-3")[0], site.vault, Actor("test", "review"))
    speech = reported(reading, site.proposals("doc-3"), Register(""))
    said = {reading.text[slice(*at)].rstrip("."): "reported-speech" for at in speech}
    assert ask(site, "doc-3", FATHER) | said == wanted
    assert Bench(site, "doc-3").view["doubts"] == 1


def test_a_secret_is_sealed_and_found_in_typed_text(site):
    """Only for those from whom it is kept, and also after a new version of its document."""
    withhold(site, FATHER)
    site.work()
    site.accept("doc-1", b"A line was added. " + TEXT, version=2)
    site.work()
    for audience, certain in ((FATHER, [True]), ("PUBLIC", [True]), (MOTHER, [])):
        rules = CaseRules(CASE, site.units, site.vault)
        found = rules.find_passages(f"It says: {SECRET}", Audience.parse(audience))
        assert [place.certain for _, place in found] == certain


def test_a_second_copy_of_a_withheld_document_is_withheld(site):
    """One that shares only a line with it is not."""
    withhold(site, FATHER, whole=True)
    site.accept("doc-2", b"Forwarded for the file. " + TEXT)
    site.accept("doc-3", LINES[0].encode())
    assert "withheld-elsewhere" in ask(site, "doc-2", FATHER).values()
    assert ask(site, "doc-3", FATHER) == {}
