"""Gives an edition its title, its place in a list of contents, and the pages it is cited by."""

from functools import partial
from itertools import takewhile

from services.redaction.chronology.dating import Dating
from services.redaction.chronology.when import find_date
from services.redaction.domain.copies.file_titles import is_attached, sort_files
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Edition, Item, Review
from services.redaction.domain.withholding.withheld import is_everything
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.deciding.copies.file_titles import (
    PURPOSE,
    CheckTitle,
    choose_file_title,
)
from services.redaction.handlers.deciding.copies.own_titles import (
    OwnTitle,
    find_order,
    write_own_title,
)
from services.redaction.handlers.documents.reviews import current_items
from services.redaction.handlers.documents.second_reading.decision_hashes import is_requesters_copy
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed.edition_titles import ATTACHED, ContentsEntry


def make_entry(
    edition: Edition,
    review: Review,
    reading: Reading,
    wanted: pipeline.Wanted,
    labeller: Labeller,
    *,
    check: CheckTitle,
    units: UnitOfWorkFactory,
    vault: Vault,
    check_heading: CheckTitle | None = None,
) -> tuple[str, bytes | None, ContentsEntry]:
    """The title, its sealed words if it was typed, and the rest. A typed date wins over its own."""
    own = write_edition_title(reading, wanted, labeller)
    # The check of typed text would refuse a day, or a kept word, that the copy shows.
    title, typed = _choose(
        edition.item, review, reading, wanted, own, check, check_heading, units, vault
    )
    order = own.order
    if typed and (day := find_date(vault.open_value(edition.case, PURPOSE, typed).decode()).start):
        order = find_order(day, Dating(wanted.audience, wanted.register))
    with units() as uow:
        items = current_items(review, uow)
        is_answer = bool(wanted.audience.label) and is_requesters_copy(edition, uow)
    # A subject access requester has a right to know of each file.
    is_for_relative = bool(wanted.audience.label) and not is_answer
    if any(one.id == edition.item and is_attached(one, items) for one in items):
        order = ATTACHED
    pages = len(reading.pages) or len(reading.page_starts) + bool(reading.page_starts)
    shown = 0 if is_everything(wanted.withheld) else pages
    is_empty = is_for_relative and wanted.is_chosen and is_everything(wanted.withheld)
    is_typeset = not pipeline.is_paged(reading, wanted)
    earlier = list(takewhile(lambda item: item.id != edition.item, sort_files(items)))
    # A file that is closed or held back counts too, so that the others' numbers never depend on it.
    # Only the ZIP that they all came in has no number.
    numbered = [item for item in earlier if item.path != "0" or item.state != "container"]
    entry = ContentsEntry(
        order, shown, is_typeset, is_empty, len(earlier), is_answer, len(numbered) + 1
    )
    return title, typed, entry


def choose_draft_title(
    item: Item,
    reading: Reading,
    wanted: pipeline.Wanted,
    labeller: Labeller,
    units: UnitOfWorkFactory,
    vault: Vault,
) -> tuple[str, bool]:
    """The title before the last check, which can only make it plainer, and whether it was typed."""
    with units() as uow:
        review = uow.get(Review, item.document)
    own = write_edition_title(reading, wanted, labeller)
    title, typed = _choose(
        item.id, review, reading, wanted, own, lambda *_: True, None, units, vault
    )
    return title, typed is not None


def _choose(
    item: str,
    review: Review,
    reading: Reading,
    wanted: pipeline.Wanted,
    own: OwnTitle,
    check: CheckTitle,
    check_own: CheckTitle | None,
    units: UnitOfWorkFactory,
    vault: Vault,
) -> tuple[str, bytes | None]:
    if _is_mostly_withheld(reading, wanted):
        return "", None
    lacks_picture = wanted.chosen_pictures is not None and bool(wanted.regions)
    is_whole = not (wanted.withheld or lacks_picture)
    return choose_file_title(
        item, str(wanted.audience), review, check, units, vault, own, check_own, is_whole=is_whole
    )


def write_edition_title(reading: Reading, wanted: pipeline.Wanted, labeller: Labeller) -> OwnTitle:
    """A file's own heading and date in this edition; none if most of it is withheld."""
    if _is_mostly_withheld(reading, wanted):
        return OwnTitle()
    return write_own_title(reading, wanted, partial(pipeline.written, reading, wanted, labeller))


def _is_mostly_withheld(reading: Reading, wanted: pipeline.Wanted) -> bool:
    """Return whether so much is withheld that the copy gets only a standard title.

    A copy of a withheld file is withheld by passages. A copy of chosen passages often lacks most
    of its file, but has its heading only if that was chosen too, so its size says nothing.
    """
    if wanted.is_chosen and not is_everything(wanted.withheld):
        return False
    return 2 * sum(one.end - one.start for one in wanted.withheld) > len(reading.text)
