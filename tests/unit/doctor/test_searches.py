"""The doctor and the metrics name a case whose search for a new register is late."""

from dataclasses import replace
from datetime import timedelta

from services.commands.doctor import searches
from services.commands.doctor.check import ATTENTION, OK
from services.hosting.composition import RECORDS
from services.redaction.handlers.documents.register.searching import look_at_searches
from shared.adapters.clock_system import SystemClock
from shared.adapters.database.unit_of_work import sql_unit_of_work
from shared.adapters.migrate import migrate
from shared.observe.metrics import METRICS
from shared.runtime import compose
from shared.settings import load_settings
from tests.builders.redaction.board import write
from tests.builders.redaction.room import CASE, Room
from tests.platform_kit import FakeClock, fake_sign


def test_a_search_is_late_after_half_an_hour_and_until_it_ends(tmp_path):
    """Neither needs the worker, which may have stopped, or a vault that answers."""
    settings = replace(load_settings(), data_dir=tmp_path / "data")
    engine = compose.open_database(settings, "redaction")
    migrate("redaction", engine)
    storage_engine = compose.open_database(settings, "storage")
    migrate("storage", storage_engine)
    storage_engine.dispose()
    clock = FakeClock(SystemClock().now() - timedelta(minutes=31))
    units = sql_unit_of_work(
        "redaction", engine, RECORDS["redaction"], fake_sign("redaction"), clock
    )
    room = Room(units, clock)
    room.open_case()
    room.accept("doc-1", write("ash"))
    room.work()
    room.add_name("Sibling", "Nobody Here")

    def count_late() -> float:
        look_at_searches(units, room.vault, clock)
        lines = METRICS.render().splitlines()
        [line] = (line for line in lines if line.startswith("lockgate_searches_late"))
        return float(line.split()[1])

    clock.forward(29 * 60)
    assert count_late() == 0
    clock.forward(60)
    assert count_late() == 1
    room.vault.fail_once()
    assert count_late() == 1
    late = searches.check_searches(settings)
    assert late.verdict == ATTENTION
    assert f"{CASE} (0 of 1 documents)" in late.finding

    room.work()
    assert count_late() == 0
    assert searches.check_searches(settings).verdict == OK
    engine.dispose()
