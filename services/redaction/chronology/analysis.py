"""What a reviewer looks for first: likely duplicates, gaps in contact, services never asked."""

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
from shared.domain.organisations.public_services import SERVICES, PublicService

_ALIKE = 0.6
_NEIGHBOURS = 100  # rows of one day that each is compared with
_TICKS = "\u2611\u2612\u2713\u2714"
_EMPTY_BOX = "\u2610"
_YES = re.compile(rf"(?i)\W*(?:y|yes|seen|true)\b(?! ?/ ?no?\b)|[{_TICKS}]$")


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
    """Yield the periods of ``least`` days or more in which no row records the child as seen.

    They lie between the first row that does, and the last row of all.
    """
    placed = sorted(
        ((days, one) for one in events if not one.is_note and (days := one.days(dating))),
        key=lambda pair: pair[0][0],
    )
    day, seen, until = timedelta(days=1), None, date.min
    for (first, last), event in placed:
        if not is_recorded_as_seen(event):
            continue
        if seen and (first - until).days > least:
            yield Gap(until + day, first - day, seen, event)
        if last >= until:
            seen, until = event, last
    end = max((days[1] for days, _ in placed), default=until)
    if seen and (end - until).days >= least:
        yield Gap(until + day, end, seen, None)


def is_recorded_as_seen(event: Event) -> bool:
    """Return whether the agency itself answered Yes, in its column for whether it saw the child."""
    answer = event.said(Column.SEEN)
    # A form prints both answers, each with a box before it or after it. The unticked one goes.
    words = f"[^{_EMPTY_BOX}{_TICKS}]*"
    has_box_first = answer.startswith((_EMPTY_BOX, *_TICKS))
    unticked = _EMPTY_BOX + words if has_box_first else words + _EMPTY_BOX
    if _EMPTY_BOX in answer:
        answer = re.sub(unticked, "", answer).strip()
    return bool(_YES.match(answer))


class Answers(NamedTuple):
    """What the agencies said about seeing the child.

    ``answered`` and ``unanswered`` count rows. ``silent`` are the agencies of the latter.
    """

    answered: int
    unanswered: int
    silent: Sequence[str]
    first_seen: Event | None


def count_answers(events: Sequence[Event], dating: Dating) -> Answers:
    """Return how many rows say whether the child was seen, and the first dated one with a Yes."""
    entries = [event for event in events if not event.is_note]
    unanswered = [event for event in entries if not event.said(Column.SEEN)]
    sightings = (event for event in entries if is_recorded_as_seen(event) and event.days(dating))
    silent = sorted({event.agency for event in unanswered})
    return Answers(len(entries) - len(unanswered), len(unanswered), silent, next(sightings, None))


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
