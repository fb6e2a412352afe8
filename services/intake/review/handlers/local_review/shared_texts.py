"""Texts that are written as records and reach their readers as documents: where each stands."""

from collections.abc import Callable
from dataclasses import dataclass, replace

from services.intake.domain.documents.accepted import EditionNote, EditionState
from services.intake.domain.documents.uploads import Upload
from services.intake.domain.next_step import Status
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.learning.briefing import briefing_text, send_briefing
from services.intake.review.handlers.local_review.terms import send_terms, terms_text
from services.intake.review.handlers.papers.own_documents import Sent, last_good, present, sent_of
from services.intake.review.handlers.papers.word_files import Passage, fingerprint_of
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import BRIEFING, TERMS


@dataclass(frozen=True, slots=True)
class SharedText:
    """One such text, at ``/cases/<case>/<place>``. The kind that holds it is its ``purpose``."""

    place: str
    purpose: str
    audience: AudienceKind
    reader: str
    text: Callable[[Recording], list[Passage]]
    send: Callable[[Recording], Upload]

    def documents(self, at: Recording) -> list[Sent]:
        """That which stands, and the last attempt; ``ready_at`` is for this text's readers."""
        found = []
        for one in present(sent_of(at.case, self.purpose, at.uow)):
            notes = at.uow.find(
                EditionNote,
                document=one.upload.document,
                audience=self.audience.value,
                order_by="told_at",
            )
            ready = next((n.told_at for n in notes if n.state is EditionState.PROVED), None)
            stopped = bool(notes) and notes[-1].state is EditionState.BLOCKED
            found.append(replace(one, ready_at=ready, stopped=stopped))
        return found

    def sent(self, at: Recording) -> Sent | None:
        """The document that has the present words, if they were sent."""
        last = last_good(self.documents(at))
        return last if last and last.fingerprint == fingerprint_of(self.text(at)) else None

    def status(self, at: Recording) -> Status:
        """Completed once its readers have the present words."""
        sent = self.sent(at)
        return Status.TO_DO if not sent else Status.DONE if sent.ready_at else Status.WAITING


TERMS_TEXT = SharedText(
    "terms", TERMS, AudienceKind.REVIEWER, "the reviewer", terms_text, send_terms
)
BRIEFING_TEXT = SharedText(
    "briefing", BRIEFING, AudienceKind.PARTNER, "the partners", briefing_text, send_briefing
)
SHARED_TEXTS = (TERMS_TEXT, BRIEFING_TEXT)
