"""Register values as people type them, taken apart into the values that documents hold.

"07700 900417 (until 2023)" or "Sarah Jones (née Price)" stands in no document. Sought as it is
typed it would match nothing, and nobody would be told. Each function here takes one typed line and
answers its values; a plain value comes back as it is. Only a remark is dropped: what might be a
value is kept as one.
"""

import re
from collections.abc import Callable, Iterable, Iterator

from services.redaction.domain.register.generic_words import GENERIC
from services.redaction.domain.register.kinship import select_kin
from shared.text.date_names import SHORT_MONTH

_REMARKS = (GENERIC | select_kin("remark")).union(
    """adopted age aged approx at b before birth born by contact current d dead deceased died dob
    estranged first for former from full given here id in incident last late legal lived lives
    living main middle missing mobile moved name new no not now number old on only personal please
    preferred previous prison pronounced real see since sometimes sp spelling spelt still
    surname tbc temporary till unborn unconfirmed unverified
    until used uses was with work
    discord facebook fb insta instagram playstation psn roblox snap snapchat telegram tiktok twitter
    whatsapp x xbox youtube account handle username""".split()
)
_NAMES_TOO = frozenset(
    {"Charity", "Church", "Driver", "Friend", "Head", "House", "Judge", "Key", "Main", "Young"}
)
_AT_HOME = select_kin("home")
_ABOUT_OTHERS = frozenset({"at", "by", "for", "from", "in", "of", "see", "to", "with"})
_ASIDE = re.compile(r"(?<!\S)[(\[]([^()\[\]]*)[)\]](?!\w)")
_QUOTED = re.compile(r"(?<!\S)(?:[\"“]([^\"“”]+)[\"”]|['‘]([^'‘’ ]+)['’])(?![^\s,;])")  # noqa: RUF001
# With a capital "Nee", "Aka" and "Alias" are names.
_FORMER_NAME = r"(?i:née|(?:maiden|married|birth) name)|nee(?= )"
_FORMER = rf"(?i:formerly|previously)|{_FORMER_NAME}"
_ALIAS = r"(?i:a\.k\.a\.?|a/k/a|(?:also )?known as|goes by|nickname)|(?:aka|AKA|alias)(?=:? )"
_OTHER_NAME = re.compile(rf"(?<![\w-])(?:({_FORMER})|{_ALIAS})(?![\w-]):?")
# In a sentence, "formerly" and "previously" seldom lead to a name.
_LEAD_IN = re.compile(rf"(?<![\w-])(?:{_FORMER_NAME}|{_ALIAS})[\s:\"'\u2018\u201c]*\Z")
_NAMES_APART = re.compile(r";| or |(?<=\w\w) ?/ ?(?=\w\w)| [-\u2013] ")
_APART = re.compile(r"[,;] | or | and ")
_WORD = re.compile(r"[^\W_]+(?:['\u2019-][^\W_]+)*")
_OWNED = re.compile(r"['\u2019]s$")
_WHEN = re.compile(r"\b(?:\d{1,2}[./]\d{1,2}[./](?:\d\d){1,2}|(?:19|20)\d\d(?:-\d{2,4})?)\b")
_MONTH = re.compile(rf"(?i)\b(?:{SHORT_MONTH})[a-z]*(?= (?:19|20)\d\d\b)")
_HEADING = re.compile(r"^([^\W\d][^:@/\d]{0,30}):(?!//) *(?=\S)")
_WORDS_AROUND = re.compile(r"^(?:[A-Z]?[a-z]+\.? )+|(?:[ ,-]+[A-Z]?[a-z]{2,})+$")
_DIALLED = re.compile(r"(?:\+|\((?=\d))?\d[\d ().-]*\d")
_NEXT_NUMBER = re.compile(r"(?<=\d{3}) +(?=0\d{4})")
_EMAIL = re.compile(r"[\w.%+'-]+@[\w-]+(?:\.[\w-]+)+")
_PROFILE = re.compile(r"(?i)(?:https?://)?[\w.-]+\.[a-z]{2,}/(?:[\w-]+/)*(@?[\w.-]{3,})/?(?:\?.*)?")
_STREET = (
    r"(?:road|rd|street|st|avenue|ave|close|grove|crescent|drive|lane|terrace|gardens|way|place"
    r"|court|square|walk|mews|rise)\b\.?"
)
_STREET_RUNS_ON = re.compile(
    rf"(?i)(?<=[a-z][a-z'] )({_STREET}) +(?=[a-z]{{3}})(?![^,\d]*\b{_STREET})"
    r"(?!(?:end|east|west|north|south|top|side|head|foot)\b)"
)
_WHOLE_NUMBER, _LOCAL_NUMBER, _CODE = 9, 6, 5
"""Least figures of a telephone number with and without its area; least characters of a code."""


def apart(lines: Iterable[str], values_of: Callable[[str], Iterable[str]]) -> tuple[str, ...]:
    """The values of all lines in their order, each once; a line that gives none stays as it is."""
    found: dict[str, None] = {}
    for line in lines:
        found |= dict.fromkeys(_settled(line, values_of))
    return tuple(found)


def _settled(line: str, values_of: Callable[[str], Iterable[str]]) -> Iterator[str]:
    """Taken apart until nothing changes, so that a saved register reads the same again."""
    values = (" ".join(value.split()).strip(" ,;:") for value in values_of(line))
    parts = [value for value in values if _WORD.search(value)]
    for part in parts or [line]:
        yield from _settled(part, values_of) if len(part) < len(line) else [part]


def person_names(line: str) -> Iterator[str]:
    """The name itself, and those in brackets, in quotation marks or after "née" and "aka"."""
    rest, asides = _without_asides(line)
    called = ["".join(one) for one in _QUOTED.findall(rest)]
    own, *others = _NAMES_APART.split(_QUOTED.sub(" ", rest))
    first, *marked = _OTHER_NAME.split(own)
    yield first
    yield from called
    yield from _introduced(first, marked)
    for aside in (*others, *asides):
        plain, *marked = _OTHER_NAME.split(aside)
        for piece in _APART.split(plain):
            yield _names_in(piece) if _is_remark(piece) and not _is_pet_name(piece) else piece
        yield from _introduced(first, marked)


def _introduced(name: str, marked: list[str | None]) -> Iterator[str]:
    """What follows each "née" or "aka"; a former surname gets the first name."""
    for former, said in zip(marked[::2], marked[1::2], strict=True):
        for other in _APART.split(said or ""):
            alone = former and len(other.split()) == 1 and len(name.split()) > 1
            given = name.partition(",")[2].split() or name.split()[:-1]
            yield " ".join([*given, other]) if alone else other


def _is_pet_name(text: str) -> bool:
    """Whether "Baby Bear" or "Nanny Pat" stands there: capitals throughout, and a name last."""
    words = text.split()
    called = all(word.istitle() and word.isalpha() for word in words)
    return called and words[0].lower() in _AT_HOME and not _remarks(words[-1])


def _names_in(remark: str) -> str:
    """Of "Millie at school" the name; nothing of "mother of Amelia" or "Amelia's mum"."""
    kept = []
    for word in _WORD.findall(_MONTH.sub(" ", remark)):
        if word.lower() in _ABOUT_OTHERS:
            break
        if word[0].isupper() and not _remarks(word) and not _OWNED.search(word):
            kept.append(word)
    return " ".join(kept)


def body_names(line: str) -> Iterator[str]:
    """The name as typed, for brackets may be part of it; also without them, and a former name."""
    rest, asides = _without_asides(line)
    yield line
    yield from _OTHER_NAME.split(rest)[::2]
    for aside in asides:
        yield from _OTHER_NAME.split(aside)[2::2]


def addresses(line: str) -> Iterator[str]:
    """The address without "Previous:" or "(until 2023)", and with a comma where the street ends."""
    rest, asides = _without_asides(_HEADING.sub(r"(\1) ", line))
    for address in rest.split(";"):
        yield _STREET_RUNS_ON.sub(r"\1, ", " ".join(address.split()))
    yield from (aside for aside in asides if _has_own_words(aside))


def phones(line: str) -> Iterator[str]:
    """Each number of a line that has a whole one."""
    runs = [
        one
        for run in _DIALLED.findall(_ASIDE.sub(_figures_alone, line))
        for one in (_NEXT_NUMBER.split(run) if _figures(run) > 2 * _WHOLE_NUMBER else [run])
    ]
    if any(_figures(run) >= _WHOLE_NUMBER for run in runs):
        numbers = (run for run in runs if _figures(run) >= _LOCAL_NUMBER)
        yield from (run for run in numbers if not _WHEN.fullmatch(run))


def _figures_alone(aside: re.Match[str]) -> str:
    """Brackets around an area code belong to the number; any others end it."""
    return aside[0] if re.fullmatch(r"0\d{0,5}|\+\d{1,3}", aside[1]) else f";{aside[1]};"


def emails(line: str) -> Iterable[str]:
    """Each address of a line."""
    return _EMAIL.findall(line)


def handles(line: str) -> Iterator[str]:
    """Each user name without its service; of the address of a profile also the name in it."""
    rest, asides = _without_asides(_HEADING.sub(r"(\1) ", line))
    for handle in re.split(r"[,;] ", rest):
        yield handle
        if (profile := _PROFILE.fullmatch(handle.strip())) and not profile[1].endswith(".php"):
            yield profile[1]
    yield from (aside for aside in asides if not _is_remark(aside) or aside.startswith("@"))


def codes(line: str) -> Iterator[str]:
    """Each number or code of a line, without "(old)" or "(Mosaic)"."""
    rest, asides = _without_asides(line)
    pieces = _APART.split(rest)
    yield from pieces if all(map(_is_code, pieces)) else [rest]
    if _is_code(bare := _WORDS_AROUND.sub("", rest.strip())) and not _APART.search(bare):
        yield bare  # beside the whole, for "qq 12 34 56 c" begins with no word
    for aside in asides:
        words = _WHEN.sub(" ", _MONTH.sub(" ", aside)).split()
        if _is_code(code := " ".join(word for word in words if not _remarks(word))):
            yield code


def _without_asides(line: str) -> tuple[str, list[str]]:
    return re.sub(r" +,", ",", _ASIDE.sub(" ", line)), _ASIDE.findall(line)


def _remarks(word: str) -> bool:
    return _OWNED.sub("", word).lower() in _REMARKS and word not in _NAMES_TOO


def _is_remark(text: str) -> bool:
    return any(_remarks(word) or word.isdigit() for word in _WORD.findall(text))


def _has_own_words(aside: str) -> bool:
    """Whether a word with a capital is left that is no remark: "The Hollies", "HD1 2TA"."""
    words = _WORD.findall(_MONTH.sub(" ", aside))
    return any(word[0].isupper() and not _remarks(word) for word in words)


def _is_code(text: str) -> bool:
    return _figures(text) > 0 and sum(map(str.isalnum, text)) >= _CODE


def _figures(text: str) -> int:
    return sum(map(str.isdigit, text))


def is_lead_in(words: str) -> bool:
    """Return whether words are "known as", "née" or the like, and nothing more."""
    return bool(_LEAD_IN.match(f"{words} "))


def leads_to_other_name(words: str) -> bool:
    """Return whether words end as "known as" or "née" does."""
    return bool(_LEAD_IN.search(" ".join(words.split()) + " "))
