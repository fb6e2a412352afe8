"""One label for one person or place in the case, and a question where a name fits several."""

from dataclasses import replace
from functools import partial

import pytest

from services.commands.demo.stories import cast
from services.redaction.domain.marks.decisions import CERTAIN
from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.records import EditionState
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.handlers.reading import readings
from shared.domain.access.policy import Role
from tests.builders.redaction.chronology import HEALTH, REVIEWER, Case
from tests.builders.redaction.copies import people, read
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import OFFICER, make_site
from tests.builders.redaction.workbench import COLLEAGUE, Bench

REGISTER = cast.REGISTER | {
    "entries": [
        one | {"names": [*one["names"], "Daniel Mensah"]} if one["label"] == "Sibling 1" else one
        for one in cast.REGISTER["entries"]
    ]
}
"""The son also goes by his father's name."""
SHARED = "Daniel Mensah came. A letter was sent to Ms Ashworth."
DOG = "The dog is called Biscuit."
PATH = "/documents/doc-1"


@pytest.fixture
def case(make_database, clock, without_ocr) -> Bench:
    """The story's register, real detectors and verifier, two officers, and no document yet."""
    site = make_site(make_database, clock, really_prove=True)
    site.consumers["document.accepted"] = partial(
        readings.on_document_accepted, units=site.units, vault=site.vault, read=site.read,
        detect=DETECT, certain=CERTAIN,
    )  # fmt: skip
    site.hear("person.access-changed", person=COLLEAGUE, revision=1, active=True)
    site.hear(
        "membership.granted", membership="mem-2", person=COLLEAGUE,
        role=Role.REDACTION_OFFICER.value, agency="", audience="",
    )  # fmt: skip
    site.open_case(REGISTER | {"case": CASE})
    return Bench(site)


def list_labels(bench: Bench) -> list[str]:
    """The label of each mark."""
    return [one["label"] for one in bench.view["marks"]]


def list_ids(bench: Bench, words: str) -> list[str]:
    """The marks of some words."""
    return [one["id"] for one in bench.marks(words)]


def identify(bench: Bench, words: str, entry: str) -> dict:
    """Answer from a page on which the name is undecided."""
    marks = dict.fromkeys(list_ids(bench, words), "open")
    return bench.send({"op": "identify", "marks": marks, "entry": entry})[0]


def test_an_ambiguous_name_asks_and_gets_the_chosen_persons_treatment(case):
    """Father A reads his own name, and nobody else does."""
    bench = case.another("doc-1", SHARED)
    assert [(m["state"], m["doubt"], m.get("candidates")) for m in bench.view["marks"]] == [
        ("open", True, ["Father A", "Sibling 1"]),
        ("open", True, ["Grandmother", "Mother"]),
    ]
    assert identify(bench, "Daniel Mensah", "Father B")["error"]["code"] == "candidate-unknown"
    bench.undo(identify(bench, "Daniel Mensah", "Sibling 1"))
    identify(bench, "Daniel Mensah", "Father A")
    assert identify(replace(bench, person=COLLEAGUE), "Daniel Mensah", "Sibling 1")["conflicts"]
    identify(bench, "Ms Ashworth", "Mother")
    assert list_labels(bench) == ["Father A", "Mother"]
    case.site.through("doc-1", "FAMILY:Father A", "FAMILY:Mother")
    his, hers = (read(case.site, "doc-1", f"FAMILY:{one}") for one in ("Father A", "Mother"))
    assert "Daniel Mensah came. A letter was sent to [Mother]." in his
    assert "[Father A] came. A letter was sent to Ms Ashworth." in hers


def test_the_forms_ask_too_and_the_officer_may_not_know(case):
    """An answer can be taken back."""
    bench, officer = case.another("doc-1", SHARED), case.site.browser(OFFICER)
    assert "Father A or Sibling 1?" in officer.get(PATH)
    for entry, label in (("Sibling 1", "Sibling 1"), ("", "Father A or Sibling 1?")):
        officer.post(PATH, f"{PATH}/decide", proposal=list_ids(bench, "Daniel Mensah"), entry=entry)
        assert (list_labels(bench)[0], bench.states("Daniel Mensah")) == (label, ["accepted"])


def test_a_choice_holds_until_the_name_fits_somebody_new(case):
    """Over a new version and a change of the register; a new mention asks for itself."""
    text = f"{SHARED} Nothing else was recorded on that day or the next."
    bench = case.another("doc-1", text)
    identify(bench, "Daniel Mensah", "Father A")
    identify(bench, "Ms Ashworth", "Mother")
    case.site.accept("doc-1", f"{text} Daniel Mensah left.".encode(), version=2)
    assert list_labels(bench) == ["Father A", "Mother", "Father A or Sibling 1?"]
    aunt = {"label": "Aunt", "kind": "person", "names": ["Susan Ashworth"]}
    case.site.register(REGISTER | {"case": CASE, "entries": [*REGISTER["entries"], aunt]})
    case.site.work()
    assert list_labels(bench)[0] == "Father A"
    assert [one["state"] for one in bench.view["marks"]] == ["accepted", "open", "open"]


def test_a_changed_label_holds_in_earlier_and_later_documents(case):
    """Only the copy that had the old label is withdrawn, and only after the question."""
    site = case.site
    earlier = case.another("doc-1", DOG)
    case.another("doc-2", "Tilly slept.")
    for document in ("doc-1", "doc-2"):
        site.through(document, "REVIEWER")
    bench = case.another("doc-3", DOG)
    change = {"op": "label", "marks": list_ids(bench, "Biscuit"), "label": "Family dog"}
    assert bench.send(change | {"ask_first": True})[0]["error"]["code"] == "label-withdraws"
    assert "[Person 1]" in read(site, "doc-1")
    bench.do(**change)
    assert list_labels(earlier) == list_labels(case.another("doc-4", DOG)) == ["Family dog"]
    assert not site.editions("doc-1", EditionState.PROVED)
    assert site.editions("doc-2", EditionState.PROVED)
    site.approve("doc-1", "REVIEWER")
    site.work()
    assert "[Family dog]" in read(site, "doc-1")


def test_a_changed_label_is_undone_and_redone_and_may_hold_here_only(case):
    """The undo log holds no name, and a stale page renames nobody."""
    bench, other = case.another("doc-1", DOG), case.another("doc-2", DOG)
    change = {"op": "label", "marks": list_ids(bench, "Biscuit"), "label": "Family dog"}
    undone = bench.undo(bench.do(**change))
    assert list_labels(other) == ["Person 1"]
    bench.undo(undone)
    assert list_labels(other) == ["Family dog"]
    with case.site.units() as uow:
        assert "biscuit" not in repr(uow.find(AppliedChange, case=CASE)).lower()
    change["label"] = "Other dog"
    assert bench.send(change | {"was": "Person 1"})[0]["error"]["code"] == "labels-changed"
    bench.do(**change, everywhere=False)
    assert list_labels(bench) + list_labels(other) == ["Other dog", "Family dog"]


def test_every_form_of_a_name_and_a_place_follow_each_change(case):
    """Also back to the first label, and from another document."""
    text = "Mrs Edith Crabtree works at the Golden Anchor chip shop. Then Edith rang."
    one, two = case.another("doc-1", text), case.another("doc-2", text)
    first = list_labels(one)[:2]
    for bench, wanted in ((one, ["Neighbour", "Shop"]), (two, ["Friend 2", "Work"]), (one, first)):
        for mark, label in zip(bench.view["marks"], wanted, strict=False):
            bench.do("label", marks=[mark["id"]], label=label)
        assert list_labels(one) == list_labels(two) == [*wanted, wanted[0]]


def test_the_chronology_takes_a_changed_label(make_database, clock, without_ocr):
    """Once its document is approved again."""
    case = Case(make_site(make_database, clock))
    case.send("doc-h", [["01/02/2016", "Log", "Mrs Edith Crabtree rang"], HEALTH[1]])
    case.confirm("doc-h")
    case.share("doc-h")
    bench = Bench(case.site).another("doc-2", "Mrs Edith Crabtree came.")
    bench.do("label", marks=list_ids(bench, "Mrs Edith Crabtree"), label="Neighbour 1")
    case.site.approve("doc-h", "REVIEWER")
    case.site.work()
    case.share()
    assert case.rows(REVIEWER)[0]["event"] == "[Neighbour 1] rang"


def test_the_same_words_are_one_place_whatever_the_sentence_calls_them():
    """A person of that name is somebody else."""
    book = Labeller()
    assert book.label("Organisation", "Golden Anchor") == book.label("Place", "the Golden Anchor")
    assert book.label("Person", "Preston") != book.label("Place", "Preston")


@pytest.mark.parametrize(
    ("full", "short", "text"),
    [
        ("Edith Crabtree", "Edith", "She spoke to Edith next door."),
        ("Joanne Whitlock", "Jo", "Please ring me.\nThanks,\nJo"),
    ],
)
def test_a_first_name_is_offered_as_the_person_already_known(case, full, short, text):
    """It is a doubt until an officer says so, and then holds for later documents."""
    assert list_labels(case.another("doc-1", f"Mrs {full} rang.")) == ["Person 1"]
    bench = case.another("doc-2", text)
    [mark] = bench.marks(short)
    assert mark["doubt"]
    assert mark["may_be"] == [{"label": "Person 1", "name": full}]
    assert people(case.site)[short]["may_be"] == ["Person 1"]
    bench.do("label", marks=[mark["id"]], label="Person 1")
    [later] = case.another("doc-3", text).marks(short)
    assert (later["label"], later["doubt"]) == ("Person 1", False)


@pytest.mark.parametrize("label", ["Friend of Tilly", "ashworth dog", "Ring 07700 900417"])
def test_a_typed_label_holds_no_register_value(case, label):
    """On any route; the form keeps what was typed."""
    bench = case.another("doc-1", DOG)
    for change in (
        {"op": "label", "marks": list_ids(bench, "Biscuit")},
        {"op": "select", "item": bench.item, "start": 4, "end": 7, "category": "place"},
    ):
        assert bench.send(change | {"label": label})[0]["error"]["code"] == "label-identifies"
    words = {"words": "dog", "category": "place", "label": label, "reason": "QUASI-ID"}
    assert bench.ask("POST", "/words", 422, json=words).json["code"] == "label-identifies"
    page = case.site.browser(OFFICER).post(PATH, f"{PATH}/words", 422, **words)
    assert 'href="#label"' in page
    assert f'value="{label}"' in page
