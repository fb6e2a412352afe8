"""The one rule for whether a register has the details of another register's entry.

Intake asks it before a duplicate closes, and redaction when it copies the entries. If they
differed, a duplicate could wait for a detail that is never copied. Entries are in their JSON form.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from shared.text.words import split_words

LISTED_FIELDS = ("names", "addresses", "phones", "emails", "handles", "identifiers")
DATE_FIELDS = ("dob", "died")

Detail = tuple[str, str]
"""A field's name, and one of its values without regard to capitals or punctuation."""


def list_details(entries: Iterable[Mapping[str, Any]]) -> set[Detail]:
    """Return everything that these entries hide."""
    details: set[Detail] = set()
    for entry in entries:
        for field in LISTED_FIELDS:
            details.update(_fold(field, value) for value in entry.get(field, ()))
        details.update(_fold(field, entry[field]) for field in DATE_FIELDS if field in entry)
    return details


def select_missing_details(entry: Mapping[str, Any], known: set[Detail]) -> dict[str, Any]:
    """Return the entry's details that are not ``known``, by field. Empty fields are left out."""
    missing: dict[str, Any] = {}
    for field in LISTED_FIELDS:
        if values := [value for value in entry.get(field, ()) if _fold(field, value) not in known]:
            missing[field] = values
    for field in DATE_FIELDS:
        if field in entry and _fold(field, entry[field]) not in known:
            missing[field] = entry[field]
    return missing


def _fold(field: str, value: Any) -> Detail:
    text = value["value"] if field == "identifiers" else value
    words = split_words(text)
    if field == "names":
        # Agencies write both "Tilly Doyle" and "DOYLE, Tilly".
        return field, " ".join(sorted(words))
    return field, " ".join(words)
