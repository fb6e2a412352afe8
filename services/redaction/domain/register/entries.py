"""The case identity register: who a review is about, and every value that would name them.

The register is the strongest detector there is, and it gives each person one label that stays the
same in every document of the case. This module reads and writes its JSON form. It never repeats a
value in an error: a refusal names the place (``entries[3].dob``) or the unknown key, nothing else.
"""

import json
import re
import unicodedata
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import Any

from services.redaction.domain.register import typed_values
from services.redaction.domain.register.generic_words import GENERIC
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Invalid
from shared.domain.file_types.text_encodings import require_text
from shared.text.folding import fold_case
from shared.text.words import split_words

MAX_LABEL = 40
MAX_VALUE = 400
MAX_ENTRIES = 20_000
CHILDREN = frozenset({"child", "sibling"})
_RELATIVES = frozenset({"parent", "carer", "relative"})


class EntryKind(StrEnum):
    """What a register entry stands for."""

    PERSON = "person"
    SCHOOL = "school"
    GP = "gp"
    PLACE = "place"
    ORGANISATION = "organisation"
    OTHER = "other"


class DateStyle(StrEnum):
    """How a date is written for a recipient, from the finest to the coarsest.

    DAY counts from the day of the serious incident ("Day 0 - 14"); where that day is not known it
    is MONTH: month and year.
    """

    EXACT = "exact"
    DAY = "day"
    MONTH = "month"
    SEASON = "season"


@dataclass(frozen=True, slots=True)
class Identifier:
    """One number or code and the kind of number it is ("nhs", "upn", "pnc", …)."""

    type: str
    value: str


@dataclass(frozen=True, slots=True)
class Entry:
    """One person, school, surgery, place or organisation, with every alias that is known."""

    label: str
    kind: EntryKind
    role: str = ""
    names: tuple[str, ...] = ()
    dob: date | None = None
    addresses: tuple[str, ...] = ()
    phones: tuple[str, ...] = ()
    emails: tuple[str, ...] = ()
    handles: tuple[str, ...] = ()
    identifiers: tuple[Identifier, ...] = ()
    keep_for: tuple[Audience, ...] = ()
    name_for: tuple[Audience, ...] = ()
    """The relatives who may read this child's names, and nothing else of the entry."""
    report_name: str = ""
    """What the review's report calls this person or place, such as "Alfie". It is no secret."""
    died: date | None = None
    given_names: tuple[tuple[Audience, tuple[str, ...]], ...] = ()
    """The only ``names`` that a relative reads. One who is not listed reads all of them or none."""

    def find_given_names(self, relative: Audience) -> tuple[str, ...] | None:
        """Return the names to which this relative is limited, or None if there is no limit."""
        return next((names for reader, names in self.given_names if reader == relative), None)

    @property
    def is_child(self) -> bool:
        """Whether this is a child of the family."""
        return self.kind is EntryKind.PERSON and self.role in CHILDREN

    @property
    def is_relative(self) -> bool:
        """Whether this is a grown-up of the family, for whom editions may be made."""
        return self.kind is EntryKind.PERSON and self.role in _RELATIVES


@dataclass(frozen=True, slots=True)
class Register:
    """All entries of one case. Labels are unique whatever their case.

    ``incident`` is the day of the serious incident, from which other days are counted; ``dates``
    asks for coarser dates for a kind of recipient than the policy would write.
    """

    case: str = ""
    entries: tuple[Entry, ...] = ()
    incident: date | None = None
    dates: tuple[tuple[AudienceKind, DateStyle], ...] = ()
    dates_as_written: bool = False
    """Whether it is applied to a record in which relatives may read dates and ages as written.

    It follows from the case and the file, so it is no part of the register's JSON.
    """
    linked_incidents: tuple[date, ...] = ()
    """In a national review, the days of its cases' incidents. They are no part of the JSON."""
    exact_dates_for: frozenset[AudienceKind] = frozenset()
    """Which of the Panel and the partners may read dates and ages as written where it is applied.

    It follows from the case and the document, so it is no part of the JSON either.
    """

    def entry(self, label: str) -> Entry | None:
        """The entry with this label, or None."""
        return next((entry for entry in self.entries if entry.label == label), None)

    @property
    def relatives(self) -> tuple[str, ...]:
        """As audiences: its grown-up relatives, and the relatives whom an entry is kept for."""
        found = {
            Audience(AudienceKind.FAMILY, one.label) for one in self.entries if one.is_relative
        }
        found.update(one for entry in self.entries for one in entry.keep_for)
        return tuple(sorted(str(one) for one in found if one.kind is AudienceKind.FAMILY))


_TOP_KEYS = ("case", "entries", "incident", "dates")
_ENTRY_KEYS = (
    "label", "kind", "role", "names", "dob", "addresses", "phones", "emails", "handles",
    "identifiers", "keep_for", "name_for", "report_name", "died", "given_names",
)  # fmt: skip
_LABEL = re.compile(r"(?=.*[^\W\d_])[\w][\w '’()/.&+-]*")  # noqa: RUF001 - a typed apostrophe
_KEY_SHOWN = re.compile(r"[A-Za-z_][A-Za-z0-9_-]{0,29}")


def load_register(text: str | bytes) -> Register:
    """The register in ``text``; a value typed with a remark or beside another is taken apart.

    Raises:
        Invalid: not JSON, a key nobody knows (named), a value of the wrong type or shape (its
            place named), a label used twice or one that itself gives a person's name away.
    """
    if isinstance(text, bytes):
        text = require_text(text, "register")
    try:
        raw = json.loads(text.removeprefix("\ufeff"))
    except json.JSONDecodeError as error:
        said = f"The register is not valid JSON at line {error.lineno}, column {error.colno}."
        raise Invalid("register-json", said, line=error.lineno, column=error.colno) from error
    except (ValueError, RecursionError) as error:
        raise Invalid("register-json", "The register is not valid JSON.") from error
    top = _object(raw, "register")
    _known_keys(top, _TOP_KEYS, "register")
    entries = _list(top.get("entries", []), "entries")
    if len(entries) > MAX_ENTRIES:
        raise Invalid("register-size", "The register has too many entries.", limit=MAX_ENTRIES)
    made = tuple(_entry(item, f"entries[{n}]") for n, item in enumerate(entries))
    _unique_labels(made)
    _check_report_names_differ(made)
    return Register(
        case=_text(top.get("case", ""), "case", empty=True),
        entries=made,
        incident=_date(top["incident"], "incident") if "incident" in top else None,
        dates=_styles(top.get("dates", {})),
    )


def check_relatives(register: Register, before: Register) -> None:
    """Raise Invalid ``register-value`` for a relative whose label cannot name a recipient.

    Relatives who were on the register ``before`` are let be, so that one kept with several such
    labels can still be changed, an entry at a time.
    """
    known = {entry.label for entry in before.entries if entry.is_relative}
    for number, entry in enumerate(register.entries):
        if not entry.is_relative or entry.label in known:
            continue
        try:
            Audience.parse(f"{AudienceKind.FAMILY}:{entry.label}")
        except Invalid as error:
            wanted = (
                "letters from A to Z, digits, spaces, apostrophes and hyphens, a letter first, "
                "because this relative may be given documents"
            )
            raise _wrong(f"entries[{number}].label", wanted) from error


def check_labels(register: Register, before: Register) -> None:
    """Raise Invalid ``register-label-names`` for a label with a name of anybody on the register.

    What was so ``before`` is let be, so that a register can be mended an entry at a time.
    """
    fresh = {label for label, _ in _find_names_in_labels(register) - _find_names_in_labels(before)}
    for number, entry in enumerate(register.entries):
        if entry.label in fresh:
            place = f"entries[{number}].label"
            said = f"The label at {place} includes the name of somebody on the register. Change it."
            raise Invalid("register-label-names", said, place=place)


def _find_names_in_labels(register: Register) -> set[tuple[str, str]]:
    people = (entry for entry in register.entries if entry.kind is EntryKind.PERSON)
    named = _split_words(" ".join(name for entry in people for name in entry.names))
    return {
        (one.label, word) for one in register.entries for word in _split_words(one.label) & named
    }


def _split_words(text: str) -> set[str]:
    return set(re.findall(r"[^\W\d_]{2,}", text.casefold())) - GENERIC


def dump_register(register: Register) -> str:
    """The register as JSON that ``load_register`` reads back equal."""
    whole: dict[str, Any] = {"case": register.case}
    if register.incident is not None:
        whole["incident"] = register.incident.isoformat()
    if register.dates:
        whole["dates"] = {str(kind): str(style) for kind, style in register.dates}
    whole["entries"] = [_plain(entry) for entry in register.entries]
    return json.dumps(whole, ensure_ascii=False, indent=2)


def _plain(entry: Entry) -> dict[str, Any]:
    plain: dict[str, Any] = {"label": entry.label, "kind": str(entry.kind)}
    if entry.role:
        plain["role"] = entry.role
    for key in ("names", "addresses", "phones", "emails", "handles"):
        if values := getattr(entry, key):
            plain[key] = list(values)
    if entry.dob:
        plain["dob"] = entry.dob.isoformat()
    if entry.died:
        plain["died"] = entry.died.isoformat()
    if entry.report_name:
        plain["report_name"] = entry.report_name
    if entry.identifiers:
        plain["identifiers"] = [{"type": i.type, "value": i.value} for i in entry.identifiers]
    return plain | _plain_readers(entry)


def _plain_readers(entry: Entry) -> dict[str, Any]:
    plain: dict[str, Any] = {}
    for key in ("keep_for", "name_for"):
        if audiences := getattr(entry, key):
            plain[key] = [str(audience) for audience in audiences]
    if entry.given_names:
        plain["given_names"] = {str(reader): list(names) for reader, names in entry.given_names}
    return plain


def _entry(raw: object, place: str) -> Entry:
    item = _object(raw, place)
    _known_keys(item, _ENTRY_KEYS, place)
    label = _label(item.get("label"), f"{place}.label")
    kind = _kind(item.get("kind"), f"{place}.kind")
    names = typed_values.person_names if kind is EntryKind.PERSON else typed_values.body_names
    entry = Entry(
        label=label,
        kind=kind,
        role=_text(item.get("role", ""), f"{place}.role", empty=True),
        names=typed_values.apart(_texts(item, "names", place), names),
        dob=_date(item["dob"], f"{place}.dob") if "dob" in item else None,
        addresses=typed_values.apart(_texts(item, "addresses", place), typed_values.addresses),
        phones=typed_values.apart(_texts(item, "phones", place), typed_values.phones),
        emails=typed_values.apart(_texts(item, "emails", place), typed_values.emails),
        handles=typed_values.apart(_texts(item, "handles", place), typed_values.handles),
        identifiers=_identifiers(item.get("identifiers", []), f"{place}.identifiers"),
        keep_for=_audiences(item.get("keep_for", []), f"{place}.keep_for"),
        name_for=_audiences(item.get("name_for", []), f"{place}.name_for"),
        report_name=_label(item["report_name"], f"{place}.report_name")
        if "report_name" in item
        else "",
        died=_date(item["died"], f"{place}.died") if "died" in item else None,
        given_names=_given_names(item.get("given_names", {}), f"{place}.given_names"),
    )
    if not all(entry.is_child and one.kind is AudienceKind.FAMILY for one in entry.name_for):
        raise _wrong(f"{place}.name_for", "relatives such as FAMILY:Mother, on a child or sibling")
    _label_hides_names(entry, place)
    return entry


def _label_hides_names(entry: Entry, place: str) -> None:
    if entry.kind is not EntryKind.PERSON:
        return
    if _split_words(" ".join(entry.names)) & _split_words(entry.label):
        raise Invalid(
            "register-label-names",
            f"The label at {place}.label includes a name of the person it should hide.",
            place=f"{place}.label",
        )


def _unique_labels(entries: tuple[Entry, ...]) -> None:
    seen: set[str] = set()
    for number, entry in enumerate(entries):
        key = entry.label.casefold()
        if key in seen:
            place = f"entries[{number}].label"
            raise Invalid(
                "register-label-twice", f"{place} is used by an earlier entry.", place=place
            )
        seen.add(key)


def _check_report_names_differ(entries: tuple[Entry, ...]) -> None:
    seen: set[str] = set()
    for number, entry in enumerate(entries):
        if not entry.report_name:
            continue
        name = " ".join(split_words(fold_case(entry.report_name)))
        if name in seen:
            place = f"entries[{number}].report_name"
            said = f"{place} is used by an earlier entry."
            raise Invalid("register-report-name-twice", said, place=place)
        seen.add(name)


def _known_keys(item: dict[str, Any], known: tuple[str, ...], place: str) -> None:
    unknown = sorted(key for key in item if key not in known)
    if not unknown:
        return
    shown = ", ".join(k if _KEY_SHOWN.fullmatch(k) else "(unreadable)" for k in unknown[:5])
    raise Invalid("register-key-unknown", f"{place} has unknown keys: {shown}.", count=len(unknown))


def _wrong(place: str, wanted: str) -> Invalid:
    return Invalid("register-value", f"{place} must be {wanted}.", place=place)


def _object(raw: object, place: str) -> dict[str, Any]:
    if not isinstance(raw, dict):
        raise _wrong(place, "an object")
    return raw


def _list(raw: object, place: str) -> list[Any]:
    if not isinstance(raw, list):
        raise _wrong(place, "a list")
    return raw


def _text(raw: object, place: str, *, empty: bool = False) -> str:
    if not isinstance(raw, str):
        raise _wrong(place, "text")
    value = raw.strip()
    if not value and not empty:
        raise _wrong(place, "text that is not empty")
    if len(value) > MAX_VALUE:
        raise _wrong(place, f"at most {MAX_VALUE} characters")
    return value


def _texts(item: dict[str, Any], key: str, place: str) -> tuple[str, ...]:
    values = _list(item.get(key, []), f"{place}.{key}")
    return tuple(_text(value, f"{place}.{key}[{n}]") for n, value in enumerate(values))


def normalise_label(text: str) -> str:
    """A label with plain spaces, composed accents and nothing invisible; a valid one unchanged."""
    if _LABEL.fullmatch(text):
        return text
    kinds = ((one, unicodedata.category(one)) for one in unicodedata.normalize("NFC", text))
    return "".join(" " if kind == "Zs" else one for one, kind in kinds if kind != "Cf").strip()


def _label(raw: object, place: str) -> str:
    label = normalise_label(_text(raw, place))
    if len(label) > MAX_LABEL or not _LABEL.fullmatch(label):
        raise _wrong(place, f"letters, digits and spaces, not digits alone, up to {MAX_LABEL}")
    return label


def _kind(raw: object, place: str) -> EntryKind:
    try:
        return EntryKind(_text(raw, place))
    except ValueError as error:
        raise _wrong(place, "one of " + ", ".join(EntryKind)) from error


def _date(raw: object, place: str) -> date:
    value = _text(raw, place)
    try:
        return date.fromisoformat(value)
    except ValueError as error:
        raise _wrong(place, "a date such as 2019-05-04") from error


def _styles(raw: object) -> tuple[tuple[AudienceKind, DateStyle], ...]:
    made = []
    for name, value in _object(raw, "dates").items():
        place = f"dates.{name}" if _KEY_SHOWN.fullmatch(name) else "dates"
        try:
            made.append((AudienceKind(name), DateStyle(_text(value, place))))
        except ValueError as error:
            wanted = f"{', '.join(AudienceKind)} with one of {', '.join(DateStyle)}"
            raise _wrong(place, wanted) from error
    return tuple(sorted(made))


def _identifiers(raw: object, place: str) -> tuple[Identifier, ...]:
    made = []
    for number, one in enumerate(_list(raw, place)):
        here = f"{place}[{number}]"
        item = _object(one, here)
        _known_keys(item, ("type", "value"), here)
        kind = _text(item.get("type"), f"{here}.type")
        line = _text(item.get("value"), f"{here}.value")
        made += [Identifier(kind, code) for code in typed_values.apart([line], typed_values.codes)]
    return tuple(dict.fromkeys(made))


def _given_names(raw: object, place: str) -> tuple[tuple[Audience, tuple[str, ...]], ...]:
    given = []
    for reader, names in _object(raw, place).items():
        [relative] = _audiences([reader], place)
        given.append((relative, tuple(_text(name, place) for name in _list(names, place))))
    return tuple(sorted(given))


def _audiences(raw: object, place: str) -> tuple[Audience, ...]:
    made = []
    for number, one in enumerate(_list(raw, place)):
        value = _text(one, f"{place}[{number}]")
        try:
            made.append(Audience.parse(value))
        except Invalid as error:
            raise _wrong(f"{place}[{number}]", "an audience such as FAMILY:Mother") from error
    return tuple(made)
