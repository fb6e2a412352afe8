"""The last list of a case: the words that nothing proposed and that could be names.

It blocks nothing. A word that was passed or taken out leaves it, for later documents too.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass

from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import FORENAMES
from services.redaction.domain.case_table.rows import Row
from services.redaction.domain.case_table.terms import IN_PLACE, MarkKey
from services.redaction.domain.detection.found_names import (
    BY_CASE,
    FileFindings,
    derive_key,
    split_listed,
)
from services.redaction.domain.marks.decisions import fingerprint
from services.redaction.domain.marks.term_records import WordDecision
from services.redaction.domain.names.name_forms import name_form
from services.redaction.domain.names.person_labels import Mention, label_people
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import Item, Proposal
from services.redaction.domain.spans import BY_HAND, SPREAD, Category
from services.redaction.handlers.deciding.marks.term_decisions import Deciding
from services.redaction.handlers.documents.case_files import list_files_with_reviews
from services.redaction.handlers.documents.labels import with_labels
from services.redaction.handlers.documents.register.stored_register import SALT
from services.redaction.handlers.rules.case_table.case_terms import CaseTerms
from services.redaction.handlers.rules.case_table.following import find_marks
from services.redaction.handlers.rules.case_table.taken_words import add_chosen_words
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_PROPOSED_LATER = (BY_HAND, BY_CASE, *SPREAD, *IN_PLACE)


@dataclass(slots=True)
class ListedWord:
    """One distinct word, at the place where it is likeliest a name. ``id`` is a keyed hash.

    It ``is_likely`` if the judge set it aside somewhere, or if it is a known given name.
    """

    id: str
    rank: int
    item: Item
    start: int
    end: int
    passed: bool
    places: int = 0
    is_likely: bool = False


def list_words(case: str, uow: UnitOfWork, salt: bytes = b"") -> list[ListedWord]:
    """Return the words that are not taken out, in order of rank. No file is opened.

    Only keys of the words are stored, so given names are known only with the case's ``salt``.
    """
    listed = dict(uow.tally(FileFindings, ("id", "listed"), case=case).keys())
    decided = dict(uow.tally(WordDecision, ("id", "take_out"), case=case).keys())
    later = defaultdict(list)
    for item, start, end in uow.tally(
        Proposal, ("item", "start", "end"), case=case, detector=_PROPOSED_LATER
    ):
        later[item].append((start, end))
    set_aside = defaultdict(list)
    for item, start, end in uow.tally(
        Proposal, ("item", "start", "end"), case=case, category=Category.POSSIBLE_NAME
    ):
        set_aside[item].append((start, end))
    likely = {derive_key(salt, name) for name in GIVEN_NAMES | FORENAMES} if salt else set()
    words: dict[int, ListedWord] = {}
    for _, item in list_files_with_reviews(case, uow):
        proposed, guessed = Covered(later[item.id]), Covered(set_aside[item.id])
        for key, start, end, rank in split_listed(listed.get(item.id, b"")):
            if proposed.touches(start, end):
                continue
            if guessed.touches(start, end):
                likely.add(key)
            word = words.get(key)
            if word is None or word.rank < rank:
                name, places = f"{key:016x}", word.places if word else 0
                word = ListedWord(name, rank, item, start, end, f"{case}.{name}" in decided, places)
                words[key] = word
            word.places += 1
    for key, word in words.items():
        word.is_likely = key in likely
    left = (one for one in words.values() if not decided.get(f"{case}.{one.id}"))
    return sorted(left, key=lambda word: -word.rank)


def pass_words(words: Sequence[ListedWord], deciding: Deciding) -> None:
    """Record that these are no names."""
    for word in (one for one in words if not one.passed):
        case = word.item.case
        deciding.uow.add(WordDecision(f"{case}.{word.id}", case, deciding.person, deciding.at))


def list_rows_answered(
    words: Collection[ListedWord], case: CaseTerms, uow: UnitOfWork
) -> list[Row]:
    """Return the rows of possible names in which these were the last words left to answer."""
    case_id = case.record.id
    answered_now = {word.id for word in words if not word.passed}
    decisions = uow.find(WordDecision, case=case_id, take_out=False)
    passed = {decision.id.removeprefix(f"{case_id}.") for decision in decisions} | answered_now

    rows = [row for row in case.rows if row.category == Category.POSSIBLE_NAME]
    row_of = {marks: row.id for row in rows for term in row.terms for marks in term.marks}
    listed = dict(uow.tally(FileFindings, ("id", "listed"), case=case_id).keys())
    marks_by_file = defaultdict(list)
    for marks, mark in find_marks(row_of, uow):
        marks_by_file[mark.item].append((row_of[marks], mark))

    words_by_row = defaultdict(set)
    for item, marks_here in marks_by_file.items():
        guessed = Covered((mark.start, mark.end) for _, mark in marks_here)
        for key, start, end, _rank in split_listed(listed.get(item, b"")):
            if not guessed.touches(start, end):
                continue
            for row_id, mark in marks_here:
                if mark.start < end and start < mark.end:
                    words_by_row[row_id].add(f"{key:016x}")
    answered = (row for row in rows if words_by_row[row.id] <= passed)
    return [row for row in answered if words_by_row[row.id] & answered_now]


def take_out_word(
    word: ListedWord, written: str, case: CaseTerms, deciding: Deciding, vault: Vault
) -> None:
    """Record that a word is a person's name, under a label of the case, wherever it is found."""
    record, labeller, uow = case.record, case.terms.labeller, deciding.uow
    [label] = label_people([Mention(name_form(written, labeller=labeller), "Person")], labeller)
    uow.save(with_labels(record, labeller, vault))
    value = fingerprint(vault.open_value(record.id, SALT, record.sealed_salt), written)
    key = MarkKey(word.item.id, value, Category.PERSON, label, label, BY_HAND, 1.0, -1)
    deciding.record(case, [add_chosen_words(word.item, key, written, uow, vault)], take_out=True)
    listed = WordDecision(
        f"{record.id}.{word.id}", record.id, deciding.person, deciding.at, take_out=True
    )
    (uow.save if word.passed else uow.add)(listed)
