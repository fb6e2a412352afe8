"""Colours as files write them, their everyday names, and whether two can be told apart."""

import re
from colorsys import hls_to_rgb, rgb_to_hls
from functools import lru_cache

Colour = tuple[int, int, int]
BLACK: Colour = (0, 0, 0)
WHITE: Colour = (255, 255, 255)

_HEX = re.compile(r"(?:[0-9a-f]{2})?([0-9a-f]{6})")
_RGB = re.compile(r"rgba?\(\s*(\d{1,3})[\s,]+(\d{1,3})[\s,]+(\d{1,3})(?:[\s,/]+(\d?\.?\d+))?\s*\)")
_PAPER = 250  # of 255
_OFFICE = {"windowtext": "black", "window": "white", "darkyellow": "olive"}
HUES = (
    (16, "red"), (47, "amber"), (70, "yellow"), (170, "green"), (255, "blue"), (295, "purple"),
    (340, "pink"), (361, "red"),
)  # fmt: skip
_NEARLY_BLACK, _NEARLY_WHITE, _PALE, _ALIKE, _GREY, _DARK = 64, 238, 170, 32, 16, 105  # of 255


@lru_cache(maxsize=1024)
def parse_colour(written: str) -> Colour | None:
    """A colour of CSS or Office; None for "auto", a transparent one and what is no colour."""
    from PIL.ImageColor import getrgb  # noqa: PLC0415 - slow to load, and plain text needs none

    text = written.strip().casefold()
    if found := _RGB.fullmatch(text):
        values = [*map(int, found.groups()[:3]), round(255 * min(float(found[4] or 1), 1))]
    else:
        found = _HEX.fullmatch(text)
        try:
            values = [*getrgb(f"#{found[1]}" if found else _OFFICE.get(text, text)), 255]
        except ValueError:
            return None
    red, green, blue, alpha = (min(value, 255) for value in values[:4])
    return mix_colours(WHITE, (red, green, blue), alpha / 255) if alpha else None


def write_colour(colour: Colour) -> str:
    """Six hexadecimal digits."""
    return bytes(colour).hex()


def write_fill(colour: Colour | None) -> str:
    """The same; empty for no colour, and for one that is the paper's."""
    return "" if colour is None or min(colour) >= _PAPER else write_colour(colour)


def mix_colours(under: Colour, over: Colour, share: float) -> Colour:
    """What is seen where one colour covers a share, from 0 to 1, of another."""
    red, green, blue = (round(a + (b - a) * share) for a, b in zip(under, over, strict=True))
    return red, green, blue


def change_lightness(colour: Colour, factor: float, offset: float = 0.0) -> Colour:
    """A lighter or darker version, as Office makes them of a theme's colours."""
    hue, light, saturation = rgb_to_hls(*(value / 255 for value in colour))
    changed = hls_to_rgb(hue, min(max(light * factor + offset, 0), 1), saturation)
    red, green, blue = (round(value * 255) for value in changed)
    return red, green, blue


def is_black(colour: Colour | None) -> bool:
    """Whether black text cannot be read on it."""
    return colour is not None and max(colour) <= _NEARLY_BLACK


def is_white(colour: Colour) -> bool:
    """Whether it passes for the paper."""
    return min(colour) >= _NEARLY_WHITE


def is_pale(colour: Colour) -> bool:
    """Whether it is a light tint."""
    return min(colour) >= _PALE


def is_unreadable(ink: Colour, ground: Colour) -> bool:
    """Whether text is in about the colour of its ground, or dark on black, as a link may be."""
    brightness = 0.3 * ink[0] + 0.59 * ink[1] + 0.11 * ink[2]
    return are_alike(ink, ground) or (is_black(ground) and brightness < _DARK)


def are_alike(one: Colour, other: Colour) -> bool:
    """Whether two colours are hard to tell apart."""
    return all(abs(a - b) <= _ALIKE for a, b in zip(one, other, strict=True))


@lru_cache(maxsize=1024)
def name_colour(colour: Colour) -> str:
    """One of eight everyday names; black and white count as grey."""
    if max(colour) - min(colour) <= _GREY or is_black(colour):
        return "grey"
    hue = 360 * rgb_to_hls(*(value / 255 for value in colour))[0]
    return next(name for below, name in HUES if hue < below)


def is_signal(colour: Colour) -> bool:
    """Whether it is a colour of traffic lights and marker pens, which is seldom mere design."""
    return name_colour(colour) in {"red", "amber", "yellow", "green", "pink"}
