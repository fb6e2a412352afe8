"""What a recipient may read, checked anew at every request and for every file."""

from collections import defaultdict
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime

from services.storage.domain.citations import OriginalPages
from services.storage.domain.reader_records import QuestionFact
from services.storage.domain.records import (
    CaseFact,
    CaseKey,
    EditionFact,
    ItemState,
    KeyState,
    Release,
    ReleaseItem,
    ReleaseState,
)
from services.storage.domain.releases import RELATIVE_CLOSED, audience_of, is_readable
from services.storage.handlers.releases import advocate_limits, download_rules
from services.storage.sealing.copy_waits import find_waits, has_conversion_failed
from shared.domain.access import derived_access
from shared.domain.access.derived_access import Access
from shared.domain.access.policy import Subject
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import (
    IMPROVEMENTS,
    LETTERS,
    REPORT,
    add_reference,
    describe_document,
    sender_of,
)
from shared.domain.errors import Conflict, Refused
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import COPY_UNSEARCHED, COPY_WAITS, ObjectContext
from shared.records.restore_holds import PAUSED, is_person_held
from shared.sealed.edition_titles import ATTACHED
from shared.web.titles import DocumentTitle, titles_of

Only = tuple[str, ...] | None
"""The ids of the only files that a view is to have, so that checking one does not load them all."""


@dataclass(frozen=True, slots=True)
class ReleaseView:
    """A release as shown: the case's neutral reference, whether it can be read, its files.

    ``destroyed`` says that its case was: nothing opens it again. A release ``for_advocate`` is
    shown as the relative's limits it, not as it is stored.
    """

    release: Release
    reference: str
    readable: bool
    items: tuple[ReleaseItem, ...]
    destroyed: bool
    titles: Mapping[str, DocumentTitle] = field(default_factory=dict)
    downloads: bool = True
    for_advocate: bool = False
    open_titles: Callable[[], Mapping[str, str]] = field(default=dict, compare=False)
    """Gives the editions' own titles, by edition; none in a view for anybody but the recipient."""
    paused: bool = False
    """Whether it is closed for now: by a hold after a restore, or as it ``awaits_conversion``."""
    awaits_conversion: bool = False
    paused_items: tuple[ReleaseItem, ...] = ()
    """Its files that are paused. They are not among ``items``, so that nothing reads them."""
    open_order: Callable[[], Mapping[str, str]] = field(default=dict, compare=False)
    """Gives, by edition, what sorts it by date; as ``open_titles``."""
    load_pages: Callable[[], Mapping[str, OriginalPages]] = field(default=dict, compare=False)
    """Gives, by edition, the pages of its original."""
    open_roles: Callable[[], Mapping[str, str] | None] = field(default=dict, compare=False)
    """Gives, by label, the roles that its audience may read; None while they are being checked."""
    answers: frozenset[str] = frozenset()
    """The editions that answer a subject access request, if it is without ``downloads``."""
    file_numbers: Mapping[str, int] = field(default_factory=dict)
    """By item, its number among its document's files."""
    editions: Mapping[str, EditionFact] = field(default_factory=dict, compare=False)
    """By id, what storage knows of the editions of its files."""

    def may_download(self, item: ReleaseItem) -> bool:
        """Return whether downloads are allowed, or the recipient has a right to keep this file."""
        return self.downloads or item.edition in self.answers

    @property
    def downloadable(self) -> list[ReleaseItem]:
        """The files that may be downloaded, ``in_order``."""
        return [item for item in self.in_order if self.may_download(item)]

    @property
    def for_family(self) -> bool:
        """Whether its recipient is a relative."""
        return self.release.audience.startswith(AudienceKind.FAMILY)

    @property
    def in_order(self) -> list[ReleaseItem]:
        """Its files as its recipient is shown them: letters first, then by date and reference.

        A relative's report follows the letters. Those without a date come last, and an attachment
        follows the file that it came in.
        """
        return self.sort_items(report_first=self.for_family)

    def sort_items(self, *, report_first: bool) -> list[ReleaseItem]:
        """``in_order``; programs get the report in its place among the records."""
        orders, dates, latest = self.open_order(), dict[str, str](), dict[str, str]()
        for item in self.items:
            if (order := orders.get(item.edition, "")) != ATTACHED:
                latest[item.document] = order
            dates[item.id] = latest.get(item.document, "")

        def place(item: ReleaseItem) -> tuple[int, bool, str, str, int, str]:
            title, date = self._title(item), dates[item.id]
            reference = title.reference
            is_report = report_first and title.purpose in {REPORT, IMPROVEMENTS}
            later = 0 if self.is_letter(item) else 1 if is_report else 2
            return later, not date, date, reference[:1], len(reference), reference

        return sorted(self.items, key=place)

    def item(self, item_id: str) -> ReleaseItem:
        """One of its files; raises Refused ``not-found`` (hidden), Conflict ``copy-unsearched``."""
        for item in self.items:
            if item.id == item_id:
                return item
        # A link to a document names no file of it.
        if any(item_id in {item.id, item.document} for item in self.paused_items):
            raise Conflict(COPY_UNSEARCHED, COPY_WAITS)
        raise Refused("not-found", "There is nothing here that you may see.", hidden=True)

    @property
    def paused_documents(self) -> int:
        """How many of its documents are paused."""
        return len({item.document for item in self.paused_items})

    def is_letter(self, item: ReleaseItem) -> bool:
        """Whether a file was written to its recipient."""
        return self._title(item).purpose in LETTERS

    def reference_of(self, item: ReleaseItem) -> str:
        """``H-03``; ``Document 2`` for one that has no reference."""
        return self._title(item).reference or f"Document {item.number}"

    def agency_of(self, item: ReleaseItem) -> str:
        """The kind of agency that a file came from; an agency's name could tell where."""
        return sender_of(self._title(item).purpose)

    def describe_sender(self, item: ReleaseItem) -> str:
        """``Sent from the police``, for an agency's file whose title does not say so."""
        sender = describe_document(self._title(item).purpose, "")
        told = not sender.startswith(" ") or sender in self.called(item)
        return "" if told else f"Sent{sender}"

    def name_file(self, item: ReleaseItem) -> str:
        """``H-03``; ``H-03, file 2`` for a later file of the same document."""
        which = self.file_numbers[item.id] if self._title(item).reference else 1
        return f"{self.reference_of(item)}{f', file {which}' if which > 1 else ''}"

    def citation(self, item: ReleaseItem, page: int, at: int | None = None, until: int = 0) -> str:
        """``H-03, page 4``, for a ``page`` of the copy, or its text from ``at`` to ``until``."""
        return f"{self.name_file(item)}, {self.get_original(item).describe(page, at, until)}"

    def describe_page(self, item: ReleaseItem, page: int, at: int | None = None) -> str:
        """The same without the file: the original's pages, else ``page 2 of the copy``."""
        return self.get_original(item).describe(page, at)

    def find_original_page(self, item: ReleaseItem, page: int, at: int | None = None) -> int:
        """The first page of the original that this can be on; 0 if none is known."""
        return self.get_original(item).find(page, at)[0]

    def get_original(self, item: ReleaseItem) -> OriginalPages:
        """The pages of a file's original."""
        return self.load_pages().get(item.edition) or OriginalPages()

    def called(self, item: ReleaseItem, describe: Callable[[str], str] = describe_document) -> str:
        """The edition's title, else what ``describe`` calls its purpose, with which file it is."""
        if own := self.open_titles().get(item.edition):
            return own
        title = self._title(item)
        if not title.reference:
            return f"Document {item.number}"
        name = add_reference(describe(title.purpose), title.reference, title.purpose)
        files = [file for file in self.items if file.document == item.document]
        last = max(self.file_numbers[file.id] for file in files)
        return f"{name}, file {self.file_numbers[item.id]} of {last}" if last > 1 else name

    def _title(self, item: ReleaseItem) -> DocumentTitle:
        return self.titles.get(item.document) or DocumentTitle(item.document, item.case)

    @property
    def state(self) -> str:
        """The state for programs, which is ``open`` only while the release can be read."""
        if self.readable or self.release.state is not ReleaseState.OPEN:
            return self.release.state
        return "paused" if self.paused else ReleaseState.EXPIRED

    @property
    def status(self) -> str:
        """One word for people; an open release past its time is over."""
        if self.readable:
            return "Open"
        if self.paused:
            return "Paused"
        return "Recalled" if self.release.state is ReleaseState.RECALLED else "Ended"


def releases_of_person(person: str, *, uow: UnitOfWork, clock: Clock) -> list[ReleaseView]:
    """Everything ever released to a person, newest first."""
    found = uow.find(Release, person=person, order_by="opened_at", descending=True)
    return [_view(release, uow, clock.now()) for release in found]


def releases_of_case(
    case: str, *, uow: UnitOfWork, clock: Clock, only: Only = None
) -> list[ReleaseView]:
    """Every release of a case, newest first."""
    found = uow.find(Release, case=case, order_by="opened_at", descending=True)
    return [_view(release, uow, clock.now(), only) for release in found]


def release_view(
    release_id: str, *, uow: UnitOfWork, clock: Clock, only: Only = None
) -> ReleaseView:
    """One release; raises Invalid ``release-missing``."""
    return _view(uow.get(Release, release_id), uow, clock.now(), only)


def readable_release(
    release_id: str, subject: Subject, *, uow: UnitOfWork, clock: Clock, only: Only = None
) -> ReleaseView:
    """A release that its recipient may read now.

    Raises Refused ``release-closed`` once it is recalled or over, Refused ``not-found`` (hidden)
    for anybody but the recipient or without the membership that it was opened for.
    Raises Refused ``paused`` while it is held after a restore, or its case could not be converted.
    """
    view = own_release(release_id, subject, uow=uow, clock=clock, only=only)
    if view.paused:
        raise Refused("paused", PAUSED)
    if not view.readable:
        raise Refused("release-closed", "These documents can no longer be read.")
    return view


def own_release(
    release_id: str, subject: Subject, *, uow: UnitOfWork, clock: Clock, only: Only = None
) -> ReleaseView:
    """A release for its recipient, readable or not; raises Refused ``not-found`` (hidden)."""
    view = release_view(release_id, uow=uow, clock=clock, only=only)
    if not is_recipient(subject, view.release):
        raise Refused("not-found", "There is nothing here that you may see.", hidden=True)
    return view


def list_files_beside(item_id: str, person: str, uow: UnitOfWork) -> tuple[str, ...]:
    """Return the ids of the files that showing one page of an item needs, or none if it is unknown.

    A document's files are numbered and paused together, and a marked passage links to the
    documents that answer its reader's questions.
    """
    for item in uow.find(ReleaseItem, id=item_id):
        questions = uow.find(QuestionFact, case=item.case, person=person)
        documents = {item.document, *(question.answer for question in questions)}
        files = uow.find(ReleaseItem, document=documents)
        return tuple(file.id for file in files if file.release == item.release)
    return ()


def is_recipient(subject: Subject, release: Release) -> bool:
    """Return whether a release is this person's, and they have the role that it was opened for."""
    holds = any(
        held.case == release.case and audience_of(held.role, held.audience) == release.audience
        for held in subject.memberships
    )
    return bool(subject.person) and subject.person == release.person and holds


def edition_context(release: Release, item: ReleaseItem) -> ObjectContext:
    """What an item's object must be bound to."""
    return ObjectContext(release.case, item.document, item.version, "edition", release.audience)


def _view(release: Release, uow: UnitOfWork, now: datetime, only: Only = None) -> ReleaseView:
    if only is None:
        items = uow.find(ReleaseItem, release=release.id, state=ItemState.ACTIVE, order_by="number")
    else:
        named = uow.find(ReleaseItem, id=only, state=ItemState.ACTIVE, order_by="number")
        items = [one for one in named if one.release == release.id]
    downloads = download_rules.allowed(release, uow)
    recalled = release.state is ReleaseState.RECALLED
    is_held = not recalled and is_person_held(release.case, release.person, uow)
    if source := advocate_limits.find_relative_access(release, uow):
        editions = frozenset(item.edition for item in items)
        own = Access(until=release.expires_at, downloads=downloads, editions=editions)
        left = derived_access.limit_to_source(own, source)
        items = [item for item in items if item.edition in left.editions]
        release, downloads = replace(release, expires_at=left.until), left.downloads
        if not left.open and not recalled:
            release = replace(release, state=ReleaseState.RECALLED, recall_reason=RELATIVE_CLOSED)
    answers = frozenset() if downloads else _find_answers(items, release.audience, uow)
    items, paused_items = _set_aside_stopped(items, release.audience, uow)
    is_open = is_readable(release, now) and not is_held
    awaits_conversion = is_open and has_conversion_failed(release.case, uow)
    case = uow.find(CaseFact, id=release.case)
    facts = {fact.id: fact for fact in uow.find(EditionFact, id=[item.edition for item in items])}
    in_order, file_numbers = _number_files(items, facts, release.audience)
    return ReleaseView(
        release,
        case[0].reference if case else release.case,
        is_open and not awaits_conversion,
        in_order,
        destroyed=not uow.count(CaseKey, id=release.case, state=KeyState.ACTIVE),
        titles=titles_of({item.document for item in items}, uow),
        downloads=downloads,
        for_advocate=source is not None,
        paused=is_held or awaits_conversion,
        awaits_conversion=awaits_conversion,
        paused_items=tuple(paused_items),
        answers=answers,
        file_numbers=file_numbers,
        editions=facts,
    )


def _find_answers(items: list[ReleaseItem], audience: str, uow: UnitOfWork) -> frozenset[str]:
    if not audience.startswith(AudienceKind.FAMILY):
        return frozenset()
    editions = uow.find(EditionFact, id=[item.edition for item in items])
    return frozenset(edition.id for edition in editions if edition.answers_request)


def _set_aside_stopped(
    items: list[ReleaseItem], audience: str, uow: UnitOfWork
) -> tuple[list[ReleaseItem], list[ReleaseItem]]:
    """Return the files that can be read, and those that are paused. A closed one is in neither.

    A document's files are paused together, so that "file 2" never comes to mean another file.
    """
    waits = find_waits([item.edition for item in items], uow)
    closed = {edition for edition, wait in waits.items() if wait.is_closed}
    stopped = {edition for edition, wait in waits.items() if wait.stops_reading(audience)}
    live = [item for item in items if item.edition not in closed]
    paused_documents = {item.document for item in live if item.edition in stopped}
    readable = [item for item in live if item.document not in paused_documents]
    return readable, [item for item in live if item.document in paused_documents]


def _number_files(
    items: list[ReleaseItem], facts: Mapping[str, EditionFact], audience: str
) -> tuple[tuple[ReleaseItem, ...], dict[str, int]]:
    """Return the items with each document's files in their own order, and the number of each.

    Items join a release as their copies become ready, and an attachment's can be ready before its
    email's. Copies that were made up to release 0.6.0 keep that order, so their citations hold.
    """
    by_document = defaultdict[str, list[ReleaseItem]](list)
    for item in items:
        by_document[item.document].append(item)

    places = {fact.id: fact.files_before or 0 for fact in facts.values()}
    stored = {fact.id: fact.file_number for fact in facts.values() if fact.file_number}
    if audience.startswith(AudienceKind.FAMILY):
        stored = {}  # A gap would tell a relative that there is a file which he does not get.
    numbers = {}
    for files in by_document.values():
        files.sort(key=lambda item: places.get(item.edition, 0))
        # Copies up to release 0.7.0 are cited by their place among those that the reader has. While
        # one is left, so are the document's newer copies, or two files could get one number.
        are_numbered = all(item.edition in stored for item in files)
        for place, item in enumerate(files, start=1):
            numbers[item.id] = stored[item.edition] if are_numbered else place
    return tuple(by_document[item.document].pop(0) for item in items), numbers
