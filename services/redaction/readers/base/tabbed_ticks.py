"""Says where a tick stood that was placed with tabs inside a table's cell.

A copy sets no tabs there, because each tells the length of what stands before it. So a tick under
"No" would move under "Yes".
"""

import re
from itertools import pairwise

from services.redaction.domain.reading.formatting import ParagraphStyle
from shared.office.formatting import ANSWER, strip_signs
from shared.office.notes import drop_notes, write_note

_TICK = re.compile(r"[xX\u221a\u2611\u2612\u2713-\u2718]")
_EMPTY_BOX = "\u2610"
_TAB = 36  # points between Word's own tab stops
_SHORT, _LARGEST = 3, 28  # letters, and half points: such a word never reaches the next stop


class TabbedColumn:
    """The lines of one column of a table, from the top, under the last one with tabbed headings."""

    def __init__(self) -> None:
        self._headings: list[str] = []
        self._style = ParagraphStyle()

    def note_ticks(self, text: str, style: ParagraphStyle) -> str:
        """Return a paragraph's text with a note after each line whose tick would lose its place."""
        if not self._headings and "\t" not in text:
            return text
        return "\n".join(self._note_line(line, style) for line in text.split("\n"))

    def _note_line(self, line: str, style: ParagraphStyle) -> str:
        plain = strip_signs(drop_notes(line)).rstrip()
        fields = [field.strip() for field in plain.split("\t")]
        filled = [field for field in fields if field]
        if not any(map(_TICK.fullmatch, filled)):
            if len(filled) > 1:
                self._headings, self._style = fields, style
            return line
        is_in_order = _EMPTY_BOX in filled or any(map(ANSWER.fullmatch, filled))
        is_under_answers = all(ANSWER.fullmatch(word) for word in self._headings if word)
        if is_in_order or not self._headings or not (len(fields) > 1 or is_under_answers):
            return line
        tabs = len(fields) - 1
        is_alone = len(filled) == 1 and "  " not in plain
        if is_alone and is_under_answers and (heading := self._find_heading(tabs, style)):
            # An answer such as "No" is no secret, so it can be said twice.
            return f"{line.rstrip()} {write_note(f'[under {heading}]')}"
        return f"{line.rstrip()} {write_note('[placed with tabs, position not shown]')}"

    def _find_heading(self, tabs: int, style: ParagraphStyle) -> str:
        """Return the heading after so many tabs, if it surely stands at the same stop."""
        own = self._style
        if tabs >= len(self._headings) or style.align or own.align or own.size > _LARGEST:
            return ""
        if style.indent != own.indent or (tabs and style.tabs != own.tabs):
            return ""
        stops = [own.indent, *own.tabs]
        stops.append(_TAB * (stops[-1] // _TAB + 1))
        has_room = all(after - before >= _TAB for before, after in pairwise(stops[: tabs + 1]))
        are_short = all(len(heading) <= _SHORT for heading in self._headings[:tabs])
        return self._headings[tabs] if has_room and are_short else ""
