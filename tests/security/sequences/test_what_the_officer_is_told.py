"""What an officer is told before she changes a relative's passages. Model-written texts."""

import pytest

from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Checking, Choosing, give

__all__ = ["case", "exchange"]

KETTLE, FENCE, ROOF = "The kettle was mended.", "The fence was painted.", "The roof was tiled."
RENT = "The rent is paid up to date."


@pytest.fixture
def note(case):
    """The case, with a record of two passages. The first has three parts."""
    case.upload("note", f"{KETTLE} {FENCE} {ROOF}\n\n{RENT}")
    case.submit("note")
    return case


def _find_part(officer, words):
    boxes = officer.page.xpath("//input[@name='part']")
    return next(box.get("value") for box in boxes if words in box.label.text_content())


@pytest.mark.parametrize("action", ["submit", "undo", "leave-out-rest:page"])
def test_no_button_drops_her_ticks(note, action):
    """The passage is shown already, so the ticked words would go to the relative."""
    officer = Choosing(note, "note").show("kettle").go_to("kettle")

    assert officer.press(action, part=_find_part(officer, FENCE)).status == 422
    assert len(officer.page.xpath("//input[@name='part'][@checked]")) == 1


def test_leaving_out_another_part_does_not_bring_back_the_first(note):
    """The list of parts opens without ticks."""
    officer = Choosing(note, "note")
    for words in (FENCE, ROOF):
        officer.go_to("kettle").press("show-parts:unticked", part=_find_part(officer, words))
    officer.submit()
    Checking(note, "note").confirm_all()

    assert KETTLE in note.read("note")
    assert FENCE not in note.read("note")


def test_she_is_told_what_the_second_reader_left_out(note):
    """Nothing is said of a passage that no second reader changed."""
    Choosing(note, "note").show("kettle", "rent").submit()
    Checking(note, "note").leave_out_part(FENCE)
    assert "A second reader left a part" in Choosing(note, "note").go_to("kettle").text
    assert "A second reader left" not in Choosing(note, "note").go_to("rent").text

    Checking(note, "note").leave_out("rent").confirm_all()
    assert "A second reader left this passage out" in Choosing(note, "note").go_to("rent").text
    assert "A second reader left a part" in Choosing(note, "note").go_to("kettle").text


def test_she_is_told_of_an_approved_copy_for_as_long_as_it_is_open(note):
    """Showing more leaves it open, and leaving something out closes it."""
    give(note, "note", "kettle")
    officer = Choosing(note, "note")
    assert "closes that copy at once" in officer.text
    assert "were sent to the second reader" not in officer.text

    assert "closes that copy at once" in officer.show("rent").text
    assert note.read("note")
    assert "closes that copy at once" not in officer.go_to("kettle").press("leave-out").text
    assert not note.read("note")


def test_a_stop_for_repeated_words_quotes_them_and_names_their_record(note):
    """The passage's other sentence is not quoted."""
    give(note, "note", "kettle")
    note.upload("letter", f"The gate was oiled. {RENT}")

    [stop] = Choosing(note, "letter").hints
    assert "The rent is paid up to date" in stop
    assert "H-01" in stop
    assert "gate" not in stop


def test_recipients_come_first_in_the_list_of_relatives(note):
    """Each relative in turn is the only recipient of a record."""
    note.upload("letter", RENT)
    note.submit("letter")
    for name, whom in (("note", "father"), ("letter", "mother")):
        officer = Choosing(note, name, whom).show("rent")
        officer.submit()
        officer.open(f"/documents/{note.make_id(name)}")
        assert whom in officer.page.xpath("//@data-passages")[0].lower()
