"""A register that is imported as JSON keeps the fields that the import lacks."""

import json

import pytest

from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import MANAGER, Site, ask, make_site

PATH = f"/cases/{CASE}/register"
NAMED = {"label": "Child A", "kind": "person", "names": ["Amelia Okafor"]}
CHILD = NAMED | {
    "role": "child",
    "dob": "2019-05-04",
    "died": "2026-03-21",
    "report_name": "Poppy",
    "phones": ["07700 900123"],
}
SETTINGS = {"incident": "2026-03-20", "dates": {"REVIEWER": "month"}}


@pytest.fixture
def site(make_database, clock) -> Site:
    """A case with one child, whom the reviewer and the mother may know."""
    made = make_site(make_database, clock)
    ticked = CHILD | {"keep_for": ["REVIEWER"], "name_for": ["FAMILY:Mother"]}
    made.open_case(SETTINGS | {"entries": [ticked]})
    return made


def put(site: Site, register: dict) -> dict:
    """Save a register through the API, and return the one that is then in force."""
    ask(site, MANAGER, "PUT", PATH, 200, {"base_version": 1, "register": register})
    return ask(site, MANAGER, "GET", PATH, 200)["register"]


@pytest.mark.parametrize("change", [{}, {"label": "Child B"}, {"names": ["Amelia Okafer"]}])
def test_what_is_absent_is_kept_except_who_may_read_it(site: Site, change: dict):
    """A program takes a reader off by leaving the key out, which must go on working."""
    saved = put(site, {"entries": [NAMED | change]})
    assert saved == SETTINGS | {"case": CASE, "entries": [CHILD | change]}


def test_null_clears_a_field(site: Site):
    """So does an empty list."""
    cleared = {"role": None, "dob": None, "died": None, "report_name": None, "phones": []}
    saved = put(site, {"incident": None, "dates": None, "entries": [NAMED | cleared]})
    assert saved == {"case": CASE, "entries": [NAMED]}


def test_a_child_who_has_a_wholly_new_name_keeps_her_details(site: Site):
    """As after an adoption. Without her birth on the register, copies would print it."""
    renamed = {"names": ["Joan Whitlock"]}
    assert put(site, {"entries": [NAMED | renamed]})["entries"] == [CHILD | renamed]


def test_a_wholly_new_name_that_somebody_may_read_gets_none_of_the_details(site: Site):
    """It may be another person's, and whoever may read her details would read the child's."""
    other = NAMED | {"names": ["Joan Whitlock"], "keep_for": ["REVIEWER"]}
    assert put(site, {"entries": [other]})["entries"] == [other]


def test_the_page_keeps_them_too(site: Site):
    """Even the names."""
    text = json.dumps({"entries": [{"label": "Child A", "kind": "person"}]})
    page = f"{PATH}/import"
    site.browser(MANAGER).post(page, page, version=1, register=text)
    assert ask(site, MANAGER, "GET", PATH, 200)["register"]["entries"] == [CHILD]
