"""Which names a case has, derived from what was found and decided in the documents under review.

A file gives a name until an officer has kept all its proposals of it.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from itertools import chain
from typing import Any

from services.redaction.domain.decisions import Covered, list_covering
from services.redaction.domain.found_names import (
    BY_CASE,
    FileFindings,
    shorten_fingerprint,
    unpack_numbers,
)
from services.redaction.domain.overlap import PEOPLE
from services.redaction.domain.passages import TO_THE_END, Passage, concerns
from services.redaction.domain.records import (
    UNDER_REVIEW,
    Edition,
    Item,
    Proposal,
    ProposalState,
    Review,
    RiskAnswer,
)
from services.redaction.domain.residual import Risk, RiskKind, make_risk
from services.redaction.domain.spans import BY_SENDER, SPREAD
from services.redaction.domain.terms import SOUGHT
from services.redaction.handlers.documents.by_document import derive_from_documents
from services.redaction.handlers.documents.withdrawals import LIVE
from shared.domain.audience import Audience
from shared.ports.unit_of_work import UnitOfWork

_ELSEWHERE = "another document"
NameDocuments = Callable[[], Mapping[str, str]]
"""Gives what the documents of a case are called, by id."""
_Giver = tuple[int, str, str, set[int]]
"""A document's number and id, one of its files, and the keys of the names that this gives."""


class CaseNames:
    """The keys of a case's names, as they are now. ``new`` are findings that are not stored yet."""

    def __init__(self, case: str, uow: UnitOfWork, new: Iterable[FileFindings] = ()) -> None:
        load = partial(_load_givers, uow)
        self._given, self._files = derive_from_documents(case, uow, "names", load, _join_givers)
        for one in new:
            keys = _list_given(one.names, ())
            self._given = self._given | {one.id: (one.document, keys)}
            self._files = self._files + Counter(keys)

    def select_for(self, item: str, keys: Iterable[int]) -> set[int]:
        """Those of the keys that another file than ``item`` gives."""
        _, own = self._given.get(item, ("", set()))
        return {key for key in self._files.keys() & keys if self._files[key] > (key in own)}

    def list_keys(self) -> frozenset[tuple[int, bool]]:
        """Each key, and whether several files give it: all that ``select_for`` asks of others."""
        return frozenset((key, many > 1) for key, many in self._files.items())

    def find_origin(self, item: str, key: int) -> str:
        """The first document in which another file than ``item`` gives a name, if any does."""
        givers = (
            doc for other, (doc, keys) in self._given.items() if other != item and key in keys
        )
        return next(givers, "")


def _load_givers(uow: UnitOfWork, documents: Sequence[str]) -> dict[str, list[_Giver]]:
    reviews = uow.tally(Review, ("number", "id", "version"), id=documents, state=UNDER_REVIEW)
    order = {(document, version): number for number, document, version in reviews}
    kept, found = defaultdict(set), defaultdict(list)
    for item, start in uow.tally(
        Proposal, ("item", "start"), document=documents, state=ProposalState.REJECTED,
        category=tuple(PEOPLE),
    ):  # fmt: skip
        kept[item].add(start)
    columns = ("document", "version", "id", "names")
    for document, version, item, names in uow.tally(FileFindings, columns, document=documents):
        if (number := order.get((document, version))) is not None:
            found[document].append((number, document, item, _list_given(names, kept[item])))
    return found


def _list_given(names: bytes, kept: Collection[int]) -> set[int]:
    flat = unpack_numbers(names)
    return {key for key, at in zip(flat[::2], flat[1::2], strict=True) if at not in kept}


def _join_givers(
    by_document: Mapping[str, list[_Giver]],
) -> tuple[dict[str, tuple[str, set[int]]], Counter[int]]:
    """By file its document and its names, and by name how many files give it."""
    files = sorted(chain.from_iterable(by_document.values()))
    given = {item: (document, keys) for _, document, item, keys in files}
    return given, Counter(chain.from_iterable(keys for *_, keys in files))


def list_found_by_rules(items: Sequence[Item], uow: UnitOfWork) -> list[Item]:
    """The readable files among these that no model has read."""
    ids = tuple(one.id for one in items)
    by_model = uow.tally(FileFindings, ("id",), id=ids, by_model=True)
    return [one for one in items if one.state == "read" and (one.id,) not in by_model]


def announce_names(case: str, document: str, uow: UnitOfWork) -> None:
    """Have the case searched for its names, after a change to one of its documents."""
    uow.emit("names.changed", case=case, aggregate=f"{document}.names", body={"document": document})


def describe_origins(
    proposals: Iterable[Proposal], name_documents: NameDocuments, uow: UnitOfWork
) -> dict[str, str]:
    """By id, the document in which the name was found, for the proposals that come from one."""
    spread = [one for one in proposals if one.detector in {BY_CASE, *SPREAD}]
    if not spread:
        return {}
    names, called = CaseNames(spread[0].case, uow), name_documents()
    rows = uow.find(FileFindings, id=tuple({one.item for one in spread}))
    keys = {(row.id, start): key for row in rows for key, start, _ in row.list_mentions()}
    find_origin, takers, found = cache(names.find_origin), _list_takers(spread[0].case, uow), {}
    for one in spread:
        inside = (keys.get((one.item, at)) for at in range(one.start, one.end))
        key = next(filter(None, inside), 0)
        found[one.id] = called.get(takers.get(key) or find_origin(one.item, key), _ELSEWHERE)
    return found


def _list_takers(case: str, uow: UnitOfWork) -> dict[int, str]:
    """By their key, a document in which words are taken out."""

    def load(documents: Sequence[str]) -> dict[str, list[tuple[bool, str, int]]]:
        found = defaultdict(list)
        for detector, document, value in uow.tally(
            Proposal, ("detector", "document", "fingerprint"), document=documents,
            state=ProposalState.ACCEPTED, category=SOUGHT,
        ):  # fmt: skip
            found[document].append((detector in SPREAD, document, shorten_fingerprint(value)))
        return found

    def join(by_document: Mapping[str, list[tuple[bool, str, int]]]) -> dict[int, str]:
        last_wins = sorted(chain.from_iterable(by_document.values()), reverse=True)
        return {key: document for _, document, key in last_wins}

    return derive_from_documents(case, uow, "takers", load, join)


def list_late_names(
    review: Review, uow: UnitOfWork, name_documents: NameDocuments | None = None
) -> list[Risk]:
    """A question for each name that was found after a document was sent on, and is not proposed.

    With ``name_documents``, each says where its name was found.
    """
    late = _find_late_names([review], uow)[review.id]
    if not late or name_documents is None:
        return [risk for _, risk in late]
    names, called = CaseNames(review.case, uow), name_documents()
    takers = _list_takers(review.case, uow)

    def describe(key: int, item: str) -> str:
        if key in takers:
            return f"Taken out in {called.get(takers[key], 'the whole case')}"
        return f"Found as a name in {called.get(names.find_origin(item, key), _ELSEWHERE)}"

    return [replace(risk, source=describe(key, risk.item)) for key, risk in late]


def is_readable(risk: Risk, withheld: Sequence[tuple[int, int]]) -> bool:
    """Whether any place of a question lies outside the withheld ranges."""
    return not all(any(a <= start and end <= b for a, b in withheld) for start, end in risk.places)


def list_shared_late_names(review: Review, uow: UnitOfWork) -> list[Risk]:
    """Those that can be read in a copy, for whose recipient no second reader has answered them."""
    return find_shared_late_names([review], uow).get(review.id, [])


def find_shared_late_names(reviews: Sequence[Review], uow: UnitOfWork) -> dict[str, list[Risk]]:
    """``list_shared_late_names`` by document, with a fixed number of queries."""
    readers = defaultdict(set)
    for key, item, audience in uow.tally(
        Edition, ("document", "item", "audience"), state=LIVE, document=[r.id for r in reviews]
    ):
        readers[key, item].add(audience)
    shared = {key for key, _ in readers}
    late = _find_late_names([one for one in reviews if one.id in shared], uow)
    answers = uow.tally(RiskAnswer, ("document", "risk", "audience"), document=tuple(late))
    versions, passages = {one.id: one.version for one in reviews}, defaultdict(list)
    for one in uow.find(Passage, document=tuple(late)):
        if one.version == versions[one.document]:
            passages[one.document].append(one)

    def is_shared(key: str, risk: Risk, audience: str) -> bool:
        withheld = [
            (0, TO_THE_END) if one.whole else (one.start, one.end)
            for one in passages[key]
            if (one.whole or one.item == risk.item) and concerns(one, Audience.parse(audience))
        ]
        return (key, risk.id, audience) not in answers and is_readable(risk, withheld)

    return {
        key: [r for _, r in found if any(is_shared(key, r, to) for to in readers[key, r.item])]
        for key, found in late.items()
    }


def _find_late_names(
    reviews: Sequence[Review], uow: UnitOfWork
) -> dict[str, list[tuple[int, Risk]]]:
    current = {(one.id, one.version) for one in reviews}
    rows = uow.find(FileFindings, document=[one.id for one in reviews], waiting=True)
    rows = [one for one in rows if (one.document, one.version) in current]
    marks = defaultdict(list)
    late: dict[str, list[tuple[int, Risk]]] = defaultdict(list)
    for mark in uow.tally(
        Proposal,
        ("item", "start", "end", "category", "detector", "state"),
        item=[one.id for one in rows],
    ):
        marks[mark[0]].append(mark[1:])
    for row in rows:
        late[row.document].extend(_ask_about_mentions(row, marks[row.id]))
    return late


def _ask_about_mentions(
    row: FileFindings, marks: Sequence[tuple[Any, ...]]
) -> Iterator[tuple[int, Risk]]:
    hidden = (
        one[:2] for one in marks if one[3] == BY_SENDER and one[4] is not ProposalState.REJECTED
    )
    settled = Covered([*hidden, *list_covering(one[:4] for one in marks)])
    runs: list[tuple[tuple[int, ...], int, int]] = []  # neighbouring words are one question
    for key, start, end in row.list_mentions():
        if not settled.touches(start, end):
            keys, first, _ = runs.pop() if runs and start - runs[-1][2] == 1 else ((), start, end)
            runs.append(((*keys, key), first, end))
    places = defaultdict(list)
    for keys, start, end in runs:
        places[keys].append((start, end))
    kind = RiskKind.NAME_FOUND_LATER
    return ((keys[0], make_risk(row.id, kind, its)) for keys, its in places.items())
