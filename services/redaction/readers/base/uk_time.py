"""Times of mail and calendars as UK times, so that days are counted as people here lived them."""

from datetime import UTC, datetime
from email.utils import format_datetime, parsedate_to_datetime
from zoneinfo import ZoneInfo

_UK = "Europe/London"


def convert_to_uk(moment: datetime) -> datetime:
    """The same moment by UK clocks; one without a zone is in UTC."""
    return moment.replace(tzinfo=moment.tzinfo or UTC).astimezone(ZoneInfo(_UK))


def convert_date_header(value: str) -> str:
    """A Date header in UK time; as written if it is so already, or has no zone that is known."""
    try:
        sent = parsedate_to_datetime(value.replace(" -0000", " +0000"))
        here = convert_to_uk(sent)
    except ValueError, OverflowError:
        return value
    return value if sent.utcoffset() in {None, here.utcoffset()} else format_datetime(here)
