"""Records what the copies of an earlier release hide, so that they can be compared.

This is done anew in every release, because each may ask other questions about the same copy.
"""

from dataclasses import replace

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.records import CaseRegister, Edition, Item, Review
from services.redaction.earlier_data.kept_values import shows_unexplained_value
from services.redaction.earlier_data.selections import count_as_chosen
from services.redaction.handlers.documents.case_files import SEARCHER, pass_over
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.register.stored_register import (
    open_stored,
)
from services.redaction.handlers.documents.second_reading.decision_hashes import (
    is_as_approved,
    is_requesters_copy,
)
from services.redaction.handlers.rules.copies.records import (
    forget_questions,
    make_record,
    open_case,
)
from services.redaction.handlers.rules.copies.stamps import stamp_documents
from services.redaction.handlers.rules.copies.today import DocumentToday, OpenedCase
from services.redaction.handlers.rules.passages.left_out_labels import add_new_labels
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.version import __version__


def list_unrecorded(case: str, uow: UnitOfWork) -> list[Edition]:
    """Return the live copies of a case that this release has not recorded."""
    recorded = {"case": case, "release": __version__}
    if uow.count(Edition, case=case, state=LIVE) <= uow.count(ApprovedCopy, **recorded):
        return []
    ids = uow.tally(ApprovedCopy, ("id",), **recorded)
    live = uow.find(Edition, case=case, state=LIVE, order_by="document")
    return [edition for edition in live if (edition.id,) not in ids]


def record_older_copies(
    case: str, uow: UnitOfWork, vault: Vault, document: str | None = None
) -> None:
    """Record the copies that an earlier release approved: all of a case, or those of a document.

    Call it before any change to the case's marks, register or labels. Whatever this release would
    ask about such a copy counts as asked, so that an upgrade alone raises no question.
    """
    editions = list_unrecorded(case, uow)
    if not editions:
        return
    case_record = uow.get(CaseRegister, case)
    opened = open_case(case_record, vault)
    if opened:
        add_new_labels(case, uow, vault)  # Later, its repeats would count as new questions.
    for edition in editions:
        if document in {None, edition.document}:
            record = _describe_older_copy(edition, case_record, opened, uow)
            if not uow.count(ApprovedCopy, id=edition.id):
                count_as_chosen(edition, record, opened, uow)
            uow.remove(ApprovedCopy, edition.id)
            uow.add(record)


def _describe_older_copy(
    edition: Edition, case_record: CaseRegister, case: OpenedCase | None, uow: UnitOfWork
) -> ApprovedCopy:
    """Return the record of a copy that an earlier release approved, as far as can be known."""
    review = uow.get(Review, edition.document)
    item = uow.get(Item, edition.item)
    audience = Audience.parse(edition.audience)
    earlier = next(iter(uow.find(ApprovedCopy, id=edition.id)), None)
    for_requester = earlier.for_requester if earlier else is_requesters_copy(edition, uow)
    # What people decided after the approval is not in the copy.
    before = None if is_as_approved(edition, uow) else edition.approved_at
    if case and earlier and earlier.register_version != case_record.version:
        # People were added, and the worker has not come to this copy. It does not hide them yet.
        case_record = replace(
            case_record, version=earlier.register_version, object=earlier.register_object
        )
        register = open_stored(case_record, case.vault, SEARCHER).register
        case = replace(case, register=register, register_version=case_record.version)
    if case:
        case = replace(case, labeller=Labeller(case.labeller.assigned))
    # A copy without a record is from a release in which nobody chose passages.
    document = DocumentToday(review, case, uow, before, with_choices=earlier is not None)
    copy = document.describe(item, {audience: for_requester})[audience]

    still_open = set(earlier.open_questions) if earlier else set()
    # Each release may find more repeats of what was taken back, and nobody chose to show those.
    still_open |= {
        question.id
        for question in copy.questions
        if question.is_taken_back and not question.is_answered
    }
    if case and copy.has_text:
        with pass_over(item):
            if shows_unexplained_value(edition, uow, case.vault, SEARCHER, case.register):
                # Up to release 0.3.0 a registered value could be kept without anybody's reason.
                still_open |= {
                    question.id for question in copy.questions if question.matches_register
                }
    record = make_record(
        edition,
        forget_questions(copy, still_open),
        case_record,
        for_requester=for_requester,
        read_with=review.register_version if copy.has_text else case_record.version,
    )
    if earlier:
        record = replace(
            record,
            open_questions=earlier.open_questions,
            failed_check=earlier.failed_check,
            pause=earlier.pause,
        )
    if before or still_open or record.failed_check:
        return record
    # It is just what today's rules would make, so there is nothing to compare yet.
    stamps = stamp_documents(edition.case, [edition.document], uow)
    return replace(record, document_stamp=stamps[edition.document])
