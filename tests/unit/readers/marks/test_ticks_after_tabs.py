"""A copy sets no tabs in a cell, so a tick that was placed with them says where it stood."""

import pytest

from tests.builders import files
from tests.builders import marked_files as made
from tests.builders.marked_files import tabbed

pytestmark = pytest.mark.slow

UNKNOWN = "[placed with tabs, position not shown]"


@pytest.mark.parametrize(
    ("heading", "answer", "said"),
    [
        ("Yes\tNo", "X", "X [under Yes]"),
        ("Yes\tNo", "\tX", "X [under No]"),
        ("\tYes\t\tNo", "\t\t\tX", "X [under No]"),
        ("Yes\t\tNo", "\tX", f"X {UNKNOWN}"),
        ("Unknown\tYes\tNo", "\t\tX", f"X {UNKNOWN}"),
        ("Mother\tFather", "Seen\tX", f"Seen X {UNKNOWN}"),
        ("Yes\tNo", "Yes\tX\tNo", "Yes X No"),
        ("Done", "\tX", "X"),
    ],
)
def test_a_tick_in_a_cell_names_its_heading_or_says_that_it_cannot(read, heading, answer, said):
    """A heading is named only where the tabs leave no doubt: a long word can pass a tab stop."""
    rows = [["Question", tabbed(heading)], ["Seen alone", tabbed(answer)]]
    assert read(files.docx(made.table(rows))).reading.text.endswith(f"Seen alone\t{said}")
