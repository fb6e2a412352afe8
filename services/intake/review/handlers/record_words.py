"""The values of a record as people read them."""

from datetime import date, datetime
from typing import Any

from services.intake.domain.case_records import Field, FieldType
from shared.domain.calendar import is_day_only
from shared.web.pages.layout import uk_date, uk_time


def answer_in_words(field: Field, value: Any) -> str:
    """A kept value as people read it; empty for none."""
    if not value:
        return ""
    if field.type is FieldType.FILE:
        return "A file was sent"
    if field.type is FieldType.DAY:
        return uk_date(date.fromisoformat(value))
    if field.type is FieldType.INSTANT:
        instant = datetime.fromisoformat(value)
        if field.time_optional and is_day_only(instant):
            return uk_date(instant)
        return uk_time(instant)
    return "; ".join(map(field.words, value if isinstance(value, list) else [value]))
