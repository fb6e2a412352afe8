"""What a service asks storage before it shows a recipient anything: what may they read now?"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Released:
    """A release that is open for reading in a browser.

    ``items`` has, by edition, the id of its item in the release and what it is cited as.
    ``reader`` is what its recipient is called, for a watermark.
    """

    release: str
    downloads: bool
    items: Mapping[str, tuple[str, str]]
    reader: str = ""
    paused_documents: int = 0


Releases = Callable[[str, str, str], Released | None]
"""(case, person, audience) -> their release, or None. Raises Unavailable."""


def nothing_released(_case: str, _person: str, _audience: str) -> Released | None:
    """For a service that was given no storage to ask."""
    return None
