"""What counts as chosen for a relative before any officer has chosen in a record.

That is what was approved or answered under an earlier release, and what officers chose on the same
page of another document. Nothing passes between a relative's copy and a subject access request.
"""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace

from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.passages.carried_choices import CutFile, carry_choices
from services.redaction.domain.passages.selection_records import Selection
from services.redaction.domain.passages.selections import (
    Choice,
    parse_choices,
    replace_choices,
    write_choices,
)
from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.records import UNDER_REVIEW, Item, Review
from services.redaction.handlers.approving.passages.relatives_record import (
    RecordFile,
    RelativesRecord,
)
from services.redaction.handlers.documents.selections import (
    find_selection,
    list_passages,
)
from shared.ports.unit_of_work import UnitOfWork


def add_first_choices(record: RelativesRecord) -> None:
    """Give a record that no officer has chosen in the choices that she starts from."""
    if record.selection.officers:
        return
    choices = [choice for file in record.files for choice in _carry_from_same_pages(record, file)]
    choices = replace_choices(choices, record.choices)
    record.use(replace(record.selection, choices=write_choices(choices)))


def _carry_from_same_pages(record: RelativesRecord, file: RecordFile) -> Iterator[Choice]:
    """Yield the choices from the first other document that has each of a file's pages."""
    with record.units() as uow:
        same_pages = defaultdict(list)
        for copy in uow.find(PageCopy, document=record.review.id, item=file.item.id, same=True):
            same_pages[copy.source_item].append(copy)
        sources = {
            item: selection
            for item in uow.find(Item, id=sorted(same_pages), state="read")
            if (selection := _find_submitted(record, item, uow))
        }
    pagination = Pagination(file.reading)
    done: set[int] = set()
    for source_item, selection in sources.items():
        choices = parse_choices(selection.choices)
        pages = {copy.page for copy in same_pages[source_item.id]} - done
        if not done and all(copy.identical for copy in same_pages[source_item.id]):
            yield from (c._replace(item=file.item.id) for c in choices if c.item == source_item.id)
            return
        done |= pages
        on_those_pages = [
            passage
            for passage in file.passages
            if pages.issuperset(pagination.number_at(block.start) for block in passage.blocks)
        ]
        reading = record.omissions.open_reading(source_item)
        source = CutFile(source_item.id, reading, list_passages(reading))
        target = CutFile(file.item.id, file.reading, file.passages)
        yield from carry_choices(source, choices, target, on_those_pages)


def _find_submitted(record: RelativesRecord, item: Item, uow: UnitOfWork) -> Selection | None:
    """Return what an officer has finished choosing for the same reader in a file's document."""
    review = uow.get(Review, item.document)
    if review.state not in UNDER_REVIEW or review.version != item.version:
        return None
    selection = find_selection(review, record.audience, uow, for_request=record.for_request)
    if selection and selection.is_sent_on:
        return selection
    return None
