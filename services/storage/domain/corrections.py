"""A document that was taken out of a release to be corrected, and has not come back yet."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Correction:
    """``id`` is ``release.document``."""

    id: str
    case: str
    release: str
    document: str
