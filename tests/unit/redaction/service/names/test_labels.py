"""One label for a person, and changes that withdraw only what they change; with real detectors."""

import html
import io
import json
import re
from functools import partial

import pytest

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import replacements
from services.redaction.domain.records import EditionState, ProposalState
from services.redaction.domain.register.entries import Register, load_register
from services.redaction.engine.copies import pipeline
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.handlers.reading import readings
from services.redaction.proof.registered.register import read_values
from shared.domain.copies.audience import Audience
from shared.domain.errors import Invalid
from tests.builders.redaction.case_table import CaseTable
from tests.builders.redaction.copies import LABELS, PEOPLE, people, read
from tests.builders.redaction.room import CASE, REGISTER, paragraphs
from tests.builders.redaction.site import MANAGER, OFFICER, Browser, Site, ask, make_site

ENTRY, NAMES = f"/cases/{CASE}/register/entry", f"/cases/{CASE}/register/names"
VISITS = (
    b"The health visitor, Sam Okafor, saw Amelia at home. Sam Okafor recorded no concerns.\n"
    b"Later Sam rang Becky. Ms Okafor wrote to Priya Raman."
)
MEETING = b"Priya Raman chaired the meeting about Amelia. Joan Whitlock took the minutes."
BOTH = ("REVIEWER", "FAMILY:Mother")


@pytest.fixture
def site(make_database, clock) -> Site:
    """The service with its real detectors; a file's bytes are its text."""
    made = make_site(make_database, clock)
    made.consumers["document.accepted"] = partial(
        readings.on_document_accepted, units=made.units, vault=made.vault, read=made.read,
        detect=DETECT,
    )  # fmt: skip
    made.connect_intake()
    made.open_case()
    return made


@pytest.fixture
def shared(site: Site) -> Site:
    """Two documents, each with an edition for the reviewer and one for the mother."""
    for document, text in (("doc-1", VISITS), ("doc-2", MEETING)):
        site.accept(document, text)
        site.through(document, *BOTH)
    return site


def labels(text: str, book: Labeller, register: Register | None = None, reader="REVIEWER"):
    """What an edition writes for the names of a text."""
    known = register or Register()
    made = replacements(text, DETECT(text, known), Audience.parse(reader), known, book)
    return [one.text.strip("[]") for one in made]


def proved(site: Site) -> dict[tuple[str, str], str]:
    """The ids of the editions that can be read, by document and audience."""
    found = [
        *site.editions("doc-1", EditionState.PROVED),
        *site.editions("doc-2", EditionState.PROVED),
    ]
    return {(one.document, one.audience): one.id for one in found}


def confirm(browser: Browser, path: str, page: str) -> str:
    """Send the form of the page that says what will be withdrawn."""
    form: dict[str, list[str]] = {}
    for name, value in re.findall(r'type="hidden" name="([^"]+)" value="([^"]*)"', page):
        if name != "csrf_token":
            form.setdefault(html.unescape(name), []).append(html.unescape(value))
    return browser.post(ENTRY, path, **form)


def logged(site: Site, kind: str) -> list[dict]:
    """The facts of the log's entries of one kind."""
    return [dict(one.facts) for one in site.vault.logged(kind)]


# --- one person, one label ------------------------------------------------------------------------
def test_a_person_has_one_label_whatever_the_sentence_and_the_spelling():
    """With and without a role, turned round, by halves, and again in another document."""
    book = Labeller()
    text = (
        "Sam Okafor recorded no concerns. The health visitor, Sam Okafor, came. Sam rang later. "
        "Ms Okafor wrote. S. Okafor signed. Seen by Okafor, Sam. Health visitor Hope Green took "
        "over. Hope said that the flat was cold, and Green wrote it down."
    )
    assert labels(text, book) == ["Health Visitor 1"] * 6 + ["Health Visitor 2"] * 3
    later = "Ms Okafor spoke to the school nurse, Hope Green."
    assert labels(later, Labeller(book.assigned)) == ["Health Visitor 1", "Health Visitor 2"]
    assert set(labels(text, book, reader="PUBLIC")) == {"Health Visitor"}


@pytest.mark.parametrize(
    "texts",
    [
        ["Mr Bell shouted at Mrs Bell."],
        ["Mr Bell shouted.", "Mrs Bell left."],
        ["Dr Ian Bell saw Mr Bell and Mrs Bell."],
        ["Carol Whitmore met Claire Whitmore. Then Ms Whitmore left."],
        ["Carol Whitmore came.", "Claire Whitmore came.", "Then Ms Whitmore left."],
        ["Carol Whitmore came.", "Later Carol rang the office."],
    ],
)
def test_who_may_be_somebody_else_has_a_label_of_their_own(texts):
    """No words are put into another's mouth."""
    book = Labeller()
    found = [label for text in texts for label in labels(text, book)]
    assert len(set(found)) == len(found) > 1


def test_labels_of_the_first_release_and_of_the_register_go_to_nobody_else():
    """A name that had two keeps the one with the role; new numbers go round those in use."""
    book = Labeller(
        {"Health Visitor|sam okafor": "Health Visitor 1", "Person|sam okafor": "Person 1"}
    )
    entry = {"label": "Person 2", "kind": "person", "names": ["Zed Quill"]}
    register = load_register(json.dumps({"entries": [entry]}))
    text = "Sam Okafor rang Joan Whitlock. The health visitor, Sam Okafor, came."
    assert labels(text, book, register) == ["Health Visitor 1", "Person 3", "Health Visitor 1"]


def test_the_label_in_use_is_offered_and_registering_under_it_withdraws_nothing(shared: Site):
    """Editions, list and form agree; nothing is asked, withdrawn or built again."""
    officer, before, found = shared.browser(OFFICER), proved(shared), people(shared)
    assert [one["label"] for one in found.values()] == ["Health Visitor 1", "Person 1", "Person 2"]
    assert read(shared, "doc-1").count("[Health Visitor 1]") == 4
    assert "[Person 1] chaired" in read(shared, "doc-2")
    for one in found.values():
        assert f'value="{one["label"]}"' in officer.get(f"{PEOPLE}?person={one['id']}")
    sam = found["Sam Okafor"]
    form = {"stranger": sam["id"], "label": sam["label"], "names": sam["names"], "ask": "yes"}
    assert "Added to" in officer.post(ENTRY, PEOPLE, version=1, role="professional", **form)
    shared.work()
    assert list(people(shared)) == ["Priya Raman", "Joan Whitlock"]
    assert shared.approve("doc-1", *BOTH) == []
    assert proved(shared) == before


def test_two_labels_are_joined_and_one_is_parted(shared: Site):
    """Each says first what it withdraws, withdraws just that, and is on the log without names."""
    officer, before, found = shared.browser(OFFICER), proved(shared), people(shared)
    join = {"stranger": found["Joan Whitlock"]["id"], "change": "join", "version": 1, "ask": "yes"}
    assert "Choose who they are" in officer.post(ENTRY, LABELS, 422, **join)
    page = officer.post(ENTRY, LABELS, 200, **join, into=found["Priya Raman"]["id"])
    assert "will withdraw 2 redacted copies" in page
    assert proved(shared) == before
    assert "now have the same label" in confirm(officer, LABELS, page)
    assert proved(shared) == {key: one for key, one in before.items() if key[0] == "doc-1"}
    part = {"stranger": found["Sam Okafor"]["id"], "change": "part", "names": ["Ms Okafor"]}
    ask(shared, OFFICER, "POST", LABELS, 422, {**part, "names": found["Sam Okafor"]["names"]})
    ask(shared, MANAGER, "POST", LABELS, 404, part)
    told = ask(shared, OFFICER, "POST", LABELS, 200, {**part, "dry_run": True})
    assert len(told["withdraws"]) == len(proved(shared)) == 2
    assert ask(shared, OFFICER, "POST", LABELS, 200, part) == told
    for document in ("doc-1", "doc-2"):
        shared.approve(document, "REVIEWER")
    shared.work()
    assert "[Person 1] took the minutes" in read(shared, "doc-2")
    assert "[Person 3] wrote to [Person 1]" in read(shared, "doc-1")
    facts = [*logged(shared, "labels-joined"), *logged(shared, "labels-parted")]
    assert [(one["by"], one["withdrawn"]) for one in facts] == [(OFFICER, 2)] * 2
    assert "Okafor" not in str(facts)
    back = {
        "stranger": people(shared)["Ms Okafor"]["id"],
        "into": people(shared)["Sam Okafor"]["id"],
    }
    ask(shared, OFFICER, "POST", LABELS, 200, {**back, "change": "join"})
    assert "Ms Okafor" in people(shared)["Sam Okafor"]["names"]


def test_a_stranger_may_be_somebody_on_the_register(shared: Site):
    """Their names go onto that entry, and the editions that name them follow."""
    officer, joan = shared.browser(OFFICER), people(shared)["Joan Whitlock"]
    join = {"stranger": joan["id"], "change": "join", "version": 1, "into": "entry:Mother"}
    confirm(officer, LABELS, officer.post(ENTRY, LABELS, 200, **join, ask="yes"))
    shared.work()
    shared.approve("doc-2", "REVIEWER")
    shared.work()
    assert "[Mother] took the minutes" in read(shared, "doc-2")


def test_what_is_not_a_person_is_dismissed(site: Site):
    """What nobody decided stays once that is agreed; what somebody took out stays out."""
    text = b"Her mother sent the Vorquell to the village."
    site.accept("doc-1", text)
    site.decide_here("doc-1")
    site.accept("doc-2", text + b" It shut.")
    officer, thing = site.browser(OFFICER), people(site)["Vorquell"]
    form = {"stranger": thing["id"], "version": 1, "ask": "yes"}
    assert "Saved as not a person" in officer.post(ENTRY, LABELS, change="dismiss", **form)
    assert people(site)["Vorquell"]["dismissed"]
    assert ProposalState.REJECTED not in site.states("doc-2")
    CaseTable(site).second.do("agree", "Vorquell", reason="identifies-nobody")
    states = [[p.state for p in site.proposals(d) if p.label == "Name"] for d in ("doc-1", "doc-2")]
    assert states == [[ProposalState.ACCEPTED], [ProposalState.REJECTED]]
    officer.post(ENTRY, LABELS, change="restore", **form)
    assert not people(site)["Vorquell"]["dismissed"]


# --- what a change of the register withdraws ------------------------------------------------------
def test_a_change_says_first_what_it_withdraws_and_only_that_is_built_again(shared: Site):
    """Nothing is saved before the answer, and the other document stays as it is."""
    officer, before = shared.browser(OFFICER), proved(shared)
    form = {"version": 1, "label": "Clerk", "kind": "person", "names": "Joan Whitlock"}
    page = officer.post(ENTRY, ENTRY, 200, **form, ask="yes")
    assert "will withdraw 2 redacted copies" in page
    assert ("Document 2" in page, "Document 1" in page) == (True, False)
    shared.work()
    assert proved(shared) == before
    confirm(officer, ENTRY, page)
    shared.work()
    assert proved(shared) == {key: one for key, one in before.items() if key[0] == "doc-1"}
    assert shared.approve("doc-1", *BOTH) == []
    shared.answer("doc-2", *BOTH)
    assert len(shared.approve("doc-2", *BOTH)) == 2
    shared.work()
    assert "[Clerk] took the minutes" in read(shared, "doc-2")


def test_an_edition_that_may_show_a_new_value_stays_until_it_may_not(site: Site):
    """The mother's online name goes from the reviewer's alone, and from hers once it is not hers.

    Nobody has decided her row: a new mark that follows a row closes every copy of its file.
    """
    for document, text in (("doc-1", VISITS), ("doc-2", MEETING)):
        site.accept(document, text)
        site.decide_here(document)
        site.through(document, *BOTH)
    child, mother = REGISTER["entries"]
    site.accept("doc-1", b"Becky had written sunflowerpot on it.", version=2)
    site.decide_here("doc-1")
    site.through("doc-1", *BOTH)
    mine = {"entries": [child, {**mother, "handles": ["sunflowerpot"]}]}
    body = {"register": mine, "base_version": 1}
    told = ask(site, MANAGER, "POST", f"/cases/{CASE}/register/forecast", 200, body)
    assert [(one["document"], one["audience"]) for one in told["withdraws"]] == [
        ("doc-1", "REVIEWER")
    ]
    site.register(mine)
    site.work()
    assert [key[1] for key in proved(site) if key[0] == "doc-1"] == ["FAMILY:Mother"]
    site.register(
        {
            "entries": [
                child,
                mother,
                {"label": "Friend", "kind": "person", "handles": ["sunflowerpot"]},
            ]
        }
    )
    site.work()
    assert {key[0] for key in proved(site)} == {"doc-2"}


def test_a_longer_name_that_was_out_is_not_shown_with_a_shorter_one_that_may_be(room):
    """Carol is registered and kept for the reviewer; "Carol Whitmore" stays out, under her label."""
    text = "Carol Whitmore came."
    room.consumers["document.accepted"] = partial(
        room.consumers["document.accepted"], detect=DETECT
    )
    room.accept("doc-1", text.encode())
    room.decide_all("doc-1")
    room.register(
        {
            "entries": [
                {"label": "Aunt", "kind": "person", "names": ["Carol"], "keep_for": ["REVIEWER"]}
            ]
        }
    )
    room.work()
    assert room.states("doc-1") == [ProposalState.ACCEPTED] * 2
    room.through("doc-1")
    assert "[Aunt] came." in read(room, "doc-1")


def test_a_label_that_the_register_gives_to_another_is_given_up(shared: Site):
    """Two people never share one: the imported file is asked about, and Joan gets the next."""
    entry = {"label": "Person 2", "kind": "person", "names": ["Zed Quill"]}
    text = json.dumps({"entries": [*REGISTER["entries"], entry]})
    officer, path = shared.browser(OFFICER), f"/cases/{CASE}/register/import"
    file = (io.BytesIO(text.encode()), "register.json")
    confirm(officer, path, officer.post(path, path, 200, version=1, ask="yes", file=file))
    shared.work()
    assert {key[0] for key in proved(shared)} == {"doc-1"}
    assert people(shared)["Joan Whitlock"]["label"] == "Person 3"


# --- a child's name -------------------------------------------------------------------------------
def test_a_relative_reads_their_childs_name_once_it_is_chosen(shared: Site):
    """Off at first, on the log, for her alone, kept by the entry's form, withdrawn when undone."""
    manager, before = shared.browser(MANAGER), proved(shared)
    assert "Amelia" not in read(shared, "doc-1", "FAMILY:Mother")
    hers = f"{NAMES}?relative=Mother"
    assert " checked" not in manager.get(hers)
    manager.post(ENTRY, f"{NAMES}?relative=REVIEWER", 422, version=1, shown="Child A")
    manager.post(ENTRY, hers, 422, version=1, shown="Mother")
    manager.post(ENTRY, hers, version=1, ask="yes", shown="Child A")
    assert "Name shown to: Mother" in manager.get(f"/cases/{CASE}/register")
    chosen = {"by": MANAGER, "version": 2, "child": "Child A", "audience": "FAMILY:Mother"}
    assert logged(shared, "child-name-shown") == [chosen]
    shared.work()
    assert proved(shared) == before
    shared.answer("doc-1", *BOTH)
    assert len(shared.approve("doc-1", *BOTH)) == 1
    shared.work()
    assert "saw Amelia" in read(shared, "doc-1", "FAMILY:Mother")
    assert "Amelia" not in read(shared, "doc-1")
    entry = {"label": "Child A", "kind": "person", "role": "child", "names": "Amelia"}
    assert "Name shown to" in manager.post(ENTRY, f"{ENTRY}?label=Child A", version=2, **entry)
    confirm(manager, hers, manager.post(ENTRY, hers, 200, version=3, ask="yes"))
    assert ("doc-1", "FAMILY:Mother") not in proved(shared)
    assert len(logged(shared, "child-name-hidden")) == 1


def test_the_proof_allows_that_name_to_that_relative_and_nothing_else():
    """The real verifier passes her edition, and stops it for the father or with a number in it."""
    child = {"label": "Child A", "kind": "person", "role": "child", "names": ["Amelia Thornber"],
             "identifiers": [{"type": "nhs", "value": "999 000 0018"}], "name_for": [(
"FAMILY:Mother"
)]}  # fmt: skip
    sibling = {
        "label": "Sibling 1",
        "kind": "person",
        "role": "sibling",
        "names": ["Kyle Thornber"],
    }
    written = json.dumps({"entries": [child, sibling]})
    register, mother = load_register(written), Audience.parse("FAMILY:Mother")
    assert [one.text for one in read_values(written, str(mother)).kept] == ["Amelia Thornber"]
    text = "Amelia Thornber, NHS number 999 000 0018, shared a room with Kyle Thornber."
    spans = DETECT(text, register)
    assert labels(text, Labeller(), register, str(mother)) == ["NHS number", "Sibling 1"]

    def found(taken, reader=mother) -> set[int]:
        wanted = pipeline.Wanted(mother, register, taken, "Redacted document")
        made = pipeline.build(paragraphs(text), wanted, Labeller(), lambda: iter(()))
        return {one.entry for one in pipeline.prove("e.pdf", made, register, reader).findings}

    assert found(spans) == set()
    assert 0 in found(spans, Audience.parse("FAMILY:Father"))
    assert found(spans[:1]) >= {0, 1}
    with pytest.raises(Invalid, match="register-value"):
        load_register(json.dumps({"entries": [{**child, "role": "parent"}]}))
