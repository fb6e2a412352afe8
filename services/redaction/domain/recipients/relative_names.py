"""Whose names a relative reads, and how the register is changed to show or hide a name.

Every answer is asked of ``policy.may_stay``, which also decides what a copy says. A child's name is
given by ``name_for``. An adult's is given by ``keep_for``, of which the policy lets a relative read
only the name. Earlier releases read both in the same way.
"""

from collections.abc import Collection
from dataclasses import replace
from enum import StrEnum

from services.redaction.domain.recipients.policy import may_stay
from services.redaction.domain.register.entries import Entry, Register
from services.redaction.domain.spans import Category
from shared.domain.copies.audience import Audience
from shared.domain.errors import Invalid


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
    if reads_name_only(_give_name(entry, relative), relative):
        return NameAccess.HIDDEN
    return NameAccess.NOT_OFFERED


def reads_name_only(entry: Entry, reader: Audience) -> bool:
    """Return whether the reader may read the entry's names, and none of its other details."""
    reads_details = may_stay(entry, Category.ADDRESS, reader)
    return may_stay(entry, Category.PERSON, reader) and not reads_details


def list_given_names(register: Register, relative: Audience) -> list[str]:
    """Return the labels of the entries whose names the relative reads, apart from their own."""
    return [entry.label for entry in register.entries if find_access(entry, relative).is_given]


def set_names(register: Register, relative: Audience, labels: Collection[str]) -> Register:
    """Return the register in which the relative reads the names of exactly these other entries.

    A label that is added gives the names alone. A label that is taken away hides the whole entry.
    Nothing changes for any other recipient.

    Raises:
        Invalid: ``name-not-offered``, for a label that is unknown or whose name cannot be given.
    """
    entries = []
    for entry in register.entries:
        access = find_access(entry, relative)
        if entry.label in labels and access is NameAccess.HIDDEN:
            entries.append(_give_name(entry, relative))
        elif entry.label not in labels and access.is_given:
            entries.append(_hide_entry(entry, relative))
        else:
            entries.append(entry)
    changed = replace(register, entries=tuple(entries))
    if set(list_given_names(changed, relative)) != set(labels):
        raise Invalid("name-not-offered", "Choose only people who are listed on this page.")
    return changed


def keep_to_names(before: Entry, edited: Entry) -> Entry:
    """Return the edited entry, changed so that a relative who read only its name reads no more.

    ``keep_for`` gives only the name of an adult, but every detail of a child or a professional. So
    correcting a role or a label would otherwise turn a name into an address.
    """
    for relative in before.keep_for:
        reads_details_now = find_access(edited, relative) is NameAccess.ALL_DETAILS
        if reads_details_now and reads_name_only(before, relative):
            edited = _hide_entry(edited, relative)
            if edited.is_child:
                edited = _give_name(edited, relative)
    return edited


def _give_name(entry: Entry, relative: Audience) -> Entry:
    if entry.is_child:
        return replace(entry, name_for=(*entry.name_for, relative))
    return replace(entry, keep_for=(*entry.keep_for, relative))


def _hide_entry(entry: Entry, relative: Audience) -> Entry:
    return replace(
        entry,
        keep_for=tuple(reader for reader in entry.keep_for if reader != relative),
        name_for=tuple(reader for reader in entry.name_for if reader != relative),
    )
