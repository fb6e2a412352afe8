"""The doctor names a case that could not be converted after an upgrade."""

from dataclasses import replace

from services.commands.doctor.check import ATTENTION, BROKEN, OK
from services.commands.doctor.conversions import check_conversions
from services.hosting.composition import RECORDS
from shared.adapters.database.unit_of_work import sql_unit_of_work
from shared.adapters.migrate import migrate
from shared.runtime import compose
from shared.settings import load_settings
from tests.builders.redaction.older_cases import convert, mark_as_older
from tests.builders.redaction.room import CASE, Room
from tests.platform_kit import FakeClock, fake_sign


def test_a_case_is_counted_while_it_waits_and_named_once_it_has_failed(tmp_path):
    """The finding has the error's code, which the runbook explains."""
    settings = replace(load_settings(), data_dir=tmp_path / "data")
    engine, clock = compose.open_database(settings, "redaction"), FakeClock()
    migrate("redaction", engine)
    units = sql_unit_of_work(
        "redaction", engine, RECORDS["redaction"], fake_sign("redaction"), clock
    )
    room = Room(units, clock)
    room.open_case()

    def check_as(**columns):
        with units() as uow:
            mark_as_older(CASE, uow, reference="CSPR-7", **columns)
            uow.commit()
        found = check_conversions(settings)
        return found.verdict, found.finding

    assert check_conversions(settings).verdict == OK
    assert check_as() == (ATTENTION, "1 still to be converted")
    assert check_as(conversion_failure="blob-lost") == (BROKEN, "copies wait in CSPR-7 (blob-lost)")
    convert(room)
    assert check_conversions(settings).verdict == OK
    engine.dispose()
