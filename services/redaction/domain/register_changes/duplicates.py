"""Copies a duplicate's people and places to the register of the case that continues.

A copy only ever hides. It brings no ticks, joins no entry that was opened to a reader, and takes no
label under which a relative reads: the duplicate's "Father" may be another man.
"""

import json
from collections.abc import Collection
from typing import Any

from services.redaction.domain.register.entries import (
    Entry,
    EntryKind,
    Register,
    check_labels,
    check_relatives,
    dump_register,
    load_register,
)
from services.redaction.domain.register_changes.merge import find_free_label, is_same_person
from shared.domain.errors import Invalid
from shared.domain.register_values import (
    DATE_FIELDS,
    LISTED_FIELDS,
    list_details,
    select_missing_details,
)

_PLAIN_LABELS = {"person": "Person 1", "place": "Place 1"}
_LOOSE_DETAILS = "Other details"


def copy_entries(kept: Register, offered: Register, reader_labels: Collection[str]) -> Register:
    """Return ``kept`` with every detail of ``offered``. Doing it again changes nothing.

    ``reader_labels`` are those under which relatives read, or did.
    """
    stored = json.loads(dump_register(kept))
    entries: list[dict[str, Any]] = stored["entries"]
    known = list_details(entries)
    offered_entries = json.loads(dump_register(offered))["entries"]
    for new, plain in zip(offered.entries, offered_entries, strict=True):
        missing = select_missing_details(plain, known)
        if not missing:
            continue
        same = [place for place, old in enumerate(kept.entries) if is_same_person(old, new)]
        if same and _can_take(kept.entries[same[0]], entries[same[0]], missing, reader_labels):
            for field, values in missing.items():
                earlier = entries[same[0]].get(field, [])
                entries[same[0]][field] = earlier + values if field in LISTED_FIELDS else values
            continue
        if same:
            entries.append(_build_loose_entry(new, missing))
        else:
            details = select_missing_details(plain, set())
            entries.append({"label": new.label, "kind": new.kind, "role": new.role, **details})
        _choose_label(entries, kept, reader_labels)
    return load_register(json.dumps(stored))


def _can_take(
    old: Entry, plain: dict[str, Any], missing: dict[str, Any], reader_labels: Collection[str]
) -> bool:
    has_other_date = any(field in plain and field in missing for field in DATE_FIELDS)
    # A relative reads the entry that has his label, even without a tick.
    is_read = bool(old.keep_for) or old.label in reader_labels
    would_show_name = bool(old.name_for) and "names" in missing
    return not (is_read or would_show_name or has_other_date)


def _build_loose_entry(new: Entry, missing: dict[str, Any]) -> dict[str, Any]:
    """Return an entry for details that cannot join their owner's.

    With a label or a role like his, it would tell readers of a second such person. It lacks the
    name that he has, or the officer would be asked who is meant wherever that stands.
    """
    # Names, dates and addresses are looked for in more forms if they are a person's.
    needs_kind = not missing.keys().isdisjoint(("names", "addresses", *DATE_FIELDS))
    return {"label": _LOOSE_DETAILS, "kind": new.kind if needs_kind else EntryKind.OTHER, **missing}


def _choose_label(
    entries: list[dict[str, Any]], kept: Register, reader_labels: Collection[str]
) -> None:
    """Give the last entry a free label: one like its own, if the register accepts that."""
    *others, entry = entries
    relatives = [audience.partition(":")[2] for audience in kept.relatives]
    taken = [*reader_labels, *relatives, *(other["label"] for other in others)]
    entry["label"] = find_free_label(entry["label"], taken)
    try:
        register = load_register(json.dumps({"entries": entries}))
        check_labels(register, kept)
        check_relatives(register, kept)
    except Invalid:
        # It has grown too long, or has the name of somebody in this case.
        entry["label"] = find_free_label(_PLAIN_LABELS.get(entry["kind"], "Entry 1"), taken)
