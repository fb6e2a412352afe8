"""The restricted document model of a section, its validation, and its plain-text form.

The JSON is ProseMirror's, limited to the node types below. It holds no HTML, link or picture.
"""

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import groupby
from typing import Any

from shared.domain.errors import Invalid

LISTS = ("bullet_list", "ordered_list")
MAX_COLUMNS = 20
MAX_LEVEL = 8
_MAX_DEPTH = 26
_MAX_START = 9999
_FLOW = ("paragraph", *LISTS)
_CHILDREN: dict[str, tuple[str, ...]] = {
    "doc": (*_FLOW, "heading", "table"),
    "paragraph": ("text",),
    "heading": ("text",),
    "bullet_list": ("list_item",),
    "ordered_list": ("list_item",),
    "list_item": _FLOW,
    "table": ("table_row",),
    "table_row": ("table_cell",),
    "table_cell": _FLOW,
    "text": (),
}
_BOLD = re.compile(r"(?<![\w*])\*\*([^\s*](?:[^*]*[^\s*])?)\*\*(?![\w*])")
_ITEM = re.compile(r"( *)(?:[-*\u2022\u00b7]|([1-9]\d?)[.)])[ \t]+(\S[^\t]*)")
_CONTROL = re.compile("[\x00-\x08\x0e-\x1b\x1f\ud800-\udfff\ufffe\uffff]")


@dataclass(frozen=True, slots=True)
class Node:
    """One node. ``text`` and ``bold`` belong to text, ``start`` to a numbered list."""

    type: str
    content: tuple[Node, ...] = ()
    text: str = ""
    bold: bool = False
    start: int = 1

    @property
    def words(self) -> str:
        """All its text, run together."""
        return self.text + "".join(one.words for one in self.content)

    @property
    def is_bold(self) -> bool:
        """Whether all its text is bold, which makes a table's first row its heading."""
        return self.bold or (not self.text.strip() and all(one.is_bold for one in self.content))


Blocks = tuple[Node, ...]


def dump_document(blocks: Sequence[Node]) -> str:
    """The JSON that is stored, and that the editor opens."""
    return json.dumps(_dump(Node("doc", tuple(blocks))), separators=(",", ":"))


def _dump(node: Node) -> dict[str, Any]:
    if node.type == "text":
        return {"type": "text", "text": node.text, "marks": [{"type": "strong"}] * node.bold}
    attrs = {"attrs": {"order": node.start}} if node.type == "ordered_list" else {}
    return {"type": node.type, "content": [_dump(one) for one in node.content], **attrs}


def load_document(untrusted: str) -> Blocks:
    """The blocks of a document's JSON, without empty ones; raises Invalid ``draft-format``."""
    try:
        return _load(json.loads(untrusted), ("doc",), 0).content
    except (ValueError, TypeError, KeyError, AttributeError, RecursionError) as error:
        raise Invalid(
            "draft-format",
            f"Use only subheadings, bold, lists and tables of up to {MAX_COLUMNS} columns",
        ) from error


def _load(untrusted: Any, allowed: tuple[str, ...], depth: int) -> Node:
    kind, marks = untrusted["type"], untrusted.get("marks", [])
    start = untrusted.get("attrs", {}).get("order", 1)
    if kind not in allowed or depth > _MAX_DEPTH or marks not in ([], [{"type": "strong"}]):
        raise ValueError("node")
    if type(start) is not int or not 0 <= start <= _MAX_START:
        raise ValueError("start")
    content = [_load(one, _CHILDREN[kind], depth + 1) for one in untrusted.get("content", ())]
    if kind == "text":
        text = re.sub(r"\s", " ", _CONTROL.sub("", untrusted["text"]))
        return Node(kind, text=text, bold=bool(marks))
    if kind == "table_row" and len(content) > MAX_COLUMNS:
        raise ValueError("columns")
    return Node(kind, tuple(_normalise(kind, content)), start=start)


def _normalise(kind: str, content: list[Node]) -> list[Node]:
    """Join runs of one weight, drop empty blocks and rows, and make tables rectangular."""
    if kind in {"paragraph", "heading"}:
        runs = groupby((one for one in content if one.text), lambda one: one.bold)
        return [Node("text", (), "".join(one.text for one in run), bold) for bold, run in runs]
    content = [one for one in content if kind == "table_row" or one.words.strip()]
    if kind == "table":
        width = max((len(row.content) for row in content), default=0)
        padding = (Node("table_cell", (Node("paragraph"),)),) * width
        return [replace(row, content=(*row.content, *padding)[:width]) for row in content]
    if kind == "list_item" and content and content[0].type in LISTS:
        return [Node("paragraph"), *content]
    return content or [Node("paragraph")] * (kind == "table_cell")


def make_line(text: str, kind: str = "paragraph", *, bold: bool = False) -> Node:
    """A paragraph or subheading of exactly these characters."""
    return Node(kind, (Node("text", text=text, bold=bold),))


def make_paragraphs(text: str) -> Blocks:
    """A paragraph for each line that is not blank, with no character taken as formatting."""
    return tuple(map(make_line, filter(str.strip, text.splitlines())))


def make_table(rows: Iterable[Iterable[Sequence[Node]]]) -> Node:
    """A table from the blocks of each cell of each row."""
    cells = (tuple(Node("table_cell", tuple(cell)) for cell in row) for row in rows)
    return Node("table", tuple(Node("table_row", row) for row in cells))


def append_item(blocks: list[Node], line: Node, level: int, number: int | None) -> None:
    """Add a list item, ``level`` lists deep. A number out of sequence starts a new list."""
    kind, item = LISTS[number is not None], Node("list_item", (line,))
    last = blocks[-1] if blocks else line
    if level > 0 and last.type in LISTS:
        inner = list(last.content[-1].content)
        append_item(inner, line, min(level, MAX_LEVEL) - 1, number)
        blocks[-1] = replace(last, content=(*last.content[:-1], Node("list_item", tuple(inner))))
    elif last.type == kind and number in {None, last.start + len(last.content)}:
        blocks[-1] = replace(last, content=(*last.content, item))
    else:
        blocks.append(Node(kind, (item,), start=1 if number is None else number))


def parse_plain(text: str) -> Blocks:
    """Read ``## ``, ``**bold**``, ``- ``, ``1. `` and tabs; raises Invalid ``draft-format``."""
    blocks: list[Node] = []
    indents: list[int] = []
    for tabbed, group in groupby(text.splitlines(), lambda s: "\t" in s and not _ITEM.fullmatch(s)):
        lines = list(group)
        if tabbed and any("\t" in line.strip() for line in lines):
            blocks.append(make_table([[_parse_line(c)] for c in s.split("\t")] for s in lines))
            continue
        for line in filter(str.strip, lines):
            if item := _ITEM.fullmatch(line):
                indents = [*(one for one in indents if one < len(item[1])), len(item[1])]
                number = int(item[2]) if item[2] else None
                append_item(blocks, _parse_line(item[3]), len(indents) - 1, number)
            else:
                indents = []
                heading = line.startswith("## ")
                blocks.append(make_line(line[3:], "heading") if heading else _parse_line(line))
    return load_document(dump_document(blocks))


def _parse_line(line: str) -> Node:
    pieces = enumerate(_BOLD.split(line.strip()))
    return Node("paragraph", tuple(Node("text", (), text, bool(at % 2)) for at, text in pieces))


def write_plain(blocks: Sequence[Node]) -> str:
    """The plain text that ``parse_plain`` reads; a cell's lines are joined with slashes."""
    return "\n\n".join("\n".join(_write_lines([one])) for one in blocks)


def _write_lines(blocks: Sequence[Node]) -> Iterator[str]:
    for node in blocks:
        if node.type == "table":
            for row in node.content:  # a dash keeps an empty corner cell from being trimmed
                first, *rest = (" / ".join(_write_lines(cell.content)) for cell in row.content)
                yield "\t".join([first or "\u2013" * (row is node.content[0]), *rest])
        elif node.type in LISTS:
            for number, item in enumerate(node.content, node.start):
                first, *rest = _write_lines(item.content)
                yield f"{number}. {first}" if node.type == "ordered_list" else f"- {first}"
                yield from (f"  {line}" for line in rest)
        elif node.type == "heading":
            yield f"## {node.words}"
        else:
            yield "".join(
                re.sub(r"\S(?:.*\S)?", r"**\g<0>**", one.text) if one.bold else one.text
                for one in node.content
            )
