"""Says which marks of one of the partnership's own papers need a person, and why. No I/O here.

Its author has anonymised it already, so her words are the copy. A mark that needs a person is a
*line* on the page where the paper is checked. Every other mark stays as she wrote it.
"""

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from functools import cached_property
from itertools import pairwise
from typing import NamedTuple

from services.redaction.detectors.ner.words import is_everyday
from services.redaction.domain.dates.birth_dates import QUESTIONS, SAME_DAY
from services.redaction.domain.detection.overlap import DETAILS, PEOPLE
from services.redaction.domain.marks.decisions import in_doubt, matches_register
from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.names.labels import normal
from services.redaction.domain.papers.days import (
    gives_day,
    gives_month_of_birth,
    may_be_coming,
    may_be_key_day,
    name_key_day,
)
from services.redaction.domain.papers.selected_words import is_selection
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import Proposal
from services.redaction.domain.register.entries import Register
from services.redaction.domain.register.generic_words import GENERIC
from services.redaction.domain.register.kinship import select_kin
from services.redaction.domain.spans import BY_HAND, BY_REGISTERED_WORD, Category
from services.redaction.engine.copies.kept_values import select_registered
from shared.text.date_names import MONTHS

DATES = frozenset({Category.DATE, Category.DATE_OF_BIRTH})
_RELATIVES = select_kin("label")
_POSSESSIVE = re.compile(r"['\u2019]s\b", re.IGNORECASE)
_IN_MANY_NAMES = GENERIC | {
    "academy",
    "centre",
    "community",
    "high",
    "infant",
    "junior",
    "medical",
    "primary",
    "saint",
    "secondary",
    "st",
}


class LineKind(StrEnum):
    """The headings of the page, in their order."""

    MUST_CHANGE = "must-change"
    IN_RECORDS = "in-records"
    OTHER_NAME = "other-name"
    EXACT_DAY = "exact-day"
    SELECTED = "selected"


class Need(NamedTuple):
    """Why a mark needs a person, and whether its words can be passed on the page."""

    kind: LineKind
    why: str = ""
    may_pass: bool = True


class HiddenName(NamedTuple):
    """A name that the case hides from a paper's reader. Two people can pass a professional's."""

    words: str
    may_be_professionals: bool


@dataclass(frozen=True)
class PaperFile:
    """One file of a paper, with what its case knows."""

    text: str
    marks: Sequence[Proposal]
    register: Register
    hidden: Covered
    """The places of words that the case hides from one of its readers."""
    of_professionals: Covered
    """Those among them that may be a professional's, which two people can pass."""
    in_records: Collection[str]
    """The fingerprints of its marks that the case's records hold too."""
    hidden_names: Collection[HiddenName] = ()

    def find_need(self, mark: Proposal) -> Need | None:  # noqa: PLR0911 - one flat list
        """Return why a mark needs a person, or None if it does not."""
        if need := self._find_must_change(mark):
            return need
        if is_selection(mark):
            return Need(LineKind.SELECTED)
        if mark.detector == BY_HAND:
            return Need(LineKind.OTHER_NAME, "An officer chose to redact it")
        words = self.text[mark.start : mark.end]
        if mark.category in DATES:
            return self._judge_date(mark, words)
        if mark.category == Category.AGE or mark.category in DETAILS:
            return None
        if mark.category in NAMED and _is_word_for_a_relative(words):
            return None
        if mark.category in NAMED and self._is_label(words):
            return None  # "Father B" reads like a priest's name, but it is the register's label.
        if mark.category in NAMED and self._is_registered_without_spaces(words):
            return Need(LineKind.MUST_CHANGE, "It may be a name on the register, spelt as one word")
        return self._judge_name(mark, words)

    def may_be_deadline(self, mark: Proposal, handed_in: date) -> bool:
        """Return whether a mark is a day that may be still to come, and that people may keep.

        Only a person can tell a deadline from the day of a move, so nothing decides it in bulk.
        """
        need = self.find_need(mark) if mark.category in DATES else None
        words = self.text[mark.start : mark.end]
        return need is not None and need.may_pass and may_be_coming(words, handed_in)

    def _judge_name(self, mark: Proposal, words: str) -> Need | None:
        """Return the need of a name, an address or a number that is not itself hidden."""
        is_in_records = mark.fingerprint in self.in_records
        is_plain = mark.category in NAMED and (self._is_report_name(words) or _is_ordinary(words))
        if is_plain or mark.detector == BY_REGISTERED_WORD:
            return Need(LineKind.IN_RECORDS) if is_in_records else None
        # A researcher who is cited may share a name with somebody in the records.
        may_be_namesake = is_in_records and mark.category in PEOPLE
        if not may_be_namesake and (need := self._find_part_of_hidden(words)):
            return need
        return Need(LineKind.IN_RECORDS if is_in_records else LineKind.OTHER_NAME)

    def _find_part_of_hidden(self, words: str) -> Need | None:
        """Return the need of "St Oswin's" where the case hides "St Oswin's Primary School"."""
        telling = _split_name(words) - _IN_MANY_NAMES
        wholes = [name for name, parts in self._hidden_parts.items() if telling <= parts]
        if not telling or not wholes:
            return None
        if all(name.may_be_professionals for name in wholes):
            return Need(
                LineKind.MUST_CHANGE,
                "It is part of a name that is hidden in this case. It may be a professional's",
            )
        if len(words.split()) == 1 and all(map(is_everyday, telling)):
            return Need(
                LineKind.MUST_CHANGE, "It may be part of a name that is hidden in this case"
            )
        return Need(
            LineKind.MUST_CHANGE, "It is part of a name that is hidden in this case", may_pass=False
        )

    @cached_property
    def _hidden_parts(self) -> dict[HiddenName, set[str]]:
        return {name: _split_name(name.words) for name in self.hidden_names}

    def _find_must_change(self, mark: Proposal) -> Need | None:
        words = self.text[mark.start : mark.end]
        if mark.category in DATES and (day := name_key_day(words, self.register)):
            return Need(LineKind.MUST_CHANGE, f"It is the date of {day}", may_pass=False)
        if mark.id in self._registered and (gives_day(words) or mark.category not in DATES):
            return self._judge_match(mark, words)
        if self.of_professionals.touches(mark.start, mark.end):
            return Need(
                LineKind.MUST_CHANGE,
                "It is hidden elsewhere in this case. It may name a professional or an agency",
            )
        if self.hidden.touches(mark.start, mark.end):
            return Need(LineKind.MUST_CHANGE, "It is hidden elsewhere in this case", may_pass=False)
        return None

    def _judge_date(self, mark: Proposal, words: str) -> Need | None:
        if may_be_key_day(words, self.register):
            return Need(
                LineKind.EXACT_DAY, "It may be the date of a birth, a death or the incident"
            )
        if mark.category == Category.DATE:
            return Need(LineKind.EXACT_DAY) if gives_day(words) else None
        if not gives_day(words):
            is_birth = gives_month_of_birth(words, self.register)
            return Need(LineKind.IN_RECORDS, "It is the month of a birth") if is_birth else None
        if mark.label == SAME_DAY:
            return Need(LineKind.EXACT_DAY, "It is the same day as a birth in this case")
        if mark.label in QUESTIONS:
            return Need(LineKind.EXACT_DAY, "It may be a date of birth")
        return Need(LineKind.MUST_CHANGE, "It gives a date of birth", may_pass=False)

    def _judge_match(self, mark: Proposal, words: str) -> Need:
        """Return the need of words in which something of the register was found."""
        if matches_register(mark) and in_doubt(mark):
            return Need(LineKind.MUST_CHANGE, "It may be a name or a detail on the register")
        why = "It includes, or is very like, a name or a detail on the register"
        if self._is_registered_value(mark, words):
            why = "It is on the register"
        return Need(LineKind.MUST_CHANGE, why, may_pass=False)

    def _is_registered_value(self, mark: Proposal, words: str) -> bool:
        """Return False for a name that only shares a word with an entry, as a relative's may."""
        if mark.category not in NAMED:
            return matches_register(mark) and bool(mark.entry)
        written = _split_name(words)
        return any(written <= _split_name(" ".join(entry.names)) for entry in self.register.entries)

    def _is_registered_without_spaces(self, words: str) -> bool:
        return not self._joined_words.isdisjoint(normal(words).split())

    @cached_property
    def _joined_words(self) -> set[str]:
        """Each two neighbouring words of a registered name, as one: "hollybank"."""
        names = (normal(name).split() for entry in self.register.entries for name in entry.names)
        return {first + second for name in names for first, second in pairwise(name)}

    def _is_label(self, words: str) -> bool:
        written = normal(_POSSESSIVE.sub("", words))
        return any(written == normal(entry.label) for entry in self.register.entries)

    def _is_report_name(self, words: str) -> bool:
        return normal(words) in self._report_names

    @cached_property
    def _report_names(self) -> set[str]:
        return {normal(entry.report_name) for entry in self.register.entries if entry.report_name}

    @cached_property
    def _registered(self) -> set[str]:
        return select_registered(self.text, self.marks, self.register)


def _split_name(name: str) -> set[str]:
    return set(normal(_POSSESSIVE.sub("", name)).split())


def _is_word_for_a_relative(words: str) -> bool:
    """Return whether a word such as "Mother" is all there is, perhaps after a month."""
    first, *rest = words.split()
    parts = rest if rest and first in MONTHS else [first, *rest]
    return len(parts) == 1 and parts[0].lower() in _RELATIVES


def _is_ordinary(words: str) -> bool:
    """Return whether these are dictionary words in small letters. An author capitalises names."""
    return words.islower() and all(map(is_everyday, words.split()))
