"""The guessed words by which a recipient's search finds a page: only of writing that they see."""

from collections.abc import Callable, Sequence

from services.redaction.domain.copies.boxes import find_moved_marks
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Page, Reading
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.reading.recognised import Range, list_guesses, overlaps
from services.redaction.domain.records import CaseRegister, Item, Proposal, Region
from services.redaction.domain.withholding.withheld import is_everything
from services.redaction.editions.pages.drawing.pixels import Region as Box
from services.redaction.editions.spreadsheets.table_edition import as_csv
from services.redaction.editions.withheld import with_covers
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.documents.register.stored_register import linked_part
from services.redaction.proof.report import Report
from shared.observe.log import logger
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed.edition_guesses import NOTES, seal_guesses

_SEALER = Actor("redaction", "build-edition")
_GAP = " | "  # no phrase is found across it


def keep_searchable_guesses(
    edition_object: str,
    item: Item,
    reading: Reading,
    wanted: pipeline.Wanted,
    prove: Callable[..., Report],
    units: UnitOfWorkFactory,
    vault: Vault,
) -> None:
    """Seal an edition's guessed words beside it, and the notes that a search is to pass over."""
    if is_everything(wanted.withheld):
        return
    pages = _prove_guesses(item, reading, wanted, prove, units)
    if notes := {reading.text[start:end] for start, end in list_notes(reading)} - {"]"}:
        pages[NOTES] = "\n".join(sorted(" ".join(one.split()) for one in notes))
    if pages:
        seal_guesses(item.case, edition_object, pages, vault, _SEALER)


def _prove_guesses(
    item: Item,
    reading: Reading,
    wanted: pipeline.Wanted,
    prove: Callable[..., Report],
    units: UnitOfWorkFactory,
) -> dict[int, str]:
    """By page, the guessed words; none if the verifier finds anything in them."""
    if not list_guesses(reading):
        return {}
    with units() as uow:
        marks, boxes = uow.find(Proposal, item=item.id), uow.find(Region, item=item.id)
        record = uow.get(CaseRegister, item.case)
    registered = [(one.start, one.end) for one in marks if one.entry or one.candidates]
    pages = list_visible_guesses(
        reading, wanted, [*registered, *find_moved_marks(boxes, marks).values()]
    )
    if not pages:
        return {}
    content = as_csv([[words] for words in pages.values()])
    withheld = pipeline.withheld_words(reading, wanted, Labeller())
    for register in (wanted.register, linked_part(record, wanted.register, wanted.audience)):
        more = (None, withheld) if withheld else ()
        if register and not prove("words.csv", content, register, wanted.audience, (), *more).clean:
            logger().warning("guesses-not-searchable", document=item.document)
            return {}
    return pages


def list_visible_guesses(
    reading: Reading, wanted: pipeline.Wanted, left_out: Sequence[Range]
) -> dict[int, str]:
    """By page, the guessed words but those replaced, withheld, covered or ``left_out``."""
    written = pipeline.written(reading, wanted, Labeller())
    gone = Covered([*left_out, *((one.start, one.end) for one in written)])
    guesses, boxes = (
        list_guesses(reading),
        with_covers(reading, wanted.withheld, wanted.regions, wanted.chosen_pictures),
    )
    pages = {
        page.number: _join_words(reading.text, _list_visible(page, guesses, gone, boxes))
        for page in reading.pages
        if overlaps(guesses, page.start, page.end)
    }
    return {number: words for number, words in pages.items() if any(map(str.isalnum, words))}


def _list_visible(
    page: Page, guesses: Sequence[Range], gone: Covered, boxes: Sequence[Box]
) -> list[Range]:
    """Not a word that a box touches, or whose middle lies under the cover of another word."""
    drawn = [box for box in boxes if box.page == page.number]
    covered = [word for word in page.words if gone.touches(word.start, word.end)]
    return sorted(
        (word.start, word.end)
        for word in page.words
        for x, y in [((word.x0 + word.x1) / 2, (word.y0 + word.y1) / 2)]
        if overlaps(guesses, word.start, word.end)
        and not any(box.meets(word) for box in drawn)
        and not any(one.x0 <= x <= one.x1 and one.y0 <= y <= one.y1 for one in covered)
    )


def _join_words(text: str, places: Sequence[Range]) -> str:
    parts, at = [], 0
    for start, end in places:
        parts += [_GAP if text[at:start].strip() else " ", text[start:end]]
        at = end
    return "".join(parts[1:])
