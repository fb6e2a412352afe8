"""A record with fields: what is kept of one, and what its fields accept.

Values are text, or lists of text, as JSON holds them: a day is ``2026-12-18``, an instant has its
zone. Pages and the API both hand them to :func:`check_values`.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum
from typing import Any

from services.intake.domain.cases import MAX_TEXT
from shared.domain.calendar import local_date
from shared.domain.email_addresses import WRONG_ADDRESS, is_persons_address, straighten
from shared.domain.errors import Invalid

MAX_LINE = 300
TAKEN_BACK = "taken-back"
"""The kind of record that takes back another entry. Its ``about`` is that entry's id."""
YES_NO = (("yes", "Yes"), ("no", "No"))

Values = Mapping[str, Any]
Options = Sequence[tuple[str, ...]]
"""Each is ``(value, words)`` or ``(value, words, hint)``."""


class FieldType(StrEnum):
    """What a field holds."""

    LINE = "line"
    TEXT = "text"
    CHOICE = "choice"
    CHOICES = "choices"
    DAY = "day"
    INSTANT = "instant"
    FILE = "file"


@dataclass(frozen=True, slots=True)
class Field:
    """One question. ``missing`` is the error when it is not answered; without one it is optional.

    A day or an instant lies in the past unless it is ``ahead``; then it may lie anywhere.
    """

    name: str
    label: str
    type: FieldType = FieldType.LINE
    missing: str = ""
    hint: str = ""
    options: Options = ()
    ahead: bool = False
    purpose: str = ""
    """What a file is for; it enters as a document, whose id is the value."""
    today: bool = False
    """Whether a new entry's form offers today as the day."""
    is_asked_anew: bool = False
    """Whether a correction's form leaves it empty, because it is about that correction."""
    time_optional: bool = False
    """Whether the day of an instant is enough. It is then kept as the start of that day."""
    is_implied: bool = False
    """Whether a form does not ask it, but sends its only option."""
    is_email: bool = False
    """Whether a line must be one person's email address."""

    def words(self, value: str) -> str:
        """An option as people read it."""
        return next((option[1] for option in self.options if option[0] == value), value)


@dataclass(frozen=True, slots=True)
class CaseRecord:
    """One record. Its values are ``sealed`` and never edited; a correction is a later record.

    The other columns are ids, codes and dates, so that lists need no key: ``about`` tells records
    of one kind apart (a request, a seat), ``outcome`` is the choice that matters, ``due_on`` when a
    reminder goes. ``holds`` is False once another record replaced it, or it was taken back.
    """

    id: str
    case: str
    record_kind: str
    about: str
    outcome: str
    due_on: date | None
    sealed: bytes
    recorded_at: datetime
    recorded_by: str
    replaces: str = ""
    holds: bool = True
    reminded: bool = False
    revision: int = 0


class WrongFields(Invalid):
    """Invalid ``record-fields``; ``errors`` says for each field what to change.

    A key that is an address leads to another entry that the error is about. A program gets it as
    ``see``.
    """

    def __init__(self, errors: Mapping[str, str]) -> None:
        names = ",".join(key for key in errors if not key.startswith("/"))
        addresses = [key for key in errors if key.startswith("/")]
        link = {"see": addresses[0]} if addresses else {}
        super().__init__("record-fields", next(iter(errors.values())), fields=names, **link)
        self.errors = dict(errors)


def check_values(fields: Sequence[Field], untrusted: Values, now: datetime) -> dict[str, Any]:
    """The values as they are kept, one for every field; raises WrongFields."""
    values: dict[str, Any] = {}
    errors: dict[str, str] = {}
    for field in fields:
        try:
            values[field.name] = _checked(field, untrusted.get(field.name), now)
        except WrongFields as error:
            errors |= error.errors
    if errors:
        raise WrongFields(errors)
    return values


def typed_text(fields: Sequence[Field], values: Values) -> str:
    """What a person typed into a record, a paragraph for each field."""
    typed = (one for one in fields if one.type in {FieldType.LINE, FieldType.TEXT})
    return "\n\n".join(values[one.name] for one in typed if values.get(one.name))


def _checked(field: Field, given: Any, now: datetime) -> str | list[str]:
    many = field.type is FieldType.CHOICES
    found = list(dict.fromkeys(given or ())) if many else (given or "").strip()
    if field.is_email:
        found = straighten(str(found))
    if not found and not field.missing:
        return found
    wrong = _wrong(field, found if isinstance(found, list) else [found], now) if found else ""
    if wrong or not found:
        raise WrongFields({field.name: wrong or field.missing})
    return found


def _wrong(field: Field, given: Sequence[str], now: datetime) -> str:
    if field.type in {FieldType.CHOICE, FieldType.CHOICES}:
        offered = {option[0] for option in field.options}
        return "" if offered.issuperset(given) else "Choose from the answers that are offered"
    if field.type in {FieldType.DAY, FieldType.INSTANT}:
        return _wrong_time(field, given[0], now)
    if field.is_email:
        return "" if is_persons_address(given[0]) else WRONG_ADDRESS
    most = MAX_LINE if field.type is FieldType.LINE else MAX_TEXT
    return f"Shorten this answer to {most:,} characters" if len(given[0]) > most else ""


def _wrong_time(field: Field, given: str, now: datetime) -> str:
    try:
        if field.type is FieldType.DAY:
            ahead = date.fromisoformat(given) > local_date(now)
        else:
            ahead = datetime.fromisoformat(given) > now
    except ValueError, TypeError:
        return "Enter a real date"
    return "The date and time must be in the past" if ahead and not field.ahead else ""
