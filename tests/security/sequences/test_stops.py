"""What stops an officer who chooses passages, and what is highlighted. Model-written texts."""

import io

import docx
import pytest
from PIL import Image

from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Checking, Choosing

__all__ = ["case", "exchange"]

MEETING = "Owen Doyle came to the meeting on time."
JOB = "Owen Doyle has found work at the depot. The rent is paid up to date."
CALLER = "The caller lives next door and hears shouting through the wall."
RETOLD = "Shouting was heard through a wall by a caller next door."
KETTLE, FENCE = "The kettle was mended.", "The fence was painted."


@pytest.fixture
def secret(case):
    """The case, in which the caller is a secret."""
    case.upload("note", f"{MEETING}\n\n{JOB}\n\n{CALLER}")
    case.submit("note")
    Choosing(case, "note").go_to("next door").press("secret:informant")
    return case


def _upload_section(case, heading, *, has_picture=False):
    word = docx.Document()
    word.add_heading(heading, 1)
    paragraph = word.add_paragraph(KETTLE)
    if has_picture:
        Image.new("RGB", (300, 200), "teal").save(picture := io.BytesIO(), "PNG")
        paragraph.add_run().add_picture(picture)
    word.add_paragraph(FENCE)
    word.save(out := io.BytesIO())
    case.upload("record", out.getvalue(), kind="docx")


def _drop_stops(officer):
    """Return the screen with a form that does not say which stops it showed."""
    [field] = officer.page.xpath("//input[@name='stops']")
    field.drop_tree()
    return officer


def _list_names(officer):
    return [mark[0].tail for mark in officer.page.xpath("//*[@id='sheets']//mark")]


@pytest.mark.parametrize(
    ("words", "names"),
    [
        ("Carys Pugh has been drinking.", ["Carys Pugh"]),
        ("Kit Pugh has leukaemia.", ["Kit Pugh"]),
        ("Tilly said that he shouts.", []),
        ("I am leaving Owen Doyle on Friday.", []),
        ("Owen Doyle will be arrested.", []),
    ],
)
def test_a_guess_stops_nobody_and_only_other_peoples_names_are_highlighted(case, words, names):
    """The father's own name and his child's are on nearly every line."""
    case.register(label="Child B", role="sibling", names=["Kit Pugh"])
    case.upload("note", words)
    officer = Choosing(case, "note")

    assert (officer.hints, _list_names(officer)) == ([], names)
    assert "1 shown" in officer.press("show").text


def test_whoever_recorded_a_row_is_not_highlighted(case):
    """Staff are named on every row."""
    row = "04/03/2024,Carys Pugh had a cold on the day,Kelly Marsden"
    case.upload("log", f"Date,Police intelligence,Recorded by\n{row}", kind="csv")
    officer = Choosing(case, "log").go_to("cold")

    assert (officer.hints, _list_names(officer)) == ([], ["Carys Pugh"])


def test_she_is_shown_the_secret_that_a_passage_may_give_away_and_only_the_button_passes(secret):
    """The server refuses the ordinary key."""
    secret.upload("letter", RETOLD)
    officer = Choosing(secret, "letter")

    assert officer.hints == [f"It may give away a secret: {CALLER}"]
    assert officer.press("show").status == 422
    assert "1 shown" in officer.press("show-hinted").text


@pytest.mark.parametrize("action", ["show-hinted", "show-parts"])
def test_no_button_passes_a_stop_that_came_after_she_opened_the_page(case, action):
    """Another officer marks the secret meanwhile."""
    case.upload("note", CALLER)
    case.upload("letter", f"{RETOLD} {KETTLE}")
    officer = Choosing(case, "letter")
    Choosing(case, "note").press("secret:informant")

    parts = {"part": "0"} if action == "show-parts" else {}
    assert officer.press(action, **parts).status == 422
    assert officer.press(action, **parts).status == 303


def test_a_secret_is_marked_and_leads_to_the_places_that_may_give_it_away(secret):
    """The place is in another document."""
    secret.upload("letter", RETOLD)
    officer = Choosing(secret, "note").go_to("next door")
    [marked] = officer.page.get_element_by_id("sheets").find_class("record-secret")
    assert marked.text_content() == f"Secret: {CALLER}"

    address = officer.page.xpath("//*[@class='record-secret-links']/a/@href")[0]
    officer.open(address)
    card = officer.page.get_element_by_id(address.partition("#")[2])
    assert RETOLD in card.text_content()
    assert any(secret.make_id("letter") in link for link in card.xpath(".//a/@href"))


@pytest.mark.parametrize("heading", [RETOLD, CALLER])
def test_a_stop_in_a_heading_stops_her_until_she_has_passed_it(secret, heading):
    """Leaving out a passage under it passes nothing, and Undo brings the stop back."""
    _upload_section(secret, heading)
    officer = Choosing(secret, "record").go_to("kettle")
    assert officer.hints[0].startswith("Its heading")
    assert officer.press("show").status == 422
    assert officer.press("leave-out").hints

    officer.press("show-hinted")
    assert officer.go_to("kettle").hints == []
    assert officer.press("undo").go_to("kettle").hints


def test_a_heading_that_is_left_out_gives_nothing_away(secret):
    """Its words are not in the copy."""
    _upload_section(secret, RETOLD)
    officer = Choosing(secret, "record").go_to("Shouting").press("leave-out")

    assert officer.go_to("kettle").hints == []


def test_a_picture_stops_her(case):
    """Lockgate cannot read it."""
    _upload_section(case, "Visit", has_picture=True)
    officer = Choosing(case, "record").go_to("kettle")

    assert officer.hints == ["It has a picture or handwriting"]
    assert officer.press("show").status == 422


@pytest.mark.parametrize("action", ["show-hinted", "show-parts"])
def test_a_form_that_names_no_stops_passes_none(secret, action):
    """It fails closed, whether the stop is in the passage or in its heading."""
    secret.upload("letter", f"{RETOLD} {KETTLE}")
    _upload_section(secret, RETOLD)

    in_passage = _drop_stops(Choosing(secret, "letter"))
    first_part = in_passage.page.xpath("//input[@name='part']/@value")[0]
    ticked = {"part": first_part} if action == "show-parts" else {}
    refused = in_passage.press(action, **ticked)
    assert refused.status == 422
    assert "Read why Lockgate stopped" in refused.text
    under_heading = _drop_stops(Choosing(secret, "record").go_to("kettle"))
    assert under_heading.press("show-hinted").status == 422


def test_each_answer_leads_past_headings_and_she_can_leave_one_out_from_its_passage(case):
    """She is asked only about passages."""
    word = docx.Document()
    for heading, paragraph in [("The beekeeper", KETTLE), ("The garden", FENCE)]:
        word.add_heading(heading, 1)
        word.add_paragraph(paragraph)
    word.save(out := io.BytesIO())
    case.upload("record", out.getvalue(), kind="docx")
    case.submit("record")
    officer = Choosing(case, "record")
    assert officer.words == KETTLE

    [leave_out_heading] = officer.page.xpath("//*[@id='headings']//button/@value")
    assert officer.press(leave_out_heading).words == KETTLE
    assert officer.press("show").words == FENCE
    officer.press("show").submit()
    Checking(case, "record").confirm_all()
    assert f"[Withheld] {KETTLE} The garden {FENCE}" in case.read("record")
