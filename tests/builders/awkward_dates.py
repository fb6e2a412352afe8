"""Awkward ways to write a date, each with what it means. Every reader of dates must agree."""

from datetime import date

MARCH_3 = date(2024, 3, 3)
DAYS = {
    **dict.fromkeys(
        [
            "03/03/2024", "3/3/24", "3.3.2024", "03-03-24", "3 3 2024", "3 / 3 / 2024",
            "3\\3\\2024", "03/03//2024", "2024-03-03", "2024/3/3", "20240303", "3 March 2024", "3rd March, 2024",
            "3 Mar. 2024", "03-Mar-24", "03Mar2024", "3 March '24", "3 March \u201924", "3 MARCH 2024",
            "Sunday 3 March 2024", "Sun 3 Mar 2024", "the 3rd of March 2024", "March 3, 2024",
            "March 3rd 2024", "March the 3rd, 2024", "3rd day of March 2024", "third of March 2024",
            "the third of March, 2024", "the third of March twenty twenty four",
            "3 March two thousand and twenty-four", "3 Mawrth 2024", "3.III.2024",
            "3\u00a0March\u00a02024", "03\u201103\u20112024", "\u200e03/\u200e03/\u200e2024",
            "\uff10\uff13/\uff10\uff13/\uff12\uff10\uff12\uff14",
        ],
        MARCH_3,
    ),
    "04/03/2024": date(2024, 3, 4),
    "21 Sept 2023": date(2023, 9, 21),
    "the twenty-first of September 2023": date(2023, 9, 21),
    "29 February 2024": date(2024, 2, 29),
    "14/09/85": date(1985, 9, 14),
}  # fmt: skip
MONTHS = dict.fromkeys(["March 2024", "Mar-24", "Mar '24", "03/2024", "March of 2024"], (2024, 3))
PERIODS = {
    "3-5 March 2024": (MARCH_3, date(2024, 3, 5)),
    "3\u20135/03/2024": (MARCH_3, date(2024, 3, 5)),
    "3rd to 5th March 2024": (MARCH_3, date(2024, 3, 5)),
    "third to fifth of March 2024": (MARCH_3, date(2024, 3, 5)),
    "3 March to 5 April 2024": (MARCH_3, date(2024, 4, 5)),
    "28 December to 3 January 2024": (date(2023, 12, 28), date(2024, 1, 3)),
}
NO_SUCH_DAYS = ["31/02/2024", "31 April 2024", "29 February 2023", "13/13/2024", "3 Mars 2024"]
