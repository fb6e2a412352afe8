"""Opens a document again when a page that it repeats has changed.

A ``PageCopy`` says that a page repeats a page of another file, its source. A submitted document is
opened again, and its copies are withdrawn, once the source hides something that it shows. A
document that was sent back loses the copies that it still has. In a second scan of a page, that
holds for the words that the two scans spell differently.

Releases up to 0.7.0 let an officer skip such a page, and stored that in ``checked_by``. Nobody saw
it in that document, so it is also opened again once its source is gone.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from datetime import datetime
from functools import cache
from typing import Any

from services.redaction.domain.marks.workbench_records import PageCopy, PageViews
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import (
    UNDER_REVIEW,
    Edition,
    Item,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
)
from services.redaction.domain.repeats.carried_decisions import MarkIndex
from services.redaction.domain.repeats.checked_pages import Hidden, list_unmatched
from services.redaction.domain.second_reading.records import NamedPlace, Why
from services.redaction.domain.withholding.secret_records import SecretSearch
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.second_reading.reopenings import note_reopening
from services.redaction.handlers.rules.found_names import announce_names
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork

_LoadHidden = Callable[[str], Hidden]
"""A function that returns what is hidden in the file with a given id."""


def list_hidden_there(copies: Sequence[PageCopy], uow: UnitOfWork) -> set[str]:
    """Return the ids of those pages that are the same as a page on which a person hid more."""
    load_hidden = _make_loader(uow)
    page_ids = set()
    for page in copies:
        # A mark that no person decided has no time, and does not count here.
        if _is_comparable(page) and any(_list_hidden_only_in_source(page, load_hidden)):
            page_ids.add(page.id)
    return page_ids


def _is_comparable(page: PageCopy) -> bool:
    """Return whether a page is the same as its source, or is another scan with misread words."""
    return page.same or bool(page.stretches)


def forget_skipped(review: Review, uow: UnitOfWork) -> None:
    """Note, at submission, that no page of a document relies on a look at another any more."""
    for page in uow.find(PageCopy, document=review.id, same=True):
        if page.checked_by:
            uow.save(replace(page, checked_by=""))


def require_still_checked(review: Review, uow: UnitOfWork) -> None:
    """Raise Conflict ``checked-page-changed`` if ``reopen_twins`` would open the document again."""
    if _find_broken(review.case, uow, document=review.id):
        raise Conflict(
            "checked-page-changed",
            "A page was checked in another document, which has changed since. Send this one back.",
        )


def reopen_twins(case: str, uow: UnitOfWork, sources: Collection[str] | None = None) -> set[str]:
    """Open again the documents whose repeated pages are outdated by a change to ``sources``.

    Without ``sources``, any document of the case may have changed. Return the opened documents.
    Their officers are told, and each such page needs a look before a copy may show it.
    """
    if sources is None:
        sources = [document for (document,) in uow.tally(Review, ("id",), case=case)]
    broken = _find_broken(case, uow, source_document=tuple(sources))
    # In a document that was sent back, the change may be that its own page hides less.
    if sent_back := _list_open_with_copies(tuple(sources), uow):
        own = _find_broken(case, uow, document=sent_back)
        broken += [page for page in own if page not in broken]
    _reopen_pages(case, broken, uow)
    return {page.document for page in broken}


def _list_open_with_copies(documents: tuple[str, ...], uow: UnitOfWork) -> tuple[str, ...]:
    """Return those of the documents that are open for decisions and still have a live copy."""
    live = uow.tally(Edition, ("document",), document=documents, state=LIVE)
    if not live:
        return ()
    with_copies = [document for (document,) in live]
    still_open = uow.tally(Review, ("id",), id=with_copies, state=ReviewState.PROPOSED)
    return tuple(document for (document,) in still_open)


def reopen_unseen(case: str, spared: Sequence[PageCopy], uow: UnitOfWork) -> None:
    """Open again the documents whose pages were wrongly spared a look, if nobody saw those."""
    unseen = []
    for page in spared:
        if _is_seen_anywhere(page, uow):
            continue
        review = uow.get(Review, page.document)
        if _is_relied_on(page, review) or uow.count(Edition, item=page.item, state=LIVE):
            unseen.append(page)
    _reopen_pages(case, unseen, uow)


def _reopen_pages(case: str, broken: Sequence[PageCopy], uow: UnitOfWork) -> None:
    """Have an officer look at these pages again, and give their documents back for that."""
    for item, number in sorted({(page.item, page.page) for page in broken}):
        _forget_looks(item, number, uow)
    for document in sorted({page.document for page in broken}):
        places = [
            NamedPlace(page.item, page=page.page) for page in broken if page.document == document
        ]
        _reopen_document(case, document, places, uow)


def _forget_looks(item: str, number: int, uow: UnitOfWork) -> None:
    """Make a page of a file count as neither checked elsewhere nor seen."""
    for page in uow.find(PageCopy, item=item, page=number):
        uow.save(replace(page, checked_by=""))
    for views in uow.find(PageViews, id=item):
        other_pages = tuple(seen for seen in views.seen if seen != number)
        uow.save(replace(views, seen=other_pages))


def _reopen_document(case: str, document: str, places: list[NamedPlace], uow: UnitOfWork) -> None:
    review = uow.get(Review, document)
    uow.save(replace(review, state=ReviewState.PROPOSED, submitted_by="", submitted_at=None))
    note_reopening(review, Why.REPEATED_PAGE, uow, places)
    announce_names(case, document, uow)
    proposals = uow.count(Proposal, document=document)
    body = {"document": document, "version": review.version, "proposals": proposals}
    uow.emit("document.proposed", case=case, aggregate=document, body=body)


def _find_broken(case: str, uow: UnitOfWork, **where: Any) -> list[PageCopy]:
    """Return the pages whose check does not hold, in documents that are submitted or have copies.

    ``where`` selects the ``PageCopy`` records to look at.
    """
    repeated = filter(_is_comparable, uow.find(PageCopy, **where))
    pages = [page for page in repeated if page.item != page.source_item]
    if not pages:
        return []
    documents = tuple({page.document for page in pages})
    reviews = {review.id: review for review in uow.find(Review, id=documents, state=UNDER_REVIEW)}
    if not reviews:
        return []
    first_approvals = _find_first_approvals(tuple(reviews), uow)
    # A file that is held back has no copy, so it is no reason to open its document again.
    item_versions = uow.tally(Item, ("id", "version"), document=tuple(reviews), state="read")

    def has_left_its_officer(page: PageCopy) -> bool:
        review = reviews.get(page.document)
        if review is None or (page.item, review.version) not in item_versions:
            return False
        return page.item in first_approvals or review.state is ReviewState.SUBMITTED

    pages = [page for page in pages if has_left_its_officer(page)]
    sources = _load_sources(pages, uow)
    load_hidden = _make_loader(uow)
    unsearched = _find_unsearched(case, {page.item for page in pages}, uow)

    broken = []
    for page in pages:
        review = reviews[page.document]
        source = sources.get(page.id)
        if source is None:
            # The source was corrected or withdrawn, so its check vouches for nothing.
            if page.checked_by and not _is_seen_anywhere(page, uow):
                broken.append(page)
            continue
        if not _can_compare(review, source) or page.item in unsearched:
            continue
        sent_on_at = review.submitted_at or first_approvals.get(page.item, review.received_at)
        if _shows_too_much(page, review, sent_on_at, load_hidden):
            broken.append(page)
    return broken


def _shows_too_much(
    page: PageCopy, review: Review, sent_on_at: datetime, load_hidden: _LoadHidden
) -> bool:
    """Return whether a page that was sent on needs another look, because its source hides more."""
    hidden_times = _list_hidden_only_in_source(page, load_hidden)
    if _is_relied_on(page, review):
        # Nobody looked at this page, so any difference from its source counts.
        return bool(hidden_times)
    # Its own officer looked at it, so only what a person has hidden since then counts.
    return any(hidden_at and hidden_at >= sent_on_at for hidden_at in hidden_times)


def _find_first_approvals(documents: tuple[str, ...], uow: UnitOfWork) -> dict[str, datetime]:
    """Return when the earliest live copy of each file was approved, by the file's id."""
    approvals = uow.tally(Edition, ("item", "approved_at"), document=documents, state=LIVE)
    first_approvals: dict[str, datetime] = {}
    for item, approved_at in sorted(approvals):
        first_approvals.setdefault(item, approved_at)
    return first_approvals


def _list_hidden_only_in_source(page: PageCopy, load_hidden: _LoadHidden) -> list[datetime | None]:
    """Return, for each thing that the source hides and this page shows, when a person hid it."""
    return list(list_unmatched(page, load_hidden(page.source_item), load_hidden(page.item)))


def _is_relied_on(page: PageCopy, review: Review) -> bool:
    """Return whether the page's document was submitted on the strength of the source's check."""
    return bool(page.checked_by) and review.state is ReviewState.SUBMITTED


def _can_compare(review: Review, source: Review) -> bool:
    """Return whether the marks of two documents can be held against each other now."""
    if review.id == source.id or PARTNERSHIP in {review.agency, source.agency}:
        return False
    # Otherwise one of them is yet to be read against a new register, and that compares them again.
    return review.register_version == source.register_version


def _find_unsearched(case: str, items: Collection[str], uow: UnitOfWork) -> set[str]:
    """Return the files that are yet to be searched for a withheld passage.

    They cannot be compared until then, and that search compares them when it ends.
    """
    if not items:
        return set()
    secrets = {secret.id for secret in list_withheld(case, uow)}
    if not secrets:
        return set()
    searches = uow.find(SecretSearch, id=tuple(items))
    searched = {search.id for search in searches if secrets.issubset(search.secrets)}
    return set(items) - searched


def _is_seen_anywhere(page: PageCopy, uow: UnitOfWork) -> bool:
    """Return whether an officer saw the page itself, or checked it in a document under review."""
    if any(page.page in views.seen for views in uow.find(PageViews, id=page.item)):
        return True
    repeats = uow.find(PageCopy, document=page.document, item=page.item, page=page.page)
    checked = [repeat for repeat in repeats if repeat.checked_by]
    return bool(_load_sources(checked, uow))


def _load_sources(pages: Sequence[PageCopy], uow: UnitOfWork) -> dict[str, Review]:
    """Return the document of each page's source, by the page's id, if that version is in force."""
    page_ids = defaultdict(list)
    for page in pages:
        page_ids[page.source_document, page.source_version].append(page.id)
    documents = tuple({document for document, _version in page_ids})
    if not documents:
        return {}
    sources = {}
    for review in uow.find(Review, id=documents, state=UNDER_REVIEW):
        for page_id in page_ids[review.id, review.version]:
            sources[page_id] = review
    return sources


def _make_loader(uow: UnitOfWork) -> _LoadHidden:
    """Return a function that loads what is hidden in a file, once for each file."""

    @cache
    def load_hidden(item_id: str) -> Hidden:
        item = uow.get(Item, item_id)
        passages = uow.find(Passage, document=item.document, version=item.version)
        return Hidden(
            marks=MarkIndex(uow.find(Proposal, item=item_id, state=ProposalState.ACCEPTED)),
            boxes=uow.find(Region, item=item_id),
            passages=[passage for passage in passages if passage.whole or passage.item == item_id],
        )

    return load_hidden
