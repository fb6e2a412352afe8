"""A case says whether its manager and partners read with names, and redaction is told."""

import pytest

from shared.domain.access.policy import Role
from tests.builders.intake.room import MANAGER
from tests.builders.intake.site import Site


@pytest.fixture
def site(tmp_path):
    """Intake."""
    made = Site(tmp_path / "data")
    yield made
    made.close()


def test_a_new_case_allows_names_until_its_manager_restricts_it(site) -> None:
    """Each choice has a higher number and is on the log; an empty form changes nothing."""
    case, page = site.open_case(), site.browser(MANAGER, Role.MANAGER)
    assert page.send(f"/cases/{case}/reading", {"reading": ""}).status_code == 422
    assert page.send(f"/cases/{case}/reading", {"reading": "redacted"}).status_code == 303
    told = [one.body for one in site.events() if one.type == "reading.chosen"]
    assert told == [{"names": True, "number": 1}, {"names": False, "number": 2}]
    logged = [one.entry.facts for one in site.vault.entries if one.entry.kind == "record-added"]
    assert [one["outcome"] for one in logged if one["record"] == "reading"] == [
        "with-names",
        "redacted",
    ]
