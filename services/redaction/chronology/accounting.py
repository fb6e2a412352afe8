"""Accounts for a whole file: whatever no event uses is listed, with a reason.

The list is what remains when the events' lines are taken away, so no rule can drop a line. The
reasons given here are hints, and ``listing.find_untaken`` lists a paragraph that has none too.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from services.redaction.chronology.bodies import find_bodies
from services.redaction.chronology.columns import Column, by_heading, is_label, is_of_another_table
from services.redaction.chronology.lines import Line, sort_lines, strip_lines
from services.redaction.chronology.listing import find_untaken
from services.redaction.chronology.paragraphs import PART, SHEET_ROW, TEXT
from services.redaction.chronology.rows import Flag, Reason, Rows, rows_of, take_in
from services.redaction.chronology.tables import Table, fold_cells, is_example
from services.redaction.chronology.when import find_date
from services.redaction.domain.copies.guesses import HANDWRITING

_FORM_WORDS = 7  # of the value beside a label


def account_for(
    lines: Sequence[Line],
    taken: Sequence[Table],
    others: Sequence[Table],
    *,
    paged: bool = False,
    taken_in: Collection[int] = (),
) -> Rows:
    """The rows of the ``taken`` tables, with every other row, sheet and dated paragraph listed.

    ``taken_in`` are lines that a person wants as events: untaken ones, or dated titles that have
    untaken paragraphs under them. Other numbers count for nothing.
    """
    rows, plain = rows_of(taken, lines, paged=paged), strip_lines(lines)
    used = rows.find_used_lines()
    headings = {fold_cells(plain[one.heading].cells) for one in taken if one.heading >= 0}
    tables = {at: one for one in (*others, *taken) for at in (*one.lines, *one.skipped)}
    own = {at for one in taken for at in (*one.lines, *one.skipped)}
    order = sort_lines(lines)
    loose = dict(_find_loose_text(order, lines, taken, used)) if paged else {}
    empty = set(_find_empty_sheets(order, lines))
    listed = {}
    for at in order:
        if at in used or fold_cells(plain[at].cells) in headings:
            continue
        if any(HANDWRITING in one for one in lines[at].cells):
            listed[at] = Reason.HANDWRITTEN
        elif at in loose or (at in own and lines[at].table == TEXT):
            listed[at] = Reason.LOOSE
        elif at in empty:
            listed[at] = Reason.EMPTY_SHEET
        elif reason := _find_reason(plain[at], tables.get(at), plain, taken=at in own):
            listed[at] = Reason.TITLE if at in rows.titles else reason
    cut = set(loose.values())
    flagged = [
        row._replace(flags=int(row.flags | Flag.CUT)) if row.lines[-1] in cut else row
        for row in rows.rows
    ]
    rows = replace(rows, rows=flagged, listed=list(listed.items()))
    if not taken_in:
        return rows
    bodies = find_bodies(rows, plain)
    offered = find_untaken(rows, lines).keys() | bodies.keys()
    wanted = {at: tables.get(at) for at in order if at in offered and at in taken_in}
    return take_in(rows, wanted, plain, bodies)


def _find_reason(
    line: Line, table: Table | None, lines: Sequence[Line], *, taken: bool
) -> Reason | None:
    """Why a line is no event; None only for a paragraph without a date."""
    filled = [one for one in line.cells if one] or [""]
    dated = any(find_date(one).start for one in filled)
    label, colon, value = filled[0].partition(":")
    of_form = is_label(label + colon) and len(" ".join([value, *filled[1:]]).split()) <= _FORM_WORDS
    of_events = (
        taken
        or table is None
        or by_heading(filled[0]) is Column.DATE
        or (
            Column.DATE in table.columns
            and not any(map(is_of_another_table, table.headings(lines)))
        )
    )
    if line.table == TEXT:
        if all(line.cells) or (dated and line.cells[1] and not of_form and line.level <= 0):
            return Reason.DATED
        return Reason.TITLE if dated or line.level == SHEET_ROW else None
    if dated and of_events and not of_form and not is_example(filled):
        return Reason.DATED
    return Reason.TITLE if taken else Reason.OTHER_TABLE


def _find_loose_text(
    order: Sequence[int], lines: Sequence[Line], taken: Sequence[Table], used: Collection[int]
) -> Iterator[tuple[int, int]]:
    """Text that a PDF's table may have lost, with the row above it."""
    last = {at: one.lines[-1] for one in taken for at in one.lines if lines[at].table != TEXT}
    above = -1
    for at in order:
        if at in last:
            above = at
        elif above >= 0 and lines[at].table == TEXT and at not in used:
            if above != last[above] or lines[at].cells[1][:1].islower():
                yield at, above
            else:
                above = -1


def _find_empty_sheets(order: Sequence[int], lines: Sequence[Line]) -> Iterator[int]:
    """The names of sheets on which nothing was read."""
    for part, name, after in zip(order, order[1:], [*order[2:], -1], strict=False):
        if lines[part].level == PART < lines[name].level and "heet " in lines[part].cells[1]:
            yield from [name] * (after < 0 or lines[after].level == PART)
