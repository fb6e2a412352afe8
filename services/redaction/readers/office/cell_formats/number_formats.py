"""Excel's number formats: what a cell shows of the number it stores.

Two things are written otherwise than Excel does, so that detectors know them. A date that shows its
day and month is always dd/mm/yyyy. A whole number of five digits or more that has no unit may be
somebody's number, and gets no commas, decimals or exponent.
"""

import operator
import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from decimal import ROUND_HALF_UP, Context, Decimal
from fractions import Fraction
from functools import lru_cache

from shared.text.date_names import MONTHS, WEEKDAYS

_TOKEN = re.compile(
    r'"[^"]*"?|\[[^\]]*\]|[\\_*].?|general|am/pm|a/p|e[+-]|y+|m+|d+|h+|s+|.',
    re.IGNORECASE | re.DOTALL,
)
_CONDITION = re.compile(r"\[(<=|>=|<>|<|>|=)\s*(-?\d+(?:\.\d+)?)\]")
_COMPARE = {
    "<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge, "=": operator.eq,
    "<>": operator.ne,
}  # fmt: skip
_CODE = re.compile(r"[0#?.,%/@]|general|am/pm|a/p|e[+-]|y+|m+|d+|h+|s+|\[(?:h+|m+|s+)\]")
_DIGIT = {"0": "0", "#": "", "?": ""}
"""What stands in a digit's place where the number has none."""
_SECONDS = {"h": 3600, "m": 60, "s": 1}
_DAY = 86_400
_SIGNIFICANT, _GENERAL_DIGITS = 15, 10
_MAY_IDENTIFY = 10_000
_LONGEST_CODE = 255
_EXACT = Context(prec=1000, rounding=ROUND_HALF_UP)

Token = tuple[str, str]
"""A code in small letters and nothing, or nothing and text. Minutes are ``n``, months ``m``."""


@dataclass(frozen=True, slots=True)
class _Section:
    """One of a format's parts between semicolons."""

    tokens: tuple[Token, ...]
    condition: tuple[str, Decimal] | None

    @property
    def codes(self) -> list[str]:
        return [code for code, _ in self.tokens if code]

    @property
    def words(self) -> str:
        return "".join(text for _, text in self.tokens).strip()


def shown_number(number: Decimal, code: str, *, date1904: bool = False) -> str:
    """The number in this format. One that its format hides, unless it is nought, is written."""
    if abs(number.adjusted()) > 308:  # noqa: PLR2004 - beyond any real cell
        return str(number)
    number = Decimal(f"{number:.{_SIGNIFICANT}g}")
    section, signed = _choose(_sections(code), number)
    if any(one[0] in "ymdhns[" for one in section.codes):
        try:
            return _moment(number, section, date1904=date1904)
        except OverflowError, ValueError:
            return _general(number)
    text = _figures(abs(number), section).strip()
    if not text:
        return _general(number) if number else ""
    # Colour alone, which no edition has, does not say that a number is less than nought.
    says_so = not signed and (section.condition or section.words != _sections(code)[0].words)
    return f"-{text}" if number < 0 and not says_so and re.search("[1-9]", text) else text


def hides_value(code: str, number: Decimal | None) -> bool:
    """Whether a format such as ";;;" shows nothing of a number, or for None of a text."""
    sections = _sections(code)
    chosen = sections[3:4] if number is None else _choose(sections, number)[:1]
    return any(not one.codes and not one.words for one in chosen)


def shown_text(text: str, code: str) -> str:
    """Text with the words that its format puts around it."""
    section = _sections(code)[-1]
    if section.codes != ["@"] or not section.words:
        return text
    return _apart(section.tokens, text)


@lru_cache(maxsize=1024)
def _sections(code: str) -> tuple[_Section, ...]:
    parts: list[list[str]] = [[]]
    for piece in _TOKEN.findall(code if len(code) <= _LONGEST_CODE else "General"):
        if piece == ";":
            parts.append([])
        else:
            parts[-1].append(piece)
    return tuple(map(_section, parts))


def _section(pieces: Sequence[str]) -> _Section:
    tokens = [_token(piece) for piece in pieces]
    timed = [at for at, (code, _) in enumerate(tokens) if code[:1] and code[0] in "ymdhs["]
    units = ["", *(tokens[at][0].lstrip("[")[0] for at in timed), ""]
    for at, before, after in zip(timed, units, units[2:], strict=False):
        if tokens[at][0] in {"m", "mm"} and (before == "h" or after == "s"):
            tokens[at] = ("n" * len(tokens[at][0]), "")
    found = next(filter(None, map(_CONDITION.fullmatch, pieces)), None)
    return _Section(tuple(tokens), (found[1], Decimal(found[2])) if found else None)


def _token(piece: str) -> Token:
    if _CODE.fullmatch(piece.lower()):
        return piece.lower(), ""
    if piece.startswith("[$"):  # a currency, and the country whose it is
        return "", piece[2:-1].partition("-")[0]
    texts = {'"': piece.strip('"'), "\\": piece[1:], "_": "", "*": "", "[": ""}
    return "", texts.get(piece[0], piece)


def _choose(sections: Sequence[_Section], number: Decimal) -> tuple[_Section, bool]:
    """The section for a number, and whether it is for numbers of either sign."""
    usable = [one for one in sections[:3] if "@" not in one.codes] or list(_sections("General"))
    if any(one.condition for one in usable):
        for one in usable:
            if one.condition is None or _COMPARE[one.condition[0]](number, one.condition[1]):
                return one, one.condition is None or one.condition[1] > 0
        return _sections("General")[0], True
    at = 0 if number > 0 else 1 if number < 0 else 2
    return (usable[at], False) if at < len(usable) else (usable[0], True)


def _rounded(number: Decimal, places: int) -> Decimal:
    return number.quantize(Decimal(1).scaleb(-places), context=_EXACT)


def _general(number: Decimal) -> str:
    """As in a wide column, but never with an exponent."""
    size = number.adjusted()
    places = max(2, _GENERAL_DIGITS - 1 - max(size, 0), 5 - size)
    return f"{_rounded(number, places):f}".rstrip("0").rstrip(".")


def _apart(tokens: Sequence[Token], value: str) -> str:
    """A value between the words of its format, which are not joined to it."""
    places = [at for at, (code, _) in enumerate(tokens) if code]
    sides = (tokens[: places[0]], tokens[places[-1] + 1 :])
    before, after = ("".join(text for _, text in side) for side in sides)
    return f"{before}{' ' * before[-1:].isalnum()}{value}{' ' * after[:1].isalnum()}{after}".strip()


def _figures(number: Decimal, section: _Section) -> str:
    tokens, codes = section.tokens, section.codes
    places = [at for at, (code, _) in enumerate(tokens) if code in _DIGIT]
    if "general" in codes or not places:
        return "".join(_general(number) if code == "general" else code or t for code, t in tokens)
    bare = not section.words.strip("()-") and not {"%", "/"} & set(codes)
    grouped = any(text for _, text in tokens[places[0] : places[-1]])
    if bare and not grouped and number >= _MAY_IDENTIFY and number == int(number):
        whole = "".join(codes).partition(".")[0].partition("e")[0]
        return _apart(tokens, str(int(number)).zfill(whole.count("0")))
    number *= 100 ** codes.count("%")
    if {"e+", "e-"} & set(codes):
        decimals = "".join(codes).partition("e")[0].partition(".")[2]
        digits, _, power = f"{number:.{len(decimals)}E}".partition("E")
        return _apart(tokens, f"{digits}E{int(power) if number else 0:+03}")
    written = "".join(code or text for code, text in tokens)
    if "/" in codes and (found := re.search(r"([#0] +)?[#?]+/([?#]+|[1-9]\d*)", written)):
        fraction = _fraction(number, found[2], mixed=bool(found[1]))
        return f"{written[: found.start()]}{fraction}{written[found.end() :]}"
    return _decimal(number, tokens, places)


def _fraction(number: Decimal, below: str, *, mixed: bool) -> str:
    nearest = Fraction(number).limit_denominator(10 ** len(below) - 1)
    parts = int(below) if below.isdigit() else nearest.denominator
    count = int(_rounded(number * parts, 0))
    whole, rest = divmod(count, parts) if mixed else (0, count)
    return f"{whole or ''} {rest}/{parts}".strip() if rest else str(whole)


def _decimal(number: Decimal, tokens: Sequence[Token], places: Sequence[int]) -> str:
    codes = [code for code, _ in tokens]
    point = codes.index(".") if "." in codes else len(codes)
    before, after = [at for at in places if at < point], [at for at in places if at > point]
    commas = [at for at, code in enumerate(codes) if code == "," and at > places[0]]
    thousands = [at for at in commas if before and at < before[-1]]
    number = number.scaleb(-3 * (len(commas) - len(thousands)))
    whole, _, decimals = f"{_rounded(number, len(after)):f}".partition(".")
    whole, decimals = whole.lstrip("0"), decimals.rstrip("0")
    shown = ["" if code == "," else code or text for code, text in tokens]
    for count, at in enumerate(after):
        shown[at] = decimals[count : count + 1] or _DIGIT[codes[at]]
    for at in reversed(before):
        taken = whole if at == before[0] else whole[-1:]
        shown[at], whole = taken or _DIGIT[codes[at]], whole[: -len(taken) or None]
    if thousands:
        digits = "".join(shown[at] for at in before)
        for at in before:
            shown[at] = ""
        shown[before[0]] = f"{int(digits):,}" if digits else ""
    if point < len(codes):
        shown[point] = whole + ("." if any(shown[at] for at in after) or not after else "")
    return "".join(shown)


def _moment(number: Decimal, section: _Section, *, date1904: bool) -> str:
    """A date, a time of day or a duration. Raises ValueError or OverflowError for none."""
    tokens, codes = section.tokens, section.codes
    elapsed = any(code.startswith("[") for code in codes)
    if number < 0 and not elapsed:
        raise ValueError
    seconds = _rounded(abs(number) * _DAY, codes.count("0"))
    # Excel counts a 29 February 1900.
    epoch = "1904-01-01" if date1904 else "1899-12-31" if number < 60 else "1899-12-30"  # noqa: PLR2004
    moment = datetime.fromisoformat(epoch) + timedelta(seconds=int(seconds))
    decimals = iter(f"{seconds:f}".partition(".")[2])
    shown = [
        next(decimals) if code == "0" else _field(code, moment, int(seconds), codes) or text
        for code, text in tokens
    ]
    if not ({"d", "dd"} & set(codes) and any(code.startswith("m") for code in codes)):
        return ("-" if number < 0 else "") + "".join(shown).strip()
    if number < 1 and not date1904:
        return f"{moment:%H:%M}"
    timed = [at for at, (code, _) in enumerate(tokens) if code[:1] and code[0] in "hnsa0"]
    time = "".join(shown[timed[0] : timed[-1] + 1]) if timed and seconds % _DAY else ""
    return _apart(tokens, f"{moment:%d/%m/%Y} {time}".strip())


def _field(code: str, moment: datetime, seconds: int, codes: Sequence[str]) -> str:
    unit, size = code[:1], len(code)
    if unit == "[":
        return str(seconds // _SECONDS[code[1]]).zfill(size - 2)
    if unit == "a":
        return ("AM" if moment.hour < 12 else "PM")[: size // 2]  # noqa: PLR2004
    if unit == "y":
        return str(moment.year)[-2 if size <= 2 else 0 :]  # noqa: PLR2004
    if unit in {"m", "d"} and size > 2:  # noqa: PLR2004
        name = MONTHS[moment.month - 1] if unit == "m" else WEEKDAYS[moment.weekday()]
        return name[: {"mmm": 3, "ddd": 3, "mmmmm": 1}.get(code)]
    hour = (moment.hour % 12 or 12) if "am/pm" in codes or "a/p" in codes else moment.hour
    values = {"m": moment.month, "d": moment.day, "h": hour, "n": moment.minute, "s": moment.second}
    return str(values[unit]).zfill(min(size, 2)) if unit in values else code
