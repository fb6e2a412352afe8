"""Messages, and consumers that note what they hear."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager

from shared.ports.bus import Message, Outcome, Received, Verdict

DONE = Outcome(Verdict.DONE)
PATIENCE = 120


def msg(number: int = 1, *, event_type: str = "upload.received", case: str = "case-1") -> Message:
    """A message that can be told from others."""
    return Message(f"evt-{number}", event_type, case, b'{"n":%d}' % number)


class Heard:
    """A handler that keeps what it heard and answers what it was told to."""

    def __init__(self, *answers: Outcome | Exception) -> None:
        self.seen: list[Received] = []
        self.answers = list(answers)
        self.changed = threading.Condition()

    def __call__(self, received: Received) -> Outcome:
        """Keep it, and give the next answer."""
        with self.changed:
            self.seen.append(received)
            answer = self.answers.pop(0) if self.answers else DONE
            self.changed.notify_all()
        if isinstance(answer, Exception):
            raise answer
        return answer

    def wait(self, count: int) -> list[Received]:
        """What was heard once there are so many."""
        with self.changed:
            assert self.changed.wait_for(lambda: len(self.seen) >= count, PATIENCE), self.seen
            return list(self.seen)

    @property
    def ids(self) -> list[str]:
        """The ids heard so far, in order."""
        return [received.message.id for received in self.seen]


@contextmanager
def consuming(bus, queue: str, handle, together=None) -> Iterator[None]:
    """Consume in the background; a failure there fails the test."""
    stop, failed = threading.Event(), []

    def run():
        try:
            bus.consume(queue, handle, stop, together)
        except Exception as error:  # noqa: BLE001
            failed.append(error)

    thread = threading.Thread(target=run)
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join(PATIENCE)
    assert not thread.is_alive()
    assert failed == []


def eventually(check) -> bool:
    """Whether something comes true within the patience."""
    pause = threading.Event()
    for _ in range(PATIENCE * 20):
        if check():
            return True
        pause.wait(0.05)
    return False
