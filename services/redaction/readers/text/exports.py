r"""Text that programs write for each other: calendars, contacts, messages kept as JSON or XML.

Their signs stand amid names, where nobody would look for a person: ``O&#39;Brien``,
``Siobh\u00e1n``, ``\nAmy`` for a new line before Amy, and ``Petrau`` at the end of a line that goes
on with ``skas``.
"""

import json
import re
from binascii import a2b_qp
from datetime import UTC, date, datetime, timedelta
from html import unescape
from zoneinfo import ZoneInfo

from services.redaction.readers.base.uk_time import convert_to_uk
from shared.domain.file_types.filetypes import CARD
from shared.domain.file_types.text_encodings import decode_text
from shared.office.notes import write_note
from shared.text.date_names import WEEKDAYS

_XML = re.compile(r"\s*<\?xml\b", re.IGNORECASE)
_JSON = re.compile(r"\s*(?:\[\s*)?\{\s*\"")
_FOLD = re.compile(r"\n[ \t]")
_QUOTED = re.compile(
    r"(?im)^(?=[^:\n]*:)([^:\n]*;ENCODING=QUOTED-PRINTABLE[^:\n]*:)((?:.*=\n)*.*)$"
)
_PACKED = re.compile(r"(?im)^(?=[^:\n]*:)([^:\n]*;ENCODING=(?:BASE64|B)\b[^:\n]*:).*$")
_LINE = re.compile(r"(?m)^(?:[\w-]+\.)?([\w-]+)((?:;(?>\"[^\"\n]*\"|[^:\n])*+)?):(.*)$")
_TOLD = frozenset(("TYPE", "PARTSTAT", "LABEL"))
_MORE = re.compile(r";([\w-]+)(?:=(\"[^\"]*\"|[^;]*))?")
_MOMENT = re.compile(r"(\d{4})-?(\d\d)-?(\d\d)(?:T(\d\d):?(\d\d)[\d:.]*(Z?)\S*)?")
_AT_HOME = "Europe/London"
_OUTLOOKS_HOME = re.compile(r"GMT Standard Time|\((?:UTC|GMT)[+0:]*\) .*London.*")
"""Outlook's names for UK clocks, which it uses in summer too."""
_ZONE = re.compile(r"(?ims)^BEGIN:VTIMEZONE\b.*?(?:^END:VTIMEZONE\b|(?=^BEGIN:VEVENT\b)|\Z)")
_ZONE_RULE = re.compile(r"(?im)^(?:DTSTART|RRULE|RDATE)\b.*\n?")
_ALARM = re.compile(r"(?ims)^BEGIN:VALARM\b.*?(?:^END:VALARM\b[^\n]*\n?|(?=^END:V)|\Z)")
_OF_A_REMINDER = "REMINDER_"
_REMINDERS_WORDS = frozenset(("ATTENDEE", "DESCRIPTION", "SUMMARY"))
_ENTRY = re.compile(r"(?im)^(?=BEGIN:)")
_DURATION = re.compile(
    r"\+?P(?=T?\d)(?:(\d{1,9})W)?(?:(\d{1,9})D)?(?:T(?:(\d{1,9})H)?(?:(\d{1,9})M)?(?:(\d{1,9})S)?)?"
)
_WEEKDAY_CODES = {weekday[:2].lower(): weekday for weekday in WEEKDAYS}
_WEEKDAY_CODE = re.compile("|".join(_WEEKDAY_CODES))
_DATED = frozenset((
    "BDAY", "COMPLETED", "CREATED", "DTEND", "DTSTART", "DUE", "EXDATE", "LAST-MODIFIED", "RDATE",
    "RECURRENCE-ID",
))  # fmt: skip
_METHODS = {
    "CANCEL": "[cancellation]",
    "REPLY": "[answer]",
    "COUNTER": "[answer: another time proposed]",
}
_HALVES = re.compile(r"&#(5[56]\d{3});&#(5[67]\d{3});")
_NAMES = {
    "ADR": "Address", "ATTENDEE": "Invited", "BDAY": "Date of birth", "DTEND": "End",
    "DTSTART": "Start", "FN": "Name", "N": "Name in parts", "ORG": "Organisation",
    "ORGANIZER": "Organiser", "PHOTO": "Photograph", "SUMMARY": "Subject", "TEL": "Telephone",
    "EXDATE": "Not on", "RDATE": "Also on", "RECURRENCE-ID": "Due in its series",
    "RRULE": "Repeats",
}  # fmt: skip
_FOR_PROGRAMS = re.compile(
    r"END|VERSION|PRODID|UID|METHOD|CALSCALE|DTSTAMP|SEQUENCE|TRANSP|REV|TZ.*|X-MICROSOFT.*|X-MS-OLK?-.*"
)
_CARD_SIGN = re.compile(r"\\([\\;,:nN])")
_JSON_SIGNS = re.compile(r"(?:\\(?:u[0-9A-Fa-f]{4}|[\"\\/bfnrt]))+")


def as_meant(text: str) -> str:
    """The text with its letters and line breaks as a person is meant to read them."""
    if CARD.match(text):
        return _card(text)
    if _XML.match(text):
        return unescape(_HALVES.sub(_one_sign, text))
    return _JSON_SIGNS.sub(_json_signs, text) if _JSON.match(text) else text


def _card(text: str) -> str:
    """A calendar or contacts, their entries apart; of a picture only that there is one."""
    whole = _FOLD.sub("", _QUOTED.sub(_unquoted, text))
    # The days on which the clocks change would read as the start of a meeting.
    whole = _ZONE.sub(lambda zone: _ZONE_RULE.sub("", zone[0]), whole)
    whole = _ALARM.sub(_set_reminder_apart, whole)
    whole = "".join(map(_with_end, _ENTRY.split(whole)))
    return _CARD_SIGN.sub(_card_sign, _LINE.sub(_card_line, _PACKED.sub(r"\1", whole)))


def _set_reminder_apart(alarm: re.Match[str]) -> str:
    """Return a reminder's words under names of its own, without its settings for ringing."""
    worded = (line for line in _LINE.finditer(alarm[0]) if line[1].upper() in _REMINDERS_WORDS)
    return "".join(f"{_OF_A_REMINDER}{line[1]}{line[2]}:{line[3]}\n" for line in worded)


def _with_end(entry: str) -> str:
    """Return an event with its end in place of its length, if the one follows from the other."""
    if not entry.upper().startswith("BEGIN:VEVENT"):
        return entry
    lines = {line[1].upper(): line for line in _LINE.finditer(entry)}
    start, length = lines.get("DTSTART"), lines.get("DURATION")
    if start is None or length is None or "DTEND" in lines:
        return entry
    try:
        end = _add_duration(start[3].strip(), length[3].strip(), _find_zone(_read_told(start)))
    except ValueError, OverflowError:
        return entry  # the length is then shown as it was written
    return f"{entry[: length.start()]}DTEND{start[2]}:{end}{entry[length.end() :]}"


def _add_duration(start: str, duration: str, zone: str) -> str:
    """Return the end as a calendar would write it. Raises ValueError or OverflowError."""
    parts = _DURATION.fullmatch(duration)
    if parts is None:
        raise ValueError("not a duration")
    weeks, days, hours, minutes, seconds = map(int, parts.groups("0"))
    last_day = datetime.fromisoformat(start) + timedelta(weeks=weeks, days=days)
    elapsed = timedelta(hours=hours, minutes=minutes, seconds=seconds)
    if "T" not in start:
        if elapsed:
            raise ValueError("hours after a day that has no time")
        return last_day.date().isoformat()
    try:
        clocks = last_day.tzinfo or ZoneInfo(zone)
    except ValueError, KeyError, OSError:
        return (last_day + elapsed).isoformat()  # it is shown with the name of its zone
    # Days go by the calendar, and hours as they pass, also when the clocks change.
    end = last_day.replace(tzinfo=clocks).astimezone(UTC) + elapsed
    return end.isoformat().replace("+00:00", "Z")


def _read_told(line: re.Match[str]) -> dict[str, str]:
    """Return the parameters that stand between a line's name and its value."""
    return {key.upper(): (value or key).strip('"') for key, value in _MORE.findall(line[2])}


def _find_zone(told: dict[str, str]) -> str:
    zone = told.get("TZID", _AT_HOME)
    return _AT_HOME if _OUTLOOKS_HOME.fullmatch(zone) else zone


def _card_line(line: re.Match[str]) -> str:
    """One line under a plain name; beside it what it is to somebody, or what they answered."""
    name, said = line[1].upper(), line[3].rstrip()
    if name == "METHOD" and said.upper() in _METHODS:
        return f"Meeting: {write_note(_METHODS[said.upper()])}"
    if name == "BEGIN" or _FOR_PROGRAMS.fullmatch(name):
        return ""
    told = _read_told(line)
    zone = _find_zone(told)
    if name in _DATED:
        said = ", ".join(_write_date(name, value, zone) for value in said.split(","))
    elif name == "RRULE":
        said = _write_rule(said, zone)
    if called := told.get("CN"):
        said = f"{called}, {said.removeprefix('mailto:')}"
    label = _NAMES.get(name, name.removeprefix("X-MS-").capitalize())
    if name.startswith(_OF_A_REMINDER):
        label = label.replace("_", " ")
    kept = [one.lower() for key, one in told.items() if key in _TOLD or key == one]
    return f"{label} ({', '.join(kept)}): {said}" if kept else f"{label}: {said}"


def _write_rule(rule: str, zone: str) -> str:
    """Write how an event repeats, with its last date as a date and its weekdays in full."""
    terms = []
    for term in rule.lower().split(";"):
        key, _, value = term.partition("=")
        if key == "until":
            terms.append(f"until={_write_date('UNTIL', value.upper(), zone)}")
        elif key == "byday":
            terms.append("days=" + _WEEKDAY_CODE.sub(lambda code: _WEEKDAY_CODES[code[0]], value))
        elif key != "wkst":  # the day on which weeks begin
            terms.append(term)
    return "; ".join(terms)


def _write_date(name: str, value: str, zone: str) -> str:
    """Write a field's date so that the detectors find it. Any other value stays as it is."""
    moment = _MOMENT.fullmatch(value)
    if moment is None:
        return value
    if name == "DTEND" and not moment[4]:
        # An event of whole days is stored as ending on the day after its last.
        try:
            return f"{date.fromisoformat(value) - timedelta(days=1):%d/%m/%Y}"
        except ValueError, OverflowError:
            return value
    return _moment(moment, zone)


def _moment(moment: re.Match[str], zone: str) -> str:
    """A day, perhaps with a time, by UK clocks; a zone that is not known is named."""
    year, month, day, hour, minute, utc = moment.groups()
    said = f"{day}/{month}/{year}" + (f" {hour}:{minute}" if hour else "")
    if not hour or (zone == _AT_HOME and not utc):
        return said
    try:
        there = datetime.fromisoformat(f"{year}-{month}-{day}T{hour}:{minute}")
        there = there.replace(tzinfo=UTC if utc else ZoneInfo(zone))
        return convert_to_uk(there).strftime("%d/%m/%Y %H:%M")
    except ValueError, KeyError, OSError, OverflowError:
        return f"{said} {'UTC' if utc else zone}"


def _one_sign(halves: re.Match[str]) -> str:
    """One character that was written as the two halves of its UTF-16."""
    pair = b"".join(int(half).to_bytes(2, "big") for half in halves.groups())
    return pair.decode("utf-16-be", "replace")


def _unquoted(line: re.Match[str]) -> str:
    said = a2b_qp(line[2].encode()).decode("utf-8", "replace")
    return line[1] + said.replace("\n", r"\n")


def _card_sign(sign: re.Match[str]) -> str:
    return "\n" if sign[1] in "nN" else sign[1]


def _json_signs(signs: re.Match[str]) -> str:
    text: str = json.loads(f'"{signs[0]}"')
    if text.isascii() or max(text) > "\xff":
        return text
    # Facebook and Instagram write each byte of a letter as a letter of its own.
    return decode_text(text.encode("latin-1")) or text
