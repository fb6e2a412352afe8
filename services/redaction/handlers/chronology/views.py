"""A case's integrated chronology as one person may read it now, checked anew at every request.

The manager and the partners have it as they have the documents (see ``reader``). Anybody else has
the rows of the editions that storage says are in their open release.
"""

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from services.redaction.chronology.copies import Copy
from services.redaction.chronology.coverage import Shortfall, count_passages_left
from services.redaction.chronology.dating import Dating
from services.redaction.chronology.export import export
from services.redaction.chronology.listing import Listed, list_unused
from services.redaction.chronology.merged import Event, Source, find_repeats, merged
from services.redaction.domain.chronology_records import ChronologyCopy, ChronologyFile
from services.redaction.domain.records import CaseRegister, Edition, EditionState, Item, Review
from services.redaction.domain.register.entries import Entry, EntryKind
from services.redaction.handlers.building.case_reading import allows_names
from services.redaction.handlers.building.editions import Workshop
from services.redaction.handlers.building.reader import AUDIENCES, View, screen_with
from services.redaction.handlers.chronology.files import (
    MERGER,
    current_files,
    is_outdated,
    lines_context,
    open_rows,
)
from services.redaction.handlers.chronology.readable_files import (
    ReadableFile,
    cite_file,
    list_released_files,
    list_staff_files,
)
from services.redaction.handlers.deciding.withholding.passages import is_withheld
from services.redaction.handlers.documents.recipients.record_dates import apply_to_records
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.documents.reviews import edition_context
from shared.domain.access.policy import Role, Subject
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.document_names import sender_of
from shared.domain.errors import Conflict, Invalid, Refused
from shared.domain.ids import new_id
from shared.domain.purposes import REDACTED_COPY, WITH_NAMES
from shared.ports.releases import Released, Releases
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import RELEASE_READ, Actor, LogEntry, ObjectContext
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.system.heap import collector_paused
from shared.web.titles import titles_of

MOST_PRINTED = 5_000
"""Rows of one PDF, which is made while its reader waits."""
_TEAM = frozenset({Role.MANAGER, Role.SIGNATORY})
_RECEIVES: Mapping[Role, AudienceKind] = {
    Role.REVIEWER: AudienceKind.REVIEWER,
    Role.PANEL: AudienceKind.PANEL,
    Role.FAMILY: AudienceKind.FAMILY,
}


@dataclass(frozen=True, slots=True)
class Viewer:
    """Who reads, and as which audience: OWN is with names. A recipient has no ``view``."""

    case: str
    person: str
    audience: Audience
    view: View | None = None
    views: Sequence[View] = ()
    released: Released | None = None
    exports: bool = False

    @property
    def reviews(self) -> bool:
        """Whether they work on the review, and so share its key practice episodes."""
        return self.view is not None or self.audience.kind is AudienceKind.REVIEWER


@dataclass(frozen=True, slots=True)
class Chronology:
    """``left_out`` has what each file is cited as, and the code of why its rows are not here.

    ``people`` are those whom its rows may name, by label, with the words that name them.
    ``readable`` are all the agencies' files that the viewer can open, with or without rows.
    """

    viewer: Viewer
    reference: str
    dating: Dating
    events: Sequence[Event]
    files: Mapping[str, Item]
    people: Mapping[str, Sequence[str]]
    left_out: Sequence[tuple[str, str]]
    released_as: Mapping[str, str] = field(default_factory=dict)
    sources: Sequence[Source] = ()
    readable: Sequence[ReadableFile] = ()

    def list_shortfalls(self) -> list[tuple[ReadableFile, Shortfall]]:
        """Return the viewer's files that gave no events, or that have text besides them."""
        giving = {event.source.id: event.source for event in self.events}
        repeats, found = find_repeats(self.sources), []
        for file in self.readable:
            if repeats.get(file.item.id) in giving:
                continue  # all that is said of the first is true of it
            if file.item.id not in giving:
                found.append((file, Shortfall(file.cited, file.sender)))
            elif passages := count_passages_left(giving[file.item.id]):
                found.append((file, Shortfall(file.cited, file.sender, passages)))
        return found

    def list_unused(self) -> list[Listed]:
        """What is no event in the files whose rows are here."""
        return list_unused(self.sources, self.dating)

    def child(self, label: str = "") -> Entry | None:
        """Whose age is shown: the child with this label, else the child whom the case is about."""
        label = label if label in self.people else ""
        children = [one for one in self.dating.register.entries if one.is_child and one.dob]
        children.sort(key=lambda one: (one.label != label, one.role != "child"))
        return next((one for one in children if label == one.label or one.role == "child"), None)

    def address(self, event: Event) -> str:
        """Where the reader shows the page that a row stands on."""
        item, viewer = self.files[event.source.id], self.viewer
        if viewer.released:
            place = f"{viewer.released.release}/read/{self.released_as[item.id]}"
            return f"/library/bundles/{place}?page={event.page or 1}"
        paged = viewer.view is not View.NAMES or bool(item.pages)
        line = event.source.copy.lines[event.row.lines[0]]
        part = screen_with(line.page if paged else 0, line.block)
        anchor = f"#page-{line.page}" if paged else ""
        asked = f"as={viewer.view}&item={item.id}&part={part}"
        return f"/redaction/documents/{item.document}/read?{asked}{anchor}"


def viewer_of(
    case: str, who: Subject, asked: str, workshop: Workshop, releases: Releases
) -> Viewer:
    """Raises Invalid ``view-missing``; Refused ``not-found`` for somebody with no place here."""
    held = sorted((one.role, one.audience) for one in who.memberships if one.case == case)
    if roles := _TEAM & {role for role, _ in held}:
        with workshop.units() as uow:
            views = [one for one in View if one is not View.NAMES or allows_names(case, uow)]
        if asked and asked not in set(View):
            raise Invalid("view-missing", "Open the chronology again and choose a view.")
        view = View(asked) if asked in views else views[0]
        audience = Audience.parse(AUDIENCES.get(view, AudienceKind.OWN))
        exports = Role.MANAGER in roles and view is not View.NAMES
        return Viewer(case, who.person, audience, view, views, exports=exports)
    for role, kind in _RECEIVES.items():
        for label in (audience.partition(":")[2] for its, audience in held if its is role):
            audience = Audience(kind, label)
            released = releases(case, who.person, str(audience))
            exports = bool(released and released.downloads)
            return Viewer(case, who.person, audience, released=released, exports=exports)
    raise Refused("not-found", "You do not have access to anything here.", hidden=True)


@collector_paused()
def opened(viewer: Viewer, workshop: Workshop) -> Chronology:
    """Every row that they may read; the opening of each file is on the log first."""
    vault = workshop.vault
    with workshop.units() as uow:
        record = next(iter(uow.find(CaseRegister, id=viewer.case)), None)
        files = [one for one in current_files(viewer.case, uow) if one.rows]
        items = {one.id: uow.get(Item, one.id) for one in files}
        titles = titles_of({one.document for one in files}, uow)
        offers = [(one, _offer(one, viewer, uow)) for one in files]
        readable = _list_readable(viewer, uow)
    if record is None:
        raise Conflict("case-arriving", "This case is still being opened. Try again in a minute.")
    register = apply_to_records(open_register(record, vault, MERGER).register, record)
    agencies = _agencies(files, {key: sender_of(one.purpose) for key, one in titles.items()})
    purpose = {None: RELEASE_READ, View.NAMES: WITH_NAMES}.get(viewer.view, REDACTED_COPY)
    names = {
        one.label: _names(one, viewer.audience)
        for one in register.entries
        if one.kind is EntryKind.PERSON
    }
    sources, left_out, released_as, named = [], [], {}, set[str]()
    for file, offer in offers:
        if offer is None:
            continue
        cited = cite_file(items[file.id], titles[file.document])
        if viewer.released:
            released_as[file.id], cited = viewer.released.items[offer.edition]
        data = None
        with ignore_destroyed_key():
            data = offer.context and vault.read(
                offer.object, offer.context, Actor(viewer.person, purpose)
            )
        if not data:
            left_out.append((cited, offer.reason or "destroyed"))
            continue
        named |= {
            label
            for label, words in names.items()
            if label not in named and any(one.encode() in data for one in words)
        }
        rows = open_rows(file, vault)
        sources.append(Source(file.id, agencies[file.agency], cited, rows, Copy.from_bytes(data)))
    people = {label: words for label, words in names.items() if label in named}
    dating = Dating(viewer.audience, register, (one.copy.dates for one in sources))
    return Chronology(
        viewer,
        record.reference,
        dating,
        merged(sources, dating),
        items,
        people,
        left_out,
        released_as,
        sources,
        readable,
    )


def _list_readable(viewer: Viewer, uow: UnitOfWork) -> list[ReadableFile]:
    if viewer.view:
        return list_staff_files(viewer.case, viewer.view, viewer.views, uow)
    if viewer.released:
        return list_released_files(viewer.case, viewer.audience, viewer.released, uow)
    return []


@dataclass(frozen=True, slots=True)
class _Offer:
    """The sealed lines that a viewer gets of a file, or the ``reason`` why there are none."""

    reason: str = ""
    object: str = ""
    context: ObjectContext | None = None
    edition: str = ""


def _offer(file: ChronologyFile, viewer: Viewer, uow: UnitOfWork) -> _Offer | None:
    """None where the viewer must not learn that the file is there."""
    proved = uow.find(
        Edition, item=file.id, audience=str(viewer.audience), state=EditionState.PROVED
    )
    if viewer.view is None:
        proved = [one for one in proved if viewer.released and one.id in viewer.released.items]
        if not proved:
            return None
    edition = proved[0].id if proved else ""
    if not file.confirmed:
        return _Offer("not-confirmed", edition=edition)
    if viewer.view is View.NAMES:
        withheld = is_withheld(uow.get(Review, file.document), AUDIENCES[View.PARTNERS], uow)
        return _Offer("withheld") if withheld else _Offer("", file.object, lines_context(file))
    copy = next(
        (it for it in uow.find(ChronologyCopy, id=edition) if not is_outdated(it, file)), None
    )
    if copy is None or not copy.object:
        reason = copy.reason if copy else "being-made" if proved else "not-approved"
        return _Offer(reason, edition=edition)
    return _Offer("", copy.object, edition_context(proved[0]), edition)


def _agencies(files: Sequence[ChronologyFile], kinds: Mapping[str, str]) -> dict[str, str]:
    """Each agency by its kind, since its name could tell where; numbered if a kind has several."""
    of_kind: dict[str, list[str]] = {}
    for agency, kind in {one.agency: kinds[one.document] for one in files}.items():
        of_kind.setdefault(kind, []).append(agency)
    return {
        agency: f"{kind} {number}" if len(agencies) > 1 else kind
        for kind, agencies in of_kind.items()
        for number, agency in enumerate(agencies, start=1)
    }


def _names(entry: Entry, audience: Audience) -> list[str]:
    """What stands for a person in this audience's rows. A surname may be a whole family's."""
    if audience.kind is not AudienceKind.OWN:
        return [f"[{entry.label}]"]
    return [*entry.names, *(name.split()[0] for name in entry.names if "," not in name)]


def exported(
    chronology: Chronology,
    events: Sequence[Event],
    file_type: str,
    episodes: Mapping[str, int],
    workshop: Workshop,
) -> bytes:
    """The events as a file that the verifier has passed and the log knows.

    Unless they are filtered, it also says which files and lines gave no events.
    Raises Refused ``downloads-not-allowed``, Invalid ``too-many-rows`` and Conflict
    ``verifier-found``.
    """
    viewer, register = chronology.viewer, chronology.dating.register
    if not viewer.exports:
        raise Refused("downloads-not-allowed", "You can read this chronology but not download it.")
    if file_type == "pdf" and len(events) > MOST_PRINTED:
        said = f"A PDF holds up to {MOST_PRINTED:,} rows. Choose a period, or use the spreadsheet."
        raise Invalid("too-many-rows", said)
    listed: list[Listed] = []
    shortfalls: list[Shortfall] = []
    if len(events) == len(chronology.events):
        listed = chronology.list_unused()
        # The manager passes her download on, so it names only files that its audience has.
        shortfalls = [lack for file, lack in chronology.list_shortfalls() if file.is_in_view]
    if viewer.released and (paused := viewer.released.paused_documents):
        cited = "1 document" if paused == 1 else f"{paused} documents"
        shortfalls.append(Shortfall(cited, "Not shown", is_paused=True))
    made = export(events, chronology.dating, file_type, episodes, listed, shortfalls)
    content = made.content
    if file_type == "pdf":
        content = workshop.sign_pdf(content, workshop.clock.now())
    report = workshop.prove(
        f"chronology.{file_type}", content, register, viewer.audience, made.kept
    )
    facts: dict[str, str | int] = {
        "actor": viewer.person,
        "audience": str(viewer.audience),
        "file_type": file_type,
        "rows": len(events),
        "sha256": hashlib.sha256(content).hexdigest(),
    }
    kind = "chronology-exported" if report.clean else "chronology-blocked"
    workshop.vault.log(LogEntry(new_id("log"), kind, viewer.case, facts))
    if not report.clean:
        raise Conflict(
            "verifier-found",
            "The final check found something in this file that could identify somebody, so it was "
            "not made. Try another type of file, or tell the partnership's business manager.",
        )
    return content
