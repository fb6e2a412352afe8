"""A page that is the same in two editions is built and proved once, and each file is its own."""

import copy
import io
import re
import threading
from dataclasses import replace
from functools import partial
from types import SimpleNamespace

import pytest
from PIL import Image, ImageChops, ImageFont
from pypdfium2 import PdfDocument

from services.redaction.domain.reading.model import (
    Block,
    BlockKind,
    EditionKind,
    Page,
    PageSource,
    Reading,
    Word,
)
from services.redaction.domain.records import EditionState
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages import page_edition
from services.redaction.editions.pages.built_pages import BuiltPage
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.approving import approvals
from services.redaction.handlers.building import build_caches
from services.redaction.handlers.building.build_caches import SealedBuildCache
from services.redaction.readers.host.client import RenderedPage
from shared.domain.errors import Corrupt
from shared.pdf.fonts import FONT_FILES
from shared.ports.vault import Actor
from tests.builders.editions import scans
from tests.builders.editions.scans import DPI, SIZE, scan
from tests.builders.files import pdf_text
from tests.builders.redaction.copies import open_certificate
from tests.builders.redaction.damaged_objects import DAMAGE, damage
from tests.builders.redaction.room import REGISTER
from tests.builders.redaction.site import Site, make_site

pytestmark = pytest.mark.slow

PAGES = (
    ("The nurse saw Amelia at home today", "and wrote to the school about it"),
    ("The visit on 12/03/2024 went well", "and Amelia was asleep upstairs"),
    ("The plan was reviewed by the group", "and nothing more was asked of them"),
)
OWN_FIELDS = {"audience", "decisions_sha256", "output_sha256", "output_size"}
ACTOR = Actor("test", "test")


def make_scan() -> tuple[bytes, Reading]:
    """A scan of the pages, and its reading."""
    text, pages, pictures, blocks = "", [], [], []
    for number, lines in enumerate(PAGES, 1):
        picture, seen = scan(lines, paper=255)
        start, words = len(text), []
        for one in seen:
            edges = (edge * 72 / DPI for edge in one.box)
            words.append(Word(len(text), len(text) + len(one.text), *edges, one.line))
            text += f"{one.text} "
        size = (side * 72 / DPI for side in SIZE)
        pages.append(Page(number, *size, start, len(text), PageSource.OCR, words, has_images=True))
        blocks.append(Block(BlockKind.PARAGRAPH, start, len(text) - 1))
        pictures.append(picture)
    out = io.BytesIO()
    pictures[0].save(out, "PDF", resolution=DPI, save_all=True, append_images=pictures[1:])
    reading = Reading("pdf", text, tuple(blocks), tuple(pages), EditionKind.PAGE, engine="pp-ocr")
    return out.getvalue(), reading


@pytest.fixture
def site(make_database, clock) -> Site:
    """The service with its real verifier, and the scan read."""
    made = make_site(make_database, clock, really_prove=True)
    accepted = made.consumers["document.accepted"]
    made.consumers["document.accepted"] = partial(accepted, read=made.read)
    made.open_case()
    data, made.read.readings[data] = make_scan()
    made.accept("doc-1", data)
    return made


@pytest.fixture
def painted(monkeypatch) -> list[int]:
    """The number of each page that is painted, when it is."""
    numbers, real = [], BuiltPage.dump
    monkeypatch.setattr(
        BuiltPage, "dump", lambda one: numbers.append(one.changes.number) or real(one)
    )
    return numbers


@pytest.fixture
def proofs(monkeypatch) -> list[int]:
    """For each edition of pages, how many entries on whole pages the verifier added to its memo."""
    counts, real = [], pipeline.ask_verifier

    def ask(request, *more, **named):
        found = real(request, *more, **named)
        if named["pages"]:
            counts.append(sum("word:" not in key for key in found.get("memo", {}).get("0", ())))
        return found

    monkeypatch.setattr(pipeline, "ask_verifier", ask)
    return counts


def share(site: Site, audience: str, document: str = "doc-1"):
    """Approve the submitted document for one more audience; the answer is its edition."""
    site.answer(document, audience)
    site.approve(document, audience)
    site.work()
    (edition,) = (one for one in site.editions(document) if one.audience == audience)
    return edition


def test_a_second_recipient_gets_the_same_file_with_only_their_own_pages_painted(
    site, painted, proofs, monkeypatch
):
    """Only the page with a date differs. Neither file nor certificate tells of the first."""
    site.through("doc-1", "REVIEWER")
    partner = share(site, "PARTNER")
    assert painted == [1, 2, 3, 2]
    monkeypatch.setattr(build_caches, "_CODE_DIGEST", "other-code")
    panel = share(site, "PANEL")
    assert painted[4:] == [1, 2, 3]
    assert proofs[0] == proofs[2] == proofs[1] + 2
    for own, other in zip(*(PdfDocument(site.opened(e)) for e in (partner, panel)), strict=True):
        assert own.get_textpage().get_text_range() == other.get_textpage().get_text_range()
        pictures = (page.render(scale=DPI / 72, grayscale=True).to_pil() for page in (own, other))
        assert ImageChops.difference(*pictures).getextrema()[1] < 16  # the soft edge of a label
    shared, fresh = (open_certificate(site, one) for one in (partner, panel))
    assert {name for name in fresh if fresh[name] != shared[name]} <= OWN_FIELDS


def test_a_changed_decision_builds_and_proves_only_its_page(site, painted, proofs):
    """A box is drawn on the last page of a copy that was made."""
    site.through("doc-1")
    site.do(approvals.send_back, "doc-1")
    site.draw("doc-1", site.items("doc-1")[0].id, page=3)
    site.through("doc-1")
    assert len(site.editions("doc-1", EditionState.PROVED)) == 1
    assert painted == [1, 2, 3, 3]
    assert 0 < 3 * proofs[1] <= proofs[0] + 1


def test_a_label_that_runs_over_two_pages_is_not_shown_again_on_the_one_that_is_painted():
    """After the first time, the first page comes from the cache and the second does not."""
    reading, kept = make_scan()[1], {}
    cache = SimpleNamespace(fetch=lambda _: set(kept), get=kept.get, put=kept.__setitem__)
    over = Replacement(reading.text.index("about it"), reading.text.index(" on 12/"), "[Other]")
    pages = [
        RenderedPage(at, *SIZE, DPI, scan(lines, paper=255)[0].tobytes())
        for at, lines in enumerate(PAGES, 1)
    ]
    for _ in range(2):
        page_edition.build_page_edition(
            reading, [over], pages, out := io.BytesIO(), title="T", cache=cache
        )
        texts = [page.get_textpage().get_text_range() for page in PdfDocument(out.getvalue())]
        assert ["[Other]" in text for text in texts] == [True, False, False]
        del kept[next(key for key, one in kept.items() if BuiltPage.load(one).changes.number == 2)]


def test_a_page_is_painted_alike_whether_or_not_the_one_before_it_was_built_already(monkeypatch):
    """Two typed pages have words of one height in different faces, and a name on each."""
    reading, kept, pictures = make_scan()[1], {}, []
    cache = SimpleNamespace(fetch=lambda _: set(kept), get=kept.get, put=kept.__setitem__)
    pages = []
    for page, family in zip(reading.pages, ("tinos", "arimo"), strict=False):
        font = ImageFont.truetype(FONT_FILES / f"faces/{family}-regular.ttf", 28)
        monkeypatch.setattr(scans, "FONT", font)
        picture, seen = scan(PAGES[page.number - 1], paper=255)
        boxes = ((one.box[0], 30 + 50 * one.line, one.box[2], 62 + 50 * one.line) for one in seen)
        words = [
            Word(word.start, word.end, *(edge * 72 / DPI for edge in box), word.line)
            for word, box in zip(page.words, boxes, strict=True)
        ]
        pages.append(replace(page, source=PageSource.TEXT, words=words, has_images=False))
        pictures.append(RenderedPage(page.number, *SIZE, DPI, picture.tobytes()))
    names = [Replacement(*one.span(), "[Child A]") for one in re.finditer("Amelia", reading.text)]
    build = partial(page_edition.build_page_edition, replace(reading, pages=tuple(pages)), names)
    build(pictures, alone := io.BytesIO(), title="T", cache=cache)
    kept.popitem()
    build(pictures, second := io.BytesIO(), title="T", cache=cache)
    assert second.getvalue() == alone.getvalue()


def test_a_kept_page_is_searched_for_what_the_next_recipient_may_not_read(site, monkeypatch):
    """If the cache gives a page of another recipient's, the verifier stops the copy."""
    register = copy.deepcopy(REGISTER)
    register["entries"][0]["keep_for"] = ["REVIEWER"]
    site.register(register)
    site.work()
    monkeypatch.setattr(page_edition, "hash_pages", lambda *_, **__: {1: "a", 2: "b", 3: "c"})
    site.through("doc-1", "REVIEWER")
    assert site.editions("doc-1", EditionState.PROVED)
    assert share(site, "PARTNER").reason == "verifier-found"


def test_a_page_that_is_not_the_one_proved_before_is_compared_again(site, monkeypatch):
    """The cache gives the last page with half of its ink gone."""
    site.through("doc-1", "REVIEWER")
    real = BuiltPage.load

    def load(dumped: bytes):
        page = real(dumped)
        if page.changes.number < 3:
            return page
        damaged = Image.open(io.BytesIO(page.image.data)).copy()
        damaged.paste(255, (0, 0, damaged.width // 2, damaged.height))
        return replace(page, image=page_edition.encode_image(damaged))

    monkeypatch.setattr(BuiltPage, "load", load)
    assert "ink of the original that is missing page 3" in share(site, "PARTNER").places


@pytest.mark.outside
def test_a_typed_page_with_a_box_is_read_for_one_recipient_only(make_database, clock, proofs):
    """The second certificate says as much as the first."""
    site = make_site(make_database, clock, really_prove=True)
    site.open_case()
    site.accept("doc-1", pdf_text([[*PAGES[0], *PAGES[2]] * 2]))
    site.draw("doc-1", site.items("doc-1")[0].id)
    site.through("doc-1", "PARTNER")
    first, second = (
        open_certificate(site, one) for one in (site.editions("doc-1")[0], share(site, "PANEL"))
    )
    assert proofs == [1, 1]  # its picture is searched for each recipient's own values
    assert {name for name in first if first[name] != second[name]} <= OWN_FIELDS


def test_a_long_text_is_typeset_once_for_those_who_get_the_same(make_database, clock, monkeypatch):
    """The reviewer reads its date, and the other two the same count of days."""
    made, real = [], pipeline.build_text_edition
    monkeypatch.setattr(
        pipeline, "build_text_edition", lambda *a, **k: made.append(1) or real(*a, **k)
    )
    site = make_site(make_database, clock)
    site.open_case()
    site.accept("doc-1", "\n\n".join([*PAGES[1], *PAGES[2] * 300]).encode())
    site.through("doc-1", "REVIEWER", "PARTNER", "PANEL")
    files = [site.opened(one) for one in site.editions("doc-1", EditionState.PROVED)]
    assert (len(files), len(set(files)), len(made)) == (3, 2, 2)


def test_a_builder_waits_for_the_pages_that_another_is_building(site):
    """It then has them, and one that needs other pages has not waited."""
    make = partial(SealedBuildCache, site.items("doc-1")[0], DPI, site.vault, ACTOR)
    got = []

    def fetch() -> None:
        with make() as second:
            got.extend(map(second.get, second.fetch(["a", "b"])))

    with make() as first, make() as other:
        assert not first.fetch(["a"])
        (waiting := threading.Thread(target=fetch)).start()
        assert not other.fetch(["c"])
        first.put("a", b"page")
        first.keep()
    waiting.join()
    assert got == [b"page"]


@pytest.mark.parametrize("error", DAMAGE)
def test_a_damaged_cache_is_passed_over(make_database, clock, painted, error):
    """A typed page with a box is drawn from its source and built again."""
    site = make_site(make_database, clock)
    site.open_case()
    site.accept("doc-1", pdf_text([list(PAGES[0])]))
    site.draw("doc-1", site.items("doc-1")[0].id)
    site.through("doc-1", "REVIEWER")
    damage(site, (".built", ".grounds"), error)
    assert share(site, "PARTNER").state is EditionState.PROVED
    assert painted == [1, 1]


def test_a_damaged_database_is_not_taken_for_endless_damaged_objects(site, monkeypatch):
    """It gives the same error for every number, so the first one is raised."""
    errors = [Corrupt("database-corrupt", "The database file is damaged.")] * 3

    def open_object(*_):
        raise errors.pop()

    monkeypatch.setattr(site.vault, "open", open_object)
    cache = SealedBuildCache(site.items("doc-1")[0], DPI, site.vault, ACTOR)
    with cache, pytest.raises(Corrupt, match="database"):
        cache.fetch(["a"])


@pytest.mark.parametrize("package", ["text", "pdf"])
def test_pages_are_built_again_after_a_change_to_shared_code(package, tmp_path, monkeypatch):
    """The digest that names a cache covers the packages of shared, which label and draw pages."""
    monkeypatch.setattr(build_caches, "_ROOT", tmp_path)
    source = tmp_path / "shared" / package / "module.py"
    source.parent.mkdir(parents=True)
    source.write_text("before")
    before = build_caches._hash_code()
    source.write_text("after")
    assert build_caches._hash_code() != before
