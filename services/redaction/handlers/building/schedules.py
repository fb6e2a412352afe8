"""The documents for a subject access or freedom of information request, and their schedule.

No document is opened, so this works after the sources are destroyed. Reasons for withholding stay
in this service: the schedule says in which ways each copy differs, and no more than it shows.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from services.redaction.domain.passages.selection_records import Selection
from services.redaction.domain.passages.selections import parse_choices
from services.redaction.domain.records import (
    UNDER_REVIEW,
    Edition,
    EditionState,
    Review,
    ReviewState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.withholding.withheld import concerns, is_asked_afresh
from services.redaction.handlers.approving.passages.choosing import REASONS_TO_LEAVE_OUT
from services.redaction.handlers.approving.second_reading import Copies, find_copies
from services.redaction.handlers.building.edition_summaries import find_taken_out
from services.redaction.handlers.documents.papers.authorship import addressee_of
from services.redaction.handlers.documents.papers.own_papers import is_paper
from services.redaction.handlers.documents.recipients.choices import CaseRecipients
from services.redaction.handlers.documents.recipients.requesters import is_requester
from services.redaction.handlers.documents.reviews import current_items, current_proposals
from services.redaction.handlers.documents.second_reading.decision_hashes import is_requesters_copy
from services.redaction.handlers.documents.selections import find_selection
from services.redaction.handlers.documents.withheld_passages import passages_of
from shared.domain.copies.audience import Audience
from shared.domain.copies.taken_out import TakenOut
from shared.domain.document_names import REQUEST_ANSWER
from shared.ports.unit_of_work import UnitOfWork
from shared.web.titles import titles_of


@dataclass(frozen=True, slots=True)
class ScheduleRow:
    """One document as a requester would get it.

    ``editions`` is empty until all of it is approved and proved for them. ``reasons`` counts the
    passages withheld from them. ``unread`` says that some file in it could not be searched.
    ``taken_out`` has the ways in which those editions differ from the original, none if they give
    nothing of it. ``blurred`` says that a requester's were made for them as a relative.
    """

    review: Review
    mentions: int
    unread: bool
    reasons: Counter[str]
    wholly_withheld: bool
    editions: tuple[str, ...]
    taken_out: tuple[str, ...] = ()
    blurred: bool = False
    is_chosen: bool = False
    left_out_for: tuple[str, ...] = ()
    """Why officers left passages out. Counting those would need the document to be opened."""
    takes_choices: bool = False
    """Whether it is a record in which an officer can choose passages for them now."""


def list_rows(
    case: str, audience: Audience, register: Register, uow: UnitOfWork
) -> list[ScheduleRow]:
    """Every document in force but answers to requests; first those that mention the person.

    Whether it was chosen for them leaves none out.
    """
    states = (*UNDER_REVIEW, ReviewState.WAITING, ReviewState.QUARANTINED)
    reviews = uow.find(Review, case=case, state=states, order_by="number")
    titles = titles_of([one.id for one in reviews], uow)
    copies = find_copies(reviews, CaseRecipients(case, uow), uow)
    rows = [
        _make_row(one, copies[one.id], audience, register, uow)
        for one in reviews
        if titles[one.id].purpose != REQUEST_ANSWER
    ]
    return sorted(rows, key=lambda one: not one.mentions)


def _make_row(
    review: Review, copies: Copies, audience: Audience, register: Register, uow: UnitOfWork
) -> ScheduleRow:
    marks = current_proposals(review, uow) if audience.label else []
    for_request = is_requester(review.case, audience, uow)
    passages = [
        passage
        for passage in passages_of(review, uow)
        if concerns(passage, audience, register) and not (for_request and is_asked_afresh(passage))
    ]
    reasons = Counter(passage.reason for passage in passages)
    files = current_items(review, uow)
    is_open = review.state in UNDER_REVIEW and any(file.state == "read" for file in files)
    released = str(audience) in copies.released
    editions = uow.find(
        Edition,
        document=review.id,
        audience=str(audience),
        state=EditionState.PROVED,
        order_by="item",
    )
    editions = editions if released else []
    each = [find_taken_out(one, register, uow) for one in editions]
    nothing_given = bool(each) and all(TakenOut.FILES in one for one in each)
    ways = {way for one in each for way in one}
    if editions and any(one.state == "quarantined" for one in files):
        ways.add(TakenOut.FILES)
    return ScheduleRow(
        review,
        mentions=sum(
            audience.label in ((one.entry,) if one.entry else one.candidates) for one in marks
        ),
        unread=not files or any(one.state == "quarantined" for one in files),
        reasons=reasons,
        wholly_withheld=nothing_given or any(one.whole for one in passages),
        editions=tuple(one.id for one in editions),
        taken_out=() if nothing_given else tuple(str(way) for way in TakenOut if way in ways),
        blurred=for_request
        and not addressee_of(review.id, uow)
        and not all(is_requesters_copy(one, uow) for one in editions),
        is_chosen=str(audience) in copies.wanted,
        left_out_for=_list_reasons_left_out(review, audience, uow, for_request=for_request),
        takes_choices=bool(audience.label) and is_open and not is_paper(review, uow),
    )


def _list_reasons_left_out(
    review: Review, audience: Audience, uow: UnitOfWork, *, for_request: bool
) -> tuple[str, ...]:
    """Return why passages of a record are left out of a copy. A secret counts as withheld."""
    if audience.label:
        own = find_selection(review, audience, uow, for_request=for_request)
        selections = [own] if own else []
    else:
        # What is left out for any relative stays out of the public's copy.
        selections = uow.find(Selection, document=review.id, version=review.version)
    verdicts = {
        choice.verdict for selection in selections for choice in parse_choices(selection.choices)
    }
    return tuple(reason for reason in REASONS_TO_LEAVE_OUT if reason in verdicts)


def send_schedule(
    case: str,
    request: str,
    audience: Audience,
    given: Sequence[ScheduleRow],
    left_out: Sequence[ScheduleRow],
    *,
    person: str,
    uow: UnitOfWork,
) -> None:
    """Tell intake which copies answer a request, and which documents the manager must know of."""
    body = {
        "request": request,
        "audience": str(audience),
        "person": person,
        "editions": [edition for one in given for edition in one.editions],
        "partly_withheld": [one.review.id for one in given if one.taken_out or one.wholly_withheld],
        "wholly_withheld": [one.review.id for one in given if one.wholly_withheld],
        "left_out": [one.review.id for one in left_out],
        "taken_out": [f"{one.review.id}.{way}" for one in given for way in one.taken_out],
    }
    uow.emit("schedule.listed", case=case, aggregate=f"{request}.schedule", body=body)
