"""Words of a text for signature that a second reader found to identify nobody."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class PassedWords:
    """One false alarm. ``sealed`` is the words in their context: they are passed only there."""

    id: str
    case: str
    person: str
    sealed: bytes
