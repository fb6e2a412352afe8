"""Which pages of a document an officer was shown; ``domain.pagination`` says what a page is."""

from collections.abc import Iterable
from dataclasses import replace

from services.redaction.domain.marks.workbench_records import PageViews
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.records import Item, Review
from services.redaction.handlers.documents.reviews import current_items
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork


def mark_seen(item: Item, reading: Reading, pages: Iterable[int], *, uow: UnitOfWork) -> int:
    """Record that an officer was shown these pages; return how many for the first time.

    Raises Invalid ``page-missing``.
    """
    known = uow.find(PageViews, id=item.id)
    count = len(Pagination(reading).pages)
    views = known[0] if known else PageViews(item.id, item.document, item.case, count, ())
    new = set(pages) - set(views.seen)
    if not all(1 <= page <= count for page in new):
        raise Invalid("page-missing", "There is no such page.")
    now = replace(views, pages=count, seen=tuple(sorted({*views.seen, *new})))
    if not known:
        uow.add(now)
    elif now != views:
        uow.save(now)
    return len(new)


def views_of(review: Review, uow: UnitOfWork) -> list[tuple[Item, PageViews]]:
    """Each readable file with its pages.

    One that release 0.1.0 read and nobody has opened since counts its printed pages, or one.
    """
    known = {one.id: one for one in uow.find(PageViews, document=review.id)}
    found = []
    for item in current_items(review, uow):
        if item.state != "read":
            continue
        own = known.get(item.id) or PageViews(item.id, review.id, review.case, item.pages or 1, ())
        found.append((item, own))
    return found


def unseen(review: Review, uow: UnitOfWork) -> list[tuple[Item, int]]:
    """The pages that no officer was shown, in order."""
    return [
        (item, page)
        for item, views in views_of(review, uow)
        for page in sorted(set(range(1, views.pages + 1)) - set(views.seen))
    ]


def require_seen(document: str, uow: UnitOfWork) -> None:
    """Raise Conflict ``pages-unseen`` while a page was never shown."""
    left = unseen(uow.get(Review, document), uow)
    if left:
        raise Conflict(
            "pages-unseen",
            "Look at every page of the document before you send it to the second reader. "
            f"{len(left)} {'page has' if len(left) == 1 else 'pages have'} not been shown yet.",
            pages=len(left),
        )
