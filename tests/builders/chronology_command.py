"""`lockgate chronology` on the published shapes, and what it should write."""

import csv
import io
import json

import pytest
from click.testing import CliRunner

from services.cli import cli
from tests.builders.chronologies import K1, K2, K3, K4, REGISTER, RENAMED, SAVED

EXPECTED = {
    "K1": (K1, [
        ("seventh", "2016-03-01", "2016-03-04", "09:00", "no"),
        ("fourth", "2016-05-22", "", "", "no"),
        ("third", "2016-05-22", "", "", "no"),
        ("fifth", "2016-05-22", "", "14:10", "yes"),
        ("second", "2016-05-30", "", "", "yes"),
        ("first", "", "", "", "no"),
        ("sixth", "", "", "", "yes"),
    ]),
    "K2": (K2, [
        ("second", "2016-03", "", "", "no"),
        ("first", "2016-03-05", "", "14:10", "no"),
        ("third", "2016-03-06", "", "", "no"),
    ]),
    "K3": (K3, [
        ("third", "[date of birth: April 2012]", "", "", "no"),
        ("second", "2016-01", "2016-03", "", "no"),
        ("first", "2016-06-03", "2016-06-05", "", "no"),
    ]),
    "K4": (K4, [
        ("third", "2016-06-08", "", "", "no"),
        ("second", "2016-06-09", "", "09:05", "no"),
        ("first", "2016-06-09", "", "23:15", "no"),
    ]),
    "renamed": (RENAMED, [
        ("second", "2016-01-01", "", "", "no"), ("first", "2016-01-02", "", "", "no"),
    ]),
}  # fmt: skip


@pytest.fixture
def run(tmp_path):
    """Runs the command on documents that are given by the argument that names them."""

    def merge(files, audience="REVIEWER", out="out.csv"):
        (tmp_path / "register.json").write_text(json.dumps(REGISTER))
        given = []
        for argument, parts in files.items():
            agency, sign, name = argument.rpartition("=")
            saved = parts if isinstance(parts, bytes) else SAVED[name.rpartition(".")[2]](parts)
            (tmp_path / name).write_bytes(saved)
            given.append(f"{agency}{sign}{tmp_path / name}")
        options = ["--register", tmp_path / "register.json", "--out", tmp_path / out, "--no-ocr"]
        return CliRunner().invoke(
            cli, ["chronology", "--audience", audience, *map(str, options), *given]
        )

    return merge


def written(result, folder):
    """The rows of the CSV file."""
    assert result.exit_code == 0, result.output
    return list(csv.DictReader(io.StringIO((folder / "out.csv").read_text(), newline="")))
