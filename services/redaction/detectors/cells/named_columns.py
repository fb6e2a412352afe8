"""Columns whose heading alone says that their words identify somebody: logins and classes."""

import re
from collections.abc import Iterator

from services.redaction.detectors.cells.kinds import Column
from services.redaction.detectors.entities.places.organisations import (
    CLASS_FIELD,
    is_name_of_class,
    make_school_class,
)
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text.field_names import words_of
from services.redaction.domain.spans import Category, Reason, Span, made_by

_NAME = "cells"
_ASKS_FOR_LOGIN = re.compile(r"(?:.* )?(?:log ?[io]n(?: name| id)?|user ?(?:name|id))")
_LOGIN = re.compile(r"[A-Za-z][\w.\\-]{2,39}")
_CONFIDENCE = 0.85


def find_under_heading(column: Column) -> Iterator[Span]:
    """Yield each login, or each name of a school's class, in a column that is headed so."""
    heading = " ".join(words_of(column.title))
    if re.fullmatch(CLASS_FIELD, heading):
        named = [place for place, cell in column.cells.items() if is_name_of_class(cell)]
        yield from (make_school_class(*place)._replace(detector=_NAME) for place in named)
    elif _ASKS_FOR_LOGIN.fullmatch(heading):
        yield from _find_logins(column)


def _find_logins(column: Column) -> Iterator[Span]:
    """Yield the logins. "Failed" is none, but "swing" is one among "oamadi" and "kdoyle"."""
    cells = {place: cell for place, cell in column.cells.items() if _LOGIN.fullmatch(cell)}
    made_up = {place for place, cell in cells.items() if not ordinary(cell.lower())}
    are_most_made_up = len(made_up) * 2 > len(cells)
    for place, cell in cells.items():
        if place in made_up or (are_most_made_up and cell.islower()):
            yield made_by(_NAME)(
                *place, Category.HANDLE, "user name", Reason.DIRECT_ID, _NAME, _CONFIDENCE
            )
