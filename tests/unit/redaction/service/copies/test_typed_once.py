"""A typed page is recognised when it arrives, and measured and drawn once."""

import random

import numpy as np
import pytest
from PIL import Image, ImageChops, ImageDraw, ImageFilter, ImageFont

from services.redaction.cache import Cache
from services.redaction.domain.papers.publications import UNNAMED
from services.redaction.domain.records import EditionState
from services.redaction.editions.pages.painted import line_cache
from services.redaction.engine.proving import grounds, shown_pages
from services.redaction.handlers.building.draft_copies import DraftCopy, Drafter, make_cache
from services.redaction.imaging.pixels import grown, opened
from services.redaction.proof.pages.evidence import Changes
from services.redaction.proof.pages.pixel_check import ExpectedPage
from services.redaction.proof.pages.written_check import WrittenCheck
from services.redaction.web import desk
from shared.domain.copies.audience import Audience
from shared.pdf.fonts import FONT_FILES
from shared.ports.source import BytesSource
from shared.ports.vault import Actor
from shared.reader.released import released_picture
from tests.builders.editions.printed import engine
from tests.builders.files import pdf_form, pdf_text
from tests.builders.redaction.copies import open_certificate
from tests.builders.redaction.site import OFFICER, ask, make_site

pytestmark = pytest.mark.slow

FORM = {
    "Who was seen at the visit": "The nurse saw Amelia at home",
    "When was the last review": "It was held on 12/03/2024 at school",
    "What was agreed by the group": "That Amelia will be seen again",
    "What else should be known": "Nothing more was asked of them",
}


def _watch(monkeypatch, holder, name):
    calls, real = [], getattr(holder, name)
    monkeypatch.setattr(holder, name, lambda *a, **k: calls.append(a) or real(*a, **k))
    return calls


@pytest.fixture
def site(make_database, clock):
    """The service with its real verifier."""
    made = make_site(make_database, clock, really_prove=True)
    made.open_case()
    return made


@pytest.mark.outside
def test_a_typed_page_is_recognised_before_anybody_approves_it(site, monkeypatch):
    """Its certificate still counts the sample."""
    engine()
    asked = _watch(monkeypatch, shown_pages, "ask_verifier")
    site.accept("doc-1", pdf_form(FORM))
    assert len(asked) == 1
    site.through("doc-1", "REVIEWER", "PARTNER")
    certificate = open_certificate(site, site.editions("doc-1", EditionState.PROVED)[1])
    assert len(asked) == 1
    assert (certificate["pages_same"], certificate["lines_sampled"]) == ("1", 1)


def test_a_line_from_the_cache_is_what_would_be_measured_afresh(site, monkeypatch):
    """The partner loses a date that the reviewer reads, so other lines are set anew."""
    real, hits = Cache.get, []

    def get(cache, key, make):
        if cache in (line_cache._rooms, line_cache._styles) and key in cache._kept:
            hits.append(repr(real(cache, key, make)) == repr(make()))
        return real(cache, key, make)

    monkeypatch.setattr(Cache, "get", get)
    site.accept("doc-1", pdf_form(FORM))
    site.through("doc-1", "REVIEWER", "PARTNER")
    assert set(hits) == {True}


def test_a_word_that_was_proved_does_not_vouch_for_other_ink_or_another_claim():
    """The box is the same each time."""
    font, box = ImageFont.truetype(FONT_FILES / "faces/arimo-regular.ttf", 24), (0, 0, 120, 40)
    check, blank = WrittenCheck(), Image.new("L", box[2:], 255)

    def is_proved(ink, claim):
        ImageDraw.Draw(page := blank.copy()).text((5, 5), ink, 0, font)
        return check.is_as_claimed(np.asarray(page), ExpectedPage(blank, Changes()), box, claim)

    assert is_proved("school", "school")
    assert not is_proved("Amelia", "school")
    assert not is_proved("school", "Amelia")


def test_a_picture_is_drawn_once_and_each_look_is_on_the_record(site, monkeypatch):
    """The source is opened for every request."""
    site.accept("doc-1", pdf_form(FORM))
    (item,) = site.items("doc-1")
    drawn, looks = (
        _watch(monkeypatch, desk, "render_pages"),
        _watch(monkeypatch, site.vault, "open"),
    )
    for _ in range(3):
        ask(site, OFFICER, "GET", f"/documents/doc-1/items/{item.id}/pages/1/picture", 200)
    assert (len(drawn), [one[0] for one in looks].count(item.object)) == (1, 3)


def test_masks_grow_and_open_as_by_a_box_filter():
    """Also where the reach is wider than the mask."""
    rng = random.Random(1)

    def blur(mask, reach):
        for way in ((reach[0], 0), (0, reach[1])):
            mask = mask.filter(ImageFilter.BoxBlur(way)).point(lambda shade: 255 * bool(shade))
        return mask

    for _ in range(300):
        size, share = (rng.randint(1, 50), rng.randint(1, 30)), rng.choice([0.02, 0.5, 0.98])
        points = bytes(255 * (rng.random() < share) for _ in range(size[0] * size[1]))
        mask, reach = Image.frombytes("L", size, points), tuple(rng.choices([0, 1, 2, 7, 60], k=2))
        worn = ImageChops.invert(blur(ImageChops.invert(mask), reach))
        assert (grown(mask, reach), opened(mask, reach)) == (blur(mask, reach), blur(worn, reach))


def test_a_drafts_typed_pages_are_drawn_together_and_once_for_all_recipients(site, monkeypatch):
    """Each still has its own words, and the picture of the page that leaves."""
    site.accept("doc-1", pdf_text([[f"Amelia came to visit number {n}."] for n in range(1, 13)]))
    [item] = site.items("doc-1")
    drawn = _watch(monkeypatch, grounds, "draw_grounds")
    drafter = Drafter(
        site.units, site.vault, site.sandbox, UNNAMED, Actor(OFFICER, "review"), make_cache()
    )
    for audience in ("PUBLIC", "REVIEWER"):
        draft = DraftCopy(item, Audience.parse(audience), drafter)
        assert all(f"number {n}." in draft.read_page(n).text for n in range(1, 13))
    assert len(drawn) == 2

    site.through("doc-1")
    [edition] = site.editions("doc-1", EditionState.PROVED)
    for number in (2, 12):
        left = released_picture(site.sandbox, BytesSource(site.opened(edition)), number)
        assert draft.draw_page(number) == left
