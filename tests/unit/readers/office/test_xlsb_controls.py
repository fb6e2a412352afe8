"""LibreOffice drops the controls of a binary workbook, so they are listed before it converts."""

import io
import zipfile

import pytest

from services.redaction.readers.office.controls.lost_controls import Control, list_sheet_controls
from tests.builders import formats


@pytest.mark.parametrize(
    ("part", "content", "count"),
    [
        ("xl/drawings/vmlDrawing1.vml", '<x:ClientData ObjectType="Checkbox">', 1),
        ("xl/drawings/vmlDrawing1.vml", '<x:ClientData ObjectType="Drop">', 1),
        ("xl/activeX/activeX1.xml", "<ocx/>", 1),
        ("xl/drawings/vmlDrawing1.vml", '<x:ClientData ObjectType="Note">', 0),
        ("xl/drawings/vmlDrawing1.vml", '<x:ClientData ObjectType="Drop"><x:UIObj/>', 0),
    ],
)
def test_a_control_of_a_binary_workbook_is_listed_without_a_place(part, content, count):
    """A comment and the arrow of a filter are none."""
    with zipfile.ZipFile(file := io.BytesIO(formats.xlsb(("What", "State"))), "a") as package:
        anchor = "<x:Anchor>1, 0, 1, 0, 2, 0, 2, 0</x:Anchor>"
        package.writestr(part, f"<v:shape id='1'>{content}{anchor}</x:ClientData></v:shape>")
    assert list_sheet_controls(file.getvalue(), "xlsb") == [Control()] * count
