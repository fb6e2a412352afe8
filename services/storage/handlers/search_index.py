"""The search index: the text of each released edition, read from that edition and sealed.

It is kept in segments, each committed with the count of pages done, so indexing goes on after any
interruption. Segments are bound to their edition, and go when it is withdrawn. What
recognition guessed of its handwriting has segments of its own, which are searched and never shown.
"""

import hashlib
import re
import time
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, replace
from itertools import batched
from typing import NamedTuple

from services.storage.domain.citations import PageStarts, note_page_starts
from services.storage.domain.reader_records import IndexSegment, IndexState, SearchIndex
from services.storage.domain.records import CaseKey, EditionFact, KeyState
from shared.domain.errors import Conflict, Corrupt, Invalid
from shared.observe.log import logger
from shared.ports.sandbox import Sandbox
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, ObjectContext, Vault
from shared.reader.pages import Page
from shared.reader.released import TYPES, released_pages
from shared.sealed.edition_guesses import NOTES, read_guesses

PAGE_END = "\f"
SLICE_SECONDS = 5.0
_INDEXER = Actor("storage", "index")
_PAGES_AT_ONCE = 50
_EDITIONS_AT_ONCE = 20  # so that memory does not grow with a bundle
_CHARACTERS = 250_000  # four bytes each still fit into a sealed value
_DIGEST = "search-index-digest"
_FORM = b"with cells "  # before a finished digest
_GUESSES, _NOTES = ".guesses", ".notes"  # after an edition's id
_FEWEST_WORDS = 100  # more than an edition says of its own accord
_UNPLACED = re.compile(r"position\s+not\s+shown\]")
_LAST_TICK = re.compile(r"(?:\A|\S )[xX\u221a\u2713-\u2718]\Z")
_NEUTRAL_TITLE = re.compile(r"Redacted (document|attachment)( [A-Z]-\d+)?")


def queue(edition: str, case: str, uow: UnitOfWork) -> None:
    """Have an edition indexed, unless it is already."""
    if not uow.count(SearchIndex, id=edition):
        uow.add(SearchIndex(edition, case))


def forget(edition: str, uow: UnitOfWork) -> None:
    """Delete an edition's index."""
    for segment in uow.find(IndexSegment, edition=_list_keys(edition)):
        uow.remove(IndexSegment, segment.id)
    for starts in uow.find(PageStarts, edition=edition):
        uow.remove(PageStarts, starts.id)
    uow.remove(SearchIndex, edition)


class IndexedText(NamedTuple):
    """What is indexed of one edition so far."""

    pages: str
    """The pages that are done, each followed by ``PAGE_END``."""
    guesses: list[str]
    """The guessed words of each of those pages; empty if the edition has none."""
    notes: list[str]
    """The wording of each note that a reader wrote into the edition."""


@dataclass(frozen=True, slots=True)
class Indexer:
    """Builds and opens indexes. Several may work on one edition: the slower one gives way."""

    units: UnitOfWorkFactory
    vault: Vault
    sandbox: Sandbox

    def tick(self) -> None:
        """A slice of whatever waits."""
        with self.units() as uow:
            waiting = uow.find(SearchIndex, state=IndexState.WAITING, limit=100)
        self.work(waiting, SLICE_SECONDS)

    def work(self, indexes: Iterable[SearchIndex], seconds: float) -> None:
        """Go on with those that wait, for about so long and for one segment at least."""
        end = time.monotonic() + seconds
        for index in indexes:
            if index.state is IndexState.WAITING:
                try:
                    self._extend(index, end)
                except Conflict:
                    logger().info("index-overtaken", edition=index.id)
                if time.monotonic() >= end:
                    return

    def text(self, index: SearchIndex) -> str:
        """The pages that are done, each followed by ``PAGE_END``."""
        return next(self.open_texts([index])).pages

    def open_texts(self, indexes: Sequence[SearchIndex]) -> Iterator[IndexedText]:
        """Yield what each index holds, in their order."""
        for batch in batched(indexes, _EDITIONS_AT_ONCE, strict=False):
            keys = [key for index in batch for key in _list_keys(index.id)]
            sealed = defaultdict[str, list[bytes]](list)
            with self.units() as uow:
                for segment in uow.find(IndexSegment, edition=keys, order_by=("first", "id")):
                    sealed[segment.edition].append(segment.sealed_text)
            for index in batch:
                pages, guesses, notes = (
                    self._open_segments(index.case, key, sealed[key])
                    for key in _list_keys(index.id)
                )
                yield IndexedText(pages, guesses.split(PAGE_END)[:-1], notes.splitlines())

    def _open_segments(self, case: str, key: str, sealed: Sequence[bytes]) -> str:
        opened = self.vault.open_values(case, _purpose(key), sealed) if sealed else []
        return b"".join(opened).decode()

    def _seal_segments(self, case: str, key: str, first: int, text: str) -> list[IndexSegment]:
        return [
            IndexSegment(
                f"{key}.{first}.{at:010d}",
                key,
                first,
                self.vault.seal_value(
                    case, _purpose(key), text[at : at + _CHARACTERS].encode(errors="replace")
                ),
            )
            for at in range(0, len(text), _CHARACTERS)
        ]

    def find_repeats(self, indexes: Sequence[SearchIndex]) -> dict[str, str]:
        """For each of one case's editions that shows the same as one before it, that one.

        A digest of release 0.3.0 is of words alone, so such an edition repeats only the same bytes.
        """
        done = (one for one in indexes if one.state is IndexState.DONE)
        sealed = {one.id: one.sealed_digest for one in done if one.sealed_digest}
        if len(sealed) <= 1:
            return {}
        opened = self.vault.open_values(indexes[0].case, _DIGEST, [*sealed.values()])
        digests = dict(zip(sealed, opened, strict=True))
        if older := tuple(key for key, digest in digests.items() if not digest.startswith(_FORM)):
            with self.units() as uow:
                digests |= {one.id: one.sha256.encode() for one in uow.find(EditionFact, id=older)}
        first: dict[bytes, str] = {}
        return {
            edition: first[digest]
            for edition, digest in digests.items()
            if first.setdefault(digest, edition) != edition
        }

    def _seal_digest(self, index: SearchIndex, batch: list[Page], text: str) -> bytes | None:
        """The digest after these pages; None if the words tell too little, or if begun without."""
        if index.done and not index.sealed_digest:
            return None
        digest = bytes(32)
        if index.sealed_digest:
            [digest] = self.vault.open_values(index.case, _DIGEST, [index.sealed_digest])
        for pixels in filter(None, (page.pixels for page in batch)):
            digest = hashlib.sha256(digest + pixels.encode(errors="replace")).digest()
        if batch[-1].number == batch[-1].count:
            whole = _NEUTRAL_TITLE.sub("", (self.text(index) if index.done else "") + text)
            if len(whole.split()) < _FEWEST_WORDS or _has_lost_places(whole):
                return None
            words = _keep_cells(whole).encode(errors="replace")
            digest = _FORM + hashlib.sha256(digest + words).digest()
        return self.vault.seal_value(index.case, _DIGEST, digest)

    def _extend(self, index: SearchIndex, end: float) -> None:
        with self.units() as uow:
            edition = uow.get(EditionFact, index.id)
            alive = uow.count(CaseKey, id=index.case, state=KeyState.ACTIVE)
        if not alive or edition.file_type not in TYPES:
            self._commit(replace(index, state=IndexState.FAILED))
            return
        context = ObjectContext(
            edition.case, edition.document, edition.version, "edition", edition.audience
        )
        try:
            source = self.vault.open(edition.object, context, _INDEXER)
            guesses = read_guesses(edition.case, edition.object, self.vault, _INDEXER)
            pages = released_pages(self.sandbox, source, edition.file_type, index.done + 1)
            with closing(pages):
                for batch in _batches(pages):
                    index = self._add(index, batch, guesses)
                    if time.monotonic() >= end:
                        return
        except (Invalid, Corrupt) as error:
            logger().warning("index-failed", edition=index.id, reason=error.code)
            self._commit(replace(index, state=IndexState.FAILED))

    def _add(
        self, index: SearchIndex, batch: list[Page], guesses: Mapping[int, str]
    ) -> SearchIndex:
        text = "".join(page.text.replace(PAGE_END, " ") + PAGE_END for page in batch)
        first, last = batch[0].number, batch[-1]
        segments = self._seal_segments(index.case, index.id, first, text)
        if first == 1 and NOTES in guesses:
            segments += self._seal_segments(index.case, index.id + _NOTES, 1, guesses[NOTES])
        if guesses.keys() - {NOTES}:
            guessed = "".join(guesses.get(page.number, "") + PAGE_END for page in batch)
            segments += self._seal_segments(index.case, index.id + _GUESSES, first, guessed)
        state = IndexState.DONE if last.number == last.count else IndexState.WAITING
        index = replace(index, sealed_digest=self._seal_digest(index, batch, text))
        done = replace(index, state=state, pages=last.count, done=last.number)
        self._commit(done, *segments, note_page_starts(index.id, batch))
        return replace(index, pages=last.count, done=last.number, revision=index.revision + 1)

    def _commit(self, index: SearchIndex, *segments: IndexSegment | PageStarts) -> None:
        with self.units() as uow:
            if not uow.count(SearchIndex, id=index.id):
                raise Conflict("index-gone", "The document was withdrawn meanwhile.")
            uow.save(index)
            for segment in segments:
                uow.add(segment)
            uow.commit()


def _has_lost_places(text: str) -> bool:
    """Whether a copy has a mark that stands in no column: another source may have it elsewhere."""
    lines = (line.rstrip() for line in re.split(f"[\n{PAGE_END}]", text) if "\t" not in line)
    return bool(_UNPLACED.search(text)) or any(_LAST_TICK.search(line[-3:]) for line in lines)


def _keep_cells(text: str) -> str:
    """The words without the breaks of lines and pages, but each in its row and cell."""
    lines = re.split(f"[\n{PAGE_END}]", text)
    # Only a fixed-width line has gaps. Their widths say in which column a word stands.
    lines = [line if "\t" in line else re.sub("^ | (?= )", "\2", line) for line in lines]
    marked = (f"\0 {line} \0".replace("\t", " \1 ") if "\t" in line else line for line in lines)
    return " ".join(word for line in marked for word in line.split())


def _list_keys(edition: str) -> tuple[str, str, str]:
    """Return what the segments of an edition's pages, guesses and notes are kept under."""
    return edition, edition + _GUESSES, edition + _NOTES


def _purpose(key: str) -> str:
    return f"search-index/{key}"


def _batches(pages: Iterable[Page]) -> Iterator[list[Page]]:
    batch = []
    for page in pages:
        batch.append(page)
        if len(batch) == _PAGES_AT_ONCE or page.number == page.count:
            yield batch
            batch = []
