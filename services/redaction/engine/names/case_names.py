"""The names that were found in one file of a case, sought in another. No model runs here.

A name is a folded word, or two words that were found as one person's name. The bare form of an
identifier is a name too.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from itertools import combinations

from services.redaction.detectors.entities.names.broken import complete_broken_names
from services.redaction.detectors.ner.joined_names import list_disguised_words
from services.redaction.detectors.ner.spreading import FIRM, find_mentions, list_ways_written
from services.redaction.detectors.structured.identifiers.same_numbers import (
    find_hidden,
    fold_number,
    is_identifier,
    list_forms,
    list_open_places,
)
from services.redaction.detectors.text.keyword_index import finished
from services.redaction.domain.detection.found_names import BY_CASE
from services.redaction.domain.detection.overlap import LISTED, PEOPLE
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.recognised import overlaps
from services.redaction.domain.reading.senders_words import SendersWords
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import (
    BY_HAND,
    BY_RESOLVER,
    BY_SENDER,
    Category,
    Findings,
    Span,
    made_by,
)
from services.redaction.engine.detection.guessed_words import allow_for_misreading
from services.redaction.engine.detection.past_notes import restore_spans
from shared.text.folding import fold_word
from shared.text.words import LETTER_WORD

_WITHIN_A_NAME = frozenset((" ", "\n", "-", ", "))
_LONGEST = 5  # words of a name


def locate_names(reading: Reading, found: Findings) -> dict[str, list[int]]:
    """The names that a file gives its case, each with the starts of the proposals that hold it.

    One of them is firm, and has the word where recognition did not doubt it.
    """
    starts: dict[str, list[int]] = {}
    sure: set[str] = set()
    for span in filter(_is_stranger, found if found.names else ()):
        written = LETTER_WORD.finditer(reading.text, span.start, span.end)
        words = {low: one for one in written if (low := fold_word(one[0])) in found.names}
        for name in [*_add_pairs(list(words)), *found.names & _list_ways_written(words)]:
            starts.setdefault(name, []).append(span.start)
        if span.confidence >= FIRM:
            clear = [low for low in words if not overlaps(reading.doubtful, *words[low].span())]
            sure.update(_add_pairs(clear), found.names & _list_ways_written(clear))
    for span in found:
        for number in found.names.intersection(list_forms(reading.text, span)):
            starts.setdefault(number, []).append(span.start)
            sure.add(number)
    return {name: starts[name] for name in sure}


def list_open_words(text: str, spans: Iterable[Span]) -> set[str]:
    """The folded words and numbers outside the spans: only these can become mentions."""
    spans = list(filter(_leaves_no_name, spans))
    numbers = {place.number for place in list_open_places(text, spans)}
    words = set(list_disguised_words(text))
    done = 0
    for start, end in sorted(span[:2] for span in spans):
        words.update(one[0] for one in LETTER_WORD.finditer(text, done, start))
        done = max(done, end)
    words.update(one[0] for one in LETTER_WORD.finditer(text, done))
    folded = set(map(fold_word, words))
    return numbers | folded | _list_ways_written(folded)


def _list_ways_written(words: Iterable[str]) -> set[str]:
    return {way for word in words for way in list_ways_written(word)}


def find_case_mentions(reading: Reading, names: Collection[str]) -> list[Span]:
    """Each of the sender's words that stands as one of these names, proposed already or not."""
    return [span for span in _find_in_senders_words(reading, names) if span.confidence != LISTED]


def _list_doubtful_numbers(reading: Reading, names: Collection[str]) -> list[Span]:
    """Return the places of the identifiers among these names that may be quantities."""
    numbers = {name for name in names if any(map(str.isdigit, name))}
    return [span for span in _find_in_senders_words(reading, numbers) if span.confidence == LISTED]


def _find_in_senders_words(reading: Reading, names: Collection[str]) -> list[Span]:
    if not names:
        return []
    own, make = SendersWords(reading), made_by(BY_CASE)._make
    try:
        mentions = sorted(find_mentions(own.text, names, ()))
    finally:
        finished()
    found = [make(mention._replace(detector=BY_CASE)) for mention in mentions]
    found = list(restore_spans(found, own, reading.text))
    judged = allow_for_misreading(reading, found, Register("")) if found else []
    return [span for span in judged if span.detector == BY_CASE]


def _fold_mention(text: str, mention: Span) -> str:
    """Return the name that a mention is of."""
    written = text[mention.start : mention.end]
    return fold_number(written) if is_identifier(mention) else fold_word(written)


def drop_proposed(mentions: Iterable[Span], spans: Iterable[Span]) -> list[Span]:
    """The mentions that no span hides. A number stays unless all of it is hidden from everybody."""
    spans = list(filter(_leaves_no_name, spans))
    taken, hidden = Covered(span[:2] for span in spans), find_hidden(spans)

    def is_proposed(mention: Span) -> bool:
        if is_identifier(mention):
            return hidden.holds(mention.start, mention.end)
        return taken.touches(mention.start, mention.end)

    return [mention for mention in mentions if not is_proposed(mention)]


def _leaves_no_name(span: Span) -> bool:
    """What the sender hid may be shown, and professionals read a possible name."""
    is_set_aside = span.category is Category.POSSIBLE_NAME and span.detector != BY_HAND
    return span.detector != BY_SENDER and not is_set_aside


def join_mentions(
    text: str, mentions: Sequence[Span], beside: Iterable[Span], is_name: Callable[[str], bool]
) -> list[Span]:
    """The mentions, the words of one person's name as one span, so that it gets their label.

    Such a span reaches over a part of the name that is among the proposals ``beside``.
    """
    if not mentions:
        return []
    new, runs = set(mentions), list[list[Span]]()
    for span in sorted(filter(_is_stranger, [*mentions, *beside])):
        last = runs[-1][-1] if runs else span
        near = 0 < span.start - last.end <= 2 and text[last.end : span.start] in _WITHIN_A_NAME  # noqa: PLR2004
        if near and new & {last, span} and is_name(_pair_at(text, last, span)):
            runs[-1].append(span)
        else:
            runs.append([span])
    joined = [one for one in mentions if not _is_stranger(one)]
    for run in runs:
        if mention := next(filter(new.__contains__, run), None):
            said = max(run, key=lambda one: one.confidence)
            joined.append(
                mention._replace(
                    start=run[0].start, end=run[-1].end, category=said.category, label=said.label
                )
            )
    return sorted(complete_broken_names(text, joined))


def _is_stranger(span: Span) -> bool:
    return (
        span.category in PEOPLE
        and not span.entry
        and span.detector not in {"register", BY_HAND, BY_RESOLVER}
    )


def _add_pairs(words: Sequence[str]) -> list[str]:
    return [*words, *(" ".join(pair) for pair in combinations(sorted(words[:_LONGEST]), 2))]


def _pair_at(text: str, left: Span, right: Span) -> str:
    words = [*LETTER_WORD.findall(text, *left[:2])[-1:], *LETTER_WORD.findall(text, *right[:2])[:1]]
    return " ".join(sorted(map(fold_word, words)))
