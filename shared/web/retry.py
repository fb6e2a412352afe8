"""A request that lost a race in the database is answered again from its beginning, not refused.

PostgreSQL keeps units of work as if they ran alone by undoing one of two that met; what was undone
left nothing behind, so it may simply run again. Only the last of several attempts is shown to the
person.

Once a unit of the request has changed something, the request is not run again: it would meet its
own traces, such as a code that is used up. Whatever comes after such a unit has to last by itself.
A body that was streamed away cannot be read twice, so such a request is tried once.

On SQLite a unit of work waits for the one write lock. With ``READS_FIRST`` a GET takes no lock, so
that it waits for no worker, and runs again with the lock if it had to write and could not.
"""

from collections.abc import Callable
from contextlib import nullcontext

from flask import Flask, current_app, g, request
from flask.typing import ResponseReturnValue

from shared.observe.changes import changes, expecting_no_change
from shared.observe.metrics import METRICS
from shared.ports.retry import retry_transaction

RACES = 5
READS_FIRST = "LOCKGATE_READS_FIRST"
"""A key of an application's configuration."""
_PAUSE = 0.02


class PatientFlask(Flask):
    """Flask whose views run again after ``database-busy``."""

    def dispatch_request(self) -> ResponseReturnValue:
        """The view's answer; raises what its last attempt raised."""
        mark = g.get("mark")
        if mark is None or mark.streamed:
            return super().dispatch_request()
        return while_nothing_stands(super().dispatch_request)


def while_nothing_stands[T](work: Callable[[], T]) -> T:
    """What ``work`` answers, begun again after ``database-busy`` while nothing of it stands.

    Raises what its last attempt raised.
    """
    service = current_app.config["LOCKGATE_SERVICE"]
    before = changes(service)

    def may() -> bool:
        if changes(service) != before:
            return False
        METRICS.count(
            "lockgate_requests_again_total",
            "Requests that Lockgate ran again, because their database transaction conflicted with "
            "another.",
        )
        return True

    reads = current_app.config.get(READS_FIRST) and request.method == "GET"
    with expecting_no_change(service) if reads else nullcontext():
        return retry_transaction(work, races=RACES, pause=_PAUSE, may=may)
