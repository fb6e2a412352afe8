"""Two people's agreement to delete a wrong child's file, and storage's answer to it."""

from dataclasses import replace

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values, WrongFields
from services.intake.domain.documents.accepted import Document
from services.intake.domain.documents.uploads import Upload
from services.intake.domain.messages import Message
from services.intake.handlers.breaches import breaches
from services.intake.handlers.case_records import Kind, Recording, holding
from services.intake.handlers.desk import Desk
from services.intake.handlers.documents.twins import (
    DELETION_KIND,
    describe_closing,
    list_closed_documents,
)
from services.intake.handlers.documents.uploads import FILE_NAME
from services.intake.notices import send_notice
from shared.contracts.envelope import Event
from shared.domain.access.policy import Action, Role
from shared.ports.unit_of_work import UnitOfWork
from shared.sealed.sealed_text import ignore_destroyed_key


def find_deletion_state(document: str, at: Recording) -> str:
    """``kept``, ``proposed`` by one person, ``agreed`` by two, or ``deleted``."""
    if not _list_undeleted(document, at.uow):
        return "deleted"
    return ("kept", "proposed", "agreed")[len(_list_agreeing(document, at))]


def _list_undeleted(document: str, uow: UnitOfWork) -> list[str]:
    """Return the ids of a wrong child's file and of its agency's twins, if still stored."""
    closed = list_closed_documents(describe_closing(uow.get(Document, document)), uow)
    return [twin.id for twin in closed if not twin.deleted_at]


def _list_agreeing(document: str, at: Recording) -> list[str]:
    """Who gave the last answer and the one before it, as far back as they said to delete."""
    last = holding(DELETION_KIND, at.case, at.uow, about=document, outcome="yes")
    before = at.uow.find(CaseRecord, id=[one.replaces for one in last], outcome="yes")
    return [one.recorded_by for one in (*before, *last)]


def list_proposed_deletions(uow: UnitOfWork) -> list[CaseRecord]:
    """Return, of every case, the answers that wait for a second person."""
    last = uow.find(CaseRecord, record_kind=DELETION_KIND, outcome="yes", holds=True)
    return [
        answer for answer in last if not uow.count(CaseRecord, id=answer.replaces, outcome="yes")
    ]


def _list_options(at: Recording) -> tuple[tuple[str, str], ...]:
    return tuple(
        (one.document, f"The file of breach {one.number}")
        for one in breaches(at)
        if one.document
        and one.outcome
        and find_deletion_state(one.document, at) in {"kept", "proposed"}
    )


def _ask(at: Recording) -> tuple[Field, ...]:
    which, *others = DELETION.fields
    return (replace(which, options=_list_options(at)), *others)


def _check(values: Values, at: Recording) -> None:
    if values["delete"] == "yes" and at.by in _list_agreeing(values["document"], at):
        raise WrongFields(
            {"delete": "You have agreed to delete it. Another manager or partner must agree"}
        )


def _tell(record: CaseRecord, _values: Values, at: Recording) -> None:
    match _list_agreeing(record.about, at):
        case [first, second]:
            for document in _list_undeleted(record.about, at.uow):
                body = {"document": document, "first": first, "second": second}
                at.uow.emit("deletion.agreed", case=at.case, aggregate=document, body=body)
        case [_]:
            roles = (Role.MANAGER, Role.SIGNATORY)
            send_notice("deletion-proposed", at.case, record.id, at.uow, roles=roles)


def on_deletion_stopped(event: Event, uow: UnitOfWork) -> None:
    """``deletion.stopped``: the case is on hold, so two people must agree anew afterwards."""
    closing = describe_closing(uow.get(Document, event.body["document"]))
    documents = [twin.id for twin in list_closed_documents(closing, uow)]
    for record in holding(DELETION_KIND, event.case, uow, about=documents):
        uow.save(replace(record, holds=False))
        told = [record.recorded_by]
        send_notice(
            "deletion-stopped", event.case, record.id, uow, roles=[Role.MANAGER], people=told
        )


def on_document_deleted(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``document.deleted``: forget the file's name, and what readers quoted of it."""
    document = uow.get(Document, event.body["document"])
    with ignore_destroyed_key():
        name = desk.seal_text(event.case, FILE_NAME, "Deleted file")
        uow.save(replace(document, sealed_name=name, deleted_at=event.occurred_at))
        for upload in uow.find(Upload, id=document.upload):
            uow.save(replace(upload, sealed_name=name))
        for message in uow.find(Message, case=event.case, document=document.id):
            uow.save(replace(message, sealed_passage=""))


DELETION = Kind(
    DELETION_KIND,
    "Delete a wrong child\u2019s file",
    "When two managers or partners have said yes, the file and its redacted copies are deleted "
    "from live storage, however often its agency sent it. This cannot be undone. A legal hold "
    "stops it. Older backups still hold the file, as do packs and downloads that were made with "
    "it, and any email or ZIP that has it inside.",
    (
        Field("document", "Which file?", FieldType.CHOICE, "Choose the file"),
        Field(
            "delete",
            "Should it be deleted?",
            FieldType.CHOICE,
            "Choose whether to delete it",
            options=(("yes", "Yes, delete it"), ("no", "No, keep it closed")),
        ),
    ),
    stands="It is an agreement to delete. Answer again instead.",
    writes=Action.DESTRUCTION_CONFIRM,
    reads=Action.DECISION_SEE,
    button="Record my answer",
    done="Your answer has been recorded.",
    outcome="delete",
    asks=_ask,
    about=lambda values, _at: str(values["document"]),
    barred=lambda at: (
        "" if _list_options(at) else "No file can be deleted until its breach has an outcome."
    ),
    check=_check,
    then=_tell,
    shown_on="/breaches",
)
