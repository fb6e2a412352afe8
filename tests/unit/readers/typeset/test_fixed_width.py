"""Plain text in fixed-width columns keeps them, and no gap tells the length of a name."""

import io
import re
from dataclasses import dataclass
from random import Random

import pytest
from pdfminer.high_level import extract_pages
from pdfminer.layout import LTChar, LTContainer

from services.redaction.editions.typeset.text_edition import build_text_edition
from services.redaction.editions.withheld import without_blocks
from shared.ports.source import BytesSource
from shared.reader.released import released_pages
from tests.builders import files
from tests.builders import marked_files as made
from tests.builders.editions.making import replace_all

pytestmark = pytest.mark.slow

CHECKS = """\
TIME  WHO FED VOMITED SETTLED NOTES
----- --- --- ------- ------- -----------
01:00 Jo  X                   TOOK 60 ML
03:00 Amy        X            Jo CRIED
05:00                       X NOBODY CAME"""
LABELS = {"Jo": "[Child A]", "Amy": "[Sibling 1]"}
KEPT = """\
TIME  WHO          FED VOMITED SETTLED NOTES
----- ------------ --- ------- ------- -----------
01:00 [Child A]    X                   TOOK 60 ML
03:00 [Sibling 1]         X            [Child A] CRIED
05:00                                X NOBODY CAME"""
COURIER = "<w:rFonts w:ascii='Courier New'/>"


@pytest.fixture
def copy(read):
    """A file's copy, with labels for some words and without some passages."""

    def build(data: bytes | str, labels=LABELS, withheld=()) -> bytes:
        reading = read(data.encode() if isinstance(data, str) else data).reading
        passages = {passage.replace("\n\n", "\n"): "[Withheld]" for passage in withheld}
        written = replace_all(reading.text, labels | passages)
        gone = [passage for passage in written if passage.text == "[Withheld]"]
        return build_text_edition(without_blocks(reading, gone), written, title="Copy")

    return build


@pytest.fixture
def show(sandbox):
    """The fixed-width lines of a copy, as a recipient's screen gets them."""

    def read_lines(pdf: bytes) -> str:
        pages = released_pages(sandbox, BytesSource(pdf), "pdf", 1)
        passages = (passage for page in pages for passage in page.section.passages)
        return "\n".join(passage.cells[0] for passage in passages if passage.kind == "fixed-line")

    return read_lines


def list_letters(thing):
    """Every letter that a page draws."""
    for child in thing:
        if isinstance(child, LTChar):
            yield child
        elif isinstance(child, LTContainer):
            yield from list_letters(child)


def find_drawn(pdf: bytes, words: str) -> LTChar:
    """The first letter of the last place with these words."""
    letters = list(list_letters(extract_pages(io.BytesIO(pdf))))
    return letters["".join(letter.get_text() for letter in letters).rindex(words)]


@pytest.mark.parametrize(
    "data",
    [
        CHECKS,
        f"The checks that she made on the ward are below.\n\n{CHECKS}\n\nThose are all that we have.",
        f"Checks on the ward, as the sister wrote them\n{CHECKS}\nSigned off by the night sister.",
        CHECKS.replace("\n01", "\n\n01").replace("\n05", "\n\n05"),
        CHECKS.replace("05:00" + " " * 19, "05:00\t\t\t"),
        files.eml(f"Dear all,\n\n{CHECKS}\n\nThanks"),
        files.eml("See below.\n\n" + re.sub("(?m)^", "> ", CHECKS)),
        f"<html><p>Checks</p><pre>{CHECKS}</pre></html>",
        files.docx("".join(f"<w:p>{made.run(row, COURIER)}</w:p>" for row in CHECKS.split("\n"))),
    ],
    ids=[
        "alone",
        "between-paragraphs",
        "amid-prose",
        "empty-lines",
        "tabs",
        "mail",
        "quoted",
        "pre",
        "courier",
    ],
)
def test_a_long_label_widens_its_column_in_every_line(copy, show, data):
    """The headings are one space apart, and the marks are to the left, centred and to the right."""
    assert show(copy(data)) == KEPT


def test_the_page_draws_each_mark_under_its_heading(copy):
    """Also after letters of another font, and after words that run from the right."""
    rows = [
        "WHO  SAID      FED SETTLED",
        "Jo   \u05e9\u05dc\u05d5\u05dd          Q",
        "Amy  \u2705        Z",
    ]
    pdf = copy("\n".join(rows))
    assert find_drawn(pdf, "Q").x0 == pytest.approx(find_drawn(pdf, "SETTLED").x0, abs=0.1)
    assert find_drawn(pdf, "Z").x0 == pytest.approx(find_drawn(pdf, "FED").x0, abs=0.1)


@pytest.mark.parametrize("wrap", ["{}", "Checks\n\n{}", "<html><pre>{}</pre></html>"])
def test_indented_headings_and_wrapped_cells_stay_where_they_were(copy, show, wrap):
    """A reader takes the white space from the beginning of a paragraph."""
    table = "      FED VOMITED NOTES\n01:00        X    DOCTOR\n                  CALLED"
    assert show(copy(wrap.format(table))) == table


def test_a_tick_stays_under_its_heading_after_spaces(copy, show):
    """The first column has no heading."""
    table = "                      Yes   No\nSeen alone            X\nHome visited today          X"
    assert show(copy(table)) == table


def test_answers_at_tab_stops_keep_their_headings_below_a_row_without_one(copy, show):
    """The number of tabs before an answer depends on the length of the name."""
    table = "NAME\t\t\tHERE\tAWAY\nNURSE\t\t\tyes\nDOCTOR\nTHE TEACHER\t\t\tyes\nTHE HEALTH VISITOR\tyes"
    assert show(copy(table)) == table.expandtabs()


def test_a_row_that_is_wider_than_the_page_keeps_its_columns(copy):
    """The paper grows for the columns, and the last cell wraps within its own."""
    headings = " ".join(f"CHECK{number:02}" for number in range(14))
    pdf = copy(f"{headings} NOTES\n{'Q':>105}{'':7}{'slept well ' * 30}Zzz")
    assert find_drawn(pdf, "Q").x0 == pytest.approx(find_drawn(pdf, "CHECK13").x0, abs=0.1)
    assert find_drawn(pdf, "Zzz").x0 >= find_drawn(pdf, "NOTES").x0 - 0.1
    assert find_drawn(pdf, "Zzz").x1 < list(extract_pages(io.BytesIO(pdf)))[-1].width


@pytest.mark.parametrize("above", ["", "Night checks\n\n"])
def test_a_wide_log_begins_on_the_first_page(copy, above):
    """The title and the notice stand on its paper."""
    headings = " ".join(f"CHECK{number:02}" for number in range(14))
    [page] = extract_pages(io.BytesIO(copy(f"{above}{headings}\n{'X':>105}")))
    drawn = "".join(letter.get_text() for letter in list_letters(page))
    assert drawn.startswith("Copy")
    assert "CHECK13" in drawn


def test_a_wide_table_begins_on_the_first_page_too(copy):
    """It gets wider paper in the same way."""
    row = ",".join(f"Observation{number}" for number in range(9))
    assert len(list(extract_pages(io.BytesIO(copy(f"{row}\n" * 3))))) == 1


def test_a_line_goes_on_below_where_no_column_can_widen(copy, show):
    """A remark runs across all columns, so nothing may move."""
    table = "WHO FED SICK\nJo       X\nAmy  X\nunquestionably   late"
    assert show(copy(table)).split("\n")[:3] == ["WHO FED SICK", "[Child A]X", "[Sibling 1]"]
    assert show(copy(table)).split("\n")[3] == "     X"


def test_a_column_that_was_fitted_to_a_name_does_not_tell_its_length(copy):
    """Programs print tables so, with lines around them."""

    def draw(name: str) -> str:
        rule = f"+-{'-' * len(name)}-+-----+------+"
        rows = [f"| {'Who':{len(name)}} | Fed | Sick |", f"| {name} |     |  X   |"]
        return "\n".join([rule, rows[0], rule, rows[1], rule])

    assert len({copy(draw(name), {name: "[Child A]"}) for name in ("Amy", "Wilhelmina Fox")}) == 1


@pytest.mark.parametrize(
    "table",
    [
        "CHILD NAME    FED SICK\n{:13}     X\n{:13} X",
        "TIME   SEEN   NOTES\n01:00  yes    {}   slept.  Then {} woke\n02:00         nothing to report on the ward all night",
        "TIME   SEEN   NOTES\n01:00  yes    {}|{}|ward",
    ],
)
def test_a_gap_that_is_no_column_closes_up(copy, show, table):
    """Under a heading of two words, amid a note, and between the fields of a record."""
    names = ("Jo", "Amira", "Wilhelmina")
    [pdf] = {copy(table.format(name, name), {name: "[Child A]"}) for name in names}
    assert "[Child A]" in show(pdf)


def test_rows_that_are_left_out_tell_nothing_and_move_no_mark(copy, show):
    """A relative gets the headings and the last row, however many rows lay between."""
    top, rule, *rows, last = CHECKS.split("\n")
    copies = set()
    for between in ("\n".join(rows), "\n\n".join(rows * 4), "02:00 a remark that runs on and on"):
        copies.add(copy(f"{top}\n{rule}\n{between}\n{last}", withheld=[between]))
    [pdf] = copies
    assert show(pdf).split("\n") == [top, rule, "[Withheld]", last]


def test_a_line_of_which_only_gaps_are_left_is_no_table(copy, show):
    """Both its cells are withheld."""
    assert show(copy("Visit\nbruised     hungry", withheld=["bruised", "hungry"])) == ""


def test_words_after_a_withheld_passage_stay_in_their_column(copy, show):
    """The passage took the beginning of their row."""
    pdf = copy(CHECKS, {}, withheld=["01:00 Jo  X                   TOOK"])
    top, _, row, *_ = show(pdf).split("\n")
    assert row.index("60 ML") == top.index("NOTES")


@pytest.mark.parametrize(
    "prose",
    [
        "She was seen at home.  Jo was asleep.  The rooms\nwere warm and cleaned.  Amy was out.",
        "She  was seen at home and  was well. The\nrooms were  warm, and  there was food in\nthe kitchen.",
        "1.   She was seen at home, and\n     was well.\n2.   The rooms were warm.",
        "From:     The school\nSubject:  A visit",
        "    She was seen at home.\n    The rooms were warm.",
        "Visit\n-----\nShe was seen at home.\nThe rooms were warm.",
        "Name: Jo   Class: 3   Seen: today",
    ],
)
def test_prose_stays_prose(copy, show, prose):
    """Although it is wrapped, justified, numbered, indented or underlined."""
    assert show(copy(prose)) == ""


@dataclass
class Table:
    """Cells in columns of fixed widths. "@" stands for a name, and each heading is "H0" and so on."""

    rows: list[list[str]]
    widths: list[int]
    aligns: list[str]
    between: str
    is_ruled: bool
    indent: str

    def write(self, name: str) -> str:
        """The table as a program prints it."""
        rules = [["-" * width for width in self.widths]] if self.is_ruled else []
        lines = []
        for row in [self.rows[0], *rules, *self.rows[1:]]:
            shapes = zip(row, self.aligns, self.widths, strict=True)
            cells = [f"{cell.replace('@', name):{align}{width}}" for cell, align, width in shapes]
            lines.append((self.indent + self.between.join(cells)).rstrip())
        return "\n".join(lines)


def make_table(seed: int) -> Table:
    """A table of times, names, marks, answers and notes. No name is longer than eight letters."""
    chance = Random(seed)
    kinds = [
        (["@"], 8, "<<>^"),
        (["X", "", ""], 1, "<>^"),
        (["yes", "no", ""], 3, "<>^"),
        (["5", "120", ""], 3, ">"),
        (["@ came in", "saw @ today", "asleep", ""], 18, "<"),
    ]
    columns = [kinds[0], kinds[1], *chance.choices(kinds, k=chance.randint(0, 4))]
    chance.shuffle(columns)
    columns.insert(0, (["01:00", "23:30"], 5, "<"))
    widths = [max(least, 2) + chance.choice([0, 0, 2, 5]) for _, least, _ in columns]
    headings = [
        f"H{number}".ljust(chance.choice([2, min(width, 7)]), "h")
        for number, width in enumerate(widths)
    ]
    rows = [[chance.choice(cells) for cells, _, _ in columns] for _ in range(chance.randint(2, 6))]
    rows.append([""] * (len(columns) - 1) + ["X" if columns[-1] is kinds[1] else "on"])
    rows.append(["06:00"] + ["X" if column is kinds[1] else "" for column in columns[1:]])
    aligns = [chance.choice(allowed) for _, _, allowed in columns]
    between = chance.choice([" ", " ", "  ", "     ", " | "])
    indent = chance.choice(["", " ", "    "])
    return Table([headings, *rows], widths, aligns, between, chance.random() < 0.5, indent)


@pytest.mark.parametrize("seed", range(30))
def test_tables_of_many_shapes_keep_their_columns_and_hide_lengths(copy, show, seed):
    """Each cell is nearer to its heading than to any other, and names of any length give one copy."""
    table, label = make_table(seed), Random(seed).choice(["[A]", "[Social Worker 12]"])
    # In a mail, because a file that has bars in every line is read as a list of records.
    mails = {name: files.eml(table.write(name)) for name in ("Jo", "Amira", "Bo Zhang")}
    [pdf] = {copy(mail, {name: label}) for name, mail in mails.items()}
    check_columns(table, label, show(pdf))


def check_columns(table: Table, label: str, shown: str) -> None:
    """Assert that no cell shares a place with another column, and no mark has left its heading."""
    lines = [line for line in shown.split("\n") if "--" not in line]
    sources = [line for line in table.write("Jo").split("\n") if "--" not in line]
    extents: list[list[int]] = [[] for _ in table.widths]
    for row, line, source in zip(table.rows, lines, sources, strict=True):
        reached = 0
        for column, cell in enumerate(row):
            if said := cell.replace("@", label):
                left = line.index(said, reached)
                reached = left + len(said)
                extents[column] += [left, reached]
        above = [lines[0][mark.start() : mark.end()].strip() for mark in re.finditer("X", line)]
        were = [sources[0][mark.start() : mark.end()].strip() for mark in re.finditer("X", source)]
        assert above == were
    for column in range(1, len(extents)):
        assert max(extents[column - 1]) <= min(extents[column])
