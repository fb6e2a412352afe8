"""CSV and its relatives: every record a table row, whatever the delimiter and encoding."""

from services.redaction.readers.base.assemble import MAX_TEXT, Assembly
from services.redaction.readers.base.tables import MAX_CELLS, MAX_ROWS, Tables, check_size
from services.redaction.readers.text.entities import read_entities
from services.redaction.readers.text.plain import decode
from shared.domain.file_types.delimited import delimiter_of, records
from shared.ports.program import ProgramSource

_NONE = "\0"  # no clean text has it


def read(source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:  # noqa: ARG001
    """Read the records as one table; without a delimiter it has one column."""
    check_size(characters=source.size // 4)
    text = decode(source)
    delimiter = delimiter_of(text, 1) or _NONE
    lines = text.count("\n") + 1
    if lines > MAX_ROWS or lines + text.count(delimiter) > MAX_CELLS or len(text) > MAX_TEXT:
        _count(text, delimiter)
    rows = records(text, delimiter)
    Tables(assembly).add((list(map(read_entities, row)) for row in rows) if "&" in text else rows)


def _count(text: str, delimiter: str) -> None:
    """Refuse what is too large before any of it is written."""
    rows = cells = characters = 0
    for record in records(text, delimiter):
        if any(record):
            rows, cells = rows + 1, cells + len(record)
            characters += sum(map(len, record))
            check_size(rows, cells, characters)
