"""From a half-written decision to the last signature, in a browser and through real redaction."""

import pytest

from services.commands.demo.stories.cast import REGISTER
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from services.intake.domain.decision.decisions import Criterion
from services.intake.domain.rapid_review.sections import SECTIONS
from tests.browser.visitor import Visitor, arrive
from tests.builders.journeys.own_documents import approve, proposed, submit

pytestmark = [pytest.mark.server, pytest.mark.slow, pytest.mark.long]

WHY = "Concerns about Child A were not brought together.\nThe partners met on 14 December 2026."


def test_a_decision_is_drafted_marked_passed_and_signed(lockgate, browser):
    """Every page is sound at both widths, and the form saves itself."""
    story = Story(lockgate.players(), lambda _: None)
    story.open_case()
    story.invite()
    # With days from the incident, the date in the reasons needs a second reader.
    story.fill_register({**REGISTER, "dates": {"PANEL": "day", "PARTNER": "day"}})
    case, faults, known = f"/cases/{story.case}", [], sign_ins(lockgate.settings)

    def visitor(key: str, step: int = 0) -> Visitor:
        arrived = arrive(browser, lockgate.settings.base_url, key, known, faults)
        arrived.step = step  # the story has used a code of some
        return arrived.sign_in()

    manager = visitor("manager", 1)
    _seat(manager, case)
    _draft(manager, case)
    place = _finish_the_rapid_review(story, case)
    _send(manager, case)

    approver = visitor("approver")
    approver.page.goto("/decisions")
    approver.follow("Check the highlighted words")
    approver.press("Allow the selected words")
    approver.refuses("words", says="Select the words that do not identify anybody")
    approver.page.get_by_label("14 December 2026").check()
    approver.press("Allow the selected words")
    manager.reload_until("Waiting for the rapid review")
    manager.look("waits for the rapid review")
    assert wait_for("approval", lambda: approve(story.players["approver"], place, "PANEL").ok)
    manager.reload_until("Ready to sign")

    for key in ("icb-partner", "la-partner", "police-partner"):
        _sign(visitor(key), dissents=key == "icb-partner")
    manager.reload_until("Signed by every partner")
    manager.look("signed")
    assert not faults


def _seat(manager: Visitor, case: str) -> None:
    manager.page.goto(f"{case}/people")
    partners = manager.page.get_by_text("Name the organisations, or add another partner")
    partners.click()
    manager.page.check("input[name=partner][value=police]")
    manager.press("Add the partner")
    manager.refuses("body", says="Enter the name of the organisation")
    manager.fill(body="Westshire Police")
    manager.press("Add the partner")
    manager.look("signatories")
    partners.click()
    manager.look("partners")
    manager.press("Remove partner and its signatories")
    assert "Westshire Police" not in manager.page.inner_text("main")


def _draft(manager: Visitor, case: str) -> None:
    manager.page.goto(f"{case}/decision")
    manager.look("nothing written")
    manager.follow("Write the decision")
    manager.fill(rationale=f"Tilly and Priya Raman. {WHY}")
    manager.reads("Saved at")
    manager.page.reload()
    assert manager.page.input_value("#rationale").endswith(WHY)
    manager.press("Send for checking")
    manager.refuses("outcome", says="Choose what the partners decide")


def _finish_the_rapid_review(story: Story, case: str) -> str:
    writer, here = story.players["manager"], f"{case}/rapid-review"
    for section in SECTIONS:
        writer.submit(here, f"{here}/sections/{section.key}", text="This was considered.")
    writer.submit(here, here)
    place, _ = proposed(story, here)
    submit(story, place)
    return place


def _send(manager: Visitor, case: str) -> None:
    manager.page.goto(f"{case}/decision/edit")
    manager.page.get_by_label("Commission a local").check()
    manager.page.get_by_label("A national review is not").check()
    manager.fill(national_reason="The learning is local.")
    for one in Criterion:
        manager.page.locator(f"[name={one}-met][value=yes]").check()
        manager.page.fill(f"#{one}-reason", "As the rapid review sets out.")
    manager.press("Send for checking")
    manager.reload_until("found in 3 places")
    manager.look("blocked")
    manager.follow("Change the words")
    manager.fill(rationale=WHY)
    manager.press("Send for checking")
    manager.reload_until("found in 1 place")
    manager.press("Ask a second reader")


def _sign(partner: Visitor, *, dissents: bool) -> None:
    partner.navigate("Decisions")
    partner.follow("Read and sign")
    if dissents:
        page = partner.page.url
        for link in ("R-01 Rapid review", "Read the Panel's copy", "Preview the pack"):
            partner.follow(link)
            assert "not found" not in partner.page.title()
            partner.page.goto(page)
        partner.fill(reason="A review would add nothing to the audit.")
    partner.page.get_by_label("I dissent" if dissents else "I agree").check()
    if partner.page.locator("input#code").count():
        partner.fill(code=partner.code())
    partner.press("Sign")
    partner.reads("Your signature has been recorded")
