"""An agency has one date, and hears when that changes or its request is withdrawn."""

from dataclasses import replace
from datetime import date

import pytest

from services.intake.domain.documents.accepted import DocumentState
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.domain.text_checks import TextCheck
from services.intake.people.handlers import directory
from services.intake.people.records import Agency
from shared.domain.access.policy import Role
from shared.domain.calendar import in_words
from shared.domain.errors import Conflict
from tests.builders.intake.agency_requests import ask, case, manager, site
from tests.builders.intake.case_start import told
from tests.builders.intake.room import MANAGER

__all__ = ["case", "manager", "site"]


def boxes(name, day):
    """Return a day as it is typed."""
    return {f"{name}-{part}": str(getattr(day, part)) for part in ("day", "month", "year")}


def find_review_due(manager, case):
    """Return the rapid review's last day."""
    clocks = manager.api("GET", f"/cases/{case}/clocks").json
    return date.fromisoformat(next(one["due_on"] for one in clocks if one["code"] == "C5"))


def test_a_late_request_is_due_before_the_rapid_review_on_every_page(site, manager, case):
    """A program sends no date, and gets the one that the form proposes."""
    site.notify(case)
    site.clock.move(days=12)
    sent = {"agencies": [site.agencies[0]], "asked": "All contacts"}
    [made] = (
        site.browser(MANAGER, Role.MANAGER).api("POST", f"/cases/{case}/requests", json=sent).json
    )

    due_on = date.fromisoformat(made["clock"]["due_on"])
    assert site.desk.today() < due_on < find_review_due(site.browser(MANAGER, Role.MANAGER), case)
    assert made["clock"]["target_on"] == site.events("request.issued")[0].body["due_on"]
    page = site.officer().get(f"/requests/{made['id']}").text
    assert in_words(due_on) in page
    assert "Aim for" not in page


def test_she_is_warned_of_a_date_that_is_too_late_and_may_keep_it(site, manager, case):
    """Nothing is sent before she has answered."""
    site.notify(case)
    late = find_review_due(manager, case)

    assert "rapid review is due" in ask(site, manager, case, **boxes("due_on", late)).text
    assert not site.events("request.issued")

    ask(site, manager, case, **boxes("due_on", late), keep_date=late.isoformat())
    assert site.events("request.issued")[0].body["due_on"] == late.isoformat()


def test_the_agency_hears_of_another_date_but_not_of_2072(site, manager, case):
    """An earlier date is not called more time."""
    [request] = site.ask(case, site.agencies[0])
    place, today = f"/requests/{request}/extension", site.desk.today()
    absurd = {"until": "2072-01-19", "reason": "Illness"}
    assert manager.api("POST", place, json=absurd).status_code == 422

    answer = manager.send(place, boxes("until", today) | {"reason": "The meeting has moved"})

    assert "more time" not in manager.get(answer.location).text
    assert told(site, "request-date-changed") == [{site.officer().person}]
    assert site.events("case.notice")[-1].body["due_on"] == today.isoformat()


def test_an_answered_request_can_be_withdrawn_and_its_file_is_kept(site, manager, case):
    """The agency is told, and reads the letter neither on its page nor through the API."""
    ask(site, manager, case)
    [request] = site.find(AgencyRequest, case=case)
    document = site.document(request.id)
    messages = f"/requests/{request.id}/question"
    manager.api("POST", messages, json={"what": "question", "message": "And her brother?"})
    with site.unit() as uow:
        for check in uow.find(TextCheck, case=case):
            uow.save(replace(check, waiting=False))
    assert "her brother" in site.officer().api("GET", messages).text
    assert "All contacts" in site.officer().api("GET", f"/requests/{request.id}").text

    assert manager.api("POST", f"/requests/{request.id}/cancel").status_code == 204

    assert "All contacts" not in site.officer().api("GET", f"/requests/{request.id}").text
    assert "All contacts" not in site.officer().get(f"/requests/{request.id}").text
    assert "her brother" not in site.officer().api("GET", messages).text
    assert "her brother" not in site.officer().get(f"/requests/{request.id}").text
    listed = site.officer().get("/requests").text
    for words in (f'href="/requests/{request.id}"', "Withdrawn", "Nothing is due"):
        assert words in listed
    assert "All contacts" not in listed + site.officer().api("GET", "/requests").text
    assert told(site, "request-withdrawn") == [{site.officer().person}]
    assert site.get(type(document), document.id).state is DocumentState.ACCEPTED


def test_the_manager_hears_of_a_nil_return(site, case):
    """As she does of any other."""
    [request] = site.ask(case, site.agencies[0])
    signed = {"systems": ["Patient index"], "confirmed": True}
    site.officer().api("POST", f"/requests/{request}/nil-return", json=signed)

    assert told(site, "return-complete") == [{Role.MANAGER}]


@pytest.mark.parametrize("is_asked_first", [True, False])
def test_an_asked_agencys_officer_is_no_relative_on_the_case(site, case, is_asked_first):
    """She would read the names and her agency's records."""

    def make_relative():
        with site.unit() as uow:
            ports = {"uow": uow, "vault": site.vault, "clock": site.clock, "by": MANAGER}
            directory.grant(
                case, site.officer().person, "family", audience="FAMILY:Mother", **ports
            )

    steps = [lambda: site.ask(case, site.agencies[0]), make_relative]
    first, second = steps if is_asked_first else reversed(steps)
    first()
    with pytest.raises(Conflict, match="role-conflict"):
        second()


def test_an_agency_is_not_added_again_in_small_letters(site):
    """Its requests would be split between the two."""
    name = site.get(Agency, site.agencies[0]).name
    with site.units() as uow, pytest.raises(Conflict, match="agency-exists"):
        directory.add_agency(name.lower(), "police", uow=uow, clock=site.clock)


def test_a_first_question_is_not_asked_whether_it_is_one(site, case):
    """There is nothing that it could answer."""
    [request] = site.ask(case, site.agencies[0])

    assert "What is this?" not in site.officer().get(f"/requests/{request}/question").text
