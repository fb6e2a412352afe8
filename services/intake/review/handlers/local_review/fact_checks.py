"""Agencies check the facts in a draft. They get the edition proved for the partners, or nothing."""

from dataclasses import dataclass
from datetime import date

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.documents.accepted import EditionFile, EditionNote, EditionState
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.handlers.case_records import Recording, cleared, holding, values_of
from services.intake.handlers.deadlines import timeline
from services.intake.people.records import Agency
from services.intake.review.handlers.holds import require_no_hold
from services.intake.review.handlers.local_review.report_drafts import standing_draft
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import sender_of
from shared.domain.errors import Invalid
from shared.ports.source import Source
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, ObjectContext
from shared.sealed.edition_pictures import is_paper_picture

ASKED, COMMENT = "fact-check", "draft-comment"
CONFIRMED, ANSWER = "draft-confirmed", "comment-answer"
AUDIENCE = AudienceKind.PARTNER.value


@dataclass(frozen=True, slots=True)
class FactCheck:
    """What the manager asked last. ``files`` are empty once the draft may not be read."""

    draft: str
    due_on: date
    requests: tuple[str, ...]
    document: str
    files: list[EditionFile]


@dataclass(frozen=True, slots=True)
class Reply:
    """What one agency has said about the draft that it was asked to check."""

    request: str
    agency: str
    comments: int
    confirmed: bool


def files_of(document: str, uow: UnitOfWork) -> list[EditionFile]:
    """The proved editions of a document that agencies may be given, with its pictures last."""
    notes = uow.find(EditionNote, document=document, audience=AUDIENCE, state=EditionState.PROVED)
    files = uow.find(EditionFile, id=[note.id for note in notes], order_by="id")
    return sorted(files, key=lambda file: is_paper_picture(file.object))


def fact_check(at: Recording) -> FactCheck | None:
    """The check of the case; on a request, only if that agency is asked."""
    records = holding(ASKED, at.case, at.uow)[-1:]
    if not records or at.uow.get(Case, at.case).state is CaseState.DESTROYED:
        return None
    [values] = values_of(records, at.desk)
    asked = at.uow.find(AgencyRequest, id=values["agencies"], order_by="issued_at")
    requests = tuple(one.id for one in asked if one.state is not RequestState.CANCELLED)
    if at.request and at.request not in requests:
        return None
    number, document = standing_draft(at.case, at.uow)
    over = number != values["draft"] or timeline(at.case, at.uow).fact(FactKind.CASE_CLOSED)
    files = [] if over else files_of(document, at.uow)
    return FactCheck(values["draft"], date.fromisoformat(values["by"]), requests, document, files)


def open_draft(number: int, at: Recording) -> tuple[EditionFile, Source]:
    """One file of the draft; the opening is on the log. Raises Invalid ``draft-missing``."""
    check = fact_check(at)
    if check is None or not 0 < number <= len(check.files):
        raise Invalid("draft-missing", "There is no draft for your agency to check now.")
    file = check.files[number - 1]
    require_no_hold(at.case, AUDIENCE, at.uow, [file.id])
    context = ObjectContext(at.case, check.document, file.version, "edition", AUDIENCE)
    at.uow.commit()
    return file, at.desk.vault.open(file.object, context, Actor(at.by, "fact-check"))


def agency_called(request: str, at: Recording) -> str:
    """Its name; for the reviewer its kind, as in their bundle, since a name could tell where."""
    agency = at.uow.get(Agency, at.uow.get(AgencyRequest, request).agency)
    return agency.name if at.reads_unchecked or at.request else sender_of(agency.kind)


def replies(check: FactCheck, at: Recording) -> list[Reply]:
    """One for each agency that is asked; on a request, its own."""
    comments, confirmed = (
        [one.about for one in holding(kind, at.case, at.uow, outcome=check.draft)]
        for kind in (COMMENT, CONFIRMED)
    )
    return [
        Reply(one, agency_called(one, at), comments.count(one), one in confirmed)
        for one in check.requests
        if at.request in {"", one}
    ]


def waiting_comments(case: str, uow: UnitOfWork) -> list[CaseRecord]:
    """The comments on any draft that have no answer which their agency can read."""
    answered = {one.about for one in holding(ANSWER, case, uow) if cleared(one, AUDIENCE, uow)}
    return [one for one in holding(COMMENT, case, uow) if one.id not in answered]
