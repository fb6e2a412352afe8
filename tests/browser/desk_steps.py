"""What the administrator and the partnership manager do, through pages only."""

import json
from collections.abc import Iterable
from datetime import datetime, timedelta

from services.commands.demo.stories import cast
from services.commands.demo.stories.people import AGENCIES, PLAYERS
from shared.domain.calendar import LONDON
from tests.browser.task_steps import do_task, open_tab
from tests.browser.visitor import Visitor

PEOPLE = {one.key: f"{one.job} ({one.email})" for one in PLAYERS}
NEW_OFFICER = "Tenancy records officer"
CHILD, *REST = cast.REGISTER["entries"]
ON_THE_CASE = (
    ("redaction-officer", "Redaction officer", ""),
    ("approver", "Second reader (approves redaction)", ""),
    ("reviewer", "Independent reviewer", ""),
    ("family-one", "Family member or advocate", "Father A"),
    ("family-two", "Family member or advocate", "Father B"),
)
SEATS = (
    ("la-partner", "Local authority"),
    ("icb-partner", "Integrated care board"),
    ("police-partner", "Police"),
)


def invite_officer(admin: Visitor) -> str:
    """Add a person with a role at an agency; the answer is the link to hand to them."""
    admin.navigate("People")
    admin.follow("Add a person")
    admin.press("Add and invite")
    admin.refuses("name", says="Enter a name")
    admin.fill(name=NEW_OFFICER, email="new-officer@example.org")
    admin.page.get_by_label("Agency records officer").check()
    admin.page.select_option("#agency", label="Calder Homes")
    admin.press("Add and invite")
    admin.reads("The link is shown only now")
    admin.look("invitation made")
    return admin.page.locator(".lockgate-id").inner_text().strip()


def give_role(admin: Visitor) -> None:
    """Open a person's page and give them a role that holds everywhere."""
    admin.navigate("People")
    admin.follow("Data protection officer", "a person")
    admin.page.get_by_label("Auditor").check()
    admin.press("Save roles")
    admin.reads("Data protection officer")
    admin.look("roles saved")


def open_case(manager: Visitor) -> str:
    """Open a case of which the local authority knows since yesterday; gives its reference."""
    manager.navigate("Cases")
    manager.follow("Open a case")
    manager.fill(aware__day="99", aware__month="1", aware__year="2026")
    manager.press("Open case")
    manager.refuses("aware", says="Enter a real date")
    manager.day("aware", datetime.now(LONDON) - timedelta(days=1))
    manager.fill(reason="The duty manager rang late in the evening.")
    manager.press("Open case")
    manager.page.wait_for_selector("#tasks")
    manager.look("new case")
    return manager.page.inner_text("h1")


def unfold_colleague_form(manager: Visitor) -> None:
    """Open "Add a colleague", which is folded once the case has its redaction staff."""
    for folded in manager.page.locator("details:not([open]):has(#add) > summary").all():
        folded.click()


def add_colleague(manager: Visitor, key: str, role: str, name: str = "", label: str = "") -> None:
    """Give somebody a role by their address: with a name if they are new, a label if family."""
    unfold_colleague_form(manager)
    manager.fill(email=f"{key}@example.org", name=name)
    manager.page.select_option("#role", label=role)
    if label:
        manager.page.select_option("#audience", label)
    manager.press("Add to the case")
    manager.reads("We are emailing them a link" if name else "The role was added")


def add_people(manager: Visitor) -> None:
    """Put those on the case who redact and who read."""
    unfold_colleague_form(manager)
    manager.press("Add to the case")
    manager.refuses("person", says="Choose a person")
    for key, role, relative in ON_THE_CASE:
        add_colleague(manager, key, role, label=relative)
    manager.look("people on the case")


def appoint_partners(manager: Visitor) -> None:
    """Put the three partners on the case, and say for whom each signs."""
    manager.press("Appoint")
    manager.refuses("signatory-person", says="Choose a person")
    for key, seat in SEATS:
        manager.page.fill("#signatory-email", f"{key}@example.org")
        manager.page.get_by_role("radio", name=seat, exact=True).check()
        manager.press("Appoint")
        manager.reads("The signatory was appointed")
    manager.look("signatories")


def list_people(manager: Visitor, rows: Iterable[tuple[str, str, str]]) -> None:
    """Enter label, role and name of each person in the register's table."""
    manager.press("Add or change people")
    for number, (label, role, name) in enumerate(rows, start=1):
        manager.fill(**{f"label-{number}": label, f"names-{number}": name})
        manager.page.select_option(f"#role-{number}", role)
    manager.press("Save")
    manager.reads("The register was saved")


def fill_register(manager: Visitor) -> None:
    """One entry by its form, then the whole register by import."""
    manager.follow("Add an entry")
    manager.press("Save")
    manager.refuses("label", says="label")
    manager.fill(label=CHILD["label"], names="\n".join(CHILD["names"]))
    manager.page.get_by_label("A person", exact=True).check()
    manager.page.select_option("#role", label="Child who died or was harmed")
    manager.fill(identifiers="\n".join(f"{n['type']}: {n['value']}" for n in CHILD["identifiers"]))
    manager.fill(dob__day="99", dob__month="1", dob__year="2021")
    manager.press("Save")
    manager.refuses("dob", says="Enter a real date")
    manager.day("dob", datetime.fromisoformat(CHILD["dob"]))
    manager.press("Save")
    manager.reads("The register was saved")
    manager.look("register with one entry")
    manager.follow(f"Change {CHILD['label']}", "change an entry")
    manager.follow("Remove this entry")
    manager.press(f"Remove {CHILD['label']}")
    manager.reads("The entry was removed")
    manager.follow("Import a register")
    manager.fill(register="{")
    manager.press("Import")
    manager.refuses("register", says="")
    case = manager.page.url.split("/cases/")[1].split("/")[0]
    manager.fill(register=json.dumps({**cast.REGISTER, "case": case}))
    manager.press("Import")
    manager.reads("The register was imported")
    manager.look("register imported")


def ask(manager: Visitor, *agencies: str) -> None:
    """Send one letter to these agencies."""
    for agency in agencies:
        manager.page.get_by_label(agency).check()
    manager.fill(
        asked="Please send your records of contact with the family since January 2026.",
        contact="The business unit, 01632 960001",
    )
    manager.press("Send the requests")
    manager.reads(f"{len(agencies)} agencies were asked" if agencies[1:] else "1 agency was asked")


def ask_agencies(manager: Visitor) -> None:
    """One letter to all four agencies; one is taken back and asked again."""
    manager.press("Send the requests")
    manager.refuses("agencies", says="Choose at least one agency")
    ask(manager, *(one.name for one in AGENCIES))
    manager.look("case with requests")
    open_tab(manager, "Documents")
    manager.follow("Calder Homes", "a request as the manager sees it")
    manager.press("Withdraw the request")
    manager.reads("The request was withdrawn")
    do_task(manager, "Ask agencies for records")
    ask(manager, "Calder Homes")
