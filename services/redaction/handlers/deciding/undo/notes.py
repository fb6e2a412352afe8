"""What an Undo tells its person: what stays as it was, and who must act next.

The notes are stored among the rows of the Undo's ``AppliedChange``, as codes and ids of documents.
So a page can show them after its redirect, and a repeated request gets the same answer.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from enum import StrEnum

from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.handlers.deciding.undo_log import Image
from services.redaction.handlers.documents.reviews import name_documents
from shared.ports.unit_of_work import UnitOfWork

_KIND = "Note"
_MOST_NAMED = 5


class NoteCode(StrEnum):
    """What became of an Undo in some documents. Notes are shown in this order."""

    DECIDED_SINCE = "decided-since"
    DECIDED_FOR_CASE = "decided-for-case"
    STAYS_HIDDEN = "stays-hidden"
    STAYS_DECIDED = "stays-decided"
    STAYS_WITHHELD = "stays-withheld"
    REOPENED = "reopened"
    SECOND_READER = "second-reader"
    COPIES_CLOSED = "copies-closed"


_DONE_IN_FULL = frozenset({NoteCode.REOPENED, NoteCode.SECOND_READER, NoteCode.COPIES_CLOSED})
_MESSAGES = {
    NoteCode.DECIDED_SINCE: (
        "Some places in {documents} stay as they are, because they were decided or read again "
        "since. Check them on their pages."
    ),
    NoteCode.DECIDED_FOR_CASE: (
        "The decision still applies in {documents}, because it follows a decision for the whole "
        "case. "
        "Change that in People, places and numbers."
    ),
    NoteCode.STAYS_HIDDEN: (
        "It stays redacted in documents that have since gone to the second reader: {documents}. "
        "The second reader is shown "
        "this. To change it there, ask them to send it back."
    ),
    NoteCode.STAYS_DECIDED: (
        "The decision still applies in documents that have gone to the second reader: "
        "{documents}. To change it there, ask the second "
        "reader to send it back."
    ),
    NoteCode.STAYS_WITHHELD: (
        "The passage of {documents} stays withheld in the rest of the case until the second "
        "reader agrees to show it."
    ),
    NoteCode.REOPENED: (
        "An officer must check these again and send them to the second reader: {documents}."
    ),
    NoteCode.SECOND_READER: (
        "The second reader is shown the change in {documents}. Nobody reads more until they "
        "approve it."
    ),
    NoteCode.COPIES_CLOSED: (
        "Copies of {documents} are closed until the second reader approves them again."
    ),
}


@dataclass(frozen=True, slots=True)
class Note:
    """One thing that an Undo has to say, with the ids of the documents that it is about."""

    code: NoteCode
    documents: tuple[str, ...]
    message: str


def store_notes(documents_by_code: Mapping[NoteCode, Collection[str]]) -> list[Image]:
    """Return the rows that keep these notes in an ``AppliedChange``."""
    return [
        {"kind": _KIND, "id": str(code), "documents": sorted(documents_by_code[code])}
        for code in NoteCode
        if documents_by_code.get(code)
    ]


def list_entries(made: AppliedChange) -> list[Image]:
    """Return the rows of a change that an Undo can put back, which are all but its notes."""
    return [row for row in made.rows if row["kind"] != _KIND]


def list_notes(made: AppliedChange, uow: UnitOfWork) -> list[Note]:
    """Return the notes of a change, with the names that its documents have today."""
    rows = [row for row in made.rows if row["kind"] == _KIND]
    if not rows:
        return []
    titles = name_documents(made.case, uow)
    notes = []
    for row in rows:
        code = NoteCode(row["id"])
        names = sorted(titles.get(document, "another document") for document in row["documents"])
        message = _MESSAGES[code].format(documents=_join_names(names))
        notes.append(Note(code, tuple(row["documents"]), message))
    return notes


def summarise_notes(notes: Collection[Note]) -> str:
    """Return the sentence that comes before an Undo's notes. It never claims more than was done."""
    if all(note.code in _DONE_IN_FULL for note in notes):
        return "Undone."
    return "Not all of it was undone."


def _join_names(names: list[str]) -> str:
    if len(names) > _MOST_NAMED:
        return f"{', '.join(names[:_MOST_NAMED])} and {len(names) - _MOST_NAMED} more"
    *others, last = names
    return f"{', '.join(others)} and {last}" if others else last
