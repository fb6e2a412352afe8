"""A birth or a registered name that the case knows, where nothing around it says so.

The texts are model-written.
"""

import pytest

from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import PaperCheck, give

__all__ = ["case", "exchange"]

BORN = "The cousin was born on 3 June 2019 at home."
WEIGHED = "03/06/2019 baby weighed.\n\n04/06/2019 baby fed well."


def _list_rows(case, words):
    rows = case.ask("officer", "GET", f"/cases/{case.id}/table")
    return [row for row in rows if any(words in form["text"] for form in row["forms"])]


def _list_states(case, name, words):
    return sorted(case.find_marks(name, words).values())


# --- births ---------------------------------------------------------------------------------------
def test_the_day_of_a_birth_is_one_row_however_it_is_written(case):
    """In the same record and in another. The next day stays as written."""
    case.upload("midwife", f"{BORN}\n\n{WEIGHED}")
    case.upload("ambulance", "The crew attended on 3.6.19 at noon.")

    [row] = _list_rows(case, "03/06/2019")
    assert {form["text"] for form in row["forms"]} == {"03/06/2019", "3.6.19"}
    assert case.send_row("officer", "take-out", "03/06/2019")["status"] == 200
    assert "open" not in _list_states(case, "ambulance", "3.6.19")

    for name in ("midwife", "ambulance"):
        case.share(name, "reviewer")
    assert "[date: June 2019] baby weighed. 04/06/2019" in case.read("midwife", "reviewer")
    assert "on [date: June 2019] at noon" in case.read("ambulance", "reviewer")


def test_a_day_that_is_kept_follows_the_rules_for_dates(case):
    """The public is asked about no exact date, since it reads none."""
    case.upload("midwife", f"{BORN}\n\n{WEIGHED}")
    assert case.send_row("officer", "keep", "03/06/2019")["status"] == 200
    assert (
        case.send_row("approver", "agree", "03/06/2019", reason="identifies-nobody")["status"]
        == 200
    )

    case.share("midwife", "reviewer")

    assert "03/06/2019 baby weighed" in case.read("midwife", "reviewer")
    assert "exact-dates" not in {
        asked["kind"] for asked in case.list_questions("midwife", "public")
    }


def test_a_date_that_is_no_birth_after_all_gives_no_question(case):
    """The officer keeps what was taken for one."""
    case.upload("midwife", BORN)
    case.upload("chart", WEIGHED)
    assert "open" in _list_states(case, "chart", "03/06/2019")

    case.decide("midwife", "3 June 2019", "rejected")

    assert "open" not in _list_states(case, "chart", "03/06/2019")


def test_a_birth_that_is_found_later_is_asked_about_in_what_was_shared(case):
    """The reviewer's copy waits only once a person has redacted that day."""
    case.upload("chart", WEIGHED)
    case.share("chart", "reviewer")
    give(case, "chart", "weighed")

    case.upload("midwife", f"{BORN}\n\nThe crew left on 3.6.19 at noon.")
    case.decide("midwife", "3 June 2019", "accepted")

    [question] = case.list_questions("chart", "reviewer")
    assert question["source"].startswith("Found as a date of birth in H-02")
    assert case.read("chart") == ""
    assert "03/06/2019" in case.read("chart", "reviewer")
    case.send_row("officer", "take-out", "3.6.19")
    assert case.read("chart", "reviewer") == ""


SHARED = {"chart": "03/06/2019", "crew": "3.6.19", "phone": "3rd June 2019"}


def _share_three(case):
    for name, day in SHARED.items():
        case.upload(name, f"The {name} was seen on {day}.")
        case.share(name, "reviewer")


def test_one_officer_hides_a_later_birth_in_all_that_was_shared(case):
    """Her answer hides the birth itself too. Each closed copy then needs only its approval."""
    _share_three(case)
    case.upload("midwife", BORN)
    assert len(case.find_row("03/06/2019")["sentences"]) == len(SHARED)

    assert case.send_row("officer", "take-out", "03/06/2019")["status"] == 200

    assert _list_states(case, "midwife", "3 June 2019") == ["accepted"]
    for name in SHARED:
        assert case.read(name, "reviewer") == ""
        assert case.list_questions(name, "reviewer") == []
    case.approve("crew", "reviewer")
    assert "on [date: June 2019]." in case.read("crew", "reviewer")


def test_two_people_keep_a_later_birth_in_all_that_was_shared(case):
    """No copy closes, no document is opened again, and the birth itself is not kept."""
    _share_three(case)
    case.upload("midwife", BORN)
    case.change_register()

    case.send_row("officer", "keep", "03/06/2019")
    assert case.list_questions("chart", "reviewer")
    case.send_row("approver", "agree", "03/06/2019", reason="identifies-nobody")

    for name, written in SHARED.items():
        assert case.list_questions(name, "reviewer") == []
        assert written in case.read(name, "reviewer")
        assert case.ask_about(name, "officer", "GET", "/workbench")["state"] == "submitted"
    case.share("midwife", "reviewer")
    assert "3 June" not in case.read("midwife", "reviewer")


@pytest.mark.parametrize(
    ("answer", "printed"), [("offer", "weighed in June 2019."), ("pass", "weighed on 3 June 2019.")]
)
@pytest.mark.parametrize("purpose", ["rapid-review", "review-report"])
def test_the_day_of_a_birth_is_a_warning_in_a_paper(case, answer, printed, purpose):
    """The Panel reads other days as written. In a report the day is a warning anyway."""
    case.announce("exact-dates.chosen")
    case.change_register()
    case.upload("midwife", BORN)
    case.upload("paper-review", "The baby was weighed on 3 June 2019.", own_purpose=purpose)

    officer = PaperCheck(case, "paper-review")
    assert len(officer.page.xpath("//*[@data-line]")) == 1
    officer.answer({"3 June 2019": answer}).press("submit")
    PaperCheck(case, "paper-review", "approver").approve("panel")

    assert printed in case.read_copy("paper-review", "panel")


# --- names in small letters -----------------------------------------------------------------------
COLLECTED = ("Collected by tank.", "The bag was left for tank at the gate.")


def _register_tank(case, name="Tank"):
    case.register(label="Lodger", role="other", names=["Will Pritchard", name])
    case.settle()


@pytest.mark.parametrize("name", ["Tank", "tank"])
def test_a_registered_name_in_small_letters_is_one_row(case, name):
    """Redacting it closes the copies that show it. A function word is not asked about."""
    for number, sentence in enumerate(COLLECTED):
        case.upload(f"note-{number}", f"{sentence} Staff will ring in the morning.")
        case.share(f"note-{number}", "reviewer")
    give(case, "note-0", "Collected")

    _register_tank(case, name)

    [row] = _list_rows(case, "tank")
    assert row["state"] == "open"
    assert len(case.find_row("tank")["sentences"]) == len(COLLECTED)
    assert _list_rows(case, "will") == []
    assert case.read("note-0") == ""

    assert case.send_row("officer", "take-out", "tank")["status"] == 200
    assert case.read("note-1", "reviewer") == ""
    case.share("note-0", "reviewer")
    assert "Collected by [name]. Staff will ring" in case.read("note-0", "reviewer")


def test_the_row_of_an_everyday_word_lists_each_sentence(case):
    """Only one of them may mean the person, so a sample of three is not enough."""
    _register_tank(case)
    kinds = ("fish", "water", "fuel", "septic")
    case.upload("visit", "\n\n".join(f"The {kind} tank was clean." for kind in kinds))
    case.upload("note", COLLECTED[0])

    row = case.find_row("tank")

    assert len(row["sentences"] + row.get("more_sentences", [])) == len(kinds) + 1


def test_an_everyday_word_that_is_kept_is_not_asked_about_again(case):
    """Not in a later record, and not when the register is saved again."""
    _register_tank(case)
    case.upload("visit", "The fish tank was clean.")
    case.send_row("officer", "keep", "tank")
    case.send_row("approver", "agree", "tank", reason="identifies-nobody")
    case.share("visit", "reviewer")

    case.upload("later", "The water tank leaks.")
    case.change_register()

    assert _list_states(case, "later", "tank") == ["rejected"]
    assert "fish tank" in case.read("visit", "reviewer")
    assert case.list_questions("visit", "reviewer") == []


# --- other words that were redacted ---------------------------------------------------------------
def test_a_nationality_that_was_redacted_as_a_name_is_suggested_in_other_files(case):
    """By itself it is taken for a trait, which the reviewer reads."""
    case.upload("visit", "The children stayed with Uncle Dutch at the weekend.")
    case.upload("school", "Dutch collected the children on Monday.")
    case.submit("visit")

    case.share("school", "reviewer")

    assert "[Person 1] collected" in case.read("school", "reviewer")


def test_a_registered_label_does_not_outlive_the_redaction_of_its_words(case):
    """The copy that has the label waits, and another label ends the question."""
    case.register(label="Taxi Driver 1", role="other", names=["Gethin Probert"])
    case.upload("visit", "Gethin Probert came late with Carys Pugh.")
    case.upload("other", "Carys Pugh came early.")
    for name in ("visit", "other"):
        case.share(name, "reviewer")
    case.upload("log", "The witness is a taxi driver.")

    case.send_row("officer", "hide", "taxi driver")

    assert case.read("visit", "reviewer") == ""
    assert "early" in case.read("other", "reviewer")
    [question] = case.list_questions("visit", "reviewer")
    assert "Taxi Driver 1" in question["source"]

    entries = case.ask("officer", "GET", f"/cases/{case.id}/register")["register"]["entries"]
    entries[-1]["label"] = "Witness 1"
    case.change_register(entries=entries)
    assert case.list_questions("visit", "reviewer") == []
