"""A looked-after child dies of natural causes; later the post-mortem suggests neglect."""

from datetime import UTC, datetime

import pytest

from shared.domain.errors import Conflict
from tests.builders.intake.case_start import THRESHOLD, Manager, boxes
from tests.builders.intake.room import START
from tests.builders.intake.site import Site


def test_looked_after_child_dies_of_natural_causes(tmp_path, request):
    """Only the Secretary of State and Ofsted are notified, until new awareness starts C1 and C5."""
    site = Site(tmp_path)
    request.addfinalizer(site.close)
    manager = Manager(site, site.open_case(aware_at=START))
    site.appoint_all(manager.case)
    manager.sends("notification-kind", {"kind": "looked-after-death"})
    manager.sends("threshold", {**THRESHOLD, "met": "no"})
    clocks = manager.clocks()
    assert not {"C1", "C5"} & clocks.keys()
    assert "Due Monday 7 December 2026 - 5 working days left" in clocks["C3"]["headline"]

    manager.notifies("SIN-FIRST")
    assert "done on time" in manager.clocks()["C3"]["headline"]
    assert "there is no rapid review" in manager.reads("notification-pack")
    assert f"/cases/{manager.case}/rapid-review" not in manager.reads()
    with pytest.raises(Conflict, match=r"no-rapid-review: .* Secretary of State and Ofsted"):
        site.open_for_signature(manager.case)

    site.clock.at = datetime(2027, 2, 1, 10, tzinfo=UTC)
    manager.sends("facts/aware", boxes("happened", manager.now) | {"how": "The post-mortem"})
    assert manager.pack()["Kind of notification"]["gaps"] == ["kind"]
    manager.sends("notification-kind", {"kind": "death"})
    clocks = manager.clocks()
    assert "C3" not in clocks
    assert "Due Monday 8 February 2027 - 5 working days left" in clocks["C1"]["headline"]
    assert clocks["C5"]["state"] == "not-started"

    site.clock.move(days=1)
    manager.notifies("SIN-SECOND")
    clocks = manager.clocks()
    assert "done on time" in clocks["C1"]["headline"]
    assert "Due Tuesday 23 February 2027 - 15 working days left" in clocks["C5"]["headline"]
    pack = manager.reads("notification-pack")
    assert pack.index("SIN-SECOND") < pack.index("SIN-FIRST")
