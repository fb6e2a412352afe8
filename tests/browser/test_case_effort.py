"""What a whole case asks of its two readers, counted in a browser beside release 0.3.0.

``CASE_COUNTS`` names a folder that keeps each step, as ``case_counts`` does; one that is there is
not played again.
"""

from __future__ import annotations

import os
import shutil
from pathlib import Path

import pytest

from benchmarks.speed import release
from tests.browser.case_counts import CASES, COMMIT, CaseCounts, count_decisions
from tests.servers import absent

pytestmark = [pytest.mark.server, pytest.mark.long]


@pytest.fixture(scope="module")
def folder(tmp_path_factory) -> Path:
    """Where the steps are kept for all tests of this file."""
    if why := release.lacks(COMMIT):
        pytest.skip(why)
    if not shutil.which("tesseract"):
        absent("tesseract")
    return Path(os.environ.get("CASE_COUNTS") or tmp_path_factory.mktemp("counts"))


@pytest.fixture
def lot(folder, browser) -> CaseCounts:
    """The 200 pages of the case benchmark."""
    return CaseCounts("lot", folder, browser)


@pytest.mark.parametrize("name", CASES)
def test_a_case_asks_less_of_both_readers_than_the_release_did(name, folder, browser):
    """No fewer documents are approved for it."""
    counts = CaseCounts(name, folder, browser)
    assert 0 < count_decisions(counts.officer) < count_decisions(counts.old_officer)
    assert counts.officer["page loads"] < counts.old_officer["page loads"]
    assert counts.confirmations["rows"] > 0
    old = counts.old_everybody
    assert counts.tenth["questions"] < counts.everybody["questions"]
    assert min(counts.tenth["approved"], counts.everybody["approved"]) >= old["approved"] > 0


_MORE = pytest.mark.xfail(raises=AssertionError, strict=True, reason="81 against 78")


@pytest.mark.parametrize("name", ["lot", pytest.param("notes", marks=_MORE)])
def test_the_second_reader_has_no_more_questions_than_in_the_release(name, folder, browser):
    """Every document is for everybody."""
    counts = CaseCounts(name, folder, browser)
    assert counts.everybody["questions"] <= counts.old_everybody["questions"]


@pytest.mark.xfail(raises=AssertionError, strict=True, reason="they fall to 0.27")
def test_the_officers_decisions_fall_to_a_fifth(lot):
    """The table's rows count as decisions."""
    assert 5 * count_decisions(lot.officer) <= count_decisions(lot.old_officer)


@pytest.mark.xfail(raises=AssertionError, strict=True, reason="they fall to 0.64")
def test_the_second_readers_questions_fall_to_a_half(lot):
    """Every document is for everybody."""
    assert 2 * lot.everybody["questions"] <= lot.old_everybody["questions"]


def test_questions_fall_to_a_tenth_when_relatives_get_a_tenth(lot):
    """The table's rows are not counted as questions."""
    assert 10 * lot.tenth["questions"] <= lot.old_everybody["questions"]
