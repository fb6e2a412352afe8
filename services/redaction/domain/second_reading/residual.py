"""The jigsaw: what still identifies somebody after everything that was decided was taken out.

Nothing here is found by its name. A rare occupation beside a village and a day, the youngest of
four, a headline: each leaves the text whole and gives the child away to whoever knows one more
thing. So before a document goes to a family or to the public, and wherever days counted from the
incident stand beside an exact age, what remains visible in that edition is listed, and the approver
answers each line. A registered value that was kept is asked about for whoever may not read it.
A risk's id follows from its places; ``engine.passage_keys`` says which risks take one answer.
The list helps a person to look; that it is empty promises nothing. This module does no I/O.
"""

import hashlib
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import partial

from services.redaction.domain.dates.birth_dates import SAME_DAY
from services.redaction.domain.detection.overlap import READ_BY_SOME
from services.redaction.domain.marks.decisions import as_answered, is_kept_by_rule, span_of
from services.redaction.domain.ranges import Covered
from services.redaction.domain.recipients.policy import Treatment, date_style, is_own, treatment
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import DateStyle, Register
from services.redaction.domain.spans import BY_SENDER, Category, Span
from shared.contracts.envelope import canonical
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Conflict, Invalid
from shared.text.date_lists import parse_date


class RiskKind(StrEnum):
    """What remains visible."""

    HANDWRITING = "handwriting"
    UNREAD_LINES = "unread-lines"
    REGISTERED_KEPT = "registered-kept"
    COMBINATION = "combination"
    BIRTH_DATE = "birth-date"
    EXACT_DATES = "exact-dates"
    SIBLINGS = "siblings"
    EVENT = "event"
    RELATIONSHIP = "relationship"
    QUOTE = "quote"
    NAME_KEPT = "name-kept"
    PLACE_KEPT = "place-kept"
    TRAIT_KEPT = "trait-kept"
    NUMBER_KEPT = "number-kept"
    REPORTED = "reported-speech"
    WITHHELD_ELSEWHERE = "withheld-elsewhere"
    SECRET_SHOWN = "secret-shown"  # noqa: S105 - no password
    LIKE_WITHHELD = "like-withheld"
    INFORMANT = "informant-named"
    HIDDEN_BY_SENDER = "hidden-by-sender"
    ABOUT_ANOTHER = "about-another"
    ABOUT_BOTH = "about-both"
    PROFESSIONAL = "professional-named"
    NAME_FOUND_LATER = "name-found-later"
    MUST_CHANGE = "must-change"
    DATES_UNASKED = "dates-unasked"


ABOUT_SENTENCES = frozenset({RiskKind.REPORTED, RiskKind.ABOUT_ANOTHER, RiskKind.ABOUT_BOTH})
"""The questions about whose words a whole sentence gives, or whom it is about."""
DOUBTS = frozenset({RiskKind.LIKE_WITHHELD, RiskKind.INFORMANT, RiskKind.NAME_FOUND_LATER})
"""Guesses. Among passages that an officer chose, confirming the page that shows one answers it."""


class Answer(StrEnum):
    """Why an approver lets a residual risk stand."""

    NEEDED = "needed-for-learning"
    KNOWN = "known-to-recipient"
    PUBLISHED = "already-public"
    NOBODY = "identifies-nobody"
    WITHHELD = "stays-withheld"
    REASONABLE = "reasonable-to-disclose"
    CONSENT = "consent-given"
    THEIRS = "about-the-requester"
    CONFIRMED = "page-confirmed"


@dataclass(frozen=True, slots=True)
class Risk:
    """One line of the list: what, in which file, and where it stands in its text.

    ``source`` says in words which of the case's secrets it is about, if any. A question
    about a whole ``page`` has no places, and is put with the copy of the audience ``shown_as``.
    ``about`` is what tells it from another with the same words: who spoke, or which secret it is.
    """

    id: str
    item: str
    kind: RiskKind
    places: tuple[tuple[int, int], ...]
    source: str = ""
    page: int = 0
    shown_as: str = ""
    about: tuple[str, ...] = ()
    is_quotation: bool = False
    """For a likeness of a secret, whether it repeats some of the secret word for word."""
    is_about_typed: bool = False
    """Whether it is about a wording or a label that a person typed to replace its places."""


@dataclass(frozen=True, slots=True)
class Visible:
    """A proposal of which something can still be read: ``refused`` as it is, by a person's word."""

    start: int
    end: int
    category: Category
    fingerprint: str
    refused: bool
    whole: bool


_C = Category
_WINDOW = 300
_NEAR = 200
_WHO = frozenset({_C.TRAIT, _C.EVENT})
_WHERE = frozenset(
    {_C.PLACE, _C.ADDRESS, _C.POSTCODE, _C.SCHOOL, _C.HEALTH_PROVIDER, _C.PLACEMENT,
     _C.ORGANISATION}
)  # fmt: skip
_WHEN = frozenset({_C.DATE, _C.DATE_OF_BIRTH})
_PEOPLE = frozenset({_C.PERSON, _C.STAFF})
_COUNTED = (
    r"(?:two|three|four|five|six|seven|eight|nine|ten|\d{1,2}|several|other|older|elder|younger"
    r"|half|twin|little|big|baby)"
)
_SIBLINGS = re.compile(
    r"\b(?:(?:the )?(?:first|second|third|fourth|fifth|sixth|seventh|eldest|oldest|youngest|middle|"
    r"only|last|elder|older|younger)(?:[- ]?born)? (?:of (?:the )?\w+(?: (?:children|siblings|"
    r"brothers|sisters|sons|daughters|boys|girls))?|child|son|daughter|sibling|brother|sister)"
    r"|(?:one|1) of (?:\w+ )?(?:\w+|\d+) (?:children|siblings|brothers|sisters)"
    rf"|{_COUNTED}[ -](?:\w+ )?(?:siblings?|half[- ]siblings?|brothers?|sisters?|children)"
    r"|(?:twins?|triplets?|quadruplets?|quads)|(?:first|second|third|fourth|fifth|last)-?born"
    r"|only child|sibling group of \w+)\b",
    re.IGNORECASE,
)
_PRESS = re.compile(
    r"\b(?:news ?papers?|headlines?|(?:local |national )?press(?: release| report| coverage)|"
    r"tabloids?|journalists?|reporters?|news (?:report|article|story|item|coverage)s?|"
    r"(?:reported|published|quoted|covered|appeared|featured) (?:in|by|on) the "
    r"(?:\w+ )?(?:news|press|media|paper|BBC|ITV)|(?:BBC|ITV|Sky) News|media (?:report|coverage|"
    r"interest|attention)s?|news ?sites?|broadcasters?|viral|"
    r"(?:Facebook|Twitter|Instagram|TikTok|Snapchat|YouTube|social media) (?:post|page|group|"
    r"video|comment|appeal)s?|crowdfund\w*|JustGiving|GoFundMe|[A-Z]\w+ (?:Post|Gazette|Echo|"
    r"Herald|Chronicle|Examiner|Argus|Courier|Mercury|Telegraph|Guardian|Advertiser|Observer))\b"
)
_FINE_AGE = re.compile(r"\b(?:hours?|days?|weeks?|months?|fortnight)\b", re.IGNORECASE)
_BIRTHDAY = re.compile(r"\bbirthdays?\b|\bborn (?:the|that|this) (?:day|same day)\b", re.IGNORECASE)
_LETTER = re.compile(r"\w")
KEPT = frozenset(
    {RiskKind.NAME_KEPT, RiskKind.PLACE_KEPT, RiskKind.NUMBER_KEPT, RiskKind.EXACT_DATES}
)
"""The questions about kept words, whether or not they are on the register."""
_EVERYTHING = frozenset(RiskKind)
_ASKED: dict[AudienceKind, frozenset[RiskKind]] = {
    AudienceKind.OWN: frozenset(),
    AudienceKind.REVIEWER: frozenset(),
    AudienceKind.PARTNER: frozenset({RiskKind.BIRTH_DATE}),
    AudienceKind.PANEL: frozenset({RiskKind.BIRTH_DATE}),
    AudienceKind.FAMILY: _EVERYTHING,
    AudienceKind.PUBLIC: _EVERYTHING - {RiskKind.REPORTED},
}
"""Which risks are asked about before a document goes to each kind of recipient."""


class Wordings:
    """Searches the copies of one file. Most lines are the same in all, and are searched once."""

    def __init__(self) -> None:
        self._found: dict[re.Pattern[str], dict[str, list[tuple[int, int]]]] = {}

    def find_places(self, pattern: re.Pattern[str], shown: str) -> list[tuple[int, int]]:
        """Where a pattern matches. It must match no line break, and nothing that is taken out."""
        found, places, at = self._found.setdefault(pattern, {}), [], 0
        for line in shown.replace("\0", "\n").split("\n"):
            if line:
                if line not in found:
                    found[line] = [one.span() for one in pattern.finditer(line)]
                places += [(at + start, at + end) for start, end in found[line]]
            at += len(line) + 1
        return places


def asked(audience: Audience) -> bool:
    """Whether anything is asked before a document goes to this audience."""
    return bool(_ASKED[audience.kind])


def residual_risks(
    item: str,
    text: str,
    proposals: Sequence[Proposal],
    audience: Audience,
    register: Register,
    *,
    reported: Mapping[tuple[int, int], Collection[str]] | None = None,
    withheld: Sequence[tuple[int, int]] = (),
    registered: Sequence[tuple[int, int]] = (),
    own: Collection[tuple[int, int]] = (),
    agreed: Collection[tuple[int, int]] = (),
    wordings: Wordings | None = None,
    agreed_for_public: Collection[tuple[int, int]] = (),
) -> list[Risk]:
    """What the approver must answer for one file before this audience may have it, in order.

    ``reported`` are passages that report speech, each with the labels of who may have spoken.
    Nothing is asked about what is ``withheld`` from this audience. ``registered`` are kept
    registered values, which have a question of their own. ``own`` is what a subject access
    requester reads as written: it is asked about only where it gives something else away. So
    is a Keep that both readers ``agreed`` in that sentence; for the public, only one that was
    ``agreed_for_public``. Calls for one file may share their ``wordings``.
    """
    wanted = _ASKED[audience.kind]
    if not wanted:
        return []
    gone = Covered(withheld)
    proposals = [
        one
        for one in proposals
        if not gone.touches(one.start, one.end)
        # A paper's months, ages and rare facts still count in combination.
        if not is_kept_by_rule(one) or one.category in READ_BY_SOME
        # The mark of the ordinary date under it says what can be read.
        if not (one.label == SAME_DAY and one.state is not ProposalState.ACCEPTED)
    ]
    visible = [
        replace(one, whole=True) if (one.start, one.end) in own else one
        for one in _visible(text, proposals, audience, register)
    ]
    shown = _shown(text, proposals, visible)
    for start, end in withheld:
        shown = shown[:start] + "\0" * len(shown[start:end]) + shown[end:]
    style = date_style(audience, register)
    find = partial((wordings or Wordings()).find_places, shown=shown)
    siblings = find(_SIBLINGS) if wanted & {RiskKind.SIBLINGS, RiskKind.COMBINATION} else []
    if (reader := register.entry(audience.label)) and reader.role == "parent":
        siblings = []
    press = find(_PRESS) if RiskKind.QUOTE in wanted else []
    apart = Covered([*registered, *own])
    unasked = [one for one in visible if not apart.touches(one.start, one.end)]
    if style is DateStyle.EXACT:
        # Ordinary dates are read by rule, so a question about them alone would change no copy.
        unasked = [mark for mark in unasked if mark.category is not _C.DATE]
    if audience.kind is AudienceKind.PUBLIC:
        agreed = agreed_for_public
    # A Keep of a birth date is agreed without its sentences, so the date is still asked about.
    unasked = [
        mark for mark in unasked if mark.category in _WHEN or (mark.start, mark.end) not in agreed
    ]
    found = [
        *_kept(item, unasked),
        *_listed(item, text, unasked),
        *_worded(item, [*siblings, *_numbered(proposals, audience, register)], press),
        *_birth_dates(item, text, find(_BIRTHDAY), visible, style),
        *_combinations(item, siblings, visible, style),
        *(
            replace(make_risk(item, RiskKind.REPORTED, [place]), about=tuple(sorted(speakers)))
            for place, speakers in (reported or {}).items()
            if set(speakers) - {audience.label} and _LETTER.search(shown, *place)
        ),
    ]
    return sorted((one for one in found if one.kind in wanted), key=_order)


def make_kept_risks(item: str, text: str, places: Iterable[tuple[int, int]]) -> list[Risk]:
    """A risk for each kept registered value, with all the places where it is written alike."""
    alike: dict[tuple[str, ...], list[tuple[int, int]]] = {}
    for start, end in places:
        alike.setdefault(tuple(text[start:end].split()), []).append((start, end))
    return [make_risk(item, RiskKind.REGISTERED_KEPT, same) for same in alike.values()]


def is_unhidden(proposal: Proposal) -> bool:
    """Whether an officer chose to show what the sender hid or blacked out."""
    return proposal.detector == BY_SENDER and proposal.state is ProposalState.REJECTED


def find_unhidden_risks(
    item: str,
    proposals: Iterable[Proposal],
    audience: Audience,
    withheld: Sequence[tuple[int, int]],
) -> list[Risk]:
    """A risk for each place that the sender hid and that anybody but the sender would read."""
    return [
        make_risk(item, RiskKind.HIDDEN_BY_SENDER, [(one.start, one.end)])
        for one in filter(is_unhidden, proposals)
        if audience.kind is not AudienceKind.OWN
        and not any(start <= one.start and one.end <= end for start, end in withheld)
    ]


def _order(risk: Risk) -> tuple[int, tuple[tuple[int, int], ...]]:
    return list(RiskKind).index(risk.kind), risk.places


def make_risk(item: str, kind: RiskKind, places: Iterable[tuple[int, int]]) -> Risk:
    """A risk whose id follows from its file, its kind and its places."""
    ordered = tuple(sorted(set(places)))
    return Risk(name_risk(item, kind, ordered), item, kind, ordered)


def name_risk(item: str, kind: str, places: Iterable[tuple[int, int]]) -> str:
    """Return the id of a risk."""
    ordered = [list(place) for place in sorted(set(places))]
    named = canonical({"item": item, "kind": str(kind), "places": ordered})
    return hashlib.sha256(named).hexdigest()[:24]


# --- what can be seen -----------------------------------------------------------------------------
def _visible(
    text: str, proposals: Sequence[Proposal], audience: Audience, register: Register
) -> Iterator[Visible]:
    """What this audience can read of what was proposed; their own details are no risk to them."""
    proposals = [as_answered(proposal) for proposal in proposals]
    taken = Covered((p.start, p.end) for p in proposals if p.state is ProposalState.ACCEPTED)
    for proposal in proposals:
        span = span_of(proposal)
        words = text[span.start : span.end]
        if is_own(span, audience, register, words) or is_unhidden(proposal):
            continue
        how = treatment(span, audience, register, words)
        refused = proposal.state is not ProposalState.ACCEPTED
        if refused and taken.touches(proposal.start, proposal.end):
            continue
        if refused or how in {Treatment.KEEP, Treatment.GENERALISE}:
            whole = refused or how is Treatment.KEEP
            yield Visible(span.start, span.end, span.category, proposal.fingerprint, refused, whole)


def _shown(text: str, proposals: Sequence[Proposal], visible: Sequence[Visible]) -> str:
    """The text with what is taken out as blanks, so that offsets stay."""
    whole = {(one.start, one.end) for one in visible if one.whole}
    characters = list(text)
    for proposal in map(as_answered, proposals):
        hidden = (proposal.start, proposal.end) not in whole
        if proposal.state is ProposalState.ACCEPTED and hidden:
            characters[proposal.start : proposal.end] = "\0" * (proposal.end - proposal.start)
    return "".join(characters)


def _kept(item: str, visible: Sequence[Visible]) -> Iterator[Risk]:
    """What a person decided to keep: people, places and traits each, numbers in one line."""
    values: dict[tuple[RiskKind, str], list[tuple[int, int]]] = {}
    for one in visible:
        if not one.refused:
            continue
        kind = _kind_kept(one.category)
        if kind is not None:
            key = "" if kind is RiskKind.NUMBER_KEPT else one.fingerprint
            values.setdefault((kind, key), []).append((one.start, one.end))
    for (kind, _), places in values.items():
        yield make_risk(item, kind, places)


def _kind_kept(category: Category) -> RiskKind | None:
    if category in _PEOPLE or category is _C.POSSIBLE_NAME:
        return RiskKind.NAME_KEPT
    if category in _WHERE:
        return RiskKind.PLACE_KEPT
    if category is _C.TRAIT:
        return RiskKind.TRAIT_KEPT
    if category in {_C.DATE, _C.DATE_OF_BIRTH, _C.AGE, _C.RELATIONSHIP, _C.EVENT}:
        return None
    return RiskKind.NUMBER_KEPT


def _listed(item: str, text: str, visible: Sequence[Visible]) -> Iterator[Risk]:
    """Exact dates, events and relationships that stand as they are, one line each kind."""
    kinds = {
        RiskKind.EXACT_DATES: [
            (one.start, one.end)
            for one in visible
            if one.category in _WHEN and one.whole and _exact(text, one)
        ],
        RiskKind.EVENT: [
            (one.start, one.end) for one in visible if one.category is _C.EVENT and one.whole
        ],
        RiskKind.RELATIONSHIP: [
            (one.start, one.end) for one in visible if one.category is _C.RELATIONSHIP and one.whole
        ],
    }
    for kind, places in kinds.items():
        if places:
            yield make_risk(item, kind, places)


def _exact(text: str, one: Visible) -> bool:
    read = parse_date(text[one.start : one.end])
    return bool(read.day and read.month)


def _numbered(
    proposals: Sequence[Proposal], audience: Audience, register: Register
) -> list[tuple[int, int]]:
    """The first place of each sibling's label, when the public could count them."""
    first: dict[str, tuple[int, int]] = {}
    for proposal in proposals:
        entry = register.entry(proposal.entry) if proposal.entry else None
        if entry is not None and "sibling" in entry.role.lower():
            first.setdefault(entry.label, (proposal.start, proposal.end))
    counted = audience.kind is AudienceKind.PUBLIC and len(first) > 1
    return list(first.values()) if counted else []


def _worded(
    item: str, siblings: Sequence[tuple[int, int]], press: Sequence[tuple[int, int]]
) -> Iterator[Risk]:
    """How many brothers and sisters, who came first, and what the press wrote."""
    for kind, places in ((RiskKind.SIBLINGS, siblings), (RiskKind.QUOTE, press)):
        if places:
            yield make_risk(item, kind, places)


def has_fine_age(text: str, spans: Iterable[Span]) -> bool:
    """Return whether a text has a birthday or an age finer than years, which a day would date."""
    ages = (span for span in spans if span.category is _C.AGE)
    is_fine = any(_FINE_AGE.search(text, age.start, age.end) for age in ages)
    return is_fine or bool(_BIRTHDAY.search(text))


def _birth_dates(
    item: str,
    text: str,
    birthdays: Sequence[tuple[int, int]],
    visible: Sequence[Visible],
    style: DateStyle,
) -> Iterator[Risk]:
    """An age in weeks, or a birthday, beside a day: together they are a date of birth."""
    days = [
        (one.start, one.end)
        for one in visible
        if one.category is _C.DATE
        and _exact(text, one)
        and (one.whole or style in {DateStyle.EXACT, DateStyle.DAY})
    ]
    ages = [
        (one.start, one.end)
        for one in visible
        if one.category is _C.AGE and one.whole and _FINE_AGE.search(text, one.start, one.end)
    ]
    ages += birthdays
    for age in ages:
        beside = [day for day in days if _apart(day, age) <= _NEAR]
        if beside:
            yield make_risk(item, RiskKind.BIRTH_DATE, [age, *beside])


def _combinations(
    item: str, siblings: Sequence[tuple[int, int]], visible: Sequence[Visible], style: DateStyle
) -> Iterator[Risk]:
    """Somebody's rarity, a place and a time close together, one line each cluster."""
    who = [(one.start, one.end) for one in visible if one.category in _WHO and one.whole]
    who += siblings
    where = [(one.start, one.end) for one in visible if one.category in _WHERE]
    told = style is not DateStyle.SEASON
    when = [
        (one.start, one.end) for one in visible if one.category in _WHEN and (one.whole or told)
    ]
    clusters: list[set[tuple[int, int]]] = []
    for here in sorted(who):
        places = [one for one in where if _apart(one, here) <= _WINDOW]
        times = [one for one in when if _apart(one, here) <= _WINDOW]
        if not (places and times):
            continue
        nearest = {here, min(places, key=lambda one: _apart(one, here))}
        nearest.add(min(times, key=lambda one: _apart(one, here)))
        if clusters and clusters[-1] & nearest:
            clusters[-1] |= nearest
        else:
            clusters.append(nearest)
    for cluster in clusters:
        yield make_risk(item, RiskKind.COMBINATION, cluster)


def _apart(one: tuple[int, int], two: tuple[int, int]) -> int:
    return max(0, max(one[0], two[0]) - min(one[1], two[1]))


# --- answering ------------------------------------------------------------------------------------
def answer_of(code: str) -> Answer:
    """The reason with this code; raises Invalid ``risk-answer``."""
    try:
        return Answer(code)
    except ValueError as error:
        raise Invalid("risk-answer", "Choose a reason from the list.") from error


def require_answered(risks: Iterable[str], answered: Iterable[str]) -> None:
    """Raise Conflict ``risks-unanswered`` unless every risk has an answer."""
    missing = set(risks) - set(answered)
    if missing:
        raise Conflict(
            "risks-unanswered",
            "Answer the remaining questions before you approve, or send the document back.",
            risks=len(missing),
        )
