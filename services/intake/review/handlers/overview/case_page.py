"""What the page of one case shows: its row of the board, its documents and its record."""

from dataclasses import dataclass
from datetime import date

from services.intake.domain.cases import Case
from services.intake.domain.deadlines.facts import ClockFact
from services.intake.domain.deadlines.standing import DueChange
from services.intake.domain.decision.decisions import Decision
from services.intake.domain.documents.accepted import (
    Document,
)
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.handlers.deadlines import open_reference
from services.intake.handlers.desk import Desk
from services.intake.handlers.documents.listing import ShownDocument, shown_documents
from services.intake.review.handlers.decision.decisions import current_decision
from services.intake.review.handlers.overview.board import (
    BoardRow,
    ShownRequest,
    board_row,
    requests_of,
)
from shared.ports.unit_of_work import UnitOfWork

DOCUMENTS = 50
_CACHED = 100


@dataclass(frozen=True, slots=True)
class CasePage:
    """Everything the case page shows. ``number`` is the page of documents, of ``pages``."""

    row: BoardRow
    requests: tuple[ShownRequest, ...]
    documents: tuple[ShownDocument, ...]
    number: int
    pages: int
    uploads: tuple[Upload, ...]
    facts: tuple[ClockFact, ...]
    moved: tuple[DueChange, ...]
    decision: Decision | None


def case_page(
    case_id: str, *, uow: UnitOfWork, desk: Desk, number: int = 1, file_names: bool = True
) -> CasePage:
    """Everything about one case that its page shows, with one page of its documents."""
    case = uow.get(Case, case_id)
    row = board_row(case, uow=uow, desk=desk)
    pages = max(1, -(-uow.count(Document, case=case_id) // DOCUMENTS))
    number = min(max(number, 1), pages)
    documents = uow.find(
        Document,
        case=case_id,
        order_by="accepted_at",
        limit=DOCUMENTS,
        skip=(number - 1) * DOCUMENTS,
    )
    pending = tuple(state for state in UploadState if not state.is_final)
    return CasePage(
        row=row,
        requests=requests_of(case_id, uow=uow, desk=desk),
        documents=shown_documents(documents, uow, desk, file_names=file_names),
        number=number,
        pages=pages,
        uploads=tuple(uow.find(Upload, case=case_id, state=pending, order_by="started_at")),
        facts=tuple(
            open_reference(one, desk)
            for one in uow.find(ClockFact, case=case_id, order_by="recorded_at")
        ),
        moved=tuple(uow.find(DueChange, case=case_id, order_by="changed_at")),
        decision=current_decision(case_id, uow),
    )


class CasePageCache:
    """Case pages, read again only when the database or the day has changed.

    An open page asks for its documents every few seconds. What is kept holds nothing that was
    sealed, and nothing that depends on who asks.
    """

    def __init__(self, desk: Desk) -> None:
        self._desk = desk
        self._kept: tuple[tuple[str, date] | None, dict[tuple[str, int], CasePage]] = None, {}

    def read(self, case: str, number: int, uow: UnitOfWork) -> CasePage:
        """The page, with everything that was committed before the call, without file names."""
        now = uow.as_of(), self._desk.today()
        then, pages = self._kept
        if not now[0] or now != then or len(pages) >= _CACHED:
            pages = {}
            self._kept = now, pages
        if (case, number) not in pages:
            page = case_page(case, uow=uow, desk=self._desk, number=number, file_names=False)
            pages[case, number] = page
        return pages[case, number]
