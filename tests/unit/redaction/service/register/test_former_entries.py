"""Words that leave the register stay hidden, and never share a label with something else."""

from dataclasses import replace

import pytest

from tests.builders.redaction.case_names import open_site
from tests.builders.redaction.copies import read
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import MANAGER, Site, ask
from tests.builders.redaction.workbench import Bench

NOTE = "The nurse saw Amelia. A freezer is in the garage. She goes to the allotment most evenings."
CHILD = {"label": "Child A", "kind": "person", "role": "child", "names": ["Amelia"]}


@pytest.fixture
def site(make_database, clock) -> Site:
    """A case whose files are read by a fake and searched by the real detectors."""
    return open_site(make_database, clock)


def place(*names: str, label: str = "Place 9", kind: str = "place") -> dict:
    """Return an entry with these names."""
    return {"label": label, "kind": kind, "names": list(names)}


def share(site: Site, *entries: dict, text: str = NOTE, typed: str = "") -> None:
    """Give the reviewer a copy of a note. An officer labels the ``typed`` words "Place 9"."""
    site.register({"entries": [CHILD, *entries]})
    site.work()
    site.accept("note", text.encode())
    site.work()
    if typed:
        start = text.index(typed)
        item = site.items("note")[0].id
        Bench(site, "note").do(
            "select", item=item, start=start, end=start + len(typed), label="Place 9"
        )
    site.through("note", "REVIEWER")


def list_open(site: Site) -> set[str]:
    """Return the ids of the note's open copies."""
    return {edition.id for edition in site.editions("note", "proved")}


def change_register(site: Site, *entries: dict) -> bool:
    """Save these entries and approve again. Return whether the copy closed, as was forecast."""
    version = ask(site, MANAGER, "GET", f"/cases/{CASE}/register", 200)["version"]
    body = {"register": {"entries": [CHILD, *entries]}, "base_version": version}
    were_open = list_open(site)
    forecast = ask(site, MANAGER, "POST", f"/cases/{CASE}/register/forecast", 200, body)

    ask(site, MANAGER, "PUT", f"/cases/{CASE}/register", 200, body)
    site.work()

    closed = were_open - list_open(site)
    assert {edition["id"] for edition in forecast["withdraws"]} == closed
    if site.review("note").state == "proposed":
        site.through("note", "REVIEWER")
    elif closed:
        site.answer("note", "REVIEWER")
        site.approve("note", "REVIEWER")
        site.work()
    return bool(closed)


@pytest.mark.parametrize(
    ("kind", "label"),
    [
        ("place", "Place 1"),
        ("organisation", "Organisation 1"),
        ("school", "School 1"),
        ("gp", "Health Service 1"),
        ("other", "Organisation 1"),
    ],
)
def test_a_removed_entrys_label_can_go_to_something_else(site: Site, kind: str, label: str):
    """No detector finds the allotment, so only its old mark hides it."""
    share(site, place("the allotment", kind=kind))

    assert change_register(site)
    assert f"goes to [{label}] most" in read(site, "note")

    assert change_register(site, place("the garage", kind=kind))
    assert f"is in [Place 9]. She goes to [{label}] most" in read(site, "note")


@pytest.mark.parametrize(
    ("after", "label"),
    [
        ([place("the garage")], "Place 1"),
        ([place("the garage"), place("the allotment", label="Plot")], "Plot"),
    ],
)
def test_a_name_that_leaves_its_entry_loses_that_label(site: Site, after: list, label: str):
    """It is taken out of the entry, or moved to another."""
    share(site, place("the allotment", "the garage"))

    assert change_register(site, *after)

    assert f"is in [Place 9]. She goes to [{label}] most" in read(site, "note")


def test_a_label_that_the_case_gives_back_makes_way_like_any_other(site: Site):
    """The case's next label for a place is the removed one, so nothing closes at first."""
    share(site, place("the allotment", label="Place 1"))

    assert not change_register(site)
    assert change_register(site, place("the garage", label="Place 1"))

    assert "is in [Place 1]. She goes to [Place 2] most" in read(site, "note")


def test_a_person_whom_no_detector_finds_loses_the_label_too(site: Site):
    """A nickname is taken out of an entry that stays."""
    aunt = {"label": "Aunt", "kind": "person", "names": ["Nerys", "Zqxwv"]}
    share(site, aunt, text="The nurse saw Amelia. The form says ZQXWV on it.")

    assert change_register(site, aunt | {"names": ["Nerys"]})

    assert "says [Person 1] on" in read(site, "note")


def test_a_detail_that_leaves_an_entry_is_no_longer_kept_for_its_readers(site: Site):
    """The reviewer read the handle only because it was the aunt's."""
    aunt = {"label": "Aunt", "kind": "person", "names": ["Nerys"], "keep_for": ["REVIEWER"]}
    share(site, aunt | {"handles": ["sunflowerpot"]}, text="Amelia wrote sunflowerpot on it.")
    assert "sunflowerpot" in read(site, "note")

    assert change_register(site, aunt | {"handles": []})

    assert "wrote [user name] on" in read(site, "note")


def test_a_removed_number_closes_no_copy(site: Site):
    """Its label says only what kind of thing it is."""
    aunt = {"label": "Aunt", "kind": "person", "names": ["Nerys"]}
    numbered = aunt | {"identifiers": [{"type": "other", "value": "4471902"}]}
    share(site, numbered, text="Amelia wrote 4471902 on it.")

    assert not change_register(site, aunt)

    assert "4471902" not in read(site, "note")


def test_a_mark_that_an_earlier_release_left_comes_right_at_the_next_search(site: Site):
    """The allotment still has the label of an entry that is the garage by now."""
    share(site, place("the allotment"))
    old_marks = [mark for mark in site.proposals("note") if mark.entry == "Place 9"]
    change_register(site, place("the garage"))
    with site.units() as uow:
        for mark in old_marks:
            uow.save(replace(mark, revision=uow.get(type(mark), mark.id).revision))
        uow.commit()
    site.answer("note", "PANEL")
    site.approve("note", "PANEL")
    site.work()
    assert "is in [Place 9]. She goes to [Place 9] most" in read(site, "note", "PANEL")
    wrong = {copy.id for copy in site.editions("note", "proved") if copy.audience == "PANEL"}

    change_register(site, place("the garage"), place("the quarry", label="Place 7"))

    assert not wrong & list_open(site)
    assert "is in [Place 9]. She goes to [Place 1] most" in read(site, "note")


@pytest.mark.parametrize(
    ("after", "label"),
    [
        ([], "Removed"),
        ([place("the garage")], "Removed"),
        ([place("the allotment", label="Plot"), place("the garage")], "Plot"),
        ([place("the alotment")], "Place 9"),
    ],
)
def test_words_that_an_officer_gave_an_entrys_label_follow_it(site: Site, after: list, label: str):
    """The entry is removed, becomes another place, is renamed, or is only spelt otherwise."""
    text = "Amelia digs on her patch. A freezer is in the garage."
    share(site, place("the allotment"), text=text, typed="her patch")

    assert change_register(site, *after) == (label != "Place 9")

    assert f" on [{label}]." in read(site, "note")
