"""A real restore gives nobody access back, and destroys nothing, until somebody confirms it."""

import shutil
import sys
from collections.abc import Iterator
from copy import copy
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import pytest
from click.testing import CliRunner

from services.cli import cli
from services.commands.accounts import confirming
from services.intake.domain.case_records import CaseRecord
from services.intake.people.handlers import api_tokens
from services.intake.people.records import Person
from services.intake.review.handlers.destruction import DESTRUCTION
from shared.records.restore_holds import RestoreHold
from tests.builders.backups import Installation
from tests.builders.intake.people import PASSWORD
from tests.platform_kit import FakeClock
from tests.security.canary.programs import Program
from tests.security.canary.restoring import PAGE, confirm_section
from tests.security.canary.site import Browser, Site, open_site
from tests.security.canary.story import Story

pytestmark = pytest.mark.slow


@dataclass(frozen=True)
class Backup:
    """A staffed case whose destruction is proposed, an agency's token, and what the restore of them said."""

    story: Story
    token: str
    restored: Installation
    said: str


@dataclass(frozen=True)
class Scene:
    """A restored site of one test's own."""

    backup: Backup
    place: Installation
    site: Site

    @property
    def case(self) -> str:
        """The address of the case."""
        return f"/cases/{self.backup.story.first.id}"

    def confirm(self, *names: str) -> None:
        """The operator confirms these people while the site runs."""
        done = self.place.run("confirm-accounts", *(f"{name}@example.org" for name in names))
        assert done.exit_code == 0, done.output

    def try_sign_in(self, name: str) -> tuple[Browser, str]:
        """Their browser, and the page that answered the code."""
        self.site.clock.forward(30)
        browser = Browser(self.site, name)
        known = {"email": f"{name}@example.org", "password": PASSWORD}
        browser.call("POST", "/sign-in", form=known)
        answer = browser.send("POST", "/sign-in/code", form={"code": browser.make_code()})
        return browser, answer.text

    def sign_in(self, name: str) -> Browser:
        """Their browser, signed in."""
        browser, _ = self.try_sign_in(name)
        browser.read_page("/account")
        return browser

    def is_held(self, name: str) -> bool:
        """Whether signing in is refused, with the reason."""
        return "has not been confirmed" in self.try_sign_in(name)[1]


@pytest.fixture(scope="module")
def backup(tmp_path_factory) -> Backup:
    """Restored once, with no terminal."""
    folder = tmp_path_factory.mktemp("restored-access")
    first = Installation(folder / "first")
    clock = FakeClock()
    clock.forward((datetime.now(UTC) - clock.now()).total_seconds())  # ids take the real time
    with open_site(first.folder, clock) as site:
        story = Story(site)
        story.open_first_case()
        desk, officer = site.parts.people, story.ids["hospital"]
        with desk.uow_factory() as uow:
            ports = {"uow": uow, "vault": desk.vault, "key": desk.key, "clock": clock}
            agency = uow.get(Person, officer).agency
            token = api_tokens.issue(agency, "Records", ["request.see"], 30, by=officer, **ports)
            uow.commit()
        destruction = f"/library/api/v1/cases/{story.first.id}/destruction"
        holds = [hold["id"] for hold in story.manager.call("GET", f"{destruction}/holds")]
        story.manager.call(
            "POST", destruction, json={"reason": "erasure-ordered", "answered": holds}
        )
        site.deliver_events()
        for browser in story.people.values():
            browser.renew_access()
        assert first.run("backup", "make", folder / "backups").exit_code == 0
    second = Installation(folder / "second")
    shutil.copytree(first.folder / "keyring", second.folder / "keyring")
    (second.folder / "keys").mkdir(mode=0o700)
    shutil.copy(first.folder / "keys/root.key", second.folder / "keys")
    done = CliRunner().invoke(
        cli, ["restore", str(folder / "backups")], env=second.environment, input="y\n" * 9
    )
    assert done.exit_code == 0, done.output
    return Backup(story, token, second, done.output)


@pytest.fixture
def scene(backup: Backup, tmp_path) -> Iterator[Scene]:
    """The restored site, running."""
    place = Installation(shutil.copytree(backup.restored.folder, tmp_path / "data"))
    with open_site(place.folder, copy(backup.story.site.clock)) as site:
        yield Scene(backup, place, site)


def list_register_answers(who: Browser, case: str) -> list[int]:
    """How intake and redaction answer this person about the case."""
    who.renew_access()
    addresses = (case, f"/redaction/api/v1{case}/register")
    return [who.open("GET", address).status_code for address in addresses]


def test_sessions_and_tokens_have_ended_and_agencies_are_told(scene):
    """In every service, before any event is handled; a script's "y" has confirmed nobody."""
    story, site = scene.backup.story, scene.site
    for address in ("/api/v1/board", f"/library/api/v1{scene.case}/retention"):
        assert story.manager.copy(site).open("GET", address).status_code == 401
    assert list_register_answers(story.people["officer"].copy(site), scene.case) == [303, 401]
    assert Program(site, scene.backup.token).get("/api/v1/requests").status_code == 401
    assert "cannot sign in: manager (manager@example.org)" in scene.backup.said
    assert all(map(scene.is_held, ("manager", "administrator", "officer", "hospital", "auditor")))
    site.run_timers()
    mail = [file.read_text() for file in (site.folder / "mail").rglob("*") if file.is_file()]
    assert any("hospital@example.org" in text and "API tokens have" in text for text in mail)


def test_staff_reach_a_case_once_its_manager_has_confirmed_them(scene):
    """One press lets in those who are ticked, and takes off the case whoever is not."""
    scene.confirm("manager", "administrator")
    manager, administrator = scene.sign_in("manager"), scene.sign_in("administrator")
    assert (
        "Needs attention" in manager.read_page("/today").partition("after the restore</a>")[2][:200]
    )
    assert PAGE in administrator.read_page("/people")
    confirm_section(administrator, "/accounts", unticked="auditor@", only_ticked=True)
    officer, approver = scene.sign_in("officer"), scene.sign_in("approver")
    assert list_register_answers(officer, scene.case) == [403, 403]
    for address in ("/redaction/", "/today"):
        page = officer.read_page(address).partition("<main")[2]
        assert "since Lockgate was restored" in page
        assert "You have no" not in page
    assert scene.is_held("manager-2")
    assert "Deactivated" in administrator.read_page(f"/people/{scene.backup.story.ids['auditor']}")
    confirm_section(manager, scene.case, unticked="redaction officer", only_ticked=True)
    assert list_register_answers(officer, scene.case) == [404, 404]
    assert list_register_answers(approver, scene.case) == [200, 200]


def test_a_manager_lets_her_staff_sign_in_but_confirms_no_site_wide_role(scene):
    """Nobody on her case waits for the administrator."""
    scene.confirm("manager")
    confirm_section(scene.sign_in("manager"), scene.case)
    assert list_register_answers(scene.sign_in("officer"), scene.case) == [200, 200]
    names = ("partner", "reviewer", "auditor", "hospital", "officer-2")
    assert [scene.is_held(name) for name in names] == [False, False, True, True, True]


def test_another_manager_confirms_the_staff_after_a_working_day(scene):
    """She learns nothing of the family, and gets no access herself."""
    scene.confirm("manager-2")
    with scene.site.parts.people.uow_factory() as uow:
        (hold,) = uow.find(RestoreHold, what="person", about=scene.backup.story.ids["officer"])
    other, action = scene.sign_in("manager-2"), f"{scene.case}/staff{PAGE}"
    early = other.send("POST", action, page="/cases/new", form={hold.id: "reopen"})
    assert early.status_code == 409
    scene.site.clock.forward(timedelta(days=7).total_seconds())
    other = scene.sign_in("manager-2")
    assert "after the restore" in other.read_page("/today")
    assert "relative" not in other.read_page(PAGE)
    confirm_section(other, f"{scene.case}/staff")
    assert list_register_answers(scene.sign_in("officer"), scene.case) == [200, 200]
    assert list_register_answers(other, scene.case) == [404, 404]


def test_nothing_is_destroyed_until_the_holds_are_confirmed(scene):
    """The backup's proposal has ended, and neither an answer nor the staff lift the hold."""
    scene.confirm("manager")
    manager, destruction = scene.sign_in("manager"), f"/library/api/v1{scene.case}/destruction"

    def propose() -> str:
        holds = [hold["id"] for hold in manager.call("GET", f"{destruction}/holds")]
        sent = {"reason": "erasure-ordered", "answered": holds}
        return manager.send("POST", destruction, json=sent).json.get("code", "proposed")

    confirm_section(manager, scene.case, only_ticked=True)
    assert propose() == "case-held"
    confirm_section(manager, scene.case)
    with scene.site.parts.people.uow_factory() as uow:
        assert not uow.count(CaseRecord, record_kind=DESTRUCTION.name, holds=True)
    assert propose() == "proposed"


def test_an_unconfirmed_manager_and_the_operator_are_told_what_to_do(scene):
    """Only whoever restored can confirm her, and a wrong address is named."""
    assert "Ask whoever restored" in scene.try_sign_in("manager")[1]
    assert "Ask the partnership" in scene.try_sign_in("officer")[1]
    done = scene.place.run("confirm-accounts", "manager@example.org", "officer@example.org")
    assert "Not waiting: officer@example.org" in done.output
    assert "manager@" not in done.output


def test_the_operator_is_asked_at_a_terminal(scene, monkeypatch):
    """A no and an interruption both leave an account closed."""
    typed = iter(["y", "n"])

    def read_answer(_prompt: str) -> str:
        if answer := next(typed, ""):
            return answer
        raise KeyboardInterrupt

    monkeypatch.setattr("click.termui.visible_prompt_func", read_answer)
    for stream in (sys.stdin, sys.stdout):
        monkeypatch.setattr(stream, "isatty", lambda: True)
    confirming.ask_about_accounts(scene.place.settings)
    names = ("administrator", "manager", "manager-2")
    assert [scene.is_held(name) for name in names] == [False, True, True]


def test_links_that_a_deactivated_account_made_wait_for_a_manager(scene):
    """Whoever had the account may have made them for himself."""
    story = scene.backup.story
    scene.confirm("manager", "manager-2", "administrator")
    confirm_section(scene.sign_in("manager"), scene.case)
    (secret,) = (found["secret"] for found in story.arguments if "secret" in found)
    father, link = Browser(scene.site, "father-a"), f"/link/{secret}"
    assert father.get(link).status_code == 200
    person = f"/people/{story.ids['manager']}"
    scene.sign_in("administrator").call(
        "POST", f"{person}/active", page=person, form={"active": "no"}
    )
    assert father.get(link).status_code != 200
    other = scene.sign_in("manager-2")
    other.call("POST", f"{scene.case}/take-on", page="/cases/new", form={})
    assert "links that a deactivated account made" in other.read_page("/today")
    confirm_section(other, scene.case)
    assert father.get(link).status_code == 200
