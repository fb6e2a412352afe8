"""What a recipient's copy, and its certificate, say."""

import json

import pypdfium2

from services.redaction.domain.records import EditionState
from services.redaction.handlers.building import editions
from shared.ports.vault import Actor
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import OFFICER, Site, ask

PEOPLE, LABELS = f"/cases/{CASE}/people", f"/cases/{CASE}/labels"


def read(site: Site, document: str, audience: str = "REVIEWER") -> str:
    """The words of a proved edition."""
    [edition] = [e for e in site.editions(document, EditionState.PROVED) if e.audience == audience]
    pages = pypdfium2.PdfDocument(site.opened(edition))
    return " ".join(" ".join(page.get_textpage().get_text_range() for page in pages).split())


def people(site: Site) -> dict[str, dict]:
    """Those whom nobody registered, by their fullest name."""
    return {one["names"][0]: one for one in ask(site, OFFICER, "GET", PEOPLE, 200)}


def published(site: Site) -> str:
    """The text of the report's proved edition."""
    (edition,) = site.editions("doc-1", EditionState.PROVED)
    pages = pypdfium2.PdfDocument(site.opened(edition))
    return " ".join(" ".join(page.get_textpage().get_text_range() for page in pages).split())


def open_certificate(site: Site, edition) -> dict:
    """The fields of an edition's certificate."""
    context = editions.certificate_context(edition)
    return json.loads(site.vault.read(edition.certificate, context, Actor("test", "test")))[
        "fields"
    ]
