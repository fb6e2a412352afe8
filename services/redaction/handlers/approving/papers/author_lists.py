"""Sends a paper's authors the list of the words that they are asked to change.

Intake shows the list, because only it knows that a recall has suspended a reviewer's role.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from services.redaction.domain.copies.guesses import make_quoter
from services.redaction.domain.papers.authorship import AuthorList
from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import UNDER_REVIEW, Review
from services.redaction.handlers.documents.papers.authorship import writers_of
from services.redaction.handlers.documents.papers.own_papers import is_paper
from services.redaction.handlers.documents.reviews import current_items, open_reading
from services.redaction.handlers.documents.transactions import join_transaction
from shared.domain.access.policy import Subject
from shared.domain.errors import Invalid
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, LogEntry, Vault
from shared.sealed.author_lists import (
    Sentence,
    Words,
    dump_sentences,
    make_list_context,
    may_read_list,
)
from shared.text.sentences import find_sentence
from shared.web.access.projection import ProjectedAccess

_REACH = 400
"""How many characters of a long sentence are shown on either side of the marked words."""


@dataclass(slots=True)
class _Extract:
    """The range of a sentence, with the places in it that are marked."""

    start: int
    end: int
    places: list[tuple[int, int]]


def send_to_author(
    review: Review,
    places: Sequence[tuple[int, int]],
    *,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
    clock: Clock,
) -> int:
    """Ask a paper's authors to reword these ranges of its main file. Return how many were told.

    The list replaces any earlier one, and holds nothing back. Raises Invalid, with a sentence for
    the officer, if there is nothing to send or nobody to send it to.
    """
    review = uow.get(Review, review.id)
    items = current_items(review, uow)
    is_open = review.state in UNDER_REVIEW and bool(items) and items[0].state == "read"
    if not (is_open and is_paper(review, uow)):
        raise Invalid(
            "author-list-closed", "This is not the latest draft of one of our own documents."
        )
    people = _list_readers(review, uow)
    if not people:
        raise Invalid(
            "author-list-nobody",
            "None of this document's authors can open the list now. Reword the document here, or "
            "ask the "
            "manager for a new draft.",
        )

    actor = Actor(person, "author-list")
    sentences = _quote_sentences(open_reading(items[0], vault, actor), places)
    sealed = new_id("list")
    context = make_list_context(review.case, review.id)
    vault.seal(sealed, context, [dump_sentences(sentences)], actor)

    uow.remove(AuthorList, review.id)
    uow.add(AuthorList(review.id, review.case, sealed, tuple(people), person, clock.now()))
    body = {"document": review.id, "object": sealed, "people": people}
    uow.emit("author-list.sent", case=review.case, aggregate=f"{review.id}.list", body=body)
    facts = {"actor": person, "document": review.id, "object": sealed, "people": ",".join(people)}
    vault.log(LogEntry(f"{sealed}.sent", "author-list-sent", review.case, facts))
    return len(people)


def find_author_list(review: Review, uow: UnitOfWork) -> AuthorList | None:
    """Return the list that was last sent; None if there is none, or the draft has ended."""
    if not uow.count(Review, id=review.id, state=UNDER_REVIEW):
        return None
    return next(iter(uow.find(AuthorList, id=review.id)), None)


def _list_readers(review: Review, uow: UnitOfWork) -> list[str]:
    """Return the ids of the paper's authors who may read a list about it."""
    authors = writers_of(review.id, uow)
    access = ProjectedAccess(join_transaction(uow))
    readers = []
    for author in sorted(authors):
        standing = access.standing(author)
        if standing is None or not standing.active:
            continue
        if may_read_list(Subject(author, memberships=standing.memberships), review.case, authors):
            readers.append(author)
    return readers


def _quote_sentences(reading: Reading, places: Sequence[tuple[int, int]]) -> list[Sentence]:
    """Return each sentence that has one of the places, once, in the order of the paper."""
    if not places:
        raise Invalid("author-list-empty", "There are no words to send to the author.")
    if not all(0 <= start < end <= len(reading.text) for start, end in places):
        raise Invalid("author-list-place", "The document has changed. Open this page again.")

    extracts: list[_Extract] = []
    for start, end in merge_ranges(places):
        first, last = find_sentence(reading.text, start, end, _REACH)
        if not extracts or extracts[-1].end <= first:
            extracts.append(_Extract(first, last, []))
        extracts[-1].end = max(extracts[-1].end, last)
        extracts[-1].places.append((start, end))

    quote = make_quoter(reading)
    sentences: list[Sentence] = []
    for extract in extracts:
        parts = []
        position = extract.start
        for start, end in extract.places:
            parts.append(Words(quote(position, start), is_marked=False))
            parts.append(Words(quote(start, end), is_marked=True))
            position = end
        parts.append(Words(quote(position, extract.end), is_marked=False))
        sentences.append([words for words in parts if words.text])
    return sentences
