"""What other rooms report, in any order, and what the Panel's receipt does."""

from datetime import timedelta

import pytest

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import ClockState
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.deadlines.standing import DueChange, Standing
from services.intake.domain.decision.decisions import Decision, DecisionState, SignatureState
from services.intake.domain.documents.accepted import (
    DeliveryNote,
    DocumentProgress,
    EditionNote,
    EditionState,
    ReleaseNote,
    WorkStage,
)
from services.intake.handlers import deadlines
from services.intake.review.handlers import projections
from services.intake.review.handlers.decision import decisions
from services.intake.review.handlers.overview.board import board_row
from shared.domain.errors import Conflict, Invalid
from tests.builders.intake.events import event
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE, START

PROVED_FILE = {"version": 1, "object": "obj-1", "sha256": "ab" * 32, "file_type": "pdf"}


@pytest.fixture
def document(room):
    """An accepted document."""
    return room.document(room.ask(room.open_case())[0])


def stage(room, document):
    """What the board says about a document."""
    return room.get(DocumentProgress, document.id)


def test_progress_follows_redaction(room, document):
    """Reading, proposed, proved: each report moves the document on."""
    case, key = document.case, document.id
    reports = [
        (projections.document_progress, {"stage": "ocr", "done": 3, "total": 9}),
        (projections.document_proposed, {"version": 1, "proposals": 7}),
        (projections.document_proved, {"version": 1, "audience": "PANEL", "editions": []}),
    ]
    seen = []
    for minute, (handle, body) in enumerate(reports, 1):
        with room.unit() as uow:
            handle(event("x", case, {"document": key, **body}, minute), uow)
        seen.append(stage(room, document).stage)
    assert seen == [WorkStage.READING, WorkStage.PROPOSED, WorkStage.PROVED]
    assert stage(room, document).proposals == 7


def test_a_late_report_does_not_undo_a_newer_one(room, document):
    """A progress report that arrives after the proposals is ignored."""
    case, key = document.case, document.id
    with room.unit() as uow:
        body = {"document": key, "version": 1, "proposals": 2}
        projections.document_proposed(event("x", case, body, 5), uow)
        late = {"document": key, "stage": "ocr", "done": 1, "total": 9}
        projections.document_progress(event("x", case, late, 4), uow)
    assert stage(room, document).stage is WorkStage.PROPOSED


def test_quarantine_and_blocked_editions_are_trouble_with_a_reason(room, document):
    """Both show on the board with their reason code."""
    case, key = document.case, document.id
    with room.unit() as uow:
        body = {"document": key, "reason": "ocr-unavailable"}
        projections.document_quarantined(event("x", case, body, 1), uow)
    assert stage(room, document).reason == "ocr-unavailable"
    body = {"edition": "ed-1", "document": key, "audience": "PANEL", "reason": "value-found"}
    with room.unit() as uow:
        projections.edition_blocked(event("x", case, body, 2), uow)
    assert stage(room, document).stage is WorkStage.BLOCKED
    assert room.get(EditionNote, "ed-1").state is EditionState.BLOCKED


def test_editions_keep_the_newest_word(room, document):
    """A proof after a block unblocks; a block told late does not undo it."""
    body = {"edition": "ed-1", "document": document.id, "audience": "PANEL", "reason": "x"}
    with room.unit() as uow:
        projections.edition_proved(event("x", document.case, body | PROVED_FILE, 5), uow)
        projections.edition_blocked(event("x", document.case, body, 4), uow)
    assert room.get(EditionNote, "ed-1").state is EditionState.PROVED


@pytest.mark.parametrize("withdrawn_first", [False, True])
def test_an_edition_that_shows_what_the_register_now_hides_needs_people_again(
    room, document, withdrawn_first
):
    """The manager does not read "proved" of what nobody may read any more, in any order."""
    body = {"edition": "ed-1", "document": document.id, "audience": "PANEL"}
    steps = [
        (projections.edition_proved, event("x", document.case, body | PROVED_FILE, 1)),
        (projections.document_proved, event("x", document.case, body, 2)),
        (
            projections.edition_withdrawn,
            event("x", document.case, body | {"reason": "register-changed"}, 3),
        ),
    ]
    with room.unit() as uow:
        ready = {"document": document.id, "version": 1, "proposals": 2}
        projections.document_proposed(event("x", document.case, ready, 0), uow)
        for handle, told in reversed(steps) if withdrawn_first else steps:
            handle(told, uow)
    assert stage(room, document).stage is WorkStage.PROPOSED
    assert room.get(EditionNote, "ed-1").state is EditionState.WITHDRAWN


def test_a_withdrawn_edition_does_not_hide_trouble(room, document):
    """What a person must look at stays on the board."""
    body = {"edition": "ed-1", "document": document.id, "audience": "PANEL"}
    with room.unit() as uow:
        trouble = {"document": document.id, "reason": "ocr-unavailable"}
        projections.document_quarantined(event("x", document.case, trouble, 1), uow)
        told = event("x", document.case, body | {"reason": "register-changed"}, 2)
        projections.edition_withdrawn(told, uow)
    assert stage(room, document).stage is WorkStage.QUARANTINED


def test_a_report_about_an_unknown_document_is_refused(room):
    """Nothing is invented for a document that was never accepted."""
    body = {"document": "doc-none", "reason": "x"}
    with room.units() as uow, pytest.raises(Invalid, match="document-missing"):
        projections.document_quarantined(event("x", "case-1", body), uow)


@pytest.mark.parametrize("recalled_first", [False, True])
def test_a_recalled_release_stays_recalled(room, document, recalled_first):
    """Whichever of the two reports comes first, the release ends up recalled."""
    opened = {
        "release": "rel-1",
        "audience": "REVIEWER",
        "person": "per-r",
        "items": 2,
        "expires_at": (START + timedelta(days=30)).isoformat(),
    }
    recalled = {k: opened[k] for k in ("release", "audience", "person")} | {"reason": "withdrawn"}
    steps = [
        (projections.release_opened, event("x", document.case, opened, 1)),
        (projections.release_recalled, event("x", document.case, recalled, 2)),
    ]
    for handle, told in reversed(steps) if recalled_first else steps:
        with room.unit() as uow:
            handle(told, uow)
    note = room.get(ReleaseNote, "rel-1")
    assert note.recalled_at == START + timedelta(minutes=2)
    assert note.reason == "withdrawn"


@pytest.mark.parametrize("order", [(0, 1, 2), (0, 2, 1), (1, 0, 2)])
def test_a_release_that_was_opened_again_is_open(room, document, order):
    """Opened, recalled and opened again, whichever of the last is heard of first."""
    about = {"release": "rel-1", "audience": "REVIEWER", "person": "per-r"}
    opened = about | {"items": 2, "expires_at": (START + timedelta(days=30)).isoformat()}
    steps = [
        (projections.release_opened, opened),
        (projections.release_recalled, about | {"reason": "emergency"}),
        (projections.release_opened, opened),
    ]
    for number in order:
        handle, body = steps[number]
        with room.unit() as uow:
            handle(event("x", document.case, body, number), uow)
    note = room.get(ReleaseNote, "rel-1")
    assert (note.recalled_at, note.reason) == (None, "")


def test_failed_deliveries_show_their_newest_attempt(room, document):
    """One note per delivery, with the last reason."""
    for minute, attempts in ((1, 3), (2, 5), (1, 4)):
        body = {"delivery": "del-1", "reason": "refused", "attempts": attempts}
        with room.unit() as uow:
            projections.delivery_failed(event("x", document.case, body, minute), uow)
    assert room.get(DeliveryNote, "del-1").attempts == 5


def test_a_settled_delivery_leaves_the_board(room, document):
    """It counts while it waits for a person, and an older failure that comes late does not."""
    failed = {"delivery": "del-1", "reason": "refused", "attempts": 3}
    settled = {"delivery": "del-1"}
    for handle, body, minute, shown in (
        (projections.delivery_failed, failed, 1, 1),
        (projections.delivery_settled, settled, 3, 0),
        (projections.delivery_failed, failed, 2, 0),
        (projections.delivery_failed, failed, 4, 1),
    ):
        with room.unit() as uow:
            handle(event("x", document.case, body, minute), uow)
        with room.units() as uow:
            row = board_row(uow.get(Case, document.case), **room.ports(uow))
        assert row.failed_deliveries == shown


def receipt(case, version, at):
    """The Panel's receipt for the pack of a decision."""
    body = {
        "decision": version.decision,
        "pack": "pack-1",
        "pack_sha256": "0" * 64,
        "receipt": "rcp-9",
        "received_at": at.isoformat(),
    }
    return event("x", case, body)


def completed(room):
    """A case whose decision is complete."""
    case = room.open_case(aware_at=START)
    room.notify(case)
    room.appoint_all(case)
    version = room.open_for_signature(case)
    for person in (LA, ICB, POLICE):
        room.sign(version, person)
    return case, version


def test_the_panels_receipt_stops_the_review_clock_once(room):
    """The time is the Panel's, the evidence its receipt; the event twice changes nothing."""
    case, version = completed(room)
    at = START + timedelta(days=20, hours=5)
    room.clock.at = at + timedelta(hours=1)
    for _ in range(2):
        with room.unit() as uow:
            projections.on_panel_receipt(receipt(case, version, at), uow, room.desk)
    fact = room.get(ClockFact, "fact-pack-1")
    assert (fact.happened_at, fact.evidence) == (at, "rcp-9")
    standing = room.get(Standing, f"{case}.C5")
    assert standing.state is ClockState.STOPPED
    assert room.events("clock.changed")[-1].body["state"] == "stopped"
    assert room.find(DueChange, clock=f"{case}.C5") == []
    assert room.get(Decision, version.decision).receipt == "rcp-9"


def test_the_receipt_of_an_earlier_pack_leaves_the_next_notification_open(room):
    """Awareness came anew before the pack left: notify, and write a decision for that."""
    case, version = completed(room)
    room.clock.move(days=30)
    with room.unit() as uow:
        aware = deadlines.NewFact(FactKind.AWARE, room.clock.now())
        deadlines.record_fact(case, aware, by=MANAGER, **room.ports(uow))
    room.clock.move(days=1)
    with room.unit() as uow:
        told = receipt(case, version, room.clock.now())
        projections.on_panel_receipt(told, uow, room.desk)
    room.clock.move(days=1)
    room.notify(case, "SIN-2026-88")
    states = [room.get(Standing, f"{case}.{code}").state for code in ("C1", "C5")]
    assert states == [ClockState.STOPPED, ClockState.RUNNING]
    with room.units() as uow:
        row = board_row(uow.get(Case, case), uow=uow, desk=room.desk)
    assert row.next.task == "register"


def test_clearances_reach_the_decision_or_the_dissent(room):
    """One event type, two things it can be about."""
    case = room.open_case(aware_at=START)
    room.notify(case)
    room.appoint_all(case)
    version = room.write(case)
    with room.unit() as uow:
        decisions.prepare_decision(version.decision, 1, by=MANAGER, **room.ports(uow))
    body = {
        "decision": version.decision,
        "version": 1,
        "content_hash": version.content_hash,
        "places": 1,
    }
    with room.unit() as uow:
        projections.on_decision_cleared(event("x", case, body), uow, room.desk)
    assert room.get(Decision, version.decision).state is DecisionState.OPEN
    signatures = []
    for handle in (projections.on_decision_blocked, projections.on_decision_cleared):
        dissent = room.sign(version, ICB, dissents=True, reason="Not agreed")
        with room.unit() as uow:
            handle(event("x", case, {**body, "decision": dissent.id}), uow, room.desk)
        signatures.append(room.get(type(dissent), dissent.id).state)
    assert signatures == [SignatureState.BLOCKED, SignatureState.SIGNED]


def test_a_blocked_decision_shows_how_many_places(room):
    """The block reaches the decision itself."""
    case = room.open_case(aware_at=START)
    room.notify(case)
    version = room.write(case)
    with room.unit() as uow:
        decisions.prepare_decision(version.decision, 1, by=MANAGER, **room.ports(uow))
        body = {"decision": version.decision, "version": 1, "places": 4}
        projections.on_decision_blocked(event("x", case, body), uow, room.desk)
    assert room.get(Decision, version.decision).blocked_places == 4


def test_a_destroyed_case_rests(room):
    """Storage says so, twice: no fact is taken, no clock told, and the board says why."""
    case = room.open_case(aware_at=START)
    for _ in range(2):
        with room.unit() as uow:
            projections.case_destroyed(event("case.destroyed", case, {"key": "key-1"}), uow)
    with room.unit() as uow, pytest.raises(Conflict, match="case-destroyed"):
        deadlines.record_fact(
            case, deadlines.NewFact(FactKind.AWARE, START), by=MANAGER, **room.ports(uow)
        )
    with room.unit() as uow:
        row = board_row(uow.get(Case, case), uow=uow, desk=room.desk)
    assert (row.clocks, row.late, row.case.state) == ((), (), CaseState.DESTROYED)
    assert row.next.words == "Nothing to do: the records were destroyed"
