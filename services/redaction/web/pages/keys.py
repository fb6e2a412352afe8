"""The keys of the four working screens.

A key has one row, so it has one meaning. Each screen's list of keys is made from these rows, and
static/frame/keys.js lets only the keys on that list work.
"""

from dataclasses import dataclass

from flask import Blueprint

WORKBENCH = "workbench"
SECOND_READING = "second-reading"
CHOOSING = "choosing"
CHECKING = "checking"
SCREENS = (WORKBENCH, SECOND_READING, CHOOSING, CHECKING)
_VIEWERS = (WORKBENCH, SECOND_READING)
_PASSAGES = (CHOOSING, CHECKING)

_SYMBOLS = {"ArrowLeft": "←", "ArrowRight": "→", "ArrowUp": "↑", "ArrowDown": "↓", "Escape": "Esc"}
_DIGITS = "1 2 3 4 5 6 7 8 9"


@dataclass(frozen=True, slots=True)
class KeyRow:
    """Some keys, named as in aria-keyshortcuts, what they mean, and the screens that have them."""

    keys: str
    meaning: str
    screens: tuple[str, ...]

    @property
    def caps(self) -> list[str]:
        """Return the keys as a person sees them on the keyboard."""
        if self.keys == _DIGITS:
            return ["1 to 9"]
        return [_SYMBOLS.get(key, key) for key in self.keys.split()]


KEYS: dict[str, tuple[KeyRow, ...]] = {
    "Go through": (
        KeyRow("N P", "Next or previous thing to decide", SCREENS),
        KeyRow(". ,", "Next or previous mark or passage, decided or not", SCREENS),
        KeyRow("PageDown PageUp", "Next or previous page", SCREENS),
        KeyRow("G", "Go to a page", _VIEWERS),
        KeyRow("+ -", "Zoom in or out", SCREENS),
        KeyRow("/", "Find words", _VIEWERS),
        KeyRow("F Shift+F", "Next or previous match", _VIEWERS),
        KeyRow("V", "Show labels in place of words", _VIEWERS),
        KeyRow("Shift+V", "Read as the next recipient", (SECOND_READING,)),
        KeyRow("O", "Go on to send or approve", (WORKBENCH, SECOND_READING, CHOOSING)),
        KeyRow("Escape", "Close the question or the menu, or stop selecting", SCREENS),
        KeyRow("?", "List the keys", SCREENS),
    ),
    "Decide": (
        KeyRow("T", "Redact or cover. A suggestion is redacted in the whole case", (WORKBENCH,)),
        KeyRow("K", "Keep. It is kept in the whole case if the second reader agrees", (WORKBENCH,)),
        KeyRow("Shift+T Shift+K", "Redact, or keep, here only", (WORKBENCH,)),
        KeyRow("Y", "Show the passage, but leave out the parts that are ticked", _PASSAGES),
        KeyRow("X", "Leave the passage out", _PASSAGES),
        KeyRow("Shift+X", "Leave out the rest of the page", (CHOOSING,)),
        KeyRow(_DIGITS, "Give the answer with this number", SCREENS),
        KeyRow("A", "Give the same answer for all of this kind", _VIEWERS),
        KeyRow("E", "Redact these words everywhere in this case", (WORKBENCH,)),
        KeyRow("D Shift+D", "Redact, or keep, in both of two copies", (WORKBENCH,)),
        KeyRow("I", "Say who this is, from everybody in the case", (WORKBENCH,)),
        KeyRow("Shift+I", "List the names that are in doubt", (WORKBENCH,)),
        KeyRow("L", "Change the label", (WORKBENCH,)),
        KeyRow("H", "Hide a date or relationship from everybody", (WORKBENCH,)),
        KeyRow("C", "Confirm this page", (WORKBENCH, CHECKING)),
        KeyRow("Q", "Show the officer this place", (SECOND_READING,)),
        KeyRow("U", "Undo", (WORKBENCH, *_PASSAGES)),
        KeyRow("R", "Redo", (WORKBENCH,)),
    ),
    "Select and withhold": (
        KeyRow("S", "Select words, or a part of the passage", (WORKBENCH, *_PASSAGES)),
        KeyRow("ArrowUp ArrowDown", "Move what is selected up or down", (WORKBENCH, CHOOSING)),
        KeyRow("ArrowLeft ArrowRight", "Move what is selected left or right", (WORKBENCH,)),
        KeyRow("Shift+C", "Redact the column of a table", (WORKBENCH,)),
        KeyRow("W", "Withhold this as a secret", (*_VIEWERS, CHOOSING)),
        KeyRow("Shift+W", "Withhold the whole document", (WORKBENCH,)),
    ),
    "Cover": (
        KeyRow("B", "Draw a box. The arrows move it, and Enter covers it", (WORKBENCH,)),
        KeyRow("M", "Move or resize a mark on handwriting", (WORKBENCH,)),
        KeyRow("Shift+P", "Cover the whole page", (WORKBENCH,)),
    ),
}


def add(pages: Blueprint) -> None:
    """Let the templates list a screen's keys."""
    pages.add_app_template_global(list_keys)


def list_keys(screen: str) -> dict[str, list[KeyRow]]:
    """Return a screen's rows under their headings, without the headings that have none."""
    groups = {
        heading: [row for row in rows if screen in row.screens] for heading, rows in KEYS.items()
    }
    return {heading: rows for heading, rows in groups.items() if rows}
