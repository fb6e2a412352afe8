"""Keeps the names in a case's files true to its people, as more of them become known."""

from __future__ import annotations

import hmac
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import NamedTuple

from services.redaction._cache import MINUTE, Cache
from services.redaction.detectors.people.everybody import list_keys
from services.redaction.detectors.registered.name_fit import Person, split_name
from services.redaction.detectors.registered.naming import is_shared_name
from services.redaction.domain.decisions import is_identified, reopen_as_doubt, span_of
from services.redaction.domain.found_names import FileFindings
from services.redaction.domain.overlap import PEOPLE
from services.redaction.domain.passages import Passage, concerns
from services.redaction.domain.policy import is_own
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.domain.register import Register
from services.redaction.domain.second_reading import Why
from services.redaction.domain.spans import Span
from services.redaction.domain.terms import is_stranger
from services.redaction.domain.uncertain_labels import is_uncertain
from services.redaction.engine.identifying import identify_names, list_named
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.labels import open_labels, proposal_labels, with_labels
from services.redaction.handlers.documents.reopenings import note_reopening
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.documents.stored_register import open_register, open_salt
from services.redaction.handlers.documents.withdrawals import LIVE, withdraw_for_approval
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.handlers.rules.case_terms import NotedFile, load_files, store_words
from services.redaction.handlers.rules.name_search import SEARCHER, pass_over
from shared.domain.audience import Audience
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_OPEN, _KEPT = ProposalState.OPEN, ProposalState.REJECTED


def identify_proposals(
    marks: Iterable[Proposal],
    texts: Mapping[str, str],
    register: Register,
    uow: UnitOfWork,
    vault: Vault,
) -> list[Proposal]:
    """The marks of some files, whose ``texts`` are by id, each name as the resolver reads it.

    What an officer said of a name stays. Labels that are needed anew are kept in ``uow``.
    """
    made, by_item = {one.id: one for one in marks}, defaultdict(list)
    for one in made.values():
        if one.category in PEOPLE and one.state is not _KEPT and one.item in texts:
            by_item[one.item].append(one)
    if not by_item:
        return list(made.values())
    record = uow.get(CaseRegister, next(iter(made.values())).case)
    files = (one for one in load_files(record.id, None, uow, vault) if one.item.id not in texts)
    people = {one for file in files for one in _list_people(file)}
    labeller = open_labels(record, vault)
    for item, its in by_item.items() if len(by_item) > 1 else ():
        people.update(one for one, _ in list_named(texts[item], map(span_of, its), labeller))
    known = len(labeller.assigned)
    for item, its in by_item.items():
        found = identify_names(texts[item], map(span_of, its), register, sorted(people), labeller)
        made |= {p.id: _rewrite(p, *found[span_of(p)]) for p in its if not is_identified(p)}
    if len(labeller.assigned) != known:
        uow.save(with_labels(record, labeller, vault))
    return list(made.values())


def _rewrite(mark: Proposal, span: Span, candidates: tuple[str, ...]) -> Proposal:
    if span == span_of(mark) and {*candidates} in (set(), {*mark.candidates}):
        return mark
    return replace(
        mark, category=str(span.category), label=span.label, reason=str(span.reason),
        detector=span.detector, confidence=span.confidence, entry=span.entry, candidates=candidates,
    )  # fmt: skip


def _list_people(file: NotedFile) -> Iterator[Person]:
    """Whom a file names in full, but for what an officer said is no name."""
    kept = {one.key.start for one in file.marks if one.state is _KEPT}
    for (entry, form, names, cues, post), starts in (file.words and file.words.people) or ():
        if not kept.issuperset(starts):
            yield Person(entry, form, tuple(map(tuple, names)), tuple(cues), post)


def follow_namesakes(case: str, uow: UnitOfWork, vault: Vault) -> bool:
    """Resolve anew the files whose namesakes have changed; answers whether any mark did."""
    files, salt = load_files(case, None, uow, vault), open_salt(case, uow, vault)
    known = _SUMMARIES.get((case, salt), dict)
    summaries = {}
    for file in files:
        if (summary := known.get(file.item.id)) is None or summary.file is not file:
            summary = known[file.item.id] = _summarise(file)
        summaries[file.item.id] = summary
    people = frozenset[Person]().union(*(one.people for one in summaries.values()))
    bearers = _BEARERS.get((salt, people), lambda: _Bearers(people, salt))
    open_now = cache(lambda: open_register(uow.get(CaseRegister, case), vault, SEARCHER).register)
    changed = False
    for item, before in uow.tally(FileFindings, ("id", "namesakes"), case=case):
        if summary := summaries.get(item):
            digest = bearers.hash_namesakes(summary)
            if digest != before:
                with pass_over(summary.file.item):
                    changed |= _resolve_again(summary.file.item, open_now(), uow, vault)
                    uow.save(replace(uow.get(FileFindings, item), namesakes=digest))
    return changed


class _Summary(NamedTuple):
    """A file's people, and the words of its short names: ``matched`` if they have whole labels."""

    file: NotedFile
    people: set[Person]
    short: set[str]
    matched: set[str]


class _Bearers:
    """Who in a case bears each word. It serves until somebody new is named."""

    def __init__(self, people: Iterable[Person], salt: bytes) -> None:
        shared = defaultdict(list)
        for person in sorted(people):
            for word in person.list_words():
                shared[word].append(person)
        self._all, self._salt = set(shared), salt
        self._several = {word for word, its in shared.items() if len({p.names for p in its}) > 1}
        self._describe = cache(lambda word: repr((word, shared[word])))
        self._digests: dict[str, tuple[_Summary, str | None]] = {}

    def hash_namesakes(self, summary: _Summary) -> str | None:
        """A digest of all whom a file's short names could mean, if there are any."""
        known = self._digests.get(summary.file.item.id)
        if known is None or known[0] is not summary:
            words = (summary.matched & self._all) | (summary.short & self._several)
            said = f"[{', '.join(map(self._describe, sorted(words)))}]".encode()
            digest = hmac.digest(self._salt, said, "sha256").hex()[:32] if words else None
            known = self._digests[summary.file.item.id] = summary, digest
        return known[1]


_BEARERS: Cache[_Bearers] = Cache(None, 2 * MINUTE, 16, sliding=True)
_SUMMARIES: Cache[dict[str, _Summary]] = Cache(None, 2 * MINUTE, 16, sliding=True)


def _summarise(file: NotedFile) -> _Summary:
    made = _Summary(file, set(_list_people(file)), set(), set())
    for key, *_ in file.marks:
        if file.words and key.category in PEOPLE:
            _, words = split_name(file.words.get_words(key))
            if sum(len(one) > 1 for one in words) <= 1:
                is_plain = is_stranger(key.category, key.entry, key.detector)
                (made.short if is_plain else made.matched).update(list_keys(words))
    return made


def _resolve_again(item: Item, register: Register, uow: UnitOfWork, vault: Vault) -> bool:
    """Put the names that now read otherwise to the officer, and close the copies that show one."""
    text, marks = open_reading(item, vault, SEARCHER).text, find_proposals(item, uow)
    review = uow.get(Review, item.document)
    fresh = identify_proposals(marks, {item.id: text}, register, uow, vault)
    pairs = [(old, new) for old, new in zip(marks, fresh, strict=True) if _differs(old, new)]
    if not pairs:
        return False
    labels = proposal_labels(
        text, marks, register, open_labels(uow.get(CaseRegister, item.case), vault)
    )
    if not (pairs := [(a, b) for a, b in pairs if b.candidates or b.label != labels[a.id]]):
        return False
    for old, new in pairs:
        uow.save(reopen_as_doubt(new, labels[old.id]))
    passages = passages_of(review, uow)
    shown = [
        one
        for one in uow.find(Edition, item=item.id, state=LIVE)
        if any(_is_shown(old, one, register, passages) for old, _ in pairs)
    ]
    if review.state is ReviewState.SUBMITTED:
        review = replace(review, state=ReviewState.PROPOSED, submitted_by="", submitted_at=None)
        note_reopening(review, Why.NAMESAKE, uow)
        body = {"document": review.id, "version": review.version, "proposals": len(marks)}
        uow.emit("document.proposed", case=review.case, aggregate=review.id, body=body)
    uow.save(review)
    withdraw_for_approval(shown, uow)
    store_words(item, text, uow, vault)
    return True


def _differs(old: Proposal, new: Proposal) -> bool:
    """A name that was taken out as nobody in particular says nothing false, so it stays."""
    is_vague = is_uncertain(old.label) or is_shared_name(span_of(old))
    return old != new and not (is_vague and old.state is not _OPEN)


def _is_shown(
    mark: Proposal, copy: Edition, register: Register, passages: Sequence[Passage]
) -> bool:
    reader = Audience.parse(copy.audience)
    return is_own(span_of(mark), reader, register) and not any(
        one.whole or (one.item == mark.item and one.start <= mark.start and mark.end <= one.end)
        for one in passages
        if concerns(one, reader, register)
    )
