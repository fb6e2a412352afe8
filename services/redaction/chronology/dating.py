"""Dates and ages as one audience may know them.

The policy writes every date. Filters, gaps and the timeline get days that are no finer than those
words, so that no question tells more than reading does.
"""

import re
from collections.abc import Iterable
from dataclasses import replace
from datetime import date, timedelta
from functools import cached_property

from services.redaction.chronology.when import (
    DAY,
    MONTH,
    When,
    days_of,
    in_words,
    normalise_date,
    read_when,
)
from services.redaction.domain.dates.age_labels import age_band
from services.redaction.domain.dates.date_labels import days_from
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients import policy
from services.redaction.domain.recipients.policy import Treatment
from services.redaction.domain.register.entries import DateStyle, Entry, Register
from services.redaction.domain.spans import Category, Reason, Span
from shared.domain.copies.audience import Audience, AudienceKind

Days = tuple[date, date]
_COUNTED = re.compile(r"(?i)\[?(?:day ?0)? ?(?:([-+]) ?(\d{1,5}))?\]?")
_FURTHEST = timedelta(days=99_999)
_WEEKS_FROM, _MONTHS_FROM, _YEARS_FROM = 14, 3, 24


class Dating:
    """The date policy of one audience: no finer than the register's, or than was ``approved``."""

    def __init__(
        self, audience: Audience, register: Register, approved: Iterable[DateStyle] = ()
    ) -> None:
        styles = (policy.date_style(audience, register), *approved)
        self.style = max(styles, key=tuple(DateStyle).index)
        self.audience = audience
        self.register = replace(register, dates=((audience.kind, self.style),))
        self._born: dict[str, list[str]] = {}
        for entry in register.entries:
            if entry.dob:
                self._born.setdefault(entry.dob.isoformat(), []).append(entry.label)
        self._written: dict[tuple[str, bool], str] = {}
        self._days: dict[tuple[str, str, bool], Days | None] = {}

    def written(self, iso: str, *, birth: bool = False) -> str:
        """The ISO date itself where the audience may see it, else what their documents say."""
        if self.style is DateStyle.EXACT and not birth and iso not in self._born:
            return iso
        if (iso, birth) not in self._written:
            owners = self._born.get(iso) or ([""] if birth else [])
            spans = [_span(Category.DATE_OF_BIRTH, one) for one in owners] or [_span(Category.DATE)]
            words = in_words(iso) if iso else ""
            made = (
                policy.replacements(
                    words, [one._replace(end=len(words))], self.audience, self.register, Labeller()
                )
                for one in (spans if iso else ())
            )
            self._written[iso, birth] = next((one[0].text for one in made if one), iso)
        return self._written[iso, birth]

    def worded(self, iso: str, *, birth: bool = False) -> str:
        """The same for a page: ``22 May 2016``."""
        written = self.written(iso, birth=birth)
        return in_words(iso) if iso and written == iso else written

    def days(self, when: When, *, birth: bool = False) -> Days | None:
        """The first and last day that the written date can mean; None if it has no place."""
        if not when.start or self.style is DateStyle.SEASON:
            return None
        if (when.start, when.end, birth) not in self._days:
            self._days[when.start, when.end, birth] = self._placed(when, birth=birth)
        return self._days[when.start, when.end, birth]

    def _placed(self, when: When, *, birth: bool) -> Days | None:
        ends = []
        for iso in (when.start, when.end or when.start):
            secret = self.is_secret(iso, birth=birth)
            if self.style is DateStyle.DAY and (secret or len(iso) != DAY):
                return None  # a month among counted days would tell which day is Day 0
            if secret and self.style is DateStyle.MONTH:
                return None
            if secret and self.audience.kind is AudienceKind.FAMILY:
                return None  # A relative who reads days is still not told the month of a birth.
            ends.append(days_of(iso[:MONTH] if secret or self.style is DateStyle.MONTH else iso))
        return ends[0][0], ends[1][1]

    @property
    def bounds(self) -> Days:
        """The first and last day that can be asked for; counted days give no fixed date away."""
        if self.style is DateStyle.DAY and self.register.incident:
            return self.register.incident - _FURTHEST, self.register.incident + _FURTHEST
        return date(1900, 1, 1), date(2099, 12, 31)

    def is_secret(self, iso: str, *, birth: bool = False) -> bool:
        """Whether it is a date of birth that the audience may not read."""
        return (birth or iso in self._born) and self.written(iso, birth=birth) != iso

    @property
    def mistakable(self) -> list[str]:
        """The ISO days that it may write which are a date of birth with day and month swapped."""
        swapped = {f"{one[:4]}-{one[8:]}-{one[5:7]}" for one in self._born} - self._born.keys()
        return sorted(swapped) if self.style is DateStyle.EXACT else []

    @cached_property
    def swapped_births(self) -> dict[str, str]:
        """Each ISO date of birth that the audience may not read, by its day and month swapped."""
        swapped = {f"{one[:4]}-{one[8:]}-{one[5:7]}": one for one in self._born}
        return {
            day: one
            for day, one in swapped.items()
            if day not in self._born and self.is_secret(one)
        }

    @cached_property
    def children(self) -> list[str]:
        """The labels and first names by which a text may name a child of the case."""
        children = [one for one in self.register.entries if one.is_child]
        names = [name.split()[0] for one in children for name in one.names]
        return [*(f"[{one.label}]" for one in children), *names]

    @cached_property
    def only_child_names(self) -> list[str]:
        """The label and names of the child under review; none if several children are."""
        children = [entry for entry in self.register.entries if entry.role == "child"]
        if len(children) != 1:
            return []
        [child] = children
        others = (entry for entry in self.register.entries if entry is not child)
        taken = {word for entry in others for name in entry.names for word in name.split()}
        first_names = [name.split()[0] for name in child.names]
        own = [name for name in (*child.names, *first_names) if name not in taken]
        return [f"[{child.label}]", *own]

    def generalise(self, cell: str) -> str:
        """A cell of a copy; if it is a date that no detector knew, as the policy writes that."""
        when = When() if "[date" in cell else read_when(normalise_date(cell))
        days = [one for one in (when.start, when.end) if len(one) >= MONTH]
        plain = all(self.written(one) == one for one in days)
        return cell if plain else " to ".join(map(self.worded, days))

    def called(self, day: date) -> str:
        """A day that ``days`` gave, in words that ``read`` understands."""
        if self.style is DateStyle.DAY and self.register.incident:
            return days_from(day, self.register.incident)
        return in_words(day.isoformat()[: DAY if self.style is DateStyle.EXACT else MONTH])

    def read(self, typed: str) -> Days | None:
        """The days that somebody typed into a filter; None if they cannot be read."""
        if self.style is DateStyle.DAY and self.register.incident:
            found = _COUNTED.fullmatch(typed.strip())
            if not found:
                return None
            day = self.register.incident + timedelta(
                days=int(found[1] + found[2] if found[1] else 0)
            )
            return day, day
        when = read_when(typed)
        return (days_of(when.start)[0], days_of(when.end or when.start)[1]) if when.start else None

    @property
    def example(self) -> str:
        """How a day is typed."""
        return {DateStyle.EXACT: "22 May 2016", DateStyle.DAY: "Day 0 - 14"}.get(
            self.style, "May 2016"
        )

    def age(self, child: Entry, when: When, *, birth: bool = False) -> str:
        """How old a child was, if the audience may know as much of the date of birth."""
        # Beside the month of birth, a change of age among counted days would give Day 0 away.
        placed = self.style is not DateStyle.DAY and self.days(when, birth=birth)
        if not child.dob or len(when.start) < MONTH or not placed:
            return ""
        born, day = child.dob, days_of(when.start)[0]
        knows, reads = (
            policy.treatment(_span(one, child.label), self.audience, self.register)
            for one in (Category.DATE_OF_BIRTH, Category.AGE)
        )
        if knows not in {Treatment.KEEP, Treatment.GENERALISE}:
            return ""
        months = (day.year - born.year) * 12 + day.month - born.month
        if knows is Treatment.KEEP and self.style is DateStyle.EXACT and len(when.start) == DAY:
            return _exact_age((day - born).days, months - (day.day < born.day))
        if months < 0:
            return "Not yet born"
        if reads is not Treatment.KEEP:
            return age_band(f"{months // 12} years").removeprefix("age ").capitalize()
        return f"About {_in_months(months)}" if months else "Month of birth"


def _span(category: Category, entry: str = "") -> Span:
    label = "date of birth" if category is Category.DATE_OF_BIRTH else "date"
    return Span(0, 0, category, label, Reason.QUASI_ID, "chronology", 1.0, entry)


def _exact_age(days: int, months: int) -> str:
    if days < 0:
        return "Not yet born"
    if months >= _MONTHS_FROM:
        return _in_months(months)
    return _counted(days, "day") if days < _WEEKS_FROM else _counted(days // 7, "week")


def _in_months(months: int) -> str:
    if months < _YEARS_FROM:
        return _counted(months, "month")
    years, rest = divmod(months, 12)
    return _counted(years, "year") + (f" {_counted(rest, 'month')}" if rest else "")


def _counted(number: int, unit: str) -> str:
    return f"{number} {unit}{'' if number == 1 else 's'}"
