"""Names that a link, a verb or a line end holds together, whoever's they are.

"Dafydd ap Ifan" and "Niall Mac an Bhaird" are one name each; "Frank Hill" is a person where he
phones; what stands after "Dr T." on the next line belongs to the doctor, and once a landlord was
"Mr Leonard Birch", a later "Birch" is the landlord.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Callable, Iterable, Iterator

from services.redaction.detectors.entities.names.lists import propose_person
from services.redaction.detectors.entities.runs import LINKING, NAME
from services.redaction.detectors.scoring.context import VERBS, used_as_word
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.vocabulary import MONTH_NAMES, ordinary
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.text.keyword_index import standing, watch
from services.redaction.detectors.text.multisearch import occurrences
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import FORENAMES, WORD_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span, stamped

CAPITAL = r"[A-Z][A-Za-z0-9]*(?:[-'][A-Za-z]+)*"
_LINKS = (
        "ap", "ab", "ferch", "verch", "bin", "binti", "binte", "bint", "ibn", "van der", "van den", "van de",
        "de la", "de los", "von der", "Mac an", "Nic an", "Mag an", "Mhic an", "Mac Giolla", "Nic Giolla", "Ui", "Ni", "Ua",
)  # fmt: skip
_LED = re.compile(rf"(?<![A-Za-z])(?:[A-Z][a-z]+\.? )?{CAPITAL}$")
_LAST = re.compile(rf"t?{CAPITAL}(?: {CAPITAL})?(?![A-Za-z])")
_TITLED_LINK = re.compile(r"(?:Mac|Nic|Mhic) an t?[A-Z][A-Za-z]+(?![A-Za-z])")
_ACTS = cues.SPEAKS | words(
    """thought attended refused cried apologised wrote called arrived agreed summarised outlined
    updated queried raised confirmed noted added reported collected visited thinks wants
    believes admitted threatened"""
)
_WILL = tuple(
    f" {lead} {deed}"
    for lead in ("will", "to", "can", "is to", "has agreed to")
    for deed in ("ring", "call", "phone", "email", "visit", "chase", "liaise", "speak", "write", "arrange", "attend", "contact", "complete")
) + tuple(
    f" has {deed}"
    for deed in ("asked", "agreed", "confirmed", "emailed", "offered", "requested", "said", "written", "sent", "spoken", "arranged", "completed")
)  # fmt: skip
# a capital in the middle of a sentence
_INSIDE = re.compile(r"([a-z]+[,;:]?) ([A-Z][a-z]+)$")
_OPENED = re.compile(r"[.!?] ([A-Z][a-z]+)$")
_PAIR = re.compile(r"(?<![A-Za-z'-])([A-Z][a-z]+) ([A-Z][a-z]+(?:[-'][A-Z][a-z]+)?)$")
_NO_SURNAMES = TITLES | MONTH_NAMES
_IN_TIME = words(
    "in by since until till during of early late mid last next this every each the a an"
)
_ALONE = re.compile(
    r"(?:(?:^|[\n\t])(?:[ >*-]{0,4}|\[?\d{1,2}[:.]\d{2}\]? )|\d[:.]\d{2} |[-*] )([A-Z][a-z]+)$"
)
_TITLED = re.compile(
    r"(?:Miss\.|Doctor)[ \n](?:(?:van|von|de|der|den|la|ap|al|el|bin|da|di) ){0,2}[A-Z][A-Za-z]+(?:[-'][A-Z][a-z]+)*(?: [A-Z][a-z]+(?:-[A-Z][a-z]+)?)?(?![A-Za-z])"
)
_LOGIN = re.compile(
    r":? {1,2}([a-z]\.[a-z]{3,}[0-9]{0,2}|[A-Z]?[a-z]{3,}[0-9]{1,3}|[A-Z]{4,}[0-9]{1,3})(?![\w@-]|\.\w)"
)
_PRINTED = re.compile(r"(?:rinted|reated|ported|ogged|ntered|ownloaded|ccessed) by:?$")
_USER = re.compile(r":? {1,2}([a-z]{5,12})(?![\w@-]|\.\w)")
_SLOTS = (
    "Present: ", "Attendees: ", "Apologies: ", "From: ", "To: ", "Cc: ", "CC: ", "cc: ", "cc ", "Action: ", "Owner: ", "eft with ", "iving with ", "lives with ", "taying with ", " between ",
    "Chair: ", "Author: ", "Signature: ", "Signed: ", "Signed ", "Alerted: ", "Notified: ", "Informed: ", "een with: ", "Carer: ", "Checked ",
    "On duty: ", "roup: ", "embers: ", "TATEMENT OF ", "orker ", " by ",
    "ranscribed by ", "yped by ", "itnessed by ", "hecked by ", "\n- ", "ollected by ", " by: ", "all from ", "alls from ", "poke with ", "poke to ", "; ",
    "repared by ", "ompleted by ", "ritten by ", "igned by ", "ecorded by ", "eported by ", "een by ", "iven by ", "hared by ",
)  # fmt: skip
_IN_SLOT = re.compile(
    r"((?:[A-Z][a-z]+ ){1,2}(?:(?:van|von|de|der|den|la|ap|al|el|bin|da|di) ){0,2}(?:[OD]')?[A-Z][a-z]+(?:[A-Z][a-z]+)?(?:-[A-Z][a-z]+)?)(?=[.,;(<|\n]| [(<| ]| of \d| to [a-z]|'s |$)"
)
_FIRST_OF_LIST = re.compile(r"(?:[A-Z][a-z]+, )+")
PEOPLE = frozenset((Category.PERSON, Category.STAFF))
_SURNAME = re.compile(r"([A-Z][a-z]{3,}(?:-[A-Z][a-z]+)?)$")
_SURE = 0.85
_NEAR = 34


def linked(text: str) -> Iterator[Span]:
    """Names whose parts a particle joins, that stand in a slot, or that an act shows."""
    for start, end, kinds in standing("linked", lowered(text)):
        for cue, kind in kinds:
            if text.startswith(cue, start):
                yield from stamped(RULES[kind], _READ[kind](text, start, end))


def _joined(text: str, start: int, end: int) -> Iterator[Span]:
    lead = _LED.search(text, max(0, start - _NEAR), start)
    last = _LAST.match(text, end)
    if lead and last and not ordinary(lead.group().rpartition(" ")[2].lower()):
        yield propose_person(lead.start(), last.end(), 0.7)


def _titled_link(text: str, start: int, end: int) -> Iterator[Span]:  # noqa: ARG001 - as the others
    if start > 1 and (found := _TITLED_LINK.match(text, start - 2)):
        yield propose_person(start - 2, found.end(), 0.7)


def _acting(text: str, start: int, end: int) -> Iterator[Span]:
    """Whole names made of words ("Frank Hill"), where they do what only a person does."""
    if text[end : end + 1].isalpha() or not text[start - 1].islower():
        return
    if text[max(0, start - _NEAR) : start].rpartition(" ")[2].islower():
        return
    pair = _PAIR.search(text, max(0, start - _NEAR), start)
    if pair is None:
        alone = _ALONE.search(text, max(0, start - _NEAR), start)
        if alone and _somebody(alone.group(1).lower()):
            yield propose_person(*alone.span(1), 0.5)
        opened = _OPENED.search(text, max(0, start - 24), start)
        if opened and _somebody(opened.group(1).lower()):
            yield propose_person(*opened.span(1), 0.45)
        inside = _INSIDE.search(text, max(0, start - _NEAR), start)
        if inside and inside.group(1) not in _IN_TIME and _somebody(inside.group(2).lower()):
            yield propose_person(*inside.span(2), 0.45)
        return
    first, second = (part.lower() for part in pair.groups())
    if _word_name(first) and second not in _NO_SURNAMES and not used_as_word(first, second):
        yield propose_person(pair.start(), pair.end(), 0.6)


_NOBODY = _NO_SURNAMES | heads.BODIES | cues.RELATIONS | LINKING | frozenset(heads.ROLES)
_NOBODY |= words("it we us me also still as no or is be")  # "It noted", "Also said"


def _word_name(word: str) -> bool:
    return word in GIVEN_NAMES and (word in WORD_NAMES or ordinary(word))


def _somebody(word: str) -> bool:
    """Whether a word that does what only people do is somebody ("told Winter", "Price agreed")."""
    return _word_name(word) or (word in WORD_NAMES and word not in _NOBODY)


def _after_title(text: str, start: int, end: int) -> Iterator[Span]:  # noqa: ARG001 - as the others
    found = _TITLED.match(text, start)
    if found is None:
        return
    title, broken, below = found.group().partition("\n")
    # "Senior Doctor", then "Plan" on the next line
    if not (broken and title == "Doctor" and ordinary(below.lower())):
        yield propose_person(start, found.end(), 0.9)


def _login(text: str, start: int, end: int) -> Iterator[Span]:
    """Who a print-out says it was made by."""
    login = _LOGIN.match(text, end - 1)
    if login is None and _PRINTED.search(text, max(0, start - 12), end - 1):
        user = _USER.match(text, end - 1)
        login = user if user and not ordinary(user.group(1)) else None
    if login:
        yield Span(*login.span(1), Category.HANDLE, "user name", Reason.DIRECT_ID, NAME, 0.6)


def _in_slot(text: str, start: int, end: int) -> Iterator[Span]:
    """Whole names made of words ("Ivy Green"), where a list, a link or a verb names somebody."""
    at = end
    while found := _IN_SLOT.match(text, at):
        first, *others = found.group(1).lower().split()
        named = first in GIVEN_NAMES or first in FORENAMES
        if named and not used_as_word(first, others[0]) and not _common(others[-1]):
            yield propose_person(*found.span(1), 0.6)
        at = found.end() + 2  # the next of a list
    if at == end and text[start:end].endswith(": ") and (lone := _FIRST_OF_LIST.match(text, end)):
        yield from _in_slot(text, lone.end(), lone.end())


def _common(last: str) -> bool:
    """Whether a word ends the name of a thing and is no surname."""
    return ordinary(last) and last not in WORD_NAMES and len(last) > 5  # noqa: PLR2004


_READ: dict[str, Callable[[str, int, int], Iterator[Span]]] = {
    "joined": _joined,
    "titled link": _titled_link,
    "act": _acting,
    "title": _after_title,
    "login": _login,
    "slot": _in_slot,
}
RULES = {kind: f"linked.{kind.replace(' ', '-')}" for kind in _READ}
"""Each way to read a cue is a rule with a name of its own."""
_CUES: dict[str, tuple[str, ...]] = {
    "joined": tuple(f" {link} " for link in _LINKS),
    "titled link": ("c an ",),
    "act": (*(f" {verb}" for verb in _ACTS), *_WILL),
    "title": ("Miss.", "Doctor"),
    "login": (" by ", " by: "),
    "slot": _SLOTS,
}
_WATCHED: dict[str, list[tuple[str, str]]] = {}
for _kind, _cues in _CUES.items():
    for _cue in _cues:
        _WATCHED.setdefault(_cue.lower(), []).append((_cue, _kind))
watch("linked", _WATCHED)


def later(text: str, spans: Iterable[Span]) -> Iterator[Span]:
    """Surnames of people whom the text named in full with a title, met alone later on."""
    known: dict[str, Span] = {}
    for span in spans:
        if span.category in PEOPLE and not span.entry and span.confidence >= _SURE:
            written = text[span.start : span.end].split()
            titled = len(written) > 1 and written[0].rstrip(".").lower() in TITLES
            if titled and (last := _SURNAME.search(written[-1])):
                known.setdefault(last.group(1), span)
    for at, end, name in occurrences(text, known):
        if text[at - 1 : at].isalnum() or text[end : end + 1].isalnum():
            continue
        if not ordinary(name.lower()) or _person_here(text, at, end):
            span = known[name]
            yield Span(at, end, span.category, span.label, span.reason, NAME, 0.5)


_BEFORE = re.compile(r"[a-z,(/&:] ?$")
_AFTER = re.compile(r"[,)'/:]| ([a-z]+)")


def _person_here(text: str, start: int, end: int) -> bool:
    """Whether a surname that is a word stands where a person would."""
    after = _AFTER.match(text, end)
    acts = bool(after and after.group(1) in VERBS)
    return acts or (
        _BEFORE.search(text, max(0, start - 3), start) is not None and after is not None
    )
