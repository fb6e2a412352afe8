"""Outlook messages (MSG): the same as an e-mail, from Outlook's own container.

A meeting or an appointment also says when and where it is.

A message attached to the message is read in place, because the container cannot hand it out as a
file of its own. So is a signed message, which Outlook keeps whole as its only attachment.
"""

import struct
from collections.abc import Iterable
from typing import IO, Any, cast

from olefile import OleFileIO
from olefile.olefile import STGTY_STREAM
from oxmsg import Message
from oxmsg.domain import constants
from oxmsg.properties import Properties

from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.base.pictures_inside import is_placed
from services.redaction.readers.base.uk_time import convert_to_uk
from services.redaction.readers.emails.mail import (
    SHOWN,
    File,
    add_body,
    add_files,
    add_headers,
    add_signed,
    is_logo,
    shown_in,
)
from services.redaction.readers.emails.meetings import FieldIds, list_meeting_rows
from services.redaction.readers.emails.rich_text import html_of
from services.redaction.readers.emails.smime import signed_content
from services.redaction.readers.text.web_page import decode_html
from shared.ports.program import ProgramRefusal, ProgramSource

_MAX_BYTES = 200 << 20
_MAX_DEPTH = 5
_HEADER = struct.Struct("<30xH12xI16xI4xI")
"""Sector size as a power of two, and how many sectors its three tables are said to have."""

_SECTOR_SIZES = (9, 12)
_EMBEDDED_HEADER = 24
_EMBEDDED_STORAGE = "__substg1.0_3701000D"
_CONTENT_ID, _ATTACH_FLAGS, _SHOWN_IN_HTML = 0x3712, 0x3714, 4  # MS-OXCMSG 2.2.2
_ATTACH_METHOD, _OLE_OBJECT = 0x3705, 6
_OBJECT_STREAMS = ("contents", "package")
_NAMES_STORAGE = "__nameid_version1.0"  # MS-OXMSG 2.2.3
_GUID_STREAM, _NAME_STREAM = "__substg1.0_00020102", "__substg1.0_00030102"
_NAME_ENTRY = struct.Struct("<IHH")
_FIRST_LISTED_GUID, _FIRST_NAMED_ID = 3, 0x8000
_SMIME_CLASSES = ("ipm.note.smime", "ipm.note.secure")


def read(source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:  # noqa: ARG001
    """Read the message."""
    if source.size > _MAX_BYTES:
        raise ProgramRefusal("file-too-large")
    _check_sizes(source)
    message = Message.load(cast("IO[bytes]", source.file()))
    storage = message._storage  # noqa: SLF001 - no public way to nested ones
    kind = message.message_class.casefold()
    if kind.startswith(_SMIME_CLASSES) and "multipartsigned" not in kind:
        held = (_data(_properties(one)) for one in storage.iter_attachment_storages())
        if all(signed_content(data) is None for data in held):
            raise ProgramRefusal("file-encrypted")
    field_ids = _read_field_ids(storage)
    transport = dict(_transport_headers(message))
    shown = add_message(assembly, message.properties, transport, _list_attached(storage), field_ids)
    files = _attachments(storage, message.properties, shown, assembly, 0, field_ids=field_ids)
    add_files(assembly, files)


def _read_field_ids(storage: Any) -> FieldIds:
    """Return the ids of the named properties, which hold for attached messages too."""
    streams = {
        stream.name: stream.bytes_
        for inner in storage.storages
        if inner.name == _NAMES_STORAGE
        for stream in inner.streams
    }
    guids, entries = streams.get(_GUID_STREAM, b""), streams.get(_NAME_STREAM, b"")
    whole_entries = entries[: len(entries) - len(entries) % _NAME_ENTRY.size]
    field_ids = {}
    for number, guid_and_kind, index in _NAME_ENTRY.iter_unpack(whole_entries):
        guid_index, is_named_in_words = divmod(guid_and_kind, 2)
        if guid_index >= _FIRST_LISTED_GUID and not is_named_in_words:
            start = 16 * (guid_index - _FIRST_LISTED_GUID)
            field_ids[guids[start : start + 16], number] = _FIRST_NAMED_ID + index
    return field_ids


def _check_sizes(source: ProgramSource) -> None:
    """Refuse a container that says to hold more than it does, before room is made for it.

    Chains of sectors may run in circles, so that a small file fills any room that it asks for.
    """
    header = source.read_at(0, _HEADER.size)
    if len(header) < _HEADER.size:
        raise ProgramRefusal("file-truncated")
    power, *tables = _HEADER.unpack(header)
    if power not in _SECTOR_SIZES or sum(tables) << power > source.size:
        raise ProgramRefusal("file-damaged")
    with OleFileIO(cast("IO[bytes]", source.file())) as container:
        entries = [entry for entry in container.direntries if entry is not None]
    if sum(entry.size for entry in entries if entry.entry_type == STGTY_STREAM) > source.size:
        raise ProgramRefusal("file-bomb")


def _transport_headers(message: Message) -> list[tuple[str, str]]:
    return [(name.title(), str(value)) for name, value in message.message_headers.items()]


def add_message(
    assembly: Assembly,
    properties: Any,
    transport: dict[str, str],
    attached: Iterable[Any] = (),
    field_ids: FieldIds | None = None,
) -> frozenset[str]:
    """Append headers and text from a message's properties; answers the pictures that it shows."""
    stored = {
        "From": _sender(properties),
        "To": _text(properties, constants.PID_DISPLAY_TO),
        "Cc": _text(properties, constants.PID_DISPLAY_CC),
        "Bcc": _text(properties, constants.PID_DISPLAY_BCC),
        "Subject": _text(properties, constants.PID_SUBJECT),
        "Date": _date(properties),
    }
    headers = []
    for name in SHOWN:
        values = dict.fromkeys((transport.get(name, ""), stored.get(name, "")))
        headers += [(name, value) for value in values if value]
    headers += list_meeting_rows(properties, field_ids or {})
    add_headers(assembly, headers)
    plain, html = _text(properties, constants.PID_BODY), _html(properties)
    if not html and (rich := properties.binary_prop_value(constants.PID_RTF_COMPRESSED)):
        try:
            html = html_of(rich)
        except ValueError:
            if not plain.strip():
                assembly.warn("body-not-read")
    named = ((_text(one, _CONTENT_ID).strip("<>") or _name(one), one) for one in attached)
    add_body(assembly, plain, html, {f"cid:{name}": _data(one) for name, one in named})
    return shown_in(html)


def _text(properties: Any, identifier: int) -> str:
    return (properties.str_prop_value(identifier) or "").rstrip("\x00")


def _sender(properties: Any) -> str:
    name = _text(properties, constants.PID_SENDER_NAME)
    address = _text(properties, constants.PID_SENDER_SMTP_ADDRESS) or _text(
        properties, constants.PID_SENDER_EMAIL_ADDRESS
    )
    return f"{name} <{address}>" if address else name


def _date(properties: Any) -> str:
    sent = properties.date_prop_value(constants.PID_CLIENT_SUBMIT_TIME)
    return convert_to_uk(sent).strftime("%d/%m/%Y %H:%M") if sent else ""


def _html(properties: Any) -> str:
    data = properties.binary_prop_value(constants.PID_HTML)
    return decode_html(data) if data else _text(properties, constants.PID_BODY_HTML)


def _properties(attached: Any) -> Any:
    return Properties(attached, properties_header_offset=8)


def _list_attached(storage: Any) -> list[Any]:
    return [_properties(one) for one in storage.iter_attachment_storages()]


def _data(properties: Any) -> bytes:
    return properties.binary_prop_value(constants.PID_ATTACH_DATA_BINARY) or b""


def _attachments(
    storage: Any,
    message: Any,
    shown: frozenset[str],
    assembly: Assembly,
    depth: int,
    *,
    field_ids: FieldIds,
) -> list[File]:
    """Files attached at any depth; messages attached are read in place."""
    if depth > _MAX_DEPTH:
        raise ProgramRefusal("file-too-deep")
    smime = _text(message, constants.PID_MESSAGE_CLASS).casefold().startswith(_SMIME_CLASSES)
    files = []
    for attached in storage.iter_attachment_storages():
        properties = _properties(attached)
        inner = next((one for one in attached.storages if one.name == _EMBEDDED_STORAGE), None)
        if inner is None and smime and _name(properties).casefold() in {"", "smime.p7m"}:
            files += add_signed(assembly, _data(properties))
        elif inner is None:
            files += attached_file(assembly, properties, shown)
        elif properties.int_prop_value(_ATTACH_METHOD) == _OLE_OBJECT:
            files += _pasted(assembly, _name(properties), inner)
        else:
            assembly.part("Email", depth + 1)
            forwarded = Properties(inner, _EMBEDDED_HEADER)
            pictures = add_message(assembly, forwarded, {}, _list_attached(inner), field_ids)
            files += _attachments(
                inner, forwarded, pictures, assembly, depth + 1, field_ids=field_ids
            )
    return files


def _name(properties: Any) -> str:
    long = _text(properties, constants.PID_ATTACH_LONG_FILENAME)
    return long or _text(properties, constants.PID_ATTACH_FILENAME)


def attached_file(assembly: Assembly, properties: Any, shown: frozenset[str]) -> list[File]:
    """The file, unless it is a logo. One that is only linked to is empty, and is held back."""
    name, data = _name(properties), _data(properties)
    if is_placed(assembly, data):
        return []
    flagged = (properties.int_prop_value(_ATTACH_FLAGS) or 0) & _SHOWN_IN_HTML
    in_text = bool(flagged) or _text(properties, _CONTENT_ID) in shown
    if is_logo(name, data, in_text=in_text) and not assembly.holds_words(data):
        assembly.warn("images-left-out")
        return []
    return [(name or "attachment", data)] if name or data else []


def _pasted(assembly: Assembly, name: str, storage: Any) -> list[File]:
    """A picture or document that was pasted into Rich Text."""
    held = (one.bytes_ for one in storage.streams if one.name.casefold() in _OBJECT_STREAMS)
    data = next(held, b"")
    if not data or (is_logo(name, data, in_text=True) and not assembly.holds_words(data)):
        assembly.warn("images-left-out" if data else "text-left-out")
        return []
    return [(name or "attachment", data)]
