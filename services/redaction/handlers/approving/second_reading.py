"""Where a document stands with its second reader: recipients, their copies, and the last look."""

import hashlib
from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import NamedTuple

from services.redaction.domain.passages.selection_records import SelectionState
from services.redaction.domain.passages.selections import EVERYTHING, SHOWN, parse_choices
from services.redaction.domain.recipients.choices import RecipientChoice
from services.redaction.domain.records import (
    Edition,
    EditionState,
    Item,
    ProposalState,
    Region,
    Review,
    ReviewState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.records import Holder, Look
from services.redaction.domain.withholding.changes import (
    WithheldPlace,
    list_losers,
    name_readers,
    subtract_passages,
    write_losers,
)
from services.redaction.domain.withholding.withheld import EVERY_RELATIVE
from services.redaction.handlers.approving.approved_selections import load_selections
from services.redaction.handlers.documents.recipients.choices import CaseRecipients, list_chosen
from services.redaction.handlers.documents.recipients.relatives import list_relatives
from services.redaction.handlers.documents.reviews import (
    current_items,
    current_proposals,
    find_typed_titles,
)
from services.redaction.handlers.documents.second_reading.decision_hashes import is_for_requester
from services.redaction.handlers.documents.withheld_passages import passages_of
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork

_LIVE = frozenset({EditionState.APPROVED, EditionState.PROVED})
_CLOSED = frozenset({ReviewState.WITHDRAWN, ReviewState.SUPERSEDED})

_FULL_LOOK = "look||0|0|2"
"""Marks a look that also has who loses each passage, what is chosen, and which files are held."""
_WITHHOLDINGS = frozenset({"passage", "whole"})
_CHOICES = frozenset({"selection", "chosen"})
_LISTED_IF_ADDED = frozenset({"words", "box", "title", "register", "not-given"})
_LISTED_IF_GONE = frozenset({"words", "box", "title", "held"})
_PROFESSIONALS = (str(AudienceKind.REVIEWER), str(AudienceKind.PARTNER), str(AudienceKind.PANEL))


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
    ``register``, ``not-given`` (``detail`` is a recipient who was taken off the document),
    ``left-out`` (of the passages chosen for the relative in ``detail``) or ``held`` (a file).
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
    review: Review,
    now: tuple[str, ...],
    person: str,
    *,
    uow: UnitOfWork,
    clock: Clock,
    register: Register | None = None,
) -> list[Change] | None:
    """Note what a second reader is shown, and say how it differs from their look before.

    None at their first look. A look lasts until the document changes or is sent on again, so
    loading the page again gives the same answer. She is shown nothing of a file that is held
    back, so what she last saw of it is kept, to be compared if the file is released.
    """
    key = f"{review.id}.{review.version}.{hashlib.sha256(person.encode()).hexdigest()[:16]}"
    known = uow.find(Look, id=key)
    last_seen = known[0].seen if known else ()
    items = current_items(review, uow)
    held_back = {item.id for item in items if item.state == "quarantined"}

    lines = [line for line in now if _get_kind(line) not in _WITHHOLDINGS]
    lines += _describe_withholdings(review, items, register, uow)
    lines += _describe_selections(review, last_seen, uow)
    shown = _keep_held_back([*lines, _FULL_LOOK], last_seen, held_back)
    seen = tuple(sorted({*shown, *(f"held|{item}|0|0|" for item in held_back)}))

    look = Look(key, review.id, review.case, person, seen, (), clock.now())
    if not known:
        uow.add(look)
        return None
    if _FULL_LOOK in last_seen:
        # A file that is newly held changes nothing that she was reading. A released one does.
        is_same = set(shown) <= set(last_seen) <= set(seen)
    else:
        is_same = set(_keep_held_back(now, last_seen, held_back)) == set(last_seen)
    if is_same and known[0].looked_at >= (review.submitted_at or clock.now()):
        look = replace(known[0], seen=seen)
    else:
        look = replace(look, before=last_seen, revision=known[0].revision)
    if look != known[0]:
        uow.save(look)
    if not look.before:
        return None
    return _compare_looks(look, held_back, _list_readers(review, look, uow))


# --- what a look keeps ----------------------------------------------------------------------------
def _describe_withholdings(
    review: Review, items: Sequence[Item], register: Register | None, uow: UnitOfWork
) -> list[str]:
    """Return a line for each passage, with who loses it and not only whom it names."""
    relatives = list_relatives(review.case, uow)
    files = [item for item in items if item.state == "read"]
    requesters = [
        relative for relative in relatives if files and is_for_requester(files[0], relative, uow)
    ]
    lines = []
    for passage in passages_of(review, uow):
        kind = "whole" if passage.whole else "passage"
        losers = write_losers(passage, relatives, requesters, register)
        lines.append(f"{kind}|{passage.item}|{passage.start}|{passage.end}|{losers}")
    return lines


def _describe_selections(review: Review, last_seen: Sequence[str], uow: UnitOfWork) -> list[str]:
    """Return a line for each relative for whom officers chose, and for each range that he gets."""
    relatives = map(Audience.parse, list_relatives(review.case, uow))
    lines = []
    for relative, selection in load_selections(review, relatives, uow).items():
        if selection.state is SelectionState.CHOOSING:
            # It is not hers to read yet, so what she last saw of it is kept.
            for line in last_seen:
                decision = _change(line, added=True)
                if decision.kind in _CHOICES and decision.detail == str(relative):
                    lines.append(line)
        elif selection.officers:
            lines.append(f"selection||0|0|{relative}")
            lines += [
                f"chosen|{choice.item}|{choice.start}|{choice.end}|{relative}"
                for choice in parse_choices(selection.choices)
                if choice.verdict == SHOWN
            ]
    return lines


def _keep_held_back(
    lines: Sequence[str], last_seen: Sequence[str], held_back: Collection[str]
) -> list[str]:
    """Return the lines, with those of the last look in place of any about held files."""
    shown = [line for line in lines if not _is_within(line, held_back)]
    return shown + [line for line in last_seen if _is_within(line, held_back)]


def _is_within(line: str, files: Collection[str]) -> bool:
    """Return whether a decision is about one of these files, and not the whole document."""
    decision = _change(line, added=True)
    return decision.kind != "whole" and decision.item in files


def _get_kind(line: str) -> str:
    return line.partition("|")[0]


def _change(line: str, *, added: bool) -> Change:
    kind, item, start, end, detail = line.split("|", 4)
    return Change(kind, item, int(start), int(end), detail, added)


# --- how two looks differ -------------------------------------------------------------------------
def _list_readers(review: Review, look: Look, uow: UnitOfWork) -> list[str]:
    """Return those whom a change may concern. The public is one only if somebody chose it."""
    others = {EVERY_RELATIVE, *list_relatives(review.case, uow), *list_chosen(review, uow)}
    for line in (*look.before, *look.seen):
        if _get_kind(line) in _WITHHOLDINGS:
            audiences = _change(line, added=True).detail.partition(";")[0]
            others.update(audiences.split(","))
    return [*_PROFESSIONALS, *sorted(others.difference(_PROFESSIONALS))]


def _compare_looks(look: Look, held_back: Collection[str], readers: Sequence[str]) -> list[Change]:
    """Return the changes. Released files come first, and a relative's many passages last."""
    before = [_change(line, added=False) for line in look.before if not _is_within(line, held_back)]
    now = [_change(line, added=True) for line in look.seen if not _is_within(line, held_back)]

    changes = _compare_withholdings(before, now, readers)
    seen = set(look.seen)
    for line in seen.symmetric_difference(look.before):
        change = _change(line, added=line in seen)
        kinds = _LISTED_IF_ADDED if change.added else _LISTED_IF_GONE
        if change.kind in kinds and not _is_within(line, held_back):
            changes.append(change)
    # A look of 0.6.0 does not say what was chosen then, so nothing can be called new.
    if _FULL_LOOK in look.before:
        changes += _compare_selections(before, now, readers)

    def rank(change: Change) -> tuple[object, ...]:
        group = {"held": 0, "left-out": 2}.get(change.kind, 1)
        return group, change.added, change.item, change.start, change.kind, change.detail

    return sorted(changes, key=rank)


def _compare_withholdings(
    before: Sequence[Change], now: Sequence[Change], readers: Sequence[str]
) -> list[Change]:
    """Return who has lost or regained which words, whichever decision takes them.

    If a passage was only made longer, or gave way to a wider decision, nothing in it is "no longer
    withheld".
    """
    lost_all_before, lose_all = _list_losing_all(before, readers), _list_losing_all(now, readers)
    changes = [
        Change("whole", "", 0, 0, name_readers(lost_all_before - lose_all, readers), added=False),
        Change("whole", "", 0, 0, name_readers(lose_all - lost_all_before, readers), added=True),
    ]
    others = [reader for reader in readers if reader not in lose_all]
    withheld_before, withheld = _list_passages(before, others), _list_passages(now, others)
    unchosen = _list_unchosen(now, {passage.item for passage in withheld_before})
    regained = subtract_passages(withheld_before, [*withheld, *unchosen])
    lost = subtract_passages(withheld, withheld_before)
    for pieces, added in ((regained, False), (lost, True)):
        for item, start, end, audiences in pieces:
            detail = name_readers(audiences, readers)
            changes.append(Change("passage", item, start, end, detail, added))
    return [change for change in dict.fromkeys(changes) if change.detail]


def _compare_selections(
    before: Sequence[Change], now: Sequence[Change], readers: Sequence[str]
) -> list[Change]:
    """Return what is newly chosen for a relative, or left out, unless it is withheld from him."""
    chosen_before, chosen = _list_chosen(before), _list_chosen(now)
    withheld, lose_all = _list_passages(now, readers), _list_losing_all(now, readers)
    given = subtract_passages(chosen, [*chosen_before, *withheld])
    taken = subtract_passages(chosen_before, [*chosen, *withheld])
    changes = []
    for pieces, is_left_out in ((given, False), (taken, True)):
        for item, start, end, (relative,) in pieces:
            if relative not in lose_all:
                changes.append(Change("left-out", item, start, end, relative, is_left_out))
    return changes


def _list_losing_all(decisions: Sequence[Change], readers: Sequence[str]) -> set[str]:
    losers: set[str] = set()
    for decision in decisions:
        if decision.kind == "whole":
            losers.update(list_losers(decision.detail, readers))
    return losers


def _list_passages(decisions: Sequence[Change], readers: Sequence[str]) -> list[WithheldPlace]:
    passages = []
    for decision in decisions:
        if decision.kind == "passage":
            losers = list_losers(decision.detail, readers)
            passages.append(WithheldPlace(decision.item, decision.start, decision.end, losers))
    return passages


def _list_chosen(decisions: Sequence[Change]) -> list[WithheldPlace]:
    return [
        WithheldPlace(decision.item, decision.start, decision.end, (decision.detail,))
        for decision in decisions
        if decision.kind == "chosen"
    ]


def _list_unchosen(decisions: Sequence[Change], files: Collection[str]) -> list[WithheldPlace]:
    """Return what officers did not choose of these files. The public does not get it either."""
    everything = []
    for decision in decisions:
        if decision.kind == "selection":
            everything += [WithheldPlace(item, *EVERYTHING, (decision.detail,)) for item in files]
    return [
        place._replace(audiences=(*place.audiences, str(AudienceKind.PUBLIC)))
        for place in subtract_passages(everything, _list_chosen(decisions))
    ]
