"""Cases as the signed-in person may list them: working titles, filters and search."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import timedelta

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.facts import ClockFact, FactKind, Timeline
from services.intake.front import Front
from services.intake.handlers.case_records import values_of
from services.intake.handlers.desk import Desk
from services.intake.handlers.snapshot_cache import Snapshot
from services.intake.review.handlers.overview.board import ROWS, BoardPage, BoardRow, board_rows
from services.intake.review.handlers.overview.progress import by
from services.intake.review.kinds.working_title import WORKING_TITLE
from shared.domain.access.policy import Target
from shared.ports.unit_of_work import UnitOfWork
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.text.folding import fold_case
from shared.web.access.guard import may, subject

FILTERS = {
    "": "All",
    "mine": "Yours",
    "due": "Overdue or due in 7 days",
    "unmanaged": "Unassigned",
    "open": "Open",
    "closed": "Closed",
}


@dataclass(frozen=True, slots=True)
class CaseList:
    """Reads cases for one request, through the cache."""

    uow: UnitOfWork
    desk: Desk
    snapshot: Snapshot

    def load_rows(self, cases: Collection[str]) -> list[BoardRow]:
        """The cases' rows of the board, in the order given, with a fixed number of queries."""
        kept = self.snapshot.entries
        if missing := [one for one in cases if (BoardRow, one) not in kept]:
            for row in board_rows(self.uow.find(Case, id=missing), uow=self.uow, desk=self.desk):
                kept[BoardRow, row.case.id] = row
        return [kept[BoardRow, one] for one in cases if (BoardRow, one) in kept]

    def load_titles(self, cases: Iterable[Case]) -> dict[str, str]:
        """By case id, the working titles that the signed-in person may read."""
        kept, kind = self.snapshot.entries, WORKING_TITLE.name
        own = [
            one.id
            for one in cases
            if one.state is CaseState.OPEN and may(WORKING_TITLE.reads, Target(case=one.id))
        ]
        missing = [one for one in own if (kind, one) not in kept]
        records = self.uow.find(
            CaseRecord, case=missing, record_kind=kind, holds=True, order_by="recorded_at"
        )
        titles = {one.case: self._open_title(one) for one in records}
        kept.update({(kind, one): titles.get(one, "") for one in missing})
        return {one: kept[kind, one] for one in own}

    def find_cases(self, show: str, words: str = "") -> list[str]:
        """The ids of the cases that pass a filter, most urgent first.

        Each of ``words`` must be in the reference, or in a title that the person may read.
        """
        cases = self.snapshot.load(
            Case, lambda: self.uow.find(Case, order_by=("urgent_on", "reference"))
        )
        cases, wanted = self._filter_cases(cases, show), _split_words(words)
        titles = self.load_titles(cases) if wanted else {}

        def matches(case: Case) -> bool:
            text = " ".join(_split_words(f"{case.reference} {titles.get(case.id, '')}"))
            return all(word in text for word in wanted)

        return [one.id for one in cases if matches(one)]

    def load_page(self, cases: Sequence[str], number: int) -> BoardPage:
        """One page of these cases; a page past the end is the last."""
        pages = max(1, -(-len(cases) // ROWS))
        number = min(max(number, 1), pages)
        rows = self.load_rows(cases[(number - 1) * ROWS : number * ROWS])
        return BoardPage(tuple(rows), number, pages, len(cases))

    def _open_title(self, record: CaseRecord) -> str:
        with ignore_destroyed_key():
            return str(values_of([record], self.desk)[0]["title"])
        return ""  # the key goes before intake hears of it; other cases must still be listed

    def _filter_cases(self, cases: list[Case], show: str) -> list[Case]:
        if show == "mine":
            own = {held.case for held in subject().memberships}
            return [one for one in cases if one.id in own]
        if show == "due":
            last = self.desk.today() + timedelta(days=7)
            return [one for one in cases if one.urgent_on <= last]
        if show == "unmanaged":
            managed = self.desk.staff.managed([one.id for one in cases], self.uow)
            return [one for one in cases if one.id not in managed and one.state is CaseState.OPEN]
        if show in {"open", "closed"}:
            closed = self._find_closed() | {c.id for c in cases if c.state is not CaseState.OPEN}
            return [one for one in cases if (one.id in closed) == (show == "closed")]
        return cases

    def _find_closed(self) -> set[str]:
        kinds = self.uow.tally(ClockFact, ("case", "kind"))
        ever = [case for case, kind in kinds if kind == FactKind.CASE_CLOSED]
        facts = by("case", self.uow.find(ClockFact, case=ever))
        return {case for case in ever if Timeline.of(facts[case]).fact(FactKind.CASE_CLOSED)}


def _split_words(text: str) -> list[str]:
    return fold_case(text).split()


@contextmanager
def open_case_list(front: Front) -> Iterator[CaseList]:
    """A list that reflects everything committed before the call."""
    with front.units() as uow:
        yield CaseList(uow, front.desk, front.cache.open_snapshot(uow, front.desk.today()))
