"""kill -9 at every named point of the services apart, on PostgreSQL and RabbitMQ."""

import pytest

from tests.builders.kills import ROUNDS, laps_under_fire
from tests.faults.frame import WIDE, Report
from tests.faults.world import World


@pytest.mark.long
@pytest.mark.skipif(not WIDE, reason="minutes; make faults")
def test_services_apart_die_at_named_points(apart: World, faults: Report) -> None:
    """However often each of eight processes dies on the way, nothing is lost or doubled."""
    outcome = laps_under_fire(apart, ROUNDS, ROUNDS)
    points_seen = len(set(apart.keeper.lines("seen")))
    faults.row("kill -9 at named points, services apart", outcome, points=points_seen)
    died = {line.partition(":")[0] for line in apart.keeper.killed()}
    # On the way of a review notification's web process only reads, and so comes to no point.
    assert died >= set(apart.keeper.names) - {"notification-web"}
    assert outcome.tried >= 300
