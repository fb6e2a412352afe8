"""Work that goes on while an installation is killed."""

import random
import threading
from collections import Counter, deque
from itertools import product
from pathlib import Path

from services.commands.demo.stories.client import StoryError
from shared.adapters.bus.routes import DELIVERY_LIMIT
from tests.faults.frame import SEED, Outcome
from tests.faults.syscalls import GROUPS, Injection, Strace
from tests.faults.world import DEAD_LETTERS, World

ROUNDS = 6
"""Over how many laps the points are spread. A point that its lap did not reach stays armed."""
_GIVEN_UP = 3  # times in a row


def laps_under_fire(world: World, rounds: int, parts: int) -> Outcome:
    """Lap after lap in which processes die at the points of one part after another.

    There are more than ``rounds`` laps only while nobody has died: the way of a lap need not lead
    over a small part.
    """
    before = len(world.keeper.killed())
    for turn in range(parts):
        if turn >= rounds and len(world.keeper.killed()) > before:
            break
        world.keeper.arm(parts=parts, part=SEED % parts, width=turn + 1)
        try:
            world.lap().play()
        except StoryError as error:  # the broker parks a message without a line in any log
            world.keeper.untell("kill")
            error.add_note(
                f"dead letters: {world.people['administrator'].api('GET', DEAD_LETTERS)}"
            )
            raise
    world.keeper.untell("kill")
    return world.settled(len(world.keeper.killed()) - before)


class Traffic(threading.Thread):
    """Laps one after another until told to stop; the one that is on goes on to its end."""

    def __init__(self, world: World, *, whole: bool) -> None:
        super().__init__(daemon=True)
        self._world, self._whole = world, whole
        self._enough = threading.Event()
        self.error: BaseException | None = None
        self.start()

    def run(self) -> None:
        """Play."""
        try:
            while not self._enough.is_set():
                lap = self._world.lap()
                lap.begin()
                while not self._whole and not self._enough.is_set():
                    lap.send("police")
                if self._whole:
                    lap.finish()
        except BaseException as error:  # noqa: BLE001 - told to the test
            self.error = error

    def end(self) -> None:
        """Let the last lap come to its end; raises what went wrong in any."""
        self._enough.set()
        self.join(900)
        if self.error is not None:
            raise self.error
        assert not self.is_alive(), "the last lap never came to its end"


def kills(world: World, tmp_path: Path, wanted: int, most: int) -> Outcome:
    """Kill whatever makes the n-th call of a group, for every process and group in turn.

    A process that makes no such call is not waited for again and again. A message that a process
    died of ten times is parked, as it should be: so work may catch up before that can happen.
    """
    chance, landed, missed = random.Random(SEED), 0, 0
    idle, deaths = Counter[tuple[str, str]](), Counter[str]()
    turns = deque(product(GROUPS, world.keeper.names))
    while landed < wanted and missed < wanted + 40:
        group, name = turn = turns.popleft()
        injection = Injection(group, chance.randint(1, most))
        world.installation.await_up(name)
        pid = chance.choice(world.keeper.list_pids(name))
        strace = Strace(pid, injection.words(), tmp_path / "strace.log")
        died = strace.wait(8) if strace.attached else False
        strace.let_go()
        landed += died
        missed += not died
        deaths[name] += died
        if deaths[name] == DELIVERY_LIMIT - 2:
            world.installation.await_up(name)
            world.catch_up()
            deaths.clear()
        idle[turn] = 0 if died else idle[turn] + 1
        if idle[turn] < _GIVEN_UP:
            turns.append(turn)
        if not turns:  # all were idle for a while, as when a message waits for its next attempt
            idle.clear()
            turns.extend(product(GROUPS, world.keeper.names))
    return Outcome(landed)
