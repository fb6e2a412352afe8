"""Derives what to look for from register values: every form a value is likely to be written in.

Strict by default: each part of a person's name alone counts. What is looked for and how:

* ``phrases``: sequences of whole words (names whole and parts, surname first, initials and
  surname, house and street, postcodes, handles, e-mail addresses in words);
* ``tights``: letters and digits run together, wherever they stand (slugs, file names, split text);
* ``glued``: name parts inside a chunk that looks like a handle, an address or a file name;
* ``digits``: phone numbers, numeric identifiers, postcodes and short codes (see ``numbers``);
* ``days`` and ``serials``: dates of birth, and their numbers in a spreadsheet;
* ``names``: single parts of names, for what typing and scanning make of them (see ``near``).
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from services.redaction.proof.fold import plain, tight, word_set, words
from services.redaction.proof.registered.caseless_names import list_patterns
from services.redaction.proof.registered.days import Day, written_as
from services.redaction.proof.registered.everyday import EVERYDAY
from services.redaction.proof.registered.numbers import MEDIUM_FROM, SHORTEST
from services.redaction.proof.registered.register import Value, Values
from services.redaction.proof.registered.wordlike import FUNCTION_WORDS, TITLES, WORDLIKE

TIGHT_FROM = 8  # shorter run-together forms occur by chance
GLUED_FROM = 5
_SHORT = 3  # given names this short count only when they begin with a capital
_PARTICLES = word_set("de da di do du del van von der den la le el al bin ibn the of and")
_CALLED = word_set("uncle aunt aunty auntie nan nana gran granny grandad baby")
_POSTCODE = re.compile(r"\b([A-Z]{1,2}\d[A-Z\d]?)\s*(\d[A-Z]{2})\b", re.IGNORECASE)
_STREETS = {
    "road": "rd", "street": "st", "avenue": "ave", "grove": "gr", "close": "cl", "lane": "ln",
    "drive": "dr", "court": "ct", "crescent": "cres", "terrace": "terr", "place": "pl",
    "gardens": "gdns", "square": "sq", "mount": "mt", "saint": "st",
}  # fmt: skip
_STREET_ENDS = (
    frozenset(_STREETS)
    | frozenset(_STREETS.values())
    | word_set(
        "rise way walk view row mews hill green park fold croft bank yard vale meadows parade"
    )
)
# Nearly every town has one: without its number such a street points nowhere.
_EVERYWHERE = word_set("high main")


@dataclass(frozen=True, slots=True)
class Needle:
    """One form of one value. ``capital``: counts only where each word begins with a capital.

    ``surname`` has the words of the surname, in a form that is only that and initials.
    """

    entry: int
    kind: str
    form: str
    capital: bool = False
    surname: tuple[str, ...] = ()


@dataclass(slots=True)
class Needles:
    """All forms, ready for ``search``; ``allowed`` are values the audience may see."""

    phrases: dict[str, list[tuple[tuple[str, ...], Needle]]] = field(default_factory=dict)
    tights: dict[str, Needle] = field(default_factory=dict)
    glued: dict[str, Needle] = field(default_factory=dict)
    digits: dict[str, Needle] = field(default_factory=dict)
    days: dict[Day, Needle] = field(default_factory=dict)
    serials: dict[str, Needle] = field(default_factory=dict)
    names: dict[str, Needle] = field(default_factory=dict)
    spared: set[str] = field(default_factory=set)
    allowed: dict[str, list[tuple[str, ...]]] = field(default_factory=dict)
    longer: dict[str, list[str]] = field(default_factory=dict)
    caseless: dict[str, Needle] = field(default_factory=dict)  # by regular expression
    readable_forms: set[tuple[str, ...]] = field(default_factory=set)

    def stands(self, form: str, letters: str) -> bool:
        """Whether a glued form is among letters, and not just in a longer name that may be seen.

        A mother called Horváthová reads her own name, and not her son's.
        """
        for name in self.longer.get(form, ()):
            letters = letters.replace(name, " ")
        return form in letters

    def hides_only_initials(self, needle: Needle) -> bool:
        """Return whether a form is initials beside a surname that the audience may read."""
        return needle.surname in self.readable_forms


def derive(values: Values) -> Needles:
    """Everything to look for; what the audience may see under a kept entry is left out."""
    needles, kept = Needles(), Needles()
    for value in values.hidden:
        _add(needles, value)
    for value in values.kept:
        _add(kept, value)
    _subtract(needles, kept)
    seen = " ; ".join(plain(value.text) for value in values.kept)
    needles.caseless = {key: n for key, n in needles.caseless.items() if not re.search(key, seen)}
    phrases = [words(value.text) for value in values.kept]
    needles.spared = {word for phrase in phrases for word in phrase}
    for phrase in phrases:
        if phrase:
            needles.allowed.setdefault(phrase[0], []).append(phrase)
    _drop_allowed(needles, {"".join(phrase) for phrase in phrases})
    for form in needles.glued:
        if longer := [word for word in needles.spared if form in word]:
            needles.longer[form] = longer
    for form in needles.digits:
        if longer := [other for other in (*kept.digits, *kept.tights) if form in other]:
            needles.longer[form] = longer
    _note_readable_forms(needles, kept, phrases)
    return needles


def _note_readable_forms(
    needles: Needles, kept: Needles, readable: Sequence[tuple[str, ...]]
) -> None:
    """Note which forms may be read, and the readable names that spell one with an initial."""
    for known in kept.phrases.values():
        needles.readable_forms.update(form for form, _ in known)
    runs = ["".join(name) for name in readable]
    for form, needle in needles.tights.items():
        if needles.hides_only_initials(needle):
            needles.longer[form] = [run for run in runs if form in run]  # Isla, and A. Whitaker


def _add(needles: Needles, value: Value) -> None:
    match value.kind:
        case "name":
            _add_person(needles, value)
        case "whole-name":
            _add_phrase(needles, value, words(value.text))
            _add_tight(needles, value, words(value.text))
        case "dob":
            _add_day(needles, value)
        case "address":
            _add_address(needles, value)
        case "phone":
            _add_phone(needles, value)
        case "email" | "handle":
            _add_handle(needles, value)
        case _:
            _add_identifier(needles, value)


def _add_person(needles: Needles, value: Value) -> None:
    for written, pattern in list_patterns(plain(value.text)):
        needles.caseless.setdefault(pattern, Needle(value.entry, value.kind, written))
    names = [word.split("'") for word in re.split(r"[\s,]+", plain(value.text)) if word]
    parts = [words("'".join(name)) for name in names]
    parts = [p for p in parts if p and not (len(p) == 1 and p[0] in TITLES)]
    if not parts:
        return
    full = [part for part in parts if len("".join(part)) > 1]
    for part in parts:
        if full != [part] or len(parts) == 1 or "".join(part) not in _CALLED:
            _add_part(needles, value, part, alone=len(parts) == 1)
    if len(parts) == 1:
        return
    everything = tuple(word for part in parts for word in part)
    first, last = parts[0], parts[-1]
    initialled = _list_initialled_forms(parts)
    for form in (everything, first + last, last + first, last + everything[: -len(last)]):
        # The register itself may give no more of a name than "S Whitaker".
        surname = last if form in initialled else ()
        _add_phrase(needles, value, form, capital=FUNCTION_WORDS.issuperset(form), surname=surname)
        _add_tight(needles, value, form, surname=surname)
    wordlike = _is_word("".join(last))  # "A. Fox", and not "a fox"
    for form in initialled:
        _add_phrase(needles, value, form, capital=wordlike, surname=last)
        if not wordlike and form[-len(last) :] == last:  # "speaks English" holds S English
            _add_tight(needles, value, form, surname=last)


def _list_initialled_forms(parts: Sequence[tuple[str, ...]]) -> list[tuple[str, ...]]:
    """Return the surname with the first initial, and with all of them, on either side."""
    surname = parts[-1]
    if len("".join(surname)) == 1:
        return []  # two initials name nobody, and stand anywhere
    initials = tuple(part[0][0] for part in parts[:-1])
    forms = []
    for written in (initials[:1], initials, ("".join(initials),)):
        forms += [written + surname, surname + written]
    return forms


def _is_word(name: str) -> bool:
    return name in WORDLIKE or name in EVERYDAY or name in FUNCTION_WORDS


def _add_part(needles: Needles, value: Value, part: tuple[str, ...], *, alone: bool) -> None:
    joined = "".join(part)
    if len(joined) < 2 or (joined in _PARTICLES and not alone):  # noqa: PLR2004 - a single letter
        return
    capital = len(joined) <= _SHORT or _is_word(joined)
    _add_phrase(needles, value, part, capital=capital if len(part) == 1 else len(joined) <= _SHORT)
    if len(part) > 1:
        _add_phrase(needles, value, (joined,), capital=_is_word(joined))
        for piece in part:
            if len(piece) > _SHORT:
                _add_part(needles, value, (piece,), alone=False)
    if len(joined) <= _SHORT or joined in WORDLIKE:
        return
    for ending in ("s", "es"):
        family = (*part[:-1], part[-1] + ending)
        _add_phrase(needles, value, family, capital=capital or _is_word(joined + ending))
    if len(joined) >= GLUED_FROM:
        needle = Needle(value.entry, value.kind, joined)
        needles.names.setdefault(joined, needle)
        if not capital:
            needles.glued.setdefault(joined, needle)


def _add_address(needles: Needles, value: Value) -> None:
    for hit in _POSTCODE.finditer(value.text):
        outward, inward = hit.group(1).lower(), hit.group(2).lower()
        _add_phrase(needles, value, (outward, inward))
        _add_phrase(needles, value, (outward + inward,))
        _add_number(needles, value, outward + inward)
    for line in re.split(r"[,\n]", _POSTCODE.sub("", value.text)):
        found = words(line)
        _add_street(needles, value, found)
        if len(found) > 1 and any(any(c.isdigit() for c in word) for word in found):
            for form in _street_forms(found):
                _add_phrase(needles, value, form)
                _add_tight(needles, value, form)
    whole = words(_POSTCODE.sub("", value.text))
    if len(whole) > 1:
        _add_phrase(needles, value, whole)


def _add_street(needles: Needles, value: Value, found: tuple[str, ...]) -> None:
    """The street without the house: it still says where somebody lives."""
    numbers = [at for at, word in enumerate(found) if any(c.isdigit() for c in word)]
    street = found[numbers[-1] + 1 if numbers else 0 :]
    if len(street) < 2 or street[-1] not in _STREET_ENDS or street[0] in _EVERYWHERE:  # noqa: PLR2004
        return
    for form in _street_forms(street):
        _add_phrase(needles, value, form, capital=True)
    run = "".join(street)
    if len(run) >= TIGHT_FROM:
        needles.glued.setdefault(run, Needle(value.entry, value.kind, run))


def _street_forms(found: tuple[str, ...]) -> Iterable[tuple[str, ...]]:
    yield found
    for full, short in _STREETS.items():
        if found[-1] == full:
            yield (*found[:-1], short)
        elif found[-1] == short:
            yield (*found[:-1], full)


def _add_handle(needles: Needles, value: Value) -> None:
    form = words(value.text)
    _add_phrase(needles, value, form, capital=len(form) == 1 and _is_word(form[0]))
    _add_tight(needles, value, form)
    local = words(value.text.split("@")[0]) if value.kind == "email" else ()
    if len("".join(local)) >= GLUED_FROM and "".join(local) not in WORDLIKE:
        _add_phrase(needles, value, local)
        _add_tight(needles, value, local)


def _add_phone(needles: Needles, value: Value) -> None:
    number = re.sub(r"\D", "", value.text)
    national = re.sub(r"^(?:0044|44(?=\d{9})|0)0?", "", number)
    if len(national) >= MEDIUM_FROM:
        _add_number(needles, value, national)
    elif number:
        _add_phrase(needles, value, words(value.text))
        _add_number(needles, value, number)


def _add_identifier(needles: Needles, value: Value) -> None:
    form = words(value.text)
    run = "".join(form)
    if not run:
        return
    _add_phrase(needles, value, form)
    _add_phrase(needles, value, (run,))
    if run.isdigit():
        _add_number(needles, value, run)
        if len(bare := run.lstrip("0")) >= MEDIUM_FROM:
            _add_number(needles, value, bare)  # as a spreadsheet keeps it
    elif any(c.isdigit() for c in run):
        if len(run) >= MEDIUM_FROM:
            needles.tights.setdefault(run, Needle(value.entry, value.kind, run))
        else:
            _add_number(needles, value, run)


def _add_number(needles: Needles, value: Value, run: str) -> None:
    if len(run) >= SHORTEST:
        needles.digits.setdefault(run, Needle(value.entry, value.kind, run))


def _add_day(needles: Needles, value: Value) -> None:
    day = date.fromisoformat(value.text)
    needle = Needle(value.entry, value.kind, value.text)
    for form in written_as(day):
        needles.days.setdefault(form, needle)
    serial = str((day - date(1899, 12, 30)).days)
    needles.serials.setdefault(serial, needle)


def _add_phrase(
    needles: Needles,
    value: Value,
    form: tuple[str, ...],
    *,
    capital: bool = False,
    surname: tuple[str, ...] = (),
) -> None:
    if not form or len("".join(form)) < 2:  # noqa: PLR2004 - one letter names nobody
        return
    known = needles.phrases.setdefault(form[0], [])
    for index, (other, needle) in enumerate(known):
        if other == form:
            known[index] = (form, _share_form(needle, surname))
            return
    known.append((form, Needle(value.entry, value.kind, " ".join(form), capital, surname)))


def _add_tight(
    needles: Needles, value: Value, form: Sequence[str], *, surname: tuple[str, ...] = ()
) -> None:
    run = tight("".join(form))
    if len(run) >= TIGHT_FROM:
        needle = needles.tights.get(run) or Needle(value.entry, value.kind, run, surname=surname)
        needles.tights[run] = _share_form(needle, surname)


def _share_form(needle: Needle, surname: tuple[str, ...]) -> Needle:
    """Return the needle of a form that two values spell, such as a shop called Whitaker's.

    It stays a surname with initials only if it is that for both.
    """
    return needle if needle.surname == surname else replace(needle, surname=())


def _subtract(needles: Needles, kept: Needles) -> None:
    """What an audience may see under one entry cannot be withheld under another."""
    for first, known in kept.phrases.items():
        forms = {form for form, _ in known}
        left = [(f, n) for f, n in needles.phrases.get(first, []) if f not in forms]
        needles.phrases[first] = left
    for mine, theirs in (
        (needles.tights, kept.tights),
        (needles.glued, kept.glued),
        (needles.names, kept.names),
        (needles.digits, kept.digits),
        (needles.serials, kept.serials),
    ):
        for form in theirs:
            mine.pop(form, None)
    for day in kept.days:
        needles.days.pop(day, None)


def _drop_allowed(needles: Needles, allowed: set[str]) -> None:
    for mine in (needles.tights, needles.glued, needles.digits, needles.names):
        for form in [f for f in mine if f in allowed]:
            del mine[form]
    for first, known in needles.phrases.items():
        needles.phrases[first] = [(f, n) for f, n in known if "".join(f) not in allowed]
