"""Works out what becomes of each mark, box, picture and withheld passage of a file.

The answers come from the plans that the copies are built from, for everybody whom the case can
give a copy. A relative is taken to have been given the passage.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.copies.boxes import place_boxes
from services.redaction.domain.copies.comparison import under_boxes
from services.redaction.domain.marks.looks import (
    AS_WRITTEN,
    LATER_RELATIVE,
    CopyText,
    Look,
    Outcome,
    Sight,
    describe_area,
    describe_words,
    leave_open,
)
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
    Region,
    Review,
    Spot,
    SpotState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import Passage, is_everything
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.approving.copies.edition_plans import FilePlans
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.papers.authorship import addressee_of
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from services.redaction.handlers.documents.recipients.choices import PROFESSIONALS
from services.redaction.handlers.documents.recipients.relatives import list_invited
from services.redaction.handlers.documents.recipients.requesters import list_requesters
from services.redaction.handlers.documents.withheld_passages import passages_of
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault

Outcomes = dict[str, dict[str, Outcome]]
"""By a thing's id, its outcome in each state for which that is known."""
ALWAYS = "always"
"""Stands for the state of a box or a withheld passage, which has none."""
_THINGS_KEPT = 80_000


def make_outcome_cache() -> Cache[Outcomes]:
    """Return room for the outcomes of the files that people are working on."""
    return Cache(None, 15 * MINUTE, _THINGS_KEPT, lambda outcomes: len(outcomes) + 1)


def list_possible_recipients(review: Review, register: Register, uow: UnitOfWork) -> list[Audience]:
    """Return everybody who can come to get a copy, whether or not they are chosen yet.

    The public is among them, because a request for information can come at any time.
    """
    if addressee := addressee_of(review.id, uow):
        return [Audience.parse(addressee)]
    added = list_invited(review.case, uow) | list_requesters(review.case, uow)
    relatives = {audience for audience in added if register.entry(audience.label)}
    relatives.update(map(Audience.parse, register.relatives))
    professionals = map(Audience.parse, PROFESSIONALS)
    return [*professionals, *sorted(relatives), LATER_RELATIVE, Audience(AudienceKind.PUBLIC)]


@dataclass(frozen=True, slots=True)
class _Copy:
    """What one recipient would get of a file."""

    text: CopyText
    withheld: Sequence[Replacement]
    boxes: Mapping[str, Region]
    """The boxes that cover for this recipient, by id."""

    def see_area(self, box: Region | None) -> Sight:
        """Return what the recipient gets of an area that this box covers, or that none does."""
        if is_everything(self.withheld):
            return Sight(has_words=False, instead=self.withheld[0].text)
        if box is None:
            return AS_WRITTEN
        return Sight(has_words=False, instead=f"[{box.label}]" if box.label else "")


def find_outcomes(
    item: Item,
    reading: Reading,
    register: Register,
    units: UnitOfWorkFactory,
    vault: Vault,
    actor: Actor,
) -> Outcomes:
    """Return the outcomes of everything that lies on one file."""
    plans = FilePlans(item, reading, units, vault, actor, register)
    with units() as uow:
        review = uow.get(Review, item.document)
        recipients = list_possible_recipients(review, register, uow)
        record = uow.get(CaseRegister, item.case)
        is_record = not is_paper_file(item, uow)
        boxes, spots = uow.find(Region, item=item.id), uow.find(Spot, item=item.id)
        passages = [passage for passage in passages_of(review, uow) if passage.item == item.id]
    labels = open_labels(record, vault).assigned

    def plan_copies(marks: Sequence[Proposal]) -> dict[Audience, _Copy]:
        # Labels that only a supposed decision needs are not stored.
        labeller = Labeller(labels)
        return {
            audience: _plan_copy(reading, plans.plan_words(audience, marks), marks, boxes, labeller)
            for audience in recipients
        }

    copies = plan_copies(plans.marks)
    outcomes: Outcomes = {mark.id: {} for mark in plans.marks}
    _add_marks(outcomes, plans.marks, copies, is_record=is_record)
    # The opposite of each decision, so that the page can show it before it is saved.
    reversed_marks = _reverse_decisions(plans.marks)
    for state in (ProposalState.ACCEPTED, ProposalState.REJECTED):
        if supposed := [mark for mark in reversed_marks if mark.state is state]:
            _add_marks(outcomes, supposed, plan_copies(supposed), is_record=is_record)

    for box in boxes:
        sights = {whom: copy.see_area(copy.boxes.get(box.id)) for whom, copy in copies.items()}
        outcomes[box.id] = {ALWAYS: describe_area(sights)}
    for spot in spots:
        outcomes[spot.id] = _describe_spot(copies)
    for passage in passages:
        sights = _see_passage(passage, reading.text, copies)
        outcome = describe_words(sights, is_record=is_record, whole="it, apart from its redactions")
        outcomes[passage.id] = {ALWAYS: outcome}
    return outcomes


def _plan_copy(
    reading: Reading,
    wanted: pipeline.Wanted,
    marks: Sequence[Proposal],
    boxes: Sequence[Region],
    labeller: Labeller,
) -> _Copy:
    written = pipeline.written(reading, wanted, labeller)
    covering: list[Region] = []
    if boxes:
        covering, _ = place_boxes(
            boxes, marks, reading, wanted.spans, wanted.audience, wanted.register, labeller
        )
        written = under_boxes(reading, written, covering)
    return _Copy(
        CopyText(reading.text, written), wanted.withheld, {box.id: box for box in covering}
    )


def _add_marks(
    outcomes: Outcomes,
    marks: Iterable[Proposal],
    copies: Mapping[Audience, _Copy],
    *,
    is_record: bool,
) -> None:
    """Note what these copies make of each mark, under the state that it has in them."""

    @cache
    def describe(sights: tuple[Sight, ...]) -> tuple[Outcome, Outcome]:
        decided = describe_words(dict(zip(copies, sights, strict=True)), is_record=is_record)
        return decided, leave_open(decided)

    for mark in marks:
        sights = tuple(copy.text.see(mark.start, mark.end) for copy in copies.values())
        decided, undecided = describe(sights)
        if mark.state is ProposalState.REJECTED:
            outcomes[mark.id][ProposalState.REJECTED] = decided
        else:
            outcomes[mark.id] |= {ProposalState.ACCEPTED: decided, ProposalState.OPEN: undecided}


def _reverse_decisions(marks: Sequence[Proposal]) -> list[Proposal]:
    """Return the marks that touch no other, with the kept ones redacted and the rest kept.

    What becomes of marks that overlap depends on all their decisions, so it is not foretold.
    """
    ordered = sorted(marks, key=lambda mark: mark.start)
    reversed_marks, reached = [], 0
    for index, mark in enumerate(ordered):
        touches_next = index + 1 < len(ordered) and ordered[index + 1].start < mark.end
        if reached <= mark.start and not touches_next:
            is_kept = mark.state is ProposalState.REJECTED
            state = ProposalState.ACCEPTED if is_kept else ProposalState.REJECTED
            reversed_marks.append(replace(mark, state=state))
        reached = max(reached, mark.end)
    return reversed_marks


def _describe_spot(copies: Mapping[Audience, _Copy]) -> dict[str, Outcome]:
    return {
        SpotState.OPEN: Outcome(Look.OPEN, "If you cover it, nobody sees it."),
        SpotState.COVERED: Outcome(Look.HIDDEN, "Nobody sees what is here."),
        SpotState.LEFT: describe_area({whom: copy.see_area(None) for whom, copy in copies.items()}),
    }


def _see_passage(
    passage: Passage, text: str, copies: Mapping[Audience, _Copy]
) -> dict[Audience, Sight]:
    """Return who gets the passage at all. The marks inside it have their own outcomes."""
    start, end = (0, len(text)) if passage.takes_file else (passage.start, passage.end)
    sights = {}
    for audience, copy in copies.items():
        if is_everything(copy.withheld):
            sights[audience] = copy.see_area(None)
            continue
        sight = CopyText(text, copy.withheld).see(start, end)
        sights[audience] = AS_WRITTEN if sight.has_words else sight
    return sights
