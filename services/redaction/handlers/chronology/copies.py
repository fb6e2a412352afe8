"""The lines of a chronology for the audience of each proved edition: made, proved and sealed."""

from services.redaction.chronology.copies import Copy, copy_of, on_pages
from services.redaction.chronology.export import kept_in
from services.redaction.chronology.lines import read_lines, sort_lines
from services.redaction.domain.chronology_records import ChronologyCopy, ChronologyFile
from services.redaction.domain.records import CaseRegister, Edition, EditionState, Item
from services.redaction.editions.spreadsheets.table_edition import as_csv
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.approving.copies.edition_plans import wanted_for
from services.redaction.handlers.building.editions import Workshop, reserved_labels
from services.redaction.handlers.chronology.files import (
    ALL_LINES,
    MERGER,
    import_document,
    is_outdated,
)
from services.redaction.handlers.documents.register.stored_register import linked_part
from services.redaction.handlers.documents.reviews import edition_context, open_reading
from services.redaction.handlers.documents.second_reading.decision_hashes import (
    is_as_approved,
    is_requesters_copy,
)
from shared.contracts.envelope import Event
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.reader.released import released_pages

CHANGED, STOPPED = "decisions-changed", "verifier-found"
_NO_READER = frozenset({AudienceKind.OWN, AudienceKind.PUBLIC})


def on_chronology_requested(event: Event, _uow: UnitOfWork, *, workshop: Workshop) -> None:
    """Bring a document's rows and their copies up to date, each in a transaction of its own."""
    document = event.body["document"]
    import_document(document, event.body["request"], workshop)
    with workshop.units() as uow:
        files = {one.id: one for one in uow.find(ChronologyFile, document=document) if one.rows}
        editions = uow.find(Edition, item=tuple(files), state=EditionState.PROVED) if files else []
        waiting = [
            one
            for one in editions
            if all(is_outdated(it, files[one.item]) for it in uow.find(ChronologyCopy, id=one.id))
        ]
    for edition in waiting:
        if Audience.parse(edition.audience).kind not in _NO_READER:
            made = _copy(edition, workshop)
            with workshop.units() as uow:
                uow.remove(ChronologyCopy, made.id)
                uow.add(made)
                uow.commit()


def _copy(edition: Edition, workshop: Workshop) -> ChronologyCopy:
    units, vault, audience = workshop.units, workshop.vault, Audience.parse(edition.audience)
    with units() as uow:
        item, record = uow.get(Item, edition.item), uow.get(CaseRegister, edition.case)
        for_request = is_requesters_copy(edition, uow)
    reading = open_reading(item, vault, MERGER)
    # Before and after, so that what is read in between is what was approved.
    approved = _is_as_approved(edition, workshop)
    wanted = wanted_for(
        item, reading, audience, units, vault, MERGER, as_relative=True, for_request=for_request
    )
    if not approved or not _is_as_approved(edition, workshop):
        return ChronologyCopy(edition.id, edition.case, "", CHANGED)
    labeller = reserved_labels(edition.case, reading, wanted, units, vault)
    copy = copy_of(reading, read_lines(reading), wanted, labeller)
    order = sort_lines(copy.lines) or range(len(copy.lines))
    rows = [copy.lines[at].cells for at in order]
    kept = kept_in(rows, [copy.kept.get(str(at), ()) for at in order])
    content, withheld = as_csv(rows), pipeline.withheld_words(reading, wanted, labeller)
    for register in filter(None, (wanted.register, linked_part(record, wanted.register, audience))):
        more = (None, withheld) if withheld else ()
        if not workshop.prove("chronology.csv", content, register, audience, kept, *more).clean:
            return ChronologyCopy(edition.id, edition.case, "", STOPPED)
    if not pipeline.is_paged(reading, wanted):
        copy = _on_its_pages(copy, edition, workshop)
    sealed = vault.seal(
        f"{edition.id}{ALL_LINES}", edition_context(edition), [copy.to_bytes()], MERGER
    )
    return ChronologyCopy(edition.id, edition.case, sealed.object, "")


def _is_as_approved(edition: Edition, workshop: Workshop) -> bool:
    with workshop.units() as uow:
        return is_as_approved(edition, uow)


def _on_its_pages(copy: Copy, edition: Edition, workshop: Workshop) -> Copy:
    source = workshop.vault.open(edition.object, edition_context(edition), MERGER)
    pages = released_pages(workshop.sandbox, source, edition.file_type, 1)
    return on_pages(copy, (page.text for page in pages))
