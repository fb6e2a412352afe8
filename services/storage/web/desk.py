"""What storage's pages and API work with, put together once by the bootstrap.

Each method is one unit of work, closed before the vault is asked for anything. Who may call what
is declared by the routes; the recipient of a release is checked here once more, for every file.
"""

import hashlib
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cache, partial

from services.storage.domain.reader_records import IndexState, SearchIndex
from services.storage.domain.records import CaseFact, RecipientKey, Release, ReleaseItem
from services.storage.handlers.audit import logbook, lookup
from services.storage.handlers.audit.logbook import Line, Question
from services.storage.handlers.reader import label_key, reading
from services.storage.handlers.reader.edition_titles import (
    load_original_pages,
    open_order,
    open_titles,
)
from services.storage.handlers.reader.reading import ReleaseView
from services.storage.handlers.releases import download_rules, recipient_keys
from services.storage.handlers.releases import lifecycle as releases
from services.storage.handlers.search_index import SLICE_SECONDS, Indexer
from services.storage.transparency.log import Log
from services.storage.web.downloads.bundles import bundle
from services.storage.web.downloads.contents import (
    ABOUT_LABELS,
    choose_explanations,
    describe_separate_files,
    write_contents,
    write_separate_file_page,
)
from services.storage.web.downloads.packaging import Packaging, package_name
from services.storage.web.downloads.single_pdf import BoundCopy, stream_bound_copies
from services.storage.web.downloads.streaming import Sent, watched
from shared.domain.access.policy import Subject, Target
from shared.domain.errors import Conflict, Refused, Unavailable
from shared.domain.ids import new_id
from shared.files.zip_stream import stream_zip
from shared.ports.clock import Clock
from shared.ports.retry import is_write_conflict
from shared.ports.sandbox import Sandbox
from shared.ports.source import Source
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import RELEASE_READ, Actor, LogEntry, ObjectContext, Vault
from shared.reader.released import TYPES

BUNDLE = "bundle.zip"
_SINGLE_PDF = "bundle.pdf"


def _name_reader(subject: Subject) -> Actor:
    """Return a recipient as the log names them, with the token if it is their program."""
    return Actor(subject.person, RELEASE_READ, token=subject.token)


@dataclass(frozen=True, slots=True)
class Desk:
    """Storage's ports, for the border."""

    units: UnitOfWorkFactory
    vault: Vault
    log: Log
    clock: Clock
    packaging: Packaging
    sandbox: Sandbox | None = None

    # --- releases -------------------------------------------------------------------------------

    def release_target(self, release_id: str) -> Target:
        """Whose release it is; raises Invalid ``release-missing``."""
        release = self.read(lambda uow: uow.get(Release, release_id))
        return Target(case=release.case, people=frozenset({release.person}))

    def releases_of(self, person: str, case: str = "") -> list[ReleaseView]:
        """Everything released to a person, newest first; for a guest, in their one ``case``."""
        own = self.read(lambda uow: reading.releases_of_person(person, uow=uow, clock=self.clock))
        return [self._add_titles(view) for view in own if case in {"", view.release.case}]

    def releases_of_cases(self, may: Callable[[str], bool]) -> list[ReleaseView]:
        """Every release of the cases that ``may`` allows, by case, newest first."""

        def work(uow: UnitOfWork) -> list[ReleaseView]:
            cases = {release.case for release in uow.find(Release)}
            return [
                view
                for case in sorted(cases)
                if may(case)
                for view in reading.releases_of_case(case, uow=uow, clock=self.clock)
            ]

        return self.read(work)

    def release(self, release_id: str) -> ReleaseView:
        """One release, for its manager; raises Invalid ``release-missing``."""
        return self.read(lambda uow: reading.release_view(release_id, uow=uow, clock=self.clock))

    def recall(self, release_id: str, reason: str, actor: str) -> None:
        """Recall a release; see ``releases.recall``."""
        self.write(lambda uow: releases.recall(release_id, reason, actor, uow=uow, log=self.log))

    def change_expiry(self, release_id: str, expires_at: datetime, actor: str) -> None:
        """Set when a release ends; see ``releases.change_expiry``."""
        self.write(
            lambda uow: releases.change_expiry(
                release_id, expires_at, actor, uow=uow, log=self.log, clock=self.clock
            )
        )

    def reopen(self, release_id: str, expires_at: datetime, actor: str) -> None:
        """Open a recalled release again; see ``releases.reopen``."""
        self.write(
            lambda uow: releases.reopen(
                release_id, expires_at, actor, uow=uow, log=self.log, clock=self.clock
            )
        )

    def allow_downloads(self, release_id: str, actor: str, *, allow: bool) -> None:
        """Say whether one release may be downloaded."""
        self.write(
            lambda uow: download_rules.set_for_release(
                release_id, actor, allow=allow, uow=uow, log=self.log
            )
        )

    # --- keys of recipients ---------------------------------------------------------------------

    def newest_key(self, person: str) -> RecipientKey | None:
        """The public key that a person gave last."""
        return self.read(lambda uow: recipient_keys.newest_key(person, uow=uow))

    def keys_of(self, release: Release) -> tuple[RecipientKey | None, bool]:
        """The key that a release is sealed to, and whether another one waits for confirmation."""

        def work(uow: UnitOfWork) -> tuple[RecipientKey | None, bool]:
            newest = recipient_keys.newest_key(release.person, uow=uow)
            waits = newest is not None and newest.id != release.recipient_key
            return recipient_keys.key_of(release, uow=uow), waits

        return self.read(work)

    def register_key(self, person: str, text: str) -> RecipientKey:
        """Keep a person's public key; see ``recipient_keys.register``."""
        return self.write(
            lambda uow: recipient_keys.register(
                person, text, uow=uow, log=self.log, clock=self.clock
            )
        )

    def confirm_key(self, release_id: str, typed: str, actor: str) -> None:
        """Seal a release to its recipient's newest key; see ``recipient_keys.confirm``."""
        self.write(
            lambda uow: recipient_keys.confirm(release_id, typed, actor, uow=uow, log=self.log)
        )

    def remove_key(self, release_id: str, actor: str) -> None:
        """Seal a release to no key any more; see ``recipient_keys.remove``."""
        self.write(lambda uow: recipient_keys.remove(release_id, actor, uow=uow, log=self.log))

    # --- reading --------------------------------------------------------------------------------

    def readable(self, release_id: str, subject: Subject, only: reading.Only = None) -> ReleaseView:
        """A release that its recipient may read now; see ``reading.readable_release``."""
        view = self.read(
            lambda uow: reading.readable_release(
                release_id, subject, uow=uow, clock=self.clock, only=only
            )
        )
        return self._add_titles(view)

    def _add_titles(self, view: ReleaseView) -> ReleaseView:
        """The view for its recipient. A release sealed to a key has titles only in its packages."""
        view, ports = self._add_pages(view), (self.units, self.vault)
        if not view.readable:
            return view
        view = replace(view, open_roles=cache(partial(label_key.open_roles, view.release, *ports)))
        return view if view.release.recipient_key else self._add_own_titles(view)

    def _add_own_titles(self, view: ReleaseView) -> ReleaseView:
        return replace(
            view,
            open_titles=cache(partial(open_titles, view, self.vault)),
            open_order=cache(partial(open_order, view, self.vault)),
        )

    def _add_pages(self, view: ReleaseView) -> ReleaseView:
        return replace(view, load_pages=cache(partial(load_original_pages, view, self.units)))

    def own(self, release_id: str, subject: Subject) -> ReleaseView:
        """A release for its recipient, also when it is closed; see ``reading.own_release``."""
        view = self.read(
            lambda uow: reading.own_release(release_id, subject, uow=uow, clock=self.clock)
        )
        return self._add_pages(view)

    def _downloadable(
        self, release_id: str, subject: Subject, only: reading.Only = None
    ) -> ReleaseView:
        """Return a release with only those files that may be downloaded."""
        view = self.readable(release_id, subject, only)
        if not view.downloads and not view.answers:
            raise Refused(
                "download-not-allowed",
                "These documents can be read in the browser, but not downloaded.",
            )
        return replace(view, items=tuple(filter(view.may_download, view.items)))

    def open_item(
        self, release_id: str, item_id: str, subject: Subject
    ) -> tuple[ReleaseItem, Source]:
        """One file, checked and on record; Refused ``download-not-allowed`` where it is not."""
        item, context = self._readable_item(release_id, item_id, subject)
        return item, self.vault.open(item.object, context, _name_reader(subject))

    def file(self, release_id: str, item_id: str, subject: Subject) -> Sent:
        """One file as it is sent, or a package with it where the release is sealed to a key."""
        item, context = self._readable_item(release_id, item_id, subject)
        sealed = self._sealed(
            release_id, subject, item.name, lambda: self.bundle(release_id, subject, (item,))
        )
        if sealed is not None:
            return sealed
        source = self.vault.open(item.object, context, _name_reader(subject))
        chunks = watched(source.chunks(), self.watch(release_id, item_id, subject))
        return Sent(item.name, chunks, source.size)

    def shows(self, release: Release, item: ReleaseItem) -> bool:
        """Whether a file opens as a web page. What is sealed to a key never leaves in the clear."""
        return self.sandbox is not None and not release.recipient_key and item.file_type in TYPES

    def everything(self, release_id: str, subject: Subject, *, contents: bool = False) -> Sent:
        """All files of a release as a ZIP, or as a package where it is sealed to a key."""
        made = self.bundle(release_id, subject, contents=contents)
        return self._sealed(release_id, subject, BUNDLE, lambda: made) or Sent(BUNDLE, made)

    def bind(self, release_id: str, subject: Subject) -> Sent:
        """All its PDFs as one, made anew; the download breaks off when any of its files closes."""
        view = self._add_own_titles(self._downloadable(release_id, subject))
        labels, unread, explanations = self._list_labels(view, view.in_order)

        def write_front(numbers: Mapping[str, range], notes: Sequence[str]) -> bytes:
            places = {key: f"Page {pages[0]}" for key, pages in numbers.items()}
            separate = [item for item in view.items if item.file_type != "pdf"]
            for item in separate:
                places[item.id] = f"A separate file, {item.name}. See page {numbers[item.id][0]}"
            notes = [*describe_separate_files(len(separate)), *notes]
            return write_contents(view, labels, unread, places, notes, explanations=explanations)

        def check_open() -> None:
            now = self._downloadable(release_id, subject)
            for item in view.items:
                now.item(item.id)

        def open_copy(item: ReleaseItem) -> BoundCopy:
            title = view.called(item)
            reference = "" if view.is_letter(item) else view.name_file(item)
            if item.file_type != "pdf":
                page = write_separate_file_page(view, item)
                return BoundCopy(
                    item.id, title, reference, hashlib.sha256(page).hexdigest(), [page]
                )
            source = self.open_item(release_id, item.id, subject)[1]
            return BoundCopy(item.id, title, reference, item.sha256, source.chunks())

        copies = map(open_copy, view.in_order)
        size, digest, chunks = stream_bound_copies(copies, write_front)
        check_open()
        facts = {"actor": subject.person, "release": release_id, "sha256": digest}
        self.vault.log(LogEntry(new_id("log"), "release.bound", view.release.case, facts))
        made = watched(chunks, check_open)
        zipped = partial(stream_zip, [(_SINGLE_PDF, made)])
        return self._sealed(release_id, subject, _SINGLE_PDF, zipped) or Sent(
            _SINGLE_PDF, made, size
        )

    def _sealed(
        self, release_id: str, subject: Subject, name: str, make: Callable[[], Iterator[bytes]]
    ) -> Sent | None:
        """A ZIP as a package for the key that the release is sealed to; None without one."""
        view = self.readable(release_id, subject, only=())
        key = self.read(lambda uow: recipient_keys.key_of(view.release, uow=uow))
        if key is None:
            return None
        return Sent(package_name(name), self.packaging.seal(view.release, key, make()))

    def watch(self, release_id: str, item_id: str, subject: Subject) -> Callable[[], object]:
        """Asks whether a file that is being sent may still be read; raises as ``open_item``."""
        return lambda: self._readable_item(release_id, item_id, subject)

    def bundle(
        self,
        release_id: str,
        subject: Subject,
        items: Sequence[ReleaseItem] | None = None,
        *,
        contents: bool = False,
    ) -> Iterator[bytes]:
        """Files of a release, or all, as a ZIP; each is checked again as its turn comes."""
        view = self._downloadable(release_id, subject)

        def edition(item: ReleaseItem) -> Source:
            return self.open_item(release_id, item.id, subject)[1]

        def certificate(item: ReleaseItem) -> Source:
            _, context = self._readable_item(release_id, item.id, subject)
            actor = _name_reader(subject)
            return self.vault.open(item.certificate, replace(context, kind="certificate"), actor)

        taken = view.items if items is None else items
        view, key, front = self._add_own_titles(view), b"", b""
        if contents or view.open_roles():
            listed = view.in_order if contents else taken
            labels, unread, explanations = self._list_labels(view, listed)
            key = label_key.write_key(labels, unread) if any(one.role for one in labels) else b""
            if contents:
                places = {item.id: item.name for item in view.items}
                front = write_contents(view, labels, unread, places, explanations=explanations)
        audience, titles = view.release.audience, view.open_titles()
        made = bundle(view.reference, audience, taken, edition, certificate, titles, key, front)
        # One file tells whether these are answers to subject access, which need no leave.
        first = () if view.downloads else tuple(item.id for item in taken[:1])
        return watched(made, lambda: self._downloadable(release_id, subject, only=first))

    def _list_labels(
        self, view: ReleaseView, items: Sequence[ReleaseItem]
    ) -> tuple[list[label_key.Label], list[ReleaseItem], Sequence[str]]:
        """Return the files' labels, the files not looked through, and the key's explanations."""
        if self.sandbox is None:
            return [], list(items), ABOUT_LABELS
        indexer = Indexer(self.units, self.vault, self.sandbox)

        def find(uow: UnitOfWork) -> dict[str, SearchIndex]:
            return {one.id: one for one in uow.find(SearchIndex, id=[i.edition for i in items])}

        indexer.work(self.read(find).values(), SLICE_SECONDS)
        indexes = self.read(find)
        indexed = [item for item in items if item.edition in indexes]
        opened = indexer.open_texts([indexes[item.edition] for item in indexed])
        texts = [(item, text.pages) for item, text in zip(indexed, opened, strict=True)]
        labels = label_key.list_labels(view, texts)
        done = {key for key, one in indexes.items() if one.state is IndexState.DONE}
        unread = [one for one in items if one.edition not in done]
        if unread:  # They may have labels of any kind.
            return labels, unread, ABOUT_LABELS
        return labels, unread, choose_explanations([text for _, text in texts])

    def _readable_item(
        self, release_id: str, item_id: str, subject: Subject
    ) -> tuple[ReleaseItem, ObjectContext]:
        """A file that may be downloaded now, and what it is sealed as."""
        view = self._downloadable(release_id, subject, only=(item_id,))
        item = view.item(item_id)
        return item, reading.edition_context(view.release, item)

    # --- the log --------------------------------------------------------------------------------

    def ask(self, question: Question, limit: int = 0) -> list[Line]:
        """Entries of the log, newest first."""
        return self.read(lambda uow: logbook.answer(question, uow=uow, limit=limit))

    def by_names(self, question: Question, called: Callable[[str], str]) -> lookup.Found:
        """The question with its typed reference and name looked up; see ``lookup``."""
        documents = self.read(lambda uow: lookup.documents_meant(question, uow=uow))
        known = self.read(lookup.everybody) if question.actor else []
        return lookup.found(question, documents, known, called)

    def titles(self, lines: Sequence[Line]) -> dict[str, str]:
        """What the documents of these entries are called, by the id that an entry has."""
        return self.read(lambda uow: lookup.titles_in(lines, uow=uow))

    def export(self, question: Question, actor: str) -> Iterator[str]:
        """Entries of the log as CSV; that they were taken out is on the log itself."""
        document = question.document or next(iter(question.documents), "")
        facts: dict[str, str | int] = {"actor": actor, "document": document}
        self.vault.log(LogEntry(new_id("log"), "log.exported", question.case, facts))
        return logbook.to_csv(self.ask(question))

    def checkpoint(self) -> str:
        """The log's present signed checkpoint."""
        return self.read(self.log.checkpoint)

    def inclusion(self, index: int, size: int) -> tuple[bytes, ...]:
        """An inclusion proof; raises Invalid ``log-range``."""
        return self.read(lambda uow: self.log.inclusion(uow, index, size))

    def consistency(self, old: int, new: int) -> tuple[bytes, ...]:
        """A consistency proof; raises Invalid ``log-range``."""
        return self.read(lambda uow: self.log.consistency(uow, old, new))

    def cases(self) -> list[CaseFact]:
        """Every case heard of, by reference."""
        return self.read(lambda uow: uow.find(CaseFact, order_by="reference"))

    def expire(self) -> None:
        """Mark every release whose time is over."""
        self.write(lambda uow: releases.expire(uow=uow, log=self.log, clock=self.clock))

    def read[T](self, work: Callable[[UnitOfWork], T]) -> T:
        """Run in a unit of work that changes nothing."""
        with self.units() as uow:
            return work(uow)

    def write[T](self, work: Callable[[UnitOfWork], T]) -> T:
        """Run and commit; what lost a race against another writer may be tried again."""
        try:
            with self.units() as uow:
                answer = work(uow)
                uow.commit()
        except Conflict as conflict:
            if is_write_conflict(conflict):
                raise Unavailable(
                    "storage-busy", "Somebody else saved at the same time. Try again."
                ) from None
            raise
        return answer
