"""A name belongs to one kind of record, because stored records refer to their kind by it."""

from dataclasses import replace

import pytest

from services.intake.handlers.case_records import Kind
from services.intake.review.kinds import declared


def test_a_kind_that_is_declared_twice_is_an_error() -> None:
    """The error names the kind, and the first declaration stays."""
    answer = next(kind for kind in declared() if kind.answers)
    first = answer.parent
    with pytest.raises(ValueError, match=f"'{first.name}' is declared twice"):
        Kind(first.name, "Another", "", (), first.writes, first.reads)
    assert answer.parent is first


def test_a_changed_copy_of_a_kind_does_not_replace_its_declaration() -> None:
    """Handlers make such copies to save one record."""
    answer = next(kind for kind in declared() if kind.answers)
    first = answer.parent
    assert replace(first, title="Another").title == "Another"
    assert answer.parent is first
