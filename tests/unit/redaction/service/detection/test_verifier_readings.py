"""The verifier reads a scan once; what only it finds is proposed, and no document comes back."""

import io
import json
from dataclasses import replace
from functools import partial

import pytest

from services.redaction.commands import redact
from services.redaction.domain.reading.model import (
    Block,
    BlockKind,
    EditionKind,
    Page,
    PageSource,
    Reading,
    Spot,
    SpotKind,
    Word,
)
from services.redaction.domain.records import EditionState, ProposalState, ReviewState, SpotState
from services.redaction.domain.register.entries import load_register
from services.redaction.engine.proving import shown_pages
from services.redaction.handlers.building import editions
from services.redaction.handlers.documents import reviews
from services.redaction.handlers.reading.detection import proposing, verifier_readings
from services.redaction.readers.host.client import ReadResult
from shared.domain.copies.audience import Audience
from shared.ports.vault import Actor
from tests.build_once import SANDBOX
from tests.builders.editions.scans import DPI, SIZE, scan
from tests.builders.files import pdf_text
from tests.builders.redaction.copies import open_certificate
from tests.builders.redaction.handwritten import change
from tests.builders.redaction.room import OFFICER, REGISTER
from tests.builders.redaction.site import Site, make_site
from tests.platform_kit import START

pytestmark = pytest.mark.slow

LINES = ("The nurse saw Amelia at home today", "and then spoke to Becky and Jasper")


def make_scan(**misread: str) -> tuple[bytes, Reading]:
    """A scan, and a reading of it that has other words for some, or none."""
    page, seen = scan(LINES, paper=255)
    page.save(out := io.BytesIO(), "PDF", resolution=DPI, quality=90)
    text, words = "", []
    for one in seen:
        if said := misread.get(one.text, one.text):
            edges = (edge * 72 / DPI for edge in one.box)
            words.append(Word(len(text), len(text) + len(said), *edges, one.line))
            text += f"{said} "
    text, size = text.rstrip(), (side * 72 / DPI for side in SIZE)
    pages = (Page(1, *size, 0, len(text), PageSource.OCR, words, has_images=True),)
    blocks = (Block(BlockKind.PARAGRAPH, 0, len(text)),)
    return out.getvalue(), Reading("pdf", text, blocks, pages, EditionKind.PAGE, engine="pp-ocr")


@pytest.fixture
def site(make_database, clock) -> Site:
    """The service with its real verifier and sandbox; a scan's first reading is told."""
    made = make_site(make_database, clock, really_prove=True)
    made.consumers["document.accepted"] = partial(
        made.consumers["document.accepted"], read=made.read
    )
    made.open_case()
    return made


@pytest.fixture
def work(monkeypatch) -> list[str]:
    """Each time that pages were drawn, or read by the verifier."""
    done: list[str] = []
    for module, name in (
        (shown_pages, "ask_verifier"), (verifier_readings, "render_pages"), (editions, "render_pages"),
    ):  # fmt: skip
        real = getattr(module, name)
        monkeypatch.setattr(
            module, name, lambda *a, real=real, **k: done.append(real.__name__) or real(*a, **k)
        )
    return done


def receive(site: Site, document: str = "doc-1", **misread: str) -> Reading:
    """Have the scan accepted and read."""
    data, reading = make_scan(**misread)
    site.read.readings[data] = reading
    site.accept(document, data)
    return reading


def list_spots(site: Site, document: str = "doc-1") -> list:
    """The spots of a document."""
    with site.units() as uow:
        return reviews.current_spots(site.review(document), uow)


def list_finds(site: Site, reading: Reading, document: str = "doc-1") -> list[str]:
    """The reader's words on which the verifier's finds are proposed."""
    found = [one for one in site.proposals(document) if one.detector == "verifier"]
    return [reading.text[one.start : one.end] for one in found]


def cover_spots(site: Site) -> None:
    """The officer covers every spot."""
    assert not change(site, "spots", spots=[one.id for one in list_spots(site)], state="covered")[
        "error"
    ]


def test_what_only_the_verifier_reads_is_proposed_and_no_page_is_read_again(site, work):
    """A misread name gets a proposal and an unread one a spot; three copies draw and read nothing."""
    reading = receive(site, Amelia="them", Becky="")
    (spot,) = list_spots(site)
    assert (list_finds(site, reading), spot.kind) == (["them"], "personal detail")
    assert work == ["render_pages", "ask_verifier"]
    cover_spots(site)
    site.through("doc-1", "REVIEWER", "PANEL")
    site.answer("doc-1", "PARTNER")
    site.approve("doc-1", "PARTNER")
    site.work()
    made = site.editions("doc-1")
    assert [one.state for one in made] == [EditionState.PROVED] * 3
    assert work == ["render_pages", "ask_verifier"]
    fields = open_certificate(site, made[0])
    assert (fields["pages_same"], fields["lines_read"], fields["handwriting"]) == ("1", 2, "none")
    assert "pp-ocr" in fields["engines"]


def test_a_name_that_is_registered_later_is_found_in_the_sealed_reading(site, work):
    """The copy that shows it is withdrawn, and the officer is asked."""
    receive(site, Jasper="")
    site.through("doc-1")
    site.add_name("Father", "Jasper")
    site.work()
    assert [one.state for one in list_spots(site)] == [SpotState.OPEN]
    assert site.review("doc-1").state is ReviewState.PROPOSED
    assert [one.state for one in site.editions("doc-1")] == [EditionState.WITHDRAWN]
    assert work == ["render_pages", "ask_verifier"]


def keep(site: Site, reading: Reading, words: str) -> None:
    """The officer keeps every proposal on some words."""
    with site.units() as uow:
        for one in reviews.current_proposals(site.review("doc-1"), uow):
            if reading.text[one.start : one.end] == words:
                kept = replace(
                    one, state=ProposalState.REJECTED, decided_by=OFFICER, decided_at=START
                )
                uow.save(kept)
        uow.commit()


def test_a_find_passes_when_two_people_agree_to_keep_it(site):
    """The verifier's reading is not the last word, and neither is one officer's."""
    keep(site, receive(site, Amelia="them"), "them")
    site.decide_all("doc-1")
    site.submit("doc-1")
    assert "registered-kept" in {one.risk.kind for one in site.look("doc-1").risks}
    site.answer("doc-1")
    site.approve("doc-1")
    site.work()
    assert [one.state for one in site.editions("doc-1")] == [EditionState.PROVED]


def test_a_registered_name_that_was_kept_as_another_word_stops_the_copy(site):
    """Nobody was asked about it as a registered value, so it is proposed as one."""
    reading = receive(site, Amelia="Gertrude")
    keep(site, reading, "Gertrude")
    site.through("doc-1")
    assert [one.reason for one in site.editions("doc-1")] == ["verifier-found"]
    assert list_finds(site, reading) == ["Gertrude"]


def test_an_identical_scan_and_a_second_attempt_take_what_is_sealed(site, work, monkeypatch):
    """The first attempt dies after sealing; the twin has an object of its own."""
    data, reading = make_scan(Amelia="them")
    site.read.readings[data] = reading
    event = site.accepted("doc-1", data)
    with monkeypatch.context() as patch:
        patch.setattr(proposing, "item_print", lambda *_: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            site.again(event)
    site.again(event)
    site.accept("doc-2", data)
    assert [list_finds(site, reading, one) for one in ("doc-1", "doc-2")] == [["them"]] * 2
    assert work == ["render_pages", "ask_verifier"]
    assert site.vault.describe(f"{site.items('doc-2')[0].reading}.verifier2-150").size


def test_a_scan_stored_without_the_reading_gets_it_when_it_is_first_built(site, work):
    """What it finds stops that copy and is proposed; the next copy reads nothing."""
    site.consumers["document.accepted"] = partial(
        site.consumers["document.accepted"], verifier=None
    )
    reading = receive(site, Amelia="them")
    assert work == []
    site.through("doc-1")
    assert [one.reason for one in site.editions("doc-1")] == ["verifier-found"]
    assert list_finds(site, reading) == ["them"]
    site.through("doc-1")
    assert len(site.editions("doc-1", EditionState.PROVED)) == 1
    assert work == ["render_pages", "ask_verifier"]


def test_a_typed_page_with_a_box_is_proved_by_its_pixels(make_database, clock, work):
    """It is set on its ground, which is blank. So it is never drawn whole, or read as a scan."""
    site = make_site(make_database, clock, really_prove=True)
    site.open_case()
    site.accept(
        "doc-1", pdf_text([[*LINES, "The plan was reviewed by the whole group in spring"] * 2])
    )
    site.draw("doc-1", site.items("doc-1")[0].id)
    site.through("doc-1")
    (edition,) = site.editions("doc-1", EditionState.PROVED)
    assert "covers" in open_certificate(site, edition)["checks"]
    assert work == []


def test_typed_pages_are_drawn_once_for_all_who_build_from_them(make_database, clock, work):
    """The second builder gets the same pixels from the vault, after the first has let go."""
    site = make_site(make_database, clock)
    site.open_case()
    site.accept("doc-1", pdf_text([list(LINES), list(reversed(LINES))]))
    (item,), actor = site.items("doc-1"), Actor("test", "test")
    reading = reviews.open_reading(item, site.vault, actor)
    verifier = verifier_readings.VerifierReadings(site.units, site.vault, SANDBOX, DPI)
    first, second = (
        list(map(verifier.open_all_pages(item, reading, actor).unpack, (1, 2))) for _ in range(2)
    )
    assert first == second
    assert first[0].pixels != first[1].pixels
    assert work == ["render_pages", "ask_verifier"]


def test_a_line_that_nobody_checked_stops_the_copy(site):
    """A reading has a line that was not read, and no decision on it is stored."""
    data, reading = make_scan()
    site.read.readings[data] = replace(reading, spots=(Spot(1, 20, 80, 200, 95, SpotKind.UNREAD),))
    site.accept("doc-1", data)
    with site.units() as uow:
        uow.remove(type(list_spots(site)[0]), list_spots(site)[0].id)
        uow.commit()
    site.through("doc-1")
    assert [one.reason for one in site.editions("doc-1")] == ["lines-not-checked"]


def test_the_command_covers_what_only_the_verifier_reads(tmp_path, monkeypatch):
    """The file is released, and its certificate says that the handwriting is covered."""
    data, reading = make_scan(Amelia="them", Becky="")
    told = ReadResult(replace(reading, handwritten=((0, 9),)))
    monkeypatch.setattr(redact, "read_document", lambda *_, **__: told)
    (source := tmp_path / "scan.pdf").write_bytes(data)
    register, reviewer = load_register(json.dumps(REGISTER)), Audience.parse("REVIEWER")
    run = redact.Run(SANDBOX, register, reviewer, tmp_path / "out", ocr=True, now=START)
    (row,) = redact.redact(run, [source], lambda _: None)
    assert (row["status"], row["reason"]) == ("released", "")
    assert "verifier" in {span["detector"] for span in row["spans"]}
    fields = json.loads((run.out / row["certificate"][0]).read_text())["fields"]
    assert (fields["lines_read"], fields["lines_covered"], fields["lines_unchecked"]) == (1, 1, 0)
    assert fields["handwriting"] == "none"
