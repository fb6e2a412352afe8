"""Joins the sections of a text edition into one tagged file.

The typesetter tags each section on its own. Here their pages follow each other, each section's
structure becomes a part of one document, its entries in the tables of the structure move up behind
those of the section before, and the outline goes on. Nothing is written that was in no section.

Only the first section stays open, as the frame of the whole; any other is written out in its turn.
"""

import io
import re
from collections.abc import Iterator
from hashlib import sha256
from itertools import batched
from typing import Any

import pikepdf
from pikepdf import Array, Dictionary, Name, Object, Pdf, String

from services.redaction.editions.pdfs.copying import Copy
from services.redaction.editions.pdfs.objects import PdfObjects

_PAGES = re.compile(rb"(<xmpTPg:NPages>)\d+(</xmpTPg:NPages>)")
_LINKS = frozenset(("/Parent", "/Prev", "/Next"))


def page_count(part: bytes) -> int:
    """How many pages a section has."""
    with pikepdf.open(io.BytesIO(part)) as pdf:
        return len(pdf.pages)


def joined(parts: list[bytes]) -> bytes:
    """One file with the pages of all parts; a single part is given back as it is.

    The list is used up, so that no part is in memory longer than needed.
    """
    first = parts.pop(0)
    if not parts:
        return first
    out = io.BytesIO()
    file = PdfObjects(out)
    with pikepdf.open(io.BytesIO(first)) as whole:
        copy = Copy(whole, file)
        tree = _Structure(whole, copy)
        for number in range(1, len(parts) + 1):
            with pikepdf.open(io.BytesIO(parts.pop(0))) as section:
                _name_cells(section, number)
                tree.add(section, Copy(section, file))
        tree.finish()
        _say_pages(whole)
        root, about = copy.wanted(whole.Root), copy.wanted(whole.trailer.Info)
        copy.write()
        document = bytes(whole.trailer.ID[0]).hex()
    version = sha256(out.getbuffer()).hexdigest()[:32]
    file.finish(f"/Root {root} 0 R /Info {about} 0 R /ID [<{document}> <{version}>]")
    return out.getvalue()


class _Structure:
    """The first section's pages, structure tree and outline, growing."""

    def __init__(self, whole: Pdf, copy: Copy) -> None:
        self._whole = whole
        self._copy = copy
        self._root = whole.Root.StructTreeRoot
        self._places: list[Any] = list(self._root.ParentTree.Nums.as_list())
        self._names: dict[bytes, Object] = dict(_named(self._root))
        self._top = whole.make_indirect(
            Dictionary(Type=Name.StructElem, S=Name.Document, P=self._root)
        )
        self._divisions = [_as_part(self._root, self._top)]
        self._outline = whole.Root.Outlines.First
        self._entries = list(_siblings(self._outline.get("/First")))

    def add(self, section: Pdf, theirs: Copy) -> None:
        """Append a section's pages with everything that is said of them, and write these."""
        own, pages, root = self._copy, self._whole.Root.Pages, section.Root.StructTreeRoot
        moved = int(self._root.ParentTreeNextKey)
        theirs.replace(section.Root.Pages, own, pages)
        for page in section.pages:
            page.obj.StructParents = int(page.obj.StructParents) + moved
            pages.Kids.append(own.pointer(theirs, page.obj))
        pages.Count = len(pages.Kids)
        numbers = root.ParentTree.Nums.as_list()
        for key, parent in batched(numbers, 2, strict=True):
            self._places += [int(key) + moved, own.pointer(theirs, parent)]
        self._names |= {name: own.pointer(theirs, element) for name, element in _named(root)}
        self._root.ParentTreeNextKey = moved + int(root.ParentTreeNextKey)
        self._divisions.append(own.pointer(theirs, _as_part(root, theirs.pointer(own, self._top))))
        if "/Outlines" in section.Root:
            first = section.Root.Outlines.get("/First")
            self._entries += [self._taken_over(entry, theirs) for entry in _siblings(first)]
        theirs.write()

    def finish(self) -> None:
        """Put the grown lists in place."""
        self._top.K = Array(self._divisions)
        self._root.K = Array([self._top])
        self._root.ParentTree = Dictionary(Nums=Array(self._places))
        if self._names:
            names: list[Any] = []
            for name, element in sorted(self._names.items()):
                names += [String(name), element]
            self._root.IDTree = Dictionary(Names=Array(names))
        self._link()

    def _taken_over(self, entry: Object, theirs: Copy) -> Object:
        """An entry of a section's outline as one of the whole: what follows it is not known yet."""
        taken = self._whole.make_indirect(Dictionary())
        theirs.replace(entry, self._copy, taken)
        for key in sorted(set(entry.keys()) - _LINKS):
            value = entry[key]
            far = isinstance(value, Object) and value.is_indirect
            taken[key] = self._copy.pointer(theirs, value) if far else value
        return taken

    def _link(self) -> None:
        """The first section's title is the top of the outline, all else hangs below it."""
        if not self._entries:
            return
        for before, after in zip(self._entries, self._entries[1:], strict=False):
            before.Next, after.Prev = after, before
        for entry in self._entries:
            entry.Parent = self._outline
        self._outline.First, self._outline.Last = self._entries[0], self._entries[-1]
        self._outline.Count = -len(self._entries)


def _as_part(root: Object, parent: Object) -> Object:
    document = root.K[0] if isinstance(root.K, Array) else root.K
    document.S = Name.Part
    document.P = parent
    return document


def _named(root: Object) -> Iterator[tuple[bytes, Object]]:
    if "/IDTree" not in root:
        return
    names = root.IDTree.Names.as_list()
    for name, element in batched(names, 2, strict=True):
        yield bytes(name), element


def _name_cells(section: Pdf, number: int) -> None:
    """Heading cells are named within their section: the section's number makes names unique."""
    root = section.Root.StructTreeRoot
    if "/IDTree" not in root:
        return
    names: list[Any] = []
    for name, element in _named(root):
        element.ID = _unique(name, number)
        names += [element.ID, element]
    root.IDTree.Names = Array(names)
    for thing in section.objects:
        if isinstance(thing, Dictionary) and thing.get("/S") in {Name.TD, Name.TH}:
            for attribute in thing.get("/A", Array()):
                if attribute.get("/Headers"):
                    headers = [_unique(bytes(one), number) for one in attribute.Headers]
                    attribute.Headers = Array(headers)


def _unique(name: bytes, number: int) -> String:
    return String(b"S%d-%b" % (number, name))


def _siblings(first: Object | None) -> Iterator[Object]:
    while first is not None:
        following = first.get("/Next")
        yield first
        first = following


def _say_pages(whole: Pdf) -> None:
    said = whole.Root.Metadata.read_bytes()
    count = str(whole.Root.Pages.Count).encode()
    whole.Root.Metadata.write(_PAGES.sub(rb"\g<1>" + count + rb"\g<2>", said))
