"""An undo log: what a unit of work did to its rows, and taking that back.

An entry is ``{kind, id, before, after}``: the fields that changed, all of them for a row that was
added or removed, and None where there was no row. Undoing is a change too, so redo needs nothing.

An entry also names its row's ``document``, and a proposal's has the fingerprint of its ``value``.
It is ``followed`` if the case's rules wrote the row after the change, and not the person.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import fields, replace
from datetime import datetime
from enum import Enum
from functools import cache, cached_property
from typing import Any, cast, get_type_hints

from services.redaction.domain.marks.term_records import (
    FOR_CASE,
    TermConfirmation,
    TermDecision,
    WordDecision,
)
from services.redaction.domain.marks.workbench_records import CaseDecision
from services.redaction.domain.records import (
    PageCheck,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
    Spot,
)
from services.redaction.domain.withholding.withheld import Passage
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork

Image = Mapping[str, Any]
_KINDS: Mapping[str, type] = {
    kind.__name__: kind
    for kind in (
        Proposal, Region, Spot, PageCheck, Passage, CaseDecision, TermDecision, TermConfirmation,
        WordDecision,
    )
}  # fmt: skip
"""Only decisions are undone: an edition that was withdrawn on the way stays withdrawn."""
_FOLLOWING_KINDS = (Proposal, Spot, Region)


class UndoLog:
    """Stands in for a unit of work and notes what is added, saved and removed through it."""

    def __init__(self, uow: UnitOfWork) -> None:
        self._uow = uow
        self._read: dict[tuple[type, str], Any] = {}
        self._written: dict[tuple[type, str], tuple[Any, Any]] = {}
        self._followed: set[tuple[type, str]] = set()

    def __getattr__(self, name: str) -> Any:
        return getattr(self._uow, name)

    def find(self, kind: type, **asked: Any) -> list[Any]:
        """What the unit finds; remembered, so that saving it costs no second look."""
        found: list[Any] = self._uow.find(kind, **asked)
        self._read.update(((kind, one.id), one) for one in found)
        return found

    def add(self, record: Any) -> None:
        """Insert."""
        self._uow.add(record)
        self._note(type(record), record.id, None, record)

    def save(self, record: Any) -> None:
        """Replace."""
        self._note(type(record), record.id, self._stored(type(record), record.id), record)
        self._uow.save(record)

    def remove(self, kind: type, key: str) -> None:
        """Delete."""
        self._note(kind, key, self._stored(kind, key), None)
        self._uow.remove(kind, key)

    def watch_rules(self, case: str) -> UnitOfWork:
        """Return a unit of work for ``reconcile_change`` that logs what it would not take back."""
        return cast(UnitOfWork, _RulesLog(self, case, self._uow))

    def note_followed(self, kind: type, key: str, before: Any, after: Any) -> None:
        """Log a row that the case's rules wrote."""
        if not self.has_written(kind, key):
            self._followed.add((kind, key))
        self._note(kind, key, before, after)

    def has_written(self, kind: type, key: str) -> bool:
        """Return whether a row is in the log."""
        return (kind, key) in self._written

    def entries(self) -> tuple[Image, ...]:
        """One for each row that is not as it was."""
        made = []
        for (kind, key), rows in self._written.items():
            before, after = map(_image, rows)
            if before and after:
                names = [name for name in before if before[name] != after[name]]
                before, after = ({name: one[name] for name in names} for one in (before, after))
            if before == after:
                continue
            row = rows[1] or rows[0]
            entry: dict[str, Any] = {"kind": kind.__name__, "id": key}
            entry |= {"before": before, "after": after, "document": getattr(row, "document", "")}
            if kind is Proposal:
                entry["value"] = row.fingerprint
            if (kind, key) in self._followed:
                entry["followed"] = True
            made.append(entry)
        return tuple(made)

    def list_documents(self) -> set[str]:
        """The documents in which a decision was added, changed or removed."""
        rows = self._written.values()
        return {getattr(after or before, "document", "") for before, after in rows} - {""}

    def list_written(self, kind: type) -> list[tuple[Any, Any]]:
        """The rows of a kind, each as it was and as it is; None where there was or is none."""
        return [rows for (its, _), rows in self._written.items() if its is kind]

    def list_changed(self, kind: type) -> list[tuple[Any, Any]]:
        """The rows of a kind that were there and were saved, each as it was and as it is."""
        return list(filter(all, self.list_written(kind)))

    def _stored(self, kind: type, key: str) -> Any:
        return self._read.get((kind, key)) or next(iter(self._uow.find(kind, id=key)), None)

    def _note(self, kind: type, key: str, before: Any, after: Any) -> None:
        if kind.__name__ in _KINDS:
            self._written[kind, key] = (self._written.get((kind, key), (before,))[0], after)


class _RulesLog:
    """Stands in for a unit of work while marks follow a change, and logs a few of those writes.

    In an open document a mark follows today's decisions both ways, so an Undo needs no record of
    it. But the rules never hide less in a document that was sent on, and never give a person back
    a Keep that they overruled.
    """

    def __init__(self, log: UndoLog, case: str, uow: UnitOfWork) -> None:
        self._log = log
        self._case = case
        self._uow = uow

    def __getattr__(self, name: str) -> Any:
        return getattr(self._uow, name)

    def add(self, record: Any) -> None:
        self._uow.add(record)
        self._note(type(record), record.id, None, record)

    def add_all(self, records: Sequence[Any]) -> None:
        self._uow.add_all(records)
        for record in records:
            self._note(type(record), record.id, None, record)

    def save(self, record: Any) -> None:
        kind = type(record)
        if kind in _FOLLOWING_KINDS and self._may_matter(record):
            self._note(kind, record.id, self._uow.get(kind, record.id), record)
        self._uow.save(record)

    def remove(self, kind: type, key: str) -> None:
        if kind in _FOLLOWING_KINDS:
            stored: list[Any] = self._uow.find(kind, id=key)
            for row in stored:
                self._note(kind, key, row, None)
        self._uow.remove(kind, key)

    def _may_matter(self, record: Any) -> bool:
        """Return whether a row's earlier state is worth a query, as it is not for most marks."""
        return (
            self._log.has_written(type(record), record.id)
            or record.document in self._sent_on
            or _is_by_person(record)
        )

    def _note(self, kind: type, key: str, before: Any, after: Any) -> None:
        if kind not in _FOLLOWING_KINDS:
            return
        if not self._log.has_written(kind, key):
            if kind is Proposal and after is not None and after.state is ProposalState.OPEN:
                return  # A new question, as about a namesake, is not an Undo's to answer.
            is_overruled = _is_by_person(before) and _is_by_person(after)
            is_overruled = is_overruled and before.state is not after.state
            if (after or before).document not in self._sent_on and not is_overruled:
                return
        self._log.note_followed(kind, key, before, after)

    @cached_property
    def _sent_on(self) -> set[str]:
        found = self._uow.tally(Review, ("id",), case=self._case, state=ReviewState.SUBMITTED)
        return {document for (document,) in found}


def _is_by_person(row: Any) -> bool:
    return getattr(row, "decided_by", "") not in {"", FOR_CASE}


def find_logged_row(entry: Image, uow: UnitOfWork) -> Any:
    """Return the row that an entry is about as it is stored now, or None."""
    return next(iter(uow.find(_KINDS[entry["kind"]], id=entry["id"])), None)


def undo(entries: Iterable[Image], uow: UnitOfWork) -> tuple[int, list[str]]:
    """Put rows back; return how many, and the proposals that were left as they are.

    A proposal is left when it was changed since, or its document was sent on. Any other row that
    was changed since raises Conflict ``changed-since``: a box and its spot go together.
    """
    is_open = cache(lambda document: uow.get(Review, document).state is ReviewState.PROPOSED)
    changed, left = 0, []
    for entry in entries:
        kind, before = _KINDS[entry["kind"]], entry["before"]
        row = find_logged_row(entry, uow)
        if is_as_logged(row, before):
            continue
        if kind is TermDecision and _is_confirmed(row, entry):
            raise Conflict(
                "row-confirmed",
                "The second reader has confirmed this, so you must both agree to change it. "
                "Choose Keep in People, places and numbers.",
            )
        back = None if before is None else _restored(kind, row, before)
        document = getattr(row or back, "document", "")
        is_unchanged = is_as_logged(row, entry["after"]) and not _was_converted(back)
        if is_unchanged and (not document or is_open(document)):
            _put(kind, row, back, uow)
            changed += 1
        elif kind is Proposal:
            left.append(entry["id"])
        else:
            raise Conflict(
                "changed-since",
                "Nothing was undone, because this was changed since. Look at it, and decide again.",
            )
    return changed, left


def _was_converted(row: Any) -> bool:
    """Return whether a logged row is of a form that has become a ``TermDecision``.

    The log keeps such rows as release 0.4.0 wrote them. Put back, they would decide nothing.
    """
    if isinstance(row, WordDecision):
        return bool(row.sealed_word)
    return isinstance(row, CaseDecision)


def _is_confirmed(row: TermDecision | None, entry: Image) -> bool:
    """Whether an entry is of the very change that somebody else has confirmed since."""
    after = entry["after"] or {}
    return bool(
        row and row.confirmed and after.get("change") == row.confirmed != after.get("confirmed")
    )


def _restored(kind: type, row: Any, before: Image) -> Any:
    values = {name: _value(_hints(kind)[name], one) for name, one in before.items()}
    if row is not None:
        return replace(row, **values)
    return kind(**values) if "id" in values else None


def _put(kind: type, row: Any, back: Any, uow: UnitOfWork) -> None:
    if back is None:
        uow.remove(kind, row.id)
    elif row is None:
        uow.add(back)
    else:
        uow.save(back)


def is_as_logged(row: Any, image: Image | None) -> bool:
    """Return whether a row, or its absence, agrees with an entry's ``before`` or ``after``."""
    if row is None or image is None:
        return row is None and image is None
    return all(getattr(row, name) == _value(None, one) for name, one in image.items())


def _image(row: Any) -> dict[str, Any] | None:
    if row is None:
        return None
    return {f.name: _json(getattr(row, f.name)) for f in fields(row) if f.name != "revision"}


def _json(value: Any) -> Any:
    if isinstance(value, datetime):
        return {"at": value.isoformat()}
    return {"hex": value.hex()} if isinstance(value, bytes) else value


def _value(hint: Any, stored: Any) -> Any:
    if isinstance(stored, Mapping):
        at = stored.get("at")
        return datetime.fromisoformat(at) if at else bytes.fromhex(stored["hex"])
    if isinstance(hint, type) and issubclass(hint, Enum):
        return hint(stored)
    return tuple(stored) if isinstance(stored, list) else stored


_hints = cache(get_type_hints)
