"""Finds where a change has got to since it was made, beyond the rows that it wrote itself."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence

from services.redaction.domain.case_table.rows import Row
from services.redaction.domain.case_table.terms import Marks
from services.redaction.domain.marks.decisions import CERTAIN
from services.redaction.domain.marks.term_records import FOR_CASE
from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.records import (
    UNDER_REVIEW,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.handlers.deciding.undo_log import Image, is_as_logged
from services.redaction.handlers.rules.case_table.case_terms import load_terms
from services.redaction.handlers.rules.case_table.following import find_marks
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_UNDECIDED = {"state": ProposalState.OPEN, "decided_by": "", "decided_at": None}
_SIGNATURE = ("decided_by", "decided_at")


def list_current_items(documents: Collection[str], uow: UnitOfWork) -> set[str]:
    """Return the ids of the files that are under review in these documents."""
    versions = uow.tally(Review, ("id", "version"), id=tuple(documents), state=UNDER_REVIEW)
    items = uow.tally(Item, ("id", "document", "version"), document=tuple(documents))
    return {item for item, document, version in items if (document, version) in versions}


def list_inherited(case: str, entries: Sequence[Image], uow: UnitOfWork) -> list[Image]:
    """Return further entries, for the marks that have taken over one of these decisions since.

    A corrected version and a repeated page take decisions over, with their person and their time.
    """
    by_value = defaultdict(list)
    for entry in entries:
        after = entry["after"] or {}
        is_decision = after.get("decided_at") and after.get("decided_by") != FOR_CASE
        if entry.get("value") and is_decision:
            by_value[entry["value"]].append(entry)
    if not by_value:
        return []

    own_ids = {entry["id"] for entry in entries if entry["kind"] == Proposal.__name__}
    own_items = {item for (item,) in uow.tally(Proposal, ("item",), id=tuple(own_ids))}
    origins = {entry["document"] for same in by_value.values() for entry in same}
    items = list_current_items(_list_heirs(case, origins, uow), uow) - own_items

    inherited = []
    for mark in uow.find(Proposal, item=tuple(items)) if items else ():
        for entry in by_value.get(mark.fingerprint, ()):
            if is_as_logged(mark, _select(entry["after"], _SIGNATURE)):
                inherited.append(_adapt_entry(entry, mark))
                break
    return inherited


def _list_heirs(case: str, origins: set[str], uow: UnitOfWork) -> set[str]:
    """Return these documents, and all that correct or repeat one of them, at any remove."""
    links = [
        *uow.tally(Review, ("replaces", "id"), case=case),
        *uow.tally(PageCopy, ("source_document", "document"), case=case),
    ]
    documents = set(origins)
    while True:
        heirs = {heir for source, heir in links if source in documents}
        if heirs <= documents:
            return documents
        documents |= heirs


def _adapt_entry(entry: Image, heir: Proposal) -> Image:
    """Return the entry that takes back as much of a decision as ``heir`` took over."""
    before, after = entry["before"], entry["after"]
    if before is None:
        # The person added their mark. Its heir was added too, unless a detector proposed it.
        before = None if heir.detector == after["detector"] else _UNDECIDED
        after = _select(after, _SIGNATURE)
    else:
        taken_over = [name for name in after if is_as_logged(heir, _select(after, [name]))]
        before, after = _select(before, taken_over), _select(after, taken_over)
        if before.get("state") == ProposalState.REJECTED:
            # That Keep was said of another place, and must not come to show this one.
            before = {**before, **_UNDECIDED}
    return {**entry, "id": heir.id, "document": heir.document, "before": before, "after": after}


def _select(image: Image, names: Collection[str]) -> Image:
    return {name: value for name, value in image.items() if name in names}


def find_still_following(
    case: str, undone_terms: Collection[str], uow: UnitOfWork, vault: Vault
) -> Mapping[str, list[Proposal]]:
    """Return the marks that still follow an undone decision on these terms, by document.

    They followed it while their document was open. That was sent on since, and in a document that
    was sent on no mark comes to hide less by itself.
    """
    if not undone_terms or not uow.count(Review, case=case, state=ReviewState.SUBMITTED):
        return {}
    loaded = load_terms(case, uow, vault)
    sent_on = {
        item for item, (review, _) in loaded.files.items() if review.state is ReviewState.SUBMITTED
    }
    rows = [row for row in loaded.rows if any(term.id in undone_terms for term in row.terms)]

    outdated = [marks for row in rows for marks in _list_outdated(row) if marks.key.item in sent_on]
    found = {mark.id: mark for _, mark in find_marks(outdated, uow)}

    hidden_from_some = {
        term.id
        for row in rows
        if not any(decision.from_all for decision in row.made)
        for term in row.terms
    }
    for mark in uow.find(Proposal, case=case, from_all=True):
        term = loaded.terms.find(mark) if mark.item in sent_on else None
        if term is not None and term.id in hidden_from_some:
            found[mark.id] = mark

    by_document = defaultdict(list)
    for mark in found.values():
        by_document[mark.document].append(mark)
    return by_document


def _list_outdated(row: Row) -> list[Marks]:
    """Return the marks of a row that are out for the case, although no decision says so now."""
    outdated = []
    for term in row.terms:
        if row.follow(term, ProposalState.ACCEPTED) is ProposalState.ACCEPTED:
            continue
        for marks in term.marks:
            is_certain_match = term.registered and marks.key.confidence >= CERTAIN
            follows = marks.decided_by == FOR_CASE and marks.state is ProposalState.ACCEPTED
            if follows and not is_certain_match:
                outdated.append(marks)
    return outdated
