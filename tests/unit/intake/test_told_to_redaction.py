"""Intake tells redaction which cases have exact dates, and which agencies a case has asked."""

import json
from contextlib import closing

import pytest

from services.intake.domain.cases import Guidance
from services.intake.handlers.requests import asking as requests
from shared.domain.access.policy import Role
from shared.ports.vault import Actor, ObjectContext
from tests.builders.intake.brought_in import FINISHED, refer
from tests.builders.intake.rapid_review import Writing
from tests.builders.intake.room import MANAGER


@pytest.fixture
def site(tmp_path):
    """A site with one case, which a program opened."""
    with closing(Writing(tmp_path)) as made:
        yield made


def _list_exact(site):
    """Return the cases that have exact dates, but for the one with which the site began."""
    return [event.case for event in site.events("exact-dates.chosen") if event.case != site.case]


@pytest.mark.parametrize(("path", "body"), [("/cases", {}), ("/existing-cases", FINISHED)])
def test_a_program_gets_exact_dates_unless_it_asks_for_counted_days(site, path, body):
    """Sending the same request again tells redaction once."""
    manager = site.browser(MANAGER, Role.MANAGER)
    counted = manager.api("POST", path, json=body | {"exact_dates": False})
    sent = {"json": body, "headers": {"Idempotency-Key": "the-same-key"}}
    manager.api("POST", path, **sent)
    exact = manager.api("POST", path, **sent).json["id"]

    assert counted.status_code == 201
    assert _list_exact(site) == [exact]


def test_a_case_that_a_program_refers_has_exact_dates(site):
    """The agency has no say in it."""
    case = refer(site)

    assert _list_exact(site) == [case]


def test_a_paper_brings_the_sealed_list_of_the_agencies_that_were_asked(site):
    """In the order of asking, and without one whose request was taken back."""
    names = ("Westfield Academy", "Aldwick Housing", "Asked By Mistake")
    for name in names:
        site.clock.move(seconds=1)
        [request] = site.ask(site.case, site.add_agency(name))
    with site.unit() as uow:
        requests.cancel_request(request, by=MANAGER, **site.ports(uow))
    site.upload_as("review", "review.docx")
    site.work()

    [event] = site.events("agencies.listed")
    name = event.body["object"]
    context = ObjectContext(site.case, name, 1, "register")
    listed = json.loads(site.vault.read(name, context, Actor("redaction", "list-agencies")))
    assert listed["agencies"] == [{"name": name, "kind": "other"} for name in names[:2]]
    assert b"Westfield" not in json.dumps(event.body).encode()


def test_a_case_that_is_opened_on_the_page_has_exact_dates(site):
    """The manager is not asked."""
    form = {"guidance": Guidance.WT2026.value, "idempotency-key": "from-the-page"}
    opened = site.manager.send("/cases/new", form)

    assert [f"/cases/{case}" for case in _list_exact(site)] == [opened.location]
