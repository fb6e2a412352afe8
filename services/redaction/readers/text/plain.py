"""Plain text: paragraphs parted by empty lines, whatever the encoding."""

import codecs
import re

from services.redaction.domain.reading.formatting import LONGEST_LEAD, ParagraphStyle
from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import MAX_TEXT, Assembly, clean
from services.redaction.readers.text.exports import as_meant
from shared.domain.file_types import text_encodings
from shared.domain.file_types.filetypes import text_encoding
from shared.ports.program import ProgramRefusal, ProgramSource

_GAP = re.compile(r"\n(?:[ \t]*+\n)+")
_SAID_OF_ANYTHING = frozenset(("ascii", "cp1252", "iso8859-1", "utf-8"))
"""Encodings, by Python's names, that programs declare whatever they write."""


def decode(source: ProgramSource) -> str:
    """The whole text. Raises ProgramRefusal for too much of it or for what is not text."""
    if source.size > 4 * MAX_TEXT:
        raise ProgramRefusal("file-too-large")
    return as_meant(decode_bytes(source.read_at(0, source.size)))


def decode_bytes(data: bytes) -> str:
    """Bytes as text in the encoding they show. Raises ProgramRefusal ``file-damaged``."""
    if text_encoding(data) is None:
        raise ProgramRefusal("file-damaged")
    return clean(text_encodings.decode_text(data))


def decode_declared(data: bytes, declared: str) -> str:
    """Bytes in the encoding that a message or page declares, where that can be believed.

    Raises ProgramRefusal ``file-damaged`` where nothing known is declared and it is not text.
    """
    try:
        name = codecs.lookup(declared).name
        if name not in _SAID_OF_ANYTHING:
            return data.decode(declared, "replace")
        text = decode_western(data)
        return text if name == "utf-8" else text_encodings.as_windows(text)
    except LookupError, ValueError:
        return decode_bytes(data)


def decode_western(data: bytes) -> str:
    """UTF-8, and every byte that is none as Windows-1252."""
    return text_encodings.decode_western(data)


def read(source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:  # noqa: ARG001
    """Read the file into paragraphs."""
    add_paragraphs(assembly, decode(source))


def add_paragraphs(assembly: Assembly, text: str, quoted: int = 0) -> None:
    """Append text as paragraphs, perhaps quoted so deep; line breaks inside a paragraph stay."""
    for paragraph in _GAP.split(text):
        style = ParagraphStyle(lead=find_lead(paragraph))
        assembly.add(BlockKind.PARAGRAPH, paragraph, quoted, style)


def find_lead(paragraph: str) -> str:
    """Return the white space before the first word, which may put a heading over its column."""
    before = paragraph[: len(paragraph) - len(paragraph.lstrip(" \t\n"))]
    return before.rpartition("\n")[2][:LONGEST_LEAD]
