"""Every record of intake's cases, requests, uploads, documents, decisions and clocks."""

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, ProclaimedHoliday, Threshold, YearCount
from services.intake.domain.deadlines.facts import ClockFact
from services.intake.domain.deadlines.standing import DueChange, Standing
from services.intake.domain.deadlines.timings import Timing
from services.intake.domain.decision.decisions import (
    Appointment,
    CaseSeat,
    Decision,
    DecisionVersion,
    Signature,
)
from services.intake.domain.decision.signed_texts import DecisionDraft, PanelCopy, TextMarks
from services.intake.domain.dispatch import Dispatch
from services.intake.domain.documents.accepted import (
    DeliveryNote,
    Document,
    DocumentName,
    DocumentProgress,
    EditionFile,
    EditionNote,
    NeedNote,
    OwnDocument,
    PauseNote,
    Receipt,
    ReleaseNote,
    SkippedReferences,
    TwinNote,
)
from services.intake.domain.documents.uploads import Upload, UploadPart
from services.intake.domain.drafts import AuthorListNote, Draft, SentDraft
from services.intake.domain.messages import Message
from services.intake.domain.national import LinkedCase, PoolReviewer
from services.intake.domain.publication import Publication
from services.intake.domain.register_people import RegisterNote
from services.intake.domain.requests.asking import (
    AgencyRequest,
    Extension,
    NilReturn,
    RequestDetails,
    RequestEmail,
)
from services.intake.domain.second_answers import AwaitedAnswer
from services.intake.domain.text_checks import SecretsNote, TextCheck
from shared.domain.wrong_child import WrongFile
from shared.ports.records import Record
from shared.records import chronologies

RECORDS: tuple[Record, ...] = (
    Record(
        Case,
        "case",
        unique=(("reference",), ("opened_by", "idempotency_key")),
        indexed=(("urgent_on", "reference"), ("state", "reckoned_on")),
    ),
    Record(YearCount, "year_count"),
    *chronologies.RECORDS,
    Record(Threshold, "threshold", indexed=(("case",),)),
    Record(ProclaimedHoliday, "proclaimed_holiday", unique=(("on",),)),
    Record(ClockFact, "clock_fact", indexed=(("case",),)),
    Record(Standing, "standing", indexed=(("case",),)),
    Record(Timing, "timing", indexed=(("case",),)),
    Record(DueChange, "due_change", indexed=(("case",), ("clock",))),
    Record(AgencyRequest, "request", indexed=(("case",), ("agency",))),
    Record(RequestDetails, "request_details", indexed=(("case",),)),
    Record(RegisterNote, "register_note"),
    Record(Extension, "extension", indexed=(("request",),)),
    Record(NilReturn, "nil_return", indexed=(("request",), ("case",))),
    Record(
        Upload,
        "upload",
        unique=(("agency", "idempotency_key"),),
        indexed=(("request",), ("case",), ("state",)),
    ),
    Record(UploadPart, "upload_part", indexed=(("upload",),)),
    Record(
        Document,
        "document",
        unique=(("upload",),),
        indexed=(("case", "state"), ("request",), ("case", "sha256"), ("replaces",)),
    ),
    Record(DocumentName, "document_name", indexed=(("case", "letter"),)),
    Record(SkippedReferences, "skipped_references"),
    Record(OwnDocument, "own_document", indexed=(("case",),)),
    Record(Draft, "draft", unique=(("case", "part", "aside"),)),
    Record(SentDraft, "sent_draft", indexed=(("case",),)),
    Record(AuthorListNote, "author_list_note", indexed=(("case",),)),
    Record(
        CaseRecord, "case_record", indexed=(("case", "record_kind"), ("record_kind", "reminded"))
    ),
    Record(Receipt, "receipt", indexed=(("case",), ("about",))),
    Record(
        DocumentProgress, "document_progress", indexed=(("case", "stage", "wanted", "to_choose"),)
    ),
    Record(NeedNote, "need_note", indexed=(("case",),)),
    Record(WrongFile, "wrong_file", indexed=(("case",),)),
    Record(TwinNote, "twin_note", indexed=(("case",), ("document",))),
    Record(PauseNote, "pause_note", indexed=(("case",),)),
    Record(EditionNote, "edition_note", indexed=(("case",), ("document",))),
    Record(EditionFile, "edition_file"),
    Record(ReleaseNote, "release_note", indexed=(("case",),)),
    Record(RequestEmail, "request_email", indexed=(("request",),)),
    Record(DeliveryNote, "delivery_note", indexed=(("case",),)),
    Record(AwaitedAnswer, "awaited_answer", indexed=(("case",),)),
    Record(Decision, "decision", indexed=(("case",),)),
    Record(DecisionVersion, "decision_version", indexed=(("decision",),)),
    Record(Signature, "signature", indexed=(("decision",), ("case",))),
    Record(Appointment, "appointment", indexed=(("case",), ("person",))),
    Record(CaseSeat, "case_seat", indexed=(("case",),)),
    Record(DecisionDraft, "decision_draft"),
    Record(TextMarks, "text_marks"),
    Record(Message, "message", indexed=(("case", "state"), ("person",))),
    Record(PanelCopy, "panel_copy"),
    Record(Publication, "publication", unique=(("number",),)),
    Record(Dispatch, "dispatch", indexed=(("case",), ("about",))),
    Record(TextCheck, "text_check", indexed=(("case",), ("record",))),
    Record(SecretsNote, "secrets_note"),
    Record(LinkedCase, "linked_case", unique=(("review", "case"),), indexed=(("case",),)),
    Record(PoolReviewer, "pool_reviewer"),
)
