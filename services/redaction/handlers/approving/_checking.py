"""What a second reader does with the passages that an officer chose: confirm them, or send back.

This module keeps which passages and warnings she has had beside the copy, and which she left out.
What the copy itself shows is confirmed through ``building.copy_reading``. Leaving more out
unsettles neither, and after a change she is brought back only to the pages that show more.
"""

from __future__ import annotations

import hmac
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace

from services.redaction.domain._selection_records import Selection, SelectionState
from services.redaction.domain.comparison import apply_within
from services.redaction.domain.decisions import Covered, require_other_person
from services.redaction.domain.reading import Reading
from services.redaction.domain.records import Item, ReviewState
from services.redaction.domain.residual import Risk
from services.redaction.domain.spans import Replacement
from services.redaction.handlers.approving._choosing import Changes
from services.redaction.handlers.approving._relatives_record import (
    PassageState,
    Position,
    RelativesRecord,
)
from services.redaction.handlers.approving.approvals import MAX_NOTE, NOTE
from services.redaction.handlers.approving.clearance import Clearance
from services.redaction.handlers.approving.waiting_work import (
    announce_newly_waiting,
)
from services.redaction.handlers.approving.work_queue import list_case_work
from services.redaction.handlers.documents._selections import store_selection
from services.redaction.handlers.documents._versions import list_versions
from services.redaction.handlers.documents.authorship import writers_of
from services.redaction.handlers.documents.reviews import document_authors
from services.redaction.handlers.documents.stored_register import open_salt
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork

WriteCopy = Callable[[Item, Reading], Sequence[Replacement]]
"""Returns what the relative's copy of a file has in place of what."""
IN_COPY = frozenset({PassageState.SHOWN, PassageState.PART})
_CONFIRMED, _LEFT_OUT = "confirmed", "left out"


class Checking:
    """A relative's copy of a record, as a second reader has yet to confirm it."""

    def __init__(self, record: RelativesRecord, looked: Clearance, write_copy: WriteCopy) -> None:
        self.record = record
        audience = str(record.audience)
        self.questions = [question for question in looked.risks if audience in question.audiences]
        self._write_copy = write_copy
        self._copies: dict[str, Sequence[Replacement]] = {}
        with record.units() as uow:
            self._salt = open_salt(record.review.case, uow, record.vault)
            self._in_earlier_versions = _load_earlier_confirmed(record, uow)

    def list_pages(self) -> list[list[Position]]:
        """Return the pages that she reads. For a requester, what is left out needs checking too."""
        return [page for page in self.record.list_pages() if any(map(self._needs_check, page))]

    def list_unconfirmed(self) -> list[int]:
        """Return the numbers, from 1, of those pages that have something not yet confirmed."""
        confirmed = set(self.record.selection.confirmed)
        pages = enumerate(self.list_pages(), start=1)
        return [number for number, page in pages if not confirmed.issuperset(self.hash_page(page))]

    def read(self, position: Position) -> list[str]:
        """Return each piece of a passage that is shown, in the words of her copy."""
        file = position.file
        text, written = file.reading.text, self.get_copy(position)
        pieces = file.list_shown(position.number)
        return [apply_within(text, written, *piece) for piece in pieces if piece[0] < len(text)]

    def list_risks(self, position: Position) -> list[Risk]:
        """Return the questions about what is shown of a passage, answered or not."""
        shown = Covered(position.file.list_shown(position.number))
        return [
            question.risk
            for question in self.questions
            if question.risk.item == position.file.item.id
            if any(shown.touches(*place) for place in question.risk.places)
        ]

    def get_copy(self, position: Position) -> Sequence[Replacement]:
        """Return what her copy of a passage's file has in place of what."""
        item = position.file.item
        if item.id not in self._copies:
            self._copies[item.id] = self._write_copy(item, position.file.reading)
        return self._copies[item.id]

    def hash_page(self, page: Sequence[Position]) -> list[str]:
        """Return what confirming a page stores: keyed hashes of its passages and their warnings."""
        hashes = []
        for position in filter(self._needs_check, page):
            facts: list[object] = [_CONFIRMED, *sorted(self.record.list_fixed_hints(position))]
            facts += sorted({(risk.kind, risk.about) for risk in self.list_risks(position)})
            if self.record.for_request:
                # A requester has a right to all of it, so what she does not get is checked too.
                facts.append(position.file.list_shown(position.number))
            hashes += [_hash_fact(position, fact, self._salt) for fact in facts]
        return hashes

    def find_who_left_out(self, position: Position, person: str) -> str:
        """Return who left out a passage that is shown again: "you", "another", or nothing."""

        def is_noted(fact: object) -> bool:
            return (
                _hash_fact(position, fact, self._salt) in self.record.selection.confirmed
                or _hash_by_words(position, fact, self._salt) in self._in_earlier_versions
            )

        if not is_noted(_LEFT_OUT):
            return ""
        return "you" if is_noted((_LEFT_OUT, person)) else "another"

    def _needs_check(self, position: Position) -> bool:
        return self.record.for_request or position.state in IN_COPY


def _hash_fact(position: Position, fact: object, salt: bytes) -> str:
    said = ascii((position.file.item.id, position.passage.ranges, fact))
    return hmac.digest(salt, b"confirmed\0" + said.encode(), "sha256").hex()[:16]


def _hash_by_words(position: Position, fact: object, salt: bytes) -> str:
    """A corrected version is another file, in which a passage is known only by its words."""
    text = position.file.reading.text
    said = ascii(([text[start:end].split() for start, end in position.passage.ranges], fact))
    return hmac.digest(salt, b"words\0" + said.encode(), "sha256").hex()[:16]


def _hash_left_out(position: Position, person: str, salt: bytes) -> set[str]:
    """Return the notes that a passage was left out, and by whom, for this and later versions."""
    notes = set()
    for fact in (_LEFT_OUT, (_LEFT_OUT, person)):
        notes |= {_hash_fact(position, fact, salt), _hash_by_words(position, fact, salt)}
    return notes


def _load_earlier_confirmed(record: RelativesRecord, uow: UnitOfWork) -> set[str]:
    earlier = list_versions(record.review, uow)[1:]
    selections = uow.find(Selection, document=earlier, audience=str(record.audience))
    return {fact for selection in selections for fact in selection.confirmed}


def note_left_out(changes: Changes, position: Position) -> None:
    """Take back the confirmation of a passage that a second reader left out, and note that she did.

    If an officer shows it again, she is then brought to it, and told.
    """
    record, uow = changes.record, changes.uow
    salt = open_salt(record.review.case, uow, record.vault)
    confirmed = set(record.selection.confirmed) - {_hash_fact(position, _CONFIRMED, salt)}
    confirmed |= _hash_left_out(position, changes.person, salt)
    _store_confirmed(record, confirmed, uow)


def forget_left_out(
    record: RelativesRecord, positions: Sequence[Position], person: str, uow: UnitOfWork
) -> None:
    """Drop that note for those of these passages that she has undone or confirmed."""
    salt = open_salt(record.review.case, uow, record.vault)
    notes: set[str] = set()
    for position in positions:
        if position.state in IN_COPY:
            notes |= _hash_left_out(position, person, salt)
    _store_confirmed(record, set(record.selection.confirmed) - notes, uow)


def require_second_reader(record: RelativesRecord, person: str) -> None:
    """Raise Refused ``own-work`` for whoever chose the passages or worked on the document."""
    with record.units() as uow:
        authors = document_authors(record.review, uow) | writers_of(record.review.id, uow)
    require_other_person(authors.union(record.selection.officers), person)


def is_ready_to_check(record: RelativesRecord) -> bool:
    """Return whether officers have sent on both the document and her passages."""
    selection = record.selection
    is_chosen = bool(selection.officers) and selection.state is not SelectionState.CHOOSING
    return is_chosen and record.review.state is ReviewState.SUBMITTED


def confirm(record: RelativesRecord, hashes: Collection[str], uow: UnitOfWork) -> None:
    """Store that a second reader has confirmed the passages with these hashes."""
    _store_confirmed(record, {*record.selection.confirmed, *hashes}, uow)


def _store_confirmed(record: RelativesRecord, hashes: Collection[str], uow: UnitOfWork) -> None:
    store_selection(replace(record.selection, confirmed=tuple(sorted(hashes))), uow)
    record.use(uow.get(Selection, record.selection.id))


def require_confirmed(checking: Checking) -> None:
    """Raise Conflict ``passages-unconfirmed`` unless every page of her copy was confirmed."""
    if pages := checking.list_unconfirmed():
        raise Conflict(
            "passages-unconfirmed",
            f"Confirm every page of {checking.record.audience.label}'s copy before you approve it.",
            pages=len(pages),
        )


def send_back(changes: Changes, note: str) -> None:
    """Give the passages back to the officers. The document and others' copies stay as they are.

    Raises Invalid ``note-missing`` or ``note-too-long``.
    """
    if not note:
        raise Invalid("note-missing", "Say what the officer should change")
    if len(note) > MAX_NOTE:
        raise Invalid("note-too-long", f"Shorten the note to {MAX_NOTE:,} characters or fewer")
    record, uow = changes.record, changes.uow
    case = record.review.case
    before = list_case_work(case, uow)
    sent_back = replace(
        record.selection,
        state=SelectionState.CHOOSING,
        sealed_note=record.vault.seal_value(case, NOTE, note.encode()),
        choices_before=None,
    )
    store_selection(sent_back, uow)
    announce_newly_waiting(case, before, uow)
    changes.log("passages-sent-back")


def open_note(record: RelativesRecord) -> str:
    """Return why a second reader sent the passages back, if she has."""
    sealed = record.selection.sealed_note
    return record.vault.open_value(record.review.case, NOTE, sealed).decode() if sealed else ""
