"""Numbers that Word gives to paragraphs by itself, such as "12.", "(a)" or "3.1".

They are nowhere in the text, but the text refers to them, as judgments do to their paragraphs.
"""

import re
from dataclasses import dataclass, field
from xml.etree.ElementTree import Element

from shared.office.xml_tree import WORD, value_of

_PLACE = re.compile(r"%([1-9])")
_ROMAN = (
    (1000, "m"), (900, "cm"), (500, "d"), (400, "cd"), (100, "c"), (90, "xc"), (50, "l"),
    (40, "xl"), (10, "x"), (9, "ix"), (5, "v"), (4, "iv"), (1, "i"),
)  # fmt: skip
_MOST_LETTERS, _HIGHEST = 10, 10_000


@dataclass(frozen=True, slots=True)
class _Level:
    """How one depth of a list is counted; ``style`` is the paragraph style that belongs to it."""

    start: int
    kind: str
    text: str
    style: str


@dataclass(slots=True)
class _List:
    """One way of counting, which several lists may share, and how far it has come."""

    levels: dict[int, _Level]
    counts: dict[int, int] = field(default_factory=dict)


class Numbers:
    """Counts the paragraphs of one document's lists in the order they are asked for."""

    def __init__(self, numbering: Element | None) -> None:
        self._lists: dict[str, _List] = {}
        self._anew: dict[str, dict[int, int]] = {}
        if numbering is None:
            return
        shared = {
            one.get(f"{WORD}abstractNumId", ""): _List(_levels(one))
            for one in numbering.iter(f"{WORD}abstractNum")
        }
        for one in numbering.iter(f"{WORD}num"):
            known = shared.get(value_of(one, "abstractNumId"))
            if known is not None:
                name = one.get(f"{WORD}numId", "")
                self._lists[name] = known
                self._anew[name] = _overrides(one)

    def following(self, name: str, depth: int | None, style: str) -> str:
        """The number of the list's next paragraph at a depth from 0; empty for a bullet.

        Without a depth it is the one that the list keeps for the paragraph's style.
        """
        known = self._lists.get(name)
        if known is None:
            return ""
        if depth is None:
            depth = next((at for at, level in known.levels.items() if level.style == style), 0)
        if depth not in known.levels:
            return ""
        known.counts |= {at: start - 1 for at, start in self._anew.pop(name, {}).items()}
        levels, counts = known.levels, known.counts
        counts[depth] = counts.get(depth, levels[depth].start - 1) + 1
        for deeper in [at for at in counts if at > depth]:
            del counts[deeper]

        def shown(place: re.Match[str]) -> str:
            at = int(place[1]) - 1
            level = levels.get(at)
            return "" if level is None else written(counts.get(at, level.start), level.kind)

        bullet = levels[depth].kind in {"bullet", "none"}
        return "" if bullet else _PLACE.sub(shown, levels[depth].text).strip()


def _levels(abstract: Element) -> dict[int, _Level]:
    return {
        _number(one.get(f"{WORD}ilvl", ""), 0): _Level(
            start=_number(value_of(one, "start"), 1),
            kind=value_of(one, "numFmt"),
            text=value_of(one, "lvlText"),
            style=value_of(one, "pStyle"),
        )
        for one in abstract.iter(f"{WORD}lvl")
    }


def _overrides(one: Element) -> dict[int, int]:
    """Depths that a list counts from a start of its own."""
    return {
        _number(level.get(f"{WORD}ilvl", ""), 0): _number(value_of(level, "startOverride"), 1)
        for level in one.iter(f"{WORD}lvlOverride")
        if level.find(f"{WORD}startOverride") is not None
    }


def _number(text: str, otherwise: int) -> int:
    return min(int(text), _HIGHEST) if text.isdecimal() else otherwise


def written(number: int, kind: str) -> str:
    """A number as letters or Roman figures where its kind says so."""
    low = kind.casefold()
    if low.endswith("letter") and 0 < number <= _MOST_LETTERS * 26:
        text = chr(ord("a") + (number - 1) % 26) * ((number - 1) // 26 + 1)
    elif low.endswith("roman") and number > 0:
        text = ""
        for worth, letters in _ROMAN:
            count, number = divmod(number, worth)
            text += letters * count
    else:
        return f"{number:02}" if kind == "decimalZero" else str(number)
    return text.upper() if kind.startswith("upper") else text
