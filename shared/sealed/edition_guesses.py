"""What a search needs to know of an edition besides its text: a sealed object beside it.

That is what recognition guessed of its writing, and the wording of its reader's notes.
Redaction writes it before announcing the edition, and storage searches it. It is shown to nobody.
"""

import json
import secrets
from collections.abc import Mapping

from shared.contracts.envelope import canonical
from shared.domain.errors import Invalid
from shared.ports.vault import Actor, ObjectContext, Vault

NOTES = 0
_PADDED_TO = 4096


def seal_guesses(
    case: str, edition_object: str, pages: Mapping[int, str], vault: Vault, actor: Actor
) -> None:
    """Seal the guessed words of each page; ``NOTES`` is no page, and has a note on each line."""
    # The log has each object's size and digest: neither may confirm a guess at the words.
    content = canonical({"pages": [*map(list, pages.items())], "salt": secrets.token_hex(16)})
    padded = content + b" " * (-len(content) % _PADDED_TO)
    vault.seal(*_locate_guesses(case, edition_object), [padded], actor)


def read_guesses(case: str, edition_object: str, vault: Vault, actor: Actor) -> dict[int, str]:
    """By page, an edition's guessed words; empty if it has none."""
    try:
        content = vault.read(*_locate_guesses(case, edition_object), actor)
    except Invalid as error:
        if error.code != "object-missing":
            raise
        return {}
    return dict(json.loads(content)["pages"])


def _locate_guesses(case: str, edition_object: str) -> tuple[str, ObjectContext]:
    """Of the kind of a title: it lasts as long as the edition, and no export or reader has it."""
    return f"{edition_object}.guesses", ObjectContext(case, edition_object, 1, "title")
