"""Proposes the names of a case in all its files.

A file is opened again only when one of its words has become a name, or has ceased to be one. Each
is changed in a transaction of its own, so the work can be repeated or resumed at any point. What a
person decided stays. A document that was sent on is not opened again: its mentions wait, and
``found_names`` asks people about them.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cache, partial
from itertools import chain
from typing import Any

from services.redaction.detectors.ner.spreading import list_names
from services.redaction.detectors.ner.words import fold_word
from services.redaction.domain.decisions import proposed, span_of
from services.redaction.domain.found_names import (
    BY_CASE,
    FileFindings,
    derive_key,
    pack_numbers,
    unpack_numbers,
)
from services.redaction.domain.reading import Reading
from services.redaction.domain.records import (
    UNDER_REVIEW,
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.domain.spans import BY_HAND, Findings, Span
from services.redaction.engine.case_names import (
    drop_proposed,
    find_case_mentions,
    join_mentions,
    list_open_words,
    locate_names,
)
from services.redaction.handlers.deciding import case_decisions
from services.redaction.handlers.deciding.secret_search import list_files_with_reviews
from services.redaction.handlers.reading.found_names import CaseNames
from services.redaction.handlers.reading.registers import SALT
from services.redaction.handlers.reading.reviews import open_reading
from shared.contracts.envelope import Event
from shared.domain.errors import Corrupt
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed_text import ignore_destroyed_key

SEARCHER = Actor("redaction", "find-names")


@dataclass(frozen=True, slots=True)
class _Search:
    """One file with every mention of the ``names`` in it."""

    item: Item
    text: str
    salt: bytes
    names: CaseNames
    mentions: Sequence[Span]

    @classmethod
    def run(
        cls, item: Item, reading: Reading, row: FileFindings, names: CaseNames, salt: bytes
    ) -> _Search:
        wanted = names.select_for(item.id, unpack_numbers(row.words))
        words = list_open_words(reading.text, ()) if wanted else ()
        found = find_case_mentions(reading, {w for w in words if derive_key(salt, w) in wanted})
        return cls(item, reading.text, salt, names, found)

    def propose(
        self, row: FileFindings, standing: Sequence[Proposal]
    ) -> tuple[FileFindings, list[Proposal]]:
        """The findings after this search, and what is to be proposed beside ``standing``."""
        words = set(unpack_numbers(row.words))

        def is_name(pair: str) -> bool:
            words.add(key := derive_key(self.salt, pair))  # it may become one later
            return bool(self.names.select_for(row.id, [key]))

        free = drop_proposed(self.mentions, map(span_of, standing))
        beside = (span_of(one) for one in standing if one.state is not ProposalState.REJECTED)
        spans = join_mentions(self.text, free, beside, is_name)
        keyed = (
            (derive_key(self.salt, fold_word(self.text[start:end])), start, end)
            for start, end, *_ in self.mentions
        )
        row = replace(
            row,
            words=pack_numbers(sorted(words)),
            sought=pack_numbers(sorted(self.names.select_for(row.id, words))),
            mentions=pack_numbers(chain.from_iterable(keyed)),
        )
        return row, proposed(self.item, self.text, spans, self.salt)


def describe_findings(item: Item, reading: Reading, found: Findings, salt: bytes) -> FileFindings:
    """What is kept of the findings of a file that has not been searched for the case's names."""
    named = {derive_key(salt, name): at for name, at in locate_names(reading, found).items()}
    words = {derive_key(salt, word) for word in list_open_words(reading.text, found)}
    return FileFindings(
        item.id, item.case, item.document, item.version, found.by_model,
        listed=pack_numbers(edge for one in found.listed for edge in one[:2]),
        names=pack_numbers(n for key in sorted(named) for at in named[key] for n in (key, at)),
        words=pack_numbers(sorted(words)),
    )  # fmt: skip


def renew_findings(rows: Sequence[FileFindings], uow: UnitOfWork) -> None:
    """Store the findings of files that were detected anew, with what their last search found."""
    known = {one.id: one for one in uow.find(FileFindings, id=tuple(one.id for one in rows))}
    for row in rows:
        if old := known.get(row.id):
            uow.save(replace(row, sought=old.sought, mentions=old.mentions, waiting=old.waiting))
        else:
            uow.add(row)


def search_new_files(
    files: Sequence[tuple[Item, Reading, Findings]],
    standing: Sequence[Proposal],
    salt: bytes,
    units: UnitOfWorkFactory,
) -> tuple[list[FileFindings], list[Proposal]]:
    """The findings of a new document's files, and the case's names in them beside ``standing``."""
    rows = [describe_findings(*one, salt) for one in files]
    if not rows:
        return [], []
    with units() as uow:
        names = CaseNames(rows[0].case, uow, rows)
    done = [
        _Search.run(item, reading, row, names, salt).propose(
            row, [one for one in standing if one.item == item.id]
        )
        for (item, reading, _), row in zip(files, rows, strict=True)
    ]
    return [row for row, _ in done], [one for _, more in done for one in more]


def on_names_changed(
    event: Event, _uow: UnitOfWork, *, units: UnitOfWorkFactory, vault: Vault
) -> None:
    """``names.changed``: bring every file of the case up to date."""
    spread_names(event.case, units, vault)


def spread_names(case: str, units: UnitOfWorkFactory, vault: Vault, document: str = "") -> None:
    """Bring the files of a case, or of one document, up to date with the case's names.

    A damaged file is left unsearched. It raises Corrupt when its own ``document`` is asked for,
    so that this cannot be sent on.
    """
    passed: set[str] = set()

    @cache
    def open_salt() -> bytes:
        with units() as uow:
            record = uow.get(CaseRegister, case)
        return vault.open_value(case, SALT, record.sealed_salt)

    # Until nothing is due: another worker may have stored what it made of older names meanwhile.
    while due := _list_due(case, document, passed, units):
        for item, row, names in due:
            passed.add(item.id)
            try:
                with ignore_destroyed_key():
                    reading, salt = open_reading(item, vault, SEARCHER), open_salt()
                    if row is None:
                        store = partial(_add_older, _describe_older(item, reading, salt, units))
                    else:
                        store = partial(_store, _Search.run(item, reading, row, names, salt))
                    commit_with_retry(partial(store, uow := units()), uow)
                    passed.remove(item.id)
            except Corrupt:
                if item.document == document:
                    raise


def _list_due(
    case: str, document: str, passed: set[str], units: UnitOfWorkFactory
) -> list[tuple[Item, FileFindings | None, CaseNames]]:
    """The files that an earlier release read, whose names count too; else those to be searched."""
    with units() as uow:
        files = [one for one in list_files_with_reviews(case, uow) if one[1].id not in passed]
        names, known = CaseNames(case, uow), uow.tally(FileFindings, ("id",), case=case)
        if older := [item for _, item in files if (item.id,) not in known]:
            return [(item, None, names) for item in older]
        where: dict[str, Any] = {"document": document} if document else {"case": case}
        rows = {one.id: one for one in uow.find(FileFindings, **where)}
    return [
        (item, row, names)
        for review, item in files
        if (row := rows.get(item.id))
        and (
            (row.waiting and review.state is ReviewState.PROPOSED)
            or names.select_for(item.id, unpack_numbers(row.words)) != {*unpack_numbers(row.sought)}
        )
    ]


def _describe_older(
    item: Item, reading: Reading, salt: bytes, units: UnitOfWorkFactory
) -> FileFindings:
    with units() as uow:
        marks = uow.find(Proposal, item=item.id, order_by="start")
    spans = [span_of(one) for one in marks if one.detector != BY_HAND]
    return describe_findings(
        item, reading, Findings(spans, (), list_names(reading.text, spans)), salt
    )


def _add_older(row: FileFindings, uow: UnitOfWork) -> None:
    if not uow.count(FileFindings, id=row.id):
        uow.add(row)


def _store(search: _Search, uow: UnitOfWork) -> None:
    """Swap the file's undecided proposals of this kind for those of the search."""
    item = search.item
    review, before = uow.get(Review, item.document), uow.get(FileFindings, item.id)
    if review.state not in UNDER_REVIEW or review.version != item.version:
        return
    marks = uow.find(Proposal, item=item.id)
    old = {p.id for p in marks if p.detector == BY_CASE and p.state is ProposalState.OPEN}
    row, fresh = search.propose(before, [one for one in marks if one.id not in old])
    is_open = review.state is ReviewState.PROPOSED
    uow.save(replace(row, waiting=bool(fresh) and not is_open))
    if is_open:
        for key in old - {one.id for one in fresh}:
            uow.remove(Proposal, key)
        uow.add_all(case_decisions.applied(item.case, [p for p in fresh if p.id not in old], uow))
    if old != {one.id for one in fresh} and (is_open or row.mentions != before.mentions):
        uow.save(review)  # a submission or an approval from an earlier look is then refused
