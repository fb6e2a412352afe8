"""Where a document stands with its second reader: recipients, their copies, and the last look."""

from __future__ import annotations

import hashlib
from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import NamedTuple

from services.redaction.domain._passage_changes import WithheldPlace, subtract_passages
from services.redaction.domain.recipients import RecipientChoice
from services.redaction.domain.records import (
    Edition,
    EditionState,
    Item,
    ProposalState,
    Region,
    Review,
    ReviewState,
)
from services.redaction.domain.second_reading import Holder, Look
from services.redaction.handlers.approving.recipients import CaseRecipients
from services.redaction.handlers.documents.reviews import (
    current_items,
    current_proposals,
    find_typed_titles,
)
from services.redaction.handlers.documents.withheld_passages import passages_of
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork

_LIVE = frozenset({EditionState.APPROVED, EditionState.PROVED})
_CLOSED = frozenset({ReviewState.WITHDRAWN, ReviewState.SUPERSEDED})


@dataclass(frozen=True, slots=True)
class Copies:
    """The recipients who are chosen for a document, ``wanted``, and what became of their copies.

    ``earlier`` hold a copy that was approved before the document was last sent on. ``made_for``
    are all for whom this version was ever approved.
    """

    wanted: tuple[str, ...] = ()
    released: tuple[str, ...] = ()
    being_made: tuple[str, ...] = ()
    earlier: tuple[str, ...] = ()
    made_for: tuple[str, ...] = ()

    @property
    def missing(self) -> tuple[str, ...]:
        """Those who get nothing new until a second reader approves it for them."""
        return tuple(one for one in self.wanted if one not in self.released + self.being_made)

    @property
    def approved(self) -> bool:
        """Whether nothing is left for the second reader to do."""
        return bool(self.wanted) and not self.missing


def copies_of(review: Review, uow: UnitOfWork) -> Copies:
    """``find_copies`` of one document."""
    recipients = CaseRecipients(review.case, uow, document=review.id)
    return find_copies([review], recipients, uow)[review.id]


def find_copies(
    reviews: Sequence[Review], recipients: CaseRecipients, uow: UnitOfWork
) -> dict[str, Copies]:
    """By document, of the version under review. One that is withdrawn or replaced has none."""
    ids = [one.id for one in reviews]
    files: dict[tuple[str, int], set[str]] = defaultdict(set)
    for key, version, item in uow.tally(
        Item, ("document", "version", "id"), document=ids, state="read"
    ):
        files[key, version].add(item)
    editions = defaultdict(list)
    for key, version, *row in uow.tally(
        Edition, ("document", "version", *_Made._fields), document=ids
    ):
        editions[key, version].append(_Made(*row))
    return {
        one.id: Copies()
        if one.state in _CLOSED
        else _sort_copies(
            one, files[one.id, one.version], editions[one.id, one.version], recipients
        )
        for one in reviews
    }


class _Made(NamedTuple):
    audience: str
    item: str
    state: EditionState
    approved_at: datetime


def _sort_copies(
    review: Review, files: set[str], editions: Sequence[_Made], recipients: CaseRecipients
) -> Copies:
    """For an approval of release 0.1.0, its editions say for whom and whether it stands."""
    made_for, sent_on = {one.audience for one in editions}, review.submitted_at
    stands = sent_on is not None and any(one.approved_at >= sent_on for one in editions)
    approved = made_for
    if approval := recipients.approvals.get(review.id):
        approved, stands = made_for & {*approval.audiences}, approval.stands and sent_on is not None

    def whole(states: frozenset[EditionState]) -> set[str]:
        have = {(one.audience, one.item) for one in editions if one.state in states}
        return {whom for whom in approved if stands and all((whom, one) in have for one in files)}

    released, live = whole(frozenset({EditionState.PROVED})), whole(_LIVE)
    held = {one.audience for one in editions if one.state is EditionState.PROVED}
    groups = (released, live - released, held - live, made_for)
    return Copies(recipients.list_chosen(review), *(tuple(sorted(one)) for one in groups))


def take(review: Review, person: str, uow: UnitOfWork) -> None:
    """Note who has opened a document to work on it."""
    holder = Holder(review.id, review.case, person, str(review.state))
    known = uow.find(Holder, id=review.id)
    if not known:
        uow.add(holder)
    elif known[0] != holder:
        uow.save(holder)


@dataclass(frozen=True, slots=True)
class Change:
    """A decision that is there now and was not at the last look, or (not ``added``) the reverse.

    ``kind`` is ``words``, ``passage``, ``whole``, ``box`` (``start`` is its page), ``title``,
    ``register`` or ``not-given`` (``detail`` is a recipient who was taken off the document).
    """

    kind: str
    item: str
    start: int
    end: int
    detail: str
    added: bool


def decisions_of(review: Review, uow: UnitOfWork) -> tuple[str, ...]:
    """All that shapes the copies or bars one, a line each: kind, item, start, end and detail."""
    items = tuple(item.id for item in current_items(review, uow))
    lines = [f"register||0|0|{review.register_version}"]
    lines += [
        f"words|{one.item}|{one.start}|{one.end}|{one.label}"
        + ", for everybody" * bool(one.from_all)
        for one in current_proposals(review, uow)
        if one.state is ProposalState.ACCEPTED
    ]
    lines += [
        f"box|{one.item}|{one.page}|0|{one.x0:.0f},{one.y0:.0f},{one.x1:.0f},{one.y1:.0f}"
        + (f",{one.entry}" if one.entry else "")
        for one in uow.find(Region, item=items)
    ]
    lines += [
        f"{'whole' if one.whole else 'passage'}|{one.item}|{one.start}|{one.end}|"
        + ",".join(one.audiences)
        for one in passages_of(review, uow)
    ]
    lines += [f"title|{one.id}|0|0|{one.digest}" for one in find_typed_titles(review, uow)]
    for choice in uow.find(RecipientChoice, id=review.id):
        lines += [f"not-given||0|0|{one}" for one in choice.not_given]
    return tuple(sorted(lines))


def digest_of(decisions: Sequence[str]) -> str:
    """What a form carries, so that nobody approves other decisions than they were shown."""
    return hashlib.sha256("\n".join(decisions).encode()).hexdigest()


def look_again(
    review: Review, now: tuple[str, ...], person: str, *, uow: UnitOfWork, clock: Clock
) -> list[Change] | None:
    """Note what a second reader is shown, and say how it differs from their look before.

    None at their first look. A look lasts until the document changes or is sent on again, so
    loading the page again gives the same answer. She is shown nothing of a file that is held
    back, so what she last saw of it is kept, to be compared if the file is released.
    """
    key = f"{review.id}.{review.version}.{hashlib.sha256(person.encode()).hexdigest()[:16]}"
    known = uow.find(Look, id=key)
    held_back = {item.id for item in current_items(review, uow) if item.state == "quarantined"}
    shown = [line for line in now if not _is_within(line, held_back)]
    shown += [line for last in known for line in last.seen if _is_within(line, held_back)]
    look = Look(key, review.id, review.case, person, tuple(sorted(shown)), (), clock.now())
    if not known:
        uow.add(look)
    elif known[0].seen != look.seen or known[0].looked_at < (review.submitted_at or clock.now()):
        look = replace(look, before=known[0].seen, revision=known[0].revision)
        uow.save(look)
    else:
        look = known[0]
    if not look.before:
        return None
    seen = {line for line in look.seen if not _is_within(line, held_back)}
    before = {line for line in look.before if not _is_within(line, held_back)}
    changes = _list_changes(before, seen, added=False) + _list_changes(seen, before, added=True)
    kept = [one for one in changes if one.added or one.kind not in {"register", "not-given"}]
    return sorted(kept, key=lambda one: (one.added, one.item, one.start, one.kind))


def _is_within(line: str, files: Collection[str]) -> bool:
    """Return whether a decision is about one of these files, and not the whole document."""
    decision = _change(line, added=True)
    return decision.kind != "whole" and decision.item in files


def _list_changes(lines: set[str], others: set[str], *, added: bool) -> list[Change]:
    """Return the decisions of ``lines`` that ``others`` lack.

    Passages are compared by their words and audiences. If one was only made longer, nothing in
    it is "no longer withheld".
    """
    differing = lines - others
    decisions = [_change(line, added=added) for line in differing]
    changes = [decision for decision in decisions if decision.kind != "passage"]
    pieces = subtract_passages(_list_passages(differing), _list_passages(others))
    for item, start, end, audiences in pieces:
        changes.append(Change("passage", item, start, end, ",".join(audiences), added))
    return changes


def _list_passages(lines: set[str]) -> list[WithheldPlace]:
    passages = []
    for line in sorted(lines):
        decision = _change(line, added=True)
        if decision.kind == "passage":
            audiences = tuple(decision.detail.split(","))
            passages.append(WithheldPlace(decision.item, decision.start, decision.end, audiences))
    return passages


def _change(line: str, *, added: bool) -> Change:
    kind, item, start, end, detail = line.split("|", 4)
    return Change(kind, item, int(start), int(end), detail, added)
