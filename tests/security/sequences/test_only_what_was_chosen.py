"""Whatever a record's shape, a relative can get no word or picture that was not chosen for her.

What counts as chosen is what the officer's screen displayed when she pressed a key that shows.
"""

import io
from collections import defaultdict
from contextlib import closing
from dataclasses import replace
from random import Random

import pypdfium2
import pytest
from PIL import Image
from reportlab.pdfgen.canvas import Canvas

from services.redaction.handlers.documents import selections
from tests.builders import files
from tests.security.sequences import papers
from tests.security.sequences.case import read_answer
from tests.security.sequences.exchange import Exchange
from tests.security.sequences.notes import case
from tests.security.sequences.screens import Checking, Choosing, give
from tests.security.sequences.shapes import SHAPES, Writer, decide_for_professionals
from tests.security.sequences.ways_out import WAYS, Copy

__all__ = ["case"]


@pytest.fixture(scope="module")
def exchange(tmp_path_factory):
    """Pages are drawn as on a site: a cover has a margin of dots, which at 30 dpi takes a line."""
    with closing(Exchange(tmp_path_factory.mktemp("exchange"), page_dpi=150)) as made:
        yield made


def _look_at_current(officer):
    """The marks in the words and the pictures that the screen shows as the current passage."""

    def open_picture(element):
        answer = officer.case.exchange.visit("redaction", officer.person, element.get("src"))
        return Image.open(io.BytesIO(answer.data))

    marks = set(papers.find_in_text(officer.words))
    for current in officer.page.xpath("//*[@aria-current][@data-passage]"):
        for picture in current.xpath(".//img"):
            marks |= papers.find_in_picture(open_picture(picture))
        for outline in current.xpath(".//rect"):
            [sheet] = current.xpath("ancestor::div[1]/img")
            page = open_picture(sheet)
            scale = page.width / float(sheet.get("width"))
            x, y, width, height = (
                scale * float(outline.get(n)) for n in ("x", "y", "width", "height")
            )
            # The outline of a line of print can touch the picture under it, and does not choose it.
            edge = height / 5
            inside = page.crop((x, y + edge, x + width, y + height - edge))
            marks |= papers.find_in_picture(inside)
    return marks


def _choose_at_random(officer, random):
    """Go through the record once. Return the marks that were shown, and those left out."""
    shown, left_out = set(), set()
    officer.go_to_headings_before()
    while True:
        address, marks = officer.address, _look_at_current(officer)
        is_heading = "This heading" in officer.text
        parts = officer.page.xpath("//input[@name='part']")
        action = random.choices(["show", "part", "leave-out", "pass"], [4, 2, 1, 2])[0]
        if action == "leave-out":
            officer.press("leave-out")
            left_out |= marks
        elif action == "part" and parts:
            ticked = random.sample(parts, random.randint(1, len(parts) - 1))
            words = " ".join(text for box in ticked for text in box.label.itertext())
            officer.press("show-parts", part=[box.get("value") for box in ticked])
            shown |= papers.find_in_text(words)
            if "picture" in words:
                shown |= marks & papers.COLOURS.keys()
        elif action != "pass" and not is_heading:
            officer.press("show-hinted" if officer.hints else "show")
            shown |= marks
        assert officer.status in {200, 303}, officer.text
        officer.open(address)
        if not officer.step("."):
            return shown, left_out


def _list_all_that_he_gets(case, every_mark):
    """By way out, the marks that it gives the father."""
    found = defaultdict(set)
    for release in read_answer(case.ask_storage("father", "GET", "/releases")):
        for item in release["items"]:
            copy = Copy("father", release["id"], item["id"], "record")
            for way in ("download", "reader"):
                found[way].update(WAYS[way](case, copy))
        bundle = case.ask_storage("father", "GET", f"/releases/{release['id']}/bundle.pdf")
        found["bundle"] |= papers.find_in_pdf(bundle.data)
        page = case.exchange.visit("storage", case.make_id("father"), f"/bundles/{release['id']}")
        assert page.status_code == 200
        found["list"] |= papers.find_in_text(page.text)
        for mark in every_mark:
            query = {"words": papers.spell(mark)}
            path = f"/releases/{release['id']}/search"
            if read_answer(case.ask_storage("father", "GET", path, query_string=query))["hits"]:
                found["search"].add(mark)
    chronology = case.ask("father", "GET", f"/cases/{case.id}/chronology")
    found["chronology"] |= papers.find_in_text(repr(chronology))
    return found


def _play(case, shape, seed):
    """Return the marks that the father may have, those that he must have, and what he gets."""
    random = Random(f"{shape} {seed}")
    kind, write = SHAPES[shape]
    writer = Writer(random, f"{shape}{seed}-")
    case.upload("record", write(writer), kind=kind)
    decide_for_professionals(case, "record")

    officer = Choosing(case, "record")
    officer.open(f"{officer.address}&at={next(iter(officer.list_passages()))}")
    shown, left_out = _choose_at_random(officer, random)
    officer.submit()
    Checking(case, "record").confirm_all()
    case.approve("record", "father")  # Whatever else a program could answer shows no more.

    headings = {heading for heading, under in writer.under.items() if under & shown} - left_out
    every_mark = [f"{writer.name}{number + 1}" for number in range(writer.count)]
    return shown | headings, shown - {"child"}, _list_all_that_he_gets(case, every_mark)


@pytest.mark.slow
@pytest.mark.parametrize("shape", SHAPES)
def test_a_copy_its_title_the_chronology_and_search_hold_only_what_was_chosen(case, shape):
    """And the copy holds all of that."""
    _check(case, shape, seed=1)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(2, 9))
@pytest.mark.parametrize("shape", SHAPES)
def test_the_same_holds_for_more_seeds(case, shape, seed):
    """Each draws other words, another order and other choices."""
    _check(case, shape, seed)


def _check(case, shape, seed):
    allowed, chosen, found = _play(case, shape, seed)

    for way, marks in found.items():
        assert marks - {"child"} <= allowed, way
    assert found["download"] >= chosen
    assert found["search"] >= chosen - papers.COLOURS.keys()
    if shape == "table":
        assert found["chronology"] - {"child"} == chosen


@pytest.mark.slow
def test_the_property_fails_if_what_nobody_chose_is_not_left_out(case, monkeypatch):
    """The control of the test above, for every way out."""
    describe = selections.DocumentOmissions.describe
    monkeypatch.setattr(
        selections.DocumentOmissions,
        "describe",
        lambda *arguments, **more: replace(describe(*arguments, **more), withheld=[], unchosen=[]),
    )
    allowed, _, found = _play(case, "table", 1)

    for way in ("download", "reader", "bundle", "search", "chronology"):
        assert found[way] - allowed, way


def test_his_chronology_has_no_row_for_what_was_left_out(case):
    """An undated row that says only "[Withheld]" tells him nothing but that there is more."""
    events = ["The kettle broke.", "The fence fell.", "The gate stuck.", "The shed leaked."]
    rows = [f"0{day}/03/2024,{event}" for day, event in enumerate(events, 1)]
    case.upload("record", "\n".join(["Date,Event", *rows]), kind="csv")
    decide_for_professionals(case, "record")
    give(case, "record", "kettle", "gate")

    chronology = repr(case.ask("father", "GET", f"/cases/{case.id}/chronology"))
    assert "kettle" in chronology
    assert "gate" in chronology
    assert "Withheld" not in chronology


def test_a_drawing_beside_a_chosen_paragraph_is_not_in_his_copy(case):
    """A sketch map in the margin has no words, and no machine offers it as a picture."""
    page = Canvas(out := io.BytesIO(), invariant=True)
    page.drawString(60, 760, "The kettle was mended.")
    page.drawString(60, 700, "The fence was painted.")
    page.rect(60, 600, 300, 40)
    page.drawString(66, 616, "A note in a frame keeps the layout of the page.")
    page.setStrokeColorRGB(*(part / 255 for part in papers.COLOURS["red"]))
    page.setLineWidth(2)
    page.lines([(470, 775, 500, 750), (500, 750, 520, 772), (480, 715, 510, 690)])
    page.save()
    case.upload("record", out.getvalue(), kind="pdf")
    decide_for_professionals(case, "record")
    give(case, "record", "kettle", "fence")

    [release] = read_answer(case.ask_storage("father", "GET", "/releases"))
    path = f"/releases/{release['id']}/files/{release['items'][0]['id']}"
    with pypdfium2.PdfDocument(case.ask_storage("father", "GET", path).data) as copy:
        drawn = copy[0].render(scale=2).to_pil().convert("RGB")
        assert "kettle" in copy[0].get_textpage().get_text_bounded()
        assert copy[0].get_textpage().get_text_bounded().count("Page 1 of") == 0
    reddest = max(red - green for _, (red, green, _) in drawn.getcolors(2**24))
    assert reddest < 60


def test_he_is_given_no_file_of_which_nothing_was_chosen(case):
    """Each would be a document in his list that says only that it is withheld."""
    packed = {"a.txt": b"The kettle was mended.", "b.txt": b"The fence was painted."}
    case.upload("record", files.zip_of(packed), kind="zip")
    decide_for_professionals(case, "record")
    give(case, "record", "kettle")

    [release] = read_answer(case.ask_storage("father", "GET", "/releases"))
    assert len(release["items"]) == 1
    assert "kettle" in case.read("record")
