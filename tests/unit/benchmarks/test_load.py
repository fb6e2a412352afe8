"""Load: when work is due, what its times say, and whether something grows."""

import math
import random
import threading
from dataclasses import asdict
from types import SimpleNamespace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from benchmarks.load.arrivals import failures, open_loop, poisson
from benchmarks.load.estate import waiting
from benchmarks.load.figures import percentile, slope
from benchmarks.load.people import keep_signed_in
from benchmarks.load.report import COMMIT, OBJECTS, tabulate
from shared.observe.metrics import Metrics


def test_arrivals_come_at_the_rate_asked_for_and_the_same_each_time():
    """A seed fixes them; their number is near the rate times the seconds; none is late or early."""
    due = poisson(20, 600, seed=1)
    assert due == poisson(20, 600, seed=1)
    assert abs(len(due) - 12_000) < 400
    assert list(due) == sorted(due)
    assert 0 < due[0] < due[-1] < 600


def test_work_that_waits_for_a_worker_counts_its_waiting():
    """With one worker and everything due at once, each piece takes longer than the one before."""
    gate = threading.Event()

    def work(_: int, number: int) -> None:
        gate.wait(0.02)

    done = open_loop([0.0, 0.0, 0.0], work, workers=1)
    assert [one.number for one in done] == [0, 1, 2]
    assert done[0].seconds < done[1].seconds < done[2].seconds


def test_a_failure_is_counted_and_the_rest_goes_on():
    """Every piece is tried once; what failed is named."""

    def work(_: int, number: int) -> None:
        if number % 2:
            raise RuntimeError("POST 503")

    done = open_loop([0.0] * 4, work, workers=2)
    assert failures(done) == {"POST 503": 2}
    assert len(done) == 4


@given(st.lists(st.floats(0, 1e6), min_size=1), st.floats(0.01, 1))
def test_a_percentile_is_a_value_that_enough_do_not_exceed(values, share):
    """At least that share is as small, and no smaller value would do."""
    found = percentile(values, share)
    assert found in values
    assert sum(value <= found for value in values) >= share * len(values)
    assert sum(value < found for value in values) < share * len(values)


def test_nothing_measured_has_no_percentile():
    """It is not a number, so that no aim is met by it."""
    assert math.isnan(percentile([], 0.5))


@pytest.mark.parametrize(("each", "grows"), [(0.0, False), (5.0, True), (-5.0, False)])
def test_a_line_tells_growth_from_scatter(each, grows):
    """What rises by more than the measurements scatter grows; what falls or stays does not."""
    chance = random.Random(3)
    points = [(float(x), 1e6 + each * x + chance.gauss(0, 20)) for x in range(100)]
    found = slope(points, 10)
    assert found.each == pytest.approx(each, abs=1)
    assert found.grows is grows


def test_one_step_is_no_growth_and_a_small_one_again_and_again_is():
    """A process that takes one arena more has not begun to leak; a page a minute has."""
    once = slope([(10.0 * x, 2e6 * (x >= 60)) for x in range(120)], 60)
    again = slope([(10.0 * x, 4096.0 * (x // 6) + 2e7 * (x % 4 == 0)) for x in range(120)], 60)
    assert (once.grows, again.grows) == (False, True)


def test_what_waits_is_read_from_a_workers_figures():
    """Unsent events, messages and deliveries count; what is done or given up does not."""
    seen = Metrics()
    seen.gauge("lockgate_outbox_waiting", "", 3, service="intake")
    seen.gauge("lockgate_outbox_oldest_seconds", "", 9, service="intake")
    for queue, depth in (("intake.facts", 2), ("intake.work", 0), ("redaction.work", 5)):
        seen.gauge("lockgate_queue_depth", "", depth, queue=queue)
    for state, count in (("waiting", 4), ("delivered", 70), ("parked", 1)):
        seen.gauge("lockgate_deliveries", "", count, kind="email", state=state)
    assert waiting(seen.render()) == {"outbox_waiting": 3, "queue_depth": 7, "deliveries": 4}


def test_the_page_shows_every_scenario():
    """Totals stand there without their details; only a process that grew is named."""
    level = asdict(slope([(0, 1), (1, 1), (2, 1)], 1))
    rising = asdict(slope([(second, 5.0 * second + second % 2) for second in range(20)], 1))
    found = {
        "uploads": {
            "sent": 12,
            "sent a second": 3.0,
            "lost": 0,
            "receipt p50": 0.5,
            "receipt p99": 0.8125,
            OBJECTS: "SeaweedFS",
        },
        "cost": {"CPU seconds": 0.2, "CPU seconds, proxy": 0.1, OBJECTS: "a folder"},
        "soak": {
            "slopes": {"intake web": level, "redaction work": rising},
            "lows": {"intake web": [8e7, 7e7, 81e6], "redaction work": [8e7, 85e6, 9e7]},
            "failed": 0,
            OBJECTS: "a folder",
        },
    }
    written = tabulate({name: figures | {COMMIT: "0123abcd"} for name, figures in found.items()})
    rows = [[cell.strip() for cell in line.split("|")[1:-1]] for line in written.splitlines()]
    cost, uploads, soak = rows[2:]
    assert cost == ["`cost`", "One file took 0.20 s of CPU.", "", "", "a folder", "0123abcd"]
    assert "0.81 s (99th percentile)" in uploads[1]
    assert uploads[2:] == ["", "0", "SeaweedFS", "0123abcd"]
    assert soak[1] == "`redaction work` grew from 80.0 MB to 90.0 MB. No other process grew."


def test_people_open_pages_while_a_scenario_is_prepared():
    """They do so again and again, and a refusal in between is raised at the end."""
    opened, refused = [], threading.Event()

    def check():
        if len(opened) == 3:
            refused.set()
            raise RuntimeError("signed out")

    def get(address, timeout):
        opened.append(address)
        return SimpleNamespace(raise_for_status=check)

    people = [SimpleNamespace(get=get)]
    with pytest.raises(RuntimeError, match="signed out"), keep_signed_in("", people, every=0.01):
        assert refused.wait(60)
    assert opened == ["/cases"] * 3
