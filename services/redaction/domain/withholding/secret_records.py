"""A case's secrets besides its register, and where in its files they were found.

A secret is either words that an officer took out everywhere, or a withheld passage.
"""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import NamedTuple

from shared.ports.records import Record


class SecretKind(StrEnum):
    """FILE is a whole file or document, or a passage of many pages."""

    WORDS = "words"
    PASSAGE = "passage"
    FILE = "file"


class Match(StrEnum):
    """How a place resembles a secret; MENTION names somebody whom an informant's passage names."""

    SAME = "same"
    SIMILAR = "similar"
    MENTION = "mention"


class SecretPlace(NamedTuple):
    """A range of a text that holds a secret, or may give it away."""

    start: int
    end: int
    match: Match = Match.SAME

    @property
    def certain(self) -> bool:
        """Whether the range holds the secret itself."""
        return self.match is Match.SAME


@dataclass(frozen=True, slots=True)
class Secret:
    """What is known of a secret without its words. ``origin`` is the decision or passage.

    Words are kept from everybody, and their ``reason`` is their category. ``shown_to`` and
    ``for_request`` are as in a passage.
    """

    id: str
    case: str
    kind: SecretKind
    origin: str
    document: str
    audiences: tuple[str, ...]
    reason: str
    added_by: str
    added_at: datetime
    shown_to: tuple[str, ...] | None = None
    for_request: bool | None = None


class HashedBlock(NamedTuple):
    """The keyed hash of some words in a row, and how many words and letters they are."""

    digest: str
    words: int
    letters: int


class PassageHashes(NamedTuple):
    """What remains of a passage once the source documents are destroyed.

    ``informants`` are the words that name the unregistered people of an informant's passage. A
    passage that ``is_short`` is one block. If it also ``is_common``, it may occur by chance.
    """

    key: bytes
    blocks: tuple[HashedBlock, ...]
    informants: tuple[HashedBlock, ...]
    is_short: bool
    is_common: bool


class Wording(NamedTuple):
    """A secret's text, and the people in it.

    ``names`` are all names as written. Only for an informant's passage, ``strangers`` are the
    words that name its unregistered people and ``entries`` the labels of its registered ones.
    ``earlier`` are the texts of a whole document's earlier versions. Once a passage's source is
    destroyed, it has ``hashes`` and no text.
    """

    text: str
    names: tuple[str, ...] = ()
    strangers: tuple[str, ...] = ()
    entries: tuple[str, ...] = ()
    earlier: tuple[str, ...] = ()
    hashes: PassageHashes | None = None


@dataclass(frozen=True, slots=True)
class SealedSecret:
    """A wording as releases up to 0.5.0 sealed it, until it has become a ``SealedPassage``."""

    id: str
    case: str
    sealed: bytes


@dataclass(frozen=True, slots=True)
class SealedPassage:
    """The secret ``id``'s wording under the sources' key, and its hashes under the case's key."""

    id: str
    case: str
    wording: bytes
    hashes: bytes


@dataclass(frozen=True, slots=True)
class LiftRequest:
    """An officer's wish to end the secret ``id``, to which a second reader has yet to agree."""

    id: str
    case: str
    asked_by: str


@dataclass(frozen=True, slots=True)
class SecretsVersion:
    """How often the secrets of the case ``id`` have changed, and a hash of them as they were.

    Only the processes of 0.7.0, which may run beside this release, read ``hashed``.
    """

    id: str
    version: int
    revision: int = 0
    digest: str | None = None
    hashed: bool | None = True


@dataclass(frozen=True, slots=True)
class SecretSearch:
    """The secrets that the file ``id`` has been searched for.

    ``origins`` are their passages, whose files were looked for too: a correction brings a new one.
    """

    id: str
    case: str
    secrets: tuple[str, ...]
    revision: int = 0
    origins: tuple[str, ...] | None = None

    def lacks(self, secret: Secret) -> bool:
        """Whether the file is yet to be searched for a secret, or for its files."""
        has_files = secret.kind is not SecretKind.WORDS
        return secret.id not in self.secrets or (
            has_files and secret.origin not in (self.origins or ())
        )


@dataclass(frozen=True, slots=True)
class SecretHit:
    """Where one file holds one secret, each place as ``start.end.match``.

    ``marks`` are the proposals that were added for it, and ``withdrawn`` the audiences whose
    copies were withdrawn because of it.
    """

    id: str
    case: str
    secret: str
    document: str
    item: str
    found: tuple[str, ...]
    marks: tuple[str, ...]
    withdrawn: tuple[str, ...]

    @property
    def places(self) -> list[SecretPlace]:
        """The places, in the order of the text."""
        parts = (one.split(".") for one in self.found)
        return [SecretPlace(int(start), int(end), Match(match)) for start, end, match in parts]


@dataclass(frozen=True, slots=True)
class Likeness:
    """What resembles the withheld passage ``secret`` in the ``files`` of a case. No words.

    ``counts`` and ``sentences`` are those of ``engine.retellings``, the latter as JSON, likeliest
    first. ``pictures`` are the files and pages, as ``item:page``, with one like the ``withheld``.
    """

    id: str
    case: str
    secret: str
    withheld: tuple[str, ...]
    files: tuple[str, ...] = ()
    counts: tuple[int, ...] = ()
    sentences: tuple[str, ...] = ()
    pictures: tuple[str, ...] = ()
    revision: int = 0


SECRET_RECORDS = (
    Record(Likeness, "likeness", indexed=(("case",),)),
    Record(SealedSecret, "sealed_secret", indexed=(("case",),)),
    Record(SealedPassage, "sealed_passage", indexed=(("case",),)),
    Record(LiftRequest, "lift_request", indexed=(("case",),)),
    Record(SecretsVersion, "secrets_version"),
    Record(SecretSearch, "secret_search", indexed=(("case",),)),
    Record(SecretHit, "secret_hit", indexed=(("case", "secret"), ("item",))),
)
