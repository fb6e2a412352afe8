"""The drafts of a review's report: each is a document that replaces the one before."""

from services.intake.domain.report_outline import OUTLINE
from services.intake.review.handlers.papers.own_documents import Sent, last_good, sent_of
from services.intake.review.handlers.papers.word_files import Passage, word_file
from shared.domain.document_names import REPORT
from shared.ports.unit_of_work import UnitOfWork


def latest_report(case: str, uow: UnitOfWork) -> Sent | None:
    """The newest draft that stands or is being checked."""
    return last_good(sent_of(case, REPORT, uow))


def standing_draft(case: str, uow: UnitOfWork) -> tuple[str, str]:
    """The number among all accepted drafts, and the document, of that which stands; or empty."""
    accepted = [one for one in sent_of(case, REPORT, uow) if one.document]
    found = [(str(n), one.upload.document) for n, one in enumerate(accepted, 1) if one.stands]
    return found[-1] if found else ("", "")


def outline_file() -> bytes:
    """The outline as a Word file to write in."""
    return word_file([Passage(heading, questions) for heading, questions in OUTLINE])
