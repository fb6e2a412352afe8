"""The rows of several files in one order, with the words and dates of one audience."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from itertools import count, groupby, pairwise, repeat
from operator import attrgetter
from typing import NamedTuple

from services.redaction.chronology.columns import Column, is_date
from services.redaction.chronology.copies import BIRTH, HIDDEN, Copy
from services.redaction.chronology.dating import Dating, Days
from services.redaction.chronology.event_dates import CopiedDate, read_copied_date, read_copied_end
from services.redaction.chronology.lines import tuples_as
from services.redaction.chronology.paragraphs import TEXT
from services.redaction.chronology.rows import FLAGS, GUESSES, Flag, Row, Rows
from services.redaction.chronology.tables import cell, place, strip_headings
from services.redaction.chronology.titles import says_only_whose
from services.redaction.chronology.when import IN_FIGURES, MONTH, When
from services.redaction.domain.register.entries import DateStyle, Register
from services.redaction.domain.withholding.withheld import WITHHELD
from shared.domain.copies.audience import Audience, AudienceKind
from shared.system.heap import collector_paused
from shared.text.folding import fold_case

_DATES = (Column.DATE, Column.END_DATE)
_TIMES = (Column.TIME, Column.END_TIME)
_LONGEST_HEADING = 60
_NEAR = 20  # rows
_WITH_NAMES = Dating(Audience(AudienceKind.OWN), Register())


@dataclass(frozen=True, slots=True)
class Source:
    """One file: whose it is, what it is cited as, its rows, and the copy that has their words.

    ``agency`` is empty where the file's own column names the agencies, or else ``unnamed`` does.
    """

    id: str
    agency: str
    cited: str
    rows: Rows
    copy: Copy
    unnamed: str = ""

    def quote_line(self, at: int, dating: Dating) -> str:
        """A line of the copy as one text; empty if it is withheld."""
        cells = filter(None, self.copy.lines[at].cells)
        return " ".join(" | ".join(map(dating.generalise, cells)).split())


class Event(NamedTuple):
    """A row in the merged chronology. ``number`` counts the rows that the audience has of its file.

    ``when`` is the true date, for ``Dating`` alone to write, or the month where the copy has no
    more. It is empty where it is ``hidden``: withheld, covered, or only a label in the copy.
    """

    source: Source
    row: Row
    number: int
    when: When
    birth: bool = False
    hidden: bool = False

    def said(self, role: Column) -> str:
        """The words in the column with this role."""
        if role is Column.EVENT:
            return self._quote_with_body() if self.row.body else self._cell(self.row.event)
        at = place(self.source.rows.tables[self.row.table][1], role)
        return "" if at == self.row.event else self._cell(at)

    def _quote_with_body(self) -> str:
        """Return the line that was taken in and the paragraphs under it, each on its own line."""
        opening = self._cell(self.row.event)
        # The date has its own column, so neither it nor an email's label "Date" is repeated.
        is_only_date = self.source.rows.tables[self.row.table][1][self.row.event] is Column.DATE
        is_label = self.source.copy.lines[self.row.lines[0]].table != TEXT
        passages = [opening] if opening and not (is_only_date or is_label) else []
        body = [" ".join(self.source.copy.lines[number].cells).strip() for number in self.row.body]
        # Passages must not read as neighbours where something between them is withheld.
        for is_withheld, run in groupby(body, lambda text: text in {"", WITHHELD}):
            passages += [WITHHELD] if is_withheld else run
        return "\n".join(passages)

    def _cell(self, at: int) -> str:
        lines, own = self.source.copy.lines, self.row.lines
        for column, above in self.row.dittos:
            if column == at and f"{own[0]} {at}" not in self.source.copy.guarded:
                own = [above, *own[1:]] if cell(lines[above].cells, at) else own
        if len(own) == 1:
            return cell(lines[own[0]].cells, at)
        heading = self.source.rows.tables[self.row.table][0]
        headings = lines[heading].cells if heading >= 0 else ()
        parts = (cell(strip_headings(lines[one].cells, headings), at) for one in own)
        return " ".join(filter(None, parts))

    @property
    def agency(self) -> str:
        """Whose row it is."""
        return self.source.agency or self.said(Column.AGENCY) or self.source.unnamed

    @property
    def is_note(self) -> bool:
        """Whether it is an author's note, and no event."""
        return bool(self.row.flags and self.row.flags & Flag.NOTE)

    @property
    def text(self) -> str:
        """All that it says but its dates and times, for searching."""
        roles = self.source.rows.tables[self.row.table][1]
        has_other_lines = self.row.titles or self.row.dittos or self.row.body
        if len(self.row.lines) == 1 and self.row.event and not has_other_lines:
            cells = zip(self.source.copy.lines[self.row.lines[0]].cells, roles, strict=False)
            return "\n".join([text for text, role in cells if role not in _DATES])  # nearly always
        own = [
            self.said(Column.EVENT) if at == self.row.event else self._cell(at)
            for at, role in enumerate(roles)
            if role not in _DATES or at == self.row.event
        ]
        titles = (text for at in self.row.titles for text in self.source.copy.lines[at].cells)
        return "\n".join([*own, *(text for text in titles if not is_date(text))])

    @property
    def page(self) -> int:
        """Its page in what the audience reads; 0 where that has none."""
        return self.source.copy.lines[self.row.lines[0]].page

    @property
    def reference(self) -> str:
        """``H-03, page 4, row 12``, with the page of the original if it has pages."""
        number = self.source.copy.get_cited_page(self.row.lines[0])
        page = f", page {number}" if number else ""
        return f"{self.source.cited}{page}, row {self.number}"

    @property
    def kept(self) -> list[str]:
        """The words in it that people decided to leave."""
        row = self.row
        repeated = (at for _, at in row.dittos)
        lines = (*row.lines, *row.body, *row.titles, *self.source.rows.titles, *repeated)
        return [one for at in lines for one in self.source.copy.kept.get(str(at), ())]

    def dates(self, dating: Dating, *, worded: bool = False) -> tuple[str, str]:
        """Its start and its end as the audience reads them."""
        if self.hidden:
            return "[Withheld]", ""
        write = dating.worded if worded else dating.written
        return write(self.when.start, birth=self.birth), write(self.when.end, birth=self.birth)

    def days(self, dating: Dating) -> Days | None:
        """Its place among the days, as finely as the audience may know it."""
        return dating.days(self.when, birth=self.birth)

    def flags(self) -> list[str]:
        """What a reader should know of it."""
        if not self.row.flags or self.hidden:
            return []
        found = [said for flag, (said, _) in FLAGS.items() if self.row.flags & flag]
        is_as_read = not self.birth and len(self.when.start) >= len(self.row.when.start)
        if is_as_read:  # that its figures fit both orders would narrow a hidden day down
            found += [said for flag, said in GUESSES.items() if self.row.flags & flag]
        return ["Author's note", *found] if self.is_note else found

    def notes(self, dating: Dating) -> list[str]:
        """The titles above it, and the remaining columns, each after its heading.

        A date that was not read to its end is among them only for those who may see dates: no
        detector need have known it for one.
        """
        roles = [Column.SEEN, Column.NOTES, *([Column.AGENCY] if self.source.agency else [])]
        when, flags = self.row.when, self.row.flags
        remark = when.remark or (not self.hidden and "[" in self.said(Column.DATE))
        if flags or remark:
            roles += _TIMES if flags & Flag.TIME else ()
            plain = dating.style is DateStyle.EXACT and not self.birth
            plain = plain and all(dating.written(one) == one for one in (when.start, when.end))
            # A mark beside the date itself would show that it mirrors a birth.
            plain = plain and when.start not in dating.swapped_births
            roles += _DATES if plain and (remark or flags & (Flag.DATE | Flag.END)) else ()
        heading, columns = self.source.rows.tables[self.row.table]
        headings = self.source.copy.lines[heading].cells if heading >= 0 else ()
        found = [
            f"{name}: {text}" if (name := _short(cell(headings, at))) else text
            for at, role in enumerate(columns)
            if role in roles and at != self.row.event and (text := self._cell(at))
        ]
        until = [f"Until {self.when.end_time}"] if self.when.end_time else []
        return [*self._name_titles(dating), *until, *found]

    def _name_titles(self, dating: Dating) -> list[str]:
        """A title of the whole file is repeated only if it alone names a child."""
        source = self.source
        titles = [source.quote_line(at, dating) or "[Withheld]" for at in self.row.titles]
        if not any(name in one for one in titles for name in ("[", *dating.children)):
            common = (source.quote_line(at, dating) for at in source.rows.titles)
            titles[:0] = [one for one in common if any(name in one for name in dating.children)]
        # That a row is about the one child under review goes without saying.
        if all(says_only_whose(title, dating.only_child_names) for title in titles):
            return []
        return [f"Under: {' / '.join(one.rstrip(':') for one in titles)}"]


@lru_cache(maxsize=256)
def _short(heading: str) -> str:
    """A heading without the instructions that follow it."""
    if len(heading) > _LONGEST_HEADING:
        heading = re.split(r"\n| \(|[.:?] | - ", heading)[0]
    return " ".join(heading.split()).rstrip(":")


@collector_paused()
def merged(sources: Iterable[Source], dating: Dating = _WITH_NAMES) -> list[Event]:
    """Every row once, by date, time and sequence; those without a date last, as they stood.

    Where ``dating`` shows days but not that of a birth, the birth stands first in its month.
    """
    dated: list[Event] = []
    undated: list[Event] = []
    after: dict[int, str] = {}
    for own in _list_events_once(list(sources), dating):
        if dating.swapped_births:
            _unswap_births(own, dating.swapped_births)
        for above, event in pairwise(own):  # one without a time follows the row whose date it has
            if event.row.dated == above.row.dated and not event.when.time:
                after[id(event)] = above.when.time or after.get(id(above), "")
        dated += sorted([one for one in own if one.when.start], key=attrgetter("row.rank"))
        undated += [one for one in own if not one.when.start]
    dated.sort(key=attrgetter("row.sequence"))  # each sort keeps the order of its equals
    exact = dating if dating.style is DateStyle.EXACT else None
    days = {(one.when.start, one.birth) for one in dated} if exact else set()
    secret = {(day, birth) for day, birth in days if exact and exact.is_secret(day, birth=birth)}

    def moment(event: Event) -> str:
        day, time = event.when.start, event.when.time or after.get(id(event), "")
        return f"{day[:MONTH] if secret and (day, event.birth) in secret else day} {time}"

    dated.sort(key=moment)
    return dated + undated


def find_repeats(sources: Sequence[Source]) -> dict[str, str]:
    """Return the id of each file that reads just like an earlier one, with the id of the first.

    Two agencies may each have recorded the same, so only one agency's files are compared.
    """
    firsts: dict[tuple[str, int], list[Source]] = defaultdict(list)
    repeats = {}
    for source in sources:
        as_long = firsts[source.agency, len(source.copy.lines)]
        if first := next((earlier for earlier in as_long if _read_alike(earlier, source)), None):
            repeats[source.id] = first.id
        else:
            as_long.append(source)
    return repeats


def _read_alike(first: Source, second: Source) -> bool:
    pairs = zip(first.copy.lines, second.copy.lines, strict=True)
    return all(list(line.cells) == list(other.cells) for line, other in pairs)


def _list_events_once(sources: Sequence[Source], dating: Dating) -> Iterator[list[Event]]:
    """Yield each file's events, without those that it gave already when it was first sent.

    Only the reader's own files count, so she loses no row to a file that she does not have.
    """
    repeats = find_repeats(sources)
    sent_twice = {*repeats, *repeats.values()}
    given = set()
    for source in sources:
        events = list(_events(source, dating))
        if source.id in sent_twice:
            first = repeats.get(source.id, source.id)
            keys = [(first, *event.row.lines, event.when) for event in events]
            events = [event for event, key in zip(events, keys, strict=True) if key not in given]
            given.update(keys)
        yield events


def _unswap_births(events: list[Event], births: Mapping[str, str]) -> None:
    """Take a date in figures for a birth, if it is one with day and month swapped.

    It stays as it was read where only that reading lies between the rows above and below it.
    """
    for at, event in enumerate(events):
        start, end = event.when[:2]
        if start not in births and end not in births:
            continue
        row, source = event.row, event.source
        date = place(source.rows.tables[row.table][1], Column.DATE)
        if not event.birth and not IN_FIGURES.search(
            cell(source.copy.lines[row.dated].cells, date)
        ):
            continue
        sides = reversed(events[max(0, at - _NEAR) : at]), events[at : at + _NEAR]
        low, high = sorted(
            next((it.when.start for it in side if it.when.start != start), "") for side in sides
        )
        if not end and "" < low < start < high and not low <= births[start] <= high:
            events[at] = event._replace(birth=False)
        else:
            when = event.when._replace(
                start=births.get(start, start), end=births.get(end, end), uncertain=True
            )
            events[at] = event._replace(when=when, birth=True)


def _events(source: Source, dating: Dating) -> Iterator[Event]:
    lines, number, rows = source.copy.lines, 0, source.rows.rows
    if not source.copy.guarded and all(map(attrgetter("cells"), lines)):  # as nearly always
        whens, no = map(attrgetter("when"), rows), repeat(False)  # noqa: FBT003
        yield from tuples_as(Event, zip(repeat(source), rows, count(1), whens, no, no))
        return
    guarded = {int(one.partition(" ")[0]) for one in source.copy.guarded}
    hidden, births = map(source.copy.find_guarded, (HIDDEN, BIRTH))
    for row in rows:
        if not any(lines[at].cells for at in (*row.lines, *row.body)):
            continue
        number += 1
        if row.band in hidden or (row.body and not lines[row.band].cells):
            yield Event(source, row, number, When(), hidden=True)
        elif row.dated in guarded or not guarded.isdisjoint(row.lines):
            is_beside_birth = row.band == row.dated and row.band in births
            yield _guard(
                Event(source, row, number, row.when), dating, is_beside_birth=is_beside_birth
            )
        else:
            yield Event(source, row, number, row.when)


def _guard(event: Event, dating: Dating, *, is_beside_birth: bool) -> Event:
    """Return an event without what its copy hides of its dates and times.

    One that ``is_beside_birth`` may have its date from any cell of a line that has a birth.
    """
    row, copy = event.row, event.source.copy
    roles = event.source.rows.tables[row.table][1]
    lines = dict.fromkeys((row.dated, *row.lines))

    def is_guarded(kind: str, *wanted: Column) -> bool:
        cells = (f"{line} {place(roles, role)}" for role in wanted for line in lines)
        return kind in map(copy.guarded.get, cells)

    def quote(role: Column) -> str:
        return " ".join(cell(copy.lines[line].cells, place(roles, role)) for line in lines).strip()

    if is_guarded(HIDDEN, *_DATES):
        return event._replace(when=When(), hidden=True)
    when = row.when._replace(time="", end_time="") if is_guarded(HIDDEN, *_TIMES) else row.when

    start, date_cell = CopiedDate(when.start), quote(Column.DATE)
    is_from_text = row.flags & Flag.DATE_ELSEWHERE and place(roles, Column.DATE) == row.event
    if is_guarded(BIRTH, Column.DATE):
        start = read_copied_date(date_cell, when.start, dating, is_date_cell=not is_from_text)
    elif is_beside_birth and not date_cell:
        line = "\n".join(copy.lines[row.dated].cells)
        start = read_copied_date(line, when.start, dating, is_date_cell=False)
    if start.hidden or (when.start and not start.iso):
        return event._replace(when=When(), hidden=start.hidden)

    when = when._replace(start=start.iso)
    if when.end and is_guarded(BIRTH, *_DATES) and not dating.is_secret(when.end):
        end = read_copied_end(f"{date_cell} {quote(Column.END_DATE)}", when.end, dating)
        when = when._replace(end=end)
    return event._replace(when=when, birth=start.birth)


@dataclass(frozen=True, slots=True)
class Filter:
    """What is asked for; empty fields ask for all. ``person`` are the words that name them."""

    agency: str = ""
    person: Sequence[str] = ()
    first: date | None = None
    last: date | None = None
    words: str = ""
    keys: Collection[str] | None = None

    def applied(self, events: Sequence[Event], dating: Dating) -> Sequence[Event]:
        """The events that it lets through."""
        if self.keys is not None:
            events = [one for one in events if one.row.key in self.keys]
        if self.agency:
            events = [one for one in events if one.agency == self.agency]
        if self.first or self.last:
            first, last = self.first or date.min, self.last or date.max
            events = [
                one
                for one in events
                if (days := one.days(dating)) and days[0] <= last and first <= days[1]
            ]
        if self.person:
            names = re.compile(rf"(?<!\w)(?:{'|'.join(map(re.escape, self.person))})(?!\w)")
            events = [one for one in events if names.search(one.text)]
        if cited := re.fullmatch(r"(.+?),?(?: page \d+,)? row (\d{1,6})", self.words.lower()):
            place_ = (cited[1], int(cited[2]))
            return [one for one in events if (one.source.cited.lower(), one.number) == place_]
        if words := fold_case(self.words).split():
            texts = ((one, fold_case(one.text)) for one in events)
            events = [one for one, text in texts if all(word in text for word in words)]
        return events
