"""The title of an edition: a sealed object beside it, which redaction writes before announcing it.

It also says where the edition goes in a list of contents, and how it is cited.
Its id follows from the edition's, so no event carries it, and it is shown only while its edition
is. Editions of releases 0.1.0 and 0.2.0 have none.
"""

import hashlib
import json
import secrets
from collections.abc import Callable
from dataclasses import asdict, dataclass
from functools import partial

from shared.contracts.envelope import canonical
from shared.domain.errors import Invalid
from shared.ports.source import Source
from shared.ports.vault import Actor, ObjectContext, Vault

_PADDED_SIZE = 1024
ATTACHED = "attached"
"""The ``order`` of a file that follows the one which it came in."""


@dataclass(frozen=True, slots=True)
class ContentsEntry:
    """What a bundle needs of an edition besides its title.

    ``order`` sorts by date, no more exactly than the edition writes it, and is empty without one.
    ``original_pages`` is 0 where the original has none, and None up to release 0.3.0.
    """

    order: str = ""
    original_pages: int | None = None
    typeset: bool = False
    is_empty: bool = False
    """Whether nothing of its file was chosen for its relative, who is then not given it."""
    files_before: int = 0
    """How many of its document's files come before its own. Up to release 0.6.0 it is 0."""
    answers_request: bool = False
    """Whether it answers a subject access request, so that its reader has a right to a copy."""
    file_number: int | None = None
    """Its number in citations, which is the same for every recipient. None up to release 0.7.0."""


def seal_title(
    case: str,
    edition_object: str,
    title: str,
    vault: Vault,
    actor: Actor,
    entry: ContentsEntry | None = None,
) -> bool:
    """Seal an edition's title. False if an earlier attempt sealed a different one, which stays."""
    # The log has each object's size and digest: neither may confirm a guess at the title.
    said = {"title": title, "entry": asdict(entry) if entry else {}, "salt": secrets.token_hex(16)}
    content = canonical(said).ljust(_PADDED_SIZE)
    sealed = vault.seal(*_locate_title(case, edition_object), [content], actor)
    if sealed.sha256 == hashlib.sha256(content).hexdigest():
        return True
    return title == read_title(case, edition_object, partial(vault.open, actor=actor))


def read_title(
    case: str, edition_object: str, open_object: Callable[[str, ObjectContext], Source]
) -> str:
    """An edition's title with its document's reference; empty if it has none."""
    return read_entry(case, edition_object, open_object)[0]


def read_entry(
    case: str, edition_object: str, open_object: Callable[[str, ObjectContext], Source]
) -> tuple[str, ContentsEntry]:
    """The same title, with the rest that was sealed."""
    try:
        source = open_object(*_locate_title(case, edition_object))
    except Invalid as error:
        if error.code != "object-missing":
            raise
        return "", ContentsEntry()
    said = json.loads(b"".join(source.chunks()))
    return str(said["title"]), ContentsEntry(**said.get("entry", {}))


def _locate_title(case: str, edition_object: str) -> tuple[str, ObjectContext]:
    """Bound to the edition, so that opening a title does not count as reading the document."""
    return f"{edition_object}.title", ObjectContext(case, edition_object, 1, "title")
