"""The completeness check: words that a source shows, and that its reading does not hold.

A reader follows a format's structure and passes by what it does not know. The words are therefore
taken from the source a second time, by a scan that knows next to no structure, and looked for in
the text that editions are made of. PDFs have ``extraction_check`` for this.

Order and repetition do not count, and a word may be part of a longer one, because formats cut words
into runs. So it finds text that is gone, and not text that has changed its place.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator
from html import unescape
from typing import TYPE_CHECKING

from services.redaction.domain.reading.model import BlockKind, EditionKind, Reading
from shared.ports.program import ProgramRefusal

if TYPE_CHECKING:
    from services.redaction.readers.base.package import Package

LEFT_OUT = "text-left-out"
"""The warning of a reading that is not complete."""

_WORD = re.compile(r"[^\W\d_]{3,}|\d{3,}")
_PART = BlockKind.PART
_TOLERATED = 1  # word: a symbol font may show three letters as three signs
_UNSHOWN_HTML = re.compile(
    r"<!--.*?(?:-->|\Z)|<(script|style|template|svg|iframe|object)\b.*?(?:</\1|\Z)[^<>]*>?"
    r"""|<[a-z/!?](?>=\s*"[^"]*"|=\s*'[^']*'|[^>])*+>?""",
    re.IGNORECASE | re.DOTALL,
)
_SHOWN_PARTS = re.compile(
    r"word/(?!glossary/|theme/|diagrams/(?!data)).*\.xml|xl/(?:drawings/|charts/|comments).*\.xml",
    re.IGNORECASE,
)
_OFFICE = re.compile(
    rb"<(?:\w+:)?t(?: [^<>]*)?>(?P<text>[^<]+)"
    rb"|<(?P<end>/?)(?:\w+:)?(?P<aside>Fallback|moveFrom|del|rPh)(?: [^<>]*)?(?<!/)>"
    rb'|fldCharType="(?P<field>\w+)"'
)


class Completeness:
    """Compares the words that are expected with those that are read after that."""

    def __init__(self) -> None:
        self._expected: set[str] = set()
        self._read: set[str] = set()

    def expect(self, texts: Iterable[str]) -> None:
        """Note what the source shows, before it is read."""
        for text in texts:
            self._expected.update(_words(text))

    def see(self, text: str) -> None:
        """Note text of the reading."""
        if self._expected:
            self._read.update(_words(text))

    def falls_short(self) -> bool:
        """Whether words are missing."""
        unseen = self._expected - self._read
        known = " ".join(self._read) if unseen else ""
        missing = (word for word in unseen if word not in known)
        return any(count > _TOLERATED for count, _ in enumerate(missing, start=1))


def warnings_of(reading: Reading) -> tuple[str, ...]:
    """The reading's warnings, and one more where it holds comments that its edition will not."""
    parts = (reading.text[one.start : one.end] for one in reading.blocks if one.kind is _PART)
    lost = reading.edition is EditionKind.PAGE and "Annotation" in parts
    return (*reading.warnings, "notes-left-out") if lost else reading.warnings


def _words(text: str) -> list[str]:
    return _WORD.findall(unicodedata.normalize("NFKC", text).casefold())


def shown_in_html(html: str) -> list[str]:
    """All that stands between the tags of a page; what is drawn is said to be a picture."""
    return [unescape(_UNSHOWN_HTML.sub(" ", html))]


def shown_in_package(package: Package) -> Iterator[str]:
    """The text of every part of a Word file, and of what lies on the sheets of a workbook."""
    for name in filter(_SHOWN_PARTS.fullmatch, package.names):
        try:
            part = package.read(name)
        except ProgramRefusal:
            continue  # the reader refuses the file if it needs this part
        yield unescape(b" ".join(_runs(part)).decode("utf-8", "replace"))


def _runs(part: bytes) -> Iterator[bytes]:
    """Runs of text, but for deleted ones, second copies for old programs and fields' codes."""
    aside = 0
    in_code: list[bool] = []
    for found in _OFFICE.finditer(part):
        if found["aside"]:
            aside += -1 if found["end"] else 1
        elif found["field"] == b"begin":
            in_code.append(True)
        elif found["field"]:
            in_code[-1:] = [False] if found["field"] == b"separate" else []
        elif aside <= 0 and True not in in_code:
            yield found["text"]
