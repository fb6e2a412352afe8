"""What a second reader does with the passages that an officer chose: confirm them, or send back.

This module keeps which passages and warnings she has had beside the copy, and which she left out.
What the copy itself shows is confirmed through ``building.copy_reading``. Leaving more out
unsettles neither, and after a change she is brought back only to the pages that show more.
"""

import hmac
from collections.abc import Collection, Sequence
from dataclasses import replace

from services.redaction.domain.marks.decisions import require_other_person
from services.redaction.domain.passages.selection_records import Selection, SelectionState
from services.redaction.domain.passages.selections import Choice, list_pieces
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import ReviewState
from services.redaction.domain.second_reading.residual import Risk
from services.redaction.handlers.approving.approvals import MAX_NOTE, NOTE
from services.redaction.handlers.approving.board.allocation import choose_recipients
from services.redaction.handlers.approving.board.waiting_work import (
    announce_newly_waiting,
)
from services.redaction.handlers.approving.board.work_queue import list_work_on
from services.redaction.handlers.approving.passages.choosing import (
    Changes,
    choose,
    has_anything_shown,
)
from services.redaction.handlers.approving.passages.relatives_record import (
    PassageState,
    Position,
    RelativesRecord,
)
from services.redaction.handlers.approving.questions.clearance import Clearance
from services.redaction.handlers.documents.papers.authorship import writers_of
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.reviews import document_authors
from services.redaction.handlers.documents.selections import store_selection
from services.redaction.handlers.documents.versions import list_versions
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork

Range = tuple[int, int]
IN_COPY = frozenset({PassageState.SHOWN, PassageState.PART})
_CONFIRMED, _LEFT_OUT, _SHOWN_AGAIN = "confirmed", "left out", "shown again"


class Checking:
    """A relative's copy of a record, as a second reader has yet to confirm it."""

    def __init__(self, record: RelativesRecord, looked: Clearance) -> None:
        self.record = record
        audience = str(record.audience)
        self.questions = [question for question in looked.risks if audience in question.audiences]
        self._notes = _Notes(record)
        self._salt = self._notes.salt

    def list_pages(self) -> list[list[Position]]:
        """Return the pages that she reads. For a requester, what is left out needs checking too."""
        return [page for page in self.record.list_pages() if any(map(self.needs_check, page))]

    def list_unconfirmed(self) -> list[int]:
        """Return the numbers, from 1, of those pages that have something not yet confirmed."""
        confirmed = set(self.record.selection.confirmed)
        pages = enumerate(self.list_pages(), start=1)
        return [number for number, page in pages if not confirmed.issuperset(self.hash_page(page))]

    def list_unconfirmed_passages(self) -> list[Position]:
        """Return the passages that are not yet confirmed, or that have a new warning."""
        confirmed = set(self.record.selection.confirmed)
        positions = self.record.positions
        return [
            position
            for position in positions
            if not confirmed.issuperset(self.hash_page([position]))
        ]

    def list_risks(self, position: Position) -> list[Risk]:
        """Return the questions about what is shown of a passage, answered or not."""
        shown = Covered(position.file.list_shown(position.number))
        return [
            question.risk
            for question in self.questions
            if question.risk.item == position.file.item.id
            if any(shown.touches(*place) for place in question.risk.places)
        ]

    def hash_page(self, page: Sequence[Position]) -> list[str]:
        """Return what confirming a page stores: keyed hashes of its passages and their warnings."""
        hashes = []
        for position in filter(self.needs_check, page):
            facts: list[object] = [_CONFIRMED, *sorted(self.record.list_fixed_hints(position))]
            facts += sorted({(risk.kind, risk.about) for risk in self.list_risks(position)})
            if self.record.for_request:
                # A requester has a right to all of it, so what she does not get is checked too.
                facts.append(position.file.list_shown(position.number))
            # A passage stays confirmed when a part is left out. If that part is back, it is not.
            for note in _list_part_notes(position, list_shown_parts(position)):
                if _hash_fact(position, note, self._salt) in self.record.selection.confirmed:
                    facts.append((_SHOWN_AGAIN, note))
            hashes += [_hash_fact(position, fact, self._salt) for fact in facts]
        return hashes

    def find_who_left_out(self, position: Position, person: str) -> str:
        """Return who left out a passage that is shown again: "you", "another", or nothing."""
        return self._find_who_noted(position, [_LEFT_OUT], person)

    def find_who_left_out_part(self, position: Position, person: str) -> str:
        """Return the same for any part of a passage that is shown again."""
        notes = _list_part_notes(position, list_shown_parts(position))
        return self._find_who_noted(position, notes, person)

    def _find_who_noted(self, position: Position, notes: Sequence[object], person: str) -> str:
        if not self._notes.has_any(position, notes):
            return ""
        her_notes = [(note, person) for note in notes]
        return "you" if self._notes.has_any(position, her_notes) else "another"

    def needs_check(self, position: Position) -> bool:
        """Return whether she must confirm a passage."""
        return self.record.for_request or position.state in IN_COPY


class _Notes:
    """The notes of what second readers left out, in this version of a record and earlier ones."""

    def __init__(self, record: RelativesRecord) -> None:
        self._record = record
        with record.units() as uow:
            self.salt = open_salt(record.review.case, uow, record.vault)
            self._in_earlier_versions = _load_earlier_confirmed(record, uow)

    def has_any(self, position: Position, notes: Sequence[object]) -> bool:
        """Return whether one of these notes was made of a passage."""
        return any(
            _hash_fact(position, note, self.salt) in self._record.selection.confirmed
            or _hash_by_words(position, note, self.salt) in self._in_earlier_versions
            for note in notes
        )


def find_what_reader_left_out(record: RelativesRecord, position: Position) -> str:
    """Return "all" or "part" if a second reader left that out of a passage that still lacks it."""
    if position.state not in {PassageState.PART, PassageState.LEFT_OUT}:
        return ""
    notes = _Notes(record)
    if notes.has_any(position, [_LEFT_OUT]):
        return "all"
    shown = list_shown_parts(position)
    gone = [part for part in position.file.list_parts(position.number) if part not in shown]
    return "part" if notes.has_any(position, _list_part_notes(position, gone)) else ""


def _hash_fact(position: Position, fact: object, salt: bytes) -> str:
    said = ascii((position.file.item.id, position.passage.ranges, fact))
    return hmac.digest(salt, b"confirmed\0" + said.encode(), "sha256").hex()[:16]


def _hash_by_words(position: Position, fact: object, salt: bytes) -> str:
    """A corrected version is another file, in which a passage is known only by its words."""
    text = position.file.reading.text
    said = ascii(([text[start:end].split() for start, end in position.passage.ranges], fact))
    return hmac.digest(salt, b"words\0" + said.encode(), "sha256").hex()[:16]


def _list_part_notes(position: Position, parts: Sequence[Range]) -> list[object]:
    """Return the notes that say that these parts of a passage were left out."""
    # They count from the passage's start, which moves in a corrected version.
    first, _ = position.passage.ranges[0]
    return [(_LEFT_OUT, start - first, end - first) for start, end in parts]


def _list_notes_of_shown(position: Position) -> list[object]:
    """Return each note that would be about something that the copy now has of a passage."""
    if position.state not in IN_COPY:
        return []
    return [_LEFT_OUT, *_list_part_notes(position, list_shown_parts(position))]


def _hash_notes(position: Position, notes: Sequence[object], person: str, salt: bytes) -> set[str]:
    """Return the hashes of some notes and of who made them, for this and later versions."""
    hashes = set()
    for note in notes:
        for fact in (note, (note, person)):
            hashes |= {_hash_fact(position, fact, salt), _hash_by_words(position, fact, salt)}
    return hashes


def _load_earlier_confirmed(record: RelativesRecord, uow: UnitOfWork) -> set[str]:
    earlier = list_versions(record.review, uow)[1:]
    selections = uow.find(Selection, document=earlier, audience=str(record.audience))
    return {fact for selection in selections for fact in selection.confirmed}


def list_shown_parts(position: Position) -> list[Range]:
    """Return the sentences, cells and pictures that the copy has of a passage.

    A heading has none, because it is shown whole or not at all.
    """
    if position.is_heading:
        return []
    file = position.file
    shown = Covered(file.list_shown(position.number))
    parts = file.list_parts(position.number)
    return [piece for part in parts for piece in shown.list_within(*part)]


def leave_out_parts(
    changes: Changes, position: Position, ticked: Collection[Range], verdict: str
) -> list[Choice]:
    """Store that a second reader leaves out some of ``list_shown_parts``. Return those choices.

    Raises Invalid ``parts-missing``.
    """
    parts = list_shown_parts(position)
    going = [part for part in parts if part in ticked]
    if not going:
        raise Invalid("parts-missing", "Tick the parts to leave out")
    text, shown = position.file.reading.text, position.file.list_shown(position.number)
    staying = list_pieces(text, shown, Covered(going)) if going != parts else []

    # Only what is shown gets a verdict, so what the officer left out keeps her reason.
    left_out = choose(position, list_pieces(text, shown, Covered(staying)), verdict)
    changes.leave_out_more(left_out)
    notes = _list_part_notes(position, going)
    _store_notes(changes, position, notes, unconfirmed=[(_SHOWN_AGAIN, note) for note in notes])
    return left_out


def leave_out(changes: Changes, position: Position, verdict: str) -> list[Choice]:
    """Store that a second reader leaves out a whole passage. Return those choices.

    It is no longer confirmed. If an officer shows it again, she is brought to it, and told.
    """
    left_out = choose(position, position.passage.ranges, verdict)
    changes.leave_out_more(left_out)
    _store_notes(changes, position, [_LEFT_OUT], unconfirmed=[_CONFIRMED])
    return left_out


def _store_notes(
    changes: Changes, position: Position, notes: Sequence[object], unconfirmed: Sequence[object]
) -> None:
    record, uow = changes.record, changes.uow
    salt = open_salt(record.review.case, uow, record.vault)
    confirmed = set(record.selection.confirmed)
    confirmed -= {_hash_fact(position, fact, salt) for fact in unconfirmed}
    confirmed |= _hash_notes(position, notes, changes.person, salt)
    _store_confirmed(record, confirmed, uow)


def undo(changes: Changes) -> None:
    """Bring back what a second reader last left out, and drop the note that she did."""
    record, uow = changes.record, changes.uow
    notes_before = {position.id: _list_notes_of_shown(position) for position in record.positions}
    changes.undo(as_officer=False)

    salt = open_salt(record.review.case, uow, record.vault)
    confirmed = set(record.selection.confirmed)
    for position in record.positions:
        notes = _list_notes_of_shown(position)
        back = [note for note in notes if note not in notes_before[position.id]]
        confirmed -= _hash_notes(position, back, changes.person, salt)
    _store_confirmed(record, confirmed, uow)


def forget_left_out(
    record: RelativesRecord, positions: Sequence[Position], person: str, uow: UnitOfWork
) -> None:
    """Drop the notes about what the copy has of these passages, once she has confirmed them."""
    salt = open_salt(record.review.case, uow, record.vault)
    confirmed = set(record.selection.confirmed)
    for position in positions:
        confirmed -= _hash_notes(position, _list_notes_of_shown(position), person, salt)
    _store_confirmed(record, confirmed, uow)


def require_second_reader(record: RelativesRecord, person: str) -> None:
    """Raise Refused ``own-work`` for whoever chose the passages or worked on the document."""
    with record.units() as uow:
        authors = document_authors(record.review, uow) | writers_of(record.review.id, uow)
    require_other_person(authors.union(record.selection.officers), person)


def is_ready_to_check(record: RelativesRecord) -> bool:
    """Return whether officers have sent on both the document and her passages."""
    return record.selection.is_sent_on and record.review.state is ReviewState.SUBMITTED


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
    before = list_work_on(case, [record.review.id], uow)
    sent_back = replace(
        record.selection,
        state=SelectionState.CHOOSING,
        sealed_note=record.vault.seal_value(case, NOTE, note.encode()),
        choices_before=None,
    )
    store_selection(sent_back, uow)
    announce_newly_waiting(case, before, uow)
    changes.log("passages-sent-back")


def is_empty(record: RelativesRecord) -> bool:
    """Return whether there is no copy to approve. A requester gets one even if it shows nothing."""
    return not record.for_request and not has_anything_shown(record)


def share_none(changes: Changes) -> None:
    """Take a relative off a record of which nothing is left for her, so that it waits no more."""
    record, uow = changes.record, changes.uow
    # An Undo could now only show a passage to somebody who is not to get the record.
    store_selection(replace(record.selection, choices_before=None), uow)
    choose_recipients(
        record.review.case,
        [record.review.id],
        [str(record.audience)],
        give=False,
        person=changes.person,
        uow=uow,
        vault=record.vault,
    )


def open_note(record: RelativesRecord) -> str:
    """Return why a second reader sent the passages back, if she has."""
    sealed = record.selection.sealed_note
    return record.vault.open_value(record.review.case, NOTE, sealed).decode() if sealed else ""
