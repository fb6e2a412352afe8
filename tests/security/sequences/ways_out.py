"""Opens what a recipient can open, by every way out of storage, and says which marks came out."""

import io
import json
import zipfile
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field

from PIL import Image
from werkzeug.test import TestResponse

from services.intake.domain.documents.accepted import EditionFile
from services.intake.review.handlers.publication.public_reviews import (
    PUBLIC,
    PublicEdition,
    content,
)
from shared.domain.errors import Refused
from shared.ports.source import BytesSource
from shared.ports.vault import COPY_WAITS, COPY_WITHDRAWN
from shared.reader import released
from tests.security.sequences import papers
from tests.security.sequences.case import Case, read_answer

_CLOSED = frozenset({403, 404})


@dataclass(slots=True)
class Copy:
    """A file that was once listed for a recipient, who remembers its address and its marks."""

    recipient: str
    release: str
    item: str
    document: str
    marks: frozenset[str] = frozenset()


def _is_open(answer: TestResponse) -> bool:
    if answer.status_code == 409:
        assert COPY_WAITS in answer.text, answer.text  # whatever paused it
        return False
    assert answer.status_code in {200, *_CLOSED}, (answer.request.path, answer.status_code)
    return answer.status_code == 200


def _get(case: Case, copy: Copy, path: str, **query: str) -> TestResponse:
    path = f"/releases/{copy.release}{path}"
    return case.ask_storage(copy.recipient, "GET", path, query_string=query)


def _download(case: Case, copy: Copy) -> Iterator[str]:
    if _is_open(answer := _get(case, copy, f"/files/{copy.item}")):
        yield from papers.find_in_pdf(answer.data)


def _read_pages(case: Case, copy: Copy) -> Iterator[str]:
    """The text of each page, and the picture of a first page that has no marked word."""
    number = pages = 1
    while number <= pages and _is_open(
        page := _get(case, copy, f"/files/{copy.item}/pages/{number}")
    ):
        yield from (found := papers.find_in_text(page.text))
        if number == 1 and not found:
            path = f"/bundles/{copy.release}/read/{copy.item}/pages/1.png"
            if _is_open(
                drawn := case.exchange.visit("storage", case.make_id(copy.recipient), path)
            ):
                yield from papers.find_in_picture(Image.open(io.BytesIO(drawn.data)))
        number, pages = number + 1, page.json["count"]


def _search(case: Case, copy: Copy) -> Iterator[str]:
    for mark in sorted(copy.marks - papers.COLOURS.keys())[:1]:
        if _is_open(
            hits := _get(case, copy, "/search", words=papers.spell(mark), within=copy.item)
        ):
            yield from papers.find_in_text(hits.text)


WAYS: dict[str, Callable[[Case, Copy], Iterator[str]]] = {
    "download": _download,
    "reader": _read_pages,
    "search": _search,
}
"""The ways to one copy. The bundle, which holds all of them, is the fourth."""


@dataclass(slots=True)
class Recipient:
    """Somebody who tries, whenever anything changes for them, all that they were ever offered."""

    case: Case
    name: str
    copies: dict[str, Copy] = field(default_factory=dict)
    _tried: dict[str, object] = field(default_factory=dict)

    def find_rules(self, copy: Copy) -> frozenset[str]:
        """The rules by which the model forbids something that this copy has shown."""
        find = self.case.model.find_rule
        return frozenset(filter(None, (find(self.name, copy.document, m) for m in copy.marks)))

    def open_all(self, *, again: bool) -> Iterator[tuple[str, str, str]]:
        """The way, the document and the mark of everything that comes out.

        A copy never changes. So it is tried when it is new, when the list or the model says
        something else of it, and, if the model forbids it, when asked to try ``again``.
        """
        listed = self._list_copies()
        due = [
            copy
            for copy in self.copies.values()
            if self._tried.get(copy.item) != (copy.item in listed, self.find_rules(copy))
            or (self.find_rules(copy) and (again or copy.item in listed))
        ]
        for copy in due:
            for way, open_copy in WAYS.items():
                found = frozenset(open_copy(self.case, copy))
                copy.marks |= found
                yield from ((way, copy.document, mark) for mark in sorted(found))
            self._tried[copy.item] = (copy.item in listed, self.find_rules(copy))
        if due:
            yield from self._open_bundle(due[0])

    def open_every_copy(self) -> Iterator[tuple[str, str, str]]:
        """The same, of all that they were ever offered, whether or not anything has changed."""
        self._tried.clear()
        return self.open_all(again=True)

    def count_paused(self) -> int:
        """How many documents they are told are paused."""
        releases = read_answer(self.case.ask_storage(self.name, "GET", "/releases"))
        return sum(release["paused_documents"] for release in releases)

    def _list_copies(self) -> set[str]:
        listed = set()
        for release in read_answer(self.case.ask_storage(self.name, "GET", "/releases")):
            for item in release["items"]:
                document = self.case.find_name(item["document"])
                self.copies.setdefault(
                    item["id"], Copy(self.name, release["id"], item["id"], document)
                )
                listed |= {item["id"]} if release["readable"] else set()
        return listed

    def _open_bundle(self, copy: Copy) -> Iterator[tuple[str, str, str]]:
        if not _is_open(answer := _get(self.case, copy, "/bundle")):
            return
        with zipfile.ZipFile(io.BytesIO(answer.data)) as bundle:
            listed = {one["name"]: one for one in json.loads(bundle.read("manifest.json"))["files"]}
            for name in (one for one in bundle.namelist() if not one.endswith(".json")):
                document = self.case.find_name(listed[name]["document"])
                for mark in sorted(papers.find_in_pdf(bundle.read(name))):
                    yield "bundle", document, mark


class Public(Recipient):
    """Opens every edition for the public as intake does, but as if intake never took one down."""

    def open_all(self, *, again: bool) -> Iterator[tuple[str, str, str]]:
        """The way, the document and the mark of all that the PDFs and their web pages show."""
        for event in self.case.exchange.proved:
            told = event.body
            if (event.case, told["audience"]) == (self.case.id, PUBLIC):
                key, document = told["edition"], self.case.find_name(told["document"])
                copy = self.copies.setdefault(key, Copy(self.name, "", key, document))
                about = (told[one] for one in ("version", "object", "sha256", "file_type"))
                edition = PublicEdition(told["document"], EditionFile(key, event.case, *about))
                for way, found in self._open_edition(edition):
                    copy.marks |= found
                    yield from ((way, document, mark) for mark in sorted(found))

    def _open_edition(self, edition: PublicEdition) -> Iterator[tuple[str, frozenset[str]]]:
        try:
            pdf = content(edition, self.case.exchange.vault)
        except Refused as refusal:
            if refusal.code != COPY_WITHDRAWN:
                raise
            return
        yield "download", papers.find_in_pdf(pdf)
        if page := released.make_html_publication(self.case.exchange.sandbox, BytesSource(pdf)):
            yield "web page", papers.find_in_text(repr(page))
            for picture in page.pictures:
                yield "web page", papers.find_in_picture(Image.open(io.BytesIO(picture)))
