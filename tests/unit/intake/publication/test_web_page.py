"""The public's web page says what the published PDF says, for as long as that is public."""

import base64
import io
import re
from concurrent.futures import ThreadPoolExecutor

import lxml.html
import pikepdf
import pytest
from PIL import Image

from services.intake.review.handlers.publication import public_files
from shared.domain.access.policy import Role
from shared.domain.errors import Invalid, Refused, Unavailable
from shared.pdf.typesetting import section, typeset
from shared.ports.vault import COPY_WITHDRAWN
from tests.builders import files
from tests.builders.intake.events import hold_after_restore
from tests.builders.intake.information_requests import TRIAL
from tests.builders.intake.publications import BLOG, BY_EMAIL, CHECKS
from tests.builders.intake.room import LA, MANAGER
from tests.builders.intake.web_pages import PAGE, WebPublishing, typeset_paper
from tests.builders.receipts import give_receipt

MARKUP = '<script>alert("x")</script> & {{ 7 * 7 }} <a href="//x.example">'
LONG = " ".join(f"word{number}" for number in range(260))
PAPER = r"""
#dot("The logo", 0, 0, 200)

The partnership
#title[A review #said]
By a reviewer
#pagebreak()
#outline()
= Findings #said
1.1 It was *not* _seen_.#footnote[See #link("https://hidden.example")[the guidance].] <note>
Again.#footnote(<note>) \ A second line.

== Detail
LONG

#enum(numbering: "(a)", [One #list[inner]], [Two])
#table(columns: 3, table.header[When][Who][#said], [March], [], [A visit])
#table(columns: 2, table.header[Term][Meaning], table.cell(colspan: 2)[Both])
#box(dot(said, 200, 0, 0) + place(top + left, rect(width: 1cm, height: 2cm, fill: black)))
""".replace("LONG", LONG)


@pytest.fixture(scope="module")
def pdf():
    """A paper with a little of everything, and markup in its words."""
    return typeset_paper(PAPER, MARKUP)


@pytest.fixture
def at(tmp_path):
    """A commissioned review."""
    made = WebPublishing(tmp_path)
    yield made
    made.close()


def list_texts(page, path):
    """The words of each element."""
    return [" ".join(one.text_content().split()) for one in page.xpath(path)]


def test_the_page_has_the_structure_of_the_pdf_and_its_text_stays_text(at, pdf):
    """Contents, numbers, notes both ways, tables and a paragraph that crosses a page."""
    at.published(data=pdf)
    page = at.read_page()

    assert list_texts(page, "//h1") == [f"A review {MARKUP}"]
    assert not page.xpath("//script | //form | //a[contains(@href, 'example')]")
    assert "Running head" not in page.text_content()
    for link in page.xpath("//nav[@id='contents']//a"):
        assert list_texts(page, f"//*[@id='{link.get('href')[1:]}']") == [link.text]
    assert list_texts(page, "//nav[@id='contents']//a") == [f"Findings {MARKUP}", "Detail"]
    assert list_texts(page, "//h3") == ["Detail"]
    (numbered,) = page.xpath("//p[span]")
    assert [one.tag for one in numbered] == ["span", "strong", "em", "sup", "sup", "br"]
    assert numbered.text_content() == "1.1 It was not seen.1 Again.1A second line."
    assert numbered.xpath(".//a/@href | .//a/@id") == ["#note-1", "reference-1", "#note-1"]
    assert list_texts(page, "//li[@id='note-1']//p") == ["See the guidance."]
    assert page.xpath("//li[@id='note-1']//a/@href") == ["#reference-1"]
    assert page.xpath("//p[starts-with(., 'word0')]/text()") == [LONG]
    assert list_texts(page, "//ol/li[div/ul]/span | //ol/li/div/ul/li") == ["(a)", "inner"]
    assert list_texts(page, "//th[@scope='col']") == ["When", "Who", MARKUP, "Term", "Meaning"]
    assert len(page.xpath("//*[@role='region'][@tabindex]/table")) == 2
    assert list_texts(page, "//*[@role='region'][@tabindex]//td[@colspan='2']") == ["Both"]
    assert page.xpath("//img/@alt") == ["The logo", MARKUP]
    (download,) = list_texts(page, f"//a[@href='{PAGE}/download']")
    assert re.fullmatch(
        rf"Download the report \(PDF, {len(pdf) / 1024:.0f} KB, \d pages\)", download
    )


def test_a_picture_shows_only_what_the_pdf_shows_of_it(at, pdf):
    """What is drawn over it covers it here too, and there is no picture beyond the last."""
    at.published(data=pdf)
    answer = at.public.get(at.read_page().xpath("//img/@src")[1])
    picture = Image.open(io.BytesIO(answer.data)).convert("RGB")

    across = [picture.getpixel((picture.width * part // 4, picture.height // 2)) for part in (1, 3)]
    assert across == [(0, 0, 0), (200, 0, 0)]
    assert (answer.mimetype, answer.headers["Cache-Control"]) == ("image/png", "no-store")
    assert "Set-Cookie" not in answer.headers
    assert {at.public.get(f"{PAGE}/pictures/{one}").status_code for one in (0, 3, -1)} == {404}


def test_strangers_cause_one_run_and_one_opening_a_minute(at, pdf):
    """Also when they come together; nothing of the page is written to the database."""
    _, edition = at.published(data=pdf)
    paths = [PAGE, f"{PAGE}/pictures/1"] * 2
    at.public.get(f"{PAGE}/download")
    with ThreadPoolExecutor(4) as pool:
        answers = list(pool.map(lambda path: at.app.test_client().get(path), paths))
    at.clock.move(days=30)
    at.read_page()

    assert {one.status_code for one in answers} == {200}
    assert at.runs == 1
    purposes = [actor.purpose for opened, actor in at.vault.openings if opened == edition]
    assert purposes.count("public-read") == 2
    assert b"word259" not in at.database()


def refuse_at_the_vault(at, _document, _edition):
    """Storage has heard of a withdrawal, and intake has not."""

    def refuse(*_):
        raise Refused(COPY_WITHDRAWN, "This copy has been withdrawn.")

    at.vault.read = refuse
    at.clock.move(minutes=1)


ENDS = {
    "takedown": lambda at, *_: at.adds("takedown", BLOG),
    "proceedings": lambda at, *_: at.adds("proceedings", TRIAL),
    "restore": lambda at, *_: hold_after_restore(at),
    "destruction": lambda at, *_: at.tell("case.destroyed", key="key-1"),
    "edition": lambda at, document, edition: at.tell(
        "edition.withdrawn", edition=edition, document=document, audience="PUBLIC", reason="x"
    ),
    "vault": refuse_at_the_vault,
}


@pytest.mark.parametrize("end", ENDS)
def test_whatever_unpublishes_the_pdf_unpublishes_page_pictures_and_preview(at, pdf, end):
    """Although all of them are in memory."""
    made = at.published(data=pdf)

    def list_statuses():
        ends = ("", "/pictures/1", "/download")
        return {at.public.get(PAGE + one).status_code for one in ends}, {
            at.manager.get(at.preview + one).status_code for one in ends
        }

    assert list_statuses() == ({200}, {200})
    ENDS[end](at, *made)
    public, manager = list_statuses()
    assert public == {404}
    assert manager <= {403, 404, 409}


def drop_a_paragraph(pdf):
    """The same pages, with one block missing from the tags."""
    with pikepdf.open(io.BytesIO(pdf)) as opened:
        top = opened.Root.StructTreeRoot.K
        del (top[0] if isinstance(top, pikepdf.Array) else top).K[1]
        opened.save(out := io.BytesIO())
    return out.getvalue()


@pytest.mark.parametrize(
    "make",
    [
        lambda _: files.pdf_text([["No tags at all"]]),
        lambda _: typeset("Review report", "R-01", [section("Main text", ["Another layout"])]),
        drop_a_paragraph,
    ],
    ids=["untagged", "other layout", "words without a tag"],
)
def test_without_usable_tags_there_is_plainly_only_the_pdf(at, pdf, make):
    """And the sandbox is not asked again."""
    at.published(data=(data := make(pdf)))
    assert "only available as a PDF" in at.read_page().text_content()
    at.clock.move(days=1)
    assert at.public.get(f"{PAGE}/pictures/1").status_code == 404
    assert (at.public.get(f"{PAGE}/download").data, at.runs) == (data, 1)


@pytest.mark.parametrize(
    "fault", [Invalid("sandbox-timeout", "Too slow."), Unavailable("sandbox-stopped", "Stopped.")]
)
def test_a_failed_run_leaves_the_pdf_and_is_tried_again_later(at, pdf, fault):
    """The manager is told that this is not how it will stay."""
    at.published(data=pdf)
    at.fault = fault
    assert "only available as a PDF" in at.read_page().text_content()
    assert "could not make the web page" in at.manager.get(at.preview).text
    assert at.runs == 1
    at.fault = None
    at.clock.move(minutes=10)
    assert "word259" in at.read_page().text_content()


def test_the_manager_sees_exactly_what_is_then_published(at, pdf):
    """The form is reached through the preview, which nobody else opens, and is on the record."""
    assert "Plan the publication first" in at.manager.get(at.preview).text
    document, edition = at.copied(data=pdf)
    assert at.preview in at.manager.get(f"/cases/{at.case}/publishing").text
    assert "Seven working days" in at.manager.get(at.preview).text
    assert at.browser(LA, Role.SIGNATORY).get(at.preview).status_code == 404
    at.on(2027, 4, 7)
    form, ends = f"/cases/{at.case}/publication", ("/download", "/pictures/1", "/pictures/2")
    page = f"/cases/{at.case}/publishing"
    assert f'href="{at.preview}" role="button"' in at.manager.get(page).text
    assert "Publish now" not in at.manager.get(page).text
    seen = at.manager.get(at.preview).text
    files_seen = [at.manager.get(at.preview + one).data for one in ends]
    assert at.is_gone()
    assert f'href="/redaction/documents/{document}/public-changes?receipt=' in seen
    receipt = at.see_changes(edition)
    assert f'name="receipt" value="{receipt}"' in at.manager.get(f"{page}?receipt={receipt}").text
    assert at.manager.send(form, {**CHECKS, "receipt": receipt}).status_code == 303

    public = at.public.get(PAGE).text
    assert seen.partition("<main")[2].replace(at.preview, PAGE) == public.partition("<main")[2]
    assert files_seen == [at.public.get(PAGE + one).data for one in ends]
    assert files_seen[0] == pdf
    assert MANAGER in {actor.id for one, actor in at.vault.openings if one == edition}


def test_another_version_than_the_one_previewed_is_not_published(at, pdf):
    """The manager is led back to the preview."""
    _, seen = at.copied(data=pdf)
    at.prove(at.hand_in(), typeset_paper("#title[Another version]"))
    at.adds("publication-copies", BY_EMAIL)
    at.deliver()
    at.on(2027, 4, 7)
    form = {**CHECKS, "receipt": at.see_changes(seen)}
    answer = at.manager.send(f"/cases/{at.case}/publication", form)

    assert answer.status_code == 422
    assert "Preview this version and read its changes" in answer.text
    assert at.preview in answer.text
    assert at.is_gone()
    assert "Another version" in at.manager.get(at.preview).text


def test_nobody_publishes_until_the_manager_was_shown_the_changes(at):
    """Neither the preview alone nor a colleague's look will do, in a browser or from a program."""
    _, edition = at.copied()
    at.on(2027, 4, 7)
    form = f"/cases/{at.case}/publication"
    wrong_receipts = [
        "",
        edition,
        "not base 64 \u00e9",
        at.see_changes(edition)[:-8],
        at.see_changes(edition, "per-colleague"),
        give_receipt("preview", MANAGER, at.case, edition, at.vault),
    ]
    for receipt in wrong_receipts:
        answer = at.manager.send(form, {**CHECKS, "previewed": edition, "receipt": receipt})
        assert answer.status_code == 422
        assert at.preview in answer.text
        assert "Publish now" not in answer.text
        by_program = at.manager.api("POST", form, json={**CHECKS, "receipt": receipt})
        assert "read its changes" in by_program.text
    same_site = {"Origin": "http://localhost", "Sec-Fetch-Site": "same-origin"}
    same_site["X-CSRFToken"] = at.manager.form_token(form)
    by_cookie = at.manager.client.post(f"/api/v1{form}", json=CHECKS, headers=same_site)
    assert "read its changes" in by_cookie.text
    assert "read its changes" in at.manager.api("POST", form, json=CHECKS).text
    assert at.is_gone()

    sent = {**CHECKS, "receipt": at.see_changes(edition)}
    assert at.manager.api("POST", form, json=sent).status_code == 201


def test_a_program_previews_the_file_that_would_be_published(at, pdf):
    """Only the manager may. The preview's own receipt publishes nothing."""
    document, _ = at.copied(data=pdf)
    at.on(2027, 4, 7)
    preview = at.reads("publishing/preview")

    assert (preview["document"], base64.b64decode(preview["pdf"])) == (document, pdf)
    assert "its changes" in at.refused("publication", {**CHECKS, "receipt": preview["receipt"]})
    assert at.call("GET", "publishing/preview", None, LA).status_code == 404


def test_the_list_gives_the_title_of_the_published_copy(at, pdf):
    """It is read once, stays text, and goes within a minute when the vault refuses the copy."""
    made = at.published(data=pdf)
    page = lxml.html.fromstring(at.public.get("/public/reviews").text)
    assert list_texts(page, f"//h2/a[@href='{PAGE}']") == [f"A review {MARKUP}"]
    at.clock.move(days=1)
    [listed] = at.listed()
    assert (listed["report_title"], at.runs) == (f"A review {MARKUP}", 1)
    assert listed["title"] == "Local child safeguarding practice review 2027-1"

    refuse_at_the_vault(at, *made)
    assert at.listed()[0]["report_title"] is None


def test_the_list_gives_the_number_until_a_title_is_read(at, pdf, monkeypatch):
    """One request reads only so many titles, and a failed run is tried again later."""
    at.published(data=pdf)
    with monkeypatch.context() as patch:
        patch.setattr(public_files, "_NEW_TITLES_AT_ONCE", 0)
        assert (at.listed()[0]["report_title"], at.runs) == (None, 0)
    at.fault = Unavailable("sandbox-stopped", "Stopped.")
    page = lxml.html.fromstring(at.public.get("/public/reviews").text)
    assert list_texts(page, "//main//h2") == ["Local child safeguarding practice review 2027-1"]
    at.fault = None
    at.clock.move(minutes=10)
    assert at.listed()[0]["report_title"] == f"A review {MARKUP}"
