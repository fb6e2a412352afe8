"""Gives the documents of earlier releases their names, and closes their twins."""

from dataclasses import replace

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.documents.accepted import (
    Document,
    DocumentName,
    WithdrawReason,
)
from services.intake.handlers.case_records import holding
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.handlers.documents.naming import name_document
from services.intake.handlers.documents.twins import (
    DELETION_KIND,
    decide_access,
    describe_closing,
    list_closed_documents,
)
from shared.domain.wrong_child import FileAccess, WrongFile
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.service import run_for_each


def close_older_twins(units: UnitOfWorkFactory, desk: Desk) -> None:
    """Close the twins of the files that releases up to 0.5.0 withdrew as the wrong child's.

    Those kept no ``WrongFile``. Each file's breach is on record already, so no clock starts.
    """
    with units() as uow:
        withdrawn = uow.find(Document, withdraw_reason=str(WithdrawReason.WRONG_CHILD))
        closed = uow.tally(WrongFile, ("id",), access=FileAccess.CLOSED)
    closings = {closing.id: closing for closing in map(describe_closing, withdrawn)}

    def close(closing: WrongFile) -> None:
        with units() as uow:
            _close_older(closing, uow, desk)
            uow.commit()

    run_for_each([closing for closing in closings.values() if (closing.id,) not in closed], close)


def _close_older(closing: WrongFile, uow: UnitOfWork, desk: Desk) -> None:
    if uow.count(WrongFile, id=closing.id, access=FileAccess.CLOSED):
        return  # Another process was quicker.
    if uow.get(Case, closing.case).state is CaseState.DESTROYED:
        uow.add(closing)  # Nothing can be opened there, and nobody is to be told.
        return
    if decide_access(closing, SERVICE, uow, desk):
        # Any agreement to delete the file did not cover these twins, so it must be given anew.
        for document in list_closed_documents(closing, uow):
            for record in holding(DELETION_KIND, closing.case, uow, about=document.id):
                uow.save(replace(record, holds=False))


def name_the_rest(units: UnitOfWorkFactory, vault: Vault) -> None:
    """Name the documents that an earlier release accepted, a case at a time."""
    with units() as uow:
        if uow.count(Document) == uow.count(DocumentName):
            return
        names_by_case = uow.tally(DocumentName, ("case",))
        documents_by_case = uow.tally(Document, ("case",))
    with_unnamed = [
        case
        for (case,), document_count in documents_by_case.items()
        if document_count > names_by_case.get((case,), 0)
    ]

    def name_documents(case: str) -> None:
        with units() as uow:
            named = {name.id for name in uow.find(DocumentName, case=case)}
            for document in uow.find(Document, case=case, order_by="accepted_at"):
                if document.id not in named:
                    name_document(document, uow, vault)
            uow.commit()

    run_for_each(with_unnamed, name_documents)
