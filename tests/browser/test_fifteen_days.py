"""From an agency's referral to the acknowledged pack and the family's letter, in Chromium.

No administrator signs in. The manager types no address: she follows the case page. Emails go
through a real mail server, and whoever is new comes in by the link in theirs.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

import pytest

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.intake.domain.decision.decisions import Outcome
from shared.domain.calendar import LONDON
from tests.browser import (
    desk_steps,
    file_steps,
    guest_steps,
    reading_steps,
    review_steps,
    start_steps,
    writing_steps,
)
from tests.browser.cast import Cast
from tests.browser.task_steps import (
    clocks_are,
    do_next,
    do_task,
    next_is,
    open_case,
    open_tab,
    returns_are,
)
from tests.browser.visitor import PHONE
from tests.builders.notification.mailbox import ADDRESS, attachments, pages, parsed, to_panel
from tests.installations import Apart, Lockgate, add_staff, fresh_settings
from tests.simulators.smtp import Relay, relay, write_certificate

pytestmark = [pytest.mark.server, pytest.mark.long]

CHILD, RELATIVE = "Tilly Doyle", "Joan Ashworth"
FAMILY = (("Child A", "child", CHILD), ("Grandmother", "relative", RELATIVE))
RETURN = f"Officers called at the home twice. {CHILD} was asleep, and {RELATIVE} let them in."
STRANGER, MOBILE = "Priyanka Oyelaran", "07700 900313"
INCIDENT = f"A neighbour, {STRANGER}, rang from {MOBILE} because {CHILD} was crying."
EQUALITY = "The family had little money, and nobody asked what help they needed."
WHY = "What services must learn is already clear, and a longer review would add little."
HIDDEN = ("Tilly", "Doyle", "Joan", "Ashworth", "Priyanka", "Oyelaran", "900313")
PARTNERSHIP, CONTACT = "Wharfe Safeguarding Children Partnership", "01632 960555"
POLICE, HOSPITAL = "West Riding Constabulary", "Calder Vale Hospitals"
READER, OFFICER, GRANDMOTHER = "second-reader", "occasional-officer", "family-grandmother"


@dataclass
class Days:
    """The people, the mail server that writes to them, and the reference of their case."""

    people: Cast
    mail: Relay
    folder: Path
    reference: str = ""

    def link_for(self, key: str) -> str:
        """The link in the first email to somebody."""
        address = f"{key}@example.org"
        mails = wait_for(
            f"an email to {key}",
            lambda: [one for one in map(parsed, self.mail.received) if address in one["To"]],
        )
        return re.search(rf"{self.people.base}/\S+", mails[0].get_body().get_content())[0]


@pytest.fixture(params=["embedded", "apart"])
def days(request, browser, tmp_path: Path, without_ocr) -> Iterator[Days]:
    """An installation that has the Panel's mailbox and a mail server with a certificate."""
    trusted = write_certificate(tmp_path / "relay.pem")
    with relay(certificate=trusted) as mail:
        extra = {
            "LOCKGATE_MAIL_URL": f"smtp+starttls://127.0.0.1:{mail.port}",
            "LOCKGATE_PANEL_MAILBOX": ADDRESS,
            "LOCKGATE_PARTNERSHIP_NAME": PARTNERSHIP,
            "SSL_CERT_FILE": str(trusted),
        }
        if request.param == "apart":
            servers = [request.getfixturevalue(name) for name in ("postgres_url", "amqp_url")]
            running: Lockgate | Apart = Apart(tmp_path / "data", *servers, extra)
            staff = running.settings
        else:
            settings = fresh_settings(tmp_path / "data")
            staff = add_staff(settings)
            running = Lockgate(settings, extra)
        try:
            base, known = running.settings.base_url, sign_ins(staff)
            yield Days(Cast(browser, base, known, strict=True), mail, tmp_path)
        finally:
            running.stop()


def test_from_a_referral_to_the_acknowledged_pack_and_the_letter(days):
    """Each duty is named in its turn, each clock starts and stops, and every page is sound."""
    for stage in (
        _notify, _ask, _gather_people, _answer, _read_and_redact, _write, _sign, _acknowledge,
        _tell_the_family, _close, _notify_a_death_without_a_review,
    ):  # fmt: skip
        stage(days)
    assert len(to_panel(days.mail.received)) == 1
    days.people.saw_no_fault()


def _notify(days: Days) -> None:
    """The hospital refers, the threshold is met, and the Panel is notified."""
    start_steps.refer(days.people("hospital-officer"), CHILD)
    manager = days.people("manager")
    days.reference = start_steps.take_on(manager)
    clocks_are(manager, C1="waits", C2="waits", C4="waits", C5="waits", C7="waits")
    do_next(manager, "Record when the local authority became aware")
    start_steps.become_aware(manager)
    clocks_are(manager, C1="runs", C2="runs", C4="waits", C5="waits", C7="waits")
    do_next(manager, "Notify the Panel: first decide on the threshold")
    start_steps.weigh_threshold(manager)
    do_next(manager, "Notify the Panel: first prepare the notification")
    start_steps.choose_kind(manager, "Serious harm, and")
    start_steps.describe(manager, CHILD, "Was seriously harmed")
    do_next(manager, "Notify the Panel, then record the reference and the time")
    start_steps.notify(manager, days.reference)
    clocks_are(manager, C1="done", C2="runs", C4="runs", C5="runs", C7="runs")


def _ask(days: Days) -> None:
    """The family goes on the register, and two agencies are asked about it."""
    manager = days.people("manager")
    next_is(manager, "Add the people to the register")
    do_task(manager, "Register of people and places")
    desk_steps.list_people(manager, FAMILY)
    do_next(manager, "Ask agencies for their records")
    desk_steps.ask(manager, POLICE, HOSPITAL)
    clocks_are(manager, C4="done")
    returns_are(manager, running=2, done=0)


def _gather_people(days: Days) -> None:
    """The partners are seated and told, a new second reader is invited, and safety comes first."""
    manager = days.people("manager")
    do_next(manager, "Name who signs for each partner")
    desk_steps.appoint_partners(manager)
    do_next(manager, "Tell the safeguarding partners")
    start_steps.tell_partners(manager)
    clocks_are(manager, C2="done")
    do_next(manager, "Add a redaction officer and a second reader")
    desk_steps.add_colleague(manager, "redaction-officer", "Redaction officer")
    desk_steps.add_colleague(manager, READER, "Second reader (approves redaction)", "Nadia Rahman")
    file_steps.join(days.people.comes(READER), days.link_for(READER))
    do_next(manager, "Record what is done for immediate safety")
    writing_steps.add_safety_action(manager)


def _answer(days: Days) -> None:
    """The hospital holds nothing; for the police somebody answers who has no account."""
    manager, hospital = days.people("manager"), days.people("hospital-officer")
    file_steps.open_request(hospital)
    file_steps.sign_nil_return(hospital)
    next_is(manager, "Waiting for 1 return from agencies")
    returns_are(manager, running=1, done=1)
    manager.follow(POLICE, "a request")
    guest_steps.invite_officer(manager, "Olu Bankole", f"{OFFICER}@example.org")
    officer = days.people.comes(OFFICER)
    guest_steps.come_in(officer, days.link_for(OFFICER), manager)
    officer.reads(CHILD)
    path = days.folder / "calls.txt"
    path.write_text(RETURN)
    file_steps.send(officer, path)
    file_steps.finish(officer)
    returns_are(manager, running=0, done=2)


def _read_and_redact(days: Days) -> None:
    """A partner reads the return with its names before anybody has redacted it."""
    manager, partner = days.people("manager"), days.people("la-partner")
    next_is(manager, "Write the rapid review")
    open_case(partner, days.reference)
    open_tab(partner, "Documents")
    partner.follow("P-01 Police return")
    partner.reload_until(RETURN)
    partner.look("a return with names")
    review_steps.redact(days.people("redaction-officer"), "P-01")
    review_steps.approve(days.people(READER), "P-01", "PANEL")


def _write(days: Days) -> None:
    """The manager and a partner write the rapid review, and it is redacted like any return."""
    manager, partner = days.people("manager"), days.people("la-partner")
    do_task(partner, "Write the rapid review")
    writing_steps.write_section(partner, "What happened", INCIDENT)
    do_next(manager, "Write the rapid review")
    manager.back()
    manager.reads(INCIDENT)
    writing_steps.write_section(manager, "Equality and diversity", EQUALITY)
    writing_steps.send_review(manager)
    review_steps.redact(days.people("redaction-officer"), "R-01")
    review_steps.approve(days.people(READER), "R-01", "PANEL")
    do_next(manager, "Write the decision")
    writing_steps.write_decision(manager, Outcome.OTHER_LEARNING, WHY)


def _sign(days: Days) -> None:
    """The manager sees the pack as a draft, and nothing leaves before the last signature."""
    manager = days.people("manager")
    next_is(manager, "Waiting for signatures: Local authority, Integrated care board, Police")
    do_task(manager, "The pack for the Panel")
    manager.reload_until("Download the draft pack")
    manager.look("draft pack")
    _is_the_review(manager.download("Cover, rapid review and decision"))
    for key, _ in desk_steps.SEATS:
        clocks_are(manager, C5="runs", C7="runs")
        assert to_panel(days.mail.received) == []
        reading_steps.sign(days.people(key), days.reference)
        manager.page.reload()


def _is_the_review(pdf: bytes) -> None:
    """It holds both writers' words and the decision, and nobody's name or number."""
    words = " ".join(pages(pdf))
    for said in (PARTNERSHIP, "A neighbour", "was crying", "Child A", EQUALITY, WHY):
        assert said in words
    assert [one for one in HIDDEN if one in words] == []


def _acknowledge(days: Days) -> None:
    """One email holds the pack. Sending stops the clock, and the Panel's answer is recorded."""
    manager = days.people("manager")
    [message] = wait_for("the pack", lambda: to_panel(days.mail.received))
    files = attachments(message)
    _is_the_review(files.pop(f"{days.reference}-rapid-review.pdf"))
    annex = " ".join(pages(files.pop("P-01-police-return.pdf")))
    assert "Officers called at the home twice" in annex
    assert [one for one in HIDDEN if one in annex + message.get_body().get_content()] == []
    assert sorted(files) == ["manifest.json", "manifest.sig"]
    next_is(manager, "Tell the family why")
    clocks_are(manager, C5="done", C7="done")
    do_task(manager, "The pack for the Panel")
    manager.reads("It was emailed on")
    assert "rehearsal" not in manager.page.inner_text("body").lower()
    manager.follow("Record the Panel\N{RIGHT SINGLE QUOTATION MARK}s acknowledgement")
    manager.day("acknowledged_at", datetime.now(LONDON))
    manager.press("Record the acknowledgement")
    do_task(manager, "The pack for the Panel")
    manager.reload_until("Acknowledged on")
    manager.look("pack acknowledged")


def _tell_the_family(days: Days) -> None:
    """The grandmother reads why on a phone, with a link and a code and nothing else."""
    manager = days.people("manager")
    do_next(manager, "Tell the family why")
    guest_steps.invite_relative(manager, "Grandmother", RELATIVE, f"{GRANDMOTHER}@example.org")
    do_next(manager, "Tell the family why")
    writing_steps.write_letter(manager, "Grandmother", CONTACT)
    kept = (RELATIVE, PARTNERSHIP, CONTACT)
    review_steps.redact(days.people("redaction-officer"), "F-01", kept)
    review_steps.approve(days.people(READER), "F-01", "FAMILY:Grandmother")
    link, relative = days.link_for(GRANDMOTHER), days.people.comes(GRANDMOTHER)
    do_task(manager, "People on this case")
    manager.follow(RELATIVE, "a relative's link")
    guest_steps.come_in(relative, link, manager)
    relative.follow("Letter to the family")
    assert relative.page.evaluate("window.innerWidth") == PHONE
    for said in (f"Dear {RELATIVE}", PARTNERSHIP, WHY, CONTACT):
        relative.reads(said)


def _close(days: Days) -> None:
    """The case can be closed while the Panel's answer is awaited."""
    manager = days.people("manager")
    do_task(manager, "Close the case")
    start_steps.close(manager)
    next_is(manager, "Nothing to do: ")


def _notify_a_death_without_a_review(days: Days) -> None:
    """A second case has only the clock for the Secretary of State and Ofsted."""
    manager = days.people("manager")
    reference = desk_steps.open_case(manager)
    do_task(manager, "Prepare the notification")
    start_steps.choose_kind(manager, "A looked-after child died")
    start_steps.describe(manager, "Sam Whitlock", "Died")
    clocks_are(manager, C1=None, C3="runs", C5=None)
    do_next(manager, "Notify the Secretary of State and Ofsted, then record")
    start_steps.notify(manager, reference)
    clocks_are(manager, C3="done")
    next_is(manager, "Close the case")
