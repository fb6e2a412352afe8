"""Whose names a relative reads, and how the register is changed to show or hide a name.

Every answer is asked of ``policy.may_stay``, which also decides what a copy says. A child's name is
given by ``name_for``. An adult's is given by ``keep_for``, of which the policy lets a relative read
only the name. ``given_names`` says which name. A tick of an earlier release has none, and gives
the names that the entry had until its next change.
"""

from collections.abc import Mapping
from dataclasses import replace
from enum import StrEnum

from services.redaction.domain.recipients.policy import may_stay
from services.redaction.domain.register.entries import Entry, EntryKind, Register
from services.redaction.domain.spans import Category
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Invalid

_NOT_OFFERED = "Choose only people and names that are listed on this page."


class NameAccess(StrEnum):
    """What a relative reads of one entry of the register."""

    OWN = "own"
    ALL_DETAILS = "all-details"
    NAME_ONLY = "name-only"
    HIDDEN = "hidden"
    """The relative reads the label, and could be given the name."""
    NOT_OFFERED = "not-offered"
    """The relative reads the label, and the policy has no way to give the name alone."""

    @property
    def is_given(self) -> bool:
        """Return whether the name is read because somebody chose that."""
        return self in {NameAccess.ALL_DETAILS, NameAccess.NAME_ONLY}


def find_access(entry: Entry, relative: Audience) -> NameAccess:
    """Return what the relative reads of the entry."""
    if entry.label == relative.label:
        return NameAccess.OWN
    if may_stay(entry, Category.ADDRESS, relative):
        return NameAccess.ALL_DETAILS
    if reads_name_only(entry, relative):
        return NameAccess.NAME_ONLY
    if reads_name_only(_limit(_tick(entry, relative), relative, entry.names), relative):
        return NameAccess.HIDDEN
    return NameAccess.NOT_OFFERED


def reads_name_only(entry: Entry, reader: Audience) -> bool:
    """Return whether the reader may read the entry's names, and none of its other details."""
    reads_details = may_stay(entry, Category.ADDRESS, reader)
    return may_stay(entry, Category.PERSON, reader) and not reads_details


def list_given_names(register: Register, relative: Audience) -> list[str]:
    """Return the labels of the entries whose names the relative reads, apart from their own."""
    return [entry.label for entry in register.entries if find_access(entry, relative).is_given]


def list_readable_names(entry: Entry, relative: Audience) -> tuple[str, ...]:
    """Return those of the entry's names that the relative reads."""
    if not may_stay(entry, Category.PERSON, relative):
        return ()
    given = entry.find_given_names(relative)
    return tuple(name for name in entry.names if given is None or name in given)


def list_unpicked(register: Register) -> list[tuple[Audience, str]]:
    """Return each ticked relative and label for which the manager has yet to pick one name."""
    return [
        (relative, entry.label)
        for entry in register.entries
        for relative in _list_ticked(entry)
        if needs_picking(entry, relative)
    ]


def needs_picking(entry: Entry, relative: Audience) -> bool:
    """Return whether a tick for the name alone gives several names, or none of those there are."""
    if not entry.names or may_stay(entry, Category.ADDRESS, relative):
        return False
    return entry.find_given_names(relative) == () or len(list_readable_names(entry, relative)) > 1


def set_names(register: Register, relative: Audience, picked: Mapping[str, str]) -> Register:
    """Return the register in which the relative reads a name of exactly these other entries.

    ``picked`` has one name by each label. An empty one leaves the entry's tick as it is. A label
    that is added gives that name alone. A label that is taken away hides the whole entry. Nothing
    changes for any other recipient.

    Raises:
        Invalid: ``name-not-offered``, for a label or a name that is unknown or cannot be given.
    """
    entries = []
    for entry in register.entries:
        access, name = find_access(entry, relative), picked.get(entry.label, "")
        is_offered = access.is_given or access is NameAccess.HIDDEN
        if entry.label not in picked and (access.is_given or needs_picking(entry, relative)):
            entries.append(_limit(_hide_entry(entry, relative), relative, None))
        elif not name or list_readable_names(entry, relative) == (name,):
            entries.append(entry)
        elif is_offered and name in entry.names:
            entries.append(_limit(_tick(entry, relative), relative, (name,)))
        else:
            raise Invalid("name-not-offered", _NOT_OFFERED)
    changed = replace(register, entries=tuple(entries))
    if set(list_given_names(changed, relative)) != set(picked):
        raise Invalid("name-not-offered", _NOT_OFFERED)
    return changed


def limit_given_names(register: Register, before: Register) -> Register:
    """Return a changed register in which no relative reads a name that nobody gave to them.

    Every save passes through this, so a name that is added to an entry stays hidden by any route.
    """
    entries = []
    for entry in register.entries:
        limits = (
            (relative, _find_limit(entry, relative, before)) for relative in _list_ticked(entry)
        )
        given = sorted((relative, names) for relative, names in limits if names is not None)
        entries.append(replace(entry, given_names=tuple(given)))
    return replace(register, entries=tuple(entries))


def _find_limit(entry: Entry, relative: Audience, before: Register) -> tuple[str, ...] | None:
    """Return the ``given_names`` of a relative whom the entry ticks, or None if it needs none."""
    # 1. The change says which names.
    stated = entry.find_given_names(relative)
    if stated is not None:
        return tuple(name for name in entry.names if name in stated)

    # 2. He was ticked before, and keeps what he read. The label may have changed with the names.
    earlier = [
        old
        for old in before.entries
        if relative in {*old.name_for, *old.keep_for}
        and (old.label == entry.label or not set(old.names).isdisjoint(entry.names))
    ]
    read = {name for old in earlier for name in list_readable_names(old, relative)}
    still_read = tuple(name for name in entry.names if name in read)
    if any(old.find_given_names(relative) is not None for old in earlier):
        return still_read
    if not may_stay(entry, Category.PERSON, relative):
        return None
    if earlier:
        # An entry that is stored as it was closes no copy.
        return None if still_read == entry.names else still_read

    # 3. The tick is new. For all details it gives today's names, and step 2 hides later ones.
    if may_stay(entry, Category.ADDRESS, relative):
        return None
    # One of several may be an adoptive name, so he reads none until the manager has picked.
    return entry.names if len(entry.names) == 1 else ()


def keep_to_names(before: Entry, edited: Entry) -> Entry:
    """Return the edited entry, changed so that a relative who read only its name reads no more.

    ``keep_for`` gives only the name of an adult, but every detail of a child or a professional. So
    correcting a role or a label would otherwise turn a name into an address.
    """
    for relative in before.keep_for:
        reads_details_now = find_access(edited, relative) is NameAccess.ALL_DETAILS
        had_name_only = reads_name_only(before, relative) or needs_picking(before, relative)
        if reads_details_now and had_name_only:
            edited = _hide_entry(edited, relative)
            if edited.is_child:
                edited = _tick(edited, relative)
    return edited


def _list_ticked(entry: Entry) -> list[Audience]:
    """Return the relatives whom a person's entry names as its readers, apart from that person."""
    if entry.kind is not EntryKind.PERSON:
        return []
    readers = dict.fromkeys((*entry.name_for, *entry.keep_for))
    relatives = [reader for reader in readers if reader.kind is AudienceKind.FAMILY]
    return [relative for relative in relatives if relative.label != entry.label]


def _limit(entry: Entry, relative: Audience, names: tuple[str, ...] | None) -> Entry:
    given = [(reader, theirs) for reader, theirs in entry.given_names if reader != relative]
    if names is not None:
        given.append((relative, names))
    return replace(entry, given_names=tuple(sorted(given)))


def _tick(entry: Entry, relative: Audience) -> Entry:
    if relative in {*entry.name_for, *entry.keep_for}:
        return entry
    if entry.is_child:
        return replace(entry, name_for=(*entry.name_for, relative))
    return replace(entry, keep_for=(*entry.keep_for, relative))


def _hide_entry(entry: Entry, relative: Audience) -> Entry:
    return replace(
        entry,
        keep_for=tuple(reader for reader in entry.keep_for if reader != relative),
        name_for=tuple(reader for reader in entry.name_for if reader != relative),
    )
