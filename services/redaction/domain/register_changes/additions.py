"""Tells a change of the register that only adds people from one that may take from a reader."""

from collections.abc import Collection
from dataclasses import replace

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.names.person_labels import in_use, make_way
from services.redaction.domain.register.entries import EntryKind, Register
from shared.domain.copies.audience import Audience


def only_adds_people(
    before: Register, after: Register, labeller: Labeller, readers: Collection[Audience]
) -> bool:
    """Return whether a change leaves all that was known as it is, and moves no label.

    Such a change outdates a copy only where a search finds the new people. ``labeller`` has the
    case's labels before the change, and ``readers`` are those who have a live copy.
    """
    known_labels = {entry.label for entry in before.entries}
    known = tuple(entry for entry in after.entries if entry.label in known_labels)
    added = [entry for entry in after.entries if entry.label not in known_labels]

    # The registers are compared whole, so that a field which is added one day counts as a change.
    if replace(after, entries=known) != before:
        return False

    reader_labels = {reader.label for reader in readers}
    for entry in added:
        if entry.kind is not EntryKind.PERSON:
            return False
        if entry.label in reader_labels:
            # Her copies must note who she is, or they would stay open if the label is passed on.
            return False
        if in_use(labeller, entry.label) != entry.label:
            # Copies write this label's successor, which they would do no longer.
            return False

    moved = Labeller(labeller.assigned)
    make_way(moved, after)
    return moved.assigned == labeller.assigned
