"""What happens to each kind of finding for each kind of recipient.

KEEP leaves it, LABEL writes its label, GENERALISE writes something broader (month and year, an age
band, the outward code), REMOVE writes nothing. The table is data; the exceptions are below it:

* a recipient's own data, and entries whose ``keep_for`` names the audience, are kept;
* of a child whose ``name_for`` names a relative, that relative reads the name and nothing else;
* an entry's ``given_names`` limit a relative to those names, and to each of their words alone;
* what a person took out by hand gets the label that they gave it, for everybody;
* dates follow ``DATE_STYLES``: as they are, counted from the incident, month and year, or season;
  a register may ask for coarser ones, never for finer ones;
* in a new case a relative reads a record's dates and ages as written, unless the register asks
  for coarser dates;
* in a case that was opened with exact dates, so do the Panel and the partners, unless the register
  asks for coarser dates for either;
* a subject access requester reads more than a relative: ``engine.subject_access`` says what;
* the register never keeps for a relative another adult's address, numbers or contacts. Only an
  officer and a second reader together can keep those.

What is written never depends on the length of what it hides.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date
from enum import StrEnum

from services.redaction.domain.dates.age_labels import write_age
from services.redaction.domain.dates.birth_dates import (
    UNCLEAR,
    may_describe,
    mirrors_birth,
    name_birth,
    write_birth,
    write_unclear,
)
from services.redaction.domain.dates.date_labels import DateLabels
from services.redaction.domain.detection.overlap import PEOPLE, resolve
from services.redaction.domain.names.labels import Labeller, without_number
from services.redaction.domain.names.person_labels import (
    Mention,
    forms_in,
    in_use,
    is_resolved,
    label_people,
)
from services.redaction.domain.names.torn_words import find_line_numbers
from services.redaction.domain.names.uncertain_labels import UNCERTAIN, is_uncertain, rename_within
from services.redaction.domain.register.entries import (
    CHILDREN,
    DateStyle,
    Entry,
    EntryKind,
    Register,
)
from services.redaction.domain.register.roles import is_professional
from services.redaction.domain.spans import (
    BY_HAND,
    BY_RESOLVER,
    BY_SENDER,
    Category,
    Replacement,
    Span,
)
from shared.domain.copies.audience import Audience, AudienceKind
from shared.text.date_names import MONTHS, SEASONS
from shared.text.words import split_words

POLICY_VERSION = "2026-12-1"


class Treatment(StrEnum):
    """What is done with a span."""

    KEEP = "keep"
    LABEL = "label"
    GENERALISE = "generalise"
    REMOVE = "remove"


_K, _L, _G = Treatment.KEEP, Treatment.LABEL, Treatment.GENERALISE
_A = AudienceKind
_ORDER = (_A.REVIEWER, _A.PARTNER, _A.PANEL, _A.FAMILY, _A.PUBLIC)
_EVERYBODY = (_L, _L, _L, _L, _L)
_C = Category
# Columns: reviewer, partner, panel, family, public. An agency's own records go back whole.
_ROWS: dict[Category, tuple[Treatment, ...]] = {
    _C.PERSON: _EVERYBODY,
    _C.STAFF: (_L, _L, _L, _L, _G),
    _C.STAFF_NUMBER: _EVERYBODY,
    _C.DATE_OF_BIRTH: (_G, _G, _G, _L, _L),
    _C.DATE: (_K, _G, _G, _G, _G),
    _C.AGE: (_K, _G, _K, _G, _G),
    _C.ADDRESS: (_G, _L, _L, _L, _L),
    _C.POSTCODE: (_G, _L, _L, _L, _L),
    _C.TRAIT: (_K, _K, _K, _K, _L),
    _C.RELATIONSHIP: (_K, _K, _K, _K, _L),
    _C.EVENT: (_K, _K, _K, _L, _L),
    _C.POSSIBLE_NAME: (_K, _K, _K, _L, _L),
}
TABLE: dict[tuple[Category, AudienceKind], Treatment] = {
    (category, kind): _ROWS.get(category, _EVERYBODY)[column]
    for category in Category
    for column, kind in enumerate(_ORDER)
} | {(category, _A.OWN): _K for category in Category}

PARTLY_READ = frozenset(kind for kind, row in _ROWS.items() if row != _EVERYBODY) - {_C.STAFF}
"""The kinds of which some recipient reads something although they are taken out."""

READ_AS_WRITTEN = frozenset(
    category
    for (category, kind), treated in TABLE.items()
    if treated is Treatment.KEEP and kind is not AudienceKind.OWN
)
"""The kinds that the policy lets some recipient read. Everybody loses a mark of any other kind."""

DATE_STYLES: dict[AudienceKind, DateStyle] = {
    _A.OWN: DateStyle.EXACT,
    _A.REVIEWER: DateStyle.EXACT,
    _A.PARTNER: DateStyle.DAY,
    _A.PANEL: DateStyle.DAY,
    _A.FAMILY: DateStyle.MONTH,
    _A.PUBLIC: DateStyle.SEASON,
}
"""How dates are written for each kind of recipient, unless the register asks for less."""
_COARSER = tuple(DateStyle)
PACK_READERS = frozenset({_A.PANEL, _A.PARTNER})
"""The partners open the Panel's pack, so the two have exact dates together or not at all."""

_NUMBERED = frozenset(
    {_C.PERSON, _C.STAFF, _C.SCHOOL, _C.HEALTH_PROVIDER, _C.PLACEMENT, _C.PLACE, _C.ORGANISATION}
)
_LABELLED = frozenset(["register", BY_HAND, BY_RESOLVER])
"""Who gives whole labels; those of rules are numbered."""
_ADULTS = frozenset(
    ["parent", "carer", "relative", "mother", "father", "partner", "adoptive", "foster"]
)
_CHILDREN = CHILDREN | {"baby"}
_NAMES = frozenset({_C.PERSON, _C.STAFF, _C.POSSIBLE_NAME})
_BESIDE_A_NAME = frozenset({"mr", "mrs", "ms", "miss", "master", "s"})
"""Titles, and the ending of "Amelia's"."""
_OUTWARD = re.compile(r"([A-Z]{1,2}\d[A-Z\d]?) ?\d[A-Z]{2}\b", re.IGNORECASE)
_OUTWARD_ONLY = re.compile(r"[A-Z]{1,2}\d[A-Z\d]?", re.IGNORECASE)
_MONTH_OR_SEASON = "|".join((*MONTHS, *SEASONS))
_ANY_YEAR = r"(?:19\d|20[0-4])\d"
_NO_DAY = re.compile(
    rf"(?i)(?:(?:early|late|mid)[ -])?(?:(?:{_MONTH_OR_SEASON})(?: {_ANY_YEAR})?|{_ANY_YEAR})"
)
_GAP = re.compile(r"[\s,]{0,3}")
_WORKED_OUT = re.compile(r"(\d{1,2}\.\d)\d+")
"""An age in years with a long fraction, which beside any date gives the birthday away."""
_IN_LINES = frozenset({_C.ADDRESS, _C.POSTCODE, _C.TRAIT, _C.RELATIONSHIP, _C.EVENT})


def treatment(span: Span, audience: Audience, register: Register, words: str = "") -> Treatment:
    """What the policy does with this span for this audience. See ``may_stay`` for its ``words``."""
    if audience.kind is AudienceKind.OWN or is_own(span, audience, register, words):
        return Treatment.KEEP
    listed = TABLE[span.category, audience.kind]
    if span.detector == BY_HAND:
        return Treatment.LABEL
    if span.category is Category.DATE:
        exact = date_style(audience, register) is DateStyle.EXACT
        return Treatment.KEEP if exact else Treatment.GENERALISE
    if span.category is Category.AGE:
        return Treatment.KEEP if reads_as_written(audience, register) else listed
    if span.entry and listed is Treatment.KEEP and span.category in _NUMBERED:
        return Treatment.LABEL
    return listed


def date_style(audience: Audience, register: Register) -> DateStyle:
    """How dates are written for this audience: the coarser of policy and register."""
    asked = dict(register.dates).get(audience.kind, DateStyle.EXACT)
    style = max(DATE_STYLES[audience.kind], asked, key=_COARSER.index)
    if audience.kind is AudienceKind.OWN or reads_as_written(audience, register):
        return DateStyle.EXACT
    if style is DateStyle.DAY and register.incident is None:
        return DateStyle.MONTH
    return style


def reads_as_written(audience: Audience, register: Register) -> bool:
    """Return whether the case lets a relative, the Panel or the partners read dates and ages."""
    given_less = {kind for kind, style in register.dates if style is not DateStyle.EXACT}
    if audience.kind is AudienceKind.FAMILY:
        return register.dates_as_written and audience.kind not in given_less
    return audience.kind in register.exact_dates_for and given_less.isdisjoint(PACK_READERS)


def switches_counting(before: Register, after: Register) -> bool:
    """Return whether the Panel or the partners go from exact dates to counted days, or back."""
    for kind in PACK_READERS:
        reader = Audience(kind)
        was_exact = reads_as_written(reader, before)
        if was_exact == reads_as_written(reader, after):
            continue
        inexact = after if was_exact else before
        if dict(inexact.dates).get(kind) not in {DateStyle.MONTH, DateStyle.SEASON}:
            return True
    return False


def outdates_dates(before: Register, after: Register, audience: Audience) -> bool:
    """Whether dates that were written for this audience are finer than now, or counted wrongly."""
    was, now = (date_style(audience, register) for register in (before, after))
    recounted = was is DateStyle.DAY and before.incident != after.incident
    return recounted or _COARSER.index(now) > _COARSER.index(was)


def is_own(span: Span, audience: Audience, register: Register, words: str = "") -> bool:
    """Whether the span shows this audience only what is theirs, or kept for them."""
    entry = register.entry(span.entry) if span.entry else None
    if entry is None:
        return False
    if span.detector != BY_HAND:
        return may_stay(entry, span.category, audience, words)
    # What a person took out may be more than a name, so it needs the right to the whole entry.
    given = entry.find_given_names(audience)
    has_every_name = given is None or set(given) == set(entry.names)
    return has_every_name and may_stay(entry, Category.OTHER, audience)


def may_stay(entry: Entry, category: Category, audience: Audience, words: str = "") -> bool:
    """Return whether this entry's data of a category may stay for this audience.

    A relative may have been given only one of several names. So whatever decides about a place in
    a text must give its ``words``. Without them, the answer is whether any name may stay.
    """
    if audience.kind is AudienceKind.FAMILY and entry.label == audience.label:
        return True
    given = entry.find_given_names(audience)
    if given is not None and category in _NAMES and not _is_part_of(words, given):
        return False
    if category is Category.PERSON and audience in entry.name_for:
        return True
    if audience not in entry.keep_for:
        return False
    if audience.kind is not AudienceKind.FAMILY or not _another_adult(entry):
        return True
    # Earlier releases ignored ``keep_for`` between two fathers, so it is no sign that anybody
    # meant the one to read the other's name. A name that was picked for him is.
    both_fathers = "father" in _words(entry) & set(re.findall("[a-z]+", audience.label.lower()))
    return category is Category.PERSON and (given is not None or not both_fathers)


def _is_part_of(words: str, names: Sequence[str]) -> bool:
    """Return whether these words tell nothing new to somebody who knows the names."""
    known = set(split_words(" ".join(names)))
    return bool(known) and set(split_words(words)) <= known | _BESIDE_A_NAME


def _words(entry: Entry) -> set[str]:
    return set(re.findall(r"[a-z]+", f"{entry.label} {entry.role}".lower()))


def _another_adult(entry: Entry) -> bool:
    """Return whether the entry is a person who is not known to be a child or a professional."""
    if entry.kind is not EntryKind.PERSON:
        return False
    words = _words(entry)
    # Asked first: "Father of Child A" is no child, and a father may be a police officer.
    if words & _ADULTS:
        return True
    return not (words & _CHILDREN or is_professional(entry.role))


def replacements(
    text: str,
    spans: Iterable[Span],
    audience: Audience,
    register: Register,
    labeller: Labeller,
    *,
    is_guess: Callable[[int, int], bool] = lambda _start, _end: False,
) -> list[Replacement]:
    """What an edition writes in place of what: sorted, not overlapping, repeated labels joined.

    Every span given is taken; a caller with decisions passes only those that were accepted.
    A date that ``is_guess`` says nothing of the year of any other.
    """
    made: list[Replacement] = []
    every = labelled(text, resolve(spans, text, threshold=0.0), register, labeller)
    dated = (one[:2] for one in every if one.category is Category.DATE and one.detector != BY_HAND)
    dates = DateLabels(text, (one for one in dated if not is_guess(*one)), register)
    hidden_births = _list_hidden_births(audience, register)
    with_month = set(_find_unclear_with_month(text, every, date_style(audience, register), dates))
    for span in every:
        value = text[span.start : span.end]
        how = treatment(span, audience, register, value)
        is_shown_date = span.category is Category.DATE and how is Treatment.KEEP
        if is_shown_date and mirrors_birth(value, hidden_births):
            # Its month would give the day of the birth away.
            made.append(Replacement(span.start, span.end, "[date]"))
            continue
        is_in_pack = is_shown_date and audience.kind in PACK_READERS
        if is_in_pack and dates.may_be_one_of(span[:2], hidden_births):
            # The register's search does not find a birth that is written without its year.
            made.append(
                Replacement(span.start, span.end, f"[{dates.write(span[:2], DateStyle.MONTH)}]")
            )
            continue
        exact = span.category is Category.AGE and _WORKED_OUT.fullmatch(value)
        if exact and how is Treatment.KEEP and audience.kind is not AudienceKind.OWN:
            made.append(Replacement(span.start, span.end, f"[age {exact[1]}]"))
            continue
        if how is Treatment.KEEP or _already_broad(value, span, audience, register):
            continue
        written = _written(span, how)
        if how is Treatment.GENERALISE:
            broader = _broader(text, span, audience, register, dates)
            written = f"[{write_unclear(value) if span in with_month else broader}]"
        if is_uncertain(span.label):
            written = f"[{UNCERTAIN if audience.kind in {_A.FAMILY, _A.PUBLIC} else span.label}]"
        last = made[-1] if made else None
        if last and last.text == written and _goes_on(text[last.end : span.start], span, written):
            made[-1] = Replacement(last.start, span.end, written)
        else:
            made.append(Replacement(span.start, span.end, written))
        if span.detector not in {BY_HAND, BY_SENDER}:
            made += _spare_line_numbers(text, made.pop())
    return made


def _find_unclear_with_month(
    text: str, spans: Iterable[Span], style: DateStyle, dates: DateLabels
) -> Iterator[Span]:
    """Yield the dates that may be births and keep their month, so that an event keeps its place.

    The reader must get the month of an ordinary date too: among counted days, it points to Day 0.
    A date beside a name is no event's, and keeps nothing.
    """
    name = None
    for span in spans if style in {DateStyle.EXACT, DateStyle.MONTH} else ():
        if span.category in _NAMES:
            name = span
        elif span.label == UNCLEAR and dates.name_months(span[:2]):
            is_beside_name = name and may_describe(text[name.end : span.start])
            if not is_beside_name:
                yield span


def _spare_line_numbers(text: str, whole: Replacement) -> Iterator[Replacement]:
    """Yield a replacement once for each of its numbered lines, since people cite the numbers."""
    start = whole.start
    for number_start, number_end in find_line_numbers(text, whole.start, whole.end):
        yield Replacement(start, number_start, whole.text)
        start = number_end
    yield Replacement(start, whole.end, whole.text)


def _list_hidden_births(audience: Audience, register: Register) -> set[date]:
    """Return the registered births that are kept from somebody who reads dates as written."""
    if not reads_as_written(audience, register):
        return set()
    return {
        entry.dob
        for entry in register.entries
        if entry.dob and not may_stay(entry, Category.DATE_OF_BIRTH, audience)
    }


def labelled(
    text: str, spans: Sequence[Span], register: Register, labeller: Labeller
) -> list[Span]:
    """The spans of a text, which are in order, each with its whole label: "Health Visitor 2".

    Who is staff in one place of the text is staff in all.
    """
    labeller.avoid(entry.label for entry in register.entries)
    labeller.avoid(span.label for span in spans if span.detector == BY_HAND)

    def rename(label: str) -> str:
        return label if register.entry(label) else in_use(labeller, label)

    made = list(spans)
    people = []
    for at, span in enumerate(spans):
        if is_numbered(span) and span.category in PEOPLE:
            people.append(at)
        elif is_numbered(span):
            made[at] = span._replace(label=labeller.label(span.label, text[span.start : span.end]))
        elif span.detector == BY_HAND and register.entry(span.label) is None:
            made[at] = span._replace(label=in_use(labeller, span.label))
        elif is_resolved(span.category, span.entry, span.detector):
            made[at] = span._replace(label=rename_within(span.label, rename))
    forms = forms_in(text, [spans[at][:2] for at in people], labeller)
    mentions = [
        Mention(form, without_number(spans[at].label))
        for at, form in zip(people, forms, strict=True)
    ]
    labels = dict(zip(people, label_people(mentions, labeller), strict=True))
    staff = {label for at, label in labels.items() if spans[at].category is Category.STAFF}
    labels |= {
        at: one.label
        for at, one in enumerate(made)
        if one.label in staff and is_resolved(one.category, one.entry, one.detector)
    }
    for at, label in labels.items():
        category = Category.STAFF if label in staff else Category.PERSON
        made[at] = spans[at]._replace(label=label, category=category)
    return made


def is_numbered(span: Span) -> bool:
    """Whether a span's label is only a role or a kind so far, to which the case adds a number."""
    return not span.entry and span.category in _NUMBERED and span.detector not in _LABELLED


def _goes_on(between: str, span: Span, written: str) -> bool:
    """Whether a span goes on with the one before it, which gets the same label.

    Another day of the month is another date. Every cell keeps its own label, and so does a name,
    a number or a date that begins a line: that may be the next row of a table.
    """
    if not _GAP.fullmatch(between) or "\t" in between:
        return False
    if is_uncertain(span.label) and "," in between:
        return False
    if "\n" in between:
        return span.category in _IN_LINES
    return span.category is not Category.DATE or not written.startswith(("[date:", "[Year"))


def _already_broad(value: str, span: Span, audience: Audience, register: Register) -> bool:
    """Whether a date names no day, so that whoever may read its month reads it as written."""
    if span.category is not Category.DATE or span.detector == BY_HAND:
        return False
    if not _NO_DAY.fullmatch(value):
        return False
    return date_style(audience, register) is not DateStyle.SEASON


def _written(span: Span, how: Treatment) -> str:
    if how is Treatment.REMOVE:
        return ""
    if span.category is Category.DATE_OF_BIRTH:
        return f"[{name_birth(span)}]"
    return f"[{span.label}]"


def _broader(
    text: str, span: Span, audience: Audience, register: Register, dates: DateLabels
) -> str:
    if span.category is Category.AGE:
        return write_age(text, span.start, span.end)
    if span.category is Category.DATE:
        is_public = audience.kind is AudienceKind.PUBLIC and text != text[span.start : span.end]
        return dates.write(span[:2], date_style(audience, register), with_years=is_public)
    if span.category is Category.DATE_OF_BIRTH:
        return write_birth(text, span, register)
    if span.category in {Category.ADDRESS, Category.POSTCODE}:
        return _area(text[span.start : span.end], span)
    return without_number(span.label)


def _area(value: str, span: Span) -> str:
    found = _OUTWARD.search(value)
    if span.category is Category.POSTCODE:
        outward = found.group(1) if found else value if _OUTWARD_ONLY.fullmatch(value) else ""
        return outward.upper() or "postcode"
    return f"address in {found.group(1).upper()}" if found else "address"
