"""Takes the typesetter's links out of a paper, since an edition may hold no annotation."""

from collections.abc import Iterator
from itertools import batched
from typing import Any

from pikepdf import Array, Dictionary, Name, Object, Pdf


def remove_links(pdf: Pdf) -> None:
    """Remove every link, tag the marks of footnotes as references, and put notes after blocks.

    Inside its paragraph, a note would be read out in the middle of a sentence.
    """
    for page in pdf.pages:
        if "/Annots" in page.obj:
            del page.obj["/Annots"]
    root = pdf.Root.StructTreeRoot
    numbers = root.ParentTree.Nums.as_list()
    pairs = batched(numbers, 2, strict=True)
    root.ParentTree.Nums = Array([x for pair in pairs if isinstance(pair[1], Array) for x in pair])
    for top in _list_children(root):
        _retag(top)


def _list_children(element: Object) -> list[Any]:
    children = element.get("/K", Array())
    return list(children.as_list()) if isinstance(children, Array) else [children]


def _retag(element: Object) -> list[Object]:
    """Mend an element and all below it; answers the notes that are to follow its block."""
    children, notes = list[Any](), list[Object]()
    holds_blocks = element.S in {Name.Document, Name.Div, Name.LBody, Name.TD, Name.TH}
    for child in _drop_links(element):
        if not isinstance(child, Dictionary) or "/S" not in child:
            children.append(child)
            continue
        notes += _retag(child)
        if Name.Lbl == child.S and element.S not in {Name.LI, Name.Note}:
            child.S = Name.Reference
        (notes if Name.Note == child.S else children).append(child)
        if element.S in {Name.Document, Name.Div}:
            children, notes = children + _adopt(notes, element), []
    if holds_blocks:
        children, notes = children + _adopt(notes, element), []
    element.K = Array(children)
    return notes


def _drop_links(element: Object) -> Iterator[Any]:
    if Name.Link == element.S:
        element.S = Name.Span
    for child in _list_children(element):
        if not (isinstance(child, Dictionary) and child.get("/Type") == Name.OBJR):
            yield child


def _adopt(notes: list[Object], parent: Object) -> list[Object]:
    for note in notes:
        note.P = parent
    return notes
