"""Joining PDFs that Lockgate made, with each part's bookmarks and tags."""

from collections.abc import Iterator, Sequence
from typing import Any

import pikepdf
from pikepdf import Array, Dictionary, Name, NameTree, NumberTree, OutlineItem, Pdf, String


def make_bookmark(title: str, source: Pdf, first: int) -> OutlineItem:
    """A part's bookmark, with those below the part's own title under it."""
    numbers = {page.obj.objgen: first + number for number, page in enumerate(source.pages)}

    def moved(items: Sequence[OutlineItem]) -> list[OutlineItem]:
        found = []
        for item in items:
            if isinstance(item.destination, Array):
                page, *view = item.destination.as_list()
                top = float(view[2]) if view[0] == Name.XYZ and view[2] else None
                found.append(OutlineItem(item.title, numbers[page.objgen], "XYZ", top=top))
                found[-1].children += moved(item.children)
        return found

    own = source.open_outline().root
    bookmark = OutlineItem(title, first)
    bookmark.children += moved(own[0].children if len(own) == 1 else own)
    return bookmark


class TaggedPages:
    """The pages and the structure of the whole, growing; screen readers follow the structure."""

    def __init__(self, whole: Pdf) -> None:
        self._whole = whole
        self._parents, self._named = NumberTree.new(whole), NameTree.new(whole)
        self._root = whole.Root.StructTreeRoot = whole.make_indirect(
            Dictionary(
                Type=Name.StructTreeRoot,
                ParentTree=self._parents.obj,
                IDTree=self._named.obj,
                RoleMap=Dictionary(),
            )
        )
        self._top = self._root.K = whole.make_indirect(
            Dictionary(Type=Name.StructElem, S=Name.Document, P=self._root, K=Array())
        )
        whole.Root.MarkInfo = Dictionary(Marked=True)

    def append(self, source: Pdf) -> None:
        """Add a part's pages, without the field of its signature, which held for it alone."""
        whole, first = self._whole, len(self._whole.pages)
        for page in source.pages:
            if "/Annots" in page.obj:
                del page.obj["/Annots"]
        whole.pages.extend(source.pages)
        theirs = source.Root.get("/StructTreeRoot")
        if theirs is None:
            return
        # The typesetter gives the same ids in every file, but they must be unique in the whole
        # (ISO 32000-1, 14.7.2), or a screen reader reads out another table's headings.
        prefix = f"P{len(self._top.K) + 1}-"
        for part in _as_list(theirs.K):
            del part["/P"]
            own = whole.copy_foreign(part)
            own.S, own.P = Name.Part, self._top
            self._top.K.append(own)
            self._rename_ids(own, prefix)
        parents = NumberTree(theirs.ParentTree)
        for number in range(first, len(whole.pages)):
            placed = whole.pages[number].obj
            if "/StructParents" in placed:
                self._parents[number] = self._own(parents[int(placed.StructParents)], source)
                placed.StructParents = number
        for role, standard in theirs.get("/RoleMap", Dictionary()).items():
            self._root.RoleMap[role] = standard

    def _rename_ids(self, part: pikepdf.Object, prefix: str) -> None:
        """Put the prefix before each id of a copied part, and wherever a cell names one."""
        for element in _walk_elements(part):
            if "/ID" in element:
                name = prefix + str(element.ID)
                element.ID = String(name)
                self._named[name] = element
            for attributes in _as_list(element.get("/A")):
                if isinstance(attributes, Dictionary) and "/Headers" in attributes:
                    headers = _as_list(attributes.Headers)
                    attributes.Headers = Array(String(prefix + str(header)) for header in headers)

    def _own(self, thing: Any, source: Pdf) -> pikepdf.Object:
        return self._whole.copy_foreign(thing if thing.is_indirect else source.make_indirect(thing))


def _walk_elements(top: pikepdf.Object) -> Iterator[pikepdf.Object]:
    """Yield a structure element and every one below it, without the content that they hold."""
    waiting = [top]
    while waiting:
        element = waiting.pop()
        yield element
        children = _as_list(element.get("/K"))
        waiting += [child for child in children if isinstance(child, Dictionary) and "/S" in child]


def _as_list(entry: pikepdf.Object | None) -> list[pikepdf.Object]:
    """Return the values of an entry that may be absent, one value, or an array of them."""
    if entry is None:
        return []
    if isinstance(entry, Array):
        return list(entry.as_list())
    return [entry]
