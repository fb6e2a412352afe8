"""The pages of the pack in a browser, in each state, wide and narrow."""

import re
import zipfile
from dataclasses import replace

import pytest

from shared.domain.access.policy import Role
from shared.domain.errors import Invalid
from tests.browser.visitor import Visitor
from tests.builders.intake.room import MANAGER
from tests.builders.intake.site import Site
from tests.builders.notification.mailbox import ADDRESS, FILES, MAILBOX, MailSite
from tests.builders.notification.room import CASE, make_room
from tests.platform_kit import served

pytestmark = pytest.mark.long


def arrive(browser, base: str, key: str, token: str, faults: list[str]) -> Visitor:
    """Somebody with this access token, or none."""
    context = browser.new_context(base_url=base, accept_downloads=True)
    if token:
        context.add_cookies([{"name": "lockgate-access", "value": token, "url": base}])
    return Visitor(context.new_page(), key, "", "", faults)


def test_from_the_draft_to_the_download_with_a_code(browser, make_database, clock):
    """A refusal is tried again, the code is read out, and the Panel fetches the files."""
    room, faults = make_room(make_database, clock), []
    site = MailSite(room, room.mail, replace(MAILBOX, most_bytes=0)).people()
    room.hear("case.opened", reference="CSPR-2026-0001")
    site.announce("pack.drafted")
    site.approve("doc-r")

    def signed_in(base: str, key: str, person: str, *roles: Role) -> Visitor:
        token = site.client(person, *roles).get_cookie("lockgate-access").value
        return arrive(browser, base, key, token, faults)

    with served(site.app) as base:
        manager = signed_in(base, "manager", "per-manager", Role.MANAGER)
        manager.page.goto(f"/cases/{CASE}/pack")
        manager.look("draft")
        site.approve("doc-h")
        site.announce()
        room.mail.trouble = Invalid("mail-address", "no", smtp_status="550 5.1.1")
        site.turn(2)
        room.mail.trouble = None
        manager.page.reload()
        manager.look("refused")
        manager.press("Try again now")
        site.turn()
        manager.page.reload()
        manager.press("Make a code")
        manager.look("code")
        code = manager.page.locator(".lockgate-secret").inner_text()
        [sent] = [one for one in room.mail.sent if one.to == ADDRESS]
        panel = arrive(browser, base, "panel", "", faults)
        panel.page.goto(re.search(r"/collect/\w+", sent.body)[0])
        panel.fill(code="12")
        panel.press("Download the pack")
        panel.refuses("code", says="This code is wrong")
        panel.fill(code=code)
        with panel.page.expect_download() as waiting:
            panel.page.get_by_role("button", name="Download the pack").click()
        with zipfile.ZipFile(waiting.value.path()) as files:
            assert files.namelist() == FILES
        manager.page.goto(f"/cases/{CASE}/pack")
        manager.reload_until("Acknowledged on")
    with served(MailSite(room, room.mail, None, rehearsal=True).app) as base:
        secretariat = signed_in(base, "secretariat", "per-other", Role.PANEL)
        secretariat.page.goto("/packs")
        secretariat.look("packs in a rehearsal")
    assert faults == []


def test_the_manager_records_sending_and_acknowledgement(browser, tmp_path, request):
    """Each is a form with an error summary."""
    site, faults = Site(tmp_path), []
    request.addfinalizer(site.close)
    case = site.open_case()
    site.notify(case)
    with served(site.app) as base:
        manager = arrive(browser, base, "manager", site.token(MANAGER, Role.MANAGER), faults)
        manager.page.goto(f"/cases/{case}/pack-sent")
        manager.day("sent_at", site.clock.now())
        manager.press("Record as sent")
        manager.refuses("way", says="Choose how it was sent")
        manager.page.get_by_label("By secure email").check()
        manager.press("Record as sent")
        manager.page.goto(f"/cases/{case}/pack-acknowledged")
        manager.look("acknowledgement")
        manager.day("acknowledged_at", site.clock.now())
        manager.press("Record the acknowledgement")
        manager.reads("The acknowledgement has been recorded")
    assert faults == []
