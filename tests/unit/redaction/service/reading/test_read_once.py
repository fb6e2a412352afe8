"""No engine sees again what it has seen in a case, and no document's work loads all the others."""

from dataclasses import replace
from functools import partial

import pytest

from services.redaction.domain.reading.model import PageSource
from services.redaction.domain.records import Proposal
from services.redaction.engine.detection.detectors import detection
from services.redaction.handlers.reading import rereading
from services.redaction.handlers.rules.case_table import case_terms, following
from services.redaction.ner.head import Head
from services.redaction.ner.scoring import Scorer
from services.redaction.ner.wordpiece import Vocabulary
from shared.adapters.database.unit_of_work import SqlUnitOfWork
from tests.builders.detectors.written_model import FOUND, MISSED
from tests.builders.redaction.case_names import decide, open_site, upload
from tests.builders.redaction.damaged_objects import DAMAGE, damage
from tests.builders.redaction.room import CASE, paragraphs, worded_pages

PIECES = ["[CLS]", "[SEP]", "[UNK]", "quillane", *map(str, range(10, 60))]
LETTER = "\n".join(
    f"{at} the bag was left with quillane on day {at} as before." for at in range(10, 40)
)
REPLY = "\n".join(f"{at} nobody has seen that bag since day {at}." for at in range(40, 45))
HEAD = Head("its checksum", 8, [], [])


@pytest.fixture
def site(make_database, clock):
    """A case whose files are read by a fake and searched by the real detectors."""
    return open_site(make_database, clock)


def start_worker(site, model: str = "one", head: Head | None = None) -> list:
    """Have the case read by a scorer that has seen nothing; gives the passages that it runs."""
    asked: list = []
    chance = 0.7 if head else 0.97

    def ask(passages):
        asked.extend(passages)
        name = PIECES.index("quillane")
        return [
            [(at, chance, 0, 0, 0) for at, one in enumerate(its) if one == name] for its in passages
        ]

    scorer = Scorer(Vocabulary(PIECES, uncased=True), ask, model, head=head)
    ports = {"units": site.units, "vault": site.vault, "detect": detection(model=scorer)}
    site.consumers["document.accepted"] = partial(site.consumers["document.accepted"], **ports)
    site.consumers["register.changed"] = lambda event, _uow: rereading.read_again(event, **ports)
    return asked


def list_marks(site, document) -> list:
    """What is proposed in a document, and how surely."""
    return [(one.start, one.end, one.detector, one.confidence) for one in site.proposals(document)]


def test_another_process_runs_the_model_only_on_text_that_is_new_to_the_case(site):
    """A reply that quotes a letter, and a changed register; another model starts afresh."""
    first = start_worker(site)
    upload(site, letter=LETTER)
    marks, second = list_marks(site, "letter"), start_worker(site)
    upload(site, reply=f"{LETTER}\n{REPLY}")
    assert (len(first), len(second), len(marks)) == (30, 5, 30)
    assert list_marks(site, "reply") == marks
    for model, runs in (("one", 0), ("two", 35)):
        asked = start_worker(site, model)
        site.add_name("Father", f"Jasper {model}")
        site.work()
        assert (len(asked), list_marks(site, "letter")) == (runs, marks)


def test_a_file_that_the_whole_model_read_keeps_its_answers_and_lends_them_to_no_other(site):
    """The head reads the same words in a new file, and no later search mixes the two."""
    start_worker(site)
    upload(site, letter=LETTER)
    by_whole_model = list_marks(site, "letter")

    asked = start_worker(site, head=HEAD)
    site.add_name("Father", "Jasper Crabtree")
    site.work()
    assert (asked, list_marks(site, "letter")) == ([], by_whole_model)
    upload(site, reply=f"{LETTER}\n{REPLY}")
    by_head = list_marks(site, "reply")
    assert (len(asked), len(by_head)) == (35, 30)
    assert by_head != by_whole_model

    # First the worker that remembers the head's answers, and then one that has seen nothing.
    for label, name in (("Uncle", "Rufus Tranter"), ("Aunt", "Imelda Gedge")):
        asked.clear()
        site.add_name(label, name)
        site.work()
        assert asked == []
        assert (list_marks(site, "letter"), list_marks(site, "reply")) == (by_whole_model, by_head)
        asked = start_worker(site, head=HEAD)


def test_a_withdrawn_document_lends_no_answers(site):
    """The model reads the same words again."""
    start_worker(site)
    upload(site, letter=LETTER)
    site.withdraw("letter")
    asked = start_worker(site)
    upload(site, again=LETTER)
    assert len(asked) == 30


@pytest.mark.parametrize("error", DAMAGE)
def test_damaged_answers_of_one_document_do_not_stop_the_reading_of_another(site, error):
    """The model reads the same words again."""
    start_worker(site)
    upload(site, letter=LETTER)
    damage(site, (".names-",), error)
    asked = start_worker(site)
    upload(site, reply=f"{LETTER}\n{REPLY}")
    assert (len(asked), list_marks(site, "reply")) == (35, list_marks(site, "letter"))


def test_the_same_typed_pages_are_read_once_within_a_document_and_across_two(site):
    """An archive holds a letter twice, and it is then sent by itself."""
    letter = worded_pages("Amelia came")
    typed = replace(letter, pages=(replace(letter.pages[0], source=PageSource.TEXT),))
    site.read.readings |= {b"letter": typed, b"archive": paragraphs("")}
    site.read.inside[b"archive"] = [b"letter", b"letter"]
    upload(site, one="archive", two="letter")
    assert site.read.reads == 2
    assert [len(site.proposals(one)) for one in ("one", "two")] == [2, 1]


def test_a_reading_made_without_recognition_does_not_stand_for_one_with_it(site):
    """Its fonts were never compared with its pixels."""
    site.read.readings[b"letter"] = worded_pages("Amelia came")
    with site.units() as uow:
        site.consumers["document.accepted"](site.accepted("one", b"letter"), uow, ocr=False)
    upload(site, two="letter")
    assert site.read.reads == 2


def test_reading_and_deciding_a_document_load_no_marks_of_the_unchanged_others(site, monkeypatch):
    """The terms are still those of the whole case."""
    upload(site, first=FOUND, second=MISSED)
    decide(site, "first", "accepted")
    loaded, tally = set(), SqlUnitOfWork.tally

    def note(uow, kind, by, **equals):
        found = tally(uow, kind, by, **equals)
        is_count = len(by) == 1  # Whether a file has names is asked once after each change to it.
        if kind is Proposal and not is_count and by[:1] == ("item",):
            loaded.update(row[0] for row in found)
        return found

    monkeypatch.setattr(SqlUnitOfWork, "tally", note)
    upload(site, third="Mrs Imelda Crabtree rang on 07700 900123.")
    decide(site, "third", "accepted")
    assert loaded == {site.items("third")[0].id}
    with site.units() as uow:
        assert len(case_terms.load_terms(CASE, uow, site.vault).files) == 3


def test_a_number_that_was_decided_is_not_gathered_again_and_is_still_followed(site):
    """Its mark in a later document is taken out; a name's marks are always among the terms."""
    upload(site, first="Mrs Imelda Crabtree rang on 07700 900123.")
    decide(site, "first", "accepted")
    with site.units() as uow:
        loaded = case_terms.load_terms(CASE, uow, site.vault, to_follow=True)
    assert [one.category for one in loaded.terms.list_all()] == ["person"]
    upload(site, second="Ring 07700 900123 or 07700 900456.")
    assert site.states("second") == ["accepted", "open"]


def test_a_search_for_names_gathers_only_the_terms_of_what_it_changes(site, monkeypatch):
    """It adds a mark to one document while another has open ones."""
    upload(site, first="Mrs Imelda Crabtree rang.", second=MISSED)
    decide(site, "first", "accepted")
    site.accept("third", FOUND.encode())
    calls, load = set(), following.load_terms
    monkeypatch.setattr(
        following, "load_terms", lambda *a, **k: calls.update(k["document"]) or load(*a, **k)
    )
    site.work()
    assert site.proposals("second")
    assert calls == {"second"}
