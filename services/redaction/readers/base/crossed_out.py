"""The names of ``shared.office.crossed_out``, under which the readers of pages import them."""

from shared.office.crossed_out import (
    PARTLY_DRAWN,
    WHOLLY,
    find_struck,
    goes_on,
    has_struck,
    is_marked,
    said,
    struck,
)

__all__ = [
    "PARTLY_DRAWN",
    "WHOLLY",
    "find_struck",
    "goes_on",
    "has_struck",
    "is_marked",
    "said",
    "struck",
]
