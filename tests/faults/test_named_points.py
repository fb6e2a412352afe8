"""kill -9 at every named point; ``tests.faults.points`` finds them.

Before and after each commit, publication, acknowledgement, sealed part, stored object, e-mail and
delivery to the Panel, and whatever else an adapter does that is seen outside the process.
"""

import pytest

from tests.builders.kills import ROUNDS, laps_under_fire
from tests.faults import points
from tests.faults.frame import WIDE, Report
from tests.faults.world import World

pytestmark = pytest.mark.slow


def test_one_machine_dies_at_every_named_point(one_machine: World, faults: Report) -> None:
    """However often the one process dies on the way of a review, nothing is lost or doubled."""
    outcome = laps_under_fire(one_machine, *((ROUNDS, ROUNDS) if WIDE else (1, 60)))
    points_seen = len(set(one_machine.keeper.lines("seen")))
    faults.row("kill -9 at named points, one machine", outcome, points=points_seen)
    assert set(one_machine.keeper.ends()) <= {"lockgate -9"}
    if WIDE:
        assert outcome.tried >= 300


def test_every_port_has_its_points() -> None:
    """What changes something outside has a point in at least one adapter, whatever the port."""
    for name, port in points.ports().items():
        for method in points.acting(port):
            kinds = list(points.adapters(port))
            assert any(callable(getattr(kind, method, None)) for kind in kinds), f"{name}.{method}"


def test_what_is_said_only_to_read_is_part_of_its_port() -> None:
    """No method stays excused that is not there any longer."""
    known = points.ports()
    for name, methods in points.READS.items():
        assert methods <= vars(known[name]).keys(), name
