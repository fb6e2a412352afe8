"""A group that is repeated possessively is atomic: ``(?>ab)*+``, never ``(?:ab)*+``.

Both mean the same. But before 3.11.5, so in Debian 12, Python keeps what a repetition of the
second had read before it failed, and the match ends too late.
"""

from __future__ import annotations

import ast
import re

import pytest

from tests.builders.project import CODE

_TOKEN = re.compile(
    r"\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|(?P<opens>\((?:\?>|\?P=)?)"
    r"|(?P<closes>\))(?P<possessive>(?:[*+?]|\{[\d,]*\})\+)?"
)
_NO_PATTERN = "()*+,"
"""A run of the ASCII table."""


def join_text(node: ast.AST) -> str:
    """A string expression's text, with ``x`` for each part that is computed."""
    if isinstance(node, ast.JoinedStr):
        return "".join(map(join_text, node.values))
    if isinstance(node, ast.BinOp):
        return join_text(node.left) + join_text(node.right)
    value = node.value if isinstance(node, ast.Constant) else None
    if isinstance(value, bytes):
        return value.decode("latin-1")
    return value if isinstance(value, str) else "x"


def find_unsafe_lines(source: str) -> set[int]:
    """The lines on which a string repeats a group possessively that is not atomic."""
    lines = set()
    for node in ast.walk(ast.parse(source)):
        opened = []
        for token in _TOKEN.finditer(join_text(node).replace(_NO_PATTERN, "")):
            if token["opens"]:
                opened.append(token["opens"])
            elif token["closes"] and opened and opened.pop() == "(" and token["possessive"]:
                lines.add(node.lineno)
    return lines


def test_every_possessive_group_is_atomic():
    """In all of the source."""
    sources = {one: one.read_text(encoding="utf-8") for one in CODE}
    suspect = {one: text for one, text in sources.items() if re.search(r"[*+?}]\+", text)}
    assert suspect
    assert not [f"{one}:{n}" for one, text in suspect.items() for n in find_unsafe_lines(text)]


@pytest.mark.parametrize(
    ("source", "unsafe"),
    [
        ('r"(?:ab?c)*+"', True),
        ('rf"({PIECE}[)]){{1,12}}+"', True),
        ('rb"(?:" + LETTER + rb"){5,}+"', True),
        ('r"(?>ab?c)*+"', False),
        (r'r"(?:ab)*\)*+[a-z]++"', False),
    ],
)
def test_the_check_can_find(source, unsafe):
    """However the pattern is put together."""
    assert bool(find_unsafe_lines(source)) is unsafe
