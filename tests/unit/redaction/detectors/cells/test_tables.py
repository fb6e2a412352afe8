"""The tables of a text are worked out once, and every step of a detection is handed them."""

import cProfile

import pytest

from services.redaction.detectors.base import detect
from services.redaction.detectors.cells.columns import Columns
from services.redaction.detectors.cells.kinds import list_columns
from services.redaction.detectors.cells.rows import with_cells
from tests.builders.detectors.case_register import EMPTY
from tests.builders.detectors.tables import reading_of
from tests.builders.detectors.written_model import judge_by

pytestmark = pytest.mark.rules_alone


def test_one_detection_works_out_the_columns_once(monkeypatch):
    """The table has a code, a thing and a count after a cue, so each step asks about it."""
    reading = reading_of(
        ["Name", "Ethnicity", "Test", "Notes", "Total"],
        ["Zorvath Quillane", "WBRI", "Ferritin", "spoke to the case", "4471"],
        ["Tom Hope", "ABAN", "Quorvex", "sent with the ref", "1250"],
    )
    calls = []

    def count_headings(columns, blocks, read=Columns.read):
        calls.append(blocks)
        return read(columns, blocks)

    monkeypatch.setattr(Columns, "read", count_headings)
    # Modules import ``list_columns`` by name, so only a profiler sees every call.
    with cProfile.Profile() as profile:
        detect(with_cells(reading), EMPTY, model=judge_by())
    counts = {entry.code: entry.callcount for entry in profile.getstats()}
    assert (len(calls), counts[list_columns.__code__]) == (1, 1)
