"""What a subject access requester's copy shows beyond a relative's, and what it must ask about.

Each sentence is about her, about somebody else, or perhaps about both, by whom it names. One that
names nobody goes with the last that did, and a pronoun after another's name is a doubt. She reads
the dates and professionals of all but the sentences about somebody else, and her own age. What a
person took out by hand stays out, and so does whatever the verifier would stop.
"""

import re
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto

from services.redaction.domain.marks.decisions import as_answered, span_of
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.recipients.policy import labelled
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import EntryKind, Register
from services.redaction.domain.register.roles import is_professional
from services.redaction.domain.second_reading.file_sentences import split_paragraph
from services.redaction.domain.second_reading.residual import Risk, RiskKind, make_risk
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category, Span
from services.redaction.engine.copies.kept_values import select_hidden
from services.redaction.engine.passages.reported_speech import SOMEBODY, Range
from services.redaction.engine.recipients.paragraphs import has_readable
from shared.domain.copies.audience import Audience

_PRONOUN = re.compile(r"(?i)\b(?:he|him|his|she|her|hers|they|them|their|theirs)\b")
_TO_AGE = r"\W*(?:(?:who|is|was|now|then|aged?|an?|dob|born)\W+)*"
_AFTER_NAME = re.compile(rf"(?i){_TO_AGE}")
_AFTER_PRONOUN = re.compile(rf"(?i)\bs?he\b{_TO_AGE}\Z")
_MAY_BE_SHOWN = frozenset({Category.DATE, Category.AGE, Category.STAFF})
_REACH = 80  # characters between a name and its age, with a date of birth among them


class _Who(Enum):
    """Whom a mention means. ``KIN`` is a word such as "mum", which may mean the requester."""

    HER = auto()
    ADULT = auto()
    CHILD = auto()
    KIN = auto()


_Mention = tuple[int, int, _Who]


@dataclass(frozen=True, slots=True)
class RequestersCopy:
    """One file as a requester gets it.

    ``shown`` are the spans that she reads as written, with their whole labels. ``register`` lets
    the verifier pass her professionals' names. ``sentences`` are those to be asked about.
    """

    audience: Audience
    shown: Sequence[Span]
    register: Register
    sentences: dict[Range, RiskKind]

    def leave_readable(self, spans: Sequence[Span]) -> list[Span]:
        """The spans that are still taken out for her."""
        shown = {(one.start, one.end) for one in self.shown}
        return [one for one in spans if (one.start, one.end) not in shown]

    def list_risks(self, item: str, text: str, withheld: Sequence[Range]) -> Iterator[Risk]:
        """A question for each sentence and each professional that is not withheld from her."""
        named: dict[str, list[Range]] = {}
        for one in self.shown:
            if one.category is Category.STAFF:
                named.setdefault(one.label, []).append((one.start, one.end))
        asked = [(kind, [place]) for place, kind in self.sentences.items()]
        asked += [(RiskKind.PROFESSIONAL, places) for places in named.values()]
        gone = Covered(withheld)
        for kind, places in asked:
            if left := tuple(place for place in places if has_readable(text, place, gone)):
                # The id is hers alone, and outlasts the withholding of some of the places.
                risk = make_risk(f"{item} {self.audience}", kind, places)
                yield replace(risk, item=item, places=left)


def plan_requesters_copy(
    reading: Reading,
    proposals: Sequence[Proposal],
    audience: Audience,
    register: Register,
    labeller: Labeller,
) -> RequestersCopy:
    """What she reads of a file and what is asked; undecided proposals count as taken out."""
    text = reading.text
    proposals = [as_answered(proposal) for proposal in proposals]
    out = sorted(span_of(one) for one in proposals if one.state is not ProposalState.REJECTED)
    spans = labelled(text, out, register, Labeller(labeller.assigned))
    kept = [span_of(one) for one in proposals if one.state is ProposalState.REJECTED]
    mentions = _find_mentions(text, [*spans, *kept], audience, register)
    judged = dict(_judge_sentences(reading, mentions))
    others = Covered(place for place, kind in judged.items() if kind is RiskKind.ABOUT_ANOTHER)
    hidden = Covered(
        one[:2]
        for one in spans
        if one.detector in {BY_HAND, BY_SENDER} or one.category not in _MAY_BE_SHOWN
    )
    named = {who for _, _, who in mentions}
    is_hers = _Who.HER in named or not named
    free = [one for one in spans if is_hers and not hidden.touches(one.start, one.end)]
    hers = [one for one in free if not others.touches(one.start, one.end)]
    staff = {one.label for one in hers if _is_professional(one, register)}
    shown = [one for one in hers if one.category is Category.DATE]
    shown += [one for one in free if one.category is Category.STAFF and one.label in staff]
    shown += set(_find_own_ages(text, spans, list(judged), mentions, audience)).intersection(hers)
    entries = tuple(
        replace(one, name_for=(*one.name_for, audience)) if one.label in staff else one
        for one in register.entries
    )
    theirs = replace(register, entries=entries)
    stopped = select_hidden({text[one.start : one.end] for one in shown}, theirs, audience)
    return RequestersCopy(
        audience,
        sorted(one for one in shown if text[one.start : one.end] not in stopped),
        theirs,
        {place: kind for place, kind in judged.items() if kind},
    )


def _is_professional(span: Span, register: Register) -> bool:
    """Whether a name is certainly a professional's: a foster carer's would say where a child is."""
    if span.category is not Category.STAFF:
        return False
    if span.detector == "register":
        return register.entry(span.entry) is not None
    return is_professional(span.label)


def _find_mentions(
    text: str, spans: Sequence[Span], audience: Audience, register: Register
) -> list[_Mention]:
    """Where people who are no professionals are meant: by name, by label or as somebody's kin."""
    people = {
        one.label: _Who.CHILD if one.is_child else _Who.ADULT
        for one in register.entries
        if one.kind is EntryKind.PERSON and not is_professional(one.role)
    } | {audience.label: _Who.HER}
    found = {word.start(): (word.end(), _Who.KIN) for word in SOMEBODY.finditer(text)}
    names = {
        one.start: (one.end, people.get(one.entry, _Who.ADULT))
        for one in spans
        if one.category is Category.PERSON
        or (one.category is Category.STAFF and not one.entry and not is_professional(one.label))
        or (one.detector == BY_HAND and one.entry in people)
    }
    whom = {who for _, who in names.values()}
    labels = "|".join(map(re.escape, sorted(people, key=len, reverse=True)))
    for label in re.finditer(rf"\b(?:{labels})\b", text):
        # In the father's record, "Mother" is his.
        if label.start() not in found or people[label[0]] is not _Who.HER or whom <= {_Who.HER}:
            found[label.start()] = (label.end(), people[label[0]])
    return sorted((start, *rest) for start, rest in (found | names).items())


def _between(mentions: Sequence[_Mention], start: int, end: int) -> Sequence[_Mention]:
    return mentions[bisect_left(mentions, (start,)) : bisect_left(mentions, (end,))]


def _judge_sentences(
    reading: Reading, mentions: Sequence[_Mention]
) -> Iterator[tuple[Range, RiskKind | None]]:
    """Every sentence in order, with its question; none if it is about her or about nobody."""
    text, seen, last = reading.text, set[_Who](), set[_Who]()
    for block in reading.blocks:
        close = False
        for start, end in split_paragraph(reading, block.start, block.end):
            named = {who for _, _, who in _between(mentions, start, end)}
            pronoun = bool(_PRONOUN.search(text, start, end))
            close = close or bool(named)
            yield (start, end), _judge(named, last, seen, pronoun=pronoun, close=close)
            seen, last = seen | named, named or last


def _judge(
    named: set[_Who], last: set[_Who], seen: set[_Who], *, pronoun: bool, close: bool
) -> RiskKind | None:
    """The question for a sentence that names these people.

    ``last`` were named most recently before it, and ``seen`` anywhere before it. ``close`` says
    that it or an earlier sentence of its paragraph names somebody.
    """
    subject = named or last
    if _Who.HER in subject or not subject:
        doubt = subject & {_Who.ADULT, _Who.KIN} or (pronoun and seen - {_Who.HER})
        return RiskKind.ABOUT_BOTH if doubt else None
    may_be_her = subject == {_Who.KIN} or not close or (named and pronoun and _Who.HER in last)
    return RiskKind.ABOUT_BOTH if may_be_her and _Who.HER in seen else RiskKind.ABOUT_ANOTHER


def _find_own_ages(
    text: str,
    spans: Sequence[Span],
    sentences: Sequence[Range],
    mentions: Sequence[_Mention],
    audience: Audience,
) -> Iterator[Span]:
    """Ages that directly follow her name with nobody else's before it, as in "Becky, 34".

    After "she" they are hers only in a file that names nobody else.
    """
    own = Covered(one[:2] for one in spans if one.entry == audience.label)
    starts = sorted(start for start, _ in sentences)
    strangers = [start for start, _, who in mentions if who is not _Who.HER]
    for age in (one for one in spans if one.category is Category.AGE):
        before = bisect_left(mentions, (age.start,))
        if not before or mentions[before - 1][2] is not _Who.HER:
            continue
        first, last, _ = mentions[before - 1]
        reach = range(max(last, age.start - _REACH), age.start)
        gap = "".join(" " if own.touches(at, at + 1) else text[at] for at in reach)
        # On a form, "Age" on a line of its own may be that of anybody named above.
        since = 0 if "\n" in gap else starts[max(0, bisect_left(starts, first + 1) - 1)]
        alone = bisect_left(strangers, since) == bisect_left(strangers, first)
        follows = alone and reach.start == last and _AFTER_NAME.fullmatch(gap)
        if follows or (not strangers and _AFTER_PRONOUN.search(gap)):
            yield age
