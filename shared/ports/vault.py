"""The vault port: seal, open, and put on the record. The only way to stored document bytes.

Distributed, this is an HTTP call to storage; embedded, a direct call. All operations are
idempotent by the id the caller gives, so that a retry after a crash has no second effect.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from shared.contracts.copy_stops import CopyStop
from shared.ports.source import Source


@dataclass(frozen=True, slots=True)
class ObjectContext:
    """What a sealed object is bound to; opening under any other context is refused.

    ``kind`` is one of original, part, upload-part, reading, rendition, edition, certificate,
    contact, register, decision, answer, notice, pack, receipt, title. Only an edition has
    ``audience``.
    """

    case: str
    document: str
    version: int
    kind: str
    audience: str = ""


@dataclass(frozen=True, slots=True)
class LogReceipt:
    """Proof that an entry stands in the transparency log.

    ``entry_hash`` is the RFC 6962 leaf hash in hex, ``proof`` the inclusion path in hex for the
    tree of ``checkpoint`` (a C2SP signed note, text).
    """

    index: int
    entry_hash: str
    checkpoint: str
    proof: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class SealedObject:
    """What sealing answers: sizes in bytes, digests in hex, and the log entry of the sealing."""

    object: str
    size: int
    sha256: str
    sealed_sha256: str
    log: LogReceipt


@dataclass(frozen=True, slots=True)
class Actor:
    """Who does it: a person's id, or the service itself, and for what purpose (kebab-case).

    ``pages`` are those that are shown of what is opened, as ``3`` or ``1-4``; empty means all.
    ``token`` is the id of the reviewer's token with which a program asks in the person's name.
    """

    id: str
    purpose: str
    pages: str = ""
    token: str = ""


Facts = Mapping[str, str | int]
"""What an entry of the log says: ids, hashes and codes only."""

WRONG_CHILD = "wrong-child"
"""The reason of a withdrawal after which no person opens the document's source or reading."""
COPY_WITHDRAWN = "copy-withdrawn"
"""The code with which opening a withdrawn or replaced edition, or its certificate, is Refused."""
COPY_WAITS = "This document is paused while we make some checks. Please try again later."
"""What a reader is told of a paused copy. Its cause could alert somebody, so it is never given."""
COPY_UNSEARCHED = "copy-unsearched"
"""The code of the Conflict for sending a copy before it is searched for a new register."""
RELEASE_READ = "release-read"
"""The purpose with which the recipient of a release opens what was released."""


@dataclass(frozen=True, slots=True)
class LogEntry:
    """One fact for the transparency log."""

    id: str
    kind: str
    case: str
    facts: Facts = field(default_factory=dict)


class Vault(Protocol):
    """Sealing, opening and the log.

    Raises Refused ``case-key-destroyed`` after erasure, Invalid ``object-missing``, Corrupt
    ``object-corrupt`` for anything that fails authentication, Unavailable for a store that does
    not answer.
    """

    def create_case(self, case: str) -> None:
        """Make the case's key; a second call does nothing."""
        ...

    def stop_copies(self, stops: Sequence[CopyStop]) -> None:
        """Refuse these copies from now on, without waiting for the events that say so."""
        ...

    def seal(
        self,
        object_id: str,
        context: ObjectContext,
        chunks: Iterable[bytes],
        actor: Actor,
        facts: Facts | None = None,
    ) -> SealedObject:
        """Seal a stream under a fresh document key, store it, log it.

        ``facts`` are told by the log entry beside its own. A second call with the same id and
        context returns the first answer and ignores chunks and facts.
        """
        ...

    def open(self, object_id: str, context: ObjectContext, actor: Actor) -> Source:
        """Log the opening durably, then give random access to the authenticated bytes."""
        ...

    def read(self, object_id: str, context: ObjectContext, actor: Actor) -> bytes:
        """All of an object that fits into memory; the opening is logged as ``open`` does."""
        ...

    def describe(self, object_id: str) -> SealedObject:
        """What ``seal`` answered; raises Invalid ``object-missing``."""
        ...

    def discard(self, object_ids: list[str], actor: Actor) -> None:
        """Forget working objects (upload parts, renditions); logged; never for originals.

        One that is forgotten already, or was never sealed, is passed over.
        """
        ...

    def seal_value(self, case: str, purpose: str, value: bytes) -> bytes:
        """Seal a small value (a name, a file name) for a database column.

        With ``document_names.name_key_set`` as its ``case``, it is destroyed with that document.
        """
        ...

    def open_value(self, case: str, purpose: str, sealed: bytes) -> bytes:
        """Open what ``seal_value`` made for the same case and purpose; else Corrupt."""
        ...

    def open_values(self, case: str, purpose: str, sealed: Sequence[bytes]) -> list[bytes]:
        """Several of them in their order, in one question; Corrupt if one cannot be opened."""
        ...

    def log(self, entry: LogEntry) -> LogReceipt:
        """Append a fact durably; the same entry id again returns the first receipt."""
        ...

    def reserve_references(self, case: str, highest: int) -> None:
        """Keep in the keyring that the case's documents may have numbers up to ``highest``."""
        ...
