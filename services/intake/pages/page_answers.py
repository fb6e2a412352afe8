"""Answers the questions that other services' pages ask intake, in one process or over HTTP."""

from collections.abc import Collection, Iterable
from dataclasses import asdict, dataclass, replace
from typing import cast

from flask import Blueprint, Response, request

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import ClockCode, ClockView
from services.intake.domain.documents.accepted import Document, DocumentState
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.domain.requests.asking import RequestState
from services.intake.front import Front
from services.intake.handlers.case_records import holding
from services.intake.handlers.deadlines import clocks_of
from services.intake.handlers.documents.checking import NOT_SCANNED, PARTLY_SCANNED
from services.intake.handlers.documents.listing import ShownDocument, shown_documents
from services.intake.handlers.doubted_children import list_doubted_labels
from services.intake.handlers.requests.recipients import find_untold
from services.intake.pages.shown import file_size
from services.intake.people.handlers.directory import names_of
from services.intake.review.handlers import destruction
from services.intake.review.handlers.holds import describe_family_holds
from services.intake.review.handlers.local_review.reviewers import appointed
from services.intake.review.handlers.overview.board import ShownRequest, requests_of
from shared.contracts.inner_wire import RETURNS, SENDER, STANDING
from shared.domain.access.policy import Action, Target
from shared.domain.wrong_child import FileAccess
from shared.ports.case_holds import CaseStanding
from shared.ports.page_facts import ReceivedDocument, RequestRow, Returns
from shared.service import Service
from shared.web.access.guard import guarded
from shared.web.inner import answering, json_answer
from shared.web.pages.layout import uk_time

EXTENSION = "lockgate.page-answers"
_ANSWERS = {
    RequestState.OPEN: "Waiting",
    RequestState.ANSWERED: "Records received",
    RequestState.NIL: "Nil return signed",
    RequestState.CANCELLED: "Withdrawn",
}


@dataclass(frozen=True, slots=True)
class PageAnswers:
    """Intake's side of ``shared.ports.page_facts``."""

    front: Front

    def find_returns(self, case: str) -> Returns:
        """Return a case's requests and documents, oldest first, and its appointed reviewers.

        Nothing encrypted is opened but those reviewers' own names, and what tells which children
        a reopened duplicate left on the register.
        """
        desk = self.front.desk
        unfinished = tuple(state for state in UploadState if not state.is_final)
        with self.front.units() as uow:
            found = uow.get(Case, case)
            clocks = clocks_of(found, uow, desk)
            requests = requests_of(case, uow=uow, desk=desk)
            untold = find_untold([shown.request for shown in requests], uow)
            escalated = {record.about for record in holding("escalation", case, uow)}
            stored = uow.find(Document, case=case, order_by="accepted_at")
            documents = shown_documents(stored, uow, desk, file_names=False)
            arriving = uow.count(Upload, case=case, state=unfinished)
            appointees = {appointment.about for appointment in appointed(case, uow)}
            reviewers = names_of(appointees, uow=uow, vault=desk.vault) if appointees else {}
            doubted = list_doubted_labels(case, uow, desk)
            family_holds = describe_family_holds(case, uow)
        states = [shown.request.state for shown in requests]
        is_destroyed = found.state is CaseState.DESTROYED
        rows = [_describe_request(shown, untold, escalated) for shown in requests]
        received = [_describe_document(shown) for shown in documents]
        if is_destroyed:
            rows = [_end_request(row) if row.is_open else row for row in rows]
            received = [replace(row, status="Destroyed", is_readable=False) for row in received]
        return Returns(
            is_destroyed=is_destroyed,
            report_due_on=_find_report_day(clocks),
            reviewers=reviewers,
            doubted_labels=tuple(sorted(doubted)),
            family_holds=tuple(family_holds),
            asked=sum(state is not RequestState.CANCELLED for state in states),
            answered=sum(state.is_answer for state in states),
            arriving=arriving,
            requests=tuple(rows),
            documents=tuple(received),
        )

    def find_standing(self, case: str) -> CaseStanding:
        """Return what holds a case's destruction, and the days that its end must follow."""
        # The answer shows nothing that was typed, so it is not logged as a reading of forms.
        desk = replace(self.front.desk, vault=self.front.people.vault)
        with self.front.units() as uow:
            return destruction.find_standing(case, uow, desk)

    def find_sender(self, document: str) -> Target:
        """Return the case, agency and request that a document belongs to."""
        target = self.front.of_document({"document": document})
        return Target(case=target.case, agency=target.agency, request=target.request)


def get_answers(intake: Service) -> PageAnswers:
    """Return the answers of a built service, for the services that run in its process."""
    return cast(PageAnswers, intake.web.extensions[EXTENSION])


def make_blueprint(answers: PageAnswers) -> Blueprint:
    """Return the routes for services that run apart. Only a service's own token is answered."""
    api = Blueprint("page_answers", __name__)

    @api.get(RETURNS)
    @guarded(Action.SERVICE_CALL)
    @answering
    def returns() -> Response:
        return json_answer(asdict(answers.find_returns(request.args.get("case", ""))))

    @api.get(SENDER)
    @guarded(Action.SERVICE_CALL)
    @answering
    def sender() -> Response:
        target = answers.find_sender(request.args.get("document", ""))
        found = {"case": target.case, "agency": target.agency, "request": target.request}
        return json_answer(found)

    @api.get(STANDING)
    @guarded(Action.SERVICE_CALL)
    @answering
    def standing() -> Response:
        return json_answer(answers.find_standing(request.args.get("case", "")).to_json())

    return api


def _find_report_day(clocks: Iterable[ClockView]) -> str:
    for clock in clocks:
        if clock.code is ClockCode.C10 and clock.is_open and clock.due:
            return clock.due.due_on.isoformat()
    return ""


def _describe_request(
    shown: ShownRequest, untold: Collection[str], escalated: Collection[str]
) -> RequestRow:
    asked = shown.request
    due = shown.clock.headline
    if asked.state is RequestState.CANCELLED:
        due = "No longer due"
    elif asked.extended_to:
        due += " (date changed)"
    return RequestRow(
        id=asked.id,
        agency=shown.agency,
        answer="Nobody has been told" if asked.id in untold else _ANSWERS[asked.state],
        due=due,
        is_question=bool(asked.question),
        is_open=asked.state is RequestState.OPEN,
        is_late=shown.is_late,
        is_escalated=asked.id in escalated,
    )


def _end_request(row: RequestRow) -> RequestRow:
    return replace(row, answer="Not answered", due="No longer due", is_open=False, is_late=False)


def _describe_document(shown: ShownDocument) -> ReceivedDocument:
    document = shown.document
    is_in_use = document.state is DocumentState.ACCEPTED
    status = shown.stage_words
    if is_in_use and shown.progress and shown.progress.reason:
        status += f" ({shown.progress.reason.replace('-', ' ')})"
    return ReceivedDocument(
        id=document.id,
        called=shown.called,
        agency=shown.agency,
        request=document.request,
        received=uk_time(document.accepted_at),
        details=_list_details(document),
        status=status,
        closed_parts=_describe_closed_parts(shown),
        recipients=", ".join(shown.audiences) if is_in_use else "",
        is_readable=is_in_use and not shown.is_held,
    )


def _list_details(document: Document) -> str:
    details = [file_size(document.size)]
    if document.version > 1:
        details.append(f"version {document.version}")
    if document.duplicate_of:
        details.append("the same as an earlier file")
    if document.channel == "email":
        details.append("came by email")
    if NOT_SCANNED in document.findings:
        details.append("no antivirus check")
    elif PARTLY_SCANNED in document.findings:
        details.append("antivirus check may be incomplete")
    return ", ".join(details)


def _describe_closed_parts(shown: ShownDocument) -> str:
    sentences = []
    for twin in shown.twins:
        if not twin.part:
            continue
        if twin.access is FileAccess.CLOSED:
            sentences.append(f"File {twin.part} inside it is closed: it is about the wrong child.")
        else:
            sentences.append(
                f"File {twin.part} inside it is held until the manager closes or releases it."
            )
    return " ".join(sentences)
