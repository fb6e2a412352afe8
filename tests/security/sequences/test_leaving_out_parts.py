"""A second reader leaves out a sentence or a cell of what an officer chose. Model-written texts."""

import pytest

from tests.builders import files
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Checking, Choosing, give

__all__ = ["case", "exchange"]

VISIT = "The visit was put off until the spring."
ILLNESS = "A colleague was in hospital with pneumonia."
RENT = "The rent is paid up to date."
PLAN = "The core group will meet every four weeks."
NOTE = f"{VISIT} {ILLNESS} {RENT}\n\n{PLAN}"
SHOWN_AGAIN = "and an officer has shown it again"


@pytest.fixture
def note(case):
    """The case, with a record that waits for an officer to choose from it."""
    case.upload("note", NOTE)
    case.submit("note")
    return case


def _choose_all(case, name="note"):
    Choosing(case, name).show("pneumonia", "core group").submit()
    return Checking(case, name)


def test_a_sentence_is_left_out_and_the_rest_of_its_passage_stays(note):
    """She is not told that an officer has shown the passage again."""
    reader = _choose_all(note).leave_out_part("pneumonia")

    assert "pneumonia" not in reader.copy
    assert SHOWN_AGAIN not in reader.text
    assert reader.confirm_all() == 1
    assert f"{VISIT} [Withheld] {RENT} {PLAN}" in note.read("note")


@pytest.mark.parametrize("kind", ["csv", "pdf"])
def test_a_cell_is_left_out_and_the_rest_of_its_row_stays(case, kind):
    """The table is typeset again in one copy, and painted over in the other."""
    rows = [["Contact", "Event", "Comment"], ["Clinic", "Weighed and well", "Nurse has shingles"]]
    if kind == "pdf":
        content = files.pdf_ruled_table(rows, [60, 160, 340, 520])
    else:
        content = "\n".join(",".join(row) for row in rows)
    case.upload("log", content, kind=kind)
    case.submit("log")
    Choosing(case, "log").show("shingles").submit()

    Checking(case, "log").leave_out_part("shingles").confirm_all()

    assert "Weighed and well" in case.read("log")
    assert "shingles" not in case.read("log")


def test_what_the_officer_left_out_is_neither_offered_nor_brought_back(note):
    """It stays out when the second reader leaves out another part, and when she undoes that."""
    Choosing(note, "note").show("core group").go_to("pneumonia").show_part("The ").submit()
    reader = Checking(note, "note").go_to("spring")
    assert list(reader.list_parts().values()) == [VISIT, RENT]
    assert reader.press("leave-out-parts:0-0", part=str(NOTE.index(ILLNESS))).status == 422

    assert "spring" not in reader.leave_out_part("spring").copy
    assert "pneumonia" not in reader.copy
    assert VISIT in reader.press("undo").copy
    assert SHOWN_AGAIN not in reader.text
    reader.confirm_all()
    assert f"{VISIT} [Withheld] {RENT}" in note.read("note")


def test_ticking_every_part_leaves_out_the_passage_and_ticking_none_is_refused(note):
    """Nothing of the passage is left between its parts."""
    reader = _choose_all(note).go_to("spring")
    assert "Tick the parts" in reader.press("leave-out-parts:0-0").text

    reader.press("leave-out-parts:0-0", part=list(reader.list_parts())).confirm_all()
    assert f"[Withheld] {PLAN}" in note.read("note")
    assert note.read("note").count("[Withheld] [Withheld]") == 0


def test_a_page_is_not_confirmed_while_a_part_is_ticked(note):
    """She meant that part to go, and the copy would have it."""
    reader = _choose_all(note).go_to("spring")

    assert reader.press("confirm", part=str(NOTE.index(ILLNESS))).status == 422
    assert note.read("note") == ""


def test_a_part_that_was_approved_is_taken_back_from_every_copy_of_his(note):
    """A copy that has only the passage's other sentences stays open."""
    for name, text in {"repeat": ILLNESS, "other": RENT}.items():
        note.upload(name, text)
        note.submit(name)
        give(note, name, text)
    give(note, "note", "pneumonia")
    Choosing(note, "note").show("core group").submit()

    Checking(note, "note").leave_out_part("pneumonia")

    assert note.read("note") == ""
    assert note.read("repeat") == ""
    assert RENT in note.read("other")


def test_the_same_words_in_a_paper_become_a_question(note):
    """The sentences that he still gets do not."""
    _choose_all(note).leave_out_part("pneumonia").confirm_all()
    for name, text in {"paper-illness": ILLNESS, "paper-rent": RENT}.items():
        note.upload(name, text)
        note.submit(name)

    [question] = note.list_questions("paper-illness", "father")
    assert question["source"].startswith("Left out for Father")
    assert note.list_questions("paper-rent", "father") == []


def test_a_requesters_part_needs_a_reason_and_the_officers_reason_stays(note):
    """Each part keeps the reason for which it was left out."""
    note.announce("requester.changed", request="request-1", audience="FAMILY:Father", open=True)
    note.settle()
    officer = Choosing(note, "note").show("core group").go_to("pneumonia")
    officer.show_part("The ", reason="third-party").submit()

    reader = Checking(note, "note")
    assert reader.leave_out_part("rent").status == 422
    reader.leave_out_part("rent", reason="privilege")

    assert "rent" not in reader.copy
    assert "Partly left out: third-party information, legal" in reader.text


def _confirm_first_of_two_files(case):
    both = {"a.txt": f"{VISIT} {ILLNESS} {RENT}".encode(), "b.txt": PLAN.encode()}
    case.upload("bundle", files.zip_of(both), kind="zip")
    case.submit("bundle")
    reader = _choose_all(case, "bundle").press("confirm")
    assert reader.step("PageUp")
    return reader


def test_leaving_out_a_part_of_a_confirmed_page_costs_no_new_look(case):
    """She goes on at the page that she has not confirmed."""
    _confirm_first_of_two_files(case).leave_out_part("pneumonia")

    reader = Checking(case, "bundle")
    assert PLAN in reader.copy
    assert reader.confirm_all() == 1


def test_she_is_brought_back_and_told_each_time_an_officer_shows_her_part_again(case):
    """She had confirmed those words before she left them out."""
    reader = _confirm_first_of_two_files(case)
    for _ in range(2):
        reader.leave_out_part("pneumonia")
        Choosing(case, "bundle").go_to("pneumonia").press("show-hinted").submit()

        reader = Checking(case, "bundle")
        assert f"You left a part of this passage out, {SHOWN_AGAIN}" in reader.text
        assert reader.press("confirm").step("PageUp")
        assert SHOWN_AGAIN not in reader.text


def test_the_button_of_an_earlier_release_still_leaves_out_a_passage(note):
    """Its form named the page and the passage, and had no current passage."""
    reader = _choose_all(note).press("leave-out:0-0", passage="")

    assert reader.status == 303
    assert VISIT not in reader.copy


def test_she_sees_the_officers_highlights_and_stops_and_no_guess(case):
    """The first person and the other parent were each a warning once."""
    case.upload("note", f"I saw Carys Pugh at the clinic.\n\n{VISIT} {ILLNESS}")
    case.submit("note")
    officer = Choosing(case, "note").show("clinic").go_to("spring")
    officer.press("secret:police", part=officer.page.xpath("//input[@name='part']/@value")[1])
    officer.show("spring").submit()

    page = Checking(case, "note").page
    sheets = page.get_element_by_id("sheets")  # The key above them has a sample of each look.
    [name], [secret] = sheets.find_class("record-name"), sheets.find_class("record-secret")
    assert "Carys Pugh" in name.text_content()
    assert ILLNESS in secret.text_content()
    first, second = (said.text_content().strip() for said in page.find_class("record-warnings"))
    assert first == ""
    assert "Part of it is a secret" in second
