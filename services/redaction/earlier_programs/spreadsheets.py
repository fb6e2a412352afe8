"""Reads a spreadsheet's numbers and its merged cells."""

from decimal import Decimal

from services.redaction.readers.base.assemble import MERGED_COLUMNS
from services.redaction.readers.base.package import Package
from services.redaction.readers.office.spreadsheets.parts import find_merges


def plain_number(number: Decimal, *, percent: bool = False) -> str:
    """Digits without exponent, rounded to what the file's arithmetic can mean."""
    if number.adjusted() > 308 or number.adjusted() < -308:  # noqa: PLR2004 - beyond any real cell
        return str(number)
    rounded = Decimal(f"{number:.{_SIGNIFICANT}g}") * (100 if percent else 1)
    text = f"{rounded:f}"
    text = text.rstrip("0").rstrip(".") if "." in text else text
    return f"{text}%" if percent else text


def merged_down(package: Package, part: str) -> dict[tuple[int, int], int]:
    """The last row of each merged cell in the first columns, by its first row and its column."""
    merges = find_merges(package, part).items()
    return {first: last[0] for first, last in merges if first[1] < MERGED_COLUMNS}


_SIGNIFICANT = 15
