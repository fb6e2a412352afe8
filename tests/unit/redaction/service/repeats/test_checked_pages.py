"""A page that was sent on needs another look once the page that it repeats has changed."""

import pytest

from services.redaction.domain.records import ReviewState
from shared.domain.errors import Conflict
from tests.builders.redaction.repeated_pages import (
    LETTER,
    PLACE,
    add_bundle,
    bundles,
    count_copies,
    get_page,
    make_page,
    send_back,
    submit,
    take_out,
)
from tests.builders.redaction.site import reading_site

__all__ = ["bundles"]


def test_a_change_to_the_checked_page_reopens_its_twin_and_withdraws_its_copies(bundles):
    """The twin says why, and takes the change once the first is submitted again."""
    first, second = bundles
    send_back(first)
    take_out(first, PLACE)
    assert (count_copies(second), first.site.review("doc-2").state) == (0, ReviewState.PROPOSED)
    assert not get_page(second)["seen"]
    assert "More is hidden there" in get_page(second)["repeats"]["advice"]
    [fault] = second.view["faults"]
    assert (fault["page"], "that page has changed" in fault["why"]) == (1, True)
    submit(first)
    assert (second.states(PLACE), get_page(second)["seen"]) == (["accepted"], False)


def test_a_box_on_the_checked_page_reopens_its_twin(bundles):
    """It hides something that no mark names."""
    first, second = bundles
    send_back(first)
    first.do("box", item=first.item, page=1, x0=10, y0=10, x1=90, y1=90)
    assert count_copies(second) == 0


def test_a_change_to_another_page_leaves_the_twin_alone(bundles):
    """Nobody is asked again about a page that has not changed."""
    first, second = bundles
    send_back(first)
    take_out(first, " ".join(make_page(2).split()[:2]))
    submit(first)
    assert (count_copies(second), first.site.review("doc-2").state) == (1, ReviewState.SUBMITTED)


@pytest.mark.parametrize("how", ["withdrawn", "replaced"])
def test_a_twin_needs_its_own_look_once_the_checked_page_is_gone(bundles, how):
    """No officer has seen the page in any document that is in force."""
    first, second = bundles
    if how == "withdrawn":
        first.site.withdraw("doc-1")
    else:
        first.site.accept("doc-3", b"Another note.", 2, "doc-1")
    assert (count_copies(second), get_page(second)["seen"]) == (0, False)


def test_a_released_page_is_reopened_when_more_is_taken_out_of_a_later_copy(bundles):
    """Whichever of the two was checked first."""
    first, _ = bundles
    site = first.site
    site.approve("doc-1")
    site.work()
    site.clock.forward(60)
    take_out(add_bundle(site, "doc-3", LETTER, *map(make_page, (7, 8, 9))), PLACE)
    assert [count_copies(one) for one in bundles] == [0, 0]


def test_a_page_that_differs_from_its_copy_in_a_long_file_is_not_approved(bundles):
    """One shared page of four is enough."""
    first, second = bundles
    send_back(first)
    send_back(second)
    take_out(first, PLACE)
    first.site.work()
    second.decide(second.marks(PLACE), "rejected", scope="here")
    first.site.clock.forward(60)
    submit(second)
    submit(first)
    with pytest.raises(Conflict, match="near-copy-differs"):
        first.site.approve("doc-1")


def test_a_documents_own_copies_go_when_more_is_taken_out_of_it(bundles):
    """They would stay with whoever is left out of the next approval."""
    _, second = bundles
    send_back(second)
    assert count_copies(second) == 1
    take_out(second, " ".join(make_page(5).split()[:2]))
    assert count_copies(second) == 0


def test_files_that_share_one_page_need_not_agree_on_their_other_pages(make_database, clock):
    """Only the shared page is a copy."""
    site = reading_site(make_database, clock)
    first = add_bundle(site, "doc-1", make_page(0), LETTER[-30:], *map(make_page, range(1, 20)))
    add_bundle(site, "doc-2", make_page(0), f"a walk in {PLACE}", *map(make_page, range(20, 40)))
    take_out(first, PLACE)
    submit(first)
    assert site.approve("doc-1")
