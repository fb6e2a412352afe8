"""Numbers that a program worked out: the many figures of 86.42857143 are nobody's."""

import re

from services.redaction.detectors.structured.identifiers import labelled_values
from shared.text.identifiers import passes_nhs_check

_DECIMAL = re.compile(
    r"(?<![\w./])(?<!\w-)(?P<whole>0|[1-9][0-9]{0,5})\.(?P<part>[0-9]{3,20})(?:[Ee]-[0-9]{1,3})?"
    r"(?![0-9A-Z_/]|[.-][0-9A-Za-z])"
)
_YEAR = re.compile(r"(?:19|20)[0-9]{2}")
_TELEPHONE = re.compile(r"0[1237][0-9]{9}")
_WHOLE = 7  # characters before the first figure of a fraction
_ITEM = 100
_NHS = 10


def is_computed(text: str, start: int, end: int) -> bool:
    """Whether a range lies in a decimal fraction that nothing shows to be somebody's number."""
    for found in _DECIMAL.finditer(text, max(0, start - _WHOLE), end + 32):
        if found.start() <= start and end <= found.end():
            return not _may_identify(text, found)
    return False


def _may_identify(text: str, found: re.Match[str]) -> bool:
    """Whether it has a label, begins with a year, or is an item of a list: "1.07700900123"."""
    whole, part = found["whole"], found["part"]
    listed = _TELEPHONE.fullmatch(part) or (len(part) == _NHS and passes_nhs_check(part))
    if _YEAR.fullmatch(whole) or (listed and 0 < int(whole) < _ITEM):
        return True
    return labelled_values.before(text, found.start()) is not None
