"""The partnership's own papers are checked against the case, and only people reword them.

The texts are model-written.
"""

import io

import docx
import pytest

from services.redaction.engine.copies import pipeline
from tests.security.sequences import exchange as services
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import PaperCheck

__all__ = ["case", "exchange"]

NAME = "paper-report"
AS_WRITTEN = (
    "Poppy was 20 months old in October 2024, and her half-sister was 7 years old.",
    "Every child aged under 5 years with a bruise must see a paediatrician by March 2029.",
    "Working Together was revised in 2023, and 36% of referrals were repeats.",
)
SLIPS = (
    "On 12 September 2024 the health visitor saw a bruise.",
    "Her teacher at Brindlewick Primary School heard that he shook Tilly.",
    "She was injured on 28 October 2024.",
    "A neighbour, Edith Crabtree, rang from 14 Alder Close.",
    "The audit must be finished by 30 June 2029.",
)


def _change_register(case, **facts):
    path = f"/cases/{case.id}/register"
    known = case.ask("officer", "GET", path)
    register = known["register"]
    if "incident" in facts:
        register["incident"] = facts.pop("incident")
    register["entries"][0] |= facts
    case.ask("officer", "PUT", path, json={"base_version": known["version"], "register": register})
    case.settle()


@pytest.fixture
def known(case):
    """The case, whose report calls Tilly "Poppy"."""
    _change_register(case, incident="2024-10-28", report_name="Poppy", dob="2023-02-11")
    return case


def _read_copy(case, whom, name=NAME):
    return case.read_copy(name, whom)


def _publish(case, text, answers, name=NAME, whom=("public",)):
    case.upload(name, text)
    officer = PaperCheck(case, name).answer(answers, do="offers")
    assert officer.press("submit").status == 303, officer.text
    PaperCheck(case, name, "approver").approve(*whom)


def test_months_years_ages_and_the_reports_own_names_are_no_lines_and_stay(known):
    """Also for a program that takes out all that is left."""
    known.upload(NAME, "\n\n".join(AS_WRITTEN))
    assert PaperCheck(known, NAME).lines == {}
    known.share(NAME, "public")

    assert " ".join(AS_WRITTEN) in _read_copy(known, "public")


def test_each_slip_is_one_line_under_its_heading_and_nothing_starts_as_changed(known):
    """A decision in the case's table does not answer for the officer."""
    known.upload("note", "Harold Pickering, a lodger, left. Edith Crabtree is a neighbour.")
    known.upload(NAME, "\n\n".join([*SLIPS, "Harold Pickering met Tilly Doyle."]))
    known.send_row("officer", "take-out", "Pickering")

    assert PaperCheck(known, NAME).lines == {
        "Tilly": "Must change",
        "28 October 2024": "Must change",
        "Harold Pickering": "Must change",
        "Edith Crabtree": "Found in the records",
        "Brindlewick Primary School": "Other names",
        "14 Alder Close": "Other names",
        "12 September 2024": "Exact dates",
        "30 June 2029": "Exact dates",
    }
    marks = known.ask_about(NAME, "officer", "GET")["proposals"]
    assert "accepted" not in {mark["state"] for mark in marks}


def test_each_recipient_reads_her_own_offer_and_the_verifier_agrees(known, monkeypatch):
    """Typed words and passes hold for all of them."""
    monkeypatch.setattr(services, "FakeProof", lambda: pipeline.prove)
    answers = {"Brindlewick Primary School": "her school", "30 June 2029": "pass"}
    _publish(known, "\n\n".join([*AS_WRITTEN, *SLIPS]), answers, whom=("public", "panel"))

    public, panel = (_read_copy(known, whom) for whom in ("public", "panel"))
    assert "On a day in September 2024 the health visitor saw a bruise." in public
    assert "Her teacher at her school heard that he shook Poppy." in public
    assert "She was injured on a day in October 2024." in public
    assert "rang from an address. The audit must be finished by 30 June 2029." in public
    assert "On [Day 0 - 46] the health visitor" in panel
    assert "at her school" in panel
    assert "Crabtree" not in public + panel
    assert "[Year" not in public


@pytest.mark.parametrize(
    ("written", "read"),
    [
        ("It began before 12 June 2024.", "It began before a day in June 2024."),
        (
            "It has been an offence since 7 June 2022.",
            "It has been an offence since a day in June 2022.",
        ),
        (
            "He was ill from 2 to 4 October 2024.",
            "He was ill from a day in October 2024 to a later day that month.",
        ),
        ("3.3 On Monday 28 October she fell.", "3.3 On a day in October she fell."),
        ("She did not visit on 12 August 2024.", "She did not visit on a day in August 2024."),
        (
            "No checks were made between 3 and 10 August 2024.",
            "No checks were made between two dates in August 2024.",
        ),
        ("She was born on 11 February 2023.", "She was born in 2023."),
        ("She was born in February 2023.", "She was born in 2023."),
        ("It was on Christmas Day 2023.", "It was on [date]."),
    ],
)
def test_an_offer_says_nothing_that_its_sentence_does_not(known, written, read):
    """Through the API, accepting takes the offer."""
    known.upload(NAME, written)
    known.share(NAME, "public")

    assert read in _read_copy(known, "public")


def test_a_coming_day_is_never_in_the_one_action(known):
    """Nor is one without a year, which may be coming."""
    known.upload(NAME, "She moves on 13 March 2029. Reply by 30 June. He came on 2 May 2024.")
    officer = PaperCheck(known, NAME).press("offers")
    assert "still need an answer: 2" in officer.text
    assert officer.press("submit").status == 422

    officer.answer({"13 March 2029": "offer", "30 June": "pass"}, do="submit")
    PaperCheck(known, NAME, "approver").approve("public")
    copy = _read_copy(known, "public")
    assert "on a day in March 2029. Reply by 30 June. He came on a day in May 2024." in copy


def test_a_program_that_redacts_the_rest_must_answer_a_coming_day_too(known):
    """A deadline keeps its day, and no guess shows the day of a move."""
    known.upload(NAME, "She moves on 13 March 2029. Reply by 30 June. He came on 2 May 2024.")

    known.ask_about(NAME, "officer", "POST", "/decisions/rest")

    marks = known.ask_about(NAME, "officer", "GET")["proposals"]
    dates = sorted((mark["start"], mark["state"]) for mark in marks if mark["category"] == "date")
    assert [state for _, state in dates] == ["open", "open", "accepted"]


def test_the_workbench_counts_no_coming_day_among_its_clear_matches(known):
    """Its buttons that redact many marks leave every doubt undecided."""
    known.upload(NAME, "She moves on 13 March 2029. Reply by 30 June. He came on 2 May 2024.")

    marks = known.ask_about(NAME, "officer", "GET", "/workbench")["marks"]

    assert [mark["doubt"] for mark in marks if mark["category"] == "date"] == [True, True, False]


def test_the_day_of_a_death_cannot_be_passed_by_any_route(known):
    """And a pass from before the register had the day closes the copy."""
    _publish(known, "She died on 3 November 2024.", {"3 November 2024": "pass"})
    assert "3 November" in _read_copy(known, "public")
    _change_register(known, died="2024-11-03")
    assert _read_copy(known, "public") == ""

    reader = PaperCheck(known, NAME, "approver").press("show", audience="PUBLIC")
    assert reader.press("approve").status == 422
    [question] = (q for q in known.list_questions(NAME, "public") if q["kind"] == "must-change")
    answer = {
        "audiences": ["PUBLIC"],
        "answers": [{"risk": question["id"], "reason": "already-public"}],
    }
    path = f"/documents/{known.make_id(NAME)}/risks"
    refused = known.exchange.ask("redaction", known.make_id("approver"), "POST", path, json=answer)
    assert refused.status_code == 422

    reader.press("send-back", note="Reword the day.")
    officer = PaperCheck(known, NAME)
    assert officer.answer({"3 November 2024": "pass"}).status == 422
    assert known.decide(NAME, "3 November 2024", "rejected")["error"]["code"] == "must-change"


@pytest.mark.parametrize(
    "typed",
    ["Tilly's school", "the school of Edith Crabtree", "school on 28 October", "[school]", ""],
)
def test_what_she_types_is_checked_like_the_rest(known, typed):
    """Nothing of the form is saved then."""
    known.upload("note", "Edith Crabtree is a neighbour.")
    known.upload(NAME, SLIPS[1])
    officer = PaperCheck(known, NAME).answer({"Brindlewick Primary School": typed}, do="offers")

    assert officer.status == 422
    assert "2 still need an answer" in PaperCheck(known, NAME).text


def test_a_typed_wording_that_the_register_comes_to_hold_closes_the_copy(known):
    """The next copy has the offer in its place."""
    _publish(known, SLIPS[3], {"Edith Crabtree": "Mrs Zebedee"})
    assert "A neighbour, Mrs Zebedee, rang" in _read_copy(known, "public")

    known.register(label="Lodger", role="other", names=["Ann Zebedee"])
    known.settle()
    assert _read_copy(known, "public") == ""
    known.approve(NAME, "public")
    assert "A neighbour, Person" in _read_copy(known, "public")


def test_a_new_draft_keeps_the_answers_of_its_unchanged_sentences_and_no_others(known):
    """A paragraph's new number changes nothing."""
    passed, typed = "Eileen Munro warned of it.", "She went to Brindlewick Primary School."
    answers = {"Eileen Munro": "pass", "Brindlewick Primary School": "a local school"}
    _publish(known, f"1.1 {passed}\n\n1.2 {typed}", answers)

    text = f"1.1 Eileen Munro lives next door.\n\n1.2 {passed}\n\n1.3 {typed}"
    known.upload("paper-second", text, replaces=NAME)
    officer = PaperCheck(known, "paper-second")
    assert "This document has 2 warnings, and 1 still needs an answer" in officer.text
    officer.press("offers").press("submit")
    PaperCheck(known, "paper-second", "approver").approve("public")

    copy = _read_copy(known, "public", "paper-second")
    assert "Munro lives" not in copy
    assert passed in copy
    assert "She went to a local school." in copy


def test_the_second_reader_agrees_once_and_only_for_those_whose_page_she_read(known):
    """The public's rare facts are one tick."""
    known.upload(NAME, "Eileen Munro wrote that Poppy was the youngest of four children.")
    PaperCheck(known, NAME).answer({"Eileen Munro": "pass"}, do="submit")
    reader = PaperCheck(known, NAME, "approver").press("show", audience="PANEL")
    assert reader.press("approve", audience=["PANEL", "PUBLIC"]).status == 422
    assert "youngest of four" in reader.text.partition("Unusual facts")[2]
    assert reader.press("approve").status == 422
    assert _read_copy(known, "panel") == ""

    reader.approve("panel", "public", "father")
    assert all("Eileen Munro" in _read_copy(known, whom) for whom in ("panel", "public", "father"))


def test_a_withheld_sentence_is_removed_and_cannot_be_reworded(known):
    """Its names are no lines."""
    secret = (
        "Edith Crabtree told the nurse that she hears him shouting through the wall each night."
    )
    known.upload("note", secret)
    known.withhold("note", secret)
    known.submit("note")
    known.upload(NAME, f"{AS_WRITTEN[0]}\n\n{secret}")
    officer = PaperCheck(known, NAME)
    assert (officer.lines, "Withheld (1)" in officer.text) == ({}, True)
    officer.press("submit")

    reader = PaperCheck(known, NAME, "approver").press("show", audience="PUBLIC")
    confirmations = reader.page.xpath("//input[@value='stays-withheld']")
    reader.approve("public", **{box.name: box.get("value") for box in confirmations})
    assert "[Withheld]" in (copy := _read_copy(known, "public"))
    assert "shouting" not in copy


def test_a_name_in_a_running_header_or_in_her_own_letter_is_no_line(known):
    """Answering would change no copy."""
    word = docx.Document()
    word.sections[0].header.paragraphs[0].text = "Draft about Tilly Doyle"
    word.add_paragraph("Dear Owen Doyle, we are sorry.")
    word.save(out := io.BytesIO())
    known.upload(NAME, out.getvalue(), kind="docx")
    assert list(PaperCheck(known, NAME).lines) == ["Owen Doyle"]

    key = known.make_id("paper-letter")
    known.announce("document.written", document=key, people=["uploader"], audience="FAMILY:Father")
    known.upload("paper-letter", "Dear Owen Doyle, we are sorry.")
    assert PaperCheck(known, "paper-letter").lines == {}


def test_a_report_name_that_turns_out_to_be_somebodys_is_a_line_and_no_offer(known):
    """A record that came later names a cousin Poppy."""
    known.upload("note", "Her cousin, Poppy Larkin, stayed. Poppy is nine.")
    known.upload(NAME, "Poppy was loved. He shook Tilly.")
    officer = PaperCheck(known, NAME)

    assert officer.lines == {"Tilly": "Must change", "Poppy": "Found in the records"}
    assert "Use the suggestion: Child A" in " ".join(
        officer.find_line("Tilly").text_content().split()
    )


@pytest.mark.parametrize(("age", "is_asked"), [("19 months old", False), ("11 days old", True)])
def test_an_age_is_asked_about_only_if_it_gives_a_birth_away(known, age, is_asked):
    """The Panel reads the day beside it, counted from the incident."""
    known.upload(NAME, f"She was seen on 22 February 2023. The nurse noted that she was {age}.")
    known.submit(NAME)

    assert bool(known.list_questions(NAME, "panel")) == is_asked


def test_a_month_before_a_number_is_a_day(known):
    """It might be a year, so its offer has neither."""
    known.upload(NAME, "She moves on February 15. She fell on October 28.")
    officer = PaperCheck(known, NAME)
    assert officer.lines == {"October 28": "Must change", "February 15": "Exact dates"}
    assert "still need an answer: 1" in officer.press("offers").text
    known.share(NAME, "public")

    copy = _read_copy(known, "public")
    assert "She moves on a day in February. She fell on a day in October." in copy


@pytest.mark.parametrize(
    ("written", "read"),
    [
        ("She moves next Friday, 8 January 2027.", "She moves on a day in January 2027."),
        ("The 12 September 2024 visit was late.", "The September 2024 visit was late."),
        ("In May Mother said no. Mother agreed.", "In May Mother said no. Mother agreed."),
    ],
)
def test_an_offer_takes_no_more_than_the_day(known, written, read):
    """And words for a relative are nobody's name."""
    known.upload(NAME, written)
    known.share(NAME, "public")

    assert read in _read_copy(known, "public")


def test_a_day_that_must_change_cannot_be_typed_back_in_part(known):
    """The month stands in the next sentence."""
    known.upload(NAME, SLIPS[2])

    assert PaperCheck(known, NAME).answer({"28 October 2024": "on the 28th"}).status == 422


def test_a_day_that_was_passed_in_an_earlier_draft_is_not_reworded_unseen_in_a_new_sentence(known):
    """A copy that has a day both as written and counted gives Day 0 away."""
    _publish(known, SLIPS[0], {"12 September 2024": "pass"}, whom=("panel",))
    text = f"{SLIPS[0]}\n\nShe last saw her on 12 September 2024."
    known.upload("paper-second", text, replaces=NAME)

    officer = PaperCheck(known, "paper-second").press("offers")
    assert "still need an answer: 1" in officer.text
    assert "Kept in some sentences" in officer.text


def test_other_forms_of_the_cases_names_are_known_as_such(known):
    """A record's neighbour with a title, and a registered school in one word."""
    known.register(label="School A", kind="school", names=["Holly Bank Primary School"])
    known.upload("note", "A neighbour, Doreen Ashworth, rang the school.")
    known.upload(NAME, "Mrs Ashworth rang. She goes to Hollybank Academy.")
    officer = PaperCheck(known, NAME)

    assert officer.lines == {
        "Hollybank Academy": "Must change",
        "Mrs Ashworth": "Found in the records",
    }
    assert officer.answer({"Mrs Ashworth": "Miss Doreen"}).status == 422
