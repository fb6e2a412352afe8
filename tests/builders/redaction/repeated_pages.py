"""Bundles that hold the same page."""

from dataclasses import replace
from random import Random

import pytest

from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.reading.model import EditionKind
from services.redaction.domain.records import EditionState
from tests.builders.redaction.room import APPROVER, OFFICER, worded_pages
from tests.builders.redaction.site import reading_site
from tests.builders.redaction.workbench import Bench

PLACE = "Larch Grove"


def make_page(seed):
    """Ninety words that no other page has in this order."""
    words = [f"{one}{number}" for one in ("visit", "form", "week") for number in range(99)]
    return " ".join(Random(seed).sample(words, 90))


LETTER = f"{make_page(0)} and her mother now lives at {PLACE} with a friend"


def add_bundle(site, document, *pages):
    """A typed file of several pages."""
    reading = worded_pages(*pages)
    typed = tuple(replace(one, source=type(one.source).TEXT) for one in reading.pages)
    site.read.readings[document.encode()] = replace(reading, pages=typed, edition=EditionKind.TEXT)
    site.accept(document, document.encode())
    return Bench(site, document)


def take_out(bench, words):
    """Select words in one place."""
    start = bench.site.read.readings[bench.document.encode()].text.index(words)
    return bench.do("select", item=bench.item, start=start, end=start + len(words))


def send_back(bench):
    """As the second reader."""
    replace(bench, person=APPROVER).ask("DELETE", "/submission", 204)


def count_copies(bench):
    """How many proved copies the document has."""
    return len(bench.site.editions(bench.document, EditionState.PROVED))


@pytest.fixture
def bundles(make_database, clock):
    """Two bundles that share their first page; 0.7.0 spared the second that page, and released it."""
    site = reading_site(make_database, clock)
    first = add_bundle(site, "doc-1", LETTER, *map(make_page, (1, 2, 3)))
    second = add_bundle(site, "doc-2", LETTER, *map(make_page, (4, 5, 6)))
    submit(first)
    second.do("seen", item=second.item, pages=[2, 3, 4])
    submit_as_spared(second)
    site.approve("doc-2")
    site.work()
    assert count_copies(second) == 1
    return first, second


def submit(bench: Bench, *, look: bool = True) -> None:
    """Look at every page, take out what is open, and submit."""
    for item in bench.view["items"] if look else ():
        bench.do("seen", item=item["id"], pages=[page["number"] for page in item["pages"]])
    bench.ask("POST", "/decisions/rest")
    bench.ask("POST", "/submission", 204)


def get_page(bench: Bench) -> dict:
    """The first page as the workbench has it."""
    return bench.view["items"][0]["pages"][0]


def submit_as_spared(bench: Bench) -> None:
    """Submit as releases up to 0.7.0 did, which let an officer skip a page that a colleague saw."""
    submit(bench, look=False)
    with bench.site.units() as uow:
        for page in uow.find(PageCopy, document=bench.document, same=True):
            uow.save(replace(page, checked_by=OFFICER))
        uow.commit()
