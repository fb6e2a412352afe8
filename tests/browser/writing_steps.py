"""The rapid review, the decision and a letter. Each step begins on the page of its task."""

from datetime import datetime

from services.commands.demo.stories.story import DECISION
from services.intake.domain.decision.decisions import Outcome
from services.intake.domain.family_letters import TELEPHONE
from shared.domain.calendar import LONDON
from tests.browser.visitor import Visitor


def add_safety_action(writer: Visitor) -> None:
    """One action, with its owner and its day."""
    writer.fill(what="See the other children at home.", owner="Team manager")
    writer.day("due", datetime.now(LONDON))
    writer.page.get_by_label("Yes", exact=True).check()
    writer.press("Save the action")
    writer.reads("The action is saved")


def write_section(writer: Visitor, heading: str, text: str) -> None:
    """Write one section, and be on the whole review again."""
    writer.follow(f"Write this section: {heading}", "a section")
    writer.fill(text=text)
    writer.press("Save and see the whole review")
    writer.reads(text)


def send_review(writer: Visitor) -> None:
    """Hand the review to redaction, and wait until it is a document."""
    writer.press("Send for redaction")
    writer.reload_until("Read R-01 Rapid review")
    writer.look("review sent")


def write_decision(manager: Visitor, outcome: Outcome, rationale: str) -> None:
    """Write the decision, with every accepted document annexed, and send it for checking."""
    manager.press("Send for checking")
    manager.refuses("outcome", says="Choose what the partners decide")
    manager.fill(rationale=rationale, national_reason=DECISION["national_reason"])
    manager.page.locator(f"[name=outcome][value={outcome}]").check()
    manager.page.locator(f"[name=national_view][value={DECISION['national_view']}]").check()
    for one in DECISION["answers"]:
        yes = "yes" if one["met"] else "no"
        manager.page.locator(f"[name={one['criterion']}-met][value={yes}]").check()
        manager.page.locator(f"[name={one['criterion']}-reason]").fill(one["reason"])
    for box in manager.page.locator("main [name=annexes]").all():
        box.check()
    manager.press("Send for checking")
    manager.reload_until("Ready to sign")
    manager.look("decision open for signature")


def write_letter(manager: Visitor, label: str, telephone: str) -> None:
    """Send the suggested letter to redaction, with a number to ring."""
    manager.follow(f"Write the letter to {label}")
    manager.fill(text=manager.page.input_value("#text").replace(TELEPHONE, telephone))
    manager.press("Send for redaction")
