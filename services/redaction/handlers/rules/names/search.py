"""Searches a case's files for its names, and for the words that people took out.

What is found is proposed to the officer. Words that hold for the whole case are taken out at once
where the match is certain, also in a document that was sent on. Only the day of a birth is proposed
in such a record. The file is noted as ``waiting``, and ``found_names`` asks the second reader.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from functools import cache, partial
from itertools import chain
from operator import attrgetter
from typing import NamedTuple

from services.redaction.detectors.ner.spreading import list_names
from services.redaction.domain.detection.found_names import (
    BY_CASE,
    FileFindings,
    derive_key,
    is_day_key,
    pack_numbers,
    unpack_numbers,
)
from services.redaction.domain.detection.overlap import READ_BY_SOME
from services.redaction.domain.marks.decisions import is_open_day, proposed, span_of
from services.redaction.domain.marks.term_records import FOR_CASE
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.recipients.policy import PARTLY_READ
from services.redaction.domain.records import (
    Edition,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.domain.repeats.carried_decisions import MarkIndex
from services.redaction.domain.spans import BY_HAND, BY_SENDER, SPREAD, Findings, Span
from services.redaction.engine.case_table.possible_names import list_possible_names
from services.redaction.engine.case_table.taken_words import (
    TOKEN,
    Taken,
    TakenWords,
    find_taken,
    index_words,
    is_certain,
)
from services.redaction.engine.names.birth_days import (
    find_same_days,
    list_births,
    list_ordinary_days,
)
from services.redaction.engine.names.case_names import (
    _fold_mention,
    drop_proposed,
    find_case_mentions,
    join_mentions,
    list_open_words,
    locate_names,
)
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.case_files import (
    is_source,
)
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from services.redaction.handlers.documents.parsed_readings import compute_once
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.rules.case_rules import OF_WORK, CaseRules
from services.redaction.handlers.rules.case_table.case_terms import store_words
from services.redaction.handlers.rules.case_table.taken_words import find_index_key, open_index_key
from services.redaction.handlers.rules.case_table.word_rules import WordRules
from services.redaction.handlers.rules.found_names import CaseNames
from services.redaction.handlers.rules.names.due_files import hash_search, is_derived, is_own_mark
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault

SEARCHER = Actor("redaction", "find-names")
_OUTDATED = "outdated"
"""Stands for the hash of a file's last search. It equals no real hash, so the file is due again."""


class _Mention(NamedTuple):
    """One word that a search found, as ``FileFindings.mentions`` stores it."""

    key: int
    start: int
    end: int


@dataclass(frozen=True, slots=True)
class _Search:
    """One file, with the ``mentions`` of the case's names in it and the words that it may hold."""

    item: Item
    reading: Reading
    salt: bytes
    names: CaseNames
    mentions: Sequence[Span]
    births: Collection[int]
    taken: Sequence[Taken]

    @classmethod
    def run(
        cls,
        item: Item,
        reading: Reading,
        findings: FileFindings,
        names: CaseNames,
        taken: TakenWords,
        salt: bytes,
        *,
        has_kept: bool = False,
    ) -> _Search:
        """Search a file. If it ``has_kept`` marks, words are sought under its marks as well."""
        wanted = names.select_for(item.id, unpack_numbers(findings.words))
        births = set(filter(is_day_key, wanted))
        wanted_names = wanted - births
        mentions: Sequence[Span] = ()
        if wanted_names:
            mentions = compute_once(_find_names, reading, frozenset(wanted_names), salt)
        wanted_words = taken.select_for(findings.word_index, under_marks=has_kept)
        return cls(item, reading, salt, names, mentions, births, wanted_words)

    def propose(
        self, findings: FileFindings, standing: Sequence[Proposal]
    ) -> tuple[FileFindings, list[Proposal]]:
        """Return the findings after this search, and the marks to add to the ``standing`` ones."""
        text = self.reading.text
        possible_names = set(unpack_numbers(findings.words))

        # 1. Words that hold for the case are taken out where the match is certain.
        marked = [span_of(mark) for mark in standing]
        certain_marks = [self._make_mark(taken, span) for taken, span in self.find_certain(marked)]
        marked.extend(span_of(mark) for mark in certain_marks)

        # 2. The case's names are proposed where there is no mark.
        def is_name(pair: str) -> bool:
            key = derive_key(self.salt, pair)
            # The two words may become a name later, and the file must then be searched again.
            possible_names.add(key)
            return bool(self.names.select_for(findings.id, [key]))

        unmarked_mentions = drop_proposed(self.mentions, marked)
        not_kept = (span_of(mark) for mark in standing if mark.state is not ProposalState.REJECTED)
        spans = join_mentions(text, unmarked_mentions, not_kept, is_name)
        mentions = []
        for span in self.mentions:
            key = derive_key(self.salt, _fold_mention(text, span))
            mentions.append(_Mention(key, span.start, span.end))

        # 3. Words that were taken out elsewhere are proposed in the places that are left.
        for taken, span in find_taken(self.reading, self.taken, [*marked, *spans]):
            spans.append(span)
            words = TOKEN.finditer(text, span.start, span.end)
            mentions.extend(_Mention(taken.key, word.start(), word.end()) for word in words)

        # 4. A date that is the day of a birth gets a mark of its own, over the date's.
        for span, key in find_same_days(text, marked, self.births, self.salt).items():
            spans.append(span)
            mentions.append(_Mention(key, span.start, span.end))
        mentions.sort(key=attrgetter("start"))

        # 5. What was sought is noted, so that ``due_files`` can tell when to search again.
        own_marks = [mark.id for mark in standing if is_own_mark(mark.detector, mark.state)]
        findings = replace(
            findings,
            words=pack_numbers(sorted(possible_names)),
            sought=pack_numbers(sorted(self.names.select_for(findings.id, possible_names))),
            mentions=pack_numbers(chain.from_iterable(mentions)),
            taken=hash_search(self.taken, own_marks, self.salt),
        )

        open_marks = proposed(self.item, text, spans, self.salt)
        found = {mark.id: mark for mark in (*open_marks, *certain_marks)}
        standing_ids = {mark.id for mark in standing}
        return findings, [mark for mark in found.values() if mark.id not in standing_ids]

    def find_certain(self, marked: Sequence[Span]) -> list[tuple[Taken, Span]]:
        """Return the certain matches of words that hold for the case, outside ``marked``."""
        for_the_case = [taken for taken in self.taken if taken.binds_since]
        matches = find_taken(self.reading, for_the_case, marked)
        return [(taken, span) for taken, span in matches if is_certain(taken, span)]

    def _make_mark(self, taken: Taken, span: Span) -> Proposal:
        """Return a mark on a certain match, taken out by the decision for the case."""
        [mark] = proposed(self.item, self.reading.text, [span], self.salt)
        return replace(
            mark,
            fingerprint=taken.fingerprint,
            state=ProposalState.ACCEPTED,
            decided_by=FOR_CASE,
            decided_at=taken.binds_since,
            from_all=_must_hide_from_all(mark, taken) or None,
        )


def _must_hide_from_all(mark: Proposal, taken: Taken) -> bool:
    """Return whether words are hidden from everybody, but a mark of this kind lets some read them.

    For example, a detector's mark on a trait leaves it readable for most recipients.
    """
    is_by_detector = not mark.entry and mark.detector not in {BY_HAND, BY_SENDER}
    return taken.from_all and is_by_detector and mark.category in PARTLY_READ


def _find_names(reading: Reading, keys: frozenset[int], salt: bytes) -> list[Span]:
    """Return every mention in a file of the names that have these keys."""
    words = list_open_words(reading.text, ())
    return find_case_mentions(reading, {word for word in words if derive_key(salt, word) in keys})


def describe_findings(
    item: Item, reading: Reading, found: Findings, salt: bytes, index_key: bytes
) -> FileFindings:
    """Return what is stored of a file's findings, before it is searched for the case's names."""
    make_key = cache(partial(derive_key, salt))

    name_starts = {}
    for name, starts in locate_names(reading, found).items():
        name_starts[make_key(name)] = starts
    names: list[int] = []
    for key in sorted(name_starts):
        for start in name_starts[key]:
            names.extend((key, start))
    for key, birth in list_births(reading.text, found, salt):
        names.extend((key, birth.start))

    listed: list[int] = []
    for word, start, end, rank in list_possible_names(reading, found):
        listed.extend((make_key(word), start, end, rank))

    unmarked_words = {make_key(word) for word in list_open_words(reading.text, found)}
    unmarked_words.update(key for key, _ in list_ordinary_days(reading.text, found, salt))

    # A review's own paper outlasts the index's key, so only the agencies' files get an index.
    word_index = b""
    if index_key and is_source(item):
        word_index = index_words(reading, found, index_key)

    return FileFindings(
        id=item.id,
        case=item.case,
        document=item.document,
        version=item.version,
        by_model=found.by_model,
        listed=pack_numbers(listed),
        names=pack_numbers(names),
        words=pack_numbers(sorted(unmarked_words)),
        word_index=word_index,
    )


def renew_findings(
    rows: Sequence[FileFindings], uow: UnitOfWork, *, has_new_register: bool
) -> None:
    """Store the findings of files that were detected anew, with what their last search found.

    With a new register, their names are to be resolved again.
    """
    item_ids = tuple(findings.id for findings in rows)
    stored = {findings.id: findings for findings in uow.find(FileFindings, id=item_ids)}
    for findings in rows:
        earlier = stored.get(findings.id)
        if earlier is None:
            uow.add(findings)
            continue
        # A new register drops an undecided name that a search found and the resolver relabelled.
        must_search = earlier.taken or (has_new_register and earlier.sought)
        renewed = replace(
            findings,
            sought=earlier.sought,
            mentions=earlier.mentions,
            waiting=earlier.waiting,
            taken=_OUTDATED if must_search else "",
            namesakes=None if has_new_register else earlier.namesakes,
        )
        uow.save(renewed)


def search_new_files(
    files: Sequence[tuple[Item, Reading, Findings]],
    standing: Sequence[Proposal],
    salt: bytes,
    units: UnitOfWorkFactory,
    vault: Vault,
) -> tuple[list[FileFindings], list[Proposal]]:
    """Search the files of a new document, which is not stored yet and has the ``standing`` marks.

    Returns their findings, and further marks for the case's names and words.
    """
    if not files:
        return [], []
    first_item, _reading, _found = files[0]
    case = first_item.case
    index_key = open_index_key(case, units, vault)
    unsearched = [
        describe_findings(item, reading, found, salt, index_key) for item, reading, found in files
    ]
    with units() as uow:
        names = CaseNames(case, uow, unsearched, standing)
    taken_words = CaseRules(case, units, vault).words.taken
    # Words that are hidden from everybody may lie under the detectors' marks. Only ``search_file``
    # changes those marks, so the file is left due for it.
    must_search_again = any(taken.from_all for taken in taken_words.every)

    all_findings, new_marks = [], []
    for (item, reading, _found), findings in zip(files, unsearched, strict=True):
        search = _Search.run(item, reading, findings, names, taken_words, salt)
        own_marks = [mark for mark in standing if mark.item == item.id]
        searched, marks = search.propose(findings, own_marks)
        if must_search_again and searched.taken:
            searched = replace(searched, taken=_OUTDATED)
        all_findings.append(searched)
        new_marks.extend(marks)
    return all_findings, new_marks


def index_file(item: Item, uow: UnitOfWork, vault: Vault) -> None:
    """Give a file today's index. If it has no findings, derive them from its detectors' marks."""
    reading = open_reading(item, vault, SEARCHER)
    added_later = {BY_HAND, BY_CASE, *SPREAD}
    marks = find_proposals(item, uow)
    detected = [span_of(mark) for mark in marks if mark.detector not in added_later]
    found = Findings(detected, (), list_names(reading.text, detected))
    salt = open_salt(item.case, uow, vault)
    index_key = find_index_key(item.case, uow, vault)
    findings = describe_findings(item, reading, found, salt, index_key)
    stored = uow.find(FileFindings, id=item.id)
    if stored:
        uow.save(replace(stored[0], word_index=findings.word_index))
    else:
        uow.add(findings)


def search_file(
    review: Review, item: Item, names: CaseNames, rules: WordRules, uow: UnitOfWork, vault: Vault
) -> list[Proposal]:
    """Search a stored file again, and give it the derived marks that it should have today.

    A derived mark is one that exists only while a search finds it. Returns every mark that
    changed; one that was removed is returned as open.
    """
    reading = open_reading(item, vault, SEARCHER)
    earlier_findings = uow.get(FileFindings, item.id)
    marks = find_proposals(item, uow)
    salt = open_salt(item.case, uow, vault)
    has_kept = any(mark.state is ProposalState.REJECTED for mark in marks)
    search = _Search.run(
        item, reading, earlier_findings, names, rules.taken, salt, has_kept=has_kept
    )

    derived, standing = {}, {}
    for mark in marks:
        if is_derived(mark.detector, mark.state, mark.decided_by):
            derived[mark.id] = mark
        else:
            standing[mark.id] = mark

    tightened = _tighten_marks(search, review, standing.values(), uow)
    for mark in tightened:
        uow.save(mark)
        standing[mark.id] = mark

    findings, wanted = search.propose(earlier_findings, list(standing.values()))
    to_store = [mark for mark in wanted if not _is_same_mark(mark, derived.get(mark.id))]
    to_remove = derived.keys() - {mark.id for mark in wanted}
    if review.state is ReviewState.PROPOSED:
        is_waiting = False
    else:
        # In a document that was sent on, nothing is shown again. What hides more is stored, and
        # the rest waits until the document is open.
        hiding_more = [mark for mark in to_store if _hides_more(mark, derived.get(mark.id))]
        is_waiting = findings.waiting or bool(to_remove) or hiding_more != to_store
        # The day of a birth needs its mark, so that one answer in the table reaches every record.
        # A paper is answered on its own page.
        days = [mark for mark in to_store if is_open_day(mark) and mark.detector == BY_CASE]
        if days and is_paper_file(item, uow):
            days = []
        to_store = hiding_more + [day for day in days if day.id not in derived]
        to_remove = {mark_id for mark_id in to_remove if is_open_day(derived[mark_id])}

    uow.save(replace(findings, waiting=is_waiting))
    replaced = derived.keys() & {mark.id for mark in to_store}
    for mark_id in to_remove | replaced:
        uow.remove(Proposal, mark_id)
    uow.add_all(to_store)
    if to_store:
        # The words of the new marks are noted now, while the file is open.
        store_words(item, reading.text, uow, vault)

    removed = [replace(derived[mark_id], state=ProposalState.OPEN) for mark_id in to_remove]
    changed = [*tightened, *to_store, *removed]
    has_new_questions = is_waiting and findings.mentions != earlier_findings.mentions
    if changed or has_new_questions:
        # Saving the document gives it a new revision, so that a submission or an approval from an
        # earlier look is refused.
        uow.save(uow.get(Review, review.id))
    return changed


_describe_mark = attrgetter("detector", "confidence", "label", "entry", "fingerprint", "from_all")


def _is_same_mark(wanted: Proposal, stored: Proposal | None) -> bool:
    """Return whether a stored mark already says what the search wants in its place."""
    return stored is not None and _describe_mark(wanted) == _describe_mark(stored)


def _hides_more(new: Proposal, old: Proposal | None) -> bool:
    """Return whether the new mark hides something that the old one, if any, leaves readable."""
    if new.state is not ProposalState.ACCEPTED:
        return False
    if old is None or old.state is not ProposalState.ACCEPTED:
        return True
    return bool(new.from_all) and not old.from_all


def _tighten_marks(
    search: _Search, review: Review, marks: Collection[Proposal], uow: UnitOfWork
) -> list[Proposal]:
    """Return the marks that lie on words which hold for the case and must change, as changed.

    A mark may have to hide its words from everybody, and a Keep may have to give way. A Keep stays
    while nobody has a copy of its open document, if it is newer than the decision for the case, or
    if it is of a professional in the partnership's own paper. The second reader is asked about it.
    """
    is_open = review.state is ReviewState.PROPOSED

    @cache
    def is_sent_on_or_shared() -> bool:
        return not is_open or uow.count(Edition, item=search.item.id, state=LIVE) > 0

    updated = {}
    if is_open:
        # Only in an open document may a mark hide less again, so there ``from_all`` is set afresh.
        updated = {mark.id: replace(mark, from_all=None) for mark in marks if mark.from_all}

    index = MarkIndex([mark for mark in marks if mark.detector != BY_SENDER])
    for taken, span in search.find_certain(()):
        is_professional_in_own_paper = review.agency == PARTNERSHIP and span.category in OF_WORK
        for stored in index.list_touching(span.start, span.end):
            mark = updated.get(stored.id, stored)
            if _must_hide_from_all(mark, taken):
                mark = replace(mark, from_all=True)
                updated[mark.id] = mark
            if is_professional_in_own_paper or not _is_overruled_keep(mark, taken, span):
                continue
            if is_sent_on_or_shared():
                updated[mark.id] = replace(
                    mark,
                    state=ProposalState.ACCEPTED,
                    decided_by=taken.decided_by,
                    decided_at=taken.binds_since,
                )
    return [updated[mark.id] for mark in marks if updated.get(mark.id, mark) != mark]


def _is_overruled_keep(mark: Proposal, taken: Taken, span: Span) -> bool:
    """Return whether a mark was kept before its words came to hold, and would hide them if out."""
    assert taken.binds_since is not None
    if mark.state is not ProposalState.REJECTED:
        return False
    if mark.decided_at and mark.decided_at > taken.binds_since:
        return False
    # Taking out a mark of another kind that some recipients read would not hide these words.
    is_read_by_some = mark.category in READ_BY_SOME and mark.category != span.category
    return bool(mark.from_all) or not is_read_by_some
