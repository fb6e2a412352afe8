"""Identifiers known by their shape alone: letters as ``A`` or ``a``, every digit as ``9``.

A shape says what a value looks like whatever its digits are, so what was worked out for one shape
holds for all values that share it and is remembered; no digit of a document is. ``fits`` refuses a
look-alike; ``check`` raises the confidence of a value whose checksum holds and lowers nothing.
The shapes are declared in ``shared.text.identifiers``.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.domain.spans import Category, Reason
from shared.text.identifier_fields import Kind, Shape
from shared.text.identifiers import KINDS

_TABLE = str.maketrans(
    "012345678" + "BCDEFGHIJKLMNOPQRSTUVWXYZ" + "bcdefghijklmnopqrstuvwxyz" + "\t",
    "9" * 9 + "A" * 25 + "a" * 25 + " ",
)
_B, _E = r"(?<![Aa9])", r"(?![Aa9])"


@dataclass(frozen=True, slots=True)
class ShapeRow:
    """One kind of identifier that its shape gives away."""

    label: str
    category: Category
    shape: re.Pattern[str]
    confidence: float
    check: Callable[[str], bool] | None = None
    passed: float = 0.0
    fits: Callable[[str], bool] | None = None
    reason: Reason = Reason.DIRECT_ID
    wary: bool = False
    unmistakable: bool = False

    def surest(self) -> float:
        """The most confidence a value can give."""
        return max(self.passed, self.confidence)

    def takes(self, value: str) -> bool:
        """Whether a value of this shape is what the row means."""
        return self.fits is None or self.fits(value)


def shape(value: str) -> str:
    """The shape of a value, as long as the value."""
    return value.translate(_TABLE)


def choose_reason(category: Category) -> Reason:
    """Return why an identifier of this category is taken out."""
    return Reason.STAFF if category is Category.STAFF_NUMBER else Reason.DIRECT_ID


def _make_row(kind: Kind, declared: Shape) -> ShapeRow:
    def fits(value: str) -> bool:
        if declared.fits and not declared.fits(value):
            return False
        word = declared.as_word(value) if declared.as_word else None
        return word is None or not ordinary(word)

    category = Category(kind.category)
    return ShapeRow(
        label=kind.label,
        category=category,
        shape=re.compile(f"{_B}(?:{declared.pattern}){_E}"),
        confidence=declared.confidence,
        check=declared.check,
        passed=declared.passed,
        fits=fits if declared.fits or declared.as_word else None,
        reason=choose_reason(category),
        wary=declared.wary,
        unmistakable=declared.unmistakable,
    )


ROWS = tuple(_make_row(kind, declared) for kind in KINDS for declared in kind.shapes)


class ShapeMatch(NamedTuple):
    """Where in a shape a row may be, and the most confidence it can have there."""

    row: ShapeRow
    start: int
    end: int
    surest: float


@lru_cache(maxsize=8192)
def rows_in(written: str) -> tuple[ShapeMatch, ...]:
    """Every row that some part of this shape looks like; the surest first."""
    found = [
        ShapeMatch(row, *m.span(), row.surest())
        for row in ROWS
        for m in row.shape.finditer(written)
    ]
    return tuple(sorted(found, key=lambda place: -place.surest))
