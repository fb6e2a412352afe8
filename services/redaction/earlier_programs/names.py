"""Where a guessed name ends, and the term and the label that a name gets."""

from collections.abc import Sequence

from services.redaction.detectors.cells.rows import with_cells
from services.redaction.detectors.ner.guess_ends import end_at_gaps
from services.redaction.domain.case_table.terms import MarkKey, Term, Terms
from services.redaction.domain.names.labels import EARLIER, Labeller
from services.redaction.domain.reading.model import Page, Reading
from services.redaction.domain.records import (
    CaseRegister,
)
from services.redaction.domain.spans import BY_HAND, Category, Span
from services.redaction.handlers.documents.labels import open_labels
from shared.ports.vault import Vault


def make_named_term(fingerprint: str, label: str) -> Term:
    """The term that a name will have which an officer took out under a label."""
    key = MarkKey("", fingerprint, Category.PERSON, label, label, BY_HAND, 1.0, -1)
    return Terms(b"", Labeller()).meet_value(key, "")


def case_labels(record: CaseRegister, vault: Vault) -> dict[str, str]:
    """The numbering of people and places that nobody registered."""
    assigned = open_labels(record, vault).assigned
    return {key: label for key, label in assigned.items() if not key.startswith(EARLIER)}


def cut_at_line_ends(text: str, pages: Sequence[Page], found: list[Span]) -> list[Span]:
    """Return ``found`` with each guess ended where its words are set apart."""
    laid_out = with_cells(Reading("pdf", text, (), tuple(pages)))
    return end_at_gaps(laid_out, found)
