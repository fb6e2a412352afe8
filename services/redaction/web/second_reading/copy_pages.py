"""The pages of the copies themselves, as any screen shows them to a second reader."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from flask import request, url_for

from services.redaction.handlers.building.copy_reading import CopyToRead
from services.redaction.web.desk import Desk
from services.redaction.web.withholding.withhold import name_file
from shared.domain.copies.audience import Audience, name_audiences
from shared.domain.errors import Invalid
from shared.reader.pages import Page

FIELD = "copy-page"
"""The form's field that says which pages it was shown with."""
_PAGES_AT_ONCE = 10
_DESCRIBE_NOTHING = frozenset({"Picture", "Diagram", "Logo"})


@dataclass(frozen=True, slots=True)
class CopyPage:
    """One page of a copy. ``picture`` is its address, and ``receipts`` are for the form."""

    page: Page
    picture: str
    descriptions: Sequence[str]
    receipts: Sequence[str]


@dataclass(frozen=True, slots=True)
class CopyPart:
    """Some pages of one copy."""

    whom: str
    file_name: str
    title: str
    page_count: int
    pages: Sequence[CopyPage]
    preview: str


@dataclass(frozen=True, slots=True)
class PagesToRead:
    """What a screen shows of a document's copies, and how many pages wait beyond those."""

    parts: Sequence[CopyPart] = ()
    pages_left: int = 0
    is_second_look: bool = False
    """Whether pages are passed over because she has confirmed all that is on them."""
    refusal: str = ""
    """Why a copy cannot be built."""


def group_pages(copy: CopyToRead, alone: Collection[int]) -> list[list[int]]:
    """Return a copy's pages in runs, each with one of those that need a look ``alone``.

    A cover, or a page of Lockgate's own remarks, is thus seen without a confirmation of its own.
    A printed page with nothing left on it is passed over.
    """
    runs: list[list[int]] = []
    opening: list[int] = []
    for number in copy.describe_pages():
        if number in alone:
            runs.append([*opening, number])
            opening = []
        elif number > copy.draft.printed_count:
            (runs[-1] if runs else opening).append(number)
    return runs or ([opening] if opening else [])


def list_with_contents(copy: CopyToRead) -> set[int]:
    """Return the numbers of the pages that have more than Lockgate's fixed words."""
    return {page.number for page in copy.describe_pages().values() if page.words or page.others}


def name_recipients(audiences: Sequence[Audience]) -> str:
    """Return recipients as a list that can follow "for"."""
    return name_audiences(map(str, audiences)).replace("The ", "the ")


def describe_part(copy: CopyToRead, numbers: Sequence[int], *, with_file_name: bool) -> CopyPart:
    """Return what a screen needs to show these pages."""
    item, draft = copy.item, copy.draft
    here: dict[str, Any] = {
        "document": item.document,
        "item": item.id,
        "audience": str(draft.audience),
    }
    pages = []
    for number in numbers:
        page, picture = draft.read_page(number), ""
        if draft.file_type == "pdf":
            # The version keeps a browser from showing the picture of an earlier draft.
            version = draft.fingerprint[:12]
            picture = url_for("redaction.preview_picture", page=number, version=version, **here)
        descriptions = [words for words in page.descriptions if words not in _DESCRIBE_NOTHING]
        receipts = [copy.make_receipt(number, audience) for audience in copy.audiences]
        pages.append(CopyPage(page, picture, descriptions, receipts))
    return CopyPart(
        whom=name_recipients(copy.audiences),
        file_name=name_file(item) if with_file_name else "",
        title=copy.title,
        page_count=draft.page_count,
        pages=pages,
        preview=url_for("redaction.preview", **here),
    )


def describe_next_pages(desk: Desk, document: str, audiences: Sequence[Audience]) -> PagesToRead:
    """Return the next screenful of the pages that she has yet to confirm for these audiences."""
    try:
        return _describe_next_pages(desk, desk.list_copies(document, audiences))
    except Invalid as error:
        return PagesToRead(refusal=error.message)


def _describe_next_pages(desk: Desk, copies: Sequence[CopyToRead]) -> PagesToRead:
    has_several_files = len({copy.item.id for copy in copies}) > 1
    following = find_next_pages(desk, copies)
    parts = [
        describe_part(copy, numbers, with_file_name=has_several_files)
        for copy, numbers in following.numbers.items()
    ]
    return PagesToRead(parts, following.pages_left, following.is_second_look)


class NextPages(NamedTuple):
    """The ``numbers`` of the pages to show of each copy. The rest is as in ``PagesToRead``."""

    numbers: dict[CopyToRead, list[int]]
    pages_left: int
    is_second_look: bool


def find_next_pages(desk: Desk, copies: Sequence[CopyToRead]) -> NextPages:
    """Return the next few pages of some copies that she has yet to confirm."""
    numbers: dict[CopyToRead, list[int]] = {}
    room, pages_left, is_second_look = _PAGES_AT_ONCE, 0, False
    for copy in copies:
        with_contents = list_with_contents(copy)
        with desk.units() as uow:
            unconfirmed = set(copy.list_unconfirmed(uow))
        is_second_look = is_second_look or unconfirmed != with_contents
        for run in group_pages(copy, with_contents):
            if unconfirmed.isdisjoint(run):
                continue
            if room > 0:
                numbers.setdefault(copy, []).extend(run)
                room -= len(run)
            else:
                pages_left += len(run)
    return NextPages(numbers, pages_left, is_second_look)


def describe_all_pages(desk: Desk, document: str, audiences: Sequence[Audience]) -> PagesToRead:
    """Return every page of these audiences' copies, whether or not she has confirmed it.

    A paper is read from end to end for the case's secrets, and those may be newer than her look.
    """
    try:
        copies = desk.list_copies(document, audiences)
        has_several_files = len({copy.item.id for copy in copies}) > 1
        parts = [
            describe_part(copy, list(copy.describe_pages()), with_file_name=has_several_files)
            for copy in copies
        ]
    except Invalid as error:
        return PagesToRead(refusal=error.message)
    return PagesToRead(parts)


def has_changed(desk: Desk, document: str, audiences: Sequence[Audience]) -> bool:
    """Return whether the form was shown with a page that is no longer in these copies."""
    receipts = {
        copy.make_receipt(number, audience)
        for copy in desk.list_copies(document, audiences)
        for number in copy.describe_pages()
        for audience in copy.audiences
    }
    return not receipts.issuperset(request.form.getlist(FIELD))


def confirm_shown(desk: Desk, document: str, audiences: Sequence[Audience]) -> int:
    """Confirm the pages that the form was shown with. Return how many pages are still unread."""
    copies = desk.list_copies(document, audiences)
    return desk.confirm_pages(document, copies, set(request.form.getlist(FIELD)))
