"""Names whose parts are joined, as in file names: "MaureenHaigh_viability.docx".

Where one part is known to be somebody's, the parts beside it go too, unless they are plain words.
"""

import re
from collections.abc import Collection, Iterator, Sequence
from itertools import groupby

from services.redaction.detectors.ner.words import (
    is_everyday,
    is_given_name,
    is_listed_name,
    is_role,
    is_term,
)
from services.redaction.detectors.scoring.function_names import FUNCTION_WORDS
from services.redaction.detectors.scoring.vocabulary import surname_word
from services.redaction.domain.detection.overlap import DROP_BELOW, PEOPLE, READ_BY_SOME, SURE
from services.redaction.domain.ranges import Covered
from services.redaction.domain.spans import Category, Reason, Span, made_by
from shared.text.date_lists import parse_date
from shared.text.folding import fold_word
from shared.text.spelling import find_words, join
from shared.text.words import LETTER_WORD

RULE = "joined_name"
_Range = tuple[int, int]

_JOINT = re.compile(r"[A-Z\u00c0-\u00de_](?:(?<=[^\W\dA-Z_].)|(?<=[A-Z]_))")
_PREFIXES = frozenset({"Mc", "Mac"})  # "McDonald" holds no Donald
_SHORTEST = 4  # letters of a part that neither a list nor a capital shows to be a name
_SHORTEST_WITH_CAPITAL = 3


def complete_joined_names(text: str, spans: Sequence[Span]) -> Iterator[Span]:
    """Yield spans for the parts of joined names that ``spans`` leave beside a person's."""
    hiding = [s for s in spans if s.confidence >= DROP_BELOW and s.category not in READ_BY_SOME]
    taken = Covered(span[:2] for span in hiding)
    people = Covered(span[:2] for span in hiding if span.category in PEOPLE)
    for parts in _list_names(text, people):
        left = [part for part in parts if not taken.holds(*part)]
        known = [part for part in parts if people.holds(*part)]
        if not people.touches(parts[0][0], parts[-1][1]):
            if left == parts and _is_whole_name(text, parts):
                yield _propose(parts[0][0], parts[-1][1])
            continue
        # With one known part it is one name, as in a sentence. A whole name keeps its own label.
        is_one_name = len(known) == 1 and 0 < len(left) == len(parts) - 1
        for start, end in [(parts[0][0], parts[-1][1])] if is_one_name else left:
            yield _propose(start, end)


def _propose(start: int, end: int) -> Span:
    return made_by(RULE)(
        start, end, Category.PERSON, "Person", Reason.THIRD_PARTY, "proper-names", SURE
    )


def _is_whole_name(text: str, parts: Sequence[_Range]) -> bool:
    """Return whether parts show by themselves that they are a first name and a surname."""
    first = fold_word(text[parts[0][0] : parts[0][1]])
    return len(parts) > 1 and is_given_name(first) and not is_everyday(first)


def find_disguised_mentions(text: str, names: Collection[str]) -> Iterator[_Range]:
    """Yield where these folded words are spelt out, and each part of a joined name with one."""
    for letters in find_words(text):
        if fold_word(join(letters)) in names:
            yield letters[0].start, letters[-1].end
    for parts in _list_names(text, Covered(())):
        if any(fold_word(text[start:end]) in names for start, end in parts):
            yield from parts


def list_disguised_words(text: str) -> Iterator[str]:
    """Yield the words that ``find_disguised_mentions`` may find."""
    yield from map(join, find_words(text))
    for parts in _list_names(text, Covered(())):
        yield from (text[start:end] for start, end in parts)


def _list_names(text: str, people: Covered) -> Iterator[list[_Range]]:
    """Yield the rows of neighbouring parts that are among ``people``, or may be names."""

    def is_name(part: _Range) -> bool:
        return people.touches(*part) or _may_be_name(text[part[0] : part[1]])

    end = 0
    while joint := _JOINT.search(text, end):
        start = joint.start()
        while start > end and (text[start - 1].isalpha() or text[start - 1] == "_"):
            start -= 1
        end = joint.end()
        while end < len(text) and (text[end].isalpha() or text[end] == "_"):
            end += 1
        rows = groupby(_split(text, start, end), is_name)
        yield from (list(row) for are_names, row in rows if are_names)


def _split(text: str, start: int, end: int) -> Iterator[_Range]:
    """Yield the parts between underscores, cut again where a capital follows a small letter."""
    for word in LETTER_WORD.finditer(text, start, end):
        first = word.start()
        for place in range(first + 1, word.end()):
            opens = text[place].isupper() and text[place - 1].islower()
            # Chinese has no spaces, so a Latin name stands right among its words.
            changes_script = _has_case(text[place]) != _has_case(text[place - 1])
            if changes_script or (opens and text[first:place] not in _PREFIXES):
                yield first, place
                first = place
        yield first, word.end()


def _has_case(letter: str) -> bool:
    return letter.isupper() or letter.islower()


def _may_be_name(part: str) -> bool:
    low = fold_word(part)
    if low in FUNCTION_WORDS or is_role(low) or is_term(low):
        return False
    has_capital = part[0].isupper() and part[1:2].islower()
    if is_everyday(low):
        is_also_name = surname_word(low) or is_given_name(low)
        return has_capital and is_also_name and not parse_date(f"{low} 2000").month
    if is_listed_name(low):
        return True
    if has_capital:
        return len(low) >= _SHORTEST_WITH_CAPITAL
    return len(low) >= _SHORTEST and (part.islower() or part.isupper())
