"""The upgrade withdraws the copies that release 0.3.0 left open."""

import pytest

from services.redaction.domain.records import EditionState, ReviewState
from services.redaction.domain.repeats import repeated_pages
from services.redaction.handlers.documents.selections import DocumentOmissions
from tests.builders.redaction import repeated_pages as twins
from tests.builders.redaction import withheld_files as parts
from tests.builders.redaction.older_cases import approving_alone, upgrade_after
from tests.builders.redaction.repeated_pages import bundles  # noqa: F401 - a fixture
from tests.builders.redaction.site import make_site, reading_site
from tests.builders.redaction.withholding import (
    FATHER,
    MOTHER,
    REGISTER,
    TEXT,
    opened,
    reads_it,
    withhold,
)


def list_readers(site, document):
    """The audiences that have a copy."""
    return sorted({one.audience for one in site.editions(document, EditionState.PROVED)})


def test_a_first_version_that_stayed_open_is_closed(make_database, clock):
    """Its correction was never read."""
    site = reading_site(make_database, clock)
    with upgrade_after(site):
        site.accept("doc-1", TEXT)
        site.through("doc-1")
        site.withdraw("doc-2")
        site.accept("doc-2", TEXT, 2, "doc-1")
        assert list_readers(site, "doc-1") == ["REVIEWER"]
    assert (list_readers(site, "doc-1"), site.review("doc-1").state) == ([], ReviewState.SUPERSEDED)


@pytest.mark.parametrize("changed", [False, True])
def test_a_twin_that_missed_a_correction_is_withdrawn(bundles, changed):  # noqa: F811
    """One that missed nothing stays."""
    first, second = bundles
    with upgrade_after(first.site):
        twins.send_back(first)
        if changed:
            twins.take_out(first, twins.PLACE)
        twins.submit(first)
        assert twins.count_copies(second) == 1
    assert twins.count_copies(second) == (not changed)


def test_a_page_that_was_spared_although_a_tick_differs_needs_its_look(make_database, clock):
    """Its document opens again, and the officer is shown the tick."""
    site = reading_site(make_database, clock)
    with upgrade_after(site), pytest.MonkeyPatch.context() as old:
        old.setattr(repeated_pages, "list_moved", lambda *_: [], raising=False)
        first = twins.add_bundle(site, "doc-1", f"{twins.LETTER} Fed\tX\t\tend")
        second = twins.add_bundle(site, "doc-2", f"{twins.LETTER} Fed\t\tX\tend")
        twins.submit(first)
        twins.submit_as_spared(second)
        site.approve("doc-2")
        site.work()
        assert twins.count_copies(second) == 1
    page = twins.get_page(second)
    assert (twins.count_copies(second), page["seen"]) == (0, False)
    assert page["repeats"]["heading"].startswith("Partly the same as")


@pytest.mark.slow
@pytest.mark.usefixtures("without_ocr")
def test_a_picture_inside_a_passage_and_its_twin_are_withdrawn(make_database, clock):
    """The mother keeps her copies."""
    site = make_site(make_database, clock)
    site.open_case(REGISTER)
    with upgrade_after(site), pytest.MonkeyPatch.context() as old:
        old.setattr(DocumentOmissions, "find_holder", lambda *_: None)
        site.accept("doc-1", parts.make_note(parts.make_photo(1), parts.make_photo(2)))
        site.accept("doc-2", parts.make_photo(2))
        parts.withhold_words(site, "doc-1", parts.BEGINS, parts.ENDS)
        for document in ("doc-1", "doc-2"):
            parts.release(site, document, FATHER, MOTHER)
        assert parts.list_shown(site, "doc-1", FATHER) == ["0", "0.1", "0.2"]
    assert [list_readers(site, one) for one in ("doc-1", "doc-2")] == [[MOTHER]] * 2


def test_a_passage_is_closed_to_a_requester_who_is_no_grown_up_relative(make_database, clock):
    """Nothing says when they were added. The father's and mother's copies stay."""
    site, sibling = opened(make_database, clock, TEXT), "FAMILY:Sibling 1"
    with upgrade_after(site), approving_alone():
        withhold(site, FATHER, shown_to=[MOTHER, sibling])
        site.through("doc-1", FATHER, MOTHER, sibling)
    assert list_readers(site, "doc-1") == [FATHER, MOTHER]


@pytest.mark.parametrize("registered_since", [False, True])
def test_a_passage_is_closed_to_a_relative_without_a_copy_who_may_have_come_later(
    make_database, clock, registered_since
):
    """Nothing says who was added by a later change of the register."""
    site = opened(make_database, clock, TEXT)
    with upgrade_after(site):
        withhold(site, FATHER)
        clock.forward(60)
        if registered_since:
            site.register(REGISTER)
            site.work()
    site.through("doc-1", MOTHER)
    assert reads_it(site, "doc-1", MOTHER) != registered_since
