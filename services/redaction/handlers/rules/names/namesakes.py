"""Keeps the names in a case's files true to its people, as more of them become known.

For example, "Mr Doyle" has one man's label until another document names a second Mr Doyle. The
name is then put to the officer again, and the copies that show it as a reader's own are closed.
"""

import hmac
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from itertools import chain, pairwise
from typing import NamedTuple

from services.redaction.detectors.people.everybody import ALSO_KNOWN, list_keys
from services.redaction.detectors.people.mentions import LINE_NUMBER
from services.redaction.detectors.registered.name_fit import Person, describe_entry, split_name
from services.redaction.detectors.registered.naming import NAME, is_shared_name
from services.redaction.domain.case_table.terms import is_stranger
from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.decisions import is_identified, reopen_as_doubt, span_of
from services.redaction.domain.names.person_names import list_pieces
from services.redaction.domain.names.uncertain_labels import is_uncertain
from services.redaction.domain.recipients.policy import is_numbered
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.records import Why
from services.redaction.domain.spans import Span
from services.redaction.engine.names.identifying import identify_names, list_named
from services.redaction.handlers.documents.by_document import (
    derive_from_documents,
    find_proposals,
    keep_with_case,
)
from services.redaction.handlers.documents.case_files import is_source, pass_over
from services.redaction.handlers.documents.labels import open_labels, proposal_labels, with_labels
from services.redaction.handlers.documents.register.stored_register import open_register, open_salt
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.documents.second_reading.reopenings import note_reopening
from services.redaction.handlers.rules.case_table.case_terms import (
    NotedFile,
    load_files,
    store_words,
)
from services.redaction.handlers.rules.names.answers import drop_rejected
from services.redaction.handlers.rules.names.search import SEARCHER
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_DIGEST_LENGTH = 32  # hexadecimal characters
_LONG_MATCHES_SEEN = "+"
"""Begins the hash once a file's long names were checked. Releases up to 0.7.0 checked none."""
_OUTDATED = "outdated"
"""Stands for the hash of a file's namesakes. It equals no real hash, so the file is due again."""


def identify_proposals(
    marks: Iterable[Proposal],
    texts: Mapping[str, str],
    register: Register,
    uow: UnitOfWork,
    vault: Vault,
) -> list[Proposal]:
    """Return the marks of some files, with each name labelled as the resolver reads it today.

    ``texts`` are the texts of those files, by id. What an officer said of a name stays. New labels
    are saved in ``uow``.
    """
    marks_by_id = {mark.id: mark for mark in marks}
    names_by_item = defaultdict(list)
    for mark in marks_by_id.values():
        is_name = mark.category in PEOPLE and mark.state is not ProposalState.REJECTED
        if is_name and mark.item in texts:
            names_by_item[mark.item].append(mark)
    if not names_by_item:
        return list(marks_by_id.values())

    case = next(iter(marks_by_id.values())).case
    record = uow.get(CaseRegister, case)
    people = _list_people_elsewhere(case, texts.keys(), uow, vault)
    labeller = open_labels(record, vault)
    if len(names_by_item) > 1:
        # A name in one of these files may mean somebody whom another of them names in full.
        for item, names in names_by_item.items():
            named = list_named(texts[item], map(span_of, names), labeller)
            people.update(person for person, _starts in named)

    labels_before = len(labeller.assigned)
    for item, names in names_by_item.items():
        found = identify_names(texts[item], map(span_of, names), register, sorted(people), labeller)
        for mark in names:
            if not is_identified(mark):
                span, candidates = found[span_of(mark)]
                marks_by_id[mark.id] = _relabel(mark, span, candidates)
        resolved = [marks_by_id[mark.id] for mark in names]
        resolved = drop_rejected(resolved, texts[item], register, uow)
        marks_by_id.update((mark.id, mark) for mark in resolved)
    if len(labeller.assigned) != labels_before:
        uow.save(with_labels(record, labeller, vault))
    return list(marks_by_id.values())


def _relabel(mark: Proposal, span: Span, candidates: tuple[str, ...]) -> Proposal:
    """Return the mark as the resolver reads it. Another order of its candidates is no change."""
    has_other_candidates = bool(candidates) and set(candidates) != set(mark.candidates)
    if span == span_of(mark) and not has_other_candidates:
        return mark
    return replace(
        mark,
        category=str(span.category),
        label=span.label,
        reason=str(span.reason),
        detector=span.detector,
        confidence=span.confidence,
        entry=span.entry,
        candidates=candidates,
    )


def _list_people_elsewhere(
    case: str, items: Collection[str], uow: UnitOfWork, vault: Vault
) -> set[Person]:
    """Return the people who are named in full in the files of a case other than ``items``."""
    files = load_files(case, None, uow, vault)
    people: set[Person] = set()
    for item_id, summary in _summarise_files(case, open_salt(case, uow, vault), files).items():
        if item_id not in items:
            people.update(summary.people)
    return people


def _list_people(file: NotedFile) -> Iterator[Person]:
    """Yield the people whom a file names in full, unless an officer kept every such mention."""
    if not file.words or not file.words.people:
        return
    kept_starts = {marks.key.start for marks in file.marks if marks.state is ProposalState.REJECTED}
    for (entry, form, names, cues, post), starts in file.words.people:
        if not kept_starts.issuperset(starts):
            yield Person(entry, form, tuple(map(tuple, names)), tuple(cues), post)


def follow_namesakes(case: str, documents: Collection[str], uow: UnitOfWork, vault: Vault) -> bool:
    """Resolve the names again in these documents' files whose namesakes have changed since.

    Returns whether any mark changed. No other file is opened.
    """

    @cache
    def load_register() -> Register:
        return open_register(uow.get(CaseRegister, case), vault, SEARCHER).register

    has_changed = False
    for summary, digest, has_other_namesakes in _list_due(case, documents, uow, vault):
        with pass_over(summary.file.item):
            is_due = has_other_namesakes or _may_have_namesake(summary, load_register())
            if is_due and _resolve_again(summary.file.item, load_register(), uow, vault):
                has_changed = True
            uow.save(replace(uow.get(FileFindings, summary.file.item.id), namesakes=digest))
    return has_changed


def list_unresolved(
    case: str, documents: Collection[str], uow: UnitOfWork, vault: Vault
) -> list[Item]:
    """Return the files of these documents that ``follow_namesakes`` has yet to look at."""
    return [summary.file.item for summary, _, _ in _list_due(case, documents, uow, vault)]


def _list_due(
    case: str, documents: Collection[str], uow: UnitOfWork, vault: Vault
) -> list[tuple[_Summary, str | None, bool]]:
    """Return each due file, the hash to store for it, and whether its namesakes have changed."""
    files = load_files(case, None, uow, vault)
    salt = open_salt(case, uow, vault)
    summaries = _summarise_files(case, salt, files)
    people = frozenset[Person]().union(*(summary.people for summary in summaries.values()))
    # It is a list of one, so that it can be replaced.
    latest = keep_with_case(case, ("namesakes-by-word", salt), lambda: [_Namesakes(people, salt)])
    namesakes = latest[0]
    if namesakes.people != people:
        namesakes = latest[0] = _Namesakes(people, salt)

    due = []
    for item_id, stored_digest in _load_stored_digests(case, uow):
        summary = summaries.get(item_id)
        if summary is None or summary.file.item.document not in documents:
            continue
        digest = namesakes.hash_for(summary)
        to_store = _LONG_MATCHES_SEEN + (digest or "")[1:] if summary.long_matches else digest
        if to_store != stored_digest:
            due.append((summary, to_store, digest != stored_digest))
    return due


def _may_have_namesake(summary: _Summary, register: Register) -> bool:
    """Return whether a name with a word that the register lacks has a registered person's label."""
    matches = ((register.entry(label), words) for label, words in summary.long_matches)
    return any(entry and describe_entry(entry).may_be_namesake(words) for entry, words in matches)


def note_longer_names(review: Review, uow: UnitOfWork, vault: Vault) -> None:
    """Have the files resolved again in which a full name may mean somebody in a new document.

    "Daniel Mensah" may be the Daniel Mensah Okoro who is named only now. This is no part of a
    file's hash of namesakes, because another hash would open stored documents at an upgrade.
    """
    case = review.case
    files = load_files(case, None, uow, vault)
    newcomers: set[Person] = set()
    others = []
    for summary in _summarise_files(case, open_salt(case, uow, vault), files).values():
        if summary.file.item.document == review.id:
            newcomers.update(summary.people)
        else:
            others.append(summary)
    newcomers.difference_update(*(summary.people for summary in others))

    # A large case has many names, so each is held only against those who bear its first word.
    by_word = defaultdict(list)
    for person in newcomers:
        for word in person.list_words():
            by_word[word].append(person)
    names = {name for summary in others for name in summary.full_names}
    shorter = {
        name for name in names if any(_has_longer_name(new, name) for new in by_word[name[0]])
    }
    for summary in others:
        if not shorter.isdisjoint(summary.full_names):
            for findings in uow.find(FileFindings, id=summary.file.item.id):
                uow.save(replace(findings, namesakes=_OUTDATED))


def _has_longer_name(person: Person, name: tuple[str, ...]) -> bool:
    """Return whether a person bears every word of a name, and more."""
    pieces = list_pieces(name)
    is_longer = any(len(list_pieces(own)) > len(pieces) for own in person.names)
    return is_longer and person.list_words().issuperset(pieces)


def _load_stored_digests(case: str, uow: UnitOfWork) -> list[tuple[str, str | None]]:
    """Return each file's id and the hash of the namesakes with which it was resolved, by id."""

    def load(documents: Sequence[str]) -> dict[str, list[tuple[str, str | None]]]:
        rows = uow.tally(FileFindings, ("document", "id", "namesakes"), document=documents)
        by_document = defaultdict(list)
        for document, item_id, digest in rows:
            by_document[document].append((item_id, digest))
        return by_document

    def join(
        by_document: Mapping[str, list[tuple[str, str | None]]],
    ) -> list[tuple[str, str | None]]:
        return sorted(chain.from_iterable(by_document.values()))

    return derive_from_documents(case, uow, "namesakes", load, join)


class _Summary(NamedTuple):
    """The people whom a file names in full, and the words of its short names, such as "Mr Doyle".

    ``unmatched_words`` are of names whose label follows from the file's other names.
    ``matched_words`` are of names that have a whole label already. ``full_name_words`` are of full
    names, which a form elsewhere may give as somebody's other name. ``long_matches`` are the
    label and words of each name of three words or more that the register matched in a record.
    """

    file: NotedFile
    people: set[Person]
    unmatched_words: set[str]
    matched_words: set[str]
    full_name_words: set[str]
    full_names: set[tuple[str, ...]]
    long_matches: set[tuple[str, tuple[str, ...]]]


class _Namesakes:
    """Who in a case has each word in their name. It is valid until somebody new is named."""

    def __init__(self, people: frozenset[Person], salt: bytes) -> None:
        self.people = people
        people_by_word = defaultdict(list)
        for person in sorted(people):
            for word in person.list_words():
                people_by_word[word].append(person)
        self._salt = salt
        self._all_words = set(people_by_word)
        self._shared_words = set()
        self._other_name_words = set()
        for word, bearers in people_by_word.items():
            if any(ALSO_KNOWN in person.cues for person in bearers):
                self._other_name_words.add(word)
            if len({person.names for person in bearers}) > 1:
                self._shared_words.add(word)
        self._describe = cache(lambda word: repr((word, people_by_word[word])))
        self._digests: dict[str, tuple[_Summary, str | None]] = {}

    def hash_for(self, summary: _Summary) -> str | None:
        """Return a keyed hash of everybody whom a file's short names could mean, or None."""
        item_id = summary.file.item.id
        hashed_summary, digest = self._digests.get(item_id, (None, None))
        if hashed_summary is not summary:
            digest = self._compute_hash(summary)
            self._digests[item_id] = (summary, digest)
        return digest

    def _compute_hash(self, summary: _Summary) -> str | None:
        words = summary.matched_words & self._all_words
        words |= summary.unmatched_words & self._shared_words
        words |= summary.full_name_words & self._other_name_words
        if not words:
            return None
        # The hash is stored, so any change to this text has every file resolved again.
        descriptions = ", ".join(self._describe(word) for word in sorted(words))
        digest = hmac.digest(self._salt, f"[{descriptions}]".encode(), "sha256")
        return digest.hex()[:_DIGEST_LENGTH]


def _summarise_files(case: str, salt: bytes, files: Iterable[NotedFile]) -> dict[str, _Summary]:
    """Return a summary of each file by its id. Only files that have changed are summarised anew."""
    # It is a list of one, so that it can be replaced.
    latest: list[dict[str, _Summary]] = keep_with_case(case, ("summaries", salt), lambda: [{}])
    cached = latest[0]
    summaries = {}
    for file in files:
        summary = cached.get(file.item.id)
        # ``load_files`` gives the very same object for as long as a file is unchanged.
        if summary is None or summary.file is not file:
            summary = _summarise(file)
        summaries[file.item.id] = summary
    latest[0] = summaries
    return summaries


def _summarise(file: NotedFile) -> _Summary:
    unmatched_words: set[str] = set()
    matched_words: set[str] = set()
    full_names: set[tuple[str, ...]] = set()
    long_matches = set()
    for marks in file.marks:
        key = marks.key
        if not file.words or key.category not in PEOPLE:
            continue
        _title, words = split_name(file.words.get_words(key))
        if key.detector == NAME and words[2:] and is_source(file.item):
            long_matches.add((key.label, words))
        words_but_initials = [word for word in words if len(word) > 1]
        if len(words_but_initials) > 1:
            full_names.add(tuple(words_but_initials))
        elif is_stranger(key.category, key.entry, key.detector):
            unmatched_words.update(list_keys(words))
        else:
            matched_words.update(list_keys(words))
    people = set(_list_people(file))
    full_name_words = set(chain.from_iterable(full_names))
    return _Summary(
        file, people, unmatched_words, matched_words, full_name_words, full_names, long_matches
    )


class _ChangedName(NamedTuple):
    """A mark as it is stored, and as the resolver reads it today."""

    old: Proposal
    new: Proposal


def _resolve_again(item: Item, register: Register, uow: UnitOfWork, vault: Vault) -> bool:
    """Put the names that now read otherwise to the officer.

    Returns whether there were any.
    """
    text = open_reading(item, vault, SEARCHER).text
    marks = find_proposals(item, uow)
    review = uow.get(Review, item.document)
    resolved = identify_proposals(marks, {item.id: text}, register, uow, vault)
    changes = [
        _ChangedName(old, new)
        for old, new in zip(marks, resolved, strict=True)
        if _reads_otherwise(old, new)
    ]
    changes = _drop_joined_halves(changes, text)
    if not changes:
        return False

    # A name that the copies would write as before, and without a doubt, needs no question.
    labeller = open_labels(uow.get(CaseRegister, item.case), vault)
    old_labels = proposal_labels(text, marks, register, labeller)
    changes = [
        change
        for change in changes
        if change.new.candidates or change.new.label != old_labels[change.old.id]
    ]
    if not changes:
        return False

    for change in changes:
        uow.save(reopen_as_doubt(change.new, old_labels[change.old.id]))
    if review.state is ReviewState.SUBMITTED:
        review = replace(review, state=ReviewState.PROPOSED, submitted_by="", submitted_at=None)
        note_reopening(review, Why.NAMESAKE, uow)
        body = {"document": review.id, "version": review.version, "proposals": len(marks)}
        uow.emit("document.proposed", case=review.case, aggregate=review.id, body=body)
    uow.save(review)
    store_words(item, text, uow, vault)
    return True


def _drop_joined_halves(changes: Sequence[_ChangedName], text: str) -> list[_ChangedName]:
    """Return the changes, without those that only join a stranger's name across a line number.

    Releases up to 0.7.0 gave each half a label of its own, which names nobody else.
    """
    strangers = [
        change
        for change in changes
        if change.old.state is ProposalState.ACCEPTED
        and is_numbered(span_of(change.old))
        and not change.new.candidates
    ]
    joined = {
        surname.new.label
        for given, surname in pairwise(sorted(strangers, key=lambda change: change.old.start))
        if LINE_NUMBER.fullmatch(text, given.old.end, surname.old.start)
    }
    harmless = {change.old.id for change in strangers if change.new.label in joined}
    return [change for change in changes if change.old.id not in harmless]


def _reads_otherwise(old: Proposal, new: Proposal) -> bool:
    """Return whether a name must be decided again, because the resolver reads it differently."""
    is_vague = is_uncertain(old.label) or is_shared_name(span_of(old))
    if is_vague and old.state is not ProposalState.OPEN:
        # A name that was taken out as nobody in particular says nothing false, so it stays.
        return False
    return old != new
