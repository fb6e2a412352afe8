"""Explains the dates of a pack, going by the labels that its rapid review and annexes have."""

import io
import logging
import re
from collections.abc import Iterable, Sequence

from shared.domain.errors import Corrupt
from shared.ports.source import Source

_MOST_PAGES, _MOST_PAGES_OF_AN_ANNEX = 20, 5
_LARGEST_ANNEX = 20 << 20
DAY_ZERO_NOTE = (
    "Day 0 is the day of the serious incident, and Day 0 - 14 is 14 days before it. "
    "Its date is not given here, because it could identify the child. The notification has it."
)
"""What covers said up to 0.6.0, when every pack counted days."""
_DAY_ZERO, _DATE_LABEL = r"Day\s*0", r"\[\s*date"
_OLD_STYLES = {
    _DAY_ZERO: DAY_ZERO_NOTE,
    _DATE_LABEL: "A label that begins with \N{LEFT DOUBLE QUOTATION MARK}date"
    "\N{RIGHT DOUBLE QUOTATION MARK} leaves out the exact day, which could identify the child.",
}
# Each note is worded so that it is true of any pack, whichever of its files has the label.
_STYLES = {
    _DAY_ZERO: "Where days are counted, Day 0 is the day of the serious incident, and "
    "Day 0 - 14 is 14 days before it. The notification has its date.",
    _DATE_LABEL: "A label that begins with \N{LEFT DOUBLE QUOTATION MARK}date"
    "\N{RIGHT DOUBLE QUOTATION MARK} leaves out the exact day.",
}
_WRITTEN_DAY = re.compile(r"\b\d\d?(?:/\d\d?/|\s+[A-Z][a-z]+\s+)\d{4}\b")


def explain_dates(
    review: Sequence[bytes], *, has_annexes: bool, annexes: Iterable[Source] = ()
) -> list[str]:
    """Return a note for each kind of date label in the first pages of the pack's PDFs.

    If those show no date of any kind, an annex may have labels further on or in a file that is not
    read here, so each kind is explained. Raises Corrupt ``pack-content`` if the review is no PDF.
    """
    texts = [_read_review(review)]
    small_annexes = (b"".join(annex.chunks()) for annex in annexes if annex.size <= _LARGEST_ANNEX)
    texts += [_read_pdf(pdf, _MOST_PAGES_OF_AN_ANNEX) or "" for pdf in small_annexes]
    words = " ".join(texts)
    used = [note for label, note in _STYLES.items() if re.search(label, words)]
    if used or not has_annexes or _WRITTEN_DAY.search(words):
        return used
    return list(_STYLES.values())


def explain_dates_as_before(review: Sequence[bytes], *, has_annexes: bool) -> list[str]:
    """Return the notes that 0.6.0 gave, for another copy of a pack that left with them."""
    words = _read_review(review)
    used = [note for label, note in _OLD_STYLES.items() if re.search(label, words)]
    return used or (list(_OLD_STYLES.values()) if has_annexes else [])


def _read_review(review: Sequence[bytes]) -> str:
    texts = []
    for pdf in review:
        text = _read_pdf(pdf, _MOST_PAGES)
        if text is None:
            raise Corrupt("pack-content", "The rapid review is not a PDF.")
        texts.append(text)
    return " ".join(texts)


def _read_pdf(pdf: bytes, most_pages: int) -> str | None:
    """Return the text of the first pages of a file that Lockgate built, or None if it is no PDF."""
    from pdfminer.high_level import extract_text  # noqa: PLC0415 - large, and seldom needed
    from pdfminer.psexceptions import PSException  # noqa: PLC0415

    logging.getLogger("pdfminer").setLevel(logging.CRITICAL)  # its log lines quote the file
    try:
        return extract_text(io.BytesIO(pdf), maxpages=most_pages)
    except PSException:
        return None
