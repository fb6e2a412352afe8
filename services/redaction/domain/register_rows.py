"""The people of the register as rows of six cells: typed into a table, or read from CSV.

Only cells that differ from what was shown are applied. Whatever else an entry holds stays, and so
does what somebody else changed meanwhile.
"""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from services.redaction.domain.dates import month_number
from services.redaction.domain.register import (
    CHILDREN,
    MAX_VALUE,
    Entry,
    EntryKind,
    Identifier,
    Register,
    check_relatives,
    dump_register,
    load_register,
)
from shared.domain.errors import Invalid

COLUMNS = {
    "label": "Label",
    "role": "Role",
    "names": "Names",
    "dob": "Date of birth",
    "addresses": "Address",
    "nhs": "NHS number",
}
ROLES = {
    "child": "Child who died or was harmed",
    "sibling": "Sibling",
    "parent": "Parent",
    "carer": "Carer",
    "relative": "Other relative",
    "professional": "Professional",
    "other": "Somebody else",
}
MAX_ROWS = 200
_HEADINGS = {
    **{key: key for key in COLUMNS},
    **{words.casefold(): key for key, words in COLUMNS.items()},
    "name": "names",
}
_ROLE_WORDS = {
    **{key: key for key in ROLES},
    **{words.casefold(): key for key, words in ROLES.items()},
    **dict.fromkeys(("mother", "father"), "parent"),
    **dict.fromkeys(("brother", "sister"), "sibling"),
}
_DAY = re.compile(r"([0-9]{1,2})[ ./-]+([0-9]{1,2}|[A-Za-z]+)[ ./-]+([0-9]{4})")
_LABEL = "Enter a label of letters, digits and spaces, like Child A or Mother"
_TWICE = "Another entry has this label. Enter another"


@dataclass(frozen=True, slots=True)
class Row:
    """Cells by column; ``shown`` is what they held at first, and empty for a new person."""

    cells: Mapping[str, str] = field(default_factory=dict)
    shown: Mapping[str, str] = field(default_factory=dict)

    def changed(self) -> dict[str, str]:
        """The cells that differ from what was shown."""
        now = {key: self.cells.get(key, "").strip() for key in COLUMNS}
        return {key: now[key] for key in now if now[key] != self.shown.get(key, "").strip()}


def row_of(entry: Entry) -> Row:
    """A person as the table shows them; several values stand with semicolons between."""
    cells = {
        "label": entry.label,
        "role": entry.role,
        "names": "; ".join(entry.names),
        "dob": f"{entry.dob:%d/%m/%Y}" if entry.dob else "",
        "addresses": "; ".join(entry.addresses),
        "nhs": "; ".join(one.value for one in entry.identifiers if is_nhs(one)),
    }
    cells = {key: " ".join(value.split()) for key, value in cells.items()}  # a box has one line
    return Row(cells, cells)


def is_nhs(number: Identifier) -> bool:
    """Whether it is an NHS number, as "nhs" or "NHS number"."""
    return number.type.casefold().startswith("nhs")


def read_rows(untrusted: str) -> list[Row]:
    """New people from CSV, or from cells that were copied out of a spreadsheet.

    A first row of headings gives the order of the columns. Raises Invalid ``register-rows``, which
    names a row or a column and never a value.
    """
    first = untrusted.lstrip("\r\n").partition("\n")[0]
    stream = io.StringIO(untrusted, newline="")
    try:
        read = list(csv.reader(stream, delimiter="\t" if "\t" in first else ",", strict=True))
    except csv.Error as error:
        raise _unreadable("The rows cannot be read. Check their quotation marks") from error
    lines = [(n, cells) for n, cells in enumerate(read, 1) if any(map(str.strip, cells))]
    columns = list(COLUMNS)
    if lines and "label" in (cell.strip().casefold() for cell in lines[0][1]):
        columns = _columns(lines.pop(0)[1])
    if not 0 < len(lines) <= MAX_ROWS:
        raise _unreadable(f"Give from 1 to {MAX_ROWS} people at a time")
    if long := [str(n) for n, cells in lines if any(map(str.strip, cells[len(columns) :]))]:
        raise _unreadable(
            f"There are too many cells in row {', '.join(long)}. Put quotation marks around an "
            "address that has commas"
        )
    return [_new_row(dict(zip(columns, cells, strict=False))) for _, cells in lines]


def _columns(headings: list[str]) -> list[str]:
    while not headings[-1].strip():
        headings = headings[:-1]
    found: list[str] = []
    for number, heading in enumerate(headings, 1):
        key = _HEADINGS.get(heading.strip().casefold())
        if key is None or key in found:
            known = ", ".join(COLUMNS.values())
            raise _unreadable(f"Change the heading of column {number}. Use each once: {known}")
        found.append(key)
    return found


def _new_row(cells: dict[str, str]) -> Row:
    lines = {key: "; ".join(filter(str.strip, value.splitlines())) for key, value in cells.items()}
    lines["addresses"] = ", ".join(filter(str.strip, cells.get("addresses", "").splitlines()))
    role = lines.get("role", "").strip()
    return Row({**lines, "role": _ROLE_WORDS.get(role.casefold(), role)})


def _unreadable(message: str) -> Invalid:
    return Invalid("register-rows", message)


def with_rows(
    register: Register, rows: Sequence[Row]
) -> tuple[Register, dict[tuple[int, str], str]]:
    """The register with these rows, and what is wrong by row (from 1) and column.

    The register is only of use when nothing is wrong. Empty rows count for nothing.
    """
    entries = list(register.entries)
    wrong: dict[tuple[int, str], str] = {}
    places = {entry.label: place for place, entry in enumerate(entries)}
    rows_at: dict[int, int] = {}
    for number, row in enumerate(rows, 1):
        if not row.changed():
            continue
        place = places.get(row.shown.get("label", ""), len(entries))
        if place == len(entries):
            entries.append(Entry("", EntryKind.PERSON))
            changed = {key: row.cells.get(key, "").strip() for key in COLUMNS}
        else:
            changed = row.changed()
        entries[place], faults = _apply(entries[place], changed, register)
        rows_at[place] = number
        wrong |= {(number, column): said for column, said in faults.items()}
    taken = {one.label.casefold() for place, one in enumerate(entries) if place not in rows_at}
    for place, number in rows_at.items():
        if entries[place].label.casefold() in taken:
            wrong.setdefault((number, "label"), _TWICE)
        taken.add(entries[place].label.casefold())
    order = list(COLUMNS)
    in_order = sorted(wrong.items(), key=lambda one: (one[0][0], order.index(one[0][1])))
    return replace(register, entries=tuple(entries)), dict(in_order)


def _apply(
    entry: Entry, cells: Mapping[str, str], before: Register
) -> tuple[Entry, dict[str, str]]:
    wrong = {}
    for column, text in cells.items():
        try:
            entry = _with_cell(entry, column, text)
        except Invalid as error:
            wrong[column] = error.message
    try:
        check_relatives(load_register(dump_register(Register(entries=(entry,)))), before)
    except Invalid as error:
        holds_name = error.code == "register-label-names"
        wrong["label"] = (
            "The label holds the person's name. Enter another" if holds_name else _LABEL
        )
    return entry, wrong


def _with_cell(entry: Entry, column: str, text: str) -> Entry:
    values = tuple(one.strip() for one in text.split(";") if one.strip())
    if any(len(one) > MAX_VALUE for one in values):
        raise _cell(f"Shorten this to {MAX_VALUE} characters")
    match column:
        case "label":
            return replace(entry, label=text)
        case "role" if text not in ROLES:
            raise _cell("Choose a role")
        case "role":
            return replace(entry, role=text, name_for=entry.name_for if text in CHILDREN else ())
        case "names":
            return replace(entry, names=values)
        case "addresses":
            return replace(entry, addresses=values)
        case "dob":
            return replace(entry, dob=_day(text) if text else None)
    if not all(re.fullmatch(r"(?:[0-9][ -]?){10}", one) for one in values):
        raise _cell("Enter an NHS number of 10 digits")
    others = (one for one in entry.identifiers if not is_nhs(one))
    return replace(entry, identifiers=(*(Identifier("nhs", one) for one in values), *others))


def _day(text: str) -> date:
    try:
        if found := _DAY.fullmatch(text):
            return date(int(found[3]), month_number(found[2]) or int(found[2]), int(found[1]))
        return date.fromisoformat(text)
    except ValueError as error:
        raise _cell("Enter a real date of birth, like 14/03/2021") from error


def _cell(message: str) -> Invalid:
    return Invalid("register-value", message)
