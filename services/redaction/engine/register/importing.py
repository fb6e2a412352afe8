"""A register from a file as people keep it: JSON, CSV, copied cells or a workbook."""

import csv
import io
import json
from collections.abc import Callable

from services.redaction.domain.reading.comment_pointers import drop_pointer
from services.redaction.domain.reading.model import BlockKind, Reading
from services.redaction.domain.reading.senders_words import SendersWords
from services.redaction.domain.register.entries import (
    MAX_ENTRIES,
    Register,
    dump_register,
    load_register,
)
from services.redaction.domain.register_changes.rows import read_rows, with_rows
from shared.domain.errors import Invalid
from shared.domain.file_types.filetypes import identify, is_text
from shared.domain.file_types.text_encodings import require_text
from shared.ports.sandbox import Sandbox
from shared.ports.source import BytesSource

_MOST_TOLD = 10
_NO_REGISTER = "Give the register as a spreadsheet, a CSV file or JSON"
_UNSEEN = frozenset(
    ("hidden-rows", "hidden-columns", "crossed-out-text", "formulas-without-values")
)


def is_json(text: str) -> bool:
    """Whether this is meant as JSON and not as rows, be it after comments or a code fence."""
    lines = (line.strip() for line in text.splitlines())
    first = next((one for one in lines if one and not one.startswith(("```", "//", "#"))), "")
    return first.startswith(("{", "[", "/*"))


def text_in(untrusted: bytes, sandbox: Callable[[], Sandbox]) -> str:
    """A file's text; of a workbook, which is read in the sandbox, its table as CSV.

    Raises Invalid: ``file-encoding``, ``register-rows``, or what the workbook is refused with.
    """
    if _is_text(untrusted):
        return require_text(untrusted, "register")
    from services.redaction.readers.host.client import read_document  # noqa: PLC0415 - slow to load

    source = BytesSource(untrusted)
    return _as_csv(read_document(sandbox(), source, ocr=False).reading)


def _is_text(untrusted: bytes) -> bool:
    if identify(len(untrusted), BytesSource(untrusted).read_at) == "office-xml":
        return False  # the reader refuses it, and says what to do
    return is_text(untrusted) and not untrusted.startswith(b"PK\x03\x04")


def register_in(untrusted: bytes, sandbox: Callable[[], Sandbox]) -> Register:
    """The register in a file. Raises Invalid, which names places and never a value."""
    text = text_in(untrusted, sandbox)
    try:
        return _register(text)
    except Invalid as error:
        if _is_text(untrusted):
            raise
        said = f"{error.message.rstrip('.')}. Empty rows are not counted."
        raise Invalid(error.code, said) from error


def register_json(untrusted: bytes, sandbox: Callable[[], Sandbox]) -> str:
    """The same as JSON; JSON is handed on as it is, for the verifier reads it in its own way."""
    text = require_text(untrusted, "register") if _is_text(untrusted) else ""
    if not is_json(text):
        return dump_register(register_in(untrusted, sandbox))
    try:
        json.loads(text)
    except ValueError:
        load_register(text)  # says where
    return text


def _register(text: str) -> Register:
    if is_json(text):
        return load_register(text)
    rows = read_rows(text, MAX_ENTRIES)
    register, wrong = with_rows(Register(), rows)
    said = [
        f"Row {rows[number - 1].line}, {rows[number - 1].name_faulty_column(column)}: {why}."
        for (number, column), why in wrong.items()
    ]
    if said:
        raise Invalid("register-rows", " ".join(said[:_MOST_TOLD]), count=len(said))
    return load_register(dump_register(register))


def _as_csv(reading: Reading) -> str:
    """Nobody on a workbook is left out in silence: it must have one table, all of it shown."""
    rows = [block for block in reading.blocks if block.kind is BlockKind.ROW]
    if reading.file_type != "xlsx" or not rows:
        raise Invalid("register-rows", _NO_REGISTER)
    if _UNSEEN.intersection(reading.warnings):
        raise Invalid(
            "register-rows",
            "The sheet has hidden rows or columns, crossed-out words or formulas without a result. "
            "Show or delete them",
        )
    if rows[0].table != rows[-1].table:
        raise Invalid("register-rows", "The workbook has several sheets. Put everybody on one")
    made = io.StringIO(newline="")
    made.write("sep=,\n")
    titles = [one for one in reading.blocks if one.kind is BlockKind.PARAGRAPH]
    places = [*([(one.start, one.end)] for one in titles), *(row.cells for row in rows)]
    own = SendersWords(reading)
    csv.writer(made).writerows(
        drop_pointer([own.text[own.shift(start) : own.shift(end)] for start, end in row])
        for row in places
    )
    return made.getvalue()
