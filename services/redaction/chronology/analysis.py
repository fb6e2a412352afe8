"""What a reviewer looks for first: likely duplicates, gaps in contact, services never asked."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from datetime import date, timedelta
from itertools import groupby
from typing import NamedTuple

from services.redaction.chronology.columns import Column
from services.redaction.chronology.dating import Dating
from services.redaction.chronology.merged import Event
from services.redaction.chronology.rows import likeness, words_in
from shared.domain.public_services import SERVICES, PublicService

_ALIKE = 0.6
_NEIGHBOURS = 100  # rows of one day that each is compared with
_NOT_SEEN = re.compile(
    r"(?i)\b(?:not (?:seen|brought|present|at home|attend\w*)|no (?:contact|access|reply|answer|"
    r"involvement)|dna|wnb|failed to attend|cancelled|absent|missed)\b"
    r"|^\W*(?:(?:tele)?phone|t/?c\b|call\b|e-?mail|letter|text\b)"
)
_YES = re.compile(r"(?i)\W*(?:y|yes|seen|true)\b|[\u2611\u2612\u2713\u2714]")


def duplicates(events: Sequence[Event], dating: Dating) -> Iterator[tuple[Event, Event]]:
    """Pairs on the same date whose events share most of their words; each later row once."""
    placed = (one for one in events if not one.is_note)
    for days, group in groupby(placed, lambda one: (one.days(dating) or (None,))[0]):
        same = [(one, words_in(one.said(Column.EVENT))) for one in group] if days else []
        for at, (later, words) in enumerate(same):
            for earlier, theirs in same[max(0, at - _NEIGHBOURS) : at]:
                if likeness(words, theirs) >= _ALIKE:
                    yield earlier, later
                    break


class Gap(NamedTuple):
    """The days from ``first`` to ``last``, between the sightings ``before`` and ``after``."""

    first: date
    last: date
    before: Event
    after: Event | None

    @property
    def days(self) -> int:
        """How long it is."""
        return (self.last - self.first).days + 1


def gaps(events: Sequence[Event], dating: Dating, least: int) -> Iterator[Gap]:
    """Periods of ``least`` days or more, up to the last row, in which no row saw the child."""
    placed = sorted(
        ((days, one) for one in events if not one.is_note and (days := one.days(dating))),
        key=lambda pair: pair[0][0],
    )
    day, seen, until = timedelta(days=1), None, date.min
    for (first, last), event in placed:
        if not _saw_the_child(event):
            continue
        if seen and (first - until).days > least:
            yield Gap(until + day, first - day, seen, event)
        if last >= until:
            seen, until = event, last
    end = max((days[1] for days, _ in placed), default=until)
    if seen and (end - until).days >= least:
        yield Gap(until + day, end, seen, None)


def _saw_the_child(event: Event) -> bool:
    if said := event.said(Column.SEEN):
        return bool(_YES.match(said))
    return not _NOT_SEEN.search(event.said(Column.EVENT))


class Mention(NamedTuple):
    """A service, in how many rows it stands, and the first of them."""

    service: PublicService
    rows: int
    first: Event


def never_asked(events: Sequence[Event], asked: Collection[str]) -> list[Mention]:
    """The services that rows mention and that are not among the codes ``asked``."""
    others = {code: one for code, one in SERVICES.items() if code not in asked}
    counts: Counter[str] = Counter()
    firsts: dict[str, Event] = {}
    for event in events if others else ():
        text = event.text.lower()
        for code, service in others.items():
            if service.words.search(text):
                counts[code] += 1
                firsts.setdefault(code, event)
    return [Mention(others[code], rows, firsts[code]) for code, rows in counts.most_common()]
