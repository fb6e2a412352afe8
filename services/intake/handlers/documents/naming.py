"""Every document gets a short reference, such as H-03, which the other services learn."""

from collections.abc import Collection

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.documents.accepted import (
    OWN_RECORDS,
    Document,
    DocumentName,
    OwnDocument,
    SkippedReferences,
)
from services.intake.domain.drafts import SentDraft
from services.intake.domain.messages import Message
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.people.records import Agency
from shared.domain.document_names import OWN_RECORD, PURPOSES, REPORT
from shared.domain.languages import ENGLISH
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

BLOCK = 100
"""Numbers are reserved so many at a time. Every case has its first block without asking."""


def find_block_end(number: int) -> int:
    """The last number of the block that this one is in."""
    return max(1, -(-number // BLOCK)) * BLOCK


def name_document(document: Document, uow: UnitOfWork, vault: Vault) -> None:
    """Give it the next reference of its letter; a new version keeps that of the one before.

    A file that was moved to an agency with another letter gets a new reference.
    The number is first reserved through ``vault``, so that no restore repeats it.
    """
    own = uow.find(OwnDocument, id=document.id)
    before = uow.find(DocumentName, id=document.replaces) if document.replaces else []
    if own:
        purpose = own[0].purpose
    elif before and not document.is_brought_in:  # the agency's kind may have been corrected since
        purpose = before[0].purpose
    elif document.agency == OWN_RECORDS:
        purpose = OWN_RECORD
    else:
        purpose = uow.get(Agency, document.agency).kind.value
    letter = PURPOSES[purpose][0]
    if before and (own or before[0].letter == letter):
        number = before[0].number
    else:
        last = uow.find(
            DocumentName,
            case=document.case,
            letter=letter,
            order_by="number",
            descending=True,
            limit=1,
        )
        skipped = uow.find(SkippedReferences, id=document.case)
        number = max([0, *(one.number for one in last), *(one.number for one in skipped)]) + 1
    if number > BLOCK:
        vault.reserve_references(document.case, find_block_end(number))
    name = DocumentName(document.id, document.case, letter, number, purpose)
    uow.add(name)
    if own:
        _say_who_wrote(document, own[0], uow)
    audience = own[0].audience if own else _join_to_question(document, uow)
    uow.emit(
        "document.named",
        case=document.case,
        aggregate=f"{document.id}.name",
        body={
            "document": document.id,
            "reference": name.reference,
            "purpose": purpose,
            "audience": audience,
        },
    )
    for draft in uow.find(SentDraft, id=document.id) if own else ():
        if draft.language not in {None, ENGLISH}:
            body, named = {"document": draft.id, "language": draft.language}, f"{draft.id}.name"
            uow.emit("document.translated", case=draft.case, aggregate=named, body=body)
    if purpose == REPORT:
        announce_if_final(document.case, document.id, uow)


def announce_if_final(case: str, document: str, uow: UnitOfWork) -> None:
    """Tell redaction of a final report, once it is both handed in and named."""
    final = uow.count(CaseRecord, case=case, record_kind="draft", about=document, outcome="final")
    if final and uow.count(DocumentName, id=document):
        body = {"document": document}
        uow.emit("report.finished", case=case, aggregate=f"{document}.name", body=body)


def _join_to_question(document: Document, uow: UnitOfWork) -> str:
    """Say which reviewer's question it answers, if any; returns their audience, or nothing."""
    asked = [one.question for one in uow.find(AgencyRequest, id=document.request) if one.question]
    for one in uow.find(Message, id=asked):
        body = {"message": one.id, "person": one.person, "passage": one.passage}
        body["document"] = document.id
        uow.emit("question.answered", case=one.case, aggregate=f"{document.id}.answer", body=body)
        return one.audience
    return ""


def _say_who_wrote(document: Document, own: OwnDocument, uow: UnitOfWork) -> None:
    authors = {person for one in uow.find(SentDraft, id=own.id) for person in one.authors}
    people = sorted({document.person, *authors})
    body = {"document": own.id, "people": people, "audience": own.audience}
    uow.emit("document.written", case=own.case, aggregate=f"{own.id}.authors", body=body)


def names_of(documents: Collection[str], uow: UnitOfWork) -> dict[str, DocumentName]:
    """By id; a document of an earlier release has none for a minute after the upgrade."""
    return {one.id: one for one in uow.find(DocumentName, id=tuple(documents))}
