"""A name or an identifier that was found once, at its other mentions, in any letter case.

A name that is also an everyday word ("Hope", "will") is judged in its sentence. One that is a
function word ("In", "No") is a mention only where that sentence itself shows a name. Initials are
mentions only in capitals.

A short name is listed with the way it was written: "al" with "AL" if it was initials, and with "Al"
if it was a word. One that an earlier release stored has neither, and is sought in any case.
"""

import re
from collections.abc import Collection, Iterable, Iterator

from services.redaction.detectors.entities.names.shape import OPENERS, SHORT
from services.redaction.detectors.entities.runs import LINKING
from services.redaction.detectors.model import detector as learned
from services.redaction.detectors.ner import finding
from services.redaction.detectors.ner.joined_names import find_disguised_mentions
from services.redaction.detectors.ner.scores import Scores
from services.redaction.detectors.ner.words import (
    is_alone,
    is_cued,
    is_everyday,
    is_function_word,
    is_given_name,
    is_listed_name,
    is_role,
    is_shouted,
    is_small_among_capitals,
)
from services.redaction.detectors.scoring import function_names
from services.redaction.detectors.scoring.allow_list import public_ranges
from services.redaction.detectors.scoring.context import after, before, judge, opens_sentence
from services.redaction.detectors.scoring.function_names import FUNCTION_WORDS
from services.redaction.detectors.structured.identifiers.same_numbers import (
    find_numbers,
    list_forms,
)
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.function_words import DETERMINERS, PRONOUNS
from services.redaction.domain.detection.overlap import DROP_BELOW, PEOPLE
from services.redaction.domain.names.name_forms import name_form
from services.redaction.domain.ranges import Covered
from services.redaction.domain.spans import Category, Reason, Span, made_by
from shared.text.folding import fold_word
from shared.text.words import LETTER_WORD

NAME = "found-elsewhere"
FIRM = 0.6
"""From this confidence on, a person's name is sought elsewhere."""
_SURE = 0.7
_GUESSING = frozenset((finding.NAME, learned.NAME, "placed_names", "recalled"))
_CONFIDENCE = 0.5  # less than firm, so that no mention vouches for another
_IN_SENTENCE = 0.05  # of the model's score, for a word that is known to be somebody's name
_OF_A_SENTENCE = LINKING | OPENERS  # words far more often than the surnames that they are too
_ONLY_SOMEBODY_DOES = cues.SPEAKS | {"is", "was", "has"}
_ENDS_A_LABEL = re.compile(r"\.? ?[:\t#\d]")  # "Crime No: 123"
_SHORTEST = 3  # letters; anything shorter is judged in its sentence
_MOST_INITIALS = 3
_VOWEL = re.compile(r"[aeiouy]")


def list_names(text: str, spans: Iterable[Span], scores: Scores | None = None) -> set[str]:
    """The words, folded, of the unregistered people who were firmly found, and the identifiers.

    An everyday word is among them if the model believes it, or else its capital and a list do.
    One that no list has as a name needs more than a guess, because a wrong one would spread.
    """

    def is_name(word: re.Match[str], low: str, span: Span) -> bool:
        if len(low) == 1 or is_role(low) or is_function_word(low):
            return False
        if low in heads.ROLE_NOUNS and is_everyday(low) and not is_listed_name(low):
            return False
        if not is_everyday(low) or (word[0].istitle() and is_listed_name(low)):
            return True
        if _is_bare_guess(text, word, span) and not is_listed_name(low):
            return False
        if word.span() == span[:2] and span.confidence >= _SURE:
            return True
        return scores is not None and scores.find_best(*word.span()).person >= FIRM

    spans = list(spans)
    numbers = {form for span in spans for form in list_forms(text, span)}
    people = [span for span in spans if span.category in PEOPLE]
    firm = [span for span in people if not span.entry and span.confidence >= FIRM]
    words = ((word, span) for span in firm for word in LETTER_WORD.finditer(text, *span[:2]))
    names = [(low, span) for word, span in words if is_name(word, low := fold_word(word[0]), span)]
    return numbers | {low for low, _ in names} | set(_say_how_written(text, names, people))


def _is_bare_guess(text: str, word: re.Match[str], span: Span) -> bool:
    """Return whether only its look or its place made a word a name, or the middle of one."""
    is_at_one_end = (word.start() == span.start) != (word.end() == span.end)
    return span.rule in _GUESSING and not is_at_one_end and not is_cued(text, *span[:2])


def _say_how_written(
    text: str, names: Iterable[tuple[str, Span]], people: Iterable[Span]
) -> Iterator[str]:
    """Yield each short name in capitals where it is initials, and else as a word."""
    short_names = [(low, span) for low, span in names if list_ways_written(low)]
    known_initials = _list_initials(text, people) if short_names else set()
    for low, span in short_names:
        yield low.upper() if _is_initials(text, span, known_initials) else low.title()


def list_ways_written(low: str) -> tuple[str, ...]:
    """Return what ``list_names`` may hold beside a folded word, to say how it was written."""
    return (low.upper(), low.title()) if 1 < len(low) <= _MOST_INITIALS else ()


def _list_initials(text: str, people: Iterable[Span]) -> set[str]:
    """Return the folded initials of the people, with and without their middle names."""
    initials: set[str] = set()
    for name in {text[span.start : span.end] for span in people}:
        letters = "".join(word[:1] for word in name_form(name).pieces)
        if len(letters) > 1 and len(name) > _MOST_INITIALS:
            initials.update((letters, letters[0] + letters[-1]))
    return initials


def _is_initials(text: str, span: Span, known_initials: Collection[str]) -> bool:
    """Return whether a span is initials, and no short name in capitals such as "JO" or "OBI"."""
    written = text[span.start : span.end]
    if len(written) > _MOST_INITIALS or not written.isupper():
        return False
    low = fold_word(written)
    may_be_a_name = low in SHORT or _VOWEL.search(low) is not None
    if not may_be_a_name:
        return True
    return low in known_initials and not is_shouted(text, span.start, span.end)


def find_mentions(
    text: str, names: Collection[str], spans: Iterable[Span], scores: Scores | None = None
) -> Iterator[Span]:
    """Where these words of ``list_names`` stand as names, outside the proposals.

    A number that may be a quantity in its place has the confidence ``LISTED``.
    """
    spans = list(spans)
    yield from find_numbers(text, names, spans)
    taken = Covered(span[:2] for span in spans if span.confidence >= DROP_BELOW)
    mentioned = set()
    for word in LETTER_WORD.finditer(text) if names else ():
        low, (start, end) = fold_word(word[0]), word.span()
        if low not in names or taken.touches(start, end):
            continue
        is_only_initials = low.upper() in names and low.title() not in names
        if is_only_initials and not word[0].isupper():
            continue
        if low in FUNCTION_WORDS and not is_given_name(low):
            is_name = _is_believed(word, scores) or _stands_for_a_person(text, start, end)
        else:
            is_name = _is_name(text, word, low, scores) and not _opens_as_grammar(text, word)
        if is_name:
            mentioned.add((start, end))
            yield _make_mention(start, end)
    for place in find_disguised_mentions(text, names) if names else ():
        if not taken.holds(*place) and place not in mentioned:
            yield _make_mention(*place)


def _make_mention(start: int, end: int) -> Span:
    return made_by(NAME)(
        start, end, Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, _CONFIDENCE
    )


def is_mention(text: str, start: int, name: str) -> bool:
    """Return whether this folded word, which an officer took out, reads as a name at a place."""
    word = None if start and LETTER_WORD.match(text, start - 1) else LETTER_WORD.match(text, start)
    return word is not None and fold_word(word[0]) == name and _is_name(text, word, name, None)


def _is_name(text: str, word: re.Match[str], low: str, scores: Scores | None) -> bool:
    start, end = word.span()
    if len(low) >= _SHORTEST and not is_everyday(low):
        return True
    if public_ranges(text).holds(start):
        return False
    believed = _is_believed(word, scores)
    read = lowered(text) if is_shouted(text, start, end) else text
    return believed or is_alone(text, start, end) or _reads_as_name(read, start, end, low)


def _opens_as_grammar(text: str, word: re.Match[str]) -> bool:
    """Return whether a first name is the verb that leads its sentence: "Can mum come?"."""
    return word[0].istitle() and function_names.is_function_word(text, *word.span())


def _is_believed(word: re.Match[str], scores: Scores | None) -> bool:
    return scores is not None and scores.find_best(*word.span()).named >= _IN_SENTENCE


def _stands_for_a_person(text: str, start: int, end: int) -> bool:
    """Return whether a function word stands where only a name can: "spoke with An", "To said"."""
    if public_ranges(text).holds(start):
        return False
    previous, marks = before(text, start)
    if not text[start:end].istitle():
        # Where the writer's capitals say nothing, only grammar can tell.
        is_cased = previous.istitle() or is_small_among_capitals(text, start, end)
        return not (is_cased or function_names.is_function_word(lowered(text), start, end))
    gap, following = after(text, end)
    owns = text.startswith(("'s", "\u2019s"), end)
    acts = gap == " " and following in _ONLY_SOMEBODY_DOES
    if (owns or acts) and text[start:end].lower() not in PRONOUNS:
        return True
    if opens_sentence(previous, marks) or is_alone(text, start, end):
        return False
    # A capital shows a name here, but not in "Child In Need", "Crime No: 1", "said No".
    is_in_title = gap == " " and following.istitle() and is_everyday(fold_word(following))
    ends_a_label = previous[:1].isupper() and _ENDS_A_LABEL.match(text, end)
    is_quoted = previous.lower() in cues.SPEAKS
    is_an_answer = _follows_a_choice(previous, marks) and (gap != " " or not following.islower())
    return not (is_in_title or ends_a_label or is_quoted or is_an_answer)


def _follows_a_choice(previous: str, marks: str) -> bool:
    """Return whether a form's box, its stroke or its own small word comes first: "If No,"."""
    if not previous[-1:].isalnum() or "/" in marks:
        return not previous.endswith(".")
    return previous.istitle() and previous.lower() in _OF_A_SENTENCE | {"if"}


def _reads_as_name(text: str, start: int, end: int, low: str) -> bool:
    """Whether its sentence makes a word a name. One that no list has as a name needs a sign."""
    if low in DETERMINERS:
        return False
    listed, cued = is_listed_name(low), is_cued(text, start, end)
    if cued and not listed:
        return True
    named = is_given_name(low) or (listed and low not in _OF_A_SENTENCE)
    inside = text[start].isupper() and not opens_sentence(*before(text, start))
    shown = named or inside or not is_everyday(low) or cued
    return shown and judge(text, start, end, low, FIRM, wordy=True) >= DROP_BELOW
