"""In a case that asks for it, the Panel and the partners read dates and ages as written.

The texts are model-written.
"""

from hashlib import sha256

import pytest

from services.redaction.engine.copies import pipeline
from shared.contracts.envelope import canonical
from shared.domain.ids import new_id
from shared.ports.vault import Actor, ObjectContext
from tests.security.sequences import exchange as services
from tests.security.sequences.case import AUDIENCES, Refusal
from tests.security.sequences.notes import Notes, exchange
from tests.security.sequences.screens import PaperCheck

__all__ = ["exchange"]

NOTE = """Health visitor's note

Tilly Doyle, aged 20 months, was seen with her sister.

The home was cold and the kitchen was bare, and there was nowhere for either of the children to
sleep. The health visitor said that she would ask the council for beds and for a heater, and that
she would come back to see them once those had been delivered.

She was visited on 12 September 2024 and admitted on 28/10/2024. She died on 30 October 2024.
"""
REVIEW = (
    "The health visitor saw a bruise on 12 September 2024.\n\n"
    "Child A was injured on 28 October 2024, and died on 30 October 2024."
)
DAYS = ("12 September 2024", "28 October 2024", "30 October 2024")
PAPER = "paper-review"


@pytest.fixture
def case(exchange, monkeypatch):
    """A case with exact dates, whose copies are proved by the verifier itself."""
    monkeypatch.setattr(services, "FakeProof", lambda: pipeline.prove)
    exchange.jobs.clear()
    exchange.failures.clear()
    made = Notes(exchange)
    made.announce("exact-dates.chosen")
    made.change_register(incident="2024-10-28", child={"dob": "2023-02-11", "died": "2024-10-30"})
    return made


def _share(case, text, *whom, name="note"):
    case.upload(name, text)
    case.submit(name)
    for recipient in whom:
        case.approve(name, recipient)
    return case.read_copy(name, whom[0])


def _approve_review(case, text=REVIEW, purpose="rapid-review"):
    case.upload(PAPER, text, own_purpose=purpose)
    officer = PaperCheck(case, PAPER).press("offers")
    assert officer.press("submit").status == 303, officer.text
    PaperCheck(case, PAPER, "approver").approve("panel", "partners")


# --- records --------------------------------------------------------------------------------------
@pytest.mark.parametrize("whom", ["panel", "partners"])
def test_a_record_has_its_days_and_ages(case, whom):
    """Those of the incident and of the death too."""
    copy = _share(case, NOTE, whom)

    assert "aged 20 months" in copy
    assert "on 12 September 2024 and admitted on 28/10/2024. She died on 30 October 2024" in copy


@pytest.mark.parametrize("whom", ["panel", "partners"])
@pytest.mark.parametrize(
    ("written", "read"),
    [
        ("Tilly Doyle was born on 11 February 2023.", "born on [date of birth: February 2023]"),
        ("Weighed on 11/02/2023 at the clinic.", "on [date of birth: February 2023]"),
        ("Her cousin (DOB 04/05/2019) stayed.", "DOB [date of birth: May 2019]"),
        ("Seen on 12 March 2021, aged 11 weeks, at home.", "[date and age]"),
        ("Admitted on 10 February 2023. Weighed on 11 February.", "Weighed on [date"),
        ("The American system has 02/11/2023 for it.", "has [date"),
    ],
)
def test_no_birth_is_given_away(case, whom, written, read):
    """However it is written."""
    assert read in _share(case, written, whom)


@pytest.mark.parametrize("whom", ["panel", "partners"])
def test_the_second_reader_is_asked_about_a_day_beside_an_age_in_months(case, whom):
    """The partners used to read a band, and now read the age."""
    case.upload("note", "On 15 October 2024 a baby, aged 3 months, was seen at the clinic.")
    case.submit("note")

    assert [risk["kind"] for risk in case.list_questions("note", whom)] == ["birth-date"]


def test_a_case_that_did_not_ask_counts_days(exchange):
    """So does every case of an earlier release."""
    older = Notes(exchange)
    older.change_register(incident="2024-10-28")

    assert "visited on [Day 0 - 46]" in _share(older, NOTE, "panel")


def test_a_late_event_changes_nothing_once_a_copy_counts_days(exchange):
    """An older worker makes a dead letter of it, which is replayed after the upgrade."""
    older = Notes(exchange)
    older.change_register(incident="2024-10-28")
    _share(older, NOTE, "panel")
    older.announce("exact-dates.chosen")

    assert "[Day 0 - 8]" in _share(older, "Seen on 20 October 2024.", "panel", name="later")


# --- the manager's choice -------------------------------------------------------------------------
@pytest.mark.parametrize("asked_for", ["PANEL", "PARTNER"])
def test_days_for_either_are_days_for_both(case, asked_for):
    """The partners open the Panel's pack."""
    case.change_register(dates={asked_for: "day"})
    _share(case, NOTE, "panel", "partners")

    assert "visited on [Day 0 - 46]" in case.read_copy("note", "panel")
    assert "visited on [Day 0 - 46]" in case.read_copy("note", "partners")
    assert "[age 1 to 4]" in case.read_copy("note", "partners")


@pytest.mark.parametrize(("first", "then"), [({}, {"PANEL": "day"}), ({"PANEL": "day"}, {})])
def test_the_choice_is_fixed_by_the_first_copy_for_either(case, first, then):
    """The reviewer's copy does not fix it."""
    _share(case, NOTE, "reviewer")
    case.change_register(dates=then)
    case.change_register(dates=first)
    case.approve("note", "partners")

    with pytest.raises(Refusal):
        case.change_register(dates=then)


def test_months_can_still_be_chosen_and_close_the_copies_with_days(case):
    """Hiding more is never too late for later readers."""
    _share(case, NOTE, "panel", "partners")
    case.change_register(dates={"PANEL": "month", "PARTNER": "month"})

    assert case.read_copy("note", "panel") == case.read_copy("note", "partners") == ""


def test_another_day_of_the_incident_closes_no_copy(case):
    """Nothing was counted from it."""
    copy = _share(case, NOTE, "panel")
    case.change_register(incident="2024-10-27")

    assert case.read_copy("note", "panel") == copy


# --- papers ---------------------------------------------------------------------------------------
def test_a_rapid_review_keeps_its_days_and_nobody_is_asked(case):
    """No warning could change a copy."""
    case.upload(PAPER, REVIEW, own_purpose="rapid-review")
    assert PaperCheck(case, PAPER).lines == {}
    PaperCheck(case, PAPER).press("submit")
    second = PaperCheck(case, PAPER, "approver")
    assert second.lines == {}
    second.agree()

    for whom in ("panel", "partners"):
        assert " ".join(REVIEW.split()) in case.read_copy(PAPER, whom)


def test_a_birth_in_a_rapid_review_is_reworded_in_plain_words(case):
    """Also where its year is left out."""
    text = "Child A was born on 11 February 2023.\n\nHer cake was baked on 11 February by an aunt."
    case.upload(PAPER, text, own_purpose="rapid-review")
    assert set(PaperCheck(case, PAPER).lines.values()) == {"Must change"}
    PaperCheck(case, PAPER).press("offers").press("submit")
    PaperCheck(case, PAPER, "approver").agree()

    copy = case.read_copy(PAPER, "panel")
    assert "was born in February 2023." in copy
    assert "11 February" not in copy
    assert "[" not in copy


def test_a_relative_whom_the_second_reader_adds_gets_nothing_until_the_officer_is_asked(case):
    """The Panel's copy stays open, and keeps its days."""
    _approve_review(case)
    for_panel = case.read_copy(PAPER, "panel")

    second = PaperCheck(case, PAPER, "approver").press("show", audience=[AUDIENCES["mother"]])
    assert second.press("approve").status == 422
    assert "has not checked this document\u2019s dates for: Mother" in second.text
    assert case.read_copy(PAPER, "mother") == ""

    assert second.press("send-back").status == 303
    officer = PaperCheck(case, PAPER)
    assert officer.lines == dict(zip(DAYS, ["Exact dates", *["Must change"] * 2], strict=True))
    officer.press("offers").press("submit")
    PaperCheck(case, PAPER, "approver").approve("mother")

    for_mother = case.read_copy(PAPER, "mother")
    assert "a bruise on a day in September 2024" in for_mother
    assert not any(day in for_mother for day in DAYS)
    assert case.read_copy(PAPER, "panel") == for_panel


def test_a_program_cannot_answer_for_a_relative_who_was_added(case):
    """The refusal says what to do."""
    _approve_review(case)
    [question] = case.list_questions(PAPER, "mother")
    sent = {
        "audiences": [AUDIENCES["mother"]],
        "answers": [{"risk": question["id"], "reason": "needed-for-learning"}],
    }
    path = f"/documents/{case.make_id(PAPER)}/risks"
    answer = case.exchange.ask("redaction", case.make_id("approver"), "POST", path, json=sent)

    assert question["kind"] == "dates-unasked"
    assert answer.status_code == 422
    assert "send the document back" in answer.text


def test_choosing_days_after_the_officer_has_finished_asks_her_again(case):
    """Lockgate rewords nothing in a paper unless a person agrees."""
    case.upload(PAPER, REVIEW, own_purpose="rapid-review")
    PaperCheck(case, PAPER).press("submit")
    case.change_register(dates={"PANEL": "day"})

    second = PaperCheck(case, PAPER, "approver")
    assert second.press("approve").status == 422
    second.press("send-back")
    assert set(PaperCheck(case, PAPER).lines) == set(DAYS)


def test_the_copy_of_a_draft_that_agencies_check_counts_days(case):
    """They open the partners' copy."""
    _approve_review(case, purpose="review-report")

    assert "a bruise on [Day 0 - 46]" in case.read_copy(PAPER, "partners")
    assert "a bruise on 12 September 2024" in case.read_copy(PAPER, "panel")


def test_the_copy_that_the_department_is_sent_counts_days(case):
    """It gets the Panel's copy of the reasons for not publishing."""
    _approve_review(case, purpose="reasons-not-published")

    assert "a bruise on [Day 0 - 46]" in case.read_copy(PAPER, "panel")


# --- typed text -----------------------------------------------------------------------------------
def _is_cleared_for_signature(case, rationale):
    key, content = new_id("dec"), canonical({"rationale": rationale})
    context = ObjectContext(case.id, key, 1, "decision")
    case.exchange.vault.seal(key, context, [content], Actor("intake", "prepare"))
    digest = sha256(content).hexdigest()
    case.announce("decision.prepared", decision=key, version=1, object=key, content_hash=digest)
    case.settle()
    cleared = case.exchange.said.get("decision.cleared")
    return cleared is not None and cleared.body["decision"] == key


@pytest.mark.parametrize(
    ("rationale", "is_cleared"),
    [
        ("Child A was injured on 28 October 2024.", True),
        ("Child A was born on 11 February 2023.", False),
        ("On 15 October 2024 a baby, aged 3 months, was seen.", False),
    ],
)
def test_the_signed_decision_may_have_a_day_that_gives_no_birth_away(case, rationale, is_cleared):
    """It is a part of the pack."""
    assert _is_cleared_for_signature(case, rationale) is is_cleared


def test_other_typed_text_still_has_no_exact_day(case):
    """Some that is checked for the Panel goes to other national bodies too."""
    assert case.check_text("She was injured on 28 October 2024.", "panel")
