"""Which of the partnership's documents are set as publications, and what their covers say."""

from dataclasses import dataclass, field
from enum import StrEnum

from shared.domain import document_names as names
from shared.domain.languages import ENGLISH


class Opening(StrEnum):
    """How a paper begins unless its author made a cover. A letter never has one."""

    COVER = "cover"
    LETTERHEAD = "letterhead"
    LETTER = "letter"


OPENINGS = {
    **dict.fromkeys((names.REPORT, names.IMPROVEMENTS, names.RAPID_REVIEW), Opening.COVER),
    **dict.fromkeys((names.TERMS, names.BRIEFING, names.REASONS_NOT_PUBLISHED), Opening.LETTERHEAD),
    **dict.fromkeys(names.LETTERS, Opening.LETTER),
}
"""By purpose. Whatever else the partnership uploads may be somebody else's record."""
CONFIDENTIAL = "Confidential"
"""Stands at the foot of every page of those documents, in each copy but the public's."""


@dataclass(frozen=True, slots=True)
class Publisher:
    """The installation's partnership, and the ``panel`` that publishes national reviews.

    ``logo`` is a PDF of one picture, which Lockgate made from the pixels of the logo.
    """

    name: str = ""
    panel: str = ""
    logo: bytes = field(default=b"", repr=False)


UNNAMED = Publisher()


@dataclass(frozen=True, slots=True)
class Paper:
    """How one edition is set. ``author`` and ``date`` are shown unless its author made a cover.

    With ``whole``, headers, footers, comments and hidden text follow the text, for somebody who has
    a right to all of a document.
    """

    opening: Opening
    title: str
    publisher: Publisher = UNNAMED
    author: str = ""
    date: str = ""
    whole: bool = False
    language: str = ENGLISH
