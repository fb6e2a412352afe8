"""Dates as a poor scan shows them, put right one character for one character.

A stretch is changed only where, its letters read as figures, it is a day that can be: "3O-Il-20l4",
"l7th 0f Ju1y Z012". Where the words before say that somebody was born, whatever has the shape of a
date is one, legible or not.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterator

from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text import windows
from shared.text.date_names import MONTHS, SHORT_MONTH, SHORT_MONTHS, month_number

_FIGURES = str.maketrans("OoDQIl|!SsZzBGg", "000011115522866")
_F = r"[0-9OoDQIl|!SZBG]"
# a figure first, or a letter that begins a word: the search need stop nowhere else
_NOISY = re.compile(
    r"[0-9](?:[OoDQIlZSBG|!](?:(?![A-Za-z]{2})|(?=(?:st|nd|rd|th)[ \n]|[ADFJMNOS][a-z]{2}[12l]))|(?<=[OoDQIlZSBG|!].)|[./-][OolIZSBG|](?=[0-9OolIZSBG|./-])"
    r"|(?<=[ \n]0)f(?= )|(?<=0)ct|(?<=N0)v|(?<=5)ep|(?<=Ju1)| ?-[|lOSZB][|lOSZB0-9](?![A-Za-z0-9]))"
)
_LONE = re.compile(
    r"[lIOoSZB|](?<![A-Za-z0-9].)(?:[lIOSZB|]?(?= ?[./-] ?[0-9A-SZl|]|(?:st|nd|rd|th)(?![A-Za-z])|,?[ \n][12][09][0-9]{2})"
    rf"|(?=\d?[ \n](?:{SHORT_MONTH})))"
    r"|-[|lOSZB][|lOSZB0-9](?<=[A-Za-z]-..)(?![A-Za-z0-9])"
)
_ROUND = 26
_PARTS = re.compile(
    rf"(?<![A-Za-z0-9])(?P<d>{_F}{{1,2}})(?P<s>[ ]?[./\\-][ ]?|[ \n])(?P<m>{_F}{{1,2}})(?P=s)(?P<y>{_F}{{4}}|{_F}{{2}})(?![A-Za-z0-9])"
)
_YEAR_FIRST = re.compile(
    rf"(?<![A-Za-z0-9])(?P<y>{_F}{{4}})(?P<s>[./-])(?P<m>{_F}{{1,2}})(?P=s)(?P<d>{_F}{{1,2}})(?![A-Za-z0-9])"
)
_JOINED = re.compile(
    rf"(?<![A-Za-z0-9])(?P<d>{_F}{{2}})(?P<m>{_F}{{2}})(?P<y>{_F}{{4}})(?![A-Za-z0-9])"
)
_MONTH_SECOND = re.compile(
    rf"(?<![A-Za-z0-9])(?P<d>{_F}{{1,2}})(?:[ ]?(?:st|nd|rd|th|[a-z0-9]{{2}}))?(?:[ \n./-]{{1,3}}(?:[0oO]f[ \n])?)(?P<w>[A-Z05][A-Za-z0-9|]{{2,8}})(?:[ \n.,/-]{{1,3}}'?(?P<y>{_F}{{4}}|{_F}{{2}}))?(?![A-Za-z0-9])"
)
_RUN_TOGETHER = re.compile(  # "O3Aug2015"
    rf"(?<![A-Za-z0-9])(?P<d>{_F}{{1,2}})(?P<w>[A-Z05][A-Za-z0-9|]{{2}})(?P<y>{_F}{{4}})(?![A-Za-z0-9])"
)
_MONTH_FIRST = re.compile(
    rf"(?<![A-Za-z0-9])(?P<w>[A-Z05][A-Za-z0-9|]{{2,8}})[ \n]{{1,2}}(?:the[ \n])?(?P<d>{_F}{{1,2}})(?:st|nd|rd|th)?(?:,?[ \n]{{1,2}}'?(?P<y>{_F}{{4}}))?(?![A-Za-z0-9])"
)
_LAST_DAY, _LAST_MONTH = 31, 12
_CENTURIES = ("19", "20")


def _like(word: str) -> str:
    """What a month's name and its misreadings have in common."""
    low = word.lower()
    for seen, meant in (
        ("rn", "m"),
        ("0", "o"),
        ("1", "l"),
        ("|", "l"),
        ("5", "s"),
        ("8", "b"),
        ("6", "b"),
        ("i", "l"),
    ):
        low = low.replace(seen, meant)
    for seen in "aec":
        low = low.replace(seen, "o")
    return low.replace("u", "n").replace("v", "y").replace("h", "b").replace("t", "f")


_KNOWN = {_like(name): name for name in (*MONTHS, *SHORT_MONTHS, "Sept")}


def redated(text: str) -> str:
    """The text with what looks like a date, but for letters among its figures, as a date."""
    places = sorted(
        {found.start() for found in windows.from_mixed(_NOISY, text)}
        | {found.start() for found in _LONE.finditer(text)}
    )
    if not places:
        return text
    pieces, last = [], 0
    for start, stop in windows.around(places, len(text), _ROUND, _ROUND):
        pieces += [text[last:start], _cleared(text[start:stop])]
        last = stop
    return "".join([*pieces, text[last:]])


def _cleared(piece: str) -> str:
    for pattern in (_PARTS, _YEAR_FIRST, _MONTH_SECOND, _MONTH_FIRST, _RUN_TOGETHER, _JOINED):
        piece = pattern.sub(_as_date, piece)
    return piece


def _is_word(written: str, month: str) -> bool:
    """Whether what is like a month is a word by itself: "Cat 2" is no second of October."""
    return written != month and ordinary(written.lower())


def _as_date(found: re.Match[str]) -> str:
    """The same date in figures, or what was found when it can be none."""
    written = found.group()
    parts = found.groupdict()
    if parts["d"] == "|" or (not any(map(str.isdigit, written)) and not parts.get("w")):
        return written
    day, year = (parts["d"].translate(_FIGURES), (parts["y"] or "").translate(_FIGURES))
    month = (parts.get("m") or "").translate(_FIGURES)
    word = _KNOWN.get(_like(parts["w"]), "") if parts.get("w") else ""
    if "w" in parts and (len(word) != len(parts["w"]) or _is_word(parts["w"], word)):
        return written
    if "w" not in parts and not 0 < int(month) <= _LAST_MONTH:
        return written
    if not 0 < int(day) <= _LAST_DAY or (len(year) > 2 and year[:2] not in _CENTURIES):  # noqa: PLR2004
        return written
    if parts.get("s") in {" ", "\n"} and len(year) < 4:  # noqa: PLR2004 - any three numbers
        return written
    letters = list(written)
    for name, meant in (("d", day), ("m", month), ("y", year), ("w", word)):
        if parts.get(name):
            at = found.start(name) - found.start()
            letters[at : at + len(meant)] = meant
    return "".join(letters).replace(" 0f", " of").replace(" 0f\n", " of\n")


_BORN = ("dob", "d.o.b", "born", "birth", "d o b")
_UNREAD = re.compile(
    rf"(?i:dob|d\.? ?o\.? ?b\.?|born|birth)(?i:(?: of [a-z]{{3,10}}|,? of [a-z]{{3,10}})?\W{{0,3}}(?:\([a-z ]{{1,12}}\))?[\s:=(.-]{{0,8}}(?:on |in )?(?:the )?)"
    rf"(?P<day>(?:{_F}{{1,2}}[a-z0-9|]{{0,2}}[ \n,./|'-]{{0,3}}(?:[0o]f )?(?:{_F}{{1,2}}|[A-Z05][A-Za-z0-9|]{{2,8}})[ \n,./|'-]{{0,3}}{_F}{{2,4}}"
    rf"|[A-Z05][A-Za-z0-9|]{{2,8}} {_F}{{1,2}}[a-z0-9]{{0,2}},? ?'?{_F}{{4}}|{_F}{{6,8}})(?![A-Za-z0-9]))"
)
_FEWEST = 2  # figures
_BORN_AGAIN = re.compile(r"\sDOB\Z")
_TURN = re.compile(r"\d+\s+(?P<speaker>[A-Za-z]+)[A-Za-z .'-]*:")  # "15 BRIGGS:"
_WEEKS = re.compile(r"[1-4]\d(?:\+\d)?/40")  # how long somebody was carried: "born 35/40"


def unread_births(text: str, low: str) -> Iterator[tuple[int, int]]:
    """What stands where a date of birth is announced and has the shape of one."""
    for cue in _BORN:
        for at in windows.places(low, cue):
            found = _UNREAD.match(text, at)
            if not found or _WEEKS.fullmatch(found["day"]):
                continue
            if _BORN_AGAIN.search(found["day"]):
                continue  # the letters of the next line's "DOB" pass for figures
            turn = _TURN.match(text, found.start("day"))
            if turn and not month_number(turn["speaker"]):
                continue  # so do those of a speaker, after the number of a line
            if sum(map(str.isdigit, found["day"])) >= _FEWEST:
                yield found.span("day")
