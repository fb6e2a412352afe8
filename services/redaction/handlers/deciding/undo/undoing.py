"""Undo, for the table, the list of words, the workbench and their API. It has three steps.

1. ``put_back`` restores the decisions that a change wrote, also in documents that were sent on.
2. The caller ends in ``reconcile_change``, as for any change. That closes the copies which show
   what is now hidden. No copy comes to show more, because copies are built only from an approval.
3. ``finish`` puts the documents that were sent on before the second reader again, and returns
   notes that say what stays and who must act next.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from typing import Any, cast

from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.marks.decisions import require_submittable
from services.redaction.domain.marks.term_records import TermConfirmation, TermDecision
from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.domain.records import (
    UNDER_REVIEW,
    Edition,
    PageCheck,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
    Spot,
    SpotState,
)
from services.redaction.domain.second_reading.records import Approval, NamedPlace, Why
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.deciding.names import renaming
from services.redaction.handlers.deciding.undo.notes import NoteCode, list_entries, store_notes
from services.redaction.handlers.deciding.undo.reach import (
    find_still_following,
    list_current_items,
    list_inherited,
)
from services.redaction.handlers.deciding.undo_log import (
    Image,
    UndoLog,
    find_logged_row,
    is_as_logged,
    undo,
)
from services.redaction.handlers.documents.copies.withdrawals import LIVE, announce_submitted
from services.redaction.handlers.documents.reviews import (
    current_items,
    current_proposals,
    current_spots,
    document_authors,
)
from services.redaction.handlers.documents.second_reading.decision_hashes import is_as_approved
from services.redaction.handlers.documents.second_reading.reopenings import note_reopening
from services.redaction.handlers.documents.spots import check_id
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_MOST_PLACES = 200  # that are noted for one document


class Undoing:
    """One person's Undo of their own change ``made``, inside one transaction.

    Decisions are written through ``log``, so that the Undo can itself be undone.
    """

    def __init__(self, made: AppliedChange, log: UndoLog, uow: UnitOfWork, vault: Vault) -> None:
        self._made = made
        self._log = log
        self._uow = uow
        self._vault = vault
        self._notes: dict[NoteCode, set[str]] = defaultdict(set)
        self.entries = list_entries(made)
        self.left: list[str] = []
        """The ids of the marks that stay as they are, because they were changed since."""

    def put_back(self) -> int:
        """Restore the change's rows, but for its labels and passages; return how many.

        Raises Conflict ``changed-since`` or ``row-confirmed`` if nothing may be undone.
        """
        entries = self._select_entries()
        documents = {entry["document"] for entry in entries} - {""}
        logged = cast(UnitOfWork, self._log)
        with self._opened(documents):
            _forget_page_checks(entries, logged)
            changed, self.left = undo(entries, logged)
        left = set(self.left)
        for entry in entries:
            if entry["id"] in left:
                self._notes[NoteCode.DECIDED_SINCE].add(entry["document"])
        self._search_again({entry["document"] for entry in entries if entry.get("followed")})
        return changed

    def reverse_passage(self, reverse: Callable[[], int]) -> int:
        """Call ``reverse``, which withholds a passage again or stops withholding it."""
        with self._opened([self._made.document]):
            return reverse()

    def finish(self, closed: Collection[str]) -> list[Image]:
        """Do step 3, and return the notes to store. This Undo has ``closed`` these editions."""
        self._show_changes()
        self._show_what_stays()
        self._note_withheld_passages()
        self._note_closed_copies([*closed, *(self._made.closed or ())])
        return store_notes(self._notes)

    def _select_entries(self) -> list[Image]:
        """Return the entries to put back, each with the id of its ``document``, or ""."""
        entries = []
        rows = {}
        for entry in self.entries:
            if entry["kind"] == renaming.UNDO_KIND:
                continue
            row = find_logged_row(entry, cast(UnitOfWork, self._log))
            if entry.get("followed") and not is_as_logged(row, entry["after"]):
                continue  # Nobody chose this write, and the rules or a person have moved on.
            rows[entry["kind"], entry["id"]] = row
            entries.append({**entry, "document": _find_document(entry, row, self._made)})
        inherited = list_inherited(self._made.case, entries, self._uow)

        # Rows of a version that was corrected or withdrawn are history, and shape no copy.
        documents = {entry["document"] for entry in entries}
        in_force = self._uow.tally(Review, ("id",), id=tuple(documents), state=UNDER_REVIEW)
        current = list_current_items(documents, self._uow)
        selected = []
        for entry in entries:
            row = rows[entry["kind"], entry["id"]]
            item = getattr(row, "item", None) or (entry["before"] or {}).get("item")
            has_ended = entry["document"] and (entry["document"],) not in in_force
            if not has_ended and (item is None or item in current):
                selected.append(entry)
        return [*selected, *inherited]

    @contextmanager
    def _opened(self, documents: Collection[str]) -> Iterator[None]:
        """Open those of the documents that were sent on, and afterwards give each to whom it needs.

        Nobody else sees them open, since all of this is one transaction.
        """
        uow = self._uow
        sent_on = uow.find(Review, id=tuple(documents), state=ReviewState.SUBMITTED)
        for review in sent_on:
            uow.save(replace(review, state=ReviewState.PROPOSED))
        yield
        changed = self._log.list_documents()
        for review in uow.find(Review, id=tuple(review.id for review in sent_on)):
            if review.id in changed and self._needs_officer(review):
                self._reopen(review)
            else:
                uow.save(replace(review, state=ReviewState.SUBMITTED))

    def _needs_officer(self, review: Review) -> bool:
        """Return whether a document that the Undo changed must be sent on again."""
        uow = self._uow
        try:
            require_submittable(
                review,
                current_items(review, uow),
                current_proposals(review, uow),
                uow.find(PageCheck, document=review.id),
                current_spots(review, uow),
            )
        except Conflict:
            return True  # Something in it is undecided again.
        if review.submitted_at and review.submitted_at < self._made.applied_at:
            return False  # It is again as its officer sent it on.
        # It was sent on with the change in it. Somebody who has no other part in it could now
        # approve it, and would then have shown more on their own word.
        return self._made.person not in document_authors(review, uow)

    def _reopen(self, review: Review) -> None:
        uow = self._uow
        uow.save(replace(review, submitted_by="", submitted_at=None))
        note_reopening(review, Why.UNDO, uow, self._list_changed_places()[review.id])
        proposals = uow.count(Proposal, document=review.id)
        body = {"document": review.id, "version": review.version, "proposals": proposals}
        uow.emit("document.proposed", case=review.case, aggregate=review.id, body=body)
        self._notes[NoteCode.REOPENED].add(review.id)

    def _search_again(self, documents: Collection[str]) -> None:
        """Make the documents' files due for a search, which adds back what another rule hides."""
        for findings in self._uow.find(FileFindings, document=tuple(documents)):
            if findings.taken:
                self._uow.save(replace(findings, taken="outdated"))

    def _list_changed_places(self) -> dict[str, list[NamedPlace]]:
        places: dict[str, list[NamedPlace]] = defaultdict(list)
        for kind in (Proposal, Passage, Region, Spot, PageCheck):
            for before, after in self._log.list_written(kind):
                row = after or before
                if row is not None and len(places[row.document]) < _MOST_PLACES:
                    places[row.document].append(_locate(row))
        return places

    def _show_changes(self) -> None:
        """Show the second reader what the Undo changed in the documents that stay sent on."""
        uow = self._uow
        places = self._list_changed_places()
        for review in uow.find(Review, id=tuple(places), state=ReviewState.SUBMITTED):
            note_reopening(review, Why.UNDO, uow, places[review.id])
            copies = uow.find(Edition, document=review.id, state=LIVE)
            if copies and all(is_as_approved(edition, uow) for edition in copies):
                continue  # It is back to what was approved, so these copies need nobody.
            _ask_second_reader(review, uow)
            self._notes[NoteCode.SECOND_READER].add(review.id)

    def _show_what_stays(self) -> None:
        """Show the second reader the marks that only sending their document back would free."""
        kinds = {TermDecision.__name__, TermConfirmation.__name__}
        terms = {entry["id"] for entry in self.entries if entry["kind"] in kinds}
        uow = self._uow
        following = find_still_following(self._made.case, terms, uow, self._vault)
        for document, marks in following.items():
            review = uow.get(Review, document)
            note_reopening(review, Why.UNDO_WAITS, uow, map(_locate, marks[:_MOST_PLACES]))
            _ask_second_reader(review, uow)
            self._notes[NoteCode.STAYS_HIDDEN].add(document)
            self._notes[NoteCode.SECOND_READER].discard(document)  # The first note says that too.

    def _note_withheld_passages(self) -> None:
        removed = {
            before.id: before.document
            for before, after in self._log.list_written(Passage)
            if before is not None and after is None
        }
        for secret in list_withheld(self._made.case, self._uow) if removed else ():
            if secret.origin in removed:
                self._notes[NoteCode.STAYS_WITHHELD].add(removed[secret.origin])

    def _note_closed_copies(self, editions: Sequence[str]) -> None:
        """Note the documents of those editions that no new copy has replaced."""
        columns = ("document", "item", "audience")
        closed = self._uow.tally(Edition, columns, id=tuple(editions))
        documents = tuple({document for document, _item, _audience in closed})
        live = self._uow.tally(Edition, columns, document=documents, state=LIVE)
        current = list_current_items(documents, self._uow)
        for document, item, _audience in closed.keys() - live.keys():
            if item in current:
                self._notes[NoteCode.COPIES_CLOSED].add(document)


def note_still_decided(
    case: str, log: UndoLog, elsewhere: Iterable[Proposal], uow: UnitOfWork
) -> list[Image]:
    """Return the notes for the other kind of Undo, which asks for places to be undecided again.

    The forms without scripts offer it, in open documents only. ``elsewhere`` are the marks of the
    case that it was meant for as well.
    """
    notes = defaultdict(set)
    for kind, undecided in ((Proposal, ProposalState.OPEN), (Spot, SpotState.OPEN)):
        written = tuple(after.id for _before, after in log.list_changed(kind))
        for document, state in uow.tally(kind, ("document", "state"), id=written):
            if state is not undecided:
                notes[NoteCode.DECIDED_FOR_CASE].add(document)
    sent_on = uow.tally(Review, ("id",), case=case, state=ReviewState.SUBMITTED)
    current = list_current_items([document for (document,) in sent_on], uow)
    notes[NoteCode.STAYS_DECIDED] = {mark.document for mark in elsewhere if mark.item in current}
    notes[NoteCode.DECIDED_FOR_CASE] -= notes[NoteCode.STAYS_DECIDED]
    return store_notes(notes)


def _find_document(entry: Image, row: Any, made: AppliedChange) -> str:
    """Return the document of an entry's row. Releases up to 0.5.0 did not store it beside that."""
    if "document" in entry:
        return str(entry["document"])
    if row is not None:
        return str(getattr(row, "document", ""))
    whole_row = entry["before"] or entry["after"]
    if entry["kind"] == Proposal.__name__:
        return str(whole_row.get("document", made.document))
    return str(whole_row.get("document", ""))


def _forget_page_checks(entries: Sequence[Image], uow: UnitOfWork) -> None:
    """Have a page confirmed again if a box that it was confirmed with is taken away."""
    if any(entry["kind"] == PageCheck.__name__ for entry in entries):
        return  # The change itself says what becomes of the page's check.
    for entry in entries:
        was_drawn = entry["kind"] == Region.__name__ and not entry["before"]
        # A box that only followed the case was not there when the page was confirmed.
        if was_drawn and not entry.get("followed"):
            uow.remove(PageCheck, check_id(entry["after"]["item"], entry["after"]["page"]))


def _locate(row: Proposal | Passage | Region | Spot | PageCheck) -> NamedPlace:
    if isinstance(row, Proposal | Passage):
        return NamedPlace(row.item, row.start, row.end)
    return NamedPlace(row.item, page=row.page)


def _ask_second_reader(review: Review, uow: UnitOfWork) -> None:
    """Put a document back into the second reader's queue. Its copies stay as they are."""
    for approval in uow.find(Approval, id=review.id, stands=True):
        uow.save(replace(approval, stands=False))
        announce_submitted(review, uow)
