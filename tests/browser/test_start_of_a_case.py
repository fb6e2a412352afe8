"""From an agency's referral to the notification, in a browser."""

from datetime import datetime

import pytest

from services.commands.demo.stories.people import PLAYERS, sign_ins
from shared.domain.calendar import LONDON
from tests.browser.visitor import arrive
from tests.builders.intake.case_start import REFERRAL, THRESHOLD

pytestmark = [pytest.mark.server, pytest.mark.slow, pytest.mark.long]


def test_a_referral_becomes_a_notification(lockgate, browser):
    """Every page is sound at both widths, and a copy button puts its answer on the clipboard."""
    faults, known = [], sign_ins(lockgate.settings)
    officer, manager, partner = (
        arrive(browser, lockgate.settings.base_url, key, known, faults).sign_in()
        for key in ("hospital-officer", "manager", "police-partner")
    )
    officer.navigate("Refer a case")
    officer.press("Send the referral")
    officer.refuses("children", says="Enter what you know of the child")
    officer.fill(**REFERRAL, parents="Mother's partner: Tom O'Neill, 3/4/1995")
    officer.press("Send the referral")
    officer.reads("Not assigned to a manager yet")
    officer.look("referred")

    manager.navigate("Cases")
    manager.follow("Read it first")
    manager.press("Assign to me")
    case = manager.page.url
    manager.page.goto(f"{case.replace('/cases/', '/redaction/cases/')}/register")
    manager.reload_until("Mother's partner")
    manager.page.goto(case)
    _weigh(case, manager, partner, lockgate.players())
    _prepare(case, manager)
    manager.page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    manager.page.get_by_role("button", name="Copy : The incident, What happened?").click()
    manager.reads("Copied: The incident")
    assert manager.page.evaluate("navigator.clipboard.readText()") == "A fall is claimed.\nAt home."
    manager.page.emulate_media(media="print")
    assert not manager.page.locator("main button:visible").count()
    manager.look("pack in print")
    manager.page.emulate_media(media="screen")

    manager.fill(reference="SIN-1")
    manager.day("happened", datetime.now(LONDON))
    manager.press("Record that it was sent")
    for page in ("partners-told", "closing"):
        manager.page.goto(f"{case}/{page}")
        manager.look(page)
    officer.reload_until("The local authority has sent a notification")
    assert not faults


def _weigh(case, manager, partner, players):
    """The police give their view, that of the care board is noted, and the threshold is met."""
    address = next(one.email for one in PLAYERS if one.key == partner.key)
    people = players["administrator"].api("GET", "/api/v1/people")
    seat = {"person": next(one["id"] for one in people if one["email"] == address)}
    path = f"/api/v1/cases/{case.rpartition('/')[2]}/signatories"
    token = manager.page.locator("meta[name=csrf-token]").get_attribute("content")
    headers = {
        "X-CSRFToken": token,
        "Sec-Fetch-Site": "same-origin",
        "Origin": case.split("/cases")[0],
    }
    assert manager.page.request.post(path, data=seat | {"seat": "police"}, headers=headers).ok
    partner.page.goto(f"{case}/threshold")
    partner.follow("Read the referral")
    partner.page.goto(f"{case}/threshold")
    partner.press("Give your view")
    partner.look("own view")
    partner.page.get_by_label("Not met").check()
    partner.fill(reasons="It may have been an accident.")
    partner.press("Record this view")
    partner.look("threshold")

    manager.page.goto(f"{case}/facts/aware")
    manager.look("awareness")
    manager.day("happened", datetime.now(LONDON))
    manager.fill(who="The duty manager", how="The hospital's referral")
    manager.press("Record")
    manager.page.goto(f"{case}/threshold")
    manager.follow("Ask the partners for their views")
    manager.back()
    manager.follow("Note a view")
    for label in ("Integrated care board", "Met"):
        manager.page.get_by_label(label, exact=True).check()
    manager.fill(given_by="The designated nurse, by telephone", reasons="There are old fractures.")
    manager.press("Record this view")
    manager.look("threshold")
    manager.fill(**THRESHOLD)
    manager.page.get_by_label("Yes", exact=True).check()
    manager.press("Record the decision")
    manager.page.goto(f"{case}/threshold")
    manager.look("threshold decided")


def _prepare(case, manager):
    """The gaps of the pack lead to the forms, and these lead back."""
    manager.page.goto(f"{case}/notification-pack")
    manager.look("empty pack")
    manager.page.get_by_label("Serious harm, and").check()
    manager.press("Save")
    manager.follow("The incident")
    manager.day("happened_on", datetime.now(LONDON))
    manager.fill(description="A fall is claimed.\nAt home.")
    manager.press("Save")
    for title in ("Who notifies", "Family, agencies and action"):
        manager.follow(title)
        manager.back()
    manager.follow("Child 1")
    manager.page.get_by_label("Was seriously harmed").check()
    manager.fill(age="A few days old")
    manager.press("Save")
    manager.back()
    manager.look("pack")
