"""The partnership's own papers leave as publications, through the real readers and verifier."""

import pytest
from PIL import Image

from services.redaction.bootstrap import RECORDS
from services.redaction.domain.papers.publications import Publisher
from services.redaction.domain.records import EditionState
from services.redaction.engine.papers.logo import load_logo
from shared.domain.errors import Invalid
from shared.ports.source import BytesSource
from shared.reader.released import released_screen
from shared.sealed.edition_pictures import is_paper_picture
from tests.build_once import SANDBOX
from tests.builders import word_report
from tests.builders.editions.papers import NAME, list_pages, list_tags
from tests.builders.redaction.room import CASE, OFFICER
from tests.builders.redaction.site import MANAGER, Site
from tests.builders.redaction.withheld_files import find_main, release

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]
FAMILY = word_report.Family()
REGISTER = {
    "case": CASE,
    "entries": [
        {"label": "Child A", "kind": "person", "role": "child", "names": [FAMILY.child]},
        {"label": "Mother", "kind": "person", "role": "parent", "names": [FAMILY.mother]},
        {"label": "Father", "kind": "person", "role": "parent", "names": [FAMILY.father]},
    ],
}
TEXT = b"Nobody asked Tilly Doyle about the drawing."


def open_site(make_database, clock, publisher, register=REGISTER, *, really_prove=False):
    """The service of a partnership, with one case."""
    units = make_database("redaction", RECORDS)
    site = Site(units, clock, really_prove=really_prove, publisher=publisher)
    site.people()
    site.open_case(register)
    return site


def hand_in(site, data, purpose="review-report", agency="partnership", audience=""):
    """A document that the manager sent."""
    event = site.accepted("doc-1", data)
    site.hear("document.accepted", **{**event.body, "agency": agency, "request": ""})
    site.hear("document.written", document="doc-1", people=[MANAGER], audience=audience)
    site.hear(
        "document.named", document="doc-1", reference="R-01", purpose=purpose, audience=audience
    )


def make_publisher(folder):
    """With a logo on no ground."""
    logo = Image.new("RGBA", (300, 100))
    logo.paste((0, 120, 120, 255), (20, 20, 280, 80))
    logo.save(folder / "logo.png")
    return Publisher(NAME, "The Panel", load_logo(folder / "logo.png", SANDBOX))


@pytest.mark.parametrize(
    ("purpose", "agency", "is_paper"),
    [
        ("rapid-review", "partnership", True),
        ("learning-briefing", "partnership", True),
        ("meeting-paper", "partnership", False),
        ("review-report", "agy-1", False),
    ],
)
def test_only_what_the_partnership_wrote_is_set_as_a_publication(
    make_database, clock, purpose, agency, is_paper
):
    """The public is not told in which month a rapid review was written."""
    site = open_site(make_database, clock, Publisher(NAME))
    hand_in(site, TEXT, purpose, agency)
    site.through("doc-1", "PANEL", "PUBLIC")
    panel, public = (
        " ".join(list_pages(site.opened(find_main(site, one)))) for one in ("PANEL", "PUBLIC")
    )
    assert (NAME in panel, "asked Child A about" in panel) == (is_paper, is_paper)
    assert ("This copy was made" in panel) != is_paper
    month = f"{clock.now():%B %Y}"
    assert (month in panel, month in public) == (is_paper, False)


def test_a_paper_with_the_logo_is_proved_and_read_as_text(make_database, clock, tmp_path):
    """The logo alone does not make a phone show the page as a picture."""
    site = open_site(make_database, clock, make_publisher(tmp_path), really_prove=True)
    hand_in(site, TEXT, "family-letter", audience="FAMILY:Mother")
    site.through("doc-1", "FAMILY:Mother")
    pdf = site.opened(find_main(site, "FAMILY:Mother"))
    assert ("Figure", "Logo") in list_tags(pdf)
    assert list_pages(pdf)[0].startswith(f"{NAME} A letter for you")
    assert not released_screen(SANDBOX, BytesSource(pdf), "pdf", 1).sections[0].picture


@pytest.mark.parametrize("how", ["registered", "taken out"])
def test_a_name_that_the_recipient_may_not_read_is_left_off_with_the_logo(
    make_database, clock, tmp_path, how
):
    """The paper is not blocked for it."""
    town = [{"label": "Town 1", "kind": "place", "names": ["Wharfe"]}] * (how == "registered")
    register = {**REGISTER, "entries": REGISTER["entries"] + town}
    publisher = make_publisher(tmp_path)
    site = open_site(make_database, clock, publisher, register, really_prove=bool(town))
    hand_in(site, TEXT + b" It hung in Wharfe." * (not town))
    if not town:
        site.add_words("doc-1", "Wharfe")
        assert "name and logo" in site.browser(OFFICER).get("/documents/doc-1/preview")
    site.through("doc-1", "PUBLIC")
    pdf = site.opened(find_main(site, "PUBLIC"))
    assert "Wharfe" not in " ".join(list_pages(pdf))
    assert "Figure" not in dict(list_tags(pdf))


def test_a_reports_pictures_come_from_their_copies_with_their_alt_text(
    make_database, clock, tmp_path
):
    """Its own logo takes the place of the partnership's, and the preview says what is left out."""
    site = open_site(make_database, clock, make_publisher(tmp_path))
    hand_in(site, word_report.build_report(paragraphs=1))
    preview = site.browser(OFFICER).get("/documents/doc-1/preview?audience=PUBLIC")
    assert "<li>the running header and footer</li>" in preview
    assert "Main text" not in preview
    release(site, "doc-1", "PUBLIC")
    tags = list_tags(site.opened(find_main(site, "PUBLIC")))
    assert sorted(alt for tag, alt in tags if tag == "Figure") == [
        "Genogram: Child A is the child of Father and Mother.",
        "The household: Child A and both parents. Father; Mother; Child A",
        "The partnership's logo",
    ]
    proved = site.editions("doc-1", EditionState.PROVED)
    assert {one.item[9:]: is_paper_picture(one.object) for one in proved} == {
        "0": False, "0.1": True, "0.2": True,
    }  # fmt: skip


@pytest.mark.parametrize("content", [None, b"", b"<svg/>", word_report.draw_logo()[:200]])
def test_a_logo_that_cannot_be_read_is_refused_by_the_name_of_its_setting(tmp_path, content):
    """Missing, empty, of another kind or cut off."""
    if content is not None:
        (tmp_path / "logo.png").write_bytes(content)
    with pytest.raises(Invalid, match="LOCKGATE_PARTNERSHIP_LOGO_FILE must name a PNG or JPEG"):
        load_logo(tmp_path / "logo.png", SANDBOX)
