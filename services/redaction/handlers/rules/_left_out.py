"""Keeps hashes of what was left out for a relative, so that exact repeats can be pointed out.

What is merely left out is no secret: no repeat is withheld for it, and no retelling is sought.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import replace

from services.redaction.domain._record_passages import PassageKind
from services.redaction.domain._selection_records import LeftOutSentences, Selection
from services.redaction.domain._selections import FileChoices, list_pieces, parse_choices
from services.redaction.domain.reading import Reading
from services.redaction.domain.records import Item
from services.redaction.engine._repeated_sentences import SentenceIndex, hash_sentences
from services.redaction.handlers.documents._selections import list_passages
from services.redaction.handlers.documents.stored_register import open_salt
from shared.domain.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def index_left_out(
    selection: Selection, readings: Mapping[Item, Reading], uow: UnitOfWork, vault: Vault
) -> bool:
    """Store hashes of the sentences that a selection leaves out. Return whether they changed."""
    salt = open_salt(selection.case, uow, vault)
    choices = parse_choices(selection.choices)
    left_out: set[bytes] = set()
    shown: set[bytes] = set()
    for item, reading in readings.items():
        text, own = reading.text, FileChoices.of(item.id, choices)
        body = [
            place
            for passage in list_passages(reading)
            if passage.kind is PassageKind.BODY
            for place in passage.text_ranges
        ]
        left_out |= hash_sentences(text, list_pieces(text, body, own.shown), salt)
        shown_pieces = [piece for place in body for piece in own.shown.list_within(*place)]
        shown |= hash_sentences(text, shown_pieces, salt)
    # A form's standard wording stands in passages of both kinds, and she reads it anyway.
    hashes = b"".join(sorted(left_out - shown))

    for stored in uow.find(LeftOutSentences, id=selection.id):
        if stored.hashes != hashes:
            uow.save(replace(stored, hashes=hashes))
        return stored.hashes != hashes
    if hashes:
        case, document = selection.case, selection.document
        uow.add(LeftOutSentences(selection.id, case, document, selection.audience, hashes))
    return bool(hashes)


def load_left_out(
    case: str, audience: Audience, uow: UnitOfWork, vault: Vault, *, but: Collection[str] = ()
) -> SentenceIndex:
    """Return what was left out for an audience in the case's records, ``but`` for some of them."""
    entries: dict[str, bytes] = defaultdict(bytes)
    if audience.kind is AudienceKind.FAMILY:
        for row in uow.find(LeftOutSentences, case=case, audience=str(audience)):
            if row.document not in but:
                entries[row.document] += row.hashes
    return SentenceIndex(entries, open_salt(case, uow, vault) if entries else b"")


def forget_left_out(item: Item, uow: UnitOfWork) -> None:
    """Remove the hashes of a destroyed or deleted file's document."""
    for (key,) in uow.tally(LeftOutSentences, ("id",), case=item.case, document=item.document):
        uow.remove(LeftOutSentences, key)
