"""The standing team: who a new case starts with, who chooses them, and cover for leave."""

from dataclasses import replace
from datetime import timedelta

import pytest

from services.intake.domain.cases import Case
from services.intake.domain.decision.decisions import Seat
from services.intake.domain.national import LinkedCase
from services.intake.domain.register_people import RegisterNote
from services.intake.handlers.deadlines import timeline
from services.intake.people.handlers.account_changes import agreements
from services.intake.people.records import CaseMembership, Invitation, Person
from services.intake.people.team import TeamMember
from services.intake.review.handlers import seats
from services.intake.review.handlers.decision import signing
from services.intake.review.handlers.overview.progress import Progress
from services.intake.review.handlers.team import seating
from shared.domain.access.policy import Role
from tests.builders.intake.case_start import Manager, referred, summary, told
from tests.builders.intake.room import CHILD, ICB, LA, MANAGER, POLICE, START
from tests.builders.intake.standing_team import (
    DEPUTY,
    OFFICER,
    OTHER,
    READER,
    TEAM,
    first,
    list_people,
    manager,
    open_case,
    pass_days,
    plan_leave,
    press,
)

__all__ = ["first", "manager"]


def change_person(site, person, **changed):
    """Set fields of an account."""
    with site.unit() as uow:
        uow.save(replace(uow.get(Person, person), **changed))


def test_a_case_starts_with_team_and_seats_however_it_begins(site, manager, first):
    """As logged grants, with posts and organisations, which rest sealed."""
    with site.unit() as uow:
        ports = {"by": MANAGER, **site.ports(uow)}
        seating.add_seat(first, Seat.ICB, "NHS Westshire", **ports)
        signing.appoint(first, DEPUTY, Seat.ICB, number=2, post="Chief Nurse", **ports)
    for _ in range(2):
        press(manager, f"/cases/{first}/people", "Make this the standing team")
    manager.send("/cases/new", {"guidance": "WT2026"})
    by_page = site.find(Case, reference="CSPR-2026-0002")[0].id
    for case in (by_page, open_case(manager), referred(site).case):
        logged = [one for one in site.vault.logged("membership-granted") if one.case == case]
        assert list_people(site, case) == {one.facts["person"] for one in logged} == TEAM | {DEPUTY}
        shown = manager.get(f"/cases/{case}/people").text
        assert "NHS Westshire" in shown
        assert "Name of per-deputy, Chief Nurse" in shown
    assert not told(site, "team-incomplete")
    assert b"Westshire" not in site.database()
    assert b"Chief Nurse" not in site.database()
    manager.send("/team", {"remove": "icb-2"})
    assert list_people(site, open_case(manager)) == TEAM


def test_an_invented_manager_reaches_no_case_through_the_team(site, manager, first):
    """The change is logged and told, and counts for another manager only once they agree."""
    change_person(site, MANAGER, roles=(Role.MANAGER.value,))
    other = site.browser(OTHER, Role.MANAGER)
    himself = {"person": OTHER, "place": Role.MANAGER.value}
    assert site.browser(DEPUTY, Role.ADMINISTRATOR).get("/team").status_code == 403
    assert other.send("/team", himself).status_code == 422
    open_case(other)
    assert other.send("/team", himself).status_code == 303
    assert other.send("/team", plan_leave(site, LA, 0, 5)).status_code == 303
    assert site.vault.logged("team-member-added")[-1].facts["actor"] == OTHER
    assert list(site.events("account.changed")[-1].body["people"]) == [MANAGER]
    case = open_case(manager)
    assert list_people(site, case) == TEAM
    assert DEPUTY not in list_people(site, first)
    assert "Not covering CSPR-2026-0001, CSPR-2026-0003" in manager.get("/team").text
    press(manager, f"/cases/{case}/people", "Add them")
    assert list_people(site, case) == TEAM | {OTHER}
    press(manager, "/team", "Agree for my cases")
    assert DEPUTY in list_people(site, first)


def test_a_reset_of_a_member_on_no_case_needs_the_second_person(site, manager, first):
    """Also for a week after they were taken off the team."""
    change_person(site, MANAGER, totp_on=True)
    link = Invitation("inv-1", DEPUTY, "digest", START + timedelta(30), OTHER)

    def find_waiting():
        with site.units() as uow:
            return agreements.waiting(link, site.clock.now(), uow)

    with site.unit() as uow:
        uow.add(link)
    assert not find_waiting()
    manager.send("/team", plan_leave(site, LA, 20, 25))
    assert "Needs your agreement" in manager.get("/account/changes").text
    assert "standing team" in manager.get(f"/cases/{first}/links/inv-1").text
    manager.send("/team", {"remove": site.find(TeamMember, person=DEPUTY)[0].id})
    assert find_waiting() == {first: {MANAGER}}
    site.clock.move(days=7)
    assert not find_waiting()


def test_people_who_are_shut_out_are_skipped_and_that_is_said(site, manager, first):
    """Their tasks are open again, on running cases too."""
    for person in (READER, ICB):
        change_person(site, person, active=False)
    case = open_case(manager)
    assert list_people(site, case) == TEAM - {READER, ICB}
    assert told(site, "team-incomplete") == [{MANAGER}]
    assert manager.get(f"/cases/{case}/people").text.count("account deactivated, so add") == 2
    with site.units() as uow:
        for one in (first, case):
            done = Progress.of([one], (), uow)
            assert {"team", "seats"} <= done.lacks(
                one, timeline(one, uow), seats.seats_of(one, uow)
            )


def test_a_deputy_gives_a_view_and_signs_during_the_leave_only(site, manager, first):
    """On running and new cases, but not on a closed one or one that took them off."""
    closed = open_case(manager)
    Manager(site, closed).sends("closing", {"state": "closed", "reason": "Another area leads"})
    manager.send("/team", plan_leave(site, POLICE, 1, 2))
    deputy = site.browser(DEPUTY)
    assert deputy.get(f"/cases/{first}").status_code == 404
    pass_days(site, 1)
    view = {"view": "met", "reasons": "As known"}
    assert deputy.send(f"/cases/{first}/partner-view", view).status_code == 303
    new = open_case(manager)
    (role,) = site.find(CaseMembership, case=new, person=DEPUTY)
    manager.send(f"/cases/{new}/people/{role.id}/revoke", {}, of="/team")
    pass_days(site, 1)
    assert DEPUTY not in list_people(site, new) | list_people(site, closed)
    site.notify(first)
    signature = site.sign(site.open_for_signature(first), DEPUTY)
    assert (signature.seat, signature.as_delegate) == (Seat.POLICE, True)
    pass_days(site, 1)
    assert deputy.get(f"/cases/{first}").status_code == 404


@pytest.mark.usefixtures("first")
def test_what_cannot_be_a_place_is_refused(site, manager):
    """Two seats, redacting and approving, one's own deputy, wrong days, nobody, no place."""
    before = site.find(TeamMember)
    for form, field in (
        ({"person": LA, "place": "icb"}, "person"),
        (plan_leave(site, ICB, 0, 1) | {"person": LA}, "person"),
        (plan_leave(site, READER, 0, 1) | {"person": OFFICER}, "person"),
        (plan_leave(site, LA, 0, 1) | {"person": LA}, "person"),
        (plan_leave(site, LA, 2, 1), "until"),
        ({"person": "per-nobody", "place": "la"}, "person"),
        ({"person": DEPUTY, "place": Role.FAMILY.value}, "place"),
        ({"email": "new@example.org", "place": "la"}, "name"),
    ):
        (refused,) = summary(manager.send("/team", form))
        assert refused.startswith(field)
    assert site.find(TeamMember) == before


def test_national_reviews_and_cases_taken_over_keep_their_own_people(site, manager, first):
    """Neither gets the team, and a national review gets no deputy."""
    review, left = site.open_case(), site.open_case()
    with site.unit() as uow:
        uow.add(LinkedCase("lnk-1", review, first, 1))
        uow.save(replace(uow.find(CaseMembership, case=left)[0], revoked_at=START))
    for step in ("add", "adopt"):
        assert manager.send(f"/cases/{review}/team/{step}", {}, of="/team").status_code == 409
    manager.send("/team", plan_leave(site, MANAGER, 0, 1))
    manager.send(f"/cases/{left}/take-on", {}, of="/team")
    assert list_people(site, review) == list_people(site, left) == {MANAGER}
    assert DEPUTY in list_people(site, first)


def test_words_that_a_case_has_not_cleared_do_not_reach_the_team(site, manager, first):
    """Other cases would print them."""
    with site.unit() as uow:
        uow.add(RegisterNote(first, 1, "", (), START))
        seating.name_seat(first, "la", CHILD, by=MANAGER, **site.ports(uow))
    assert press(manager, f"/cases/{first}/people", "Make this").status_code == 409
    assert CHILD not in manager.get("/team").text


def test_one_form_invites_a_partner_and_gives_them_a_seat(site, manager):
    """On a case or on the team; an address that is known gets no second account."""
    form = {"email": "dee@example.org", "name": "Dee Shah", "seat": "police", "post": "DCI"}
    for _ in range(2):
        case = f"/cases/{site.open_case()}"
        assert manager.send(f"{case}/signatories", form, of=f"{case}/people").status_code == 303
        assert "Dee Shah, DCI" in manager.get(f"{case}/people").text
    manager.send(
        "/team", {"email": "al@example.org", "name": "Al Ng", "place": "la", "post": "DCS"}
    )
    assert "Al Ng, DCS" in manager.get(f"/cases/{open_case(manager)}/people").text
    assert len(told(site, "invited-to-case")) == len(told(site, "invited-to-team")) == 1


def test_the_team_page_says_why_a_reviewer_cannot_cover_for_a_signatory(site, manager, first):
    """The manager has agreed already, so asking for her agreement would not help."""
    leave = plan_leave(site, LA, 0, 5) | {"person": "per-reviewer"}
    assert manager.send("/team", leave).status_code == 303

    page = manager.get("/team").text
    assert "cannot be both the reviewer and a signatory" in page
    assert "agree to them here" not in page
