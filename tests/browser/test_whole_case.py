"""Two readers work through a whole case by what is on the screen; `make bench` has their counts."""

import pytest

from benchmarks.case_counts import CASES, CaseCounts, count_decisions
from tests.servers import program

pytestmark = [pytest.mark.server, pytest.mark.long]


@pytest.mark.parametrize("name", CASES)
def test_every_document_of_a_case_is_decided_and_approved(name, tmp_path, browser):
    """The second reader confirms rows, and is asked less when relatives get fewer documents."""
    program("tesseract")
    counts, (_, papers) = CaseCounts(name, tmp_path, browser), CASES[name]()
    assert count_decisions(counts.officer) > 0
    assert counts.confirmations["rows"] > 0
    assert counts.tenth["questions"] < counts.everybody["questions"]
    assert counts.tenth["approved"] == counts.everybody["approved"] == len(papers)
