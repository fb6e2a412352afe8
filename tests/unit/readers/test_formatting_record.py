"""Formatting leaves the sandbox bounded and checked, and is stored only where there is any."""

import json

import pytest

from services.redaction.domain.reading import serialising
from services.redaction.domain.reading.formatting import CellStyle, ParagraphStyle
from services.redaction.domain.reading.model import BlockKind, Reading
from services.redaction.readers.base import formatting_record
from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.host.checking import ReadingCheck
from shared.domain.errors import Invalid
from shared.office.formatting import Format, describe_runs, tag_run
from shared.office.text_styles import TextStyle


def assemble(paragraphs: int = 1, change=lambda _: None) -> Reading:
    """Paragraphs with an italic word and a row, through the check; ``change`` forges the frame."""
    frames: list[dict] = []
    assembly = Assembly(lambda frame: frames.append(json.loads(json.dumps(frame))), "docx")
    for _ in range(paragraphs):
        text = describe_runs(f"so {tag_run('very late', Format(italic=True))} again")
        assembly.add(BlockKind.PARAGRAPH, text, style=ParagraphStyle("center", tabs=(9,)))
    start, _ = assembly.row(["a"], assembly.new_table())
    assembly.formatting.add_row(start, [CellStyle(0, 2, "ff0000", blanks=(1,))])
    assembly.formatting.add_widths(0, [20.2, 30])
    assembly.finish()
    check = ReadingCheck()
    for frame in frames[:-1]:
        ((name, value),) = frame.items()
        if name == "formatting":
            change(value)
        check.take(name, value)
    return check.reading(frames[-1]["end"], 0)


def test_formatting_is_stored_beside_the_text():
    """A reading without any is stored as it always was."""
    reading = assemble()
    assert reading.text == "so very late again\na"
    assert reading.formatting.styles == ((3, 12, TextStyle(italic=True)),)
    assert reading.formatting.rows == ((19, (CellStyle(0, 2, "ff0000", blanks=(1,)),)),)
    assert serialising.from_bytes(serialising.to_bytes(reading)) == reading
    assert b"formatting" not in serialising.to_bytes(Reading("txt", "", ()))


def test_too_much_formatting_is_reported(monkeypatch):
    """The text is whole."""
    monkeypatch.setattr(formatting_record, "MOST_ENTRIES", 3)
    assert assemble(3).warnings == ()
    reading = assemble(5)
    assert (reading.warnings, len(reading.formatting.styles)) == (("formatting-left-out",), 3)
    assert reading.text.count("very late") == 5


@pytest.mark.parametrize(
    ("path", "value"),
    [
        (("styles", "values", 0, 0), 'red")'), (("styles", "values", 0, 6), -1),
        (("styles", "entries", 0, 1), 999), (("styles", "entries", 0, 0), 13),
        (("styles", "entries", 0, 2), 1), (("paragraphs", "values", 0, 0), "up"),
        (("paragraphs", "values", 0, 4), "a name"), (("rows", "values", 0, 0, 1), 10**9),
        (("widths", "values", 0), "wide"), (("rows",), None), (("landscape",), 1),
    ],
)  # fmt: skip
def test_forged_formatting_is_refused(path, value):
    """Nothing of the reading is taken."""

    def forge(frame):
        for step in path[:-1]:
            frame = frame[step]
        frame[path[-1]] = value

    with pytest.raises(Invalid) as caught:
        assemble(change=forge)
    assert caught.value.code == "sandbox-crash"
