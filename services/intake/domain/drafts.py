"""Text that people of the partnership are writing: a section of the rapid review, or a letter.

Nobody's words are written over unseen. Whoever saves names the text that they began from; when
a colleague has changed it since, their words are set aside and shown beside the colleague's.
"""

from dataclasses import dataclass
from datetime import datetime
from hashlib import sha256

from services.intake.domain.cases import MAX_TEXT
from shared.domain.errors import Invalid


@dataclass(frozen=True, slots=True)
class Draft:
    """The present text of one ``part``, sealed with the heading that it was written under.

    ``sitting`` stands for one person at one opening of the page. ``aside`` is empty for the text
    that stands, and the sitting for words that met a colleague's. ``authors`` ever wrote in it.
    """

    id: str
    case: str
    part: str
    aside: str
    sealed: bytes
    sitting: str
    written_by: str
    written_at: datetime
    authors: tuple[str, ...]
    revision: int = 0


@dataclass(frozen=True, slots=True)
class SentDraft:
    """Whose words a document of the partnership holds; ``id`` is the document's.

    ``fingerprint`` is that of the draft that it was made of, and empty for an uploaded file.
    ``empty_sections`` are the keys of a rapid review's empty sections; None where not known.
    """

    id: str
    case: str
    authors: tuple[str, ...]
    fingerprint: str
    empty_sections: tuple[str, ...] | None = None
    language: str | None = None


@dataclass(frozen=True, slots=True)
class AuthorListNote:
    """The last list of words to change in the paper ``id``, which is sealed as ``object``."""

    id: str
    case: str
    object: str
    sent_at: datetime


def check_text(untrusted: str) -> str:
    """The text with one kind of line break; raises Invalid ``draft-too-long``."""
    text = "\n".join(untrusted.splitlines()).strip()
    if len(text) > MAX_TEXT:
        raise Invalid(
            "draft-too-long",
            f"Shorten this to {MAX_TEXT:,} characters. It has {len(text):,}",
            limit=MAX_TEXT,
        )
    return text


def fingerprint(text: str) -> str:
    """What tells whether a text is still the same."""
    return sha256(text.encode()).hexdigest()
