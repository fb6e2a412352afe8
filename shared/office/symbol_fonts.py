"""What letters show that are stored as others: "\u00fe" in Wingdings is a box with a tick.

All of Symbol, where "m" is the micro sign; of the other fonts the signs that forms, lists and notes
are made of; and joined letters of Calibri, which word processors draw and say nothing of: what
extractors give for "tt" is the number of the glyph. Fonts are known by their names, as documents
write them ("Wingdings 2", "ABCDEE+Wingdings-Regular").

Words in such a font stay words: in Greek letters a name could be read, and would not be found.
"""

import re
from functools import lru_cache

TICKED, UNTICKED = "\u2612", "\u2610"
"""A box of a form, answered and not."""


def _from(rows: dict[int, str]) -> dict[int, str]:
    """Signs by their codes, from rows that begin at a code; a space is a code without one."""
    codes = (one for first, row in rows.items() for one in enumerate(row, first))
    return {code: sign for code, sign in codes if sign != " "}


# ruff: noqa: RUF001 - the tables are of signs that look like others
_SYMBOL = _from({
    0x20: " !∀#∃%&∋()*+,-./0123456789:;<=>?",
    0x40: "≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_",
    0x60: "‾αβχδεφγηιϕκλµνοπθρστυϖωξψζ{|}~",
    0xA0: " ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…|—↵",
    0xC0: "ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏✓⋅¬∧∨⇔⇐⇑⇒⇓",  # the root sign is written for a tick
    0xE0: "◊⟨®©™∑", 0xF1: "⟩∫",
})  # fmt: skip
_WINGDINGS = _from({
    0x22: "✂", 0x28: "☎✆✉✉", 0x45: "☜☞", 0x4A: "☺ ☹", 0x6C: "●❍■☐☐❑❒♦♦◆❖◆☒",
    0x81: "①②③④⑤⑥⑦⑧⑨⑩ ❶❷❸❹❺❻❼❽❾❿", 0x9E: "·• ○○○◉◎ ▪☐  ★", 0xD8: "➢",
    0xDF: "←→↑↓↖↗↙↘←➔↑↓↖↗↙↘⇦⇨⇧⇩⇔⇕", 0xFB: "✗✓☒☑",
})  # fmt: skip
_SIGN_FONTS = (
    ("wingdings2", _from({0x4F: "✗✓☒☑☒☒", 0x97: "●●○", 0xA2: "■☐"})),
    ("wingdings3", _from({0x21: "←→↑↓", 0x66: "←→↑↓↖↗↙↘↔↕▲▼△▽◀▶◁▷", 0x7D: "▶"})),
    ("wingdings", _WINGDINGS),
    ("webdings", _from({0x33: "◀▶▲▼", 0x61: "✓ ☐   ■", 0x6E: "●   ✗"})),
    ("marlett", _from({0x61: "✓✓", 0x72: "✗"})),
    ("(?:itc)?zapfdingbats|monotypesorts",
     _from({0x33: "✓✔✕✖✗✘", 0x48: "★", 0x6C: "●❍■❏❐❑❒▲▼◆❖", 0xD4: "➔→↔↕"})),
)  # fmt: skip
_IS_SYMBOL = re.compile(r"symbol(?!a|s|neu)|standardsym")
_IS_CALIBRI = re.compile(r"calibri(?!light)")
JOINED = {0x14C: "ft", 0x19E: "tf", 0x19F: "ti", 0x1A9: "tt", 0x1AB: "tti"}
"""Calibri's ligatures, by the numbers of their glyphs."""
_PRIVATE = 0xF000
_UNSETTLED = 0xF0000  # plus its code: a letter of Symbol, until its neighbours are known
_NOT_NAME = re.compile(r"[^A-Za-z0-9]")
_CODES = range(0x21, 0x100)
_LETTERS = [code for code in range(0x80) if chr(code).isalpha() or chr(code) in "'@"]
_TO_UNSETTLED = {base + code: chr(_UNSETTLED + code) for code in _LETTERS for base in (0, _PRIVATE)}
_LATIN = {_UNSETTLED + code: chr(code) for code in _LETTERS}
_GREEK = {_UNSETTLED + code: _SYMBOL[code] for code in _LETTERS}
_LETTER = "[\U000f0027-\U000f007a]"
_STRETCH = re.compile(rf"{_LETTER}(?:[^A-Za-z]*{_LETTER})?")
_WORD = re.compile(f"{_LETTER}{{2}}")


def _plain(font: str) -> str:
    return _NOT_NAME.sub("", font.rpartition("+")[2]).casefold()


@lru_cache(maxsize=1024)
def signs_of(font: str) -> dict[int, str]:
    """What letters of a font show, for ``str.translate``; empty where they show themselves."""
    name = _plain(font)
    if name.startswith("opensymbol"):  # stands in for Symbol and Wingdings, and has letters too
        both = {**_WINGDINGS, 0xB7: "\u2022"}
        return {_PRIVATE + code: sign for code, sign in both.items()}
    if _IS_CALIBRI.match(name):
        return JOINED
    if _IS_SYMBOL.match(name):
        # A sign that the font has elsewhere, as the micro sign, was already given its meaning.
        own = {code: sign for code, sign in _SYMBOL.items() if chr(code) not in _SYMBOL.values()}
        return own | {_PRIVATE + code: sign for code, sign in {0x20: " ", **_SYMBOL}.items()}
    signs = next((signs for start, signs in _SIGN_FONTS if re.match(start, name)), {})
    typed = {ord(bytes([code]).decode("cp1252", "ignore") or chr(code)): code for code in signs}
    typed = {stored: code for stored, code in typed.items() if chr(stored).isalpha()}
    codes = typed | {base + code: code for code in signs for base in (0, _PRIVATE)}
    return {stored: signs[code] for stored, code in codes.items()}


def list_sign_fonts() -> list[tuple[str, dict[int, str]]]:
    """How each font's name begins, in small letters and digits, with its signs; Symbol is first."""
    names = (pattern for pattern, _ in _SIGN_FONTS)
    others = [(pattern, signs_of(pattern.rpartition("|")[2])) for pattern in names]
    return [(_IS_SYMBOL.pattern, signs_of("symbol")), *others]


def as_shown(text: str, font: str) -> str:
    """What a stretch of text in one font shows; words stay words.

    A lone sign that no table has becomes a private character, of which an edition says that it is
    not shown.
    """
    return settled(in_font(text, font))


def in_font(text: str, font: str) -> str:
    """The same for a piece of a paragraph, until ``settled`` is given the whole of it."""
    signs = signs_of(font)
    if not signs or signs is JOINED:
        return text
    if _IS_SYMBOL.match(_plain(font)):
        return text.translate(signs | _TO_UNSETTLED)
    shown = text.translate(signs)
    sign = text.strip()
    if shown == text and len(sign) == 1 and ord(sign) in _CODES and sign.isalpha():
        has_letters = _plain(font).startswith("opensymbol")
        return text if has_letters else text.replace(sign, chr(_PRIVATE + ord(sign)))
    return text if any(map(str.isalpha, shown)) else shown


def settled(text: str) -> str:
    """A paragraph with lone letters of Symbol in Greek, and words in that font as typed."""
    if text.isascii():
        return text
    return _STRETCH.sub(lambda m: m[0].translate(_LATIN if _WORD.search(m[0]) else _GREEK), text)
