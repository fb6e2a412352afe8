"""Writes crossed-out words and merged cells as plain text."""

from collections.abc import Sequence

from shared.office.crossed_out import _ON, note_struck
from shared.office.notes import unsign_notes
from shared.office.text_styles import strip_styles
from shared.reader.merged_cells import Cell, fill_grid


def said(text: str) -> str:
    """The text with what is crossed out in square brackets that say so."""
    return strip_styles(unsign_notes(note_struck(text))) if _ON in text else text


def align_rows(rows: Sequence[Sequence[Cell]]) -> list[tuple[str, ...]]:
    """Return the texts of ``fill_grid``: an empty one wherever a merged cell goes on."""
    return [tuple(slot.text for slot in row) for row in fill_grid(rows)]
