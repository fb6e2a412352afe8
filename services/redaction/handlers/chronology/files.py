"""Finding the chronology in an agency's files, and a person's word on what its columns hold."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from services.redaction.chronology import tables
from services.redaction.chronology.accounting import account_for
from services.redaction.chronology.bodies import find_bodies
from services.redaction.chronology.columns import CALLED, Column
from services.redaction.chronology.copies import Copy
from services.redaction.chronology.lines import Line, read_lines, strip_lines
from services.redaction.chronology.paragraphs import TEXT
from services.redaction.chronology.rows import Rows, with_keys_of
from services.redaction.chronology.tables import Table
from services.redaction.domain.chronology_records import (
    AskedServices,
    ChronologyCopy,
    ChronologyFile,
    ColumnMapping,
)
from services.redaction.domain.marks.decisions import fingerprint
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import UNDER_REVIEW, CaseRegister, Item, Review
from services.redaction.handlers.building.editions import Workshop
from services.redaction.handlers.documents.register.stored_register import SALT
from services.redaction.handlers.documents.reviews import current_items, open_reading
from services.redaction.handlers.documents.wrong_child import list_twin_items
from shared.contracts.envelope import Event
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, LogEntry, ObjectContext, Vault
from shared.records.newest import keep_newest

MERGER = Actor("redaction", "merge-chronology")
_ROWS = "chronology-rows"
_LEAST_MESSAGES = 2  # Every letter and email has one date of its own.
ALL_LINES = ".text"
"""Ends the id of sealed lines that include the text outside tables; those of 0.2.0 do not."""


@dataclass(frozen=True, slots=True)
class Found:
    """A table of a file: the id of its ``mapping``, whether it is ``taken``, and on whose word."""

    table: Table
    mapping: str
    taken: bool
    confirmed: bool


def lines_context(file: ChronologyFile) -> ObjectContext:
    """What a file's sealed lines are bound to; they go with the source documents."""
    return ObjectContext(file.case, f"{file.document}.chronology", file.version, "reading")


def open_lines(file: ChronologyFile, vault: Vault, actor: Actor) -> Sequence[Line]:
    """The lines of its tables, with names; the opening is logged."""
    return Copy.from_bytes(vault.read(file.object, lines_context(file), actor)).lines


def open_rows(file: ChronologyFile, vault: Vault) -> Rows:
    """Its rows, which hold true dates and no words."""
    return Rows.from_bytes(vault.open_value(file.case, _ROWS, file.sealed_rows))


def is_outdated(copy: ChronologyCopy, file: ChronologyFile) -> bool:
    """Whether a copy lacks the text outside tables, which the file's rows may name."""
    return (
        bool(copy.object)
        and file.object.endswith(ALL_LINES)
        and not copy.object.endswith(ALL_LINES)
    )


def read_rows(
    item: Item, found: Sequence[Found], lines: Sequence[Line], taken_in: Collection[int]
) -> Rows:
    """A file's rows by the tables that are taken, with all else listed."""
    taken, every = [one.table for one in found if one.taken], [one.table for one in found]
    return account_for(lines, taken, every, paged=bool(item.pages), taken_in=taken_in)


def current_files(case: str, uow: UnitOfWork) -> list[ChronologyFile]:
    """Those of the documents in force, in the order in which the documents came."""
    reviews = {one.id: one for one in uow.find(Review, case=case, state=UNDER_REVIEW)}
    files = uow.find(ChronologyFile, document=tuple(reviews)) if reviews else []
    twins = list_twin_items(case, uow) if files else set()
    current = [
        file
        for file in files
        if reviews[file.document].version == file.version and file.id not in twins
    ]
    return sorted(current, key=lambda file: reviews[file.document].number)


def count_unconfirmed(case: str, uow: UnitOfWork) -> int:
    """Return how many documents in force have dated entries that wait to be confirmed."""
    if not uow.count(ChronologyFile, case=case, confirmed=False):
        return 0
    files = current_files(case, uow)
    return len({file.document for file in files if not file.confirmed})


def readable_items(document: str, uow: UnitOfWork) -> list[Item]:
    """The files of an agency's document that is in force; of any other, none."""
    review = uow.get(Review, document)
    if review.state not in UNDER_REVIEW or review.agency == PARTNERSHIP:
        return []
    return [one for one in current_items(review, uow) if one.state == "read"]


def found_in(
    item: Item,
    lines: Sequence[Line],
    review: Review,
    workshop: Workshop,
    told: Mapping[str, Sequence[str]] | None = None,
) -> list[Found]:
    """A file's tables, with the columns that were confirmed for its agency or just ``told``.

    ``told`` is by the ids of ``ColumnMapping``.
    """
    every = tables.tables_in(lines)
    with workshop.units() as uow:
        sealed = uow.get(CaseRegister, review.case).sealed_salt
        known = {one.id: one.columns for one in uow.find(ColumnMapping, case=review.case)}
    salt, mappings = workshop.vault.open_value(review.case, SALT, sealed), {**known, **(told or {})}
    found = []
    for at, (table, likely) in enumerate(zip(every, tables.chosen(every), strict=True)):
        headings = "|".join(table.headings(lines)) if table.heading >= 0 else f"table {at}"
        if lines[table.lines[0]].table == TEXT:  # no headings show that another file's are alike
            headings = f"paragraphs {review.id}"
        mapping = fingerprint(salt, f"{review.agency} {len(table.columns)} {headings}")
        own_answer = mappings.get(_name_own_answer(mapping, item))
        if own_answer is not None and not own_answer:
            found.append(Found(table, mapping, taken=False, confirmed=True))
        elif mapping not in mappings:
            found.append(Found(table, mapping, likely, confirmed=False))
        elif roles := tuple(map(Column, mappings[mapping])):
            found.append(Found(tables.with_columns(table, roles, lines), mapping, True, True))  # noqa: FBT003
        else:  # Releases up to 0.7.0 left a table out of all the agency's files.
            found.append(Found(table, mapping, taken=False, confirmed=True))
    return found


def _name_own_answer(mapping: str, item: Item) -> str:
    """Return the id of what was said of a table in one file, which outlasts a new reading."""
    return f"{mapping}.{item.document}.{item.path}"


def import_document(document: str, request: str, workshop: Workshop) -> None:
    """Keep the rows of each file that holds a chronology and was not looked at before."""
    with workshop.units() as uow:
        review, items = uow.get(Review, document), readable_items(document, uow)
        known = {one.id for one in uow.find(ChronologyFile, document=document)}
    made = (_file(one, review, request, workshop, {}) for one in items if one.id not in known)
    if files := [one for one in made if one]:
        with workshop.units() as uow:
            _keep(files, uow)
            uow.commit()


def check_columns(roles: Sequence[Column]) -> str:
    """What is wrong with the roles that a person gave to a table's columns; empty if nothing."""
    for role in (Column.DATE, Column.EVENT):
        if role not in roles:
            return f"Choose the column that holds the {CALLED[role].lower()}"
    twice = [one for one in Column if one is not Column.NOTES and roles.count(one) > 1]
    return f"Choose '{CALLED[twice[0]]}' for one column only" if twice else ""


def confirm(
    item: Item,
    told: Mapping[str, Sequence[Column]],
    person: str,
    workshop: Workshop,
    taken_in: Collection[int] | None = None,
) -> None:
    """Keep what the columns of a file's tables hold, for all files of its agency in the case.

    ``told`` is by mapping, and empty for a table to leave out, which holds for this file alone.
    ``taken_in`` are the listed lines of this file that are to be events; None leaves them as they
    are. Raises Invalid ``columns-invalid``, and Conflict ``document-closed``.
    """
    with workshop.units() as uow:
        review = uow.get(Review, item.document)
        if item not in readable_items(review.id, uow):
            raise Conflict("document-closed", "This document was replaced or taken back.")
        theirs = [one for one in current_files(item.case, uow) if one.agency == review.agency]
        others = [(uow.get(Item, one.id), uow.get(Review, one.document)) for one in theirs]
    lines = read_lines(open_reading(item, workshop.vault, MERGER))
    widths = {
        one.mapping: len(one.table.columns) for one in found_in(item, lines, review, workshop)
    }
    for mapping, roles in told.items():
        if mapping not in widths or len(roles) not in {0, widths[mapping]}:
            raise Invalid(
                "columns-invalid", "Give one role for each column of a table in this file."
            )
        if roles and (wrong := check_columns(roles)):
            raise Invalid("columns-invalid", f"{wrong}.")
    if not all(0 <= at < len(lines) for at in taken_in or ()):
        raise Invalid("columns-invalid", "Add only lines that are listed for this file.")
    answers = {mapping: tuple(roles) for mapping, roles in told.items() if roles}
    answers |= {_name_own_answer(mapping, item): tuple(roles) for mapping, roles in told.items()}
    every = {one.id: (one, its) for one, its in [(item, review), *others]}
    files = [
        _file(one, its, "", workshop, answers, taken_in=taken_in, is_answered=True)
        if one.id == item.id
        else _file(one, its, "", workshop, answers)
        for one, its in every.values()
    ]
    facts: dict[str, str | int] = {"actor": person, "document": review.id, "tables": len(told)}
    workshop.vault.log(LogEntry(new_id("log"), "chronology-confirmed", item.case, facts))
    with workshop.units() as uow:
        for mapping, roles in answers.items():
            record = ColumnMapping(
                mapping, item.case, tuple(map(str, roles)), person, workshop.clock.now()
            )
            (uow.save if uow.count(ColumnMapping, id=mapping) else uow.add)(record)
        _keep([one for one in files if one], uow)
        for document in sorted({its.id for _, its in every.values()}):  # it may have editions
            body = {"document": document, "request": ""}
            uow.emit(
                "chronology.requested", case=item.case, aggregate=f"{document}.rows", body=body
            )
        uow.commit()


def _file(
    item: Item,
    review: Review,
    request: str,
    workshop: Workshop,
    told: Mapping[str, Sequence[str]],
    *,
    taken_in: Collection[int] | None = None,
    is_answered: bool = False,
) -> ChronologyFile | None:
    """The record of a file as it should be now; None for one that never held a chronology.

    A file with several dated messages and no rows waits until a person has answered for it.
    """
    vault = workshop.vault
    with workshop.units() as uow:
        known = next(iter(uow.find(ChronologyFile, id=item.id)), None)
        before = [] if known else _earlier(review, uow)
    lines = read_lines(open_reading(item, vault, MERGER))
    found = found_in(item, lines, review, workshop, told)
    taken = [one for one in found if one.taken]
    has_messages = not taken and _count_messages(lines) >= _LEAST_MESSAGES
    if not (taken or known or before or taken_in or has_messages):
        return None
    own = {tuple(line.cells) for line in lines}
    candidates = (
        [(known, lines)] if known else [(one, open_lines(one, vault, MERGER)) for one in before]
    )
    earlier, its_lines = max(
        candidates, key=lambda one: sum(tuple(it.cells) in own for it in one[1]), default=(None, ())
    )
    was = open_rows(earlier, vault) if earlier else Rows((), ())
    if taken_in is None:  # in a new version, lines are known by their words
        chosen = {tuple(its_lines[at].cells) for at in was.taken_in}
        again = {at for at, line in enumerate(lines) if tuple(line.cells) in chosen}
        taken_in = was.taken_in if known else again
    keyed = rows = read_rows(item, found, lines, taken_in)
    if not (rows.rows or known or has_messages):
        return None
    is_answered = is_answered or bool(rows.rows) or bool(known and known.confirmed)
    if earlier:  # while no table is taken, the rows from before are kept for their keys
        keyed = (
            with_keys_of(rows, lines, was, its_lines) if rows.rows else replace(was, taken_in=())
        )
    elif equal := _find_equal_file(review, lines, len(rows.rows), workshop):
        # A reader has each row once, from either file, and her notes go by its key.
        keyed = with_keys_of(rows, lines, open_rows(equal, vault), lines)
    file = ChronologyFile(
        id=item.id,
        document=item.document,
        case=item.case,
        version=item.version,
        agency=review.agency,
        request=request or (earlier.request if earlier else ""),
        object=f"{item.reading}{ALL_LINES}",
        sealed_rows=vault.seal_value(item.case, _ROWS, keyed.to_bytes()),
        rows=len(rows.rows),
        flagged=rows.flagged,
        confirmed=is_answered if has_messages else all(table.confirmed for table in taken),
        revision=known.revision if known else 0,
    )
    vault.seal(file.object, lines_context(file), [Copy(lines).to_bytes()], MERGER)
    return file


def _find_equal_file(
    review: Review, lines: Sequence[Line], row_count: int, workshop: Workshop
) -> ChronologyFile | None:
    """Return a file with the same lines that the agency has sent before."""
    with workshop.units() as uow:
        as_long = uow.find(ChronologyFile, case=review.case, agency=review.agency, rows=row_count)
        in_force = {file.id for file in current_files(review.case, uow)} if as_long else set()
    cells = [tuple(line.cells) for line in lines]
    for file in as_long:
        if row_count and file.id in in_force:
            other_lines = open_lines(file, workshop.vault, MERGER)
            if [tuple(line.cells) for line in other_lines] == cells:
                return file
    return None


def _count_messages(lines: Sequence[Line]) -> int:
    """Return how many dated lines have paragraphs under them."""
    return len(find_bodies(Rows((), ()), strip_lines(lines)))


def _earlier(review: Review, uow: UnitOfWork) -> list[ChronologyFile]:
    """The chronologies of the nearest version before that had any."""
    seen: list[Review] = [review]
    while seen[-1].replaces and all(one.id != seen[-1].replaces for one in seen):
        found = uow.find(Review, id=seen[-1].replaces)
        if not found:
            break
        seen += found
    for one in seen:
        files = uow.find(ChronologyFile, document=one.id)
        files = [it for it in files if one is not review or it.version < review.version]
        if files:
            return [it for it in files if it.version == max(each.version for each in files)]
    return []


def _keep(files: Sequence[ChronologyFile], uow: UnitOfWork) -> None:
    """Save them, and tell the other services what each of their documents holds."""
    for file in files:
        (uow.save if uow.count(ChronologyFile, id=file.id) else uow.add)(file)
    for document, (case, version) in {
        one.document: (one.case, one.version) for one in files
    }.items():
        own = uow.find(ChronologyFile, document=document, version=version)
        body = {
            "document": document,
            "rows": sum(one.rows for one in own),
            "flagged": sum(one.flagged for one in own),
            "confirmed": all(one.confirmed for one in own),
        }
        uow.emit("chronology.read", case=case, aggregate=f"{document}.chronology", body=body)


def on_services_asked(event: Event, uow: UnitOfWork) -> None:
    """Keep the newest list, in whatever order it is heard."""
    heard = AskedServices(event.case, tuple(event.body["services"]), event.sequence)
    keep_newest(heard, uow)
