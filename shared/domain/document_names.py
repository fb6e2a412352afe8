"""What a document is called on pages: a short reference and a title that names nobody."""

from types import MappingProxyType

RAPID_REVIEW = "rapid-review"
FAMILY_LETTER = "family-letter"
AGENCY_FORM = "agency-form"
OTHER_PAPER = "partnership-paper"
OWN_RECORD = "partnership-record"
TERMS = "terms-of-reference"
REPORT = "review-report"
IMPROVEMENTS = "improvements"
BRIEFING = "learning-briefing"
REASONS_NOT_PUBLISHED = "reasons-not-published"
PANEL_LETTER = "panel-letter"
MEETING_PAPER = "meeting-paper"
CONTRIBUTION = "family-contribution"
EVIDENCE = "evidence"
REQUEST_ANSWER = "request-answer"

LETTERS = frozenset({FAMILY_LETTER, REQUEST_ANSWER})
"""Their reader sees them first, and without a reference that would count other people's."""
LETTER_TITLE = "A letter for you"
"""The title of a relative's copy of their letter, which is laid out as a letter."""

LASTING = frozenset(
    {TERMS, REPORT, IMPROVEMENTS, BRIEFING, REASONS_NOT_PUBLISHED}
    | {PANEL_LETTER, MEETING_PAPER, CONTRIBUTION, EVIDENCE, REQUEST_ANSWER}
)
"""The documents of a review. They belong to the case's lasting record, and are no annexes."""
LASTING_DOCUMENT, LASTING_UPLOAD = "paper", "pupl"
"""What their ids begin with: every sealed object is bound to one, so storage needs no list."""
SOURCE_KEYS = "-sources"
"""What follows a case's id in the name of the keys of all its other documents."""

SIDE_BY_SIDE = frozenset({OTHER_PAPER, PANEL_LETTER, MEETING_PAPER, CONTRIBUTION, EVIDENCE})
"""A case has many of these. Of any other purpose a later document replaces the one before."""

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
        OWN_RECORD: ("S", "Partnership record"),
        TERMS: ("T", "Terms of reference"),
        REPORT: ("R", "Review report"),
        IMPROVEMENTS: ("R", "Improvements to be made"),
        BRIEFING: ("B", "Learning briefing"),
        REASONS_NOT_PUBLISHED: ("S", "Reasons for not publishing"),
        PANEL_LETTER: ("S", "Letter from the Panel"),
        MEETING_PAPER: ("M", "Meeting paper"),
        CONTRIBUTION: ("F", "Contribution from the family"),
        EVIDENCE: ("S", "Evidence of an improvement"),
        REQUEST_ANSWER: ("D", "Answer to a request for information"),
    }
)
"""By the kind of the agency that sent it, or what the partnership made it for: letter and title."""

_SENDERS = {
    "local-authority": "the council",
    "integrated-care-board": "the health service",
    "health": "the health service",
    "police": "the police",
    "education": "a school or education service",
    "probation": "the probation service",
    "housing": "a housing service",
    "voluntary": "a charity or community group",
    "other": "another organisation",
}


SELF_TITLED = frozenset({*_SENDERS, OWN_RECORD, OTHER_PAPER, MEETING_PAPER, EVIDENCE})
"""Documents whose purpose does not tell them apart, so that their own heading is their title."""


def describe_document(purpose: str, kind: str = "Document") -> str:
    """A title for recipients, to whom "return" means nothing: ``Email from the police``."""
    return f"{kind} from {_SENDERS[purpose]}" if purpose in _SENDERS else title_of(purpose)


def add_reference(title: str, reference: str, purpose: str) -> str:
    """The title after its document's reference; a letter has its title alone."""
    return title if purpose in LETTERS else f"{reference} {title}".strip()


def sender_of(purpose: str) -> str:
    """The kind of agency that a document came from, such as ``Police``."""
    if purpose not in PURPOSES:
        return "Not recorded"
    kind = title_of(purpose).removesuffix(" return")
    return "Safeguarding partnership" if kind == title_of(purpose) else kind


def title_of(purpose: str) -> str:
    """``Health return``; ``Document`` for a purpose that is not known here."""
    return PURPOSES[purpose][1] if purpose in PURPOSES else "Document"


def name_key_set(case: str, document: str) -> str:
    """Under which keys a value from a document is sealed, so that it is destroyed with it."""
    return case if document.partition("-")[0] == LASTING_DOCUMENT else case + SOURCE_KEYS
