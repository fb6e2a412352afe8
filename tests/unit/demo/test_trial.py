"""Picking a person exists in a trial installation and nowhere else."""

import html
import sys
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest

from services.commands.demo import extra
from services.commands.demo.stories.people import PLAYERS, WORK, demo_people, shut_out_demo_people
from services.commands.demo.trial.pages import open_trial
from services.intake.people.handlers import directory
from services.intake.people.records import Person
from shared.domain.errors import Conflict
from shared.settings import Settings, load_settings
from tests.builders.intake import people as kit
from tests.builders.intake.people import Browser, Site

HERE = "http://127.0.0.1:8080"
ROUTES = (("get", "/trial"), ("post", "/trial/sign-in"), ("post", "/trial/examples"))


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """As `make run` has them."""
    return replace(load_settings(), data_dir=tmp_path)


@pytest.fixture
def site(make_database, clock, settings: Settings, monkeypatch) -> Site:
    """A front desk with the demo people alone."""
    monkeypatch.setattr(kit, "PEOPLE", ())
    made = Site(make_database("intake", Site.RECORDS), clock)
    demo_people(settings, made.desk)
    return made


def start(site: Site, settings: Settings) -> bool:
    """What `lockgate run` does."""
    front = SimpleNamespace(mount="", web=site.app)
    return open_trial(SimpleNamespace(people=site.desk, services=[front]), settings)


def pick(browser: Browser, person: str, **more: str):
    """Press a person's button."""
    browser.get("/sign-in", base_url=HERE)
    return browser.post("/trial/sign-in", {"person": person, **more}, base_url=HERE)


def assert_absent(browser: Browser, **options) -> None:
    """No word of it on the sign-in page, and its addresses answer as unknown ones do."""
    options = {"base_url": HERE, **options}
    assert "/trial" not in browser.get("/sign-in", **options).text
    for method, path in ROUTES:
        answer = getattr(browser, method)(path, data={"person": "manager"}, **options)
        assert answer.status_code == 404, path
    assert browser.get("/trial/sign-in", **options).status_code == 404


def add_real_person(site: Site) -> None:
    """Somebody who is not of the story."""
    ports = {"vault": site.vault, "key": site.desk.key, "clock": site.clock}
    with site.units() as uow:
        directory.add_person("Rhea Real", "rhea@example.org", uow=uow, **ports)
        uow.commit()


def test_a_visitor_picks_a_person(site: Site, settings: Settings):
    """Each has a line on what they do; the pick is on the log and leads to this site only."""
    assert start(site, settings)
    assert WORK.keys() == {one.key for one in PLAYERS}
    browser = site.browser("127.0.0.1")
    browser.get("/sign-in", base_url=HERE)
    assert all(line in browser.page for line in WORK.values())
    assert "The trial ends when you add or invite a real person" in browser.page
    assert pick(browser, "auditor", next="//localhost/elsewhere").location == "/"
    assert "auditor@example.org" in browser.get("/account", base_url=HERE).text
    assert len(site.vault.logged("trial-signed-in")) == 1
    assert pick(site.browser("127.0.0.1"), "nobody").status_code == 404


@pytest.mark.parametrize(
    "changed",
    [
        {"host": "0.0.0.0"},
        {"host": "::"},
        {"host": "192.0.2.7"},
        {"base_url": "http://lockgate.example:8080"},
        {"base_url": "https://127.0.0.1:8080"},
        {"base_url": "http://127.0.0.1:8443"},
        {"proxies": 1},
        {"vault_url": "http://127.0.0.1:8083/library"},
        {"front_desk_url": "http://127.0.0.1:8081"},
    ],
    ids=str,
)
def test_each_setting_by_itself_makes_it_no_trial(site: Site, settings: Settings, changed: dict):
    """Another address to listen on, a public address, a proxy, services apart."""
    assert not start(site, replace(settings, **changed))
    assert_absent(site.browser("127.0.0.1"))


def test_with_a_real_person_it_is_no_trial(site: Site, settings: Settings):
    """From the start."""
    add_real_person(site)
    assert not start(site, settings)
    assert_absent(site.browser("127.0.0.1"))


def test_the_trial_ends_the_moment_a_real_person_is_added(site: Site, settings: Settings):
    """Without a restart, also for a page that is open already."""
    start(site, settings)
    browser = site.browser("127.0.0.1")
    assert browser.get("/trial", base_url=HERE).status_code == 200
    add_real_person(site)
    assert_absent(browser)


def test_only_a_browser_on_this_machine_that_asks_for_it_is_answered(
    site: Site, settings: Settings
):
    """Not under another name that leads here, through a proxy, or from another machine."""
    start(site, settings)
    for host in ("lockgate.example:8080", "127.0.0.1.example:8080", "127.0.0.1:9000", "localhost"):
        assert_absent(site.browser("127.0.0.1"), base_url=f"http://{host}")
    for header in ("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Real-IP", "Via"):
        assert_absent(site.browser("127.0.0.1"), headers={header: "127.0.0.1"})
    assert_absent(site.browser("192.0.2.1"))
    assert site.browser("::1").get("/trial", base_url="http://localhost:8080").status_code == 200


def test_another_site_cannot_pick_a_person(site: Site, settings: Settings):
    """Origin and form token are checked as everywhere."""
    start(site, settings)
    browser, sent = site.browser("127.0.0.1"), {"person": "manager"}
    browser.get("/trial", base_url=HERE)
    foreign = {"Sec-Fetch-Site": "cross-site"}
    assert browser.post("/trial/sign-in", sent, base_url=HERE, headers=foreign).status_code == 403
    assert (
        browser.post("/trial/sign-in", sent | {"csrf_token": ""}, base_url=HERE).status_code > 399
    )
    assert browser.get("/account", base_url=HERE).status_code == 303


def test_an_account_that_somebody_made_their_own_cannot_be_picked(site: Site, settings: Settings):
    """Nor one that was shut out."""
    start(site, settings)
    with site.units() as uow:
        people = {directory.view(one, site.vault).email: one for one in uow.find(Person)}
        own = site.desk.passwords.hash("a password of her own")
        uow.save(replace(people["manager@example.org"], password_hash=own))
        uow.save(replace(people["auditor@example.org"], active=False))
        uow.commit()
    assert pick(site.browser("127.0.0.1"), "manager").status_code == 403
    assert pick(site.browser("127.0.0.1"), "auditor").status_code == 404


@pytest.mark.parametrize(
    "panel", [{}, {"panel_mailbox": "p@example.org"}, {"panel_key_file": Path()}]
)
def test_no_example_is_sent_where_a_panel_is_configured(
    site: Site, settings: Settings, panel: dict
):
    """Nothing made up reaches it."""
    start(site, replace(settings, **panel))
    settings.under_data("trial-examples").mkdir()
    settings.under_data("trial-examples", "opened").write_text("/cases")
    page = site.browser("127.0.0.1").get("/trial", base_url=HERE).text
    assert ("A rapid review that was sent" in page) == (not panel)


def test_without_the_extra_the_page_says_what_to_install(
    site: Site, settings: Settings, monkeypatch
):
    """In place of the button; nothing is begun, and people can still be picked."""
    start(site, settings)
    browser = site.browser("127.0.0.1")
    assert "Load example cases" in browser.get("/trial", base_url=HERE).text
    monkeypatch.setitem(sys.modules, "reportlab", None)
    assert browser.post("/trial/examples", {}, base_url=HERE).location == "/trial"
    page = html.unescape(browser.get("/trial", base_url=HERE).text)
    assert extra.INSTALL in page
    assert "Load example cases" not in page
    assert not settings.under_data("trial-examples").exists()
    assert pick(browser, "auditor").location == "/"


def test_example_passwords_end_when_the_site_is_live(site: Site, settings: Settings):
    """Also at a real address. Somebody who chose her own password keeps her account."""
    live = replace(
        settings, panel_mailbox="reviews@panel.example", mail_url="smtps://relay.invalid"
    )
    with pytest.raises(Conflict, match="site is live"):
        demo_people(live, site.desk)
    with site.desk.uow_factory() as uow:
        people = {directory.view(one, site.vault).email: one for one in uow.find(Person)}
        own = site.desk.passwords.hash("a password of her own")
        uow.save(replace(people["manager@example.org"], password_hash=own))
        uow.save(replace(people["auditor@example.org"], email_index="of a real address"))
        uow.commit()
    assert shut_out_demo_people(live, site.desk) == len(PLAYERS) - 1
    with site.desk.uow_factory() as uow:
        able = [person.id for person in uow.find(Person) if person.active or person.password_hash]
    assert able == [people["manager@example.org"].id]
