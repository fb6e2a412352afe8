"""Tells the vault directly of each copy that a change has closed or paused.

The event says so too, but it takes a second, or as long as the broker is down. An officer who has
been told that a copy is closed must be able to rely on that.
"""

from collections.abc import Sequence

from flask import Flask, Response, g, has_request_context

from shared.contracts.copy_stops import list_stops
from shared.contracts.envelope import Event
from shared.domain.errors import LockgateError
from shared.observe.log import logger
from shared.ports.messaging import Units
from shared.ports.vault import Vault
from shared.web.problems import Problem, respond

_UNCONFIRMED = Problem(
    503,
    "closing-unconfirmed",
    "Your change is saved, but Lockgate's storage did not confirm that it has closed or paused "
    "the copies concerned. Their readers may open them until it catches up. If that could put "
    "somebody in danger, ask the manager to remove their access.",
)


def stop_copies_at_once(app: Flask, units: Units, vault: Vault) -> None:
    """Watch every commit of this process, a worker's too. A request says so if the vault failed."""

    def tell_vault(events: Sequence[Event]) -> None:
        stops = [stop for event in events for stop in list_stops(event)]
        if not stops:
            return
        try:
            vault.stop_copies(stops)
        except LockgateError as error:
            # The change stands, and its events will stop the copies.
            logger().warning("closing-unconfirmed", case=stops[0].case, reason=error.code)
            if has_request_context():
                g.closing_unconfirmed = True

    def say_if_unconfirmed(response: Response) -> Response:
        return respond(_UNCONFIRMED) if g.get("closing_unconfirmed") else response

    units.watch_commits(tell_vault)
    app.after_request(say_if_unconfirmed)
