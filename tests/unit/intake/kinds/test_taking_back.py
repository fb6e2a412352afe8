"""A manager's slips are taken back from History, and a date that cannot be true is refused."""

from datetime import date

import lxml.html
import pytest

from services.intake.domain.deadlines import due_dates
from services.intake.domain.decision.decisions import Decision, DecisionState
from services.intake.domain.dispatch import Dispatch
from services.intake.review.handlers.panel.pack_hold import set_hold
from shared.domain.access.policy import Role
from tests.builders.intake.brought_in import FINISHED, NOTIFIED, bring_in, refer
from tests.builders.intake.case_start import THRESHOLD, Manager, boxes, summary
from tests.builders.intake.clocks import ENGLAND
from tests.builders.intake.information_requests import HER, TRIAL, Answering
from tests.builders.intake.reviews import APPOINTMENT, REVIEWER
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE
from tests.plain_words import said


@pytest.fixture
def manager(site):
    """The manager of a case that was notified today."""
    made = Manager(site, site.open_case())
    site.appoint_all(made.case)
    made.sends("facts/aware", boxes("happened", made.now))
    made.notifies()
    return made


@pytest.fixture
def review(tmp_path):
    """A commissioned review whose signed pack has not left, some days later."""
    made = Answering(tmp_path)
    made.on(2026, 12, 10)
    yield made
    made.close()


def find_link(manager, called):
    """The page to which History's last link for such an entry leads."""
    history = lxml.html.fromstring(manager.reads("record"))
    links = history.xpath(f'//a[starts-with(., "Take back: {called}")]/@href')
    return links[-1].split("/", 3)[3]


def take_back(manager, called, **more):
    """Follow that link and send its form. Returns the answer."""
    page = find_link(manager, called)
    form = {"entry": page.partition("=")[2], "reason": "Wrong case", **more}
    manager.site.clock.move(minutes=1)
    here = f"/cases/{manager.case}"
    return manager.browser.send(f"{here}/taken-back", form, of=f"{here}/facts/aware")


def test_a_pack_that_never_went_is_due_again_and_waits_for_her_word(review):
    """Its acknowledgement goes first. The Panel is sent nothing by this."""
    manager = Manager(review, review.case)
    manager.sends("pack-sent", {"way": "post", **boxes("sent_at", manager.now)})
    manager.sends("pack-acknowledged", boxes("acknowledged_at", manager.now))
    refused = take_back(manager, "Pack sent")
    assert "a later entry depends on it" in summary(refused)["entry"]
    assert take_back(manager, "Pack acknowledged").status_code == 303
    assert review.find(Decision)[0].receipt == ""
    assert "Rapid review to the Panel. Due" in said(manager.reads(find_link(manager, "Pack sent")))

    assert take_back(manager, "Pack sent").location == f"/deliveries/cases/{review.case}/pack"
    assert manager.clocks()["C5"]["state"] == "running"
    assert "The Panel does not have the signed pack" in manager.reads()
    last = review.events("panel.note-taken-back")[-1].body
    assert (last["sent_at"], last["acknowledged_at"]) == (None, None)
    assert said(manager.reads("record")).count("Wrong case") >= 2
    assert [record["taken_back"] for record in review.reads("pack-sent")] == [True]


def test_a_notification_on_the_wrong_case_is_taken_back_after_the_case_was_closed(manager):
    """The partners were told of it, and that does not count for the real one."""
    withdrawn = {"reason": "Wrong case", **boxes("happened", manager.now)}
    manager.sends("facts/sin-withdrawn", withdrawn)
    manager.sends("closing", {"state": "closed", "reason": "Withdrawn"})
    assert "Notification withdrawn" in summary(take_back(manager, "Notification sent"))["entry"]
    for called in ("Notification withdrawn", "Notification sent", "Case closed"):
        assert take_back(manager, called).status_code == 303, called
    clocks = manager.clocks()
    assert [clocks[code]["state"] for code in ("C1", "C2")] == ["running", "running"]
    assert "SIN-1" not in manager.reads("notification-pack")


def test_a_corrected_record_leaves_no_old_date(site):
    """They were not told another way after all, so the late email counts."""
    manager = Manager(site, site.open_case())
    site.notify(manager.case)
    site.appoint_all(manager.case)
    told = {"way": "otherwise", "how": "By telephone", **boxes("told_at", manager.now)}
    manager.sends("partners-told", told)
    assert manager.clocks()["C2"]["on_time"] is True
    site.clock.move(days=18)
    manager.sends("partners-told", told | {"way": "email"})
    assert manager.clocks()["C2"]["on_time"] is False


def test_a_plan_to_publish_nothing_ends_the_deadline_for_copies_until_it_is_taken_back(review):
    """The earlier plan then counts again, with its date."""
    review.adds("publication-plan", {"outcome": "report", "planned_on": "2027-04-07"})
    due_on = review.due("C11")
    slip = review.adds("publication-plan", {"outcome": "not-published"})
    assert review.clock_of("C11")["state"] == "not-started"
    review.adds("taken-back", {"entry": slip, "reason": "A slip"})
    assert review.due("C11") == due_on


def test_a_threshold_decision_that_is_taken_back_is_owed_again(site):
    """Its page no longer shows it."""
    manager = Manager(site, site.open_case())
    manager.sends("facts/aware", boxes("happened", manager.now))
    manager.sends("threshold", {**THRESHOLD, "met": "no"})
    take_back(manager, "Threshold not met")
    assert "first decide on the threshold" in manager.reads()
    assert "As known today" not in manager.reads("threshold")


def test_taking_back_a_withdrawal_does_not_send_a_pack_that_all_have_signed(site, manager):
    """It waits for her word, and she is led to it."""
    version = site.open_for_signature(manager.case)
    site.sign(version, LA)
    site.sign(version, ICB)
    site.sign(version, POLICE)
    assert site.find(Decision)[0].state is DecisionState.COMPLETE
    manager.sends("facts/sin-withdrawn", {"reason": "A slip", **boxes("happened", manager.now)})
    assert take_back(manager, "Notification withdrawn").location.endswith("/pack")
    assert len(site.events("panel.note-taken-back")) == 1


def test_a_hold_is_lifted_only_when_she_says_so(review):
    """Nor can she take back what a partner or Lockgate recorded."""
    hold = review.adds("proceedings", {**TRIAL, "holds": "family"})
    assert "Confirm that you lift" in review.refused("taken-back", {"entry": hold, "reason": "No"})
    review.adds("taken-back", {"entry": hold, "reason": "No", "lift": ["yes"]})
    assert review.events("family-hold.changed")[-1].body["held"] is False
    theirs = review.adds("review-check", {"on_time": "yes", "quality": "yes"}, LA)
    emailed = review.adds("reviewer-appointed", APPOINTMENT)
    for entry in (theirs, emailed):
        assert "cannot be taken back" in review.refused(
            "taken-back", {"entry": entry, "reason": "No"}
        )
    assert (
        review.call("POST", "taken-back", {"entry": theirs, "reason": "No"}, LA).status_code == 404
    )


def test_an_appointment_that_told_nobody_takes_its_access_with_it(review):
    """The reviewer can no longer open the case."""
    entry = review.adds("reviewer-appointed", {**APPOINTMENT, "told_on": "2026-12-10"})
    assert review.browser(REVIEWER).get(f"/cases/{review.case}/review").status_code == 200
    review.adds("taken-back", {"entry": entry, "reason": "Wrong case"})
    assert review.browser(REVIEWER).get(f"/cases/{review.case}/review").status_code == 404


def test_a_request_that_nobody_made_holds_nothing(review):
    """Its later steps go first, and the other services hear of it."""
    review.receive(HER)
    (asked,) = review.reads("subject-access-request")
    more = {"to": review.to, "state": "extended", "reason": "Complex", "on": "2026-12-10"}
    extension = review.adds("information-extension", more)
    slip = {"reason": "Wrong case", "lift": ["yes"]}
    assert "depends on it" in review.refused("taken-back", {"entry": asked["id"], **slip})
    for entry in (extension, asked["id"]):
        review.adds("taken-back", {"entry": entry, **slip})
    assert review.events("request-hold.changed")[-1].body["held"] is False
    assert review.events("requester.changed")[-1].body["open"] is False
    assert review.events("deadline.changed")[-1].body["due_on"] == ""


def test_a_notice_that_did_not_go_another_way_is_owed_again(review):
    """Its deadline runs, and Lockgate does not send it by itself."""
    review.adds("reviewer-appointed", APPOINTMENT)
    notices = [notice.id for notice in review.find(Dispatch)]
    sent = {"notices": notices, "sent_at": review.clock.now().isoformat(), "way": "post"}
    entry = review.adds("sent-another-way", sent)
    assert review.clock_of("C9")["state"] == "stopped"
    review.adds("taken-back", {"entry": entry, "reason": "Not posted"})
    assert review.clock_of("C9")["state"] == "running"
    assert {notice.state for notice in review.find(Dispatch)} == {"stuck"}
    review.adds("sent-another-way", sent)
    assert review.clock_of("C9")["state"] == "stopped"


def test_a_step_from_before_lockgate_is_taken_back_in_the_same_way(site):
    """The case's stage follows."""
    steps = NOTIFIED | {"stage": "sent", "sent_on": "2024-11-25"}
    manager = Manager(site, bring_in(site.browser(MANAGER, Role.MANAGER), steps).json["id"])
    assert "Pack sent" in summary(take_back(manager, "Notification sent"))["entry"]
    assert take_back(manager, "Pack sent").status_code == 303
    assert manager.clocks()["C5"]["state"] == "late"


def test_a_form_names_the_case_and_the_deadline_that_it_ends(manager):
    """One that ends none says nothing."""
    manager.sends("working-title", {"title": "Head injury, Ward 4"})
    for page in ("pack-sent", "facts/sin-withdrawn", "closing"):
        (warning,) = lxml.html.fromstring(manager.reads(page)).xpath("//*[@data-at-stake]")
        assert "Head injury, Ward 4" in warning.text_content()
        assert "Rapid review to the Panel" in warning.text_content()
    assert "data-at-stake" not in manager.reads("data-breach")


def test_a_case_does_not_end_before_its_last_step(review):
    """The refusal has both dates and a link, on the page and in the API."""
    review.adds("review-check", {"on_time": "yes", "quality": "yes", "checked_on": "2026-12-08"})
    closing = {"state": "closed", "reason": "Done"}
    refused = review.call("POST", "closing", closing | {"decided_on": "2026-12-04"}).json
    assert "4 December 2026 cannot be before Tuesday 8 December 2026" in refused["detail"]
    manager = Manager(review, review.case)
    page = manager.tries("closing", closing | boxes("decided_on", date(2026, 12, 4)))
    assert f'href="{refused["facts"]["see"]}"' in page.text
    assert f'id="{refused["facts"]["see"].partition("#")[2]}"' in manager.reads("record")


def test_a_pack_is_dated_before_its_signatures_only_after_a_warning(site, manager):
    """They may have signed on paper first."""
    sent = {"way": "post", **boxes("sent_at", manager.now)}
    site.clock.move(days=1)
    version = site.open_for_signature(manager.case)
    for person in (LA, ICB, POLICE):
        site.sign(version, person)
    assert (
        "before the partners finished"
        in summary(manager.tries("pack-sent", sent))["before_signing"]
    )
    manager.sends("pack-sent", sent | {"before_signing": "yes"})


def test_a_saturday_after_the_sixth_working_day_is_too_early_to_publish():
    """Copies that went on 30 December."""
    assert due_dates.earliest_publication(date(2026, 12, 30), ENGLAND) == date(2027, 1, 11)


def test_the_only_notification_is_not_called_an_earlier_one(manager):
    """A corrected one is."""
    assert "an earlier record" not in manager.reads("notification-pack")
    manager.notifies("SIN-2")
    assert manager.reads("notification-pack").count("an earlier record") == 1


def test_the_date_of_awareness_begins_as_the_referral_has_it(site):
    """She took the case on without recording it."""
    case = refer(site, aware_at="2026-11-26T14:30:00Z")
    manager = Manager(site, case)
    manager.browser.send(f"/cases/{case}/take-on", {}, of="/cases")
    (form,) = lxml.html.fromstring(manager.reads("facts/aware")).xpath("//main//form")
    assert (form.fields["happened-day"], form.fields["happened-time"]) == ("26", "14:30")


def test_a_signed_pack_on_hold_that_went_another_way_is_not_sent_again(site, manager):
    """The decision is complete, and its pack is known as sent from the start."""
    version = site.open_for_signature(manager.case)
    with site.unit() as uow:
        set_hold(version.decision, held=True, by=MANAGER, **site.ports(uow))
    sent = {"way": "post", **boxes("sent_at", manager.now)}
    site.clock.move(days=1)
    for person in (LA, ICB, POLICE):
        site.sign(version, person)
    assert "before_signing" in summary(manager.tries("pack-sent", sent))
    manager.sends("pack-sent", sent | {"before_signing": "yes"})
    assert "on hold" not in manager.reads()
    assert manager.clocks()["C10"]["state"] == "running"
    assert len(site.events("decision.completed-after-sending")) == 1
    assert site.events("decision.completed") == []
    assert take_back(manager, "Pack sent").location.endswith("/pack")


def test_a_form_that_is_sent_twice_is_taken_back_once(site):
    """The second press records nothing."""
    manager = Manager(site, site.open_case())
    manager.sends("facts/aware", boxes("happened", manager.now))
    today = boxes("happened", manager.now)
    for page, form, called, code in (
        ("threshold", {**THRESHOLD, "met": "no"}, "Threshold not met", "C1"),
        ("facts/sin-sent", {"reference": "SIN-1", **today}, "Notification sent", "C1"),
        ("pack-sent", {"way": "post", **boxes("sent_at", manager.now)}, "Pack sent", "C5"),
    ):
        if page == "pack-sent":
            manager.sends("facts/sin-sent", {"reference": "SIN-1", **today})
        manager.sends(page, form)
        manager.sends(page, form)
        take_back(manager, called)
        assert manager.clocks()[code]["state"] == "running", page


def test_a_changed_date_cannot_pass_a_step_that_follows_it(site, manager):
    """A later awareness is still news when it is recorded as that, and not as a change."""
    site.clock.move(days=2)
    later = {"reason": "A slip", **boxes("happened", manager.now)}
    assert "cannot be after" in summary(manager.tries("facts/aware?change=yes", later))["happened"]
    manager.sends("closing", {"state": "closed", "reason": "Done"})
    site.clock.move(days=2)
    notified = {"reference": "SIN-1", "sent_at": manager.now.isoformat()}
    refused = manager.browser.api("POST", f"/cases/{manager.case}/notification", json=notified)
    assert "(case closed)" in refused.json["detail"]


def test_a_case_that_is_brought_in_does_not_end_before_its_last_step(site):
    """The refusal has both dates."""
    refused = bring_in(site.browser(MANAGER, Role.MANAGER), FINISHED | {"closed_on": "2025-01-06"})
    assert "6 January 2025 cannot be before Thursday 1 May 2025" in refused.json["detail"]


def test_a_corrected_pack_that_goes_later_does_not_make_the_first_one_late(review):
    """Its own date can still be changed, and taken back."""
    manager = Manager(review, review.case)
    manager.sends("pack-sent", {"way": "post", **boxes("sent_at", manager.now)})
    review.on(2027, 2, 1)
    version = review.open_for_signature(review.case)
    for person in (LA, ICB, POLICE):
        review.sign(version, person)
    for _ in ("recorded", "changed"):
        review.clock.move(days=1)
        manager.sends("pack-sent", {"way": "post", **boxes("sent_at", manager.now)})
        assert manager.clocks()["C5"]["stopped_on"] == "2026-12-10"
    assert manager.reads("record").count("Replaced") == 1
    for _ in ("changed", "recorded"):
        take_back(manager, "Pack sent")
    assert manager.clocks()["C5"]["stopped_on"] == "2026-12-10"
    assert "The Panel does not have the signed pack" in manager.reads()


def test_the_reason_is_for_managers_and_partners(site, manager):
    """A redaction officer sees only that the entry was taken back."""
    site.add_person("per-officer")
    with site.unit() as uow:
        site.desk.staff.grant(
            manager.case, "per-officer", Role.REDACTION_OFFICER, "", by=MANAGER, uow=uow
        )
    take_back(manager, "Notification sent")
    history = f"/cases/{manager.case}/record"
    assert "Wrong case" in site.browser(LA).get(history).text
    for_officer = site.browser("per-officer").get(history).text
    assert ("Taken back" in for_officer, "Wrong case" in for_officer) == (True, False)
