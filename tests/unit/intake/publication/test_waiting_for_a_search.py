"""Nothing is published or given out while storage's real vault says that it is not searched."""

from collections.abc import Iterator
from contextlib import closing

import pytest

from services.intake.domain.publication import Publication
from tests.builders.intake.information_requests import Answering
from tests.builders.intake.publications import CHECKS, FIRST
from tests.builders.storage.searches import begin_search, end_search, storage

__all__ = ["storage"]

WAIT = "Please try again later"


@pytest.fixture
def review(tmp_path, storage) -> Iterator[Answering]:
    """A commissioned review."""
    with closing(Answering(tmp_path)) as made:
        yield made


def test_a_review_is_published_only_after_its_search(review: Answering, storage):
    """The manager is told to wait, and the same form goes through afterwards."""
    _, edition = review.copied()
    review.on(2027, 4, 7)
    address = f"/cases/{review.case}/publication"
    form = {**CHECKS, "receipt": review.see_changes(edition)}
    begin_search(storage, review.case, edition)
    assert WAIT in review.manager.send(address, form).text
    assert WAIT in review.refused("publication", CHECKS)
    assert not review.find(Publication)

    end_search(storage, review.case, edition)
    assert review.manager.send(address, form).status_code == 303
    assert review.listed()


def test_a_published_review_stays_online_while_an_answer_with_it_waits(review: Answering, storage):
    """The search takes it down if it must. An answer to a request would be a new sending."""
    _, edition = review.published()
    review.receive()
    review.send_schedule(edition)
    review.write_answer()
    review.approve_letter()
    begin_search(storage, review.case, edition)
    assert review.public.get("/public/reviews/2027-1/download").data == FIRST
    assert WAIT in review.press(file="R-01-1.pdf").text

    end_search(storage, review.case, edition)
    assert review.press(file="R-01-1.pdf").data == FIRST
