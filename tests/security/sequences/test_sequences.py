"""Whatever people and workers do, in whatever order, recipients open only what the model allows.

``SEEDS=100:200`` draws other sequences. ``STEPS='upload A note red; read A'`` replays one that a
failure printed: run with ``-k known``.
"""

import ast
import os
from collections import Counter
from collections.abc import Iterator, Mapping
from pathlib import Path

import pytest

from services.redaction.domain.case_table.rows import Decisions, Row
from services.redaction.domain.records import ProposalState
from services.redaction.engine.second_reading import passage_keys
from services.redaction.handlers.approving.questions import clearance
from services.redaction.handlers.documents.recipients.choices import CaseRecipients
from services.redaction.handlers.rules import reconciling
from services.storage.domain.records import CopyWait
from tests.security.sequences import model
from tests.security.sequences.drawing import ACTIONS
from tests.security.sequences.exchange import Exchange
from tests.security.sequences.play import (
    Leak,
    Outcome,
    describe_leak,
    play_script,
    play_seed,
    shorten,
)
from tests.uncached import look_both_ways

GATE_SEEDS = range(*map(int, os.environ.get("SEEDS", "0:12").split(":")))
_MOST_SHORTENED = 3


def share(name: str, recipient: str = "father") -> str:
    """The steps that take a document which has been read to a recipient."""
    return f"submit {name}; approve {name} {recipient}; build {name} {recipient}"


_NOTE = f"upload A note red; read A; {share('A')}"
_BUNDLES = "upload A bundle red; read A; submit A; upload B bundle red; read B"
_LETTER = "upload A letter red; read A"
_KEPT = f"{_LETTER}; keep-row edith; agree edith; {share('A')}"
KNOWN = {
    "a Keep and a sentence that nobody saw": f"{_KEPT}; upload B letter red; read B; {share('B')}",
    "Disagree with a Keep on a page": (
        f"{_LETTER}; on-page A edith keep case; submit A; disagree edith; {share('A', 'reviewer')}"
    ),
    "a confirmed row whose document is withdrawn": (
        f"{_LETTER}; take-out-row edith; agree edith; {share('A')}; withdraw A; keep-row edith"
    ),
    "a Keep that ends while the document is sent back": f"{_KEPT}; send-back A; disagree edith",
    "a Keep in a document that is sent back, on a page that a later one hides": (
        f"{_LETTER}; {share('A')}; send-back A; twin B A; read B; submit B; "
        "on-page A edith keep here"
    ),
    "an exception to a Keep that waits": (
        f"{_LETTER}; take-out-row edith; keep-row edith; on-page A edith take-out here; "
        f"agree edith; {share('A')}"
    ),
    "a picture inside a withheld passage": (
        f"upload A word red; read A; withhold A A2 father; {share('A')}"
    ),
    "a picture inside a withheld passage of an email": (
        f"upload A email red; read A; withhold A A2 father; {share('A')}"
    ),
    "a picture inside a withheld attachment": (
        f"upload A forward red; read A; withhold A 0.1 father; {share('A')}"
    ),
    "the twin of a withheld photograph": (
        f"upload A photo red; read A; submit A; twin B A; read B; {share('B')}; "
        "withhold A whole father"
    ),
    "a repeated page after the later correction": (
        f"{_BUNDLES}; {share('B')}; send-back A; take-out A red1; {share('A')}; {share('B')}"
    ),
    "a repeated page whose source is withdrawn": f"{_BUNDLES}; {share('B')}; withdraw A",
    "two quick corrections": f"{_NOTE}; correct B A; correct C B; read C; read B",
    "a correction withdrawn while it is read": f"{_NOTE}; correct B A; withdraw B; read B",
    "a correction that waits for a worker": f"{_NOTE}; correct B A queued",
    "a relative added later": (
        "upload A note red; read A; withhold A A1 father; withhold A A1 mother; add-relative aunt; "
        f"{share('A', 'aunt')}"
    ),
    "words taken out after the copy left": f"{_NOTE}; send-back A; take-out A A1",
    "a registered name that is kept": (
        f"upload A note red; read A; keep A; {share('A', 'reviewer')}"
    ),
    "a correction that overtakes the one before": (
        "upload A note red; read A; take-out A red1; correct B A queued; correct C B; read C; "
        f"{share('C')}"
    ),
    "a twin that was sent back and keeps its copies": (
        f"{_BUNDLES}; {share('B')}; send-back B; send-back A; take-out A red1"
    ),
    "a twin that was sent back and loses its source": (
        f"{_BUNDLES}; {share('B')}; send-back B; withdraw A"
    ),
    "the twin of a withheld document that was corrected": (
        "upload A note red; read A; withhold A whole father; correct B A; read B; twin C A; "
        f"read C; {share('C')}; approve C reviewer"
    ),
    "a passage withheld in two documents and given back in the first": (
        "upload A note red; read A; upload B note red; read B; withhold A red1 father; "
        f"withhold B red1 father; stop-withholding A; {share('B')}"
    ),
    "a correction that leaves out a withheld passage, and then destruction": (
        f"upload A note red; read A; withhold A red1 father; {share('A')}; "
        "correct-without B A red1; read B; stop-withholding B; destroy; write-report; "
        f"read paper; {share('paper')}"
    ),
    "a covered photograph and its twin": (
        f"upload A photo red; read A; submit A; twin B A; read B; {share('B')}; send-back A; cover A"
    ),
    "a picture in a Word file that is covered after the copy left": (
        f"upload A word red; read A; {share('A')}; send-back A; cover A; {share('A')}"
    ),
    "a picture in an email whose twin is covered": (
        f"upload A photo red; read A; submit A; upload B email red; read B; {share('B')}; "
        "send-back A; cover A"
    ),
    "a picture in a Word file that is withheld elsewhere during the build": (
        "upload A word red; read A; submit A; approve A father; build A father; approve A mother; "
        "begin-building A mother; upload B photo red; read B; withhold B whole mother"
    ),
    "a Keep on one page, and another sentence that begins alike": (
        "upload A letter red; read A; on-page A harold keep here; submit A; upload C letter red; "
        f"read C; {share('C')}; send-back A; on-page A harold take-out here; submit A; "
        "approve C father; build C father"  # in some cases the Keep blocks the first approval
    ),
    "a Word file's picture covered while its twin waits for the second reader": (
        "upload A word red; read A; twin B A; read B; submit B; cover A; approve B father; "
        f"build B father; {share('A')}"
    ),
    "a Keep that was agreed while the document was sent on": (
        f"{_KEPT}; agree edith; merge edith; keep-row harold; agree-to-keep harold; send-back A"
    ),
    "Undo of This is, in a letter that was sent on": (
        f"{_LETTER}; submit A; mistake-for-father A edith; approve A father; build A father"
    ),
    "a passage taken back that a second record has too": (
        f"{_NOTE}; upload B word red; read B; {share('B')}; leave-out A father red1"
    ),
    "Undo of a Keep after the copy left": "upload A note red; read A; slip-keep A; undo-keep A",
    "approved again while the first copy is built": (
        "upload A note red; read A; submit A; approve A father; begin-building A father; "
        f"send-back A; {share('A')}"
    ),
}
"""Sequences that have shown a fault."""
if steps := os.environ.get("STEPS"):
    KNOWN = {"given": steps}

EVERY_ACTION = (
    "upload A note red queued; begin-reading A; read A; keep A; submit A; approve A father; "
    "begin-building A father; build A father late; release A father; approve A panel; "
    "build A panel; pack A; pack; recall father; reopen father; add-relative aunt; hold; "
    "approve A aunt; build A aunt; lift; withhold A A1 aunt; register red1; "
    f"upload B word green; read B; {share('B')}; twin C B; read C; withhold C green1 father; "
    "choose-passage B mother B2; approve B mother; build B mother; leave-out B mother B2; "
    f"approve B reviewer; build B reviewer; take-out C B1 everywhere; {share('C', 'mother')}; "
    f"send-back C; withdraw C; upload D photo red; read D; {share('D')}; correct E D; finish; "
    "cover E; withhold E whole mother; stop-withholding E; "
    "upload F letter blue; read F; on-page F harold keep case; agree harold; at-once edith keep; "
    "agree-to-keep edith; submit F; choose F father; approve-if-chosen F father; build F father; "
    "approve F mother; begin-building F mother; take-off F mother; finish; disagree edith; "
    "undo approver; take-out-row harold; relabel harold; merge edith; keep-row edith; "
    "unchoose F father; upload G letter green; read G; slip-keep G; undo-keep G; "
    "slip-take-out G; undo-take-out G; take-out-row harold; mistake-for-father G harold; "
    "withhold B B1 mother; correct-without H B B1; finish; destroy; write-report"
)
_OPENED = [
    *(f"words by {way}" for way in ("download", "reader", "search", "bundle")),
    *(f"picture by {way}" for way in ("download", "reader", "bundle")),
]


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Exchange]:
    """One pair of services; each sequence has a case of its own."""
    made = Exchange(tmp_path_factory.mktemp("sequences"))
    yield made
    made.close()


def assert_no_leak(exchange: Exchange, outcomes: Mapping[str, Outcome]) -> None:
    """Fail with a sequence for each kind of leak; the first few are shortened."""
    first = {leak: name for name in reversed(list(outcomes)) for leak in outcomes[name].leaks}
    said = []
    for leak in sorted(first, key=lambda one: (not one.lasting, one)):
        outcome = outcomes[first[leak]]
        if len(said) < _MOST_SHORTENED and first[leak].startswith("seed"):
            outcome = shorten(exchange, outcome, leak)
        said.append(f"{first[leak]}: {describe_leak(outcome, leak)}")
    if said:
        pytest.fail("\n".join(said), pytrace=False)


def play_seeds(exchange: Exchange, seeds: range) -> Counter[str]:
    """What happened in these sequences, in which nothing leaked."""
    outcomes = {f"seed {seed}": play_seed(exchange, seed) for seed in seeds}
    assert_no_leak(exchange, outcomes)
    return sum((one.counts for one in outcomes.values()), Counter())


def test_drawn_sequences_open_only_what_the_model_allows(exchange):
    """And recipients did open words and pictures, and lost copies again."""
    counts = play_seeds(exchange, GATE_SEEDS)

    steps = (
        "upload twin correct withdraw take-out submit send-back withhold register add-relative "
        "hold approve recall correct-without destroy write-report choose-passage"
    ).split()
    closed = [f"closed: {rule}" for rule in ("replaced", "withheld", "taken out")]
    assert [one for one in (*steps, *closed, *_OPENED) if not counts[one]] == []


@pytest.mark.long
@pytest.mark.parametrize("first", range(12, 252, 24))
def test_more_drawn_sequences(exchange, monkeypatch, first):
    """The same for further seeds, in which the second reader is shown nothing stale."""
    monkeypatch.setattr(clearance, "look", look_both_ways)
    counts = play_seeds(exchange, range(first, first + 24))

    assert [one for one in _OPENED if not counts[one]] == []


@pytest.mark.parametrize("name", KNOWN)
def test_a_known_sequence_leaks_nothing(exchange, name):
    """Each once leaked or lost an event; in each a recipient opens something."""
    outcome = play_script(exchange, KNOWN[name].split("; "))

    assert_no_leak(exchange, {name: outcome})
    assert any(outcome.counts[one] for one in _OPENED)


@pytest.mark.parametrize(
    ("steps", "rule"),
    [
        ("withhold A A2 father; approve A public; build A public", "withheld"),
        (f"send-back A; cover A; {share('A', 'public')}", "covered"),
        ("upload B note red; read B; withhold B red1 reviewer", "withheld elsewhere"),
        ("register A1", "registered"),
        ("correct B A queued", "replaced"),
        ("withdraw A", "withdrawn"),
    ],
)
def test_a_reports_web_page_closes_with_its_edition(exchange, steps, rule):
    """The public had its words and its picture, and then gets nothing that the rule forbids."""
    script = f"upload A report red; read A; {share('A', 'public')}; {steps}"
    outcome = play_script(exchange, script.split("; "))

    assert_no_leak(exchange, {rule: outcome})
    wanted = ("words by web page", "picture by web page", f"closed: {rule}")
    assert [one for one in wanted if not outcome.counts[one]] == []


def test_every_action_takes_effect(exchange, monkeypatch):
    """Each is accepted, those that forbid close a copy that was open, and no question is stale."""
    monkeypatch.setattr(clearance, "look", look_both_ways)
    outcome = play_script(exchange, EVERY_ACTION.split("; "))

    assert_no_leak(exchange, {"every action": outcome})
    rules = (
        "in no pack", "recalled", "withheld", "withheld elsewhere", "registered",
        "taken out everywhere", "withdrawn", "replaced", "not kept", "left out",
    )  # fmt: skip
    wanted = (*ACTIONS, *(f"closed: {rule}" for rule in rules), *_OPENED, "paused for a search")
    assert [one for one in wanted if not outcome.counts[one]] == []


@pytest.mark.parametrize(
    ("lost", "steps", "leak"),
    [
        (
            "family-hold.changed",
            f"upload A photo red; read A; hold; {share('A')}",
            Leak("held", "picture", lasting=True),
        ),
        (
            "document.withdrawn",
            f"{_NOTE}; withdraw A",
            Leak("withdrawn", "words", lasting=True),
        ),
    ],
    ids=["hold", "withdrawal"],
)
def test_a_planted_fault_is_found(exchange, monkeypatch, lost, steps, leak):
    """When an event is lost the leak is seen, and the printed sequence is shorter and replays."""
    monkeypatch.setattr(exchange, "lost", lost)
    outcome = play_script(exchange, ["add-relative aunt", *steps.split("; ")])

    said = describe_leak(shorten(exchange, outcome, leak), leak)
    assert "aunt" not in said
    assert leak in play_script(exchange, said.splitlines()[1].strip().split("; ")).leaks


def test_a_relative_who_reads_before_the_search_is_found(exchange, monkeypatch):
    """The control of the pause: storage is made to ignore it."""
    monkeypatch.setattr(CopyWait, "stops_reading", lambda *_: False)
    outcome = play_script(exchange, f"{_NOTE}; register A1".split("; "))

    assert Leak("paused until searched", "words", lasting=False) in outcome.leaks


_derive_key = passage_keys._derive_key
BROKEN = {
    "a Keep on one reader's word": (
        (Decisions, "choose_state", lambda *_, **__: ProposalState.REJECTED),
        f"{_LETTER}; keep-row edith; {share('A')}",
        "not kept",
    ),
    "a Keep that ends and withdraws nothing": (
        (reconciling, "find_reason_to_close", lambda _copy: None),
        f"{_LETTER}; keep-row edith; agree edith; {share('A', 'reviewer')}; undo officer",
        "not kept",
    ),
    "the second of two officers wins": (
        (Row, "version", property(lambda self: self.id)),
        f"{_LETTER}; at-once edith take-out; agree edith; {share('A')}",
        "not kept",
    ),
    "an answer that carries to another recipient": (
        (passage_keys, "_derive_key", lambda salt, _reader, *rest: _derive_key(salt, *rest)),
        f"{_LETTER}; keep A; submit A; approve A father; twin B A; read B; {share('B', 'mother')}",
        "registered",
    ),
    "a later relative who is given everything": (
        (CaseRecipients, "_list_defaults", lambda self, *_: self.relatives),
        f"{_LETTER}; submit A; add-relative aunt; approve-if-chosen A aunt; build A aunt",
        "not chosen",
    ),
}


@pytest.mark.long
@pytest.mark.parametrize("name", BROKEN)
def test_a_broken_mechanism_is_found(exchange, monkeypatch, name):
    """The same steps leak nothing until the mechanism is broken."""
    fault, steps, rule = BROKEN[name]
    assert_no_leak(exchange, {name: play_script(exchange, steps.split("; "))})
    monkeypatch.setattr(*fault)

    assert Leak(rule, "words", lasting=True) in play_script(exchange, steps.split("; ")).leaks


def test_the_model_imports_nothing_of_the_product():
    """So one mistake cannot be in both."""
    nodes = list(ast.walk(ast.parse(Path(model.__file__).read_text())))
    imported = {one.module for one in nodes if isinstance(one, ast.ImportFrom)}
    imported |= {name.name for one in nodes if isinstance(one, ast.Import) for name in one.names}

    assert imported <= {"__future__", "collections.abc", "dataclasses", "itertools"}
