"""The words that were taken out of a file, with all that is needed to hide them without that file.

They say nothing of how firmly they are hidden: that follows from today's decisions on their term
and on its row. This module does no I/O.
"""

from collections.abc import Iterable
from functools import lru_cache
from typing import NamedTuple

from services.redaction.domain.case_table.rows import Decisions, derive_kind_id
from services.redaction.domain.case_table.terms import LISTED, MarkKey, Owner, RowKey, Term
from services.redaction.domain.detection.overlap import DETAILS
from services.redaction.domain.marks.decisions import is_given
from services.redaction.domain.marks.term_records import TermDecision
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.names.person_labels import in_use
from services.redaction.domain.spans import (
    BY_EVERYDAY,
    BY_HAND,
    BY_TAKEN,
    SPREAD,
    Category,
    Reason,
    Span,
)

_FIRM, _UNSURE = 0.7, 0.5

RowName = tuple[str, bool]
"""A row's name and whether it is doubtful. Unlike its key, that needs no register."""
WordsId = tuple[str, str]
"""The id of a term, and the fingerprint of one way in which it is written."""


class HiddenWords(NamedTuple):
    """One way in which a term is written; ``words`` are empty where the register has them.

    They are ``taken`` if they were out when their file was last looked at. Those ``chosen`` were
    picked without a mark, as on the last list. ``given`` words have the label of a person's choice.
    """

    term: str
    fingerprint: str
    words: str
    category: str
    label: str
    detector: str
    owner: str
    row: str
    doubt: bool
    form: str
    given: bool
    taken: bool = False
    chosen: bool = False

    @classmethod
    def of(cls, term: Term, key: MarkKey, words: str) -> HiddenWords:
        """Those of a mark."""
        given = is_given(key.detector, key.entry)
        overruled = key.detector == BY_HAND and key.confidence < 1
        return cls(
            term.id, key.fingerprint, "" if overruled or (term.registered and not given) else words,
            str(key.category), key.label, key.detector, str(term.row.owner), term.row.name,
            term.row.doubt, term.form, given,
        )  # fmt: skip

    @property
    def id(self) -> WordsId:
        """What these words are known by, in every file of their case."""
        return self.term, self.fingerprint

    @property
    def follows_row(self) -> bool:
        """Whether a decision on its row is enough. Selected words could then never be undone."""
        return not self.chosen and self.detector not in {BY_HAND, *SPREAD}

    def name_row(self, labeller: Labeller) -> RowName:
        """Its row today: labels are joined and changed after its file is gone."""
        return in_use(labeller, self.row) if self.owner == Owner.LABEL else self.row, self.doubt

    def make_span(self) -> Span:
        """What to propose where they stand."""
        return Span(
            0, 0, Category(self.category), self.label,
            Reason.QUASI_ID if self.category in DETAILS else Reason.DIRECT_ID,
            BY_EVERYDAY if self.detector == BY_EVERYDAY else BY_TAKEN,
            _UNSURE if self.doubt else _FIRM, self.label * self.given,
        )  # fmt: skip


def find_hiding_rows(
    case: str, terms: Iterable[tuple[str, RowName]], decisions: Decisions
) -> dict[RowName, TermDecision]:
    """For each row that takes its new forms out, the decision by which; one that binds if any does.

    ``terms`` are those of rows with a label. A kind of number has a decision of its own.
    """
    found: dict[RowName, TermDecision] = {}
    for term, row in (*_list_kinds(case), *terms):
        if (made := decisions.find_hiding(term)) and not (row in found and found[row].binds_since):
            found[row] = made
    return found


@lru_cache(64)
def _list_kinds(case: str) -> list[tuple[str, RowName]]:
    rows = [RowKey(Owner.KIND, str(kind), doubt) for kind in LISTED for doubt in (False, True)]
    return [(derive_kind_id(case, row), row[1:]) for row in rows]
