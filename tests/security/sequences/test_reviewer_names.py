"""Which names a reviewer is given, and that each goes when what it rests on changes."""

import json
from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from unittest.mock import patch

import pytest

from services.redaction.domain.recipients.name_choices import NameChoice
from services.redaction.domain.recipients.role_records import RolesVersion
from services.redaction.domain.records import CaseRegister
from services.redaction.handlers.rules import name_changes
from services.redaction.web.other_services import OtherServices
from shared.domain.ids import NATIONAL, new_id
from shared.ports.page_facts import Returns
from shared.ports.vault import Actor
from shared.sealed.label_roles import make_names_key, read_roles
from tests.plain_words import said
from tests.security.sequences import name_actions, papers
from tests.security.sequences.case import Case
from tests.security.sequences.drawing import ACTIONS
from tests.security.sequences.exchange import Exchange
from tests.security.sequences.name_actions import (
    GIVING,
    NAME_ACTIONS,
    appoint_reviewers,
    draw_name_steps,
    list_people,
    open_list,
    read_form,
    read_names,
    send_list,
)
from tests.security.sequences.papers import CHILD_NAME
from tests.security.sequences.play import Leak, describe_leak, play_script, play_seed

EDITH, HAROLD = "Edith Crabtree", "Harold Pickering"
EVERYBODY = {CHILD_NAME, EDITH, HAROLD}
_CONFIRMED = "allow-names; upload A letter red; read A; take-out-row edith; agree edith"
_TICKED = "take-out-row harold; agree harold; tick child; tick edith; tick harold"


@pytest.fixture(scope="module")
def exchange(tmp_path_factory) -> Iterator[Exchange]:
    """One site for all cases, on which the reviewers are appointed."""
    others = OtherServices(find_returns=appoint_reviewers)
    made = Exchange(tmp_path_factory.mktemp("names"), others=others)
    yield made
    made.close()


def play(case: Case, steps: str) -> Case:
    """Take each step, which must apply, and deliver its events."""
    for step in steps.split("; "):
        take_step(case, step)
        case.settle()
    assert case.exchange.failures == []
    return case


def take_step(case: Case, step: str) -> None:
    """Take one step, and leave its events where they are."""
    name, *arguments = step.split()
    case.exchange.clock.move(seconds=1)
    (ACTIONS | NAME_ACTIONS)[name].act(case, *arguments)


def list_names(case: Case, reviewer: str = "reviewer") -> set[str]:
    """Return the names in the newest list that storage was handed for a reviewer."""
    case.settle()
    listed = case.exchange.said.get("roles.listed")
    if listed is None or listed.case != case.id:
        return set()
    assert listed.body["version"] == case.exchange.said["roles.changed"].body["version"]
    key, actor = make_names_key(case.make_id(reviewer)), Actor("test", "test")
    return set(read_roles(case.id, listed.body["object"], key, case.exchange.vault, actor).values())


def show_board(case: Case, person: str) -> str:
    """Return the words of "Redaction and sharing"."""
    return said(
        case.exchange.visit("redaction", case.make_id(person), f"/cases/{case.id}/board").text
    )


@pytest.fixture
def given(exchange) -> Case:
    """A case in which the child's and both neighbours' names are agreed."""
    case = play(Case(exchange), f"{_CONFIRMED}; {_TICKED}; agree-names")
    assert list_names(case) == EVERYBODY
    return case


def test_a_name_is_shown_once_it_is_ticked_and_agreed(exchange):
    """Only confirmed people are offered, nobody is ticked, and no record or log has a name."""
    case = play(Case(exchange), _CONFIRMED)
    page = open_list(case, "manager").text
    assert (EDITH in page, HAROLD in page, read_form(page)["person"]) == (True, False, [])
    assert "Choose the names that Ruth Okafor may know" in show_board(case, "manager")

    play(case, "submit A; approve A reviewer; build A reviewer; tick edith")
    assert list_names(case) == set()
    assert "Check the names that Ruth Okafor may know" in show_board(case, "approver")
    queue = exchange.visit("redaction", case.make_id("approver"), "/")
    assert "Check the names that the reviewer may know" in said(queue.text)
    play(case, "agree-names")
    assert [mark for _label, mark in read_names(case)] == ["edith"]
    assert "is waiting for you. Check the names" not in show_board(case, "approver")

    entries = exchange.list_log_entries(case.id, "reviewer-names-changed")
    with exchange.units() as uow:
        stored = repr(uow.find(NameChoice, case=case.id))
    assert len(entries) == 2
    assert "Crabtree" not in json.dumps(entries) + stored


@pytest.mark.parametrize(
    ("step", "left"),
    [
        ("untick edith", {CHILD_NAME, HAROLD}),
        ("relabel edith", {CHILD_NAME, HAROLD}),
        ("disagree edith", {CHILD_NAME, HAROLD}),
        ("keep-row edith", {CHILD_NAME, HAROLD}),
        ("merge harold", {CHILD_NAME}),
        ("withdraw A", {CHILD_NAME}),
        ("withhold A A1 reviewer", set()),
        ("withhold A whole reviewer", set()),
        ("take-out A A1 everywhere", set()),
        ("hide-row edith", set()),
        ("restrict", set()),
        ("remove-reviewer", set()),
    ],
)
def test_names_go_in_the_transaction_of_the_change(given, step, left):
    """Storage is told to show nothing before any worker has run, and the next list lacks them."""
    listed = given.exchange.said["roles.listed"].body["version"]
    take_step(given, step)
    with given.exchange.units() as uow:
        assert uow.get(RolesVersion, given.id).version > listed
    assert list_names(given) == left


def test_other_work_leaves_the_names(given):
    """A new document, a secret from a relative and another registered person change nothing."""
    play(given, "upload B letter red; read B; withhold B B1 father; add-relative aunt")
    assert list_names(given) == EVERYBODY


def test_a_merged_label_needs_a_new_choice_although_it_is_confirmed(given):
    """It now stands for somebody whom the manager did not mean."""
    play(given, "merge harold; agree edith; agree-names")
    assert list_names(given) == {CHILD_NAME}


def test_a_split_takes_the_name_of_a_person_who_was_two(exchange):
    """The label keeps the chosen name's form, and is confirmed again, but has lost somebody."""
    case = play(
        Case(exchange), f"{_CONFIRMED}; merge harold; agree edith; tick harold; agree-names"
    )
    assert list_names(case) == {HAROLD}
    table = f"/cases/{case.id}/table"
    [row] = [row for row in case.ask("officer", "GET", table) if EDITH in str(row["forms"])]
    forms = [form["id"] for form in row["forms"] if form["text"] == EDITH]
    split = {"key": new_id("key"), "op": "split", "row": row["id"], "version": row["version"]}
    case.ask("officer", "POST", f"{table}/changes", json=split | {"forms": forms})
    assert list_names(play(case, "agree harold")) == set()


def test_only_a_second_reader_brings_names_back_after_a_secret(given):
    """Undoing the secret does not, and a person who is hidden from everybody stays out."""
    play(given, "withhold A A1 reviewer; stop-withholding A")
    assert list_names(given) == set()
    assert list_names(play(given, "agree-names")) == EVERYBODY

    play(given, "hide-row edith; agree edith; agree-names")
    assert list_names(given) == {CHILD_NAME, HAROLD}
    assert EDITH not in open_list(given, "manager").text


def test_a_registered_name_that_is_hidden_from_everybody_is_not_offered(given):
    """The officer pressed the button on the page, where the register's rows allow it."""
    marks = given.find_marks("A", CHILD_NAME)
    given.change("A", "decide", marks=marks, state="accepted", scope="case", everywhere=True)
    assert list_names(given) == set()
    assert "Child A" not in list_people(open_list(given, "manager").text)


def test_a_child_who_may_belong_to_another_case_is_not_offered(exchange, monkeypatch):
    """The page says why."""
    case = play(Case(exchange), _CONFIRMED)
    assert "Child A" in list_people(open_list(case, "manager").text)
    monkeypatch.setattr(name_actions, "Returns", partial(Returns, doubted_labels=("Child A",)))
    page = open_list(case, "manager").text
    assert "Child A" not in list_people(page)
    assert "Child A may belong to another case" in said(page)


def test_a_label_that_passes_to_another_entry_loses_its_name(given):
    """The entry has another person's names now, and the old one among them."""
    path = f"/cases/{given.id}/register"
    known = given.ask("officer", "GET", path)
    known["register"]["entries"][0]["names"].append("Tomos Rhydderch")
    sent = {"base_version": known["version"], "register": known["register"]}
    given.ask("officer", "PUT", path, json=sent)
    assert list_names(given) == {EDITH, HAROLD}
    assert "The name chosen for Child A is not shown" in said(open_list(given, "manager").text)


def test_both_are_warned_of_a_person_in_a_secret_and_a_stale_form_is_refused(exchange):
    """The warning is for a secret from anybody, and she cannot agree without having seen it."""
    case = play(Case(exchange), f"{_CONFIRMED}; tick edith; tick child")
    unwarned = read_form(open_list(case, "approver").text)
    page = f"/documents/{case.make_id('A')}/withhold"
    passage = {"what": "words", "first": EDITH, "last": EDITH, "reason": "informant"}
    exchange.send_form(case.make_id("officer"), page, page, **passage, audience="FAMILY:Father")
    for person in ("manager", "approver"):
        boxes = [box for _value, box in list_people(open_list(case, person).text).values()]
        assert [EDITH in box for box in boxes if "Warning" in box] == [True]
    assert send_list(case, "approver", unwarned, "/agreement").status_code == 409

    before_secret = read_form(open_list(case, "approver").text)
    play(case, "withhold A A1 reviewer")
    assert send_list(case, "approver", before_secret, "/agreement").status_code == 409
    before_untick = read_form(open_list(case, "manager").text)
    play(case, "untick edith")
    assert send_list(case, "manager", before_untick).status_code == 409
    assert list_names(case) == set()


def test_the_second_reader_can_take_a_name_off(given):
    """She unticks it, and the others stay."""
    form = read_form(open_list(given, "approver").text)
    del form["choice"][0]
    assert send_list(given, "approver", form, "/agreement").status_code == 303
    assert list_names(given) == {EDITH, HAROLD}
    assert not given.exchange.said["names.awaited"].body["waits"]


def test_nobody_agrees_to_her_own_choice(exchange):
    """The manager cannot, even once she is a second reader too."""
    case = play(Case(exchange), f"{_CONFIRMED}; tick edith")
    awaited = exchange.said["names.awaited"].body
    assert (awaited["waits"], list(awaited["by"])) == (True, [case.make_id("manager")])
    form = read_form(open_list(case, "approver").text)
    assert send_list(case, "manager", form, "/agreement").status_code in {403, 404}
    case.announce(
        "membership.granted", membership=case.make_id("both"), person=case.make_id("manager"),
        role="redaction-approver", agency="", audience="",
    )  # fmt: skip
    assert "Someone else must agree" in said(send_list(case, "manager", form, "/agreement").text)
    assert list_names(case) == set()


def test_the_list_is_for_one_appointed_reviewer_and_two_roles(given):
    """A successor starts with nothing, and a reviewer who was only invited has no list."""
    for name in ("successor", "invited"):
        given.announce(
            "membership.granted", membership=given.make_id(name), person=given.make_id(name),
            role="reviewer", agency="", audience="REVIEWER",
        )  # fmt: skip
    assert list_names(given, "successor") == set()
    assert read_form(open_list(given, "manager", "successor").text)["person"] == []
    assert open_list(given, "manager", "invited").status_code == 409
    for person in ("officer", "reviewer", "father", "panel"):
        assert open_list(given, person).status_code in {403, 404}


def test_a_restricted_case_offers_no_names(given):
    """Its manager reads none on the page, and lifting the restriction brings none back."""
    play(given, "restrict")
    refused = open_list(given, "manager")
    assert (refused.status_code, EDITH in refused.text) == (409, False)
    assert "Choose the names" not in show_board(given, "manager")
    assert list_names(play(given, "allow-names")) == set()


def test_a_national_review_offers_no_names(given):
    """Its register holds the people of other partnerships' cases."""
    with given.exchange.units() as uow:
        uow.save(replace(uow.get(CaseRegister, given.id), reference=f"{NATIONAL}-1"))
        uow.commit()
    assert open_list(given, "manager").status_code == 409


def test_a_date_that_is_hidden_from_everybody_is_a_secret_too(given):
    """It has no row in the table, and so is stored in another way."""
    text = b"She was visited at home on 3 March 2025."
    with patch.object(papers, "write_file", return_value=text):
        play(given, "upload B note red; read B")
    assert CHILD_NAME in list_names(given)
    [place] = given.ask_about("B", "officer", "POST", "/search", json={"words": "3 March 2025"})[
        "hits"
    ]
    given.change(
        "B",
        "select",
        **{key: place[key] for key in ("item", "start", "end")},
        category="date",
        everywhere=True,
    )
    assert list_names(given) == set()


def test_professionals_are_ticked_together_and_a_name_is_picked(exchange):
    """The button saves nothing. Of an entry's names none is assumed, and none has a number."""
    case = play(Case(exchange), "allow-names")
    case.register(label="Health Visitor", role="professional", names=["Gwen Tudor", "Gwen Probert"])
    case.register(label="Teacher", role="professional", names=["Idris Lloyd", "PC 4471 Lloyd"])
    form = read_form(open_list(case, "manager").text) | {"do": ["professionals"]}
    page = send_list(case, "manager", form).text
    people, form = list_people(page), read_form(page)
    assert form["person"] == [people["Health Visitor"][0], people["Teacher"][0]]
    assert read_form(open_list(case, "manager").text)["person"] == []

    assert "Choose which name to show for Health Visitor" in said(
        send_list(case, "manager", form).text
    )
    field, box = people["Health Visitor"]
    form[field] = [box.partition('">Gwen Probert')[0].rpartition('value="')[2]]
    assert send_list(case, "manager", form).status_code == 303
    assert list_names(play(case, "agree-names")) == {"Gwen Probert", "Idris Lloyd"}


def test_a_police_officer_is_offered_without_a_collar_number(exchange):
    """A name that runs on into an address or a telephone number is still not offered."""
    case = play(Case(exchange), "allow-names")
    case.register(label="Sergeant", role="professional", names=["DS 5231 Owain Prydderch"])
    case.register(label="Constable", role="professional", names=["PC Meredith 7714"])
    others = ["Gwen Tudor 221 Mill Lane", "Gwen Tudor 07700 900123"]
    case.register(label="Midwife", role="professional", names=others)
    form = read_form(open_list(case, "manager").text) | {"do": ["professionals"]}
    send_list(case, "manager", read_form(send_list(case, "manager", form).text))
    assert list_names(play(case, "agree-names")) == {"Owain Prydderch", "PC Meredith"}


def test_part_of_an_informants_name_is_warned_of_under_its_own_label(exchange):
    """Nobody has said that the two labels are one person."""
    case = play(Case(exchange), _CONFIRMED)
    page = f"/documents/{case.make_id('A')}/withhold"
    passage = {"what": "words", "first": EDITH, "last": EDITH, "reason": "informant"}
    exchange.send_form(case.make_id("officer"), page, page, **passage, audience="FAMILY:Father")
    case.register(label="Auntie", role="other", names=["Edith"])
    case.register(label="Cousin", role="other", names=["Edith Ollerenshaw"])
    people = list_people(open_list(case, "manager").text)
    assert ["Warning" in people[label][1] for label in ("Auntie", "Cousin")] == [True, False]


def test_no_name_is_offered_after_the_sources_are_destroyed(given):
    """The key of the stored hashes went with them."""
    play(given, "destroy")
    assert list_people(open_list(given, "manager").text) == {}


@pytest.mark.long
def test_drawn_sequences_show_only_the_names_that_the_model_allows(exchange):
    """And the reviewer did read names in her key."""
    counts: Counter[str] = Counter()
    for seed in range(6):
        outcome = play_seed(exchange, seed, draw_name_steps)
        assert [describe_leak(outcome, leak) for leak in outcome.leaks] == []
        counts += outcome.counts
    assert counts["name by key"]


def test_a_name_that_outlasts_a_secret_is_found(exchange, monkeypatch):
    """The same steps, with a recall and the end of her role, leak nothing until that is broken."""
    steps = [*GIVING, "upload B note red", "read B", "withhold B B1 reviewer"]
    ending = ["agree-names", "recall reviewer", "reopen reviewer", "remove-reviewer"]
    outcome = play_script(exchange, steps + ending)
    assert (outcome.leaks, outcome.steps[: len(steps + ending)]) == ({}, steps + ending)

    monkeypatch.setattr(name_changes, "concerns", lambda *_: False)
    assert Leak("not agreed", "name", lasting=True) in play_script(exchange, steps).leaks
