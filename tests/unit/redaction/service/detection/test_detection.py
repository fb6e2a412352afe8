"""The commands, the service and the benchmark mean the same by "detect"."""

import json

import pytest
from click.testing import CliRunner

from benchmarks.detect_uk import Score
from benchmarks.uk_cases.gold import Case, Document, Group, Mark
from services.cli import cli
from services.redaction.bootstrap import DETECT
from services.redaction.detectors.base import detect
from services.redaction.domain.register.entries import load_register
from services.redaction.engine.detection.detectors import detection

COOPER = '{"entries": [{"label": "Mother", "kind": "person", "names": ["Jo Cooper"]}]}'
REGISTER = load_register(COOPER)
TEXT = "She was cooperative and friendly."
WORD = (8, 19)


@pytest.fixture
def files(tmp_path):
    """The arguments that name the register and the note."""
    (tmp_path / "register.json").write_text(COOPER)
    (tmp_path / "note.txt").write_text(TEXT)
    return ["--register", str(tmp_path / "register.json"), str(tmp_path / "note.txt")]


def test_the_service_proposes_what_only_the_verifier_would_stop():
    """The detectors alone do not, so the word tells the two meanings apart."""
    assert detect(TEXT, REGISTER) == []
    assert [span[:2] for span in detection()(TEXT, REGISTER)] == [WORD]
    assert DETECT(TEXT, REGISTER) == detection()(TEXT, REGISTER)


def test_the_detect_command_prints_it_with_its_rule(files):
    """The rule is the last column."""
    assert CliRunner().invoke(cli, ["detect", *files]).output == "8-19\tWord\t0.30\tdisputed\n"


@pytest.mark.slow
def test_the_redact_command_takes_it_out(files, tmp_path):
    """Its report has the same span."""
    asked = ["redact", "--audience", "PANEL", "--no-ocr", "--out", str(tmp_path / "out"), *files]
    assert CliRunner().invoke(cli, asked).exit_code == 0
    [row] = json.loads((tmp_path / "out" / "report.json").read_text())
    assert [(span["start"], span["end"]) for span in row["spans"]] == [WORD]


def test_the_benchmark_counts_it_as_a_phrase_that_was_not_kept():
    """What the service would take costs the score."""
    score = Score()
    score.add(Case(REGISTER, (Document("note", TEXT, (Mark(*WORD, Group.KEEP, "word"),)),)), 0.3)
    assert [shown for _, _, shown in score.missed] == ["She was ⟦cooperative⟧ and friendly."]
