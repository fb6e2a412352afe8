"""Puts every passage of a record as a question, where no officer has chosen for the relative.

Only programs answer these, through the API. An answer chooses the passage, and withholding leaves
it out. The kind of a question is a hint, under the names that programs know.
"""

import hashlib
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from services.redaction.domain.marks.decisions import accepted_spans
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.passages.carried_choices import describe_passage
from services.redaction.domain.passages.record_passages import PassageKind, RecordPassage
from services.redaction.domain.passages.selections import list_pieces
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import PageSource, Reading
from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.records import Proposal
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.residual import (
    BY_PARAGRAPH,
    Risk,
    RiskKind,
    make_risk,
)
from services.redaction.domain.spans import BY_SENDER, Replacement
from services.redaction.domain.withholding.withheld import TO_THE_END
from services.redaction.engine.passages.hints import Hint, list_hints, list_other_names
from services.redaction.engine.recipients.paragraphs import gather_sentences, list_paragraphs
from services.redaction.handlers.documents.parsed_readings import compute_once
from services.redaction.handlers.documents.selections import list_passages
from shared.domain.copies.audience import Audience

Range = tuple[int, int]

ID_PREFIX = "p"
"""It tells these questions from those of release 0.5.0, whose ids are hexadecimal."""
_KINDS = (
    (Hint.CHILDS_WORDS, RiskKind.REPORTED),
    (Hint.FIRST_PERSON, RiskKind.REPORTED),
    (Hint.OTHER_PERSON, RiskKind.OTHER_PERSON),
    (Hint.GUARDED, RiskKind.GUARDED),
    (Hint.HEADING, RiskKind.GUARDED),
    (Hint.PICTURE, RiskKind.GUARDED),
    (Hint.OTHER_CHILD, RiskKind.CHILD),
)
"""A passage is asked about under the first of its hints."""


@dataclass(frozen=True, slots=True)
class PassageReader:
    """One relative's copy of one file."""

    item: str
    audience: Audience
    marks: tuple[Proposal, ...]
    register: Register
    withheld: tuple[Replacement, ...]
    approved_before: tuple[Range, ...]
    """What an earlier release approved for her. It counts as chosen."""
    older_answers: frozenset[str]
    """The ids of the questions that were answered for her under release 0.5.0."""
    lineage: str
    """It is the same for this file in every version of its document."""
    requesters_questions: tuple[Risk, ...] | None = None
    """For a subject access requester, the questions about sentences that may be somebody else's."""

    @property
    def id_source(self) -> str:
        """What the ids of her questions are made from. A requester shares none with a relative."""
        return self.item if self.requesters_questions is None else f"{self.item} {self.audience}"


def find_hints(
    reading: Reading,
    marks: Sequence[Proposal],
    audience: Audience,
    register: Register,
    labeller: Labeller | None = None,
) -> tuple[frozenset[Hint], ...]:
    """Return the hints of each of a file's passages.

    With the case's ``labeller``, whoever other documents show to be staff is no private person.
    """
    labels = tuple(sorted(labeller.assigned.items())) if labeller else ()
    return compute_once(_find_hints, reading, tuple(marks), audience, register, labels)


def _find_hints(
    reading: Reading,
    marks: tuple[Proposal, ...],
    audience: Audience,
    register: Register,
    labels: tuple[tuple[str, str], ...],
) -> tuple[frozenset[Hint], ...]:
    passages = list_passages(reading)
    return list_hints(reading, passages, marks, audience, register, Labeller(dict(labels)))


def find_other_names(
    reading: Reading,
    marks: Sequence[Proposal],
    audience: Audience,
    register: Register,
    labeller: Labeller,
) -> tuple[Range, ...]:
    """Return where a file names other people. It is worked out once, not for every key."""
    labels = tuple(sorted(labeller.assigned.items()))
    return compute_once(_find_other_names, reading, tuple(marks), audience, register, labels)


def _find_other_names(
    reading: Reading,
    marks: tuple[Proposal, ...],
    audience: Audience,
    register: Register,
    labels: tuple[tuple[str, str], ...],
) -> tuple[Range, ...]:
    return list_other_names(reading, marks, audience, register, Labeller(dict(labels)))


def ask_about_passages(reading: Reading, reader: PassageReader) -> tuple[Risk, ...]:
    """Return a question for each passage of which her copy would show anything."""
    hidden_by_sender = [
        (span.start, span.end)
        for span in accepted_spans(reader.marks)
        if span.detector == BY_SENDER
    ]
    gone = [*hidden_by_sender, *((place.start, place.end) for place in reader.withheld)]
    not_shown = Covered(gone)
    requesters_kinds = dict(
        gather_sentences(reading, reader.requesters_questions or (), reader.withheld)
        if reader.requesters_questions is not None
        else ()
    )
    older = [
        risk
        for risk in list_older_questions(
            reading, reader.item, reader.id_source, reader.older_answers
        )
        if list_pieces(reading.text, risk.places, not_shown)
    ]
    questions = [_add_subject(risk, requesters_kinds) for risk in older]

    settled = Covered(
        [*reader.approved_before, *(place for risk in older for place in risk.places)]
    )
    passages = list_passages(reading)
    hints = find_hints(reading, reader.marks, reader.audience, reader.register)
    scopes = _list_scopes(reading, passages, reader.lineage)
    requester = _RequestersKinds(requesters_kinds, reader.requesters_questions or ())
    for index, passage in enumerate(passages):
        unsettled = list_pieces(reading.text, passage.ranges, settled)
        shown = list_pieces(reading.text, unsettled, not_shown)
        if passage.kind is PassageKind.PART_NAME or not shown:
            continue
        if reader.requesters_questions is None:
            kinds = (kind for hint, kind in _KINDS if hint in hints[index])
            kind = next(kinds, RiskKind.SUBJECT_UNKNOWN)
        else:
            kind = requester.find_kind(unsettled)
        named = make_risk(f"passage of {reader.id_source}", kind, unsettled)
        question = Risk(
            id=ID_PREFIX + named.id[1:],
            item=reader.item,
            kind=kind,
            places=_list_places(reading, passage, unsettled),
            source=f"It has a picture on page {passage.page}" if passage.pictures else "",
            chooses=tuple(shown),
            scopes=scopes[index],
        )
        questions.append(question)
    return tuple(questions)


def list_older_questions(
    reading: Reading, item: str, id_source: str, answered: Collection[str]
) -> Iterator[Risk]:
    """Yield those questions of release 0.5.0, each about one block, that were answered."""
    for block in list_paragraphs(reading) if answered else ():
        for kind in sorted(BY_PARAGRAPH):
            risk = make_risk(id_source, kind, [(block.start, block.end)])
            if risk.id in answered:
                yield replace(risk, item=item)
                break


def _add_subject(risk: Risk, requesters_kinds: dict[Range, RiskKind]) -> Risk:
    """Return an older question as it was put. Its answer's key depends on ``about``."""
    if risk.kind is RiskKind.REPORTED and risk.places[0] in requesters_kinds:
        return replace(risk, about=(requesters_kinds[risk.places[0]],))
    return risk


class _RequestersKinds:
    """Says of a requester's passage whether it reports speech, or seems to be somebody else's."""

    def __init__(self, by_block: dict[Range, RiskKind], questions: Sequence[Risk]) -> None:
        speech = [risk for risk in questions if risk.kind is RiskKind.REPORTED]
        self._speech = Covered(place for risk in speech for place in risk.places)
        self._doubts = Covered(by_block)
        # With the line break after it, so that neighbouring blocks count as one range.
        self._others = Covered(
            (start, end + 1)
            for (start, end), kind in by_block.items()
            if kind is RiskKind.ABOUT_ANOTHER
        )

    def find_kind(self, places: Sequence[Range]) -> RiskKind:
        if any(self._speech.touches(*place) for place in places):
            return RiskKind.REPORTED
        if all(self._others.holds(*place) for place in places):
            return RiskKind.ABOUT_ANOTHER
        if any(self._doubts.touches(*place) for place in places):
            return RiskKind.ABOUT_BOTH
        return RiskKind.SUBJECT_UNKNOWN


def _list_places(
    reading: Reading, passage: RecordPassage, ranges: Sequence[Range]
) -> tuple[Range, ...]:
    """Return the places of a question, which a program can withhold."""
    in_text = tuple(place for place in ranges if place[0] < len(reading.text))
    if in_text:
        return in_text
    if len(reading.pages) == 1 and passage.pictures[0].is_whole_page:
        return ((0, TO_THE_END),)
    # An empty place cannot be withheld, so a program is told that it must cover the picture.
    page_start = reading.pages[passage.pictures[0].page - 1].start
    return ((page_start, page_start),)


def _list_scopes(
    reading: Reading, passages: Sequence[RecordPassage], lineage: str
) -> list[tuple[str, ...]]:
    """Return where else each passage's answer holds: in later versions, and on the same page."""
    text = reading.text
    same_pages = {}
    for page in Pagination(reading).pages:
        printed = page.printed
        # Equal words do not make two scans, or two pages with pictures, the same.
        if printed is None or (printed.source is PageSource.TEXT and not printed.has_images):
            words = " ".join(text[page.start : page.end].split())
            same_pages[page.number] = hashlib.sha256(words.encode()).hexdigest()

    identities = [describe_passage(reading, passages, passage) for passage in passages]
    totals = Counter(identities)
    seen: Counter[str] = Counter()
    scopes: list[tuple[str, ...]] = []
    for passage, identity in zip(passages, identities, strict=True):
        seen[identity] += 1
        where = [lineage, *filter(None, [same_pages.get(passage.page)])] if identity else []
        scopes.append(
            tuple(f"{w} {identity} {seen[identity]} of {totals[identity]}" for w in where)
        )
    return scopes
