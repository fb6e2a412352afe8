"""Plain text: paragraphs parted by empty lines, whatever the encoding."""

import codecs
import re

from services.redaction.domain.reading.formatting import LONGEST_LEAD, ParagraphStyle
from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import MAX_TEXT, Assembly, clean
from services.redaction.readers.text.exports import as_meant
from shared.domain.file_types.filetypes import is_text
from shared.domain.file_types.text_encodings import decode_text
from shared.ports.program import ProgramRefusal, ProgramSource

_GAP = re.compile(r"\n(?:[ \t]*+\n)+")
_SAID_OF_ANYTHING = frozenset(("ascii", "iso8859-1", "utf-8"))
"""Encodings, by Python's names, that programs declare by default, whatever they write."""


def decode(source: ProgramSource) -> str:
    """The whole text. Raises ProgramRefusal for too much of it or for what is not text."""
    if source.size > 4 * MAX_TEXT:
        raise ProgramRefusal("file-too-large")
    return as_meant(decode_bytes(source.read_at(0, source.size)))


def decode_bytes(data: bytes) -> str:
    """Return the text of bytes. Raises ProgramRefusal ``file-damaged`` or ``file-encoding``."""
    if not is_text(data):
        raise ProgramRefusal("file-damaged")
    return clean(_decode_or_refuse(data))


def decode_declared(data: bytes, declared: str) -> str:
    """Return the text of bytes whose encoding a message or page declares.

    Raises ProgramRefusal as ``decode_bytes`` does, if the declaration is of no use.
    """
    try:
        encoding = codecs.lookup(declared).name
        if encoding in _SAID_OF_ANYTHING or (encoding == "cp1252" and _is_western_utf8(data)):
            return _decode_or_refuse(data)
        return data.decode(declared, "replace")
    except LookupError, ValueError:  # no encoding of text has that name
        return decode_bytes(data)


def _is_western_utf8(data: bytes) -> bool:
    """Return whether these bytes are UTF-8 for letters that Windows-1252 has.

    Mail programs label such text with their machine's encoding, and a name would be garbled. True
    Windows text can be valid UTF-8 too, as "Ë" before an apostrophe is, but for a rare letter.
    """
    try:
        data.decode().encode("cp1252")
    except UnicodeError:
        return False
    return True


def _decode_or_refuse(data: bytes) -> str:
    text = decode_text(data)
    if text is None:
        raise ProgramRefusal("file-encoding")
    return text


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
