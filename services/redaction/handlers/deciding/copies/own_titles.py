"""The heading and date that a file gives itself, as one recipient's copy writes them.

Nothing is made up: a title has only words that the copy shows. This module does no I/O.
"""

import re
import textwrap
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice, takewhile

from services.redaction.chronology.dating import Dating
from services.redaction.chronology.when import (
    DAY,
    MONTH,
    When,
    find_date,
    in_words,
    locate_date,
    read_when,
)
from services.redaction.domain.copies.comparison import apply_within
from services.redaction.domain.copies.file_titles import MAX_TITLE
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.reading.reader_notes import Range
from services.redaction.domain.reading.recognised import list_guesses, overlaps
from services.redaction.domain.reading.senders_words import SendersWords
from services.redaction.domain.register.entries import DateStyle
from services.redaction.domain.spans import Category, Replacement
from services.redaction.editions.apply import is_withheld
from services.redaction.engine.copies.pipeline import Wanted

_OPENING = 25  # blocks
_PROSE = 200  # characters of a paragraph, from which on the body has begun
_SHOWN_PARTS = frozenset({"", "Main text", "Slide 1", "Email 1"})
_MAIL = frozenset({"eml", "msg", "winmail"})
_MARKING = re.compile(
    r"(?i)(?:official|sensitive|confidential|restricted|strictly|private|and|\W)+"
)
_SECTION = re.compile(r"(?i)(?:section |part )?\d{1,2}(?:\.\d+)*[.):]?\s+(?!\w+ \d{4})")
_LABEL = re.compile(r"\[[^\[\]]*\]")
_ITSELF = "report|letter|meeting|conference|visit|assessment|statement|referral|return|issue"
_DATED = re.compile(
    rf"(?i)(?:(?:^|(?<=[^a-z ])) *dated?|\bdate of (?:this |the )?(?:{_ITSELF})"
    rf"|\b(?:{_ITSELF}) date|\bdate (?:completed|written|sent|issued))"
    r"[-:\s]+(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? +)?\Z"
)
"""What stands before a document's own date. A birth, a review or an incident has another."""
_WAITS_FOR_ANSWER = re.compile(r"(?i)[:?]\s*$|\b(?:dates?|born|birth|d\.?o\.?b|died|death)\b")
_FURTHEST = 100_000  # days


@dataclass(frozen=True, slots=True)
class Opening:
    """Where a file's first headings are, and its own date, which is ``day`` as an ISO text."""

    headings: Sequence[Range] = ()
    date: Range = (0, 0)
    day: str = ""

    def __bool__(self) -> bool:
        return bool(self.headings or self.day)


@dataclass(frozen=True, slots=True)
class OwnTitle:
    """A file's heading and date for one recipient; ``order`` is its ``ContentsEntry.order``."""

    heading: str = ""
    date: str = ""
    order: str = ""

    @property
    def words(self) -> str:
        """``Strategy meeting, 14 March 2025``, or the one of the two that there is."""
        return ", ".join(filter(None, (self.heading, self.date)))


def find_opening(reading: Reading) -> Opening:
    """The subject and date of an email, else those at the top of the first page."""
    text, blocks = reading.text, list(islice(_list_first_blocks(reading), _OPENING))
    headings = []
    if reading.file_type in _MAIL:
        blocks = list(takewhile(lambda one: one.kind is BlockKind.ROW, blocks))
        rows = (one.cells for one in blocks if one.cells[1:])
        headings = [cells[1] for cells in rows if text[slice(*cells[0])] == "Subject"][:1]
    else:
        headings = list(_list_headings(reading, blocks))
    for start, end in (*_list_dates(text, blocks), *_list_dates_in(text, headings[:1])):
        if len(day := read_when(text[start:end]).start) >= MONTH:
            return Opening(headings, (start, end), day)
    return Opening(headings)


def _list_first_blocks(reading: Reading) -> Iterator[Block]:
    """Those of the first page, without headers, comments and what is hidden."""
    part = ""
    last = reading.pages[0].end if reading.pages else (*reading.page_starts, len(reading.text))[0]
    for block in takewhile(lambda one: one.start < last, reading.blocks):
        words = reading.text[block.start : block.end]
        if block.kind is BlockKind.PART:
            part = words
        elif part in _SHOWN_PARTS and block.kind is not BlockKind.NOTE and words.strip():
            yield block


def _list_headings(reading: Reading, blocks: Sequence[Block]) -> Iterator[Range]:
    """Headings and lines in bold, until the body or its first numbered section begins."""
    for block in blocks:
        words = reading.text[block.start : block.end]
        if len(words) > _PROSE or _SECTION.match(words):
            return
        bold = any(start <= block.start and block.end <= end for start, end in reading.bold)
        stands_out = block.kind is BlockKind.HEADING or (block.kind is BlockKind.PARAGRAPH and bold)
        start, end = locate_date(words)
        is_date = end and (not start or _DATED.search(words[:start])) and not words[end:].strip()
        if stands_out and not (is_date or _MARKING.fullmatch(words) or words.endswith(":")):
            yield block.start, block.end


def _list_dates(text: str, blocks: Sequence[Block]) -> Iterator[Range]:
    """Dates that are said to be the document's, and one on a line of its own, as in a letter."""
    before = ""
    for block in blocks:
        if block.end - block.start > _PROSE and block.kind is not BlockKind.ROW:
            return
        at = block.start
        while (found := locate_date(text[at : block.end]))[1]:
            start, end = at + found[0], at + found[1]
            lead, rest = text[block.start : start], text[end : block.end]
            above, _, left = f"{before}\n{lead}".rpartition("\n")
            alone = not (left.strip() or rest.partition("\n")[0].strip(" ."))
            alone &= block.kind is BlockKind.PARAGRAPH
            asked = _WAITS_FOR_ANSWER.search(above.rpartition("\n")[2])
            if _DATED.search(f"{before}\n{lead}") or (alone and not asked):
                yield start, end
            at = end
        before = text[block.start : block.end]


def _list_dates_in(text: str, headings: Sequence[Range]) -> Iterator[Range]:
    for first, last in headings:
        start, end = locate_date(text[first:last])
        yield first + start, first + end


def quote_opening(reading: Reading) -> str:
    """The heading and date in the file's own words, for those who read the original."""
    opening = find_opening(reading)
    heading = "".join(_shorten(reading.text[slice(*one)]) for one in opening.headings[:1])
    said = not opening.day or find_date(heading).start == opening.day
    return OwnTitle(heading, "" if said else in_words(opening.day)).words


def write_own_title(
    reading: Reading, wanted: Wanted, list_written: Callable[[], Sequence[Replacement]]
) -> OwnTitle:
    """The title in the copy that is ``wanted``; ``list_written`` gives what that writes for what.

    There is no heading or date where any of it is withheld, covered, hidden or only guessed.
    """
    opening = find_opening(reading)
    if not opening:
        return OwnTitle()
    made = list_written()
    boxes = [box for box in wanted.regions if box.page == 1]
    words = reading.pages[0].words if reading.pages and boxes else ()
    covered = [(one.start, one.end) for one in words if any(box.meets(one) for box in boxes)]
    gone = [(one.start, one.end) for one in (*wanted.withheld, *filter(is_withheld, made))]
    unseen = Covered([*covered, *gone, *list_guesses(reading)])
    heading, place = _write_heading(reading, opening.headings, made, unseen)
    if not opening.day or unseen.touches(*opening.date):
        return OwnTitle(heading)
    dating = Dating(wanted.audience, wanted.register)
    date = _write_date(opening, wanted, made, dating)
    order = find_order(opening.day, dating) if date else ""
    said = heading and find_date(reading.text[slice(*place)]).start == opening.day
    return OwnTitle(heading, "" if said else date, order)


def _write_heading(
    reading: Reading, headings: Sequence[Range], made: Sequence[Replacement], unseen: Covered
) -> tuple[str, Range]:
    """The first that keeps a word of its own: a letterhead may be one label."""
    for start, end in headings:
        if unseen.touches(start, end) or re.search(r"cross\w+ out:", reading.text[start:end]):
            break
        noted = "[" in reading.text[start:end]
        parts = SendersWords(reading).list_between(start, end) if noted else [(start, end)]
        words = _shorten("".join(apply_within(reading.text, made, *part) for part in parts))
        if words.isprintable() and any(map(str.isalpha, _LABEL.sub("", words))):
            return words, (start, end)
    return "", (0, 0)


def _write_date(
    opening: Opening, wanted: Wanted, made: Sequence[Replacement], dating: Dating
) -> str:
    """Nothing unless the copy writes this date by the recipient's rule.

    One that it shows in two ways, as a day and as counted, would tell them which day is Day 0.
    """
    place = [opening.date]
    if any(
        one.category is Category.DATE_OF_BIRTH and overlaps(place, one.start, one.end)
        for one in wanted.spans
    ):
        return ""
    shown = [one.text for one in made if overlaps(place, one.start, one.end)]
    written = dating.written(opening.day)
    if dating.is_secret(opening.day) or shown != [written] * (written != opening.day):
        return ""
    return dating.worded(opening.day).strip("[]").removeprefix("date").removeprefix(": ")


def find_order(day: str, dating: Dating) -> str:
    """What sorts an ISO day or month as exactly as the recipient may know it; else nothing.

    Counted days sort apart from months, between which they would tell which day is Day 0.
    """
    days = dating.days(When(day))
    if days is None:
        return ""
    if dating.style is DateStyle.DAY and dating.register.incident:
        return f"day {(days[0] - dating.register.incident).days + _FURTHEST:06}"
    return day[: DAY if dating.style is DateStyle.EXACT else MONTH]


def _shorten(heading: str) -> str:
    """On one line and no longer than a typed title, without cutting a label in two."""
    joined = _LABEL.sub(lambda label: label[0].replace(" ", "\0"), heading)
    return textwrap.shorten(joined, MAX_TITLE, placeholder="…", break_on_hyphens=False).replace(
        "\0", " "
    )
