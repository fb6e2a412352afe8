"""The steps from which ``changes.apply`` makes a decision on proposals, boxes and pages.

Routes call ``changes.apply``, never these.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from services.redaction.domain.dates.birth_dates import forget_answer
from services.redaction.domain.marks.decisions import is_overtaken, places_of, proposed
from services.redaction.domain.marks.regions import cover_id
from services.redaction.domain.reading.model import Reading, SpotKind
from services.redaction.domain.records import (
    Item,
    PageCheck,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
    Spot,
    SpotState,
)
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category, Reason, Span
from services.redaction.handlers.documents.reviews import (
    current_items,
    current_spots,
)
from services.redaction.handlers.documents.spots import check_id, set_spot
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork

MAX_WORDS = 200


def open_review(document: str, uow: UnitOfWork) -> Review:
    """The review, if it is open for decisions; else Conflict ``review-not-open``."""
    review = uow.get(Review, document)
    if review.state is not ReviewState.PROPOSED:
        raise Conflict("review-not-open", "This document is not open for decisions.")
    return review


def find_named(review: Review, ids: Sequence[str], uow: UnitOfWork) -> list[Proposal]:
    """The document's proposals with these ids. Raises Invalid ``proposal-missing``."""
    usable = {item.id for item in current_items(review, uow)}
    found = [one for one in uow.find(Proposal, id=tuple(ids)) if one.item in usable]
    if len(found) != len(set(ids)):
        raise Invalid("proposal-missing", "One of these suggestions is not in this document.")
    return found


def find_labelled(case: str, label: str, uow: UnitOfWork) -> list[Proposal]:
    """The proposals under a label in the case's open documents.

    What a sender hid is left out while it is taken out: each place is kept by itself.
    """
    found = in_open_reviews(uow.find(Proposal, case=case, label=label), case, uow)
    return [p for p in found if p.detector != BY_SENDER or p.state is not ProposalState.ACCEPTED]


def select_reached(
    marks: Iterable[Proposal], state: ProposalState, document: str
) -> list[Proposal]:
    """Those that one person's decision in a document reaches: a Keep stays in that document."""
    return [one for one in marks if state is not ProposalState.REJECTED or one.document == document]


def decide_marks(
    marks: Sequence[Proposal],
    seen: ProposalState | None,
    state: ProposalState,
    person: str,
    uow: UnitOfWork,
    clock: Clock,
) -> tuple[int, list[str]]:
    """Decide proposals; return how many changed, and those where a colleague's decision stands."""
    lost = {one.id for one in marks if is_overtaken(one, seen, state, person)}
    wanted = (one for one in marks if one.id not in lost)
    return set_state(wanted, state, person, uow, clock), sorted(lost)


def add_words(
    document: str,
    words: str,
    *,
    category: Category,
    label: str,
    reason: Reason,
    readings: Iterable[tuple[Item, Reading]],
    salt: bytes,
    person: str,
    uow: UnitOfWork,
    clock: Clock,
) -> int:
    """Take out every mention of some words that no detector proposed; return how many.

    The words are looked for in ``readings`` regardless of case. Raises Invalid when they are
    not there.
    """
    open_review(document, uow)
    if not words.strip() or len(words.strip()) > MAX_WORDS:
        raise Invalid("words-length", f"Enter between 1 and {MAX_WORDS} characters to redact.")
    made = 0
    for item, reading in readings:
        spans = [
            Span(start, end, category, label, reason, BY_HAND, 1.0, label)
            for start, end in places_of(reading.text, words)
        ]
        for proposal in proposed(item, reading.text, spans, salt):
            made += add_accepted(proposal, person, uow, clock)
    if not made:
        raise Invalid(
            "words-missing", "These words are not in the document, or are already redacted."
        )
    return made


def add_accepted(proposal: Proposal, person: str, uow: UnitOfWork, clock: Clock) -> int:
    """Take out what a person chose, proposed before or not; return 1 if that is a change."""
    decided = replace(
        proposal, state=ProposalState.ACCEPTED, decided_by=person, decided_at=clock.now()
    )
    known = uow.find(Proposal, id=proposal.id)
    if not known:
        uow.add(decided)
        return 1
    if known[0].entry or known[0].detector in {BY_HAND, BY_SENDER}:
        return set_state(known, ProposalState.ACCEPTED, person, uow, clock)
    uow.save(replace(decided, revision=known[0].revision))
    return 1


def draw_region(region: Region, *, uow: UnitOfWork) -> None:
    """Cover a box on a page. Raises Invalid for a box that is empty or on no page."""
    open_review(region.document, uow)
    item = uow.get(Item, region.item)
    if item.document != region.document or not 1 <= region.page <= item.pages:
        raise Invalid("region-page", "There is no such page in this document.")
    if not (0 <= region.x0 < region.x1 and 0 <= region.y0 < region.y1):
        raise Invalid("region-empty", "The box must have a width and a height.")
    uow.add(region)


def remove_region(document: str, region: str, *, uow: UnitOfWork) -> None:
    """Take a drawn box away again; a page that was confirmed must be confirmed again."""
    open_review(document, uow)
    found = uow.get(Region, region)
    if found.document != document:
        raise Invalid("region-missing", "This box is not in this document.")
    uow.remove(Region, region)
    uow.remove(PageCheck, check_id(found.item, found.page))
    for spot in uow.find(Spot, item=found.item, state=SpotState.COVERED):
        if cover_id(spot.id) == region:
            uow.save(replace(spot, state=SpotState.OPEN, decided_by="", decided_at=None))


def decide_spots(
    document: str,
    spots: Sequence[str],
    state: SpotState,
    *,
    person: str,
    uow: UnitOfWork,
    clock: Clock,
) -> int:
    """Cover, leave or reopen regions that the reader pointed out; return how many changed.

    A covered one becomes a box on its page. Raises Invalid ``spot-missing``.
    """
    review = open_review(document, uow)
    here = {spot.id: spot for spot in current_spots(review, uow)}
    if not set(spots) <= here.keys():
        raise Invalid("spot-missing", "There is no such picture or area in this document.")
    wanted = [here[key] for key in dict.fromkeys(spots) if here[key].state is not state]
    for spot in wanted:
        set_spot(spot, state, person, clock.now(), uow)
    return len(wanted)


def check_page(
    document: str, item: str, page: int, *, person: str, uow: UnitOfWork, clock: Clock
) -> None:
    """Record that a person confirmed a page that is handwritten or that no machine could read.

    Its unread lines that nobody has decided are thereby left to be seen.
    """
    open_review(document, uow)
    found = uow.get(Item, item)
    if found.document != document or page not in found.pages_to_check:
        raise Invalid("page-not-listed", "This page does not need to be confirmed.")
    key = check_id(item, page)
    if not uow.find(PageCheck, id=key):
        uow.add(PageCheck(key, item, document, page, person, clock.now()))
    waiting = uow.find(Spot, item=item, page=page, state=SpotState.OPEN)
    for line in (one for one in waiting if one.kind == SpotKind.UNREAD):
        uow.save(replace(line, state=SpotState.LEFT, decided_by=person, decided_at=clock.now()))


def withhold_page(region: Region, *, uow: UnitOfWork, clock: Clock) -> None:
    """Cover a whole page that waits to be confirmed, and count it as looked at; twice is once."""
    check_page(
        region.document, region.item, region.page, person=region.drawn_by, uow=uow, clock=clock
    )
    whole = replace(region, id=f"withheld.{region.item}.p{region.page}")
    if not uow.find(Region, id=whole.id):
        draw_region(whole, uow=uow)


def new_region_id() -> str:
    """An id for a box a person draws."""
    return new_id("region")


def in_open_reviews(found: Iterable[Proposal], case: str, uow: UnitOfWork) -> list[Proposal]:
    """Those of the proposals that stand in documents which are open for decisions."""
    found = list(found)
    documents = {proposal.document for proposal in found}
    usable = {
        item.id
        for review in uow.find(Review, case=case, state=ReviewState.PROPOSED)
        if review.id in documents
        for item in current_items(review, uow)
    }
    return [proposal for proposal in found if proposal.item in usable]


def set_state(
    found: Iterable[Proposal], state: ProposalState, person: str, uow: UnitOfWork, clock: Clock
) -> int:
    """Decide proposals; return how many changed."""
    now, changed = clock.now(), 0
    for proposal in found:
        if proposal.state is state:
            continue
        reopened = state is ProposalState.OPEN
        uow.save(
            replace(
                proposal,
                label=forget_answer(proposal.label),
                state=state,
                decided_by="" if reopened else person,
                decided_at=None if reopened else now,
            )
        )
        changed += 1
    return changed
