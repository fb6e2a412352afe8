"""In Chromium: a newcomer's trial, and the way to an identity provider and back."""

import os
import re
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest
import requests

from services.commands.demo import command
from services.commands.demo.stories.people import sign_ins
from shared.settings import Settings
from tests.browser.visitor import Visitor, arrive
from tests.installations import PROJECT, Lockgate, fresh_settings
from tests.server_processes.glewlwyd import PASSWORD, Glewlwyd
from tests.server_processes.process import Process
from tests.servers import started
from tests.simulators.identity_provider import ProviderSimulator

pytestmark = pytest.mark.long


def open_example(visitor: Visitor, key: str) -> None:
    """Press an example's button as soon as the page, which is not loaded again, shows it."""
    with visitor.page.expect_navigation():
        visitor.page.locator(f"#trial-{key} button").click()


def fill_register(visitor: Visitor) -> None:
    """As the manager, two people in the table of the case that was just opened."""
    visitor.page.goto("/trial")
    open_example(visitor, "opened")
    visitor.page.goto(f"/redaction/cases/{visitor.page.url.rpartition('/')[2]}/register")
    visitor.press("Add or change people")
    visitor.fill(label__1="Child A", names__1="Tilly Doyle; Tilly", dob__1="31/02/2021")
    visitor.page.get_by_label("Role, row 1").select_option("child")
    visitor.press("Save")
    visitor.refuses("dob-1", says="Enter a real date of birth")
    visitor.fill(dob__1="14/03/2021")
    visitor.press("Save")
    visitor.follow("Import a register")
    visitor.fill(register="Mother\tparent\tRebecca Ashworth\t30/11/1993\t14 Larch Grove, HD1 2TA")
    visitor.press("Import")
    visitor.reads("Rebecca Ashworth")
    visitor.look("register")


def test_a_newcomer_loads_examples_redacts_and_signs(browser, tmp_path: Path):
    """With no password and no code. Pressing twice, and a kill meanwhile, load each case once."""
    lockgate, faults = Lockgate(fresh_settings(tmp_path / "data")), []
    try:
        base = lockgate.settings.base_url
        new = arrive(browser, base, "manager", sign_ins(lockgate.settings), faults)
        new.page.goto("/")
        new.look("trial")
        second = new.page.context.new_page()
        second.goto("/")
        new.press("Load example cases")
        second.get_by_role("button", name="Load example cases").click()
        second.wait_for_url("**/trial")
        second.close()
        new.look("trial loading")
        open_example(new, "redaction")
        # The stylesheet draws a mark's label, so it is not in the page's text.
        new.page.locator("#workbench-pages [data-label='Child A']").first.wait_for()
        new.page.goto("about:blank")
        lockgate.kill()
        lockgate.restart()
        command.wait_until_up(lockgate.settings, lockgate.process)
        new.page.goto("/trial")
        new.press("Load example cases")
        new.page.get_by_text(re.compile("All 6 examples|Loading stopped")).wait_for()
        assert "All 6" in new.page.inner_text("#trial-status")
        new.look("trial loaded")
        for key in ("opened", "agencies", "sent", "chronology", "signatures"):
            new.page.goto("/trial")
            open_example(new, key)
            assert "not found" not in new.page.title(), key
        new.page.set_default_timeout(60_000)
        new.reads("In this trial you need no code")
        new.look("trial signing")
        new.page.get_by_label("I agree").check()
        new.press("Sign")
        manager = lockgate.players()["manager"]
        cases = [row["case"]["id"] for row in manager.api("GET", "/api/v1/board")]
        assert len(cases) == 6
        decisions = [manager.attempt("GET", f"/api/v1/cases/{one}/decision") for one in cases]
        assert sorted(len(one.json()["signatures"]) for one in decisions if one.ok) == [1, 3]
        fill_register(new)
        foreign = requests.get(f"{base}/trial", headers={"Host": "lockgate.example"}, timeout=60)
        assert foreign.status_code == 404
    finally:
        lockgate.stop()
    assert not faults


@contextmanager
def with_provider(settings: Settings, issuer: str, client: str, secret: str) -> Iterator[None]:
    """`lockgate run` with the three settings."""
    file = settings.data_dir.with_name("client.secret")
    file.write_text(secret)
    variables = {
        "LOCKGATE_DATA_DIR": str(settings.data_dir),
        "LOCKGATE_PORT": settings.base_url.rpartition(":")[2],
        "LOCKGATE_OIDC_ISSUER": issuer,
        "LOCKGATE_OIDC_CLIENT_ID": client,
        "LOCKGATE_OIDC_CLIENT_SECRET_FILE": str(file),
        "PYTHONPATH": str(PROJECT),
    }
    run = [sys.executable, "-m", "services.cli", "run"]
    process = Process(run, file.with_name("lockgate.log"), {**os.environ, **variables})
    try:
        process.await_ready(lambda: command.answers(settings.base_url))
        yield
    finally:
        process.end()


def test_the_way_to_a_real_provider_and_back(browser, tmp_path: Path):
    """It is another site, so this is what the content policy and strict cookies must let through."""
    settings, faults = fresh_settings(tmp_path / "data"), []
    with started(Glewlwyd) as real:
        client, secret = real.add_client(f"{settings.base_url}/sign-in/work/return")
        user = real.add_user("manager@example.org")
        with with_provider(settings, real.issuer, client, secret):
            manager = arrive(browser, settings.base_url, "manager", sign_ins(settings), faults)
            page = manager.page
            page.set_default_timeout(60_000)
            page.goto("/account")
            manager.look("sign-in with provider")
            manager.press("Sign in with your work account")
            page.fill("#username", user)
            page.fill("#password", PASSWORD)
            page.click("#loginbut")
            page.check("#grant-email")
            page.get_by_role("button", name="Grant access").click()
            page.get_by_role("button", name="Continue").click()
            manager.reads("Connect your work account")
            manager.press("Connect and sign in")
            manager.refuses("password", says="Enter your Lockgate password")
            manager.fill(password=manager.password, code=manager.code())
            manager.press("Connect and sign in")
            manager.reads("Where you are signed in")
            page.goto("/sign-out")
            manager.press("Sign out")
            page.goto("/account")
            manager.press("Sign in with your work account")
            page.get_by_role("button", name="Continue").click()
            manager.reads("Where you are signed in")
            page.goto("/sign-in/work/finish")
            manager.look("work account refused")
    assert not [one for one in faults if " on /login.html" not in one]  # those are the provider's


def test_a_partner_signs_with_a_work_account_instead_of_a_code(browser, tmp_path: Path):
    """The provider sends her straight back, to the page on which she signs."""
    settings, faults, provider = fresh_settings(tmp_path / "data"), [], ProviderSimulator()
    provider.claims["email"] = "la-partner@example.org"
    with closing(provider), with_provider(settings, provider.issuer, "lockgate", "a secret"):
        partner = arrive(browser, settings.base_url, "la-partner", sign_ins(settings), faults)
        page = partner.page
        page.goto("/trial")
        partner.press("Load example cases")
        decision = page.locator("#trial-signatures [name=next]").get_attribute("value")
        page.set_default_timeout(60_000)
        page.goto(decision)
        page.get_by_role("button", name="Sign in with your work account").click()
        partner.fill(password=partner.password, code=partner.code())
        partner.press("Connect and sign in")
        partner.look("signing before confirming")
        page.get_by_role("link", name="Confirm with your work account").click()
        partner.reads("You have confirmed with your work account")
        partner.look("signing confirmed")
        page.get_by_label("I agree").check()
        partner.press("Sign")
        signed = command.players(settings)["manager"].api("GET", f"/api/v1{decision}")
    assert [one["seat"] for one in signed["signatures"]] == ["la"]
    assert not faults
