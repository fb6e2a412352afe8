"""A step that was done before a case was brought in counts as done, and sends nothing again."""

import lxml.html
import pytest

from services.intake.domain.decision.decisions import Signature
from services.intake.domain.dispatch import Dispatch
from services.intake.domain.family_letters import GAPS, UNDECIDED
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.family import letters as family
from services.intake.review.handlers.figures import counting as figures
from shared.domain.access.policy import Role
from tests.builders.intake.brought_in import FINISHED, NOTIFIED, REVIEWING, bring_in, refer
from tests.builders.intake.case_start import Manager, told
from tests.builders.intake.room import LA, MANAGER

SENT = NOTIFIED | {"stage": "sent", "sent_on": "2024-11-25"}
APPOINTED = {
    "person": "per-reviewer",
    "independent": "yes",
    "conflicts": "none",
    "appointed_on": "2024-12-02",
}


@pytest.fixture
def manager(site):
    """Signed in, with a reviewer's account to choose."""
    site.add_person("per-reviewer", roles=(Role.REVIEWER.value,))
    return site.browser(MANAGER, Role.MANAGER)


def read_tasks(page):
    """Return the words of each task on a page, by its name."""
    rows = lxml.html.fromstring(page.text).find_class("govuk-task-list__item")
    return {
        row.get("id").removeprefix("task-"): " ".join(row.text_content().split()) for row in rows
    }


def suggest_letter(site, case):
    """Return the letter that the manager is offered for the father."""
    father = family.Relative("mem-1", "FAMILY:Father", {"per-father": "Tom"})
    with site.units() as uow:
        return family.suggested_letter(father, Recording(case, MANAGER, uow, site.desk))


def appoint(manager, case, **more):
    """Appoint the reviewer of 2024, and return the answer."""
    manager.site.clock.move(minutes=1)
    return manager.api("POST", f"/cases/{case}/reviewer-appointed", json=APPOINTED | more)


def read_notice_figures(site):
    """Return the dashboard's row for the notice of the reviewer."""
    with site.units() as uow:
        stages = figures.dashboard(uow=uow, desk=site.desk).stages
    return next(stage for stage in stages if stage.code == "C9")


@pytest.mark.parametrize(
    ("values", "says", "never"),
    [
        (NOTIFIED, UNDECIDED, "We decided"),
        (SENT, "We decided not to hold a longer review", UNDECIDED),
        (REVIEWING, "We decided to look more closely", UNDECIDED),
        (FINISHED, "The report has been published", "We will ask a reviewer"),
        (
            FINISHED | {"published_on": "", "unpublished_on": "2025-05-01"},
            "We decided not to publish",
            "has been published",
        ),
    ],
)
def test_a_letter_says_how_far_the_case_had_come(site, manager, values, says, never):
    """Lockgate does not hold the reasons for a decision taken elsewhere, so it leaves a gap."""
    letter = suggest_letter(site, bring_in(manager, values).json["id"])

    assert says in letter
    assert never not in letter
    assert ("[your reasons]" in letter) == (values is not NOTIFIED)
    assert "[your reasons]" in GAPS


def test_a_finished_case_shows_what_was_done_and_asks_for_nothing(site, manager):
    """What nobody spoke of is not called done, and nothing is called signed."""
    case = bring_in(manager, FINISHED).json["id"]
    tasks = read_tasks(manager.get(f"/cases/{case}"))

    done = {name for name, words in tasks.items() if "before the case was brought in" in words}
    assert done >= {"threshold", "notification", "review", "decision", "sign", "pack", "publish"}
    assert done.isdisjoint({"tell", "ask", "safety", "family", "panel-answer"})
    assert "no signature" in tasks["sign"]
    assert [name for name in tasks.keys() - done if "If needed" not in tasks[name]] == []
    assert site.find(Signature) == []
    steps = read_tasks(manager.get(f"/cases/{case}/review")).values()
    assert [step for step in steps if not step.endswith(("Completed", "If needed"))] == []
    assert any("before the case was brought in" in step for step in steps)


def test_agencies_that_were_asked_elsewhere_are_not_to_be_asked_again(manager):
    """So the rapid review can be written."""
    case = bring_in(manager, NOTIFIED | {"asked_on": "2024-11-07"}).json["id"]

    assert read_tasks(manager.get(f"/cases/{case}"))["ask"].endswith("Completed")


def test_partners_who_were_told_elsewhere_get_no_email_with_the_notification(site, manager):
    """The notification itself is recorded here."""
    early = {"stage": "not-notified", "notified_on": "", "reference": "", "told_on": "2024-11-05"}
    case = bring_in(manager, NOTIFIED | early).json["id"]
    site.appoint_all(case)
    site.notify(case)

    assert told(site, "partners-told") == []


@pytest.mark.parametrize(("values", "told_on"), [(FINISHED, ""), (REVIEWING, "2024-12-03")])
def test_an_appointment_that_was_announced_elsewhere_sends_nothing(site, manager, values, told_on):
    """The dashboard counts the days that it really took, or none."""
    case = bring_in(manager, values).json["id"]

    assert appoint(manager, case, **({"told_on": told_on} if told_on else {})).status_code == 201
    assert (site.find(Dispatch), told(site, "appointed-as-reviewer")) == ([], [])
    figures = read_notice_figures(site)
    assert (figures.missed, figures.running, figures.longest_taken) == (
        0,
        0,
        1 if told_on else None,
    )


def test_an_appointment_that_is_only_entered_late_sends_its_notices(site, manager):
    """So does one that was wrongly marked as announced, once that is corrected."""
    case = bring_in(manager, REVIEWING).json["id"]
    assert appoint(manager, case).status_code == 201
    assert len(site.find(Dispatch)) == 3

    other = bring_in(manager, REVIEWING, "two").json["id"]
    assert appoint(manager, other, told_on="2024-12-01").status_code == 422
    assert appoint(manager, other, told_on="2024-12-03").status_code == 201
    assert appoint(manager, other).status_code == 201
    assert appoint(manager, other).status_code == 201
    assert len(site.find(Dispatch, case=other)) == 3


def test_a_case_counts_in_the_year_in_which_it_began(site, manager):
    """It was brought in two years later."""
    bring_in(manager, FINISHED)
    with site.units() as uow:
        years = [figures.yearly(year, 4, uow=uow, desk=site.desk) for year in (2024, None)]

    assert [year.cases[0].count for year in years] == [1, 0]


def test_a_referral_on_today_shows_the_deadline_for_the_notification(site, manager):
    """Also once it is taken on, until somebody records when the local authority knew."""
    case = refer(site, aware_at="2024-10-28T10:00:00+00:00")
    assert "4 November 2024" in manager.get("/today").text

    Manager(site, case).sends("take-on", {})
    assert "4 November 2024" in site.browser(MANAGER, Role.MANAGER).get("/today").text


def test_a_referral_without_a_day_of_awareness_counts_from_its_arrival(site, manager):
    """Today says that the true deadline may be sooner."""
    refer(site)

    assert "sooner if the local authority knew earlier" in manager.get("/today").text


def test_partners_are_asked_to_confirm_a_decision_that_was_taken_elsewhere(site, manager):
    """They are emailed only once a publication waits for it."""
    case = bring_in(manager, REVIEWING).json["id"]
    site.appoint_all(case)
    confirming = f"/cases/{case}/earlier-decision"
    assert confirming in site.browser(LA, Role.SIGNATORY).get("/today").text
    assert confirming not in manager.get(f"/cases/{case}").text
    assert told(site, "earlier-decision-wanted") == []

    plan = {"outcome": "report", "planned_on": "2027-06-01"}
    assert manager.api("POST", f"/cases/{case}/publication-plan", json=plan).status_code == 201
    assert told(site, "earlier-decision-wanted") == [{Role.SIGNATORY}]


def test_a_published_review_can_be_brought_in_before_its_case_is_closed(site, manager):
    """Nothing then asks for a plan to publish, or for a partner's confirmation."""
    values = FINISHED | {"stage": "local-review", "closed_on": ""}
    case = bring_in(manager, values).json["id"]
    assert "The report has been published" in suggest_letter(site, case)
    assert "confirm the earlier decision" not in manager.get(f"/cases/{case}").text
    assert "Plan the publication first" not in manager.get(f"/cases/{case}/publishing").text


def test_a_reviewer_who_was_announced_elsewhere_causes_no_reminder_or_promise(site, manager):
    """Her deadline ended long ago, and the family is not told that one will be asked."""
    case = bring_in(manager, REVIEWING).json["id"]
    assert appoint(manager, case, told_on="2024-12-03").status_code == 201
    changes = [event.body for event in site.events("clock.changed") if event.body["code"] == "C9"]
    assert changes == []
    assert "We will ask a reviewer" not in suggest_letter(site, case)
