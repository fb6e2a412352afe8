"""Says how a mark looks, and who reads its words. No I/O here.

This module has no rules about who may read what. It is given what each recipient's copy writes in
place of what, and puts that into one of four looks and one sentence.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Mapping, Sequence
from enum import StrEnum
from typing import NamedTuple

from services.redaction.domain.spans import Replacement
from shared.domain.copies.audience import Audience, AudienceKind


class Look(StrEnum):
    """How a mark is drawn. Each look has a shape of its own, so that none relies on colour."""

    HIDDEN = "hidden"
    SOME = "some"
    KEPT = "kept"
    OPEN = "open"


class Outcome(NamedTuple):
    """A look, and the sentence that says who reads what."""

    look: Look
    said: str


class Sight(NamedTuple):
    """What one recipient gets of a place: some of its own words, something ``instead``, or both."""

    has_words: bool
    instead: str = ""


AS_WRITTEN = Sight(has_words=True)
LATER_RELATIVE = Audience(AudienceKind.FAMILY, "Any later relative")
"""Stands for the relatives who are not on the case yet."""
_NAMES = {
    AudienceKind.REVIEWER: "the reviewer",
    AudienceKind.PANEL: "the Panel",
    AudienceKind.PARTNER: "the partners",
    AudienceKind.PUBLIC: "the public",
}
_RELATIVES, _OTHER_RELATIVES = "relatives", "other relatives"
_PLURALS = frozenset({_NAMES[AudienceKind.PARTNER], _RELATIVES, _OTHER_RELATIVES})


class CopyText:
    """One recipient's copy of a text, which can be asked about any place of the source."""

    def __init__(self, text: str, written: Sequence[Replacement]) -> None:
        """Take replacements that are in order and do not overlap."""
        self._text, self._written = text, written
        self._starts = [place.start for place in written]
        self._ends = [place.end for place in written]

    def see(self, start: int, end: int) -> Sight:
        """Return what the recipient gets of this range."""
        touching = self._written[bisect_right(self._ends, start) : bisect_left(self._starts, end)]
        if not touching:
            return AS_WRITTEN
        instead = touching[0].text
        if instead.strip("[]").casefold() == self._text[start:end].casefold():
            # Half a postcode is written as itself, in brackets.
            return AS_WRITTEN
        left, reached = "", start
        for place in touching:
            left += self._text[reached : max(reached, place.start)]
            reached = place.end
        left += self._text[reached:end]
        return Sight(any(map(str.isalnum, left)), instead)


def choose_look(sights: Sequence[Sight]) -> Look:
    """Return the look of a decided place, from what each recipient gets of it."""
    if not any(sight.has_words for sight in sights):
        return Look.HIDDEN
    if all(sight.has_words and sight == sights[0] for sight in sights):
        return Look.KEPT
    return Look.SOME


def describe_words(
    sights: Mapping[Audience, Sight], *, is_record: bool, whole: str = "it as written"
) -> Outcome:
    """Return the look of some words, and who reads them ``whole`` or reads something else.

    Of a record, a relative gets only chosen passages. So nothing is promised to her outright.
    """
    relatives = [sight for whom, sight in sights.items() if whom.kind is AudienceKind.FAMILY]
    clauses = []
    for who, is_plural, sight in _group_recipients(sights):
        depends_on_choice = is_record and sight.has_words and sight in relatives
        condition = " (if given the passage)" if depends_on_choice else ""
        verb = "read" if is_plural else "reads"
        clauses.append(f"{who}{condition} {verb} {_name_reading(sight, whole)}")
    look = choose_look(list(sights.values()))
    if look is Look.HIDDEN:
        return Outcome(look, f"Nobody reads these words: {'; '.join(clauses)} instead.")
    return Outcome(look, _write_sentence("", clauses))


def describe_area(sights: Mapping[Audience, Sight]) -> Outcome:
    """Return the look of a box or a picture, and who sees what is there."""
    clauses = [
        f"{who} {'see' if is_plural else 'sees'} {_name_seeing(sight)}"
        for who, is_plural, sight in _group_recipients(sights)
    ]
    look = choose_look(list(sights.values()))
    lead = "Nobody sees what is here: " if look is Look.HIDDEN else ""
    return Outcome(look, _write_sentence(lead, clauses))


def leave_open(if_redacted: Outcome) -> Outcome:
    """Return the outcome of something undecided, which says what redacting it would do."""
    first_word, _, rest = if_redacted.said.partition(" ")
    # A relative's label keeps its capital.
    if first_word in {"The", "Nobody", "Everybody", "Relatives", "Other"}:
        first_word = first_word.lower()
    return Outcome(Look.OPEN, f"If you redact it, {first_word} {rest}")


def _name_reading(sight: Sight, whole: str) -> str:
    if sight == AS_WRITTEN:
        return whole
    if sight.has_words:
        return "it with some words redacted"
    return sight.instead or "nothing"


def _name_seeing(sight: Sight) -> str:
    if sight.has_words:
        return "what is here"
    return sight.instead or "a plain box"


def _write_sentence(lead: str, clauses: Sequence[str]) -> str:
    sentence = f"{lead}{'; '.join(clauses)}."
    return sentence[0].upper() + sentence[1:]


def _group_recipients(sights: Mapping[Audience, Sight]) -> list[tuple[str, bool, Sight]]:
    """Return who gets each sight, and whether that name is a plural. Readers come first."""
    groups: dict[Sight, list[Audience]] = {}
    for audience, sight in sights.items():
        groups.setdefault(sight, []).append(audience)
    if len(groups) == 1 and len(sights) > 1:
        return [("everybody", False, next(iter(groups)))]

    relative_count = sum(audience.kind is AudienceKind.FAMILY for audience in sights)
    names = {sight: _name_group(group, relative_count) for sight, group in groups.items()}
    # Whoever reads the words is always named. The longest list of the others is cut short.
    losers = [sight for sight in groups if not sight.has_words and len(names[sight]) > 1]
    rest = max(losers, key=lambda sight: len(names[sight]), default=None)
    named = []
    for sight in sorted(groups, key=lambda sight: not sight.has_words):
        if sight != rest:
            *others, last = names[sight]
            who = f"{', '.join(others)} and {last}" if others else last
            named.append((who, bool(others) or last in _PLURALS, sight))
    if rest is not None:
        named.append(("everybody else", False, rest))
    return named


def _name_group(group: Sequence[Audience], relative_count: int) -> list[str]:
    # Relatives come last, next to the condition that only they have.
    names = [_NAMES[audience.kind] for audience in group if audience.kind in _NAMES]
    relatives = [audience for audience in group if audience.kind is AudienceKind.FAMILY]
    if LATER_RELATIVE not in relatives:
        return [*names, *(audience.label for audience in relatives)]
    # Every other clause names its relatives, so these need no list.
    return [*names, _RELATIVES if len(relatives) == relative_count else _OTHER_RELATIVES]
