"""Bringing people into a register without losing what it holds."""

import json
import re
from collections.abc import Iterable
from dataclasses import replace
from itertools import chain, count
from string import ascii_uppercase
from typing import Any

from services.redaction.domain.register.entries import Entry, Register, dump_register, load_register
from services.redaction.domain.register_changes.former_entries import list_moved_labels

_NEVER_CARRIED = frozenset({"keep_for", "name_for"})
"""They show something. Whoever leaves one out may mean to take a reader off, so that hides."""


def complete_import(untrusted_text: str, known: Register) -> str:
    """Return an imported register's JSON, with the fields that it lacks taken from ``known``.

    A field that is null is cleared, and an entry that is not listed is removed. Raises as
    ``load_register`` does.
    """
    text = untrusted_text.removeprefix("\ufeff")
    try:
        given = json.loads(text)
    except ValueError, RecursionError:
        return text  # Saving says where it is wrong.
    # Who may read an entry can be checked only once the entry has its role again.
    offered = load_register(json.dumps(json.loads(text, object_hook=_select_details)))
    stored = json.loads(dump_register(known))

    moved = list_moved_labels(known, offered)
    by_label = {entry["label"]: entry for entry in stored["entries"]}
    former = {new: by_label[old] for old, new in moved.items()}
    for number, entry in enumerate(offered.entries):
        fields = given["entries"][number]
        # Without names, nothing says that the label has gone to somebody else.
        is_unnamed = "names" not in fields and not moved.get(entry.label)
        earlier = by_label.get(entry.label) if is_unnamed or entry.label not in moved else None
        earlier = earlier or former.get(entry.label, {})
        is_renamed = not earlier and moved.get(entry.label) == ""
        if is_renamed and _keeps_details(known.entry(entry.label), fields):
            earlier = by_label[entry.label]
        carried = _select_details(earlier) if earlier.get("kind") == entry.kind else {}
        given["entries"][number] = _drop_nulls(carried | fields)
    return json.dumps(_drop_nulls(stored | given), ensure_ascii=False)


def _keeps_details(earlier: Entry | None, fields: dict[str, Any]) -> bool:
    """Return whether a family member whose names have all changed should keep her details.

    An adopted child's birth must stay hidden. If the label has passed to somebody else instead,
    keeping the details only hides them, unless a recipient may read the new entry.
    """
    is_family = earlier is not None and (earlier.is_child or earlier.is_relative)
    return is_family and not fields.get("keep_for")


def _select_details(fields: dict[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in _drop_nulls(fields).items() if key not in _NEVER_CARRIED}


def _drop_nulls(fields: dict[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in fields.items() if value is not None}


def merge_registers(kept: Register, offered: Register) -> Register:
    """``kept`` with the offered incident date, and the people, names and addresses it lacks."""
    entries = list(kept.entries)
    for new in offered.entries:
        for place, old in enumerate(kept.entries):
            if is_same_person(old, new):
                addresses = tuple(dict.fromkeys(old.addresses + new.addresses))
                # A name that anybody has already stays theirs alone.
                taken = {name.casefold() for entry in entries for name in entry.names}
                names = old.names + tuple(
                    name for name in new.names if name.casefold() not in taken
                )
                entries[place] = replace(
                    old,
                    names=names,
                    dob=old.dob or new.dob,
                    died=old.died or new.died,
                    addresses=addresses,
                )
                break
        else:
            label = find_free_label(new.label, [entry.label for entry in entries])
            entries.append(replace(new, label=label))
    return replace(kept, entries=tuple(entries), incident=offered.incident or kept.incident)


def is_same_person(old: Entry, new: Entry) -> bool:
    """A child may bear a parent's name, and must not become part of what that parent may read."""
    if (old.is_relative and new.is_child) or (old.is_child and new.is_relative):
        return False
    named = {one.casefold() for one in old.names} & {one.casefold() for one in new.names}
    return old.kind is new.kind and bool(named)


def find_free_label(wanted: str, used: Iterable[str]) -> str:
    """Return this label or, if it is used, the next one like it."""
    taken = {label.casefold() for label in used}
    stem = re.sub(r" (?:[A-Z]|\d+)$", "", wanted)
    endings = chain(ascii_uppercase if wanted[-1].isupper() else "", map(str, count(2)))
    labels = chain([wanted], (f"{stem} {one}" for one in endings))
    return next(one for one in labels if one.casefold() not in taken)
