"""Mentions of registered people put in order: overlaps settled, touching parts joined, leads taken.

"Amelia" and "Okafor" side by side are one mention of one person; a title and initials that stand
before a name belong to it.
"""

import re
from collections.abc import Mapping
from operator import itemgetter
from typing import NamedTuple

from services.redaction.detectors.entities.names.leading_letters import find_name_start
from services.redaction.detectors.registered.variants import FormKind
from services.redaction.detectors.scoring.context import VERBS
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.never_names import is_when
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.names.person_names import PARTICLES
from shared.text.date_names import month_number

PERSONAL = frozenset(
    {
        FormKind.FULL,
        FormKind.JOINED,
        FormKind.GIVEN,
        FormKind.SURNAME,
        FormKind.MIDDLE,
        FormKind.NICK,
        FormKind.PARTED,
        FormKind.MISREAD,
    }
)


def _as_misread(word: str) -> set[str]:
    """A particle as it is, as a scanner reads it, with two letters turned, with a gap in it."""
    turned = {word[:at] + word[at + 1] + word[at] + word[at + 2 :] for at in range(len(word) - 1)}
    parted = {f"{one[:1]} {one[1:]}" for one in ("dela", "della", "vander", "vanden")}
    slipped = {word[:at] + word[at] + word[at:] for at in range(len(word))}
    if len(word) > 2:  # noqa: PLR2004 - one letter links nothing
        slipped |= {word[:at] + word[at + 1 :] for at in range(len(word))}
    return {
        word,
        word.replace("e", "c"),
        word.replace("d", "cl"),
        word.replace("l", "1"),
        *turned,
        *parted,
        *slipped,
    }


_PARTICLES = PARTICLES | {"an", "mhic"}
_LINKS = {read for word in _PARTICLES for read in _as_misread(word)}
_BETWEEN = re.compile(
    rf"(?:[ \t\n]{{1,2}}(?:{'|'.join(sorted(_LINKS))}))+[ \t\n-]{{1,2}}"
    r"|[\s,_+/\-(]{0,4}|[ \t\n]{1,2}(?:[a-z]\.? ?){1,2}[\s,]{0,2}|[._]|\) ?"
)
_LEAD = re.compile(
    rf"(?<![a-z0-9])(?:{cues.any_of(cues.FORMAL_TITLES)}\.?[ \n\t]{{1,2}})?"
    r"(?:[a-z]\.?[ -]?){0,3}\Z"
)
_TITLED = re.compile(rf"(?<![a-z])(?:{cues.any_of(cues.PLAIN_TITLES)}|prof)\.?[ \n\t]{{1,2}}\Z")
_WHOLE = frozenset((FormKind.FULL, FormKind.JOINED))
_FORENAMES = frozenset((FormKind.GIVEN, FormKind.NICK))
_CAPITAL = re.compile(r"[A-Z]")
_SMALL_TITLE = re.compile(rf"{cues.any_of(cues.PLAIN_TITLES)}\.? ([a-z]\.? )?")
_VERB_AFTER = re.compile(r" ([a-z]+)")
_SHOUTS_ON = re.compile(r" [A-Z]{2}")
_SMALL_LEADS = frozenset(("a", "i", "s", "m", "d"))
_NO_INITIALS = 4  # letters in a row: more than initials are
_TITLE_ENDS = frozenset(title[-_NO_INITIALS:] for title in cues.FORMAL_TITLES)
_FARTHEST = 10  # "Khalid bin al Walid": two particles between
# Short words that no initials are read from, whatever their letters: "KNOCKED ON WOOD".
_WORDS = words(
    "am an as at be by do go he if in is it me my no of on or so to up us we oh ok and the for not "
    "was did has had are can why how who but yet she his her our its now saw met got let put"
)
_SAID_BEFORE = re.compile(rf"(?i:{'|'.join(sorted(_WORDS, key=len, reverse=True))}) ")
_ORDER = itemgetter(0, 1, 2)
_Initials = Mapping[str, frozenset[int]]


class Hit(NamedTuple):
    """A mention: range in the folded text, kind of form, the entries it may belong to."""

    start: int
    end: int
    kind: FormKind
    entries: frozenset[int]
    confidence: float


def merge(text: str, low: str, hits: list[Hit], initials: _Initials) -> list[Hit]:
    """Hits in order, overlaps resolved, touching mentions of one person joined into one.

    ``initials`` says which entries each row of initials may stand for.
    """
    merged: list[Hit] = []
    for _, _, _, hit in sorted(((h.start, -h.end, h.kind, h) for h in hits), key=_ORDER):
        if merged and _is_verb_after(text, merged[-1], hit):
            continue
        joined = _join(low, merged[-1], hit) if merged else None
        if joined:
            merged[-1] = joined
        else:
            merged.append(hit)
    ends = (0, *(hit.end for hit in merged))
    return [
        _with_lead(text, low, hit, free, initials) for hit, free in zip(merged, ends, strict=False)
    ]


def _is_verb_after(text: str, last: Hit, hit: Hit) -> bool:
    """Whether a whole name goes on with a word that is also a nickname: "Liam Doyle will"."""
    is_whole = last.kind in _WHOLE and text[last.start].isupper() and hit.start <= last.end + 1
    return is_whole and text[last.end : hit.end] in {" will", " may"}


def _join(low: str, last: Hit, hit: Hit) -> Hit | None:
    if hit.start >= last.end:
        return _beside(low, last, hit)
    if hit.end <= last.end:
        if (hit.start, hit.end) == (last.start, last.end) and hit.kind == last.kind:
            return last._replace(entries=last.entries | hit.entries)
        if hit.kind in PERSONAL and last.kind in PERSONAL and hit.confidence > last.confidence:
            return last._replace(confidence=hit.confidence)
        return last
    same = last.entries & hit.entries
    if not same:
        return None
    kind = min(last.kind, hit.kind)
    return Hit(last.start, hit.end, kind, same, max(last.confidence, hit.confidence))


def _beside(low: str, last: Hit, hit: Hit) -> Hit | None:
    if hit.start - last.end > _FARTHEST or not (last.kind in PERSONAL and hit.kind in PERSONAL):
        return None
    same = last.entries & hit.entries
    if not same:
        return None
    between = low[last.end : hit.start]
    if "\n\n" in between or not _BETWEEN.fullmatch(between) or _is_next(low, between, last, hit):
        return None
    if _is_word_between(between.strip(), last, hit):
        return None
    sure = max(last.confidence, hit.confidence, 0.95)
    return Hit(last.start, hit.end, FormKind.FULL, same, sure)


def _is_word_between(between: str, last: Hit, hit: Hit) -> bool:
    """Whether two mentions have a word between them, and no initials: "Gaz is Gareth"."""
    if last.kind in _WHOLE and hit.kind in _WHOLE:
        return any(map(str.isalpha, between))
    return between in _WORDS and between not in _PARTICLES


def _is_next(low: str, between: str, last: Hit, hit: Hit) -> bool:
    """Whether a mention says a name anew, and does not go on with the one before it.

    So a cell or line that begins with somebody keeps them, whoever the one before it names, and
    "Dear Mrs Okafor," above "Amelia was seen" is written to the mother.
    """
    is_in_brackets = "(" in between and low.startswith(")", hit.end)
    if is_in_brackets and (last.kind in _WHOLE or last.kind is FormKind.SURNAME):
        return (
            True  # "Dana Okafor (DO)": one label would take the first bracket and leave the other
        )
    if "\n" not in between and "\t" not in between:
        return "," in between and last.kind is FormKind.SURNAME and titled(low, last.start)
    if last.kind is FormKind.SURNAME and hit.kind is not FormKind.SURNAME:
        return hit.kind in _WHOLE or titled(low, last.start)
    if hit.kind in _WHOLE or low[last.start : last.end] == low[hit.start : hit.end]:
        return True
    return last.kind in _WHOLE and hit.kind in _FORENAMES


def titled(low: str, start: int) -> bool:
    """Whether a title stands right before this place."""
    return _TITLED.search(low, max(0, start - 7), start) is not None


def _with_lead(text: str, low: str, hit: Hit, free: int, initials: _Initials) -> Hit:  # noqa: PLR0911 - one line a reading
    """Takes in a title and initials before a personal name; the mention before ends at ``free``."""
    if hit.kind not in PERSONAL or not hit.start:
        return hit
    near = low[hit.start - 1]
    if not (near.isspace() or near in ".-") or not _may_lead(low, hit.start):
        return hit
    lead = _LEAD.search(low, max(0, hit.start - 24), hit.start)
    if lead is None or not lead.group().strip(" -."):
        return hit
    start = lead.start()
    typed = _SMALL_TITLE.fullmatch(text, start, hit.start)
    if typed and (typed[1] or hit.kind is FormKind.SURNAME):
        return hit._replace(start=start)  # "tnt: mrs h farah", but "i miss tom"
    start = _past_words(text, start, hit)
    follows_a_name = free > 0 and text[free:start] == " "
    letters = "".join(word[0] for word in text[start : hit.end].split()).upper()
    if not follows_a_name and hit.entries.isdisjoint(initials.get(letters, ())):
        start = find_name_start(text, start, hit.end, is_first_name=hit.kind in _FORENAMES)
    capital = _CAPITAL.search(text, start, hit.start)
    small = lead.group().strip().rstrip(".") in _SMALL_LEADS or not capital
    led = text[start : hit.start].strip(" .-")
    graded = _GRADE.fullmatch(led) and text[start - 2 : start - 1].isdigit()
    other = graded or _is_said(led) or _is_month(text, start, led, hit)
    other = other or _is_word(led, hit, named=start < free)
    if not led or other or (small and not text[start].isupper()):
        return hit  # "wrote the PSR. Hodan came"
    if text[start : hit.start].strip() in {"A", "I"} and not _stands_for_name(text, start, hit):
        return hit
    return hit._replace(start=start, confidence=max(hit.confidence, 0.9))


def _past_words(text: str, start: int, hit: Hit) -> int:
    """Where the lead begins without words whose letters would pass for initials.

    "ISSUED TO G PEACOCK", "at 11 a.m. Mr Hughes", "came with us. J Winter", "I am Will".
    """
    if title := _TITLE_WITHIN.search(text, start, hit.start):
        return title.start()
    for word in _SMALL_WORD.finditer(text, start, hit.start):
        if word[1] not in PARTICLES and (len(word[1]) > 1 or word.start() == start):
            start = word.end()
    while said := _SAID_BEFORE.match(text, start, hit.start):
        start = said.end()
    noted = hit.kind is not FormKind.SURNAME and _NOTE.match(text, start, hit.start)
    return noted.end() if noted else start


_TITLE_WITHIN = re.compile(r"(?<![A-Za-z])(?:Mr|Ms|Mx|Dr)\.?\s")
_SMALL_WORD = re.compile(r"(?<![A-Za-z])(?!m[rsx]|miss|dr)([a-z]{1,3})\.? ")
_NOTE = re.compile(r"(?:P\.? ?S|N\.? ?B|(?<=T/)C)\.? ")  # postscript, note, telephone call
_LETTERED = 2  # letters that somebody goes by
_DAY = re.compile(r"\d(?:st|nd|rd|th)?(?: of)? $")
_GRADE = re.compile(r"[A-E] [CP]")  # "Grade 2 B P. Reece wants out"


def _is_said(led: str) -> bool:
    """Whether capitals before a name are an abbreviation or words, and no initials."""
    spelled = len(led) > 1 and led.isalpha() and led.isupper() and ordinary(led.lower())
    return led in ACRONYMS or spelled


def _is_word(led: str, hit: Hit, *, named: bool) -> bool:
    """Whether "Hit" or "Tom" before a first name is a word or somebody else, and no three initials.

    Before a surname any word may be what somebody is called.
    """
    if hit.kind is FormKind.SURNAME or not (led.isalpha() and led[1:].islower()):
        return False
    low = led.lower()
    return named or (ordinary(low) and low not in TITLES and low not in GIVEN_NAMES)


def _is_month(text: str, start: int, led: str, hit: Hit) -> bool:
    """Whether a month stands before a name ("on 3 May L was taken"), and nobody called May."""
    if not month_number(led):
        return False
    lettered = hit.end - hit.start <= _LETTERED
    timed = hit.kind is not FormKind.SURNAME and is_when(text, start, start + len(led))
    return lettered or timed or _DAY.search(text, max(0, start - 8), start) is not None


def _may_lead(low: str, start: int) -> bool:
    """Whether the word that ends before a mention is short enough for initials, or a title."""
    word = low[max(0, start - 24) : start].rstrip(" \t\n.-")[-_NO_INITIALS:]
    if not word[-1:].isalpha():
        return False
    long = len(word) == _NO_INITIALS and word.isalpha() and word.isascii()
    return not long or word in _TITLE_ENDS


def _stands_for_name(text: str, start: int, hit: Hit) -> bool:
    """Whether "A" or "I" before a surname is an initial, not a word."""
    if text[max(0, start - 2) : start - 1].islower() or text[start - 1 : start] == "(":
        return True
    if hit.kind is not FormKind.SURNAME and (hit.kind, text[start]) != (FormKind.FULL, "A"):
        return False
    if text[start - 1 : start] in {"\t", "|"} and text[hit.end : hit.end + 1] in {
        "\t",
        "\n",
        "|",
        "",
    }:
        return True  # a cell of a table and nothing else in it
    if text[hit.start + 1 : hit.start + 2].islower():
        return True  # "A Rush with her": no article stands before a capital
    if not _SHOUTS_ON.match(text, hit.end) and not text[max(0, start - 3) : start - 1].isupper():
        return True  # "signed by A READING": nothing else is in capitals
    after = _VERB_AFTER.match(text, hit.end)
    acts = after is not None and after.group(1) in VERBS
    return acts or not ordinary(text[hit.start : hit.end].lower())
