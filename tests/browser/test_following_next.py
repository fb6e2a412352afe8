"""Everybody follows only their own "Next", from a new case to the pack, in Chromium."""

from datetime import datetime
from pathlib import Path

import pytest

from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import DECISION
from services.intake.domain.decision.decisions import Outcome
from shared.domain.calendar import LONDON
from tests.browser import desk_steps, file_steps, paper_steps, start_steps, writing_steps
from tests.browser.cast import Cast
from tests.browser.task_steps import do_next, next_is, open_case, open_tab
from tests.browser.visitor import Visitor

pytestmark = [pytest.mark.server, pytest.mark.long]

CHILD = "Tilly Doyle"


def test_next_leads_to_the_pack_and_to_no_needless_redaction(
    without_ocr, lockgate, browser, tmp_path
):
    """The police's return is no annex and has no recipient, so nobody is sent to redact it."""
    people = Cast(browser, lockgate.settings.base_url, sign_ins(lockgate.settings))
    manager = people("manager")
    reference = _notify(manager)
    _gather(manager, people("police-officer"), tmp_path)
    officer, second_reader = people("redaction-officer"), people("approver")
    officer.page.goto(manager.page.url)
    officer.reads("Nothing for you to do")

    do_next(manager, "Write the rapid review")
    manager.back()
    writing_steps.write_section(manager, "Equality and diversity", "The family had little money.")
    writing_steps.send_review(manager)
    do_next(officer, "Redact documents (1)")
    officer.follow("Next document")
    paper_steps.check(officer)
    assert not officer.page.get_by_role("link", name="Next document").count()
    open_tab(officer, "Tasks")
    second_reader.page.goto(officer.page.url)
    do_next(second_reader, "Approve redacted documents (1)")
    second_reader.follow("Next document")
    paper_steps.agree(second_reader, "PANEL")

    do_next(manager, "Write the decision")
    _decide(manager)
    for key, _seat in desk_steps.SEATS:
        partner = people(key)
        open_case(partner, reference)
        do_next(partner, "Read and sign the decision")
        partner.page.locator("[name=choice][value=agree]").check()
        partner.fill(code=partner.code())
        partner.press("Sign")
    open_tab(manager, "History")
    manager.reload_until("Pack acknowledged")
    open_tab(manager, "Documents")
    manager.reads("It does not need redacting until a recipient is chosen")
    manager.follow("P-01 Police return")
    manager.back()
    assert manager.page.url.endswith("/board")
    open_tab(manager, "People")
    people.saw_no_fault()


def _notify(manager: Visitor) -> str:
    """Open a case and notify the Panel without a time of day, and return the case's reference."""
    manager.navigate("Cases")
    manager.follow("Open a case")
    manager.day("aware", datetime.now(LONDON))
    manager.press("Open case")
    reference = manager.page.inner_text("h1")
    do_next(manager, "Notify the Panel: first decide on the threshold")
    start_steps.weigh_threshold(manager)
    do_next(manager, "Notify the Panel: first prepare the notification")
    start_steps.choose_kind(manager, "Serious harm, and")
    start_steps.describe(manager, CHILD, "Was seriously harmed")
    do_next(manager, "Notify the Panel, then record")
    manager.day("happened", datetime.now(LONDON))
    manager.fill(reference="SIN-4471", happened__time="")
    manager.press("Record")
    return reference


def _gather(manager: Visitor, police: Visitor, folder: Path) -> None:
    """Do the second stage, during which the police answer."""
    do_next(manager, "Add the people to the register")
    manager.press("Add to the register")  # The notification has them, so nobody is typed again.
    do_next(manager, "Ask agencies for their records")
    desk_steps.ask(manager, "West Riding Constabulary")
    calls = folder / "calls.txt"
    calls.write_text(f"Officers called at the home twice. {CHILD} was asleep.")
    file_steps.open_request(police)
    file_steps.send(police, calls)
    file_steps.finish(police)
    open_tab(manager, "Documents")
    manager.reload_until("Waiting for decisions")
    do_next(manager, "Name who signs for each partner")
    desk_steps.appoint_partners(manager)
    do_next(manager, "Tell the safeguarding partners")
    start_steps.tell_partners(manager)
    do_next(manager, "Add a redaction officer and a second reader")
    desk_steps.add_colleague(manager, "redaction-officer", "Redaction officer")
    desk_steps.add_colleague(manager, "approver", "Second reader (approves redaction)")
    do_next(manager, "Record what is done for immediate safety")
    writing_steps.add_safety_action(manager)
    next_is(manager, "Write the rapid review")


def _decide(manager: Visitor) -> None:
    """Write a decision with no annex, and with no reason for what the Panel has not concluded."""
    manager.fill(rationale="The learning is clear.", national_reason=DECISION["national_reason"])
    manager.page.locator(f"[name=outcome][value={Outcome.OTHER_LEARNING}]").check()
    manager.page.locator(f"[name=national_view][value={DECISION['national_view']}]").check()
    for answer in DECISION["answers"]:
        manager.page.locator(f"[name={answer['criterion']}-met][value=no]").check()
        if answer["criterion"] != "panel-concluded":
            manager.page.locator(f"[name={answer['criterion']}-reason]").fill(answer["reason"])
    manager.press("Send for checking")
    manager.reload_until("Ready to sign")
