"""Two spellings of a name are one person in ``lockgate redact`` and in a case."""

import json
import re
from pathlib import Path

import pypdfium2
import pytest
from click.testing import CliRunner

from services.cli import cli
from tests.builders.awkward_text import SAME_NAMES
from tests.builders.redaction.case_table import table
from tests.builders.redaction.room import REGISTER

__all__ = ["table"]


def write_notes(awkward: str, plain: str) -> tuple[str, str]:
    """Return a sentence with each spelling."""
    return f"The lodger is Mr {awkward}.", f"There was violence by Mr {plain} last year."


def test_a_case_has_one_row_for_two_spellings(table) -> None:
    """Each spelling comes in a document of its own."""
    before = len(table.ask("GET"))
    people = {plain: awkward for awkward, plain in SAME_NAMES}
    notes = [write_notes(awkward, plain) for plain, awkward in people.items()]
    first, second = map("\n".join, zip(*notes, strict=True))
    table.upload(awkward=first, plain=second)
    rows = table.ask("GET")
    assert len(rows) == before + len(people), [row["forms"] for row in rows]
    assert {row["documents"] for row in rows if "Glowacki" in str(row["forms"])} == {2}


@pytest.mark.slow
def test_the_command_gives_two_spellings_one_label(tmp_path: Path) -> None:
    """Both sentences about each person have the same label, and no two people share one."""
    lines = [line for names in SAME_NAMES for line in write_notes(*names)]
    (source := tmp_path / "notes.txt").write_text("\n\n".join(lines))
    (register := tmp_path / "register.json").write_text(json.dumps(REGISTER))
    options = ["--register", register, "--audience", "REVIEWER", "--out", tmp_path / "copies"]
    result = CliRunner().invoke(cli, ["redact", str(source), *map(str, options)])
    assert result.exit_code == 0, result.output
    [copy] = (tmp_path / "copies").glob("*.pdf")
    text = " ".join(page.get_textpage().get_text_bounded() for page in pypdfium2.PdfDocument(copy))
    labels = re.findall(r"\[(\w+ \d+)\]", text)
    assert len(labels) == len(lines)
    assert labels[::2] == labels[1::2]
    assert len(set(labels)) == len({plain for _, plain in SAME_NAMES})
