"""Codes that look like names: "ABAN" under "Ethnicity", "fL" under "Units".

Such a guess is listed, and not proposed. One that can be spoken, and that no list of abbreviations
has, is a possible name, so relatives and the public do not read it. A name that stands among codes
is still proposed if a list or the model knows it, if it is the only unknown word of its column, or
if the text shows it to be a name elsewhere.
"""

import re
from collections.abc import Iterator, Sequence

from services.redaction.detectors.cells import headings, values
from services.redaction.detectors.cells.columns import Row
from services.redaction.detectors.cells.kinds import names_a_class
from services.redaction.detectors.cells.rows import Range
from services.redaction.detectors.cells.tables import Tables, read_tables
from services.redaction.detectors.ner.judging import as_possible_name
from services.redaction.detectors.ner.scores import DOUBTED, Scores
from services.redaction.detectors.ner.words import is_everyday
from services.redaction.domain.detection.overlap import DROP_BELOW, LISTED
from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.ranges import Covered
from services.redaction.domain.spans import Category, Span

_INITIALS = "letters_for_people"
_BY_LOOK = frozenset((_INITIALS, "learned", "named_again", "ner-model", "recalled", "run.named"))
"""The rules that can take capitals or an unknown word for a name."""
_GUESSED = NAMED | {Category.TRAIT}
# "Ethnicity: WBRI", or the same in two cells. The value ends its cell, or another label follows.
_ANSWER = re.compile(r"(?::[ \t]+|\t)(?P<value>[^\s:]+)(?= *$|\t| [A-Za-z ]{1,20}:)", re.MULTILINE)
_LABEL = re.compile(r"[A-Za-z]+(?: [a-z]+){0,2}\Z")
_VOWEL = re.compile(r"(?i)[aeiouy]")
_LONGEST_LABEL = 40  # characters


def spare_codes(
    text: str,
    spans: Sequence[Span],
    found: Sequence[Span],
    scores: Scores | None,
    tables: Tables | None = None,
) -> list[Span]:
    """Return the same spans, with each guess that lies in a code only listed.

    ``found`` is all that the rules proposed, also what lost to one of the spans.
    """
    if not any(map(_is_guess, spans)):
        return list(spans)
    tables = tables or read_tables(text)
    codes = Covered(
        place for place in _find_codes(text, tables) if _is_no_name(text, place, scores)
    )
    # A guess may have outranked somebody's initials or a postcode, which must not go with it.
    shown = Covered(
        (span.start, span.end)
        for span in found
        if span.confidence >= DROP_BELOW and not _is_guess(span)
    )
    initials_elsewhere = {
        text[span.start : span.end]
        for span in spans
        if span.rule == _INITIALS and not codes.touches(span.start, span.end)
    }

    def is_code(span: Span) -> bool:
        if text[span.start : span.end] in initials_elsewhere:
            return False
        is_in_code = _is_guess(span) and codes.holds(span.start, span.end)
        return is_in_code and not shown.touches(span.start, span.end)

    return [_spare(text, span) if is_code(span) else span for span in spans]


def _spare(text: str, span: Span) -> Span:
    if _may_be_spoken(text[span.start : span.end]) and span.confidence >= DROP_BELOW:
        return as_possible_name(span)
    return span._replace(confidence=LISTED)


def _is_unknown(code: str) -> bool:
    return code.isalpha() and not is_everyday(code.lower())


def _may_be_spoken(code: str) -> bool:
    """Return whether an unknown code could be a name as well: "ABAN", but not "WBRI"."""
    return _is_unknown(code) and not values.is_no_word(code) and bool(_VOWEL.search(code))


def _is_guess(span: Span) -> bool:
    return span.rule in _BY_LOOK and span.category in _GUESSED and not span.entry


def _find_codes(text: str, tables: Tables) -> Iterator[Range]:
    """Yield the codes in columns, and those that answer a label which asks for a class."""
    for row in tables.rows:
        yield from _find_field_names(text, row)
    for column in tables.columns:
        places = column.list_codes(column.judge())
        codes = {column.cells[place] for place in places}
        unknown = [code for code in codes if _is_unknown(code)]
        is_odd_one_out = len(unknown) == 1 and _may_be_spoken(unknown[0])
        is_among_known = any(code.isalpha() for code in codes.difference(unknown))
        names = unknown if is_odd_one_out and is_among_known else []
        yield from (place for place in places if column.cells[place] not in names)
    for answer in _ANSWER.finditer(text):
        value = answer["value"]
        if not values.may_be_code(value) or values.may_be_initials(value):
            continue
        label = _LABEL.search(text, max(0, answer.start() - _LONGEST_LABEL), answer.start())
        if label and names_a_class(label[0]):
            yield answer.span("value")


def _find_field_names(text: str, row: Row) -> Iterator[Range]:
    """Yield a database's short names for its fields: "DECOM" beside "PLACE_PROVIDER"."""
    if not row.own:
        return
    joined = ["_" in text[start:end] for start, end in row.block.cells]  # "PER_ID", "DOB_DD"
    has_field = any(headings.is_field(text[start:end]) for start, end in row.own)
    if not has_field and joined.count(True) <= joined.count(False):
        return
    for start, end in row.block.cells:
        cell = text[start:end]
        is_shortened = cell.isupper() or cell.endswith("ID")
        if is_shortened and cell.isalpha() and not values.may_be_initials(cell):
            yield start, end


def _is_no_name(text: str, place: Range, scores: Scores | None) -> bool:
    """Return whether nothing suggests that a code is a name that was typed in its place."""
    start, end = place
    code = text[start:end]
    if values.holds_name(code):
        return False
    if values.is_no_word(code):
        return True
    if scores is None:
        return False  # no list has every surname, so without the model any word may be one
    word = code.lower()
    is_common_name = scores.is_known(word) and not is_everyday(word)
    return not (is_common_name and scores.find_best(start, end).named >= DOUBTED)
