"""XML from an untrusted file as a plain tree: no document type, no entities, bounded depth.

Office files never need a document type, so one is taken as an attack and refused. No line of
Python runs for each element, of which the styles of a single page have thousands.
"""

import re
import xml.etree.ElementTree as ET
from functools import lru_cache
from itertools import chain
from typing import Never
from xml.parsers import expat

from shared.ports.program import ProgramRefusal

WORD = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
"""Where the names of Word's elements and attributes belong."""

MAX_DEPTH = 400
MAX_ELEMENTS = 3_000_000

_DOCTYPE = b"<!DOCTYPE"
_STRICT = "http://purl.oclc.org/ooxml/"
_TRANSITIONAL = "http://schemas.openxmlformats.org/"
_MOVED = re.compile(r"(wordprocessingml|spreadsheetml|drawingml|officeDocument)/")


def parse_xml(data: bytes) -> ET.Element:
    """The root element.

    Raises ProgramRefusal for damage, an encoding that nobody uses, a document type, or absurd
    depth.
    """
    if data.count(b"<") - data.count(b"</") > MAX_ELEMENTS:
        raise ProgramRefusal("file-bomb")
    wide = b"\0" in data  # two bytes a letter: words cannot be looked for in it
    try:
        if wide or _DOCTYPE in data:
            _refuse_doctype(data)
        root = ET.fromstring(data)  # noqa: S314 - without a document type there are no entities
    except (expat.ExpatError, ET.ParseError, ValueError, LookupError) as error:
        raise ProgramRefusal("file-damaged") from error
    _check_depth(root)
    if wide or _STRICT.encode() in data:
        _rename(root)
    return root


def value_of(element: ET.Element | None, name: str) -> str:
    """What a property below an element of Word is set to, or empty."""
    found = None if element is None else element.find(f"{WORD}{name}")
    return "" if found is None else found.get(f"{WORD}val", "")


def _refuse_doctype(data: bytes) -> None:
    """Refuse a document type; the word may also stand in a comment."""
    parser = expat.ParserCreate()
    parser.StartDoctypeDeclHandler = _refuse
    parser.Parse(data, True)  # noqa: FBT003 - expat's own "this is all"


def _refuse(*_: object) -> Never:
    raise ProgramRefusal("file-bomb")


def _check_depth(root: ET.Element) -> None:
    level = [root]
    for _ in range(MAX_DEPTH):
        level = list(chain.from_iterable(level))
        if not level:
            return
    raise ProgramRefusal("file-too-deep")


def _rename(root: ET.Element) -> None:
    """ISO strict namespaces under their everyday names."""
    for element in root.iter():
        element.tag = _everyday(element.tag)
        for name in [name for name in element.keys() if _STRICT in name]:  # noqa: SIM118
            element.set(_everyday(name), element.attrib.pop(name))


@lru_cache(maxsize=4096)
def _everyday(name: str) -> str:
    if not name.startswith("{" + _STRICT):
        return name
    rest = name.removeprefix("{" + _STRICT)
    return "{" + _TRANSITIONAL + _MOVED.sub(r"\1/2006/", rest, count=1)
