"""winmail.dat (TNEF, MS-OXTNEF): a message that Outlook packed, with its text and its files."""

import struct
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta

from oxmsg.domain import constants

from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.emails.mail import add_files
from services.redaction.readers.emails.meetings import FieldName
from services.redaction.readers.emails.outlook import add_message, attached_file
from services.redaction.readers.emails.rich_text import codec_of
from shared.ports.program import ProgramRefusal, ProgramSource

_MAX_BYTES = 200 << 20
_FIRST = 6  # bytes of the signature and a key
_ATTRIBUTE = struct.Struct("<BH2xI")
_OF_MESSAGE = 1
_CODE_PAGE, _NEW_ATTACHMENT, _PROPERTY_LISTS = 0x9007, 0x9002, (0x9003, 0x9005)
_STRING8, _STRING, _BINARY, _OBJECT, _SEVERAL = 0x1E, 0x1F, 0x102, 0x0D, 0x1000
_OLD_ATTRIBUTES = {
    0x8004: (constants.PID_SUBJECT, _STRING8),
    0x8008: (constants.PID_MESSAGE_CLASS, _STRING8),
    0x800C: (constants.PID_BODY, _STRING8),
    0x800F: (constants.PID_ATTACH_DATA_BINARY, _BINARY),
    0x8010: (constants.PID_ATTACH_FILENAME, _STRING8),
}
_SIZES = {1: 4, 2: 4, 3: 4, 4: 4, 5: 8, 6: 8, 7: 8, 0x0A: 4, 0x0B: 4, 0x14: 8, 0x40: 8, 0x48: 16}
_NAMED, _GUID = 0x8000, 16
_FIRST_OWN_ID = 0x10000  # above any id that a file can hold
_EPOCH = datetime(1601, 1, 1, tzinfo=UTC)


class _Properties:
    """Of the message or of one attachment; asked as those of an MSG file are."""

    def __init__(self, codec: str = "cp1252") -> None:
        self.codec = codec
        self.values: dict[int, tuple[int, bytes]] = {}
        self.field_ids: dict[FieldName, int] = {}

    def str_prop_value(self, identifier: int) -> str:
        """Its text, or empty."""
        kind, data = self.values.get(identifier, (_STRING, b""))
        return data.decode("utf-16-le" if kind == _STRING else self.codec, "replace")

    def binary_prop_value(self, identifier: int) -> bytes | None:
        """Its bytes; those of a message inside are a winmail.dat again."""
        kind, data = self.values.get(identifier, (0, b""))
        return {_BINARY: data, _OBJECT: data[_GUID:]}.get(kind)

    def int_prop_value(self, identifier: int) -> int:
        """Its number, or 0."""
        return int.from_bytes(self.values.get(identifier, (0, b""))[1][:8], "little")

    def date_prop_value(self, identifier: int) -> datetime | None:
        """Its moment."""
        ticks = self.int_prop_value(identifier)
        return _EPOCH + timedelta(microseconds=ticks // 10) if ticks else None


class _Cursor:
    """Takes bytes in order. Raises ValueError past their end."""

    def __init__(self, data: bytes, at: int = 0) -> None:
        self._data = data
        self._at = at

    @property
    def left(self) -> int:
        """How many bytes have not been taken."""
        return len(self._data) - self._at

    def take(self, size: int, multiple: int = 1) -> bytes:
        """So many bytes, and after them what fills up to a multiple."""
        if size > self.left:
            raise ValueError("cut off")
        start, self._at = self._at, self._at + size + -size % multiple
        return self._data[start : start + size]

    def number(self) -> int:
        """One of four bytes."""
        return int.from_bytes(self.take(4), "little")


def read(source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:  # noqa: ARG001
    """Read the message and hand out its files."""
    if source.size > _MAX_BYTES:
        raise ProgramRefusal("file-too-large")
    try:
        message, *attachments = _parsed(source.read_at(0, source.size))
    except (ValueError, KeyError) as error:
        raise ProgramRefusal("file-winmail") from error
    shown = add_message(assembly, message, {}, attachments, message.field_ids)
    add_files(
        assembly, [file for one in attachments for file in attached_file(assembly, one, shown)]
    )


def _parsed(data: bytes) -> list[_Properties]:
    """The message, then its attachments."""
    found, cursor = [_Properties()], _Cursor(data, _FIRST)
    while cursor.left >= _ATTRIBUTE.size:  # some servers add a line break
        level, name, size = _ATTRIBUTE.unpack(cursor.take(_ATTRIBUTE.size))
        value = cursor.take(size)
        cursor.take(2)  # a checksum
        if level not in {1, 2}:
            raise ValueError("no attribute")
        if name == _NEW_ATTACHMENT:
            found.append(_Properties(found[0].codec))
        owner = found[0] if level == _OF_MESSAGE else found[-1]
        if name == _CODE_PAGE:
            owner.codec = codec_of(_Cursor(value).number())
        elif name in _PROPERTY_LISTS:
            owner.values.update(_properties(_Cursor(value), owner.field_ids))
        elif name in _OLD_ATTRIBUTES:
            identifier, kind = _OLD_ATTRIBUTES[name]
            owner.values.setdefault(identifier, (kind, value))
    if cursor.take(cursor.left).strip(b"\r\n\0") or not any(one.values for one in found):
        raise ValueError("cut off")
    return found


def _properties(
    cursor: _Cursor, field_ids: dict[FieldName, int]
) -> Iterator[tuple[int, tuple[int, bytes]]]:
    """Yield each property under its id. One that has a number for a name is given an id here."""
    for _ in range(cursor.number()):
        identifier, kind = divmod(cursor.number(), 0x10000)
        if identifier >= _NAMED:
            guid = cursor.take(_GUID)
            is_named_in_words = cursor.number()
            if is_named_in_words:
                cursor.take(cursor.number(), 4)
            else:
                name = guid, cursor.number()
                identifier = field_ids.setdefault(name, _FIRST_OWN_ID + len(field_ids))
        single = kind & ~_SEVERAL
        sized = single in {_STRING8, _STRING, _BINARY, _OBJECT}
        for _ in range(cursor.number() if sized or kind != single else 1):
            yield identifier, (single, cursor.take(cursor.number() if sized else _SIZES[single], 4))
