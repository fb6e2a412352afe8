"""The upgrade withdraws the copies that release 0.3.0 left open."""

from contextlib import contextmanager
from dataclasses import replace

import pytest

from services.redaction.domain import copies
from services.redaction.domain.passages import Passage
from services.redaction.domain.records import CaseRegister, EditionState, ReviewState
from services.redaction.domain.secret_records import SecretSearch
from services.redaction.domain.workbench_records import PageCopy
from services.redaction.handlers.deciding import checked_pages, secret_files
from services.redaction.handlers.reading import readings
from tests.unit.redaction.service import test_checked_pages as twins
from tests.unit.redaction.service import test_withheld_files as parts
from tests.unit.redaction.service.site import make_site, reading_site
from tests.unit.redaction.service.test_checked_pages import bundles  # noqa: F401 - a fixture
from tests.unit.redaction.service.test_later_relatives import reads_it
from tests.unit.redaction.service.test_withholding import (
    FATHER,
    MOTHER,
    REGISTER,
    TEXT,
    opened,
    withhold,
)

ADDED = {
    CaseRegister: ("relatives", "copies_checked"),
    Passage: ("shown_to",),
    PageCopy: ("stretches",),
    SecretSearch: ("origins",),
}


def forget_new_columns(site):
    """Leave the rows as the migration finds them."""
    with site.units() as uow:
        for kind, names in ADDED.items():
            for row in uow.find(kind):
                uow.save(replace(row, **dict.fromkeys(names)))
        uow.commit()


@contextmanager
def upgrade_after(site):
    """Work without today's rules, then start the new release; a second check changes nothing."""
    with pytest.MonkeyPatch.context() as old:
        old.setattr(checked_pages, "_find_broken", lambda *_, **__: [])
        old.setattr(secret_files.SecretFiles, "widen", lambda *given: given[-1])
        old.setattr(readings, "_replace_earlier", lambda *_: None)
        yield
    forget_new_columns(site)
    (check,) = [one.run for one in site.service.ticks if one.name == "redaction.check-copies"]
    check()
    opened_so_far = len(site.vault.openings)
    check()
    assert len(site.vault.openings) == opened_so_far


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
        old.setattr(copies, "list_moved", lambda *_: [], raising=False)
        first = twins.add_bundle(site, "doc-1", f"{twins.LETTER} Fed\tX\t\tend")
        second = twins.add_bundle(site, "doc-2", f"{twins.LETTER} Fed\t\tX\tend")
        twins.submit(first)
        twins.submit(second, look=False)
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
    with upgrade_after(site):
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
    with upgrade_after(site):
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
