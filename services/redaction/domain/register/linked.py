"""A national review's register is its own entries, followed by copies of each linked case's.

Detection and proof use all of it. People see and edit only the own entries. A copy is kept for
nobody and has a label of its own, which tells nothing that a person typed on the linked case.
"""

import re
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from services.redaction.domain.register.entries import Entry, EntryKind
from services.redaction.domain.register.roles import is_professional

_ROLES = frozenset({"child", "sibling", "parent", "carer", "relative"})
_PREFIXES = ("Case", "Linked", "Theme")


@dataclass(frozen=True, slots=True)
class LinkedRegister:
    """The register of the national ``review`` holds copies of the ``entries`` of ``case``."""

    id: str
    review: str
    case: str
    number: int
    entries: int = 0
    revision: int = 0


def copies(entries: Sequence[Entry], number: int, taken: Collection[str]) -> tuple[Entry, ...]:
    """The entries of the linked case ``number``, labelled like "Case 2 - Child 1".

    No audience can have a hyphen, so no relative's copy treats one of them as the reader's own.
    ``taken`` are labels in use, case-folded.
    """
    named = set(re.findall(r"\w+", " ".join(n for e in entries for n in e.names).casefold()))
    prefix = next((one for one in _PREFIXES if one.casefold() not in named), "No.")
    counts = Counter[str]()
    made = []
    for entry in entries:
        role = _role(entry)
        word = role or str(entry.kind)
        label = ""
        while not label or label.casefold() in taken:
            counts[word] += 1
            label = f"{prefix} {number} - {word.title()} {counts[word]}"
        copy = replace(
            entry, label=label, role=role, keep_for=(), name_for=(), given_names=(), report_name=""
        )
        made.append(copy)
    return tuple(made)


def _role(entry: Entry) -> str:
    if entry.kind is not EntryKind.PERSON:
        return ""
    if entry.role in _ROLES:
        return entry.role
    return "professional" if is_professional(entry.role) else ""
