"""What is kept around the text that partners sign: drafts, marks, and the Panel's copies."""

from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True, slots=True)
class DecisionDraft:
    """One person's decision form as last typed, sealed. It is no version and voids nothing.

    ``follows`` is the id of the version that stood when the form was opened, or empty.
    """

    id: str
    case: str
    follows: str
    sealed: bytes
    saved_at: datetime


@dataclass(frozen=True, slots=True)
class TextMarks:
    """Where a version, or the reasons of a dissent, were last found to identify somebody.

    ``id`` is the version's or the signature's; ``sequence`` that of the event that said so.
    """

    id: str
    case: str
    marks: tuple[str, ...]
    sequence: int


@dataclass(frozen=True, slots=True)
class PanelCopy:
    """The editions that are the Panel's copy of a document, once all were proved; by its id."""

    id: str
    case: str
    editions: tuple[str, ...]
    told_at: datetime
