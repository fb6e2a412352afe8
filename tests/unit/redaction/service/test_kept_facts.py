"""What a process keeps of its cases is bounded, and never at the cost of the case at hand."""

import gc
from collections import Counter
from weakref import WeakSet

import pytest

from services.redaction.bootstrap import RECORDS
from services.redaction.domain.records import Item, Review
from services.redaction.handlers.documents import by_document
from shared.domain.ids import new_id
from shared.ports.records import ChangeToken
from tests.builders.redaction.case_names import open_site, upload

MOST_PARTS = 20_000


class Part:
    """What one document gives. It can be seen to go."""


class Facts:
    """Derives facts of cases, and knows which parts were loaded and which are still kept."""

    def __init__(self, units) -> None:
        self.units = units
        self.kept: WeakSet[Part] = WeakSet()
        self.loaded = 0

    def add_case(self, documents: int) -> str:
        """Store the tokens of a new case with so many documents, and return its id."""
        case = new_id("case")
        with self.units() as uow:
            uow.add_all([ChangeToken(f"{case}.{n}", case, f"token-{n}") for n in range(documents)])
            uow.commit()
        return case

    def load(self, documents: tuple[str, ...]) -> dict[str, Part]:
        """Return a new part for each document."""
        parts = {document: Part() for document in documents}
        self.kept.update(parts.values())
        self.loaded += len(parts)
        return parts

    def derive(self, case: str, facts: int) -> None:
        """Ask for so many facts about a case, as one request does."""
        with self.units() as uow:
            for fact in range(facts):
                by_document.derive_from_documents(case, uow, fact, self.load, len)


@pytest.fixture
def facts(make_database) -> Facts:
    """Facts over an empty database."""
    return Facts(make_database("redaction", RECORDS))


def test_busy_cases_together_keep_no_more_parts_than_there_is_room_for(facts: Facts):
    """The case that was used longest ago goes, and the latest ones stay whole."""
    cases = [facts.add_case(documents=1_000) for _ in range(4)]
    for case in cases:
        facts.derive(case, facts=8)
        assert len(facts.kept) <= MOST_PARTS

    loaded = facts.loaded
    for case in cases[-2:]:
        facts.derive(case, facts=8)
    assert facts.loaded == loaded


def test_a_case_that_is_larger_than_the_room_is_loaded_once(facts: Facts):
    """Each of its requests needs every fact, so none of them makes way for another."""
    case = facts.add_case(documents=3_000)

    facts.derive(case, facts=8)
    facts.derive(case, facts=8)

    assert facts.loaded == len(facts.kept) == 24_000 > MOST_PARTS


def test_the_cases_that_a_national_review_links_do_not_push_it_out(facts: Facts):
    """Each request asks for all of the review's facts, and for one of each linked case."""
    review = facts.add_case(documents=300)
    linked = [facts.add_case(documents=300) for _ in range(20)]

    for _request in range(2):
        facts.derive(review, facts=10)
        for case in linked:
            facts.derive(case, facts=1)

    assert facts.loaded == 300 * (10 + 20)


def test_a_worker_keeps_one_review_and_one_file_for_each_document(make_database, clock):
    """Several facts hold them, and they share the same objects."""
    site = open_site(make_database, clock)
    notes = {new_id("note"): f"The nurse saw Amelia {number} times." for number in range(5)}

    upload(site, **notes)

    gc.collect()
    records = [kept for kept in gc.get_objects() if type(kept) in {Review, Item}]
    reviews = Counter(kept.id for kept in records if type(kept) is Review)
    files = Counter(kept.document for kept in records if type(kept) is Item)
    assert {(reviews[note], files[note]) for note in notes} == {(1, 1)}
