"""What documents, recipients and findings are called on the pages."""

from collections.abc import Sequence

from services.redaction.domain.detection.found_names import BY_CASE
from services.redaction.domain.reading.model import SpotKind
from services.redaction.domain.records import Item, Review
from services.redaction.domain.register.entries import EntryKind, Register
from services.redaction.domain.spans import (
    BY_FORMER_ENTRY,
    BY_HAND,
    BY_REGISTERED_WORD,
    BY_SENDER,
    BY_VERIFIER,
    SPREAD,
    Category,
)
from services.redaction.handlers.documents.deadlines import FOI, is_running
from services.redaction.handlers.documents.reviews import name_documents
from services.redaction.web.desk import Desk
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.document_names import (
    IMPROVEMENTS,
    REPORT,
)
from shared.web.titles import titles_of

_FIXED = (AudienceKind.REVIEWER, AudienceKind.PANEL, AudienceKind.PARTNER)
KINDS_OF_FINDING = {str(one): str(one).replace("-", " ").capitalize() for one in Category}
SPOT_NAMES: dict[str, str] = {
    SpotKind.PICTURE: "A picture",
    SpotKind.FACE: "A face",
    SpotKind.HANDWRITING: "Handwriting",
    SpotKind.TEXT: "Text upside down or on its side",
    SpotKind.SIGNATURE: "A signature",
    SpotKind.LOGO: "A logo",
    SpotKind.UNREAD: "A line that could not be read",
    SpotKind.CODE: "A bar code or QR code",
    SpotKind.STAMP: "A stamp or watermark across the print",
    "personal detail": "Something that matches the register",
}
_FOUND = {
    BY_HAND: "added by a person",
    BY_SENDER: "the sender hid it",
    **dict.fromkeys(SPREAD, "redacted elsewhere in the case"),
    "register": "matches the register",
    BY_CASE: "found elsewhere in the case",
    BY_REGISTERED_WORD: "is a name on the register, and also an everyday word",
    BY_FORMER_ENTRY: "used to be on the register",
    BY_VERIFIER: "a second reading of the page found a personal detail here",
    "identifiers": "has the form of a number or contact",
    "codes": "has the form of a reference",
    "dates": "reads as a date or an age",
}


def how_found(detector: str) -> str:
    """Why something is proposed, whatever the detector is called."""
    return _FOUND.get(detector, "found from the wording")


def list_people(register: Register) -> list[str]:
    """The labels of the registered people, in the register's order."""
    return [one.label for one in register.entries if one.kind is EntryKind.PERSON]


def documents_named(desk: Desk, case: str) -> dict[str, str]:
    """By id, ``H-03 Health return``; ``Document 3`` until its name was heard of."""
    with desk.units() as uow:
        return name_documents(case, uow)


def audience_named(audience: str) -> str:
    """What an audience is called: "National Panel", "Father B"."""
    return Audience.parse(audience).called


def audiences_named(family: Sequence[Audience]) -> list[tuple[str, str]]:
    """Whom a document may be approved for: the fixed audiences and the family by label."""
    fixed = [(str(kind), Audience(kind).called) for kind in _FIXED]
    return fixed + [(str(one), f"Family: {one.label}") for one in family]


def recipients_of(desk: Desk, review: Review) -> list[tuple[str, str]]:
    """Whom this document may be approved for: a letter only for the relative it is written to."""
    only = desk.addressee(review.id)
    if only == AudienceKind.PUBLIC:
        return [(only, audience_named(only))]
    every = audiences_named([Audience.parse(only)] if only else desk.family(review.case))
    with desk.units() as uow:
        purpose = titles_of([review.id], uow)[review.id].purpose
        if purpose in {REPORT, IMPROVEMENTS} or is_running(review.case, uow, FOI):
            every.append((str(AudienceKind.PUBLIC), Audience(AudienceKind.PUBLIC).called))
    return [one for one in every if only in {"", one[0]}]


def files_named(items: Sequence[Item]) -> list[tuple[str, str]]:
    """The files of a document that can be shared, by id: ``Main file``, ``Part 2``."""
    return [
        (one.id, "Main file" if one.path == "0" else f"Part {one.path[2:]}")
        for one in items
        if one.state == "read"
    ]
