"""Keeps the hashes of what was left out for relatives in step with the case's labels."""

from dataclasses import replace

from services.redaction.domain.passages.selection_records import LeftOutSentences, Selection
from services.redaction.domain.passages.selections import parse_choices
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Item, Review, ReviewState
from services.redaction.engine.passages.repeated_sentences import split_entries
from services.redaction.handlers.documents.case_files import SEARCHER, pass_over
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.rules.passages.left_out import hash_selection, stamp_labels
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def add_new_labels(case: str, uow: UnitOfWork, vault: Vault) -> bool:
    """Hash what is left out with today's labels too, if they may differ. Return whether they did.

    The earlier hashes stay, because the reviewer may have written with the earlier labels.
    """
    stamped = uow.tally(LeftOutSentences, ("id", "document", "labels_stamp"), case=case)
    if not stamped:
        return False
    stamps = stamp_labels(case, {document for _, document, _ in stamped}, uow)
    outdated = [key for key, document, stamp in stamped if stamp != stamps[document]]

    has_changed = False
    for stored in uow.find(LeftOutSentences, id=outdated):
        hashes, taken_back = split_entries(stored.hashes), set(stored.taken_back or ())
        passages = set(stored.taken_back_passages or ())
        count_before = len(hashes) + len(taken_back) + len(passages)
        for selection in uow.find(Selection, id=stored.id):
            readings = _open_chosen_files(selection, uow, vault)
            hashed = hash_selection(selection, readings, None, uow, vault)
            hashes |= hashed.entries
            taken_back |= hashed.taken_back
            passages |= hashed.taken_back_passages
        has_changed |= len(hashes) + len(taken_back) + len(passages) > count_before
        renewed = replace(
            stored,
            hashes=b"".join(sorted(hashes)),
            taken_back=tuple(sorted(taken_back)) or None,
            taken_back_passages=tuple(sorted(passages)) or None,
            labels_stamp=stamps[stored.document],
        )
        uow.save(renewed)
    return has_changed


def _open_chosen_files(selection: Selection, uow: UnitOfWork, vault: Vault) -> dict[Item, Reading]:
    """Return the readings of a selection's files. A withdrawn document is not opened again."""
    if uow.count(Review, id=selection.document, state=ReviewState.WITHDRAWN):
        return {}
    ids = sorted({choice.item for choice in parse_choices(selection.choices)})
    readings = {}
    for item in uow.find(Item, id=ids, state="read"):
        with pass_over(item):
            readings[item] = open_reading(item, vault, SEARCHER)
    return readings
