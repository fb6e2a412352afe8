"""Which pages a second reader was shown, and which are new to them.

A page is new unless a second reader, who is no author of its document, saw it with the decisions
that it has now. What has only been withheld since, by a second reader or as a repeat, makes no page
new.
"""

from collections.abc import Collection, Iterable, Mapping
from datetime import datetime

from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.pagination import Pagination, ShownPage
from services.redaction.domain.records import (
    Edition,
    Item,
    Proposal,
    ProposalState,
    Region,
    Review,
)
from services.redaction.domain.repeats.carried_decisions import MarkIndex
from services.redaction.domain.second_reading.copy_confirmations import is_read_as_copy
from services.redaction.domain.second_reading.records import SecondView
from services.redaction.domain.spans import BY_HAND
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.papers.authorship import writers_of
from services.redaction.handlers.documents.reviews import document_authors
from services.redaction.handlers.documents.second_reading.decision_hashes import is_as_approved
from shared.domain.copies.audience import Audience
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork

_BOX, _FURTHER = "box", "further"
_Decision = tuple[str, object, str]
"""Its kind, its place, and what it says."""


class _FileDecisions:
    """What is hidden in one file, by page, as lines of kind, start, end and detail."""

    def __init__(self, item: Item, uow: UnitOfWork) -> None:
        self._marks = MarkIndex(uow.find(Proposal, item=item.id, state=ProposalState.ACCEPTED))
        self._boxes = uow.find(Region, item=item.id)
        passages = uow.find(Passage, document=item.document, version=item.version, item=item.id)
        self._passages = [one for one in passages if not one.takes_file]

    def list_lines(self, page: ShownPage) -> tuple[str, ...]:
        """Those of one page, sorted."""
        lines = {
            f"words|{one.start}|{one.end}|"
            f"{one.category},{one.entry},{one.label},{one.from_all or one.detector == BY_HAND}"
            for one in self._marks.list_touching(page.start, page.end)
        }
        lines |= {
            f"{_BOX}|0|0|{one.x0:.0f},{one.y0:.0f},{one.x1:.0f},{one.y1:.0f},"
            f"{one.entry or ''},{one.label}"
            for one in self._boxes
            if one.page == page.number
        }
        lines |= {
            f"{_FURTHER if one.at_approval or one.repeat else 'passage'}|{one.start}|{one.end}|"
            + ",".join(one.audiences)
            for one in self._passages
            if one.start < page.end and page.start < one.end
        }
        return tuple(sorted(lines))


def mark_seen(
    item: Item, reading: Reading, pages: Iterable[int], person: str, at: datetime, uow: UnitOfWork
) -> None:
    """Record that a second reader was shown these pages as they are decided now.

    Raises Invalid ``page-missing``.
    """
    shown, decisions = Pagination(reading).pages, _FileDecisions(item, uow)
    known = uow.tally(SecondView, ("page",), item=item.id)
    for number in sorted(set(pages)):
        if not 1 <= number <= len(shown):
            raise Invalid("page-missing", "There is no such page.")
        page = shown[number - 1]
        view = SecondView(
            f"{item.id}:{number}", item.case, item.document, item.id, number, page.start, page.end,
            decisions.list_lines(page), person, at,
        )  # fmt: skip
        (uow.save if (number,) in known else uow.add)(view)


def list_unseen(
    review: Review, readings: Mapping[Item, Reading], uow: UnitOfWork
) -> tuple[tuple[str, int], ...]:
    """The files and pages of a document that are new to its second readers, in order.

    A file has none while a copy of it is approved with today's decisions, by whatever route. That
    is not so for a relative's or the public's: its second reader need not have seen the rest.
    """
    found = uow.find(SecondView, item=tuple(item.id for item in readings))
    authors = document_authors(review, uow) | writers_of(review.id, uow) if found else set()
    views = {(one.item, one.page): one for one in found if one.seen_by not in authors}
    unseen: list[tuple[str, int]] = []
    for item, reading in readings.items():
        decisions, new = _FileDecisions(item, uow), []
        for page in Pagination(reading).pages:
            key, now = (item.id, page.number), decisions.list_lines(page)
            seen = key in views and _is_unchanged(_parse(views[key].decisions), _parse(now))
            if not seen:
                new.append(key)
        approved = uow.find(Edition, item=item.id, state=LIVE) if new else []
        whole_copies = [
            edition
            for edition in approved
            if not is_read_as_copy(Audience.parse(edition.audience), is_paper=False)
        ]
        if not any(is_as_approved(edition, uow) for edition in whole_copies):
            unseen += new
    return tuple(unseen)


def _parse(lines: Iterable[str]) -> set[_Decision]:
    parts = (line.split("|", 3) for line in lines)
    return {(kind, (start, end), detail) for kind, start, end, detail in parts}


def _is_unchanged(seen: Collection[_Decision], now: Collection[_Decision]) -> bool:
    """Whether all that was hidden still is, and nothing more but further withheld passages."""
    hidden = {one[1:] for one in now}
    before = {one[1:] for one in seen}
    return before <= hidden and all(one[0] == _FURTHER or one[1:] in before for one in now)
