"""What a page of a copy holds of its source, and what a second reader has confirmed of that.

A confirmation is of the source's words and pictures, and not of a page. So it holds wherever they
fall later, and when more is left out. It stores places and keyed hashes, and no words.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import NamedTuple

from services.redaction.domain.ranges import Covered, merge_ranges
from services.redaction.domain.second_reading.records import CopyConfirmation
from shared.domain.copies.audience import Audience, AudienceKind

Range = tuple[int, int]


def is_read_as_copy(audience: Audience, *, is_paper: bool) -> bool:
    """Return whether a second reader must read this recipient's copy itself before she approves.

    For the other copies of a record she reads the source, with its redactions marked.
    """
    return is_paper or audience.kind in {AudienceKind.FAMILY, AudienceKind.PUBLIC}


class PageContents(NamedTuple):
    """All that page ``number`` of a copy shows, besides Lockgate's own fixed words."""

    number: int
    words: Sequence[Range]
    """The ranges of the source's text that it prints."""
    others: frozenset[str]
    """A keyed hash of everything else: each label, typed word, picture and area of a page."""
    covers: frozenset[str] = frozenset()
    """The boxes on a printed page. If one is taken away, the page shows more."""


def list_unconfirmed(pages: Iterable[PageContents], confirmation: CopyConfirmation) -> list[int]:
    """Return the numbers of the pages that show anything which was not confirmed."""
    words, others = Covered(_parse_ranges(confirmation)), set(confirmation.others)
    unconfirmed = []
    for page in pages:
        has_new_words = not all(words.holds(*place) for place in page.words)
        earlier_covers = {cover for cover in confirmation.covers if _is_on(cover, page)}
        has_lost_cover = not earlier_covers <= set(_write_covers(page))
        if has_new_words or has_lost_cover or not page.others <= others:
            unconfirmed.append(page.number)
    return unconfirmed


def add_pages(confirmation: CopyConfirmation, pages: Iterable[PageContents]) -> CopyConfirmation:
    """Return a confirmation that also covers these pages."""
    words = _parse_ranges(confirmation)
    others, covers = set(confirmation.others), set(confirmation.covers)
    for page in pages:
        words += page.words
        others |= page.others
        # She has now seen the page with these boxes, and no longer needs any other.
        covers = {cover for cover in covers if not _is_on(cover, page)}
        covers.update(_write_covers(page))
    return replace(
        confirmation,
        words=tuple(f"{start}:{end}" for start, end in merge_ranges(words)),
        others=tuple(sorted(others)),
        covers=tuple(sorted(covers)),
    )


def keep_only(confirmation: CopyConfirmation, pages: Iterable[PageContents]) -> CopyConfirmation:
    """Return a confirmation of these pages, and of nothing that was left out of them."""
    return add_pages(replace(confirmation, words=(), others=(), covers=()), pages)


def _parse_ranges(confirmation: CopyConfirmation) -> list[Range]:
    places = (line.split(":") for line in confirmation.words)
    return [(int(start), int(end)) for start, end in places]


def _write_covers(page: PageContents) -> list[str]:
    return [f"{page.number}:{cover}" for cover in page.covers]


def _is_on(cover: str, page: PageContents) -> bool:
    return cover.startswith(f"{page.number}:")
