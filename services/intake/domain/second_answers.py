"""What another service has said of a step that waits for a second person."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum


class Step(StrEnum):
    """What waits. The email that asks for it is called ``<step>-to-agree``."""

    NAMES = "names"
    EXPORT = "export"


@dataclass(frozen=True, slots=True)
class AwaitedAnswer:
    """Whether a step waits, by the event with the number ``sequence``.

    ``case`` is empty for the export of every case. ``about`` is the reviewer's role, for names.
    ``asked_by`` gave the first answer, and so cannot give the second.
    """

    id: str
    case: str
    step: Step
    about: str
    asked_by: tuple[str, ...]
    waits: bool
    until: datetime | None
    sequence: int
