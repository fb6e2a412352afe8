"""From an agency's referral to the notification. Each step begins on the page that it fills."""

from datetime import datetime

from shared.domain.calendar import LONDON
from tests.browser.visitor import Visitor


def refer(officer: Visitor, child: str) -> None:
    """An agency refers a child."""
    officer.navigate("Refer a case")
    officer.fill(
        children=child,
        what="Brought to hospital with a head injury.",
        why="The account does not explain it.",
        agreed_by="The named nurse",
        contact="Ward 4, 0113 496 0123",
    )
    officer.press("Send the referral")
    officer.reads("Not assigned to a manager yet")


def take_on(manager: Visitor) -> str:
    """Take the referred case from the board, and read the referral; gives the case's reference."""
    manager.navigate("Cases")
    manager.press("Assign to me")
    reference = manager.page.inner_text("h1")
    manager.follow("Read the referral")
    manager.reads("The account does not explain it.")
    return reference


def become_aware(manager: Visitor) -> None:
    """The local authority knows since this minute."""
    manager.day("happened", datetime.now(LONDON))
    manager.fill(who="The duty manager", how="The hospital's referral")
    manager.press("Record")


def weigh_threshold(manager: Visitor) -> None:
    """Write the threshold decision in words."""
    manager.press("Record the decision")
    manager.refuses("abuse_or_neglect", says="Enter whether abuse or neglect")
    manager.fill(
        abuse_or_neglect="A head injury that the account given does not explain.",
        death_or_harm="Serious harm: the child is in intensive care.",
        partners_views="All three agree.",
        reasons="Both limbs are met on what is known today.",
    )
    manager.page.get_by_label("Yes", exact=True).check()
    manager.press("Record the decision")
    manager.reads("The threshold decision has been recorded")


def choose_kind(manager: Visitor, kind: str) -> None:
    """On the notification's form, say what is notified."""
    manager.page.get_by_label(kind).check()


def describe(manager: Visitor, child: str, part: str) -> None:
    """On the notification's form, describe the incident and the child, and save it."""
    manager.day("incident_happened_on", datetime.now(LONDON))
    manager.fill(incident_description="A fall at home is claimed.")
    manager.page.get_by_label(part, exact=True).check()
    manager.fill(child_name=child)
    manager.press("Save")


def notify(manager: Visitor, reference: str) -> None:
    """Record that the notification has just been sent."""
    manager.press("Record")
    manager.refuses("happened", says="Enter the date")
    manager.fill(reference=f"SIN-{reference}")
    manager.day("happened", datetime.now(LONDON))
    manager.press("Record")
    manager.reads("The deadlines have been updated")


def tell_partners(manager: Visitor) -> None:
    """Have the partners emailed about the notification."""
    manager.page.get_by_label("Email them now").check()
    manager.press("Continue")


def close(manager: Visitor) -> None:
    """Close the case, with a reason."""
    manager.page.get_by_label("Close the case", exact=True).check()
    manager.fill(reason="Every duty is done.")
    manager.press("Record")
