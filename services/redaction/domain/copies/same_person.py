"""Whether a label still belongs to the same person after a change of the register."""

from itertools import product

from rapidfuzz import fuzz

from services.redaction.domain.copies.boxes import follow_entry
from services.redaction.domain.names.labels import normal
from services.redaction.domain.register.entries import Entry, Register

_ALIKE = 85  # of 100


def is_same_person(entry: Entry, before: Register, after: Register) -> bool:
    """Return whether an entry of the register ``before`` has its label in the one ``after``.

    A name may be added or its spelling mended, but all names cannot become another's.
    """
    now = after.entry(entry.label)
    if now is None:
        return False
    if not entry.names or not now.names or entry.names == now.names:
        return True
    pairs = product(map(normal, entry.names), map(normal, now.names))
    has_like_name = any(fuzz.token_set_ratio(old, new) >= _ALIKE for old, new in pairs)
    return has_like_name and follow_entry(entry.label, before, after) == entry.label
