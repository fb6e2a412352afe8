"""The program that reads the cells of a CSV file or a workbook; runs inside the sandbox only."""

from collections.abc import Iterator, Mapping
from typing import Any

from shared.domain.file_types.delimited import delimiter_of, records
from shared.domain.file_types.filetypes import is_text
from shared.domain.file_types.text_encodings import decode_text
from shared.ports.program import Emit, ProgramRefusal, ProgramSource

_Row = tuple[int, int, list[str], bool]


def main(_request: Mapping[str, Any], source: ProgramSource, emit: Emit) -> None:
    """Emit ``{"sheet", "number", "cells", "hidden"}`` for each row that is not empty."""
    data = source.read_at(0, source.size)
    rows = _read_workbook(source) if data.startswith(b"PK\x03\x04") else _read_text(data)
    for sheet, number, cells, hidden in rows:
        tidy = [_tidy_cell(cell) for cell in cells]
        if any(tidy):
            emit({"sheet": sheet, "number": number, "cells": tidy, "hidden": hidden})


def _tidy_cell(cell: str) -> str:
    """One line, without the invisible marks that copying from Outlook or the web brings."""
    return " ".join("".join(one for one in cell if one.isprintable() or one.isspace()).split())


def _read_text(data: bytes) -> Iterator[_Row]:
    if not is_text(data):
        raise ProgramRefusal("file-damaged")
    text = decode_text(data)
    if text is None:
        raise ProgramRefusal("file-encoding")
    for number, cells in enumerate(records(text, delimiter_of(text, 1) or "\t"), 1):
        yield 0, number, cells, False


def _read_workbook(source: ProgramSource) -> Iterator[_Row]:
    import openpyxl  # noqa: PLC0415 - slow to load

    book = openpyxl.load_workbook(source.file(), data_only=True)
    for index, sheet in enumerate(book.worksheets):
        for number, row in enumerate(
            sheet.iter_rows() if sheet.sheet_state == "visible" else (), 1
        ):
            struck = any(cell.value and cell.font.strike for cell in row)
            cells = ["" if cell.value is None else str(cell.value) for cell in row]
            yield index, number, cells, bool(struck or sheet.row_dimensions[number].hidden)
