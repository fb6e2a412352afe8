"""A report in the reviewer's reader."""

import re
from functools import cache

import pytest

from services.redaction.editions.typeset.text_edition import build_text_edition
from services.storage.handlers.audit.seen import Sought, who_saw
from tests.build_once import SANDBOX
from tests.builders.redaction.room import paragraphs
from tests.builders.storage.room import Room
from tests.builders.storage.site import Site, items_of, release_of

ROUTINE = [f"Entry {number}: [Health Visitor 1] made a routine call." for number in range(110)]
DISCLOSURE = "[Sibling 1] spoke of the café <b>quarrel</b> to [Person 12]."
SAME_SITE = {"Sec-Fetch-Site": "same-origin"}


@cache
def edition_of(*lines: str) -> bytes:
    """A text edition with these paragraphs."""
    return build_text_edition(paragraphs("\n".join(lines)), [], title="Redacted document")


def release_report(room: Room) -> None:
    """A reviewer has a report that ends in a disclosure; a father has it without."""
    room.hear("case.opened", reference="CSPR-2026-001")
    room.grant("mem-1", "per-reviewer")
    room.grant("mem-2", "per-father", "FAMILY:Father")
    room.hear(
        "membership.granted", membership="mem-3", person="per-manager",
        role="partnership-manager", agency="", audience="",
    )  # fmt: skip
    room.hear("edition.proved", **room.edition("ed-1", data=edition_of(*ROUTINE, DISCLOSURE)))
    room.hear("edition.proved", **room.edition("ed-2", "FAMILY:Father", data=edition_of(*ROUTINE)))
    room.hear("document.named", document="doc-1", reference="H-03", purpose="health", audience="")


class Recipient:
    """One person's way to their release and its first file."""

    def __init__(self, site: Site, person: str) -> None:
        self.release = release_of(site.room, person)
        self.item = items_of(site.room, self.release)[0].id
        self.browser, self.headers = site.client(person), site.bearer(person)
        self.bundle = f"/bundles/{self.release.id}"
        self.document = f"{self.bundle}/read/{self.item}"

    def api(self, path: str, sent: dict | None = None, **query: object):
        """GET, or PUT what is sent."""
        return self.browser.open(
            f"/api/v1/releases/{self.release.id}{path}", method="PUT" if sent else "GET",
            json=sent, query_string=query, headers=self.headers,
        )  # fmt: skip

    def note(self, text: str, version: int):
        """Save a note on the first page."""
        return self.api(f"/files/{self.item}/pages/1/note", {"text": text, "version": version})

    def post(self, path: str, form_on: str, **fields: object):
        """Send a form with the token of a page."""
        token = re.search(r'csrf-token" content="([^"]+)', self.browser.get(form_on).text)[1]
        return self.browser.post(path, data={"csrf_token": token, **fields}, headers=SAME_SITE)


@pytest.fixture
def site(room: Room) -> Site:
    """The service over those releases."""
    release_report(room)
    return Site(room, sandbox=SANDBOX, called=lambda _person: "Zoë Reader")


def saw(room: Room, page: int) -> set[str]:
    """Who is on record for a page of the report."""
    with room.units() as uow:
        return {one.actor for one in who_saw(Sought("case-1", "doc-1", page), uow=uow)}


def at_rest(room: Room) -> bytes:
    """Every row and blob."""
    with room.engine.connect() as connection:
        tables = room.units.tables.metadata.sorted_tables
        rows = [tuple(row) for table in tables for row in connection.execute(table.select())]
    return repr(rows).encode() + b"".join(room.blobs.kept.values())
