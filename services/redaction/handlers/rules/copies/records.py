"""Records what a copy hides when it is approved."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from services.redaction.domain.copies.approved import ApprovedCopy, CopyContents
from services.redaction.domain.records import CaseRegister, Edition, Item, Review
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.labels import open_labels, with_labels
from services.redaction.handlers.documents.register.stored_register import (
    open_register,
)
from services.redaction.handlers.documents.second_reading.decision_hashes import (
    is_requesters_copy,
)
from services.redaction.handlers.rules.copies.stamps import stamp_case, stamp_documents
from services.redaction.handlers.rules.copies.today import CopyToday, DocumentToday, OpenedCase
from shared.domain.copies.audience import Audience
from shared.domain.copies.closing_reasons import ClosingReason
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.version import __version__


def open_case(record: CaseRegister, vault: Vault | None) -> OpenedCase | None:
    """Return a case's register, salt and labels; None without the vault or the case's key."""
    if vault is None:
        return None
    with ignore_destroyed_key():
        stored = open_register(record, vault, SEARCHER)
        labeller = open_labels(record, vault)
        return OpenedCase(vault, stored.register, stored.version, stored.salt, labeller)
    return None


def record_approved_copies(
    review: Review,
    editions: Sequence[Edition],
    asked: Mapping[str, Collection[str]],
    uow: UnitOfWork,
    vault: Vault,
) -> None:
    """Record what these editions hide. They were approved just now.

    ``asked`` has, by audience, the ids of the questions that the second reader was shown.
    """
    case_record = uow.get(CaseRegister, review.case)
    case = open_case(case_record, vault)
    if case is None or not editions:
        return
    labels_before = dict(case.labeller.assigned)
    document = DocumentToday(review, case, uow)
    stamp = stamp_documents(review.case, [review.id], uow)[review.id]

    by_item = defaultdict(list)
    for edition in editions:
        by_item[edition.item].append(edition)
    for item_id, own_editions in by_item.items():
        readers = {
            Audience.parse(edition.audience): is_requesters_copy(edition, uow)
            for edition in own_editions
        }
        copies = document.describe(uow.get(Item, item_id), readers)
        for edition in own_editions:
            audience = Audience.parse(edition.audience)
            copy = copies[audience]
            # A question may have arisen between the second reader's look and the approval.
            to_answer = {question.id for question in copy.questions if not question.is_hint}
            unseen = to_answer - set(asked[edition.audience])
            record = make_record(
                edition,
                forget_questions(copy, unseen),
                case_record,
                for_requester=readers[audience],
                read_with=review.register_version,
            )
            uow.remove(ApprovedCopy, edition.id)
            # Without a stamp it is compared at once, which may close or pause it.
            is_in_doubt = bool(unseen) or copy.has_unasked
            uow.add(record if is_in_doubt else replace(record, document_stamp=stamp))

    if case.labeller.assigned != labels_before:
        # The copies must be built with the labels that were recorded.
        uow.save(with_labels(case_record, case.labeller, vault))


def note_failed_checks(failed: Mapping[str, ClosingReason], uow: UnitOfWork) -> set[str]:
    """Store what a worker's slow check found, by edition. Return the documents to reconcile."""
    records = uow.find(ApprovedCopy, id=sorted(failed))
    for record in records:
        uow.save(replace(record, failed_check=str(failed[record.id]), document_stamp=""))
    return {record.document for record in records}


def forget_questions(copy: CopyToday, ids: Collection[str]) -> CopyContents:
    """Return a copy's contents as if these questions had not been asked."""
    forgotten: set[str] = set()
    for question in copy.questions:
        if question.id in ids:
            forgotten.update(question.keys.values())
    asked = [key for key in copy.contents.questions if key not in forgotten]
    return replace(copy.contents, questions=asked)


def make_record(
    edition: Edition,
    contents: CopyContents,
    case_record: CaseRegister,
    *,
    for_requester: bool,
    read_with: int,
) -> ApprovedCopy:
    """Return a record without a stamp of its document, so that it is due to be compared."""
    return ApprovedCopy(
        id=edition.id,
        case=edition.case,
        document=edition.document,
        contents=contents.to_bytes(),
        for_requester=for_requester,
        release=__version__,
        register_version=case_record.version,
        register_object=case_record.object,
        read_with=read_with,
        case_stamp=stamp_case(case_record),
        document_stamp="",
    )
