"""A forecast names the copies that the change then closes, and leaves no trace but its openings."""

import sqlite3
from collections import Counter
from contextlib import closing
from copy import deepcopy
from random import Random

import pytest

from services.redaction.domain.records import CaseRegister, Edition
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from tests.builders.redaction.case_names import open_site
from tests.builders.redaction.copies import people
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import MANAGER, OFFICER, Site, ask

MOTHER = "FAMILY:Mother"
REGISTER = {
    "incident": "2026-03-20",
    "entries": [
        {"label": "Child A", "kind": "person", "role": "child", "names": ["Amelia"]},
        {"label": "Mother", "kind": "person", "role": "parent", "names": ["Becky"]},
        {"label": "Aunt", "kind": "person", "names": ["Nerys"], "keep_for": ["REVIEWER"]},
    ],
}
SENTENCES = [
    "The nurse saw Amelia at home.",
    "Becky rang on 3 March 2026 about the heating.",
    "Nerys brought some food.",
    "Joan Whitlock took the minutes.",
    "Priya Raman chaired the meeting.",
    "The word sunflowerpot was written on the door.",
    "The nursery was open every Friday in term.",
]
NOTES = 4


def share_notes(site: Site, seed: int) -> None:
    """Share notes in which each sentence stands, by chance."""
    chance = Random(seed)
    sentences = chance.sample(SENTENCES, len(SENTENCES))
    register = deepcopy(REGISTER)
    site.register(register)
    site.work()
    for number in range(NOTES):
        if number == 1:
            # The mother's first copy hides the name that her later ones show.
            register["entries"][0]["name_for"] = [MOTHER]
            site.register(register)
            site.work()
        own = {*sentences[number::NOTES], chance.choice(SENTENCES), SENTENCES[0]}
        document = f"note-{number}"
        site.accept(document, "\n".join(sorted(own)).encode())
        site.work()
        readers = (MOTHER, chance.choice(["REVIEWER", "PANEL"]) if number else "REVIEWER")
        site.through(document, *readers)


def list_live(site: Site) -> set[str]:
    """Return the ids of the copies that are approved or open."""
    with site.units() as uow:
        return {edition.id for edition in uow.find(Edition, state=LIVE)}


def propose_register(site: Site, change) -> dict:
    """Return the request that saves the register with this change."""
    known = ask(site, MANAGER, "GET", f"/cases/{CASE}/register", 200)
    change(known["register"])
    return {"register": known["register"], "base_version": known["version"]}


def forecast(site: Site, body: dict) -> set[str]:
    """Return the ids of the copies that are forecast to close."""
    told = ask(site, MANAGER, "POST", f"/cases/{CASE}/register/forecast", 200, body)
    return {edition["id"] for edition in told["withdraws"]}


def adding(**entry):
    """Return the change that adds a person."""
    return lambda register: register["entries"].append({"kind": "person", **entry})


def editing(number: int, **values):
    """Return the change that gives an entry other values."""
    return lambda register: register["entries"][number].update(values)


CHANGES = {
    "name-unticked": editing(0, name_for=[]),
    "no-longer-kept": editing(2, keep_for=[]),
    "other-label": editing(2, label="Neighbour"),
    "new-handle": editing(1, handles=["sunflowerpot"]),
    "other-incident": lambda register: register.update(incident="2026-03-25"),
    "entry-removed": lambda register: register["entries"].pop(2),
    "marked-person-added": adding(label="Clerk", names=["Joan Whitlock"]),
    "doubtful-person-added": adding(label="Cook", names=["Ann Friday"]),
    "label-taken": adding(label="Person 1", names=["Zed Quill"]),
    "absent-person-added": adding(label="Lodger", names=["Osric Vantongeren"]),
}


@pytest.fixture
def site(make_database, clock) -> Site:
    """A case whose files are read by a fake and searched by the real detectors."""
    return open_site(make_database, clock)


def approve_again(site: Site) -> None:
    """Give back the copies that have closed, so that the next change has some to close."""
    for number in range(NOTES):
        document = f"note-{number}"
        readers = sorted({edition.audience for edition in site.editions(document)})
        if site.review(document).state == "proposed":
            site.through(document, *readers)
        else:
            site.answer(document, *readers)
            site.approve(document, *readers)
            site.work()


@pytest.mark.parametrize("seed", [1, 2, 3])
def test_the_copies_forecast_for_a_register_are_those_that_close(site: Site, seed: int):
    """Each kind of change is made in a seeded order, and the worker has its turn after each."""
    share_notes(site, seed)
    kinds = Random(seed).sample(sorted(CHANGES.keys() - {"entry-removed"}), len(CHANGES) - 1)
    closed_by_kind = {}
    for kind in [*kinds, "entry-removed"]:
        body, live = propose_register(site, CHANGES[kind]), list_live(site)
        expected = forecast(site, body)

        ask(site, MANAGER, "PUT", f"/cases/{CASE}/register", 200, body)
        site.work()

        closed_by_kind[kind] = live - list_live(site)
        assert expected == closed_by_kind[kind], kind
        approve_again(site)
    assert not closed_by_kind["absent-person-added"]
    assert sum(map(bool, closed_by_kind.values())) > len(CHANGES) / 2


def test_unticking_a_name_spares_the_copy_that_never_showed_it(site: Site):
    """The first note was approved before the mother might read her child's name."""
    share_notes(site, seed=1)

    expected = forecast(site, propose_register(site, CHANGES["name-unticked"]))

    with site.units() as uow:
        documents = {edition.document for edition in uow.find(Edition, id=expected)}
    assert documents == {"note-1", "note-2", "note-3"}


def test_a_copy_that_is_not_built_yet_is_forecast_to_stop(site: Site):
    """Any new version of the register stops it, even one that adds somebody who is in no note."""
    site.accept("note", b"The nurse saw Amelia at home.")
    site.decide_all("note")
    site.submit("note")
    waiting = site.approve("note")
    body = propose_register(site, CHANGES["absent-person-added"])

    assert forecast(site, body) == set(waiting)

    ask(site, MANAGER, "PUT", f"/cases/{CASE}/register", 200, body)
    site.work()
    assert not list_live(site) & set(waiting)


@pytest.mark.parametrize("change", ["join", "dismiss"])
def test_the_copies_forecast_for_a_label_are_those_that_close(site: Site, change: str):
    """The dry run's answer is that of the change itself."""
    share_notes(site, seed=1)
    known, live = people(site), list_live(site)
    body = {"stranger": known["Joan Whitlock"]["id"], "change": change}
    body["into"] = known["Priya Raman"]["id"]
    path = f"/cases/{CASE}/labels"

    told = ask(site, OFFICER, "POST", path, 200, body | {"dry_run": True})
    assert list_live(site) == live
    ask(site, OFFICER, "POST", path, 200, body)
    site.work()

    closed = live - list_live(site)
    assert {edition["id"] for edition in told["withdraws"]} == closed
    assert bool(closed) == (change == "join")


def test_a_forecast_takes_no_lock_stores_nothing_and_logs_only_its_openings(site: Site):
    """Another connection holds the write lock from the first opening on."""
    share_notes(site, seed=1)
    bodies = [propose_register(site, change) for change in CHANGES.values()]
    objects = set(site.vault.objects)
    with closing(sqlite3.connect(site.units.engine.url.database, timeout=0)) as other:
        rows = list(other.iterdump())
        read = site.vault.read

        def read_beside_a_writer(*arguments):
            if not other.in_transaction:
                other.execute("BEGIN IMMEDIATE")  # It raises if the forecast has the lock.
            return read(*arguments)

        site.vault.read = read_beside_a_writer
        for body in bodies:
            logged = len(site.vault.entries)
            forecast(site, body)
            assert other.in_transaction
            other.rollback()

            entries = [new.entry for new in site.vault.entries[logged:]]
            assert {entry.kind for entry in entries} == {"object-opened"}
            assert {entry.facts["actor"] for entry in entries} == {MANAGER}
            assert max(Counter(entry.facts["object"] for entry in entries).values()) == 1
        assert list(other.iterdump()) == rows
    assert set(site.vault.objects) == objects
    with site.units() as uow:
        assert uow.get(CaseRegister, CASE).version == bodies[0]["base_version"]


def test_a_name_that_no_file_holds_has_no_more_opened_than_saving_opens(site: Site):
    """The files' indexes say that none needs to be searched."""
    share_notes(site, seed=1)
    readings = {site.items(f"note-{number}")[0].reading for number in range(NOTES)}
    body = propose_register(site, CHANGES["absent-person-added"])

    opened = {}
    for method, path in (("POST", "register/forecast"), ("PUT", "register")):
        earlier = len(site.vault.openings)
        ask(site, MANAGER, method, f"/cases/{CASE}/{path}", 200, body)
        opened[path] = readings & {name for name, _actor in site.vault.openings[earlier:]}

    assert opened["register/forecast"] <= opened["register"]
