"""Identifiers that only the words before them give away: "LCS", "collar number", "sort code".

``before`` reads back from a number over words that merely join ("no.", "ref", "is", ":") to the
word that says what the number is. A label that is also an everyday word ("report", "case") asks for
a number that looks like a reference; three digits or a year after it are left to the sentence.
The labels are declared in ``shared.text.identifiers``.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import NamedTuple

from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.structured.dates.whole_dates import match_whole_date
from services.redaction.detectors.structured.identifiers.shapes import choose_reason
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason
from shared.text.date_names import SHORT_MONTH
from shared.text.identifiers import KINDS

_E = r"(?![A-Za-z0-9])"
REACH = 52  # characters read back from a number
AHEAD = 64  # characters a value may have


@dataclass(frozen=True, slots=True)
class Rule:
    """What a label calls the value after it. ``short`` takes two or three digits as they are.

    A label ``is_clear`` if it is no everyday word, and says by itself what follows.
    """

    label: str
    category: Category
    value: re.Pattern[str]
    confidence: float
    reason: Reason = Reason.DIRECT_ID
    short: bool = False
    may_be_time: bool = False
    is_clear: bool = False
    is_everyday: bool = False

    def match(self, text: str, start: int) -> re.Match[str] | None:
        """The value at ``start``; where a scan misread it, the longer reading."""
        stop = start + AHEAD
        match = self.value.match(text, start, stop)
        if match and not _GOES_ON.match(text, match.end()):
            return match
        loose = _loose(self.value.pattern).match(text, start, stop)
        if loose is None or (match and loose.end() <= match.end()):
            return match
        return loose if _scanned(loose.group()) else match


_GOES_ON = re.compile(r"[A-Za-z0-9]|[/\-][A-Za-z0-9]")
_CODED = re.compile(r"[A-Z0-9lo]+")
_ANY_CODE = re.compile(
    r"(?=[A-Za-z0-9/\-]{0,24}[A-Z])(?=(?:[A-Za-z/\-]{0,8}[0-9]){3})[A-Z0-9lo]{5,20}(?:[/\-][A-Z0-9lo]{1,8}){0,3}(?![A-Za-z0-9/])"
)
_FIGURE_LIKE = frozenset("OoQDlISsBZzGq|")
_FIGURES = "0-9OoQlISBZG|"
_LETTERS = "A-Z01245678"


@lru_cache(maxsize=256)
def _loose(pattern: str) -> re.Pattern[str]:
    """The pattern with what a poor scan takes a digit for as a digit, and a letter likewise."""
    made, inside, at = [], False, 0
    while at < len(pattern):
        piece = pattern[at : at + 2] if pattern[at] == "\\" else pattern[at]
        if pattern.startswith("A-Z", at):
            piece, at = "A-Z", at + 2
        at += len(piece) if piece != "A-Z" else 1
        inside = piece == "[" or (inside and piece != "]")
        if piece == "\\d":
            piece = _FIGURES if inside else f"[{_FIGURES}]"
        elif piece == "A-Z":
            piece = _LETTERS + "l"
        made.append(piece)
    return re.compile("".join(made))


def _scanned(value: str) -> bool:
    """Whether most of what may be a digit is one, so that this is a number and no word."""
    digits = sum(map(str.isdigit, value))
    if digits and len(value) > 5 and _CODED.fullmatch(value):  # noqa: PLR2004
        return True
    return digits > 2 and digits >= sum(c in _FIGURE_LIKE for c in value)  # noqa: PLR2004


class Label(NamedTuple):
    """A label found before a number: its rules, whether "no." or ":" stood between."""

    rules: tuple[Rule, ...]
    joined: bool


_UPPER = words("pc ps ds dc di sc pm fin")  # ranks that are words or grades in small letters


def _rules() -> dict[str, tuple[Rule, ...]]:
    """Return the rules of each word that announces an identifier, in the table's order."""
    made: dict[str, list[Rule]] = {}
    for kind in KINDS:
        category = Category(kind.category)
        for cue in kind.cues:
            rule = Rule(
                label=kind.label,
                category=category,
                value=re.compile(f"(?:{cue.value}){_E}"),
                confidence=cue.confidence,
                reason=choose_reason(category),
                short=cue.short,
                may_be_time=cue.may_be_time,
            )
            for name in (*cue.clear_words, *cue.words):
                is_clear = name in cue.clear_words
                own = replace(rule, is_clear=is_clear, is_everyday=not is_clear and ordinary(name))
                made.setdefault(name, []).append(own)
    return {name: tuple(rules) for name, rules in made.items()}


RULES = _rules()
CAPITALS = "|".join(sorted({n.upper() for n in RULES if n.isalpha() and len(n) < 5}, key=len)[::-1])  # noqa: PLR2004
_JOINS = words(
    "no nos num number number's numbers ref reference refs id ids code is was of given as recorded unique # no: the"
)
_WEAK = frozenset(["ref", "reference", "refs", "id", "code"])
_EXPLICIT = frozenset(["no", "nos", "num", "number", "numbers", "id", "ref", "reference", "#"])
_LAST_WORDS = frozenset(name.split()[-1] for name in RULES)
_SECOND_WORDS = frozenset(name.split()[-1] for name in RULES if " " in name)
_WORDS_BACK = 6
_NUMBERED = frozenset(["no", "nos", "number", "number's"])
_LAWS = words(
    """protocol law laws act acts directive decree resolution recommendation regulation regulations rule rules order bus
    route issue convention bill article articles section page table figure item bed room ward size decision legislative
    ordinance standard line platform a the an any large small total high low this that in by its his her their"""
)
_ANY_NUMBER = Rule(
    "number",
    Category.CASE_NUMBER,
    re.compile(
        r"(?:[A-Z]{1,4}[ \-/]?)?\d{3,10}(?:/\d{1,6}|-\d{3,6}){0,2}(?![A-Za-z0-9/]|[ \-.]\d)(?<=\d{3}|\d/\d|/\d\d)"
    ),
    0.5,
)
_WATCHED = _LAST_WORDS | _JOINS | {""}
_MARKS = ":#=-().,'\"|*[]_"
_ENDS = 5  # a full stop after a longer word ends the sentence
_MONTH_NEXT = re.compile(
    rf"(?:st|nd|rd|th)?[ ]?(?:of )?(?:{SHORT_MONTH})",
    re.IGNORECASE,
)
_COUNTED = re.compile(
    r"[:.]\d|%|[ ]?(?:am|pm|mg|ml|kg|cm|mm|hrs?|hours?|years?|yrs?|days?|weeks?|months?|minutes?|mins?|people|children"
    r"|adults|officers?|pages?|times|visits?|old|percent|per)\b"
)
_ISO_DAY = re.compile(r"(?:19|20)\d\d-\d\d(?:-\d\d)?")
_SORT_CODE = re.compile(r"\d\d[/.-]\d\d[/.-]\d\d")
_CLAUSE = re.compile(r"\d\.\d\.\d\d")  # the rules for dates leave it, so nothing else would hide it
_SCORE = re.compile(r"\d{1,2}[/-]\d{1,3}")
_DIGIT = re.compile(r"[0-9]")
# What offices, courts and benefits call their forms: "WCA referral, UC50 issued".
_FORMS = words(
    """UC50 UC47 ESA50 PIP2 PIP1 DS1500 AR1 DLA1 HC1 HC2 HC3 FP10 FP92A MATB1 SSP1 SC2 P45 P60 P50 N161 N215 N244 N260 N16A N5B C100 C110A
    C43 C47A C62 C63A C79 FL401 FL404 FL415 D81 EX160 EX107 MG3 MG4 MG4A MG5 MG6 MG6C MG6D MG6E MG7 MG9 MG10 MG11 MG12 MG15 MG16 MG20 BI510 F2508
    ACCT1 F213 F2052SH IS91 IS96 IS81 IS151A ASL1 BAIL401 PF101 CA12 MHA1 HO14 CTO1 T2 T3 PD36Q PD12J PD27A A13"""
)
# What an ambulance call is sorted by: "Code: AMPDS 09E01".
_TRIAGE = re.compile(r"A?MPDS \d{1,2}[A-EO]\d{1,2}[A-Z]?|Dx ?\d{2,4}")
_CELL_ENDS = re.compile(
    r"[,|](?=[A-Za-z])"
)  # a row of a spreadsheet has no gaps: "Stone,LCS: 69597"
_EMERGENCY = re.compile(r"(?:999|101|111|112)(?![0-9A-Za-z/-])")
_CLOCK = re.compile(r":[0-5]\d(?!\d)")  # "SENT 21:20"
_OUTCOME = re.compile(r"[0-9]{1,2}(?![0-9A-Za-z])")  # "result code 14" opens no door
_YEAR = re.compile(r"(?:19|20)\d\d")
_HOUR = re.compile(r"(?:[01]\d|2[0-3])[0-5]\d")


def before(text: str, at: int) -> Label | None:
    """The label that stands before ``at``, read back over joining words, or None."""
    back = _CELL_ENDS.sub(r"\g<0> ", text[max(0, at - REACH) : at])
    parts = back.rsplit(None, 1)
    if not parts or _core(parts[-1]) not in _WATCHED:
        return None
    parts = back.rsplit(None, _WORDS_BACK)
    joined, numbered, weak, following = False, False, "", ""
    while parts:
        written = parts.pop()
        core = written.strip(_MARKS)
        low = _core(written)
        if following and written[-1] in ".;!?" and len(core) >= _ENDS:
            break
        if low and low not in _JOINS:
            if low not in _LAST_WORDS or (low in _UPPER and not core.isupper()):
                numbered = numbered and low not in _LAWS
                break
            rules = _named(parts, low)
            if rules and not _stopped(written):
                rules = (_ANY_NUMBER, *rules) if numbered else rules
                return Label(rules, joined or written[-1] in ":#=")
            break
        joined = joined or low in _EXPLICIT or written[-1] in ":#="
        numbered = numbered or low in _NUMBERED
        weak = weak or (low if low in _WEAK else "")
        following = core
    if weak == "code" and _OUTCOME.match(text, at):
        return None
    if weak:
        return Label(RULES["code" if weak == "code" else "ref"], joined=True)
    hashed = text[at - 1] == "#"
    return Label((_ANY_NUMBER,), joined=hashed) if numbered or hashed else None


# "PC MARCH 2265", "Signed C Ash (4471)": a rank, a name and their number
_RANKED = re.compile(
    r"(?<![A-Za-z])(?:[WT]?[PD]C|PCSO|PS|DS|DI|DCI|S[Gg][Tt]|I[Nn][Ss][Pp]|S[Ee][Rr][Gg][Ee][Aa][Nn][Tt]|SC|[Cc]onstable|CONSTABLE"
    r"|[Ii]nspector|INSPECTOR|[Oo]fficer|OFFICER|[Tt]aker|TAKER|[Hh]andler|HANDLER|[Oo]perator|OPERATOR|[Ss]igned|SIGNED|FF|WM|CM)"
    r":? (?:[A-Z][A-Za-z.'\u2019-]*,? ){1,3}\(?$"
)
_RANKS_NUMBER = Label((RULES["collar"][0],), joined=True)


def named_before(text: str, at: int) -> Label | None:
    """The label of a number that stands behind an officer's name, or None."""
    led = _RANKED.search(text, max(0, at - 40), at)
    return _RANKS_NUMBER if led and not _YEAR.match(text, at) else None


_SCANNED_LABELS = {
    "lD": "id", "P5": "ps", "5gt": "sgt", "D5": "ds", "5WE": "swe", "5W": "sw", "PlN": "pin", "SlN": "sin", "L5CP": "lscp",
}  # fmt: skip


@lru_cache(maxsize=50_000)
def _core(written: str) -> str:
    """The bare word in small letters; some are read as a poor scan shows them."""
    core = written.strip(_MARKS)
    return _SCANNED_LABELS.get(core) or core.lower()


def _stopped(written: str) -> bool:
    return written[-1] in ";!?" or (written[-1] == "." and len(written) > _ENDS)


def _named(parts: list[str], low: str) -> tuple[Rule, ...]:
    """The rules of the longest label that ends at this word; ``parts`` stand before it."""
    if low in _SECOND_WORDS and parts and parts[-1][-1] not in ".;:":
        two = f"{parts[-1].strip(_MARKS).lower()} {low}"
        if len(parts) > 1 and (three := RULES.get(f"{parts[-2].strip(_MARKS).lower()} {two}")):
            return three
        if rules := RULES.get(two):
            return rules
    return RULES.get(low, ())


def values_at(text: str, start: int, label: Label) -> Iterator[tuple[Rule, int]]:
    """The rules of a label that find a value at ``start``, each with where it ends.

    Capitals and figures in one word are a reference after any label.
    """
    if _is_date(text, start, label):
        return
    found = False
    for rule in label.rules:
        match = None if _EMERGENCY.match(text, start) else rule.match(text, start)
        if match and (match.group() in _FORMS or _TRIAGE.fullmatch(match.group())):
            return
        if match and _reads_as_value(text, match, rule, joined=label.joined):
            found = True
            yield rule, match.end()
    code = None if found else _ANY_CODE.match(text, start, start + AHEAD)
    if code:
        yield label.rules[0], code.end()


def _is_date(text: str, start: int, label: Label) -> bool:
    """Return whether a whole date begins here, which is no reference after any word."""
    date = match_whole_date(text, start)
    if _SORT_CODE.fullmatch(date):
        return all(rule.label != "sort code" for rule in label.rules)
    return bool(date) and not _CLAUSE.fullmatch(date)


def is_counted(text: str, end: int) -> bool:
    """Return whether a unit or a fraction follows the figures that end here."""
    return _COUNTED.match(text, end) is not None


def _reads_as_value(text: str, match: re.Match[str], rule: Rule, *, joined: bool) -> bool:
    value = match.group()
    if _ISO_DAY.fullmatch(value) or _CLOCK.match(text, match.end()):
        return False
    if not value.isdigit():
        return _DIGIT.search(value) is not None and (joined or not _SCORE.fullmatch(value))
    if len(value) > 4:  # noqa: PLR2004 - longer than a year
        return True
    hour = rule.may_be_time and not joined and _HOUR.fullmatch(value)
    if hour or is_counted(text, match.end()) or _MONTH_NEXT.match(text, match.end()):
        return False  # "SCENE 1411   HOSP 1449"
    if rule.short or joined:
        return len(value) > 1
    return len(value) > 3 and not _YEAR.fullmatch(value)  # noqa: PLR2004
