"""A typed PDF is parted once when it arrives, and every recipient's copy is set on its grounds."""

import pytest

from services.redaction.domain.records import EditionState
from services.redaction.engine.proving import grounds
from services.redaction.handlers.reading.detection import verifier_readings
from shared.domain.errors import Invalid
from tests.builders.editions.typed import extract_strings, list_ways, type_pages
from tests.builders.redaction.damaged_objects import DAMAGE, damage
from tests.builders.redaction.site import Site, make_site

pytestmark = pytest.mark.slow


def table(page):
    """A ruled table, so that the file keeps its pages."""
    page.grid([36, 150, 380], [140, 160, 180])
    for y, cells in ((166, ("Who", "What was seen")), (146, ("Amelia", "She was asleep"))):
        page.drawString(40, y, cells[0])
        page.drawString(154, y, cells[1])


def dashed(page):
    """A dashed line that ends with the name cannot move, so this page is painted."""
    page.drawString(40, 150, "It was signed for Amelia")
    page.setDash(2, 2)
    page.line(120, 148, 40 + page.stringWidth("It was signed for Amelia"), 148)


@pytest.fixture
def drawn(monkeypatch) -> list[object]:
    """Each time that pages are drawn: "grounds", or the numbers of pages that are drawn whole."""
    asked: list[object] = []
    part, render = grounds.draw_grounds, verifier_readings.render_pages
    monkeypatch.setattr(
        grounds, "draw_grounds", lambda *given: asked.append("grounds") or part(*given)
    )
    monkeypatch.setattr(
        verifier_readings, "render_pages", lambda *given: asked.append(given[3]) or render(*given)
    )
    return asked


@pytest.fixture
def site(make_database, clock, drawn) -> Site:
    """The service with its real readers and verifier, and the file read."""
    made = make_site(make_database, clock, really_prove=True)
    made.open_case()
    made.accept("doc-1", type_pages(table, dashed))
    return made


def share(site: Site, audience: str) -> bytes:
    """Approve the submitted document for one more audience, and return its copy."""
    site.answer("doc-1", audience)
    site.approve("doc-1", audience)
    site.work()
    proved = site.editions("doc-1", EditionState.PROVED)
    [edition] = (edition for edition in proved if edition.audience == audience)
    return site.opened(edition)


def test_grounds_are_drawn_on_arrival_and_a_painted_page_once_for_all_recipients(site, drawn):
    """The second recipient costs no drawing at all."""
    assert drawn == ["grounds"]
    site.through("doc-1", "REVIEWER")
    copy = share(site, "PARTNER")
    assert drawn == ["grounds", (2,)]
    assert list_ways(copy) == ["type", "painted"]
    assert "[Child A] She was asleep" in extract_strings(copy)
    assert "It was signed for [Child A]" in extract_strings(copy, 1)


@pytest.mark.parametrize("error", DAMAGE)
def test_damaged_grounds_are_drawn_again(site, drawn, error):
    """They only spare work, so they stop no copy."""
    damage(site, (".grounds",), error)
    site.through("doc-1", "REVIEWER")
    [edition] = site.editions("doc-1", EditionState.PROVED)
    assert list_ways(site.opened(edition)) == ["type", "painted"]
    assert drawn.count("grounds") > 1


def test_a_file_that_cannot_be_parted_is_painted_and_not_held_back(
    make_database, clock, monkeypatch
):
    """Parting needs more of a file, and of the sandbox's limits, than reading it did."""

    def refuse(*_given):
        raise Invalid("sandbox-memory", "It needs too much memory.")

    monkeypatch.setattr(grounds, "draw_grounds", refuse)
    site = make_site(make_database, clock)
    site.open_case()
    site.accept("doc-1", type_pages(table))
    site.through("doc-1", "REVIEWER")
    [edition] = site.editions("doc-1", EditionState.PROVED)
    assert list_ways(site.opened(edition)) == ["painted"]
