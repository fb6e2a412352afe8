"""A name that is redacted in one scan of a page, and that another scan has misread."""

from dataclasses import replace

import pytest

from services.redaction.domain.reading.model import EditionKind
from services.redaction.domain.records import ReviewState
from tests.builders.letters import LETTER, SCANNED_AGAIN
from tests.builders.redaction.repeated_pages import (
    count_copies,
    get_page,
    submit,
    take_out,
)
from tests.builders.redaction.room import worded_pages
from tests.builders.redaction.site import reading_site
from tests.builders.redaction.workbench import Bench


@pytest.fixture
def site(make_database, clock):
    """A case without documents."""
    return reading_site(make_database, clock)


def _add_scan(site, document, text):
    # There are no pixels to copy, so its recognised words are typeset.
    reading = replace(worded_pages(" ".join(text.split())), edition=EditionKind.TEXT)
    site.read.readings[document.encode()] = reading
    site.accept(document, document.encode())
    return Bench(site, document)


def _share(bench):
    submit(bench)
    bench.site.approve(bench.document)
    bench.site.work()
    assert count_copies(bench) == 1


@pytest.mark.parametrize("is_shared_first", [True, False])
def test_a_misread_name_has_its_page_looked_at_again(site, is_shared_first):
    """Whichever scan came first. Once it is hidden in both, neither opens the other again."""
    if is_shared_first:
        second = _add_scan(site, "doc-2", SCANNED_AGAIN)
    first = _add_scan(site, "doc-1", LETTER)
    if not is_shared_first:
        second = _add_scan(site, "doc-2", SCANNED_AGAIN)
    _share(second)

    take_out(first, "zabrowski")

    assert (count_copies(second), site.review("doc-2").state) == (0, ReviewState.PROPOSED)
    assert not get_page(second)["seen"]
    assert "More is hidden there" in get_page(second)["repeats"]["advice"]
    submit(first)
    take_out(second, "zabrovvski")
    _share(second)
    assert site.review("doc-1").state is ReviewState.SUBMITTED


def test_an_officer_who_still_has_the_other_scan_is_told(site):
    """No suggestion could find the name there."""
    first, second = _add_scan(site, "doc-1", LETTER), _add_scan(site, "doc-2", SCANNED_AGAIN)

    take_out(first, "zabrowski")

    assert "More is hidden there" in get_page(second)["repeats"]["advice"]


@pytest.mark.parametrize(
    ("text", "redacted"),
    [(SCANNED_AGAIN, "teacber"), (LETTER.replace("zabrowski", "pemberton"), "pemberton")],
    ids=["a misread everyday word", "another name"],
)
def test_nothing_opens_for_words_that_are_no_name_in_the_other_scan(site, text, redacted):
    """Its copy shows nothing that was redacted."""
    first, second = _add_scan(site, "doc-1", LETTER), _add_scan(site, "doc-2", text)
    _share(first)

    take_out(second, redacted)

    assert count_copies(first) == 1
