"""The bus, the same promises on SQL over SQLite, on SQL over PostgreSQL, and on RabbitMQ."""

import threading
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import replace
from itertools import count

import pytest
from sqlalchemy import Engine, event, text

from shared.adapters.bus.rabbit import Limits, RabbitBus
from shared.adapters.bus.sql import SqlBus
from shared.adapters.database.engines import open_engine, reading
from shared.domain.errors import Invalid, Unavailable
from shared.ports.bus import Outcome, Received, Verdict
from tests.builders.bus import DONE, PATIENCE, Heard, consuming, eventually, msg
from tests.server_processes.bus_kits import BusKit

_WAITING = """
    SELECT count(*) FROM pg_locks JOIN pg_database ON database = pg_database.oid
    WHERE datname = current_database() AND locktype = 'advisory' AND NOT granted
"""


@pytest.fixture
def deliveries() -> int:
    """How many deliveries without a verdict make a dead letter."""
    return 3


@pytest.fixture(params=["sqlite", "postgresql", "rabbitmq"])
def kit(request, tmp_path, deliveries) -> Iterator[BusKit]:
    """Two fresh queues on each kind of bus."""
    if request.param == "sqlite":
        url = f"sqlite:///{tmp_path / 'databases'}"
    else:
        url = request.getfixturevalue(
            "postgres_url" if request.param == "postgresql" else "amqp_url"
        )
    kit = BusKit(request.param, url, deliveries=deliveries)
    kit.bus().declare()
    yield kit
    kit.close()


@pytest.fixture
def bus(kit):
    """One bus on the fresh queues."""
    return kit.bus()


def test_declare_twice_changes_nothing(bus, kit):
    """Declaring again leaves waiting messages where they are."""
    bus.publish([msg()])

    bus.declare()

    assert bus.depth(kit.work) == 1


def test_message_arrives_as_it_was_sent(bus, kit):
    """Id, type, case and bytes come through unchanged, on the first attempt."""
    heard = Heard()
    bus.publish([msg()])

    with consuming(bus, kit.work, heard):
        [received] = heard.wait(1)

    assert received == Received(msg(), kit.work, 1)
    assert bus.depth(kit.work) == 0


def test_message_goes_to_every_queue_that_hears_its_type(bus, kit):
    """One event on two queues is handled once on each."""
    bus.publish([msg(event_type="document.withdrawn")])

    assert (bus.depth(kit.work), bus.depth(kit.facts)) == (1, 1)
    for queue in (kit.work, kit.facts):
        heard = Heard()
        with consuming(bus, queue, heard):
            heard.wait(1)
    assert (bus.depth(kit.work), bus.depth(kit.facts)) == (0, 0)


def test_consumer_hears_what_is_sent_while_it_listens(bus, kit):
    """A waiting consumer is woken by a message from another instance."""
    heard = Heard()
    with consuming(bus, kit.work, heard):
        kit.bus().publish([msg()])
        heard.wait(1)


def test_messages_of_a_case_come_in_order(bus, kit):
    """One consumer hears what was sent, in the order it was sent."""
    heard = Heard()
    bus.publish([msg(number) for number in range(1, 21)])

    with consuming(bus, kit.work, heard):
        heard.wait(20)

    assert heard.ids == [f"evt-{number}" for number in range(1, 21)]


def test_long_work_on_one_file_holds_up_no_other_of_its_case(bus, kit):
    """While one worker is at a long scan, another takes all that came after it, a retry too."""
    begun, over = threading.Event(), threading.Event()
    heard = Heard(Outcome(Verdict.RETRY, "busy", 0))

    def scan(_received: Received) -> Outcome:
        begun.set()
        assert over.wait(PATIENCE)
        return DONE

    bus.publish([msg(1, event_type="edition.approved")])
    with consuming(bus, kit.work, scan):
        assert begun.wait(PATIENCE)
        bus.publish([msg(number, event_type="edition.approved") for number in range(2, 8)])
        with consuming(kit.bus(), kit.work, heard):
            heard.wait(7)
        over.set()

    assert set(heard.ids) == {f"evt-{number}" for number in range(2, 8)}
    assert eventually(lambda: bus.depth(kit.work) == 0)


@pytest.mark.parametrize(
    ("long", "other"),
    [("edition.approved", "upload.received"), ("upload.received", "edition.approved")],
)
def test_long_work_holds_up_none_of_the_other_kind_while_a_worker_is_idle(bus, kit, long, other):
    """Ordered work of every case passes a scan of the worker that came first, and the reverse."""
    begun, over, heard = threading.Event(), threading.Event(), Heard()

    def handle(received: Received) -> Outcome:
        if received.message.id != "evt-0":
            return heard(received)
        begun.set()
        over.wait()
        return DONE

    bus.publish([msg(0, event_type=long)])
    with ExitStack() as workers:
        workers.enter_context(consuming(bus, kit.work, handle))
        try:
            assert begun.wait(PATIENCE)
            workers.enter_context(consuming(kit.bus(), kit.work, handle))
            bus.publish([msg(n, event_type=other, case=f"case-{n}") for n in range(1, 9)])
            heard.wait(8)
        finally:
            over.set()

    assert set(heard.ids) == {f"evt-{number}" for number in range(1, 9)}


@pytest.mark.parametrize("kit", ["sqlite", "postgresql"], indirect=True)
def test_a_backlog_of_files_gives_way_to_other_cases_and_other_work(bus, kit):
    """Once one worker is at it. Other files keep their order."""
    begun, over, heard = threading.Event(), threading.Event(), Heard()

    def scan(_received: Received) -> Outcome:
        begun.set()
        assert over.wait(PATIENCE)
        return DONE

    backlog = [msg(number, event_type="edition.approved") for number in (1, 2, 3)]
    bus.publish([*backlog, msg(4, event_type="edition.approved", case="case-2"), msg(5)])
    with consuming(bus, kit.work, scan):
        assert begun.wait(PATIENCE)
        with consuming(kit.bus(), kit.work, heard):
            heard.wait(4)
        over.set()

    assert heard.ids == ["evt-4", "evt-5", "evt-2", "evt-3"]


def test_another_case_passes_a_long_backlog_on_every_bus(bus, kit):
    """After one file of it at most. The backlog keeps its order, and waiting is no attempt."""
    begun, over, heard = threading.Event(), threading.Event(), Heard()

    def scan(_received: Received) -> Outcome:
        begun.set()
        assert over.wait(PATIENCE)
        return DONE

    backlog = [msg(number, event_type="edition.approved") for number in range(30)]
    other = msg(30, event_type="edition.approved", case="case-2")
    bus.publish([*backlog, other])
    with consuming(bus, kit.work, scan):
        assert begun.wait(PATIENCE)
        with consuming(kit.bus(), kit.work, heard):
            seen = heard.wait(30)
        over.set()

    assert other.id in heard.ids[:2]
    assert [one.message for one in seen if one.message != other] == backlog[1:]
    assert {(one.attempt, one.defects) for one in seen} == {(1, 0)}
    assert eventually(lambda: bus.depth(kit.work) == 0)


@pytest.mark.parametrize("event_type", ["no.such-event", "nobody.listens"])
def test_unroutable_type_is_refused_and_nothing_is_sent(bus, kit, event_type):
    """A batch with a type that nobody hears is refused whole."""
    with pytest.raises(Invalid) as refused:
        bus.publish([msg(1), msg(2, event_type=event_type)])

    assert refused.value.code == "event-unknown"
    assert bus.depth(kit.work) == 0


def test_empty_batch_is_nothing(bus, kit):
    """Publishing nothing is allowed."""
    bus.publish([])

    assert bus.depth(kit.work) == 0


def test_message_sent_twice_is_never_lost(bus, kit):
    """Sending again when unsure delivers at least once; the inbox does the rest."""
    heard = Heard()
    for _ in range(2):
        bus.publish([msg()])

    with consuming(bus, kit.work, heard):
        heard.wait(1)
        assert eventually(lambda: bus.depth(kit.work) == 0)

    assert set(heard.ids) == {"evt-1"}


def test_handler_that_raises_gets_the_message_again(bus, kit):
    """An exception is no verdict: the message comes again, counted."""
    heard = Heard(RuntimeError("boom"))
    bus.publish([msg()])

    with consuming(bus, kit.work, heard):
        seen = heard.wait(2)

    assert [received.attempt for received in seen] == [1, 2]
    assert eventually(lambda: bus.depth(kit.work) == 0)


def test_message_that_keeps_failing_becomes_a_dead_letter(bus, kit):
    """After the delivery limit it is put aside, visibly, and the next one is handled."""
    heard = Heard()

    def handle(received):
        heard(received)
        if received.message.id == "evt-1":
            raise RuntimeError("boom")
        return DONE

    bus.publish([msg(1, case="a"), msg(2, case="b")])
    with consuming(bus, kit.work, handle):
        assert eventually(lambda: bus.dead_letters(kit.work) and bus.depth(kit.work) == 0)

    [letter] = bus.dead_letters(kit.work)
    assert (letter.message.case, letter.reason, letter.attempts) == ("a", "delivery-limit", 3)
    assert letter.queue == kit.work
    assert sorted(heard.ids) == ["evt-1", "evt-1", "evt-1", "evt-2"]


def test_failures_with_a_verdict_between_start_the_count_anew(bus, kit):
    """Only deliveries in a row without a verdict count towards the limit."""
    again = Outcome(Verdict.RETRY)
    boom = RuntimeError("boom")
    heard = Heard(boom, boom, again, boom, boom)
    bus.publish([msg()])

    with consuming(bus, kit.work, heard):
        seen = heard.wait(6)

    assert [received.attempt for received in seen] == [1, 2, 3, 4, 5, 6]
    assert bus.dead_letters(kit.work) == []


def test_defects_in_a_row_are_told_apart_from_outages(bus, kit):
    """Each delivery knows how many right before it ended in a defect; an outage begins anew."""
    defect, away = Outcome(Verdict.RETRY, defect=True), Outcome(Verdict.RETRY)
    heard = Heard(away, defect, defect, away)
    bus.publish([msg()])

    with consuming(bus, kit.work, heard):
        seen = heard.wait(5)

    assert [(received.attempt, received.defects) for received in seen] == [
        (1, 0), (2, 0), (3, 1), (4, 2), (5, 0),
    ]  # fmt: skip


def test_retry_comes_after_its_delay_and_not_before(bus, kit):
    """A message sent away for five seconds lets another go first."""
    heard = Heard(Outcome(Verdict.RETRY, "busy", 4.9))
    bus.publish([msg(1, case="a")])

    with consuming(bus, kit.work, heard):
        heard.wait(1)
        assert eventually(lambda: bus.depth(kit.work) == 1)
        bus.publish([msg(2, case="b")])
        heard.wait(2)
        kit.let_pass(5)
        seen = heard.wait(3)

    assert heard.ids == ["evt-1", "evt-2", "evt-1"]
    assert seen[2].attempt == 2


def test_verdict_never_is_a_dead_letter_with_its_reason(bus, kit):
    """A refused message is put aside at once, with the code that says why."""
    heard = Heard(Outcome(Verdict.DEAD, "event-signature"))
    bus.publish([msg()])

    with consuming(bus, kit.work, heard):
        assert eventually(lambda: bus.dead_letters(kit.work))

    [letter] = bus.dead_letters(kit.work)
    assert letter.message == msg()
    assert (letter.reason, letter.attempts) == ("event-signature", 1)
    assert letter.died_at == kit.clock.now()
    assert bus.depth(kit.work) == 0


def test_looking_at_dead_letters_leaves_them(bus, kit):
    """Browsing is harmless however often."""
    heard = Heard(*[Outcome(Verdict.DEAD, "no")] * 3)
    bus.publish([msg(number) for number in (1, 2, 3)])
    with consuming(bus, kit.work, heard):
        assert eventually(lambda: len(bus.dead_letters(kit.work)) == 3)

    assert all(len(bus.dead_letters(kit.work)) == 3 for _ in range(25))
    assert [one.message.id for one in bus.dead_letters(kit.work)] == ["evt-1", "evt-2", "evt-3"]
    assert bus.dead_letters(kit.facts) == []


def test_no_dead_letter_is_hidden_behind_many_others(bus, kit):
    """A flood of refused messages must not keep a parked one from the administrator."""
    bus.publish([msg(number) for number in range(120)])
    with consuming(bus, kit.work, Heard(*[Outcome(Verdict.DEAD, "no")] * 120)):
        assert eventually(lambda: bus.depth(kit.work) == 0)
        assert eventually(lambda: len(bus.dead_letters(kit.work)) == 120)


def test_dead_letters_are_counted(bus, kit):
    """Each queue's own, until they are replayed."""
    heard = Heard(*[Outcome(Verdict.DEAD, "no")] * 3)
    bus.publish([msg(number) for number in (1, 2, 3)])
    with consuming(bus, kit.work, heard):
        assert eventually(lambda: bus.dead_count(kit.work) == 3)

    assert bus.replay(kit.work, "evt-2")
    assert eventually(lambda: bus.dead_count(kit.work) == 2)
    assert bus.dead_count(kit.facts) == 0


def test_replayed_dead_letter_starts_anew(bus, kit):
    """A replayed message is handled with a fresh count and is no dead letter any more."""
    heard = Heard(Outcome(Verdict.DEAD, "no"))
    bus.publish([msg()])
    with consuming(bus, kit.work, heard):
        assert eventually(lambda: bus.dead_letters(kit.work))
        assert bus.replay(kit.work, "evt-1")
        seen = heard.wait(2)

    assert seen[1] == Received(msg(), kit.work, 1)
    assert eventually(lambda: bus.dead_letters(kit.work) == [] and bus.depth(kit.work) == 0)


def test_replay_of_what_is_not_there_says_so(bus, kit):
    """An unknown dead letter is not invented, and a waiting message is none."""
    bus.publish([msg()])

    assert not bus.replay(kit.work, "evt-1")
    assert not bus.replay(kit.work, "evt-2")
    assert bus.depth(kit.work) == 1


def test_discarded_dead_letter_is_gone_and_the_others_stay(bus, kit):
    """Only that one goes, once; a message that waits is never taken for it."""
    bus.publish([msg(number) for number in (1, 2, 3)])
    with consuming(bus, kit.work, Heard(*[Outcome(Verdict.DEAD, "no")] * 3)):
        assert eventually(lambda: bus.dead_count(kit.work) == 3)
    first, second, third = bus.dead_letters(kit.work)
    bus.publish([msg(4)])

    assert not bus.discard(replace(second, reason="another"))
    assert not bus.discard(replace(second, message=msg(4), reason=""))
    assert bus.discard(second)
    assert not bus.discard(second)

    assert {letter.message for letter in bus.dead_letters(kit.work)} == {
        first.message, third.message,
    }  # fmt: skip
    assert bus.depth(kit.work) == 1


def test_competing_consumers_share_without_doubling(bus, kit):
    """Every message is handled by one of two consumers, and both get work."""
    both = threading.Barrier(2, timeout=PATIENCE)
    first, second = Heard(), Heard()

    def meeting(heard):
        def handle(received):
            if not heard.seen:
                both.wait()  # neither goes on until both have one in hand
            return heard(received)

        return handle

    bus.publish([msg(number, case=f"case-{number}") for number in range(30)])
    with (
        consuming(bus, kit.work, meeting(first)),
        consuming(kit.bus(), kit.work, meeting(second)),
    ):
        assert eventually(lambda: len(first.seen) + len(second.seen) >= 30)

    assert sorted(first.ids + second.ids) == sorted(f"evt-{number}" for number in range(30))


def test_only_one_message_is_in_hand(bus, kit):
    """The next message is not handed over before the handler has ended."""
    at_once, most, lock = [0], [0], threading.Lock()
    heard = Heard()

    def handle(received):
        with lock:
            at_once[0] += 1
            most[0] = max(most[0], at_once[0])
        outcome = heard(received)
        with lock:
            at_once[0] -= 1
        return outcome

    bus.publish([msg(number, case=f"case-{number}") for number in range(10)])
    with consuming(bus, kit.work, handle):
        heard.wait(10)

    assert most == [1]


def test_message_in_hand_counts_as_depth(bus, kit):
    """What a consumer is working on is not done yet."""
    begun, go_on = threading.Event(), threading.Event()

    def slow(received):
        begun.set()
        assert go_on.wait(PATIENCE)
        return DONE

    bus.publish([msg()])
    with consuming(bus, kit.work, slow):
        assert begun.wait(PATIENCE)
        assert bus.depth(kit.work) == 1
        go_on.set()


def test_stop_lets_the_work_in_hand_end(bus, kit):
    """A stop in the middle of a message waits for its verdict, and takes it."""
    stop, begun, go_on = threading.Event(), threading.Event(), threading.Event()

    def slow(received):
        begun.set()
        assert go_on.wait(PATIENCE)
        return DONE

    bus.publish([msg()])
    thread = threading.Thread(target=bus.consume, args=(kit.work, slow, stop))
    thread.start()
    assert begun.wait(PATIENCE)
    stop.set()
    go_on.set()
    thread.join(PATIENCE)

    assert not thread.is_alive()
    assert eventually(lambda: bus.depth(kit.work) == 0)


def test_message_of_a_killed_consumer_comes_again(bus, kit):
    """A process that dies with a message in hand does not take it along."""
    heard = Heard()
    bus.publish([msg()])
    victim = kit.consumer_process()
    assert victim.stdout.readline().strip() == "evt-1"
    victim.kill()
    victim.wait()
    victim.stdout.close()
    kit.let_pass(120)

    with consuming(bus, kit.work, heard):
        [again] = heard.wait(1)

    assert again.message == msg()
    assert again.attempt == 2


@pytest.mark.parametrize("kit", ["sqlite"], indirect=True)
def test_what_a_dead_process_held_is_free_at_the_next_start(bus, kit):
    """On one machine nobody waits for the lease of a process that has ended."""
    heard = Heard()
    bus.publish([msg(1, case="a"), msg(2, case="b")])
    with kit.consumer_process() as victim:
        assert victim.stdout.readline().strip() == "evt-1"
        kit.bus().declare()
        assert kit.bus()._claim(kit.work).received.message.id == "evt-2"
        victim.kill()

    kit.bus().declare()

    with consuming(bus, kit.work, heard):
        heard.wait(1)
    assert heard.ids == ["evt-1"]


@pytest.mark.parametrize("kit", ["postgresql"], indirect=True)
def test_a_case_is_in_hand_before_its_lease_can_be_seen(bus, kit):
    """While one consumer takes a message, no other takes the next of the same case."""
    heard, looks, others = Heard(), count(1), ExitStack()
    engine = open_engine(kit.url, "bus")

    def somebody_waits() -> bool:
        with reading(engine) as connection:
            return bool(connection.scalar(text(_WAITING)))

    class Clock:
        def now(self):
            if next(looks) == 2:  # the message is chosen, its lease is not written yet
                others.enter_context(consuming(kit.bus(), kit.work, heard))
                assert eventually(lambda: heard.seen or somebody_waits())
            return kit.clock.now()

    bus.publish([msg(1), msg(2)])
    kit.made.append(SqlBus(engine, Clock(), routes=kit.routes, poll_seconds=0.02))
    with others, consuming(kit.made[-1], kit.work, heard):
        heard.wait(2)

    assert heard.ids == ["evt-1", "evt-2"]


def test_poison_that_kills_its_consumers_harms_no_other(bus, kit):
    """A message whose every consumer dies ends as a dead letter; its neighbour is delivered."""
    bus.publish([msg(1, case="a"), msg(2, case="b")])
    handled = []
    for _ in range(3):
        victim = kit.consumer_process()
        while (held := victim.stdout.readline().strip()) != "evt-1":
            handled.append(held)
        victim.kill()
        victim.wait()
        victim.stdout.close()
        kit.let_pass(120)

    heard = Heard()
    with consuming(bus, kit.work, heard):
        assert eventually(lambda: bus.depth(kit.work) == 0)

    [letter] = bus.dead_letters(kit.work)
    assert (letter.message.id, letter.reason) == ("evt-1", "delivery-limit")
    assert [*handled, *heard.ids] == ["evt-2"]


@pytest.mark.slow
@pytest.mark.parametrize("deliveries", [6])
@pytest.mark.long
def test_a_file_that_kills_its_process_takes_no_other_with_it(bus, kit, tmp_path):
    """Three consumers of a process die together again and again: only the cause is given up."""
    done = tmp_path / "done"
    done.mkdir()
    bus.publish([*(msg(n, event_type="edition.approved", case=f"c{n}") for n in (1, 2)), msg(3)])

    def is_over() -> bool:
        return bus.dead_count(kit.work) + len(list(done.iterdir())) >= 3

    while not is_over():
        with kit.start_crowded_process(done) as worker:
            ended = eventually(lambda: worker.poll() is not None or is_over())
            worker.kill()
        assert ended
        kit.let_pass(120)

    assert [letter.message.id for letter in bus.dead_letters(kit.work)] == ["evt-1"]
    assert sorted(path.name for path in done.iterdir()) == ["evt-2", "evt-3"]


def test_facts_pass_a_message_that_runs_alone_and_slow_work_waits(bus, kit):
    """A withdrawal must reach the facts even then; other files are begun when it has ended."""
    begun, over, work, facts = threading.Event(), threading.Event(), Heard(), Heard()
    bus.publish([msg(1, event_type="edition.approved")])
    for _ in range(2):
        with kit.consumer_process() as victim:
            assert victim.stdout.readline().strip() == "evt-1"
            victim.kill()
        kit.let_pass(120)

    def handle(received: Received) -> Outcome:
        if received.message.id == "evt-1":
            begun.set()
            assert over.wait(PATIENCE)
        return work(received)

    with consuming(bus, kit.work, handle), consuming(bus, kit.work, handle):
        assert begun.wait(PATIENCE)
        bus.publish(
            [msg(2, event_type="edition.approved"), msg(3, event_type="document.withdrawn")]
        )
        with consuming(bus, kit.facts, facts):
            facts.wait(1)
        over.set()
        work.wait(3)

    assert work.ids[0] == "evt-1"


def test_unknown_queue_is_refused(bus):
    """Looking at a queue that is not in the routing table is a mistake, not an empty queue."""
    for look in (bus.depth, bus.dead_count, bus.dead_letters, lambda queue: bus.replay(queue, "x")):
        with pytest.raises(Invalid) as refused:
            look("nobody.work")
        assert refused.value.code == "queue-unknown"


@pytest.mark.parametrize("kind", ["postgresql", "rabbitmq"])
def test_unreachable_bus_is_unavailable(kind, clock):
    """Every method of a bus that nobody answers for raises Unavailable within its time limit."""
    routes = {"upload.received": ("intake.work",)}
    if kind == "rabbitmq":
        bus = RabbitBus(
            "amqp://127.0.0.1:1/", clock, routes=routes, limits=Limits(answer=2, patience=0.1)
        )
    else:
        bus = SqlBus(
            open_engine("postgresql+psycopg://127.0.0.1:1/none", "bus"), clock, routes=routes
        )
    attempts = (
        bus.declare,
        lambda: bus.publish([msg()]),
        lambda: bus.consume("intake.work", Heard(), threading.Event()),
        lambda: bus.depth("intake.work"),
        lambda: bus.dead_count("intake.work"),
        lambda: bus.dead_letters("intake.work"),
        lambda: bus.replay("intake.work", "x"),
    )

    for attempt in attempts:
        with pytest.raises(Unavailable):
            attempt()


def test_idle_consumer_holds_nobody_up(tmp_path, clock):
    """An empty queue in a database file is looked at again and again without its one write lock."""
    said, queue = [], "intake.work"
    bus = SqlBus(
        open_engine(f"sqlite:///{tmp_path / 'bus.db'}", "bus"),
        clock,
        routes={"upload.received": (queue,)},
        poll_seconds=0.01,
    )
    bus.declare()

    def note(_connection, _cursor, statement, *_rest):
        said.append(statement)

    event.listen(Engine, "before_cursor_execute", note)
    try:
        with consuming(bus, queue, Heard()):
            assert eventually(lambda: said.count("BEGIN") > 20)
    finally:
        event.remove(Engine, "before_cursor_execute", note)
        bus.close()

    assert said.count("BEGIN IMMEDIATE") == 1
