"""Proposes the names of a case, and the words that people took out, in all its files.

A file is opened again only when some of its words have become such, or have ceased to be. Each
is changed in a transaction of its own, so the work can be repeated or resumed at any point. What a
person decided stays. A document that was sent on is not opened again: its mentions wait, and
``found_names`` asks people about them.
"""

from __future__ import annotations

import hmac
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cache, partial
from itertools import chain
from operator import attrgetter, itemgetter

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
from services.redaction.domain.spans import BY_HAND, SPREAD, Findings, Span
from services.redaction.domain.term_records import FOR_CASE
from services.redaction.domain.terms import MarkKey
from services.redaction.engine.case_names import (
    drop_proposed,
    find_case_mentions,
    join_mentions,
    list_open_words,
    locate_names,
)
from services.redaction.engine.possible_names import list_possible_names
from services.redaction.engine.taken_words import TOKEN, Taken, TakenWords, find_taken, index_words
from services.redaction.handlers.deciding import case_decisions
from services.redaction.handlers.deciding.case_terms import open_words
from services.redaction.handlers.deciding.secret_search import list_files_with_reviews
from services.redaction.handlers.deciding.term_decisions import (
    follow_decisions,
    follow_if_undecided,
)
from services.redaction.handlers.reading.by_document import derive_from_documents
from services.redaction.handlers.reading.found_names import CaseNames
from services.redaction.handlers.reading.parsed_readings import compute_once
from services.redaction.handlers.reading.registers import SALT
from services.redaction.handlers.reading.reviews import open_reading
from services.redaction.handlers.reading.taken_words import load_taken, open_index_key
from shared.contracts.envelope import Event
from shared.domain.document_names import name_key_set
from shared.domain.errors import Corrupt
from shared.ports.clock import Clock
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed_text import ignore_destroyed_key

SEARCHER = Actor("redaction", "find-names")
_ADDED = (BY_HAND, *SPREAD)
_describe = attrgetter("detector", "confidence", "label", "entry")
_Searched = tuple[FileFindings, Sequence[str]]
"""A file's findings, and the ids of its added marks that no search would remove."""


@dataclass(frozen=True, slots=True)
class _Search:
    """One file with every mention of the ``names`` in it."""

    item: Item
    reading: Reading
    salt: bytes
    names: CaseNames
    mentions: Sequence[Span]
    taken: Sequence[Taken]

    @classmethod
    def run(
        cls,
        item: Item,
        reading: Reading,
        row: FileFindings,
        names: CaseNames,
        taken: TakenWords,
        salt: bytes,
    ) -> _Search:
        wanted = names.select_for(item.id, unpack_numbers(row.words))
        found = compute_once(_find_names, reading, frozenset(wanted), salt) if wanted else ()
        return cls(item, reading, salt, names, found, taken.select_for(row.word_index))

    def propose(
        self, row: FileFindings, standing: Sequence[Proposal]
    ) -> tuple[FileFindings, list[Proposal]]:
        """The findings after this search, and what is to be proposed beside ``standing``."""
        words, text = set(unpack_numbers(row.words)), self.reading.text

        def is_name(pair: str) -> bool:
            words.add(key := derive_key(self.salt, pair))  # it may become one later
            return bool(self.names.select_for(row.id, [key]))

        free = drop_proposed(self.mentions, map(span_of, standing))
        beside = (span_of(one) for one in standing if one.state is not ProposalState.REJECTED)
        spans = join_mentions(text, free, beside, is_name)
        keyed = [
            (derive_key(self.salt, fold_word(text[start:end])), start, end)
            for start, end, *_ in self.mentions
        ]
        for taken, span in find_taken(self.reading, self.taken, [*map(span_of, standing), *spans]):
            spans.append(span)
            keyed += [(taken.key, *one.span()) for one in TOKEN.finditer(text, *span[:2])]
        keyed.sort(key=itemgetter(1))
        own = [one.id for one in standing if one.detector in _ADDED]
        row = replace(
            row,
            words=pack_numbers(sorted(words)),
            sought=pack_numbers(sorted(self.names.select_for(row.id, words))),
            mentions=pack_numbers(chain.from_iterable(keyed)),
            taken=_hash_taken(self.taken, own, lambda: self.salt),
        )
        known = {one.id for one in standing}
        return row, [p for p in proposed(self.item, text, spans, self.salt) if p.id not in known]


def _find_names(reading: Reading, keys: frozenset[int], salt: bytes) -> list[Span]:
    words = list_open_words(reading.text, ())
    return find_case_mentions(reading, {one for one in words if derive_key(salt, one) in keys})


def _hash_taken(taken: Sequence[Taken], own: Iterable[str], open_salt: Callable[[], bytes]) -> str:
    """What a search depends on: the words, and the file's ``own`` marks that may cover some."""
    said = repr(([one.description for one in taken], sorted(own)))
    return hmac.digest(open_salt(), said.encode(), "sha256").hex()[:32] if taken else ""


def describe_findings(
    item: Item, reading: Reading, found: Findings, salt: bytes, index_key: bytes
) -> FileFindings:
    """What is kept of the findings of a file that has not been searched for the case's names.

    A review's own paper outlasts the ``index_key``, so it gets no index.
    """
    is_indexed = index_key and name_key_set(item.case, item.document) != item.case
    named = {derive_key(salt, name): at for name, at in locate_names(reading, found).items()}
    make_key = cache(partial(derive_key, salt))
    listed = ((make_key(word), *place) for word, *place in list_possible_names(reading, found))
    return FileFindings(
        item.id, item.case, item.document, item.version, found.by_model,
        listed=pack_numbers(chain.from_iterable(listed)),
        names=pack_numbers(n for key in sorted(named) for at in named[key] for n in (key, at)),
        words=pack_numbers(sorted(set(map(make_key, list_open_words(reading.text, found))))),
        word_index=index_words(reading, found, index_key) if is_indexed else b"",
    )  # fmt: skip


def renew_findings(rows: Sequence[FileFindings], uow: UnitOfWork) -> None:
    """Store the findings of files that were detected anew, with what their last search found."""
    known = {one.id: one for one in uow.find(FileFindings, id=tuple(one.id for one in rows))}
    for row in rows:
        if old := known.get(row.id):
            kept = replace(row, sought=old.sought, mentions=old.mentions, waiting=old.waiting)
            uow.save(replace(kept, taken=old.taken))
        else:
            uow.add(row)


def search_new_files(
    files: Sequence[tuple[Item, Reading, Findings]],
    standing: Sequence[Proposal],
    salt: bytes,
    units: UnitOfWorkFactory,
    vault: Vault,
) -> tuple[list[FileFindings], list[Proposal]]:
    """The findings of a new document's files, and the case's names in them beside ``standing``."""
    if not files:
        return [], []
    index_key = open_index_key(files[0][0].case, units, vault)
    rows = [describe_findings(*one, salt, index_key) for one in files]
    with units() as uow:
        names = CaseNames(rows[0].case, uow, rows)
    taken = load_taken(rows[0].case, units, vault)
    done = [
        _Search.run(item, reading, row, names, taken, salt).propose(
            row, [one for one in standing if one.item == item.id]
        )
        for (item, reading, _), row in zip(files, rows, strict=True)
    ]
    return [row for row, _ in done], [one for _, more in done for one in more]


def on_names_changed(
    event: Event, _uow: UnitOfWork, *, units: UnitOfWorkFactory, vault: Vault, clock: Clock
) -> None:
    """``names.changed``: bring every file of the case up to date, and let its marks follow."""
    if not spread_and_follow(event.case, clock.now(), units, vault):
        follow_if_undecided(event.case, units, vault, clock)


def spread_and_follow(
    case: str, at: datetime, units: UnitOfWorkFactory, vault: Vault, document: str = ""
) -> bool:
    """``spread_names``, after which the new marks follow what was decided for the case."""
    if changed := spread_names(case, units, vault, document):
        with ignore_destroyed_key():
            commit_with_retry(partial(follow_decisions, case, at, uow := units(), vault), uow)
    return changed


def spread_names(case: str, units: UnitOfWorkFactory, vault: Vault, document: str = "") -> bool:
    """Bring the files of a case, or of one document, up to date; answers whether marks changed.

    A damaged file is left unsearched. It raises Corrupt when its own ``document`` is asked for,
    so that this cannot be sent on.
    """
    passed: set[str] = set()
    open_salt, changed = cache(partial(_open_salt, case, units, vault)), False
    describe_older_files(case, units, vault, document)
    # Until nothing is due: another worker may have stored what it made of older names meanwhile.
    while due := _list_due(
        case, document, passed, units, load_taken(case, units, vault), open_salt
    ):
        for item, row, names, taken in due:
            passed.add(item.id)
            with _pass_over(item, document):
                reading = open_reading(item, vault, SEARCHER)
                found = _Search.run(item, reading, row, names, taken, open_salt())
                changed |= commit_with_retry(partial(_store, found, uow := units(), vault), uow)
                passed.remove(item.id)
    return changed


def describe_older_files(
    case: str, units: UnitOfWorkFactory, vault: Vault, document: str = ""
) -> None:
    """Make the findings of the files that an earlier release read, whose names count too."""
    with units() as uow:
        known = uow.tally(FileFindings, ("id",), case=case)
        older = [one for _, one in list_files_with_reviews(case, uow) if (one.id,) not in known]
    open_salt = cache(partial(_open_salt, case, units, vault))
    for item in older:
        with _pass_over(item, document):
            reading = open_reading(item, vault, SEARCHER)
            row = _describe_older(item, reading, open_salt(), units, vault)
            commit_with_retry(partial(_add_older, row, uow := units()), uow)


def _open_salt(case: str, units: UnitOfWorkFactory, vault: Vault) -> bytes:
    with units() as uow:
        record = uow.get(CaseRegister, case)
    return vault.open_value(case, SALT, record.sealed_salt)


@contextmanager
def _pass_over(item: Item, document: str) -> Iterator[None]:
    """Go on past a file that is destroyed, or damaged and not of the ``document`` asked for."""
    try:
        with ignore_destroyed_key():
            yield
    except Corrupt:
        if item.document == document:
            raise


def _list_due(
    case: str,
    document: str,
    passed: set[str],
    units: UnitOfWorkFactory,
    taken: TakenWords,
    open_salt: Callable[[], bytes],
) -> list[tuple[Item, FileFindings, CaseNames, TakenWords]]:
    """The files that are to be searched."""
    with units() as uow:
        files = [one for one in list_files_with_reviews(case, uow) if one[1].id not in passed]
        names, load = CaseNames(case, uow), partial(_load_searched, uow)
        if document:
            searched = _join_searched(load([document]))
        else:
            searched = derive_from_documents(case, uow, "searched", load, _join_searched)

    def is_due(review: Review, row: FileFindings, own: Sequence[str]) -> bool:
        return (
            (row.waiting and review.state is ReviewState.PROPOSED)
            or names.select_for(row.id, unpack_numbers(row.words)) != {*unpack_numbers(row.sought)}
            or _hash_taken(taken.select_for(row.word_index), own, open_salt) != row.taken
        )

    return [
        (item, searched[item.id][0], names, taken)
        for review, item in files
        if item.id in searched and is_due(review, *searched[item.id])
    ]


def _load_searched(uow: UnitOfWork, documents: Sequence[str]) -> dict[str, list[_Searched]]:
    own: dict[str, list[str]] = defaultdict(list)
    found: dict[str, list[_Searched]] = defaultdict(list)
    columns = ("item", "id", "detector", "state", "decided_by")
    for item, key, *how in uow.tally(Proposal, columns, detector=_ADDED, document=documents):
        own[item] += [] if _is_derived(*how) else [key]
    for row in uow.find(FileFindings, document=documents):
        found[row.document].append((row, own[row.id]))
    return found


def _join_searched(by_document: Mapping[str, list[_Searched]]) -> dict[str, _Searched]:
    return {one[0].id: one for its in by_document.values() for one in its}


def _is_derived(detector: str, state: ProposalState, decided_by: str) -> bool:
    """Whether a mark is only there while a search finds it."""
    if state is ProposalState.OPEN:
        return detector in {BY_CASE, *SPREAD}
    return detector in SPREAD and decided_by == FOR_CASE


def _describe_older(
    item: Item, reading: Reading, salt: bytes, units: UnitOfWorkFactory, vault: Vault
) -> FileFindings:
    with units() as uow:
        marks = uow.find(Proposal, item=item.id, order_by="start")
    spans = [span_of(one) for one in marks if one.detector not in _ADDED]
    found = Findings(spans, (), list_names(reading.text, spans))
    return describe_findings(item, reading, found, salt, open_index_key(item.case, units, vault))


def _add_older(row: FileFindings, uow: UnitOfWork) -> None:
    if not uow.count(FileFindings, id=row.id):
        uow.add(row)


def _store(search: _Search, uow: UnitOfWork, vault: Vault) -> bool:
    """Swap the file's derived proposals for those of the search; answers whether any changed."""
    item = search.item
    review, before = uow.get(Review, item.document), uow.get(FileFindings, item.id)
    if review.state not in UNDER_REVIEW or review.version != item.version:
        return False
    marks = uow.find(Proposal, item=item.id)
    old = {p.id: p for p in marks if _is_derived(p.detector, p.state, p.decided_by)}
    row, fresh = search.propose(before, [one for one in marks if one.id not in old])
    same = {p.id for p in fresh if p.id in old and _describe(p) == _describe(old[p.id])}
    differs = len(same) < max(len(old), len(fresh))
    is_open = review.state is ReviewState.PROPOSED
    uow.save(replace(row, waiting=differs and not is_open))
    if is_open:
        for key in old.keys() - same:
            uow.remove(Proposal, key)
        new = [one for one in fresh if one.id not in same]
        uow.add_all(case_decisions.applied(item.case, new, uow))
        if new:  # note their words while the file is open
            keys = {item: list(map(MarkKey.of, new))}
            open_words(item.case, keys, uow, vault, lambda _item: search.reading.text)
    if differs and (is_open or row.mentions != before.mentions):
        uow.save(review)  # a submission or an approval from an earlier look is then refused
    return differs and is_open
