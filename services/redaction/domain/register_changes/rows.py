"""The people of the register as rows of cells: typed into a table, or read from CSV.

Only cells that differ from what was shown are applied. Whatever else an entry holds stays, and so
does what somebody else changed meanwhile.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from itertools import takewhile

from services.redaction.domain.recipients.relative_names import keep_to_names
from services.redaction.domain.register.entries import (
    CHILDREN,
    MAX_VALUE,
    Entry,
    EntryKind,
    Identifier,
    Register,
    check_relatives,
    dump_register,
    load_register,
    normalise_label,
)
from shared.domain.errors import Invalid
from shared.domain.file_types.delimited import (
    MOST_TITLES,
    TOLD,
    count_filled,
    delimiter_of,
    records,
)
from shared.text.dates import MONTH_FIRST, read_date

COLUMNS = {
    "label": "Label",
    "role": "Role",
    "names": "Names",
    "dob": "Date of birth",
    "addresses": "Address",
    "nhs": "NHS number",
    "phones": "Telephone",
}
_WITHOUT_HEADINGS = ("label", "role", "names", "dob", "addresses", "nhs")
"""The columns of rows that have no headings. A further cell is more likely part of an address."""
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
_UNREAD = "unread"
_HEADINGS = {
    **{key: key for key in COLUMNS},
    **{words.casefold(): key for key, words in COLUMNS.items()},
    **dict.fromkeys(("name", "full name"), "names"),
    **dict.fromkeys(("d o b", "birth date", "born"), "dob"),
    "nhs no": "nhs",
    "home address": "addresses",
    "relationship": "role",
    # Any other column is refused: its owner may expect its values to be taken out.
    **dict.fromkeys(("note", "notes", "comment", "comments", "age", "sex", "gender"), _UNREAD),
}
_TELEPHONE_HEADING = re.compile(
    r"(?:(?:home|work|contact|daytime|evening|other) )?"
    r"(?:(?:tel|telephone|phone|mobile|mob|landline)s? ?)+"
    r"(?:nos?|numbers?|home|work)? ?\d?|contact (?:nos?|numbers?)"
)
_ROUNDED = re.compile(r"(?i)\dE\+?\d")
_AS_A_NUMBER = re.compile(r"([1-9]\d{5,})(?:\.0+)?")
_FEWEST_FIGURES, _WITHOUT_ZERO = 6, 10  # of a telephone number
_ROLE_WORDS = {
    **{key: key for key in ROLES},
    **{words.casefold(): key for key, words in ROLES.items()},
    **dict.fromkeys(("mother", "father"), "parent"),
    **dict.fromkeys(("brother", "sister"), "sibling"),
}
_LABEL = "Enter a label of letters, digits, spaces, apostrophes and hyphens, like Child A"
TOO_LATE = "Enter a date of birth in the past, or the day an unborn child is due"
_LONGEST_WAIT = timedelta(days=300)
_TWICE = "Enter a different label. Another entry already has this one"


@dataclass(frozen=True, slots=True)
class Row:
    """Cells by column; ``shown`` is what they held at first, and empty for a new person."""

    cells: Mapping[str, str] = field(default_factory=dict)
    shown: Mapping[str, str] = field(default_factory=dict)
    line: int = field(default=0, compare=False)
    """Which row of its file it was read from, from 1."""
    phone_cells: Sequence[tuple[str, str]] = field(default=(), compare=False)
    """The heading and the cell of each telephone column of its file."""

    def name_faulty_column(self, column: str) -> str:
        """Return the heading under which to look for a fault. Telephones may have several."""
        if column == "phones":
            for heading, cell in self.phone_cells:
                try:
                    _with_cell(Entry("", EntryKind.PERSON), column, ";".join(cell.splitlines()))
                except Invalid:
                    return heading
        return COLUMNS[column]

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
        "phones": "; ".join(entry.phones),
    }
    cells = {key: " ".join(value.split()) for key, value in cells.items()}  # a box has one line
    return Row(cells, cells)


def is_too_late(dob: date | None, today: date) -> bool:
    """Whether nobody who is born or expected can have this date of birth."""
    return dob is not None and dob > today + _LONGEST_WAIT


def is_nhs(number: Identifier) -> bool:
    """Whether it is an NHS number, as "nhs" or "NHS number"."""
    return number.type.casefold().startswith("nhs")


def read_rows(untrusted: str, most: int = MAX_ROWS) -> list[Row]:
    """New people from CSV, or from cells that were copied out of a spreadsheet.

    A row of headings gives the order of the columns. Raises Invalid ``register-rows``, which names
    a row or a column and never a value.
    """
    read = list(records(untrusted, _delimiter(untrusted)))
    for number, cells in enumerate(read, 1):
        for column, cell in enumerate(cells, 1):
            if cell.lstrip().startswith('"') and cell.count('"') % 2:
                raise _unreadable(f"Check the quotation marks in row {number}, column {column}")
    return rows_of_cells(read, most)


def _delimiter(text: str) -> str:
    """Semicolons also part the values of one cell, so the headings or the first row decide."""
    if TOLD.match(text):
        return delimiter_of(text)
    lines = [line for line in text.splitlines() if line.strip()][: MOST_TITLES + 1]
    line = next((one for one in lines if _is_headings(re.split(r"[\t,;|]", one))), None)
    if line is not None:
        return delimiter_of(line, 1) or ","
    first = "".join(lines[:1])
    return "\t" if "\t" in first else found[0] if (found := re.search("[,;|]", first)) else ","


def _heading(cell: str) -> str:
    return " ".join(re.findall(r"[^\W_]+", cell.casefold()))


def _is_headings(cells: Sequence[str]) -> bool:
    return "label" in map(_heading, cells)


def rows_of_cells(read: Sequence[Sequence[str]], most: int = MAX_ROWS) -> list[Row]:
    """The same from the cells of each row; a title above the headings is passed over."""
    lines = [(n, cells) for n, cells in enumerate(read, 1) if any(map(str.strip, cells))]
    columns = list(_WITHOUT_HEADINGS)
    headings: Sequence[str] = ()
    titles = sum(1 for _ in takewhile(lambda line: count_filled(line[1]) == 1, lines[:MOST_TITLES]))
    for at, (number, cells) in enumerate(lines[: titles + 1]):
        if _is_headings(cells):
            columns, lines = _columns(number, cells), lines[at + 1 :]
            headings = cells
            break
    if not 0 < len(lines) <= most:
        raise _unreadable(f"Enter between 1 and {most} people at a time")
    for number, cells in lines:
        for at, cell in enumerate(cells):
            if cell.strip() and not (at < len(columns) and columns[at]):
                raise _unreadable(
                    f"There are too many cells in row {number}: column {at + 1} has no heading. "
                    "Put quotation marks around an address that has commas"
                )
    rows = []
    for number, cells in lines:
        phone_cells = [
            (" ".join(heading.split()), cell)
            for column, heading, cell in zip(columns, headings, cells, strict=False)
            if column == "phones"
        ]
        row = _new_row(_by_column(columns, cells))
        rows.append(replace(row, line=number, phone_cells=phone_cells))
    return rows


def _by_column(columns: Sequence[str], cells: Sequence[str]) -> dict[str, str]:
    """Return a row's cells by their columns. Those of several telephone columns become lines."""
    pairs = list(zip(columns, cells, strict=False))
    phones = [cell for column, cell in pairs if column == "phones"]
    return dict(pairs) | ({"phones": "\n".join(phones)} if phones else {})


def _columns(row: int, headings: Sequence[str]) -> list[str]:
    """What each column holds; empty for one without a heading."""
    found: list[str] = []
    for number, heading in enumerate(headings, 1):
        key = _HEADINGS.get(_heading(heading)) if heading.strip() else ""
        if _TELEPHONE_HEADING.fullmatch(_heading(heading)):
            key = "phones"
        if key is None or (key not in {"", _UNREAD, "phones"} and key in found):
            known = ", ".join(COLUMNS.values())
            raise _unreadable(
                f"Change the heading in row {row}, column {number}. Use each once: {known}. "
                "Head a column Notes if nothing in it needs to be redacted in documents"
            )
        found.append(key)
    return found


def _new_row(cells: dict[str, str]) -> Row:
    lines = {key: "; ".join(filter(str.strip, value.splitlines())) for key, value in cells.items()}
    lines = {key: value for key, value in lines.items() if key in COLUMNS}
    lines["addresses"] = ", ".join(filter(str.strip, cells.get("addresses", "").splitlines()))
    role = lines.get("role", "").strip()
    return Row({**lines, "role": _ROLE_WORDS.get(role.casefold(), role)})


def _unreadable(message: str) -> Invalid:
    return Invalid("register-rows", message)


def with_rows(
    register: Register, rows: Sequence[Row], today: date | None = None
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
        if today and "dob" in changed and is_too_late(entries[place].dob, today):
            faults["dob"] = TOO_LATE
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
    unedited = entry
    for column, text in cells.items():
        try:
            entry = _with_cell(entry, column, text)
        except Invalid as error:
            wrong[column] = error.message
    entry = keep_to_names(unedited, entry)
    try:
        check_relatives(load_register(dump_register(Register(entries=(entry,)))), before)
    except Invalid as error:
        holds_name = error.code == "register-label-names"
        wrong["label"] = (
            "Enter a different label. This one includes the person's name" if holds_name else _LABEL
        )
    return entry, wrong


def _with_cell(entry: Entry, column: str, text: str) -> Entry:  # noqa: PLR0911 - one for each column
    values = tuple(one.strip() for one in text.split(";") if one.strip())
    if any(len(one) > MAX_VALUE for one in values):
        raise _cell(f"Shorten this to {MAX_VALUE} characters")
    match column:
        case "label":
            return replace(entry, label=normalise_label(text))
        case "role" if text not in ROLES:
            raise _cell("Choose a role")
        case "role":
            return replace(entry, role=text, name_for=entry.name_for if text in CHILDREN else ())
        case "names":
            return replace(entry, names=values)
        case "addresses":
            return replace(entry, addresses=values)
        case "phones":
            # Words without a figure, such as "n/a", say that there is no number.
            numbers = (value for value in values if any(map(str.isdigit, value)))
            return replace(entry, phones=tuple(map(_read_telephone, numbers)))
        case "dob":
            return replace(entry, dob=_day(text) if text else None)
    if not all(re.fullmatch(r"(?:[0-9][ -]?){10}", one) for one in values):
        raise _cell("Enter an NHS number of 10 digits")
    others = (one for one in entry.identifiers if not is_nhs(one))
    return replace(entry, identifiers=(*(Identifier("nhs", one) for one in values), *others))


def _read_telephone(text: str) -> str:
    """Return a telephone number, with the zero that a spreadsheet took from its front."""
    if _ROUNDED.search(text):
        raise _cell("Enter the whole telephone number. The spreadsheet has shortened it")
    if sum(map(str.isdigit, text)) < _FEWEST_FIGURES:
        raise _cell("Enter a telephone number, like 07700 900123")
    if number := _AS_A_NUMBER.fullmatch(text):
        return f"0{number[1]}" if len(number[1]) == _WITHOUT_ZERO else number[1]
    return text


def _day(text: str) -> date:
    written = read_date(text)
    # The register must not guess: a wrong century or order would leave the real date readable.
    is_certain = written and not written.short_year and written.order != MONTH_FIRST
    day = written.read.exact() if written and is_certain else None
    if day is None:
        raise _cell("Enter a real date of birth, like 14/03/2021")
    return day


def _cell(message: str) -> Invalid:
    return Invalid("register-value", message)
