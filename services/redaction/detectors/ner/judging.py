"""Sets aside the weak guesses that the judge takes for nobody's name.

Such a guess becomes a ``POSSIBLE_NAME``: professionals read it, relatives and the public do not,
and it is listed among the words that could be names. The judge is asked only where nothing but a
word's look made the guess. Whatever else shows a name protects that word in the whole text.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise

from services.redaction.detectors.cells.headings import REPLIES, of_people
from services.redaction.detectors.cells.kinds import Column, names_a_thing
from services.redaction.detectors.cells.tables import Tables, read_tables
from services.redaction.detectors.model import detector as learned
from services.redaction.detectors.ner import finding, spreading
from services.redaction.detectors.ner.scores import BELIEVED, Scores
from services.redaction.detectors.ner.words import (
    has_article,
    is_cued,
    is_everyday,
    is_given_name,
    is_listed_name,
    is_mere_word,
    is_role,
    is_shouted,
)
from services.redaction.detectors.scoring.chat_style import unkempt
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text.field_names import words_of
from services.redaction.domain.detection.overlap import DETAILS, DROP_BELOW, PEOPLE
from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.ranges import Covered
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.folding import fold_word
from shared.text.words import LETTER_WORD

REJECT_BELOW = 0.3
"""The judge's score under which a weak guess is set aside."""
_REJECT_AMONG_THINGS = 0.75
"""The same in a column of tests or medicines, where the heading speaks against a name too."""

_BY_LOOK = frozenset(
    {
        learned.NAME,
        finding.NAME,
        spreading.NAME,
        "named_again",
        "recalled",
        "run.named",
        "run.people",
        "run.place",
        "small_pairs",
    }
)
"""The rules that can propose a word for its capital or spelling alone, or repeat such a guess."""
_BY_POSITION = "placed_names"
_JUDGED = frozenset({Category.PERSON, Category.PLACE, Category.ORGANISATION})
_ADDRESSES = frozenset({Category.ADDRESS, Category.POSTCODE})
_WITHIN_AN_ADDRESS = re.compile(r",?\s{1,2}")
_LETTERS = re.compile(r"[A-Z]{3,4}")
_END_OF_LINE = re.compile(r"[ ,.!:-]*(?:\n|\Z)")
_OPENS_A_CELL = re.compile(r"\t\S*\Z")
_ENDS_A_CELL = re.compile(r"\S*(?:[\t\n]|\Z)")
_REACH = 80  # characters
_LONGEST_ACRONYM = 4  # letters
_LONG_WORD = 7  # letters; a slip in a shorter word too often spells a name
_IS_GREETED = re.compile(r" [A-Z][a-z]+[,!]? *(?:\n|\Z)")
_TITLE_FOLLOWS = re.compile(r" (?:MRS?|MS|MISS|DR|Mrs?|Ms|Miss|Dr)\b")
_INITIALS = re.compile(r"[A-Z]{1,2}")
_BEFORE_A_PERSON = re.compile(r"[ -]|(?:[,;]|,? (?:and|or|&)) (?:[A-Z][a-z]+\.? )?")
_AFTER_A_PERSON = re.compile(r"[ -]|,? (?:and|or|&) ")  # a comma alone more often leads to a post


def set_aside_rejected(
    text: str,
    spans: Sequence[Span],
    found: Iterable[Span],
    scores: Scores,
    tables: Tables | None = None,
) -> list[Span]:
    """Return the resolved ``spans``, each guess that the judge rejects as a possible name.

    ``found`` is all that the rules proposed: a span keeps only its own rule, though a column's
    heading may have shown the same name.
    """
    if learned.of_a_court(text):
        return list(spans)  # The judge learned from notes, and rejects a judgment's places.
    tables = tables or read_tables(text)
    things = Covered(_find_cells_of_things(tables))
    # Filling a cell speaks for a name, but not under a heading that asks for something else.
    evidence = [span for span in found if span.rule != _BY_POSITION or not things.holds(*span[:2])]
    shown = Covered(span[:2] for span in evidence if _rests_on_more_than_looks(span))
    guesses = {span for span in spans if _is_weak_guess(text, span, shown, scores)}
    guesses -= _select_attached(text, spans, guesses)

    best = _find_best_scores(text, guesses, scores)
    rejected = set()
    for span in guesses:
        words = _list_words(text, span)
        is_among_things = things.holds(span.start, span.end) and not any(map(is_listed_name, words))
        limit = _REJECT_AMONG_THINGS if is_among_things else REJECT_BELOW
        is_nobody = all(best[word] < limit for word in words)
        if is_nobody and _can_be_judged(text, span) and not is_cued(text, span.start, span.end):
            rejected.add(span)

    # A name that is hidden in one place must not be readable in another.
    names: set[str] = set()
    for span in spans:
        if span.category in NAMED and span not in rejected:
            names.update(_list_naming_words(text, span, is_guess=span in guesses))
    rejected = {span for span in rejected if names.isdisjoint(_list_words(text, span))}
    return [as_possible_name(span) if span in rejected else span for span in spans]


def set_aside_plain_cells(
    text: str, spans: Sequence[Span], found: Iterable[Span], tables: Tables
) -> list[Span]:
    """Return the spans, each guess at one of a column's everyday words as a possible name.

    "Autumn" above "Spring" is a term, unless something else in the text shows it to be somebody.
    """
    proposed = [span for span in spans if span.confidence >= DROP_BELOW]
    named = Covered(span[:2] for span in proposed if span.category in PEOPLE)
    columns = [column for column in tables.columns if _lists_everyday_words(column, named)]
    if not columns:
        return list(spans)

    cells = {cell for column in columns for cell in column.cells}
    evidence = [span for span in found if span.rule != _BY_POSITION]
    shown = Covered(span[:2] for span in evidence if _rests_on_more_than_looks(span))
    people = {span for span in proposed if span.category in PEOPLE}
    guesses = {span for span in people if span[:2] in cells and not shown.touches(*span[:2])}
    guesses -= _select_attached(text, sorted(proposed), guesses)
    names = {word for span in people - guesses for word in _list_words(text, span)}
    rejected = {span for span in guesses if names.isdisjoint(_list_words(text, span))}
    return [as_possible_name(span) if span in rejected else span for span in spans]


def _lists_everyday_words(column: Column, named: Covered) -> bool:
    """Return whether a column asks for nobody, and most of its words are not even guessed at."""
    title = fold_word(column.title)
    if column.announced or of_people(column.title) or not ordinary(title) or is_listed_name(title):
        return False
    values = {cell: value.lower() for cell, value in column.cells.items()}
    if not all(ordinary(value) and not is_role(value) for value in values.values()):
        return False
    guessed = {value for cell, value in values.items() if named.touches(*cell)}
    plain = set(values.values()) - guessed - REPLIES
    return 0 < len(guessed) <= len(plain)


def list_set_aside(text: str, spans: Iterable[Span]) -> set[str]:
    """Return the folded words of the possible names, which are no names to seek in other files."""
    possible_names = [span for span in spans if span.category is Category.POSSIBLE_NAME]
    return {word for span in possible_names for word in _list_words(text, span)}


def list_likelihoods(text: str, scores: Scores) -> dict[str, float]:
    """Return the judge's best score for each folded word that may be a name at all."""
    best: dict[str, float] = {}
    for start, end, score in scores.likelihoods:
        if score:
            word = fold_word(text[start:end])
            best[word] = max(score, best.get(word, 0))
    return best


def _find_best_scores(text: str, guesses: Iterable[Span], scores: Scores) -> dict[str, float]:
    """Return the best score of each folded word in the guesses. One that was never read has 1."""
    read: dict[str, list[float]] = {}
    for span in guesses:
        for word in LETTER_WORD.finditer(text, span.start, span.end):
            mentions = read.setdefault(fold_word(word[0]), [])
            score = scores.find_likelihood(*word.span())
            if score is not None:
                mentions.append(score)
    return {word: max(mentions, default=1) for word, mentions in read.items()}


def _find_cells_of_things(tables: Tables) -> Iterator[tuple[int, int]]:
    for column in tables.columns:
        if names_a_thing(column.title):
            yield from column.cells


def _rests_on_more_than_looks(span: Span) -> bool:
    """Return whether a span hides something by the register, a pattern, a cue or a heading."""
    if span.confidence < DROP_BELOW or span.category in DETAILS:
        return False
    return bool(span.entry) or span.rule not in _BY_LOOK or span.category not in _JUDGED


def _is_weak_guess(text: str, span: Span, shown: Covered, scores: Scores) -> bool:
    """Return whether nothing in or under a span says more than the look of its words."""
    if span.category in DETAILS or _rests_on_more_than_looks(span) or shown.touches(*span[:2]):
        return False
    # The name model cannot see capitals, so only a word that has one needs no second opinion.
    is_believed = text[span.start].isupper() and scores.find_best(*span[:2]).person >= BELIEVED
    if is_believed or _may_greet(text, span) or _may_be_a_family(text, span):
        return False
    words = LETTER_WORD.findall(text, span.start, span.end)
    return bool(words) and not any(map(_shows_a_person, words))


def opens_line(text: str, span: Span) -> bool:
    """Return whether nothing stands before a span in its line."""
    return span.start == 0 or text[span.start - 1] == "\n"


def _may_greet(text: str, span: Span) -> bool:
    """Return whether an unknown word has a line to itself, as in a greeting or a signature.

    The judge has no sentence to go by there.
    """
    word = text[span.start : span.end]
    is_alone = opens_line(text, span) and _END_OF_LINE.match(text, span.end)
    return bool(is_alone) and word.isalpha() and not is_everyday(fold_word(word))


def _may_be_a_family(text: str, span: Span) -> bool:
    """Return whether an unknown word follows an article: "the Okafor review".

    The judge takes that place for a product's, but a family is spoken of in the same way.
    """
    word = text[span.start : span.end]
    is_unknown = (
        word.isalpha() and len(word) > _LONGEST_ACRONYM and not is_everyday(fold_word(word))
    )
    return is_unknown and has_article(text, span.start) and not _is_mistyped_noun(text, span)


def _shows_a_person(word: str) -> bool:
    """Return whether a word may be initials, or is a title or a known name with its capital."""
    folded = fold_word(word)
    if _INITIALS.fullmatch(word) or is_role(folded):
        return True
    is_only_a_surname = is_listed_name(folded) and not is_everyday(folded)
    has_given_name = any(map(is_given_name, [folded, *words_of(word)]))  # "AmyKing"
    return word[0].isupper() and (is_only_a_surname or has_given_name)


def _select_attached(text: str, spans: Sequence[Span], guesses: set[Span]) -> set[Span]:
    """Return the guesses that may be a part of an address, of a name, or of a list of people."""
    attached = set()
    for first, second in pairwise(spans):
        if (first in guesses) == (second in guesses):
            continue
        guess, other = (first, second) if first in guesses else (second, first)
        between = text[first.end : second.start]
        if other.category in _ADDRESSES:
            is_attached = bool(_WITHIN_AN_ADDRESS.fullmatch(between))
        elif other.category not in PEOPLE:
            is_attached = False
        elif _may_be_other_half(text, guess, between, other):
            is_attached = True
        elif guess is first:
            is_beside = bool(_BEFORE_A_PERSON.fullmatch(between))
            is_attached = is_beside and not _is_said_before_a_name(text, guess)
        else:
            is_attached = bool(_AFTER_A_PERSON.fullmatch(between))
        if is_attached:
            attached.add(guess)
    return attached


def _may_be_other_half(text: str, guess: Span, between: str, person: Span) -> bool:
    """Return whether a gap of the layout may part a guess from the rest of its name."""
    is_gap = between.isspace() and between != " "
    names = [word for word in _list_words(text, person) if not is_role(word)]
    return is_gap and len(names) <= 1 and text[guess.start].isupper()


def _is_said_before_a_name(text: str, span: Span) -> bool:
    """Return whether a guess may be a greeting or a post: "Morning Tom", "DEF REP MR KHAN"."""
    word = fold_word(text[span.start : span.end])
    is_greeting = opens_line(text, span) and is_everyday(word) and _IS_GREETED.match(text, span.end)
    return is_mere_word(word) or bool(is_greeting) or _leads_a_title(text, span)


def _leads_a_title(text: str, span: Span) -> bool:
    """Return whether words that no list has as names run straight into somebody's title."""
    is_listed = any(map(is_listed_name, _list_words(text, span)))
    return bool(_TITLE_FOLLOWS.match(text, span.end)) and not is_listed


def _is_mistyped_noun(text: str, span: Span) -> bool:
    """Return whether an article stands before a long everyday word with two letters swapped."""
    word = fold_word(text[span.start : span.end])
    if len(word) < _LONG_WORD or not has_article(text, span.start) or is_listed_name(word):
        return False
    swaps = (word[:at] + word[at + 1] + word[at] + word[at + 2 :] for at in range(len(word) - 1))
    return any(map(is_mere_word, swaps))


def _can_be_judged(text: str, span: Span) -> bool:
    """Return whether the writer uses capitals here. Without them the judge loses names.

    In a line of capitals it is heard only where the words around leave no room for a name.
    """
    if is_shouted(text, span.start, span.end):
        return _leads_a_title(text, span) or _is_mistyped_noun(text, span)
    if not text[span.start].islower():
        return True
    # A word alone in its cell is no hurried message: the cells around it tell.
    if _is_whole_cell(text, span):
        return not text[max(0, span.start - _REACH) : span.end + _REACH].islower()
    return not unkempt(text, span.start)


def _is_whole_cell(text: str, span: Span) -> bool:
    """Return whether a span is in a cell that has no space, such as "asap" or "nmol/L"."""
    opens_cell = _OPENS_A_CELL.search(text, max(0, span.start - _REACH), span.start)
    return bool(opens_cell and _ENDS_A_CELL.match(text, span.end))


def _list_naming_words(text: str, span: Span, *, is_guess: bool) -> Iterator[str]:
    """Yield the folded words of a span that would give its name away if they stood elsewhere."""
    is_person = span.category in PEOPLE
    for word in LETTER_WORD.finditer(text, span.start, span.end):
        folded = fold_word(word[0])
        is_persons_name = is_person and word[0].istitle()
        if is_person and not is_guess:
            yield folded
        elif _LETTERS.fullmatch(word[0]) and not is_listed_name(folded):
            continue  # a system or a firm "reports" and "asks" as a person does
        elif not is_everyday(folded) or word.span() == span[:2] or is_persons_name:
            yield folded


def _list_words(text: str, span: Span) -> list[str]:
    return [fold_word(word) for word in LETTER_WORD.findall(text, span.start, span.end)]


def as_possible_name(span: Span) -> Span:
    """Return a guess as a mark that professionals read, and others do not."""
    return span._replace(category=Category.POSSIBLE_NAME, label="Name", reason=Reason.QUASI_ID)
