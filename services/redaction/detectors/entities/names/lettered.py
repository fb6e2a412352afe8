"""People whom notes call by letters, and homes by their number.

"F says aunt did it"; "KA" in the column for who wrote it; "TGO" below a note that ends there.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections import Counter
from collections.abc import Iterator
from itertools import chain

from services.redaction.detectors.entities.runs import NAME
from services.redaction.detectors.scoring.context import before, opens_sentence
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text.multisearch import occurrences
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.date_names import SHORT_MONTH

# No "A" and no "I".
_LETTER = re.compile(r"[B-HJ-Z](?=[ ',.;\n]|\Z)(?:(?<=[ \"\n(].)|(?<=\A.))")
# What only somebody does or has.
_ACTS = re.compile(
    rf" (?:{cues.any_of(cues.SPEAKS)}|thinks|wants|wanted|was|is|has|had|did|does|went|came|lives|lived|likes|loves|hates"
    r"|feels|felt|seemed|seems|looked|looks|called|cried|refused|reports|reported|denies"
    r"|attended|presented|arrived|slept|woke|ate|stayed|played|settled|kept|took|got|ran|left|sat|put|gave|needs|needed|hid|hit|bit|fell"
    r"|(?:doesn|didn|isn|wasn|hasn|wouldn|couldn)'?t|won't|wont|can't|cant|missing|absent|[a-z]{2,}[a-df-z]ed|up|late|home|upset|tired|poorly|tearful|quiet|unsettled|to be (?:seen|told|moved|placed|collected)"
    rf"|and (?:{cues.any_of(cues.KIN)}|[B-HJ-Z](?![A-Za-z])))(?![a-z])|'s (?=[a-z])|,? {cues.any_of(cues.KIN)}(?![a-z])|(?: [+&] |\+|&)[B-HJ-Z](?![A-Za-z])"
)
_TOLD = re.compile(
    rf"(?i:{cues.any_of(cues.SPEAKS_TO)}|spoke to|saw|met|visited|seen with|lives with|contact with|on with|stays with|stayed with|staying with|left with|front of|keep|keeps|kept|leave|leaves|take|takes|collect|collects) $|(?<![A-Za-z])[B-HJ-Z] ?[+&] ?$"
)
# "their daughter, L., was taken": how judgments speak of a child
_KIN = re.compile(
    rf"(?<![A-Za-z])(?:child|(?i:{cues.any_of(cues.KIN)}|daughters|sons|twins|girl|boy)),? $"
)
_TIMED = re.compile(r"[:.][0-5]\d(?:hrs)? $")  # "14:20 R upset"
_LEADS = words(
    """and that when if but then because as while where so w with to from told asked saw by for says said thinks
    heard reported reports states stated"""
)


# Elsewhere the letter means the same person, but for "Plan B", "Vitamin K" and "M Jones".
_LETTERED = re.compile(
    r"(?i:plan|option|part|section|appendix|child|adult|vitamin|vit|year|block|unit|room|flat|ward|class|grade|hepatitis|hep|strep|group|factor"
    r"|type|schedule|annexe?|level|tier|form|set|band|step|stage|point|table|figure|gate|bay|zone|row|exhibit|team|person|parent|special"
    rf"|category|criterion|column|item|question|sample|site|area|wing|entrance|route|bus|zone|the|an?|{cues.any_of(cues.PLAIN_TITLES)}) $"
)
_NAMES_ON = re.compile(r"\.? ?[A-Z][a-z]|[./-]?[A-Z\d]|(?<=[MF]) \d")


def lone_letters(text: str) -> Iterator[tuple[int, int, str]]:
    """Capital letters that stand where only a person would: range and letter.

    A letter that does so once is read as that person throughout.
    """
    people: set[str] = set()
    others: list[int] = []
    for found in _LETTER.finditer(text):
        at, end = found.span()
        prior, marks = before(text, at)
        led = (
            prior.lower() in _LEADS
            or opens_sentence(prior, marks)
            or text[at - 2 : at] in {": ", "- "}
            or (text[at - 2 : at] == ", " and len(prior) > 1)
            or _TIMED.search(text, max(0, at - 7), at)
        )
        acts = _ACTS.match(text, end + text.startswith(". ", end))
        before_it = max(0, at - 16), at
        if (led and acts) or _TOLD.search(text, *before_it) or _KIN.search(text, *before_it):
            people.add(text[at])
            yield at, end, text[at]
        else:
            others.append(at)
    for at in others:
        lettered = _LETTERED.search(text, max(0, at - 12), at) or _NAMES_ON.match(text, at + 1)
        if text[at] in people and not lettered:
            yield at, at + 1, text[at]


# "... rang her back.\nN": what a note or a message is signed with, or who dictated and typed it
_SIGNED = re.compile(
    r"\n[> ]{0,8}(?P<v>[A-Z](?:[A-Z]{1,2}(?:/[A-Za-z]{2,3})?|\.(?:[A-Z]\.){1,2})?)[ \t]{0,2}(?P<kiss>[xX]{0,3})(?=\n|$)"
)
_ENDED = re.compile(r"[a-z0-9)][.!?]\n?$")
# the same below an empty line, or last of all, however the note before it ends: "\n\nTK\n"
_ALONE = re.compile(r"\n(?P<v>[A-Z]{2,3}|[a-z]{2,3})[ \t]{0,2}(?=\n\s*\n|\s*$)")
_HEADED = re.compile(r"[^\n]{20}\n\n?$")  # a sentence, not a form's short lines
# "... What next? F", and "my mobile till 9" above a "J": one letter ends a whole message
_LAST_LETTER = re.compile(
    r"[B-HJ-Z](?:(?<=[a-z0-9)][.!?] .)|(?<=[a-z0-9).!?]\n.))(?=[ xX]{0,4}\n?(?:$|\n|From:|Sent:|>))"
)
_CELL = re.compile(
    r"[|\t;] ?(?P<v>[A-Z]{2,3}(?:(?:, ?|/| ?& ?)[A-Z]{2,3})*|[a-z]{2,3}(?: ?[/&+] ?[a-z]{2,3})*) ?(?=[|\t;\n]|$)"
)
# "#9 Mon 6 Nov AV": who wrote an entry, at the end of its heading
_HEADING = re.compile(rf"(?:[0-9-]|{SHORT_MONTH}|Sept)[ \t]{{1,4}}$")
# "Members PK, SB, OD": a row of letters most of which stand for nothing
_ROW = re.compile(r"[A-Z](?<![\w/&.'-].)[A-Z](?:, ?[A-Z]{2}){2,}(?![\w/&-])")
# Two or three capitals by themselves: "AB agrees", "exh WG/1", "Sent off. HL" at the end of a line.
_LETTERS = re.compile(r"[A-Z](?<![\w/&.'-].)[A-Z]{1,2}(?=[ /\n]|$)")
_ACTING = re.compile(
    rf" (?:{cues.any_of(cues.SPEAKS)}|agrees|agreed|brought|gave|took|came|cried|laughed|thinks|spoke to|called|visited|met with|signed"
    r"|to (?:ring|chase|call|phone|email|speak|send|book|ask|check|update|contact|visit|write|complete))(?![a-z])"
)
# "21:49 4471 CALLER RANG BACK": who typed each entry of a log
_TYPED = re.compile(
    r"(?:^|\n)(?:[\d/.-]{6,10} )?\d\d:?\d\d(?::\d\d)?[ \t|]{1,4}(?P<v>[A-Z]{0,2}\d{3,5}[A-Z]{0,2})(?=[ \t|])"
)
_ENTRIES = 3  # that begin alike
_EXHIBIT = re.compile(r"/\d{1,3}(?![\w/])")
_LAST = re.compile(r"[a-z0-9)][.!?,] $")
_SMALL_LAST = re.compile(
    r"[.!?] (?<=[a-z0-9)].{2})(?P<v>[a-z]{2,3})(?=[ \t]{0,2}(?:\n|$))"
)  # "... follow. mh"
# Who sends a record, in the same kind of column, and capitals that are nobody's.
_POSTS = words("gp hv sw pc dc ps ds na nfa yes no nil tbc mo fa all dsl dht ht ta la")
_NOBODY = _POSTS | words("uk eu us un tv ok id it we")
_LINE_END = frozenset(("\n", ""))
_LEAST = 2


def letters_for_people(text: str) -> Iterator[Span]:
    """Initials that sign, act, produce an exhibit, or fill a column with who wrote each row."""
    found = [*_by_place(text), *_signers(text)]
    yield from found
    known = {text[s.start : s.end] for s in found if s.category is Category.STAFF}
    known = {letters for letters in known if letters.isupper() and letters not in ACRONYMS}
    for start, end, _ in occurrences(text, known):
        if _APART.match(text, end) and not _JOINED.search(text, max(0, start - 5), start):
            yield _writer(start, end)


# The same letters wherever else they stand by themselves: "Helped KB with sums".
_APART = re.compile(r"(?=[ ,;:)\n]|\.(?!\S)|'s |$)(?! [A-Z]{2})")
_JOINED = re.compile(r"[\w/&.'-]$|(?:the|an?|The|An?) $")
# Who signs the entries of a log, whatever the letters mean elsewhere: "... no time.  SW"
_ENTRY_END = re.compile(
    r"[A-Z](?:(?<=[.!?\"')] .)|(?<=[.!?\"')]  .)|(?<=    .))[A-Z]{1,2}(?=[ \t]{0,3}(?:\n|$)|, [a-z]{4,12}(?: [a-z]{2,12})?\n)"
)
_BRACKETED = re.compile(r"(?<=\()[A-Z]{2,3}(?=\))")
# What ends a line as well: outcomes, hours, how and how often a medicine is given, and who is told.
_OUTCOMES = words(
    """ok no na nr vm lm am pm iv im sc po pr sl pv ng io bd od om on qds tds prn nfa dna wnb tbc tba nad uk low you yes all upp nfs csc mdt
    gp hv pc ed ae wb wbr la cp cin lac rip asap nb fu mot eta nil cxr uti ot pt"""
)


def _signers(text: str) -> Iterator[Span]:
    """Letters that end two entries or more, and stand in brackets of their own elsewhere."""
    ends = [
        found
        for found in _ENTRY_END.finditer(text)
        if found.group().lower() not in _OUTCOMES
        and (found.group() in ACRONYMS or not ordinary(found.group().lower()))
    ]
    often = Counter(found.group() for found in ends)
    signers = {letters for letters, count in often.items() if count >= _LEAST}
    if signers:
        for found in chain(ends, _BRACKETED.finditer(text)):
            if found.group() in signers:
                yield _writer(*found.span())


def _by_place(text: str) -> Iterator[Span]:
    yield from _signatures(text)
    typed = [found.span("v") for found in _TYPED.finditer(text)]
    if len(typed) >= _ENTRIES:
        for where in typed:
            yield Span(*where, Category.STAFF_NUMBER, "staff number", Reason.STAFF, NAME, 0.75)
    if "|" in text or "\t" in text:
        yield from _columns(text, [cell.span("v") for cell in _CELL.finditer(text)])
    headings: list[tuple[int, int]] = []
    for found in _LETTERS.finditer(text):
        start, end = found.span()
        if text[end : end + 1] in _LINE_END and _HEADING.search(text, max(0, start - 5), start):
            headings.append((start, end))
        elif found.group() not in ACRONYMS and found.group().lower() not in _NOBODY:
            yield from _by_themselves(text, start, end)
    yield from _columns(text, headings)
    for row in _ROW.finditer(text):
        yield from _columns(text, [row.span()])


def _by_themselves(text: str, start: int, end: int) -> Iterator[Span]:
    if exhibit := _EXHIBIT.match(text, end):
        of_police = Category.POLICE_NUMBER, "exhibit reference", Reason.DIRECT_ID
        yield Span(start, exhibit.end(), *of_police, NAME, 0.5)
    elif _ACTING.match(text, end) or (
        text[end : end + 1] in _LINE_END and _LAST.search(text, max(0, start - 3), start)
    ):
        yield _writer(start, end)


def _signatures(text: str) -> Iterator[Span]:
    for found in _SIGNED.finditer(text):
        letters, where = found.group("v"), found.span("v")
        ended = _ENDED.search(text, max(0, found.start() - 3), found.start())
        if not (ended or found.group("kiss")):
            continue
        if len(letters) == 1:
            yield Span(*where, Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, 0.4)
        elif letters not in ACRONYMS:
            yield _writer(*where)
    for found in chain(_ALONE.finditer(text), _SMALL_LAST.finditer(text)):
        low = found.group("v").lower()
        told = text[found.start()] != "\n" or _HEADED.search(
            text, max(0, found.start() - 21), found.start() + 1
        )
        if told and low.upper() not in ACRONYMS and not (ordinary(low) or low in _NOBODY):
            yield _writer(*found.span("v"))
    for found in _LAST_LETTER.finditer(text):
        yield Span(*found.span(), Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, 0.35)


def _columns(text: str, cells: list[tuple[int, int]]) -> Iterator[Span]:
    written = [letters for cell in cells for letters in _GROUP.finditer(text, *cell)]
    unknown = sum(not _known(letters.group()) for letters in written)
    if unknown >= _LEAST and 2 * unknown >= len(written):
        for letters in written:
            if letters.group().lower() not in _POSTS and not _word(letters.group()):
                yield _writer(*letters.span())


_GROUP = re.compile(r"[A-Za-z]{2,3}")


def _known(letters: str) -> bool:
    return letters.upper() in ACRONYMS or _word(letters)


def _word(letters: str) -> bool:
    """Whether small letters in a cell are a word: "off", "no", "dad"."""
    return letters.islower() and (ordinary(letters) or letters.upper() in ACRONYMS)


def _writer(start: int, end: int) -> Span:
    return Span(start, end, Category.STAFF, "Professional", Reason.STAFF, NAME, 0.4)


_AT = re.compile(r"[a-z] at $")
_HOME_BEFORE = re.compile(
    r"(?:(?<![A-Za-z])(?i:outside|opposite|round(?: to| at)?|neighbours? (?:at|of|from)|people at|residents? (?:of|at)"
    r"|liv(?:es?|ed|ing) at|back to|next door to|knock(?:ed|ing) (?:at|on)|door (?:of|at)|come to|meet at|address is))[ ]$"
)
_MESSAGE_BEFORE = re.compile(r"(?:^|\n|[A-Za-z]: )$")
_NOT_MEASURED = re.compile(
    r"(?![\w/%:-]|[.,]\d| (?:mgs?|mls?|kgs?|g|cms?|mm|years?|yrs?|months?|weeks?|days?|hours?|hrs?|min(?:ute)?s?|times|people|children)(?![a-z]))"
)
_ASKED = re.compile(r" ?(?:\?|yea?h?|yh|yes|now|tonight|later|innit|right)(?![a-z])|[.!]?(?:\n|$)")


def is_door(text: str, start: int, end: int) -> bool:
    """Whether a number that is that of a registered home stands for the home."""
    if not _NOT_MEASURED.match(text, end):
        return False
    if _HOME_BEFORE.search(text, max(0, start - 20), start):
        return True
    if _AT.search(text, max(0, start - 5), start) and text[end : end + 1] in {".", ",", ";", "\n"}:
        return True
    said = end - start > 2 and _MESSAGE_BEFORE.search(text, max(0, start - 3), start)  # noqa: PLR2004
    return bool(said) and _ASKED.match(text, end) is not None
