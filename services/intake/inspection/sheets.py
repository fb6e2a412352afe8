"""The trusted side of reading a sheet: runs the parser in the sandbox and checks its answer."""

from shared.domain.errors import Invalid
from shared.ports.sandbox import Limits, Sandbox
from shared.ports.source import BytesSource

_PROGRAM = "services.intake.inspection.sheet_program"
_LIMITS = Limits(wall_seconds=60.0, cpu_seconds=20, memory_bytes=1 << 30, total_bytes=4 << 20)
_UNREADABLE = (
    "This cannot be read. Save it as CSV UTF-8 or XLSX without a password, or paste the cells"
)


def read_sheet(sandbox: Sandbox, untrusted: bytes) -> dict[int, list[str]]:
    """The cells of each filled row, by the row's number.

    Raises Invalid ``sheet``, also for several sheets and for a hidden or crossed-out row.
    """
    try:
        frames = list(sandbox.run(_PROGRAM, {}, BytesSource(untrusted), _LIMITS))
    except Invalid as error:
        raise Invalid("sheet", _UNREADABLE) from error
    rows, sheets = {}, set()
    for frame in frames:
        match frame:
            case {"number": int(number), "hidden": True}:
                raise Invalid("sheet", f"Row {number} is hidden or crossed out. Show or delete it")
            case {"sheet": int(sheet), "number": int(number), "cells": list(cells)}:
                rows[number] = [str(cell) for cell in cells]
                sheets.add(sheet)
            case _:
                raise Invalid("sheet", _UNREADABLE)
    if len(sheets) > 1:
        raise Invalid("sheet", "The workbook has several sheets. Paste the cells of one")
    return rows
