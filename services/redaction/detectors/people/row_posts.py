"""Settles the posts that only a whole file can tell: those of a table's rows, and false ones.

A cell gives somebody a post only under a heading such as "Role", in that person's own row.
Letters that are the initials of anybody in the file are no post.
"""

import re
from bisect import bisect_left
from collections.abc import Container, Iterator, Sequence
from itertools import groupby

from services.redaction.detectors.cells.rows import Range, rows_of
from services.redaction.detectors.entities.posts import (
    _find_role_without,
    _list_initials,
    _read_post,
    find_role,
)
from services.redaction.detectors.word_lists import cues
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.reading.model import Block
from services.redaction.domain.recipients.policy import is_numbered
from services.redaction.domain.spans import Category, Reason, Span

_ANY_STAFF = "Professional"
_BETWEEN_WORDS = re.compile(r"[/,;()&\n]| and | [-\u2013] ")
_ROLE = re.compile(
    r"(?i)(?:job |professional )?(?:role|post|position|designation)s?|job(?: title)?"
)
_NAME = re.compile(
    r"(?i)(?:(?:full|staff|sur|fore|first|last) ?)?names?|(?:those )?present|attendees?|attending"
    r"|in attendance|apologies|invited|invitees?|participants?|who|(?:staff )?members?|staff"
    r"|(?:name of )?(?:professional|practitioner|worker|officer|author|referrer)s?(?: name)?"
    r"|(?:recorded|completed|reported|seen) by"
)
_RECORDED_BY = re.compile(r"(?i)(?:recorded|logged|entered) by")
_AFTER_THE_NAME = re.compile(r" ?(?:\([^()]*\))?[ .]*")


def settle_posts(text: str, spans: Sequence[Span]) -> list[Span]:
    """Return the spans, which are in order, with the posts that the file gives their people."""
    people = [span for span in spans if span.category in PEOPLE]
    initials: set[str] = set()
    for person in people:
        initials |= _list_initials(text[person.start : person.end])
    posts = dict(_Tables(text, people, initials).list_posts()) if people else {}

    settled = []
    for span in spans:
        if span.category not in PEOPLE or not is_numbered(span):
            settled.append(span)
            continue
        post = span.label if span.category is Category.STAFF else ""
        if post and post == find_role(text, span.start, span.end):
            post = _find_role_without(initials, text, span.start, span.end)
        if post == _ANY_STAFF and text[span.start : span.end] in initials:
            post = ""  # Signing with initials makes no professional of a stepfather.
        if post in {"", _ANY_STAFF}:
            post = posts.get(span, post)
        settled.append(_give_post(span, post))
    return settled


def _give_post(span: Span, post: str) -> Span:
    if post == span.label or not (post or span.category is Category.STAFF):
        return span
    if post:
        return span._replace(category=Category.STAFF, label=post, reason=Reason.STAFF)
    return span._replace(category=Category.PERSON, label="Person", reason=Reason.THIRD_PARTY)


def _is_heading(pattern: re.Pattern[str], cell: str) -> bool:
    """Return whether a cell is such a heading, alone or among others: "Agency / role"."""
    return any(pattern.fullmatch(part.strip(" :")) for part in _BETWEEN_WORDS.split(cell))


def _is_heading_of_posts(cell: str) -> bool:
    return _is_heading(_ROLE, cell) or _is_heading(_RECORDED_BY, cell)


class _Tables:
    """Reads the rows of one text for the posts of its people."""

    def __init__(self, text: str, people: Sequence[Span], initials: Container[str]) -> None:
        self._text = text
        self._people = people
        self._starts = [person.start for person in people]
        self._initials = initials

    def list_posts(self) -> Iterator[tuple[Span, str]]:
        """Yield each name whose row gives a post. A later answer for a name is the better one."""
        for _table, rows in groupby(rows_of(self._text), lambda row: row.table):
            headings: list[str] = []
            tells_posts = False
            for row in rows:
                cells = [self._text[start:end] for start, end in row.cells]
                if not self._list_people((row.start, row.end)):
                    if not headings or any(_is_heading(_NAME, cell) for cell in cells):
                        headings = cells
                        tells_posts = any(map(_is_heading_of_posts, cells))
                elif any(_ROLE.fullmatch(cell.strip(" :")) for cell in cells):
                    # A row of a form: "Name", "Jo Platt", "Role", "Midwife".
                    yield from self._read_row(row, ["", *cells[:-1]])
                elif tells_posts and len(headings) == len(cells):
                    yield from self._read_row(row, headings)

    def _read_row(self, row: Block, headings: Sequence[str]) -> Iterator[tuple[Span, str]]:
        names: dict[int, Span] = {}
        roles = []
        for column, (heading, cell) in enumerate(zip(headings, row.cells, strict=True)):
            name = self._find_only_name(cell)
            if name and _is_heading(_RECORDED_BY, heading):
                yield name, _ANY_STAFF
            if name and _is_heading(_NAME, heading):
                names[column] = name
            elif _is_heading(_ROLE, heading):
                roles.append(column)
        for column in roles:
            # Among several names, the role is of the one straight before it.
            owner = next(iter(names.values())) if len(names) == 1 else names.get(column - 1)
            is_owners = len(roles) == 1 or column - 1 in names
            post = self._read_role(row.cells[column])
            if owner and is_owners and post:
                yield owner, post

    def _read_role(self, cell: Range) -> str:
        """Return the first post in a cell, unless the cell says whose kin somebody is."""
        words = self._text[cell[0] : cell[1]]
        for phrase in _BETWEEN_WORDS.split(words):
            if phrase.strip() not in self._initials and (post := _read_post(phrase)):
                return post
            if not cues.RELATIONS.isdisjoint(phrase.lower().split()):
                break
        return ""

    def _find_only_name(self, cell: Range) -> Span | None:
        """Return the name that is all of a cell, but for a bracket after it."""
        people = self._list_people(cell)
        if not people or people[0].start != cell[0]:
            return None
        return people[0] if _AFTER_THE_NAME.fullmatch(self._text, people[0].end, cell[1]) else None

    def _list_people(self, cell: Range) -> Sequence[Span]:
        return self._people[bisect_left(self._starts, cell[0]) : bisect_left(self._starts, cell[1])]
