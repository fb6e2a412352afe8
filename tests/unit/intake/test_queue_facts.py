"""What the front desk tells the redaction queue: deadlines by event, names when asked."""

import pytest

from services.intake.domain.deadlines.standing import Standing
from services.intake.handlers.documents.withdrawal import file_name
from services.intake.people.handlers import directory
from tests.builders.intake.room import MANAGER
from tests.builders.intake.site import Site


@pytest.fixture
def site(tmp_path):
    """Intake."""
    made = Site(tmp_path / "data")
    yield made
    made.close()


def test_redaction_is_told_when_the_rapid_review_is_due(site):
    """Of that clock alone, and not before it runs."""
    case = site.open_case()
    assert site.events("deadline.changed") == []
    site.notify(case)
    due = site.get(Standing, f"{case}.C5").due_on.isoformat()
    told = [one.body for one in site.events("deadline.changed")]
    assert told == [{"clock": f"{case}.C5", "code": "C5", "due_on": due}]


def test_the_queue_may_ask_who_redacts_and_who_sent_and_learns_of_nobody_else(site):
    """Not of the reviewer, nor of an agency that sent nothing; the reviewer may not ask."""
    case = site.open_case()
    site.document(site.ask(case, *site.agencies)[0])
    for person, role in (("per-redacts", "redaction-officer"), ("per-reviews", "reviewer")):
        site.add_person(person)
        with site.unit() as uow:
            directory.grant(
                case, person, role, uow=uow, vault=site.vault, clock=site.clock, by=MANAGER
            )
    path = f"/cases/{case}/queue-names"
    names = site.browser("per-redacts").api("GET", path).json["names"]
    assert names.pop("per-redacts") == "Name of per-redacts"
    assert sorted(one[:3] for one in names) == ["agy", "doc"]  # the sender, and the file's name
    assert min(names) in site.agencies
    assert site.browser("per-reviews").api("GET", path).status_code == 404


def test_only_the_names_of_files_in_force_are_told(site):
    """A withdrawn file may be another child's."""
    case = site.open_case()
    request = site.ask(case, *site.agencies)[0]
    kept, wrong = (site.document(request, data) for data in (b"%PDF one", b"%PDF two"))
    site.take_back(wrong)
    names = site.browser(MANAGER).api("GET", f"/cases/{case}/queue-names").json["names"]
    assert names[kept.id] == file_name(kept, site.desk)
    assert wrong.id not in names
