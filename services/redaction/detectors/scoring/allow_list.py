"""Ranges of a text that hold a name everybody knows: a programme, a test, a national body.

A phrase counts where it begins with a capital and is not part of a longer name. The surname of a
writer on practice counts only where the words round it speak of theory, or cite a year.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
import string
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Mapping
from functools import cached_property
from itertools import accumulate
from types import MappingProxyType

from services.redaction.detectors.scoring.case_citations import authorities
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.vocabulary import listed, ordinary
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.text.keyword_index import standing, watch
from services.redaction.detectors.text.windows import once
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.helplines import PRINTED
from services.redaction.detectors.word_lists.household_names import HOUSEHOLD
from services.redaction.detectors.word_lists.public_names import PUBLIC, THINKERS
from services.redaction.detectors.word_lists.trade_names import TRADE
from services.redaction.detectors.word_lists.word_names import FORENAMES, WORD_NAMES
from services.redaction.detectors.wordlist import words

# What a test, a sign or a disease is called after is a word of the trade and nobody here.
_CALLED = words(
    """sign signs test tests scale scales score scores chart charts fracture syndrome disease disorder reflex reflexes manoeuvre criteria index
    formula spots diverticulum palsy questionnaire inventory toolkit checklist lymphoma harness gradient phenomenon hierarchy typology
    taxonomy competence competent competency guidelines tool matrix profile sarcoma tumour anomaly malformation sepsis calculator government atlas manoeuvres plot splint curve inquiry inquiries reviews pavlov
    angina encephalitis encephalopathy purpura forceps catheter suture airway anaemia ataxia chorea paresis abscess contracture incision dystrophy
    procedure principles balloon
    triad tetralogy nomogram coefficient equation theorem paradox fallacy speculum laryngoscope
    scarf kit shirt fan fans toothpaste lager cereal biscuits trainers hoodie tracksuit"""
)
# What somebody has: "Okafor's catheter" is called after nobody.
_HAD = words(
    """airway catheter suture anaemia ataxia chorea paresis abscess contracture incision angina encephalitis encephalopathy purpura procedure balloon
    splint chart charts profile matrix plot scarf kit shirt fan fans toothpaste lager cereal biscuits trainers hoodie tracksuit
    triad tetralogy nomogram coefficient equation theorem paradox fallacy speculum laryngoscope"""
)
# Nobody has these but a test, a body or a trade: "the ESNA guidelines".
_PAPERS = words("guidelines criteria")
_MAKES = words(
    """nissan ford vauxhall toyota honda peugeot renault citroen fiat skoda seat kia hyundai mazda volvo volkswagen vw audi bmw mercedes lexus tesla
    suzuki dacia mitsubishi subaru jaguar landrover yamaha kawasaki samsung huawei nokia motorola lenovo hp dell"""
)
# What police, wards and councils write into, called like somebody or some place.
_SYSTEMS = words(
    """athena merlin minerva niche connect corvus chorus pronto mercury libra medway oceano ulysses theseus
    nebula halo optima orchard northgate mosaic eclipse vision oasis compass guardian sentinel radar"""
)
_LEGAL_CUES = "] ewca|] ewhc|] ewfc|] ewcop|] uksc|] ukhl|] ukpc|] ukut|] ukftt|re | lj| ljj|pd |practice direction|form |grade |reg |regulation |part |article |nice |royal college of |section ".split(
    "|"
)
# What stands after these is eaten, drunk, used, watched or played.
_HELD = (
    *(
        f"{thing} of "
        for thing in words(
            """can cans tube jar bowl packet pack packs bottle bottles tin bar episode episodes series crate costume glass glasses pint pints shot shots
            litre litres cup cups mug slice slices bag bags pouch swig measure measures"""
        )
    ),
    "pair of ", "pairs of ", "drinking ", "drank ",
    "watching ", "watched ", "watches ", "playing ", "plays ", "dressed as ", "obsessed with ",
)  # fmt: skip
_MEASURED = (
    "weight ", "height ", "length ",
    *(f"{gap}{short} " for gap in " \n" for short in ("wt", "ht", "hc", "ofc", "bmi", "bp")),
)  # fmt: skip
watch(
    "public",
    dict.fromkeys((f" {word}" for word in _CALLED), "called")
    | {" act": "act", " regulations": "act", " (amendment) act": "act"}
    | dict.fromkeys((*_LEGAL_CUES, *(f"s.{figure}" for figure in range(1, 10))), "law")
    | dict.fromkeys(("centile", "percentile"), "centile")
    | dict.fromkeys(_MEASURED, "grown")
    | dict.fromkeys(_HELD, "held")
    | dict.fromkeys(_MAKES, "make")
    | dict.fromkeys(("sara", "dara", "eric", "lucas"), "tool")
    | {" storm ": "storm", "strasbourg": "seat", "ted questions": "asked"}
    | dict.fromkeys(_SYSTEMS, "system")
    | {"amber": "rating"}
    | dict.fromkeys(THINKERS, "thinker")
    | dict.fromkeys(TRADE | PUBLIC | HOUSEHOLD, "public")
    | dict.fromkeys((phrase for phrase in HOUSEHOLD if " " in phrase), "household")
    | dict.fromkeys(PRINTED, "household"),
)
_CITATION = r"(?: \[(?:19|20)\d\d\](?: [A-Z][A-Za-z]{1,5}){1,2} \d+(?: \([A-Za-z]+\))?)"
_CASE = re.compile(
    rf"Re:? [A-Z](?:-[A-Z]|(?: and| &|,) [A-Z])*(?: and [Oo]thers)?(?: \([A-Z][A-Za-z,;: ]+\)){{0,3}}{_CITATION}?(?![A-Za-z])"
    r"|PD ?\d{1,2}[A-Z]{1,2}(?!\w)"
    rf"|(?:Practice Direction|PRACTICE DIRECTION|Form|Reg(?:ulation)?|Part|Article) (?=\d|[A-Z](?![A-Za-z]))\d{{0,3}}[A-Z]{{0,2}}\d{{0,3}}(?:\(\d\))?(?![A-Za-z\d])"
    r"|(?:[Ss]ection |s\.)\d{1,3}[A-Z]?(?:\(\d+\))?(?: [A-Z]{2,5} \d{4})?(?!\w)|NICE (?:CG|NG|QS|PH|TA)\d{1,3}(?!\w)"
    r"|Grade [1-5] ?/?[A-E](?: ?/?[CP])?(?![A-Za-z])"
    r"|Royal College of [A-Z][a-z]+(?:(?: and|,)? [A-Z][a-z]+){0,4}"
)
_NEUTRAL = re.compile(_CITATION.removeprefix("(?: ").removesuffix(")"))
# Whoever sat in the Court of Appeal: "per Munby LJ", "Black and McFarlane LJJ".
_APPEAL = re.compile(
    r"(?<![\w'])(?!(?:As|In|Per|But|And) )(?:[A-Z][A-Za-z'-]+,? (?:and )?){1,4}(?=LJJ?(?!\w))"
)
_RANKED = re.compile(
    r"(?<!\d)\d{1,2}(?:\.\d)?(?:st|nd|rd|th)?(?: ?(?:-|to) ?\d{1,2}(?:st|nd|rd|th)?)? $"
)
_GROWN = re.compile(
    r"(?:(?:on|at|below|above) )?[<>]?(?:the )?(\d{1,2}(?:\.\d)?(?:st|nd|rd|th)(?: ?(?:-|to) ?\d{1,2}(?:st|nd|rd|th))?)(?![a-z]| [A-Z])"
)
_BESIDE = 40  # characters on either side that may hold another measure
_MEASURES = re.compile(r"(?i)\b(?:weight|wt|height|ht|length|hc|ofc|bmi|bp)\b")
_THING = re.compile(
    r"(?:[Tt]he )?([A-Z][A-Za-z'-]+(?: (?:and |of |the )?[A-Z][A-Za-z'-]+)*)(?! (?:and|said|was|is) [A-Z])"
)
_AFTER_WHOM = re.compile(
    r"(?<![\w'])([A-Z][a-z]+(?:-[A-Z][a-z]+)?(?:(?: | and )[A-Z][a-z]+)?)('s|s')?$"
)
_ACT = re.compile(
    r"(?<![\w'])(?P<v>[A-Z][a-z']+(?: (?:[A-Z][a-z']+,?|and|of|the|to|for|in|etc|\([A-Z][A-Za-z ]+\)))*) (?:Act|Regulations)$"
)
# "after Storm Eunice", but not "told Storm" or "Storm Williams rang"
_STORM = re.compile(r"(?:[Dd]uring|[Ii]n|[Aa]fter|[Ss]ince|[Bb]efore|[Tt]hrough) $")
_STORMS = re.compile(
    r"([A-Z][a-z]+)(?=[.,;:)\n]|$| (?:and|when|in|on|hit|had|that|the|we|she|he|they)(?![a-z]))"
)
# "the ESNA guidelines": letters that nothing else explains
_UNKNOWN = re.compile(r"(?<![\w'-])[A-Z]{3,7}$")
# What the weather service called storms; only where something says that it was one.
_STORM_NAMES = words(
    "abigail agnes aileen antoni arwen atiyah babet barbara barra betty brendan brian bronagh callum christoph ciara ciaran clodagh conall corrie darcy darragh debi deirdre dennis desmond doris dudley eleanor elin ellen eowyn erik eunice eva fionn fleur floris freya gareth georgina gerrit gertrude gladys henk imogen isha jocelyn jorge kathleen lilian"
)
_COURT_AFTER = re.compile(r" (?:[Cc]ourt|case[- ]law|jurisprudence|judgments?)(?![a-z])")
_SPACED = re.compile(r"[A-Z](?= [A-Z] [A-Z])(?<![\w.'-].)(?<![\w.'-] .)(?: [A-Z]){2,}(?! ?[\w.'-])")
_CROWN = frozenset(("rex", "regina"))
_YEAR = re.compile(r" \d{4}(?!\d)")
_MODEL = re.compile(r"(?: [A-Z][A-Za-z0-9]+| \d{1,4})(?![a-z])")
_NEAR = 70  # characters on either side that may speak of theory
_THEORY = (
    "theor", "model", "cycle", "framework", "attachment", "reflect", "typolog", "hierarchy", "stages of", "inquiry", "enquiry",
    "research", "literature", "evidence base", "principles", "recommendation", "schema", "approach", "systemic", "psychodynamic",
    "developmental", "safe uncertainty", "pyramid", "windscreen", "wrote", "writes", "writing", "argues", "argued", "academic", "author",
    "professor", "study by", "study of", "work on", "work by", "et al", "were cited", "concept of", "coined", "textbook", "pedagogy", "psychoanalytic",
)  # fmt: skip
_REPORTED = re.compile(r"r(?<=[^'s] r)eport(?:ed)? (?:on|into|that)")
_REVIEWED = re.compile(r"(?:'s)?[a-z ,]{0,20} reviews?(?![a-z])")  # "the Munro and Casey reviews"
_CITED = re.compile(r"'?s?,? \(?(?:1[89]|20)\d\d[a-c]?\)?|,? et al\b| and colleagues\b")
_BEFORE = re.compile(r"([A-Za-z'-]+)\.? $")
_LABEL = re.compile(r"([A-Za-z-]+)(?: ?\d| ?\([^()\n]*\))?(?: ?: ?\t?| ?\t| \| )\Z")
_POLITE = cues.PLAIN_TITLES  # before a registered surname they mean that person
_FIRST_NAME = re.compile(
    r"(?<![\w.'-])(?:(?P<word>[A-Z][a-z]{2,})|(?<![a-z] )(?P<initial>[A-Z]\.)) \Z"
)
_LED = TITLES | GIVEN_NAMES | cues.RELATIONS | frozenset(heads.ROLES)
_OF_SOMEBODY = heads.FIELDS | heads.ROLE_NOUNS | cues.RELATIONS
_GIVEN_OR_WORDS = GIVEN_NAMES | WORD_NAMES
_ALSO_GIVEN = frozenset(
    name for name in PUBLIC | TRADE if name.removesuffix("'s") in _GIVEN_OR_WORDS
)
# In a book, on a screen or on a shelf, and somebody's father or doctor as well.
_TITLED = frozenset(
    """mr bean|mr benn|mr darcy|mr kipling|mr sheen|mr tickle|mr right|mr big|mr freeze|dr pepper|dr beckmann|dr martens|miss marple
    |ms rachel|father brown|father ted|di george|lady black|lady grey|inspector morse|sergeant pepper|captain morgan|captain hook""".replace(
        "\n    ", ""
    ).split("|")
)
_NAMES_A_PLACE = re.compile(
    r"(?: (?:High|Primary|Junior|Infant|Community|Park))* (?:School|Academy|Road|Street|Avenue|Close|Lane|Drive|Crescent|Terrace)(?![a-z])"
)
_CONSUMED = re.compile(
    r"\b(?:watch|read|book|stor(?:y|ies)|drink|drank|cans? |bottles? |ate |eat|like |wear|wore|pair of |dressed|episode|spray)[^.\n]*\Z"
)


class Ranges(dict[int, int]):
    """Where each range begins and ends; not to be changed once it was asked.

    ``hints`` has, by its start, the rule of each range that only the words beside it vouch for.
    """

    hints: Mapping[int, str] = MappingProxyType({})

    @cached_property
    def _ordered(self) -> tuple[list[int], list[int]]:
        """The starts in order, and how far the ranges up to each of them reach."""
        starts = sorted(self)
        return starts, list(accumulate((self[start] for start in starts), max))

    def holds(self, at: int) -> bool:
        """Whether a place lies in one of the ranges."""
        starts, reach = self._ordered
        before = bisect_right(starts, at)
        return before > 0 and at < reach[before - 1]


@once  # two detectors ask about the same text, one after the other
def public_ranges(text: str) -> Ranges:
    """Where names that everybody knows begin, and where each ends; not to be changed."""
    # The name model's finds are in the text as it was typed, and the lists have plain apostrophes.
    text = text.replace("\u2019", "'")
    low = lowered(text)
    found: dict[int, int] = {}
    hints: dict[int, str] = {}
    thinkers: list[tuple[int, int]] = []
    for start, end, kind in standing("public", low):
        if low[end : end + 1].isalnum() and low[end - 1] != " " and kind != "law":
            continue
        if by_rule := _RULES.get(kind):
            begun, stop = by_rule(text, start, end)
            if stop:
                found[begun] = stop
                hints |= {begun: kind} if kind in {"held", "called"} else {}
        elif low[start - 1 : start].isalnum():
            continue
        elif kind == "thinker":
            if text[start].isupper():
                thinkers.append((start, end))
        elif kind == "household" or text[start:end] != low[start:end]:
            found[start] = max(end, found.get(start, 0))
    _drop_people(text, low, found)
    _drop_namesakes(low, found)
    _drop_titled(low, found)
    _drop_places(text, found)
    _add_thinkers(text, low, thinkers, found)
    _add_years(text, found)
    found |= dict(authorities(text))
    found |= _headings(text)
    ranges = Ranges(found)
    ranges.hints = hints
    return ranges


def is_famous(low: str) -> bool:
    """Whether a name in small letters is on a list of those that everybody knows."""
    return low in PUBLIC or low in TRADE or low in HOUSEHOLD


def _drop_people(text: str, low: str, found: dict[int, int]) -> None:
    """Takes out a name everybody knows where somebody here is called so ("Pastor Moses")."""
    given = [(s, e) for s, e in found.items() if low[s:e] in _ALSO_GIVEN or _surname(text, s, e)]
    here = {low[start:end] for start, end in given if _led(text, start)}
    for start, end in given:
        if low[start:end] in here:
            del found[start]
    ends = set(found.values())
    for start, end in list(found.items()):
        if start - 1 not in ends and _ends_a_name(text, start, end):
            del found[start]


def _drop_namesakes(low: str, found: dict[int, int]) -> None:
    """Takes out a whole name, wherever it stands, that a form gives as somebody's: "Name: Jane Doe"."""
    whole = [(s, e) for s, e in found.items() if is_whole_name(low[s:e])]
    labels = ((_LABEL.search(low, max(0, s - _BESIDE), s), low[s:e]) for s, e in whole)
    here = {name for label, name in labels if label and label[1] in _OF_SOMEBODY}
    for start, end in whole:
        if low[start:end] in here:
            del found[start]


def is_whole_name(low: str) -> bool:
    """Whether words in small letters are a given name and one more."""
    given, _, rest = low.partition(" ")
    return given in GIVEN_NAMES and rest.isalpha()


def _ends_a_name(text: str, start: int, end: int) -> bool:
    """Whether a make of one word follows an initial or a first name unknown here: "K. Davenport"."""
    led = _FIRST_NAME.search(text, max(0, start - 24), start)
    if led is None or not text[start:end].isalpha():
        return False
    return led["initial"] is not None or not ordinary(led["word"].lower())


def _drop_titled(low: str, found: dict[int, int]) -> None:
    """Takes out a title with a surname that people have, unless it is watched, read or drunk."""
    for start, end in list(found.items()):
        if low[start:end] in _TITLED and not _CONSUMED.search(low, max(0, start - _BESIDE), start):
            del found[start]


def _drop_places(text: str, found: dict[int, int]) -> None:
    """Takes out a make that a street or a school here is called after: "Lonsdale High School"."""
    for start, end in list(found.items()):
        if (
            _NAMES_A_PLACE.match(text, end)
            and text[start:end].istitle()
            and " " not in text[start:end]
        ):
            del found[start]


def _surname(text: str, start: int, end: int) -> bool:
    """Whether a trade name of one word stands right after somebody's given name ("Hamish Rennie")."""
    alone = text[start:end].removesuffix("'s").isalpha()
    before = _BEFORE.search(text, max(0, start - 24), start) if alone else None
    low = before.group(1).lower() if before else ""
    first = low.partition("-")[0]
    capital = before is not None and before.group(1)[0].isupper() and "." not in before.group()
    worded = capital and (first in FORENAMES or first in GIVEN_NAMES)
    return low in TITLES or worded or (low in GIVEN_NAMES and not ordinary(low))


def phrases(text: str) -> list[tuple[int, int]]:
    """Where phrases of several words stand that everybody knows ("Noah's Ark"), in order."""
    low = lowered(text)
    found = []
    for start, end, kind in standing("public", low):
        if kind != "household" and (kind != "public" or not text[start].isupper()):
            continue
        apart = not (low[start - 1 : start].isalnum() or low[end : end + 1].isalnum())
        if apart and " " in low[start:end] and low[start:end].partition(" ")[0] not in _POLITE:
            found.append((start, end))
    return found


_LEGAL = frozenset("s" + string.ascii_uppercase)
_NOWHERE = (0, 0)


def _law(text: str, start: int, end: int) -> tuple[int, int]:
    """A case, a form or a provision that begins here, or the case or the judge before this."""
    if text.startswith(" LJ", start):
        whom = _APPEAL.search(text, max(0, start - 40), end)
        if whom is None:
            return _NOWHERE
        said = text.endswith(("by ", "per "), 0, whom.start())
        if not _cites(text) and (not said or whom.group().split()[0].lower() in GIVEN_NAMES):
            return _NOWHERE  # "Left voicemail for Mrs Okafor LJ": who wrote it
        return whom.start(), end
    if text[start] == "]":
        own = "itation" in text[max(0, start - 32) : start]  # the number of this judgment itself
        law = None if own else _NEUTRAL.match(text, start - 5)
    else:
        law = _CASE.match(text, start) if text[start] in _LEGAL else None
    return law.span() if law else _NOWHERE


def _cites(text: str) -> bool:
    """Whether a text speaks of judgments of appeal."""
    return "EWCA" in text or "Court of Appeal" in text


def _centile(text: str, start: int, end: int) -> tuple[int, int]:
    """The place of a child's growth among others: "on the 25th centile"."""
    ranked = _RANKED.search(text, max(0, start - 14), start)
    return (ranked.start(), end) if ranked else _NOWHERE


def _grown(text: str, start: int, end: int) -> tuple[int, int]:
    """The same where the word is left out: "Wt 9th, ht 25th"."""
    ranked = _GROWN.match(text, end)
    around = text[max(0, start - _BESIDE) : end + _BESIDE]
    if ranked is None or ("centile" not in around and len(_MEASURES.findall(around)) == 1):
        return _NOWHERE  # "next weight 14th" is a day
    return ranked.span(1)


def _held(text: str, start: int, end: int) -> tuple[int, int]:
    """What is eaten, drunk, watched or played; "a can of Stella", but not "a bag of Stella's"."""
    thing = _THING.match(text, end)
    if thing is None:
        return _NOWHERE
    first = thing.group(1).split()[0].lower()
    filled = text.endswith(" of ", start, end)
    if first.removesuffix("'s") in _LED and (not filled or first in TITLES or "'" in first):
        return _NOWHERE
    owned = "'" in first and (not filled or text[thing.end() : thing.end() + 2].strip().islower())
    return _NOWHERE if owned else (end, thing.end())


def _act(text: str, start: int, end: int) -> tuple[int, int]:
    """An Act of Parliament, or regulations."""
    begun = _ACT.search(text, max(0, start - 70), end)
    return (begun.start("v"), end) if begun else _NOWHERE


def _make(text: str, start: int, end: int) -> tuple[int, int]:
    """A make of car or telephone, with its model."""
    if not text[start].isupper() or text[start - 1 : start].isalnum() or _led(text, start):
        return _NOWHERE  # "Phoebe Ford"
    model = _MODEL.match(text, end)
    return start, model.end() if model else end


def _add_years(text: str, found: dict[int, int]) -> None:
    """The year of a guidance belongs to its name ("Working Together to Safeguard Children 2023")."""
    for start, end in found.items():
        if (year := _YEAR.match(text, end)) and text[start : start + 4].isalpha():
            found[start] = year.end()


def _headings(text: str) -> dict[int, int]:
    """Everyday words of headings with a space between their letters: "R E X", "O R D E R"."""
    spaced = (
        (m.span(), m.group().replace(" ", "").lower())
        for m in _SPACED.finditer(text)
        if not text[text.rfind("\n", 0, m.start()) + 1 : m.start()].strip()
    )
    return {
        start: end
        for (start, end), word in spaced
        if word in _CROWN or (listed(word) and word not in _GIVEN_OR_WORDS)
    }


def _storm(text: str, start: int, end: int) -> tuple[int, int]:
    """A storm that the weather service named."""
    named = _STORMS.match(text, end)
    led = _STORM.search(text, max(0, start - 8), start + 1)
    storm = named and led and named.group(1).lower() in _STORM_NAMES and text[start + 1] == "S"
    return (start + 1, named.end()) if named and storm else _NOWHERE


def _seat(text: str, start: int, end: int) -> tuple[int, int]:
    """Strasbourg where it stands for the Court of Human Rights."""
    headed = text[start:end].isupper() and "Court of Human Rights" in text
    return (start, end) if headed or _COURT_AFTER.match(text, end) else _NOWHERE


def _asked(text: str, start: int, end: int) -> tuple[int, int]:
    """Questions that begin with "Tell", "Explain" and "Describe"."""
    return (start, end) if text.startswith("TED q", start) else _NOWHERE


# What is said of a risk tool, a police system, a device or a charity, and of nobody.
_OF_A_TOOL = re.compile(
    r"(?i)assessment|graded|completed(?=[.,:;]| with| by)|scored?(?![a-z])|(?<![a-z])tool|version|(?<![a-z])v\.?[1-9]|rosh|oasys|ogrs|ovp|leaflet"
    r"|website|charity|spousal|questions?|(?<![a-z])(?:pnc|pnd|crimint|cris)(?![a-z])"
)


# a risk tool's line in a form: "SARA: not done, to follow."
_ASSESSED = re.compile(
    r": ?(?:not (?:done|completed|scored|assessed|applicable)|n/?a|low|medium|high|very high|outstanding|to follow)(?=[.,;\n]|$)"
)
_RISK_TOOLS = re.compile(r"OGRS|OVP|RSR")
_LEADS_TO_A_TOOL = re.compile(r"(?i)(?:leaflet|website|charity|tool|scored?)s? (?:[a-z]+ )?$")


def _tool(text: str, start: int, end: int) -> tuple[int, int]:
    """What has a given name for its short one ("the SARA was scored"), in capitals and by itself."""
    alone = text[start:end].isupper() and not text[end + 1 : end + 4].isupper()
    if text[max(0, start - 3) : start].rstrip(" ").endswith(":") or _led(text, start):
        return _NOWHERE  # "Name: SARA"
    the = text[start - 4 : start].lower() == "the "
    led = the or _LEADS_TO_A_TOOL.search(text, max(0, start - 30), start)
    near = led or _OF_A_TOOL.match(text, end + 1)  # not "the assessment of LUCAS"
    if _ASSESSED.match(text, end):
        near = near or _RISK_TOOLS.search(text, max(0, start - 80), end + 80)
    return (start, end) if alone and near else _NOWHERE


# "held on Athena", "Athena 42/148820/23", "the Merlin entry"
_WRITTEN = re.compile(
    r"(?i)(?:(?:held|recorded|nothing|records?|entry|entries) (?:[a-z]+ ){0,2}?(?:on|via)|(?:logged|entered|crimed|uploaded|scanned|keyed) (?:[a-z]+ ){0,2}?(?:on|onto|into|in|to|via)) $"
)
_OF_A_SYSTEM = re.compile(
    r"(?: (?:ref|reference|crime|incident|case|report|record|log|entry|number|no)s?\b\.?:?)? ?(?!\d{1,2}[/-]\d{1,2}[/-]\d)[A-Z0-9]*\d[\w/-]{4,}"
    r"| (?:[a-z]+ )?(?:records?|refs?|references?|reports?|logs?|entry|entries|investigation|nominal|system|database|download|notification|referral"
    r"|marker|flag|case notes?|login|screenshot|print-?out|account number|PACs?|MIS)(?![a-z])"
)


_SURELY_OF_A_SYSTEM = re.compile(
    r" (?:(?:ref|crime|incident|investigation|nominal|system|database|login|print-?out)s?(?![a-z])|(?!\d{1,2}[/-]\d{1,2}[/-]\d)[A-Z0-9]*\d[\w/-]{4,})"
)


def _system(text: str, start: int, end: int) -> tuple[int, int]:
    """A system that is called like somebody, where something is written into it."""
    if not text[start].isupper() or text.startswith("'s", end) or _led(text, start):
        return _NOWHERE
    called = text[start:end].lower() in GIVEN_NAMES  # a child may be called Athena
    after = (_SURELY_OF_A_SYSTEM if called else _OF_A_SYSTEM).match(text, end)
    told = after or _WRITTEN.search(text, max(0, start - 50), start)
    return (start, end) if told else _NOWHERE


_ALONE = re.compile(r"[|\t] ?(?:Amber|AMBER) ?(?=[|\t\n]|$)")


def _rating(text: str, start: int, end: int) -> tuple[int, int]:
    """The middle one of three lights, alone in its cell beside others that are red or green."""
    if not _ALONE.match(text, max(0, start - 2)):
        return _NOWHERE
    return (start, end) if "Green" in text or "Red" in text or "RAG" in text else _NOWHERE


def _called_after(text: str, start: int, end: int) -> tuple[int, int]:
    """The name before "sign" or "score", if it belongs to the trade."""
    if text[max(0, start - 40) : start].rpartition(" ")[2].islower():
        return _NOWHERE
    if text[start + 1 : end] == "Kit":
        return _NOWHERE  # "Dmytro Kit Tibbetts"
    letters = _UNKNOWN.search(text, max(0, start - 9), start)
    if letters and text[start + 1 : end].lower() in _PAPERS:
        return _NOWHERE if letters.group().lower() in _GIVEN_OR_WORDS else (letters.start(), end)
    whom = _AFTER_WHOM.search(text, max(0, start - 40), start)
    if whom is None or _led(text, whom.start()):
        return _NOWHERE
    first = whom.group(1).removeprefix("The ").split()[0].lower()
    owned = first in GIVEN_NAMES or text[start + 1 : end].lower() in _HAD
    if first in TITLES or (whom.group(2) and owned) or ordinary(first):
        return _NOWHERE
    return whom.start(), end


_RULES: dict[str, Callable[[str, int, int], tuple[int, int]]] = {
    "law": _law,
    "held": _held,
    "centile": _centile,
    "grown": _grown,
    "act": _act,
    "make": _make,
    "tool": _tool,
    "system": _system,
    "rating": _rating,
    "called": _called_after,
    "storm": _storm,
    "seat": _seat,
    "asked": _asked,
}


def _speaks_of_theory(low: str, start: int, end: int) -> bool:
    near = low[max(0, start) : end]
    if any(word in near for word in _THEORY):
        return True
    return _REPORTED.search(low, max(0, start), end) is not None


def _add_thinkers(text: str, low: str, held: list[tuple[int, int]], found: dict[int, int]) -> None:
    """Adds surnames that stand for a book: near talk of theory, cited, or beside one another."""
    sure: list[tuple[int, int]] = []
    doubtful = []
    held.sort()
    here = {low[start:end] for start, end in held if _led(text, start)}
    for start, end in held:
        if low[start:end] in here:
            continue  # somebody in this text is called so
        if (
            _CITED.match(text, end)
            or _REVIEWED.match(low, end)
            or _speaks_of_theory(low, start - _NEAR, end + _NEAR)
        ):
            sure.append((start, end))
        else:
            doubtful.append((start, end))
    for start, end in sure:
        found.setdefault(start, end)
    for start, end in doubtful:
        if _near(start, sure) or _near(start, held) > 2:  # noqa: PLR2004
            found.setdefault(start, end)


def _near(start: int, others: list[tuple[int, int]]) -> int:
    """How many of the others, which are in order, begin near a place."""
    return bisect_left(others, (start + _NEAR,)) - bisect_left(others, (start - _NEAR + 1,))


def _led(text: str, start: int) -> bool:
    """Whether a title, a post or a name before makes a name somebody here."""
    before = _BEFORE.search(text, max(0, start - 24), start)
    if before is None:
        return False
    low = before.group(1).lower()
    return low in _LED or not (before.group(1).islower() or ordinary(low) or low in THINKERS)
