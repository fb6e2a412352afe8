"""`lockgate fsck` sees for itself that Lockgate runs on its data folder."""

import pytest

from services.hosting.composition import RECORDS
from services.hosting.embedded import alone
from shared.adapters.clock_system import SystemClock
from shared.adapters.database.unit_of_work import sql_unit_of_work
from shared.runtime import compose
from tests.builders.backups import Installation
from tests.platform_kit import fake_sign

pytestmark = pytest.mark.slow


def test_a_search_that_is_under_way_is_no_loss_on_a_running_site(tmp_path):
    """The same event is lost once nothing runs that could handle it."""
    site = Installation(tmp_path / "site")
    site.fill()
    engine = compose.open_database(site.settings, "redaction")
    sign = fake_sign("redaction")
    with sql_unit_of_work("redaction", engine, RECORDS["redaction"], sign, SystemClock())() as uow:
        uow.emit("register.changed", case="case-1", aggregate="case-1", body={"version": 2})
        uow.commit()
    engine.dispose()

    with alone(site.settings):
        beside_it = site.run("fsck")
    assert beside_it.exit_code == 0, beside_it.output
    assert "unheard-redaction-work" in beside_it.output

    stopped = site.run("fsck")
    assert stopped.exit_code == 1
    assert "NOT WHOLE" in stopped.output
