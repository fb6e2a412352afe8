"""Passwords, safe words, and the codes of doors, padlocks and key safes.

The table of identifiers cannot declare their cues: the value may be a word, and may stand anywhere
in the cue's sentence.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from services.redaction.detectors.scoring.function_names import FUNCTION_WORDS
from services.redaction.detectors.structured.labelled import is_counted
from services.redaction.detectors.tables.function_words import ENGLISH, PREPOSITIONS
from services.redaction.detectors.text.windows import automaton
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span, made_by
from shared.text.identifiers import ACCESS_CODE
from shared.text.sentences import find_sentence

_CONFIDENCE = 0.96  # It outranks what a general cue such as "code" makes of the same value.
_REACH = 80  # characters of a sentence that are read beside a cue
_LOCK = r"(?:door|gate|alarm|entry|access|security|safe|(?:un)?lock|intercom|building)"
_CUE = re.compile(
    r"(?i)\b(?:(?P<word>pass ?(?:word|phrase|code)|(?:safe|safety|code|memorable)[ \n-]?word)"
    r"|(?P<network>wi-?fi(?: key| code)?)|(?P<pin>pin)"
    rf"|key[ \n-]?(?:safe|box|pad|code)|lock[ \n-]?box|padlock|{_LOCK}\s?(?:code|combination|pin)"
    rf"|(?:code|combination) (?:for|to|on) (?:[\w']+ ){{0,3}}?{_LOCK})s?\b"
)
_ANY_CUE = automaton(
    dict.fromkeys(("pass", "word", "wifi", "wi-fi", "pin", "key", "lock", "code", "combination"))
)
_LONGEST_CUE = 50  # characters
_FIELD_END = re.compile(r"(?i)(?: (?:code|number|no\.?))?(?::\s*| *\t\s*|(?<=no\.) )")
_SAYS = r"(?:\b(?:is|was|are|be|remains|(?:changed|set|reset) (?:to|as))(?: now| still)?\b|[:=\t|])"
_NUMBERED = r"\b(?:code|number|no|combination|pin)\b\.?"
_OPENING = r"[\s:=|,(\"'-]"
_BESIDE = re.compile(rf"(?i)(?>{_OPENING}|{_SAYS}|{_NUMBERED}|\b(?:now|of)\b)*+")
_ANNOUNCED = re.compile(rf"(?i)(?:{_SAYS}|{_NUMBERED}| - ){_OPENING}*+")
_FIGURES = re.compile(
    r"(?:\d(?:[ ,-]{1,2}\d){2,7}|\d{2,3}(?:[ -]\d{2,3}){1,2}|[A-Za-z#*]{0,2}\d{3,8}[A-Za-z#*]{0,2})"
    r"(?!\w|[/.:,-]\d)"
)
_BEFORE_ITS_CUE = re.compile(r"(?<![\w/.:-])(\d{3,8}) (?:is|was|for|opens) (?:[\w']+ ){1,2}\Z")
_TOKEN = re.compile(r"[^\s\"'(][^\s\"]*(?<![.,;:?)'])")
_MADE_UP = re.compile(r"(?=.*[A-Za-z])(?=.*(?:\d|[a-z][A-Z]|\w[!#$%&*_]))\S{5,}")
_QUOTED = re.compile(r"(?<!\w)([\"'])(?P<value>\w[^\"\n\t]{1,39}?)[.,]?\1(?!\w)")
_PHRASE = re.compile(r"[A-Za-z][A-Za-z'-]*(?: [A-Za-z][A-Za-z'-]*){0,3}")
_CLAUSE_END = re.compile(r" *(?:[.,;)\t\n|]|\Z)")
# "for collection" in "The password for collection is sunshine".
_PURPOSE = re.compile(
    r"(?i)(?: (?:for|with|to|at|on|agreed|used|chosen)"
    r"(?: (?!(?:who|which|that|and|but|because|he|she|it)\b)[\w'-]+){0,5}?)?"
    rf" ?(?:{_SAYS}|- )[\s:|]*+"
)
_ABOUT_A_SECRET = (
    FUNCTION_WORDS
    | ENGLISH
    | PREPOSITIONS
    | words(
        """set reset known unknown given held kept sent written forgotten lost stolen wrong right
    correct incorrect same different new old weak strong secret safe confidential available
    necessary yes no not none nil tbc n too also now still again today only never always often
    system scheme policy protection list book"""
    )
)
_INFLECTED = re.compile(r"[a-z]{3,}(?:ed|ing|ly)")
_LOCKED_BY_PIN = re.compile(r"(?i)\b(?:card|bank|phone|mobile|tablet|ipad|laptop)\b")
_OF_A_PROFESSIONAL = re.compile(r"(?i)\b(?:nmc|hcpc|r[gm]?n|rm|nurse|midwife|para\w*|crew)\b")
_BANK_PIN = 4  # figures


def find_access_codes(text: str, low: str) -> Iterator[Span]:
    """Yield the secret that each cue announces. ``low`` is ``text`` in small letters."""
    cues = {
        cue.start(): cue
        for last, _ in _ANY_CUE.iter(low)
        for cue in _CUE.finditer(text, max(0, last - _LONGEST_CUE), last + _LONGEST_CUE)
        if cue.start() <= last < cue.end()
    }
    for start, end in sorted({place for cue in cues.values() for place in _find_values(text, cue)}):
        yield make_access_code(start, end)


def make_access_code(start: int, end: int) -> Span:
    """Return the proposal for a secret at this place."""
    category = Category(ACCESS_CODE.category)
    return made_by("identifiers.access_code")(
        start, end, category, ACCESS_CODE.label, Reason.DIRECT_ID, "identifiers", _CONFIDENCE
    )


def is_secret_under(title: str, cell: str) -> bool:
    """Return whether a column's heading asks for a secret, and this cell holds one."""
    cue = _CUE.search(title)
    if cue is None or not _BESIDE.fullmatch(title, cue.end()):
        return False
    return (len(title) + 2, len(title) + 2 + len(cell)) in _find_values(f"{title}: {cell}", cue)


def _find_values(text: str, cue: re.Match[str]) -> Iterator[tuple[int, int]]:
    """Yield the ranges of the secrets that a cue's sentence gives."""
    start = cue.end()
    # A field's value may stand in the next cell or on the next line, which is another sentence.
    field = _FIELD_END.match(text, start, start + _REACH)
    last = min(field.end(), len(text) - 1) if field else start - 1
    _, stop = find_sentence(text, last, last + 1, _REACH)
    beside = _BESIDE.match(text, start, stop)
    places = [beside.end()] if beside else []
    if not cue["pin"]:
        places += [said.end() for said in _ANNOUNCED.finditer(text, start, stop)]
        if earlier := _BEFORE_ITS_CUE.search(text, max(0, cue.start() - _REACH), cue.start()):
            yield earlier.span(1)
    takes_words = bool(cue["word"] or cue["network"])
    for place in places:
        token = _TOKEN.match(text, place)
        figures = _FIGURES.match(text, place)
        if takes_words and token and _MADE_UP.fullmatch(token[0]):
            yield token.span()
            return
        if figures and not is_counted(text, figures.end()):
            if not cue["pin"] or _is_private_pin(text, cue, figures[0]):
                yield figures.span()
            break
    if takes_words:
        quoted = _QUOTED.search(text, start, stop + len('."'))
        if quoted and quoted.start() in {place - 1 for place in places}:
            yield quoted.span("value")
        elif cue["word"] and (phrase := _find_phrase(text, start, stop)):
            yield phrase


def _is_private_pin(text: str, cue: re.Match[str], value: str) -> bool:
    """Return whether a PIN opens something. Nurses and paramedics call their registration one."""
    first, _ = find_sentence(text, *cue.span(), _REACH)
    sentence = text[first : cue.start()]
    if _LOCKED_BY_PIN.search(sentence):
        return value.isdigit()
    return len(value) == _BANK_PIN and not _OF_A_PROFESSIONAL.search(sentence)


def _find_phrase(text: str, start: int, stop: int) -> tuple[int, int] | None:
    """Return the everyday words that are given as a password, and not those said about one."""
    said = _PURPOSE.match(text, start, stop)
    phrase = _PHRASE.match(text, said.end() if said else start + 1)
    if phrase is None or phrase.start() >= stop:
        return None
    written = phrase[0].split()
    # "Pudding" ends like a verb, so an ending counts only where the sentence goes on.
    ends_clause = _CLAUSE_END.match(text, phrase.start() + len(written[0])) is not None
    is_verb = written[0].endswith("ed") or not (said and ends_clause)
    if is_verb and _INFLECTED.fullmatch(written[0].lower()):
        return None
    own = []
    for word in written:
        if word.lower() in _ABOUT_A_SECRET:
            break
        own.append(word)
    end = phrase.start() + len(" ".join(own))
    if not own or text.startswith(":", end) or not (said or ends_clause):
        return None
    return phrase.start(), end
