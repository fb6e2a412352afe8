"""A reviewer's question about a passage goes, in the manager's words, to the agency that wrote it.

The agency is told its own document and the original's page. It never gets the reviewer's name,
their words or the passage as redacted: beside the original, labels would say who everybody is.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from services.intake.domain.case_records import WrongFields
from services.intake.domain.deadlines.clocks import is_over
from services.intake.domain.documents.accepted import (
    OWN_RECORDS,
    Document,
    DocumentName,
    DocumentState,
    EditionNote,
    EditionState,
    ReleaseNote,
)
from services.intake.domain.documents.uploads import Upload
from services.intake.domain.messages import Message, MessageState, clean_text
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.handlers import text_checks
from services.intake.handlers.deadlines import is_held_question, open_case_record, timeline
from services.intake.handlers.desk import Desk
from services.intake.handlers.documents import uploads
from services.intake.handlers.documents.moves import find_present_agency
from services.intake.handlers.documents.naming import names_of
from services.intake.handlers.documents.withdrawal import file_name
from services.intake.handlers.requests import asking as requests
from services.intake.review.handlers.messages.from_readers import log_step
from services.intake.review.handlers.papers.word_files import Passage, word_file
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.domain.typed_text import REQUEST_LETTER
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.web.cited_passages import open_passage

UNDECIDED = (MessageState.OPEN, MessageState.STOPPED)
"""The states in which the manager is to pass a question on or decline it."""
_LABEL = re.compile(r"\[[^\[\]]*\]")


class QuestionStage(StrEnum):
    """How far a question to an agency is."""

    WITH_MANAGER = "with-manager"
    DECLINED = "declined"
    WITH_AGENCY = "with-agency"
    IN_REDACTION = "in-redaction"
    ANSWERED = "answered"


@dataclass(frozen=True, slots=True)
class QuestionProgress:
    """``answers`` are the documents that its asker can read, in their ``release``."""

    stage: QuestionStage
    request: AgencyRequest | None
    answers: Sequence[DocumentName]
    release: str


@dataclass(frozen=True, slots=True)
class AskedPlace:
    """Where an agency is to look: its file as it named it, and ``where`` in it, if known.

    A file that was brought in has neither, because its agency did not send it.
    """

    document: Document
    reference: str
    file_name: str
    where: str


def find_progress(messages: Sequence[Message], uow: UnitOfWork) -> dict[str, QuestionProgress]:
    """By id, for those of one case's messages that are questions to an agency."""
    asked = {one.id: one for one in messages if one.passage}
    if not asked:
        return {}
    case = messages[0].case
    made = uow.find(AgencyRequest, case=case, question=tuple(asked), order_by="issued_at")
    sent = uow.find(Document, request=[one.id for one in made], state=DocumentState.ACCEPTED)
    names = names_of([one.id for one in sent], uow)
    editions = uow.find(EditionNote, document=tuple(names), state=EditionState.PROVED)
    proved = {(one.document, one.audience) for one in editions}
    notes = uow.find(ReleaseNote, case=case, recalled_at=None, order_by="opened_at")
    releases = {(one.person, one.audience): one.id for one in notes}
    found = {}
    for key, message in asked.items():
        own = {one.id: one for one in made if one.question == key}
        documents = sorted(one.id for one in sent if one.request in own)
        answers = [names[one] for one in documents if (one, message.audience) in proved]
        standing = [one for one in own.values() if one.state is not RequestState.CANCELLED]
        stage = _find_stage(message, has_files=bool(documents))
        if not documents and any(is_held_question(one, uow) for one in standing):
            stage = QuestionStage.WITH_MANAGER
        found[key] = QuestionProgress(
            QuestionStage.ANSWERED if answers else stage,
            next(iter(standing), None),
            answers,
            releases.get((message.person, message.audience), ""),
        )
    return found


def _find_stage(message: Message, *, has_files: bool) -> QuestionStage:
    if message.state is MessageState.FORWARDED:
        return QuestionStage.IN_REDACTION if has_files else QuestionStage.WITH_AGENCY
    declined = message.state in {MessageState.ANSWERED, MessageState.CLOSED}
    return QuestionStage.DECLINED if declined else QuestionStage.WITH_MANAGER


def quote_passage(message: Message, uow: UnitOfWork, desk: Desk) -> str:
    """For the manager, the words asked about; empty once their copy is withdrawn or destroyed."""
    with ignore_destroyed_key():
        if message.sealed_passage:
            cited = open_passage(message.sealed_passage, message.case, message.document, desk.vault)
            stands = uow.count(EditionNote, id=cited.edition, state=EditionState.PROVED)
            return cited.words if stands else ""
    return ""


def find_place(message: Message, uow: UnitOfWork, desk: Desk) -> AskedPlace:
    """The place that a question is about, in terms that its agency knows."""
    document = uow.get(Document, message.document)
    reference = uow.get(DocumentName, document.id).reference
    if document.is_brought_in:
        return AskedPlace(document, reference, "", "")
    pages = message.citation.rpartition(", ")[2] if message.page else ""
    is_inside = ", file " in message.citation or document.file_type == "zip"
    where = " of ".join(filter(None, (pages, "a file inside it" * is_inside)))
    return AskedPlace(document, reference, file_name(document, desk), where)


def forward_question(
    message_id: str, untrusted: str, *, by: str, uow: UnitOfWork, desk: Desk
) -> AgencyRequest:
    """Ask the agency in these words, which pass the gate for typed text as any request's do.

    Raises WrongFields; Conflict ``question-settled``, ``question-outdated``, ``case-destroyed``.
    """
    message = uow.get(Message, message_id)
    open_case_record(message.case, uow)
    if not message.passage or message.state not in UNDECIDED:
        raise Conflict("question-settled", "This message is not waiting to be passed on.")
    place = find_place(message, uow, desk)
    if place.document.state is DocumentState.WITHDRAWN or is_over(timeline(message.case, uow)):
        said = "The document was withdrawn, or the case is over. Decline the question."
        raise Conflict("question-outdated", said)
    agency = find_present_agency(place.document, uow)
    if agency == OWN_RECORDS:
        said = "The document is one of the partnership's own records. Decline the question."
        raise Conflict("question-outdated", said)
    wording = clean_text("question", untrusted)
    if _LABEL.search(wording):
        said = "The agency does not know the labels. Reword the ones in square brackets"
        raise WrongFields({"question": said})
    where = f", {place.where}" if place.where else ""
    about = "your records" if place.document.is_brought_in else f"your document {place.reference}"
    asked = f"About {about}{where}:\n{wording}"
    uow.save(replace(message, state=MessageState.FORWARDED, sealed_answer=b"", marks=()))
    made = requests.issue_question(message, agency, asked, by=by, uow=uow, desk=desk)
    log_step("question-forwarded", message, by, desk, request=made.id)
    return made


def send_typed_answer(
    request_id: str, untrusted: str, *, by: str, uow: UnitOfWork, desk: Desk
) -> Upload:
    """Take an agency's answer in as a Word file, below the question as it was put; commits.

    Raises WrongFields; Conflict ``answer-not-awaited``, ``request-answered``, ``return-under-way``.
    """
    request = requests.open_request(request_id, uow)
    if not (
        request.question and text_checks.is_clear(REQUEST_LETTER, request.case, request.id, uow)
    ):
        raise Conflict("answer-not-awaited", "This request has no question to answer now.")
    answer = clean_text("answer", untrusted)
    if uow.count(Upload, request=request_id, state=requests.IN_THE_CHECKS):
        raise Conflict("return-under-way", "What you sent is still being checked. Wait for it.")
    asked = desk.open_text(request.case, requests.ASKED, request.sealed_asked)
    file = word_file([Passage("Answer to a question", answer), Passage("The question", asked)])
    new = uploads.NewUpload(request_id, "Answer.docx", len(file), new_id("key"))
    upload = uploads.start_upload(new, person=by, agency=request.agency, uow=uow, desk=desk)
    uow.commit()
    uploads.append(upload.id, 0, [file], uow=uow, desk=desk)
    return commit_with_retry(lambda: uploads.finish(upload.id, by=by, uow=uow, desk=desk), uow)
