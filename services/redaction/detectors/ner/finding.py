"""The names that only the model finds.

It learned from news, so it takes a name that stands alone for a body's, and a term of medicine for
a person's. Where it knows only that a word is a name, the label says no more.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from services.redaction.detectors.cells.headings import is_field
from services.redaction.detectors.cells.rows import rows_of
from services.redaction.detectors.entities.names.leading_letters import is_classed_by_letter
from services.redaction.detectors.entities.names.shape import NO_NAME
from services.redaction.detectors.ner.scores import BELIEVED, DOUBTED, MOST, Score, Scores
from services.redaction.detectors.ner.words import (
    has_article,
    is_acronym,
    is_alone,
    is_cued,
    is_everyday,
    is_function_word,
    is_given_name,
    is_listed_name,
    is_mere_word,
    is_role,
    is_shouted,
    is_small_among_capitals,
    is_term,
    is_verb,
)
from services.redaction.detectors.scoring.allow_list import public_ranges
from services.redaction.detectors.scoring.context import before, judge, opens_sentence
from services.redaction.detectors.scoring.false_names import without_false_names
from services.redaction.detectors.scoring.language import foreign_sentences
from services.redaction.detectors.scoring.placeholders import is_optional_ending
from services.redaction.detectors.scoring.vocabulary import abbreviated, ordinary
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.function_words import WELSH
from services.redaction.detectors.word_lists.nations import (
    COUNTRIES,
    COUNTRY_PHRASES,
    HOME,
    PEOPLES,
)
from services.redaction.detectors.word_lists.places import CITIES, TOWNS
from services.redaction.domain.detection.overlap import DROP_BELOW, LISTED, PEOPLE, READ_BY_SOME
from services.redaction.domain.ranges import Covered
from services.redaction.domain.spans import Category, Reason, Span, made_by
from shared.text.folding import fold_word
from shared.text.words import LETTER_WORD

NAME = "ner-model"
_POSSIBLE, _CERTAIN = 0.25, 0.9  # of the model's score
_SHORT = 4  # letters of a name that may well be some abbreviation too
_INITIALS = 2  # letters that are as likely somebody's as an abbreviation
_REACH = 80  # characters of a sentence on either side of a word
_SPELT = re.compile(r"[B-DF-HJ-NP-TV-XZ]{4,}")  # too long for initials, and no word: "PDSN"
_PAGE = 3000  # characters
_HYPHENED = re.compile(r"[a-z]-[a-z]")
_KEPT = COUNTRIES | COUNTRY_PHRASES | HOME | PEOPLES
_JOINS = re.compile(r"\.? ?|[-'\u2019]")

_Kind = tuple[Category, str, Reason]
_PERSON: _Kind = Category.PERSON, "Person", Reason.THIRD_PARTY
_PLACE: _Kind = Category.PLACE, "Place", Reason.QUASI_ID
_ANYTHING: _Kind = Category.PERSON, "Name", Reason.THIRD_PARTY


def find_names(text: str, spans: Sequence[Span], scores: Scores) -> list[Span]:
    """Proposed and listed names outside those ``spans`` that take something out for everybody."""
    proposed = [span for span in spans if span.confidence >= DROP_BELOW]
    taken = Covered(span[:2] for span in proposed if span.category not in READ_BY_SOME)
    free = [
        one
        for one in scores.all
        if not taken.touches(one.start, one.end)
        and LETTER_WORD.fullmatch(text, one.start, one.end)
        and fold_word(text[one.start : one.end]) not in _KEPT
        and not _is_said_of(text, one, taken)
    ]
    foreign = foreign_sentences(text) if free else []
    found = {span.start: span for span in (_judge_word(text, one, scores) for one in free) if span}
    found |= {
        one.start: one._replace(confidence=LISTED)
        for one in _list_untaught(text, found, scores, foreign)
    }
    people = [
        span
        for span in (*proposed, *found.values())
        if span.category in PEOPLE and span.confidence >= DROP_BELOW
    ]
    found |= {span.start: span for span in _find_beside(text, free, people)}
    found |= {
        one.start: one._replace(confidence=LISTED) for one in _list_foreign(text, found, foreign)
    }
    names = _join_words(text, sorted(found.values()))
    return [one for one in names if text[one.start : one.end].lower() not in _KEPT]


def _is_said_of(text: str, word: Score, taken: Covered) -> bool:
    """Whether an everyday word lacks the capital of the name before it: "Amelia seen"."""
    written = text[word.start : word.end]
    previous, marks = before(text, word.start)
    named = marks == " " and previous.istitle() and taken.touches(word.start - 2, word.start - 1)
    return named and written.islower() and ordinary(written) and not is_listed_name(written)


def _list_untaught(
    text: str, found: Mapping[int, Span], scores: Scores, sentences: Sequence[tuple[int, int]]
) -> Iterator[Span]:
    """Those of its finds that stand where it learned nothing: in headings, or another language."""
    if not found:
        return
    rows = rows_of(text)
    headings = Covered((row.start, row.end) for row in rows if row.header)
    ends = {row.end for row in rows}
    first_rows = Covered((row.start, row.end) for row in rows if row.start - 1 not in ends)
    foreign, openings = Covered(sentences), {start for start, _ in sentences}
    for span in found.values():
        word = text[span.start : span.end]
        heads = headings.touches(*span[:2]) or (first_rows.touches(*span[:2]) and is_field(word))
        if heads and scores.find_best(*span[:2]).person < _CERTAIN:
            yield span
        elif foreign.touches(*span[:2]) and not is_given_name(fold_word(word)):
            yield from [span] if word.islower() or span.start in openings else ()


def _list_foreign(
    text: str, found: Mapping[int, Span], sentences: Sequence[tuple[int, int]]
) -> list[Span]:
    """Those of its finds that only open or join a sentence in another language, by the rules."""
    foreign, openings = Covered(sentences), {start for start, _ in sentences}
    small = (s for s in found.values() if s.start in openings or text[s.start : s.end] in WELSH)
    inside = [span for span in small if foreign.touches(*span[:2])]
    names = Covered(span[:2] for span in without_false_names(text, inside))
    return [span for span in inside if not names.touches(*span[:2])]


def _judge_word(text: str, said: Score, scores: Scores) -> Span | None:
    start, end = said.start, said.end
    low = fold_word(text[start:end])
    unknown = not is_everyday(low) and not scores.is_known(low)
    likely = said.named + said.other * (unknown and text[start].isupper())
    if likely < _POSSIBLE or len(low) == 1 or is_role(low):
        return None
    acronym, listed = is_acronym(text, start, end), is_listed_name(low)
    if said.person >= (_POSSIBLE if listed else BELIEVED):
        kind, sure, plain = _PERSON, said.person, is_function_word(low) or is_verb(low)
    elif said.place >= BELIEVED and (low in TOWNS or not listed):
        known = (low in TOWNS or low in CITIES) and not is_function_word(low)
        kind, sure, plain = _PLACE, said.place, is_everyday(low) and not known
    elif (is_given_name(low) or unknown) and not acronym:
        kind, sure = _ANYTHING, said.named / 2
        # Where capitals are in use, the rules have judged every unknown word.
        plain = unknown and (text[start:end].istitle() or is_small_among_capitals(text, start, end))
        is_abbreviation = text[start:end] in ACRONYMS and not is_shouted(text, start, end)
        plain = plain or (is_abbreviation and not is_cued(text, start, end))  # "ED record"
    else:
        return None
    shouted = text[start:end] in ACRONYMS and len(low) > _INITIALS and not is_cued(text, start, end)
    term = is_term(low) and (acronym or shouted or len(low) > _SHORT or said.person < _CERTAIN)
    span = _make_span(said, kind, min(MOST, max(DROP_BELOW, sure)))
    plain = plain or is_classed_by_letter(text, start, end)
    spared = plain or term or public_ranges(text).holds(start) or is_optional_ending(span, text)
    spared = spared or _is_outvoted(text, said, scores)
    return span._replace(confidence=LISTED) if spared or _is_written_as_word(text, said) else span


def _is_outvoted(text: str, said: Score, scores: Scores) -> bool:
    """Return whether an everyday word opens a note, and is nobody in most of its places.

    "Case transferred" stands among several rows of "Case note".
    """
    written = text[said.start : said.end]
    low = fold_word(written)
    if low not in NO_NAME or is_given_name(low) or said.person >= _CERTAIN:
        return False
    previous, marks = before(text, said.start)
    opens = opens_sentence(previous, marks) or "\t" in marks
    if not opens or is_cued(text, said.start, said.end):
        return False
    first = max(0, said.start - _PAGE)
    places = re.compile(rf"\b{re.escape(written)}\b").finditer(text, first, said.end + _PAGE)
    doubts = [scores.find_best(*place.span()).person < DOUBTED for place in places]
    return doubts.count(True) > doubts.count(False)


def _is_written_as_word(text: str, said: Score) -> bool:
    """Whether its shape or its place says more than the model can: "RiO", "to be frank"."""
    start, end = said.start, said.end
    low = fold_word(text[start:end])
    if is_cued(text, start, end):
        return False
    written = text[start:end]
    thing = written in ACRONYMS and has_article(text, start) and not is_shouted(text, start, end)
    thing = thing and said.person < BELIEVED  # "the ED"
    joined = _HYPHENED.match(text, max(0, start - 2)) and len(low) > _SHORT  # "co-amoxiclav"
    if thing or abbreviated(written) or (joined and ordinary(low) and not is_listed_name(low)):
        return True
    small = is_small_among_capitals(text, start, end)
    if small and said.person >= BELIEVED and has_article(text, start) and not is_listed_name(low):
        return True
    if is_mere_word(low):
        return small or (said.person < _CERTAIN and is_alone(text, start, end))
    if not (small and ordinary(low)):
        return False
    first = max(0, start - _REACH)  # as if nothing had a capital, so that the name is presumed
    near = lowered(text[first : end + _REACH])
    return not judge(near, start - first, end - first, low, BELIEVED, wordy=True)


def _find_beside(text: str, free: Iterable[Score], people: Sequence[Span]) -> Iterator[Span]:
    """The other half of a name: a word beside one, which the model takes for part of some name."""
    starts, ends = {one.start for one in people}, {one.end for one in people}
    for said in free:
        low = fold_word(text[said.start : said.end])
        follows = said.start - 1 in ends and text[said.start - 1] in " -"
        leads = said.end + 1 in starts and text[said.end] in " -" and not is_role(low)
        if said.start in starts or not (follows or leads):
            continue
        if is_function_word(low) or is_term(low) or is_verb(low):
            continue
        if leads and _SPELT.fullmatch(text, said.start, said.end):
            continue
        named = said.named >= _POSSIBLE and (is_listed_name(low) or text[said.start].isupper())
        if named or said.person >= DOUBTED:
            yield _make_span(said, _PERSON, BELIEVED)


def _make_span(word: Score, kind: _Kind, sure: float) -> Span:
    return made_by(NAME)(word.start, word.end, *kind, NAME, sure)


def _join_words(text: str, words: Iterable[Span]) -> list[Span]:
    """Neighbouring words of one category as one name, under the label that says more."""
    names: list[Span] = []
    for word in words:
        last = names[-1] if names else word
        listed = {last.confidence == LISTED, word.confidence == LISTED}
        alike = last is not word and last.category is word.category and len(listed) == 1
        if alike and _JOINS.fullmatch(text, last.end, word.start):
            best = max(last, word, key=lambda one: (one.label != _ANYTHING[1], one.confidence))
            names[-1] = best._replace(start=last.start, end=word.end)
        else:
            names.append(word)
    return names
