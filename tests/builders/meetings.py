"""Outlook's meetings, as MSG files and as winmail.dat."""

import struct
from collections.abc import Mapping, Sequence
from datetime import date, datetime, timedelta
from uuid import UUID

from tests.builders.files import _compound, _mapi
from tests.builders.mail_files import _attribute

START, END, PLACE, ALL_DAY, RECURRENCE = 0x820D, 0x820E, 0x8208, 0x8215, 0x8216
PROPOSES, PROPOSED_START, PROPOSED_END = 0x8257, 0x8250, 0x8251
REQUEST = "IPM.Schedule.Meeting.Request"
_APPOINTMENT = UUID("00062002-0000-0000-c000-000000000046").bytes_le
_EPOCH = datetime.fromisoformat("1601-01-01")

Value = datetime | str | bytes | bool


def _encode(value: Value) -> tuple[int, bytes]:
    """Return a value's type and its bytes. A moment is in UTC."""
    if isinstance(value, datetime):
        return 0x40, struct.pack("<Q", (value - _EPOCH) // timedelta(microseconds=1) * 10)
    if isinstance(value, str):
        return 0x1F, value.encode("utf-16-le")
    if isinstance(value, bytes):
        return 0x102, value
    return 0x0B, struct.pack("<L", value)


def _message(header: bytes, kind: str, fields: Mapping[int, Value]) -> dict[str, object]:
    texts = {0x001A: kind, 0x0037: "Core group", 0x1000: "Please come."}
    tree = _mapi(header, texts, {}, {0x340D: 0x00040000})
    for identifier, value in enumerate(fields.values(), 0x8000):
        value_type, data = _encode(value)
        if isinstance(value, str | bytes):
            tree[f"__substg1.0_{identifier:04X}{value_type:04X}"] = data
            data = struct.pack("<L", len(data))
        tree["__properties_version1.0"] += struct.pack("<2HL8s", value_type, identifier, 6, data)
    return tree


def msg(fields: Mapping[int, Value], kind: str = REQUEST, *, forwarded: bool = False) -> bytes:
    """Return an Outlook item with these fields, or a mail to which that item is attached."""
    entries = b"".join(struct.pack("<L2H", name, 6, index) for index, name in enumerate(fields))
    names = {"__substg1.0_00020102": _APPOINTMENT, "__substg1.0_00030102": entries}
    tree = _message(bytes(32), kind, fields)
    if forwarded:
        attached = _mapi(bytes(8), {}, {}, {0x3705: 5})
        attached["__substg1.0_3701000D"] = _message(bytes(24), kind, fields)
        tree = _message(bytes(32), "IPM.Note", {}) | {"__attach_version1.0_#00000000": attached}
    return _compound(tree | {"__nameid_version1.0": names} if fields else tree)


def winmail(fields: Mapping[int, Value]) -> bytes:
    """Return a meeting request as Outlook packs it for sending."""
    listed = struct.pack("<L", len(fields))
    for name, value in fields.items():
        value_type, data = _encode(value)
        if isinstance(value, str | bytes):
            data = struct.pack("<2L", 1, len(data)) + data + bytes(-len(data) % 4)
        listed += struct.pack("<2H16s2L", value_type, 0x8000, _APPOINTMENT, 0, name) + data
    kind = _attribute(1, 0x00078008, b"IPM.Microsoft Schedule.MtgReq\0")
    return b"\x78\x9f\x3e\x22\x01\x00" + kind + _attribute(1, 0x00069003, listed)


def weekly(weeks: int, weekdays: int, last: date | None, cancelled: Sequence[date] = ()) -> bytes:
    """Return the pattern of a weekly series. ``weekdays`` has a bit for each day from Sunday."""

    def minutes(day: date) -> bytes:
        return struct.pack("<L", (day - _EPOCH.date()).days * 1440)

    head = struct.pack("<5H4L", 0x3004, 0x3004, 0x200B, 1, 0, 0, weeks, 0, weekdays)
    ending = struct.pack("<4L", 0x2021 if last else 0x2023, 10, 1, len(cancelled))
    changes = b"".join(map(minutes, cancelled)) + bytes(4)
    return (
        head + ending + changes + minutes(date(2025, 9, 18)) + minutes(last or date(4500, 12, 31))
    )
