"""Copies objects of an open PDF into a file that is being written, under new numbers.

The PDF library holds two kilobytes for every object of a file that it writes itself, and a tagged
page has thirty. So each section of a long edition is copied out while it alone is open.
"""

import re

from pikepdf import Dictionary, Object, Pdf, Stream

from services.redaction.editions.pdfs.objects import PdfObjects

# As the library spells them: brackets inside a string are escaped, and a string points nowhere.
_STRING_OR_REFERENCE = re.compile(rb"\((?>[^\\)]|\\.)*+\)|(?<!\S)(\d++) 0 R", re.DOTALL)


class Copy:
    """What is wanted of one open PDF; nothing else of it is written."""

    def __init__(self, pdf: Pdf, file: PdfObjects) -> None:
        self._pdf = pdf
        self._file = file
        self._numbers: dict[int, int] = {}
        self._waiting: list[int] = []

    def wanted(self, thing: Object) -> int:
        """The new number of an object, which may still be changed until ``write``."""
        return self._number(thing.objgen[0])

    def pointer(self, other: Copy, thing: Object) -> Object:
        """What stands in this PDF for an object of another, which is wanted there."""
        made = self._pdf.make_indirect(Dictionary())
        self.replace(made, other, thing)
        return made

    def replace(self, own: Object, other: Copy, thing: Object) -> None:
        """Whatever points to an object of this PDF is to point to one of another."""
        self._numbers[own.objgen[0]] = other.wanted(thing)

    def write(self) -> None:
        """Writes what is wanted, with all that it points to; streams stay packed as they are."""
        while self._waiting:
            old = self._waiting.pop()
            thing = self._pdf.get_object(old, 0)
            stream = thing.read_raw_bytes() if isinstance(thing, Stream) else None
            body = (thing if stream is None else thing.stream_dict).unparse(resolved=True)
            self._file.write(
                self._numbers[old], _STRING_OR_REFERENCE.sub(self._moved, body), stream
            )

    def _number(self, old: int) -> int:
        if old not in self._numbers:
            self._numbers[old] = self._file.reserve()
            self._waiting.append(old)
        return self._numbers[old]

    def _moved(self, hit: re.Match[bytes]) -> bytes:
        return hit[0] if hit[1] is None else b"%d 0 R" % self._number(int(hit[1]))
