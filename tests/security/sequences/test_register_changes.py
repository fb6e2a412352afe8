"""Who compares copies after a change to the register, and under which lock. Texts are model-written."""

import json
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import count

import pytest

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.handlers.documents.case_files import list_documents
from services.redaction.handlers.reading.register import registers
from services.redaction.handlers.rules.copies import today
from services.redaction.handlers.rules.reconciling import compare_copies, reconcile_change
from shared.ports.vault import Actor, ObjectContext
from tests.builders.redaction.older_cases import CONVERT, mark_as_older
from tests.security.sequences.case import Refusal
from tests.security.sequences.invariants import reconcile_afresh
from tests.security.sequences.locking import is_locked, list_open, list_uncompared, run_elsewhere
from tests.security.sequences.notes import Notes, case, exchange

__all__ = ["case", "exchange"]

NOTES = {
    "child": "Tilly Doyle was weighed at the clinic on 3 March 2025.",
    "plain": "The kitchen had been painted since the last visit.",
    "unnoticed": "The flat was warm, and the talk was of ottilie zabrowny and the weather.",
}
NEIGHBOUR = {"label": "Neighbour 1", "names": ["Ottilie Zabrowny"]}


class Killed(BaseException):
    """The process dies."""


@dataclass
class Openings:
    """The documents that were opened to compare a copy, by whether the write lock was held."""

    locked: list[str] = field(default_factory=list)
    unlocked: list[str] = field(default_factory=list)


def watch_openings(case, monkeypatch, meanwhile=None):
    """Note each opening from now on. ``meanwhile`` runs at the first, as somebody else's request."""
    openings, open_reading = Openings(), today.open_reading
    waiting, is_elsewhere = [meanwhile] if meanwhile else [], False

    def open_and_note(item, vault, actor):
        nonlocal is_elsewhere
        if not is_elsewhere:
            noted = openings.locked if is_locked(case) else openings.unlocked
            noted.append(case.find_name(item.document))
        if waiting:
            is_elsewhere = True
            run_elsewhere(waiting.pop())
            is_elsewhere = False
        return open_reading(item, vault, actor)

    monkeypatch.setattr(today, "open_reading", open_and_note)
    return openings


def do_before_the_lock(monkeypatch, work):
    """Have something happen once, after the next change has read ahead and before it saves."""
    read_ahead = registers.read_ahead

    def read_and_wait(*arguments, **named):
        monkeypatch.setattr(registers, "read_ahead", read_ahead)
        ahead = read_ahead(*arguments, **named)
        run_elsewhere(work)
        return ahead

    monkeypatch.setattr(registers, "read_ahead", read_and_wait)


def share_notes(case, whom="reviewer"):
    """Give somebody all three notes."""
    for name, text in NOTES.items():
        case.upload(name, text)
        case.share(name, whom)


def change_child(case, **details):
    """Save the register with other details of the child. No worker runs."""
    path = f"/cases/{case.id}/register"
    known = case.ask("officer", "GET", path)
    known["register"]["entries"][0] |= details
    sent = {"base_version": known["version"], "register": known["register"]}
    case.ask("officer", "PUT", path, json=sent)


def test_adding_a_person_opens_no_document_and_the_worker_closes_the_copy(case, monkeypatch):
    """The copies that do not name her stay open."""
    share_notes(case)
    openings = watch_openings(case, monkeypatch)

    case.register(**NEIGHBOUR)

    assert openings == Openings()
    case.settle()
    assert case.read("unnoticed", "reviewer") == ""
    assert list_open(case) == {"child", "plain"}
    assert list_uncompared(case) == set()
    assert list(reconcile_afresh(case)) == []


def test_no_other_change_pays_for_an_added_person(case, monkeypatch):
    """Not even one that reconciles the whole case, before the worker has come."""
    share_notes(case)
    case.register(**NEIGHBOUR)
    openings = watch_openings(case, monkeypatch)

    with case.exchange.units() as uow:
        documents = list_documents(case.id, uow)
        reconcile_change(case.id, documents, uow, case.exchange.vault, case.exchange.clock.now())
        uow.commit()
    case.list_questions("plain", "partners")

    assert [*openings.locked, *openings.unlocked] == ["plain"]
    assert list_uncompared(case) == {"child", "unnoticed"}
    case.settle()


def test_the_worker_compares_one_document_in_each_transaction(case, monkeypatch):
    """So another case's save waits for one document at most."""
    share_notes(case)
    case.register(**NEIGHBOUR)
    openings, by_transaction = watch_openings(case, monkeypatch), []
    unit_of_work = type(case.exchange.units())
    commit = unit_of_work.commit

    def commit_and_note(uow):
        commit(uow)
        by_transaction.append(set(openings.locked))
        openings.locked.clear()

    monkeypatch.setattr(unit_of_work, "commit", commit_and_note)
    case.settle()

    assert set().union(*by_transaction) == set(NOTES)
    assert max(map(len, by_transaction)) == 1


def test_a_worker_that_dies_before_any_commit_still_compares_every_copy(case, monkeypatch):
    """The event is delivered again and again, and each attempt lives one commit longer."""
    share_notes(case)
    case.register(**NEIGHBOUR)
    case.exchange.lost = "register.changed"
    case.settle()
    case.exchange.lost = ""
    event = case.exchange.said["register.changed"]
    assert list_uncompared(case) == set(NOTES)
    unit_of_work = type(case.exchange.units())
    commit, commits_left = unit_of_work.commit, 0

    def commit_or_die(uow):
        nonlocal commits_left
        if not commits_left:
            raise Killed
        commits_left -= 1
        commit(uow)

    with monkeypatch.context() as dying:
        dying.setattr(unit_of_work, "commit", commit_or_die)
        for deaths in count():
            commits_left = max(min(deaths, 1), deaths - len(NOTES))
            with suppress(Killed):
                case.exchange.deliver_again(event)
                break

    assert deaths > len(NOTES)
    assert list_uncompared(case) == set()
    assert list_open(case) == {"child", "plain"}


def test_the_copies_of_destroyed_sources_are_compared_too(case):
    """The worker searches no such document again, so nothing but the register has changed."""
    share_notes(case)
    case.destroy_sources()

    case.register(**NEIGHBOUR)

    assert list_uncompared(case) == set(NOTES)
    case.settle()
    assert list_uncompared(case) == set()


def test_an_upgrade_does_not_take_a_waiting_copy_to_hide_the_added_person(case):
    """Her birth stands in the father's copy with its day and month changed round."""
    case.upload("note", "Owen Doyle attended the clinic on 05/04/2019 and was given advice.")
    case.share("note")
    assert "05/04/2019" in case.read("note")
    case.register(**NEIGHBOUR, dob="2019-05-04")
    case.exchange.lost = "register.changed"
    with case.exchange.units() as uow:
        for record in uow.find(ApprovedCopy, case=case.id):
            uow.save(replace(record, release="0.0.1"))
        mark_as_older(case.id, uow)
        uow.commit()
    case.exchange.tick(CONVERT)
    case.exchange.lost = ""

    with case.exchange.units() as uow:
        documents = [case.make_id("note")]
        compare_copies(case.id, (), uow, case.exchange.vault, held_to_register=documents)
        uow.commit()

    assert list_open(case) == set()


def test_a_changed_person_has_every_copy_compared_before_the_answer(case, monkeypatch):
    """Each document is read once, and none under the lock."""
    share_notes(case)
    openings = watch_openings(case, monkeypatch)

    change_child(case, label="Child Z")

    assert sorted(openings.unlocked) == sorted(NOTES)
    assert openings.locked == []
    assert list_uncompared(case) == set()
    case.settle()
    assert list_open(case) == {"plain", "unnoticed"}


def test_a_tick_that_goes_as_a_person_is_added_closes_his_copy_at_once(case):
    """The father may no longer read the child's name. No worker has run."""
    case.change_register(child={"name_for": ["FAMILY:Father"]})
    case.upload("child", NOTES["child"])
    case.share("child")
    assert "Tilly" in case.read("child")
    path = f"/cases/{case.id}/register"
    known = case.ask("officer", "GET", path)
    register = known["register"]
    del register["entries"][0]["name_for"]
    register["entries"].append({"kind": "person", **NEIGHBOUR})

    case.ask("officer", "PUT", path, json={"base_version": known["version"], "register": register})

    assert list_open(case) == set()
    case.settle()


def ask_for_months(case):
    """Save a register by which the reviewer reads no day. No worker runs."""
    path = f"/cases/{case.id}/register"
    known = case.ask("officer", "GET", path)
    register = known["register"] | {"dates": {"REVIEWER": "month"}}
    case.ask("officer", "PUT", path, json={"base_version": known["version"], "register": register})


def test_less_exact_dates_close_a_copy_before_the_answer(case, monkeypatch):
    """No worker has run."""
    share_notes(case)
    openings = watch_openings(case, monkeypatch)

    ask_for_months(case)

    assert list_open(case) == {"plain", "unnoticed"}
    assert openings.locked == []
    case.settle()


def test_an_added_person_who_takes_a_strangers_label_closes_his_copy_at_once(case, monkeypatch):
    """The stranger gets another label, so the copy would name the wrong person."""
    case.upload("note", "Mrs Edith Crabtree telephoned the surgery.")
    case.share("note", "reviewer")
    label = case.find_row("Crabtree")["label"]
    assert f"[{label}]" in case.read("note", "reviewer")
    openings = watch_openings(case, monkeypatch)

    case.register(label=label, names=["Harold Pickering"])

    assert list_open(case) == set()
    assert openings == Openings(unlocked=["note"])
    case.settle()


def test_a_program_that_reads_nothing_ahead_still_closes_copies_at_once(case):
    """It calls ``save_register`` as release 0.6.0 did."""
    share_notes(case)
    known = case.ask("officer", "GET", f"/cases/{case.id}/register")
    text = json.dumps(known["register"] | {"dates": {"REVIEWER": "month"}})

    with case.exchange.units() as uow:
        registers.save_register(
            case.id, text, base_version=known["version"], person="program", uow=uow,
            vault=case.exchange.vault, clock=case.exchange.clock,
        )  # fmt: skip
        uow.commit()

    assert list_open(case) == {"plain", "unnoticed"}
    case.settle()


def test_a_day_from_intake_is_compared_outside_the_lock(case, monkeypatch):
    """The partners' copy counts its days from the incident."""
    case.change_register(incident="2025-03-10")
    share_notes(case, "partners")
    key = case.make_id("details")
    details = json.dumps({"incident": "2025-03-12"}).encode()
    place = ObjectContext(case.id, key, 1, "register")
    case.exchange.vault.seal(key, place, [details], Actor("intake", "test"))
    openings = watch_openings(case, monkeypatch)

    case.announce("case.details-entered", object=key, by="manager")

    assert list_open(case) == {"plain", "unnoticed"}
    assert openings.locked == []
    case.settle()


def test_a_national_reviews_copies_are_treated_as_the_cases_own(case, monkeypatch):
    """A person added to a linked case opens nothing. A changed one is compared outside the lock."""
    review = Notes(case.exchange)
    review.announce("case.linked", cases=[case.id])
    review.settle()
    share_notes(review)
    openings = watch_openings(review, monkeypatch)

    case.register(**NEIGHBOUR)
    assert openings == Openings()
    assert list_uncompared(review) == set(NOTES)

    change_child(case, phones=["07700 900123"])
    assert sorted(openings.unlocked) == sorted(NOTES)
    assert openings.locked == []
    assert list_uncompared(review) == set()
    review.settle()
    assert list_open(review) == {"child", "plain"}


def prepare_approval(case):
    """Return the approval of one more note with a day in it, which is ready for that."""
    case.upload("late", "The family moved house on 9 April 2025.")
    case.submit("late")
    return lambda: case.approve("late", "reviewer")


def test_a_copy_approved_during_the_reading_is_read_too_outside_the_lock(case, monkeypatch):
    """The approval does not wait, and only its document is read in the second round."""
    share_notes(case)
    openings = watch_openings(case, monkeypatch, meanwhile=prepare_approval(case))

    ask_for_months(case)

    assert list_open(case) == {"plain", "unnoticed"}
    assert sorted(openings.unlocked) == sorted([*NOTES, "late"])
    assert openings.locked == []
    case.settle()


def test_a_copy_approved_between_the_reading_and_the_lock_closes_too(case, monkeypatch):
    """Only its document is opened under the lock."""
    share_notes(case)
    approve, watched = prepare_approval(case), []

    def approve_and_watch():
        approve()
        assert "9 April" in case.read("late", "reviewer")
        watched.append(watch_openings(case, monkeypatch))

    do_before_the_lock(monkeypatch, approve_and_watch)
    ask_for_months(case)

    assert list_open(case) == {"plain", "unnoticed"}
    assert watched == [Openings(locked=["late"])]
    case.settle()


def test_a_document_changed_between_the_reading_and_the_lock_is_read_again(case, monkeypatch):
    """What was read of it before is not stored as today's."""
    share_notes(case)
    watched = []

    def send_back_and_watch():
        case.ask_about("plain", "approver", "DELETE", "/submission")
        watched.append(watch_openings(case, monkeypatch))

    do_before_the_lock(monkeypatch, send_back_and_watch)
    ask_for_months(case)

    assert watched == [Openings(locked=["plain"])]
    assert list_uncompared(case) == set()
    case.settle()


def test_a_second_change_between_the_reading_and_the_lock_refuses_the_first(case, monkeypatch):
    """Nothing of the first is stored, and none of its copies closes."""
    share_notes(case)
    do_before_the_lock(monkeypatch, lambda: case.register(**NEIGHBOUR))

    with pytest.raises(Refusal):
        ask_for_months(case)

    register = case.ask("officer", "GET", f"/cases/{case.id}/register")["register"]
    assert "dates" not in register
    assert list_open(case) == set(NOTES)
    case.settle()
    assert list_open(case) == {"child", "plain"}


def test_what_was_read_for_another_register_is_not_used(case):
    """Both would have had the same version, but only the second closes a copy."""
    share_notes(case)
    known = case.ask("officer", "GET", f"/cases/{case.id}/register")
    harmless = json.dumps(known["register"] | {"dates": {"PANEL": "season"}})
    closing_one = json.dumps(known["register"] | {"dates": {"REVIEWER": "month"}})
    exchange = case.exchange
    change = {"base_version": known["version"], "person": "program", "vault": exchange.vault}
    ahead = registers.read_ahead(case.id, harmless, units=exchange.units, **change)
    assert len(ahead) == len(NOTES)

    with exchange.units() as uow:
        registers.save_register(
            case.id, closing_one, uow=uow, clock=exchange.clock, ahead=ahead, **change
        )
        uow.commit()

    assert list_open(case) == {"plain", "unnoticed"}
    case.settle()
