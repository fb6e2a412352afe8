"""The pages that a second reader must confirm: those with handwriting, or with unread lines left.

A confirmation is of a page as one recipient gets it, and holds for everybody from whom at least
as much of the page is hidden. Any change to what that recipient gets ends it.
"""

import hashlib
from collections.abc import Collection, Iterator, Sequence

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading, SpotKind
from services.redaction.domain.records import Item, RiskAnswer, Spot, SpotState
from services.redaction.domain.second_reading.residual import Risk, RiskKind
from services.redaction.domain.withholding.withheld import is_everything
from services.redaction.editions.withheld import with_covers
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.approving.copies.edition_plans import FilePlans, freeze_plan
from services.redaction.handlers.documents.parsed_readings import compute_once
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault

PAGE_KINDS = frozenset({RiskKind.HANDWRITING, RiskKind.UNREAD_LINES})
_Hidden = frozenset[tuple[float, ...]]
"""What a copy hides of a page: the ranges of words, and the edges of boxes."""


def list_pages_to_confirm(item: Item, uow: UnitOfWork) -> dict[int, RiskKind]:
    """By page, in order, why it must be confirmed."""
    left = uow.find(Spot, item=item.id, state=SpotState.LEFT)
    pages = {one.page: RiskKind.UNREAD_LINES for one in left if one.kind == SpotKind.UNREAD}
    pages |= dict.fromkeys(item.handwritten_pages or (), RiskKind.HANDWRITING)
    return dict(sorted(pages.items()))


def ask_about_pages(
    item: Item,
    reading: Reading,
    pages: dict[int, RiskKind],
    audiences: Sequence[Audience],
    answers: Sequence[RiskAnswer],
    units: UnitOfWorkFactory,
    vault: Vault,
    actor: Actor,
) -> Iterator[tuple[Risk, tuple[str, ...]]]:
    """The fewest questions about ``pages`` for these audiences, each with those it is for."""
    given = [one for one in answers if one.kind in PAGE_KINDS]
    asked, confirmed = list(map(str, audiences)), {one.risk for one in given}
    copies, plans = {}, FilePlans(item, reading, units, vault, actor)
    covered: dict[str, set[int]] = {}
    for whom in dict.fromkeys([*asked, *sorted(one.audience for one in given)]):
        wanted = freeze_plan(plans.plan(Audience.parse(whom), open_too=True))
        covered[whom] = _list_unchosen_pages(reading, wanted)
        if not is_everything(wanted.withheld):
            copies[whom] = compute_once(_list_hidden, reading, wanted, frozenset(pages))
    for page, kind in pages.items():
        hidden = {whom: copy[page] for whom, copy in copies.items() if page not in covered[whom]}
        ids = {whom: _derive_id(item, page, one) for whom, one in hidden.items()}
        known = [whom for whom in hidden if whom in asked or ids[whom] in confirmed]
        known.sort(key=lambda whom: (ids[whom] not in confirmed, len(hidden[whom])))
        groups: dict[str, list[str]] = {}
        for whom in (one for one in asked if one in hidden):
            widest = next(other for other in known if hidden[other] <= hidden[whom])
            groups.setdefault(widest, []).append(whom)
        for widest, group in groups.items():
            yield Risk(ids[widest], item.id, kind, (), page=page, shown_as=widest), tuple(group)


def _list_unchosen_pages(reading: Reading, wanted: pipeline.Wanted) -> set[int]:
    """Return the pages of which an officer chose nothing. There is nothing to confirm on them."""
    if wanted.chosen_pictures is None:
        return set()
    covers = with_covers(reading, wanted.withheld, wanted.regions, wanted.chosen_pictures)
    edges = {(box.page, box.x0, box.y0, box.x1, box.y1) for box in covers}
    return {
        page.number
        for page in reading.pages
        if (page.number, 0, 0, page.width, page.height) in edges
    }


def _list_hidden(
    reading: Reading, wanted: pipeline.Wanted, pages: Collection[int]
) -> dict[int, _Hidden]:
    gone = Covered((one.start, one.end) for one in pipeline.written(reading, wanted, Labeller()))
    return {
        page.number: frozenset(
            [(word.start, word.end) for word in page.words if gone.touches(word.start, word.end)]
        )
        | {(box.x0, box.y0, box.x1, box.y1) for box in wanted.regions if box.page == page.number}
        for page in reading.pages
        if page.number in pages
    }


def _derive_id(item: Item, page: int, hidden: _Hidden) -> str:
    return hashlib.sha256(repr((item.id, page, sorted(hidden))).encode()).hexdigest()[:24]
