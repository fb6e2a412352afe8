"""A meeting says when and where it is, whichever way it was saved."""

from datetime import date, datetime

import pytest

from services.redaction.domain.reading.reader_headings import list_reader_headings
from tests.builders import mail_files, meetings
from tests.builders.meetings import ALL_DAY, END, PLACE, RECURRENCE, START

utc = datetime.fromisoformat
SUMMER = {START: utc("2025-09-18 13:30"), END: utc("2025-09-18 14:30"), PLACE: "Room 2"}
SHOWN = "Start\t18/09/2025 14:30\nEnd\t18/09/2025 15:30\nPlace\tRoom 2"


@pytest.mark.parametrize(
    "data",
    [
        meetings.msg(SUMMER),
        meetings.msg(SUMMER, "IPM.Appointment"),
        meetings.msg(SUMMER, forwarded=True),
        meetings.winmail(SUMMER),
    ],
    ids=["request", "appointment", "forwarded", "winmail"],
)
def test_a_meeting_shows_its_start_end_and_place(read, data):
    """The times are in British summer time, and only the headings are the reader's own words."""
    reading = read(data).reading
    assert SHOWN in reading.text
    headings = {reading.text[start:end] for start, end in list_reader_headings(reading)}
    assert {"Start", "End", "Place"} <= headings
    values = reading.text.index(SHOWN)
    assert not any(values <= start < values + len(SHOWN) for start, _ in reading.notes)


@pytest.mark.parametrize(
    ("kind", "note"),
    [
        ("Canceled", "[cancellation]"),
        ("Resp.Pos", "[answer: accepted]"),
        ("Resp.Neg", "[answer: declined]"),
        ("Resp.Tent", "[answer: tentative]"),
    ],
)
def test_a_cancellation_or_an_answer_says_which_it_is(read, kind, note):
    """With its times alone, a cancellation would read as an invitation."""
    text = read(meetings.msg(SUMMER, f"IPM.Schedule.Meeting.{kind}")).reading.text
    assert f"Meeting\t{note}\n{SHOWN}" in text


def test_an_answer_shows_the_time_that_it_proposes(read):
    """In winter, the clocks show UTC."""
    proposal = {meetings.PROPOSES: True, meetings.PROPOSED_START: utc("2025-11-03 10:00")}
    data = meetings.msg(SUMMER | proposal, "IPM.Schedule.Meeting.Resp.Tent")
    assert "Proposed start\t03/11/2025 10:00" in read(data).reading.text


@pytest.mark.parametrize("midnight", ["17 23:00", "18 00:00", "17 22:00", "18 05:00"])
def test_a_whole_day_is_that_day_wherever_it_was_entered(read, midnight):
    """Outlook stores the midnights before and after it, by the organiser's clocks."""
    start = utc(f"2025-09-{midnight}")
    fields = {START: start, END: start.replace(day=start.day + 1), ALL_DAY: True}
    text = read(meetings.msg(fields)).reading.text
    assert "Start\t18/09/2025 [all day]\nEnd\t18/09/2025 [all day]" in text


@pytest.mark.parametrize(
    ("pattern", "shown"),
    [
        (meetings.weekly(1, 0b10000, None), "[every week] Thursday\nPlease"),
        (
            meetings.weekly(2, 0b10010, date(2025, 12, 11), [date(2025, 10, 2)]),
            (
                "[every 2 weeks] Monday, Thursday\nRepeats until\t11/12/2025\n"
                "Changed or cancelled\t02/10/2025\n"
            ),
        ),
        (b"\x04\x30", "[how often could not be read]"),
    ],
    ids=["endless", "ending", "damaged"],
)
def test_a_series_says_how_it_repeats(read, pattern, shown):
    """Its first meeting must not pass for the only one."""
    assert f"Repeats\t{shown}" in read(meetings.msg(SUMMER | {RECURRENCE: pattern})).reading.text


def test_a_meeting_without_a_start_says_so_and_a_mail_says_nothing(read):
    """Only a meeting has these rows."""
    assert "Start\t[not in the file]" in read(meetings.msg({})).reading.text
    assert read(meetings.msg({}, "IPM.Note")).reading.text == "Subject\tCore group\nPlease come."


def calendar(*lines: str) -> bytes:
    """Return a calendar of these lines."""
    return "\r\n".join(["BEGIN:VCALENDAR", *lines, "END:VCALENDAR"]).encode()


@pytest.mark.parametrize(
    ("lines", "shown"),
    [
        (
            [
                "BEGIN:VTIMEZONE", "TZID:GMT Standard Time", "BEGIN:STANDARD",
                "DTSTART:16010101T020000", "RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10",
                "END:STANDARD", "END:VTIMEZONE", "DTSTART;TZID=GMT Standard Time:20250918T143000",
            ],
            "Start: 18/09/2025 14:30",
        ),
        (
            ['DTSTART;TZID="(UTC+00:00) Dublin, Edinburgh, Lisbon, London":20250918T143000'],
            "Start: 18/09/2025 14:30",
        ),
        (["DTEND;VALUE=DATE:20250919"], "End: 18/09/2025"),
        (["METHOD:CANCEL"], "Meeting: [cancellation]"),
        (["RRULE:FREQ=WEEKLY;UNTIL=20251211T143000Z"], "Repeats: freq=weekly; until=11/12/2025 14:30"),
        (
            ["EXDATE:20251002T133000Z,20251030T143000Z"],
            "Not on: 02/10/2025 14:30, 30/10/2025 14:30",
        ),
        (["RRULE:BYDAY=MO,TH;WKST=MO", *["X-A;B=1:2"] * 3], "Repeats: days=Monday,Thursday" + "\nX-a: 2" * 3),
        (["CREATED:20250903T080000Z"], "Created: 03/09/2025 09:00"),
    ],
)  # fmt: skip
def test_a_calendar_in_a_mail_says_the_same_as_outlook(read, lines, shown):
    """The rules of a time zone are no meeting, and each date is written so that it is found."""
    mail = mail_files.HEAD + mail_files.mixed(
        mail_files.entity(b"text/plain", b"Please come."),
        mail_files.entity(b"text/calendar", calendar(*lines)),
    )
    assert len(read(mail).attachments) == 1
    assert read(calendar(*lines)).reading.text == shown


@pytest.mark.parametrize(
    ("start", "duration", "end"),
    [
        (";TZID=GMT Standard Time:20240614T100000", "PT90M", "End: 14/06/2024 11:30"),
        (":20240614T223000Z", "PT1H", "End: 15/06/2024 00:30"),
        (":20240331T003000", "PT1H", "End: 31/03/2024 02:30"),  # the clocks go forward
        (";TZID=Ship:20240614T100000", "P1DT1H", "End: 15/06/2024 11:00 Ship"),
        (";VALUE=DATE:20240614", "P1W", "End: 20/06/2024"),
        (":99991231T230000", "PT2H", "Duration: PT2H"),
        (":20240614T100000", "a while", "Duration: a while"),
    ],
)
def test_a_meeting_with_a_length_shows_its_end(read, start, duration, end):
    """A length from which no end follows stays as it was written."""
    data = calendar("BEGIN:VEVENT", f"DTSTART{start}", f"DURATION:{duration}", "END:VEVENT")
    assert read(data).reading.text.split("\n")[1:] == [end]


def test_a_reminder_is_no_part_of_its_meeting(read):
    """Its words are kept under its own name, and its length is not the meeting's."""
    alarm = ["DESCRIPTION:Ring the school", "TRIGGER:-PT15M", "DURATION:PT5M", "ACTION:DISPLAY"]
    event = ["DTSTART:20240614T100000", "BEGIN:VALARM", *alarm, "END:VALARM", "LOCATION:Teams"]
    assert read(calendar("BEGIN:VEVENT", *event, "END:VEVENT")).reading.text == (
        "Start: 14/06/2024 10:00\nReminder description: Ring the school\nLocation: Teams"
    )
