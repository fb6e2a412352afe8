"""Finds where dates stand: in figures, with a month's name, in words, a year or a day alone.

What each one says is read by ``shared.text``, as everywhere else.

Digits lead: what follows and what stands before each number says whether it is part of a date, so
the text is read once. Months and feast days written without a number come from a second, cheap
look for those words. Numbers of laws, clauses, versions, scores and doses are left alone.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterator
from datetime import date
from typing import Any, NamedTuple

from services.redaction.detectors.text.keyword_index import standing, watch
from services.redaction.detectors.text.windows import from_first, once
from services.redaction.detectors.word_lists.date_words import ACTS
from services.redaction.detectors.wordlist import words
from services.redaction.domain.dates.birth_dates import list_days
from shared.text.date_lists import find_dates, parse_date
from shared.text.date_names import LOWER_MONTHS, SHORT_MONTH, WELSH_MONTHS, month_number
from shared.text.dates import PartialDate
from shared.text.numbers import ORDINAL

_MAY = r"may(?! (?:be|have|not|also|need|well|still|only|even|include|require|result|lead|cause|indicate|become|want|wish|feel|find|occur|seem|apply|or|contain|help|take|make|give|go|see|use)\b)"
MONTH_BUT_MAY = (
    r"jan(?:uary)?|feb(?:r?uary)?|mar(?:ch)?|apr(?:il)?|june?|july?|aug(?:ust)?|sept?(?:ember)?"
    rf"|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?|{'|'.join(WELSH_MONTHS)}"
)
"""Alternatives for a pattern. May is also a verb, which not every rule has to mind."""
_MONTH = rf"(?i:{_MAY}|{MONTH_BUT_MAY})(?![A-Za-z])"
_YEAR = r"(?:1[6-9]|20)[0-9]{2}"
_MEASURED = (
    r"[.][0-9](?![0-9])|[ ]?(?:[%\u00b0]|(?:(?:minute|hour|day|week|month|year)s|m[glm]|kg|cm)\b)"
)
_TH = r"(?:[ ]?(?i:st|nd|rd|th)(?![A-Za-z]))?"
_END = r"(?!(?!T[0-9]{2}:?[0-9]{2})\w)"
# One number and what makes a date of it.
_IN_PARTS = (
    r"(?P<one>[0-9](?<![A-Za-z0-9][0-9])(?<![^a-z]/[0-9])(?<![^a-z][a-z]/[0-9])[0-9]?)"
    r"(?:(?![0-9])(?:"
    rf"{_TH}(?:[ ]?(?:-|/|,|&|and|to|or|until|till)[ ]?(?:the )?[0-9]{{1,2}}{_TH}){{0,4}}[ \t\n]{{0,3}}[-./]?(?:day[ \n])?(?:of[ \n])?(?P<month>{_MONTH})\.?"
    rf"(?:(?:,?[ \t\n.\-/]{{1,3}}(?:of )?)(?P<year>{_YEAR}(?![0-9])|'?[0-9]{{2}}(?![0-9:/]|-(?:[0-9]|(?i:{SHORT_MONTH}))|[ ]?(?i:st|nd|rd|th|am|pm|hrs)(?![a-z])|{_MEASURED}|(?=[ ][JFMASOND][a-z]{{2}})(?:(?<![-/]..)|[ ]{_MONTH})))|(?P<short>'[0-9]{{2}}|{_YEAR}(?![0-9])|[0-9]{{2}}(?![0-9A-Za-z:/])))?{_END}"
    rf"|[ ]?(?P<sep>[-./\\])(?:(?<=/)/)?[ ]?(?P<two>[0-9]{{1,2}})(?:[ ]?(?P=sep)(?:(?<=/)/)?[ ]?(?P<three>{_YEAR}|[0-9]{{2}}){_END}(?![./][0-9])|(?![0-9A-Za-z/%]|[.-][0-9]|[ ]{_MONTH}))"
    rf"|/(?P<whole>(?:19|20)[0-9]{{2}})(?![0-9A-Za-z/.-])"
    rf"|[ \n](?P<alone>[0-9]{{1,2}})[ \n](?P<after>(?:19|20)[0-9]{{2}}|[0-9]{{2}}(?![ ]?[0-9])){_END}"
    r"|(?i:st|nd|rd|th)(?![A-Za-z])"
    r"|(?:(?<=[yhletrnbgpvc.][ \n][0-9])|(?<=[yhletrnbgpvc.][ \n][0-9][0-9])|(?<=[ ]'[0-9][0-9])|(?<=[yhletrnbgpvc]-[0-9][0-9]))(?![0-9A-Za-z]|[-/][0-9])"
    r")"
    rf"|(?<=1[6-9]|20)(?P<rest>[0-9]{{2}})(?:(?P<cm>0[1-9]|1[0-2])(?P<cd>0[1-9]|[12][0-9]|3[01])(?=T[0-9]|(?![0-9A-Za-z]))|(?P<iso>[-/.])(?P<im>0?[1-9]|1[0-2])(?P=iso)(?P<id>[0-9]{{1,2}}){_END}|(?P<span>s\b|[-/](?:{_YEAR}|[0-9]{{2}})(?![0-9]))?(?!\w)(?!,[0-9]))"
)
_PLAIN = r"|(?P<plain>[0-9]{3,6})(?![0-9A-Za-z/]|[.,][0-9])"
_NUMBER = re.compile(_IN_PARTS + ")")
_NUMBER_OR_PLAIN = re.compile(_IN_PARTS + _PLAIN + ")")
_ORDINAL_BEFORE = re.compile(
    rf"(?i)(?<![A-Za-z-])(?:the[ \n])?(?:(?:{ORDINAL})[ \n](?:to|and|or|until|till)[ \n](?:the[ \n])?)?"
    rf"(?:{ORDINAL})(?:[ \n]day)?(?:[ \n]of)?[ \n]$"
)
_ORDINAL_AFTER = re.compile(rf"(?i)[ \n](?:the[ \n])?((?:{ORDINAL})(?:[ \n]day)?)(?![a-z])")
_SPELLED_YEAR = re.compile(
    rf"(?i)(?:,?[ \n](?:of[ \n])?)(?:{_YEAR}(?![0-9])|(?:two[ \n]thousand|nineteen|twenty)(?:[ \-\n](?:and|hundred|oh|[a-z]{{3,5}}teen|[a-z]{{3,5}}ty|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve)){{1,4}}"
    r"|two[ \n]thousand(?=[,.;)]|$)"
    rf"|(?:oh|sixty|seventy|eighty|ninety)[ \-\n](?:one|two|three|four|five|six|seven|eight|nine))(?![a-z])"
)
_SEASON = re.compile(
    r"(?i)(?<![A-Za-z])(?:(?:spring|summer|autumn|winter)(?: and |-))?(?:spring|summer|autumn|winter|fall|christmas(?: eve| day)?"
    r"|boxing day|new year'?s? ?(?:eve|day)|easter(?: sunday| monday)?|good friday|bonfire night|halloween|valentine'?s day|mother'?s day"
    r"|father'?s day|remembrance (?:sunday|day)|may day|eid(?: al-fitr| al-adha)?|ramadan|diwali|hanukkah|bank holiday(?: monday)?"
    r"|(?:autumn|spring|summer) (?:term|half[- ]term)|half[- ]term|early|late|mid|(?:the )?(?:beginning|end|start|middle|first half|second half) of),?[ -](?:of |in )?$"
)
_NOT_YEAR = re.compile(
    r"(?i)(?<![A-Za-z])(?:acts?|rules?|regulations?|order|directive|convention|protocol|code|guidance|together|edition|version|v"
    r"|framework|charter|bill|law|no\.?|nos\.?|section|article|page|para(?:graph)?|iso|standard|strategy|plan|si|s\.i\.?|in education|uksi|ca|hra|dpa|mca|mha|pace|cja|oapa|soa|fla|gdpr|fpr|cpr|pd)[ ,(]*$"
)
_LAST_WORD = re.compile(r"[ ,(.-]{0,3}([A-Za-z]+)")  # read backwards
_CLOSE_LAW = words(
    """act acts rule rules regulation regulations order directive convention protocol code guidance together edition
    version v framework charter bill law no nos section article page para paragraph iso standard strategy plan si i education uksi ca hra dpa mca mha pace cja oapa soa fla gdpr fpr cpr pd"""
)
_CLOSE_SEASON = words(
    """spring summer autumn winter fall christmas eve day easter sunday monday friday night halloween eid fitr adha
    ramadan diwali hanukkah holiday term half early late mid of in"""
)
_REPORTED = re.compile(
    r"[\])] ?(?:[0-9]{1,3} )?(?:EW|UK|NI|CS|FLR|WLR|AC|QB|KB|Fam|All|FCR|Ch|BCLR|EHRR|ECHR|HRLR)"
)
_DAYS = words(
    "mon tue tues wed weds thu thur thurs fri sat sun monday tuesday wednesday thursday friday saturday sunday"
)
_DATED = words(
    "on from since until till dated date w/c w/b wc wb commencing born dob birthday starting edd lmp"
)
_BIRTH_CUES = words("dob d.o.b d.o.b. dob: b birth born")
_TOLD = words(
    "reply replied chased sent rang wrote emailed texted visited seen note entry letter email call visit bloods"
)
_ALSO_DATED = _DATED | words("by before after due for between to seen due: d.o.b d.o.b.")
_DAY_FOLLOWS = re.compile(
    r"[.,;:)\n]|$| (?:and|at|she|he|they|it|I|we|mother|father|mum|dad|with|to|when|but|was|the|until|as|in|after|before|who|police|social)\b"
)
_DAY_LED = frozenset(
    ["on", "by", "until", "till", "since", "from", "before", "after", "to", "and", "of", *_DAYS]
)
_NAMED_DAYS = (
    "christmas", "boxing day", "new year", "easter", "good friday", "bonfire night", "halloween", "valentine", "mother's day",
    "father's day", "eid", "diwali",
)  # fmt: skip
_ON_FEAST = re.compile(
    r"(?<=on )(?:Christmas (?:Eve|Day)|Boxing Day|New Year'?s? (?:Eve|Day)|Easter (?:Sunday|Monday)|Good Friday|Halloween|Bonfire Night|Valentine'?s Day|Mother'?s Day|Father'?s Day|Eid|Diwali)(?! \d)"
)
_DAYS_MOST, _MONTHS_MOST = 31, 12
_OLDEST, _HOUR = 1800, 60  # a year that a record speaks of; minutes
_MONTH_CAPITALS = frozenset("JFMASOND")


watch("dated", {word: word in LOWER_MONTHS for word in (*LOWER_MONTHS, *_NAMED_DAYS)})


class Found(NamedTuple):
    """A date in the text: where, and what is known of it."""

    start: int
    end: int
    read: PartialDate
    sure: float


class Births(NamedTuple):
    """Registered dates of birth, the plain digits each may hide behind, and how they are said.

    ``said`` finds each in words (``ahocorasick``), with the length of the phrase.
    """

    days: dict[date, list[str]]
    plain: dict[str, date]
    said: Any


def _locate(text: str, start: int, end: int, sure: float) -> Found:
    """Return the date at this place. One that the grammar cannot read is still to be hidden."""
    dates = find_dates(text[start:end])
    return Found(start, end, dates[0].read if dates else PartialDate(), sure)


def _is_registered(written: str, births: Births) -> bool:
    """Return whether a text may mean a registered date of birth."""
    return bool(births.days) and any(day in births.days for day in list_days(written))


def numbered(text: str, births: Births) -> Iterator[Found]:
    """Every date that has a figure in it, in order."""
    done = 0
    for match in from_first(_NUMBER_OR_PLAIN if births.plain else _NUMBER, text):
        found = _read(text, match, births) or _month_before(text, match)
        found = found or _as_figures(match, births)
        if found is not None and found.start >= done:
            done = found.end
            yield found


def _read(text: str, match: re.Match[str], births: Births) -> Found | None:
    """What one number and what follows it say by themselves."""
    if match.group("month"):
        return _with_month(text, match)
    kind = match.lastgroup
    if kind in _FIGURES:
        return _in_figures(text, match, births)
    if kind in _YEARS:
        return _with_year(text, match)
    if kind == "after":
        return _spaced(text, match, births)
    return None if kind == "plain" else _day_only(text, match)


def _with_year(text: str, match: re.Match[str]) -> Found | None:
    if match["whole"]:
        return _locate(text, *match.span(), 0.8) if int(match["one"]) <= _MONTHS_MOST else None
    if match["cm"]:
        return _locate(text, *match.span(), 0.7)
    if match["iso"]:
        return _locate(text, *match.span(), 0.9) if int(match["id"]) <= _DAYS_MOST else None
    return _year(text, match)


_FIGURES = frozenset(["three", "sep", "two"])
_YEARS = frozenset(["whole", "rest", "cm", "cd", "iso", "im", "id", "span"])


def _spaced(text: str, match: re.Match[str], births: Births) -> Found | None:
    """Three numbers with spaces. Without a century, only a birth shows that they are a date."""
    if not _may_be_day_and_month(match["one"], match["alone"]):
        return None
    has_century = len(match["after"]) == len("yyyy")
    if has_century or _is_registered(match[0], births) or _cue(text, match.start(), _BIRTH_CUES):
        return _locate(text, *match.span(), 0.9)
    return None


def _may_be_day_and_month(first: str, second: str) -> bool:
    """Return whether two numbers fit in either order, as those of a version or a score do not."""
    smaller, larger = sorted((int(first), int(second)))
    return smaller <= _MONTHS_MOST and larger <= _DAYS_MOST


def _with_month(text: str, match: re.Match[str]) -> Found | None:
    if int(match["one"]) > _DAYS_MOST:
        return None
    has_year = bool(match["year"] or match["short"])
    end, rest = match.end(), text[match.end("month") : match.end()]
    if match["month"].lower() in LOWER_MONTHS and re.fullmatch(r"\.\s+\d\d", rest):
        has_year, end = False, match.end("month")  # the next sentence begins with a number
    if not has_year and (spelled := _SPELLED_YEAR.match(text, end)):
        has_year, end = True, spelled.end()
    return _locate(text, _led(text, match.start()), end, 0.9 if has_year else 0.75)


def _led(text: str, start: int) -> int:
    """Where a date begins, its "the" and its day of the week included."""
    back = text[max(0, start - 20) : start]
    if not back.endswith((" ", "the\n")):
        return start
    parts = back.rsplit(None, 2)
    if parts and parts[-1].lower() == "the":
        start = text.rindex(parts.pop(), 0, start)
    if parts and parts[-1].rstrip(",").lower() in _DAYS:
        start = text.rindex(parts[-1], 0, start)
    return start


_RANGE_LED = re.compile(r"(?<![\w/.-])[0-9]{1,2}(?:[/.][0-9]{1,2})? ?(?:-|to|until|till|and|&) ?$")


_AFTER_NAME = re.compile(r"[A-Z]?[a-z]+(?:, ?| \()$")  # "Amelia Okafor, 7.2.18"


def _in_figures(text: str, match: re.Match[str], births: Births) -> Found | None:
    if not match["three"]:
        return _day_and_month(text, match, births)
    if not _may_be_day_and_month(match["one"], match["two"]):
        return None
    start = _led(text, match.start())
    if led := _RANGE_LED.search(text, max(0, start - 10), start):
        start = led.start()
    found = _locate(text, *match.span(), 0.9)._replace(start=start)
    if _is_registered(match[0], births):
        return found
    if match["sep"] == ".":
        return _unless_clause(text, match, found)
    return _other_order(found, match, births)


def _unless_clause(text: str, match: re.Match[str], found: Found) -> Found | None:
    """Figures with full stops may be the number of a clause or a version, such as 3.1.20."""
    start = found.start
    if _NOT_YEAR.search(text, max(0, start - 24), start):
        return None
    figures = match["one"] + match["two"] + match["three"]
    if len(figures) > len("dmyy") or _cue(text, start, _ALSO_DATED):
        return found
    named = _AFTER_NAME.search(text, max(0, start - 24), start) or _heads_entry(text, start)
    return found._replace(sure=0.6) if named and found.read.exact() else None


# what heads an entry of a diary: 19.12.22
_ENTRY = re.compile(r"(?:^|\n)(?:[0-9]{2}\.[0-9]{1,2}|[0-9]\.[0-9]{2})\.[0-9]{2}(?![0-9]|\.[0-9])")


@once
def _is_diary(text: str) -> bool:
    return _ENTRY.search(text) is not None


def _heads_entry(text: str, start: int) -> bool:
    """Whether a short date heads a line of a diary that has longer ones ("6.9.22", "19.12.22")."""
    return text[start - 1 : start] in {"", "\n"} and _is_diary(text)


# The day that heads an entry of a diary, and one after its weekday.
_HEADS_ENTRY = re.compile(
    r"(?:^|\n|(?i:mon|tues?|weds?|thurs?|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day) )$"
)
_FRACTIONS = frozenset(("1/2", "1/3", "1/4", "2/3", "3/4"))
_PARTS = frozenset((7, 12))  # "5/12" is five months
_EYES = 7  # an eye that sees well has 6/4


def _day_and_month(text: str, match: re.Match[str], births: Births) -> Found | None:
    """A day and a month ("on 03/05") when the words before or the register say so."""
    one, two = match.group("one", "two")
    if not 0 < int(one) <= _DAYS_MOST or not 0 < int(two) <= _MONTHS_MOST:
        return None
    read = parse_date(f"{one}/{two}")
    padded = len(one) == len(two) == 2  # noqa: PLR2004
    registered = any((b.month, b.day) == (read.month, read.day) for b in births.days)
    strong = _cue(text, match.start(), _DATED)
    if match.group("sep") == ".":
        sure = registered and strong and padded
    else:
        heads = _HEADS_ENTRY.search(text, max(0, match.start() - 12), match.start())
        part = int(two) in _PARTS or match.group() in _FRACTIONS
        dated = heads is not None and not part
        plain = padded and (int(one) > _MONTHS_MOST or two[0] == "0")  # no score, no blood pressure
        also = padded and (registered or _cue(text, match.start(), _ALSO_DATED))
        over = int(one) > max(int(two), _EYES) and int(two) > 1 and not part  # no score goes beyond
        told = not part and _cue(text, match.start(), _TOLD)
        cued = strong or plain or also or dated or over or told
        sure = match.group("sep") == "/" and cued
    return Found(*match.span(), read, 0.5) if sure else None


def _other_order(found: Found, match: re.Match[str], births: Births) -> Found:
    """Year first with two digits, when that is a registered birth and day first is none."""
    turned = f"{match['three']}/{found.read.month}/{match['one'].zfill(2)}"
    if _is_registered(turned, births):
        born = next(day for day in list_days(turned) if day in births.days)
        return found._replace(read=PartialDate(born.year, born.month, born.day))
    return found


def _cue(text: str, start: int, cues: frozenset[str]) -> bool:
    parts = text[max(0, start - 16) : start].rsplit(None, 1)
    return bool(parts) and parts[-1].lower().strip("(:,") in cues


def _as_figures(match: re.Match[str], births: Births) -> Found | None:
    """A registered birth as plain digits or as a spreadsheet's number."""
    if match.lastgroup != "plain" or match.group() not in births.plain:
        return None
    born = births.plain[match.group()]
    return Found(*match.span(), PartialDate(born.year, born.month, born.day), 0.9)


def _month_before(text: str, match: re.Match[str]) -> Found | None:
    """A month that stands before its day: "May 4th, 2019" and "May 4"."""
    start = match.start()
    lead = text[max(0, start - 18) : start]
    if lead.replace("\n", " ").endswith(" the "):
        lead = lead[:-4]
    parts = lead.rstrip("'-").rsplit(None, 1)
    if not parts or not (lead.endswith("-") or lead.rstrip("'")[-1:].isspace()):
        return None
    word = _last_word(parts[-1].rstrip(".,"))
    month = month_number(word) if word[:1] in _MONTH_CAPITALS else 0
    if month and lead.endswith(("'", "-")):
        return _locate(text, text.rindex(word, 0, start), match.end(), 0.9)
    day = int(match.group("one"))
    if not month or not 0 < day <= _DAYS_MOST or match.group("rest"):
        return None
    tail = _AFTER_DAY.match(text, match.start())
    if tail is None:
        return None
    first = _led(text, text.rindex(word, 0, start))
    return _locate(text, first, tail.end(), 0.9 if tail["year"] else 0.75)


def _last_word(written: str) -> str:
    """What follows the last mark: a row of a spreadsheet has no gaps ("Ward,June 29th")."""
    return _MARK.split(written)[-1]


_MARK = re.compile(r"[^A-Za-z0-9-]")
_AFTER_DAY = re.compile(
    rf"[0-9]{{1,2}}{_TH}(?: ?(?:-|to|until|till|and|&) ?[0-9]{{1,2}}{_TH})?(?![0-9]|[/.:][0-9])(?:,?[ \t\n]{{1,3}}(?P<year>{_YEAR}|'[0-9]{{2}})(?![0-9]))?"
)


# "0808 2000 247": the middle of a telephone number
_DIALLED = re.compile(r"(?<![0-9])0[0-9]{2,4} $")


def _year(text: str, match: re.Match[str]) -> Found | None:
    start, end = match.span()
    year = int(match.group("one") + match.group("rest"))
    before = text[max(0, start - 40) : start]
    last = before[-1:]
    if last.isspace() or last in {"-", "'", "/"}:
        parts = before.rsplit(None, 3)
        word = _last_word(parts[-1].rstrip(".,-/'")) if parts else ""
        month = month_number(word) if word else 0
        if word.lower() == "of" and len(parts) > 1:
            month = month_number(parts[-2])
            word = parts[-2] if month else word
        if month:
            return _month_and_year(text, start, end, word)
    if last.isalnum() or last in {"_", "/", "-", ".", ",", "§", "£", "$", "€"}:
        return None
    if year < _OLDEST and year % 100 < _HOUR:
        return None  # "1640 rang mum"
    if _named_act(before) or _REPORTED.match(text, end) or _DIALLED.search(before):
        return None
    word_back = _LAST_WORD.match(before[:-13:-1])
    closing = word_back.group(1)[::-1].lower() if word_back else ""
    if closing in _CLOSE_LAW and _NOT_YEAR.search(before):
        return None
    if closing in _CLOSE_SEASON and (season := _SEASON.search(before)):
        start -= len(before) - season.start()
    return _locate(text, *match.span(), 0.7)._replace(start=start)


_MONTHS_LED = re.compile(
    rf"(?:(?i:early|late|mid|the end of|the beginning of|the start of)[- ])?(?:{_MONTH} ?(?:and|to|or|until|till|-) ?)?$"
)


def _month_and_year(text: str, start: int, end: int, word: str) -> Found:
    first = text.rindex(word, 0, start)
    if spelled := _ORDINAL_BEFORE.search(text, max(0, first - 60), first):
        return _locate(text, _led(text, spelled.start()), end, 0.9)
    led = _MONTHS_LED.search(text, max(0, first - 30), first)
    return _locate(text, first, end, 0.9)._replace(start=led.start() if led else first)


def _named_act(before: str) -> bool:
    parts = before.rstrip(" (,").rsplit(None, 1)
    return bool(parts) and parts[-1].strip("()") in ACTS


def _day_only(text: str, match: re.Match[str]) -> Found | None:
    """A day whose month the text gave elsewhere: "on the 14th", "Friday the 14th"."""
    parts = text[max(0, match.start() - 20) : match.start()].rsplit(None, 2)
    if not parts or not _DAY_FOLLOWS.match(text, match.end()):
        return None
    led = parts[-1].lower()
    if led == "the":
        led = parts[-2].lower().rstrip(",") if len(parts) > 1 else ""
        if led not in _DAY_LED:
            return None
    elif led.rstrip(",") not in _DAYS:
        return None
    day = int(match.group("one"))
    if not 0 < day <= _DAYS_MOST:
        return None
    return _locate(text, _led(text, match.start()), match.end(), 0.45)


_LEADS_MONTH = ("of ", "st ", "nd ", "rd ", "th ", "day ", "born in ")
_YEAR_STARTS = frozenset("tno")
_DAY_STARTS = _YEAR_STARTS | frozenset("fse")


def worded(text: str, low: str) -> Iterator[Found]:
    """Dates that hold no figure: "third of May twenty nineteen", "on Christmas Eve"."""
    for start, end, is_month in standing("dated", low):
        if text[start - 1 : start].isalpha() or text[end : end + 1].isalpha():
            continue
        if not is_month:
            if feast := _ON_FEAST.match(text, start):
                yield Found(*feast.span(), PartialDate(0, 12 if end - start == 9 else 0, 0), 0.45)  # noqa: PLR2004
            continue
        back = low[max(0, start - 8) : start].replace("\n", " ")
        if back.endswith(_LEADS_MONTH) or low[end : end + 3].lstrip(" ,\n")[:1] in (
            _DAY_STARTS if text[start].isupper() else _YEAR_STARTS
        ):
            yield from _month_word(text, start, end)


def _month_word(text: str, start: int, end: int) -> Iterator[Found]:
    led = _ORDINAL_BEFORE.search(text, max(0, start - 60), start)
    after = _ORDINAL_AFTER.match(text, end) if led is None and text[start].isupper() else None
    tail = _SPELLED_YEAR.match(text, after.end() if after else end)
    if after is not None:
        yield _locate(text, start, tail.end() if tail else after.end(), 0.85)
    elif led is not None:
        yield _locate(text, _led(text, led.start()), tail.end() if tail else end, 0.85)
    elif tail is not None and not tail.group()[-1].isdigit() and text[start].isupper():
        yield _locate(text, start, tail.end(), 0.85)
    elif text[max(0, start - 8) : start].lower() == "born in " and not _YEAR_NEXT.match(text, end):
        yield _locate(text, start, end, 0.6)


_YEAR_NEXT = re.compile(r"[ ,]{1,2}(?:of )?[0-9]")
