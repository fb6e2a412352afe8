"""What a document is called on pages: a short reference and a title that names nobody."""

from __future__ import annotations

from types import MappingProxyType

RAPID_REVIEW = "rapid-review"
FAMILY_LETTER = "family-letter"
AGENCY_FORM = "agency-form"
OTHER_PAPER = "partnership-paper"

PURPOSES = MappingProxyType(
    {
        "local-authority": ("L", "Local authority return"),
        "integrated-care-board": ("H", "Health return"),
        "health": ("H", "Health return"),
        "police": ("P", "Police return"),
        "education": ("E", "Education return"),
        "probation": ("J", "Probation return"),
        "housing": ("A", "Housing return"),
        "voluntary": ("A", "Voluntary sector return"),
        "other": ("A", "Agency return"),
        RAPID_REVIEW: ("R", "Rapid review"),
        FAMILY_LETTER: ("F", "Letter to the family"),
        AGENCY_FORM: ("S", "Form for agencies"),
        OTHER_PAPER: ("S", "Partnership paper"),
    }
)
"""By the kind of the agency that sent it, or what the partnership made it for: letter and title."""


def sender_of(purpose: str) -> str:
    """The kind of agency that a document came from, such as ``Police``."""
    if purpose not in PURPOSES:
        return "Not recorded"
    kind = title_of(purpose).removesuffix(" return")
    return "Safeguarding partnership" if kind == title_of(purpose) else kind


def title_of(purpose: str) -> str:
    """``Health return``; ``Document`` for a purpose that is not known here."""
    return PURPOSES[purpose][1] if purpose in PURPOSES else "Document"
