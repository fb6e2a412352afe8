"""Signs in a PDF that are not what is stored: letters of a font of signs, and powers of ten."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import lru_cache

from services.redaction.readers.base.lines import RawWord
from shared.office.superscripts import levelled, raised
from shared.office.symbol_fonts import in_font, signs_of

_PRIVATE = 0xF000
POWER_RISE = 0.2
"""Of the height of a line: a figure so far above a ten is its power, even if it is not small."""
_ENDS_IN_POWER = re.compile(r"10\^\D?\d+\Z")
_SMALL, _RAISED, _TOUCHING = 0.8, 0.1, 0.2  # of the height of a line
_OF_WINGDINGS = frozenset(b"JLlnoqruvx\xa1\xa7\xa8\xd8") | frozenset(range(0xDF, 0x100))
"""Codes of both fonts that are far more often a bullet, a box or an arrow than mathematics."""
_ITS_OWN = frozenset(b"\xa2\xa4\xa5\xa7\xa8\xa9\xab\xac\xae\xb0\xb1\xb4\xb6\xbb\xbf\xd7\xf7")
"""Signs of Latin-1 that OpenSymbol has itself. It has no Latin letters."""


@lru_cache(maxsize=1024)
def signs_in_pdf(font: str) -> dict[int, str]:
    """The signs by the letters stored for them; a word of them is still to be ``settled``.

    LibreOffice draws Symbol and Wingdings with OpenSymbol, and stores the codes that were typed.
    """
    signs = signs_of(font)
    if "opensymbol" not in font.casefold():
        is_symbol = in_font("m", font) == in_font("m", "Symbol")
        return {code: in_font(chr(code), font) for code in signs} if is_symbol else signs
    symbol, wingdings = signs_in_pdf("Symbol"), signs_of("Wingdings")
    both = {}
    for code in range(0x21, 0x100):
        first, second = (wingdings, symbol) if code in _OF_WINGDINGS else (symbol, wingdings)
        if sign := first.get(_PRIVATE + code) or second.get(_PRIVATE + code):
            both[_PRIVATE + code] = sign
            letter = chr(code).isalpha() and code not in _OF_WINGDINGS  # else it is as typed
            if letter if chr(code).isascii() else code not in _ITS_OWN:
                both[code] = sign
    return both


def is_typed_word(letters: str, signs: Iterable[Mapping[int, str]]) -> bool:
    """Whether letters, given with the signs of each, are a word in Symbol: it stays as typed."""
    micro = in_font("m", "Symbol")
    is_word = letters.isascii() and sum(map(str.isalpha, letters)) > 1
    return is_word and all(one.get(ord("m")) == micro for one in signs)


def with_powers(words: list[RawWord]) -> list[RawWord]:
    """The words with each ten and the small figure raised behind it as one: "10^9"."""
    found: list[RawWord] = []
    for word in words:
        ten = found[-1] if found else word
        if ten.text.endswith("10") and _is_raised(word, ten):
            power = levelled(ten.text + raised(word.text))
            if "^" in power:
                found[-1] = replace(ten, text=power, x1=word.x1, items=ten.items | word.items)
                found[-1].y0 = min(ten.y0, word.y0)
                continue
        elif _ENDS_IN_POWER.search(ten.text) and found and _goes_on(ten, word):
            found[-1] = replace(
                ten, text=ten.text + word.text, x1=word.x1, items=ten.items | word.items
            )
            continue
        found.append(word)
    return found


def _is_raised(word: RawWord, before: RawWord) -> bool:
    high = before.y1 - before.y0
    small = word.y1 - word.y0 < _SMALL * high
    above = before.y0 < word.y1 < before.y1 - _RAISED * high
    is_clearly_above = before.y0 < word.y1 < before.y1 - POWER_RISE * high
    is_touching = abs(word.x0 - before.x1) < _TOUCHING * high
    return is_touching and ((small and above) or is_clearly_above)


def _goes_on(power: RawWord, word: RawWord) -> bool:
    """Whether a sign such as that of "/L" follows a power without a space."""
    high = power.y1 - power.y0
    is_touching = max(abs(word.x0 - power.x1), abs(word.y1 - power.y1)) < _RAISED * high
    return is_touching and not word.text[0].isalnum()
