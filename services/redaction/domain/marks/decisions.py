"""The rules of decisions: what carries forward, what is still open, who may approve.

In order: a document is read, spans are proposed, a redaction officer decides every one and submits,
another person approves for named audiences, and only then is an edition built. A decision belongs
to content, not to a version: the same words in the same surroundings keep it. Nobody approves what
they decided or submitted. This module does no I/O.
"""

import hashlib
import hmac
import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Protocol

from services.redaction.domain.dates.birth_dates import (
    AFTER_A_NAME,
    BIRTH,
    CONFIRMED,
    QUESTIONS,
    SAME_DAY,
    UNCLEAR,
    forget_answer,
    is_confirmed,
)
from services.redaction.domain.detection.overlap import DETAILS, PEOPLE
from services.redaction.domain.marks.term_records import FOR_CASE
from services.redaction.domain.recipients.policy import READ_AS_WRITTEN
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
from services.redaction.domain.spans import (
    BY_HAND,
    BY_SENDER,
    BY_VERIFIER,
    SPREAD,
    Category,
    Reason,
    Span,
)
from shared.contracts.envelope import canonical
from shared.domain.errors import Conflict, Refused

CERTAIN = 0.9
"""The confidence from which a match of the register starts as taken out."""
BY_RULES = frozenset({Category.DATE, Category.AGE})
"""The policy writes these differently for each audience, and a review needs them."""
_DOUBT_BELOW, _WEAK_BELOW = 0.6, 0.45
_AROUND = 40
_SPACE = re.compile(r"\s+")


class _Finding(Protocol):
    """What a proposal has in common with the key by which equal proposals are counted."""

    @property
    def category(self) -> str: ...
    @property
    def detector(self) -> str: ...
    @property
    def confidence(self) -> float: ...


def _plain(value: str) -> str:
    return _SPACE.sub(" ", value).strip().casefold()


def fingerprint(salt: bytes, value: str) -> str:
    """A keyed hash of a value: equal for equal values of the case, meaningless without the key."""
    return hmac.new(salt, b"value\0" + _plain(value).encode(), hashlib.sha256).hexdigest()


def anchor(salt: bytes, text: str, start: int, end: int) -> str:
    """A keyed hash of a value and its surroundings, to find the same mention in a new version."""
    parts = (text[max(0, start - _AROUND) : start], text[start:end], text[end : end + _AROUND])
    around = "\0".join(_plain(part) for part in parts)
    return hmac.new(salt, b"anchor\0" + around.encode(), hashlib.sha256).hexdigest()


def proposal_id(item: str, span: Span) -> str:
    """The same span of the same item always has the same id, so that proposing twice is once."""
    text = f"{item}|{span.start}|{span.end}|{span.category}"
    return "prop-" + hashlib.sha256(text.encode()).hexdigest()[:32]


def proposed(item: Item, text: str, spans: Iterable[Span], salt: bytes) -> list[Proposal]:
    """Open proposals, one per span."""
    return [
        Proposal(
            id=proposal_id(item.id, span),
            item=item.id,
            document=item.document,
            case=item.case,
            start=span.start,
            end=span.end,
            category=str(span.category),
            label=span.label,
            entry=span.entry,
            reason=str(span.reason),
            detector=span.detector,
            confidence=span.confidence,
            fingerprint=fingerprint(salt, text[span.start : span.end]),
            anchor=anchor(salt, text, span.start, span.end),
            state=ProposalState.OPEN,
            decided_by="",
            decided_at=None,
        )
        for span in spans
    ]


def by_hand(
    item: Item,
    text: str,
    places: Iterable[tuple[int, int]],
    category: Category,
    label: str,
    salt: bytes,
) -> list[Proposal]:
    """Open proposals for places that a person chose."""
    direct = Reason.DIRECT_ID
    spans = [Span(*place, category, label, direct, BY_HAND, 1.0, label) for place in places]
    return proposed(item, text, spans, salt)


def relabelled(proposal: Proposal, label: str, person: str, at: datetime) -> Proposal:
    """Taken out under a person's label, which also says whose it is.

    A match of the register keeps its confidence: that is how ``_overrules`` knows it.
    """
    matched = proposal.detector == "register" and (proposal.entry or proposal.category in PEOPLE)
    return replace(
        proposal,
        label=label,
        entry=label,
        candidates=(),
        detector=BY_HAND,
        confidence=min(proposal.confidence, 0.99) if matched or _overrules(proposal) else 1.0,
        state=ProposalState.ACCEPTED,
        decided_by=person,
        decided_at=at,
    )


def _overrules(proposal: Proposal) -> bool:
    """Whether a person said that a match of the register stands for somebody else."""
    return proposal.detector == BY_HAND and proposal.confidence < 1


def matches_register(proposal: Proposal) -> bool:
    """Whether the register or the verifier proposed it, whatever label it was given since."""
    return proposal.detector in {"register", BY_VERIFIER} or _overrules(proposal)


def in_doubt(proposal: Proposal) -> bool:
    """Whether a person should look at this mention by itself."""
    if proposal.candidates:
        return not is_identified(proposal)
    return is_unsure(proposal.detector, proposal.confidence)


def is_open_day(mark: Proposal) -> bool:
    """Return whether a mark is the undecided question about a date that equals a birth.

    No other mark can be undecided in a document that was sent on. There it only gives the date its
    row in the case's table: copies treat the date as before until that row is answered.
    """
    return mark.label == SAME_DAY and mark.state is ProposalState.OPEN


def is_identified(proposal: Proposal) -> bool:
    """Whether an officer chose one of the people whom a name fits."""
    return proposal.label in proposal.candidates


def confirm_birth(proposal: Proposal, person: str, at: datetime) -> Proposal:
    """Return an unclear date as the birth that an officer says it is, and taken out."""
    label = CONFIRMED[forget_answer(proposal.label)]
    return replace(
        proposal, label=label, state=ProposalState.ACCEPTED, decided_by=person, decided_at=at
    )


def reopen_as_doubt(proposal: Proposal, was: str) -> Proposal:
    """A name that read as ``was``, to be decided again.

    If that person is still a candidate they come first, and it keeps the time of its decision. The
    same answer is then no new decision, and the copies that have it stay.
    """
    if proposal.state is ProposalState.OPEN:
        return replace(proposal, decided_at=None)
    first = tuple(sorted(proposal.candidates, key=was.__ne__))
    since = proposal.decided_at if was in first else None
    return replace(
        proposal, candidates=first, state=ProposalState.OPEN, decided_by="", decided_at=since
    )


def is_unsure(detector: str, confidence: float) -> bool:
    """Whether a detector doubts what it proposes."""
    return detector != BY_HAND and confidence < _DOUBT_BELOW


def is_given(detector: str, entry: str) -> bool:
    """Whether a person chose a mark's words and label, in this place or in another."""
    return detector == BY_HAND or (detector in SPREAD and bool(entry))


def list_covering(marks: Iterable[tuple[int, int, str, str]]) -> list[tuple[int, int]]:
    """The ranges that need no further proposal, of marks as start, end, category and detector.

    What a sender hid may be shown, and most recipients read a trait, a relationship or an event.
    """
    return [
        (start, end)
        for start, end, category, detector in marks
        if detector == BY_HAND or (detector != BY_SENDER and category not in DETAILS)
    ]


def is_colleagues(found: Proposal | Spot, person: str) -> bool:
    """Whether somebody other than ``person`` decided this very place."""
    return found.decided_by not in {"", FOR_CASE, person}


def follows_rules(proposal: _Finding) -> bool:
    """Whether it is a date or an age, and more than a weak guess, so that nobody is asked."""
    return proposal.category in BY_RULES and proposal.confidence >= _WEAK_BELOW


def is_unasked(mark: _Finding, state: ProposalState, decided_by: str) -> bool:
    """Return whether a mark needed no decision, and was taken out when its document was sent on."""
    if state is not ProposalState.ACCEPTED or decided_by or mark.category not in READ_AS_WRITTEN:
        return False
    return mark.detector not in {"register", BY_SENDER, BY_HAND} and not follows_rules(mark)


def taken_out_if_certain(proposal: Proposal, certain: float, at: datetime) -> Proposal:
    """Accept what the sender hid, and a match of the register with this confidence, if open.

    Unless nothing can be that certain, dates and ages that follow the rules are accepted too.
    """
    sure = proposal.detector == "register" and proposal.confidence >= certain
    sure |= follows_rules(proposal) and certain <= 1
    sure |= proposal.detector == BY_SENDER
    if sure and not proposal.candidates and proposal.state is ProposalState.OPEN:
        return replace(proposal, state=ProposalState.ACCEPTED, decided_at=at)
    return proposal


def reaches(state: ProposalState, mention: Proposal) -> bool:
    """Whether a decision "everywhere" holds for a mention that the officer was not shown.

    Taking out and reopening do. Keeping leaves a match of the register alone: to keep the word
    "hope" is not to keep the child called Hope. Nor does it show what a sender hid.
    """
    spared = {"register", BY_SENDER, BY_VERIFIER}
    return state is not ProposalState.REJECTED or mention.detector not in spared


def is_overtaken(found: Proposal | Spot, seen: str | None, wanted: str, person: str) -> bool:
    """Whether a colleague decided otherwise since ``person`` saw this in the state ``seen``.

    A caller that does not say what it saw may hide more than the colleague did, but never less.
    """
    if seen is None and wanted in {ProposalState.ACCEPTED, SpotState.COVERED}:
        return False
    return is_colleagues(found, person) and found.state not in {wanted, seen}


def carry_forward(fresh: Sequence[Proposal], earlier: Sequence[Proposal]) -> list[Proposal]:
    """Give fresh proposals the decisions made on earlier ones.

    The same mention (equal anchor) keeps its decision unless it was decided both ways. Failing
    that, a value that was always decided the same way keeps that: taken out always, kept only when
    no register entry is involved, since a registered name in new surroundings needs a person's eye.
    A decision to keep, made without a register entry or for another, does not bind one with.
    """
    # "It is no birth" is said of one sentence, and is no Keep of the same words in another.
    decided = [mark for mark in earlier if mark.label not in QUESTIONS]
    by_anchor = _unanimous(decided, "anchor", ignore_open=True)
    by_value = _unanimous(decided, "fingerprint", ignore_open=False)
    answers = _unanimous(earlier, "anchor", ignore_open=True)
    overruled = {key: p for p in earlier if _overrules(p) for key in (p.id, p.anchor)}
    places = {p.id: p for p in earlier}
    alike: dict[str, list[Proposal]] = {}
    for mark in earlier:
        alike.setdefault(mark.anchor, []).append(mark)

    def carry(mark: Proposal) -> Proposal:
        if said := overruled.get(mark.id if mark.id in places else mark.anchor):
            return _as_overruled(mark, said)
        if mark.candidates:
            same = [places[mark.id]] if mark.id in places else alike.get(mark.anchor, [])
            return _carry_choice(mark, same)
        if mark.label in QUESTIONS:
            return _carry_answer(mark, answers.get(mark.anchor))
        return _with_decision(mark, by_anchor.get(mark.anchor), by_value.get(mark.fingerprint))

    return [carry(mark) for mark in fresh]


def _carry_answer(fresh: Proposal, same_mention: Proposal | None) -> Proposal:
    """An unclear date keeps only what a person said of it in the very same words."""
    if same_mention is None or not same_mention.decided_by:
        return fresh
    decided = _with_decision(fresh, same_mention, None)
    if is_confirmed(same_mention.label):
        return replace(decided, label=CONFIRMED[forget_answer(fresh.label)])
    return decided


def _as_overruled(fresh: Proposal, earlier: Proposal) -> Proposal:
    """The same mention keeps the label that a person gave it against the register."""
    said = ("label", "entry", "detector", "confidence", "state", "decided_by", "decided_at")
    return replace(fresh, candidates=(), **{name: getattr(earlier, name) for name in said})


def _carry_choice(fresh: Proposal, same: Sequence[Proposal]) -> Proposal:
    """An ambiguous name keeps what was said of that very mention, unless it fits others by now."""
    if len({(one.state, one.label) for one in same}) != 1:
        return fresh
    earlier = same[0]
    said = ["state", "decided_by", "decided_at"]
    if {*earlier.candidates} >= {*fresh.candidates} and earlier.label in fresh.candidates:
        said += ["category", "label", "reason", "entry"]
    elif earlier.entry or earlier.label in fresh.candidates or earlier.detector != fresh.detector:
        return fresh
    return replace(fresh, **{name: getattr(earlier, name) for name in said})


def _unanimous(earlier: Sequence[Proposal], name: str, *, ignore_open: bool) -> dict[str, Proposal]:
    """The first proposal of each group that was decided one way only."""
    found: dict[str, Proposal] = {}
    mixed: set[str] = set()
    for proposal in earlier:
        still_open = proposal.state is ProposalState.OPEN
        if still_open and ignore_open:
            continue
        key = str(getattr(proposal, name))
        if found.setdefault(key, proposal).state is not proposal.state or still_open:
            mixed.add(key)
    return {key: value for key, value in found.items() if key not in mixed}


def _is_asked_anew(fresh: Proposal, earlier: Proposal, *, is_same_mention: bool) -> bool:
    """Return whether an earlier decision on the same words does not answer a fresh proposal."""
    if is_unasked(earlier, earlier.state, earlier.decided_by):
        # Nobody has looked at these words, which matters once every recipient would lose them.
        return fresh.category not in READ_AS_WRITTEN
    if earlier.state is not ProposalState.REJECTED:
        return False
    has_other_author = (fresh.detector == BY_SENDER) != (earlier.detector == BY_SENDER)
    is_registered_elsewhere = bool(fresh.entry) and not is_same_mention
    return fresh.entry != earlier.entry or has_other_author or is_registered_elsewhere


def _with_decision(
    fresh: Proposal, same_mention: Proposal | None, same_value: Proposal | None
) -> Proposal:
    earlier = same_mention or same_value
    if earlier is None or _is_asked_anew(fresh, earlier, is_same_mention=same_mention is not None):
        return fresh
    decided = replace(
        fresh, state=earlier.state, decided_by=earlier.decided_by, decided_at=earlier.decided_at
    )
    if (fresh.id, fresh.label, BIRTH) == (earlier.id, AFTER_A_NAME, earlier.label):
        # Releases up to 0.7.0 called it a birth, and another label would close their copies.
        decided = replace(decided, label=BIRTH)
    is_set_aside = fresh.category == Category.POSSIBLE_NAME
    if is_set_aside and fresh.item != earlier.item and _is_hidden_name(earlier):
        # The judge must not show what a person took out. In the same file the old mark stays.
        return replace(
            decided, category=earlier.category, label=earlier.label, reason=earlier.reason
        )
    if earlier.detector != BY_HAND or fresh.entry or fresh.category != earlier.category:
        return decided
    # A rule finds by now what a person had to add: what the person said of it still holds.
    return replace(decided, detector=BY_HAND, label=earlier.label, reason=earlier.reason)


def _is_hidden_name(mark: Proposal) -> bool:
    """Return whether a mark is taken out, and of a kind that professionals lose too."""
    return mark.state is ProposalState.ACCEPTED and mark.category not in DETAILS


def places_of(text: str, words: str) -> list[tuple[int, int]]:
    """Where some words stand, regardless of case and of the white space between them."""
    parts = [re.escape(part) for part in words.split()]
    if not parts:
        return []
    pattern = re.compile(r"\s+".join(parts), re.IGNORECASE)
    return [found.span() for found in pattern.finditer(text)]


def span_of(proposal: Proposal) -> Span:
    """The span a proposal was made from; words that a person chose elsewhere count as added."""
    added = proposal.from_all or is_given(proposal.detector, proposal.entry)
    return Span(
        start=proposal.start,
        end=proposal.end,
        category=Category(proposal.category),
        label=proposal.label,
        reason=Reason(proposal.reason),
        detector=BY_HAND if added else proposal.detector,
        confidence=proposal.confidence,
        entry=proposal.entry,
    )


def accepted_spans(proposals: Iterable[Proposal]) -> list[Span]:
    """What people decided to take out, in order."""
    answered = map(as_answered, proposals)
    return sorted(span_of(p) for p in answered if p.state is ProposalState.ACCEPTED)


def as_answered(proposal: Proposal) -> Proposal:
    """Return a mark as copies treat it. An unclear date that was kept is an ordinary date.

    Keeping it says only that it is no birth. If it were left as written, the Panel would read one
    exact day among days that are counted from the incident, and could work out all the others.
    """
    if forget_answer(proposal.label) != UNCLEAR or proposal.state is not ProposalState.REJECTED:
        return proposal
    return replace(
        proposal,
        category=str(Category.DATE),
        label="date",
        reason=str(Reason.QUASI_ID),
        state=ProposalState.ACCEPTED,
    )


def decisions_hash(
    item: Item,
    proposals: Iterable[Proposal],
    regions: Iterable[Region],
    checks: Iterable[PageCheck],
    versions: Sequence[str],
) -> str:
    """One hash over all that shapes an item's editions; ``versions`` adds the rules' own."""
    body = {
        "item": item.id,
        "accepted": sorted(
            [p.start, p.end, p.category, p.label, *["from all"] * bool(p.from_all)]
            for p in proposals
            if p.state is ProposalState.ACCEPTED
        ),
        "regions": sorted(map(_describe_box, regions)),
        "checked": sorted(check.page for check in checks),
        "versions": list(versions),
    }
    return hashlib.sha256(canonical(body)).hexdigest()


def _describe_box(box: Region) -> list[float | str]:
    """One without an entry or a mark reads as in the hashes that earlier releases stored."""
    whose = [box.entry or "", box.mark or ""] if box.entry or box.mark else []
    return [box.page, box.x0, box.y0, box.x1, box.y1, box.label, *whose]


def unread_unchecked(items: Iterable[Item], checks: Iterable[PageCheck]) -> list[tuple[Item, int]]:
    """Pages, handwritten or not read, that no officer has confirmed; not of files held back."""
    seen = {(check.item, check.page) for check in checks}
    return [
        (item, page)
        for item in items
        if item.state == "read"
        for page in item.pages_to_check
        if (item.id, page) not in seen
    ]


def require_submittable(
    review: Review,
    items: Sequence[Item],
    proposals: Iterable[Proposal],
    checks: Iterable[PageCheck],
    spots: Iterable[Spot],
) -> None:
    """Raise Conflict unless all is decided: proposals, unread pages, and regions without words."""
    if review.state is not ReviewState.PROPOSED:
        raise Conflict("review-not-open", "This document is not open for decisions.")
    waiting = sum(1 for proposal in proposals if proposal.state is ProposalState.OPEN)
    if waiting:
        raise Conflict(
            "proposals-open",
            "Decide every suggestion before you send the document to the second reader.",
            open=waiting,
        )
    pages = len(unread_unchecked(items, checks))
    if pages:
        raise Conflict(
            "pages-not-checked",
            "Look at every page that is handwritten or could not be read by machine, and confirm "
            "it or cover it.",
            pages=pages,
        )
    regions = sum(1 for spot in spots if spot.state is SpotState.OPEN)
    if regions:
        raise Conflict(
            "spots-open",
            "Decide whether to cover each picture, code and unreadable line that Lockgate found.",
            spots=regions,
        )


def authors(
    review: Review,
    proposals: Iterable[Proposal],
    regions: Iterable[Region],
    checks: Iterable[PageCheck],
    spots: Iterable[Spot],
) -> set[str]:
    """Whose work a document is: who decided, covered, looked at pages, or submitted it."""
    people = {review.submitted_by}
    people |= {proposal.decided_by for proposal in proposals}
    people |= {region.drawn_by for region in regions}
    people |= {check.checked_by for check in checks}
    people |= {spot.decided_by for spot in spots}
    return people - {"", FOR_CASE}


def require_other_person(people: Collection[str], person: str) -> None:
    """Raise Refused when ``person`` is among the authors of what they would approve.

    Source: the Information Commissioner's undertaking that disclosures are checked by someone
    other than their author.
    """
    if person in people:
        raise Refused(
            "own-work", "You decided or submitted this document. Someone else must approve it."
        )


def is_kept_by_rule(mark: Proposal) -> bool:
    """Whether it is a paper's month, age or ordinary word, about which nobody is asked."""
    return mark.state is ProposalState.REJECTED and not mark.decided_by and bool(mark.decided_at)
