"""The consumer loop: what is checked, what takes effect once, and what errors become."""

from dataclasses import replace

import pytest

from shared.adapters.database.unit_of_work import SqlUnitOfWork
from shared.contracts.envelope import signed, to_bytes
from shared.domain.errors import Conflict, Corrupt, Invalid, Refused, Unavailable
from shared.domain.safeguards import SafeguardMissing
from shared.observe.trace import hand_to, trace_id
from shared.ports.bus import Message, Outcome, Received, Verdict
from shared.ports.retry import DEFAULT_RACES
from shared.runtime.consumer import ConsumerLoop
from shared.runtime.verdicts import Patience, verdict_for
from shared.service import Service
from tests.platform_kit import RECORDS, Plain, event, fake_sign, fake_verify, message


@pytest.fixture
def units(make_database):
    """Intake's database."""
    return make_database("intake", RECORDS)


def loop(units, consumer=None, queue="intake.work"):
    """A loop with one consumer and no jitter."""
    consumers = {"upload.received": consumer or write_row}
    service = Service("intake", "", None, units, consumers)
    return ConsumerLoop(service, queue, None, fake_verify, jitter=lambda: 1.0)


def write_row(received, uow):
    """An effect that can be counted."""
    uow.add(Plain(received.id, received.case, ""))


def rows(units):
    """How many effects there were."""
    with units() as uow:
        return uow.count(Plain)


def given(event, queue="intake.work", attempt=1):
    """A delivery of an event."""
    return Received(message(event), queue, attempt)


def test_event_takes_effect(units):
    """A genuine event is handled and done."""
    assert loop(units).handle(given(event())) == Outcome(Verdict.DONE)
    assert rows(units) == 1


def test_event_that_comes_again_has_no_effect(units):
    """Any number of deliveries is one effect."""
    outcomes = [loop(units).handle(given(event(), attempt=n)) for n in (1, 2, 3)]

    assert [outcome.verdict for outcome in outcomes] == [Verdict.DONE] * 3
    assert outcomes[1].reason == "event-handled"
    assert rows(units) == 1


def test_effect_and_inbox_are_one(units):
    """An error after the effect takes the effect back, and the event comes again."""

    def fail(received, uow):
        write_row(received, uow)
        raise Unavailable("vault-unavailable", "gone")

    assert loop(units, fail).handle(given(event())).verdict is Verdict.RETRY
    assert rows(units) == 0
    assert loop(units).handle(given(event())).verdict is Verdict.DONE
    assert rows(units) == 1


@pytest.mark.parametrize(
    ("lost", "verdict", "effects"),
    [(DEFAULT_RACES, Verdict.DONE, 1), (DEFAULT_RACES + 1, Verdict.RETRY, 0)],
)
def test_a_lost_race_does_not_wait_for_the_bus(units, lost, verdict, effects):
    """The effect is tried again at once, from its beginning, but not for ever."""
    tries = []

    def racing(received, uow):
        write_row(received, uow)
        tries.append(1)
        if len(tries) <= lost:
            raise Unavailable("database-busy", "somebody was faster")

    assert loop(units, racing).handle(given(event())).verdict is verdict
    assert rows(units) == effects
    assert len(tries) == DEFAULT_RACES + 1


def test_competitor_that_was_faster_wins(units):
    """Work that ends after another consumer committed is rolled back and done."""

    def overtaken(received, uow):
        with units() as other:
            other.receive(received, "intake.work")
            other.add(Plain("fast", "", ""))
            other.commit()
        write_row(received, uow)

    outcome = loop(units, overtaken).handle(given(event()))

    assert outcome == Outcome(Verdict.DONE, "event-handled")
    with units() as uow:
        assert [row.id for row in uow.find(Plain)] == ["fast"]


def several(*names):
    """Deliveries of events that can be told from each other."""
    made = [signed(replace(event(), id=one, case=one), fake_sign("intake")) for one in names]
    return [given(one) for one in made]


def test_an_event_that_is_not_admitted_comes_again(units):
    """Its consumer is not called, whether it comes alone or with others."""

    def refuse(_event, _uow):
        raise Unavailable("case-converting", "Later.")

    consuming = loop(units)
    consuming = replace(consuming, service=replace(consuming.service, admit=refuse))
    one, two = several("evt-1", "evt-2")

    assert not consuming.handle_together([one, two])
    assert consuming.handle(one).verdict is Verdict.RETRY
    assert rows(units) == 0


def test_events_take_effect_together(units, monkeypatch):
    """Several are one transaction, and one that was handled before has no effect again."""
    commits = []
    commit = SqlUnitOfWork.commit
    one, two, three = several("evt-1", "evt-2", "evt-3")
    assert loop(units).handle(two) == Outcome(Verdict.DONE)
    monkeypatch.setattr(SqlUnitOfWork, "commit", lambda uow: (commits.append(1), commit(uow)))

    assert loop(units).handle_together([one, two, three])

    assert len(commits) == 1
    assert rows(units) == 3


@pytest.mark.parametrize("bad", [RuntimeError("boom"), Unavailable("database-busy", ""), None])
def test_one_that_fails_takes_back_what_was_done_with_it(units, bad):
    """Nothing of them took effect: each can be handled by itself, and all but one are done."""

    def fail(received, uow):
        write_row(received, uow)
        if bad and received.id == "evt-2":
            raise bad

    sent = several("evt-1", "evt-2", "evt-3")
    if bad is None:
        sent[1] = replace(sent[1], message=replace(sent[1].message, payload=b"{}"))

    assert not loop(units, fail).handle_together(sent)
    assert rows(units) == 0
    outcomes = [loop(units, fail).handle(one).verdict for one in sent]
    assert [verdict is Verdict.DONE for verdict in outcomes] == [True, False, True]
    assert rows(units) == 2


def test_each_of_several_has_a_trace_of_its_own(units):
    """What one causes follows its own event, and nobody else's."""
    traces = [f"00-{number * 32}-{'a' * 16}-01" for number in "12"]
    made = [
        signed(replace(event(), id=f"evt-{n}", traceparent=trace), fake_sign("intake"))
        for n, trace in enumerate(traces)
    ]
    spans, under_way = [], []
    stop = hand_to(spans.append)
    try:
        assert loop(units, lambda *_: under_way.append(trace_id())).handle_together(
            [given(one) for one in made]
        )
    finally:
        stop()

    assert under_way == ["1" * 32, "2" * 32]
    assert {(span.trace, span.attributes["messaging.message.id"]) for span in spans} == {
        ("1" * 32, "evt-0"), ("2" * 32, "evt-1"),
    }  # fmt: skip
    assert not any(span.failed for span in spans)


@pytest.mark.parametrize(("queue", "together"), [("intake.facts", True), ("intake.work", False)])
def test_only_quick_projections_are_handled_together(units, queue, together):
    """Slow work has a transaction of its own, which begins when the slow part is over."""
    asked = []

    class Bus:
        def consume(self, *words):
            asked.append(words)

    consuming = loop(units, queue=queue)
    replace(consuming, bus=Bus()).run(None)

    [(_, _, _, given_together)] = asked
    assert (given_together is not None) is together


def forged(change):
    """The event changed after signing."""
    return replace(event(), **change)


@pytest.mark.parametrize(
    ("payload", "code"),
    [
        (b"", "event-malformed"),
        (b"[]", "event-malformed"),
        (b"[" * 50000, "event-malformed"),
        (b"x" * 70000, "event-too-large"),
        (to_bytes(forged({"case": "other"})), "event-signature"),
        (to_bytes(forged({"signature": ""})), "event-signature"),
        (to_bytes(forged({"signature": "zz"})), "event-malformed"),
        (to_bytes(forged({"producer": "storage"})), "event-signature"),
    ],
)
def test_what_is_not_a_genuine_event_is_a_dead_letter(units, payload, code):
    """Nothing that was not signed as it stands reaches a consumer."""
    outcome = loop(units).handle(
        Received(Message("evt-1", "upload.received", "case-1", payload), "intake.work", 1)
    )

    assert outcome == Outcome(Verdict.DEAD, code)
    assert rows(units) == 0


@pytest.mark.parametrize(
    ("changes", "signer", "code"),
    [
        ({"producer": "storage"}, "storage", "event-producer"),
        ({"version": 2}, "intake", "event-unknown"),
        ({"type": "no.such"}, "intake", "event-mislabelled"),
        ({"body": {}}, "intake", "event-body"),
        ({"body": {"upload": "u", "name": "x"}}, "intake", "event-body"),
    ],
)
def test_genuine_event_that_breaks_the_contract_is_a_dead_letter(units, changes, signer, code):
    """A known service with a valid signature still may send only what the table allows."""
    wrong = signed(replace(event(), signature="", **changes), fake_sign(signer))
    received = given(wrong)
    if code == "event-mislabelled":
        received = Received(replace(received.message, type="upload.received"), "intake.work", 1)

    assert loop(units).handle(received) == Outcome(Verdict.DEAD, code)
    assert rows(units) == 0


def test_label_that_differs_from_the_event_is_refused(units):
    """The id that the bus counts by must be the event's own."""
    relabelled = replace(message(event()), id="evt-2")

    outcome = loop(units).handle(Received(relabelled, "intake.work", 1))

    assert outcome == Outcome(Verdict.DEAD, "event-mislabelled")


def test_event_on_another_queue_is_refused(units):
    """A genuine event replayed to a queue it was never sent to is refused."""
    outcome = loop(units, queue="intake.facts").handle(given(event(), "intake.facts"))

    assert outcome == Outcome(Verdict.DEAD, "event-misrouted")


def test_event_without_a_consumer_is_a_dead_letter(units):
    """An event that nobody handles is visible, not dropped."""
    service = Service("intake", "", None, units, {})
    outcome = ConsumerLoop(service, "intake.work", None, fake_verify).handle(given(event()))

    assert outcome == Outcome(Verdict.DEAD, "event-no-consumer")


def test_units_that_cannot_receive_are_a_defect():
    """A service wired with other units of work fails loudly."""
    service = Service("intake", "", None, lambda: None, {"upload.received": write_row})
    outcome = ConsumerLoop(service, "intake.work", None, fake_verify).handle(given(event()))

    assert outcome.reason == "consumer-failed"


PATIENCE = Patience(first=1, cap=300, unavailable_attempts=100, crash_attempts=5)


@pytest.mark.parametrize(
    ("error", "attempt", "defects", "expected"),
    [
        (Unavailable("a", ""), 1, 0, Outcome(Verdict.RETRY, "a", 1)),
        (Unavailable("a", ""), 4, 0, Outcome(Verdict.RETRY, "a", 8)),
        (Unavailable("a", ""), 50, 4, Outcome(Verdict.RETRY, "a", 300)),
        (Unavailable("a", ""), 100, 0, Outcome(Verdict.DEAD, "a")),
        (SafeguardMissing("a", ""), 9000, 0, Outcome(Verdict.RETRY, "a", 300)),
        (Conflict("things-stale", ""), 1, 0, Outcome(Verdict.RETRY, "things-stale", 1)),
        (Conflict("things-exists", ""), 1, 0, Outcome(Verdict.DEAD, "things-exists")),
        (Invalid("b", ""), 1, 0, Outcome(Verdict.DEAD, "b")),
        (Refused("c", ""), 1, 0, Outcome(Verdict.DEAD, "c")),
        (Corrupt("d", ""), 1, 0, Outcome(Verdict.DEAD, "d")),
        (ValueError("x"), 50, 0, Outcome(Verdict.RETRY, "consumer-failed", 1, defect=True)),
        (ValueError("x"), 4, 3, Outcome(Verdict.RETRY, "consumer-failed", 8, defect=True)),
        (ValueError("x"), 5, 4, Outcome(Verdict.DEAD, "consumer-failed")),
    ],
)
def test_error_families_become_verdicts(error, attempt, defects, expected):
    """Each family has one verdict; delays double up to the cap, and defects count by themselves."""
    received = replace(given(event(), attempt=attempt), defects=defects)
    assert verdict_for(error, received, PATIENCE, 1.0) == expected


def delay(attempt, patience=PATIENCE, jitter=0.5):
    """For how long an event waits for something that is away."""
    received = given(event(), attempt=attempt)
    return verdict_for(Unavailable("a", ""), received, patience, jitter).delay


def test_jitter_spreads_delays():
    """Delays lie between half and all of what was meant."""
    assert [delay(3, jitter=jitter) for jitter in (0.0, 0.5, 1.0)] == [2, 3, 4]


def test_an_outage_may_last_four_days():
    """What went away before a long weekend is back before anything is given up."""
    patience = Patience()
    waited = sum(delay(number, patience) for number in range(1, patience.unavailable_attempts))
    assert waited > 4 * 24 * 3600


def test_without_the_inbox_the_effect_would_double(units, monkeypatch):
    """Negative control: it is the inbox, and nothing else, that keeps an effect single."""
    monkeypatch.setattr(
        "shared.adapters.database.unit_of_work.SqlUnitOfWork.receive", lambda *_: True
    )

    def effect(received, uow):
        uow.add(Plain(f"row-{uow.count(Plain)}", str(uow.count(Plain)), ""))

    for attempt in (1, 2):
        loop(units, effect).handle(given(event(), attempt=attempt))

    assert rows(units) == 2
