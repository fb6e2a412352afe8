"""Readings with handwriting, made by hand, and a site on which people decide about them."""

from dataclasses import replace

from services.redaction.domain.reading.model import Reading, Spot, SpotKind
from services.redaction.handlers.approving.copies.edition_plans import wanted_for
from services.redaction.handlers.documents.reviews import open_reading
from shared.domain.copies.audience import Audience
from shared.domain.ids import new_id
from shared.ports.vault import Actor
from tests.builders.redaction.room import OFFICER, worded_pages
from tests.builders.redaction.site import Site

NOTE = "Becky says Amelia fell downstairs"
ITEM = "doc-1.v1.0"
API = "/api/v1/documents/doc-1"
EDGES = {"x0": 40.0, "y0": 300.0, "x1": 140.0, "y1": 330.0}


def write_by_hand(*pages: str, unread_lines: int = 0) -> Reading:
    """A scan whose first page is all handwriting, with some lines on it that were not read."""
    lines = (
        Spot(1, 50, 100 + 30 * n, 400, 120 + 30 * n, SpotKind.UNREAD) for n in range(unread_lines)
    )
    reading = worded_pages(*pages, spots=tuple(lines))
    return replace(reading, handwritten=((0, len(pages[0])),), warnings=("pages-are-images",))


def receive(site: Site, reading: Reading, document: str = "doc-1") -> None:
    """Have a document read like this, and its proposals taken out."""
    site.read.readings[b"scan"] = reading
    site.accept(document, b"scan")
    site.decide_all(document)


def call(site: Site, person: str, method: str, path: str, status: int = 200, **how):
    """The JSON of one request of a program."""
    headers = {"Authorization": f"Bearer {site.token(person)}"}
    answer = site.app.test_client().open(path, method=method, headers=headers, **how)
    assert answer.status_code == status, answer.text
    return answer.get_json(silent=True)


def change(site: Site, op: str, document: str = "doc-1", **arguments) -> dict:
    """The result of one change that the officer makes."""
    body = {"changes": [{"key": new_id("key"), "op": op, **arguments}], "workbench": False}
    return call(site, OFFICER, "POST", f"/api/v1/documents/{document}/changes", json=body)[
        "results"
    ][0]


def plan_edition(site: Site, audience: str, document: str = "doc-1"):
    """What an edition of the main file would hide."""
    item, actor = site.items(document)[0], Actor(OFFICER, "review")
    reading = open_reading(item, site.vault, actor)
    return wanted_for(item, reading, Audience.parse(audience), site.units, site.vault, actor)
