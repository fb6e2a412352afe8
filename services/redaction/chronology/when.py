"""The date and time of an event, as people type them. Day comes first.

A cell is read whole or not at all: what is missing from it is never filled in. Each date in it is
read by ``shared.text``; this module adds times, periods and remarks.
"""

import re
from calendar import monthrange
from datetime import date, timedelta
from functools import lru_cache
from typing import NamedTuple

from shared.text.date_names import LOWER_MONTHS, MONTH_NUMBERS
from shared.text.dates import LEAP_YEAR, MONTH_FIRST, WEEKDAY, PartialDate, read_date, tidy_date
from shared.text.numbers import ORDINAL


class When(NamedTuple):
    """``start`` and ``end`` are ISO dates, months or years, and empty where there is none.

    ``remark`` says that the cell holds words besides, as "on or before".
    """

    start: str = ""
    end: str = ""
    time: str = ""
    end_time: str = ""
    uncertain: bool = False
    remark: bool = False


DAY, MONTH, YEAR = 10, 7, 4
"""How long an ISO text is that names a day, a month, a year."""

_NAME = rf"(?:{'|'.join(sorted(MONTH_NUMBERS, reverse=True))})(?![a-z])"
_PLAIN = re.compile(r"\d\d?/\d\d?/\d{4}")
_CLOCK = (
    r"(?:(?:\d{1,2}[:.]\d\d(?::\d\d(?:\.\d{1,7})?)?|\d{4})(?: ?(?:[ap]\.?m|hrs?|hours|h)\b\.?)?"
    r"|\d{1,2} ?[ap]\.?m\b\.?|noon|midday)"
)
_TIMES = re.compile(rf"({_CLOCK})(?: ?(?:-|to|until) ?({_CLOCK}))?")
_TIME_LAST = re.compile(
    rf"(.+?)(?:[ ,@-]+(?:at )?|(?<=\d)t)({_TIMES.pattern})(?:z| ?\+\d\d:?\d\d)?"
)
_TIME_FIRST = re.compile(rf"({_TIMES.pattern})[ ,]+(?:on )?(.+)")
_BETWEEN = re.compile(r"\b(?:to|until|till|through|and|or)\b|[-&,;/ ]")
_DOUBT = re.compile(
    r"\?|~|\b(?:approx\w*|about|around|circa|ca?|probabl\w+|possibl\w+|perhaps|maybe|estimated?|"
    r"unsure|uncertain|unclear|unknown|before|after|by|prior|early|late|mid|or|between|w/[ceb]|"
    r"week|spring|summer|autumn|winter)\b"
)
_WORD = rf"(?!{_NAME})[a-z][a-z/']*"
_REMARKS = re.compile(
    rf"(?P<before>(?:{_WORD}[-.:, ]+){{0,4}}|c)(?P<date>.+?)(?P<after>(?:[-., ]+{_WORD}){{0,4}})"
)
_UNCLEAR = re.compile(r"\b(?:e\.?g|example)\b|^\D*\d\d?\D+[a-z] \d\d (?:[ap]\.?m|hrs|o.clock)\b")
"""An example is no date, and in "5 March 10 am" there is no year."""
_PLAIN_WORDS = frozenset({"", "on", "from", "the", "on the"})
_LONGEST = 90
_YEARS = range(1900, 2100)
IN_FIGURES = re.compile(
    r"(?<![\d/.:])(?<!\d{4}-)(\d\d?)([-./])(\d\d?)(?=\2\d\d|(?:(?<=/\d)|(?<=/\d\d))(?![\d/]))"
)
"""The day and month of a date in figures, in either order, and the sign between them."""
_ASIDE = re.compile(r"(?i)\n|[(\[]|\b(?:aged?|recorded|entered|reported|written|logged)\b")
IN_TEXT = (
    r"(?i:(?<![\w/.])(?:\d{1,4}[-./]\d\d?[-./]\d{2,4}"
    rf"|(?:(?:\d\d?(?:st|nd|rd|th)?|{ORDINAL})(?: of)?[- ])?"
    rf"{_NAME}(?:(?: \d\d?(?:st|nd|rd|th)?)?,? \d{{4}}|-\d{{2,4}}))(?!\d))"
)
"""A pattern for a day or a month with its year, among other words."""
_IN_TEXT = re.compile(IN_TEXT)
_SPELLED_YEAR = re.compile(rf"(?i){_NAME}.* (?:two thousand|nineteen|twenty)\b")
_BULLET = re.compile(r"(?:[-*\u2022]|\d{1,3}[.)]|\d\d?\.\d\d?)\s+")
_AFTER_DATE = re.compile(r"[-\u2013\u2014:,.|\s]*")
_WORD_END = re.compile(r"(?<=[\w\])?])(?=[:,.]?(?:\s|$)|[\u2013\u2014])")
_OPENS = re.compile(rf"(?i)\W*(?:\d|{_NAME}|{WEEKDAY.pattern})")
_SERIALS, _SERIAL_ZERO = range(25_569, 54_789), date(1899, 12, 30)  # 1970 to 2049


def normalise_date(cell: str, *, month_first: bool = False) -> str:
    """A cell of a date column for ``read_when``: day first, and no sheet's serial or 20250114."""
    if serial := re.fullmatch(r"(\d{5})(\.\d+)?", cell):
        day = _SERIAL_ZERO + timedelta(days=int(serial[1]))
        time = read_time(f"0{serial[2]}00").time if float(serial[2] or 0) else ""
        return f"{day} {time}".strip() if int(serial[1]) in _SERIALS else cell
    if run := re.fullmatch(
        r"((?:19|20)\d\d)(0\d|1[0-2])(\d\d)(?:[ T]?(\d\d:?\d\d)(?::?\d\d)?)?", cell
    ):
        return f"{run[1]}-{run[2]}-{run[3]} {run[4] or ''}".strip()
    return IN_FIGURES.sub(r"\3\2\1", cell) if month_first else cell


def may_be_date(cell: str) -> bool:
    """Whether a cell of a date column can be read in some order and with some year."""
    return bool(
        read_when(cell).start
        or read_when(normalise_date(cell), LEAP_YEAR).start
        or read_when(normalise_date(cell, month_first=True), LEAP_YEAR).start
    )


def find_date(text: str) -> When:
    """The first day or month that a text mentions with its year; nothing if there is none."""
    forms = (
        form
        for found in _IN_TEXT.finditer(text)
        for form in (found[0], normalise_date(found[0], month_first=True))
    )
    return next((when for when in map(read_when, forms) if when.start), When())


def locate_date(text: str) -> tuple[int, int]:
    """Where a text first mentions a day or month with its year; zeros if it does not."""
    return next((one.span() for one in _IN_TEXT.finditer(text)), (0, 0))


def find_opening_date(text: str) -> tuple[int, int, int]:
    """Where the date that opens a paragraph begins and ends, and the rest begins; else zeros.

    Anything less than a day with its year counts only before a dash or colon.
    """
    start = bullet.end() if (bullet := _BULLET.match(text)) else 0
    head = text[start : start + _LONGEST].partition("\n")[0]
    ends = [one.start() for one in _WORD_END.finditer(head)][:9]
    for end in reversed(ends) if _OPENS.match(head) else ():
        said, gap = head[:end], _AFTER_DATE.findall(head[end:])[0]
        parted = bool(gap.strip(" ,.")) and any(map(str.isalpha, said))
        if re.fullmatch(r"\d\.\d\.\d\d", said) and gap == " ":
            break  # as likely the number of a paragraph
        for form in (said, normalise_date(said, month_first=True)) if not said.isdigit() else ():
            when = read_when(form, LEAP_YEAR * parted)
            if len(when.start) >= (MONTH if parted else DAY) and not when.remark:
                return start, start + end, start + end + len(gap)
    return 0, 0, 0


@lru_cache(maxsize=8192)
def read_when(cell: str, year: int = 0) -> When:
    """What a cell says; nothing if it cannot be read. ``year`` is for a date that names none."""
    whole = _read_whole(cell, year)
    if whole.start or len(cell) > 2 * _LONGEST:
        return whole
    for aside in reversed(list(_ASIDE.finditer(cell))):  # an age, or the day of recording
        when, rest = _read_whole(cell[: aside.start()], year), cell[aside.start() :]
        more = rest.strip().partition("\n")[0]
        several = more[:1].isdigit() and bool(_read_whole(more, year).start)
        if len(when.start) == DAY and not (several and when.end):
            doubt = when.uncertain or several or bool(_DOUBT.search(rest.lower()))
            return when._replace(uncertain=doubt, remark=True)
    return whole


def _read_whole(cell: str, year: int) -> When:
    if len(cell) > _LONGEST or not (any(map(str.isdigit, cell)) or _SPELLED_YEAR.search(cell)):
        return When()
    if _PLAIN.fullmatch(cell):  # nearly every one
        return When(_date(cell, ""))
    text = tidy_date(cell)
    if _UNCLEAR.search(text):
        return When()
    uncertain = bool(_DOUBT.search(text))
    text, asides = re.subn(r"\([^()\d]*\)", " ", WEEKDAY.sub(" ", text))
    text = " ".join(re.sub(r"[?~()\[\]*|]|[ t]00:00:00(?:\.0+)?z?$", " ", text).split()).strip(
        " .,:;-"
    )
    found, remark = _period(text, year), bool(asides)
    found = found or _read_among_remarks(text, year)
    if not found:
        return When()
    remark |= found.remark
    if found.end and found.end < found.start[: len(found.end)]:
        return found._replace(end="", end_time="", uncertain=True, remark=True)
    return found._replace(uncertain=uncertain, remark=remark)


def _read_among_remarks(text: str, year: int) -> When | None:
    """Return the date between a few words, as in "on or before 3 March 2024 at school"."""
    parts = _REMARKS.fullmatch(text)
    if not parts:
        return None
    # The longest reading wins, since words such as "third of" may belong to the date.
    words_before = re.finditer(r"[a-z/']+", parts["before"])
    for start in [*(word.start() for word in words_before), parts.start("date")]:
        for end in dict.fromkeys((len(text), parts.end("date"))):
            if found := _period(text[start:end], year):
                has_remark = text[:start].strip() not in _PLAIN_WORDS or end < len(text)
                return found._replace(remark=has_remark)
    return None


@lru_cache(maxsize=2048)
def read_time(cell: str) -> When:
    """The time, or the two times, of a cell that holds no date."""
    text = tidy_date(cell) if len(cell) <= _LONGEST else ""
    bare = re.sub(r"^(?=\d{3}$)", "0", _DOUBT.sub("", text).strip(" .|"))  # 0930 as a number
    if re.fullmatch(r"0\.\d{3,}", bare):  # a sheet's time that has lost its format
        return When(time="{:02}:{:02}".format(*divmod(min(round(float(bare) * 1440), 1439), 60)))
    if not _TIMES.fullmatch(bare):  # a sheet may keep a day with its time
        both = read_when(cell)
        return When(time=both.time, end_time=both.end_time, uncertain=both.uncertain)
    first, last = _times(bare)
    return When(time=first, end_time=last, uncertain=bool(first and _DOUBT.search(text)))


@lru_cache(maxsize=16384)
def days_of(iso: str) -> tuple[date, date]:
    """The first and the last day of an ISO date, month or year."""
    year, month, day = (*map(int, iso.split("-")), 0, 0)[:3]
    last = month or 12
    return date(year, month or 1, day or 1), date(year, last, day or monthrange(year, last)[1])


def in_words(iso: str) -> str:
    """``22 May 2016``, ``May 2016`` or ``2016``."""
    first = days_of(iso)[0]
    words = (str(first.day), LOWER_MONTHS[first.month - 1].capitalize(), str(first.year))
    return " ".join(words[2 - iso.count("-") :])


def _period(text: str, year: int) -> When | None:
    if years := re.fullmatch(r"((?:19|20)\d\d)[-/](\d\d)", text):  # a school or financial year
        following = str(int(years[1]) + 1)
        if following.endswith(years[2]):
            return When(years[1], following)
    if one := _moment(text, str(year or "")):
        return one
    for cut in _BETWEEN.finditer(text):
        last = _moment(text[cut.end() :].strip(), str(year or ""))
        loose = cut[0] in "/ ,"  # these stand inside a date too, so both sides must be days
        before = text[: cut.start()].strip(" ,")
        first = last and _moment(before, "" if loose else last.start)
        if first and last and not (loose and {len(first.start), len(last.start)} != {DAY}):
            start = first.start
            if start > last.start and not _moment(before, ""):  # the year turned in between
                start = (_moment(before, str(int(last.start[:YEAR]) - 1)) or When()).start
            return When(start, last.start, first.time, last.time) if start else None
    return None


def _moment(text: str, known: str) -> When | None:
    """One date with its time. It may leave out the year, or year and month, that ``known`` has."""
    if start := _date(text, known):
        return When(start)
    for form, day, time in ((_TIME_LAST, 1, 2), (_TIME_FIRST, 4, 1)):
        found = form.fullmatch(text)
        if found and len(start := _date(found[day], known)) == DAY:
            first, last = _times(found[time])
            if first:
                return When(start, time=first, end_time=last)
    return None


def _date(text: str, known: str) -> str:
    """Return a text's date in ISO form, with the parts that it lacks taken from ``known``."""
    written = read_date(text)
    # Whether months come first is settled for a whole column, not for one cell.
    if written is None or written.season or written.order == MONTH_FIRST:
        return ""
    if text.isdigit() and written.short_year:
        return ""  # six figures are more often a reference
    read = written.read
    year = read.year or int(known[:YEAR] or 0)
    month = read.month
    if read.day and not month and len(known) == DAY:
        month = int(known[YEAR + 1 : MONTH])
    whole = PartialDate(year, month or 1, read.day or 1).exact()
    if whole is None or year not in _YEARS or (read.day and not month):
        return ""
    if read.day:
        return whole.isoformat()
    return whole.isoformat()[: MONTH if month else YEAR]


def _times(text: str) -> tuple[str, str]:
    found = _TIMES.fullmatch(text)
    if not found:
        return "", ""
    first, last = _time(found[1]), _time(found[2] or "")
    if "p" in (found[2] or "") and found[1][-1].isdigit():  # 2.30-3.30pm
        first = later if (later := _time(f"{found[1]}pm")) <= last else first
    return first, last


def _time(text: str) -> str:
    if text in {"noon", "midday"}:
        return "12:00"
    found = re.match(r"(\d\d)(\d\d)|(\d{1,2})(?:[:.](\d\d))?", text)
    if not found:
        return ""
    hour, minute = int(found[1] or found[3]), int(found[2] or found[4] or 0)
    if (half := re.search(r"([ap])\.?m", text)) and hour <= 12:  # noqa: PLR2004
        hour = hour % 12 + (12 if half[1] == "p" else 0)
    return f"{hour:02}:{minute:02}" if hour < 24 and minute < 60 else ""  # noqa: PLR2004
