"""One PDF as its bytes: what stands in it, each stream decoded once, and its pages.

Nothing is decided by the cross-reference table. Pages are walked only to know which text is shown
together; a stream that no page leads to is read all the same.
"""

import re
from collections.abc import Iterator
from functools import cached_property, lru_cache
from typing import Any

from services.redaction.proof.pdfs.raw import (
    Decoded,
    RawObject,
    Undecodable,
    decode,
    may_quote,
    objects,
)
from services.redaction.proof.pdfs.values import Ref, parse

_ROOT = re.compile(rb"/Root\s+(\d+)\s+\d+\s+R")
_NUMBERS = re.compile(rb"[0-9](?<![\w.#/][0-9])[0-9]{0,8}(?![\w.])")
_CELLS = re.compile(rb"\(U\d{1,4}x\d{1,4}y\d{1,4}\)")  # which cells a heading is for
_XREF_ROWS = re.compile(rb"(?:\d{10} \d{5} [nf]\s{1,2})+")
_APART = b"\0\1|\1\0"
_KEPT_BYTES = 24 * 1024 * 1024
_MOST_PAGES = 100_000


class PdfBytes:
    """Everything that stands in the file."""

    def __init__(self, data: bytes) -> None:
        self.data = data
        self.objects = objects(data)
        self._decoded: dict[int, Decoded] = {}
        self._whole: set[int] = set()
        self._ordinary: set[int] = set()
        self._kept = 0
        self._values: dict[int, Any] = {}
        self.by_number = {item.number: item for item in self.objects}
        self.packed = [found for item in self.objects for found in self._unpacked(item)]
        for item in self.packed:
            self.by_number.setdefault(item.number, item)

    def content(self, item: RawObject) -> Decoded:
        """The stream's content, decoded once while there is room to keep it.

        Raises:
            Undecodable: when a filter is unknown or the data do not fit it.
        """
        known = self._decoded.get(item.start)
        if known is None:
            known = decode(item, self.by_number)
            if known.whole:
                self._whole.add(item.start)
            if known.image:
                return known
            if b"begincmap" not in known.data:
                self._ordinary.add(item.start)
            self._kept += len(known.data)
            if self._kept < _KEPT_BYTES:
                self._decoded[item.start] = known
        return known

    def note_searched(self, item: RawObject) -> None:
        """Say that a stream's own bytes were searched as they are, so ``outside`` leaves them."""
        self._whole.add(item.start)

    def known_ordinary(self, item: RawObject) -> bool:
        """Whether the stream was decoded before, and is no coded picture and no font's map."""
        return item.start in self._ordinary

    def value(self, reference: Any) -> Any:
        """What a value is, references followed."""
        for _ in range(8):
            if not isinstance(reference, Ref):
                return reference
            number = reference.number
            if number not in self._values:
                item = self.by_number.get(number)
                self._values[number] = parse(item.body) if item is not None else None
            reference = self._values[number]
        return None

    def entry(self, holder: Any, key: bytes) -> Any:
        """One entry of a dictionary, references followed on the way; None where there is none."""
        made = self.value(holder)
        return self.value(made.get(key)) if isinstance(made, dict) else None

    def pages(self) -> list[dict[bytes, Any]]:
        """The pages in their order, each with the resources it inherits; empty when unknown."""
        roots = _ROOT.findall(self.data)
        if not roots:
            return []
        top = self.entry(Ref(int(roots[-1])), b"Pages")
        return list(self._under(top, None, set()))

    def page_streams(self) -> set[int]:
        """Where the streams stand that hold the content of pages."""
        return {item.start for page in self.pages() for item in self._contents(page)}

    def page_content(self, page: dict[bytes, Any]) -> bytes:
        """The content of a page, all its streams one after the other.

        Raises:
            Undecodable: when one of them cannot be decoded.
        """
        return b"\n".join(self.content(item).data for item in self._contents(page))

    @cached_property
    def bodies(self) -> list[RawObject]:
        """One object for each different body: those that differ in numbers only are the same."""
        items = [*self.objects, *self.packed]
        seen: dict[bytes, RawObject] = {}
        for item, shape in zip(items, _shapes([item.body for item in items]), strict=True):
            seen.setdefault(shape if item.stream is None else shape + b" stream", item)
        return list(seen.values())

    def outside(self) -> bytes:
        """The bytes that are neither an object's body nor wholly shown by its content so far.

        Rows of a cross-reference table are left out: ten digits each, of which no one is text.
        """
        left: list[bytes | memoryview] = []
        at = 0
        for item in self.objects:
            left.append(self.data[at : item.start])
            at = item.end
            if item.stream is not None and item.start not in self._whole:
                left.append(item.stream)
        return _XREF_ROWS.sub(b" ", b"\n".join([*left, self.data[at:]]))

    def _under(
        self, node: Any, inherited: Any, seen: set[int], depth: int = 0
    ) -> Iterator[dict[bytes, Any]]:
        if not isinstance(node, dict) or depth > 40 or len(seen) > _MOST_PAGES:  # noqa: PLR2004
            return
        resources = node.get(b"Resources", inherited)
        kids = self.value(node.get(b"Kids"))
        if not isinstance(kids, list):
            yield {**node, b"Resources": resources}
            return
        for kid in kids:
            if isinstance(kid, Ref) and kid.number not in seen:
                seen.add(kid.number)
                yield from self._under(self.value(kid), resources, seen, depth + 1)

    def _contents(self, page: dict[bytes, Any]) -> list[RawObject]:
        given = page.get(b"Contents")
        listed = self.value(given)
        references = listed if isinstance(listed, list) else [given]
        items = [self.by_number.get(r.number) for r in references if isinstance(r, Ref)]
        return [item for item in items if item is not None and item.stream is not None]

    def _unpacked(self, item: RawObject) -> Iterator[RawObject]:
        if item.stream is None or b"ObjStm" not in item.body:
            return
        try:
            data = decode(item, self.by_number).data
        except Undecodable:
            return
        first = self.entry(parse(item.body), b"First")
        if not isinstance(first, float) or not 0 < first <= len(data):
            return
        heads = re.findall(rb"\d+", data[: int(first)])
        starts = [int(first) + int(offset) for offset in heads[1::2]]
        for number, start, end in zip(heads[::2], starts, [*starts[1:], len(data)], strict=False):
            yield RawObject(int(number), item.start, item.end, data[start:end], None)


def _shapes(bodies: list[bytes]) -> list[bytes]:
    """Each body with every number that stands by itself the same, unless it quotes anything."""
    made = [_CELLS.sub(b"0", body) if b"(U" in body else body for body in bodies]
    plain = [at for at, body in enumerate(made) if not may_quote(body) and b"#" not in body]
    joined = _APART.join([made[at] for at in plain])  # one search is quicker than thousands
    shapes = _NUMBERS.sub(b"0", joined).replace(b"0 0 R ", b"").split(_APART)
    if len(shapes) != max(len(plain), 1):
        return made  # some body holds the mark between them: nothing is taken for the same
    for at, shape in zip(plain, shapes, strict=False):
        made[at] = shape
    return made


@lru_cache(maxsize=1)
def pdf_bytes(data: bytes) -> PdfBytes:
    """The file, read once for all that look at it one after the other."""
    return PdfBytes(data)
