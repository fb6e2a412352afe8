"""Model-written documents in the styles of the agencies, with model-labelled answers in the text.

A file of ``written/`` is one case. Lines that begin with ``@entry`` hold its register: label, kind,
role, names parted by semicolons, then ``dob=``, ``addr=``, ``phone=``, ``email=``, ``handle=`` or
the kind of another number. ``@doc`` begins a document. In its text ``[r|…]`` is a value of the
register, ``[d|…]`` names somebody else, ``[q|…]`` is a quasi-identifier, ``[k|…]`` is to be kept.
"""

import re
from collections.abc import Iterator
from datetime import date
from pathlib import Path

from benchmarks.uk_cases.gold import Case, Document, Group, Piece, joined
from services.redaction.domain.register.entries import Entry, EntryKind, Identifier, Register

FOLDER = Path(__file__).with_name("written")
_GROUPS = {"r": Group.REGISTER, "d": Group.DIRECT, "q": Group.QUASI, "k": Group.KEEP}
_MARKED = re.compile(r"\[([rdqk])\|([^\]]+)\]")


def written_cases() -> Iterator[Case]:
    """Every case of the folder, in the order of the file names."""
    for path in sorted(FOLDER.glob("*.txt")):
        yield read(path.read_text(encoding="utf-8"))


def read(text: str) -> Case:
    """The case that a file holds."""
    register, *documents = text.split("@doc ")
    entries = [_entry(line) for line in register.splitlines() if line.startswith("@entry ")]
    return Case(Register("", tuple(entries)), tuple(map(_document, documents)))


def _entry(line: str) -> Entry:
    label, kind, role, names, *values = (
        part.strip() for part in line.removeprefix("@entry ").split("|")
    )
    held: dict[str, list[str]] = {}
    for value in values:
        key, _, written = value.partition("=")
        held.setdefault(key, []).append(written)
    born = held.pop("dob", None)
    return Entry(
        label,
        EntryKind(kind),
        role,
        tuple(name.strip() for name in names.split(";")),
        dob=date.fromisoformat(born[0]) if born else None,
        addresses=tuple(held.pop("addr", ())),
        phones=tuple(held.pop("phone", ())),
        emails=tuple(held.pop("email", ())),
        handles=tuple(held.pop("handle", ())),
        identifiers=tuple(Identifier(key, one) for key, ones in held.items() for one in ones),
    )


def _document(raw: str) -> Document:
    kind, _, body = raw.partition("\n")
    pieces, at = [], 0
    for mark in _MARKED.finditer(body):
        pieces += [Piece(body[at : mark.start()]), Piece(mark[2], _GROUPS[mark[1]], "written")]
        at = mark.end()
    return joined(kind, [*pieces, Piece(body[at:])])
