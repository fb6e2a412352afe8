"""A case whose manager asks agencies for their records."""

import json
from types import SimpleNamespace

import pytest

from services.intake.handlers import register_people
from shared.domain.access.policy import Role
from shared.ports.vault import Actor, ObjectContext
from tests.builders.intake.room import CHILD, MANAGER, START
from tests.builders.intake.site import Site

TILLY = {
    "label": "Child A",
    "role": "child",
    "names": [CHILD, "Tilly Marsh"],
    "dob": "2019-03-04",
    "addresses": ["4 Larch Grove"],
    "identifiers": [{"type": "nhs", "value": "999 123 4567"}],
}
MOTHER = {"label": "Mother", "role": "parent", "names": ["Karen Doyle"]}
CONTACT = "Sam Reed, 01632 960 001"


def register(site, case, version, *people):
    """Redaction has sealed this version of the register and says so."""
    event = seal_register(site, case, version, *people)
    with site.unit() as uow:
        register_people.on_people_listed(event, uow)


def seal_register(site, case, version, *people):
    """Seal this version of the register, and return the event that lists its people."""
    key, context = (
        f"register.{case}.v{version}",
        ObjectContext(case, "register", version, "register"),
    )
    site.vault.seal(key, context, [json.dumps({"entries": people}).encode()], Actor(MANAGER, "x"))
    body = {
        "version": version,
        "object": key,
        "changed_at": site.clock.now().isoformat(),
        "labels": [one["label"] for one in people],
    }
    return SimpleNamespace(case=case, body=body)


@pytest.fixture
def site(tmp_path):
    """Intake with its pages."""
    made = Site(tmp_path)
    yield made
    made.close()


@pytest.fixture
def manager(site):
    """The case's manager."""
    return site.browser(MANAGER, Role.MANAGER)


@pytest.fixture
def case(site):
    """A case with a child and her mother on its register."""
    made = site.open_case(aware_at=START)
    register(site, made, 1, TILLY, MOTHER)
    return made


def ask(site, manager, case, **changes):
    """The first agency is asked about the child."""
    form = {
        "agencies": [site.agencies[0]],
        "people": ["Child A"],
        "contact": CONTACT,
        "asked": "All contacts",
        "return_types": ["records"],
    }
    return manager.send(f"/cases/{case}/requests/new", form | changes)
