"""One run of a command is one case: a name found in one file is found in all."""

import json
import tracemalloc
from dataclasses import replace
from itertools import permutations

import pytest

from services.redaction.commands import merge_chronologies, redact
from services.redaction.commands.spool import Spool
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.register.entries import load_register
from services.redaction.engine.detection.verifier_matches import DETECT
from shared.domain.copies.audience import Audience
from tests.build_once import SANDBOX
from tests.builders.detectors.written_model import FOUND, LISTED, MISSED, make_detect
from tests.builders.files import zip_of
from tests.builders.redaction.room import REGISTER
from tests.platform_kit import START

pytestmark = pytest.mark.slow


@pytest.fixture
def run(tmp_path) -> redact.Run:
    """For a reviewer, with a model."""
    register, reviewer = load_register(json.dumps(REGISTER)), Audience.parse("REVIEWER")
    return redact.Run(
        SANDBOX, register, reviewer, tmp_path / "out", ocr=False, now=START, find=make_detect()
    )


def write_notes(folder, *notes):
    """A chronology for each note."""
    files = [folder / f"{number}.csv" for number in range(len(notes))]
    for number, (path, note) in enumerate(zip(files, notes, strict=True), start=1):
        path.write_text(f"Date,Event\n0{number}/03/2024,{note}\n")
    return files


def test_a_name_is_taken_out_of_every_file_in_any_order(run, tmp_path, monkeypatch):
    """Under one label, with any number of jobs; each file is read, and shown the model, once."""
    files, reads, seen = write_notes(tmp_path, MISSED, FOUND), [], []
    (tmp_path / "2.zip").write_bytes(zip_of({"a.csv": f"Event\n{MISSED.upper()}\n".encode()}))
    read = redact.read_document
    monkeypatch.setattr(redact, "read_document", lambda *a, **k: reads.append(1) or read(*a, **k))
    orders = list(permutations([*files, tmp_path / "2.zip"]))[::5]
    spans = []
    for jobs, order in enumerate(orders, start=1):
        own = replace(run, out=tmp_path / f"out{jobs}", jobs=jobs, labeller=Labeller())
        rows = redact.redact(replace(own, find=make_detect(seen)), order, lambda _line: None)
        spans.append({row["source"]: row["spans"] for row in rows})
        outputs = [one.read_text() for one in own.out.glob("*.csv")]
        assert sum("[Person 1]" in text for text in outputs) == 3
        assert "quillane" not in "".join(outputs).lower()
        assert "the bag was with [Person 1] and we hope it is" in "".join(outputs)
    assert spans[0] == spans[1]
    assert (len(reads), len(seen)) == (8, 6)


def test_a_chronology_loses_a_name_that_another_agency_gave_away(run, tmp_path):
    """Also in the file that comes first."""
    files = [("", path) for path in write_notes(tmp_path, MISSED, FOUND)]
    said = []
    out = tmp_path / "all.csv"
    merge_chronologies.merge(replace(run, out=out, find=DETECT), files, print, said.append)
    assert "the bag was with [Person 1] and" in out.read_text()
    assert said == [redact.RULES_ALONE]


def test_the_report_lists_words_and_says_who_looked(run, tmp_path):
    """By their places, never the words; that the rules worked alone is said once."""
    files, said = write_notes(tmp_path, LISTED, FOUND), []
    for find, found_by in ((run.find, "rules and model"), (DETECT, "rules alone")):
        redact.redact(replace(run, find=find), files, lambda _line: None, remark=said.append)
        report = (run.out / "report.json").read_text()
        first, second = json.loads(report)
        [listed] = first["listed"]
        assert (listed["end"] - listed["start"], "Potter" in report) == (len("Harry Potter"), False)
        assert (first["found_by"], second["found_by"], second["listed"]) == (found_by, found_by, [])
    assert said == [redact.RULES_ALONE]


def test_a_file_that_changes_after_it_was_read_is_held_back(run, tmp_path):
    """Its pages would be covered by the places of other words."""
    files = write_notes(tmp_path, MISSED, FOUND)

    def find(text, register):
        if FOUND in text:
            files[0].write_text("Another file.")
        return DETECT(text, register)

    rows = redact.redact(replace(run, find=find), files, lambda _line: None)
    assert [row["reason"] for row in rows] == ["file-changed", ""]


def test_what_waits_is_neither_in_memory_nor_readable_on_disk(tmp_path):
    """Forty megabytes wait in a file that has no name."""
    tracemalloc.start()
    with Spool(tmp_path) as spool:
        waiting = [spool.put([number, b"Quillane" * 125_000]) for number in range(40)]
        peak = tracemalloc.get_traced_memory()[1]
        tracemalloc.stop()
        assert waiting[7]() == [7, b"Quillane" * 125_000]
        spool.file.seek(0)
        assert b"Quillane" not in spool.file.read()
        assert not list(tmp_path.iterdir())
    assert peak < 10_000_000


@pytest.mark.parametrize("step", [1, -1])
def test_a_number_is_taken_out_of_every_file_also_where_it_may_be_a_dose(run, tmp_path, step):
    """Nobody is there to ask whether the short one is a dose."""
    notes = ["Operator: 730915 and PC 2750", "passed on by 730915 and given 2750 mg"]
    files = write_notes(tmp_path, *notes)
    rows = redact.redact(run, files[::step], lambda _line: None)[::step]
    copy = (run.out / rows[1]["output"][0]).read_text()
    assert "passed on by [number] and given [number] mg" in copy
    assert rows[1]["listed"] == []


def test_figures_that_may_be_a_dose_are_hidden_in_one_file_and_a_date_keeps_its_year(run, tmp_path):
    """They are not called a collar number, which they may not be."""
    files = write_notes(tmp_path, "PC 2750 and PC 2016. She was given 2750 mg on 4 March 2016")
    [row] = redact.redact(run, files, lambda _line: None)
    assert "given [number] mg on 4 March 2016" in (run.out / row["output"][0]).read_text()


@pytest.mark.parametrize("step", [1, -1])
def test_a_date_on_the_day_of_a_birth_is_hidden_in_every_file(run, tmp_path, step):
    """Nobody is there to say that it gives nothing away. Another day stays."""
    notes = ["The baby was born on 3 June 2019.", "03/06/2019 baby weighed. 05/08/2019 home visit."]
    files = write_notes(tmp_path, *notes)
    rows = redact.redact(run, files[::step], lambda _line: None)[::step]
    copy = (run.out / rows[1]["output"][0]).read_text()
    assert "[date: June 2019] baby weighed. 05/08/2019 home visit." in copy
