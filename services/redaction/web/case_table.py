"""What the table of a case shows, and the way by which changes to it come in."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache, partial
from itertools import zip_longest
from typing import Any

from services.redaction.detectors.tables.nicknames import NICKNAMES
from services.redaction.domain.case_table import Row, Section
from services.redaction.domain.person_labels import suggest_people
from services.redaction.domain.records import CaseRegister, ProposalState
from services.redaction.domain.terms import Owner
from services.redaction.domain.workbench_records import AppliedChange
from services.redaction.engine.secret_matching import widen_to_sentence
from services.redaction.handlers.deciding import table_changes
from services.redaction.handlers.deciding.case_secrets import open_text
from services.redaction.handlers.deciding.case_terms import CaseTerms, load_terms
from services.redaction.handlers.deciding.changes import Change
from services.redaction.handlers.deciding.labels import open_labels, with_labels
from services.redaction.handlers.deciding.term_decisions import find_marks
from services.redaction.handlers.reading.reviews import name_documents
from services.redaction.web.desk import Desk
from shared.ports.retry import commit_with_retry
from shared.ports.vault import Actor
from shared.web.guard import identity

Json = dict[str, Any]
SENTENCES = 3
_TRIED = 12  # places, since many are copies of one sentence
_AROUND = 60  # characters, where there is no sentence
_SECTIONS = list(Section)


@dataclass(frozen=True, slots=True)
class Table:
    """The rows of a case, doubtful ones first, and whom people with one name may be."""

    case: CaseTerms
    rows: Sequence[Row]
    may_be: Mapping[str, Mapping[str, str]]

    def find(self, key: str) -> Row | None:
        """The row with this id, if it is still there."""
        return next((one for one in self.rows if one.id == key), None)

    def describe(self, row: Row) -> Json:
        """A row without its role and sentences, which are sealed."""
        items = {one.key.item for term in row.terms for one in term.marks}
        forms = [
            {"id": term.id, "text": text, "places": many}
            for term in row.terms
            for text, many in term.written.items()
        ]
        said = row.confirmation
        return {
            "id": row.id,
            "version": row.version,
            "section": row.section,
            "category": row.category,
            "label": row.label,
            "registered": row.registered,
            "doubt": _is_doubtful(row, self.may_be),
            "forms": sorted(forms, key=lambda one: (-one["places"], one["text"])),
            "places": row.counts.total(),
            "undecided": row.counts[ProposalState.OPEN],
            "taken_out": row.counts[ProposalState.ACCEPTED],
            "kept": row.counts[ProposalState.REJECTED],
            "documents": len({self.case.files[item][0].id for item in items}),
            "state": row.state,
            "second_reader": "" if said is None else "agreed" if said.agreed else "disagreed",
        }


def open_table(desk: Desk, case: str) -> Table:
    """The table as it stands. Labels that it hands out are kept, as wherever they are shown."""
    with desk.units() as uow:
        record = uow.get(CaseRegister, case)
    entries = [one.label for one in desk.open_register(record).entries]

    def load() -> CaseTerms:
        loaded = load_terms(case, uow, desk.vault, entries=entries)
        labeller = loaded.terms.labeller
        if labeller.assigned != open_labels(loaded.record, desk.vault).assigned:
            uow.save(with_labels(loaded.record, labeller, desk.vault))
        return loaded

    loaded = commit_with_retry(load, uow := desk.units())
    may_be = suggest_people(loaded.terms.labeller, NICKNAMES)

    def rank(row: Row) -> tuple[bool, int, int, str]:
        return (
            not _is_doubtful(row, may_be), _SECTIONS.index(row.section), -row.counts.total(), row.id
        )  # fmt: skip

    return Table(loaded, sorted(loaded.rows, key=rank), may_be)


def _is_doubtful(row: Row, may_be: Mapping[str, object]) -> bool:
    return row.key.doubt or (row.key.owner is Owner.LABEL and row.label in may_be)


def open_roles(desk: Desk, case: str, rows: Sequence[Row]) -> dict[str, str]:
    """By id, the role of each of these rows that was given one."""
    sealed = {one.id: one.sealed_role for one in rows if one.sealed_role}
    opened = desk.vault.open_values(case, table_changes.ROLE, [*sealed.values()]) if sealed else []
    return dict(zip(sealed, map(bytes.decode, opened), strict=True))


def quote_row(desk: Desk, table: Table, row: Row) -> list[Json]:
    """Three sentences, of different forms and files if there are any. Each opening is logged."""
    in_turn = [one for some in zip_longest(*(t.marks for t in row.terms)) for one in some if one]
    by_file = {one.key.item: one for one in reversed(in_turn[:_TRIED])}
    chosen = list(dict.fromkeys([*reversed(by_file.values()), *in_turn[:_TRIED]]))[:_TRIED]
    with desk.units() as uow:
        found, names = find_marks(chosen, uow), name_documents(table.case.record.id, uow)
    first = dict(found)
    marks = [*(first[one] for one in chosen if one in first), *(mark for _, mark in found)]
    different = {one.anchor: one for one in reversed(marks)}
    read = cache(partial(open_text, vault=desk.vault, actor=Actor(identity().actor, "review")))
    quoted = []
    for mark in [one for one in dict.fromkeys(marks) if different[one.anchor] is one][:SENTENCES]:
        text = read(table.case.files[mark.item][1])
        start, end = widen_to_sentence(text, mark.start, mark.end)
        if start >= mark.start and end <= mark.end:
            start, end = max(0, mark.start - _AROUND), mark.end + _AROUND
        quoted.append({
            "document": mark.document, "name": names[mark.document], "item": mark.item,
            "start": mark.start, "end": mark.end, "before": text[start : mark.start],
            "words": text[mark.start : mark.end], "after": text[mark.end : end],
        })  # fmt: skip
    return quoted


def change_table(desk: Desk, case: str, change: Change) -> AppliedChange:
    """Make one change as the present person."""
    return table_changes.apply(case, change, desk.act_as_officer(), desk.units)
