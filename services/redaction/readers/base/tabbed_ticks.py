"""Notes a tick that was placed with tabs inside a table's cell.

A copy sets no tabs there, because each tells the length of what stands before it. So a tick under
"No" would move under "Yes".
"""

import re

from shared.office.formatting import ANSWER, strip_signs
from shared.office.notes import drop_notes, write_note

_TICK = re.compile(r"[xX\u221a\u2611\u2612\u2713-\u2718]")
_EMPTY_BOX = "\u2610"


class TabbedColumn:
    """The lines of one column of a table, from the top, under the last one with tabbed headings."""

    def __init__(self) -> None:
        self._headings: list[str] = []

    def note_ticks(self, text: str) -> str:
        """Return a paragraph's text with a note after each line whose tick would lose its place."""
        if not self._headings and "\t" not in text:
            return text
        return "\n".join(self._note_line(line) for line in text.split("\n"))

    def _note_line(self, line: str) -> str:
        plain = strip_signs(drop_notes(line)).rstrip()
        fields = [field.strip() for field in plain.split("\t")]
        filled = [field for field in fields if field]
        if not any(map(_TICK.fullmatch, filled)):
            if len(filled) > 1:
                self._headings = fields
            return line
        is_in_order = _EMPTY_BOX in filled or any(map(ANSWER.fullmatch, filled))
        is_under_answers = all(ANSWER.fullmatch(word) for word in self._headings if word)
        if is_in_order or not self._headings or not (len(fields) > 1 or is_under_answers):
            return line
        # The heading is not named: a relative may be given this row without the one above.
        return f"{line.rstrip()} {write_note('[placed with tabs, position not shown]')}"
