"""The notification's reference is typed, so packs and drafts keep it under the case's key."""

from dataclasses import replace

from services.notification.domain.packs import as_pack
from services.notification.domain.records import Draft, Pack
from services.notification.pack.pack_parts import read_reference
from shared.domain.typed_text import IN_COVER, SIN_REFERENCE
from shared.ports.vault import Actor, Vault
from shared.sealed.sealed_text import open_unless_destroyed, seal_unless_destroyed

_READER = Actor("notification", "read-reference")


def seal_reference[Row: (Pack, Draft)](row: Row, vault: Vault) -> Row:
    """A pack or draft as it is stored; the reference is read from its cover if it is only there."""
    pack = as_pack(row) if isinstance(row, Draft) else row
    typed = pack.sin_reference
    if typed == IN_COVER:
        typed = read_reference(pack, lambda name, place: vault.open(name, place, _READER))
    sealed = seal_unless_destroyed(pack.case, SIN_REFERENCE.name, typed, vault)
    return replace(row, sin_reference="", sealed_reference=sealed)


def open_reference(pack: Pack, vault: Vault) -> Pack:
    """A pack with its reference, to be shown or sent and never saved."""
    typed = open_unless_destroyed(pack.case, SIN_REFERENCE.name, pack.sealed_reference, vault)
    return replace(pack, sin_reference=typed) if typed else pack
