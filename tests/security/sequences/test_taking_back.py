"""What is left out for a relative, and his other copies that have it. Model-written texts."""

import io
import struct
from dataclasses import replace
from hashlib import blake2b

import docx
import pytest

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.passages.selection_records import LeftOutSentences
from services.redaction.domain.records import CaseRegister, Edition, EditionState, Review
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.rules.passages.left_out import load_left_out
from shared.contracts.marks import LIKE_WITHHELD
from shared.domain.copies.audience import Audience
from shared.domain.copies.closing_reasons import TOLD_TO_READERS
from tests.builders.files import pdf_text
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Checking, Choosing, PaperCheck, give

__all__ = ["case", "exchange"]

MEETING = "Owen Doyle came to the meeting on time."
HERS = "Carys Pugh had a termination in the spring and told nobody."
RENT = "The rent is paid up to date by the depot."
SCHOOL = "The school has a new head teacher this term."
CLINIC = "The clinic has moved to the old library."
NOTE = f"{MEETING}\n\n{HERS}\n\n{RENT}"


def _send_on(case, name, content, **how):
    case.upload(name, content, **how)
    case.submit(name)


def _give(case, name, *paragraphs, whom="father"):
    _send_on(case, name, "\n\n".join(paragraphs))
    give(case, name, *paragraphs, whom=whom)


def _leave_out(case, name, words, **fields):
    officer = Choosing(case, name).go_to(words).press("leave-out", **fields)
    assert officer.status == 303, officer.text
    return officer


def _set_request(case, *, is_open):
    case.announce("requester.changed", request="request-1", audience="FAMILY:Father", open=is_open)
    case.settle()


def _list_closing_reasons(case):
    with case.exchange.units() as uow:
        closed = uow.find(Edition, case=case.id, state=EditionState.WITHDRAWN)
    return {edition.reason for edition in closed}


def _give_reason(case, name):
    """On the page of questions, the second reader says why he may read the repeat."""
    [question] = case.list_questions(name, "father")
    address = f"/documents/{case.make_id(name)}/release?audience=FAMILY:Father"
    fields = {f"reason-{question['id']}": "known-to-recipient"}
    answer = case.exchange.send_form(case.make_id("approver"), address, address, **fields)
    assert answer.status_code == 303, answer.text
    case.settle()


def test_taking_back_closes_his_other_copies_of_those_words_without_an_email(case):
    """A copy without the words stays open, and so do other people's."""
    _give(case, "note", MEETING, HERS)
    _give(case, "letter", SCHOOL, HERS)
    _give(case, "other", CLINIC)
    give(case, "letter", HERS, whom="mother")
    case.approve("letter", "reviewer")
    _send_on(case, "paper-report", HERS.replace("Carys Pugh", "Mother"))
    case.approve("paper-report", "father")

    officer = _leave_out(case, "note", "termination")

    assert case.read("letter") == ""
    assert case.read("paper-report") == ""
    assert _list_closing_reasons(case).isdisjoint(TOLD_TO_READERS)
    assert "H-02" in officer.text
    assert "library" in case.read("other")
    assert "termination" in case.read("letter", "mother")
    assert "termination" in case.read("letter", "reviewer")


def test_one_answer_covers_the_sentence_in_all_his_copies_until_it_is_taken_back_again(case):
    """The third record has it inside a longer sentence."""
    _give(case, "note", MEETING, HERS)
    _give(case, "letter", SCHOOL, HERS)
    _give(case, "third", CLINIC, f"We heard that {HERS}")
    _leave_out(case, "note", "termination")

    reader = Checking(case, "letter")
    assert "Taken back from Father in H-01" in reader.text
    reader.confirm_all()
    assert case.read("letter") == ""
    _give_reason(case, "letter")

    assert case.list_questions("third", "father") == []
    for name in ("letter", "third"):
        assert Checking(case, name).confirm_all() == 1
        assert "termination" in case.read(name)

    give(case, "note", "termination")
    assert "termination" in case.read("third")
    _leave_out(case, "note", "termination")
    assert case.read("third") == ""
    assert case.list_questions("third", "father")


@pytest.mark.parametrize("approval", ["pages", "api", "before-a-correction"])
def test_a_passage_is_taken_back_although_its_own_copy_has_closed_already(case, approval):
    """The first passage that she leaves out closes that copy."""
    _send_on(case, "note", NOTE)
    if approval == "api":
        case.approve("note", "father")
    else:
        give(case, "note", MEETING, HERS, RENT)
    _give(case, "letter", SCHOOL, HERS)
    name = "note"
    if approval == "before-a-correction":
        name = "corrected"
        _send_on(case, name, f"{NOTE}\n\n{CLINIC}", replaces="note")

    _leave_out(case, name, "rent")
    assert "termination" in case.read("letter")
    _leave_out(case, name, "termination")
    assert case.read("letter") == ""


def test_a_second_reader_who_takes_back_the_only_passage_can_finish(case):
    """The record then waits for nobody, and an officer can still choose from it again."""
    _send_on(case, "note", NOTE)
    give(case, "note", HERS)
    case.approve("note", "reviewer")
    reader = Checking(case, "note").leave_out("termination")

    assert "Share none of this record with Father" in reader.text
    assert reader.press("confirm").status == 303

    board = case.exchange.visit("redaction", case.make_id("approver"), f"/cases/{case.id}/board")
    assert "Shared with 1 of" in board.text
    assert "Needs approval again" not in board.text
    assert case.read("note") == ""
    give(case, "note", RENT)
    assert "depot" in case.read("note")
    assert "termination" not in case.read("note")


def test_a_printed_page_gives_the_reason_first_and_marks_the_sentence(case):
    """Only the line that repeats what was taken back is marked."""
    _give(case, "note", MEETING, HERS)
    _send_on(case, "letter", pdf_text([[SCHOOL, HERS]]), kind="pdf")
    give(case, "letter", "termination")
    _leave_out(case, "note", "termination")

    page = Checking(case, "letter").page

    [reason] = page.xpath("//*[@class='checking-pictures']/preceding::*[@class='checking-remark']")
    assert "Taken back from Father in H-01" in reason.text_content()
    assert len(page.xpath("//*[@class='record-asked-box']")) == 1


def test_the_second_reader_is_brought_to_a_quotation_in_the_same_record(case):
    """She had confirmed its page before. Leaving it out there too needs no reason."""
    word = docx.Document()
    word.add_paragraph(MEETING)
    word.add_paragraph(HERS)
    word.add_page_break()
    word.add_paragraph(f"As was noted above, {HERS}")
    word.save(out := io.BytesIO())
    _send_on(case, "record", out.getvalue(), kind="docx")
    give(case, "record", "on time", "termination", "noted above")

    _leave_out(case, "record", "termination").submit()

    reader = Checking(case, "record")
    assert "noted above" in reader.copy
    assert "Taken back from Father" in reader.text
    reader.leave_out("noted above").confirm_all()
    assert "on time" in case.read("record")
    assert "termination" not in case.read("record")


@pytest.mark.parametrize("words", [HERS, "She is pregnant."])
def test_his_earlier_copy_closes_while_his_request_is_open(case, words):
    """Also for a short passage."""
    _send_on(case, "note", f"{MEETING}\n\n{words}\n\n{RENT}")
    give(case, "note", MEETING, words)
    _set_request(case, is_open=True)

    _leave_out(case, "note", "rent", reason="third-party")
    assert "on time" in case.read("note")
    _leave_out(case, "note", words, reason="third-party")

    assert case.read("note") == ""
    assert _list_closing_reasons(case).isdisjoint(TOLD_TO_READERS)


def test_leaving_out_for_the_first_time_closes_no_record_and_says_where_he_reads_it(case):
    """A record in which it is not chosen for him is not named."""
    _give(case, "letter", SCHOOL, HERS)
    _send_on(case, "third", f"{CLINIC}\n\n{HERS}")
    give(case, "third", CLINIC)
    _send_on(case, "note", NOTE)

    officer = Choosing(case, "note").show("on time").go_to("termination").press("leave-out")
    for said in (officer.text, officer.go_to("termination").text):
        # A stop may name H-02, since the same words were left out there.
        readable_in = said.partition("Father can already read")[2].partition("The same words")[0]
        assert "H-01" in readable_in
        assert "H-02" not in readable_in
    assert "can already read" not in officer.go_to("rent").press("leave-out").text
    officer.submit()
    Checking(case, "note").confirm_all()

    assert "termination" in case.read("letter")
    assert _list_closing_reasons(case) == set()


@pytest.mark.parametrize(
    ("recorded", "written"),
    [
        (HERS, "Mother had a termination in the spring and told nobody."),
        (HERS, "[Mother] had a termination in the spring and told nobody."),
        (HERS, "Carys had a termination in the spring and told nobody."),
        ("Kit Pugh wets the bed at Carys Pugh's flat.", "Alfie wets the bed at Mother's flat."),
        ("Mrs Edith Crabtree drinks in the mornings.", "Person 1 drinks in the mornings."),
    ],
)
def test_a_label_stands_for_its_name_in_a_paper(case, recorded, written):
    """For him and for the public. The report's own name for a child counts too."""
    case.register(label="Child B", role="sibling", names=["Kit Pugh"], report_name="Alfie")
    _send_on(case, "note", f"{MEETING}\n\n{recorded}")
    give(case, "note", "on time")
    _send_on(case, "paper-report", f"The review found this. {written}")

    for whom in ("father", "public"):
        sources = [question["source"] for question in case.list_questions("paper-report", whom)]
        assert sum(source.startswith("Left out for Father in H-01") for source in sources) == 1
    assert not any(question["source"] for question in case.list_questions("paper-report", "mother"))


def test_a_label_that_is_given_later_stands_for_its_name_too(case):
    """The reviewer may have written with either."""
    _send_on(case, "note", f"{MEETING}\n\nMrs Edith Crabtree drinks in the mornings.")
    give(case, "note", "on time")

    case.register(label="Grandmother", role="relative", names=["Edith Crabtree"])
    case.settle()

    for label in ("Grandmother", "Person 1"):
        marks = case.check_text(f"{label} drinks in the mornings.")
        assert LIKE_WITHHELD in [mark.category for mark in marks]


def test_the_hashes_of_release_0_6_0_find_their_repeats_and_gain_labels(case):
    """Its entry is made here as that release made it."""
    _send_on(case, "note", NOTE)
    give(case, "note", "on time")
    with case.exchange.units() as uow:
        salt = open_salt(case.id, uow, case.exchange.vault)
        words = HERS.lower().rstrip(".").split()
        opening, whole = (
            blake2b(" ".join(some).encode(), key=salt, digest_size=8, person=b"left-out").digest()
            for some in (words[:4], words)
        )
        [stored] = uow.find(LeftOutSentences, case=case.id)
        entry = struct.pack("!8sI8s", opening, len(words), whole)
        uow.save(replace(stored, hashes=entry, labels_stamp=None))
        uow.commit()
    with case.exchange.units() as uow:
        index = load_left_out(case.id, Audience.parse("FAMILY:Father"), uow, case.exchange.vault)
    assert list(index.find_repeats(HERS))

    _send_on(case, "paper-report", HERS.replace("Carys Pugh", "Mother"))
    sources = [question["source"] for question in case.list_questions("paper-report", "father")]
    assert any(source.startswith("Left out for Father") for source in sources)


def test_undo_of_a_slip_leaves_nothing_to_answer(case):
    """The copies that it closed still need their second reader."""
    _give(case, "note", MEETING, HERS)
    _give(case, "letter", SCHOOL, HERS)

    _leave_out(case, "note", "termination").press("undo")

    assert case.list_questions("letter", "father") == []
    assert Checking(case, "letter").confirm_all() == 1
    assert "termination" in case.read("letter")


def test_another_persons_label_is_no_repeat(case):
    """Typed text is held to the labelled sentence too."""
    _send_on(case, "note", NOTE)
    give(case, "note", "on time")

    [mark] = case.check_text(HERS.replace("Carys Pugh", "Mother"))
    assert mark.category == LIKE_WITHHELD
    assert case.check_text(HERS.replace("Carys Pugh", "Aunt")) == []


def test_a_repeat_is_a_line_for_the_public_and_leaves_a_published_report_up(case):
    """Intake hears of the question, and tells the manager."""
    _send_on(case, "paper-report", f"The review found this. {RENT}")
    case.approve("paper-report", "public")
    _send_on(case, "note", NOTE)

    give(case, "note", "on time")

    questioned = case.exchange.said["edition.questioned"]
    assert (questioned.case, questioned.body["audience"]) == (case.id, "PUBLIC")
    assert questioned.body["open"]
    assert _list_closing_reasons(case) == set()
    page = PaperCheck(case, "paper-report", "approver").press("show", audience=["PUBLIC"])
    assert "Left out for Father in H-02" in page.text


@pytest.mark.parametrize("is_answered", [True, False])
def test_a_repeat_only_pauses_a_subject_access_answer_that_was_given(case, is_answered):
    """While the request is open, the copy closes and can be made again."""
    _set_request(case, is_open=True)
    _give(case, "note", MEETING, HERS)
    _give(case, "letter", SCHOOL, HERS)
    _give(case, "third", CLINIC, HERS)
    _set_request(case, is_open=not is_answered)

    _leave_out(case, "note", "termination", reason="third-party")

    assert "termination" not in case.read("letter")
    if is_answered:
        questioned = case.exchange.said["edition.questioned"]
        assert (questioned.case, questioned.body["audience"]) == (case.id, "FAMILY:Father")
        assert questioned.body["open"]
        _give_reason(case, "letter")
        assert "termination" in case.read("letter")
        rows = case.ask("officer", "GET", f"/cases/{case.id}/board")["documents"]
        assert "question" not in {row["stage"] for row in rows}
        assert "termination" in case.read("third")


PLAN = "she plans to leave him in the summer holidays and take the children to her sister in Wales"


@pytest.mark.parametrize(
    ("taken_back", "repeated"),
    [
        ("Mum is pregnant.", "The school heard that mum is pregnant again."),
        ("Carys Pugh is pregnant.", "Carys is pregnant."),
        (f"At clinic it emerged that {PLAN} for good.", f"A teacher heard {PLAN}, if she can."),
        (HERS, "We know that Mum had a termination in the spring and told nobody at all."),
    ],
)
def test_taking_back_finds_a_short_passage_and_shared_wording(case, taken_back, repeated):
    """A record that only shares a phrase stays open."""
    _give(case, "note", MEETING, taken_back)
    _give(case, "letter", SCHOOL, repeated)
    _give(case, "other", "The clinic is shut in the summer holidays and in the spring.")

    _leave_out(case, "note", taken_back)

    assert case.read("letter") == ""
    assert "shut" in case.read("other")
    reader = Checking(case, "letter")
    assert "Taken back from Father in H-01" in reader.text
    reader.leave_out(repeated).confirm_all()
    assert "head teacher" in case.read("letter")


def test_an_answer_about_shared_wording_does_not_cover_other_words(case):
    """One may be harmless where the other is not. The same words take one answer."""
    _give(case, "note", MEETING, f"At clinic it emerged that {PLAN} for good.")
    harmless = "Staff are to take the children to her sister in Wales for good behaviour."
    _give(case, "letter", SCHOOL, harmless)
    _give(case, "twin", RENT, harmless)
    _give(case, "third", CLINIC, f"A teacher heard {PLAN}, if she can.")
    _leave_out(case, "note", "emerged")

    _give_reason(case, "letter")

    assert case.list_questions("twin", "father") == []
    assert len(case.list_questions("third", "father")) == 1


def test_a_passage_of_two_words_is_only_pointed_out(case):
    """The officer is told where he reads it, and is stopped at it in the next record."""
    _give(case, "note", MEETING, "Pregnant again.")
    _give(case, "letter", SCHOOL, "She may be pregnant again.")

    officer = _leave_out(case, "note", "Pregnant")

    assert "H-02" in officer.text.partition("can already read")[2]
    assert "pregnant" in case.read("letter")
    assert case.check_text("Is she pregnant again?") == []
    _send_on(case, "third", "Her sister is pregnant again.")
    assert "The same words" in Choosing(case, "third").text


def test_a_short_passage_that_is_left_out_is_known_again(case):
    """A line that is only a date or a name says nothing where it stands again."""
    _send_on(case, "note", f"{MEETING}\n\nMum is pregnant.\n\n12 March 2024\n\nMrs Carys Pugh")
    give(case, "note", "on time")
    _send_on(case, "paper-report", "Mum is pregnant, Mrs Carys Pugh said on 12 March 2024.")

    sources = [question["source"] for question in case.list_questions("paper-report", "father")]
    assert sum(source.startswith("Left out for Father") for source in sources) == 1


def test_what_release_0_7_0_took_back_is_sought_by_its_wording_too(case):
    """That release kept only the hashes of whole sentences."""
    _give(case, "note", MEETING, f"At clinic it emerged that {PLAN} for good.")
    _leave_out(case, "note", "emerged")
    with case.exchange.units() as uow:
        [stored] = uow.find(LeftOutSentences, case=case.id)
        review = uow.get(Review, stored.document)
        labels_version = uow.get(CaseRegister, case.id).labels_version
        stamp = derive_id(labels_version, review.register_version, str(review.submitted_at))
        uow.save(replace(stored, taken_back_passages=None, labels_stamp=stamp))
        uow.commit()

    _send_on(case, "paper-report", f"A teacher heard {PLAN}, if she can.")

    sources = [question["source"] for question in case.list_questions("paper-report", "father")]
    assert any(source.startswith("Taken back from Father") for source in sources)
