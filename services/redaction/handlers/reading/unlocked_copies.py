"""The unlocked copy that is read and drawn in place of a password-protected file."""

from dataclasses import replace

from shared.domain.errors import Invalid
from shared.ports.vault import Actor, ObjectContext, Vault
from shared.unlocking.client import fingerprint_file, locate_copy

UNLOCKED = ".unlocked"
"""Added to the id of the file as it was sent, to make the id of its copy."""


def adopt_unlocked_copy(
    original: ObjectContext, object_id: str, context: ObjectContext, vault: Vault, actor: Actor
) -> tuple[str, ObjectContext] | None:
    """Seal intake's copy of a protected file at that file's place in the document.

    Returns its id and context, or None if nobody gave the password.
    """
    if object_id.endswith(UNLOCKED):
        return None
    fingerprint = fingerprint_file(vault.open(object_id, context, actor))
    try:
        copy = vault.open(*locate_copy(original, fingerprint), actor)
    except Invalid as error:
        if error.code != "object-missing":
            raise
        return None
    place = replace(context, kind="part")
    return vault.seal(object_id + UNLOCKED, place, copy.chunks(), actor).object, place
