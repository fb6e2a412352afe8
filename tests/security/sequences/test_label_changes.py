"""What a change of labels opens under the write lock. Texts are model-written."""

from functools import partial

import pytest

from services.redaction.handlers.deciding.names.label_changes import LabelsAhead
from services.redaction.handlers.documents import reviews
from shared.domain.ids import new_id
from tests.security.sequences.invariants import reconcile_afresh
from tests.security.sequences.locking import is_locked, list_open, list_uncompared, run_elsewhere
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

NOTES = {
    "edith": "Mrs Edith Crabtree telephoned the surgery.",
    "short": "Mrs Crabtree called again on the next day.",
    "hilda": "Mrs Hilda Pickering brought some food.",
    "plain": "The kitchen had been painted since the last visit.",
}


def share_notes(case):
    """Give the reviewer all the notes."""
    for name, text in NOTES.items():
        case.upload(name, text)
        case.share(name, "reviewer")


def watch_the_lock(case, monkeypatch):
    """Return the set of the documents that are opened under the lock from now on, for any reason."""
    opened, reading_context = set(), reviews.reading_context

    def note_opening(item):
        if is_locked(case):
            opened.add(case.find_name(item.document))
        return reading_context(item)

    monkeypatch.setattr(reviews, "reading_context", note_opening)
    return opened


def watch_after_a_race(case, monkeypatch, work):
    """Have something happen between the next change's reading and its saving, and then watch."""
    read, watched = LabelsAhead.read, []

    def read_and_wait(ahead, units, vault):
        monkeypatch.setattr(LabelsAhead, "read", read)
        read(ahead, units, vault)
        run_elsewhere(work)
        watched.append(watch_the_lock(case, monkeypatch))

    monkeypatch.setattr(LabelsAhead, "read", read_and_wait)
    return watched


def prepare_relabelling(case, change):
    """Return the request that changes Edith's label. It runs no worker."""
    edith, hilda = case.find_stranger("Edith"), case.find_stranger("Hilda")
    surname_alone = [name for name in edith["names"] if "Edith" not in name]
    sent = {"change": change, "stranger": edith["id"], "into": hilda["id"], "names": surname_alone}
    return partial(case.ask, "officer", "POST", f"/cases/{case.id}/labels", json=sent)


def prepare_row_change(case, op, **more):
    """Return the request that changes Edith's row in the table. It runs no worker."""
    row = case.find_row("Crabtree")
    sent = {"key": new_id("key"), "op": op, "row": row["id"], "version": row["version"], **more}
    return partial(case.ask, "officer", "POST", f"/cases/{case.id}/table/changes", json=sent)


@pytest.mark.parametrize(
    ("change", "closed"),
    [("join", {"edith", "short"}), ("part", {"short"}), ("dismiss", set()), ("restore", set())],
)
def test_relabelling_opens_nothing_under_the_lock(case, monkeypatch, change, closed):
    """The copies with an old label are closed before the answer, and all are compared."""
    share_notes(case)
    if change == "restore":
        prepare_relabelling(case, "dismiss")()
    request = prepare_relabelling(case, change)
    opened = watch_the_lock(case, monkeypatch)

    request()

    assert opened == set()
    assert list_open(case) == NOTES.keys() - closed
    assert list_uncompared(case) == set()
    case.settle()
    assert list(reconcile_afresh(case)) == []


def test_parting_a_name_closes_the_copy_of_a_document_that_was_sent_back(case):
    """Its reader would go on taking two people for one."""
    share_notes(case)
    case.ask_about("short", "approver", "DELETE", "/submission")
    case.settle()

    prepare_relabelling(case, "part")()

    assert list_open(case) == NOTES.keys() - {"short"}
    case.settle()


@pytest.mark.parametrize("op", ["label", "merge"])
def test_the_table_opens_no_other_document_under_the_lock(case, monkeypatch, op):
    """It also takes the row out, which may alter the documents that name her."""
    share_notes(case)
    request = prepare_row_change(case, op, label="Caller 1", into=case.find_row("Hilda")["id"])
    opened = watch_the_lock(case, monkeypatch)

    request()

    assert opened <= {"edith", "short"}
    assert list_open(case) == {"hilda", "plain"}
    assert list_uncompared(case) == set()
    case.settle()


def test_renaming_on_a_page_and_undoing_it_open_no_other_document_under_the_lock(case, monkeypatch):
    """Only the page's own document has marks that change."""
    share_notes(case)
    case.upload("open", "Mrs Edith Crabtree wrote a letter.")
    marks = list(case.find_marks("open", "Edith Crabtree"))
    rename = {"key": new_id("key"), "op": "label", "marks": marks, "label": "Caller 1"}
    undo = {"key": new_id("key"), "op": "undo", "change": rename["key"]}
    opened = watch_the_lock(case, monkeypatch)

    for change in (rename, undo):
        sent = {"changes": [change], "workbench": False}
        [result] = case.ask_about("open", "officer", "POST", "/changes", json=sent)["results"]
        assert result["error"] is None
        assert list_open(case) == {"hilda", "plain"}

    assert opened <= {"open"}
    case.settle()


@pytest.mark.parametrize("route", ["people", "table"])
def test_a_copy_approved_between_the_reading_and_the_save_closes_too(case, monkeypatch, route):
    """Its document is opened under the lock, and none that lacks her name is."""
    share_notes(case)
    case.upload("late", "Mrs Edith Crabtree wrote a letter.")
    case.submit("late")
    if route == "people":
        request = prepare_relabelling(case, "join")
    else:
        request = prepare_row_change(case, "label", label="Caller 1")

    def approve():
        case.approve("late", "reviewer")
        assert "wrote a letter" in case.read("late", "reviewer")

    watched = watch_after_a_race(case, monkeypatch, approve)
    request()

    assert list_open(case) == {"hilda", "plain"}
    assert watched[0] - {"edith", "short"} == {"late"}
    case.settle()


def test_a_change_that_another_overtakes_reads_ahead_again(case, monkeypatch):
    """What was read beside the earlier register is not used, and nothing is read under the lock."""
    share_notes(case)
    request = prepare_relabelling(case, "join")
    add_phone = partial(case.change_register, child={"phones": ["07700 900123"]})
    watched = watch_after_a_race(case, monkeypatch, add_phone)

    request()

    assert watched == [set()]
    assert list_open(case) == {"hilda", "plain"}
    assert list_uncompared(case) == set()
    case.settle()
