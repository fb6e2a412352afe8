"""One worker on some parts of a queue of the routing table, one message in hand at a time.

The broker lets one worker at a time have a part, through a channel of its own. Measured on 3.10 and
4.2: when a channel ends, the next in line is first handed what it held; when a consumer cancels,
the next is handed the following message at once. So a worker cancels only when all that it holds is
done, and otherwise just ends the channel. What it held then counts as failed, so one that stops, or
gives back a part because it had messages of more than its share, first tries to finish it. A worker
of release 0.3.0 always cancels, so the next in line hands its first message back once: what came
back meanwhile then goes first, and a case keeps its order. A part that keeps no order is every
worker's at once, so a worker that is busy with one of its messages is handed no other of them.
There one case's backlog gives way to other cases (``rabbit_backlog``).

After a crash every message that was in hand comes again, counted as failed, whether it was the
cause or not. So that only the cause is given up, those that failed least are begun first, and
among equals another part goes first each time. Slow work that keeps coming back is worked on alone
in its process (``crash_isolation``); other suspects go back to the broker meanwhile, uncounted.

Messages that may be worked on together are, as long as all goes well. In a backlog a worker is then
handed several of a part at once, for which it has to leave the line and come back: so nobody else
may stand there. Such a queue is one worker's; the others look on, and take what nobody has. Whoever
takes over has one message in hand again, until one was done that never failed: what lies behind a
cause of crashes is not given up with it.
"""

import math
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import takewhile
from typing import Any

import pika
from pika.adapters.blocking_connection import BlockingChannel
from pika.exceptions import AMQPError

from shared.adapters.bus.crash_isolation import Isolation
from shared.adapters.bus.rabbit_backlog import Backlog
from shared.adapters.bus.rabbit_message import Delivery, counted, delivery
from shared.domain.errors import Unavailable
from shared.ports.bus import Together

_TURN = 0.2  # seconds between looks at the stop event
_COLLECT = 0.3  # seconds in which what somebody else had in hand is back
_QUIET = 0.5  # seconds after a message in which the next one may be on its way
_LEAVE = 5.0  # seconds that a worker who stops takes for what it was handed and did not begin
_LONG = 5.0  # seconds of one message after which others are not kept waiting for it
_SEVERAL = 8  # messages in a row after which a worker is handed as many of a part at once


@dataclass(frozen=True, slots=True)
class Lines:
    """The queues that one worker listens to, and how often it looks whether it has too many."""

    queue: str
    parts: tuple[str, ...]
    workers: str
    share_seconds: float
    unordered: tuple[str, ...] = ()

    @property
    def names(self) -> tuple[str, ...]:
        """All parts by their numbers: those that keep an order first."""
        return (*self.parts, *self.unordered)


@dataclass(frozen=True, slots=True)
class Work:
    """What is done with one message, and where it can be, with several that never failed.

    ``defer`` has the broker keep a suspect while ``isolation`` gives another its turn.
    ``move_back`` puts a message that was not begun at the end of its part, uncounted.
    """

    alone: Callable[[Delivery], None]
    together: Together | None
    defer: Callable[[Delivery], None] | None = None
    isolation: Isolation = field(default_factory=Isolation)
    move_back: Callable[[Delivery], None] | None = None


@dataclass(slots=True, eq=False)
class _Part:
    """A place in the line for a part, and what was handed over there, in its order.

    ``most`` messages are handed over at once. A channel numbers them from 1: all up to ``done`` are
    done or handed back, and the broker was told so of all up to ``told``.
    """

    number: int
    channel: BlockingChannel
    moved_at: float
    shared: bool  # since this place was taken, another worker was there at some time
    most: int = 1
    waiting: deque[_Held] = field(default_factory=deque)
    had: bool = False
    leaves: bool = False
    in_a_row: int = 0  # how many have come one right after another, and were done
    done: int = 0
    told: int = 0


@dataclass(frozen=True, slots=True)
class _Held:
    """A message that the broker handed out."""

    part: _Part
    tag: int
    delivery: Delivery
    early: bool  # something before it may still be on its way back
    arrived: float
    due: float
    alone: bool = False  # it was one of several that could not be done together


class Consumption:
    """One worker on one connection, until it stops or the connection is lost."""

    def __init__(
        self,
        connection: Any,
        lines: Lines,
        work: Work,
        worker: ThreadPoolExecutor,
        count: Callable[[int], None],
    ) -> None:
        self._connection = connection
        self._lines = lines
        self._work = work
        self._isolation = work.isolation  # a part stands there for the message held of it
        self._worker = worker
        self._count = count
        self._parts: dict[int, _Part] = {}
        self._backlog = Backlog()
        self._leave_by = math.inf
        self._crowd = 1
        self._begun: Sequence[_Held] = ()
        self._begun_at = 0.0
        self._under_way: Future[bool] | None = None
        self._cancelled = False

    def run(self, stop: threading.Event) -> None:
        """Work until ``stop`` is set; raises Unavailable when a queue went away."""
        with self._ending():
            self._workers = self._present()
            self._crowd = self._workers_now() if self._lines.parts else 1
            self._take_rest()
            started_at = shared_at = time.monotonic()
            while not self._left():
                self._connection.process_data_events(time_limit=_TURN)
                if self._cancelled:
                    break
                self._settle()
                if time.monotonic() - started_at > _COLLECT:  # what waited for it has come
                    self._isolation.release(self._worker)
                if stop.is_set():
                    self._leave()
                elif self._lines.parts and time.monotonic() - shared_at > self._lines.share_seconds:
                    self._share()
                    shared_at = time.monotonic()
                self._give_up_idle()
                self._begin()
            for part in [] if self._cancelled else list(self._parts.values()):
                self._release(part)  # what is done and was not told yet is told now
        if self._cancelled:
            raise Unavailable("bus-unavailable", "The queue went away.")

    @contextmanager
    def _ending(self) -> Iterator[None]:
        """Let the work in hand end before anybody is handed another message."""
        try:
            yield
        finally:
            if self._under_way is not None:
                self._under_way.exception()
            for part in self._parts.values():
                self._isolation.release(part)
            waiting = sum(len(part.waiting) for part in self._parts.values())
            self._count(-waiting - len(self._begun))

    def _present(self) -> BlockingChannel:
        channel: BlockingChannel = self._connection.channel()
        channel.add_on_cancel_callback(self._on_cancel)
        if self._lines.parts:  # who takes no part that keeps an order has no share of them
            channel.basic_consume(self._lines.workers, lambda *_: None)
        return channel

    # --- parts --------------------------------------------------------------------------------

    def _take_rest(self) -> None:
        """Stand in the line for each part; where one worker has them all, if nobody does."""
        for number, queue in enumerate(self._lines.names):
            taken = self._work.together and self._consumers(queue)
            if number not in self._parts and not taken:
                self._take(number)

    def _take(self, number: int) -> None:
        channel: BlockingChannel = self._connection.channel()
        channel.add_on_cancel_callback(self._on_cancel)
        _skip_cancel_on_close(channel)
        self._parts[number] = _Part(number, channel, time.monotonic(), self._crowd > 1)
        self._listen(self._parts[number], 1)

    def _listen(self, part: _Part, most: int) -> None:
        """Be handed so many messages of a part at once."""
        part.most, part.had = most, False
        part.channel.basic_qos(prefetch_count=most)
        part.channel.basic_consume(self._lines.names[part.number], partial(self._arrived, part))

    def _arrived(
        self,
        part: _Part,
        _channel: BlockingChannel,
        method: Any,
        about: pika.BasicProperties,
        body: bytes,
    ) -> None:
        received, now = delivery(self._lines.queue, about, body), time.monotonic()
        if now - part.moved_at > _QUIET:
            part.in_a_row = 0
        first = part.most == 1 and not part.had
        # Not "is there now": who goes is no longer counted before what they held is back.
        early = first and part.shared and self._keeps_order(part) and not received.failures
        doubtful = early or (received.failures > 0 and not part.in_a_row)
        due = now + _COLLECT if doubtful else now
        part.waiting.append(_Held(part, method.delivery_tag, received, early, now, due))
        part.had = True
        if self._isolation.is_suspicious(received.returns):
            self._isolation.add_suspect(part, self._lines.queue, received.received.message.id)
        self._count(1)

    def _share(self) -> None:
        """Give a part back when this worker had messages of more parts than its share."""
        self._crowd = self._workers_now()
        for part in self._parts.values():
            part.shared |= self._crowd > 1
        self._take_rest()
        if self._work.together:
            return
        ordered = filter(self._keeps_order, self._parts.values())
        had = sorted((part for part in ordered if part.had), key=self._holds)
        if len(had) <= math.ceil(len(self._lines.parts) / self._crowd):
            return
        had[0].leaves = True
        if self._holds(had[0]) == 1 and self._is_busy_long():
            self._release(had[0])

    def _keeps_order(self, part: _Part) -> bool:
        return part.number < len(self._lines.parts)

    def _is_busy_long(self) -> bool:
        return bool(self._begun) and time.monotonic() - self._begun_at > _LONG

    def _workers_now(self) -> int:
        return max(1, self._consumers(self._lines.workers))

    def _consumers(self, queue: str) -> int:
        """Who is handed messages of a queue now: of a part that is one at most, whoever waits."""
        asked = self._workers.queue_declare(queue, passive=True)
        assert asked.method.consumer_count is not None  # the broker's answer always has it
        return asked.method.consumer_count

    def _leave(self) -> None:
        """Begin to give back every part."""
        if self._leave_by == math.inf:
            self._leave_by = time.monotonic() + _LEAVE
        for part in self._parts.values():
            part.leaves = True

    def _give_up_idle(self) -> None:
        """Give back those that are to go and that nothing is held of, nor on its way here.

        So is one where somebody else stood in the line when this worker left it and came back.
        """
        quiet_since = time.monotonic() - _QUIET
        for part in list(self._parts.values()):
            goes = part.leaves or (part.most > 1 and not part.had)
            if goes and not self._holds(part) and part.moved_at < quiet_since:
                self._release(part)

    def _left(self) -> bool:
        if self._begun or self._leave_by == math.inf:
            return False
        return not self._parts or time.monotonic() > self._leave_by

    def _holds(self, part: _Part) -> int:
        """How near a part is to its end here: nothing held, waiting, in hand."""
        if any(held.part is part for held in self._begun):
            return 2
        return int(bool(part.waiting))

    def _release(self, part: _Part) -> None:
        """Give a part back and, unless this worker stops, go to the end of its line."""
        if part.done > part.told:
            if not part.waiting:  # to acknowledge would bring the next message
                part.channel.basic_cancel(part.channel.consumer_tags[0])
            part.channel.basic_ack(part.done, multiple=True)
        part.channel.close()
        self._isolation.release(part)
        self._count(-len(part.waiting))
        del self._parts[part.number]
        if self._leave_by == math.inf:
            self._take_rest()

    def _on_cancel(self, _frame: object) -> None:
        self._cancelled = True

    # --- messages -----------------------------------------------------------------------------

    def _begin(self) -> None:
        heads = [part.waiting[0] for part in self._parts.values() if part.waiting]
        if self._begun or not heads or time.monotonic() > self._leave_by:
            return
        for held in heads:
            if self._work.defer and self._isolation.must_give_way(held.part):
                self._submit([held], partial(self._defer, self._work.defer))
                return
        suspects = [held for held in heads if self._isolation.has_turn(held.part)]
        held = min(suspects or heads, key=self._turn)
        if time.monotonic() < held.due:
            return
        if held.early:
            held.part.waiting.popleft()
            self._count(-1)
            self._hand_back(held)
        elif self._isolation.admit(held.part):
            if self._work.move_back and self._must_give_way(held):
                self._submit([held], partial(self._defer, self._work.move_back))
            else:
                self._submit(self._several(held), self._do)

    def _must_give_way(self, held: _Held) -> bool:
        def count_waiting() -> int:
            asked = self._workers.queue_declare(self._lines.names[held.part.number], passive=True)
            assert asked.method.message_count is not None  # the broker's answer always has it
            return asked.method.message_count

        if self._keeps_order(held.part):
            return False
        return self._backlog.must_give_way(held.delivery, count_waiting)

    def _submit(self, begun: Sequence[_Held], do: Callable[[Sequence[_Held]], bool]) -> None:
        self._begun, self._begun_at = begun, time.monotonic()
        for one in begun:
            one.part.waiting.popleft()
        self._under_way = self._worker.submit(do, begun)
        self._under_way.add_done_callback(self._wake)

    def _turn(self, held: _Held) -> tuple[bool, int, float, float]:
        failures = held.delivery.failures
        turn = (held.part.number + failures) % len(self._lines.names) if failures else 0
        return held.early, failures, turn, held.arrived

    def _several(self, held: _Held) -> list[_Held]:
        """The message with all that can be worked on together with it, each part in its order."""
        if self._work.together is None or not _is_well(held):
            return [held]
        parts = self._parts.values()
        return [one for part in parts for one in takewhile(_is_well, part.waiting)]

    def _do(self, begun: Sequence[_Held]) -> bool:
        """Whether it is done."""
        if self._work.together and len(begun) > 1:
            return self._work.together([held.delivery.received for held in begun])
        self._work.alone(begun[0].delivery)
        return True

    def _defer(self, defer: Callable[[Delivery], None], begun: Sequence[_Held]) -> bool:
        defer(begun[0].delivery)
        return True

    def _wake(self, _work: Future[bool]) -> None:
        try:
            self._connection.add_callback_threadsafe(lambda: None)
        except AMQPError:
            return  # the connection is lost, and with it the right to settle

    def _settle(self) -> None:
        if self._under_way is None or not self._under_way.done():
            return
        begun, work = self._begun, self._under_way
        self._begun, self._under_way = (), None
        for held in begun:
            self._isolation.release(held.part)
        done = work.exception() is None and work.result()
        if not done and len(begun) > 1:  # nothing was: each by itself, in its order
            for held in reversed(begun):
                held.part.waiting.appendleft(replace(held, alone=True))
            return
        self._count(-len(begun))
        for held in {held.part.number: held for held in begun}.values():
            if done:
                self._acknowledge(held)
            else:  # the verdict could not be carried out
                self._hand_back(held)

    def _acknowledge(self, held: _Held) -> None:
        """Tell the broker that this message and all before it are done."""
        part = held.part
        part.done, part.moved_at, part.in_a_row = held.tag, time.monotonic(), part.in_a_row + 1
        if part.leaves:  # what is handed out already is done first: no more comes meanwhile
            if part.done - part.told == part.most:
                self._release(part)
            return
        if self._work.together and part.most == 1 and part.in_a_row >= _SEVERAL and _is_well(held):
            part.channel.basic_cancel(part.channel.consumer_tags[0])
            self._listen(part, _SEVERAL)
        part.channel.basic_ack(part.done, multiple=True)
        part.told = part.done

    def _hand_back(self, held: _Held) -> None:
        """Let the broker keep a message; it comes again, counted, before those that follow it.

        Where those are in hand already, it does not leave, and is counted here.
        """
        part = held.part
        part.moved_at, part.in_a_row = time.monotonic(), 0
        if part.most > 1:
            again = counted(held.delivery)
            part.waiting.appendleft(replace(held, delivery=again, due=part.moved_at + _COLLECT))
            self._count(1)
        elif part.leaves:
            self._release(part)
        else:  # not a nack: RabbitMQ documents that from 4.3 only a reject is counted
            part.channel.basic_reject(held.tag, requeue=True)
            part.done = part.told = held.tag


def _skip_cancel_on_close(channel: Any) -> None:
    """Make a channel close without cancelling its consumers first, for which pika has no option."""
    cancelled = channel._impl._cancelled  # noqa: SLF001
    channel._cancel_all_consumers = lambda: cancelled.update(channel.consumer_tags)  # noqa: SLF001


def _is_well(held: _Held) -> bool:
    """Whether nothing speaks against working on a message together with others."""
    return not (held.early or held.alone or held.delivery.failures)
