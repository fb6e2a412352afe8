"""The register keeps each person's name in the report and day of death. No real name gets in."""

from datetime import date

import pytest

from services.redaction.domain.records import CaseRegister, Edition, EditionState
from services.redaction.handlers.documents.register.stored_register import open_register
from shared.ports.vault import Actor
from tests.builders.redaction.older_cases import CONVERT, mark_as_older
from tests.security.sequences.notes import Notes, case, exchange

__all__ = ["case", "exchange"]

NOTE = "The neighbour, Craig Dunnock, rang about Tilly Doyle. The gate of the zephyr barn was open."
CHILD_FORM = {"label": "Child A", "kind": "person", "role": "child", "names": "Tilly Doyle"}
DEATH_BOXES = {"died-day": "14", "died-month": "10", "died-year": "2024"}


def read_register(case: Notes) -> dict:
    """The API's answer."""
    return case.ask("officer", "GET", f"/cases/{case.id}/register")


def find_child(case: Notes) -> dict:
    """The child's entry."""
    return read_register(case)["register"]["entries"][0]


def put_register(case: Notes, changes: dict[str, dict], **top):
    """Send the register back with changes to some entries, by label; the answer."""
    known = read_register(case)
    entries = [entry | changes.get(entry["label"], {}) for entry in known["register"]["entries"]]
    register = known["register"] | top | {"entries": entries}
    body = {"base_version": known["version"], "register": register}
    path = f"/cases/{case.id}/register"
    answer = case.exchange.ask("redaction", case.make_id("officer"), "PUT", path, json=body)
    case.exchange.deliver()
    return answer


def name_child(case: Notes, report_name: str):
    """Give the child a report name through the API; the answer."""
    return put_register(case, {"Child A": {"report_name": report_name}})


def send_form(case: Notes, path: str, **form):
    """Send one of the register's forms as the officer."""
    here = f"/cases/{case.id}/register"
    form = {"version": read_register(case)["version"], "ask": "yes", **form}
    return case.exchange.send_form(case.make_id("officer"), f"{here}/entry", here + path, **form)


def read_page(case: Notes, path: str = "") -> str:
    """One of the register's pages."""
    address = f"/cases/{case.id}/register{path}"
    return case.exchange.visit("redaction", case.make_id("officer"), address).text


def open_whole(case: Notes):
    """The register as the rules get it."""
    with case.exchange.units() as uow:
        record = uow.get(CaseRegister, case.id)
    return open_register(record, case.exchange.vault, Actor("test", "test")).register


def link(*cases: Notes) -> Notes:
    """A national review of these cases."""
    review = Notes(cases[0].exchange)
    review.announce("case.linked", cases=[linked.id for linked in cases])
    review.settle()
    return review


def test_the_form_takes_both_and_no_other_form_loses_them(case):
    """Nor does a colleague's entry form that was opened before the name was given."""
    answer = send_form(
        case, "/entry?label=Child A", **CHILD_FORM, **DEATH_BOXES, report_name="Alfie"
    )
    assert answer.status_code == 303
    assert "Name in the report: Alfie" in read_page(case)
    assert "Died 14 October 2024" in read_page(case)
    assert 'name="report_name" type="text" value="Alfie"' in read_page(case, "/entry?label=Child A")

    row = {"label-1": "Child B", "shown-label-1": "Child A", "addresses-1": "1 Mill Lane"}
    answers = [
        send_form(case, "/entry?label=Child A", **CHILD_FORM, **DEATH_BOXES),
        send_form(case, "/table", **row),
        send_form(case, "/import", register="Label,Role,Names\nAunt,relative,Nerys Vaughan"),
        send_form(case, "/dates"),
    ]

    assert [answer.status_code for answer in answers] == [303] * 4
    child = find_child(case)
    assert (child["label"], child["report_name"], child["died"]) == (
        "Child B",
        "Alfie",
        "2024-10-14",
    )


@pytest.mark.parametrize(
    ("typed", "said"),
    [
        ({"report_name": "Owen"}, "includes a real name from this case"),
        (DEATH_BOXES | {"died-year": "2099"}, "must be today or in the past"),
        (DEATH_BOXES | {"dob-day": "1", "dob-month": "1", "dob-year": "2025"}, "cannot be before"),
    ],
)
def test_the_form_says_what_is_wrong(case, typed, said):
    """Nothing is saved."""
    before = read_register(case)
    answer = send_form(case, "/entry?label=Child A", **CHILD_FORM, **typed)
    assert (answer.status_code, said in answer.text) == (422, True)
    assert read_register(case) == before


def test_a_real_name_of_anybody_in_the_case_is_refused(case):
    """Registered in any form, found in a record, or hidden. The error repeats no name."""
    case.register(label="Uncle", role="relative", names=["William Church", "Hope"])
    case.register(label="School 1", kind="school", names=["Oak Lane Primary School"])
    case.upload("note", NOTE)
    place = case.locate("note", "zephyr barn")
    assert case.try_change("note", "select", **place, everywhere=True)["error"] is None
    registered = ["Tilly", "tilly", "Little Tilly", "Mr Doyle", "Caris Pugh", "Bill", "Mr Church"]
    others = ["Hope", "Oak Lane Primary School", "Craig", "Mrs Dunnock", "Zephyr Barn"]

    answers = {name: name_child(case, name) for name in registered + others}

    assert [name for name, answer in answers.items() if answer.status_code < 400] == []
    for name, answer in answers.items():
        assert "register-report-name-real" in answer.text
        assert name not in answer.text


def test_roles_initials_and_names_of_our_own_papers_are_taken(case):
    """Also where the initial is somebody's, and where an officer took the name out of the report."""
    case.upload("note", NOTE)
    case.upload("paper-report", "His teacher said that Alfie Marsh loved diggers. Alfie was four.")
    assert case.find_marks("paper-report", "Alfie Marsh")
    case.submit("paper-report")

    names = ["Mr B", "Mr D", "Mother", "Sister", "Child A", "The neighbour", "Alfie"]

    assert [name for name in names if name_child(case, name).status_code != 200] == []
    assert find_child(case)["report_name"] == "Alfie"


def test_two_entries_cannot_share_a_report_name(case):
    """However it is written."""
    answer = put_register(
        case, {"Child A": {"report_name": "Zoë"}, "Mother": {"report_name": "ZOE"}}
    )
    assert "register-report-name-twice" in answer.text


def test_a_person_with_the_reports_name_is_registered_and_the_page_asks_for_another(case):
    """Until then the register can be saved as ever."""
    name_child(case, "Alfie")
    assert "needs changing" not in read_page(case)

    case.register(label="Cousin", role="relative", names=["Alfie Bevan"])
    case.register(label="Aunt", role="relative", names=["Nerys Vaughan"])

    assert "It needs changing" in read_page(case)
    assert name_child(case, "Jonah").status_code == 200
    assert "needs changing" not in read_page(case)


def test_a_report_name_closes_no_copy_and_stops_none_that_is_being_built(case):
    """The form does not ask first, and the name can be changed back."""
    case.upload("note", NOTE)
    case.share("note", "reviewer")
    case.ask_about("note", "approver", "POST", "/approvals", json={"audiences": ["PARTNER"]})
    case.exchange.deliver()
    assert case.exchange.jobs

    shown = ""
    for name in ("Alfie", "Jonah", "Alfie"):
        typed = {"report_name": name, "shown_report_name": shown}
        assert send_form(case, "/entry?label=Child A", **CHILD_FORM, **typed).status_code == 303
        shown = find_child(case)["report_name"]
        assert shown == name
    case.settle()

    with case.exchange.units() as uow:
        states = [edition.state for edition in uow.find(Edition, case=case.id)]
    assert states == [EditionState.PROVED] * 2
    changes = case.exchange.list_log_entries(case.id, "register-changed")
    assert len(changes) == read_register(case)["version"] + 3


def test_a_national_review_has_its_cases_days_and_not_their_report_names(case):
    """The days follow a change, and a linked case's names are no report names there."""
    case.register(label="Uncle", role="relative", names=["Huw Bevan"])
    case.upload("note", NOTE)
    child = {"report_name": "Alfie", "died": "2024-10-14"}
    put_register(case, {"Child A": child}, incident="2024-10-12")
    review = link(case)

    whole = open_whole(review)
    assert whole.linked_incidents == (date(2024, 10, 12),)
    assert [entry.died for entry in whole.entries if entry.died] == [date(2024, 10, 14)]
    assert not any(entry.report_name for entry in whole.entries)
    assert "2024" not in str(read_register(review))
    taken = [
        name for name in ("Huw", "Craig", "Alfie") if name_child(review, name).status_code < 400
    ]
    assert taken == ["Alfie"]

    put_register(case, {}, incident="2024-10-11")
    assert open_whole(review).linked_incidents == (date(2024, 10, 11),)


def test_links_of_an_earlier_release_get_their_days_without_a_new_version(case):
    """So the upgrade has no document read again."""
    put_register(case, {}, incident="2024-10-12")
    review = link(case)
    version = read_register(review)["version"]
    with case.exchange.units() as uow:
        mark_as_older(review.id, uow, sealed_linked_incidents=None)
        uow.commit()

    case.exchange.tick(CONVERT)

    assert open_whole(review).linked_incidents == (date(2024, 10, 12),)
    assert read_register(review)["version"] == version
