"""A guess ends at a gap of the layout, without leaving half of a name readable.

The rules read across gaps, because a forename may stand in one field and its surname in the next.
A guess that crosses one is then cut into pieces. A piece stays proposed if it may be a name by
itself, or the other half of its neighbour. Figures that only spell a reference when they are read
across a gap are none. What the register holds is found across every gap.
"""

import re
from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from services.redaction.detectors.cells.headings import of_people
from services.redaction.detectors.cells.number_ends import end_numbers
from services.redaction.detectors.cells.rows import Range, get_pages
from services.redaction.detectors.cells.tables import Tables, read_tables
from services.redaction.detectors.entities.posts import find_role
from services.redaction.detectors.entities.runs import NAME as RULES
from services.redaction.detectors.entities.runs import head
from services.redaction.detectors.model.detector import NAME as LEARNED
from services.redaction.detectors.ner.finding import NAME as MODEL
from services.redaction.detectors.ner.words import (
    is_cued,
    is_function_word,
    is_given_name,
    is_listed_name,
    is_role,
)
from services.redaction.detectors.registered.naming import NAME as REGISTER
from services.redaction.detectors.scoring.context import before
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text.gaps import Gap, Gaps
from services.redaction.detectors.word_lists.care_words import CARE_WORDS
from services.redaction.detectors.word_lists.form_words import FORM_WORDS
from services.redaction.detectors.word_lists.heads import FIELDS, PLAIN
from services.redaction.domain.detection.overlap import DROP_BELOW, LISTED, PEOPLE, moved
from services.redaction.domain.names.person_names import PARTICLES
from services.redaction.domain.ranges import Covered
from services.redaction.domain.spans import Category, Reason, Span, made_by
from shared.text.folding import fold_word
from shared.text.words import LETTER_WORD

_Read = Callable[[str], list[Span]]

_BODIES = frozenset(
    (Category.ORGANISATION, Category.SCHOOL, Category.HEALTH_PROVIDER, Category.PLACEMENT)
)
_NAMES = PEOPLE | _BODIES | {Category.PLACE}
_TITLES = TITLES | {"doctor"}
_OF_FORMS = CARE_WORDS | FIELDS | FORM_WORDS
_AFTER_TITLE = re.compile(
    r"\b(?:Mrs?|Ms|Miss|Dr)\.?[ \t]+(?:[A-Z]\.?[ \t]+){0,3}"
    r"(?P<surname>[A-Z][A-Za-z]+)(?=[\t\n]|   |\Z)"
)
_LINE_HEADING = re.compile(r"(?<=\n)(?P<first>[A-Z][a-z]+)(?: [a-z]+){1,2}:")
_NAME_AND_MARKS = re.compile(r"(?P<name>[^\s,]{2,}(?: [^\s,]{2,})+)(?:[ \t]+[A-Z])+")
_END_OF_CELL = re.compile(r" ?(?:[\t\r\n|]| [ \t]|\Z)|  ")
_MEASURE = re.compile(r"(?:(?<![\w/:.-])\d+(?:\.\d+)?(?: ?[a-z%/]+)?\s+|/ ?)\Z")  # not a date
_PAGE = 3_000  # characters
_OWN_GUESSES = frozenset((RULES, LEARNED, MODEL))
_TITLED = "run.titled"
_CLOSED = "\n~_\n"  # no rule reads across it
_CONTEXT = 80  # characters beside a guess that are read again with it
_FIRM = 0.7  # of a rule's confidence
_FULL_NAME = 0.95  # how sure the register is of two parts of a name


class _Piece(NamedTuple):
    """The part of a guess between two gaps, with its words folded.

    ``alone`` is what the rules find there when they cannot read across the gaps. ``role`` is the
    post that it would have as somebody's name.
    """

    start: int
    end: int
    words: list[str]
    alone: list[Span]
    role: str


def end_at_gaps(
    text: str, spans: Sequence[Span], read: _Read | None = None, tables: Tables | None = None
) -> list[Span]:
    """Return the spans, with each guess ended at the gaps that it crosses.

    ``read`` gives every rule's spans for a text. With it, each piece is also read by itself.
    """
    tables = tables or read_tables(text)
    gaps = Gaps(text, get_pages(text), tables.blocks)
    ended: list[Span] = []
    crossing: list[tuple[Span, list[Gap]]] = []
    overrun = _select_overrun(text, spans, gaps)
    for span in end_numbers(
        text, [span for span in spans if span not in overrun], gaps, tables.rows
    ):
        is_name = span.category in (PEOPLE if span.detector == REGISTER else _NAMES)
        crossed = gaps.find(span.start, span.end) if is_name else []
        ranges = _cut(span.start, span.end, crossed)
        is_in_boxes = all(end - start == 1 for start, end in ranges)
        if not crossed or is_in_boxes:
            ended.append(span)
        else:
            crossing.append((span, crossed))

    alone = _read_apart(text, [span for span, _ in crossing], gaps, read)
    for (span, crossed), found in zip(crossing, alone, strict=True):
        ranges = _cut(span.start, span.end, crossed)
        pieces = [_make_piece(text, gaps, start, end, found) for start, end in ranges]
        if span.detector == REGISTER:
            ended += _end_registered_name(span, pieces)
        elif _heads_many_lines(text, pieces[-1]):
            ended.append(moved(span, span.start, pieces[-2].end))
        else:
            ended += _end_guessed_name(text, span, pieces, crossed)
    return [_drop_marks(text, span) for span in ended]


def find_surnames_after_titles(text: str) -> Iterator[Span]:
    """Yield the surnames that a typed gap parts from their title. The rules stop at such a gap."""
    for found in _AFTER_TITLE.finditer(text):
        surname = fold_word(found["surname"])
        is_typed_apart = "\t" in found[0] or "   " in found[0]
        if is_typed_apart and is_listed_name(surname) and not of_people(surname):
            start, end = found.span("surname")
            yield made_by(_TITLED)(
                start, end, Category.PERSON, "Person", Reason.THIRD_PARTY, RULES, _FIRM
            )


def _drop_marks(text: str, span: Span) -> Span:
    """Return a guess without the bare letters that end its cell or line after a whole name.

    No initial follows a forename and a surname, so those are the marks of the next columns.
    """
    if span.category not in PEOPLE or span.detector not in {REGISTER, *_OWN_GUESSES}:
        return span
    found = _NAME_AND_MARKS.fullmatch(text, span.start, span.end)
    if found is None or span.rule == REGISTER or not _END_OF_CELL.match(text, span.end):
        return span
    first, *_, last = map(fold_word, found["name"].split())
    if not is_given_name(first) or is_given_name(last):
        return span
    return moved(span, span.start, found.end("name"))


def _cut(start: int, end: int, gaps: Sequence[Gap]) -> list[Range]:
    starts = [start, *(gap.end for gap in gaps)]
    ends = [*(gap.start for gap in gaps), end]
    return list(zip(starts, ends, strict=True))


def _read_apart(
    text: str, spans: Sequence[Span], gaps: Gaps, read: _Read | None
) -> list[list[Span]]:
    """Return, for each span, the names that are found around it when every gap is closed."""
    stretches: list[str] = []
    starts: list[int] = []
    origins: list[tuple[int, int]] = []
    size = 0
    for number, span in enumerate(spans):
        first, last = max(0, span.start - _CONTEXT), min(len(text), span.end + _CONTEXT)
        for start, end in _cut(first, last, gaps.find(first, last)):
            if start < span.end and span.start < end:
                stretches.append(text[start:end] + _CLOSED)
                starts.append(size)
                origins.append((number, start - size))
                size += len(stretches[-1])

    found: list[list[Span]] = [[] for _ in spans]
    for name in read("".join(stretches)) if read and stretches else ():
        if name.category in _NAMES and name.confidence >= DROP_BELOW:
            number, shift = origins[bisect_right(starts, name.start) - 1]
            found[number].append(moved(name, name.start + shift, name.end + shift))
    return found


def _make_piece(text: str, gaps: Gaps, start: int, end: int, found: Sequence[Span]) -> _Piece:
    end = start + (len(text[start:end].rstrip(" &,")) or end - start)
    words = [fold_word(word) for word in LETTER_WORD.findall(text, start, end)]
    alone = [name for name in found if name.start < end and start < name.end]
    first = max(0, start - _CONTEXT)
    around = gaps.write_out(first, end + _CONTEXT)
    return _Piece(start, end, words, alone, find_role(around, start - first, end - first))


def _find_cover(piece: _Piece, *, registered: bool) -> Span | None:
    """Return the longest name that holds all of a piece without the help of its neighbours."""
    names = [name for name in piece.alone if (name.detector == REGISTER) == registered]
    covers = [name for name in names if name.start <= piece.start and piece.end <= name.end]
    return max(covers, key=lambda name: (name.end - name.start, name.confidence), default=None)


def _is_registered_in_full(piece: _Piece) -> bool:
    cover = _find_cover(piece, registered=True)
    return cover is not None and cover.confidence >= _FULL_NAME


def _is_firm_alone(piece: _Piece) -> bool:
    cover = _find_cover(piece, registered=False)
    return cover is not None and cover.confidence >= _FIRM


def _select_overrun(text: str, spans: Sequence[Span], gaps: Gaps) -> set[Span]:
    """Return the guesses that add the next line's plain words to a whole registered name.

    With the surname first, those look like middle names. The register's own match stands instead.
    """
    people = [span for span in spans if span.category in PEOPLE]
    matches = sorted(span for span in people if span.detector == span.rule == REGISTER)
    matched = Covered(match[:2] for match in matches)
    overrun = set()
    for span in people:
        index = bisect_right(matches, span.start, key=lambda match: match.start) - 1
        if index < 0 or span.detector not in {REGISTER, *_OWN_GUESSES}:
            continue
        match = matches[index]
        if not span.start < match.end < span.end or match.confidence < _FULL_NAME:
            continue
        added = map(fold_word, LETTER_WORD.findall(text, match.end, span.end))
        is_plain = all(_is_everyday(word) and not is_listed_name(word) for word in added)
        is_guess = span.rule != REGISTER and not matched.touches(match.end, span.end)
        if is_plain and is_guess and gaps.is_line_end(match.end):
            overrun.add(span)
    return overrun


def _end_registered_name(span: Span, pieces: Sequence[_Piece]) -> list[Span]:
    """Return the name whole, unless it took a word of another mention beyond the gap."""
    covers = [cover for piece in pieces if (cover := _find_cover(piece, registered=True))]
    if len(covers) == len(pieces) and any(map(_is_registered_in_full, pieces)):
        # Initials beside somebody's name are more surely hers than they are by themselves.
        return [
            cover._replace(confidence=max(cover.confidence, span.confidence))
            if cover.entry == span.entry
            else cover
            for cover in covers
        ]
    return [span]


def _end_guessed_name(
    text: str, span: Span, pieces: Sequence[_Piece], gaps: Sequence[Gap]
) -> list[Span]:
    """Return the pieces that may be names. The others are listed, unless they name a field."""
    answers = {index for index, piece in enumerate(pieces) if _answers_a_field(text, span, piece)}
    kept = {index for index, piece in enumerate(pieces) if _may_be_a_name(text, span, piece)}
    kept -= answers
    joined = set()  # to the piece before
    halves = set()  # of one person's name, which keep the guess's label
    for index, (left, right) in enumerate(pairwise(pieces)):
        is_apart = index in answers or _is_only_a_mark(text, span, left, gaps[index], right)
        if is_apart or not _are_halves(text, span, left, right):
            continue
        kept |= {index, index + 1} if span.category in PEOPLE else {index}
        if all(map(_is_forename, left.words)):
            halves |= {index, index + 1}
        if _is_one_name(text, span, left, gaps[index], right):
            joined.add(index + 1)

    ended: list[Span] = []
    for index, piece in enumerate(pieces):
        if index in joined:
            ended[-1] = moved(span, ended[-1].start, piece.end)
        elif index in halves:
            ended.append(moved(span, piece.start, piece.end))
        elif index in kept:
            ended.append(_label_piece(span, piece))
        elif piece.words and not _names_a_field(text, piece):
            ended.append(moved(span, piece.start, piece.end)._replace(confidence=LISTED))
    return ended


def _answers_a_field(text: str, span: Span, piece: _Piece) -> bool:
    """Return whether an everyday word answers a field that asks for a thing, and for nobody.

    "Cedar" is a forename too, but not after "Unit". A firm guess has better reasons than its look.
    """
    is_weak = span.confidence < _FIRM and span.detector in _OWN_GUESSES
    is_one_word = len(piece.words) == 1 and ordinary(piece.words[0])
    if not (is_weak and span.category in PEOPLE and is_one_word) or _is_firm_alone(piece):
        return False
    field, marks = before(text, piece.start)
    return marks.strip(" \t") == "" and field.istitle() and _asks_for_a_thing(fold_word(field))


def _heads_many_lines(text: str, piece: _Piece) -> bool:
    """Return whether a word begins what stands before a colon in several lines: "Call handler:"."""
    heading = _LINE_HEADING.match(text, piece.start)
    if heading is None or heading.end("first") != piece.end or is_cued(text, *piece[:2]):
        return False
    if not ordinary(piece.words[0]) or is_given_name(piece.words[0]):
        return False
    near = text[max(0, piece.start - _PAGE) : piece.end + _PAGE]
    return f"\n{near}".count(f"\n{heading[0]}") > 1


def _is_only_a_mark(text: str, span: Span, letter: _Piece, gap: Gap, name: _Piece) -> bool:
    """Return whether a bare letter is a cross, a flag or a unit, and no initial of what follows.

    A whole name needs no initial, and a unit or a flag follows its figure.
    """
    if letter.end - letter.start > 1 or not name.words or span.category not in PEOPLE:
        return False
    previous, _ = before(text, letter.start)
    if of_people(previous) or fold_word(previous).rstrip(".") in _TITLES:
        return False
    cover = _find_cover(name, registered=False)
    if cover is not None and " " in text[cover.start : cover.end]:
        return gap.ends_line or is_given_name(name.words[0])
    is_by_look = span.rule in {LEARNED, MODEL} and span.confidence < _FIRM
    may_be_surname = _may_be_a_name(text, span, name) or any(map(is_listed_name, name.words))
    measure = _MEASURE.search(text, max(0, letter.start - _CONTEXT), letter.start)
    return is_by_look and not may_be_surname and measure is not None


def _asks_for_a_thing(word: str) -> bool:
    return word in PLAIN and word in _OF_FORMS and not of_people(word)


def _is_everyday(word: str) -> bool:
    return len(word) == 1 or ordinary(word) or is_role(word) or is_function_word(word)


def _may_be_a_name(text: str, span: Span, piece: _Piece) -> bool:
    """Return whether a piece needs no other half to be taken for a name."""
    if span.detector not in _OWN_GUESSES:
        return True  # an operator's recogniser may know more than our lists
    if _is_firm_alone(piece):
        return True
    if any(is_given_name(word) or not _is_everyday(word) for word in piece.words):
        return True
    surnames = [word for word in piece.words if is_listed_name(word)]
    if not surnames:
        return False
    if span.category in PEOPLE and span.confidence >= _FIRM and _OF_FORMS.isdisjoint(surnames):
        return True
    previous, _ = before(text, piece.start)
    return of_people(previous) or is_cued(text, piece.start, piece.end)


def _is_forename(word: str) -> bool:
    """Return whether a word is one of those that a surname follows."""
    return len(word) == 1 or is_given_name(word) or word in _TITLES or word in PARTICLES


def _names_a_field(text: str, piece: _Piece) -> bool:
    """Return whether a piece is a form's own words, which no list has as a name or a title."""
    for word in piece.words:
        is_a_name = is_listed_name(word) and not is_function_word(word)
        if is_a_name or word in _TITLES or not _is_everyday(word):
            return False
    return text.startswith(":", piece.end) or not _OF_FORMS.isdisjoint(piece.words)


def _are_halves(text: str, span: Span, left: _Piece, right: _Piece) -> bool:
    """Return whether two neighbouring pieces may be one name."""
    if not (left.words and right.words):
        return False
    if _is_registered_in_full(left) or _is_registered_in_full(right):
        return False
    if span.category not in PEOPLE:
        # "Primary School" names none, so its name is what stands before it.
        is_kind = head(right.words[-1]) in _BODIES
        return is_kind and all(head(word) or word in PLAIN for word in right.words)
    if _names_a_field(text, left) or _names_a_field(text, right):
        return False
    if all(map(_is_forename, left.words)) or all(map(is_given_name, right.words)):
        return True
    return _may_lack(left, right) or _may_lack(right, left)


def _may_lack(name: _Piece, other: _Piece) -> bool:
    """Return whether everyday words may be the surname beside forenames that no list has."""
    if all(map(_is_everyday, name.words)) and not any(map(is_given_name, name.words)):
        return False
    if len(name.words) == 1:
        return len(other.words) == 1
    return all(is_listed_name(word) and word not in _OF_FORMS for word in other.words)


def _is_one_name(text: str, span: Span, left: _Piece, gap: Gap, right: _Piece) -> bool:
    """Return whether two halves keep one label. Each cell of a table has its own."""
    if "\t" in text[gap.start : gap.end]:
        return False
    if span.category not in PEOPLE:
        return gap.ends_line
    if not all(map(_is_forename, left.words)):
        return False
    # Two forenames may be two children, but not after a title or an initial.
    return not (is_given_name(left.words[-1]) and is_given_name(right.words[0]))


def _label_piece(span: Span, piece: _Piece) -> Span:
    """Return a piece as what it is by itself. A post beyond another piece is not its own."""
    name = moved(_find_cover(piece, registered=False) or span, piece.start, piece.end)
    if name.category not in PEOPLE:
        return name
    name = name._replace(confidence=max(name.confidence, span.confidence))
    if piece.role:
        return name._replace(category=Category.STAFF, label=piece.role, reason=Reason.STAFF)
    return name._replace(category=Category.PERSON, label="Person", reason=Reason.THIRD_PARTY)
