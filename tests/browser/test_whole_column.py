"""Taking out a table's column in the workbench."""

import pytest

from tests.browser.workbench_steps import offered, saved
from tests.builders.browser.workbench import find, keys, opened, site
from tests.builders.files import pdf_ruled_table

__all__ = ["opened", "site"]

pytestmark = [pytest.mark.server, pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]

TABLE = [["Step", "Source", "Outcome"], ["first", "baker", "closed"], ["second", "lodger", "open"]]


def test_a_column_is_taken_out_and_put_back_by_keyboard(site, opened):
    """The card offers it for words in a cell."""
    page = opened(pdf_ruled_table(TABLE, (60, 180, 380, 520))).page
    marks = page.locator("#workbench-pages [data-mark][data-state=accepted]")
    find(page, "baker")
    assert "Redact the column" in offered(page, "C").inner_text()
    for key, count in (("Shift+C", 2), ("u", 0), ("r", 2)):
        keys(page, key)
        saved(page)
        assert (marks.count(), len(site.proposals("doc-1"))) == (count, count)
