"""Form controls of a Word part (ActiveX): their captions and answers, written where they stand.

Forms with macros use them, and LibreOffice turns an OpenDocument form into them. Only their stored
properties are read, as [MS-OFORMS] lays them out; no control is ever loaded.
"""

import io
from xml.etree.ElementTree import Element, SubElement

from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.base.package import Package
from shared.office.notes import write_note
from shared.office.symbol_fonts import TICKED, UNTICKED
from shared.office.xml_tree import WORD
from shared.ports.program import ProgramRefusal

_R_ID = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}id"
_CLASS = "{http://schemas.microsoft.com/office/2006/activeX}classid"
_LABEL, _BUTTON = "978C9E23", "D7053240"
_TYPED = frozenset(("8BD21D10", "8BD21D20", "8BD21D30"))  # text, list and combo box
_TICKS = frozenset(("8BD21D40", "8BD21D50", "8BD21D60"))  # check box, option and toggle button
_LABEL_WIDTHS = "4444401422222"
_FIELD_WIDTHS = "444411110242222211101144444222004"
"""Bytes that each property takes, by its bit in the mask; texts follow the last of them."""
_LABEL_CAPTION, _SIZE, _PASSWORD, _VALUE, _CAPTION = 3, 8, 9, 22, 23
_ONE_BYTE = 1 << 31
_MOST = 4 << 20


def note_unread_control() -> str:
    """Return the note for the place of a control whose answer is in no copy."""
    return write_note("[form control, not read]")


def add_unplaced_note(assembly: Assembly) -> None:
    """Say that controls were not read, where nothing tells their places."""
    assembly.warn("text-left-out")
    assembly.add(BlockKind.NOTE, write_note("[form controls, not read, position not shown]"))


def with_controls(package: Package, part: str, assembly: Assembly) -> Element:
    """The part's tree, with text in the place of each control, or a note that it is not read."""
    root = package.xml(part)
    if next(root.iter(f"{WORD}control"), None) is None:
        return root
    targets = {one.id: package.find(one.target) for one in package.relations(part)}
    for holder in [*root.iter(f"{WORD}object"), *root.iter(f"{WORD}pict")]:
        if (control := holder.find(f"{WORD}control")) is None:
            continue
        try:
            shown = _shown(package, targets[control.get(_R_ID, "")] or "")
        except ProgramRefusal, OSError, LookupError, ValueError:
            assembly.warn("text-left-out")
            SubElement(holder, f"{WORD}t").text = f" {note_unread_control()} "
            continue
        holder.clear()
        holder.tag, holder.text = f"{WORD}t", f" {shown} " if shown else ""
    return root


def _shown(package: Package, name: str) -> str:
    kind = package.xml(name).get(_CLASS, "")[1:9].upper()
    if kind == _BUTTON:
        return ""
    (stored,) = package.relations(name)
    data = _contents(package.read(package.find(stored.target) or "", _MOST))
    if kind == _LABEL:
        found, at = _properties(data, 4, _LABEL_WIDTHS)
        return _text(data, at, found.get(_LABEL_CAPTION, 0))[0]
    if kind not in _TYPED | _TICKS:
        raise ValueError(kind)
    found, at = _properties(data, 8, _FIELD_WIDTHS)
    value, at = _text(data, at + 8 * (_SIZE in found), found.get(_VALUE, 0))
    if kind in _TYPED:
        return "" if found.get(_PASSWORD) else value
    return f"{TICKED if value == '1' else UNTICKED} {_text(data, at, found.get(_CAPTION, 0))[0]}"


def _contents(stored: bytes) -> bytes:
    """The properties: a stream of a compound file, or what follows the class's id."""
    from olefile import MAGIC, OleFileIO  # noqa: PLC0415 - seldom needed, and slow to load

    if not stored.startswith(MAGIC):
        return stored[16:]
    with OleFileIO(io.BytesIO(stored)) as compound:
        return bytes(compound.openstream("contents").read(_MOST))


def _properties(data: bytes, mask_bytes: int, widths: str) -> tuple[dict[int, int], int]:
    """The properties that are set, by their bits, and where they end."""
    if not data.startswith(b"\x00\x02"):
        raise ValueError("version")
    at = 4 + mask_bytes
    mask = int.from_bytes(data[4:at], "little")
    found = {}
    for bit, width in enumerate(map(int, widths)):
        if mask >> bit & 1:
            at += -at % (width or 1)
            found[bit] = int.from_bytes(data[at : at + width], "little")
            at += width
    return found, at + -at % 4


def _text(data: bytes, at: int, count: int) -> tuple[str, int]:
    """A text of ``count`` bytes, and where the next begins."""
    end = at + count % _ONE_BYTE
    if end > len(data):
        raise ValueError("length")
    return data[at:end].decode("latin-1" if count & _ONE_BYTE else "utf-16-le"), end + -end % 4
