"""A local review up to its meetings: terms, the reviewer, regulation 14, actions."""

import pytest

from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.decision.decisions import Seat
from services.intake.domain.dispatch import Dispatch
from services.intake.people.records import CaseMembership
from services.intake.review.handlers.decision import signing
from shared.domain.access.policy import Role
from tests.builders.intake.reviews import APPOINTMENT, REVIEWER, TERMS, Review
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE
from tests.builders.intake.writers import said, standing, word_of


@pytest.fixture
def site(tmp_path):
    """Intake, with a review that is commissioned."""
    made = Review(tmp_path)
    yield made
    made.close()


def agree(site, version, *people):
    """Each of them agrees."""
    for person in people:
        site.adds("terms-agreed", {"version": version, "answer": "agree"}, person)


def test_a_new_version_voids_agreement_and_only_agreed_terms_go_out(site) -> None:
    """Nobody agrees to words that they have not seen, and the manager agrees for nobody."""
    first = site.adds("terms-of-reference", TERMS)
    agree(site, first, LA, ICB, POLICE)
    assert site.reads("terms")["agreed"]
    assert "Nothing has changed" in site.refused("terms-of-reference", TERMS)
    assert "must end after" in site.refused(
        "terms-of-reference", TERMS | {"period_to": "2020-01-01"}
    )
    second = site.adds("terms-of-reference", TERMS | {"questions": "Why was nobody told?"})
    assert site.reads("terms")["answers"] == {"la": "", "icb": "", "police": ""}
    assert site.told("terms-to-agree") == [sorted([LA, ICB, POLICE])] * 2
    stale = {"version": first, "answer": "agree"}
    assert "newer version" in site.refused("terms-agreed", stale, LA)
    assert "may sign for a partner" in site.refused("terms-agreed", stale | {"version": second})
    agree(site, second, LA, ICB)
    change = {"version": second, "answer": "change", "comment": "Start <b>earlier</b>"}
    here = f"/cases/{site.case}/terms"
    assert site.browser(POLICE).send(f"{here}-agreed", change, of=here).status_code == 303
    assert "Start &lt;b&gt;earlier" in site.manager.get(here).text
    assert "Everybody must agree" in said(site.manager.send(here, {}))
    agree(site, second, POLICE)
    assert site.manager.send(here, {}).status_code == 303
    document = standing(site, site.case, "terms-of-reference")
    words = [one.text for one in word_of(site, document).paragraphs]
    assert {"Version 2", "Why was nobody told?", "1 November 2025 to 1 November 2026"} <= set(words)
    assert (site.reads("terms")["document"], site.reads("terms")["shared"]) == (document.id, False)
    assert "sent already" in site.refused("terms", None)
    assert b"nobody told" not in site.database()


def test_a_delegate_agrees_for_the_seat_until_their_last_day(site) -> None:
    """What they agreed in time stands afterwards."""
    version = site.adds("terms-of-reference", TERMS)
    site.add_person("per-delegate")
    with site.unit() as uow:
        cover = {"delegate": True, "valid_until": site.desk.today(), "by": MANAGER}
        signing.appoint(site.case, "per-delegate", Seat.POLICE, **cover, **site.ports(uow))
    agree(site, version, "per-delegate")
    site.clock.move(days=1)
    late = {"version": version, "answer": "change", "comment": "No"}
    assert "may sign for a partner today" in site.refused("terms-agreed", late, "per-delegate")
    assert site.reads("terms")["answers"]["police"] == "agree"


def test_a_conflict_of_interest_is_recorded_or_blocks_the_appointment(site) -> None:
    """Staff of the case cannot review it, and somebody of an agency that was asked must declare."""
    site.add_person("per-nurse", (Role.REVIEWER.value,), site.agencies[0])
    site.ask(site.case)
    with site.unit() as uow:
        # Only an earlier release could make a signatory the reviewer too.
        role, now = Role.REVIEWER.value, site.clock.now()
        uow.add(CaseMembership("mem-earlier", site.case, LA, role, "REVIEWER", now, MANAGER))
    for changes, words in (
        ({"person": LA}, "another role on the case"),
        ({"independent": "no"}, "must be independent"),
        ({"conflicts": "declared"}, "Enter the conflict"),
        ({"person": "per-nurse"}, "Their agency was asked"),
        ({"person": ICB}, "Choose from the answers"),
    ):
        assert words in site.refused("reviewer-appointed", APPOINTMENT | changes)
    assert site.find(CaseMembership, person=(REVIEWER, "per-nurse")) == []
    assert site.find(Dispatch) == []


def test_an_appointment_grants_the_role_and_is_notified_once(site) -> None:
    """A correction of what was declared starts no clock and sends nothing again."""
    assert site.call("GET", "meeting", None, REVIEWER).status_code == 404
    site.adds("reviewer-appointed", APPOINTMENT)
    site.adds("reviewer-appointed", APPOINTMENT | {"checks": "Vetted in May."})
    assert site.reads("meeting", REVIEWER) == []
    assert site.call("GET", "reviewer-appointed", None, REVIEWER).status_code in {403, 404}
    assert sorted(one.body for one in site.find(Dispatch)) == ["dfe", "ofsted", "panel"]
    assert [one.kind for one in site.find(ClockFact)].count(FactKind.REVIEWER_APPOINTED) == 1
    removal = {"person": REVIEWER, "why": "conflict", "reason": "She knew the family."}
    site.adds("reviewer-removed", removal)
    assert site.call("GET", "meeting", None, REVIEWER).status_code == 404
    assert len(site.find(Dispatch, notice="reviewer-removed")) == 3
    assert "has no reviewer" in site.refused("reviewer-removed", removal)
    assert "She knew the family." in site.manager.get(f"/cases/{site.case}/reviewer-removed").text


def test_the_task_list_names_a_reviewer_who_was_only_invited(site) -> None:
    """Another's appointment does not hide it, and their own ends it."""

    def task():
        tasks = site.reads("review")["tasks"]
        (found,) = (one for one in tasks if one["title"] == "Appoint a reviewer")
        return found["status"], found["words"]

    assert task() == ("To do", "")
    site.adds("reviewer-appointed", APPOINTMENT)
    site.add_person("per-invited", (Role.REVIEWER.value,))
    with site.unit() as uow:
        site.desk.staff.grant(site.case, "per-invited", Role.REVIEWER, "", by=MANAGER, uow=uow)
        name = site.desk.staff.person_names({"per-invited"}, uow)["per-invited"]
    missing = f"No record of independence or conflicts of interest for {name}."
    assert (task()[0], missing in task()[1]) == ("To do", True)
    assert missing in site.manager.get(f"/cases/{site.case}/review").text
    site.adds("reviewer-appointed", APPOINTMENT | {"person": "per-invited"})
    assert task() == ("Completed", "")


def test_the_task_list_tells_duties_from_what_may_never_be_needed(site) -> None:
    """The partners must check a review; they need not remove anybody."""

    def standing(*titles):
        tasks = {one["title"]: one["status"] for one in site.reads("review")["tasks"]}
        return [tasks[one] for one in titles]

    assert standing("Check progress and quality", "Remove a reviewer") == ["To do", "If needed"]
    site.adds("review-check", {"on_time": "yes", "quality": "yes"})
    assert standing("Check progress and quality") == ["Completed"]


def test_every_step_says_which_case_it_is_of(site) -> None:
    """A manager with two cases open must not publish or take down the wrong one."""
    review = site.reads("review")
    more = [f"/cases/{site.case}/{one}" for one in ("takedown", "breaches")]
    for address in (*(one["address"] for one in review["tasks"]), *more):
        if not address.endswith("/correspondence"):  # notification's: see test_merged_pages.py
            assert review["reference"] in site.manager.follow(address).text, address


def test_a_national_review_needs_the_panel_each_case_and_the_pool(site) -> None:
    """Its reviewer comes from the pool, or there is a reason why not."""
    local = site.case
    site.case = site.national_review(local)
    assert "panel" not in {one["section"] for one in site.reads("review")["tasks"]}
    version = site.adds("terms-of-reference", TERMS)
    agree(site, version, MANAGER)
    assert site.reads("terms")["answers"] == {"panel": "agree", local: ""}
    site.agrees_from_outside(version, LA)
    assert site.reads("terms")["agreed"]
    assert "Nobody of this name is in the pool" in site.refused("reviewer-appointed", APPOINTMENT)
    site.adds("reviewer-appointed", APPOINTMENT | {"outside_pool": "Nobody is free."})
    site.add_person("per-pooled", (Role.REVIEWER.value,))
    site.into_pool("Name of per-pooled")
    site.adds("reviewer-appointed", APPOINTMENT | {"person": "per-pooled"})


def test_a_check_restarts_its_clock_and_a_request_is_chased_until_answered(site) -> None:
    """The reviewer reads a request only once it is checked for names."""
    due = site.due("C16")
    site.clock.move(days=7)
    assert "what will be done" in site.refused("review-check", {"on_time": "no", "quality": "yes"})
    site.adds("review-check", {"on_time": "yes", "quality": "yes"}, LA)
    assert site.due("C16") > due
    asked = {"wanted": "draft", "words": "Please send a draft.", "due": "2026-12-20"}
    assert "Appoint a reviewer first" in site.refused("reviewer-request", asked)
    site.adds("reviewer-appointed", APPOINTMENT)
    answered, waiting = (site.adds("reviewer-request", asked, LA) for _ in range(2))
    assert "Please send" not in str(site.reads("reviewer-request", REVIEWER))
    site.clear_texts()
    assert "Please send" in str(site.reads("reviewer-request", REVIEWER))
    site.adds("reviewer-answer", {"to": answered, "words": "It is handed in."}, REVIEWER)
    assert "It is handed in." in site.manager.get(f"/cases/{site.case}/reviewer-request").text
    site.remind(days=13)
    assert [one["about"] for one in site.notices("reviewer-answer-due")] == [waiting]


def test_a_meeting_has_papers_and_actions_whose_owners_are_reminded(site) -> None:
    """They stay with a meeting that is moved, and only the owner or the manager ends an action."""
    site.adds("reviewer-appointed", APPOINTMENT)
    event = {"sort": "practitioner-event", "held_at": "2026-12-07T10:00:00Z", "purpose": "To learn"}
    meeting = site.adds("meeting", event, REVIEWER)
    paper = site.browser(REVIEWER).api(
        "POST", f"/cases/{site.case}/papers?purpose=meeting-paper&name=agenda.pdf", data=b"%PDF"
    )
    site.adds("meeting-paper", {"meeting": meeting, "paper": paper.json["id"]}, REVIEWER)
    action = {"meeting": meeting, "what": "Share the notes", "owner": LA, "due": "2026-12-10"}
    done, waiting = (site.adds("meeting-action", action) for _ in range(2))
    site.adds("meeting", event | {"held_at": "2026-12-08T10:00:00Z", "replaces": meeting})
    for kind in ("meeting-paper", "meeting-action"):
        page = site.manager.get(f"/cases/{site.case}/{kind}").text
        assert page.count("Practitioner event, Tuesday 8 December 2026") > 1
    assert "Only its owner" in site.refused("action-done", {"to": done}, ICB)
    site.adds("action-done", {"to": done}, LA)
    site.remind(days=9)
    assert site.notices("meeting-action-due") == []
    site.remind(days=1)
    site.remind(days=1)
    (reminder,) = site.notices("meeting-action-due")
    assert (reminder["about"], reminder["people"]) == (waiting, [LA])
