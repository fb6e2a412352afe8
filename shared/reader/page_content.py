"""A page's letters and drawn objects, fetched from pdfium in bulk.

Every page of every released edition is read for the search index. Through pypdfium2's own
bindings, the calls for each letter cost several times what pdfium does for the whole page.
"""

import ctypes
import re
from collections.abc import Callable, Iterator
from itertools import groupby, repeat
from typing import Any

import pypdfium2
import pypdfium2.raw as pdfium

_ADDRESS, _INT = ctypes.c_void_p, ctypes.c_int
_SPACING = re.compile("[ \r\n]")  # all that pdfium puts in by itself
_GENERATED = -1
_DEEPEST = 15  # forms within forms, as pypdfium2 has it


def _bind(function: Any, result: Any, *arguments: Any) -> Callable[..., Any]:
    """The same function of pdfium, with plain numbers for its handles."""
    return ctypes.cast(function, ctypes.PYFUNCTYPE(result, *arguments))


# Declared arguments would be converted at each call. These take a ``c_void_p`` and a number.
_get_letter = _bind(pdfium.FPDFText_GetUnicode, ctypes.c_uint)
_is_generated = _bind(pdfium.FPDFText_IsGenerated, _INT)
_get_text_object = _bind(pdfium.FPDFText_GetTextObject, _ADDRESS)
_get_mark = _bind(pdfium.FPDFPageObj_GetMarkedContentID, _INT, _ADDRESS)
_get_type = _bind(pdfium.FPDFPageObj_GetType, _INT, _ADDRESS)


def read_runs(page: Any) -> Iterator[tuple[int | None, str]]:
    """The page's letters in runs, each with its mark; None for the spacing that pdfium put in."""
    text = page.get_textpage()
    address, places = ctypes.cast(text.raw, _ADDRESS), range(text.count_chars())
    letters = "".join(map(chr, map(_get_letter, repeat(address), places)))
    owners = list(map(_get_text_object, repeat(address), places))
    for space in _SPACING.finditer(letters):
        if _is_generated(address, space.start()):
            owners[space.start()] = _GENERATED
    start = 0
    for owner, run in groupby(owners):
        end = start + len(list(run))
        yield None if owner == _GENERATED else _get_mark(owner), letters[start:end]
        start = end


def list_drawn(page: Any, form: Any = None, depth: int = 1) -> Iterator[Any]:
    """The pictures and paths of a page, or of a ``form`` on it, in the order of drawing."""
    count = pdfium.FPDFFormObj_CountObjects(form) if form else pdfium.FPDFPage_CountObjects(page)
    get = pdfium.FPDFFormObj_GetObject if form else pdfium.FPDFPage_GetObject
    if count < 0:
        raise pypdfium2.PdfiumError("The objects of a page cannot be counted.")
    for one in map(get, repeat(form or page.raw), range(count)):
        kind = _get_type(one)
        if kind in {pdfium.FPDF_PAGEOBJ_IMAGE, pdfium.FPDF_PAGEOBJ_PATH}:
            yield pypdfium2.PdfObject(one, page=page)
        elif kind == pdfium.FPDF_PAGEOBJ_FORM and depth < _DEEPEST:
            yield from list_drawn(page, one, depth + 1)
