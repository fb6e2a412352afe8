r"""Text that programs write for each other: calendars, contacts, messages kept as JSON or XML.

Their signs stand amid names, where nobody would look for a person: ``O&#39;Brien``,
``Siobh\u00e1n``, ``\nAmy`` for a new line before Amy, and ``Petrau`` at the end of a line that goes
on with ``skas``.
"""

from __future__ import annotations

import json
import re
from binascii import a2b_qp
from datetime import UTC, date, datetime, timedelta
from html import unescape
from zoneinfo import ZoneInfo

from services.redaction.readers.base.uk_time import convert_to_uk
from shared.domain.filetypes import CARD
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
    return _CARD_SIGN.sub(_card_sign, _LINE.sub(_card_line, _PACKED.sub(r"\1", whole)))


def _card_line(line: re.Match[str]) -> str:
    """One line under a plain name; beside it what it is to somebody, or what they answered."""
    name, said = line[1].upper(), line[3].rstrip()
    if name == "METHOD" and said.upper() in _METHODS:
        return f"Meeting: {write_note(_METHODS[said.upper()])}"
    if name == "BEGIN" or _FOR_PROGRAMS.fullmatch(name):
        return ""
    told = {key.upper(): (value or key).strip('"') for key, value in _MORE.findall(line[2])}
    zone = told.get("TZID", _AT_HOME)
    if _OUTLOOKS_HOME.fullmatch(zone):
        zone = _AT_HOME
    if name in _DATED:
        said = ", ".join(_write_date(name, value, zone) for value in said.split(","))
    elif name == "RRULE":
        said = _write_rule(said, zone)
    if called := told.get("CN"):
        said = f"{called}, {said.removeprefix('mailto:')}"
    label = _NAMES.get(name, name.removeprefix("X-MS-").capitalize())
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
        except (ValueError, OverflowError):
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
    except (ValueError, KeyError, OSError, OverflowError):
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
    try:
        return text.encode("latin-1").decode("utf-8")  # some write each byte as a letter
    except UnicodeError:
        return text
