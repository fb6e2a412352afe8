"""Whether a floating shape surely lies beside a short paragraph. In any doubt it does not."""

from functools import cached_property
from xml.etree.ElementTree import Element

from services.redaction.readers.office.drawings import EMU, find_child, parse_measure
from services.redaction.readers.office.word.layout import WordLayout
from shared.office.xml_tree import WORD

_MOVES = frozenset(
    WORD + one
    for one in "tab ptab numPr bidi framePr rStyle sym w caps fitText pict object".split()
)
_SMALL, _CAPITAL = 0.62, 0.9  # of the type's size: wider than the mean of a wide typeface
_TWIPS = 20
_SHARES = {"center": 0.5, "right": 1.0}  # of the free room, on the left


class Extents:
    """Measures across a main text that has one column and one width, from its left margin."""

    def __init__(self, root: Element, layout: WordLayout) -> None:
        self._root, self._layout = root, layout

    @cached_property
    def _page(self) -> tuple[float, float]:
        """The left margin and the width of the text; no width if there are several."""
        found = set()
        for one in self._root.iter(f"{WORD}sectPr"):
            left, right, wide, columns = (
                parse_measure(find_child(one, WORD + tag).get(WORD + name))
                for tag, name in (
                    ("pgMar", "left"),
                    ("pgMar", "right"),
                    ("pgSz", "w"),
                    ("cols", "num"),
                )
            )
            found.add((left / _TWIPS, (wide - left - right) / _TWIPS * (columns <= 1)))
        return found.pop() if len(found) == 1 else (0, 0)

    def is_beside(self, holder: Element, paragraph: Element) -> bool:
        """Whether a drawing and a paragraph, both outside tables, share no width."""
        shape, words = self._measure_shape(holder), self._measure_words(paragraph)
        return bool(shape and words and (shape[1] <= words[0] or words[1] <= shape[0]))

    def _measure_shape(self, holder: Element) -> tuple[float, float] | None:
        across = find_child(holder, "*/{*}positionH")
        origin, offset = across.get("relativeFrom"), across.findtext("{*}posOffset")
        wide = parse_measure(find_child(holder, "*/{*}extent").get("cx")) / EMU
        if any(one.get("rot", "0") != "0" for one in holder.iterfind(".//{*}xfrm")):
            return None
        if offset is not None and origin in {"column", "margin", "page"}:
            left = parse_measure(offset) / EMU - self._page[0] * (origin == "page")
        elif origin in {"column", "margin"}:
            left = (self._page[1] - wide) * _SHARES.get(across.findtext("{*}align", ""), 0)
        else:
            return None
        return left, left + wide

    def _measure_words(self, paragraph: Element) -> tuple[float, float] | None:
        inside = list(paragraph.iter())
        spare = {one for old in paragraph.iterfind(".//{*}Fallback") for one in old.iter()}
        moved = (one.tag in _MOVES or one.tag.endswith("}inline") for one in set(inside) - spare)
        spaced = (f".//{WORD}rPr/{WORD}spacing", f"*/{WORD}ind")
        if any(moved) or any(paragraph.find(path) is not None for path in spaced):
            return None
        style = self._layout.read_paragraph(paragraph, has_gaps=True)
        sizes = (parse_measure(one.get(f"{WORD}val")) for one in paragraph.iter(f"{WORD}sz"))
        text = "".join(one.text or "" for one in paragraph.iter(f"{WORD}t"))
        wide = sum(_SMALL if one.isascii() and not one.isupper() else _CAPITAL for one in text)
        wide = wide * max([style.size, *sizes]) / 2 + style.indent
        left = (self._page[1] - wide) * _SHARES.get(style.align, 0)
        return (left, left + wide) if style.size and wide < self._page[1] else None
