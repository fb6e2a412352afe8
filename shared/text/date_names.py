"""Names of months, weekdays and seasons, apart from ``calendar`` so that no time zone is loaded."""

WEEKDAYS = ("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday")
MONTHS = (
    "January", "February", "March", "April", "May", "June",
    "July", "August", "September", "October", "November", "December",
)  # fmt: skip
LOWER_MONTHS = tuple(month.lower() for month in MONTHS)
SHORT_MONTHS = tuple(month[:3] for month in MONTHS)
SHORT_MONTH = "|".join(SHORT_MONTHS)  # alternatives for a regular expression
WELSH_MONTHS = (
    "ionawr", "chwefror", "mawrth", "ebrill", "mai", "mehefin",
    "gorffennaf", "awst", "medi", "hydref", "tachwedd", "rhagfyr",
)  # fmt: skip
SEASONS = ("winter", "spring", "summer", "autumn")

MONTH_NUMBERS = {
    name.lower(): number
    for names in (MONTHS, SHORT_MONTHS, WELSH_MONTHS)
    for number, name in enumerate(names, 1)
} | {"sept": 9}
"""Every name of a month that is read, in lower case."""


def month_number(written: str) -> int:
    """Return 1 to 12 for a month's name or its short form, and 0 for any other word."""
    return MONTH_NUMBERS.get(written.lower().strip(". "), 0)
