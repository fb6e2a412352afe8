"""The one door to the typesetting library: its own fonts, no clock, and nothing kept afterwards."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import cache
from typing import Any, cast

import typst

from shared.domain.errors import Invalid
from shared.heap import give_back

# The library remembers what its last ten runs worked out, with the texts in it and about a
# megabyte a page. Empty runs make it forget.
_REMEMBERED = 11
_LONG = 50_000  # characters that are worth the time to hand memory back


def typeset_pdf(template: bytes, content: str, standards: Sequence[str]) -> bytes:
    """The file that a template makes of its content, which arrives as JSON.

    Guarantees that the library does not keep the text in memory, whether it succeeds or not.

    Raises:
        Invalid: ``text-not-typesettable`` when the typesetter refuses.
    """
    how: dict[str, Any] = {"format": "pdf", "pdf_standards": list(standards), "timestamp": 0}
    try:
        with _refusing():
            return cast("bytes", _compiler(template, content).compile(template, **how))
    finally:
        forget()
        if len(content) >= _LONG:
            give_back()


def typeset_picture(template: bytes, content: str, dpi: float) -> tuple[bytes, Any]:
    """The one page of a template as a PNG file, and its one ``metadata``.

    Raises like ``typeset_pdf``. Small runs in a row: whoever makes them calls ``forget`` after the
    last one.
    """
    with _refusing():
        compiler = _compiler(template, content)
        said = compiler.query("metadata", field="value", one=True)
        made = compiler.compile(template, format="png", ppi=dpi, timestamp=0)
    return cast("bytes", made), json.loads(said)


def _compiler(template: bytes, content: str) -> typst.Compiler:
    return typst.Compiler(
        template,
        font_paths=bundled_fonts(),
        ignore_system_fonts=True,
        sys_inputs={"content": content},
    )


@contextmanager
def _refusing() -> Iterator[None]:
    try:
        yield
    except RuntimeError:  # of a query; ``TypstError`` is one too
        # The typesetter's message quotes the text: it must not travel with the error.
        raise Invalid("text-not-typesettable", "The text could not be typeset.") from None


@cache
def bundled_fonts() -> typst.Fonts:
    """The fonts inside the typesetting library and no others, whatever the machine has."""
    return typst.Fonts(include_system_fonts=False)


def forget() -> None:
    """Make the library forget the texts of its last runs."""
    nothing = typst.Compiler(b"", font_paths=bundled_fonts(), ignore_system_fonts=True)
    for _ in range(_REMEMBERED):
        nothing.compile(b"", format="svg")  # an eighth of the work of an empty PDF
