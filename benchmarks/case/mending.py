"""What the officer changes in a document that comes back, by what the API shows."""

import re
from collections.abc import Iterator, Mapping
from difflib import SequenceMatcher
from typing import Any

from services.commands.demo.stories.client import Player

_WORD = re.compile(r"\w+")
_PAGE = re.compile(r" page (\d+)$")

Change = dict[str, Any]


def name_place(document: str) -> str:
    """The path of a document in the API."""
    return f"/redaction/api/v1/documents/{document}"


def select_like_copy(officer: Player, clash: Mapping[str, Any]) -> Iterator[Change]:
    """Take out the words that stand where a near copy has words of this category taken out."""
    hidden, shown = clash["hidden"], clash["open"]
    words, marks = _read_file(officer, hidden, hidden["page"])
    others, done = _read_file(officer, shown, 0)
    taken = [(one["start"], one["end"]) for one in marks if one["category"] == clash["category"]]
    texts = ([word for word, _, _ in some] for some in (words, others))
    for kind, at, end, first, last in SequenceMatcher(None, *texts, autojunk=False).get_opcodes():
        alike = kind == "equal" or (kind == "replace" and last - first <= 2 * (end - at))
        for index in range(at, end) if alike else ():
            _, start, stop = words[index]
            if any(begins < stop and start < ends for begins, ends in taken):
                there = others[first + index - at :][:1] if kind == "equal" else others[first:last]
                for _, start, stop in there:
                    if not any(one["start"] <= start and stop <= one["end"] for one in done):
                        done.append({"start": start, "end": stop})
                        yield {"op": "select", "item": shown["item"], **done[-1]}


def cover_stopped_pages(officer: Player, document: str) -> Iterator[Change]:
    """Cover each page on which the verifier found something."""
    pages = {
        (edition["item"], int(found[1]))
        for edition in officer.api("GET", name_place(document))["editions"]
        for found in filter(None, map(_PAGE.search, edition["places"]))
    }
    return ({"op": "cover", "item": item, "page": page} for item, page in sorted(pages))


def _read_file(
    officer: Player, place: Mapping[str, Any], only: int
) -> tuple[list[tuple[str, int, int]], list[Any]]:
    """The words of a file, or ``only`` of one page, with their ranges; and what is taken out."""
    path = name_place(place["document"])
    shown = officer.api("GET", f"{path}/workbench")
    (item,) = (one for one in shown["items"] if one["id"] == place["item"])
    words = []
    for number in [only] if only else [page["number"] for page in item["pages"]]:
        page = officer.api("GET", f"{path}/items/{item['id']}/pages/{number}")
        at = page["start"]
        words += [
            (one[0], at + one.start(), at + one.end()) for one in _WORD.finditer(page["text"])
        ]
    taken = (one for one in shown["marks"] if one["state"] == "accepted")
    return words, [one for one in taken if one["item"] == item["id"]]
