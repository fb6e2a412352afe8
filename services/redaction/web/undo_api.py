"""The notes of an Undo, as every route of the API gives them."""

from dataclasses import asdict
from typing import Any

from marshmallow import Schema, fields

from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.handlers.deciding.undo.notes import NoteCode, list_notes
from services.redaction.web.desk import Desk


class UndoNoteSchema(Schema):
    """What an Undo left as it was in some ``documents``, or who must now act on them."""

    code = fields.String(metadata={"enum": [str(code) for code in NoteCode]})
    documents = fields.List(fields.String())
    message = fields.String()


def report_notes(desk: Desk, made: AppliedChange) -> dict[str, Any]:
    """Return the field ``notes`` for the answer to a change, or no field if it has none."""
    with desk.units() as uow:
        notes = list_notes(made, uow)
    return {"notes": [asdict(note) for note in notes]} if notes else {}
