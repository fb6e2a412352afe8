"""The styles of a Word file, and the properties that they and its paragraphs and runs set."""

import re
from collections.abc import Iterable
from xml.etree.ElementTree import Element

from shared.office.xml_tree import WORD, value_of

_HEADING = re.compile(r"(?:heading|überschrift|titre)\s*(\d)\Z", re.IGNORECASE)
_LIST = re.compile(r"list\s?(?:bullet|number|paragraph|continue|\d?\Z)", re.IGNORECASE)
_OFF = frozenset(("0", "false", "off", "none", "nil"))
_STRIKES = frozenset(f"{WORD}{name}" for name in ("strike", "dstrike"))
_DEEPEST_STYLE = 20
_DEFAULT_SIZE = 20  # half points


class Styles:
    """What a paragraph's or run's style says about it: heading depth, list, hidden, struck."""

    def __init__(self, styles: Element | None) -> None:
        self._levels: dict[str, int] = {}
        self._styles: dict[str, Element] = {}
        self._lists: dict[str, int] = {}
        self._numbered: dict[str, Element] = {}
        self._struck: dict[str, bool] = {}
        self._bases: dict[str, str] = {}
        self._settings: dict[tuple[str, str], Element | None] = {}
        self.usual = [] if styles is None else _find_usual(styles)
        """What holds for text where no other style speaks, strongest first."""
        self.usual_size = read_size(find_first(self.usual, "rPr", "sz")) or _DEFAULT_SIZE
        for style in () if styles is None else styles.iter(f"{WORD}style"):
            key = style.get(f"{WORD}styleId", "")
            name = value_of(style, "name")
            if match := _HEADING.match(name):
                self._levels[key] = int(match[1])
            elif name.casefold() == "title":
                self._levels[key] = 1
            self._styles[key] = style
            self._bases[key] = value_of(style, "basedOn")
            if (strikes := find_strike(style.find(f"{WORD}rPr"))) is not None:
                self._struck[key] = strikes
            if (numbering := style.find(f"{WORD}pPr/{WORD}numPr")) is not None:
                self._numbered[key] = numbering
            if (depth := find_list_depth(style.find(f"{WORD}pPr"))) or _LIST.match(name):
                self._lists[key] = max(depth, _depth_in(name))

    def level(self, style: str) -> int:
        """Heading depth from 1, or 0."""
        match = re.match(r"Heading(\d)\Z", style)
        return self._levels.get(style, int(match[1]) if match else 0)

    def list_depth(self, style: str) -> int:
        """Depth of the list a paragraph in this style belongs to, from 1, or 0."""
        own = _depth_in(style) if _LIST.match(style) else 0
        return self._lists.get(style, own)

    def numbering(self, style: str) -> Element | None:
        """The list that paragraphs in this style are counted in, where they name none."""
        return self._numbered.get(style)

    def hides(self, style: str) -> bool:
        """Whether text in this style, or in the one it is based on, is hidden."""
        return is_on(self.setting(style, "vanish"))

    def raises(self, style: str) -> bool:
        """Whether text in this style is superscript."""
        setting = self.setting(style, "vertAlign")
        return setting is not None and setting.get(f"{WORD}val") == "superscript"

    def setting(self, style: str, name: str, of: str = "rPr") -> Element | None:
        """A property of text, or ``of`` something else, in this style or one it is based on."""
        if (style, of + name) not in self._settings:
            self._settings[style, of + name] = find_first(self.list_bases(style), of, name)
        return self._settings[style, of + name]

    def list_bases(self, style: str) -> list[Element]:
        """A style, the one it is based on, and so on."""
        found: list[Element] = []
        while style in self._styles and len(found) < _DEEPEST_STYLE:
            found.append(self._styles[style])
            style = self._bases[style]
        return found

    def strikes(self, style: str) -> bool:
        """Whether text in this style, or in the one it is based on, is crossed out."""
        for _ in range(_DEEPEST_STYLE if self._struck else 0):
            if style in self._struck:
                return self._struck[style]
            style = self._bases.get(style, "")
        return False


def find_first(holders: Iterable[Element], group: str, name: str) -> Element | None:
    """A property, in a group such as "rPr", of the first of these elements that has it."""
    for holder in holders:
        properties = holder.find(WORD + group)
        if properties is not None and (found := properties.find(WORD + name)) is not None:
            return found
    return None


def _find_usual(styles: Element) -> list[Element]:
    default = styles.findall(f"{WORD}style[@{WORD}type='paragraph'][@{WORD}default='1']")
    return [*default, *styles.findall(f"{WORD}docDefaults/{WORD}rPrDefault")]


def read_size(size: Element | None) -> int:
    """The size of letters in half points, or 0."""
    written = "" if size is None else size.get(f"{WORD}val", "")[:3]
    return int(written) if written.isdecimal() else 0


def is_on(flag: Element | None) -> bool:
    """Whether a property is there, and not switched off."""
    return flag is not None and flag.get(f"{WORD}val", "1").casefold() not in _OFF


def find_strike(properties: Element | None) -> bool | None:
    """Whether a run's properties put one line or two through it; None where they do not say."""
    flags = [flag for flag in (() if properties is None else properties) if flag.tag in _STRIKES]
    return any(map(is_on, flags)) if flags else None


def find_list_depth(properties: Element | None) -> int:
    """Depth of the list that properties put a paragraph in, from 1, or 0."""
    numbering = None if properties is None else properties.find(f"{WORD}numPr")
    if numbering is None or value_of(numbering, "numId") == "0":
        return 0
    depth = value_of(numbering, "ilvl")
    return min(int(depth), 8) + 1 if depth.isdecimal() else 1


def _depth_in(name: str) -> int:
    """The depth a list style's name ends in ("List Bullet 2"), or 1."""
    return int(name[-1]) if name[-1:] in set("23456789") else 1
