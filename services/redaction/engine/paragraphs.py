"""Whom each paragraph or table row of an agency's record is about, and whom it is from.

One passes to a relative unasked only if it is plainly the agency's own account of her, or of her
child's ordinary care. So wording that nobody foresaw gives a question.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from services.redaction.detectors.tables import topics
from services.redaction.domain.decisions import Covered, span_of
from services.redaction.domain.file_sentences import split_paragraph
from services.redaction.domain.labels import Labeller
from services.redaction.domain.overlap import DETAILS
from services.redaction.domain.policy import labelled
from services.redaction.domain.reader_notes import list_diagrams, list_notes
from services.redaction.domain.reading import Block, BlockKind, Reading
from services.redaction.domain.records import Proposal
from services.redaction.domain.register import Register
from services.redaction.domain.residual import BY_PARAGRAPH, Risk, RiskKind
from services.redaction.domain.spans import Replacement
from services.redaction.engine.paragraph_people import RecordPeople, Who
from services.redaction.engine.reported_speech import ATTRIBUTED, SPEECH, Range
from shared.domain.audience import Audience

_QUOTES = re.compile(r"[\"\u201c\u201d\u2018]|(?<!\w)'\w|\b(?:I|[Mm]y|me)\b")
_PRONOUN = re.compile(r"(?i)\b(?:(?P<m>he|him|his)|(?P<f>she|her|hers))\b")
_PASSIVE = re.compile(r"(?i)\b(?:was|were|is|are|been|be)\s+(?:\w+ly\s+)?\Z")
_HEARSAY = re.compile(r"(?i)\s+(?:that|as|to\s+(?:be|have))\b")
_FIELD_NAME = re.compile(r"(?m)^(?:[^\W\d]++ ?){1,4}[:\t]")
_WORD = re.compile(r"[^\W\d_]{2,}")
_LONGEST_HEADING = 6  # words
_KNOWN = frozenset({Who.HER, Who.STAFF})


def list_paragraphs(reading: Reading) -> list[Block]:
    """The paragraphs, headings, list items and rows that hold any of the sender's words."""
    text = reading.text
    blocks = (one for one in reading.blocks if one.kind is not BlockKind.PART)
    return [one for one in blocks if any(map(str.isalnum, text[one.start : one.end]))]


def judge_paragraphs(
    reading: Reading, proposals: Sequence[Proposal], reader: Audience, register: Register
) -> Iterator[tuple[Range, RiskKind]]:
    """The paragraphs that need a question before a relative reads them, each with its kind."""
    text, marks = reading.text, sorted(map(span_of, proposals))
    people = RecordPeople(text, labelled(text, marks, register, Labeller()), reader, register)
    unread = Covered(
        [*list_notes(reading), *(one[:2] for one in marks if one.category not in DETAILS)]
    )
    tops = {one.table: one for one in reversed(reading.blocks) if one.cells}
    drawn = Covered(note for note, _ in list_diagrams(reading))
    for block in list_paragraphs(reading):
        place = block.start, block.end
        if drawn.touches(*place):  # its lines tell kinship
            yield place, RiskKind.GUARDED
            continue
        meant = people.list_between(*place)
        # Two cells may be a form's question and its answer.
        heads = block is tops.get(block.table) and block.cells[2:] and not unread.touches(*place)
        if Who.OTHER not in meant and _is_bare(text, block, unread, heads=bool(heads)):
            continue
        if kind := _judge(reading, place, meant, people):
            yield place, kind


def _is_bare(text: str, block: Block, unread: Covered, *, heads: bool) -> bool:
    """Whether it tells nothing: a short heading, or fields that hold only names and numbers."""
    place = block.start, block.end
    words = [one for one in _WORD.finditer(text, *place) if not unread.touches(*one.span())]
    if not block.cells and any(topics.GUARDED.fullmatch(one[0]) for one in words):
        return False
    if block.kind is BlockKind.HEADING or block.header or heads:
        most = max(_LONGEST_HEADING, 2 * len(block.cells))
        return len(words) <= most and text[block.end - 1] not in ".!"
    fields = Covered(one.span() for one in _FIELD_NAME.finditer(text, *place) if not block.cells)
    is_filled = not words or unread.touches(*place)
    return is_filled and all(fields.touches(*one.span()) for one in words)


def _judge(
    reading: Reading, place: Range, meant: set[Who], people: RecordPeople
) -> RiskKind | None:
    text, is_childs = reading.text, Who.HER_CHILD in meant
    if _has_other_speaker(reading, place, people) or (
        is_childs and _may_be_childs(text, place, people)
    ):
        return RiskKind.REPORTED
    if Who.OTHER in meant:
        return RiskKind.OTHER_PERSON
    if topics.GUARDED.search(text, *place):
        return RiskKind.GUARDED
    if not meant - {Who.STAFF} or _has_loose_pronoun(text, place, people):
        return RiskKind.SUBJECT_UNKNOWN
    is_ordinary = Who.HER in meant or topics.CARE.search(text, *place)
    return None if is_ordinary else RiskKind.CHILD


def _has_other_speaker(reading: Reading, place: Range, people: RecordPeople) -> bool:
    """Whether anything is said, and not plainly by her or by a professional."""
    text = reading.text
    for start, end in split_paragraph(reading, *place):
        for verb in SPEECH.finditer(text, start, end):
            speakers = people.list_between(start, verb.start())
            if speakers and _PASSIVE.search(text, max(start, verb.start() - 24), verb.start()):
                if not (verb["by"] or _HEARSAY.match(text, verb.end())):
                    continue  # "Alfie was admitted"
                speakers = people.list_between(verb.end(), end) if verb["by"] else set()
            elif not speakers and _PRONOUN.search(text, start, verb.start()):
                speakers = people.list_between(place[0], start, singular=True)
                speakers = speakers if Who.HER in speakers else set()
            if not speakers or speakers - _KNOWN:
                return True
        for cue in ATTRIBUTED.finditer(text, start, end):
            near = (cue.end(), min(end, cue.end() + 16)) if cue["after"] else (place[0], cue.end())
            if not (speakers := people.list_between(*near)) or speakers - _KNOWN:
                return True
    return False


def _may_be_childs(text: str, place: Range, people: RecordPeople) -> bool:
    """Whether a quotation, a feeling or a wish may be that of a child who is named."""
    signs = topics.EXPRESSION.finditer(text, *place)
    return bool(_QUOTES.search(text, *place)) or any(
        people.list_between(place[0], one.start()) != {Who.HER} for one in signs
    )


def _has_loose_pronoun(text: str, place: Range, people: RecordPeople) -> bool:
    """Whether a "he" or "she" can be nobody of her own whom the paragraph has named."""
    for found in _PRONOUN.finditer(text, *place):
        before = people.list_between(place[0], found.start(), singular=True)
        is_her = Who.HER in before and people.sex in {"", found.lastgroup}
        if not is_her and Who.HER_CHILD not in before:
            return True
    return False


def has_readable(text: str, place: Range, gone: Covered) -> bool:
    """Whether any letter or figure of a range is not ``gone``."""
    return any(text[at].isalnum() and not gone.touches(at, at + 1) for at in range(*place))


def gather_sentences(
    reading: Reading, asked: Sequence[Risk], withheld: Sequence[Replacement]
) -> Iterator[tuple[Range, RiskKind]]:
    """A subject access requester's paragraphs, from what is ``asked`` about their sentences.

    One is about another only if all that she could read of it is.
    """
    text, gone = reading.text, Covered((one.start, one.end) for one in withheld)
    doubts = Covered(at for one in asked if one.kind in BY_PARAGRAPH for at in one.places)
    others = {at for one in asked if one.kind is RiskKind.ABOUT_ANOTHER for at in one.places}
    drawn = Covered(note for note, _ in list_diagrams(reading))
    for place in ((one.start, one.end) for one in list_paragraphs(reading)):
        if drawn.touches(*place):
            yield place, RiskKind.ABOUT_BOTH
        elif doubts.touches(*place):
            sentences = split_paragraph(reading, *place)
            left = {sentence for sentence in sentences if has_readable(text, sentence, gone)}
            yield place, RiskKind.ABOUT_ANOTHER if left <= others else RiskKind.ABOUT_BOTH
