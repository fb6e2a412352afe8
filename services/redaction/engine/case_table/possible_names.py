"""The words of a file that nothing proposed and that could be names. No model runs here."""

from collections.abc import Iterator
from functools import cache

from services.redaction.detectors.ner.words import (
    has_article,
    is_acronym,
    is_cued,
    is_everyday,
    is_function_word,
    is_given_name,
    is_listed_name,
    is_role,
    is_shouted,
    is_small_among_capitals,
    is_term,
    is_town,
)
from services.redaction.detectors.scoring.context import before, opens_sentence
from services.redaction.detectors.scoring.function_names import FUNCTION_WORDS
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.dictionary import load_words
from services.redaction.detectors.word_lists.function_words import ADVERBS, ENGLISH, OPENERS
from services.redaction.detectors.word_lists.word_names import CARRY_ON
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.reader_headings import list_reader_headings
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.spans import Category, Findings
from services.redaction.engine.case_table.taken_words import mask_proposed
from shared.text.folding import fold_word
from shared.text.words import LETTER_WORD

_APOSTROPHES = ("'", "\u2019")
_ENDINGS = frozenset({"ll", "re", "ve"})
_NOT = tuple(f"{sign}{letter}" for sign in _APOSTROPHES for letter in "tT")
_SMALL_WORDS = FUNCTION_WORDS | ENGLISH | ADVERBS | OPENERS | CARRY_ON
_FOR_A_CERTAIN_NAME = 1000  # far more than a shape can give
_NEUTRAL = 6  # so that no rank is negative


def list_possible_names(reading: Reading, found: Findings) -> Iterator[tuple[str, int, int, int]]:
    """Each as its folded word, its range and its rank: the higher, the likelier a name.

    A word is listed if no dictionary has it, it has a capital within a sentence, it is a known
    first name, or detection listed it. So is a known surname, unless its small letter speaks.
    A function word must be written like a name, or be part of a guess that the judge set aside.
    The judge's score gives the rank. A word's shape ranks the rest, and parts equal scores.
    """
    text, judge = reading.text, cache(_judge_word)
    mask = mask_proposed(len(text), found)
    notes = Covered([*list_notes(reading), *list_reader_headings(reading)])
    set_aside = [span for span in found if span.category is Category.POSSIBLE_NAME]
    guessed = Covered(span[:2] for span in set_aside)
    listed = Covered(span[:2] for span in (*found.listed, *set_aside))
    for word in LETTER_WORD.finditer(text):
        (start, end), (low, always, named, rank) = word.span(), judge(word[0])
        if not low or mask[start] or _is_piece(text, start, end, low):
            continue
        doubted = listed.touches(start, end)
        if text[start].islower() and not low[2:] and not is_given_name(low):
            continue
        capital = (
            text[start].isupper()
            and not opens_sentence(*before(text, start))
            and not is_shouted(text, start, end)
        )
        uncased = named and not is_small_among_capitals(text, start, end)
        has_telling_capital = capital and not text.endswith("\t", 0, start)
        is_written_like_a_name = (named and has_telling_capital) or (is_given_name(low) and uncased)
        if low in _SMALL_WORDS and not (is_written_like_a_name or guessed.touches(start, end)):
            continue
        if (always or capital or doubted or uncased) and not notes.touches(start, end):
            rank += 2 * capital + 2 * doubted + is_cued(text, start, end)
            rank -= 2 * is_acronym(text, start, end) + has_article(text, start)
            rank += round(_FOR_A_CERTAIN_NAME * found.likelihoods.get(low, 0))
            yield low, start, end, rank


def _judge_word(written: str) -> tuple[str, bool, bool, int]:
    """The folded word, whether it is listed anywhere, whether it is a known name, and its rank.

    The word is empty if it is never a name.
    """
    low = fold_word(written)
    is_grammar = written.islower() and (low in FUNCTION_WORDS or low in cues.SPEECH)
    if (
        not low[1:]
        or is_grammar
        or is_function_word(low)
        or (is_role(low) and not is_listed_name(low))
    ):
        return "", False, False, 0
    unusual, given = not is_everyday(low), is_given_name(low)
    named, unknown = is_listed_name(low) or is_town(low), unusual and low not in load_words()
    rank = _NEUTRAL + unusual + unknown + 2 * given + named - 3 * is_term(low)
    return low, unusual or given, named, rank


def _is_piece(text: str, start: int, end: int, low: str) -> bool:
    """Whether it is a half of "didn't" or of "we'll"."""
    return text.startswith(_NOT, end) or (low in _ENDINGS and text.endswith(_APOSTROPHES, 0, start))
