"""A pack that all have signed leaves although an event was lost, and shows while it has not."""

from dataclasses import replace

import pytest

from services.intake import metrics
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.text_checks import TextCheck
from services.intake.review.handlers.panel.pack_hold import set_hold
from services.intake.review.handlers.panel.unsent_packs import PackResumer
from shared.observe.metrics import METRICS
from tests.builders.intake.decisions import Deciding
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE
from tests.plain_words import said

LATE = "The signed pack has not gone to the Panel"


@pytest.fixture
def at(site, make_database) -> Deciding:
    """A notified case whose cover has been checked."""
    made = Deciding(site, make_database)
    made.settle()
    return made


def sign(at, people=(LA, ICB, POLICE)):
    """A decision is opened, and these partners sign it. No worker does anything meanwhile."""
    version = at.site.open_for_signature(at.case)
    for person in people:
        at.site.sign(version, person)
    return version


def lose_cover_check(at):
    """The reference is corrected, and the request to check it never reaches redaction."""
    at.site.clock.move(minutes=1)
    at.site.notify(at.case, "SIN-2026-4471")
    at.forget()


def run_timer(at, **later):
    """Time passes, and intake's timer for signed packs runs."""
    at.site.clock.move(**later)
    next(one for one in at.site.service.ticks if one.name == "intake.resume-packs").run()


def is_late(at) -> bool:
    """Whether Today, the decision's page and the metric, which must agree, call the pack late."""
    manager = at.site.browser(MANAGER)
    metrics.look_at_packs(at.site.units, at.site.clock)
    shown = [LATE in said(manager.get(page).text) for page in ("/today", at.page)]
    counted = "lockgate_signed_packs_late 1" in METRICS.render()
    assert shown == [counted, counted]
    return counted


def tell_sent(at):
    """Notification says that the mail server took the pack."""
    decision, now = at.decision.id, at.site.clock.now().isoformat()
    at.tell("panel.pack-sent", decision=decision, pack=f"pack-{decision}", sent_at=now)


def test_a_lost_check_of_the_cover_is_asked_for_again(at):
    """Three signatures and no completed decision: the pack goes, with its checked reference."""
    lose_cover_check(at)
    sign(at)
    at.forget()
    assert (len(at.site.events("decision.signed")), at.site.events("decision.completed")) == (3, [])
    run_timer(at, minutes=3)
    at.settle()
    assert len(at.site.events("decision.completed")) == 1
    assert at.for_the_pack()["cover"]["sin_reference"] == "SIN-2026-4471"


def test_a_late_answer_to_the_first_request_counts_for_nothing(at):
    """It may be older than the case's secrets, so it cannot stand for the second request."""
    lose_cover_check(at)
    sign(at)
    [first] = at.site.find(TextCheck, waiting=True)
    run_timer(at, minutes=3)
    at.forget()
    at.tell(
        "answer.checked", message=first.id, object=first.text_object, register_version=1, marks=[]
    )
    assert at.site.events("decision.completed") == []


def test_a_worker_that_has_just_started_lets_the_answer_arrive(at):
    """Else one that keeps restarting would void every answer before it is handled."""
    lose_cover_check(at)
    sign(at)
    at.site.clock.move(minutes=10)
    restarted, asked = PackResumer(at.site.units, at.site.desk), at.site.events("answer.written")
    restarted.resume_packs()
    assert at.site.events("answer.written") == asked
    at.site.clock.move(minutes=2)
    restarted.resume_packs()
    assert len(at.site.events("answer.written")) == len(asked) + 1


def test_a_completed_decision_is_announced_again_with_growing_pauses(at):
    """Notification may never have heard of it. That ends when the pack has left."""
    sign(at)
    counts = []
    for _ in range(9):
        run_timer(at, minutes=1)
        counts.append(len(at.site.events("decision.completed")))
    assert counts == [1, 2, 2, 3, 3, 3, 3, 4, 4]
    first, *again = at.site.events("decision.completed")
    assert all(one.body == first.body for one in again)
    tell_sent(at)
    run_timer(at, days=1)
    assert len(at.site.events("decision.completed")) == 4


def test_a_pack_that_must_not_leave_is_not_announced_again(at):
    """Its text names somebody who was registered since; it is late all the same."""
    version = sign(at)
    at.forget()
    at.tell("decision.blocked", decision=version.decision, version=version.version, places=1)
    run_timer(at, minutes=10)
    assert len(at.site.events("decision.completed")) == 1
    assert is_late(at)


@pytest.mark.parametrize("lost", ["the cover's check", "the completed decision"])
def test_a_signed_pack_is_late_after_five_minutes_without_any_worker(at, lost):
    """Only the time passes: nothing is written between the two looks."""
    if lost == "the cover's check":
        lose_cover_check(at)
    sign(at)
    at.site.clock.move(minutes=4)
    assert not is_late(at)
    at.site.clock.move(minutes=2)
    assert is_late(at)
    assert LATE not in at.site.browser(LA).get("/today").text
    assert "Waiting for signatures" not in at.site.browser(MANAGER).get("/today").text


def test_a_further_decision_is_late_although_an_earlier_pack_has_left(at):
    """Each pack must leave for itself."""
    sign(at)
    tell_sent(at)
    at.site.clock.move(minutes=10)
    assert not is_late(at)
    sign(at)
    at.site.clock.move(minutes=10)
    assert is_late(at)
    tell_sent(at)
    assert not is_late(at)


@pytest.mark.parametrize("why", ["a seat is missing", "on hold", "destroyed"])
def test_a_pack_that_is_not_meant_to_leave_is_left_alone(at, why):
    """It is neither late nor sent on."""
    site = at.site
    lose_cover_check(at)
    version = sign(at, (LA, ICB) if why == "a seat is missing" else (LA, ICB, POLICE))
    with site.unit() as uow:
        if why == "on hold":
            set_hold(version.decision, held=True, by=MANAGER, **site.ports(uow))
        if why == "destroyed":
            uow.save(replace(uow.get(Case, at.case), state=CaseState.DESTROYED))
    before = len(site.events())
    run_timer(at, minutes=10)
    metrics.look_at_packs(site.units, site.clock)
    assert len(site.events()) == before
    assert "lockgate_signed_packs_late 0" in METRICS.render()
