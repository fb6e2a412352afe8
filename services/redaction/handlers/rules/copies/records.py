"""Records what a copy hides: when it is approved or, for an earlier release's, at the upgrade."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace

from services.redaction.domain.copies.approved import ApprovedCopy, CopyContents
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.records import CaseRegister, Edition, Item, Review
from services.redaction.handlers.documents.case_files import SEARCHER, pass_over
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.labels import open_labels, with_labels
from services.redaction.handlers.documents.register.stored_register import (
    open_register,
    open_stored,
)
from services.redaction.handlers.documents.second_reading.decision_hashes import (
    is_as_approved,
    is_requesters_copy,
)
from services.redaction.handlers.documents.second_reading.kept_values import shows_unexplained_value
from services.redaction.handlers.rules.copies.closing import Closings, announce_closed
from services.redaction.handlers.rules.copies.older_selections import count_as_chosen
from services.redaction.handlers.rules.copies.stamps import stamp_case, stamp_documents
from services.redaction.handlers.rules.copies.today import CopyToday, DocumentToday, OpenedCase
from services.redaction.handlers.rules.passages.left_out_labels import add_new_labels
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
            record = _make_record(
                edition,
                _forget_questions(copy, unseen),
                case_record,
                for_requester=readers[audience],
                read_with=review.register_version,
            )
            uow.remove(ApprovedCopy, edition.id)
            uow.add(record if unseen else replace(record, document_stamp=stamp))

    if case.labeller.assigned != labels_before:
        # The copies must be built with the labels that were recorded.
        uow.save(with_labels(case_record, case.labeller, vault))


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

    Call it before a change to the case's marks, register or labels. Whatever this release would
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
            record = describe_older_copy(edition, case_record, opened, uow)
            if not uow.count(ApprovedCopy, id=edition.id):
                count_as_chosen(edition, record, opened, uow)
            uow.remove(ApprovedCopy, edition.id)
            uow.add(record)


@contextmanager
def record_older_copies_first(case: str, uow: UnitOfWork, vault: Vault | None) -> Iterator[None]:
    """Record an earlier release's copies before the block changes anything, if there is a vault.

    Nobody was warned of the copies that an upgrade closes, so the manager is told afterwards.
    """
    if vault is None:
        yield
        return
    # An upgrade from 0.4.0 or earlier sets ``rules_checked`` once it is through with the case.
    is_upgrading = not uow.count(CaseRegister, id=case, rules_checked=True)
    closings = Closings(case, uow) if is_upgrading else None
    record_older_copies(case, uow, vault)
    yield
    if closings and (closed := closings.list_ids()):
        announce_closed(case, len(closed), uow)


def describe_older_copy(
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
    document = DocumentToday(review, case, uow, before, is_older=earlier is None)
    copy = document.describe(item, {audience: for_requester})[audience]

    still_open = set(earlier.open_questions) if earlier else set()
    if case and copy.has_text:
        with pass_over(item):
            if shows_unexplained_value(edition, uow, case.vault, SEARCHER, case.register):
                # Up to release 0.3.0 a registered value could be kept without anybody's reason.
                still_open |= {
                    question.id for question in copy.questions if question.matches_register
                }
    record = _make_record(
        edition,
        _forget_questions(copy, still_open),
        case_record,
        for_requester=for_requester,
        read_with=review.register_version if copy.has_text else case_record.version,
    )
    if earlier:
        record = replace(
            record, open_questions=earlier.open_questions, failed_check=earlier.failed_check
        )
    if before or still_open or record.failed_check:
        return record
    # It is just what today's rules would make, so there is nothing to compare yet.
    stamps = stamp_documents(edition.case, [edition.document], uow)
    return replace(record, document_stamp=stamps[edition.document])


def note_failed_checks(
    case: str, failed: Mapping[str, ClosingReason], uow: UnitOfWork, vault: Vault
) -> set[str]:
    """Store what a worker's slow check found, by edition. Return the documents to reconcile."""
    record_older_copies(case, uow, vault)
    records = uow.find(ApprovedCopy, id=sorted(failed))
    for record in records:
        uow.save(replace(record, failed_check=str(failed[record.id]), document_stamp=""))
    return {record.document for record in records}


def _forget_questions(copy: CopyToday, ids: Collection[str]) -> CopyContents:
    """Return a copy's contents as if these questions had not been asked."""
    forgotten: set[str] = set()
    for question in copy.questions:
        if question.id in ids:
            forgotten.update(question.keys.values())
    asked = [key for key in copy.contents.questions if key not in forgotten]
    return replace(copy.contents, questions=asked)


def _make_record(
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
