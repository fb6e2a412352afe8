"""The address book from the rows of a sheet: all of it or nothing, and nothing twice."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from services.intake.people import domain
from services.intake.people.handlers import address_book, directory
from services.intake.people.handlers.guest_links import Details
from services.intake.people.ports import Desk
from services.intake.people.records import Agency, AgencyKind
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork

_MAX_ROWS, _MAX_ERRORS = 500, 10
_HEADINGS = {
    "agency": "(nameof)?(agency|organi[sz]ation)(name)?",
    "kind": "(agency)?(kind|type|sector)",
    "contact": "contact(name|person)?|(full)?name",
    "email": "(contact|work)?email(address)?",
    "mobile": "(contact|work)?mobile(phone)?(number|no)?",
    "usual": "usual(list)?",
}
_KINDS = {kind.value.replace("-", ""): kind for kind in AgencyKind}
_YES, _NO = {"yes", "y", "true", "1", "x"}, {"no", "n", "false", "0", ""}


@dataclass(frozen=True, slots=True)
class AgencyRow:
    """One checked row; None is what the sheet does not say."""

    name: str
    kind: AgencyKind | None
    usual: bool | None
    contact: Details | None


def parse_rows(sheet: Mapping[int, Sequence[str]]) -> list[AgencyRow]:
    """The rows below the headings. Raises Invalid ``sheet``, which names rows and no value."""
    top, columns = _find_headings(sheet)
    body = {at: cells for at, cells in sheet.items() if at > top and cells != sheet[top]}
    if not 0 < len(body) <= _MAX_ROWS:
        raise Invalid("sheet", f"Give 1 to {_MAX_ROWS} rows below the headings")
    rows, errors = [], []
    for number, cells in body.items():
        try:
            rows.append(_parse_row(cells, columns))
        except Invalid as error:
            errors.append(f"Row {number}: {error.message}.")
    if errors:
        raise Invalid("sheet", " ".join(["Nothing was imported.", *errors[:_MAX_ERRORS]]))
    return rows


def import_rows(rows: Sequence[AgencyRow], *, by: str, uow: UnitOfWork, desk: Desk) -> int:
    """Add or update agencies by name and contacts by address; returns how many rows changed any.

    Nothing is removed, and a retired agency stays retired. Without a column for the usual list,
    new agencies join it; with one, those that have a yes in any of their rows.
    """
    known = {domain.fold_name(one.name): one.id for one in directory.agencies(uow=uow)}
    marked = {domain.fold_name(row.name) for row in rows if row.usual}
    count = 0
    for row in rows:
        key = domain.fold_name(row.name)
        if new := key not in known:
            known[key] = directory.add_agency(row.name, AgencyKind.OTHER, uow=uow, clock=desk.clock)
        agency = uow.get(Agency, known[key])
        usual = (new or agency.usual) if row.usual is None else key in marked
        agency = replace(agency, kind=row.kind or agency.kind, usual=usual)
        changed = address_book.change_agency(agency, by=by, uow=uow, desk=desk)
        if row.contact:
            changed |= address_book.save_contact(agency.id, row.contact, by=by, uow=uow, desk=desk)
        count += new or changed
    return count


def _find_headings(sheet: Mapping[int, Sequence[str]]) -> tuple[int, dict[str, int]]:
    for number, cells in sheet.items():
        found = [
            (name, at)
            for at, cell in enumerate(cells)
            for name, pattern in _HEADINGS.items()
            if re.fullmatch(pattern, domain.fold_name(cell))
        ]
        columns = dict(found)
        if columns.keys() >= {"agency", "email"}:
            if len(columns) < len(found):
                raise Invalid("sheet", f"Row {number}: Two headings mean the same. Rename one")
            return number, columns
    raise Invalid("sheet", "Add a row of headings, with at least Agency and Email")


def _parse_row(cells: Sequence[str], columns: Mapping[str, int]) -> AgencyRow:
    row = dict.fromkeys(_HEADINGS, "") | {k: cells[at] for k, at in columns.items() if cells[at:]}
    kind, usual = domain.fold_name(row["kind"]), row["usual"].casefold()
    if not domain.fold_name(row["agency"]):
        raise Invalid("name", "Enter the agency")
    if kind and kind not in _KINDS:
        kinds = ", ".join(AgencyKind).replace("-", " ")
        raise Invalid("kind", f"Leave the kind empty, or use one of {kinds}")
    if usual not in _YES | _NO:
        raise Invalid("usual", "Enter yes or no under Usual")
    if row["email"].count("@") > 1:
        raise Invalid("email", "Give each email address a row of its own")
    email = re.sub(r"^[^<]*<(.+)>;?$", r"\1", row["email"]).removeprefix("mailto:")
    mobile = re.sub(r"^(?:44)?(7\d{9})$", r"0\1", row["mobile"])  # Excel drops a leading 0 or +
    who = Details(row["contact"], email, mobile)
    return AgencyRow(
        domain.clean_name(row["agency"]),
        _KINDS.get(kind),
        usual in _YES if "usual" in columns else None,
        address_book.clean_contact(who) if who != Details("") else None,
    )
