"""A copy sets no tabs in a cell, so a tick that was placed with them says that it has lost its place."""

import pytest

from tests.builders import files
from tests.builders import marked_files as made
from tests.builders.marked_files import tabbed

pytestmark = pytest.mark.slow

UNKNOWN = "[placed with tabs, position not shown]"


@pytest.mark.parametrize(
    ("heading", "answer", "said"),
    [
        ("Yes\tNo", "X", f"X {UNKNOWN}"),
        ("Yes\tNo", "\tX", f"X {UNKNOWN}"),
        ("\tYes\t\tNo", "\t\t\tX", f"X {UNKNOWN}"),
        ("Yes\t\tNo", "\tX", f"X {UNKNOWN}"),
        ("Unknown\tYes\tNo", "\t\tX", f"X {UNKNOWN}"),
        ("Mother\tFather", "Seen\tX", f"Seen X {UNKNOWN}"),
        ("Yes\tNo", "Yes\tX\tNo", "Yes X No"),
        ("Done", "\tX", "X"),
    ],
)
def test_a_tick_in_a_cell_says_that_its_position_is_not_shown(read, heading, answer, said):
    """A tick that stands in order among its answers, or alone, needs no note."""
    rows = [["Question", tabbed(heading)], ["Seen alone", tabbed(answer)]]
    assert read(files.docx(made.table(rows))).reading.text.endswith(f"Seen alone\t{said}")
