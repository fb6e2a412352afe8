"""Keeps what officers chose for relatives in the unchanged passages of a corrected version."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from services.redaction.domain.passages.carried_choices import CutFile, carry_choices
from services.redaction.domain.passages.selection_records import Selection
from services.redaction.domain.passages.selections import Choice, parse_choices, write_choices
from services.redaction.domain.passages.taking_back import list_still_approved
from services.redaction.domain.records import Item, Review
from services.redaction.handlers.documents.case_files import pass_over
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.documents.selections import list_passages, start_selection
from services.redaction.handlers.reading.file_tree import READER, ReadItem
from services.redaction.handlers.reading.versions.version_before import find_earlier_items
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key


def carry_selections(
    review: Review, files: Sequence[ReadItem], units: UnitOfWorkFactory, vault: Vault
) -> list[Selection]:
    """Return a selection of the new version for each one that officers made of the version before.

    Each waits for an officer, who sees what is new. It keeps its officers, so that none of them
    can be its second reader.
    """
    with units() as uow:
        earlier_items = find_earlier_items(review, uow)
        if not earlier_items:
            return []
        main_file = earlier_items[0]
        stored = uow.find(Selection, document=main_file.document, version=main_file.version)
    of_officers = [selection for selection in stored if selection.officers]
    pairs = list(_pair_files(earlier_items, files, vault)) if of_officers else []

    carried = []
    for earlier in of_officers:
        selection = replace(
            start_selection(review, earlier.audience, for_request=earlier.for_request),
            officers=earlier.officers,
            choices=_carry(parse_choices(earlier.choices), pairs),
            # What was taken back in the version before stays so there, with its answers.
            approved=_carry(list_still_approved(earlier), pairs),
            was_submitted=earlier.was_submitted,
        )
        carried.append(selection)
    return carried


def _carry(choices: Sequence[Choice], pairs: Sequence[tuple[CutFile, CutFile]]) -> tuple[str, ...]:
    return write_choices(
        choice for old, new in pairs for choice in carry_choices(old, choices, new, new.passages)
    )


def _pair_files(
    earlier_items: Sequence[Item], files: Sequence[ReadItem], vault: Vault
) -> Iterator[tuple[CutFile, CutFile]]:
    """Yield each new file after the earlier one in its place, if that can still be opened."""
    by_path = {item.path: item for item in earlier_items if item.state == "read"}
    for file in files:
        old = by_path.get(file.item.path)
        if old is None or file.reading is None:
            continue
        new = CutFile(file.item.id, file.reading, list_passages(file.reading))
        with pass_over(old), ignore_destroyed_key():
            reading = open_reading(old, vault, READER)
            yield CutFile(old.id, reading, list_passages(reading)), new
