"""The second reader's questions are computed once for each state, and are never stale."""

import gc
import weakref
from dataclasses import replace
from unittest.mock import Mock

import pytest

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.handlers.approving.questions import clearance
from services.redaction.handlers.documents import by_document, parsed_readings
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.second_reading import file_questions
from shared.adapters.database.unit_of_work import SqlUnitOfWork
from shared.domain.errors import Refused
from tests.builders.redaction.case_table import table
from tests.builders.redaction.room import APPROVER, CASE, OFFICER, REGISTER
from tests.builders.redaction.workbench import Bench
from tests.uncached import look_both_ways

__all__ = ["table"]
MOTHER = "FAMILY:Mother"
TOLD = "Amelia told Harold Finch that the zorvath was cold in the Golden Anchor."
PRESS = "A journalist asked whether she is the youngest of four children."
SECRET = "A neighbour said that the father had been drinking heavily on every night of that week."
MORE = " ".join(f"There was a {a}{b} note." for a in "bcdfghjk" for b in ("ib", "ob", "ub"))
"""Enough runs of words that a copy is known as one, whatever the case's salt."""
TEXT = f"{TOLD}\n{PRESS}\n{SECRET}\nBecky said that she lives in Dewsbury.\n{MORE}"


def _set_state(site, document, words, state):
    """Write the row itself, as a handler would that knows nothing of any cache."""
    with site.units() as uow:
        marks = uow.find(Proposal, document=document, start=TEXT.index(words))
        uow.save(replace(marks[0], state=state, decided_by=OFFICER))
        uow.commit()


def _withhold(site, document, start, words, person=OFFICER):
    place = {"item": f"{document}.v1.0", "start": start, "end": start + len(words)}
    if person == APPROVER:
        site.withhold_at_approval(document, audiences=[MOTHER], reason="third-party", **place)
    else:
        site.withhold(
            f"passage-{document}", document, audiences=[MOTHER], reason="third-party", **place
        )


def _relabel(table):
    table.do("label", "Harold Finch", label="Lodger 1")


def _take_out_elsewhere(table):
    table.upload(other="He went to the Golden Anchor.")
    table.site.add_words("other", "Golden Anchor")


def _withhold_elsewhere(table):
    table.upload(source=SECRET)
    _withhold(table.site, "source", 0, SECRET)


def _add_near_copy(table):
    table.upload(copy=f"{TEXT} Copied.")
    _set_state(table.site, "copy", "Amelia", ProposalState.REJECTED)


def _withdraw_near_copy(table):
    """It was the wrong child's, so the document that is asked about is held until released."""
    table.site.withdraw("copy")
    asked = table.site.review("asked")
    table.site.hear("wrong-file.decided", sha256=asked.sha256, agency=asked.agency, access="open")


def _let_mother_read_the_name(table):
    child, *others = REGISTER["entries"]
    table.site.register({**REGISTER, "entries": [{**child, "keep_for": [MOTHER]}, *others]})


CHANGES = {
    "a mark is kept": lambda t: _set_state(t.site, "asked", "Dewsbury", ProposalState.REJECTED),
    "the Keep is agreed": lambda t: t.keep("Dewsbury"),
    "words are taken out elsewhere": _take_out_elsewhere,
    # That raised a question about the sentence which has this label.
    "a label changes": _relabel,
    "a passage is withheld": lambda t: _withhold(
        t.site, "asked", TEXT.index(PRESS), PRESS, APPROVER
    ),
    "a passage is withheld elsewhere": _withhold_elsewhere,
    "a near copy keeps a name": _add_near_copy,
    "it keeps another": lambda t: _set_state(t.site, "copy", "Becky", ProposalState.REJECTED),
    "the copy is withdrawn": _withdraw_near_copy,
    "she asks for her records": lambda t: t.site.hear(
        "requester.changed", request="ask-1", audience=MOTHER, open=True
    ),
    # Whether it may stay depends on the register, whose next change alters no mark.
    "a registered name is kept": lambda t: _set_state(
        t.site, "asked", "Amelia", ProposalState.REJECTED
    ),
    "the register changes": _let_mother_read_the_name,
    "a new version is read": lambda t: t.site.accept("asked", f"New. {TEXT}".encode(), version=2),
}


@pytest.fixture
def site(table):
    """A case in which the document ``asked`` has been submitted."""
    table.upload(asked=TEXT)
    Bench(table.site, "asked").ask("POST", "/decisions/rest")
    table.site.submit("asked")
    return table.site


def _play_changes(table, monkeypatch) -> list[str]:
    """The changes after which the second reader is shown the same as before."""
    monkeypatch.setattr(clearance, "look", look_both_ways)
    seen, idle = table.site.look("asked", MOTHER, "PUBLIC"), []
    for name, change in CHANGES.items():
        change(table)
        before, seen = seen, table.site.look("asked", MOTHER, "PUBLIC")
        idle += [name] * (replace(before, revision=seen.revision) == seen)
    return idle


@pytest.mark.usefixtures("site")
def test_after_each_kind_of_change_the_questions_are_as_computed_afresh(table, monkeypatch):
    """And each of these changes makes a difference to them."""
    assert _play_changes(table, monkeypatch) == []


@pytest.mark.usefixtures("site")
@pytest.mark.parametrize("fault", ["arguments", "register", "tokens"])
def test_control_a_wrong_key_is_seen(table, monkeypatch, fault):
    """A key without the file's state or without its register, or tokens that are never renewed."""
    make = parsed_readings._Call.__init__

    def leave_out(call, compute, arguments):
        if compute is file_questions.list_questions:
            state, recipients = arguments
            known = replace(state, register=None) if fault == "register" else None
            arguments = (known, recipients)
        make(call, compute, arguments)

    if fault == "tokens":
        monkeypatch.setattr(SqlUnitOfWork, "_note_written", lambda *_: None)
    else:
        monkeypatch.setattr(parsed_readings._Call, "__init__", leave_out)
    with pytest.raises(AssertionError, match="stale"):
        _play_changes(table, monkeypatch)


def test_showing_answering_and_approving_compute_once_and_are_each_logged(site, monkeypatch):
    """The reading and the register are opened on the log each time."""
    about_words = Mock(wraps=file_questions.residual_risks)
    monkeypatch.setattr(file_questions, "residual_risks", about_words)
    for step in (site.look, site.answer, site.approve):
        before = len(site.vault.entries)
        step("asked", "PUBLIC")
        logged = " ".join(str(one.entry.facts) for one in site.vault.entries[before:])
        assert site.items("asked")[0].reading in logged
        assert f"register.{CASE}" in logged
    assert about_words.call_count == 1


def test_only_a_changed_document_is_loaded_again(site):
    """Each of them the first time, and none while nothing changes. Equal parts are joined once."""
    loaded, joined = [], []

    def derive():
        with site.units() as uow:
            by_document.derive_from_documents(
                CASE, uow, site.units, lambda some: loaded.append(some) or {}, joined.append
            )

    derive()
    derive()
    site.decide_here("two")
    derive()
    assert loaded == [("asked", "one", "two"), ("two",)]
    assert joined == [{}]


def test_nothing_cached_is_used_once_the_keys_are_destroyed(site):
    """Neither a reading's questions nor the words that were taken out in the case."""
    assert site.look("asked", MOTHER).risks
    assert CaseRules(CASE, site.units, site.vault).words.taken.select_for(b"")
    site.vault.destroy_case(CASE)
    with pytest.raises(Refused, match="case-key-destroyed"):
        CaseRules(CASE, site.units, site.vault).words.taken.select_for(b"")
    with pytest.raises(Refused, match="case-key-destroyed"):
        site.look("asked", MOTHER)


def test_a_cache_lets_go_of_what_is_too_much_or_too_old(clock):
    """The least recently used first, and the expired without anybody asking for them."""
    cache, held = Cache(clock, MINUTE, 2), {}
    for key in "abac":
        held[key] = weakref.ref(cache.get(key, set))
    assert [key for key, value in held.items() if value() is not None] == ["a", "c"]
    clock.forward(61)
    cache.sweep()
    gc.collect(0)
    assert [value() for value in held.values()] == [None] * 3


def test_with_sliding_expiry_a_value_stays_only_while_it_is_used(clock):
    """A case at work is not loaded anew every few minutes."""
    cache, found = Cache(clock, MINUTE, 2, sliding=True), []
    for seconds in (0, 40, 40, 61):
        clock.forward(seconds)
        found.append(cache.get("key", lambda: len(found)))
    assert found == [0, 0, 0, 3]
