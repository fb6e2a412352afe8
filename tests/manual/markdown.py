"""The pieces of Markdown that several pages use."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence


class Entries[Entry]:
    """Things that a template shares out among its sections. Each must be placed exactly once."""

    def __init__(self, entries: Mapping[str, Entry], write: Callable[[list[Entry]], str]) -> None:
        self.unplaced = dict(entries)
        self._write = write

    def __call__(self, *names: str) -> str:
        """Return the text for these entries."""
        for name in names:
            if name not in self.unplaced:
                raise LookupError(f"A template names {name} twice, or the code does not have it.")
        return self._write([self.unplaced.pop(name) for name in names])


def write_table(headings: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """Return a table."""
    lines = [_write_row(headings), "|" + "---|" * len(headings)]
    lines += [_write_row(row) for row in rows]
    return "\n".join(lines)


def _write_row(cells: Sequence[str]) -> str:
    return "| " + " | ".join(cell.replace("|", r"\|") for cell in cells) + " |"


def unwrap(text: str) -> str:
    """Return a paragraph of the source as one line of Markdown."""
    return " ".join(text.replace("``", "`").split())


def list_as_code(names: Iterable[str]) -> str:
    """Return names in the type of code, with commas between them."""
    return ", ".join(f"`{name}`" for name in names)


def make_anchor(heading: str) -> str:
    """Return the anchor that GitHub gives a heading."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")
