"""A record with a passage to withhold, and who reads it."""

from io import BytesIO

from openpyxl import Workbook
from pdfminer.high_level import extract_text

from services.redaction.domain.records import EditionState
from services.redaction.handlers.documents import reviews
from shared.domain.ids import new_id
from shared.ports.vault import Actor
from tests.builders.redaction.room import CASE, OFFICER
from tests.builders.redaction.site import make_site
from tests.builders.vector_scan import scan, scan_text

FATHER, MOTHER = "FAMILY:Father", "FAMILY:Mother"
REGISTER = {
    "case": CASE,
    "entries": [
        {"label": "Sibling 1", "kind": "person", "role": "sibling", "names": ["Oscar Thornber"]},
        {"label": "Mother", "kind": "person", "role": "parent", "names": ["Gemma Thornber"]},
        {"label": "Father", "kind": "person", "role": "parent", "names": ["Craig Ledwell"]},
        {"label": "GP 1", "kind": "person", "role": "professional", "names": ["Priya Raman"]},
    ],
}
LINES = (
    "The school kept a record of the term.",
    "Oscar Thornber told a teaching assistant",
    "that the bedroom door was locked at night",
    "and that nobody came when he shouted.",
    "Attendance was good throughout.",
)
SECRET = " ".join(LINES[1:4])
TEXT = " ".join(LINES).encode()
ELSEWHERE = f"The nurse wrote after her visit. {SECRET} She will call again.".encode()
WORDS = {"teaching assistant", "bedroom door", "nobody came"}
STAYS = {"kept a record", "good throughout"}


def copy_for(site, document, audience):
    """The one proved file."""
    return site.opened(copy_of(site, document, audience))


def reads_it(site, document, audience):
    """Whether the audience's copy holds the disclosure."""
    return "bedroom door" in words_of(site.opened(copy_of(site, document, audience)))


def copy_of(site, document, audience):
    """The one proved edition."""
    (made,) = [e for e in site.editions(document, EditionState.PROVED) if e.audience == audience]
    return made


def sheet() -> bytes:
    """A chronology with the passage over three rows."""
    book, out = Workbook(), BytesIO()
    for line in ("Entry", *LINES):
        book.active.append([line])
    book.save(out)
    return out.getvalue()


def opened(make_database, clock, data: bytes, *, really_prove: bool = False):
    """The service with one document, everything proposed taken out."""
    site = make_site(make_database, clock, really_prove=really_prove)
    site.open_case(REGISTER)
    site.accept("doc-1", data)
    site.decide_all("doc-1")
    return site


def text_of(site, item) -> str:
    """What was read in a file."""
    return reviews.open_reading(item, site.vault, Actor(OFFICER, "review")).text


def withhold(site, *audiences: str, person: str = OFFICER, **more) -> str:
    """Withhold the disclosure from the main file, unless told otherwise."""
    item, key = site.items("doc-1")[0], new_id("passage")
    text = text_of(site, item)
    place = {"item": item.id, "start": text.find("Oscar"), "end": text.find("shouted") + 8}
    named = {"audiences": audiences, "reason": "disclosure", **place, **more}
    if named.pop("at_approval", False):
        return site.withhold_at_approval("doc-1", **named)
    site.withhold(key, "doc-1", person=person, **named)
    return key


def proved(site, audience: str) -> list[bytes]:
    """The files that an audience has, in order."""
    made = [one for one in site.editions("doc-1", EditionState.PROVED) if one.audience == audience]
    return [site.opened(one) for one in sorted(made, key=lambda one: one.item)]


def words_of(pdf: bytes) -> str:
    """The text of a PDF, on one line."""
    return " ".join(extract_text(BytesIO(pdf)).split())


def found(edition: bytes, wanted: set[str]) -> set[str]:
    """Which of the words its bytes or its pages hold."""
    paged = edition.startswith(b"%PDF")
    return scan(edition, wanted) | (scan_text(edition, wanted) if paged else set())
