"""In a new case a relative reads the dates and ages of an agency's record as written."""

from dataclasses import replace
from datetime import date

import lxml.html
import pytest

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients import policy
from services.redaction.domain.recipients.policy import Treatment
from services.redaction.domain.records import CaseRegister, Edition
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span
from services.redaction.engine.copies import pipeline
from shared.domain.copies.audience import Audience, AudienceKind
from tests.security.sequences import exchange as services
from tests.security.sequences.notes import Notes, case, exchange

__all__ = ["case", "exchange"]

NOTE = """Midwife's note

Carys Pugh was seen at the clinic on 3 September 2021, when she was 36 weeks pregnant.

Nia Pugh was born on 19 September 2021. She was weighed on 21 September 2021 and admitted on 23/09/2021.
"""
DAYS = ("3 September 2021", "21 September 2021", "23/09/2021")


@pytest.fixture
def family(case):
    """The case with a baby and the day of the incident on its register."""
    case.register(label="Child B", role="sibling", names=["Nia Pugh"], dob="2021-09-19")
    _change_register(case, incident="2021-09-23")
    return case


@pytest.fixture
def real_verifier(monkeypatch):
    """Copies are proved by the verifier itself, not by its stand-in."""
    monkeypatch.setattr(services, "FakeProof", lambda: pipeline.prove)


def _change_register(case, **changes):
    path = f"/cases/{case.id}/register"
    known = case.ask("officer", "GET", path)
    sent = {"base_version": known["version"], "register": known["register"] | changes}
    case.ask("officer", "PUT", path, json=sent)
    case.settle()


def _store_as_older_case(case):
    with case.exchange.units() as uow:
        uow.save(replace(uow.get(CaseRegister, case.id), dates_as_written=None))
        uow.commit()


def _share_note(case, name="note", text=NOTE, whom="mother"):
    case.upload(name, text)
    case.share(name, whom)
    return case.read(name, whom)


def _visit(case, path):
    answer = case.exchange.visit("redaction", case.make_id("officer"), path)
    return " ".join(lxml.html.fromstring(answer.text).text_content().split())


def _list_titles(case, whom):
    [release] = case.ask_storage(whom, "GET", "/releases").json
    contents = case.ask_storage(whom, "GET", f"/releases/{release['id']}/contents").json
    return [item["title"] for item in contents["items"]]


def _assert_has_months(copy):
    assert "[date: September 2021]" in copy
    assert not any(words in copy for words in (*DAYS, "36 weeks"))


@pytest.mark.usefixtures("real_verifier")
def test_she_reads_days_and_weeks_and_the_day_of_the_incident_but_no_birth(family):
    copy = _share_note(family)

    assert all(words in copy for words in (*DAYS, "36 weeks pregnant"))
    assert "born on [date of birth]" in copy


def test_an_older_case_keeps_months(family):
    _store_as_older_case(family)

    _assert_has_months(_share_note(family))


@pytest.mark.parametrize("style", ["day", "month"])
def test_coarser_dates_close_her_copy_and_the_next_has_months_and_bands(family, style):
    _share_note(family)
    family.approve("note", "reviewer")

    _change_register(family, dates={"FAMILY": style})

    assert not family.read("note", "mother")
    assert "21 September 2021" in family.read("note", "reviewer")
    family.approve("note", "mother")
    _assert_has_months(family.read("note", "mother"))


def test_another_day_of_the_incident_leaves_her_copy_open(family):
    copy = _share_note(family)

    _change_register(family, incident="2021-09-21")

    assert family.read("note", "mother") == copy


def test_the_examples_on_the_dates_page_are_what_copies_say(family):
    """A manager chooses a setting by its example, so each must be true."""
    register = Register(incident=date(2026, 3, 4))
    text = "Seen on 18 February 2026."
    visit = Span(8, 24, Category.DATE, "date", Reason.QUASI_ID, "date", 1.0)
    page = _visit(family, f"/cases/{family.id}/register/dates")

    for kind in (AudienceKind.PANEL, AudienceKind.FAMILY, AudienceKind.PUBLIC):
        audience = Audience(kind, "Mother" if kind is AudienceKind.FAMILY else "")
        [written] = policy.replacements(text, [visit], audience, register, Labeller())
        assert written.text in page


def test_choosing_months_on_the_page_warns_of_a_copy_that_shows_only_an_age(family):
    assert "aged 7" in _share_note(family, text="Carys Pugh moved house when she was aged 7.")
    page = f"/cases/{family.id}/register/dates"
    version = family.ask("officer", "GET", f"/cases/{family.id}/register")["version"]
    officer = family.make_id("officer")

    asked = family.exchange.send_form(
        officer, page, page, version=version, family="month", ask="yes"
    )
    assert "Mother" in asked.text
    assert family.read("note", "mother")
    saved = family.exchange.send_form(officer, page, page, version=version, family="month")
    family.settle()

    assert saved.status_code == 303
    assert not family.read("note", "mother")


def test_a_birth_date_that_is_registered_later_closes_her_copy(family):
    _share_note(family)

    family.register(label="Child C", role="sibling", names=["Alys Rees"], dob="2021-09-21")
    family.settle()

    assert not family.read("note", "mother")


@pytest.mark.parametrize(
    "written",
    [
        "05/04/2019", "5.4.19", "2019-04-05", "04/05/2019", "3-4 May 2019", "4 and 6 May 2019",
        "between 1 and 4 May 2019", "May 4, 2019", "Saturday 4th May 2019 at 10:30", "4 May 19",
    ],
)  # fmt: skip
@pytest.mark.usefixtures("real_verifier")
def test_a_date_that_can_be_read_as_a_birth_is_hidden_and_stops_no_copy(case, written):
    case.register(label="Child B", role="sibling", names=["Nia Pugh"], dob="2019-05-04")

    copy = _share_note(case, text=f"Carys Pugh rang on {written}. She came on 9 June 2019.")

    assert "9 June 2019" in copy
    assert written not in copy


@pytest.mark.usefixtures("real_verifier")
def test_the_verifier_stops_a_birth_that_a_faulty_policy_would_show(family, monkeypatch):
    monkeypatch.setitem(policy.TABLE, (Category.DATE_OF_BIRTH, AudienceKind.FAMILY), Treatment.KEEP)

    assert not _share_note(family)
    with family.exchange.units() as uow:
        [edition] = uow.find(Edition, case=family.id)
    assert edition.reason == "verifier-found"


@pytest.mark.usefixtures("real_verifier")
def test_a_national_review_shows_days_but_not_the_births_of_its_linked_cases(family):
    review = Notes(family.exchange)
    review.announce("case.linked", cases=[family.id])
    review.settle()

    copy = _share_note(review, text="There were visits on 19 September 2021 and 2 October 2021.")

    assert "2 October 2021" in copy
    assert "19 September" not in copy


@pytest.mark.usefixtures("real_verifier")
def test_a_date_that_is_hidden_from_everybody_is_hidden_from_her(family):
    _share_note(family)
    later = "Carys Pugh rang on 21 September 2021 and again on 28 September 2021."
    family.upload("later", later)

    place = family.locate("later", "21 September 2021")
    assert family.try_change("later", "select", **place, everywhere=True)["error"] is None
    family.share("later", "mother")

    assert not family.read("note", "mother")
    copy = family.read("later", "mother")
    assert "28 September 2021" in copy
    assert "21 September" not in copy


def test_she_is_asked_about_an_exact_age_beside_a_day_and_not_about_days(family):
    family.upload("note", NOTE)
    family.submit("note")

    kinds = {question["kind"] for question in family.list_questions("note", "mother")}

    assert "birth-date" in kinds
    assert not kinds & {"exact-dates", "combination"}


def test_a_requester_reads_the_days_of_other_people_but_not_their_births(family):
    family.announce("requester.changed", request="request-2", audience="FAMILY:Father", open=True)
    copy = _share_note(family, whom="father")

    assert all(words in copy for words in DAYS)
    assert "19 September" not in copy


@pytest.mark.usefixtures("real_verifier")
def test_a_records_own_title_has_its_day_and_typed_text_may_not(family):
    minutes = "Strategy meeting\n\nDate: 27 September 2021\n\nCarys Pugh came to the meeting."
    _share_note(family, text=minutes)

    [title] = _list_titles(family, "mother")
    assert "27 September 2021" in title
    assert family.check_text("We met on 27 September 2021.", "mother")


def test_a_paper_keeps_months(family):
    copy = _share_note(family, "paper-report", NOTE)

    assert "in September 2021" in copy
    assert not any(day in copy for day in DAYS)


@pytest.mark.parametrize("is_new", [True, False])
def test_officers_are_told_who_reads_dates_and_ages(family, is_new):
    if not is_new:
        _store_as_older_case(family)
    family.upload("note", NOTE)
    family.upload("paper-report", NOTE)

    def reads_exactly(name, key):
        readers = family.ask_about(name, "officer", "GET", "/workbench")[key]
        return {row["category"] for row in readers if "relatives" in row["exact"]}

    assert ({"date", "age"} <= reads_exactly("note", "readers")) is is_new
    assert ({"date", "age"} <= reads_exactly("paper-report", "attachment_readers")) is is_new
    assert not {"date", "age"} & reads_exactly("paper-report", "readers")
    for page in ("register", "register/dates"):
        said = _visit(family, f"/cases/{family.id}/{page}")
        assert ("exact dates and ages in agencies' records" in said.lower()) is is_new
