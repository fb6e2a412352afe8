"""The same bus three ways, for one suite; also a program that consumes until it is killed."""

import json
import os
import secrets
import signal
import subprocess
import sys
import threading
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pika

from shared.adapters.bus import rabbit_topology as topology
from shared.adapters.bus.rabbit import Limits, RabbitBus
from shared.adapters.bus.sql import SqlBus
from shared.adapters.database.engines import open_engine
from shared.ports.bus import Outcome, Verdict
from tests.platform_kit import FakeClock


@dataclass
class BusKit:
    """A bus with two queues of its own, and what the suite needs around it."""

    kind: str
    url: str
    service: str = field(default_factory=lambda: f"t{secrets.token_hex(4)}")
    clock: FakeClock = field(default_factory=lambda: FakeClock(datetime.now(UTC)))
    made: list[Any] = field(default_factory=list)
    settle: float = 0
    parts: int = 2
    deliveries: int = 3

    @property
    def work(self) -> str:
        """The queue of slow work."""
        return f"{self.service}.work"

    @property
    def facts(self) -> str:
        """The queue of quick facts."""
        return f"{self.service}.facts"

    @property
    def routes(self) -> dict[str, tuple[str, ...]]:
        """One event heard on one queue, one on both, one in no order, one that nobody hears."""
        return {
            "upload.received": (self.work,),
            "document.withdrawn": (self.work, self.facts),
            "edition.approved": (self.work,),
            "nobody.listens": (),
        }

    @property
    def plan(self) -> topology.Topology:
        """What stands on a broker for it."""
        return topology.plan(
            self.routes, self.deliveries, exchange=f"{self.service}.events", parts=self.parts
        )

    def bus(self) -> Any:
        """Another instance on the same queues, as another process would have."""
        made = self._make()
        self.made.append(made)
        return made

    def _make(self) -> Any:
        if self.kind == "rabbitmq":
            return RabbitBus(
                self.url,
                self.clock,
                routes=self.routes,
                exchange=f"{self.service}.events",
                parts=self.parts,
                limits=Limits(
                    answer=30,
                    patience=120,
                    heartbeat=10,
                    settle=self.settle,
                    share=0.5,
                    deliveries=self.deliveries,
                ),
            )
        engine = open_engine(self.url, "bus")
        return SqlBus(
            engine, self.clock, routes=self.routes, delivery_limit=self.deliveries,
            poll_seconds=0.02,
        )  # fmt: skip

    def let_pass(self, seconds: float) -> None:
        """Let time pass where it can be told to; a broker keeps its own."""
        self.clock.forward(seconds)

    def close(self) -> None:
        """Give back connections and the queues on a broker."""
        for bus in self.made:
            bus.close()
        if self.kind == "rabbitmq":
            connection = pika.BlockingConnection(pika.URLParameters(self.url))
            channel = connection.channel()
            for queue in (*self.plan.queues, topology.mark_queue(self.service)):
                channel.queue_delete(queue)
            for exchange in self.plan.exchanges:
                channel.exchange_delete(exchange)
            connection.close()

    def consumer_process(self, *, facts: bool = False) -> subprocess.Popen[str]:
        """A process that handles every message but ``evt-1``: that one it holds for ever.

        It writes the id of each message on a line; ids of facts that it is handed together share
        one.
        """
        return self._start_process(facts=facts)

    def start_crowded_process(self, done: Path) -> subprocess.Popen[str]:
        """A process with three consumers, which ``evt-1`` kills; other messages are slow.

        Each that it finishes becomes a file in the folder ``done``.
        """
        return self._start_process(done=str(done))

    def _start_process(self, **role: object) -> subprocess.Popen[str]:
        settings = json.dumps(
            {
                "kind": self.kind,
                "url": self.url,
                "service": self.service,
                "deliveries": self.deliveries,
                "now": self.clock.now().isoformat(),
                **role,
            }
        )
        return subprocess.Popen(
            [sys.executable, "-m", "tests.server_processes.bus_kits", settings],
            stdout=subprocess.PIPE,
            text=True,
        )


def _consume_for_ever(settings: str) -> None:
    given = json.loads(settings)
    facts, done = given.pop("facts", False), given.pop("done", None)
    clock = FakeClock(datetime.fromisoformat(given.pop("now")))
    kit = BusKit(**given, clock=clock)
    if done:
        _consume_in_a_crowd(kit, Path(done))

    def hold(received: Any) -> Any:
        hold_all([received])
        return Outcome(Verdict.DONE)

    def hold_all(several: Any) -> bool:
        ids = [received.message.id for received in several]
        print(*ids, flush=True)  # noqa: T201 - the parent reads it
        if "evt-1" in ids:
            threading.Event().wait()
        return True

    queue, together = (kit.facts, hold_all) if facts else (kit.work, None)
    kit.bus().consume(queue, hold, threading.Event(), together)


def _consume_in_a_crowd(kit: BusKit, done: Path) -> None:
    bus, never, slow_begun = kit.bus(), threading.Event(), threading.Event()

    def handle(received: Any) -> Any:
        if received.message.id == "evt-1":
            slow_begun.wait(2)  # it kills as soon as it can take another message with it
            os.kill(os.getpid(), signal.SIGKILL)
        slow_begun.set()
        never.wait(2)  # real time: what is simulated is a long scan
        (done / received.message.id).touch()
        return Outcome(Verdict.DONE)

    for _ in range(3):
        threading.Thread(target=bus.consume, args=(kit.work, handle, never)).start()
    never.wait()


if __name__ == "__main__":
    _consume_for_ever(sys.argv[1])
