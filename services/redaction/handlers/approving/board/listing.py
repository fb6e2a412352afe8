"""A case's board: every document with its recipients and progress, and the filters on it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from services.redaction.domain.copies.file_titles import FileTitle
from services.redaction.domain.records import UNDER_REVIEW, Review, ReviewState
from services.redaction.handlers.approving.board.behind import has_documents_behind
from services.redaction.handlers.approving.board.work_queue import (
    STAGE_OF,
    Progress,
    Stage,
    Work,
    list_work,
    measure_progress,
)
from services.redaction.handlers.approving.needless_marks import (
    list_needless_marks,
    list_record_recipients,
)
from services.redaction.handlers.deciding.copies.file_titles import PURPOSE
from services.redaction.handlers.documents.recipients.choices import (
    PROFESSIONALS,
    CaseRecipients,
    sort_audiences,
)
from shared.domain.errors import Refused
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.web.titles import DocumentTitle

NOBODY = "nobody"
CHOSEN, LACKING, NOT_CHOSEN = "chosen", "lacking", "not-chosen"


@dataclass(frozen=True, slots=True)
class Row:
    """One document. ``typed`` is the title that an officer gave the first of its files."""

    work: Work
    progress: Progress
    title: DocumentTitle
    typed: str = ""

    @property
    def id(self) -> str:
        """The document's."""
        return self.work.review.id

    @property
    def called(self) -> str:
        """``H-03 Health return``; ``Document 3`` until intake has told its name."""
        if self.title.reference:
            return self.title.called
        number = self.work.review.number
        return f"Document {number}" if number else "A document withdrawn before it was read"

    @property
    def people(self) -> set[str]:
        """Those to whom it was given or, where its step was not given, who last opened it."""
        work = self.work
        opened = work.holder if work.stage in STAGE_OF.values() and not work.given_to else ""
        return {work.officer, work.second_reader, opened} - {""}


@dataclass(frozen=True, slots=True)
class Board:
    """``audiences`` can be chosen on the case; ``staff`` has the role of each redactor, by id."""

    rows: Sequence[Row]
    audiences: Sequence[str]
    staff: Mapping[str, str]
    has_documents_behind: bool


@dataclass(frozen=True, slots=True)
class BoardFilter:
    """Which documents to list; an empty field lets all through.

    ``recipient`` is ``chosen``, ``lacking`` or ``not-chosen``, a colon and an audience.
    """

    stage: str = ""
    sender: str = ""
    holder: str = ""
    recipient: str = ""
    words: str = ""

    def matches(self, row: Row, names: Mapping[str, str]) -> bool:
        """Whether a row passes. Words are sought in its titles, and in its ``names`` by id."""
        review, copies = row.work.review, row.work.copies
        how, _, whom = self.recipient.partition(":")
        is_chosen = whom in copies.wanted
        by_recipient = {
            "": True,
            CHOSEN: is_chosen,
            LACKING: is_chosen and whom not in copies.released,
            NOT_CHOSEN: not is_chosen and row.work.stage is not Stage.CLOSED,
        }
        said = (row.called, row.typed, names.get(row.id, ""), names.get(review.agency, ""))
        return (
            self.stage in {"", row.work.stage}
            and self.sender in {"", review.agency}
            and self.holder in {"", *(row.people or {NOBODY})}
            and by_recipient.get(how, False)
            and all(word in " ".join(said).casefold() for word in self.words.casefold().split())
        )


def load_board(case: str, units: UnitOfWorkFactory, vault: Vault, *, with_typed: bool) -> Board:
    """The board, in order of arrival. No document is opened.

    Typed titles are not checked yet, so ``with_typed`` is only for those who read the documents.
    """
    with units() as uow:
        reviews = uow.find(Review, case=case, order_by="number")
        recipients = CaseRecipients(case, uow)
        work = list_work(reviews, recipients, uow)
        open_reviews = [review for review in reviews if review.state is ReviewState.PROPOSED]
        needless = list_needless_marks(list_record_recipients(open_reviews, recipients), uow, vault)
        progress = measure_progress(reviews, uow, needless)
        is_behind = has_documents_behind(case, uow, vault)
        titles = uow.find(FileTitle, case=case, order_by="id", descending=True)
    current = {(one.id, one.version) for one in reviews if with_typed and one.state in UNDER_REVIEW}
    sealed = {one.document: one.sealed for one in titles if (one.document, one.version) in current}
    typed = _open_titles(case, sealed, vault)
    rows = [
        Row(one, progress[key], recipients.get_title(key), typed.get(key, ""))
        for one in work
        for key in [one.review.id]
    ]
    audiences = {*PROFESSIONALS, *(recipients.relatives or ())}
    audiences.update(whom for one in work for whom in one.copies.wanted)
    audiences.update("PUBLIC" for one in reviews if recipients.is_offered(one.id, "PUBLIC"))
    staff = {one.person: one.role for one in recipients.members if one.role in STAGE_OF}
    return Board(rows, sort_audiences(audiences), staff, is_behind)


def _open_titles(case: str, sealed: Mapping[str, bytes], vault: Vault) -> dict[str, str]:
    """None once the case's key is destroyed."""
    try:
        opened = vault.open_values(case, PURPOSE, list(sealed.values())) if sealed else []
    except Refused as error:
        if error.code != "case-key-destroyed":
            raise
        return {}
    return {key: one.decode() for key, one in zip(sealed, opened, strict=True)}
