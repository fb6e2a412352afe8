"""An undo log: what a unit of work did to its rows, and taking that back.

An entry is ``{kind, id, before, after}``: the fields that changed, all of them for a row that was
added or removed, and None where there was no row. Undoing is a change too, so redo needs nothing.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import fields, replace
from datetime import datetime
from enum import Enum
from functools import cache
from typing import Any, get_type_hints

from services.redaction.domain.passages import Passage
from services.redaction.domain.records import PageCheck, Proposal, Region, Review, ReviewState, Spot
from services.redaction.domain.term_records import TermConfirmation, TermDecision, WordDecision
from services.redaction.domain.workbench_records import CaseDecision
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


class UndoLog:
    """Stands in for a unit of work and notes what is added, saved and removed through it."""

    def __init__(self, uow: UnitOfWork) -> None:
        self._uow = uow
        self._read: dict[tuple[type, str], Any] = {}
        self._written: dict[tuple[type, str], tuple[Any, Any]] = {}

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

    def entries(self) -> tuple[Image, ...]:
        """One for each row that is not as it was."""
        made = []
        for (kind, key), rows in self._written.items():
            before, after = map(_image, rows)
            if before and after:
                names = [name for name in before if before[name] != after[name]]
                before, after = ({name: one[name] for name in names} for one in (before, after))
            if before != after:
                made.append({"kind": kind.__name__, "id": key, "before": before, "after": after})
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


def undo(entries: Iterable[Image], uow: UnitOfWork) -> tuple[int, list[str]]:
    """Put rows back; return how many, and the proposals that were left as they are.

    A proposal is left when it was changed since, or its document was sent on. Any other row that
    was changed since raises Conflict ``changed-since``: a box and its spot go together.
    """
    is_open = cache(lambda document: uow.get(Review, document).state is ReviewState.PROPOSED)
    changed, left = 0, []
    for entry in entries:
        kind, before = _KINDS[entry["kind"]], entry["before"]
        row: Any = next(iter(uow.find(kind, id=entry["id"])), None)
        if _is(row, before):
            continue
        if kind is TermDecision and _is_confirmed(row, entry):
            raise Conflict(
                "row-confirmed",
                "The second reader has confirmed this, so it takes both of you to lift it. "
                "Choose Keep in the table of the case.",
            )
        back = None if before is None else _restored(kind, row, before)
        document = getattr(row or back, "document", "")
        if _is(row, entry["after"]) and (not document or is_open(document)):
            _put(kind, row, back, uow)
            changed += 1
        elif kind is Proposal:
            left.append(entry["id"])
        else:
            raise Conflict("changed-since", "This cannot be undone, because it was changed since.")
    return changed, left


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


def _is(row: Any, image: Image | None) -> bool:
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
