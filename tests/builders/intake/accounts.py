"""What an administrator does with accounts and API tokens."""

import re

from services.intake.people.seed import SeedPerson, seed_people
from tests.builders.intake.people import PASSWORD, TOTP, Browser, Site

TOKEN = re.compile(r"lgt_[A-Za-z0-9_-]{43}")
NEW_PASSWORD = "lanterns over water"


def make(site, scopes=("request.see", "upload.make"), days: int = 30) -> str:
    """Make a token on the page as the agency's officer."""
    browser = site.browser()
    browser.sign_in("officer")
    page = browser.get("/api-tokens").location
    browser.get(page)
    form = {"label": "Records system", "scopes": list(scopes), "days": str(days)}
    answer = browser.post(page, form)
    assert answer.status_code == 200, browser.page
    return TOKEN.search(answer.text).group()


def ask(site, token: str, path: str = "/api/v1/me", method: str = "GET"):
    """A request as the agency's system sends it."""
    client = site.app.test_client()
    return client.open(path, method=method, headers={"Authorization": f"Bearer {token}"})


def signed_in(site: Site, who: str) -> Browser:
    """A browser of this person, with a form token."""
    browser = site.browser()
    browser.sign_in(who)
    browser.get("/account")
    return browser


def new_link(site: Site, who: str, by: str = "admin") -> str:
    """The path of a link that an administrator makes on the person's page."""
    admin = signed_in(site, by)
    admin.post(f"/people/{site.ids[who]}/invitation")
    return re.search(r"/invitations/[\w-]+", admin.page).group()


def use(site: Site, path: str) -> int:
    """The status of choosing a password by the link: 303 when it was set."""
    browser = site.browser()
    browser.get("/sign-in")
    return browser.post(path, {"password": NEW_PASSWORD}).status_code


def invent(site: Site, key: str, *roles: str) -> None:
    """An account whose password and code the administrator holds."""
    person = SeedPerson(key, key.title(), f"{key}@example.org", PASSWORD, TOTP, roles)
    site.ids.update(seed_people((), [person], site.desk))


def set_active(site: Site, who: str, active: str, by: str = "admin") -> None:
    """Shut somebody out (``no``) or let them in (``yes``) on their page."""
    answer = signed_in(site, by).post(f"/people/{site.ids[who]}/active", {"active": active})
    assert answer.status_code == 303
