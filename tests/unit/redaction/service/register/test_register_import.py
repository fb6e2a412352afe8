"""A register comes in from JSON, CSV, copied cells or a workbook."""

import io
import json
from datetime import date

import openpyxl
import pytest

from services.redaction.engine.register.importing import register_in, register_json
from shared.adapters.sandbox.process import ProcessSandbox
from shared.domain.errors import Invalid

NAME = "Siobhán O'Neill"
ROWS = [
    ["Who is who"],
    [],
    ["Full name", "Label", "Relationship", "D.O.B."],
    [NAME, "Mother", "mother", "30/11/1993"],
]
ENTRY = {"label": "Mother", "kind": "person", "role": "parent", "names": [NAME]}
JSON = json.dumps({"entries": [ENTRY | {"dob": "1993-11-30"}]}, ensure_ascii=False)


def workbook(rows, change=lambda _: None):
    """A workbook of these rows."""
    book, made = openpyxl.Workbook(), io.BytesIO()
    for row in rows:
        book.active.append(row)
    change(book)
    book.save(made)
    return made.getvalue()


def refusal(data, load=register_in):
    """What the file is refused with, which never holds a name."""
    with pytest.raises(Invalid) as refused:
        load(data, ProcessSandbox)
    assert "Neill" not in refused.value.message
    return refused.value.message


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
@pytest.mark.parametrize(
    "text",
    [
        JSON,
        *("\r".join(map(one.join, ROWS)) for one in ",;\t|"),
        f"Mother;parent;{NAME};30/11/1993",
    ],
)
def test_the_same_register_however_it_was_saved(text, encoding):
    """The verifier gets the same."""
    [mother] = register_in(text.encode(encoding), ProcessSandbox).entries
    assert (mother.names, mother.role, mother.dob) == ((NAME,), "parent", date(1993, 11, 30))
    [plain] = json.loads(register_json(text.encode(encoding), ProcessSandbox))["entries"]
    assert plain["names"] == [NAME]


def test_a_workbook_is_a_register():
    """Its table may begin anywhere, and its dates are dates."""
    rows = [[None, *row] for row in (*ROWS[:3], [*ROWS[3][:3], date(1993, 11, 30)])]
    assert register_in(workbook(rows), ProcessSandbox) == register_in(JSON.encode(), ProcessSandbox)


def test_errors_name_row_and_column():
    """Rows count as in the file, with its title and headings."""
    rows = [*ROWS, [NAME, "Aunt", "relative", "31/11/1993"], [NAME, "Aunt 2", "queen"]]
    said = refusal("\n".join(map(",".join, rows)).encode())
    assert "Row 5, Date of birth: Enter a real date" in said
    assert "Row 6, Role: Choose" in said
    assert "Row 4, Date of birth" in refusal(workbook(rows))
    assert "Empty rows are not counted" in refusal(workbook(rows))
    assert "row 2, column 3" in refusal(b"Title\nLabel,Role,Neill\nAunt,relative,x")


@pytest.mark.parametrize("load", [register_in, register_json])
def test_broken_json_names_line_and_column(load):
    """As an editor counts them."""
    assert "line 2, column 2" in refusal(b'{"entries":\n x}', load)


def test_nobody_on_a_workbook_is_left_out_in_silence():
    """A hidden row or a second sheet may hold a child."""

    def hide(book):
        book.active.row_dimensions[4].hidden = True

    assert "hidden rows" in refusal(workbook(ROWS, hide))
    assert "several sheets" in refusal(workbook(ROWS, lambda b: b.create_sheet().append(ROWS[3])))


@pytest.mark.parametrize("before", ["```json", "// the family", "# the family"])
def test_json_after_a_comment_or_a_code_fence_is_refused_as_json(before):
    """It is not read as rows."""
    assert "not valid JSON at line 1" in refusal(f"{before}\n{JSON}".encode())


def test_pasted_labels_and_a_column_of_notes_are_accepted():
    """A no-break space and a decomposed accent look like any other, in rows and in JSON."""
    label = "Fiance\u0301\u00a0B"
    entries = json.dumps({"entries": [ENTRY | {"label": label, "role": "other"}]})
    for text in (entries, f"Label,Role,Name,Notes\n{label},other,{NAME},moved away"):
        [entry] = register_in(text.encode(), ProcessSandbox).entries
        assert (entry.label, entry.names) == ("Fianc\u00e9 B", (NAME,))
