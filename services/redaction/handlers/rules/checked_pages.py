"""Pages that were checked in another document, worked out from today's decisions on both.

A submitted document is opened again, and its copies are withdrawn, once the same page of another
document hides something that it shows, or once a page that it relied on is gone. One that was sent
back loses the copies that it still has.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from services.redaction.domain.authorship import PARTNERSHIP
from services.redaction.domain.carried_decisions import MarkIndex
from services.redaction.domain.checked_pages import Hidden, has_passage, list_unmatched
from services.redaction.domain.passages import Passage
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
from services.redaction.domain.second_reading import NamedPlace, Why
from services.redaction.domain.secret_records import SecretSearch
from services.redaction.domain.workbench_records import PageCopy, PageViews
from services.redaction.handlers.documents.reopenings import note_reopening
from services.redaction.handlers.documents.withdrawals import LIVE, withdraw_for_approval
from services.redaction.handlers.rules.found_names import announce_names
from services.redaction.handlers.rules.secret_origins import list_withheld
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork


def list_checked(review: Review, uow: UnitOfWork) -> list[PageCopy]:
    """The pages of a document that need no look of their own now.

    An officer saw the same page and submitted it, nothing on it is withheld, and all that is hidden
    there is hidden here.
    """
    copies = [one for one in uow.find(PageCopy, document=review.id, same=True) if one.checked_by]
    sources, load = _load_sources(copies, uow), _make_loader(uow)
    return [
        one
        for one in copies
        if one.id in sources
        and sources[one.id].state is ReviewState.SUBMITTED
        and not has_passage(one, load(one.source_item))
        and not list(list_unmatched(one, load(one.source_item), load(one.item)))
    ]


def list_hidden_there(copies: Sequence[PageCopy], uow: UnitOfWork) -> set[str]:
    """The ids of those of the copies that are the same as a page on which a person hid more."""
    load = _make_loader(uow)
    return {
        one.id
        for one in copies
        if one.same and any(list_unmatched(one, load(one.source_item), load(one.item)))
    }


def keep_relied_on(review: Review, uow: UnitOfWork) -> None:
    """At submission: forget the checks that no longer spare a page, so that none is relied on."""
    checked = {one.id for one in list_checked(review, uow)}
    for one in uow.find(PageCopy, document=review.id, same=True):
        if one.checked_by and one.id not in checked:
            uow.save(replace(one, checked_by=""))


def require_still_checked(review: Review, uow: UnitOfWork) -> None:
    """Raise Conflict ``checked-page-changed`` if ``reopen_twins`` would open the document again."""
    if list(_find_broken(review.case, uow, document=review.id)):
        raise Conflict(
            "checked-page-changed",
            "A page was checked in another document, which has changed since. Send this one back.",
        )


def reopen_twins(case: str, uow: UnitOfWork, sources: Collection[str] | None = None) -> None:
    """Open again what a change to the documents ``sources``, or to any of the case, outdates.

    Their copies are withdrawn, their officers are told, and each such page needs a look.
    """
    if sources is None:
        sources = [key for (key,) in uow.tally(Review, ("id",), case=case)]
    _reopen_pages(case, list(_find_broken(case, uow, source_document=tuple(sources))), uow)


def reopen_unseen(case: str, spared: Sequence[PageCopy], uow: UnitOfWork) -> None:
    """The same for pages that were wrongly spared a look, if nobody saw them after all."""
    unseen = [
        one
        for one in spared
        if not _is_seen_anywhere(one, uow)
        and (
            _is_relied_on(one, uow.get(Review, one.document))
            or uow.count(Edition, item=one.item, state=LIVE)
        )
    ]
    _reopen_pages(case, unseen, uow)


def _reopen_pages(case: str, broken: Sequence[PageCopy], uow: UnitOfWork) -> None:
    for item, page in sorted({(one.item, one.page) for one in broken}):
        for one in uow.find(PageCopy, item=item, page=page):
            uow.save(replace(one, checked_by=""))
        for views in uow.find(PageViews, id=item):
            uow.save(replace(views, seen=tuple(one for one in views.seen if one != page)))
    for document in sorted({one.document for one in broken}):
        review = uow.get(Review, document)
        uow.save(replace(review, state=ReviewState.PROPOSED, submitted_by="", submitted_at=None))
        pages = [NamedPlace(one.item, page=one.page) for one in broken if one.document == document]
        note_reopening(review, Why.REPEATED_PAGE, uow, pages)
        withdraw_for_approval(uow.find(Edition, document=document, state=LIVE), uow)
        announce_names(case, document, uow)
        proposals = uow.count(Proposal, document=document)
        body = {"document": document, "version": review.version, "proposals": proposals}
        uow.emit("document.proposed", case=case, aggregate=document, body=body)


def _find_broken(case: str, uow: UnitOfWork, **where: Any) -> Iterator[PageCopy]:
    """The pages whose check does not hold, of documents that are submitted or still have copies."""
    copies = [one for one in uow.find(PageCopy, same=True, **where) if one.item != one.source_item]
    if not copies:
        return
    documents = tuple({one.document for one in copies})
    twins = {one.id: one for one in uow.find(Review, id=documents, state=UNDER_REVIEW)}
    if not twins:
        return
    approvals = uow.tally(Edition, ("item", "approved_at"), document=tuple(twins), state=LIVE)
    shared = dict(sorted(approvals, reverse=True))  # the earliest of each file
    current = uow.tally(Item, ("id", "version"), document=tuple(twins))
    copies = [
        one
        for one in copies
        if one.document in twins
        and (one.item, twins[one.document].version) in current
        and (one.item in shared or twins[one.document].state is ReviewState.SUBMITTED)
    ]
    sources, load = _load_sources(copies, uow), _make_loader(uow)
    unsearched = _find_unsearched(case, {one.item for one in copies}, uow)
    for one in copies:
        twin, source = twins[one.document], sources.get(one.id)
        if source is None:
            if one.checked_by and not _is_seen_anywhere(one, uow):
                yield one
        elif _can_compare(twin, source) and one.item not in unsearched:
            hidden = list(list_unmatched(one, load(one.source_item), load(one.item)))
            since = twin.submitted_at or shared.get(one.item, twin.received_at)
            if (hidden and _is_relied_on(one, twin)) or any(at and at >= since for at in hidden):
                yield one


def _is_relied_on(copy: PageCopy, twin: Review) -> bool:
    return bool(copy.checked_by) and twin.state is ReviewState.SUBMITTED


def _can_compare(twin: Review, source: Review) -> bool:
    """Not while one of the two is yet to be read against a new register, which asks again."""
    return (
        twin.id != source.id
        and twin.register_version == source.register_version
        and PARTNERSHIP not in {twin.agency, source.agency}
    )


def _find_unsearched(case: str, items: Collection[str], uow: UnitOfWork) -> set[str]:
    """The files that a secret is yet to reach. The search asks again when it has."""
    secrets = {one.id for one in list_withheld(case, uow)} if items else set()
    if not secrets:
        return set()
    done = uow.find(SecretSearch, id=tuple(items))
    return set(items) - {one.id for one in done if secrets.issubset(one.secrets)}


def _is_seen_anywhere(copy: PageCopy, uow: UnitOfWork) -> bool:
    """Whether an officer was shown the page itself, or it was checked in a document in force."""
    if any(copy.page in one.seen for one in uow.find(PageViews, id=copy.item)):
        return True
    others = uow.find(PageCopy, document=copy.document, item=copy.item, page=copy.page)
    return bool(_load_sources([one for one in others if one.checked_by], uow))


def _load_sources(copies: Sequence[PageCopy], uow: UnitOfWork) -> dict[str, Review]:
    """By the id of each copy, its source's document if that version is still under review."""
    wanted = defaultdict(list)
    for one in copies:
        wanted[one.source_document, one.source_version].append(one.id)
    documents = tuple({document for document, _ in wanted})
    reviews = uow.find(Review, id=documents, state=UNDER_REVIEW) if documents else []
    return {key: one for one in reviews for key in wanted[one.id, one.version]}


def _make_loader(uow: UnitOfWork) -> Callable[[str], Hidden]:
    @cache
    def load(key: str) -> Hidden:
        item = uow.get(Item, key)
        passages = uow.find(Passage, document=item.document, version=item.version)
        return Hidden(
            MarkIndex(uow.find(Proposal, item=key, state=ProposalState.ACCEPTED)),
            uow.find(Region, item=key),
            [one for one in passages if one.whole or one.item == key],
        )

    return load
