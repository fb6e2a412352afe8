"""Telephone numbers of national services that every leaflet prints: they tell nothing of a family.

Numbers of local teams are not here: they tell the area.
"""

from services.redaction.detectors.wordlist import WordFile

HELPLINES = WordFile("helplines").words("helplines")


def _grouped(digits: str) -> str:
    """As leaflets print it: "0800 1111", "0808 800 5000", "116 123"."""
    first, second = (3, 6) if digits.startswith("116") else (4, 7 if len(digits) > 8 else 8)  # noqa: PLR2004
    return " ".join(filter(None, (digits[:first], digits[first:second], digits[second:])))


PRINTED = HELPLINES | frozenset(map(_grouped, HELPLINES))
