"""A recipient's private notes, one to a page. Nobody else has a way to them."""

import csv
import io
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from datetime import datetime

from services.storage.domain.citations import OF_THE_COPY
from services.storage.domain.reader_records import ReaderNote
from services.storage.domain.records import ReleaseItem, ReleaseState
from services.storage.handlers.audit.logbook import harmless
from services.storage.handlers.reader.reading import ReleaseView
from services.storage.transparency.release_entries import log_release
from services.storage.web.desk import Desk
from shared.domain.errors import Conflict, Invalid, Refused, Unavailable
from shared.ports.unit_of_work import UnitOfWork
from shared.records.restore_holds import PAUSED
from shared.web.titles import titles_of

LONGEST = 20_000
TOO_LONG = f"A note must be {LONGEST:,} characters or fewer."


@dataclass(frozen=True, slots=True)
class Note:
    """A note as its writer sees it; one that is not ``current`` is on a file that was taken back.

    ``version`` counts the times it was saved.
    """

    item: str
    document: str
    page: int
    citation: str
    text: str
    version: int
    saved_at: datetime
    current: bool


@dataclass(frozen=True, slots=True)
class Notes:
    """Notes over storage's desk. Every method takes a release that its caller has checked."""

    desk: Desk

    def of(self, view: ReleaseView, **only: str | int) -> list[Note]:
        """By document and page, emptied ones too; ``only`` keeps to a ``document`` or ``page``."""
        release = view.release
        found = self.desk.read(lambda uow: uow.find(ReaderNote, release=release.id, **only))  # type: ignore[arg-type]
        if not found:
            return []
        titles = self.desk.read(lambda uow: titles_of({one.document for one in found}, uow))
        sealed = [one.sealed_text for one in found]
        texts = self.desk.vault.open_values(release.case, name_purpose(view), sealed)
        items = {one.id: one for one in view.items}
        notes = [
            Note(
                one.item,
                one.document,
                one.page,
                view.citation(items[one.item], one.page)
                if one.item in items
                else f"{titles[one.document].reference or 'Document'}, page {one.page}"
                + OF_THE_COPY,
                text.decode(),
                one.revision + 1,
                one.saved_at,
                current=one.item in items,
            )
            for one, text in zip(found, texts, strict=True)
        ]
        return sorted(notes, key=lambda one: (one.citation.rpartition(",")[0], one.page))

    def save(self, view: ReleaseView, item: ReleaseItem, page: int, text: str, seen: int) -> Note:
        """Replace the version that the writer has ``seen`` (0: none).

        If another window saved meanwhile, both texts are kept, one below the other. Saving again
        what is there changes nothing. Raises Invalid ``note-long``.
        """
        text = check_note(text)
        before = next(iter(self.of(view, item=item.id, page=page)), None)
        if before and before.version != seen:
            text = join_versions(before.text, text)
        if before and before.text == text:
            return before
        release, now = view.release, self.desk.clock.now()
        sealed = self.desk.vault.seal_value(
            release.case, name_purpose(view), text.encode(errors="replace")
        )
        note = ReaderNote(
            f"{item.id}.{page}", release.id, item.id, item.document, page, sealed, now
        )

        def work(uow: UnitOfWork) -> None:
            if before:
                uow.save(replace(note, revision=before.version - 1))
            else:
                uow.add(note)

        try:
            self.desk.write(work)
        except Conflict as error:
            raise Unavailable(
                "storage-busy", "This was just changed in another window. Try again."
            ) from error
        [saved] = self.of(view, item=item.id, page=page)
        return saved

    def export(
        self, view: ReleaseView, list_passages: Callable[[], Iterable[tuple[Note, str]]] = tuple
    ) -> bytes:
        """All notes as CSV, on the record. They outlast the release's last day, but no recall.

        ``list_passages`` gives the notes on passages, each with its quotation.
        """
        release = view.release
        if view.paused:
            raise Refused("paused", PAUSED)
        if release.state is ReleaseState.RECALLED:
            raise Refused("release-closed", "These documents can no longer be read.")
        out = io.StringIO()
        writer = csv.writer(out)
        writer.writerow(("Citation", "Note", "Saved", "Copy", "Passage"))
        on_pages = [(note, "") for note in self.of(view) if note.text.strip()]
        for note, words in (*on_pages, *list_passages()):
            saved = note.saved_at.isoformat(timespec="seconds")
            copy = "current" if note.current else "taken back"
            writer.writerow((note.citation, harmless(note.text), saved, copy, harmless(words)))
        self.desk.write(
            lambda uow: log_release(
                release, "release.notes-exported", release.person, {}, uow, self.desk.log
            )
        )
        return out.getvalue().encode("utf-8-sig")  # without the mark Excel misreads accents


def check_note(untrusted: str) -> str:
    """A note as it is kept; raises Invalid ``note-long``."""
    text = untrusted.replace("\r\n", "\n")
    if len(text) > LONGEST:
        raise Invalid("note-long", TOO_LONG)
    return text


def join_versions(saved: str, typed: str) -> str:
    """A note that loses neither of two texts that were written unaware of each other."""
    if saved in typed:
        return typed
    return saved if typed in saved else f"{saved}\n\n{typed}"


def name_purpose(view: ReleaseView) -> str:
    """What a release's notes are sealed for."""
    return f"reader-note/{view.release.id}"
