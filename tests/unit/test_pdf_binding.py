"""In joined PDFs, each table's cells name that table's own headings."""

import io
from contextlib import ExitStack

import pytest
from pikepdf import Array, Dictionary, Name, NameTree, Pdf

from shared.pdf.pdf_binding import TaggedPages
from shared.pdf.typesetting import section, typeset


def make_report(heading):
    """A report with one table, as the typesetter makes it."""
    table = [[heading, "Event"], ["4 March", "A visit"], ["5 March", "A call"]]
    return typeset("Chronology", "Part", [section("Events", table=table)])


def join(*files):
    """The files as one, saved and read again."""
    joined = io.BytesIO()
    with ExitStack() as opened, Pdf.new() as whole:
        tags = TaggedPages(whole)
        for file in files:
            tags.append(opened.enter_context(Pdf.open(io.BytesIO(file))))
        whole.save(joined)
    return joined.getvalue()


def walk(element):
    """A structure element and all that are below it."""
    yield element
    children = element.get("/K", Array())
    for child in children if isinstance(children, Array) else [children]:
        if isinstance(child, Dictionary) and "/S" in child:
            yield from walk(child)


def list_headers(table):
    """Every id that a cell of the table names as its heading."""
    return [
        bytes(header)
        for cell in walk(table)
        for attributes in cell.get("/A", [])
        for header in attributes.get("/Headers", [])
    ]


def check_ids(file, table_count):
    """Ids are unique (ISO 32000-1, 14.7.2), all in the tree, and lead to the cell's own table."""
    with Pdf.open(io.BytesIO(file)) as pdf:
        root = pdf.Root.StructTreeRoot
        elements = list(walk(root.K))
        named = [(bytes(element.ID), element.objgen) for element in elements if "/ID" in element]
        by_id = dict(named)
        assert len(by_id) == len(named)
        in_tree = {name.encode(): element.objgen for name, element in NameTree(root.IDTree).items()}
        assert in_tree == by_id
        tables = [element for element in elements if element["/S"] == Name.Table]
        assert len(tables) == table_count
        for table in tables:
            headings = {by_id[header] for header in list_headers(table)}
            assert headings
            assert headings == {cell.objgen for cell in walk(table) if cell["/S"] == Name.TH}


@pytest.mark.parametrize("second_heading", ["Day", "Date"])
def test_cells_name_the_headings_of_their_own_table(second_heading):
    """The typesetter gives the same ids in every file: in two reports, and in one joined twice."""
    check_ids(join(make_report("Date"), make_report(second_heading)), 2)


def test_a_joined_file_can_be_joined_again():
    """Its ids, renamed once already, meet neither each other nor those of a new part."""
    report = make_report("Date")
    pair = join(report, report)
    check_ids(join(report, pair, pair), 5)
