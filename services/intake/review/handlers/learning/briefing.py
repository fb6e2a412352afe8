"""The learning briefing: one page that can be shared before the report."""

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.documents.uploads import Upload
from services.intake.handlers.case_records import Recording, holding, values_of
from services.intake.review.handlers.papers.own_documents import Sending, send_text
from services.intake.review.handlers.papers.word_files import Passage
from shared.domain.document_names import BRIEFING
from shared.domain.errors import Conflict

HEADINGS = {
    "happened": "What happened",
    "learned": "What we have learned so far",
    "to_do": "What to do now",
}


def briefing_text(at: Recording) -> list[Passage]:
    """The briefing as its document would have it; empty without one."""
    found = values_of(holding(BRIEFING, at.case, at.uow), at.desk)
    return [Passage(words, found[-1][name]) for name, words in HEADINGS.items()] if found else []


def send_briefing(at: Recording) -> Upload:
    """Send it for redaction; commits.

    Raises Conflict ``briefing-unwritten``, and what ``send_text`` raises.
    """
    passages = briefing_text(at)
    if not passages:
        raise Conflict("briefing-unwritten", "Write the briefing first.")
    versions = at.uow.find(CaseRecord, case=at.case, record_kind=BRIEFING)
    return send_text(Sending(BRIEFING, authors={one.recorded_by for one in versions}), passages, at)
