"""What is kept from somebody is kept from them everywhere: see ``table.py`` for who reads what."""

import gc
import re

import pytest

from shared.adapters.database import engines
from tests.security.canary import gaps
from tests.security.canary.forms import list_api_fields, name_form
from tests.security.canary.full_story import FullStory
from tests.security.canary.site import open_site
from tests.security.canary.stages import Canary

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_ocr", "with_model")]
SHOWN_TO_THE_MANAGER = {
    "/redaction/documents/<document>/public-changes": "text of the report",
    "/redaction/api/v1/documents/<document>/public-changes": "text of the report",
    "/redaction/cases/<case>/unasked-copies/<edition>": "unasked note",
    "/redaction/cases/<case>/unasked-copies/<edition>/pages/<int:page>.png": "unasked scan",
}
"""Routes that are hard to reach, each with a marker that it must show once it is reached."""


def list_routes(site, addresses):
    """The routes of these addresses."""
    return {site.match_route(address, "GET")[0].path for address in addresses}


@pytest.fixture(autouse=True)
def _without_waiting(monkeypatch):
    """Twenty thousand requests neither wait for the disk nor collect garbage all the time."""
    monkeypatch.setattr(engines, "_PRAGMAS", (*engines._PRAGMAS, "PRAGMA synchronous=OFF"))
    before = gc.get_threshold()
    gc.set_threshold(50_000)
    yield
    gc.set_threshold(*before)


def test_each_marker_is_read_by_those_in_the_table_and_by_nobody_else(tmp_path, subtests):
    """One test, so that the story is played once however tests are shared among processes."""
    with open_site(tmp_path / "data") as site:
        story = FullStory(site)
        story.play()
        canary = Canary(story, tmp_path)
        canary.play()
    sweep = canary.sweep
    fields = {f"{name_form(one)}.{name}" for one in site.routes for name in list_api_fields(one)}
    unmarked = (fields | sweep.page_fields) - story.forms.filled
    unopened = {one.path for one in sweep.routes} - sweep.opened
    untried = {
        f"{route}.{name}"
        for route, names in sweep.declared.items()
        for name in names
        if route in sweep.opened and (route, name) not in sweep.accepted
    }
    leaks = {
        f"{stage}: {who} reads '{marker}' at {place}"
        for stage, found in canary.leaks.items()
        for (marker, who), places in found.items()
        for place in places
    }
    published = canary.seen["open"]["text of the report", "stranger"]
    ways = {re.sub(r"^/public/reviews/[\d-]+|\d+$", "", one) for one in published}
    blind = {
        route
        for route, marker in SHOWN_TO_THE_MANAGER.items()
        if route not in list_routes(site, canary.seen["open"].get((marker, "manager"), ()))
    }
    faults = {
        "pages of the manager's on which their text was not found": blind,
        "ways to the published report that were not read": {"", "/pictures/", "/download"} - ways,
        "leaks": leaks,
        "markers that a reader should see and does not": canary.unseen,
        "routes that answer a reviewer's token and must not, or the reverse": canary.token_faults,
        "addresses that fail": sweep.failed,
        "routes that nobody opened, against gaps.py": unopened ^ gaps.list_gaps(gaps.UNOPENED),
        "declared query arguments that were never accepted": untried,
        "writing routes that nobody reached, against gaps.py": canary.writes.unreached
        ^ gaps.list_gaps(gaps.UNREACHED),
        "fields without a marker, against gaps.py": unmarked ^ gaps.list_gaps(gaps.UNMARKED),
        "forms without a paste, against gaps.py": canary.closed_forms
        ^ gaps.list_gaps(gaps.NOT_SENT_AGAIN),
    }
    for what, found in faults.items():
        with subtests.test(what):
            assert not found, "\n".join(sorted(map(str, found)))
