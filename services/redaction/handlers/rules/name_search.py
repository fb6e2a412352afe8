"""Proposes the names of a case, and the words that people took out, in all its files.

Words that bind are taken out where they certainly stand, also in a document that was sent on. Its
other mentions wait, and ``found_names`` asks people about them.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import cache, partial
from itertools import chain
from operator import attrgetter, itemgetter

from services.redaction.detectors.ner.spreading import list_names
from services.redaction.domain.authorship import PARTNERSHIP
from services.redaction.domain.carried_decisions import MarkIndex
from services.redaction.domain.decisions import proposed, span_of
from services.redaction.domain.found_names import (
    BY_CASE,
    FileFindings,
    derive_key,
    pack_numbers,
    unpack_numbers,
)
from services.redaction.domain.overlap import READ_BY_SOME
from services.redaction.domain.policy import PARTLY_READ
from services.redaction.domain.reading import Reading
from services.redaction.domain.records import (
    Edition,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.domain.spans import BY_HAND, BY_SENDER, SPREAD, Findings, Span
from services.redaction.domain.term_records import FOR_CASE
from services.redaction.engine.case_names import (
    drop_proposed,
    find_case_mentions,
    join_mentions,
    list_open_words,
    locate_names,
)
from services.redaction.engine.possible_names import list_possible_names
from services.redaction.engine.taken_words import (
    TOKEN,
    Taken,
    TakenWords,
    find_taken,
    index_words,
    is_certain,
)
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.case_files import (
    is_source,
    list_files,
)
from services.redaction.handlers.documents.parsed_readings import compute_once
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.documents.stored_register import open_salt
from services.redaction.handlers.documents.withdrawals import LIVE
from services.redaction.handlers.rules.case_rules import OF_WORK, CaseRules
from services.redaction.handlers.rules.case_terms import store_words
from services.redaction.handlers.rules.due_files import hash_search, is_derived, is_own_mark
from services.redaction.handlers.rules.found_names import CaseNames
from services.redaction.handlers.rules.taken_words import find_index_key, open_index_key
from services.redaction.handlers.rules.word_rules import WordRules
from shared.domain.errors import Corrupt
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed_text import ignore_destroyed_key
from shared.text.folding import fold_word

SEARCHER = Actor("redaction", "find-names")
_describe = attrgetter("detector", "confidence", "label", "entry", "fingerprint", "from_all")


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
        *,
        has_kept: bool = False,
    ) -> _Search:
        wanted = names.select_for(item.id, unpack_numbers(row.words))
        found = compute_once(_find_names, reading, frozenset(wanted), salt) if wanted else ()
        return cls(
            item,
            reading,
            salt,
            names,
            found,
            taken.select_for(row.word_index, under_marks=has_kept),
        )

    def propose(
        self, row: FileFindings, standing: Sequence[Proposal]
    ) -> tuple[FileFindings, list[Proposal]]:
        """The findings after this search, and what is to be proposed beside ``standing``."""
        words, text = set(unpack_numbers(row.words)), self.reading.text

        def is_name(pair: str) -> bool:
            words.add(key := derive_key(self.salt, pair))  # it may become one later
            return bool(self.names.select_for(row.id, [key]))

        own = [one.id for one in standing if is_own_mark(one.detector, one.state)]
        known, marked = {one.id for one in standing}, list(map(span_of, standing))
        certain = [self._make_mark(*one) for one in self.find_certain(marked)]
        marked += map(span_of, certain)
        free = drop_proposed(self.mentions, marked)
        beside = (span_of(one) for one in standing if one.state is not ProposalState.REJECTED)
        spans = join_mentions(text, free, beside, is_name)
        keyed = [
            (derive_key(self.salt, fold_word(text[start:end])), start, end)
            for start, end, *_ in self.mentions
        ]
        for taken, span in find_taken(self.reading, self.taken, [*marked, *spans]):
            spans.append(span)
            keyed += [(taken.key, *one.span()) for one in TOKEN.finditer(text, *span[:2])]
        keyed.sort(key=itemgetter(1))
        row = replace(
            row,
            words=pack_numbers(sorted(words)),
            sought=pack_numbers(sorted(self.names.select_for(row.id, words))),
            mentions=pack_numbers(chain.from_iterable(keyed)),
            taken=hash_search(self.taken, own, self.salt),
        )
        fresh = {one.id: one for one in (*proposed(self.item, text, spans, self.salt), *certain)}
        return row, [one for one in fresh.values() if one.id not in known]

    def find_certain(self, marked: Sequence[Span]) -> list[tuple[Taken, Span]]:
        """Where words that bind certainly stand, but for what is ``marked``."""
        binding = [one for one in self.taken if one.binds_since]
        return [one for one in find_taken(self.reading, binding, marked) if is_certain(*one)]

    def _make_mark(self, taken: Taken, span: Span) -> Proposal:
        [mark] = proposed(self.item, self.reading.text, [span], self.salt)
        return replace(
            mark, fingerprint=taken.fingerprint, state=ProposalState.ACCEPTED, decided_by=FOR_CASE,
            decided_at=taken.binds_since, from_all=_is_widened(mark, taken) or None,
        )  # fmt: skip


def _is_widened(mark: Proposal, taken: Taken) -> bool:
    """Whether a mark on these words would otherwise let somebody read them."""
    by_detector = not mark.entry and mark.detector not in {BY_HAND, BY_SENDER}
    return taken.from_all and by_detector and mark.category in PARTLY_READ


def _find_names(reading: Reading, keys: frozenset[int], salt: bytes) -> list[Span]:
    words = list_open_words(reading.text, ())
    return find_case_mentions(reading, {one for one in words if derive_key(salt, one) in keys})


def describe_findings(
    item: Item, reading: Reading, found: Findings, salt: bytes, index_key: bytes
) -> FileFindings:
    """What is kept of the findings of a file that has not been searched for the case's names.

    A review's own paper outlasts the ``index_key``, so it gets no index.
    """
    is_indexed = index_key and is_source(item)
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
            uow.save(replace(kept, taken=old.taken and "outdated"))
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
    taken = CaseRules(rows[0].case, units, vault).words.taken
    done = [
        _Search.run(item, reading, row, names, taken, salt).propose(
            row, [one for one in standing if one.item == item.id]
        )
        for (item, reading, _), row in zip(files, rows, strict=True)
    ]
    # Words that are hidden from all may lie under marks: a search of the stored file sees to those.
    again = any(one.from_all for one in taken.every)
    return [replace(row, taken="") if again else row for row, _ in done], [
        one for _, more in done for one in more
    ]


def describe_older_files(
    case: str, units: UnitOfWorkFactory, vault: Vault, document: str = ""
) -> None:
    """Make the findings of the files that an earlier release read, whose names count too."""
    with units() as uow:
        known = uow.tally(FileFindings, ("id",), case=case)
        older = [one for one in list_files(case, uow) if (one.id,) not in known]
    for item in older:
        with pass_over(item, document):
            commit_with_retry(partial(index_file, item, uow := units(), vault), uow)


@contextmanager
def pass_over(item: Item, document: str = "") -> Iterator[None]:
    """Go on past a file that is destroyed, or damaged and not of the ``document`` asked for."""
    try:
        with ignore_destroyed_key():
            yield
    except Corrupt:
        if item.document == document:
            raise


def index_file(item: Item, uow: UnitOfWork, vault: Vault) -> None:
    """Give a file today's index and, if it has none, findings that follow from its marks."""
    reading, marks = open_reading(item, vault, SEARCHER), find_proposals(item, uow)
    spans = [span_of(one) for one in marks if one.detector not in {BY_HAND, BY_CASE, *SPREAD}]
    found = Findings(spans, (), list_names(reading.text, spans))
    keys = open_salt(item.case, uow, vault), find_index_key(item.case, uow, vault)
    row = describe_findings(item, reading, found, *keys)
    if known := uow.find(FileFindings, id=item.id):
        uow.save(replace(known[0], word_index=row.word_index))
    else:
        uow.add(row)


def search_file(
    review: Review, item: Item, names: CaseNames, rules: WordRules, uow: UnitOfWork, vault: Vault
) -> list[Proposal]:
    """Swap a file's derived marks for those that it should have; answers all that changed."""
    reading, before = open_reading(item, vault, SEARCHER), uow.get(FileFindings, item.id)
    marks, salt = find_proposals(item, uow), open_salt(item.case, uow, vault)
    has_kept = any(one.state is ProposalState.REJECTED for one in marks)
    search = _Search.run(item, reading, before, names, rules.taken, salt, has_kept=has_kept)
    old = {p.id: p for p in marks if is_derived(p.detector, p.state, p.decided_by)}
    standing = {one.id: one for one in marks if one.id not in old}
    changed = _tighten_marks(search, review, standing.values(), uow)
    for one in changed:
        uow.save(one)
        standing[one.id] = one
    row, fresh = search.propose(before, list(standing.values()))
    new = [p for p in fresh if p.id not in old or _describe(p) != _describe(old[p.id])]
    gone = old.keys() - {one.id for one in fresh}
    if review.state is not ReviewState.PROPOSED:  # nothing is proposed there, or shown again
        due = [one for one in new if _hides_more(one, old.get(one.id))]
        row, new, gone = replace(row, waiting=row.waiting or bool(gone) or due != new), due, set()
    else:
        row = replace(row, waiting=False)
    uow.save(row)
    for key in gone | (old.keys() & {one.id for one in new}):
        uow.remove(Proposal, key)
    uow.add_all(new)
    if new:  # note their words while the file is open
        store_words(item, reading.text, uow, vault)
    changed += [*new, *(replace(old[key], state=ProposalState.OPEN) for key in gone)]
    if changed or (row.waiting and row.mentions != before.mentions):
        # A submission or an approval from an earlier look is then refused.
        uow.save(uow.get(Review, review.id))
    return changed


def _hides_more(new: Proposal, old: Proposal | None) -> bool:
    wider = old is None or old.state is not new.state or (new.from_all and not old.from_all)
    return new.state is ProposalState.ACCEPTED and bool(wider)


def _tighten_marks(
    search: _Search, review: Review, marks: Collection[Proposal], uow: UnitOfWork
) -> list[Proposal]:
    """The marks over binding words that must change, as they are to be.

    A Keep stands while nobody has a copy of its open document, if it is newer than the decision,
    or if it is of a professional in the partnership's own paper. The second reader is asked.
    """
    is_open = review.state is ReviewState.PROPOSED
    has_left = cache(lambda: not is_open or uow.count(Edition, item=search.item.id, state=LIVE))
    now = {p.id: replace(p, from_all=None) for p in marks if p.from_all and is_open}
    index = MarkIndex([one for one in marks if one.detector != BY_SENDER])
    for taken, span in search.find_certain(()):
        assert taken.binds_since is not None
        signs = review.agency == PARTNERSHIP and span.category in OF_WORK
        for one in index.list_touching(span.start, span.end):
            mark = now.get(one.id, one)
            if _is_widened(mark, taken):
                now[one.id] = mark = replace(mark, from_all=True)
            is_older = not mark.decided_at or mark.decided_at <= taken.binds_since
            hides = mark.from_all or mark.category not in READ_BY_SOME - {span.category}
            if (
                mark.state is ProposalState.REJECTED
                and is_older
                and hides
                and not signs
                and has_left()
            ):
                now[one.id] = replace(
                    mark, state=ProposalState.ACCEPTED, decided_by=taken.decided_by,
                    decided_at=taken.binds_since,
                )  # fmt: skip
    return [now[one.id] for one in marks if now.get(one.id, one) != one]
