"""The public's editions as PDFs and as web pages, in memory only.

Nothing here decides whether an edition is public: every request asks ``online`` first.
"""

import threading
from collections import OrderedDict
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from services.intake.handlers.desk import Desk
from services.intake.review.handlers.publication.public_reviews import PublicEdition, content
from shared.domain.errors import Corrupt, Invalid, Refused, Unavailable
from shared.observe.log import logger
from shared.ports.sandbox import Sandbox
from shared.ports.source import BytesSource
from shared.reader.html_publication import HtmlPublication
from shared.reader.released import make_html_publication

_MOST_BYTES = 64 << 20  # of PDFs, and as much again of web pages
_BYTES_TO_A_PAGE = 20_000  # of text and structure
_OPEN_AGAIN, _TRY_AGAIN = timedelta(minutes=1), timedelta(minutes=10)
_NEW_TITLES_AT_ONCE = 5  # each takes a run of the sandbox


class _Entry[Value](NamedTuple):
    value: Value
    size: int
    until: datetime | None


class _Cache[Value]:
    """By edition. The least recently used go first, but never the only one."""

    def __init__(self) -> None:
        self._entries: OrderedDict[str, _Entry[Value]] = OrderedDict()
        self._lock = threading.Lock()

    def find(self, key: str, now: datetime) -> _Entry[Value] | None:
        with self._lock:
            found = self._entries.get(key)
            if found is None or (found.until and now >= found.until):
                return None
            self._entries.move_to_end(key)
            return found

    def keep(self, key: str, entry: _Entry[Value]) -> _Entry[Value]:
        with self._lock:
            entries = self._entries
            entries[key] = entry
            entries.move_to_end(key)
            while len(entries) > 1 and sum(one.size for one in entries.values()) > _MOST_BYTES:
                entries.popitem(last=False)
        return entry


class PublicFiles:
    """Keeps strangers from filling the log with openings, or the sandbox with runs."""

    def __init__(self, desk: Desk, sandbox: Sandbox | None) -> None:
        self._desk, self._sandbox = desk, sandbox
        self._pdfs, self._pages = _Cache[bytes](), _Cache[HtmlPublication | None]()
        self._making = threading.Lock()
        self._titles = _Cache[str]()
        self._asked_for = _Cache[None]()  # the editions that the vault was asked for lately

    def read_pdf(self, edition: PublicEdition) -> bytes:
        """The bytes, for which the vault is asked again after a minute; raises as ``content``."""
        key, now = edition.file.id, self._desk.clock.now()
        if found := self._pdfs.find(key, now):
            return found.value
        pdf = content(edition, self._desk.vault)
        return self._pdfs.keep(key, _Entry(pdf, len(pdf), now + _OPEN_AGAIN)).value

    def find_web_page(self, edition: PublicEdition, pdf: bytes) -> HtmlPublication | None:
        """What is made of the edition's bytes, once; None if there is only the PDF.

        A run that fails is tried again later, and meanwhile the public still gets the PDF.
        """
        key, now = edition.file.id, self._desk.clock.now()
        found = self._pages.find(key, now)
        if found is None:
            with self._making:
                found = self._pages.find(key, now) or self._pages.keep(key, self._make(key, pdf))
        return found.value

    def has_failed(self, edition: PublicEdition) -> bool:
        """Whether the edition lacks a web page only because the last run failed."""
        found = self._pages.find(edition.file.id, self._desk.clock.now())
        return bool(found and found.until)

    def find_titles(self, editions: Sequence[PublicEdition]) -> dict[str, str]:
        """Return the title on each edition's own cover, by its id; not every edition has one.

        After a start, one call reads only a few new editions, so that a long list is never slow.
        """
        now = self._desk.clock.now()
        titles = {}
        new_count = 0
        for edition in editions:
            key = edition.file.id
            if not (self._titles.find(key, now) or self._pages.find(key, now)):
                if new_count == _NEW_TITLES_AT_ONCE:
                    continue
                new_count += 1
            if title := self._find_title(edition, now):
                titles[key] = title
        return titles

    def _find_title(self, edition: PublicEdition, now: datetime) -> str:
        """Return an edition's title while the vault lets it out, which is asked once a minute."""
        key = edition.file.id
        known = self._titles.find(key, now)
        if known and self._asked_for.find(key, now):
            return known.value
        try:
            pdf = self.read_pdf(edition)
        except (Corrupt, Invalid, Refused, Unavailable) as error:
            # One copy that does not open must not take the whole list down.
            logger().warning("web-page-failed", edition=key, reason=error.code)
            self._titles.keep(key, _Entry("", 0, now + _OPEN_AGAIN))
            pdf = b""
        self._asked_for.keep(key, _Entry(None, 0, now + _OPEN_AGAIN))
        if not pdf:
            return ""
        if known:
            return known.value
        page = self.find_web_page(edition, pdf)
        title = " ".join(page.plain_title.split()) if page else ""
        if not self.has_failed(edition):
            self._titles.keep(key, _Entry(title, len(title), None))
        return title

    def _make(self, edition: str, pdf: bytes) -> _Entry[HtmlPublication | None]:
        try:
            page = make_html_publication(self._sandbox, BytesSource(pdf)) if self._sandbox else None
        except (Invalid, Unavailable) as error:
            logger().warning("web-page-failed", edition=edition, reason=error.code)
            return _Entry(None, 0, self._desk.clock.now() + _TRY_AGAIN)
        size = sum(map(len, page.pictures)) + page.pages * _BYTES_TO_A_PAGE if page else 0
        return _Entry(page, size, None)
