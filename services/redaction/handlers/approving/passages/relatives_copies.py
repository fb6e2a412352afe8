"""What a relative's live copies show, for those who choose her passages."""

from collections.abc import Iterator, Sequence
from functools import cache, partial

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.copies.approved import ApprovedCopy, CopyContents, Shows
from services.redaction.domain.passages.selections import (
    EVERYTHING,
    SHOWN,
    Choice,
    list_pieces,
    write_choices,
)
from services.redaction.domain.passages.taking_back import (
    list_approved,
    list_still_approved,
    list_taken_back,
)
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import Edition, Item
from services.redaction.engine.passages.repeated_sentences import (
    SentenceIndex,
    hash_both_ways,
    hash_openings,
)
from services.redaction.handlers.approving.passages.relatives_record import RelativesRecord
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.case_files import open_text, pass_over
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.reviews import name_documents
from services.redaction.handlers.rules.passages.left_out import list_labels
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_OPENINGS: Cache[bytes] = Cache(None, 15 * MINUTE, 32 << 20, len)
"""By file. Without them, each key that an officer presses would open all a relative's files."""


def _list_live_copies(
    editions: Sequence[Edition], uow: UnitOfWork
) -> Iterator[tuple[Edition, Covered]]:
    """Yield each of some live editions with the ranges of which it shows nothing."""
    by_id = {edition.id: edition for edition in editions}
    for copy in uow.find(ApprovedCopy, id=sorted(by_id)):
        replaced = CopyContents.from_bytes(copy.contents).replaced
        gone = [(place.start, place.end) for place in replaced if place.shows == Shows.NOTHING]
        yield by_id[copy.id], Covered(gone)


def gather_approved(record: RelativesRecord, uow: UnitOfWork) -> tuple[str, ...]:
    """Return ``Selection.approved`` for a record, as it is before a change closes her copy."""
    review = record.review
    editions = uow.find(Edition, document=review.id, audience=str(record.audience), state=LIVE)
    shown = [
        Choice(edition.item, start, end, SHOWN)
        for edition, gone in _list_live_copies(editions, uow)
        for start, end in gone.list_gaps(*EVERYTHING)
    ]
    if record.for_request:
        as_relative = record.omissions.find_selection(record.audience, for_request=False)
        shown += list_still_approved(as_relative) if as_relative else []
    return write_choices(list_approved(record.selection, also=shown))


def has_live_copy(record: RelativesRecord) -> bool:
    """Return whether a copy of this record is approved for her, and not closed."""
    audience = str(record.audience)
    with record.units() as uow:
        return bool(uow.count(Edition, document=record.review.id, audience=audience, state=LIVE))


def name_copies_showing(record: RelativesRecord, places: Sequence[Choice]) -> list[str]:
    """Return the names of the documents in which she can read a sentence of these places."""
    case, vault = record.review.case, record.vault
    with record.units() as uow:
        editions = uow.find(Edition, case=case, audience=str(record.audience), state=LIVE)
        if not editions or not places:
            return []
        salt = open_salt(case, uow, vault)
        sought = _index_places(record, places, salt, uow)
        if sought.is_empty:
            return []
        items = {
            item.id: item
            for item in uow.find(Item, id=[edition.item for edition in editions])
            if _may_repeat(item, sought, salt, vault)
        }

        documents: set[str] = set()
        candidates = [edition for edition in editions if edition.item in items]
        for edition, gone in _list_live_copies(candidates, uow):
            text = open_text(items[edition.item], vault)
            repeats = [(found.start, found.end) for found in sought.find_repeats(text)]
            if list_pieces(text, repeats, gone):
                documents.add(edition.document)
        names = name_documents(case, uow)
    return sorted(names[document] for document in documents)


def _may_repeat(item: Item, sought: SentenceIndex, salt: bytes, vault: Vault) -> bool:
    """Return whether a file is worth searching. One that is damaged or destroyed is not."""

    def get_openings(size: int) -> bytes:
        key = (item.id, item.reading, salt, size)
        return _OPENINGS.get(key, lambda: hash_openings(read_text(), salt, size))

    read_text = cache(partial(open_text, item, vault))
    with pass_over(item):
        return sought.may_be_in(get_openings)
    return False


def _index_places(
    record: RelativesRecord, places: Sequence[Choice], salt: bytes, uow: UnitOfWork
) -> SentenceIndex:
    case, vault = record.review.case, record.vault
    entries: set[bytes] = set()
    for file in record.files:
        text = file.reading.text
        # A picture's place lies beyond the text.
        ranges = [(p.start, p.end) for p in places if p.item == file.item.id and p.end <= len(text)]
        if ranges:
            marks = find_proposals(file.item, uow)
            labels = list_labels(case, text, marks, record.register, uow, vault)
            entries.update(*hash_both_ways(text, ranges, salt, labels))
            taken_back = list_taken_back(record.selection, file.item.id)
            taken = Covered((choice.start, choice.end) for choice in taken_back)
            pieces = [piece for place in ranges for piece in taken.list_within(*place)]
            entries.update(*hash_both_ways(text, pieces, salt, labels, is_taken_back=True))
    return SentenceIndex({record.review.id: b"".join(entries)}, salt, fewest_words=1)
