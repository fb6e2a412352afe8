"""RabbitMQ at its worst: killed, frozen, out of disk, tampered with by its operator."""

import json
import threading
import time
from collections import Counter
from contextlib import ExitStack
from itertools import count, islice

import pika
import pytest

from shared.adapters.bus import rabbit_consumer
from shared.adapters.bus import rabbit_topology as topology
from shared.adapters.bus.rabbit import Limits, RabbitBus
from shared.adapters.bus.rabbit_consumer import Consumption
from shared.domain.errors import Unavailable
from shared.ports.bus import Outcome, Verdict
from tests.builders.bus import PATIENCE, Heard, consuming, eventually, msg
from tests.server_processes.bus_kits import BusKit

pytestmark = pytest.mark.long
ANSWER = 6


@pytest.fixture
def kit(rabbitmq):
    """Two fresh queues on a node that may be harmed."""
    kit = BusKit("rabbitmq", rabbitmq.url, settle=1)
    kit.bus().declare()
    yield kit
    kit.close()


@pytest.fixture
def bus(kit):
    """A bus with a short time limit."""
    made = RabbitBus(
        kit.url,
        kit.clock,
        routes=kit.routes,
        exchange=f"{kit.service}.events",
        parts=kit.parts,
        limits=Limits(answer=ANSWER, patience=PATIENCE, heartbeat=2, share=0.5, deliveries=3),
    )
    yield made
    made.close()


@pytest.fixture
def operator(kit):
    """A channel of somebody with every right."""
    connection = pika.BlockingConnection(pika.URLParameters(kit.url))
    yield connection.channel()
    connection.close()


def part_of_case_1(kit):
    """The queue on the broker that holds the first case's messages."""
    return topology.part_queue(kit.work, topology.part_of("case-1", kit.parts))


def refused_in_time(publish):
    """Whether publishing raises Unavailable within the time limit and some slack."""
    began = time.monotonic()
    with pytest.raises(Unavailable):
        publish()
    return time.monotonic() - began < 5 * ANSWER


class Slow(Heard):
    """A handler that takes a few milliseconds and notices two messages of one case at once."""

    def __init__(self) -> None:
        super().__init__()
        self.at_once: set[str] = set()
        self.together: list[str] = []

    def __call__(self, received):
        """Keep it when it was not heard before: what a leaver had not begun may come twice."""
        case = received.message.case
        with self.changed:
            self.together.extend({case} & self.at_once)
            self.at_once.add(case)
        threading.Event().wait(0.005)
        with self.changed:
            self.at_once.discard(case)
            if received.message.id not in self.ids:
                self.seen.append(received)
        return Outcome(Verdict.DONE)


def in_order(heard, sent):
    """Whether all that was sent was heard, each case in its order."""
    cases = {message.case for message in sent}
    got = [received.message for received in heard.seen]
    return len(got) == len(sent) and all(
        [one for one in got if one.case == case] == [one for one in sent if one.case == case]
        for case in cases
    )


def test_connection_outlives_slow_work(bus, kit):
    """Work that takes much longer than the heartbeat does not cost the connection."""
    heard = Heard()

    def slow(received):
        threading.Event().wait(6)  # three heartbeats of two seconds
        return heard(received)

    bus.publish([msg()])
    with consuming(bus, kit.work, slow):
        heard.wait(1)
        assert eventually(lambda: bus.depth(kit.work) == 0)

    assert [received.attempt for received in heard.seen] == [1]


def test_killed_broker_loses_nothing_that_was_accepted(bus, kit, rabbitmq):
    """What was confirmed survives SIGKILL; consumers come back by themselves and go on."""
    heard = Heard()
    bus.publish([msg(number, case=f"c{number}") for number in range(50)])

    with consuming(bus, kit.facts, heard), consuming(kit.bus(), kit.work, heard):
        heard.wait(5)
        rabbitmq.kill()
        assert refused_in_time(lambda: bus.publish([msg(100)]))
        rabbitmq.start()
        assert eventually(lambda: len(set(heard.ids)) == 50)
        bus.publish([msg(101)])
        assert eventually(lambda: "evt-101" in heard.ids)

    assert bus.dead_letters(kit.work) == []


def test_frozen_broker_is_noticed_in_time(bus, kit, rabbitmq):
    """A broker that says nothing is Unavailable, and is used again when it wakes."""
    bus.publish([msg(1)])
    with rabbitmq.frozen():
        assert refused_in_time(lambda: bus.publish([msg(2)]))

    assert eventually(lambda: published(bus, 3))
    heard = Heard()
    with consuming(bus, kit.work, heard):
        assert eventually(lambda: {"evt-1", "evt-3"} <= set(heard.ids))


def published(bus, number):
    """Whether a message is accepted now."""
    try:
        bus.publish([msg(number)])
    except Unavailable:
        return False
    return True


def test_broker_without_disk_refuses_in_time_and_recovers(bus, kit, rabbitmq):
    """A blocked connection is Unavailable; when there is room again it works by itself."""
    bus.publish([msg(1)])
    with rabbitmq.short_of_disk():
        assert refused_in_time(lambda: bus.publish([msg(2)]))

    assert eventually(lambda: published(bus, 3))


def test_deleted_queue_is_declared_again(bus, kit, operator):
    """A queue that an operator removed comes back with the consumer that misses it."""
    heard = Heard()
    with consuming(bus, kit.work, heard):
        bus.publish([msg(1)])
        heard.wait(1)
        operator.queue_delete(part_of_case_1(kit))
        assert eventually(lambda: published(bus, 2))
        assert eventually(lambda: "evt-2" in heard.ids)


def test_broker_that_forgot_everything_is_set_up_again(bus, kit, operator):
    """Without exchange and queues nothing is accepted silently; the next try declares them."""
    bus.publish([msg(1)])
    operator.exchange_delete(f"{kit.service}.events")
    for queue in kit.plan.queues:
        operator.queue_delete(queue)

    assert eventually(lambda: published(bus, 2))
    heard = Heard()
    with consuming(bus, kit.work, heard):
        heard.wait(1)
    assert "evt-2" in heard.ids


def test_lost_binding_is_noticed(bus, kit, operator):
    """A message that reaches no queue is never taken for sent."""
    bus.publish([msg(1)])
    operator.exchange_unbind(kit.work, f"{kit.service}.events", "upload.received.*")

    with pytest.raises(Unavailable) as refused:
        bus.publish([msg(2)])

    assert refused.value.code == "bus-unroutable"
    assert published(bus, 3)
    assert bus.depth(kit.work) == 2


@pytest.mark.parametrize(
    "headers",
    [
        {"x-death": "text"},
        {"x-death": [1, 2]},
        {"lockgate-attempts": "many", "lockgate-failures": -5, "lockgate-case": 7},
        {"lockgate-attempts": True, "lockgate-died-at": "never"},
        None,
    ],
)
def test_odd_properties_do_no_harm(bus, kit, operator, headers):
    """Whatever a stranger writes beside the payload neither crashes nor convinces."""
    properties = pika.BasicProperties(headers=headers, message_id=None, type=None)
    operator.basic_publish("", part_of_case_1(kit), b"not an event", properties)
    heard = Heard(Outcome(Verdict.DEAD, "event-malformed"))

    with consuming(bus, kit.work, heard):
        [received] = heard.wait(1)
        assert eventually(lambda: bus.dead_letters(kit.work))

    assert (received.message.id, received.message.type, received.message.case) == ("", "", "")
    assert received.attempt in (1, 2)


def test_dead_letters_without_an_id_are_discarded_one_by_one(bus, kit, operator):
    """Empty messages that are all alike, as the doctor of release 0.3.0 left them."""
    for _ in range(3):
        operator.basic_publish(f"{kit.service}.events", "edition.approved.0", b"")
    with consuming(bus, kit.work, Heard(*[Outcome(Verdict.DEAD, "event-malformed")] * 3)):
        assert eventually(lambda: bus.dead_count(kit.work) == 3)

    for left, letter in zip((2, 1, 0), bus.dead_letters(kit.work), strict=True):
        assert bus.discard(letter)
        assert bus.dead_count(kit.work) == left


def send_suspect(operator, number, part):
    """Put a message on a part that was in hand at two deaths: one more makes it a dead letter."""
    headers = {"lockgate-returns": 2, "lockgate-attempts": 4, "lockgate-case": "case-1"}
    properties = pika.BasicProperties(headers=headers, message_id=f"evt-{number}")
    operator.basic_publish("", part, b"x", properties)


def test_after_a_restart_a_suspect_goes_before_fresh_work(bus, kit, operator, monkeypatch):
    """Also when its consumer connects last: held beside other work, it would count their deaths."""
    heard, turns, plain_run, plain_begin = Heard(), [], Consumption.run, Consumption._begin

    def run_ordered_late(one, stop):
        assert not one._lines.parts or eventually(lambda: len(turns) > 5)
        plain_run(one, stop)

    def count_turns(one):
        turns.append(one)
        plain_begin(one)

    monkeypatch.setattr(Consumption, "run", run_ordered_late)
    monkeypatch.setattr(Consumption, "_begin", count_turns)
    send_suspect(operator, 1, topology.part_queue(kit.work, 2))
    operator.basic_publish("", topology.part_queue(kit.work, 1), b"x")
    bus.publish([msg(2, event_type="edition.approved")])
    assert eventually(lambda: bus.depth(kit.work) == 3)

    with consuming(bus, kit.work, heard):
        heard.wait(3)

    assert heard.ids[0] == "evt-1"


def test_suspects_take_turns_and_waiting_is_not_counted(bus, kit, operator):
    """One that gives way comes again with the counts it had, and never runs beside the other."""
    begun, over, heard = threading.Event(), threading.Event(), Heard()

    def handle(received):
        if received.message.id == "evt-1":
            begun.set()
            assert over.wait(PATIENCE)
        return heard(received)

    def count_deferred():
        waiting = operator.queue_declare(topology.delay_queue(kit.work, 5), passive=True)
        return waiting.method.message_count

    send_suspect(operator, 1, topology.part_queue(kit.work, topology.UNORDERED_PART))
    with consuming(bus, kit.work, handle):
        assert begun.wait(PATIENCE)
        send_suspect(operator, 2, part_of_case_1(kit))
        assert eventually(count_deferred)
        over.set()
        heard.wait(2)

    assert [(one.message.id, one.attempt, one.defects) for one in heard.seen] == [
        ("evt-1", 7, 0), ("evt-2", 7, 0),
    ]  # fmt: skip


def files(*numbers, case="case-1"):
    """Messages that keep no order."""
    return [msg(number, event_type="edition.approved", case=case) for number in numbers]


def test_a_backlog_by_itself_is_not_moved_for_every_file(bus, kit, monkeypatch):
    """Looking through it takes a share of the time only, and leaves it in its order."""
    heard, moved, plain = Heard(), [], bus._move_back
    monkeypatch.setattr(bus, "_move_back", lambda one: (moved.append(one), plain(one)))
    bus.publish(files(*range(60)))

    with consuming(bus, kit.work, heard):
        heard.wait(60)

    assert heard.ids == [f"evt-{number}" for number in range(60)]
    assert 59 <= len(moved) < 5 * 60  # 1,769 without a pause


def test_a_backlog_that_cannot_be_moved_is_worked_on(bus, kit, monkeypatch):
    """While the broker takes no message, none is lost, and none is given up for it."""
    heard = Heard()

    def refuse(_):
        raise Unavailable("bus-refused", "no")

    kit.bus().publish([*files(*range(8)), *files(8, case="case-2")])
    monkeypatch.setattr(bus._publisher, "publish", refuse)
    with consuming(bus, kit.work, heard):
        seen = heard.wait(9)

    assert sorted(heard.ids) == [f"evt-{number}" for number in range(9)]
    assert max(one.attempt for one in seen) == 2
    assert bus.dead_letters(kit.work) == []


def test_a_consumer_that_fails_ends_the_one_beside_it(bus, kit, monkeypatch):
    """Whoever watches the worker learns of it: half a worker never goes on unnoticed."""
    plain = Consumption.run

    def run_ordered_only(one, stop):
        if not one._lines.parts:
            raise RuntimeError("boom")
        plain(one, stop)

    monkeypatch.setattr(Consumption, "run", run_ordered_only)
    with pytest.raises(RuntimeError, match="boom"):
        bus.consume(kit.work, Heard(), threading.Event())


def test_forged_failure_count_can_only_bury(bus, kit, operator):
    """A forged count puts the message aside unhandled; it never gets past a check."""
    headers = {"lockgate-failures": 99}
    properties = pika.BasicProperties(headers=headers, message_id="evt-1", type="x")
    operator.basic_publish("", part_of_case_1(kit), b"x", properties)
    heard = Heard()

    with consuming(bus, kit.work, heard):
        assert eventually(lambda: bus.dead_letters(kit.work))

    assert heard.seen == []


def test_every_queue_is_durable(kit, rabbitmq):
    """No queue of ours is of a kind that newer brokers refuse or that a crash empties."""
    listed = rabbitmq.control("list_queues", "name", "durable", "type").splitlines()
    ours = [line.split("\t") for line in listed if line.startswith(kit.service)]

    assert len(ours) == 2 * (kit.parts + 2 + len(topology.DELAYS)) + 1  # one keeps no order
    assert all(line[1:] == ["true", "quorum"] for line in ours)


@pytest.mark.parametrize(
    ("wish", "seconds"), [(0, 0), (0.2, 1), (1, 1), (1.1, 5), (6, 30), (31, 300), (5000, 300)]
)
def test_delay_is_rounded_up(wish, seconds):
    """A message never comes back before its time, except for the longest delay there is."""
    assert topology.rounded_delay(wish) == seconds


def test_retry_survives_a_broker_restart(bus, kit, rabbitmq):
    """A delayed message is as durable as a waiting one."""
    heard = Heard(Outcome(Verdict.RETRY, "busy", 4))
    bus.publish([msg()])
    with consuming(bus, kit.work, heard):
        heard.wait(1)
        assert eventually(lambda: bus.depth(kit.work) == 1)
    rabbitmq.kill()
    rabbitmq.start()

    with consuming(bus, kit.work, heard):
        seen = heard.wait(2)

    assert [received.attempt for received in seen] == [1, 2]


def test_delayed_message_with_its_way_back_closed_comes_soon_after(bus, kit, operator):
    """A queue that was not there when the wait was over costs seconds, not the usual minutes."""
    part, heard = part_of_case_1(kit), Heard(Outcome(Verdict.RETRY, "busy", 1))
    bus.publish([msg()])
    with consuming(bus, kit.work, heard):
        heard.wait(1)
        operator.queue_unbind(part, kit.work, f"#.{topology.part_of('case-1', kit.parts)}")
        assert eventually(lambda: bus.depth(kit.work) == 0)  # nowhere: the broker has it in hand
        kit.bus().declare()
        seen = heard.wait(2)

    assert [received.attempt for received in seen] == [1, 2]


def test_messages_of_a_case_come_in_order_whoever_works(rabbitmq):
    """Among workers that come and go, each case is one worker's at a time, in its order."""
    kit, handle = BusKit("rabbitmq", rabbitmq.url, parts=4, deliveries=10), Slow()
    bus = kit.bus()
    bus.declare()
    sent = [msg(number, case=f"case-{number % 6}") for number in range(600)]
    bus.publish(sent)
    with consuming(bus, kit.work, handle):
        for _ in range(3):
            with consuming(kit.bus(), kit.work, handle), consuming(kit.bus(), kit.work, handle):
                threading.Event().wait(0.7)
        assert eventually(lambda: bus.depth(kit.work) == 0)
    dead = bus.dead_letters(kit.work)
    kit.close()

    assert (handle.together, dead, len(handle.seen)) == ([], [], len(sent))
    assert in_order(handle, sent), [received.message.id for received in handle.seen]


@pytest.mark.parametrize("fails", [False, True], ids=["stops", "fails"])
def test_the_next_in_line_is_first_handed_what_a_leaver_held(
    bus, kit, operator, monkeypatch, fails
):
    """The broker hands it over so by itself: the order rests on nobody's waiting long enough."""
    holds, goes = threading.Event(), threading.Event()

    def hold_unbegun(one):
        if any(part.waiting for part in one._parts.values()):
            holds.set()
            if fails and goes.is_set():
                raise Unavailable("bus-unavailable", "no")

    monkeypatch.setattr(Consumption, "_begin", hold_unbegun)
    monkeypatch.setattr(rabbit_consumer, "_LEAVE", 0)
    bus.publish([msg(number) for number in (1, 2, 3)])
    handed = []
    operator.basic_qos(prefetch_count=1)

    def await_first():
        assert eventually(lambda: operator.connection.process_data_events() or handed)

    with consuming(bus, kit.work, Heard()):
        assert holds.wait(PATIENCE)
        operator.basic_consume(part_of_case_1(kit), lambda *got: handed.append(got[2].message_id))
        goes.set()
        if fails:
            await_first()
    await_first()

    assert handed == ["evt-1"]


def test_order_is_kept_when_the_one_before_is_no_longer_counted(bus, kit, operator, monkeypatch):
    """The broker stops counting a worker who goes before it has taken back what that one held."""
    heard, crowds, plain = Heard(), [], Consumption._workers_now

    def noting(one):
        crowds.append(plain(one))
        return crowds[-1]

    monkeypatch.setattr(Consumption, "_workers_now", noting)
    bus.publish([msg(number) for number in (1, 2, 3)])
    counted = operator.basic_consume(topology.workers_queue(kit.work), lambda *_: None)
    holder = operator.connection.channel()
    holder.basic_qos(prefetch_count=1)
    next(holder.consume(part_of_case_1(kit)))

    with consuming(bus, kit.work, heard):
        assert eventually(lambda: crowds.count(2) > 1)
        operator.basic_cancel(counted)
        assert eventually(lambda: crowds[-1] == 1)
        holder.close()
        heard.wait(3)

    assert heard.ids == ["evt-1", "evt-2", "evt-3"]


def facts(*numbers, cases=1):
    """Messages that may be worked on together."""
    return [msg(n, event_type="document.withdrawn", case=f"case-{n % cases + 1}") for n in numbers]


def test_messages_worked_on_together_keep_their_order(bus, kit):
    """In a backlog many are handed over at once; where that fails, each is handled by itself."""
    heard, groups, numbers = Heard(), [], count(1)

    def together(several):
        groups.append(len(several))
        if len(groups) % 3 == 0:
            return False
        return all(heard(received) for received in several)

    with consuming(bus, kit.facts, heard, together):
        while max(groups, default=0) <= kit.parts:
            bus.publish(facts(*islice(numbers, 100), cases=5))
            assert eventually(lambda: bus.depth(kit.facts) == 0)

    assert in_order(heard, facts(*range(1, next(numbers)), cases=5))


def test_order_is_kept_when_another_takes_over_what_is_worked_on_together(bus, kit):
    """One worker has the queue; the next goes on where it stopped, with many in hand."""
    handle, groups, sent = Slow(), [], facts(*range(1500), cases=6)

    def together(several):
        groups.append(len(several))
        return all(map(handle, several))

    def come():
        worker = ExitStack()
        worker.enter_context(consuming(kit.bus(), kit.facts, handle, together))
        return worker

    bus.publish(sent)
    worker = come()
    for _ in range(3):
        groups.clear()
        assert eventually(lambda: max(groups, default=0) > kit.parts)
        following = come()
        worker.close()
        worker = following
    assert eventually(lambda: bus.depth(kit.facts) == 0)
    worker.close()

    assert (handle.together, bus.dead_letters(kit.facts)) == ([], [])
    assert in_order(handle, sent)


def test_who_looks_on_stays_connected(bus, kit, monkeypatch):
    """A worker whose queue is another's waits for its turn on one connection."""
    looks, runs = Counter(), Counter()
    for name, counted in (("_share", looks), ("run", runs)):
        plain = getattr(Consumption, name)

        def counting(one, *given, plain=plain, counted=counted):
            counted[id(one)] += 1
            plain(one, *given)

        monkeypatch.setattr(Consumption, name, counting)

    ways = (kit.facts, Heard(), lambda _: False)
    with consuming(bus, *ways), consuming(kit.bus(), *ways):
        assert eventually(lambda: len([one for one in looks.values() if one > 1]) == 2)

    assert list(runs.values()) == [1, 1]


@pytest.mark.parametrize("together", [None, lambda _: False])
def test_nothing_overtakes_a_message_whose_verdict_cannot_be_told(bus, kit, monkeypatch, together):
    """It comes again, counted, before the next of its case, however many are in hand."""
    heard, sent = Heard(), facts(*range(1, 101))

    def handle(received):
        heard(received)
        if (received.message.id, received.attempt) == ("evt-50", 1):
            raise RuntimeError("boom")
        return Outcome(Verdict.DONE)

    def refuse(_):
        raise Unavailable("bus-refused", "no")

    kit.bus().publish(sent)
    monkeypatch.setattr(bus._publisher, "publish", refuse)
    with consuming(bus, kit.facts, handle, together):
        heard.wait(101)

    assert heard.ids == [f"evt-{number}" for number in (*range(1, 51), *range(50, 101))]


def test_what_lies_behind_poison_is_not_given_up_with_it(bus, kit):
    """A process dies with many messages of a case in hand, and again: one is a dead letter."""
    handled, sent, numbers = set(), set(), count(2)

    def next_line(process):
        ids = process.stdout.readline().split()
        if "evt-1" not in ids:
            handled.update(ids)
        return ids

    def die_of_poison(process):
        while "evt-1" not in next_line(process):
            pass
        process.kill()
        process.wait()
        process.stdout.close()

    victim, most = kit.consumer_process(facts=True), 1
    while most == 1:  # until several are in hand at once
        some = facts(*islice(numbers, 20))
        bus.publish(some)
        sent |= {message.id for message in some}
        while handled != sent:
            most = max(most, len(next_line(victim)))
    bus.publish(facts(*islice(numbers, 10), 1, *islice(numbers, 10)))
    die_of_poison(victim)
    for _ in range(2):
        die_of_poison(kit.consumer_process(facts=True))

    heard = Heard()
    with consuming(bus, kit.facts, heard):
        assert eventually(lambda: bus.depth(kit.facts) == 0)
    assert handled | set(heard.ids) == {f"evt-{number}" for number in range(2, next(numbers))}
    assert max(received.attempt for received in heard.seen) <= 2  # in hand once, then behind it
    assert [letter.message.id for letter in bus.dead_letters(kit.facts)] == ["evt-1"]


def test_worker_that_joins_gets_its_share(bus, kit):
    """Parts move to a worker that comes later, while the first is busy with a long job."""
    first, second = Heard(), Heard()
    go_on = threading.Event()

    def long(received):
        first(received)
        assert go_on.wait(PATIENCE)
        return Outcome(Verdict.DONE)

    bus.publish([msg(number, case=f"case-{number}") for number in range(20)])
    with consuming(bus, kit.work, long):
        first.wait(1)
        with consuming(kit.bus(), kit.work, second):
            second.wait(5)  # once the first has been busy for long
            go_on.set()
            assert eventually(lambda: bus.depth(kit.work) == 0)

    assert sorted({*first.ids, *second.ids}) == sorted(f"evt-{number}" for number in range(20))


def test_forgotten_queue_removes_the_marks(bus, kit, operator):
    """A service that marked the broker is told when a queue had to be made again."""
    assert bus.forgot(kit.service)
    bus.mark(kit.service)
    bus.declare()
    assert not bus.forgot(kit.service)

    operator.queue_delete(part_of_case_1(kit))
    assert bus.check([kit.work]) == "queue-gone"
    bus.declare()

    assert bus.forgot(kit.service)
    assert bus.check([kit.work, kit.facts]) == ""


def test_a_check_warns_only_when_something_is_wrong(bus, kit, operator, caplog):
    """It runs every few seconds, and its warnings would push everything else out of the log."""
    caplog.set_level("WARNING", "pika.channel")
    assert bus.check([kit.work]) == ""
    assert "Channel.Close (405)" not in caplog.text

    operator.queue_delete(part_of_case_1(kit))
    assert bus.check([kit.work]) == "queue-gone"
    assert "Channel.Close (404)" in caplog.text


def test_one_part_that_is_down_is_noticed(bus, kit, rabbitmq):
    """It is there and counts no messages, and the queues beside it answer; looking takes nothing."""
    server, heard = f"quorum_queues, {{'%2F_{part_of_case_1(kit)}', node()}}", Heard()
    bus.publish([msg()])
    assert bus.check([kit.work]) == ""

    rabbitmq.control("eval", f"ra:stop_server({server}).")
    try:
        assert bus.check([kit.work]) == "queue-down"
    finally:
        rabbitmq.control("eval", f"ra:restart_server({server}).")

    with consuming(bus, kit.work, heard):
        assert [received.attempt for received in heard.wait(1)] == [1]


@pytest.fixture
def confined(kit, rabbitmq):
    """A bus whose user has the least rights, with everything made beforehand."""
    rights = topology.rights(kit.service, kit.routes, ["upload.received"])
    rabbitmq.control("add_user", kit.service, "secret")
    rabbitmq.control(
        "set_permissions", kit.service, rights.configure,
        rights.write.replace(r"lockgate[.]events", f"{kit.service}[.]events"), rights.read,
    )  # fmt: skip
    rabbitmq.control(
        "set_topic_permissions", kit.service, f"{kit.service}.events", rights.topic, ""
    )
    url = f"amqp://{kit.service}:secret@{kit.url.partition('@')[2]}"
    made = RabbitBus(
        url, kit.clock, routes=kit.routes, exchange=f"{kit.service}.events", parts=kit.parts,
        limits=Limits(answer=ANSWER, deliveries=3),
    )  # fmt: skip
    yield made
    made.close()
    rabbitmq.control("delete_user", kit.service)


def test_service_needs_no_right_to_make_queues(confined, kit):
    """With the least rights everything works: sending, delay, failure, burial, replay, marks."""
    heard = Heard(Outcome(Verdict.RETRY, "busy", 1), RuntimeError("boom"), Outcome(Verdict.DEAD))
    confined.declare()
    confined.publish([msg()])
    with consuming(confined, kit.work, heard):
        assert eventually(lambda: confined.dead_letters(kit.work))
        assert confined.replay(kit.work, "evt-1")
        heard.wait(4)
        assert eventually(lambda: confined.depth(kit.work) == 0)
    confined.mark(kit.service)

    assert not confined.forgot(kit.service)


def test_a_backlog_gives_way_with_the_least_rights(confined, kit):
    """It takes no queue and no right beyond those of a retry."""
    heard = Heard()
    kit.bus().publish([*files(*range(5)), *files(5, case="case-2")])

    with consuming(confined, kit.work, heard):
        heard.wait(6)

    assert heard.ids == [f"evt-{number}" for number in (0, 5, 1, 2, 3, 4)]


def test_service_sends_its_own_events_only(confined):
    """An event of somebody else is refused by the broker, and the service goes on after it."""
    with pytest.raises(Unavailable):
        confined.publish([msg(1, event_type="document.withdrawn")])

    assert published(confined, 2)


def test_missing_queue_is_said_where_none_may_be_made(confined, kit, operator):
    """Without the right to make it, a queue that is gone is reported, and every mark removed."""
    confined.declare()
    confined.mark(kit.service)
    operator.queue_delete(part_of_case_1(kit))

    with pytest.raises(Unavailable) as refused:
        confined.declare()

    assert refused.value.code == "bus-incomplete"
    assert confined.forgot(kit.service)


def test_definitions_file_makes_the_same(kit, rabbitmq, tmp_path):
    """What the definitions file makes is what the services would declare."""
    file = tmp_path / "definitions.json"
    connection = pika.BlockingConnection(pika.URLParameters(kit.url))
    channel = connection.channel()
    for queue in kit.plan.queues:
        channel.queue_delete(queue)
    for exchange in kit.plan.exchanges:
        channel.exchange_delete(exchange)
    file.write_text(json.dumps(kit.plan.definitions()))

    rabbitmq.control("import_definitions", str(file))

    topology.declare(channel, kit.plan)  # refused where an argument differs
    connection.close()
    bindings = rabbitmq.control("list_bindings", "source_name").splitlines()
    ours = [source for source in bindings if source.startswith(kit.service)]
    assert len(ours) == len(kit.plan.bindings)


def test_every_node_of_the_url_is_asked(kit, clock):
    """Where one address does not answer, the next does."""
    host = kit.url.partition("@")[2].partition("/")[0]
    bus = RabbitBus(
        kit.url.replace(host, f"127.0.0.1:1,{host},127.0.0.1:2"), clock, routes=kit.routes,
        exchange=f"{kit.service}.events", parts=kit.parts, limits=Limits(answer=ANSWER, deliveries=3),
    )  # fmt: skip

    assert eventually(lambda: published(bus, 1))
    assert bus.depth(kit.work) == 1
    bus.close()


@pytest.mark.parametrize("place", ["nobody:secret@{host}/%2F", "{user}@{host}/elsewhere"])
def test_a_broker_that_lost_its_users_is_told_from_one_that_is_silent(kit, clock, place):
    """It answers, and lets nobody in: what to do is another thing."""
    user, _, rest = kit.url.removeprefix("amqp://").partition("@")
    url = "amqp://" + place.format(user=user, host=rest.partition("/")[0])
    bus = RabbitBus(url, clock, routes=kit.routes, limits=Limits(answer=ANSWER))

    with pytest.raises(Unavailable) as refused:
        bus.depth(kit.work)

    assert refused.value.code == "bus-unknown-user"
    bus.close()
