"""The one way to run detectors: fold, find, map back, resolve.

``detect`` guarantees sorted spans that do not overlap, in offsets of the text it was given, and
with Lockgate's own detectors never raises for any text. Detectors see plain, folded text
(see ``layout`` and ``folding``) and answer in its offsets; anything with a ``name`` and a
``find`` can take part. What an operator brings comes through ``plugged``, which raises Invalid
rather than miss something. Of a table they are also shown cells with headings (``cells``).

A ``model`` is shown the whole text once. It adds names and ranks the rules' guesses, and its judge
sets the weakest aside (``ner``).

Every span names its rule: the one that its detector gave it, else the detector or the step here
that made it. A step that only moves or cuts a span keeps the name.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial
from typing import Any, Protocol, TypeGuard

from services.redaction.detectors.cells.across_seams import add_across_seams
from services.redaction.detectors.cells.tabled import tabled
from services.redaction.detectors.cells.tables import Tables, read_tables
from services.redaction.detectors.entities.names.broken import (
    close_tears,
    complete_broken_names,
    read_over_line_numbers,
)
from services.redaction.detectors.entities.names.leading_letters import drop_leading_letters
from services.redaction.detectors.entities.names.linked import later
from services.redaction.detectors.entities.places.named_homes import find_named_homes
from services.redaction.detectors.entities.places.organisations import find_classes_again
from services.redaction.detectors.entities.proper import ProperNameDetector
from services.redaction.detectors.entities.span_extension import completed
from services.redaction.detectors.model.detector import LearnedDetector
from services.redaction.detectors.ner.abbreviations import spare_abbreviations
from services.redaction.detectors.ner.attendees import add_attendees_initials
from services.redaction.detectors.ner.codes import spare_codes
from services.redaction.detectors.ner.finding import find_names
from services.redaction.detectors.ner.guess_ends import end_at_gaps, find_surnames_after_titles
from services.redaction.detectors.ner.joined_names import complete_joined_names
from services.redaction.detectors.ner.judging import (
    list_likelihoods,
    list_set_aside,
    set_aside_plain_cells,
    set_aside_rejected,
)
from services.redaction.detectors.ner.marks import spare_marks
from services.redaction.detectors.ner.name_breaks import split_names
from services.redaction.detectors.ner.name_kinds import label_guesses
from services.redaction.detectors.ner.page_numbers import spare_page_numbers
from services.redaction.detectors.ner.scores import Model
from services.redaction.detectors.ner.spelt_out import add_spelt_out
from services.redaction.detectors.ner.spreading import find_mentions, list_names
from services.redaction.detectors.ner.weak_guesses import lower_weak_guesses
from services.redaction.detectors.ner.weighing import rank_spans
from services.redaction.detectors.people.name_fields import drop_name_labels, stop_at_labels
from services.redaction.detectors.people.row_posts import settle_posts
from services.redaction.detectors.quasi.events import EventDetector
from services.redaction.detectors.quasi.relations import RelationDetector
from services.redaction.detectors.registered.as_written import find_as_written
from services.redaction.detectors.registered.lists import parted
from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.detectors.registered.name_ends import (
    close_full_names,
    drop_borrowed_surnames,
    lower_opening_words,
)
from services.redaction.detectors.registered.note_marks import across_note_marks, without_note_marks
from services.redaction.detectors.registered.shouted_words import doubt_shouted_words
from services.redaction.detectors.registered.soft_hyphens import torn
from services.redaction.detectors.registered.titled import adopt_titled_names
from services.redaction.detectors.scoring.guidance_pages import is_guidance_page
from services.redaction.detectors.scoring.placeholders import is_optional_ending, is_placeholder
from services.redaction.detectors.scoring.shouted_verbs import drop_shouted_verbs
from services.redaction.detectors.structured.dates.births_after_names import mark_births_after_names
from services.redaction.detectors.structured.dates.detector import DateDetector
from services.redaction.detectors.structured.dates.nominals import split_nominals
from services.redaction.detectors.structured.dates.plain_facts import drop_plain_facts
from services.redaction.detectors.structured.identifiers.codes import CodeDetector
from services.redaction.detectors.structured.identifiers.detector import IdentifierDetector
from services.redaction.detectors.structured.identifiers.illegible import UnreadDetector
from services.redaction.detectors.text.keyword_index import finished
from services.redaction.detectors.text.layout import evened, unwrapped
from services.redaction.detectors.text.rescan import again
from services.redaction.domain.detection.overlap import DROP_BELOW, LISTED, adopt, moved, resolve
from services.redaction.domain.ranges import Covered
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Detect, Findings, Span, stamped
from shared.system.heap import collector_paused
from shared.text.folding import fold

_DATES = frozenset({Category.DATE, Category.DATE_OF_BIRTH})
_TIDIED = _DATES | {Category.PHONE}
_ERROR = re.compile(r"#(?:(?:DIV/0|NULL|NUM|REF|VALUE|SPILL|CALC)!|NAME\?|N/A)")


class Detector(Protocol):
    """Finds spans in folded text."""

    @property
    def name(self) -> str:
        """What stands beside each proposal."""
        ...

    def find(self, text: str, register: Register) -> Iterable[Span]:
        """Spans in offsets of ``text``. Only what an operator plugged in may raise: Invalid."""
        ...


class Follower(Detector, Protocol):
    """A detector that works on what those before it left open."""

    def follow(self, text: str, register: Register, found: Iterable[Span]) -> Iterable[Span]:
        """Spans beyond ``found``; ``found`` itself stays as it is."""
        ...


DEFAULT: tuple[Detector, ...] = (
    REGISTERED,
    IdentifierDetector(),
    DateDetector(),
    ProperNameDetector(),
    RelationDetector(),
    EventDetector(),
    UnreadDetector(),
    CodeDetector(),
    LearnedDetector(),
)

_asks_model = ContextVar("asks_model", default=True)
_asks_judge = ContextVar("asks_judge", default=True)


def detect(
    text: str,
    register: Register,
    detectors: Sequence[Detector] = DEFAULT,
    model: Model | None = None,
) -> list[Span]:
    """Every proposal for ``text``: sorted, not overlapping, in offsets of ``text``.

    They are ``Findings``. Raises what the ``model`` raises.
    """
    scores = model(text, register.case) if model and _asks_model.get() else None
    with _one_text():
        tables = read_tables(text)
        found = _proposals(text, register, detectors, tables)
        found = list(split_names(text, stop_at_labels(text, found)))
        found = add_spelt_out(
            text, found, partial(_in_lines, register=register, detectors=detectors)
        )
        found = spare_marks(text, found, register)  # before a guess that joins rows outranks them
        spans = [*resolve(found, text), *(one for one in found if one.confidence == LISTED)]
        spans = rank_spans(text, spans, scores)
        if scores is not None:
            guesses = find_names(text, spans, scores)
            spans += split_names(text, end_at_gaps(text, guesses, tables=tables))
        spans += rank_spans(text, _list_outranked(found, spans), scores)
        spans = label_guesses(text, spare_abbreviations(text, spans), found, scores)
        spans = lower_weak_guesses(text, list(drop_name_labels(text, spans)), scores)
        spans = spare_codes(text, spans, found, scores, tables)
        spans += list(complete_joined_names(text, spans))
        spans = list(spare_page_numbers(text, spans))
        spans = spare_marks(text, spans, register)  # the model's, before they are sought elsewhere
        if scores and _asks_judge.get():
            spans = set_aside_plain_cells(text, spans, found, tables)
        names = list_names(text, spans, scores)
        if mentions := list(find_mentions(text, names, spans, scores)):
            spans = spare_marks(text, [*spans, *mentions], register)
            spans = lower_weak_guesses(text, spans, scores)
        spans = complete_broken_names(text, spans)
        proposed = add_attendees_initials(text, settle_posts(text, resolve(spans, text)), register)
        proposed = doubt_shouted_words(text, mark_births_after_names(text, proposed, register))
        if scores and _asks_judge.get():
            proposed = set_aside_rejected(text, proposed, found, scores, tables)
            names -= list_set_aside(text, proposed)
    taken = Covered(one[:2] for one in proposed)
    listed = (one for one in spans if one.confidence == LISTED and not taken.touches(*one[:2]))
    return Findings(
        proposed,
        resolve(listed, text, LISTED),
        names,
        by_model=scores is not None,
        likelihoods=list_likelihoods(text, scores) if scores else None,
    )


def _without_judge(find: Detect) -> Detect:
    """Return a way to detect that sets no guess aside, for a paper, in which each is a line."""

    def find_all(text: str, register: Register) -> list[Span]:
        token = _asks_judge.set(False)
        try:
            return find(text, register)
        finally:
            _asks_judge.reset(token)

    return find_all


@contextmanager
def _skip_model() -> Iterator[None]:
    """Have ``detect`` use the rules alone in this thread, for a caller that wants no guesses."""
    token = _asks_model.set(False)
    try:
        yield
    finally:
        _asks_model.reset(token)


def _list_outranked(found: Sequence[Span], spans: Sequence[Span]) -> list[Span]:
    """The proposals that lost to a span which is only listed after all."""
    listed = {(*one[:2], one.rule) for one in spans if one.confidence == LISTED}
    freed = Covered(one[:2] for one in listed)
    return [
        one
        for one in (found if listed else ())
        if one.confidence >= DROP_BELOW
        and freed.touches(one.start, one.end)
        and (*one[:2], one.rule) not in listed
    ]


def unresolved(text: str, register: Register) -> list[Span]:
    """What ``detect`` chooses from: every rule's spans, overlapping and however doubtful."""
    with _one_text():
        return _proposals(text, register, DEFAULT, read_tables(text))


def _proposals(
    text: str, register: Register, detectors: Sequence[Detector], tables: Tables
) -> list[Span]:
    read = partial(_in_lines, register=register, detectors=detectors)
    found = tabled(
        text, register, read, partial(end_at_gaps, text, read=read, tables=tables), tables
    )
    found += find_surnames_after_titles(text)
    found += stamped("school_classes", list(find_classes_again(text, found)))
    found = stamped("seams", add_across_seams(text, register, found, read))
    return read_over_line_numbers(text, found, read)


def _in_lines(text: str, register: Register, detectors: Sequence[Detector]) -> list[Span]:
    bare = without_note_marks(text)
    lines = fold(evened(close_tears(bare)))
    flowing = unwrapped(lines.text)
    folded = fold(flowing)
    found = folded.mapped(_found(folded.text, register, detectors))
    # A line may also have been cut in the middle of a name.
    cut = again(flowing, lines.text, partial(REGISTERED.find, register=register))
    found = lines.mapped(found + stamped("register.line_breaks", cut))
    found += stamped("register.soft_hyphens", torn(bare, register))
    found += stamped("register.note_marks", across_note_marks(text, bare, register))
    found += stamped("register.as_written", find_as_written(text, register))
    if "}" in text or ">>" in text or "\u00bb" in text:
        found = [s for s in found if not is_placeholder(s, text)]
    found = [s for s in found if not is_optional_ending(s, text)]
    if ".uk" in text:
        found = [s for s in found if not is_guidance_page(s, text)]
    if "#" in text:
        found = [s for s in found if s.entry or not _is_error(s, text)]
    return [_tidy(s, text) if s.category in _TIDIED else s for s in found]


def _found(text: str, register: Register, detectors: Sequence[Detector]) -> list[Span]:
    found: list[Span] = []
    for detector in detectors:
        if _follows(detector):
            found += stamped(detector.name, detector.follow(text, register, tuple(found)))
        else:
            found += stamped(detector.name, detector.find(text, register))
        if detector is REGISTERED:
            found = drop_borrowed_surnames(text, found)
            text = close_full_names(lower_opening_words(text, found), found)
    found = list(drop_shouted_verbs(text, found))
    found = stamped("completed", completed(text, drop_plain_facts(text, found)))
    found += stamped("postcode", list(find_named_homes(text, found)))
    found = list(split_nominals(text, found))
    found += stamped("later", later(text, found))
    spans = list(parted(text, list(drop_leading_letters(text, found))))
    return adopt(adopt_titled_names(text, spans), text)


@contextmanager
def _one_text() -> Iterator[None]:
    """Holds the collector of cycles back while a text is read, and lets go of the text after it."""
    with collector_paused():
        try:
            yield
        finally:
            finished()


def _follows(detector: Detector) -> TypeGuard[Follower]:
    return hasattr(detector, "follow")


def _is_error(span: Span, text: str) -> bool:
    """Whether a span is what a spreadsheet shows where it could not work a value out."""
    error = _ERROR.search(text, max(0, span.start - 1), span.end + 1)
    return error is not None and error.start() <= span.start and span.end <= error.end()


def _tidy(span: Span, text: str) -> Span:
    """Leave a sentence's full stop and a bracket's half to the sentence they belong to."""
    start, end = span.start, span.end
    if span.category in _DATES:
        if text[end - 1 : end] == "." and end - start > 1:
            return moved(span, start, end - 1)
    elif text[start : start + 1] == "(":
        return span if ")" in text[start:end] else moved(span, start + 1, end)
    return span


def spans_to_json(text: str, spans: Iterable[Span]) -> dict[str, list[dict[str, Any]]]:
    """The spans with their text, as the command line prints them."""
    return {
        "spans": [
            {
                "start": span.start,
                "end": span.end,
                "text": text[span.start : span.end],
                "category": str(span.category),
                "label": span.label,
                "reason": str(span.reason),
                "detector": span.detector,
                "confidence": span.confidence,
                "rule": span.rule,
            }
            for span in spans
        ]
    }
