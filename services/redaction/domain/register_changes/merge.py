"""Adding people to a register without changing those that it holds."""

import re
from dataclasses import replace
from itertools import chain, count
from string import ascii_uppercase

from services.redaction.domain.register.entries import Entry, Register


def merge_registers(kept: Register, offered: Register) -> Register:
    """``kept`` with the offered incident date, and the people, names and addresses it lacks."""
    entries = list(kept.entries)
    for new in offered.entries:
        for place, old in enumerate(kept.entries):
            if _is_same_person(old, new):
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
            entries.append(replace(new, label=_find_free_label(new.label, entries)))
    return replace(kept, entries=tuple(entries), incident=offered.incident or kept.incident)


def _is_same_person(old: Entry, new: Entry) -> bool:
    """A child may bear a parent's name, and must not become part of what that parent may read."""
    if (old.is_relative and new.is_child) or (old.is_child and new.is_relative):
        return False
    named = {one.casefold() for one in old.names} & {one.casefold() for one in new.names}
    return old.kind is new.kind and bool(named)


def _find_free_label(wanted: str, entries: list[Entry]) -> str:
    taken = {one.label.casefold() for one in entries}
    stem = re.sub(r" (?:[A-Z]|\d+)$", "", wanted)
    endings = chain(ascii_uppercase if wanted[-1].isupper() else "", map(str, count(2)))
    labels = chain([wanted], (f"{stem} {one}" for one in endings))
    return next(one for one in labels if one.casefold() not in taken)
